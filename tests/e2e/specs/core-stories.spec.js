// The stories of the quorum, CAP and availability labs, played as a student would: without "Show me", and with mistakes.
import { availabilityLab } from "../pages/availability.js";
import { labPage, storyAnswers } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

/** What is left of a phone's screen between the browser's bars. */
const SMALL_PHONE = { width: 390, height: 664 };

/**
 * Each function plays a story up to its last step. It calls `expectStep(number, text)` after every move.
 * @type {Record<string, (page: import("@playwright/test").Page, expectStep: Function) => Promise<void>>}
 */
const STORIES = {
  async quorum(page, expectStep) {
    const { story, press, sliderOf, caption, working } = labPage(page, "quorum");
    const expectSizes = async (sizes) => {
      for (const [key, value] of Object.entries(sizes)) await expect(sliderOf(key), key).toHaveValue(String(value));
    };
    await expectStep(1, "Each server is a replica");
    for (const key of ["n", "w", "r"]) await expect(sliderOf(key)).toBeEnabled();
    await press("Cut the link between Ana and C");
    await expectStep(2, "That number is the write quorum");
    await story.follow("Let Ben read");
    await expectStep(3, "What does Ben get?");
    await story.follow("The new 2");
    await expectStep(3, "That is a stale read");
    await expect(story.verdict).toHaveText("You said “The new 2”. Answer: “The old 1”.");

    await story.follow("Fix it");
    await expectStep(4, "Fix it with one slider.");
    await sliderOf("w").press("ArrowRight");
    await expectStep(4, "Her write times out. Try another slider.");
    await expect(story.showMe).toBeVisible();
    await sliderOf("n").press("ArrowRight");
    await expectStep(4, "More replicas don’t help");
    // Each attempt starts afresh.
    await expectSizes({ n: 4, w: 2, r: 1 });
    await sliderOf("r").press("ArrowRight");
    await expectStep(4, "any two replies include the 2");
    await expectSizes({ n: 3, w: 2, r: 2 });
    await expect(story.verdict).toHaveText("You fixed it.");
    await expect(caption).toContainText("Ben keeps the newer value, 2");

    await story.follow("Try five replicas");
    await expectStep(5, "Find the smallest R that is safe.");
    for (const key of ["n", "w"]) await expect(sliderOf(key)).toBeDisabled();
    await sliderOf("r").press("ArrowRight");
    await expectStep(5, "Even a majority is not enough");
    await sliderOf("r").press("End");
    await expectStep(5, "more replies than he needs");
    await expect(story.verdict).toBeHidden();
    await sliderOf("r").press("ArrowLeft");
    await expectStep(5, "a fourth reply must come from one that has it");
    await expect(story.verdict).toHaveText("You found it.");
    await expect(working).toBeHidden();

    await story.follow("Find the rule");
    await expectStep(6, "Which rule makes a read safe?");
    await expect(working).toBeHidden();
    await story.follow("R + W > N");
    await expectStep(6, "the quorums overlap");
    await expect(story.verdict).toHaveText("You predicted it: “R + W > N”.");
    await expect(working).toContainText("4 + 2 > 5");
    await press("Crash B");
    await expectStep(7, "her write times out");
    await story.follow("Find the price");
    await expectStep(8, "Raise W until his read is safe.");
    await sliderOf("w").press("ArrowRight");
    await expectStep(8, "the quorums still miss each other");
    await sliderOf("w").press("ArrowRight");
    await expectStep(8, "Ana pays with latency");
  },

  async cap(page, expectStep) {
    const { story, press, stage } = labPage(page, "cap");
    const lostCorners = page.getByRole("img", { name: /: violated$/ });
    const [refused, stale] = ["Availability: violated", "Consistency: violated"];
    await expectStep(1, "that is consistency");
    await press("Partition the network");
    await expectStep(2, "What do you tell Ben?");
    await expect(stage).toContainText(/S3 cannot\s*see this side/);
    await expect(lostCorners).toHaveCount(0);

    // Either decision leads on to the other one.
    await story.follow("Refuse");
    await expectStep(2, "a CP system");
    await expect(lostCorners).toHaveAccessibleName(refused);
    await expect(story.verdict).toBeHidden();
    await story.follow("Rewind and answer instead");
    await expectStep(3, "an AP system");
    await expect(lostCorners).toHaveAccessibleName(stale);
    await story.goTo(2);
    await story.follow("Answer “1”");
    await expectStep(2, "an AP system");
    await expect(lostCorners).toHaveAccessibleName(stale);
    await story.follow("Rewind and refuse instead");
    await expectStep(3, "a CP system");
    await expect(lostCorners).toHaveAccessibleName(refused);

    await story.follow("Look for a third way");
    await expectStep(4, "Can S3 keep both C and A?");
    await story.follow("Yes: ask S1 first");
    await expectStep(4, /No message gets through\..*CAP theorem/);
    await expect(story.verdict).toContainText("Answer: “No: it must give up one of them”.");

    await press("Heal the network");
    await expectStep(5, "Ben asks again. What do you do?");
    await story.follow("Check first");
    await expectStep(5, /Ben gets the 2, but waits 18\sms.*PACELC/);
    await story.follow("Answer at once");
    await expectStep(5, /Ben waits 6\sms instead of 18, but gets the old 1/);

    await story.follow("Compare CP and AP");
    await expectStep(6, "Press CP and AP.");
    await page.getByRole("radio", { name: /^AP/ }).check();
    await expect(lostCorners).toHaveCount(1);
    await expect(lostCorners).toHaveAccessibleName(stale);
    await expectStep(6, "Press CP and AP.");
  },

  async availability(page, expectStep) {
    const { story, crashButton, caption, year, ledger } = availabilityLab(page);
    await expectStep(1, "Press either one to crash it.");
    await crashButton("web server").click();
    await expectStep(1, "They are in series");
    await expect(caption).toHaveText("“web server” is down, so the shop is down.");

    await story.follow("Restart it");
    await expectStep(2, "How long is the shop down?");
    await story.follow("About 3.65 days a year");
    await expectStep(2, "roughly add up");
    await expect(story.verdict).toContainText("Answer: “About 7 days a year”.");
    await expect(ledger).toContainText("3 d 16 h");
    // A phone plays the year in the diagram only.
    await expect(year).toBeVisible({ visible: page.viewportSize().width > SMALL_PHONE.width });

    await story.follow("Try worse parts");
    await expectStep(3, "How often are both up?");
    await story.follow("30 %");
    await expectStep(3, "availabilities multiply");
    await expect(story.verdict).toContainText("Answer: “40 %”.");

    await story.follow("Back to the real shop");
    await expectStep(4, "Get Ana’s order through.");
    await story.follow("Add a web server");
    await expectStep(4, "it is still down. Give the other part a spare instead. Get Ana’s order through.");
    await story.follow("Add a database");
    await expectStep(4, "The two are in parallel");
    await expect(story.verdict).toHaveText("Ana’s order goes through.");

    await story.follow("Restart the database");
    await expectStep(5, "Take the shop down with one crash.");
    await crashButton("database 2").click();
    await expectStep(5, "the other database took over. Take the shop down");
    await crashButton("web server").press("Enter");
    await expectStep(5, "it is a single point of failure");
    await expect(story.verdict).toHaveText("You found the weak spot.");

    await story.follow("What is a spare worth?");
    await expectStep(6, "How often are both down?");
    await story.follow("5 %");
    await expectStep(6, "the chances of being down multiply");

    await story.follow("Give both parts a spare");
    await expectStep(7, "How long is it down, on average?");
    await story.follow("About 2 hours a year");
    await expectStep(7, "53 minutes a year");
    await expect(story.verdict).toHaveText("You predicted it: “About 2 hours a year”.");
    await story.follow("Count the nines");
    await expectStep(8, "to 99.98 % (three nines)");
  },
};

/** Returns the controls that a step needs outside its picture. Visitors come for the sliders, so step 1 has them too. */
function controlsOf(lab, step) {
  if (lab.id === "quorum" && [1, 4, 5].includes(step)) return ["n", "w", "r"].map(lab.sliderOf);
  if (lab.id === "cap" && step === 6) return [lab.page.locator(".cap-triangle"), lab.page.locator(".scoreboard")];
  return [];
}

/** Opens a lab and plays its story to the summary. `check` runs after every move. */
async function playStory(lab, check = () => {}) {
  const { page, story } = lab;
  await lab.open();
  await lab.waitUntilLoaded();
  await STORIES[lab.id](page, async (step, text) => {
    await expect(story.caption).toContainText(text);
    await expect(story.currentStep).toHaveText(String(step));
    await check(`step ${step}, ${text}`);
  });
  await story.follow("Sum it up");
  await expect(story.summary).toBeVisible();
}

/** Lists the parts of the open step that are hidden, reach beyond the first screen, or lie under the pinned buttons. */
async function firstScreenProblems(lab) {
  const { page, story } = lab;
  const { width, height } = page.viewportSize();
  // A press may have scrolled the page.
  await page.evaluate(() => scrollTo(0, 0));
  const { x: buttonsLeft, y: buttonsTop, height: buttonsHeight } = await story.next.boundingBox();
  const parts = [
    ["the picture", [lab.picture], buttonsTop],
    ["the text", [story.caption, story.region.locator(".words")], buttonsTop],
    ["a control", controlsOf(lab, Number(await story.currentStep.textContent())), buttonsTop],
    ["a button", await story.moves.all(), height],
  ];
  const problems = [];
  for (const [name, locators, above] of parts) {
    for (const locator of locators) {
      const box = (await locator.isVisible()) && (await locator.boundingBox());
      // A control may share the buttons' row.
      const limit = box && box.x + box.width <= buttonsLeft ? buttonsTop + buttonsHeight : above;
      if (!box) problems.push(`${name} is hidden`);
      else if (box.x < 0 || box.y < 0 || box.x + box.width > width + 0.5) problems.push(`${name} is off screen`);
      else if (box.y + box.height > limit + 0.5) problems.push(`${name} ends at ${box.y + box.height}, below ${limit}`);
    }
  }
  return problems;
}

for (const id of Object.keys(STORIES)) {
  test(`${id}: the story is played to its end by hand, and needs no player`, async ({ page }) => {
    const lab = labPage(page, id);
    await playStory(lab, () => expect(lab.playback.stepForward).toBeHidden());
    await expect(lab.story.cardsLink).toBeVisible();
    await expect(lab.story.onwardLink).toBeVisible();
  });

  test(`${id}: picture, sentence, controls and buttons of every step fit 390 × 664`, { tag: "@phone-only" }, async ({ page }) => {
    test.slow();
    await page.setViewportSize(SMALL_PHONE);
    const lab = labPage(page, id);
    const { story } = lab;
    const expectToFit = (message) => expect.configure({ soft: true }).poll(() => firstScreenProblems(lab), { message }).toEqual([]);
    await playStory(lab, expectToFit);

    // Every choice and "Show me" has a sentence of its own length.
    for (const [index, answer] of storyAnswers(id).entries()) {
      if (!answer) continue;
      await story.goTo(index + 1);
      await expect(story.currentStep).toHaveText(String(index + 1));
      for (const name of await story.moves.allTextContents()) {
        const question = await story.text();
        await story.button(name).tap();
        await expect.poll(story.text).not.toBe(question);
        await expect(story.skip).toBeHidden();
        await expectToFit(`step ${index + 1}, after “${name}”`);
        await story.goTo(index + 1);
        await expect.poll(story.text).toBe(question);
      }
    }
  });
}
