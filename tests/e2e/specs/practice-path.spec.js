// Practice that leads from the story to the exam: levels, the plan's teaching, and paper.
import { readFileSync } from "node:fs";
import { labPage } from "../pages/lab.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, STILL, seedStorage, test } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

test.use(STILL);

const button = (page, name) => page.getByRole("button", { name, exact: true });
const guide = (page) => page.getByRole("region", { name: "Your answers" });
const problem = (page) => page.getByRole("region", { name: "The problem" });
const problemNumber = (page) => new URL(page.url()).searchParams.get("exam");

const MISSED = ["leaderless-which-answer", "quorum-half-and-half", "number-smallest-quorum"];

/** Saves wrong answers to the cards, given `minutesAgo`. */
function missCards(page, minutesAgo, cards = MISSED) {
  const at = Date.now() - minutesAgo * 60_000;
  const lines = cards.map((card, nth) => `${card},${at + nth},again,choice,,0\n`);
  return seedStorage(page, "faultline.progress", `faultline-progress,2\ncard,at,rating,how,misconception,zone\n${lines.join("")}`);
}

/** Reads the id and the prompt of each topic's cards from the content. */
function cardsByTopic() {
  const read = (path) => readFileSync(new URL(`../../../content/${path}`, import.meta.url), "utf8");
  const cardsOf = (topic) => [...read(`${topic}/cards.toml`).matchAll(/^id = "(?<id>.+?)"$.+?^prompt = (?<prompt>.+?)$/gms)];
  const topics = [...read("topics.toml").matchAll(/^id = "(.+)"/gm)].map(([, id]) => id);
  return Object.fromEntries(topics.map((topic) => [topic, cardsOf(topic).map((match) => match.groups)]));
}

async function answer(page, number) {
  const field = guide(page).getByRole("textbox", { name: /\?$/ });
  await field.fill(String(number));
  await field.press("Enter");
  await expect(guide(page)).toContainText("Correct");
  await page.keyboard.press("Enter");
}

test("a missed part leads to its step of the story, and then to the same kind with new numbers", async ({ page }) => {
  await open(page, "labs/quorum/?exam=next");
  await expect(problem(page)).toContainText("Level 1 of 3");
  const first = problemNumber(page);
  await button(page, "Show the working").click();
  await page.getByRole("link", { name: "Replay step 5 of the story" }).click();

  await expect(page.getByText("Find the smallest R that is safe")).toBeVisible();
  await expect(page.locator(".site-header")).toBeHidden();
  await expectNoViolations(page);
  await page.getByRole("link", { name: "Try the problem again, with new numbers" }).click();

  await expect(guide(page)).toContainText("What is the smallest R");
  expect(problemNumber(page)).not.toBe(first);
  await expect(page.getByRole("navigation", { name: "Next step" })).toHaveCount(0);
});

test("a right answer offers a harder problem, and the next visit starts there", async ({ page }) => {
  await open(page, "labs/quorum/?exam=20092377");
  await expect(problem(page)).toContainText(/N = 6.*W = 5/s);
  for (const number of [2, 1, 4]) await answer(page, number);
  await expect(guide(page)).toContainText("3 of 3 marks");
  await page.getByRole("link", { name: /^Harder/ }).click();
  await expect(problem(page)).toContainText("Level 2 of 3");

  await open(page, "labs/quorum/?exam=next");
  await expect(problem(page)).toContainText("Level 2 of 3");
});

test("a mock exam leaves out the cards that were just seen, and its link lists its questions", async ({ page }) => {
  await missCards(page, 1);
  await open(page, "exam/?n=6&topics=quorums");
  await button(page, "Begin").click();
  await expect(page).toHaveURL(/questions=/);
  const questions = new URL(page.url()).searchParams.get("questions").split(",");
  expect(questions).toHaveLength(4);
  expect(questions.filter((id) => MISSED.includes(id))).toEqual([]);
});

test("after several misses, the plan puts the story before more cards", async ({ page }) => {
  await missCards(page, 60);
  const quiz = quizPage(page);
  await open(page, "quiz/");
  await expect(quiz.next).toContainText("You missed 3 of your last 3 questions on this topic at the first try.");
  await quiz.onward.click();
  await expect(page).toHaveURL(/labs\/quorum\//);
  await page.getByRole("link", { name: "Continue with your plan" }).click();
  await expect(page).toHaveURL(/quiz\/$/);
});

test("the revision sheet has the student's mistakes, and every topic fits one page", async ({ page }) => {
  await missCards(page, 60);
  await open(page, "search/?q=cheat+sheet");
  await page.getByRole("link", { name: /Revision sheet/ }).first().click();
  await expect(page.getByRole("heading", { level: 2 })).toHaveText([/quorums/, /CAP/, /Availability/]);
  await expect(page.getByRole("article").first().getByRole("listitem")).toHaveCount(3);
  await expectNoViolations(page);

  // The cards with the longest questions leave the least room.
  const topics = cardsByTopic();
  const longest = Object.values(topics).flatMap((cards) => cards.sort((a, b) => b.prompt.length - a.prompt.length).slice(0, 3));
  await missCards(page, 60, longest.map((card) => card.id));
  await seedStorage(page, "faultline.progress.topics", Object.keys(topics).join(","));
  await open(page, "cards/?page=sheet");
  await expect(page.locator(".a4 figure svg:not(svg svg)").nth(Object.keys(topics).length - 1)).toBeAttached({ timeout: 30_000 });
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(Object.keys(topics).length);
});

test("a worksheet starts without the questions that others give away, and prints only those ticked", async ({ page }) => {
  await open(page, "labs/quorum/");
  const { share } = labPage(page, "quorum");
  await share.open("Worksheet");
  await expect(share.panel.getByRole("button", { name: "Print", exact: true })).toBeEnabled({ timeout: 30_000 });
  const sheet = page.locator(".worksheet");
  await expect(sheet).not.toContainText("smallest R");
  const rule = share.panel.locator(".task-picker > div").filter({ hasText: "Which rule" });
  await expect(rule).not.toContainText("Gives away");

  await share.panel.getByRole("checkbox", { name: /smallest R/ }).check();
  await expect(sheet).toContainText("smallest R");
  await expect(rule).toContainText("Gives away question 2.");
  await expectNoViolations(page);
});
