// A lab writes its URL after a debounce. On a busy machine, that timer can fire in the middle of a navigation.
import { openLab } from "../pages/lab.js";
import { expect, parameter, STILL, test } from "../support/faultline.js";

// Not in a warm app, because the replaced timers would outlast the test.
test.use(STILL);

/** `URL_DEBOUNCE_MS` in crates/lab-kit/src/page_state/address_bar.rs. */
const DEBOUNCE_MS = 300;

test("a URL write that is due during a navigation does not undo it", async ({ page }) => {
  const lab = await openLab(page, "quorum", "r=1");
  await lab.waitUntilLoaded();
  const readQuorum = lab.slider(/\(R\)/).first();
  // Holds the timers back, so that the test decides when they fire.
  await page.evaluate((delay) => {
    const { setTimeout, clearTimeout } = globalThis;
    const held = new Map();
    globalThis.setTimeout = (callback, ms) => {
      const id = setTimeout(callback, ms === delay ? 1e9 : ms);
      if (ms === delay) held.set(id, callback);
      return id;
    };
    globalThis.clearTimeout = (id) => {
      held.delete(id);
      clearTimeout(id);
    };
    globalThis.heldTimers = held;
  }, DEBOUNCE_MS);
  await readQuorum.fill("2");
  await page.waitForFunction(() => globalThis.heldTimers.size > 0);

  await page.evaluate(() => {
    history.pushState(null, "", "?r=3");
    dispatchEvent(new PopStateEvent("popstate"));
    for (const callback of [...globalThis.heldTimers.values()]) callback();
  });
  await expect(readQuorum).toHaveValue("3");
  expect(parameter(page, "r")).toBe("3");
});
