// What a screen reader is told, and how soon a keyboard reaches the main action. `cargo xtask test orca` listens to a real one.
import { cardPage } from "../pages/cards.js";
import { LAB_IDS, openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

const LIVE_REGIONS = "[aria-live]:not([aria-live=off]), [role=status], [role=log], output:not([aria-live=off])";
const KEY_PRESSES_MAX = 5;
const PLAY = "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=";

/** Records every text of the announcer, whose shadow root is closed to the page. Returns a function that reads them. */
async function listen(page) {
  await page.addInitScript(() => {
    const attach = Element.prototype.attachShadow;
    window.announced = [];
    Element.prototype.attachShadow = function (options) {
      const root = attach.call(this, options);
      const note = () => root.textContent && window.announced.push(root.textContent.trim());
      new MutationObserver(note).observe(root, { subtree: true, childList: true });
      return root;
    };
  });
  return () => page.evaluate(() => window.announced);
}

const shortcut = (page, name) => page.locator(".shortcuts").getByRole("button", { name });

test.describe("every lab", () => {
  test.use({ ...STILL, ...WARM });

  for (const id of LAB_IDS) {
    test(`${id}: has no live region of its own, describes itself and leads to its main action`, async ({ page }) => {
      const lab = await openLab(page, id);
      await lab.waitUntilLoaded();
      for (const mode of ["Story", "Play"]) {
        await lab.modes.open(mode);
        await lab.modes.expectCurrent(mode);
        await expect(page.locator(LIVE_REGIONS).filter({ visible: true })).toHaveCount(0);
        await shortcut(page, "Describe").press("Enter");
        await expect(page.locator(".shortcuts li").first()).toHaveText(/\w+ \w+/);
        await page.keyboard.press("Tab");
        await expect(shortcut(page, "Skip to the main action")).toBeFocused();
        await page.keyboard.press("Enter");
        await expect(page.locator(":is(.panel-body, #picture) :focus")).toHaveCount(1);
      }
    });
  }

  for (const [id, name] of Object.entries({ storm: "Stall the server", healing: "Delete pod 5" })) {
    test(`${id}: the main action is the picture's button that the step names`, async ({ page }) => {
      const lab = await openLab(page, id);
      await lab.waitUntilLoaded();
      await shortcut(page, "Skip to the main action").press("Enter");
      await expect(page.getByRole("button", { name })).toBeFocused();
    });
  }
});

test("from the top of a moving lab, Pause comes first and the main action is within five keys", async ({ page }) => {
  const lab = await openLab(page, "quorum", PLAY);
  await expect(shortcut(page, "Pause the picture")).toBeAttached();
  await page.keyboard.press("Tab");
  await expect(shortcut(page, "Pause the picture")).toBeFocused();
  const rest = ["Tab", "Tab", "Enter", "Enter"];
  expect(rest.length).toBeLessThan(KEY_PRESSES_MAX);
  for (const key of rest) await page.keyboard.press(key);
  await expect(lab.live.button("Restart A")).toBeFocused();
  await shortcut(page, "Pause the picture").press("Enter");
  await expect(shortcut(page, "Resume the picture")).toBeFocused();
  await expect(page.locator("[data-playback=playing]")).toHaveCount(0);
});

test("once a step has played, the first stop replays it", async ({ page }) => {
  await open(page, "labs/quorum/");
  await shortcut(page, "Pause the picture").focus();
  await shortcut(page, "Replay the picture").press("Enter");
  await expect(shortcut(page, "Pause the picture")).toBeFocused();
});

test("an open description follows the picture", async ({ page }) => {
  await open(page, "labs/cap/");
  await shortcut(page, "Pause the picture").waitFor();
  await shortcut(page, "Describe").press("Enter");
  await expect(page.locator(".shortcuts section")).toContainText("Ben got 1", { timeout: 15_000 });
});

test("a press that changes only the picture is announced too", async ({ page }) => {
  const announced = await listen(page);
  await page.emulateMedia({ reducedMotion: "reduce" });
  const lab = await openLab(page, "availability", "d=web 99%&seed=3");
  await lab.waitUntilLoaded();
  await lab.tabs.open("Settings");
  await page.getByRole("button", { name: "New seed" }).press("Enter");
  await expect.poll(announced).toEqual([expect.stringMatching(/^One simulated year: the system has \d+ outage/)]);
});

test("slow presses of Tab leave the history of a playing run", async ({ page }) => {
  const { live } = await openLab(page, "quorum", PLAY);
  const nMarks = (await live.markLabels()).length;
  await live.historyTabStop.focus();
  const label = await page.locator(":focus").getAttribute("aria-label");
  await expect.poll(async () => (await live.markLabels()).length, { timeout: 20_000 }).not.toBe(nMarks);
  await expect(live.historyTabStop).toHaveAttribute("aria-label", label);
  await expect(live.historyTabStop).toBeFocused();
});

test.describe("the announcer", () => {
  test.use(STILL);

  test("is silent on arrival, and says a term in its sentence, once", async ({ page }) => {
    const announced = await listen(page);
    const lab = await openLab(page, "cap");
    await lab.waitUntilLoaded();
    await expect(shortcut(page, "Describe")).toBeAttached();
    expect(await announced()).toEqual([]);
    await lab.story.goTo(2);
    await page.getByRole("button", { name: /Refuse/ }).press("Enter");
    await expect.poll(async () => (await announced()).join(" ").match(/a CP system/g)).toHaveLength(1);
  });

  test("says the verdict in words when a slider changes it", async ({ page }) => {
    const announced = await listen(page);
    const lab = await openLab(page, "quorum", PLAY);
    await expect(shortcut(page, "Describe")).toBeAttached();
    await lab.sliderOf("r").press("ArrowRight");
    await expect.poll(async () => (await announced()).join(" ")).toMatch(/R plus W.*greater than/);
  });

  test("says the right answer and the reason after a wrong one, but not the question", async ({ page }) => {
    const announced = await listen(page);
    await open(page, "cards/quorums/?card=leaderless-back-with-old-data");
    await expect(page.locator("#announcer")).toBeAttached();
    const question = await page.locator(".prompt").textContent();
    await cardPage(page).choices.filter({ hasNotText: "The old 1" }).first().press("Enter");
    await expect.poll(async () => (await announced()).join(" ")).toMatch(/^Not correct\. The answer is: The old 1\. C doesn’t know that it missed a write/);
    expect((await announced()).join(" ")).not.toContain(question.slice(0, 30));
    expect((await announced()).join(" "), "the term stays in its sentence").toContain("Ben gets a stale read.");
  });
});
