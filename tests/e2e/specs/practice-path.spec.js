// Practice that leads from the story to the exam: levels, the plan's teaching, and paper.
import { labPage } from "../pages/lab.js";
import { expect, open, STILL, seedStorage, test } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

test.use(STILL);

const button = (page, name) => page.getByRole("button", { name, exact: true });
const guide = (page) => page.getByRole("region", { name: "Your answers" });
const problem = (page) => page.getByRole("region", { name: "The problem" });
const problemNumber = (page) => new URL(page.url()).searchParams.get("exam");

const MISSED = ["leaderless-which-answer", "quorum-half-and-half", "number-smallest-quorum"];

/** Saves wrong answers to three cards on quorums, given `minutesAgo`. */
function missCards(page, minutesAgo) {
  const at = Date.now() - minutesAgo * 60_000;
  const lines = MISSED.map((card, nth) => `${card},${at + nth},again,choice,,0\n`);
  return seedStorage(page, "faultline.progress", `faultline-progress,2\ncard,at,rating,how,misconception,zone\n${lines.join("")}`);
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
  expect(questions).toHaveLength(6);
  expect(questions.filter((id) => MISSED.includes(id))).toEqual([]);
});

test("after several misses, the plan puts the story before more cards", async ({ page }) => {
  await missCards(page, 60);
  await open(page, "quiz/?plan=1");
  const plan = page.getByRole("dialog", { name: "Plan my revision" });
  await expect(plan.getByRole("checkbox", { name: /^Leaderless/ })).toBeChecked();
  await plan.getByLabel("Date of the exam").fill(new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10));
  await button(page, "Save the plan").click();

  const tasks = page.getByRole("region", { name: "Your plan for today" }).getByRole("link");
  await expect(tasks.first()).toBeInViewport();
  await expect(tasks.first()).toHaveText(/^Play the story: Quorums/);
  for (const name of [/^Play the story/, /^Solve a problem/]) {
    await tasks.filter({ hasText: name }).click();
    await page.getByRole("link", { name: "Go on with today’s plan" }).click();
  }
  await expect(page).toHaveURL(/quiz\/$/);
});

test("the core topics' revision sheet starts with own mistakes, and fits on four pages", async ({ page }) => {
  await missCards(page, 60);
  await open(page, "search/?q=cheat+sheet");
  await page.getByRole("link", { name: /Revision sheet/ }).first().click();
  await expect(page.getByRole("heading", { level: 2 })).toHaveText([/Your mistakes/, /Reliability/, /quorums/, /CAP/]);
  await expectNoViolations(page);

  const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
  expect(pdf.match(/\/Type\s*\/Page\b/g).length).toBeLessThanOrEqual(4);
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
