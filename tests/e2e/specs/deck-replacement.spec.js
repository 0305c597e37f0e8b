// @ts-check
// A deck that is pasted or opened again: its cards keep their ids, and the page asks about those that are in doubt.
import { notesPage, textFile } from "../pages/notes.js";
import { expect, open, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

/** @typedef {import("@playwright/test").Page} Page */

const TIMEOUT = ["What does a timeout tell a client?", "Nothing about the effect", "That it failed"];
const MAJORITY = ["With N = 3, is one crash survived?", "Yes", "No"];
const LEASE = ["Why do leases expire?", "Their holder may crash", "To save memory"];
const CLOCKS = ["Do clocks drift?", "Always", "Never"];
const WEEK_1 = [TIMEOUT, MAJORITY, LEASE, CLOCKS];

const REWORDED_TIMEOUT = ["A request got no reply in time. What follows?", ...TIMEOUT.slice(1)];

/**
 * Adds rows as a spreadsheet saves them.
 * @param {Page} page
 * @param {string[][]} rows
 */
async function give(page, rows) {
  const table = [["question", "answer", "wrong 1"], ...rows].map((row) => row.join("\t")).join("\n");
  await notesPage(page).addFile(textFile("Week 1.tsv", table));
}

/**
 * Returns the ids of all stored cards.
 * @param {Page} page
 */
function storedIds(page) {
  return page.evaluate(() => localStorage.getItem("faultline.decks")?.match(/^q-\w+/gm) ?? []);
}

/**
 * Stores the first version of the deck, and returns its cards' ids.
 * @param {Page} page
 */
async function startWith(page, rows = WEEK_1) {
  await open(page, "deck/");
  await give(page, rows);
  await expect(page.getByText(`“Week 1” added: ${rows.length} cards.`)).toBeVisible();
  return storedIds(page);
}

/**
 * @param {Page} page
 * @param {number} number
 */
const comparison = (page, number) => page.getByRole("group", { name: `Card ${number}`, exact: true });

/** @param {Page} page */
const replace = (page) => page.getByRole("button", { name: "Replace it" }).click();

test("cards in doubt are shown beside the old ones, and the deck waits for the answers @phone", async ({ page }) => {
  const [timeout, majority, lease] = await startWith(page);
  const sibling = ["With N = 5, is one crash survived?", "Yes", "No"];
  await give(page, [["Why do leases eventually expire?", ...LEASE.slice(1)], REWORDED_TIMEOUT, sibling]);
  await expect(page.getByText("1 card keeps its progress, 0 are new, 1 is removed and 2 are in doubt.")).toBeVisible();
  await expect(comparison(page, 2)).toContainText(TIMEOUT[0]);
  await expect(comparison(page, 2)).toContainText(REWORDED_TIMEOUT[0]);
  expect(await violations(page)).toEqual([]);
  await expectToFit(page);

  await comparison(page, 2).getByLabel("The same card").check();
  await replace(page);
  await expect(page.getByText("Not replaced yet. Say whether card 3 is the same card or a new card.")).toBeVisible();
  await expect(comparison(page, 3).getByLabel("The same card")).toBeFocused();
  expect(await storedIds(page)).toHaveLength(4);

  await page.keyboard.press("ArrowDown");
  await replace(page);
  await expect(page.getByText(/replaced.* 2 cards keep their progress, 1 is new and 2 are removed\.$/)).toBeVisible();
  await expect(page.locator(".message")).toBeFocused();
  const ids = await storedIds(page);
  expect(ids.slice(0, 2)).toEqual([lease, timeout]);
  expect(ids).not.toContain(majority);
});

test("a card without a match can be linked to any old card that would go", async ({ page }) => {
  const [timeout, ...others] = await startWith(page);
  await give(page, [MAJORITY, LEASE, CLOCKS, ["Silence follows your write. Now?", "Retry safely", "Give up"]]);
  await expect(page.getByText("3 cards keep their progress, 1 is new and 1 is removed.")).toBeVisible();

  await page.getByText("Cards without a match (1)").click();
  await page.getByRole("button", { name: "Choose an old card" }).click();
  await expect(page.getByLabel("Old card to compare with")).toBeFocused();
  await page.getByLabel("Old card to compare with").selectOption({ label: `1. ${TIMEOUT[0]}` });
  await comparison(page, 4).getByLabel("The same card").check();
  await replace(page);
  await expect(page.getByText(/replaced.* 4 cards keep their progress, 0 are new and 0 are removed\.$/)).toBeVisible();
  expect(await storedIds(page)).toEqual([...others, timeout]);
});

test("the deck is recognised in a file with another name and its columns in another order", async ({ page }) => {
  const ids = await startWith(page);
  const rows = [["question", "answer", "wrong 1"], REWORDED_TIMEOUT, MAJORITY, LEASE, CLOCKS];
  const buffer = Buffer.from(rows.map((row) => `"${[...row].reverse().join('","')}"`).join("\n"));
  await notesPage(page).addFile({ name: "Sheet1 (2).csv", mimeType: "text/csv", buffer });
  await expect(page.getByText("You already have a deck with many of these cards. “Week 1” is unchanged")).toBeVisible();

  await page.getByLabel("The same card").check();
  await replace(page);
  await expect(page.getByRole("region", { name: "Week 1" })).toContainText("4 cards");
  await expect(page.getByRole("region", { name: /Sheet1/ })).toHaveCount(0);
  expect(await storedIds(page)).toEqual(ids);
});

test("answers are not carried over to another paste, or to a deck that another tab has changed", async ({ page, context }) => {
  await startWith(page);
  const isSame = page.getByLabel("The same card");
  await give(page, [REWORDED_TIMEOUT, MAJORITY, LEASE, CLOCKS]);
  await isSame.check();
  await give(page, [MAJORITY, REWORDED_TIMEOUT, LEASE, CLOCKS]);
  await expect(comparison(page, 2).getByLabel("The same card")).not.toBeChecked();
  await isSame.check();

  const other = await context.newPage();
  await open(other, "deck/");
  await other.getByRole("button", { name: "Edit" }).click();
  await other.getByRole("button", { name: "Remove Card 3" }).click();
  await expect(page.getByText("2 cards keep their progress, 1 is new, 0 are removed and 1 is in doubt.")).toBeVisible();
});

test("2,000 cards in doubt are shown a page at a time, and can be answered at once", async ({ page }) => {
  const numbers = [...Array(2000).keys()];
  const ids = await startWith(page, numbers.map((n) => [`Does replica ${n} survive a crash?`, "Yes", "No"]));
  await give(page, numbers.map((n) => [`After a crash, is replica ${n} still there?`, "Yes", "No"]).reverse());
  await expect(page.getByText("2,000 are in doubt.")).toBeVisible({ timeout: 30_000 });
  await expect(page.getByRole("group", { name: /^Card \d+$/ })).toHaveCount(20);

  await page.getByRole("button", { name: "Mark the rest as the same" }).click();
  await replace(page);
  await expect(page.getByText(/replaced.* 2,000 cards keep their progress/)).toBeVisible({ timeout: 30_000 });
  expect(await storedIds(page)).toEqual(ids.reverse());
});
