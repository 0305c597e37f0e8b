// The answers as a file, and as what the browser keeps: nothing is lost or overwritten without a word.
import { readFileSync } from "node:fs";
import { protocolEditor } from "../pages/protocol-editor.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, ready, seedStorage, test } from "../support/faultline.js";

const KEY = "faultline.progress";
const HEAD = "faultline-progress,2\ncard,at,rating,how,misconception,zone\n";
const HEAD_1 = "faultline-progress,1\ncard,at,correct,misconception\n";
const SETTINGS = "quiz/?show=settings";
const ONE_STARTED = /1 of \d+ known, 0 being|0 of \d+ known, 1 being/;
const answered = (page) => page.locator(".topic-row").filter({ hasText: "Availability in series" }).locator(".figures");
const message = (page, text) => page.locator("[data-announce]").filter({ hasText: text });
const kept = (page, key = KEY) => page.evaluate((key) => localStorage.getItem(key), key);
const give = (page, name, text) =>
  page.getByLabel("Import").setInputFiles({ name, mimeType: "text/csv", buffer: Buffer.from(text) });

async function answerOneCard(page) {
  await open(page, "cards/reliability/?card=reliability-wrong-basket");
  await page.getByRole("button", { name: /Available, but not reliable/ }).click();
  await expect(page.getByRole("article").getByRole("button", { name: /✓ Correct/ })).toBeVisible();
}

test("answers are exported, forgotten and restored from the file", async ({ page }) => {
  await answerOneCard(page);
  await open(page, SETTINGS);
  await expect(answered(page)).toHaveText(ONE_STARTED);
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const file = await download;
  expect(file.suggestedFilename()).toBe("faultline-progress.csv");
  const text = readFileSync(await file.path(), "utf8");
  expect(text).toMatch(/^faultline-progress,2\n.+\nreliability-wrong-basket,\d+,good,choice,,-?\d+\n$/);

  const forget = page.getByRole("button", { name: /delete/i });
  await forget.click();
  await page.getByRole("button", { name: "Cancel" }).click();
  await expect(answered(page)).toHaveText(ONE_STARTED);
  await forget.click();
  await forget.click();
  await expect(answered(page)).toHaveText(/ \d+ cards$/);
  await page.reload();
  await ready(page);
  await expect(answered(page)).toHaveText(/ \d+ cards$/);

  await give(page, "mine.csv", text);
  await expect(message(page, "added from mine.csv")).toBeVisible();
  await expect(answered(page)).toHaveText(ONE_STARTED);
  await give(page, "mine.csv", text);
  await expect(message(page, "1 was there already")).toBeVisible();
  await page.reload();
  await ready(page);
  await expect(answered(page)).toHaveText(ONE_STARTED);
});

test("an invalid import is rejected with a reason, and nothing is lost", async ({ page }) => {
  await answerOneCard(page);
  await open(page, SETTINGS);
  const before = await kept(page);
  for (const [name, text, why] of [
    ["photo.csv", "\u0000\u0001PNG", "This is no text file"],
    ["shopping.csv", "article,price\nmilk,2\n", "it begins with “article,price”"],
    ["tomorrow.csv", "faultline-progress,99\n", "a later Faultline"],
  ]) {
    await give(page, name, text);
    await expect(message(page, `${name} was not imported`)).toContainText(why);
    await expect(answered(page)).toHaveText(ONE_STARTED);
    expect(await kept(page)).toBe(before);
  }
});

test("a damaged line is set aside and said on every page that asks cards, until it is discarded", async ({ page }) => {
  const good = "reliability-planned-maintenance,1764000000000,good,,,\n";
  const bad = "nines-week,yesterday,good,,,\n";
  await seedStorage(page, KEY, `${HEAD}${good}${bad}\n`);
  const note = message(page, "Some of your saved answers could not be read");
  for (const path of ["study/", "cards/reliability/", "exam/", "progress/", "quiz/"]) {
    await open(page, path);
    await expect(note).toBeVisible();
  }
  await expect(answered(page)).toHaveText(ONE_STARTED);
  expect(await kept(page)).toBe(HEAD + good);
  await note.getByText("Look at them").click();
  await expect(note).toContainText("nines-week,yesterday");
  const download = page.waitForEvent("download");
  await note.getByRole("button", { name: "Save them as a file" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe(bad);
  await quizPage(page).openSettings();
  const backup = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  expect(readFileSync(await (await backup).path(), "utf8")).toBe(HEAD + good + bad);
  await page.getByRole("button", { name: "Close" }).click();
  await note.getByRole("button", { name: "Discard them" }).click();
  await expect(note).toBeHidden();
  await page.reload();
  await ready(page);
  await expect(answered(page)).toHaveText(ONE_STARTED);
  await expect(note).toBeHidden();
});

test("answers without a backup bring a reminder, unless the browser promises to keep them", async ({ page }) => {
  const answer = "reliability-planned-maintenance,1764000000000,good,,,\n";
  await page.addInitScript(() => {
    // The empty page that a tab begins with has none.
    const manager = globalThis.StorageManager?.prototype;
    if (manager) manager.persist = async () => localStorage.getItem("promises") === "yes";
  });
  await seedStorage(page, KEY, HEAD + answer);
  const note = message(page, "Back up your answers");
  await open(page, "study/");
  await expect(page.getByRole("article")).toBeVisible();
  await expect(note).toBeHidden();
  await open(page, "quiz/");
  const download = page.waitForEvent("download");
  await note.getByRole("button", { name: "Save my answers" }).click();
  expect((await download).suggestedFilename()).toBe("faultline-progress.csv");
  await expect(note).toBeHidden();
  await open(page, "quiz/");
  await expect(answered(page)).toHaveText(ONE_STARTED);
  await expect(note).toBeHidden();
  await page.evaluate(() => {
    localStorage.removeItem("faultline.progress.backed-up");
    localStorage.setItem("promises", "yes");
  });
  await open(page, "quiz/");
  await expect(answered(page)).toHaveText(ONE_STARTED);
  await expect(note).toBeHidden();
});

/** Refuses persistent storage, and marks the page that has asked for it. */
const refusePersistence = (page) =>
  page.addInitScript(() => {
    const manager = globalThis.StorageManager?.prototype;
    if (!manager) return;
    manager.persist = async () => {
      document.documentElement.dataset.askedToPersist = "";
      return false;
    };
  });

test("a program asks for persistent storage, and brings a reminder after the first sitting", async ({ page }) => {
  await refusePersistence(page);
  // A clock that is installed later cannot cancel the timers that the page has already set.
  await page.clock.install();
  const note = message(page, "Back up your programs");
  await open(page, "write/?c=wait-for-two");
  await protocolEditor(page).program.fill("// mine");
  await expect(page.locator("html")).toHaveAttribute("data-asked-to-persist");
  await expect(note).toBeHidden();

  await page.clock.setFixedTime(Date.now() + 3_600_000);
  await page.getByRole("navigation", { name: "Challenges" }).getByRole("link").first().click();
  const download = page.waitForEvent("download");
  await note.getByRole("button", { name: "Save my programs" }).click();
  expect(readFileSync(await (await download).path(), "utf8")).toContain("// mine");
  await expect(note).toBeHidden();
});

test("an unfinished homework asks for persistent storage, and brings a reminder after the first sitting", async ({ page }) => {
  await refusePersistence(page);
  await page.clock.install();
  const note = message(page, "Back up your answers");
  await open(page, "exam/?seed=7&n=4&minutes=none&topics=cap&title=Week+3");
  await expect(page.locator("html")).not.toHaveAttribute("data-asked-to-persist");
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-asked-to-persist");
  await expect(note).toBeHidden();

  await page.clock.setFixedTime(Date.now() + 3_600_000);
  await open(page, "quiz/");
  await expect(note).toBeVisible();
});

test("an author's work asks for persistent storage, and brings a reminder if that is refused", async ({ page }) => {
  await refusePersistence(page);
  const note = message(page, "Back up your work");
  await open(page, "teachers/course/");
  await expect(page.locator("html")).not.toHaveAttribute("data-asked-to-persist");
  await page.getByLabel("Name of your course").fill("Week 1");
  await expect(page.locator("html")).toHaveAttribute("data-asked-to-persist");
  await expect(note).toBeHidden();
  await page.clock.setFixedTime(Date.now() + 3_600_000);
  for (const path of ["deck/", "teachers/course/", "teachers/"]) {
    await open(page, path);
    await expect(note).toBeVisible();
  }
  const download = page.waitForEvent("download");
  await note.getByRole("button", { name: "Save my work" }).click();
  expect((await download).suggestedFilename()).toBe("faultline-progress.csv");
  await expect(note).toBeHidden();
  await open(page, "teachers/");
  await expect(note).toBeHidden();
});

test("answers of version 1 are taken over, right as good and wrong as again", async ({ page }) => {
  const answers = "reliability-planned-maintenance,1764000000000,yes,\n";
  await seedStorage(page, KEY, HEAD_1 + answers);
  await answerOneCard(page);
  await open(page, SETTINGS);
  await expect(answered(page)).toHaveText(/0 of \d+ known, 2 being/);
  expect(await kept(page)).toContain("reliability-planned-maintenance,1764000000000,good,,,\n");
});

test("what a later version keeps is left as it is, and new answers are kept beside it", async ({ page }) => {
  const later = "faultline-progress,3\nwho knows\n";
  await seedStorage(page, KEY, later);
  await answerOneCard(page);
  await expect(message(page, "A newer Faultline saved your answers")).toBeVisible();
  await open(page, SETTINGS);
  await expect(answered(page)).toHaveText(ONE_STARTED);
  expect(await kept(page)).toBe(later);
});

test("answers given in another tab are merged at once, and forgotten in both", async ({ page, context }) => {
  await open(page, SETTINGS);
  await expect(answered(page)).toHaveText(/ \d+ cards$/);
  const other = await context.newPage();
  await answerOneCard(other);
  await expect(answered(page)).toHaveText(ONE_STARTED);
  const forget = page.getByRole("button", { name: /delete/i });
  await forget.click();
  await forget.click();
  await other.getByRole("link", { name: "Back to Quiz" }).click();
  await expect(answered(other)).toHaveText(/ \d+ cards$/);
});

/** Returns the lines of a backup that has only a revision plan. */
const planned = (at, exam, topics) =>
  `${HEAD.replace("card,", `settings,${at},retention=90,new=10,exam=${exam}\ncard,`)}faultline-progress-topics,${topics}\n`;
const keptPlan = async (page) => [/exam=(.*)/.exec(await kept(page))?.[1], await kept(page, "faultline.progress.topics")];

test("a backup's plan replaces the student's own only when they choose it", async ({ page }) => {
  const use = page.getByRole("button", { name: "Use the backup’s plan" });
  await open(page, SETTINGS);
  await give(page, "january.csv", planned(1, "2099-01-15", "cap"));
  await expect.poll(() => keptPlan(page)).toEqual(["2099-01-15", "cap"]);
  await expect(message(page, "added from january.csv")).toBeVisible();
  await expect(use).toHaveCount(0);

  await give(page, "february.csv", planned(9, "2099-02-20", "reliability,quorums"));
  await expect(message(page, "The backup has another revision plan")).toContainText("2 topics and an exam on 2099-02-20");
  expect(await keptPlan(page)).toEqual(["2099-01-15", "cap"]);

  await use.click();
  await expect(message(page, "The backup’s plan has replaced yours.")).toBeVisible();
  await expect(use).toHaveCount(0);
  await expect(page.getByLabel("Import")).toBeFocused();
  await page.reload();
  await ready(page);
  expect(await keptPlan(page)).toEqual(["2099-02-20", "reliability,quorums"]);
});

test("a backup that is cut off says so, and adds only its whole lines", async ({ page }) => {
  const first = "reliability-wrong-basket,1764000000000,good,choice,,60\n";
  const whole = `${HEAD}${first}reliability-always-503,1764000001000,good,choice,,60\n`;
  await open(page, SETTINGS);
  // What is left of the last line would be a valid answer from another time zone.
  await give(page, "cut.csv", whole.slice(0, -2));
  await expect(message(page, "1 answer added from cut.csv")).toContainText("The file is cut off in the middle of a line");
  await expect.poll(() => kept(page)).toBe(HEAD + first);
  expect(await kept(page, `${KEY}.aside`)).toBeNull();

  await give(page, "whole.csv", whole);
  await expect(message(page, "1 answer added from whole.csv; 1 was there already")).not.toContainText("cut off");
  await expect.poll(() => kept(page)).toBe(whole);
});
