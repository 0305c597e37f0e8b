// From a student's notes, through a week of pressing Continue, to a mock exam with written answers.
import { cardPage } from "../pages/cards.js";
import { examPage } from "../pages/exam.js";
import { labPage } from "../pages/lab.js";
import { notesPage } from "../pages/notes.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, ready, STILL, test } from "../support/faultline.js";

const NOTES = `# Week 6

Bring a calculator.

**Q:** Which room is the exam in?
**A:** The one with 2*3*4 seats.

## Why replicate a database?

To survive the crash of a server.

Q. Explain how consistent hashing works.
`;
/** A Monday morning. */
const START = Date.parse("2026-11-16T09:00:00Z");
const DAY = 86_400_000;

test.use({ ...STILL, timezoneId: "UTC" });

test("notes are previewed as they are typed, outlast a reload, and can take the course's card @phone", async ({ page }) => {
  const notes = notesPage(page);
  await open(page, "deck/");
  await notes.text.fill("Disks fail.\n\n# Links fail too");
  await expect(notes.title).toHaveText("These notes ask no questions");

  await notes.text.fill(NOTES);
  await page.reload();
  await ready(page);
  await expect(notes.title).toHaveText("2 cards from 3 questions");
  await expect(notes.found).toContainText("The one with 2*3*4 seats.");
  await expect(notes.skipped).toHaveText([/^Explain how consistent hashing works\. No answer · line 12/]);

  await notes.skipped.getByRole("checkbox", { name: "Use the course’s card" }).check();
  await expect(notes.add).toHaveText("Add 3 cards");
  await notes.add.click();
  await page.getByRole("link", { name: "Continue to Quiz" }).click();
  await expect(quizPage(page).topics.last()).toHaveText(/^Week 6.* 3 cards$/);
});

test("Continue leads to a written mock exam on the last day, also after two missed days", async ({ page }) => {
  test.slow();
  const quiz = quizPage(page);
  const exam = examPage(page);
  const visit = async (day) => {
    await page.clock.setFixedTime(START + day * DAY);
    await open(page, "quiz/");
  };

  await page.clock.setFixedTime(START);
  await open(page, "deck/");
  await notesPage(page).text.fill(NOTES);
  await notesPage(page).add.click();
  await visit(0);
  await quiz.plan("2026-11-23");
  await expect(quiz.days).toHaveCount(7);

  for (const [day, lab] of [[0, "quorum"], [3, "cap"], [4, "availability"]]) {
    await visit(day);
    await expect(quiz.days.getByText("Missed").filter({ visible: true })).toHaveCount(day ? 2 : 0);
    await expect(quiz.onward).toHaveText("Continue with a story");
    await quiz.onward.click();
    await expect(page).toHaveURL(new RegExp(`labs/${lab}/`));
    await labPage(page, lab).story.openEveryStep();
    await page.getByRole("link", { name: "Continue with your plan" }).first().click();
    await expect(page.locator(".week-day.today li").first()).toHaveText(/^Story.*done$/);
  }

  await quiz.onward.click();
  await cardPage(page).pass();
  await expect(cardPage(page).card).toHaveAccessibleName("Card 2 of 10");

  await visit(6);
  await quiz.onward.click();
  await page.getByRole("button", { name: "Begin" }).click();
  await exam.goTo("6");
  await expect(exam.prompt).toHaveText(/Which room|Why replicate/);
  await exam.question.getByRole("textbox").fill("I am not sure.");
  await exam.handIn();
  await page.getByRole("button", { name: "See the result" }).click();
  await expect(exam.ownScore).toHaveText(/^0 of \d+ marks$/);
  await visit(6);
  await expect(page.locator(".week-day.today li").first()).toHaveText(/^Mock exam.*done$/);
  await visit(7);
  await expect(page.getByRole("heading", { name: "Your exam is today. Good luck!" })).toBeVisible();
  await expect(quiz.days.last()).toContainText("Today");
});
