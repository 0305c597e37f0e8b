// What moves in a picture has only itself styled anew. A single rule with `:has()` before a subject without a class, such
// as `.bench:has(.own) > *`, has the browser style the whole lab again whenever anything in it comes or goes.
import { expect, open, test } from "../support/faultline.js";

/** A lab has some 300, and the rules for a lecture hall name 30 of them. */
const ELEMENTS_MAX = 60;

/** How many elements the browser styles anew for one that is added to the picture. */
async function restyled(browser, page) {
  await browser.startTracing(page, { categories: ["devtools.timeline", "blink.user_timing"] });
  await page.locator("#picture svg").first().evaluate((picture) => {
    const added = document.createElementNS(picture.namespaceURI, "g");
    picture.getBoundingClientRect();
    performance.mark("before");
    picture.append(added);
    added.getBoundingClientRect();
    performance.mark("after");
    added.remove();
  });
  const { traceEvents } = JSON.parse(await browser.stopTracing());
  const [from, to] = ["before", "after"].map((mark) => traceEvents.find(({ name }) => name === mark).ts);
  const passes = traceEvents.filter(({ name, ts }) => name === "UpdateLayoutTree" && ts >= from && ts <= to);
  return passes.reduce((sum, { args }) => sum + args.elementCount, 0);
}

for (const [where, path] of [
  ["a story", "labs/quorum/"],
  ["a run that goes on", "labs/quorum/?live=on"],
  ["a lecture hall", "labs/quorum/?present=1"],
  ["another site's page", "labs/quorum/?embed=1"],
]) {
  test(`in ${where}, a new message has few elements styled`, { tag: "@phone" }, async ({ browser, page }) => {
    await open(page, path);
    await expect(page.locator(".drawers, .living")).toBeAttached();
    const n = await restyled(browser, page);
    expect(n).toBeGreaterThan(0);
    expect(n).toBeLessThan(ELEMENTS_MAX);
  });
}
