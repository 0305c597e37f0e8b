// Smoke tests of everything around the labs. Like labs.spec.js, they run on the development build.
import { CHOICE_CARD, cardPage, RECALL_CARD } from "../pages/cards.js";
import { examPage } from "../pages/exam.js";
import { labPage, labPath } from "../pages/lab.js";
import { notesPage } from "../pages/notes.js";
import { protocolEditor } from "../pages/protocol-editor.js";
import { courseTopic, navLink } from "../pages/site.js";
import { follow, open, ready, STILL } from "../support/faultline.js";
import { expect, frameOf, listenToElements, test } from "../support/host.js";
import { violations } from "../support/look.js";

test.use(STILL);

test("the home page leads to a lesson, its lab and its cards, and Back returns", async ({ page }) => {
  await open(page, "");
  await follow(page, navLink(page, "Course"), "**/course/");
  const main = page.getByRole("main");
  const heading = page.getByRole("heading", { level: 1 });
  await follow(page, main.getByRole("link", { name: /^CAP/ }).first(), "**/topics/cap/");
  await expect(heading).toHaveText("CAP theorem");
  await follow(page, main.getByRole("link", { name: / lab$/ }).first(), "**/labs/cap/**");
  await expect(labPage(page, "cap").story.region).toBeVisible();
  await page.locator(".lab-menu > summary").click();
  await follow(page, main.getByRole("link", { name: /\d+ cards/ }), "**/cards/cap/");
  await expect(cardPage(page).question).toBeVisible();
  await page.goBack();
  await page.goBack();
  await expect(heading).toHaveText("CAP theorem");
});

test("a search result opens its card", async ({ page }) => {
  await open(page, "search/?q=satellites");
  const result = page.getByRole("main").getByRole("listitem").filter({ hasText: /^Card/ }).getByRole("link");
  const question = await result.textContent();
  await result.click();
  await expect(page.getByRole("article").getByRole("heading", { name: question })).toBeVisible();
});

test("answered cards are counted and survive a reload", async ({ page }) => {
  const { button } = cardPage(page);
  await open(page, CHOICE_CARD.path);
  await button(CHOICE_CARD.wrong).click();
  await open(page, RECALL_CARD.path);
  await cardPage(page).recall();
  await page.getByRole("link", { name: "Back to Quiz" }).click();
  await page.getByRole("link", { name: "Course", exact: true }).first().click();
  await expect(courseTopic(page, "Availability in series and parallel")).toContainText(/Cards 1 of \d+ known/);
  await page.reload();
  await ready(page);
  await expect(courseTopic(page, "Availability in series and parallel")).toContainText(/Cards 1 of \d+ known/);

  await page.getByText("Your cards and reviews").click();
  const row = page.getByRole("row").filter({ hasText: "Availability in series and parallel" });
  // The card that was answered wrongly is an extra one, so it is not among the essential cards being learnt.
  await expect(row.getByRole("cell").nth(1)).toHaveText("0");
  await expect(row.getByRole("cell").nth(2)).toHaveText("1");
  await expect(page.getByRole("heading", { name: "Misconceptions to review" })).toBeVisible();
});

test("the daily quiz marks an answer and moves on", async ({ page }) => {
  const { question, choices, button } = cardPage(page);
  await open(page, "study/");
  const first = await question.textContent();
  await choices.first().click();
  await expect(button(/✓ (Correct|Answer)/)).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(question).not.toHaveText(first);
});

test("an exam is handed in and marked", async ({ page }) => {
  await open(page, "exam/?seed=7&n=4&minutes=10&topics=cap,quorums");
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(page.getByRole("article", { name: /^Question/ })).toBeVisible();
  await examPage(page).handIn();
  await expect(examPage(page).score).toHaveText("0 of 4 marks");
  await expect(examPage(page).unanswered).toHaveCount(4);
});

test("an imported deck can be studied", async ({ page }) => {
  await open(page, "deck/");
  const buffer = Buffer.from("question,answer,wrong 1\nIs a timeout a failure?,Not always,Always\n");
  await notesPage(page).addFile({ name: "Week 1.csv", mimeType: "text/csv", buffer });
  await expect(page.getByText("“Week 1” added: 1 card.")).toBeVisible();
  await page.getByRole("region", { name: "Week 1" }).getByRole("link", { name: "Study" }).click();
  await expect(cardPage(page).question).toHaveAccessibleName("Is a timeout a failure?");
});

test("an embedded lab locks a setting and reports changes to its host page", async ({ page, baseURL, host }) => {
  const events = await listenToElements(page);
  const element = '<faultline-lab id="lab" lab="quorum" n="3" r="2" w="2" lock="n"></faultline-lab>';
  await page.goto(await host(`<script async src="${baseURL}embed.js"></script>${element}`));
  const lab = labPage(await frameOf(page, "#lab"), "quorum");
  await expect(lab.sliderOf("n")).toBeDisabled();
  await lab.sliderOf("r").fill("1");
  await expect.poll(async () => new URLSearchParams((await events("change")).at(-1)?.query).get("r")).toBe("1");
});

test("the protocol editor reports an error at its line and stops an endless loop", async ({ page }) => {
  await open(page, "write/");
  const editor = protocolEditor(page);
  await expect(editor.checks.nth(1)).toContainText("✓");
  await editor.program.fill("function read(key) {\n  reply(disc[key])\n}");
  await expect(editor.error).toHaveText("ReferenceError: disc is not defined. Did you mean disk?");
  await expect(editor.program.locator(".error-line")).toHaveText("reply(disc[key])");
  const start = Date.now();
  await editor.program.fill("function read(key) {\n  while (true) { }\n}");
  await expect(editor.error).toHaveText("This runs for too long. Does the loop ever end?");
  expect(Date.now() - start).toBeLessThan(5_000);
});

for (const [name, path, landmark] of [
  ["the home page", "", (page) => page.getByRole("heading", { name: "CAP theorem" })],
  ["the quorum lab", labPath("quorum"), (page) => labPage(page, "quorum").share.button],
  ["a card", CHOICE_CARD.path, (page) => cardPage(page).question],
]) {
  test(`${name} has no accessibility violations`, async ({ page }) => {
    await open(page, path);
    await expect(landmark(page)).toBeVisible();
    expect(await violations(page)).toEqual([]);
  });
}
