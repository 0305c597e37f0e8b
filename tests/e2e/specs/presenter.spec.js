// Presenter mode: polls and the keys of a remote. every-lab.spec.js checks the layout of each story on projectors.
import { openLab } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { expect, open, parameter, STILL, test } from "../support/faultline.js";

test("the audience votes, and the run gives the answer", async ({ page }) => {
  const lab = await openLab(page, "quorum", "present=1");
  const { story } = lab;
  const { next, pollOptions, correctOption } = presenter(lab);
  await expect(page.locator(".lab-bar")).toBeHidden();
  await expect(next).toBeFocused();
  await expect(next).not.toHaveText("Skip", { timeout: 15_000 });
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Let Ben read", { timeout: 15_000 });
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Show it");
  await expect(lab.working).toBeHidden();
  await lab.expectParameter("present", "3");
  const correct = (await pollOptions.allTextContents()).indexOf("The old 1");
  // Votes are typed as an option's letter followed by the count.
  await page.keyboard.type("a31b40c9");
  await expect(page.getByRole("textbox", { name: "Votes for B" })).toHaveValue("40");
  await lab.button("One more vote for B").click();
  await page.keyboard.press("PageDown");
  await expect(correctOption).toHaveText("The old 1", { timeout: 15_000 });
  await expect(story.region).toContainText(`${[31, 41, 9][correct]} of 81 answered correctly.`);
  // The cause stays on screen with the result.
  await expect(story.caption).toHaveText(/^Ben asks all three replicas.+stale read/, { useInnerText: true });
});

test("a remote pauses a run, rewinds it and blanks the screen", async ({ page }) => {
  const lab = await openLab(page, "quorum", "present=2");
  const { story } = lab;
  const { next } = presenter(lab);
  await expect(next).toHaveText("Skip", { timeout: 15_000 });
  await page.keyboard.press("p");
  await expect(next).toHaveText("Resume");
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Skip");
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Let Ben read");
  await page.keyboard.press("r");
  await expect(next).toHaveText("Resume");
  await expect(story.currentStep).toHaveText("2");
  await page.keyboard.press("PageUp");
  await expect(story.currentStep).toHaveText("1");
  await page.keyboard.press(".");
  await expect(story.region).toBeHidden();
  await page.keyboard.press("PageDown");
  await expect(story.region).toBeVisible();
  await expect(story.currentStep).toHaveText("1");
  await page.keyboard.press("Escape");
  await expect(page.locator(".lab-bar")).toBeVisible();
  expect(parameter(page, "present")).toBeNull();
});

test.describe("with reduced motion", () => {
  test.use(STILL);

  test("Page Up returns from a takeover, the summary and every further question", async ({ page }) => {
    const lab = await openLab(page, "quorum", "present=8");
    const { story } = lab;
    const { next } = presenter(lab);
    const press = (key) => page.keyboard.press(key);
    await lab.waitUntilLoaded();
    await lab.target("Crash A").click();
    await expect(story.currentStep).toHaveCount(0);
    await press("PageUp");
    await expect(story.currentStep).toHaveText("8");
    await press("PageDown");
    await expect(story.caption).toContainText("Ana pays with latency");
    await press("PageDown");
    await expect(story.summary).toBeInViewport({ ratio: 1 });
    await press("PageUp");
    await expect(story.currentStep).toHaveText("8");
    await press("PageDown");
    await expect(next).toHaveText("Sum it up");
    const slides = [];
    for (const name of ["Next question", "Show it", "Next question", "Show it"]) {
      await press("PageDown");
      await expect(next).toHaveText(name);
      slides.push(await story.caption.textContent());
    }
    await press("PageUp");
    await expect(story.caption).toHaveText(slides[1]);
    await press("PageUp");
    await expect(story.currentStep).toHaveText("8");
  });

  test("the remote works inside a vote count, and the counts survive a reload", async ({ page }) => {
    const lab = await openLab(page, "quorum", "present=3");
    const { story } = lab;
    const count = (name) => page.getByRole("textbox", { name: `Votes for ${name}` });
    await expect(presenter(lab).next).toBeFocused();
    await page.keyboard.type("a31b9");
    // A headless browser does not reload on F5, so check that a real one would be stopped.
    const f5 = { key: "F5", bubbles: true, cancelable: true };
    expect(await count("B").evaluate((field, init) => field.dispatchEvent(new KeyboardEvent("keydown", init)), f5)).toBe(false);
    await page.keyboard.press(".");
    await expect(story.region).toBeHidden();
    await open(page, page.url());
    await expect(count("A")).toHaveValue("31");
    await expect(count("B")).toHaveValue("9");
    await count("B").press("ArrowRight");
    await expect(story.region).toContainText("of 40 answered correctly.");
  });

  test("the class decides without a vote, and Page Up returns to the question", async ({ page }) => {
    const lab = await openLab(page, "cap", "present=2");
    const { story } = lab;
    const { next, pollOptions } = presenter(lab);
    await expect(next).toHaveText("Show it");
    await expect(pollOptions).toHaveCount(0);
    await story.follow("Answer “1”");
    await expect(story.caption).toContainText("You kept A and gave up C");
    await expect(next).toHaveText("Rewind and refuse instead");
    await page.keyboard.press("PageUp");
    await expect(story.caption).toContainText("What do you tell Ben?");
    await expect(story.currentStep).toHaveText("2");
  });

  test("the screen stays awake until the presentation ends", async ({ page }) => {
    await page.addInitScript(() => {
      globalThis.wakeLocks = [];
      const request = async (type) => {
        const index = globalThis.wakeLocks.push(type) - 1;
        return { release: async () => globalThis.wakeLocks.splice(index, 1, "released") };
      };
      Object.defineProperty(navigator, "wakeLock", { value: { request } });
    });
    const locks = () => page.evaluate(() => globalThis.wakeLocks);
    const lab = await openLab(page, "quorum", "present=2");
    await expect(presenter(lab).next).toBeFocused();
    await page.keyboard.press("PageDown");
    await expect(lab.story.currentStep).toHaveText("3");
    await expect.poll(locks).toEqual(["screen"]);
    // A browser drops the lock while the tab is hidden.
    await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
    await expect.poll(locks).toEqual(["released", "screen"]);
    await page.keyboard.press("Escape");
    await expect.poll(locks).toEqual(["released", "released"]);
  });

  test("Escape closes a definition before it ends the presentation", async ({ page }) => {
    const lab = await openLab(page, "quorum", "present=1");
    await lab.terms.inText().click();
    await expect(lab.terms.definition).toBeVisible();
    await page.keyboard.press("Escape");
    await expect(lab.terms.definition).toBeHidden();
    await expect(presenter(lab).next).toBeVisible();
  });

  test("at 1024 × 768 the picture takes the width of the screen", async ({ page }) => {
    await page.setViewportSize({ width: 1024, height: 768 });
    const lab = await openLab(page, "quorum", "present=3");
    await expect(presenter(lab).pollOptions).toHaveCount(3);
    const drawnWidth = () => lab.picture.evaluate((svg) => svg.viewBox.baseVal.width * svg.getScreenCTM().a);
    await expect.poll(drawnWidth).toBeGreaterThan(900);
  });
});

test("a custom run with its own question, and live mode, can be presented", async ({ page }) => {
  const lab = await openLab(page, "quorum", "r=1&do=0 write c0 x=1;9 read c1 x");
  await lab.share.open("Present");
  await lab.button("Present", { exact: true }).click();
  const question = page.getByRole("textbox", { name: "Your question for the audience" });
  await question.fill("What will Ben get?");
  await lab.expectParameter("present", "What will Ben get?");
  await open(page, page.url());
  await expect(question).toHaveValue("What will Ben get?");
  await expect(lab.sliderOf("r")).toBeInViewport({ ratio: 1 });
  expect(parameter(page, "r")).toBe("1");

  await lab.reopen("live=on&present=on");
  const { picture, history } = lab.live;
  await expect(picture).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => (await picture.boundingBox()).width).toBeGreaterThan(page.viewportSize().width * 0.55);
  await expect(history).toBeInViewport({ ratio: 1 });
  const { next } = presenter(lab);
  await expect(next).toHaveText("Pause");
  await page.keyboard.press("PageDown");
  await expect(next).toHaveText("Resume");
  await lab.button("End (Escape)").click();
  await expect(page.locator(".lab-bar")).toBeVisible();
});

test("predictions and challenges can be presented, and no answer shows before its run", async ({ page }) => {
  const lab = await openLab(page, "quorum", "seed=1");
  const { next, pollOptions, correctOption, challengeConditions, watchForAnswer } = presenter(lab);
  await lab.challenges.selectPrediction(0);
  await lab.share.open("Present");
  await lab.button("Present", { exact: true }).click();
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
  await lab.reopen("challenge=catalogue");
  await lab.share.open("Present");
  await lab.button("Present", { exact: true }).click();
  await expect(challengeConditions.first()).toBeInViewport({ ratio: 1 });
});
