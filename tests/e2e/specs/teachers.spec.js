// Cards for other programs: what is saved is read by Anki's own library, by a GIFT parser, as XML and as a table.
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import gift from "gift-pegjs";
import { labField, labPage } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { addTopics, choosePackage, saveCards } from "../pages/teach.js";
import { expect, open, test } from "../support/faultline.js";

const IMPORT = fileURLToPath(new URL("../support/anki_import.py", import.meta.url));

/** The page with the cards of two topics chosen, and how many they are. */
async function choose(page) {
  await open(page, "teachers/cards/?topics=cap,quorums");
  const chosen = page.locator("[data-announce]").filter({ hasText: /\d+ cards chosen/ });
  await expect(page.getByRole("button", { name: "Print" })).toBeEnabled();
  return Number.parseInt(await chosen.textContent(), 10);
}

test("Anki, a GIFT parser and an XML parser read every exported card", async ({ page }) => {
  const n = await choose(page);
  const path = await saveCards(page, "Anki");
  const env = { ...process.env, PYTHONPATH: process.env.FAULTLINE_ANKI };
  const said = JSON.parse(execFileSync("python3", [IMPORT, path], { env, encoding: "utf8" }));
  expect(said.counts).toEqual([n, n]);
  expect(said.decks.sort()).toEqual([
    "Faultline::CAP theorem",
    "Faultline::Leaderless replication and quorums",
  ]);
  expect(said.guid).toMatch(/^faultline-/);
  expect(said.fields[0]).toMatch(/^<p>.+<\/p>/);
  expect(said.tags).toContain("faultline");

  await test.step("a GIFT parser finds every question with its choices and their feedback", async () => {
    const questions = gift.parse(readFileSync(await saveCards(page, "GIFT"), "utf8"));
    const cards = questions.filter(({ type }) => type !== "Category");
    // A calculation has several variants.
    expect(cards.filter(({ title }) => !/\(variant [2-5]\)$/.test(title))).toHaveLength(n);
    const choices = cards.filter(({ type }) => type === "MC");
    expect(choices.length).toBeGreaterThan(10);
    for (const type of ["Numerical", "Matching"]) expect(cards.some((card) => card.type === type)).toBe(true);
    for (const { choices: offered } of choices) {
      expect(offered.filter(({ isCorrect }) => isCorrect)).toHaveLength(1);
      for (const { isCorrect, feedback } of offered) expect(isCorrect || feedback.text.length > 10).toBe(true);
    }
  });

  await test.step("Moodle's XML is well-formed, and each question has one right answer", async () => {
    const xml = readFileSync(await saveCards(page, "Moodle"), "utf8");
    const found = await page.evaluate((xml) => {
      const quiz = new DOMParser().parseFromString(xml, "application/xml");
      const of = (kind) => [...quiz.querySelectorAll(`question[type=${kind}]`)];
      const right = of("multichoice").map((question) => question.querySelectorAll("answer[fraction='100']").length);
      const html = of("multichoice").map((question) => question.querySelector("questiontext > text").textContent);
      return {
        faults: quiz.querySelectorAll("parsererror").length,
        categories: [...new Set(of("category").map((question) => question.textContent.trim()))],
        n_variants: of("numerical").filter((it) => /-v\d$/.test(it.querySelector("idnumber").textContent)).length,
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
    const nCalculations = found.kinds[2] - found.n_variants;
    expect(found.n_variants).toBeGreaterThan(nCalculations);
    expect(found.categories).toHaveLength(2 + nCalculations);
    expect(Math.min(...found.kinds)).toBeGreaterThan(0);
    expect(found.kinds.reduce((sum, of) => sum + of, 0)).toBe(n + found.n_variants);
    // Two quorums can share no replica, and that answer has no tolerance.
    for (const [number, off] of found.numbers) expect(number === 0 ? off === 0 : off >= 0 && off < number).toBe(true);
  });
});

test("a selection is a link, and the sheet has answers only where they are asked for @phone-only", async ({ page }) => {
  await open(page, "teachers/cards/?topics=");
  await expect(page.locator("[data-announce]").filter({ hasText: "0 cards chosen" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Print" })).toBeDisabled();
  await addTopics(page, ["CAP theorem"]);
  await page.getByRole("button", { name: "Use your course’s cards" }).click();
  await page.getByRole("combobox", { name: "Cards" }).selectOption("With choices");
  await expect(page.locator(".sheet h2")).toHaveText("CAP theorem");
  await expect(page.locator(".sheet")).not.toContainText("✓");
  await page.getByRole("checkbox", { name: "Print the answers" }).check();
  await expect(page.locator(".sheet")).toContainText("✓");
  expect(new URL(page.url()).search).toBe("?kinds=choices&answers=yes");
  const lastCard = page.locator(".sheet > section > ol > li").last();
  await expect(lastCard).toBeHidden();
  await page.emulateMedia({ media: "print" });
  await expect(page.getByRole("button", { name: "Print" })).toBeHidden();
  await expect(lastCard).toBeVisible();
});

test("single cards are found, ticked and kept in the link @phone-only", async ({ page }) => {
  await open(page, "teachers/cards/?topics=");
  await page.getByRole("button", { name: "Choose individual cards" }).click();
  await page.getByRole("searchbox", { name: "Find cards that mention" }).fill("sloppy quorum");
  const picking = page.locator(".picking");
  await picking.getByRole("checkbox").first().check();
  await expect(page.locator("[data-announce]").filter({ hasText: "1 card chosen" })).toBeVisible();
  await expect(page.locator(".sheet > section > ol > li")).toHaveCount(1);
  expect(new URL(page.url()).search).toMatch(/^\?topics=&cards=[a-z0-9-]+$/);
  await page.reload();
  await expect(page.locator("[data-announce]").filter({ hasText: "1 card chosen" })).toBeVisible();
  // A card is left out of a whole topic.
  await open(page, page.url().replace("topics=", "topics=cap"));
  await page.getByRole("button", { name: "Choose individual cards" }).click();
  await page.getByRole("searchbox", { name: "Find cards that mention" }).fill("CAP theorem");
  await picking.getByRole("checkbox", { name: /CAP theorem$/ }).first().uncheck();
  expect(new URL(page.url()).search).toMatch(/^\?topics=cap&cards=[a-z0-9-]+&without=[a-z0-9-]+$/);
});

test("the Teach page is short, keeps its anchors, and offers cmi5 only where there is such a package", async ({ page }) => {
  const button = await choosePackage(page, "All of Faultline’s topics", "cmi5 (xAPI)");
  await expect(page.getByText(/not your course.*their pass mark is always 80\s%/)).toBeVisible();
  await page.getByRole("combobox", { name: "Contents" }).selectOption("Sharding and hot keys");
  await expect(page.getByRole("combobox", { name: "Standard" })).toHaveValue("scorm12");
  await expect(page.locator("[data-announce]").filter({ hasText: "“Sharding and hot keys” has no cmi5 package, so the standard has changed to SCORM 1.2." })).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent("download"), button.click()]);
  expect(download.suggestedFilename()).toBe("faultline-scorm12-sharding.zip");
  await open(page, "teachers/");
  for (const id of ["packages", "one-file", "terms"]) await expect(page.locator(`#${id}`)).toBeVisible();
  expect(await page.evaluate(() => document.documentElement.scrollHeight / innerHeight)).toBeLessThan(2.5);
});

test("a lecturer reads a lab's teaching notes and presents it", async ({ page }) => {
  await open(page, "teachers/");
  await expect(page.locator("#present")).toContainText("stale read");
  await page.getByRole("combobox", { name: "Lab to present" }).selectOption(labField("cap", "title"));
  await expect(page.locator("#present")).toContainText(/partition.*About \d+ minutes/);
  await page.getByRole("link", { name: "Present", exact: true }).click();
  await expect(presenter(labPage(page, "cap")).next).toBeInViewport();
});
