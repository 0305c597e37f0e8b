// What moves in a picture has only itself styled anew. A single rule with `:has()` before a subject without a class, such
// as `.bench:has(.own) > *`, has the browser style the whole lab again whenever anything in it comes or goes.
import { labPage } from "../pages/lab.js";
import { expect, test } from "../support/faultline.js";
import { asPhone } from "../support/page-checks.js";

/** A lab has some 300, and the rules for a lecture hall name 30 of them. */
const ELEMENTS_MAX = 60;

/** How many elements the browser styles anew for one that is added to the picture. */
async function restyled(browser, page) {
  await browser.startTracing(page, { categories: ["devtools.timeline", "blink.user_timing"] });
  await labPage(page, "quorum").picture.evaluate((picture) => {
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

test("a new message restyles few elements in the story, live mode, presenter mode and an embed", async ({ browser, page }) => {
  const lab = labPage(page, "quorum");
  for (const query of ["", "live=on", "present=1", "embed=1"]) {
    await lab.open(query);
    await lab.waitUntilLoaded();
    const check = async () => {
      const n = await restyled(browser, page);
      expect(n, query).toBeGreaterThan(0);
      expect(n, query).toBeLessThan(ELEMENTS_MAX);
    };
    await check();
    await asPhone(page, check);
  }
});
