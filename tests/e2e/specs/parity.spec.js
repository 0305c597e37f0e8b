// The program that readers get, cut and shrunk, comes to the same results as the native one: to its fingerprints, and
// to each line of its reports, in their order.
import { readFileSync } from "node:fs";
import { expect, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

/** What the native tests keep of each lab's presets and promised links. */
const KEPT = readFileSync(new URL("../../parity/reports.txt", import.meta.url), "utf8")
  .split(/^--- /m)
  .slice(1)
  .map((entry) => /^(?<lab>\w+)\?(?<query>.*)\n(?<report>[^]*)Trace: (?<fingerprint>\S+)\n\n$/.exec(entry).groups)
  .filter(({ query }) => query !== ""); // that address opens the story

/** In the page: the text of a button that copies, which a script is told. */
function taken(name) {
  let text = "";
  document.addEventListener("faultline-taken", ({ detail }) => (text = detail.text), { once: true });
  document.querySelector(`.take [name=${name}]`)?.dispatchEvent(new MouseEvent("click", { bubbles: true, detail: -1 }));
  return text;
}

/** Those of the wanted lines that do not follow one another among the lines. */
function missing(wanted, lines) {
  let next = 0;
  return wanted.filter((line) => {
    const at = lines.indexOf(line, next);
    if (at >= 0) next = at + 1;
    return at < 0;
  });
}

for (const lab of new Set(KEPT.map(({ lab }) => lab))) {
  test(`${lab} comes to its native fingerprints and reports`, async ({ page }) => {
    test.slow();
    await open(page, `labs/${lab}/`);
    for (const { query, report, fingerprint } of KEPT.filter((kept) => kept.lab === lab)) {
      await page.evaluate((query) => {
        history.pushState(null, "", `?${query}`);
        dispatchEvent(new PopStateEvent("popstate"));
      }, query);
      await expect(async () => {
        expect(await page.evaluate(taken, "link"), query).toMatch(new RegExp(`trace=\\d+\\.${fingerprint}$`));
        // The page's report has the run's log, too.
        const lines = (await page.evaluate(taken, "report")).split("\n");
        expect(missing(report.trimEnd().split("\n"), lines), query).toEqual([]);
      }).toPass({ intervals: [50, 100, 250], timeout: 30_000 });
    }
  });
}
