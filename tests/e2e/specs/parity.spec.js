// The release wasm, split and optimised, must give the same fingerprints and report lines as the native build.
import { labPage } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { GOLDEN, GOLDEN_PROBLEMS } from "../support/parity.js";

test.use(STILL);

/** The labs are spread over this many tests, each of which loads the app once. */
const SHARDS = 3;

/** Returns the expected lines that do not occur, in their order, among the actual ones. */
function missingLines(expected, actual) {
  let next = 0;
  return expected.filter((line) => {
    const at = actual.indexOf(line, next);
    if (at >= 0) next = at + 1;
    return at < 0;
  });
}

for (let shard = 0; shard < SHARDS; shard += 1) {
  const ids = [...new Set(GOLDEN.map(({ id }) => id))].filter((_, index) => index % SHARDS === shard);
  test(`fingerprints and reports match the native ones: ${ids.join(", ")}`, async ({ page }) => {
    test.setTimeout(ids.length * 60_000);
    await labPage(page, ids[0]).open();
    for (const id of ids) {
      const lab = labPage(page, id);
      await lab.reopen();
      for (const { query, report, fingerprint } of GOLDEN.filter((golden) => golden.id === id)) {
        await lab.navigate(`labs/${id}/?${query}`);
        const message = `${id}?${query}`;
        await expect(async () => {
          expect(await lab.share.link(), message).toMatch(new RegExp(`trace=\\d+\\.${fingerprint}$`));
          // The page's report also contains the event log.
          const lines = (await lab.share.report()).split("\n");
          expect(missingLines(report.trimEnd().split("\n"), lines), message).toEqual([]);
        }).toPass({ intervals: [20, 50, 100], timeout: 30_000 });
      }
    }
  });
}

test("a numbered problem has its native question, choices and answer", async ({ page }) => {
  expect(GOLDEN_PROBLEMS).not.toEqual([]);
  for (const { id, query, report } of GOLDEN_PROBLEMS) {
    const { question, choices, answer } = /^Question: (?<question>.*)\nChoices: (?<choices>.*)\nAnswer: (?<answer>.*)/.exec(report).groups;
    const choice = (name) => page.getByRole("button", { name, exact: true });
    await open(page, `labs/${id}/?${query}`);
    await expect(page.locator("main")).toContainText(question);
    for (const name of choices.split(" / ")) await expect(choice(name)).toBeVisible();
    await choice(answer).click();
    await expect(page.locator("main")).toContainText(/(\d) of \1 marks?/);
  }
});
