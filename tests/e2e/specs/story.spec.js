// The story, the modes, the definitions and the tabs that all labs share. every-lab.spec.js walks through each story.
import { readFileSync } from "node:fs";
import { labPage, openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

test.use(WARM);

/** A story step plays for several seconds. */
const STEP = { timeout: 15_000 };

/** Waits for `count` animation frames, in each of which playback could advance. */
const frames = (page, count) =>
  page.evaluate(async (count) => {
    for (let frame = 0; frame < count; frame += 1) await new Promise(requestAnimationFrame);
  }, count);

test("a step's result appears once it has played, and again after Replay", async ({ page }) => {
  const { story } = await openLab(page, "quorum");
  const result = story.caption.locator("[data-term=stale-read]");
  await story.goTo(3);
  await story.follow("The old 1");
  await expect(result).toBeVisible(STEP);
  await page.getByRole("button", { name: "Replay", exact: true }).click();
  await expect(result).toBeHidden();
  await expect(result).toBeVisible(STEP);

  await test.step("Skip to the result does not wait for the run", async () => {
    await page.getByRole("button", { name: "Replay", exact: true }).click();
    await expect(story.verdict).toHaveText("You said “The old 1”.");
    await story.skip.click();
    await expect(result).toBeVisible({ timeout: 1_000 });
    await expect(story.next).toHaveText("Fix it");
  });

  await test.step("a step without a question adds its result to its sentence", async () => {
    const quorum = story.caption.locator("[data-term=quorum]");
    await story.goTo(2);
    await expect(story.caption).toHaveText("Ana changes the value to 2.");
    await expect(quorum).toBeVisible(STEP);
    await expect(story.caption).toContainText("Ana changes the value to 2.");
  });
});

test("a step whose only sentence follows its run shows that sentence before it leads on", async ({ page }) => {
  const body = readFileSync(new URL("../../saved/story-1.toml", import.meta.url), "utf8");
  await page.route("**/own/week6.toml", (route) => route.fulfill({ body }));
  await open(page, "labs/quorum/#story=own/week6.toml");
  const { story } = labPage(page, "quorum");
  await page.getByRole("button", { name: "Pause", exact: true }).click();
  await expect(story.caption).toHaveText("Watch what happens …");

  await story.next.press("Enter");
  await expect(story.caption).toHaveText("Each replica has the 1.");
  await expect(story.next).toBeFocused();

  await page.keyboard.press("Enter");
  await expect(story.currentStep).toHaveAccessibleName("Step 2");
});

test("a definition opens, playback waits for it, and Escape returns the focus", async ({ page }) => {
  const { terms, live, modes } = await openLab(page, "quorum");
  await modes.open("Play");
  await live.speedUp();
  const term = page.locator(".working [data-term]").first();
  await term.press("Enter");
  await expect(terms.definition.getByRole("link")).toHaveAttribute("href", /glossary/);
  const drawing = () => live.region.locator("#picture").innerHTML();
  await frames(page, 40); // for a render that is already due
  const waiting = await drawing();
  await frames(page, 40);
  expect(await drawing()).toBe(waiting);
  await page.keyboard.press("Escape");
  await expect(terms.definition).toBeHidden();
  await expect(term).toBeFocused();
  await expect.poll(drawing).not.toBe(waiting);
});

for (const id of ["storm"]) {
  test(`${id}: a change in the first step leaves the story and plays to the end`, async ({ page }) => {
    const lab = await openLab(page, id);
    await expect(lab.playback.pause.or(lab.replay)).toBeVisible();
    await lab.controls.locator("input, select").first().press("ArrowDown");
    await expect(lab.story.button("Back to the story")).toBeVisible();
    const { playhead } = lab.playback;
    await expect(playhead).toHaveValue(await playhead.getAttribute("max"), { timeout: 20_000 });
  });
}

test.describe("with reduced motion", () => {
  test.use(STILL);

  test("doing a step's action by hand counts as pressing its button", async ({ page }) => {
    const lab = await openLab(page, "quorum");
    const { story } = lab;
    await expect(lab.suggestedTarget).toHaveAccessibleName("Cut the link between Ana and C");
    await lab.suggestedTarget.press("Enter");
    await expect(story.currentStep).toHaveText("2");
    await story.goTo(5);
    await expect(lab.highlightedSettings.locator("#r")).toBeVisible();
    await story.showMe.click();
    await expect(lab.sliderOf("r")).toHaveValue("4");
    await story.follow("Find the rule", "R + W > N");
    await expect(lab.suggestedTarget).toHaveAccessibleName("Crash B");
    await lab.press("Crash B");
    await expect(story.currentStep).toHaveText("7");
  });

  test("a label in the picture opens its definition, and a press elsewhere closes it", async ({ page }) => {
    const { story, terms, heading } = await openLab(page, "quorum");
    await story.goTo(3);
    await story.answer();
    await terms.inPicture("stale-read").click();
    await expect(terms.definition).toContainText(/stale read/i);
    await heading.click();
    await expect(terms.definition).toBeHidden();
  });

  test("the story is resumed after a change, and a link opens its step", async ({ page }) => {
    const lab = await openLab(page, "quorum");
    await lab.story.goTo(2);
    await lab.expectParameter("do", expect.stringContaining("partition"));
    const [link, text] = [page.url(), await lab.story.text()];
    await lab.sliderOf("n").press("ArrowRight");
    await lab.story.follow("Back to the story");
    await expect.poll(lab.story.text).toBe(text);
    await open(page, link);
    await expect(lab.story.currentStep).toHaveText("2");
  });

  test("a goal opens in its own scene, whatever was on screen, and its link restores it", async ({ page }) => {
    const lab = await openLab(page, "cache", "room=2000&late=on");
    const { challenges } = lab;
    await challenges.selectGoal(0);
    await expect(challenges.conditions.first()).toBeVisible(STEP);
    await expect(page.getByRole("progressbar")).toHaveCount(0, STEP);
    await expect(challenges.reached).toBeHidden();
    expect(await challenges.showSolution()).toBe(true);
    await expect(challenges.reached).toHaveText("One way to do it", STEP);
    await lab.expectParameter("help", "solution");
    await open(page, page.url());
    await expect(challenges.reached).toHaveText("One way to do it", STEP);
  });

  test("Back and reload return to a prediction, the list and the user's own scene", async ({ page }) => {
    const lab = await openLab(page, "commit", "silence=ask");
    const { challenges, modes, tabs } = lab;
    await challenges.selectPrediction(0);
    await expect(challenges.text).toBeFocused();
    const question = await challenges.text.innerText();
    await tabs.open("This run");
    await expect(tabs.panel("This run")).toContainText("could give the answer away");
    await open(page, page.url());
    await expect(challenges.text).toHaveText(question);
    await challenges.choices.first().click();
    await expect(challenges.verdict).toBeVisible();
    await expect(challenges.text).toHaveText(question);
    await page.goBack();
    await expect(challenges.goals.first()).toBeVisible();
    await page.goBack();
    await modes.expectCurrent("Play");
    await lab.expectParameter("silence", "ask");
  });

  test("doing what a step asks keeps the step and confirms it", async ({ page }) => {
    const lab = await openLab(page, "clocks", "step=8");
    await lab.waitUntilLoaded();
    await lab.controls.getByText("FIFO").first().click();
    await expect(lab.story.verdict).toHaveText("Goal reached.");
    await expect(lab.story.caption).toContainText("different senders");
  });

  test("at most one tab is open, and the picture stays", async ({ page }) => {
    const { tabs, share, cluster } = await openLab(page, "quorum");
    await expect(tabs.panels).toHaveCount(3);
    await expect(tabs.selected).toHaveText("Guide");
    await tabs.open("Theory");
    await expect(tabs.panel("Theory")).toBeVisible();
    await tabs.open("Settings");
    await expect(tabs.panel("Theory")).toBeHidden();
    await share.open("Link");
    await expect(share.copyLinkButton).toBeVisible();
    await expect(cluster).toBeVisible();
  });

  for (const query of ["live=on", "seed=1"]) {
    test(`${query}: a server's menu opens from the picture, and Escape closes it`, async ({ page }) => {
      const lab = await openLab(page, "quorum", query);
      await lab.waitUntilLoaded();
      const menu = await lab.openFaultMenu("C");
      await expect(menu).toBeInViewport();
      await menu.getByRole("button").first().focus();
      await page.keyboard.press("Escape");
      await expect(menu).toBeHidden();
    });
  }
});
