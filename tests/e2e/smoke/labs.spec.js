// Smoke tests of the labs. They run on the development build, so they must not need chunks, prerendered HTML or the
// offline cache. Any console error, uncaught exception or failed request fails a test.
import { openAvailabilityLab } from "../pages/availability.js";
import { LAB_IDS, openLab, openLabWithAllTabs, storyAnswers } from "../pages/lab.js";
import { expect, parameter, STILL, test, WARM } from "../support/faultline.js";

test.use(WARM);

/** A story step plays for as long as its sentence takes to read. */
const STEP = { timeout: 20_000 };

test.describe("with reduced motion", () => {
  test.use(STILL);

  for (const id of LAB_IDS) {
    test(`the ${id} lab opens and its story responds`, async ({ page }) => {
      const lab = await openLab(page, id);
      await lab.waitUntilLoaded();
      await expect(lab.picture).toBeVisible();
      if (storyAnswers(id)[0]) await lab.story.answer();
      await lab.story.next.click();
      await expect(lab.story.currentStep).toHaveText("2");
    });
  }

  for (const [id, terms] of [
    ["cap", ["partition", "consistency", "availability", "CP", "AP"]],
    ["availability", ["series", "parallel"]],
    ["raft", ["leader", "election"]],
  ]) {
    test(`the ${id} story marks a prediction, sums up and leads on, and a challenge opens`, async ({ page }) => {
      const { story, challenges } = await openLab(page, id);
      await expect(story.next).toBeVisible();
      let nQuestions = 0;
      for (const [index, answer] of storyAnswers(id).entries()) {
        await expect(story.currentStep).toHaveText(String(index + 1));
        const isQuestion = answer ? answer === "prediction" : (await story.choices.count()) > 0;
        await (answer ? story.answer() : story.next.click());
        if (isQuestion) await expect(story.verdict).toContainText(/You predicted it: |Answer: /);
        if (answer) await story.next.click();
        nQuestions += Number(isQuestion);
      }
      expect(nQuestions).toBeGreaterThan(0);
      for (const term of terms) await expect(story.summary).toContainText(term, { ignoreCase: true });
      await expect(story.cardsLink).toHaveAttribute("href", new RegExp(`cards/.+/\\?round=${id}$`));
      await expect(story.onwardLink).toBeVisible();
      await challenges.open();
      await challenges.button("Start with the first").click();
      await expect(challenges.button("All challenges")).toBeVisible();
    });
  }

  test("a slider changes the result and the URL, and can be undone", async ({ page }) => {
    const lab = await openLabWithAllTabs(page, "quorum");
    await expect(lab.working).toContainText("R + W > N 2 + 2 > 3");
    await lab.sliderOf("r").fill("1");
    await expect(lab.working).toContainText("R + W ≤ N 1 + 2 ≤ 3");
    await lab.expectParameter("r", "1");
    await lab.undo.click();
    await expect(lab.sliderOf("r")).toHaveValue("2");
    await lab.expectParameter("r", null);
    await lab.sliderOf("n").fill("1");
    await expect(lab.working).toContainText("1 + 1 > 1");
    await expect(lab.sliderOf("w")).toHaveJSProperty("max", "1");
  });

  test("a typed diagram is drawn, computed and written to the URL in one history entry", async ({ page }) => {
    const { text, block, needed, result, expectParameter } = await openAvailabilityLab(page);
    const entries = await page.evaluate(() => history.length);
    await text.fill("");
    await text.pressSequentially("web 99% > (db1 99% | db2 99%)");
    await expect(block("web, 99 %")).toBeVisible();
    await expect(needed("db")).toHaveValue("1");
    await expect(block("db2, 99 %")).toBeVisible();
    await expect(result).toContainText("98.99 %");
    await expectParameter("d", "web 99% > (db1 99% | db2 99%)");
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });
});

test("the quorum story plays in real time: a stale read, then R = 2 prevents it", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  const { story } = lab;
  await story.follow("Cut Ana’s link to C", "Let Ben read");
  await expect(story.choices).toHaveCount(3);
  const choice = (await story.choices.allTextContents()).indexOf("The new 2") + 1;
  await page.keyboard.press(String(choice));
  await expect(story.verdict).toHaveText("You said “The new 2”.");
  await expect(story.verdict).toContainText("Answer: “The old 1”.", STEP);
  await expect(lab.terms.inPicture("stale-read")).toBeVisible();

  await story.follow("Fix it");
  await expect(lab.sliderOf("r")).toHaveValue("1");
  await lab.sliderOf("r").press("ArrowRight");
  await expect(lab.sliderOf("r")).toHaveValue("2");
  await expect(story.verdict).toHaveText("You fixed it.", STEP);
  await expect(lab.caption).toContainText("Ben keeps the newer value, 2");
  await expect(lab.terms.inPicture("stale-read")).toBeHidden();
});

test("in live mode a cut link causes a stale read, and the shared link replays it", async ({ page }) => {
  const { live, press } = await openLab(page, "quorum", "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await live.speedUp();
  await press("Cut the link between Ana and C");
  await expect(live.marks("wrong").first()).toBeAttached(STEP);
  await expect(page.locator(".stage-caption")).toHaveText("Paused at the first stale read.");
  await expect.poll(() => parameter(page, "do")).not.toBe("");
  const history = await live.markLabels();
  const link = await live.shareLink();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(link);
  await expect.poll(live.markLabels, STEP).toEqual(history);
});
