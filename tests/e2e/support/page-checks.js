// Checks that apply to every page, shared by the tests of labs and of all other pages.
import { expect } from "./faultline.js";
import { expectToFit, smallTargets } from "./look.js";
import { translate } from "./translator.js";

export const PHONE = { width: 390, height: 844 };

/** The size of a small frame in a course page. */
export const FRAME = { width: 640, height: 480 };

/** An embedded lab in the column of a course page. */
export const COLUMN = { width: 688, height: 600 };

/** Runs `action` at another viewport size. */
export async function atSize(page, size, action) {
  const original = page.viewportSize();
  await page.setViewportSize(size);
  // A page gets its resize event only with the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
  await action();
  await page.setViewportSize(original);
}

/** Runs `action` with a phone's screen and touch input, which saves a second page load in the phone project. */
export async function asPhone(page, action) {
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setTouchEmulationEnabled", { enabled: true });
  await atSize(page, PHONE, action);
  await session.send("Emulation.setTouchEmulationEnabled", { enabled: false });
}

/** Checks that the open page has the heading of its prerendered file, a title and a description. */
export async function expectMetadata(page, route) {
  const html = await (await page.request.get(route)).text();
  const prerendered = await page.evaluate(
    (html) => new DOMParser().parseFromString(html, "text/html").querySelector("h1").textContent,
    html,
  );
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(prerendered);
  await expect(page).toHaveTitle(/Faultline/);
  expect(await page.locator("meta[name=description]").getAttribute("content")).toMatch(/\S{2,} .*[.?]$/);
}

/** Checks that nothing overflows the screen and that every touch target is large enough. */
export async function expectPhoneLayout(page) {
  await expect.poll(() => smallTargets(page)).toEqual([]);
  await expectToFit(page);
}

/** Checks that no element is animated. The page must have been opened with reduced motion. */
export async function expectNoAnimation(page) {
  const animated = await page.evaluate(() => {
    const lasts = (durations) => durations.split(",").some((duration) => parseFloat(duration) > 0);
    return [...document.querySelectorAll("*")]
      .filter((element) => {
        const style = getComputedStyle(element);
        return lasts(style.transitionDuration) || lasts(style.animationDuration) || style.scrollBehavior === "smooth";
      })
      .map((element) => element.outerHTML.slice(0, 80));
  });
  expect(animated).toEqual([]);
}

/** Translates the page as a browser would, once the app's lazily loaded guard against translators is running. */
export async function translatePage(page) {
  const script = await page.waitForFunction(
    () => performance.getEntriesByType("resource").find(({ name }) => /\/translated[^/]*\.js$/.test(name))?.name,
  );
  await page.evaluate(async (url) => void (await import(url)), await script.jsonValue());
  await page.evaluate(translate);
}

/** Checks that the app can leave a translated page and return to it without a panic. */
export async function expectToLeaveTranslatedPage(page) {
  const title = await page.title();
  // Some pages hide the site header, so a real click would not reach the link.
  await page.locator(".site-header a[href$='search/']").dispatchEvent("click");
  await expect(page.locator("h1")).toHaveText(/search/i);
  if (title.startsWith("Search")) return;
  await page.goBack();
  await expect(page).toHaveTitle(title);
  await expect(page.locator("h1")).toBeVisible();
  await expect(page.locator("#panic")).toHaveCount(0);
}
