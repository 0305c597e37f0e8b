// Smoke tests of the labs. They run on the development build, so they must not need chunks, prerendered HTML or the
// offline cache. Any console error, uncaught exception or failed request fails a test.
import { availabilityLab, openAvailabilityLab } from "../pages/availability.js";
import { LAB_IDS, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, parameter, STILL, test } from "../support/faultline.js";

/** A story step plays for as long as its sentence takes to read. */
const STEP = { timeout: 20_000 };

test.describe("with reduced motion", () => {
  test.use(STILL);

  for (const id of LAB_IDS) {
    test(`the ${id} lab opens and its story responds`, async ({ page }) => {
      const lab = await openLab(page, id);
      await lab.waitUntilLoaded();
      await expect(lab.picture).toBeVisible();
      await lab.story.next.click();
      await expect(lab.story.currentStep).toHaveText("2");
    });
  }

  test("the CAP story: the CP bank refuses, and the AP bank pays twice", async ({ page }) => {
    const { story, live } = await openLab(page, "cap");
    await story.follow("Cut the network", "The second bank");
    await expect(story.region).toContainText("✓ Right: The second bank");
    await expect(story.region).toContainText("The second pays both: 160 out of 100.");
    await story.follow("Repair the network");
    await expect(story.region).toContainText("Both banks say 20.");
    await story.follow("Now break it yourself");
    await expect(live.region).toBeVisible();
  });

  test("the availability story: each spare cuts the downtime", async ({ page }) => {
    const { open, story, result, tabs } = availabilityLab(page);
    await open();
    await expect(result).toContainText("98.01 %");
    await story.follow("Add a second database", "Half of it");
    await expect(story.region).toContainText("✓ Right: Half of it");
    await expect(result).toContainText("3 d 16 h");
    await story.follow("Add a second web server");
    await expect(result).toContainText("1 h 45 min");
    await story.follow("Solve a challenge");
    await expect(tabs.selected).toHaveText("Challenges");
  });

  test("the Raft story: a confirmed write is lost once the election restriction is off", async ({ page }) => {
    const { story, setting } = await openLab(page, "raft");
    await story.follow("Let A crash", "B", "Take this rule away");
    await expect(setting("Only the newest log may lead")).not.toBeChecked();
    await expect(story.region).toContainText("Ana was told “saved”, but her 3 is gone");
    await expect(page.getByRole("img", { name: /A (leads|is)/ })).toHaveAccessibleName(/Ana: Saved 3, it is gone/);
  });

  test("a slider changes the result and the URL, and can be undone", async ({ page }) => {
    const lab = await openLabWithAllTabs(page, "quorum");
    const overlap = lab.region("Quorums");
    await expect(overlap).toContainText("R + W = 4 is more than N = 3. So every read reaches a server with the last write.");
    await lab.slider(/\(R\)$/).fill("1");
    await expect(overlap).toContainText("R + W = 3 is not more than N = 3. So a read can miss the last write.");
    await lab.expectParameter("r", "1");
    await lab.undo.click();
    await expect(lab.slider(/\(R\)$/)).toHaveValue("2");
    await lab.expectParameter("r", null);
    await lab.slider(/\(N\)$/).fill("1");
    await expect(overlap).toContainText("R + W = 2 is more than N = 1");
    await expect(lab.slider(/\(W\)$/)).toHaveJSProperty("max", "1");
  });

  test("a typed diagram is drawn, computed and written to the URL in one history entry", async ({ page }) => {
    const { text, block, result, expectParameter } = await openAvailabilityLab(page);
    const entries = await page.evaluate(() => history.length);
    await text.fill("");
    await text.pressSequentially("web 99% > (db1 99% | db2 99%)");
    await expect(block("web, 99 %")).toBeVisible();
    await expect(block("2 blocks in parallel, one is enough")).toBeVisible();
    await expect(block("db2, 99 %")).toBeVisible();
    await expect(result).toContainText("98.99 %");
    await expectParameter("d", "web 99% > (db1 99% | db2 99%)");
    expect(await page.evaluate(() => history.length)).toBe(entries);
  });
});

test("the quorum story plays in real time: a stale read, then R = 2 prevents it", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  const { story } = lab;
  await expect(story.region).toContainText("so Ana is told: done", STEP);
  await story.next.click();
  const choice = (await story.choices.allTextContents()).indexOf("The new 2") + 1;
  await page.keyboard.press(String(choice));
  await expect(story.region).toContainText("Your guess: The new 2");
  await expect(story.region).toContainText("✗ Not quite: The new 2", STEP);
  await expect(story.region).toContainText("Ana gets the old 1");

  const readQuorum = lab.slider("Replies a read needs (R)");
  await expect(lab.highlightedSettings).toContainText("Replies a read needs (R)");
  await expect(readQuorum).toHaveValue("1");
  await story.follow("Raise R to 2");
  await expect(readQuorum).toHaveValue("2");
  await expect(story.region).toContainText("That one has the 2", STEP);
  await expect(lab.verdicts.summary).toContainText("promises kept");
});

test("in live mode a cut link causes a stale read, and the shared link replays it", async ({ page }) => {
  const { live } = await openLab(page, "quorum", "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await live.speedUp();
  await live.button("Cut the cable between Ana and C").click();
  await expect(live.marks("wrong").first()).toBeAttached(STEP);
  await live.button("Pause").click();
  await expect.poll(() => parameter(page, "do")).not.toBe("");
  const history = await live.markLabels();
  const link = await live.shareLink();
  await page.emulateMedia({ reducedMotion: "reduce" });
  await page.goto(link);
  await expect.poll(live.markLabels, STEP).toEqual(history);
});
