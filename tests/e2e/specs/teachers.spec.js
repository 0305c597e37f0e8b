// Cards for other programs: what is saved is read by Anki's own library, by a GIFT parser, as XML and as a table.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import gift from "gift-pegjs";
import { labField, labPage } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { expect, open, test } from "../support/faultline.js";

const IMPORT = fileURLToPath(new URL("../support/anki_import.py", import.meta.url));

async function save(page, name) {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name }).click();
  const file = await download;
  await expect(page.getByRole("status").filter({ hasText: `saved as ${file.suggestedFilename()}` })).toBeVisible();
  return file.path();
}

/** The page with the cards of two topics chosen, and how many they are. */
async function choose(page) {
  await open(page, "teachers/?topics=cap,quorums");
  const chosen = page.getByRole("status").filter({ hasText: /\d+ cards chosen/ });
  await expect(page.getByRole("heading", { name: "CAP and consistency" })).toBeVisible();
  return Number.parseInt(await chosen.textContent(), 10);
}

test("Anki, a GIFT parser and an XML parser read every exported card", async ({ page }) => {
  const n = await choose(page);
  const path = await save(page, "Anki (text)");
  const env = { ...process.env, PYTHONPATH: process.env.FAULTLINE_ANKI };
  const said = JSON.parse(execFileSync("python3", [IMPORT, path], { env, encoding: "utf8" }));
  expect(said.counts).toEqual([n, n]);
  expect(said.decks.sort()).toEqual([
    "Faultline::CAP and consistency",
    "Faultline::Leaderless replication and quorums",
  ]);
  expect(said.guid).toMatch(/^faultline-/);
  expect(said.fields[0]).toMatch(/^<p>.+<\/p>/);
  expect(said.tags).toContain("faultline");

  await test.step("a GIFT parser finds every question with its choices and their feedback", async () => {
    const questions = gift.parse(readFileSync(await save(page, "GIFT"), "utf8"));
    const cards = questions.filter(({ type }) => type !== "Category");
    expect(cards).toHaveLength(n);
    const choices = cards.filter(({ type }) => type === "MC");
    expect(choices.length).toBeGreaterThan(10);
    for (const type of ["Numerical", "Matching"]) expect(cards.some((card) => card.type === type)).toBe(true);
    for (const { choices: offered } of choices) {
      expect(offered.filter(({ isCorrect }) => isCorrect)).toHaveLength(1);
      for (const { isCorrect, feedback } of offered) expect(isCorrect || feedback.text.length > 10).toBe(true);
    }
  });

  await test.step("Moodle's XML is well-formed, and each question has one right answer", async () => {
    const xml = readFileSync(await save(page, "Moodle (XML)"), "utf8");
    const found = await page.evaluate((xml) => {
      const quiz = new DOMParser().parseFromString(xml, "application/xml");
      const of = (kind) => [...quiz.querySelectorAll(`question[type=${kind}]`)];
      const right = of("multichoice").map((question) => question.querySelectorAll("answer[fraction='100']").length);
      const html = of("multichoice").map((question) => question.querySelector("questiontext > text").textContent);
      return {
        faults: quiz.querySelectorAll("parsererror").length,
        n_categories: of("category").length,
        kinds: ["multichoice", "essay", "numerical", "matching"].map((kind) => of(kind).length),
        numbers: of("numerical").map((question) => {
          const part = (name) => Number(question.querySelector(`answer[fraction='100'] > ${name}`).textContent);
          return [part("text"), part("tolerance")];
        }),
        right: [...new Set(right)],
        isHtml: html.every((text) => text.startsWith("<p>") && text.endsWith("</p>")),
      };
    }, xml);
    expect(found).toMatchObject({ faults: 0, right: [1], isHtml: true });
    expect(found.n_categories).toBe(2);
    expect(Math.min(...found.kinds)).toBeGreaterThan(0);
    expect(found.kinds.reduce((sum, of) => sum + of, 0)).toBe(n);
    for (const [number, off] of found.numbers) expect(number > 0 && off >= 0 && off < number).toBe(true);
  });
});

test("a selection is a link, and the sheet has answers only where they are asked for @phone-only", async ({ page }) => {
  await open(page, "teachers/");
  const topics = page.getByRole("group", { name: "Topics" });
  for (const box of await topics.getByRole("checkbox").all()) await box.uncheck();
  await expect(page.getByRole("status").filter({ hasText: "0 cards chosen" })).toBeVisible();
  await expect(page.getByRole("button", { name: "GIFT" })).toBeDisabled();
  await topics.getByRole("checkbox", { name: /CAP/ }).check();
  await page.getByRole("combobox", { name: "Cards" }).selectOption("With choices");
  await expect(page.locator(".sheet li li").first()).toBeVisible();
  await expect(page.locator(".sheet")).not.toContainText("✓");
  await page.getByRole("checkbox", { name: "Answers on the sheet" }).check();
  await expect(page.locator(".sheet")).toContainText("✓");
  expect(new URL(page.url()).search).toBe("?topics=cap&kinds=choices&answers=yes");
  await page.emulateMedia({ media: "print" });
  await expect(page.getByRole("button", { name: "GIFT" })).toBeHidden();
  await expect(page.locator(".sheet")).toBeVisible();
});

test("single cards are found, ticked and kept in the link @phone-only", async ({ page }) => {
  await open(page, "teachers/?topics=");
  await page.getByRole("button", { name: "Choose single cards" }).click();
  await page.getByRole("searchbox", { name: "Find cards that mention" }).fill("sloppy quorum");
  const picking = page.locator(".picking");
  await picking.getByRole("checkbox").first().check();
  await expect(page.getByRole("status").filter({ hasText: "1 card chosen" })).toBeVisible();
  await expect(page.locator(".sheet > section:visible > ol > li")).toHaveCount(1);
  expect(new URL(page.url()).search).toMatch(/^\?topics=&cards=[a-z0-9-]+$/);
  await page.reload();
  await expect(page.getByRole("status").filter({ hasText: "1 card chosen" })).toBeVisible();
  // A card is left out of a whole topic.
  await page.getByRole("group", { name: "Topics" }).getByRole("checkbox", { name: /CAP/ }).check();
  await page.getByRole("button", { name: "Choose single cards" }).click();
  await page.getByRole("searchbox", { name: "Find cards that mention" }).fill("CAP and consistency");
  await picking.getByRole("checkbox", { name: /CAP and consistency$/ }).first().uncheck();
  expect(new URL(page.url()).search).toMatch(/^\?topics=cap&cards=[a-z0-9-]+&without=[a-z0-9-]+$/);
});

test("a lecturer reads what a lab teaches, and goes from there to the hall's screen", async ({ page }) => {
  await open(page, "teachers/");
  const lab = page.locator(".halls li").filter({ hasText: labField("quorum", "title") });
  await expect(lab).toContainText(/\d+ minutes/);
  await lab.getByText(labField("quorum", "question")).click();
  for (const what of ["Aim:", "Students often believe:", "Ask:"]) await expect(lab.getByText(what)).toBeVisible();
  await lab.getByRole("link").click();
  await expect(presenter(labPage(page, "quorum")).next).toBeInViewport();
});
