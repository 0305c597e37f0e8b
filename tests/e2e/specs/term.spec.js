// @ts-check
// A course over a whole term: several homeworks, corrections, two devices, a shared computer and a changed package.
import { readFileSync } from "node:fs";
import { examPage } from "../pages/exam.js";
import { addHomework, addTopics, chooseQuestions, downloadPackage, linkOf, openCourseFile, openHandout, saveCourseFile } from "../pages/teach.js";
import { courseOf } from "../support/course.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, openOrigin, STILL, test } from "../support/faultline.js";
import { expectNoViolations, expectToFit } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";
import { sample } from "../support/samples.js";

test.use({ ...STILL, permissions: ["clipboard-read", "clipboard-write"] });

const saved = (name) => readFileSync(new URL(`../../saved/${name}`, import.meta.url), "utf8");
const button = (page, name) => page.getByRole("button", { name, exact: true });
const WEEK_3 = "exam/?seed=7&n=2&minutes=none&topics=reliability&edition=4&questions=number-parallel,problem-mission&title=Week+3";

async function switchBrowser(page) {
  await openOrigin(page);
  await page.evaluate(() => localStorage.clear());
}

async function copyReport(page, name) {
  await page.getByLabel("Your name").fill(name);
  await button(page, "Copy the report").click();
  await expect(page.getByText("Copied. Now paste").first()).toBeVisible();
  return page.evaluate(() => navigator.clipboard.readText());
}

test("three weeks of homework for three students end as three correct tables", async ({ page }) => {
  test.slow();
  const exam = examPage(page);
  const weeks = [
    { search: "majority", right: "Three", wrong: "Two" },
    { search: "writs", right: "The leader", wrong: "A follower" },
    { search: "majority", right: "Three", wrong: "Two" },
  ];
  await openCourseFile(page, readFileSync(sample("course-week-1.toml"), "utf8"));
  await (await openHandout(page, "Homework")).getByRole("button", { name: "Delete this homework" }).click();
  const links = [];
  for (const week of weeks) {
    await chooseQuestions(page, await addHomework(page), [week.search]);
    links.push(await linkOf(page, "Homework", "Homework link"));
  }
  await page.getByRole("button", { name: /^Homework 1/ }).click();
  await button(page, "Delete this homework").click();
  await button(page, "Bring it back").click();
  await page.getByRole("button", { name: /^Homework 1/ }).click();
  expect(await linkOf(page, "Homework", "Homework link")).toBe(links[0]);
  await expectNoViolations(page);
  await asPhone(page, () => expectToFit(page));

  // Each student begins all three before handing any in, and gets one of them wrong.
  const reports = [];
  for (const [student, name] of ["Ana", "Ben", "Cleo"].entries()) {
    await switchBrowser(page);
    for (const [week, link] of links.entries()) {
      await open(page, link);
      await button(page, "Begin").click();
      await exam.choices.filter({ hasText: weeks[week][week === student ? "wrong" : "right"] }).click();
    }
    for (const title of ["Homework 1", "Homework 2", "Homework 3"]) {
      await page.getByRole("link", { name: "Back to Quiz" }).click();
      await page.getByRole("link", { name: "Mock exam" }).click();
      await page.getByText("Your exams and homework").click();
      await page.getByRole("link", { name: `Unfinished: ${title}` }).click();
      await exam.handIn();
      reports.push(await copyReport(page, name));
    }
  }

  // Ana edits the mark of her wrong answer, and removes the line that corrects it.
  reports[0] = reports[0].replace("(not right)", "(right)").replace("0 of 1", "1 of 1").replace(/ +right: .*\n/, "");
  await switchBrowser(page);
  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(reports.toReversed().join("\n\n"));
  await expect(page.getByText("9 reports of 3 different exams.").first()).toBeVisible();
  await expect(page.getByText("The report of Ana on “Homework 1” disagrees with its own answers in question 1.")).toBeVisible();
  await expect(page.getByText("could not be marked again")).toHaveCount(0);
  for (const week of [0, 1, 2]) {
    const section = page.locator("section").filter({ has: page.getByRole("heading", { name: `Homework ${week + 1}` }) });
    const rows = ["Ana", "Ben", "Cleo"].map((name, student) => new RegExp(`^${name}${week === student ? 0 : 1} of 1`));
    await expect(section.getByRole("table").first().getByRole("row")).toHaveText([/^Name/, ...rows]);
  }
  await expectNoViolations(page);
});

test("a corrected homework keeps its answers, before and after handing in", async ({ page }) => {
  const exam = examPage(page);
  await open(page, "teachers/course/");
  await addTopics(page, ["Availability in series and parallel"]);
  const form = await addHomework(page);
  await chooseQuestions(page, form, ["calculation MTTR", "Series and parallel:"]);
  const first = await linkOf(page, "Homework", "Homework link");
  await button(form, "Move question 2 up").click();
  await expect(button(form, "Move question 1 up")).toBeFocused();
  const corrected = await linkOf(page, "Homework", "Homework link");

  await open(page, first);
  await button(page, "Begin").click();
  const asked = await exam.prompt.textContent();
  await exam.question.getByRole("textbox").fill("99.5");
  await open(page, corrected);
  await expect(exam.question).toContainText("Your answers have been kept.");
  await expect(exam.question.getByRole("textbox")).toHaveValue("");
  await exam.goTo("2");
  await expect(exam.prompt).toHaveText(asked);
  await expect(exam.question.getByRole("textbox")).toHaveValue("99.5");

  await open(page, first);
  await expect(page.getByText("This link is out of date").first()).toBeVisible();
  await page.getByRole("link", { name: "Continue the newer version" }).click();
  await exam.handIn();

  await open(page, "teachers/course/");
  await button(await openHandout(page, "Homework"), "Move question 2 up").click();
  await open(page, await linkOf(page, "Homework", "Homework link"));
  await expect(page.getByText("You handed in another version.").first()).toBeVisible();
  await expectNoViolations(page);
  await button(page, "Begin").click();
  await expect(exam.prompt).toHaveText(asked);
  await expect(exam.question.getByRole("textbox")).toHaveValue("99.5");
  await open(page, corrected);
  await expect(exam.score).toBeVisible();
});

test("class results follow a right answer that the lecturer corrects after everyone has handed in", async ({ page }) => {
  await openCourseFile(page, readFileSync(sample("course-week-1.toml"), "utf8"));
  await chooseQuestions(page, await openHandout(page, "Homework"), ["majority"]);
  await open(page, await linkOf(page, "Homework", "Homework link"));
  await button(page, "Begin").click();
  await examPage(page).choices.filter({ hasText: "Two" }).click();
  await examPage(page).handIn();
  const report = await copyReport(page, "Ana");

  // This browser also has the student's copy, "Week 1 (from the sender)".
  await open(page, "deck/");
  await button(page.getByRole("region", { name: "Week 1", exact: true }), "Edit").click();
  const card = page.getByRole("group", { name: "Card 1", exact: true });
  await card.getByLabel("Wrong choice 1", { exact: true }).fill("Four");
  await card.getByLabel("Answer", { exact: true }).fill("Two");
  await button(page, "Done").click();

  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(report);
  await expect(page.getByRole("row", { name: /^Ana/ })).toContainText("1 of 1");
  await expect(page.getByText("The right answer to question 1 has changed.")).toBeVisible();
});

test("class results ask whether a reworded card with another right answer is the same question", async ({ page }) => {
  await openCourseFile(page, readFileSync(sample("course-week-1.toml"), "utf8"));
  await chooseQuestions(page, await openHandout(page, "Homework"), ["majority"]);
  await open(page, await linkOf(page, "Homework", "Homework link"));
  await button(page, "Begin").click();
  await examPage(page).choices.filter({ hasText: "Two" }).click();
  await examPage(page).handIn();
  const report = await copyReport(page, "Ana");

  await open(page, "deck/");
  await button(page.getByRole("region", { name: "Week 1", exact: true }), "Edit").click();
  const card = page.getByRole("group", { name: "Card 1", exact: true });
  await card.getByLabel("Question", { exact: true }).fill("How many of five are the largest minority?");
  await card.getByLabel("Wrong choice 1", { exact: true }).fill("Four");
  await card.getByLabel("Answer", { exact: true }).fill("Two");
  await button(page, "Done").click();

  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(report);
  const row = page.getByRole("row", { name: /^Ana/ });
  const isSame = page.getByRole("checkbox", { name: "Mark the answers to “How many of five are a majority?” by the new right answer" });
  await expect(page.getByText("has become “How many of five are the largest minority?”")).toBeVisible();
  await expect(isSame).not.toBeChecked();
  await expect(row).toContainText("0 of 1");
  await expectNoViolations(page);

  await isSame.press("Space");
  await expect(row).toContainText("1 of 1");
  await expect(isSame).toBeFocused();
  await isSame.press("Space");
  await expect(row).toContainText("0 of 1");
});

test("a result keeps its name, and a second student starts afresh without deleting it", async ({ page }) => {
  const exam = examPage(page);
  await open(page, WEEK_3);
  await button(page, "Begin").click();
  await exam.question.getByRole("textbox").fill("99.9999875");
  await exam.handIn();
  await button(page, "Copy the report").click();
  await expect(page.getByText("Copied, but the report has no name.").first()).toBeVisible();
  await page.getByLabel("Your name").pressSequentially("Ana Example");
  await button(page, "Review my mistakes").click();
  await page.goBack();
  await page.reload();
  await expect(page.getByLabel("Your name")).toHaveValue("Ana Example");

  await expect(button(page, "Start afresh")).toBeInViewport();
  await button(page, "Start afresh").click();
  await button(page, "Begin").click();
  await expect(exam.answered).toHaveCount(0);
  await exam.handIn();
  expect(await copyReport(page, "Ben")).toMatch(/^Name: Ben\nFaultline: 0 of 4/);
  await expectNoViolations(page);
  await page.getByRole("button", { name: /^Open: Ana Example: 1 answer/ }).click();
  await expect(exam.score).toHaveText("1 of 4 marks");
});

test("a backup from another device adds its answers to the same homework", async ({ page }) => {
  await open(page, "quiz/?show=settings");
  await page.getByLabel("Import").setInputFiles(sample("backup-monday.csv"));
  await expect(page.getByText("“Week 3” has been added, with 1 answer.").first()).toBeVisible();
  await page.getByLabel("Import").setInputFiles(sample("backup-tuesday.csv"));
  await expect(page.getByText("“Week 3” has 2 new or changed answers.").first()).toBeVisible();
  await page.getByRole("button", { name: "Close" }).click();
  await quizPage(page).onward.click();
  await expect(examPage(page).answered).toHaveCount(3);
});

test("a released course keeps its link, and only a change to the package warns about marks", async ({ page }) => {
  test.slow();
  const released = /course-file-2-homework.toml (.*)/.exec(saved("homework-links.txt"))[1];
  await openCourseFile(page, saved("course-file-2-homework.toml"));
  expect(new URL(await linkOf(page, "Homework", "Homework link")).search).toBe(`?${released}`);
  await chooseQuestions(page, await addHomework(page), ["calculation MTTR"]);

  const form = await openHandout(page, "LMS package");
  const warning = form.getByText("The scored questions have changed");
  await expect(form).toContainText("4 questions, 7 marks");
  await expect(warning).toHaveCount(0);
  await form.getByText("Choices").click();
  await expect(form.getByText("✓ Right: The old 1")).toBeVisible();

  await chooseQuestions(page, form, ["make a majority of five", "problem quorums as sets"]);
  await expect(form).toContainText("The score will be out of 7 marks: 4 kept, 3 added and 6 removed.");
  (await downloadPackage(page)).remove();
  await expect(form).toContainText("Saved as");
  await expect(warning).toHaveCount(0);
  await button(page, "Undo").click();
  await expect(warning).toBeVisible();
});

test("a package asks a question again after its right answer has been corrected, unless its marks are kept", async ({ page }) => {
  test.slow();
  await openCourseFile(page, saved("course-file-2-homework.toml"));
  const cardsOf = async () => {
    const unpacked = await downloadPackage(page, "scorm12", "one");
    const [, item] = /identifier="item-([\w-]+)"/.exec(unpacked.read("imsmanifest.xml"));
    const ids = courseOf(unpacked, item).units.flatMap(({ cards }) => cards.map(([id]) => id));
    unpacked.remove();
    return ids;
  };
  const before = await cardsOf();
  const form = await openHandout(page, "LMS package");
  await expect(form).toContainText("Saved as");
  await expect(form).toContainText(`The package has ${before.length} marks`);

  await openCourseFile(page, (await saveCourseFile(page)).replace(/(majority of five\?"\nanswer = )"3"/, '$1"4"'));
  await openHandout(page, "LMS package");
  await expect(form).toContainText("1 question has another right answer.");
  await expectNoViolations(page);
  const after = await cardsOf();
  expect([after.length, after.filter((id) => !before.includes(id)).length]).toEqual([10, 1]);
  await expect(form).not.toContainText("another right answer");

  await openCourseFile(page, (await saveCourseFile(page)).replace(/(majority of five\?"\nanswer = )"4"/, '$1"5"'));
  await openHandout(page, "LMS package");
  await button(form, "Keep the marks: How many replicas make a majority of five?").click();
  await expect(form).not.toContainText("another right answer");
  expect(await cardsOf()).toEqual(after);
});
