// Exams: the same questions for everybody with the link, a clock that goes on, answers that survive, a report.
import { readFileSync } from "node:fs";
import { examPage } from "../pages/exam.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, ready, seedStorage, test } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

const LINK = "exam/?seed=7&n=4&minutes=10&topics=cap,quorums";
const KEY = "faultline.exam";

const question = (page) => page.getByRole("article", { name: /^Question/ });
const prompt = (page) => examPage(page).prompt;

async function begin(page, link = LINK) {
  await open(page, link);
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(prompt(page)).toBeFocused();
}

/** Answers the question on screen, whatever kind it is. */
async function answer(page) {
  const choice = examPage(page).choices.first();
  const field = question(page).getByRole("textbox");
  if (await choice.count()) await choice.click();
  else if (await field.count()) await field.fill("1");
  else await question(page).getByRole("button", { name: /^Move down/ }).first().click();
}

const next = (page) => page.getByRole("button", { name: "Next" }).click();

const handIn = (page) => examPage(page).handIn();

/** The questions and their choices, from the first to the last. */
async function paper(page) {
  const questions = [];
  for (let at = 0; at < 4; at += 1) {
    await expect(question(page)).toHaveAccessibleName(new RegExp(`^Question ${at + 1} of `));
    questions.push(await question(page).locator(".card-front").innerText());
    if (at < 3) await next(page);
  }
  return questions;
}

test("a link asks the same of everybody, whatever they have studied", async ({ page, browser, baseURL }) => {
  await begin(page);
  const ours = await paper(page);
  const other = await browser.newContext({ baseURL });
  const theirs = await other.newPage();
  await theirs.addInitScript(() => {
    const reviews = "faultline-progress,2\ncard,at,rating,how,misconception,zone\ncap-two-of-three,1764000000000,good,choice,,0\n";
    localStorage.setItem("faultline.progress", reviews);
  });
  await begin(theirs);
  expect(await paper(theirs)).toEqual(ours);
  expect(new Set(ours).size).toBe(4);
  await other.close();
});

test("a visit without a seed has an exam of its own, whose link asks the same of others", async ({ page }) => {
  await open(page, "exam/?n=4");
  await page.locator("summary", { hasText: "For teachers" }).click();
  const link = page.getByRole("link", { name: /exam\/\?seed=\d+&n=4/ });
  await expect(link).not.toHaveText(/seed=1&/);
  const address = await link.textContent();
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(prompt(page)).toBeFocused();
  expect(page.url()).toBe(address);
  await handIn(page);
  await examPage(page).share();
  await expect(link).toHaveText(address);
  await page.getByRole("button", { name: "Delete this result" }).click();
  await page.locator("summary", { hasText: "For teachers" }).click();
  await expect(link).not.toHaveText(address);
});

test("the page before an exam describes what its link sets", async ({ page }) => {
  await open(page, `${LINK}&colour=red`);
  await expect(page.getByText("4 questions in 10 minutes")).toBeVisible();
  await expect(page.getByText(/^Topics: .+; .+\.$/)).toBeVisible();
  await expect(page.getByText("colour: this page has no such setting")).toBeVisible();
  await page.locator("summary", { hasText: "For teachers" }).click();
  await expect(page.getByText("not to grade work done at home.")).toBeVisible();
});

test("the keys choose and lead on, and a step can be dragged", async ({ page }) => {
  await begin(page, "exam/?seed=7&n=100&minutes=60&topics=cap,quorums");
  const { choices } = examPage(page);
  const steps = question(page).locator(".to-order > li");
  for (let seen = { choice: false, order: false }; !(seen.choice && seen.order); ) {
    if (await choices.count()) {
      await page.keyboard.press("b");
      await expect(choices.nth(1)).toHaveAttribute("aria-pressed", "true");
      seen.choice = true;
    } else if (await steps.count()) {
      const before = await steps.locator(".step-text").allTextContents();
      const { x, y } = await steps.first().boundingBox();
      const last = await steps.last().boundingBox();
      await page.mouse.move(x + 8, y + 8);
      await page.mouse.down();
      await page.mouse.move(x + 8, last.y + last.height, { steps: 10 });
      await page.mouse.up();
      await expect(steps.locator(".step-text")).toHaveText([...before.slice(1), before[0]]);
      seen.order = true;
    }
    const asked = await prompt(page).textContent();
    await prompt(page).focus();
    await page.keyboard.press("Enter");
    await expect(prompt(page)).not.toHaveText(asked);
    await expect(prompt(page)).toBeFocused();
  }
});

test("nothing is marked before the end, and neither a reload nor another link loses an answer", async ({ page }) => {
  await begin(page);
  await answer(page);
  await expect(examPage(page).answered).toHaveCount(1);
  await expect(question(page).locator(".right, .wrong, .misconception, .why")).toHaveCount(0);
  await next(page);
  await question(page).getByRole("checkbox", { name: "Flag for later" }).check();
  const asked = await prompt(page).textContent();
  await page.reload();
  await ready(page);
  await expect(prompt(page)).toHaveText(asked);
  await expect(examPage(page).answered).toHaveCount(1);
  await expect(page.getByRole("button", { name: "Question 2, not answered, flagged" })).toHaveAttribute(
    "aria-current",
    "step",
  );

  await test.step("an exam under way is not lost by opening another link", async () => {
    await open(page, "exam/?seed=8&n=4");
    await expect(page.getByRole("link", { name: "Continue that exam" })).toBeVisible();
    await open(page, "quiz/");
    await quizPage(page).onward.click();
    await expect(examPage(page).answered).toHaveCount(1);
  });
});

test("handing in gives a report that can be copied, and the answers become reviews once", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await begin(page);
  await answer(page);
  await next(page);
  await answer(page);
  await handIn(page);
  await expect(examPage(page).score).toBeFocused();
  await expect(examPage(page).unanswered).toHaveCount(2);
  const kept = () => page.evaluate(() => localStorage.getItem("faultline.progress") ?? "");
  await expect.poll(async () => (await kept()).trim().split("\n").length).toBe(4);
  const reviews = await kept();
  await page.reload();
  await ready(page);
  await expect(examPage(page).score).toContainText("of 4");
  expect(await kept()).toBe(reviews);
  await examPage(page).share();
  await page.getByRole("button", { name: "Copy the report" }).click();
  await expect(page.locator("[data-announce]").filter({ hasText: "Copied, but the report has no name." })).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toMatch(/^Faultline: \d of 4 right in .*\nExam [0-9a-z]{7}, seed 7, 4 questions, 10 min\nhttp.*exam\/\?seed=7/);
  expect(text.match(/ {3}answered: /g)).toHaveLength(4);
  await page.getByRole("button", { name: "Delete this result" }).click();
  await expect(page.getByRole("button", { name: "Begin" })).toBeVisible();
});

test("the time ends the exam, also while the page is closed, and a clock set back gives none", async ({ page }) => {
  await page.clock.install({ time: new Date("2026-11-21T10:00:00Z") });
  await begin(page);
  await answer(page);
  await expect(page.getByRole("timer")).toHaveText(/^(10:00|9:5\d) left$/);
  await page.clock.fastForward("05:01");
  await expect(page.getByRole("timer")).toHaveText(/^4:5\d left$/);
  await expect(page.locator("[data-announce]").filter({ hasText: "5 min left" })).toBeAttached();
  await page.clock.setSystemTime(new Date("2026-11-21T09:00:00Z"));
  await page.clock.runFor(2_000);
  await expect(page.getByRole("timer")).toHaveText(/^4:5\d left$/);
  await page.clock.setSystemTime(new Date("2026-11-21T12:00:00Z"));
  await page.reload();
  await ready(page);
  await expect(examPage(page).score).toContainText("of 4");
  await expect(page.getByText("in 10 min. Time ran out.")).toBeVisible();
});

test("what stands in a field when the time is up counts", async ({ page }) => {
  await page.clock.install({ time: new Date("2026-11-21T10:00:00Z") });
  await begin(page, "exam/?seed=7&n=20&minutes=5&topics=reliability");
  const field = question(page).getByRole("textbox");
  for (let at = 1; at < 20 && (await field.count()) === 0; at += 1) await next(page);
  await field.pressSequentially("99 %");
  await expect(field).toHaveValue("99 %");
  await page.clock.fastForward("05:01");
  await expect(examPage(page).score).toContainText("of 20");
  await expect(examPage(page).unanswered).toHaveCount(19);
});

test("handing in points out an answer that cannot be read, and the exam page then offers the result", async ({ page }) => {
  await begin(page, "exam/?seed=7&n=20&minutes=5&topics=reliability");
  const field = question(page).getByRole("textbox");
  let at = 1;
  for (; at < 20 && (await field.count()) === 0; at += 1) await next(page);
  await field.fill("soon");
  await page.getByRole("button", { name: "Hand in" }).first().click();
  await expect(page.getByRole("dialog")).toContainText(`Check the number or its unit in question ${at}.`);
  await page.getByRole("dialog").getByRole("button", { name: "Hand in" }).click();
  await page.getByRole("link", { name: "Back to Quiz" }).click();
  await page.getByRole("link", { name: "Mock exam" }).click();
  await page.getByText("Your exams and homework").click();
  await page.getByRole("link", { name: "Last result" }).click();
  await expect(examPage(page).score).toHaveText("0 of 20 marks");
});

test("a damaged or later text is no exam, and the page says how to begin", async ({ page }) => {
  await open(page, LINK);
  for (const text of ["", "rubbish", "faultline-exam,9\n", "faultline-exam,1\nexam,x\n"]) {
    await page.evaluate(([key, text]) => localStorage.setItem(key, text), [KEY, text]);
    await page.reload();
    await ready(page);
    await expect(page.getByRole("button", { name: "Begin" })).toBeEnabled();
  }
});

test("a mock exam has the student's topics and the length that they choose", async ({ page }) => {
  await open(page, "quiz/");
  await quizPage(page).chooseTopics(["Leaderless replication and quorums", "Availability in series and parallel"]);
  await page.getByRole("link", { name: "Mock exam" }).click();
  await expect(page.getByText("Topics: Leaderless replication and quorums; Availability in series and parallel.")).toBeVisible();
  await page.getByRole("combobox", { name: "Length" }).selectOption("40 minutes");
  await expect(page.getByText("16 questions in 40 minutes")).toBeVisible();
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(page).toHaveURL(/seed=\d+&n=16&minutes=40&topics=reliability,quorums&.*questions=.*&written=/);
  await open(page, "exam/?n=5&minutes=15&kinds=predict");
  await expect(page.getByText("5 predictions in 15 minutes")).toBeVisible();
});

test("written answers survive a reload and a backup, and are marked apart from the others", async ({ page, browser, baseURL }) => {
  const exam = examPage(page);
  const text = "Two lines,\nand 100 % <b>mine</b>";
  await begin(page, "exam/?n=8&topics=quorums");
  await exam.goTo("8");
  await expect(question(page).getByRole("checkbox")).toHaveCount(0);
  await question(page).getByRole("textbox").fill(text);
  await page.reload();
  await expect(question(page).getByRole("textbox")).toHaveValue(text);
  const link = page.url();
  await handIn(page);

  await expect(page.getByRole("heading", { name: "Mark your answers" })).toBeVisible();
  await expectNoViolations(page);
  await page.getByRole("checkbox").first().check();
  await page.getByRole("button", { name: "See the result" }).click();
  await expect(exam.ownScore).toHaveText(/^1 of \d+ marks$/);
  await expect(exam.score).toHaveText(/^0 of \d+ marks$/);

  await open(page, "quiz/?show=settings");
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const other = await (await browser.newContext({ baseURL })).newPage();
  await open(other, "quiz/?show=settings");
  await other.getByLabel("Import").setInputFiles(await (await download).path());
  await expect.poll(() => other.evaluate((key) => localStorage.getItem(key), KEY)).toContain("written,");
  await open(other, link);
  await expect(examPage(other).ownScore).toHaveText(/^1 of/);
  await other.getByRole("button", { name: /^Review question 8/ }).click();
  await expect(other.getByRole("region", { name: "You wrote" })).toHaveText(text);
  await other.context().close();
});

test("an exam from the Quiz page ends with Hand in, and its mistakes are revised one by one @phone-only", async ({ page }) => {
  const { score, numbers } = examPage(page);
  await open(page, "quiz/");
  await page.getByRole("link", { name: "Mock exam" }).click();
  await expect(page.getByText("Topics: Leaderless replication and quorums; CAP theorem; Availability")).toBeVisible();
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(question(page).getByRole("link")).toHaveCount(0);
  await numbers.getByRole("button", { name: /^Question 8/ }).last().click();
  const labels = await numbers.getByRole("button").allTextContents();
  // The seed is random, and a new student gets one or two problems of the first level.
  expect(labels.join(" ")).toMatch(/^1 2 3 (4|4a 4b( 4c)?) 5a 5b( 5c)? 6 7 8$/);
  const marked = labels.slice(0, -3);
  await question(page).getByRole("button", { name: "Hand in" }).click();
  const dialog = page.getByRole("dialog", { name: "Hand in now?" });
  await expect(dialog).toContainText(`You have not answered questions ${labels.join(", ")}.`);
  await dialog.getByRole("button", { name: "Keep working" }).click();
  await expect(dialog).toBeHidden();
  await handIn(page);
  await expect(score).toHaveText(`0 of ${marked.length} marks`);
  await expect(page.getByRole("link", { name: "Retry the missed cards" })).toHaveAttribute("href", /cards\/\?/);
  await page.getByRole("button", { name: "Review my mistakes" }).click();
  for (const label of marked.slice(0, -1)) {
    await expect(question(page)).toHaveAccessibleName(`Question ${label} of 8`);
    await expect(question(page).getByText("You gave no answer")).toBeVisible();
    await page.getByRole("button", { name: "Next mistake" }).click();
  }
  await page.reload();
  await expect(question(page)).toHaveAccessibleName(`Question ${marked.at(-1)} of 8`);
  await page.getByRole("button", { name: "Back to the result" }).click();
  await page.getByRole("button", { name: "Take another exam" }).click();
  await page.getByRole("link", { name: "See that result" }).click();
  await expect(score).toHaveText(`0 of ${marked.length} marks`);
});

test("a problem is marked part by part, shows its working, and returns in the revision plan", async ({ page }) => {
  const exam = examPage(page);
  await open(page, "quiz/");
  await quizPage(page).plan(new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10));
  await expect(page.locator(".week-day.today li")).toHaveText([/^Story/, /^\d+ cards/, /^Problem/]);

  // The plan asks again only for problems at the student's level, so they have solved the story's.
  await page.evaluate(() => {
    const lines = ["a", "b"].map((part) => `right,cap,problem-cut-off-${part},1\n`);
    localStorage.setItem("faultline.activity", `faultline-activity,1\n${lines.join("")}`);
  });
  await begin(page, "exam/?seed=7&n=1&topics=cap&questions=problem-partition");
  const [, n] = /All (\d) servers/.exec(await prompt(page).textContent());
  await question(page).getByRole("textbox").fill(String(Math.floor(n / 2) + 1));
  await next(page);
  await expect(question(page)).toContainText("Your answers so far: (a) ");
  for (let nth = 1; nth <= n; nth += 1) await question(page).getByRole("button", { name: `S${nth}` }).click();
  await page.reload();
  await expect(question(page).getByRole("button", { pressed: true })).toHaveCount(Number(n));
  await expectNoViolations(page);
  await handIn(page);
  await expect(exam.score).toHaveText("1 of 4 marks");
  await page.getByRole("button", { name: "Review my mistakes" }).click();
  await expect(question(page)).toContainText("Only an AP system accepts writes on both sides");
  await expect(question(page)).toContainText(/A write needs \d/);

  await open(page, "quiz/");
  await page.getByRole("link", { name: "Problems" }).click();
  await expect(page.getByRole("region", { name: "The problem" })).toContainText("partitioned as shown");
});

test("a result from an earlier release opens with its answers and marks", async ({ page }) => {
  const saved = readFileSync(new URL("../../saved/exam-1-handed-in.txt", import.meta.url), "utf8");
  await seedStorage(page, KEY, saved);
  await open(page, "exam/?seed=8&n=10&minutes=5&topics=cap,quorums");
  await expect(examPage(page).score).toHaveText("3 of 10 marks");
  await expect(examPage(page).unanswered).toHaveCount(2);
  await page.getByRole("button", { name: /^Review question 1 / }).click();
  await expect(prompt(page)).toContainText("N = 4, W = 2");
  await expect(question(page)).toContainText("✓ Correct");
});

test("on a small laptop, all six steps of a question are in view above the buttons", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await open(page, "exam/?seed=232198&n=20&minutes=30&topics=reliability,quorums,cap,store&edition=2");
  await page.getByRole("button", { name: "Begin" }).click();
  const next = page.getByRole("button", { name: "Next", exact: true });
  for (let question = 1; question < 5; question += 1) await next.click();
  const sixth = page.locator(".to-order li").nth(5);
  for (const part of [sixth, next]) await expect(part).toBeInViewport({ ratio: 1 });
  const { y, height } = await sixth.boundingBox();
  expect(y + height).toBeLessThanOrEqual((await next.boundingBox()).y);
});

test("ticking a server moves none of the buttons", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await begin(page, "exam/?seed=744676&n=6&minutes=10&topics=reliability,quorums,cap,store&edition=4");
  await examPage(page).goTo("6b");
  const selection = page.getByRole("group", { name: "Your selection" });
  const places = () => selection.getByRole("button").evaluateAll((all) => all.map((it) => it.getBoundingClientRect().toJSON()));
  await expect(selection).toBeVisible();

  const before = await places();
  for (const name of ["S3", "S4", "S5", "S6"]) await selection.getByRole("button", { name }).click();
  await expect(selection.getByRole("button", { pressed: true })).toHaveCount(4);
  expect(await places()).toEqual(before);
});

const HOMEWORK = "exam/?seed=7&n=1&minutes=5&topics=reliability&questions=number-parallel&title=Week+3&homework=a";

/** Answers the homework wrongly, and lets its time run out. */
async function runOutOfTime(page, link) {
  await page.clock.install();
  await begin(page, link);
  await question(page).getByRole("textbox").fill("1 %");
  await page.clock.fastForward("05:01");
  await expect(page.getByText("your teacher may give you extra time")).toBeVisible();
}

test("homework that ran out of time keeps its right answers from the Quiz and from a fresh attempt", async ({ page }) => {
  const reviews = () => page.evaluate(() => localStorage.getItem("faultline.progress") ?? "");
  const review = page.getByRole("button", { name: "Review my mistakes" });
  await runOutOfTime(page, HOMEWORK);
  await expect(review).toHaveCount(0);

  await page.getByRole("button", { name: "Start afresh" }).click();
  await page.getByRole("button", { name: "Begin" }).click();
  await question(page).getByRole("textbox").fill("2 %");
  await handIn(page);
  await expect(page.getByText("may give another attempt in this browser extra time")).toBeVisible();
  await expect(review).toHaveCount(0);
  expect(await reviews()).not.toContain("number-parallel");

  await page.getByRole("button", { name: /^Open: No name/ }).click();
  await expect(page.getByText("Time ran out.")).toBeVisible();
  await begin(page, HOMEWORK.replace("minutes=5", "minutes=10"));
  await handIn(page);
  await expect(review).toBeVisible();
  await expect.poll(reviews).toMatch(/\nnumber-parallel,\d+,again,/);
});

test("embedded homework that ran out of time tells its host the answers, but not the right ones", async ({ page }) => {
  await page.addInitScript(() => {
    window.answers = [];
    document.addEventListener("faultline", ({ detail }) => detail.type === "answer" && window.answers.push(detail));
  });
  await runOutOfTime(page, `${HOMEWORK}&embed=1`);
  await expect
    .poll(() => page.evaluate(() => window.answers))
    .toEqual([expect.objectContaining({ card: "number-parallel", correct: false, expected: null })]);
});
