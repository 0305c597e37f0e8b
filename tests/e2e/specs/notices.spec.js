// @ts-check
// No notice covers a control: each is a bar above the page, for which a lab's frame makes room.
import { labPage } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { expectNoProblems } from "../support/layout-probe.js";
import { violations } from "../support/look.js";

/** @typedef {import("@playwright/test").Page} Page */

test.use(STILL);

const SIZES = [
  { width: 1366, height: 650 },
  { width: 688, height: 600 },
  { width: 390, height: 664 },
];

/**
 * Makes every page find a service worker that waits to take over. offline.spec.js tests real ones.
 * @param {Page} page
 */
function offerUpdate(page) {
  return page.addInitScript(() => {
    const registration = { waiting: { state: "installed" }, addEventListener() {} };
    const value = { controller: { postMessage() {} }, register: async () => registration, addEventListener() {} };
    Object.defineProperty(navigator, "serviceWorker", { value });
  });
}

/**
 * Checks that an element overlaps no control, at the top of the page and at its end.
 * @param {Page} page
 * @param {string} selector
 */
async function expectToCoverNothing(page, selector) {
  for (const top of [1e6, 0]) {
    await page.evaluate((top) => scrollTo(0, top), top);
    await expectNoProblems(
      page,
      ({ shown, describe }, selector) => {
        const [notice] = shown(selector);
        if (!notice) return [`missing: ${selector}`];

        const box = notice.getBoundingClientRect();
        const isCovered = (/** @type {Element} */ control) => {
          const { left, right, top, bottom } = control.getBoundingClientRect();
          return left < box.right && right > box.left && top < box.bottom && bottom > box.top;
        };
        const controls = shown(":is(a, button, input, select, textarea, summary):not(.skip, .shortcuts *)");
        return controls.filter((control) => !notice.contains(control) && isCovered(control)).map(describe);
      },
      selector,
    );
  }
}

for (const viewport of SIZES) {
  test.describe(`at ${viewport.width} × ${viewport.height}`, () => {
    test.use({ viewport });

    test("the update notice covers nothing in a lab, a timed exam or the card player", async ({ page }) => {
      await offerUpdate(page);
      await open(page, "labs/quorum/");
      await expectToCoverNothing(page, "#update");
      await expect(page.locator(".drawer-names")).toBeInViewport({ ratio: 0.99 });
      await expect(page.locator(".player")).toBeInViewport({ ratio: 0.99 });
      expect(await violations(page, { within: "#update" })).toEqual([]);

      await open(page, "exam/?seed=1&n=5");
      await page.getByRole("button", { name: "Begin" }).click();
      await expect(page.getByRole("button", { name: "Next" })).toBeVisible();
      await expectToCoverNothing(page, "#update");

      await open(page, "cards/cap/");
      await expectToCoverNothing(page, "#update");
    });

    test("the notice that the app could not start covers nothing", async ({ page, complaints }) => {
      complaints.allow(/404/);
      await page.route("**/faultline_bg.*", (route) => route.fulfill({ status: 404 }));
      await page.goto("labs/quorum/");
      await expect(page.getByRole("button", { name: "Reload" })).toBeInViewport();
      await expectToCoverNothing(page, "#boot");
    });

    test("the download's progress is a thin line that moves nothing and takes no press", async ({ page }) => {
      await page.route("**/faultline_bg.*", () => {});
      await page.goto("labs/quorum/", { waitUntil: "domcontentloaded" });
      await expect(page.getByRole("progressbar", { name: "Download" })).toBeVisible();
      await expect(page.locator("#boot")).toHaveCSS("height", "4px");
      await expect(page.locator("#boot")).toHaveCSS("pointer-events", "none");
      expect(await page.locator("#app").boundingBox()).toMatchObject({ y: 0 });
    });

    test("a computation's progress leaves the button that enlarges the picture free", async ({ page }) => {
      const lab = labPage(page, "cache");
      await lab.open("seed=1");
      await lab.waitUntilLoaded();
      const progress = await page.locator(".stage-progress").evaluate((bar) => bar.getBoundingClientRect().right);
      const button = await lab.button("Enlarge the picture").evaluate((button) => button.getBoundingClientRect().left);
      expect(progress).toBeLessThanOrEqual(button);
    });
  });
}

test("a failure that is reported far down a page is scrolled to", async ({ page }) => {
  await open(page, "glossary/");
  await page.evaluate(() => {
    scrollTo(0, 2000);
    document.dispatchEvent(new CustomEvent("faultline-trouble", { detail: { text: "Your decks did not load." } }));
  });
  await expect(page.getByText("Your decks did not load.")).toBeInViewport();
  await expectToCoverNothing(page, "#boot");
});
