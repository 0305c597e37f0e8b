// Saved work is never lost: not by undo, not by an older tab, and not by a backup.
import { readFileSync } from "node:fs";
import { protocolEditor } from "../pages/protocol-editor.js";
import { expect, open, openOrigin, seedStorage, test } from "../support/faultline.js";

const CHALLENGE = "write/?c=wait-for-two";
const KEY = "faultline.write.wait-for-two";
const MINE = "function read(key) { reply(1) }";

const sample = (name) => readFileSync(new URL(`../../saved/${name}`, import.meta.url), "utf8");
const stored = (page, key) => page.evaluate((key) => localStorage.getItem(key), key);
const status = (page, text) => page.locator("[data-announce]").filter({ hasText: text });
const versions = (page) => page.getByRole("region", { name: "Other versions" });

/** Makes a page miss other tabs' writes, as a frozen tab does. */
const missStorageEvents = (page) =>
  page.addInitScript(() => addEventListener("storage", (event) => event.stopImmediatePropagation(), true));

/** Writes a program in a second tab, and closes that tab. */
async function writeInAnotherTab(context) {
  const other = await context.newPage();
  await open(other, CHALLENGE);
  await protocolEditor(other).program.fill(MINE);
  await expect.poll(() => stored(other, KEY)).toContain(MINE);
  await other.close();
}

/** Presses undo, and then types at the end, so that the test can wait for a save that follows the undo. */
async function undoAndType(editor) {
  await editor.program.click();
  await editor.program.press("ControlOrMeta+z");
  await editor.program.press("ControlOrMeta+End");
  await editor.program.press(";");
}

test("undo stays within its challenge", async ({ page }) => {
  const editor = protocolEditor(page);
  const challenges = page.getByRole("navigation", { name: "Challenges" }).getByRole("link");
  await open(page, CHALLENGE);
  await editor.program.fill(MINE);
  await expect.poll(() => stored(page, KEY)).toContain(MINE);
  await challenges.first().click();
  await expect.poll(editor.text).not.toBe(MINE);
  await challenges.nth(2).click();
  await expect.poll(editor.text).toBe(MINE);
  await undoAndType(editor);
  await expect.poll(() => stored(page, KEY)).toBe(`faultline-program,2\n${MINE};`);

  await editor.button("Start again").click();
  await expect.poll(editor.text).not.toContain(MINE);
  await editor.program.press("ControlOrMeta+z");
  await expect.poll(editor.text).toBe(`${MINE};`);
});

test("undo does not save a link's program over the user's own", async ({ page }) => {
  const editor = protocolEditor(page);
  await seedStorage(page, KEY, `faultline-program,2\n${MINE}`);
  await open(page, `${CHALLENGE}&language=js&p=function+read(key)+{+reply(2)+}`);
  await expect.poll(editor.text).toContain("reply(2)");
  await editor.button("Open my program").click();
  await expect.poll(editor.text).toBe(MINE);
  await undoAndType(editor);
  await expect.poll(() => stored(page, KEY)).toBe(`faultline-program,2\n${MINE};`);
});

test("a reload straight after a keystroke opens the user's own program, and goes on saving it", async ({ page }) => {
  const editor = protocolEditor(page);
  await open(page, CHALLENGE);
  await editor.program.fill(MINE);
  await page.waitForURL(/[?&]p=/);
  // Keeps the address behind the typing, however long the reload takes to begin.
  await page.evaluate(() => {
    const { setTimeout } = window;
    window.setTimeout = (callback, ms) => setTimeout(callback, ms >= 300 ? 60_000 : ms);
  });
  await editor.program.press("End");
  await editor.program.press(";");
  await expect.poll(() => stored(page, KEY)).toContain(`${MINE};`);
  await page.reload();

  await expect.poll(editor.text).toBe(`${MINE};`);
  await expect(page.getByText("came from a link")).toHaveCount(0);
  await editor.program.fill("// later");
  await expect.poll(() => stored(page, KEY)).toBe("faultline-program,2\n// later");
});

test("an older tab adopts the program of a newer one", async ({ page, context }) => {
  const editor = protocolEditor(page);
  await open(page, CHALLENGE);
  await expect(editor.program).toBeVisible();
  await writeInAnotherTab(context);
  await expect.poll(editor.text).toBe(MINE);
  await expect(status(page, "changed in another tab")).toBeVisible();
  await undoAndType(editor);
  await expect.poll(() => stored(page, KEY)).toBe(`faultline-program,2\n${MINE};`);
});

test("a tab that missed the newer program keeps it as another version", async ({ page, context }) => {
  const editor = protocolEditor(page);
  await missStorageEvents(page);
  await open(page, CHALLENGE);
  await writeInAnotherTab(context);
  await expect.poll(() => stored(page, KEY)).toContain(MINE);
  await editor.program.fill("// older");
  await expect(status(page, "Nothing is lost")).toBeVisible();

  await versions(page).getByText("Version 1").click();
  await editor.button("Open this version").click();
  await expect.poll(editor.text).toBe(MINE);
  expect(await stored(page, `${KEY}.other.1`)).toBe("faultline-program,2\n// older");
  await versions(page).getByText("Version 1").click();
  await editor.button("Delete this version").click();
  await expect(versions(page)).toHaveCount(0);
  expect(await stored(page, `${KEY}.other.1`)).toBeNull();
});

test("an older tab does not overwrite a newer one's changes to an exam", async ({ page, context }) => {
  const link = "exam/?seed=7&n=4&minutes=10&topics=cap,quorums";
  await missStorageEvents(page);
  await open(page, link);
  await page.getByRole("button", { name: "Begin" }).click();
  await expect.poll(() => stored(page, "faultline.exam")).toContain("at,0");
  const other = await context.newPage();
  await open(other, link);
  await other.getByRole("checkbox", { name: "Flag for later" }).check();
  await expect.poll(() => stored(page, "faultline.exam")).toContain("\nflagged,");
  await other.close();
  await page.getByRole("button", { name: "Next" }).click();
  await expect.poll(() => stored(page, "faultline.exam")).toMatch(/at,1\nasked,([^,]+),.*\nflagged,\1\n/);
});

test("a backup carries decks, programs and the exam, and importing it replaces nothing", async ({ page }) => {
  const work = {
    "faultline.decks": sample("decks-1.txt"),
    "faultline.exam": sample("exam-1-handed-in.txt"),
    "faultline.write.raft": 'faultline-program,2,solved\n// Größe; "1E+9"\n',
    [KEY]: "faultline-program,2\n// from the backup",
  };
  await openOrigin(page);
  await page.evaluate((work) => Object.assign(localStorage, work) && null, work);
  await open(page, "quiz/?show=settings");
  await expect(page.getByText(/own decks, stories, courses, programs, exams and homework/)).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const backup = await (await download).path();

  await openOrigin(page);
  await page.evaluate(() => localStorage.clear());
  await page.evaluate(([key, source]) => localStorage.setItem(key, `faultline-program,2\n${source}`), [KEY, MINE]);
  await open(page, "quiz/?show=settings");
  await page.getByLabel("Import").setInputFiles(backup);
  await expect(status(page, "3 decks and 2 programs added")).toContainText("An exam has been added, with 8 answers.");
  await open(page, "deck/");
  await expect(page.getByRole("region", { name: "Week 3, mixed" })).toBeVisible();
  expect(await stored(page, "faultline.write.raft")).toBe(work["faultline.write.raft"]);
  await open(page, "exam/?seed=8&n=10&minutes=5&topics=cap,quorums");
  await expect(page.getByRole("heading", { name: "3 of 10 marks" })).toBeVisible();

  await open(page, CHALLENGE);
  await expect.poll(protocolEditor(page).text).toBe(MINE);
  await expect(versions(page)).toContainText("// from the backup");
});
