// Presenter mode: polls and the keys of a remote. every-lab.spec.js checks the layout of each story on projectors.
import { openLab } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { expect, open, parameter, test } from "../support/faultline.js";

test("the audience votes, and the run gives the answer", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  const { story } = lab;
  const { next, pollOptions, correctOption } = presenter(lab);
  await story.follow("Present");
  await expect(page.getByRole("banner")).toBeHidden();
  await lab.expectParameter("present", "1");
  await expect(next).toBeFocused();
  await expect(story.region).toContainText("so Ana is told: done", { timeout: 15_000 });
  await page.keyboard.press("PageDown");
  await expect(story.region).toContainText("What will she get?");
  await lab.expectParameter("present", "2");
  const correct = (await pollOptions.allTextContents()).indexOf("The old 1");
  // Votes are typed as an option's letter followed by the count.
  await page.keyboard.type("a31b40c9");
  await expect(page.getByRole("textbox", { name: "Hands for B" })).toHaveValue("40");
  await lab.button("One hand more for B").click();
  await page.keyboard.press("PageDown");
  await expect(correctOption).toHaveText("The old 1", { timeout: 15_000 });
  await expect(story.region).toContainText(`${[31, 41, 9][correct]} of 81 saw it coming.`);
  await expect(story.region).toContainText("Ana gets the old 1");
});

test("a remote pauses a run, rewinds it and blanks the screen", async ({ page }) => {
  const lab = await openLab(page, "quorum", "present=3");
  const { story } = lab;
  const { next, backTo } = presenter(lab);
  await expect(next).toHaveText("Skip", { timeout: 15_000 });
  await page.keyboard.press("p");
  await expect(next).toHaveText("Go on");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Raise R to 2");
  await page.keyboard.press("PageUp");
  await expect(next).toHaveText("Go on");
  await expect(story.currentStep).toHaveText("3");
  await backTo(2);
  await page.keyboard.press(".");
  await expect(story.region).toBeHidden();
  await page.keyboard.press("PageDown");
  await expect(story.region).toBeVisible();
  await expect(story.currentStep).toHaveText("2");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toBeVisible();
  expect(parameter(page, "present")).toBeNull();
});

test("a custom run with its own question, and live mode, can be presented", async ({ page }) => {
  const lab = await openLab(page, "quorum", "r=1&do=0 write c0 x=1;9 read c1 x");
  await lab.story.follow("Present");
  const question = page.getByRole("textbox", { name: "Your question to the hall" });
  await question.fill("What will Ben get?");
  await lab.expectParameter("present", "What will Ben get?");
  await open(page, page.url());
  await expect(question).toHaveValue("What will Ben get?");
  await expect(lab.slider("Replies a read needs (R)")).toBeInViewport({ ratio: 1 });
  expect(parameter(page, "r")).toBe("1");

  await lab.reopen("live=on&present=on");
  const { picture, history } = lab.live;
  await expect(picture).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => (await picture.boundingBox()).width).toBeGreaterThan(page.viewportSize().width * 0.6);
  await expect(history).toBeInViewport({ ratio: 1 });
  await lab.button("End (Escape)").click();
  await expect(page.getByRole("banner")).toBeVisible();
});

test("predictions and challenges can be presented, and no answer shows before its run", async ({ page }) => {
  const lab = await openLab(page, "quorum", "seed=1");
  const { next, pollOptions, correctOption, challengeConditions, watchForAnswer } = presenter(lab);
  await lab.tabs.open("Predict first");
  await lab.predictions.region.getByRole("button", { name: "Present" }).click();
  await expect(pollOptions).not.toHaveCount(0);
  const wasAnswerShown = await watchForAnswer();
  // A slow device paints between two renders.
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Skip", { timeout: 20_000 });
  await session.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  expect(await wasAnswerShown()).toBe(false);
  await expect(correctOption).toHaveCount(1, { timeout: 30_000 });
  await expect(next).toHaveText("Next question");
  await page.keyboard.press("Escape");
  await lab.tabs.open("Challenges");
  await lab.challenge("A catalogue").card.getByRole("button", { name: "Present" }).click();
  await expect(challengeConditions.first()).toBeInViewport({ ratio: 1 });
});
