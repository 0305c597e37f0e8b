// The checks that every lab must pass. Page loads dominate the running time, so each lab is loaded once as a page and
// once as an embed, and a new check that applies to all labs belongs here as a step.
import { finishPrinting, imageDialog, inspectSvg, print, rasterise } from "../pages/export.js";
import { LAB_IDS, labField, labPage, labPath, openLab, storyAnswers } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { expect, knobsOf, STILL, test } from "../support/faultline.js";
import { labChecks } from "../support/lab-checks.js";
import { expectNoProblems, pressInPage } from "../support/layout-probe.js";
import { expectNoViolations, expectToFit, smallLetters, violations } from "../support/look.js";
import {
  asPhone,
  atSize,
  COLUMN,
  expectMetadata,
  expectNoAnimation,
  expectPhoneLayout,
  expectToLeaveTranslatedPage,
  FRAME,
  PHONE,
  translatePage,
} from "../support/page-checks.js";

test.use(STILL);

/** The labs that stand for all others where a check concerns only shared code. */
const CORE_LABS = ["quorum", "cap", "availability"];

/** Scenes in which a lab's tabs draw all their pictures, if the default scene does not. */
const TAB_QUERIES = { quorum: "r=1&w=1&lat=lnkd-ssd" };

/** The smallest text in a picture, in screen pixels. */
const MIN_PICTURE_FONT = 12;

const PROJECTORS = [
  { size: { width: 1920, height: 1080 }, minFontSize: 28 },
  { size: { width: 1024, height: 768 }, minFontSize: 0 },
];

for (const id of LAB_IDS) {
  test(`${id}: story, challenges, layout, presenter mode, export, accessibility, translation and embed`, async ({ page }) => {
    test.slow();
    const lab = labPage(page, id);
    await test.step("opens by its URL", async () => {
      await lab.open();
      await lab.waitUntilLoaded();
      await expectMetadata(page, labPath(id));
      await expectToFit(page);
      await expectNoAnimation(page);
    });
    await test.step("story by keyboard", () => checkStoryByKeyboard(lab));
    await test.step("challenges", () => checkChallenges(lab));
    await test.step("story on a phone", () =>
      asPhone(page, async () => {
        await lab.reopen();
        await expectPhoneLayout(page);
        await walkStory(lab, (_, nth) => pressInPage(page, ".story .moves > *", nth));
      }));
    await test.step("presenter mode", () => atSize(page, PROJECTORS[0].size, () => checkPresenterMode(lab)));
    await test.step("all tabs fit small screens", () => checkAllTabsFit(lab));
    if (labChecks(id).checksExport) await test.step("export", () => checkExport(lab));
    await test.step("accessibility", () => expectNoViolations(page));
    for (const query of labChecks(id).otherStates) await test.step(query, () => checkOtherState(lab, query));
    await test.step("translation", () => checkTranslation(lab));
    await test.step("embed", () => checkEmbed(lab));
    await test.step("fits a course page", () => atSize(page, COLUMN, () => checkCoursePage(lab)));
  });
}

// The steps above emulate a phone in a desktop browser. These run with real touch events and a mobile viewport.
for (const id of CORE_LABS) {
  test(`${id}: the story is followed by tapping`, { tag: "@phone-only" }, async ({ page }) => {
    const lab = await openLab(page, id);
    await lab.waitUntilLoaded();
    await walkStory(lab, (button) => button.tap());
  });
}

/**
 * Checks the layout of each step and of each outcome that it shows. `press` gets the button that leads on and its index,
 * and `check` adds checks. The story must mark its predictions, name the lab's terms and sum up.
 */
async function walkStory(lab, press, check = () => {}) {
  const { page, story } = lab;
  const answers = storyAnswers(lab.id);
  expect(answers.length).toBeGreaterThan(2);
  await expect(story.steps).toHaveCount(answers.length);
  const texts = [];
  const checkStep = async (step) => {
    await expectNoProblems(page, stepProblems, `Step ${step}`);
    texts.push(await story.text());
    expect(await smallLetters(page, lab.stageSelector, MIN_PICTURE_FONT), `step ${step}`).toEqual([]);
    await check(step);
  };
  const expectVerdict = () => expect(story.verdict).toContainText(/You predicted it: |Answer: /, { timeout: 20_000 });
  for (const [index, answer] of answers.entries()) {
    await checkStep(index + 1);
    if (answer === "prediction" && index > 0) await expect(lab.controls.locator("input:enabled, select:enabled")).toHaveCount(0);
    if (answer) await story.answer(press, () => checkStep(index + 1));
    if (answer === "prediction") await expectVerdict();
    const isAnsweredByNextStep = !answer && (await story.choices.count()) > 0;
    await press(story.next, 0);
    if (isAnsweredByNextStep) await expectVerdict();
  }
  await expect(story.summary).toContainText("What you learned");
  await expect(story.next).toBeInViewport();
  const told = [...texts, await story.text()].join(" ").replaceAll("\u00a0", " ").toLowerCase();
  expect(labField(lab.id, "terms").filter((term) => !told.includes(term.toLowerCase())), "missing terms").toEqual([]);
}

/** In the page: lists what a step fails to show of its sentence, main button, picture and highlighted controls. */
async function stepProblems({ all, describe, isShown, outOfView, unsettled }, name) {
  const pending = unsettled(name);
  if (pending.length > 0) return pending;
  // A step without controls does not offer the next step's either.
  const controls = all('[data-view~="no-controls"]').length > 0 ? [] : all(".beside .controls .marked");
  const hidden = controls.filter((control) => !isShown(control)).map((control) => `hidden: ${describe(control)}`);
  return hidden.concat(await outOfView([[".story .say", 1], [".story .moves > *", 1], ["#picture", 0.3]]));
}

async function checkStoryByKeyboard(lab) {
  const { page, story } = lab;
  await story.next.focus();
  const press = async (button, nth) => {
    if (await story.choices.count()) await page.keyboard.press(String(nth + 1));
    else {
      // A task puts the focus on its sentence, so that a second Enter does not give the solution away.
      if (await story.caption.and(page.locator(":focus")).count()) {
        for (let stop = await story.caption.getByRole("button").count(); stop >= 0; stop -= 1) await page.keyboard.press("Tab");
      }
      await expect(button).toBeFocused();
      await page.keyboard.press("Enter");
    }
    await expect(page.locator(":focus")).toBeVisible();
  };
  await walkStory(lab, press, async (step) => {
    if (CORE_LABS.includes(lab.id)) expect(await violations(page, { within: story.selector }), `step ${step}`).toEqual([]);
  });
}

/** Checks that "Show me" reaches the first goal that offers it. crates/lab-tests/src/goals.rs checks every goal. */
async function checkChallenges(lab) {
  const { page, challenges } = lab;
  await challenges.open();
  await expect(challenges.predictions.first()).toBeAttached();
  for (const [index, title] of (await challenges.goals.allTextContents()).entries()) {
    await challenges.selectGoal(index);
    await expect(page.getByRole("progressbar")).toHaveCount(0, { timeout: 30_000 });
    await expect(challenges.reached, title).toBeHidden();
    const isLive = (await lab.live.tally.count()) > 0;
    if (!(await challenges.showSolution())) continue;
    // With reduced motion, a live run advances only by hand.
    if (isLive) await lab.playback.stepUntil(async () => expect(await challenges.reached.isVisible(), title).toBe(true));
    await expect(challenges.reached, title).toBeVisible({ timeout: 30_000 });
    return;
  }
}

async function checkPresenterMode(lab) {
  const { page, story } = lab;
  const { next, expectSlideToFit } = presenter(lab);
  await lab.reopen("present=1");
  await expect(next).toBeVisible();
  const answers = storyAnswers(lab.id);
  await expect(story.steps).toHaveCount(answers.length);
  const projectors = [...PROJECTORS];
  const checkSlide = async (name, isAnswered = false) => {
    for (const { size, minFontSize } of projectors) {
      await page.setViewportSize(size);
      await expectSlideToFit({ name, isAnswered, size, minFontSize });
    }
    // The next slide starts at the current size, which halves the resizes.
    projectors.reverse();
  };
  for (const [index, answer] of answers.entries()) {
    await checkSlide(`Step ${index + 1}`);
    if (answer) {
      await expect(next).toHaveText("Show it");
      await page.keyboard.press("PageDown");
      await expect(next).not.toHaveText(/^(Show it|Skip|Resume)$/);
      await checkSlide(`Step ${index + 1}`, true);
    }
    await page.keyboard.press("PageDown");
  }
  await checkSlide("What you learned");
  await page.keyboard.press("PageUp");
  await expect(story.currentStep).toHaveText(String(answers.length));
}

async function checkAllTabsFit(lab) {
  const { page } = lab;
  await lab.reopen(TAB_QUERIES[lab.id] ?? "seed=1");
  await lab.tabs.showAll();
  await expect(lab.tabs.panel("Theory")).toBeVisible();
  const { computedTab } = labChecks(lab.id);
  if (computedTab) await lab.tabs.open(computedTab);
  if (CORE_LABS.includes(lab.id)) {
    await lab.tabs.open("Theory");
    await expect(lab.tabs.chapters).toHaveCount(3, { timeout: 30_000 });
  }
  await expect(page.getByRole("progressbar")).toHaveCount(0, { timeout: 30_000 });
  for (const size of [FRAME, PHONE]) await atSize(page, size, () => expect(() => expectToFit(page)).toPass({ timeout: 5_000 }));
}

async function checkExport(lab) {
  const { page, id } = lab;
  const sections = [lab.stage, ...labChecks(id).pictures.map((name) => page.locator(`section.${name}:not(.chapter)`))];
  for (const section of sections) await expect(section.locator("svg").first()).toBeVisible({ timeout: 15_000 });
  const [stage, ...others] = await Promise.all(sections.map((section) => section.getAttribute("aria-label")));
  const { open, pictures, save } = imageDialog(lab);
  await open();
  const titles = await pictures.locator("option").allTextContents();
  expect(titles[0]).toContain(stage);
  expect(titles).toEqual(expect.arrayContaining(others.map((name) => expect.stringContaining(name))));
  // Compared systems are also offered one by one, by their names without the descriptions.
  for (const name of await lab.live.region.locator(".scene h2").allTextContents()) expect(titles.join()).toContain(name.split(":")[0]);
  for (const [index, title] of titles.entries()) {
    if (index > 0) await pictures.selectOption(String(index));
    const { name, bytes } = await save("SVG");
    const svg = await inspectSvg(page, bytes);
    expect(svg).toMatchObject({ isWellFormed: true, pageAttributes: [] });
    expect(svg.title).toContain(title);
    expect(svg.tags.length, title).toBeGreaterThan(10);
    expect(svg.tags).not.toContain("script");
    expect(svg.tags).not.toContain("foreignObject");
    const [, fingerprint] = /trace=4\.([0-9a-z]{7})/.exec(svg.links[0]);
    expect(svg.text).toContain(`version 4 of the model, fingerprint of the run ${fingerprint}`);
    expect(name).toMatch(new RegExp(`^faultline-[a-z0-9-]+-${fingerprint}\\.svg$`));
    expect((await rasterise(page, bytes, "image/svg+xml")).colours, `${title} is drawn`).toBeGreaterThan(8);
  }
  await page.keyboard.press("Escape");

  const settings = (await print(lab)).getByRole("table", { name: "Settings" });
  const labels = await settings.getByRole("rowheader").allTextContents();
  expect(labels.length).toBeGreaterThan(3);
  expect(new Set(labels).size).toBe(labels.length);
  expect(labels).not.toContain("Speed");
  expect(labels).not.toContain("What to change");
  await finishPrinting(lab);
}

async function checkOtherState(lab, query) {
  const { page } = lab;
  await lab.reopen(query);
  await expectToFit(page);
  // Salted keys are also checked on a desktop, in both themes.
  if (lab.id === "placement") await expectNoViolations(page);
  await asPhone(page, async () => {
    await expectNoViolations(page);
    await expectToFit(page);
  });
}

async function checkTranslation(lab) {
  await lab.tabs.showOne();
  await lab.reopen();
  await translatePage(lab.page);
  const opening = async () => (await lab.story.text()).toUpperCase().slice(0, 40);
  const first = await opening();
  await lab.story.goTo(3);
  await expect.poll(opening).not.toBe(first);
  await expectToLeaveTranslatedPage(lab.page);
}

/** Checks that every setting the embed builder offers to lock is disabled, and every part it offers to hide exists. */
async function checkEmbed(lab) {
  const { page, id } = lab;
  const settings = knobsOf(id, "key").map(([, key, label]) => ({ key, label }));
  const inline = [...new URLSearchParams(labChecks(id).inlineSettings).keys()];
  await lab.open(`embed=1&lock=${settings.map(({ key }) => key)}`);
  const withControl = settings.filter(({ key }) => !inline.includes(key) && !labChecks(id).withoutControl.includes(key));
  await lab.embed.expectLocked(...withControl.map(({ label }) => label));

  // The locks remove the predictions, and disable the parts that appear on demand: the fault menu and a block's editor.
  await lab.open("embed=1&seed=1");
  await lab.waitUntilLoaded();
  await lab.tabs.renderAll();
  await lab.challenges.open();
  await expect(lab.challenges.predictions.first()).toBeAttached();
  for (const name of ["predictions", "challenges"]) await expect(lab.embed.part(name), name).toBeAttached();
  await lab.modes.open("Play");
  if (await lab.target("More faults for").count()) await lab.openFaultMenu();
  const block = page.locator(".builder .part").last();
  if (await block.count()) await block.click();
  const parts = knobsOf(id, "part").map(([, name]) => name);
  expect(parts.length).toBeGreaterThan(3);
  const { linkOnlyParts } = labChecks(id);
  const elsewhere = ["predictions", "challenges", ...Object.keys(linkOnlyParts)];
  for (const name of parts.filter((name) => !elsewhere.includes(name))) await expect(lab.embed.part(name), name).toBeAttached();

  for (const [name, query] of Object.entries(linkOnlyParts)) {
    await lab.open(`embed=1&${query}`);
    await lab.waitUntilLoaded();
    await lab.tabs.renderAll();
    await expect(lab.embed.part(name), name).toBeAttached();
  }

  if (inline.length === 0) return;
  await lab.open(`embed=1&lock=${inline}&${labChecks(id).inlineSettings}`);
  await lab.tabs.renderAll();
  for (const key of inline) await expect(lab.embed.inlineSetting(key), key).toBeDisabled();
}

/** Checks that each step has its picture, sentence, buttons and control in view, and that the buttons stay where they are. */
async function checkCoursePage(lab) {
  const { page } = lab;
  await lab.open("embed=1");
  await lab.waitUntilLoaded();
  const bottoms = new Set();
  for (let step = 1; step <= storyAnswers(lab.id).length; step += 1) {
    await pressInPage(page, ".story-steps button", step - 1);
    await expectNoProblems(page, embeddedStepProblems, `Step ${step}`);
    bottoms.add(await page.evaluate(() => Math.round(document.querySelector(".story .moves > :last-child").getBoundingClientRect().bottom)));
  }
  expect([...bottoms], "the buttons' lower edge").toHaveLength(1);
  await lab.modes.open("Play");
  await expect(lab.picture).toBeInViewport({ ratio: 0.99 });
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(COLUMN.height);
  await expectToFit(page);
}

/** In the page: lists what is out of view of a step's picture, sentence, buttons and first highlighted control. */
async function embeddedStepProblems({ all, shown, outOfView, unsettled }, name) {
  const pending = unsettled(name);
  if (pending.length > 0) return pending;
  const controls = shown(".beside .controls .marked :is(input, select, button)");
  const parts = ["#picture svg", ".story .say", ...all(".story .moves > *"), ...controls.slice(0, 1)];
  const problems = await outOfView(parts.map((part) => [part, 0.99]));
  // Compared systems are stacked, and form one picture.
  const [picture] = [...all("#picture .pictures.stacked"), ...all("#picture svg")];
  const height = picture?.getBoundingClientRect().height;
  return height > 170 ? problems : [...problems, `the picture is only ${height} px high`];
}
