// No numeric field may silently end up with a number other than the typed one.
import { availabilityLab } from "../pages/availability.js";
import { LAB_IDS, labPage, openLab } from "../pages/lab.js";
import { NUMBER_FIELDS, numberField } from "../pages/number-field.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";
import { labChecks } from "../support/lab-checks.js";

test.use({ ...STILL, ...WARM });

/** The queries that together show all numeric fields of a lab, where `seed=1` does not. */
const STATES = {
  alarm: ["load=300/s"],
  balancing: ["seed=1", "load=300"],
  cache: ["show=rules", "load=300&hits=90&db=400"],
  commit: ["journey=5ms"],
  membership: ["seed=1", "way=phi"],
  queues: ["seed=1", "load=300"],
  quorum: ["lat=3ms..8ms"],
  rebalancing: ["scheme=dynamic"],
  storm: ["seed=1", "work=40ms"],
};

const MILLISECONDS = { ms: 1, s: 1e3, m: 6e4, h: 36e5, d: 864e5, y: 31_556_952e3 };

/**
 * Adds up the numbers in a text, with durations in milliseconds, so that `10,5m` equals `10m30s`.
 * @param {string} text
 */
function amount(text) {
  const parts = [...text.replace(",", ".").matchAll(/(\d+(?:\.\d+)?)(ms|[smhdy])?/g)];
  return parts.reduce((sum, [, number, unit]) => sum + Number(number) * (MILLISECONDS[unit] ?? 1), 0);
}

/**
 * Types a value beyond the limit and a decimal comma into one field.
 * @param {import("@playwright/test").Page} page
 * @param {string} id
 * @param {string} original
 */
async function checkField(page, id, original) {
  const field = numberField(page, id);
  const tooLarge = id === "seed" ? "50000000000000000" : /[a-z]/.test(original) ? "500000y" : "50000000";
  const rejected = { isRejected: true, message: expect.stringMatching(/\w/), valueInEffect: original };
  expect(await field.type(tooLarge), id).toEqual({ ...rejected, text: tooLarge });

  const withComma = /\d/.test(original) ? original.replace(/(\d+)(\.\d+)?/, "$1,5") : "2,5";
  const state = await field.type(withComma);
  if (state.isRejected) {
    expect(state, id).toEqual({ ...rejected, text: withComma });
    return;
  }
  expect(state.text, id).toBe(withComma);
  const { valueInEffect } = await field.type("?");
  // In a list of weights, the comma separates two numbers.
  if (id === "weights") expect(state.message).toBe(`Read as ${valueInEffect}`);
  else expect(amount(valueInEffect), `${id}: ${withComma} became ${valueInEffect}`).toBeCloseTo(amount(withComma), 6);
}

/**
 * Checks the visible numeric fields that are not in `seen` yet, and adds them to it.
 * @param {import("@playwright/test").Page} page
 * @param {Set<string>} seen
 */
async function checkFields(page, seen = new Set()) {
  const others = page.locator(`input[type=number], input[type=text]:not(${NUMBER_FIELDS})`);
  const otherValues = await others.evaluateAll((inputs) => inputs.map((input) => `${input.id}=${input.value}`));
  expect(otherValues.filter((pair) => /=(\d+\.?\d*|\.\d+) ?[a-z%]{0,2}$/.test(pair)), "numbers in other fields").toEqual([]);

  const inputs = page.locator(NUMBER_FIELDS).filter({ visible: true });
  for (const id of await inputs.evaluateAll((inputs) => inputs.map((input) => input.id))) {
    if (seen.has(id)) continue;
    seen.add(id);
    const { input, restore } = numberField(page, id);
    await checkField(page, id, await input.inputValue());
    // A rejected number would hide the parts of the page that hold further fields.
    await restore.dispatchEvent("click");
  }
  return seen;
}

/** The labs whose settings are typed here too. Between them, they have each kind of field. */
const TYPED_LABS = ["quorum", "balancing"];

for (const id of LAB_IDS) {
  test(`${id}: fields take or reject a decimal comma, and reject a value beyond the limit`, async ({ page }) => {
    const [lab, seen] = [labPage(page, id), new Set()];
    for (const [index, query] of (STATES[id] ?? ["seed=1"]).entries()) {
      await (index === 0 ? lab.open(query) : lab.reopen(query));
      await lab.waitUntilLoaded();
      // While no tab is open, the quorum lab updates its tabs only after a pause.
      if (id === "quorum") await lab.tabs.open("Settings");
      await lab.tabs.showAll();
      if (!TYPED_LABS.includes(id)) for (const key of await fieldsOfSettings(page)) seen.add(key);
      await checkFields(page, seen);
    }
    expect(seen.size > 0, `${id} has numeric fields`).toBe(labChecks(id).hasNumberFields);
  });
}

/** Returns the ids of the fields that the table of settings provides. crates/lab-tests/src/number_fields.rs checks them. */
function fieldsOfSettings(page) {
  const ids = (inputs) => inputs.filter((input) => input.closest(".setting")?.dataset.setting === input.id).map((input) => input.id);
  return page.locator(NUMBER_FIELDS).filter({ visible: true }).evaluateAll(ids);
}

test("so do the fields of the block editor, a vote and the other pages", async ({ page }) => {
  const lab = availabilityLab(page);
  await lab.open("d=2 of 3 a 99%");
  await lab.openFields("a #1, 99 %");
  await expect(lab.editor.getByLabel("Value")).toBeVisible();
  const seen = await checkFields(page);
  await lab.tool("Select its group").click();
  await expect(lab.editor.getByLabel("Replicas")).toBeVisible();
  expect([...(await checkFields(page, seen))]).toEqual(expect.arrayContaining(["block-value", "block-k", "block-n"]));

  for (const path of ["labs/quorum/?present=3", "service/", "embed/"]) {
    await open(page, path);
    if (path === "embed/") await page.getByText("Options", { exact: true }).click();
    await expect(page.locator(NUMBER_FIELDS).filter({ visible: true }).first(), path).toBeVisible();
    await checkFields(page);
  }
});

test("a rejected number hides the result until it is restored, and a rewritten one is explained", async ({ page }) => {
  const lab = await openLab(page, "queues", "load=300&n=16&s=40ms");
  const load = numberField(page, "inline-Requests-per-second");
  await load.type("5000");
  await expect(page.getByText("Utilisation is 75 %.")).toBeHidden();
  await expect(lab.picture).toBeHidden();
  await lab.expectParameter("load", "300");
  await load.restore.click();
  await expect(load.input).toBeFocused();
  await expect(page.getByText("Utilisation is 75 %.")).toBeVisible();

  await load.type("1.500");
  await expect(load.input).toHaveAccessibleDescription("Read as 1500");
  await lab.expectParameter("load", "1500");
});
