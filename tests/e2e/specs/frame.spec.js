// The frame of every lab: the picture, its sentence and the main control share the screen, and the picture is legible.
import { LAB_IDS, openLab, storyAnswers } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { problemsOf } from "../support/layout-probe.js";
import { smallLetters } from "../support/look.js";

test.use({ ...STILL, ...WARM });

const LAPTOP = { width: 1366, height: 650 };
const COLUMN = { width: 688, height: 600 };
const PHONE = { width: 390, height: 664 };
const SIDEWAYS = { width: 844, height: 390 };

/** The smallest text in a picture, in screen pixels. */
const MIN_PICTURE_FONT = 12;
/** The labs whose guide has all their controls. */
const WITHOUT_SETTINGS = ["commit", "flips"];

for (const id of LAB_IDS) {
  test(`${id}: picture, sentence and main control are on screen together`, async ({ page }) => {
    test.slow();
    const lab = await openLab(page, id);
    await lab.waitUntilLoaded();
    const problems = [];
    const check = async (size, screen) => {
      await expect(page.locator("[data-stale], #picture progress")).toHaveCount(0, { timeout: 30_000 });
      const found = await problemsOf(page, frameProblems);
      if (size !== SIDEWAYS) {
        found.push(...(await smallLetters(page, lab.stageSelector, MIN_PICTURE_FONT)).slice(0, 1));
      }
      problems.push(...found.map((problem) => `${size.width} px, ${screen}: ${problem}`));
    };
    for (const size of [LAPTOP, COLUMN, PHONE, SIDEWAYS]) {
      await page.setViewportSize(size);
      await lab.modes.open("Play");
      await lab.modes.expectCurrent("Play");
      await check(size, "Play");
      if (WITHOUT_SETTINGS.includes(id)) {
        await expect(page.getByRole("tab", { name: "Settings" })).toHaveCount(0);
      } else {
        await lab.tabs.open("Settings");
        await check(size, "Settings");
      }
      await lab.challenges.selectGoal(0);
      await expect(lab.challenges.text).toBeVisible();
      await check(size, "goal");
      await lab.modes.open("Story");
      for (let step = 1; step <= storyAnswers(id).length; step += 1) {
        await lab.story.goTo(step);
        await expect(lab.story.currentStep).toHaveText(String(step));
        await check(size, `step ${step}`);
      }
    }
    expect(problems).toEqual([]);
  });
}

/** In the page: lists which of the picture, the sentence, the first control and the buttons are cut off or covered. */
async function frameProblems({ shown, describe, outOfView }) {
  // The stage's size reaches the app after a frame.
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(() => requestAnimationFrame(resolve), 5)));
  const [picture] = shown("#canvas svg");
  const [sentence] = shown(".guide .say, .stage-caption");
  const controls = shown(".panel-body :is(.drawer, .controls) :is(input, select, textarea, button, summary)").slice(0, 1);
  controls.push(...shown(".lab-board .primary"));
  // In Play and in a brief, the buttons follow the controls.
  const buttons = shown(".guide:not(.play, .design-brief) > .moves > *");
  if (!picture || !sentence || controls.length + buttons.length === 0) return ["a part is missing"];
  const parts = [picture, sentence, ...controls, ...buttons];
  const isCovered = (part) => {
    const { x, y, width, height } = part.getBoundingClientRect();
    const hit = document.elementFromPoint(x + width / 2, y + height - 4);
    return !(part === picture ? part.closest("#canvas") : part).contains(hit);
  };
  const covered = parts.filter(isCovered).map((part) => `covered: ${describe(part)}`);
  const scrolls = document.documentElement.scrollHeight > innerHeight ? ["the page scrolls"] : [];
  return [...(await outOfView(parts.map((part) => [part, 0.99]))), ...covered, ...scrolls];
}

test("the arrow keys move through the tabs, and Escape returns to the guide", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.tab("Guide").press("ArrowRight");
  await expect(lab.tabs.panel("Settings")).toBeVisible();
  await page.keyboard.press("ArrowRight");
  await expect(lab.tabs.tab("This run")).toBeFocused();
  await page.keyboard.press("Escape");
  await expect(lab.tabs.selected).toHaveText("Guide");
  await expect(lab.tabs.selected).toBeFocused();
});

test("on a phone, Theory takes the whole sheet, the history is under This run, and an enlarged picture pans", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Theory");
  await expect(lab.stage).toBeHidden();
  await expect(lab.sliderOf("r")).toBeInViewport({ ratio: 1 });
  await lab.tabs.open("This run");
  await expect(lab.live.history).toBeInViewport();
  await expect(lab.picture).toBeInViewport({ ratio: 0.99 });
  await lab.tabs.open("Guide");
  await lab.button("Enlarge the picture").click();
  await expect(lab.controls).toBeHidden();
  expect((await lab.picture.boundingBox()).width).toBeGreaterThan(2 * PHONE.width);
  await lab.button("Shrink the picture").click();
  await expect(lab.controls).toBeVisible();
});

test("at 200 % zoom, the page scrolls and the picture keeps its size", async ({ page }) => {
  await page.setViewportSize({ width: LAPTOP.width / 2, height: LAPTOP.height / 2 });
  const lab = await openLab(page, "quorum");
  expect(await smallLetters(page, lab.stageSelector, MIN_PICTURE_FONT)).toEqual([]);
  await lab.story.next.click();
  await expect(lab.story.currentStep).toHaveText("2");
  expect(await page.evaluate(() => scrollY)).toBeGreaterThan(0);
});
