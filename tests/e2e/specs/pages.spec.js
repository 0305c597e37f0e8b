// Every page by its address: it says what it is before the program runs and after, and can be read, seen and pressed.
import { expect, open, ROUTES, test } from "../support/faultline.js";
import { expectNoViolations, expectToFit, smallTargets } from "../support/look.js";
import { translate } from "../support/translator.js";

const PHONE = { width: 390, height: 844 };

/** Pages of a kind share their layout, so the first one stands for the others on a phone itself. */
const kindOf = (route) => (route.split("/").length > 2 ? route.split("/")[0] : route);
const isFirst = (route, at) => ROUTES.findIndex((other) => kindOf(other) === kindOf(route)) === at;

/** Once the browser has translated a page, its story goes on, and the page can be left. */
async function expectToGoOnTranslated(page) {
  await page.evaluate(translate);
  const steps = page.locator(".lab .story-steps button");
  if (await steps.count()) {
    const opening = async () => (await page.locator(".story .say").innerText()).toUpperCase().slice(0, 40);
    const first = await opening();
    await steps.nth(2).click();
    await expect.poll(opening).not.toBe(first);
  }
  // Some pages hide the head of the site.
  await page.locator(".site-header a[href$='glossary/']").dispatchEvent("click");
  await expect(page.locator("h1")).toHaveText(/glossary/i);
  await expect(page.locator("#panic")).toHaveCount(0);
}

for (const [at, route] of ROUTES.entries()) {
  const tag = isFirst(route, at) ? ["@phone"] : [];
  // One visit for all of it: opening a page is what takes the time.
  test(`/${route} opens by its address, has no violation, fits, and can be translated`, { tag }, async ({ page }) => {
    const file = await (await page.request.get(route)).text();
    await open(page, route);
    const prerendered = await page.evaluate((file) => {
      const page = new DOMParser().parseFromString(file, "text/html");
      return page.querySelector("h1").textContent;
    }, file);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText(prerendered);
    await expect(page).toHaveTitle(/Faultline/);
    expect(await page.locator("meta[name=description]").getAttribute("content")).toMatch(/\S{2,} .*[.?]$/);
    await expectToFit(page);
    const screen = page.viewportSize();
    await page.setViewportSize(PHONE);
    await expect.poll(() => smallTargets(page)).toEqual([]);
    await expectToFit(page);
    await page.setViewportSize(screen);
    // Axe sees all that a lab offers in a11y.spec.js.
    if (!route.startsWith("labs/")) await expectNoViolations(page);
    await expectToGoOnTranslated(page);
  });
}
