// The site without features that the oldest supported browsers lack, and in browsers that are older still.
import { labPage, openLab } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

/** Renames a CSS feature in all style sheets, so that the browser no longer knows it. */
function disableInCss(page, pattern) {
  return page.route("**/*.css", async (route) => {
    const response = await route.fetch();
    await route.fulfill({ response, body: (await response.text()).replaceAll(pattern, "unknown-$&") });
  });
}

/** Makes `CSS.supports` deny every condition that mentions `feature`. */
function denySupport(page, feature) {
  return page.addInitScript((feature) => {
    const supports = CSS.supports;
    CSS.supports = (...condition) => !condition.join().includes(feature) && supports(...condition);
  }, feature);
}

/** Returns the distinct pairs of fill and stroke in a picture. */
function paints(picture) {
  return picture.evaluate((svg) => {
    const styles = [...svg.querySelectorAll("*")].map((shape) => getComputedStyle(shape));
    return [...new Set(styles.map(({ fill, stroke }) => `${fill} ${stroke}`))].sort();
  });
}

for (const id of ["quorum", "cap", "availability"]) {
  test(`without light-dark(), the ${id} lab has the same colours in both themes`, async ({ page }) => {
    const lab = await openLab(page, id);
    await lab.waitUntilLoaded();
    const expected = {};
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      expected[colorScheme] = await paints(lab.picture);
      expect(expected[colorScheme].length).toBeGreaterThan(3);
    }
    expect(expected.dark).not.toEqual(expected.light);

    await disableInCss(page, "light-dark(");
    await lab.open();
    await expect.poll(() => paints(lab.picture)).toEqual(expected.dark);
    // The theme that the reader chooses overrides the system's.
    await page.evaluate(() => document.documentElement.setAttribute("data-theme", "light"));
    await expect.poll(() => paints(lab.picture)).toEqual(expected.light);
  });
}

test("without field-sizing, the lecturer's question grows and shrinks with its text", async ({ page }) => {
  await disableInCss(page, /(?<!-)field-sizing:/g);
  await denySupport(page, "field-sizing");
  const text = "Server C has missed the second write, and a read needs only one reply. What will Ben read now, and why?";
  await openLab(page, "quorum", `r=1&present=${text}`);
  const question = page.getByRole("textbox", { name: "Your question for the audience" });
  await expect.poll(() => question.evaluate((field) => field.scrollHeight - field.clientHeight)).toBe(0);
  const height = async () => (await question.boundingBox()).height;
  const before = await height();
  await question.fill("Why?");
  await expect.poll(height).toBeLessThan(before);
});

test("without popovers, a term opens its entry in the glossary", async ({ page }) => {
  await open(page, "topics/cap/");
  const term = page.locator("button[popovertarget]").first();
  const popover = page.locator(`#${await term.getAttribute("popovertarget")}`);
  await term.click();
  const entry = await popover.getByRole("link", { name: "Glossary" }).evaluate((link) => link.href);
  await expect(page).toHaveURL(/topics\/cap\/$/);

  await page.evaluate(() => delete HTMLElement.prototype.popover);
  await term.click();
  await expect(page).toHaveURL(entry);
});

test("presenter mode offers full screen only where the browser allows it", async ({ page }) => {
  const lab = await openLab(page, "quorum", "present=1");
  await expect(lab.button("Full screen")).toBeVisible();
  await page.addInitScript(() => delete Document.prototype.fullscreenEnabled);
  await lab.open("present=1");
  await expect(lab.button("End (Escape)")).toBeVisible();
  await expect(lab.button("Full screen")).toHaveCount(0);
});

const TOO_OLD = {
  "Safari 16.3": (page) => page.addInitScript(() => delete globalThis.DecompressionStream),
  "Firefox 120": (page) => denySupport(page, ":has("),
  "Chrome 110": (page) => denySupport(page, "color-mix("),
};

for (const [browser, simulate] of Object.entries(TOO_OLD)) {
  test(`a browser with the features of ${browser} is told which versions work`, async ({ page }) => {
    await simulate(page);
    await page.goto("labs/quorum/");
    await expect(page.locator("#boot")).toContainText("this browser is too old. Use Safari or iOS 16.4, Firefox 121");
    await expect(page.getByRole("button", { name: "Reload" })).toHaveCount(0);
    await expect(labPage(page, "quorum").heading).toBeVisible();
  });
}
