// Decks of the reader's own: from a file or pasted, changed and kept here, studied beside the cards of the site, sent
// nowhere.
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { cardPage } from "../pages/cards.js";
import { notesPage, textFile } from "../pages/notes.js";
import { saveCards } from "../pages/teach.js";
import { expect, open, ready, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

const DECK = `title = "Week 3"
id = "week-3"

[[cards]]
id = "generals"
prompt = "Can *two* generals agree? <img src=x onerror=alert(1)>"
answer = "Not with certainty."

[[cards]]
id = "timeout"
prompt = "What does a time-out tell?"
answer = "Nothing about the effect."
distractors = [{ text = "That it failed.", wrong_because = "The answer may be lost." }]

[[cards]]
prompt = "Broken
answer = "x"
`;

const saved = (name) => fileURLToPath(new URL(`../../saved/${name}`, import.meta.url));

const give = (page, name, text) => notesPage(page).addFile(textFile(name, text));
const preview = (page, name, text) => notesPage(page).preview(textFile(name, text));

async function openDeck(page) {
  await open(page, "deck/");
  await give(page, "week-3.toml", DECK);
  await expect(page.getByText("“Week 3” added: 2 cards.")).toBeVisible();
}

test("a TOML file is imported with its error located, and its cards reach exams and exports", async ({ page }) => {
  const requests = [];
  await open(page, "deck/");
  page.on("request", (request) => requests.push(request.method()));
  await give(page, "week-3.toml", DECK);
  const fault = notesPage(page).skipped.filter({ hasText: "Line 16:" });
  await expect(fault).toContainText("a text goes in quotes on one line");
  await expect(page.getByRole("region", { name: "Week 3" })).toContainText("2 cards");
  expect(requests.filter((method) => method !== "GET")).toEqual([]);

  await test.step("its cards are asked in an exam and taken along by teachers", async () => {
    await open(page, "exam/?n=5&topics=own-week-3");
    await expect(page.getByText("2 questions in 20 minutes")).toBeVisible();
    await expect(page.getByText("No more questions are available.")).toBeVisible();
    await page.getByRole("button", { name: "Begin" }).click();
    await expect(page.getByRole("heading", { name: "What does a time-out tell?" })).toBeVisible();
    await open(page, "teachers/cards/?topics=own-week-3");
    await expect(page.getByText("2 cards chosen.")).toBeVisible();
    expect(readFileSync(await saveCards(page, "GIFT"), "utf8")).toContain("The answer may be lost.");
  });
});

test("its cards are studied, and what is known of them survives a new file", async ({ page }) => {
  await openDeck(page);
  await page.getByRole("region", { name: "Week 3" }).getByRole("link", { name: "Study" }).click();
  await ready(page);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Today’s cards: Week 3");
  await expect(page.getByRole("heading", { name: "Can two generals agree? <img src=x onerror=alert(1)>" })).toBeVisible();
  await expect(page.locator(".prompt em")).toHaveText("two");
  await cardPage(page).recall();
  await page.getByRole("button", { name: "That it failed." }).click();
  await expect(page.getByText("The answer may be lost.")).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem("faultline.progress"))).toMatch(/own-week-3--timeout,\d+,again,choice/);
  await open(page, "deck/");
  await give(page, "week-3.toml", DECK.replace("Not with certainty.", "Never with certainty."));
  await expect(page.getByText("You already have a deck of this name. “Week 3” is unchanged: 2 cards.")).toBeVisible();
  await page.getByRole("button", { name: "Replace it" }).click();
  await expect(page.getByText("“Week 3” replaced, with what you know of its cards: 2 cards.")).toBeVisible();
  await open(page, "cards/?deck=week-3");
  await cardPage(page).listToggle.click();
  await expect(page.getByRole("listitem").filter({ hasText: "generals" })).toContainText("known");
});

test("CSV files and pasted cells are imported, exported, replaced and removed", async ({ page }) => {
  await open(page, "deck/");
  await give(page, "Quiz 1.csv", "question;answer;wrong 1\nIs it?;Yes;No\n;no question;\n");
  await expect(page.getByText("“Quiz 1” added: 1 card.")).toBeVisible();
  const deck = page.getByRole("region", { name: "Quiz 1" });
  for (const [name, ending] of [["TOML", "toml"], ["CSV", "csv"]]) {
    const download = page.waitForEvent("download");
    await deck.getByRole("button", { name: `Save “Quiz 1” as ${name}` }).click();
    const saved = await download;
    expect(saved.suggestedFilename()).toBe(`quiz-1.${ending}`);
    const text = readFileSync(await saved.path(), "utf8");
    await give(page, saved.suggestedFilename(), text);
    await expect(page.getByText(/replaced, with what you know of its cards: 1 card\.$/)).toBeVisible();
  }
  await deck.getByRole("button", { name: "Remove" }).click();
  await deck.getByRole("button", { name: "Yes, remove it" }).click();
  await expect(deck).toHaveCount(0);

  await test.step("a word that is mended, or an accent that a Mac writes apart, makes no card new", async () => {
    const table = "question,answer,wrong 1\nWas heißt das für Ben?,Er wartet,Er liest\nWarum?,Darum,Nie\n";
    await give(page, "de.csv", table);
    await give(page, "de.csv", table.normalize("NFD"));
    await expect(page.getByText("“de” replaced, with what you know of its cards: 2 cards.", { exact: true })).toBeVisible();
    const ids = () => page.evaluate(() => localStorage.getItem("faultline.decks").match(/q-\w+(?=,)/g));
    const before = await ids();
    await give(page, "de.csv", table.replace("heißt", "bedeutet").concat("Wer?,Ana,Ben\n"));
    await page.getByRole("button", { name: "Replace it" }).click();
    await expect(page.getByText("“de” replaced, with what you know of its cards: 3 cards. 2 cards keep their progress, 1 is new and 0 are removed.")).toBeVisible();
    expect((await ids()).slice(0, 2)).toEqual(before);
  });

  await test.step("somebody else's deck of the same name does not replace one's own", async () => {
    await give(page, "quiz.csv", "question,answer\nMine?,Yes\n");
    await give(page, "quiz.csv", "question,answer\nTheirs?,Yes\nReally?,Yes\n");
    await page.getByRole("button", { name: "Keep both" }).click();
    await expect(page.getByRole("region", { name: "quiz", exact: true })).toContainText("1 card");
    await expect(page.getByRole("region", { name: "quiz (2)" })).toContainText("2 cards");
  });

  await test.step("cells copied from a spreadsheet are pasted as a deck, and a text with a fault stays to be mended", async () => {
    const { text, add, skipped } = notesPage(page);
    await text.fill("question\tanswer\nIs it?\tYes\nWhy?\t");
    await add.click();
    await expect(page.getByText("“My notes” added: 1 card.")).toBeVisible();
    await expect(skipped).toHaveText([/^Line 3: this question has no answer; add one/]);
    await text.fill("question\tanswer\nIs it?\tYes\nWhy?\tSo");
    await add.click();
    await page.getByRole("button", { name: "Replace it" }).click();
    await expect(page.getByRole("region", { name: "My notes" })).toContainText("2 cards");
    await expect(text).toHaveValue("");
  });
});

test("workbooks and the templates are imported", async ({ page }) => {
  await open(page, "deck/");
  await notesPage(page).addFile(saved("quiz.xlsx"));
  await expect(page.getByText("“quiz” added: 3 cards.")).toBeVisible();
  const kept = await page.evaluate(() => localStorage.getItem("faultline.decks"));
  expect(kept).toContain(",How available is three nines?,99.9%,");
  expect(kept).toContain(',"Not with certainty,\nwhatever they send",');
  expect(kept).toContain(",TRUE,FALSE\n");
  // An archive that is no workbook.
  await preview(page, "other.xlsx", "PK\x03\x04 and nothing more");
  await expect(page.getByText("other.xlsx was not opened. This is a workbook or another packed file.")).toBeVisible();

  await test.step("the cards of a workbook are found behind its notes, with numbers as they are", async () => {
    await notesPage(page).preview(saved("sheets.xlsx"));
    await expect(page.getByText("Sheets without a column question were left out: “Read me”.")).toBeVisible();
    await notesPage(page).add.click();
    await expect(page.getByText("“sheets” added: 2 cards.")).toBeVisible();
    expect(await page.evaluate(() => localStorage.getItem("faultline.decks"))).toContain("on Friday?,12500,count");
  });

  await test.step("the templates open without a fault", async () => {
    await page.getByText("Cards with choices, steps or numbers").click();
    for (const name of ["A template in TOML", "A template in CSV", "Save them as TOML"]) {
      const download = page.waitForEvent("download");
      await page.getByRole("button", { name }).click();
      const saved = await download;
      await give(page, saved.suggestedFilename(), readFileSync(await saved.path(), "utf8"));
      // The CSV template has cards of the TOML template.
      if (name.endsWith("CSV")) await page.getByRole("button", { name: "Keep both" }).click();
      await expect(page.getByText(/(added|replaced, with what you know of its cards): \d+ cards\.$/)).toBeVisible();
    }
  });
});

test("a superscript in a workbook stays one", async ({ page }) => {
  await open(page, "deck/");
  await notesPage(page).addFile(fileURLToPath(new URL("../../samples/superscript.xlsx", import.meta.url)));
  await expect(page.getByText("“superscript” added: 1 card.")).toBeVisible();
  expect(await page.evaluate(() => localStorage.getItem("faultline.decks"))).toContain("ring?,2³²\n");
});

test("a file in a legacy encoding is refused with the fix", async ({ page }) => {
  await open(page, "deck/");
  await preview(page, "de.csv", Buffer.from("question,answer\nVerfügbar?,Ja\n", "latin1"));
  await expect(page.getByText(/^de\.csv was not opened\..*“CSV UTF-8”/)).toBeVisible();
});

test("a card with a problem keeps its old version when its deck is replaced", async ({ page }) => {
  await open(page, "deck/");
  await give(page, "quiz.csv", "question,answer\nWho leads?,Ana\nWhy?,Because\n");
  await expect(page.getByText("“quiz” added: 2 cards.")).toBeVisible();
  await give(page, "quiz.csv", "question,answer\nWho leads?,Ben\nWhy?,\n");
  await page.getByRole("button", { name: "Replace it" }).click();
  await expect(page.getByText("2 cards keep their progress, 0 are new and 0 are removed.")).toBeVisible();
  await expect.poll(() => page.evaluate(() => localStorage.getItem("faultline.decks"))).toMatch(/,Ben\n.*,Because\n/);
});

test("a workbook whose reader does not arrive is not blamed", async ({ page, complaints }) => {
  complaints.allow(/workbook-|ERR_FAILED/);
  await open(page, "deck/");
  await page.route("**/workbook-*.js", (route) => route.abort());
  await page.getByLabel("Open a file").setInputFiles(saved("quiz.xlsx"));
  await expect(page.getByText("The part of the program that reads workbooks did not arrive.")).toBeVisible();
});

/** The fields of a card in the editor. */
function cardFields(page, name) {
  const card = page.getByRole("group", { name, exact: true });
  return [card.getByRole("textbox").nth(0), card.getByRole("textbox").nth(1), card.getByRole("button").last()];
}

test("cards are changed, added and removed in the page, and keep what is known of them", async ({ page }) => {
  await openDeck(page);
  await page.getByRole("region", { name: "Week 3" }).getByRole("button", { name: "Edit" }).click();
  const [question, answer] = cardFields(page, "Card 1");
  await question.fill("Can two generals agree?");
  await answer.fill("");
  await answer.blur();
  await expect(page.getByText("Not saved: “Can two generals agree?”: this question has no answer; add one.")).toBeVisible();
  await expect(answer).toHaveAttribute("aria-invalid", "true");
  await answer.fill("Never with certainty.");
  await answer.blur();
  await expect(page.getByText("Saved.", { exact: true })).toBeVisible();
  const [newQuestion, newAnswer, add] = cardFields(page, "New card");
  await newQuestion.fill("New?");
  await newAnswer.fill("Yes");
  await add.click();
  await expect(page.getByText("Card added at the end of the deck.")).toBeVisible();
  await expect(newQuestion).toBeFocused();
  await expect(newQuestion).toHaveValue("");
  const [, , remove] = cardFields(page, "Card 2");
  await remove.click();
  await expect(page.getByRole("group", { name: /^Card/ })).toHaveCount(2);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect(page.getByRole("group", { name: /^Card/ })).toHaveCount(3);
  // What is typed is saved, too, when somebody leaves the page.
  await cardFields(page, "Card 3")[0].fill("Newer?");
  await page.goto("about:blank");
  await open(page, "cards/?deck=week-3");
  await cardPage(page).listToggle.click();
  for (const text of ["Can two generals agree?", "What does a time-out tell?", "Newer?"]) {
    await expect(page.getByRole("link", { name: text })).toBeVisible();
  }
  expect(await page.evaluate(() => localStorage.getItem("faultline.decks"))).toMatch(/\ngenerals,Can two generals agree\?,Never/);
});

test("wrong choices are changed, added and removed in place, and the card keeps its id @phone", async ({ page }) => {
  await openDeck(page);
  await page.getByRole("button", { name: "Edit" }).click();
  const card = page.getByRole("group", { name: "Card 2", exact: true });
  const choice = (n) => card.getByRole("textbox", { name: `Wrong choice ${n}` });
  const stored = () => page.evaluate(() => localStorage.getItem("faultline.decks").match(/\ntimeout,.*effect\.,(.*)/)[1]);

  await choice(1).fill("That it was lost.");
  await card.getByLabel("Add a wrong choice").pressSequentially("That it worked.");
  await expect(choice(2)).toBeFocused();
  await choice(2).blur();
  await expect.poll(stored).toBe("That it was lost.,The answer may be lost.,That it worked.");
  expect(await violations(page)).toEqual([]);
  await expectToFit(page);

  await choice(2).fill("Nothing about the effect.");
  await choice(2).blur();
  await expect(page.getByText("this wrong answer is the same as another answer; change it.")).toBeVisible();
  await expect(choice(2)).toHaveAttribute("aria-invalid", "true");
  await choice(2).fill("That it is slow.");

  await card.getByRole("button", { name: "Remove wrong choice 1" }).click();
  await expect.poll(stored).toBe("That it is slow.");
  await expect(choice(1)).toBeFocused();
  await expect(choice(1)).toHaveValue("That it is slow.");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(stored).toBe("That it was lost.,The answer may be lost.,That it is slow.");
});

test("two tabs change one deck, and no text is lost", async ({ page, context }) => {
  await openDeck(page);
  const other = await context.newPage();
  await open(other, "deck/");
  for (const tab of [page, other]) await tab.getByRole("button", { name: "Edit" }).click();
  // Typed in one tab while the other saves the same answer.
  await cardFields(page, "Card 1")[1].pressSequentially(" Mine.");
  await cardFields(other, "Card 1")[1].fill("Theirs.");
  await cardFields(other, "Card 1")[1].blur();
  await expect(other.getByText("Saved.", { exact: true })).toBeVisible();
  await expect(cardFields(page, "Card 1")[1]).toHaveValue("Not with certainty. Mine.");
  await cardFields(page, "Card 1")[1].blur();
  await expect(page.getByText(/^Another tab has changed this card, too\./)).toBeVisible();
  for (const tab of [page, other]) {
    await expect(cardFields(tab, "Card 1")[1]).toHaveValue("Theirs.");
    await expect(cardFields(tab, "Card 3")[1]).toHaveValue("Not with certainty. Mine.");
  }
});

test("where storage is full the deck lasts for the visit, and the page says so", async ({ page }) => {
  await open(page, "deck/");
  await page.evaluate(() => {
    for (let size = 1 << 22; size > 0; size >>= 1) {
      try {
        localStorage.setItem(`x${size}`, "x".repeat(size));
      } catch {}
    }
  });
  await give(page, "week-3.toml", DECK);
  await expect(page.getByText("The browser's storage is full")).toBeVisible();
  await expect(page.getByRole("region", { name: "Week 3" })).toBeVisible();
});

test("a deck that is not here is explained", async ({ page }) => {
  await open(page, "cards/?deck=week-9");
  await expect(page.getByText("This browser has no such deck.")).toBeVisible();
});
