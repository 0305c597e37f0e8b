// Your course: chosen once, and handed out as a link, a quiz, an exam and an LMS package.
import { readFileSync } from "node:fs";
import { examPage } from "../pages/exam.js";
import { quizPage } from "../pages/quiz.js";
import { playQuorumStory } from "../pages/story-editor.js";
import { addHomework, addTopics, chooseQuestions, downloadPackage, linkOf, openCourseFile, openHandout } from "../pages/teach.js";
import { courseOf, markedOf, openInSystem, VERSIONS, value } from "../support/course.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

const SAMPLE = readFileSync(new URL("../../saved/course-file-1.toml", import.meta.url), "utf8");
const TITLE = "DS <b>1</b> & </script>";
const titles = (page) => page.locator(".course-list h3");

/** Opens the sample course: two topics, a story and a deck. */
async function openSample(page) {
  await openCourseFile(page, SAMPLE);
  await expect(titles(page)).toHaveCount(4);
  await page.getByLabel("Name of your course").fill(TITLE);
}

async function asNewStudent(page, link) {
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await open(page, link);
}

test("a course link sets the student's Course and Quiz until they ask for all topics", async ({ page }) => {
  await openSample(page);
  await addTopics(page, ["Sharding and hot keys", "Raft consensus", "Messaging"]);
  await page.getByRole("button", { name: "Move up: Sharding" }).click();
  const order = await titles(page).allTextContents();
  expect(order.slice(3, 5)).toEqual(["Sharding and hot keys", "Tutorial questions"]);
  expect(await violations(page)).toEqual([]);
  await asPhone(page, () => expectToFit(page));

  await asNewStudent(page, await linkOf(page, "Course link", "Course link"));
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(TITLE);
  await expect(titles(page)).toHaveText(order);
  expect(await violations(page)).toEqual([]);
  await page.getByRole("link", { name: /^Open ?: Tutorial questions$/ }).click();
  await expect(page.getByRole("article")).toContainText("How many replicas make a majority of five?");
  await page.getByRole("link", { name: "Back to Quiz" }).click();
  await expect(quizPage(page).topics).toHaveCount(6);
  await expect(quizPage(page).topics.last()).toContainText("Tutorial questions (from the sender)");
  await page.getByRole("link", { name: "Course", exact: true }).click();
  await page.getByRole("link", { name: /^Open ?: Week 6: quorums$/ }).click();
  await playQuorumStory(page);

  await page.getByRole("link", { name: "Go on with your course" }).click();
  const done = page.locator(".course-list > li").filter({ has: page.getByRole("img", { name: "Done" }) });
  await expect(done.getByRole("heading")).toHaveText("Week 6: quorums");
  await expect(page.locator(".course-list > li").first().getByRole("link", { name: /^Start/ })).toBeVisible();
  await page.getByRole("button", { name: /^See all \d+ topics/ }).click();
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Course");
});

test("a quiz link covers the course so far, and leaves a lecturer's own course alone", async ({ page }) => {
  await openSample(page);
  const quiz = await openHandout(page, "Quiz");
  await quiz.getByRole("combobox", { name: "Up to and including" }).selectOption("reliability");
  const link = await linkOf(page, "Quiz", "Quiz link");
  await page.getByRole("button", { name: "Remove: Availability in series and parallel" }).dblclick({ delay: 100 });
  await expect(titles(page), "a double click removes one item").toHaveCount(3);
  await open(page, link);
  await expect(quizPage(page).topics).toHaveText([/^Availability in series and parallel/]);
  await open(page, "teachers/course/");
  await expect(titles(page)).toHaveCount(3);
});

test("a quiz link holds no later item, and takes none from a student who has the course link", async ({ page }) => {
  await openSample(page);
  const course = await linkOf(page, "Course link", "Course link");
  await (await openHandout(page, "Quiz")).getByRole("combobox", { name: "Up to and including" }).selectOption("reliability");
  const quiz = await linkOf(page, "Quiz", "Quiz link");
  const expectItemsAfterQuiz = async (/** @type {number} */ n) => {
    await open(page, quiz);
    await expect(quizPage(page).topics).toHaveText([/^Availability in series and parallel/]);
    await page.getByRole("link", { name: "Course", exact: true }).click();
    await expect(titles(page)).toHaveCount(n);
  };

  await asNewStudent(page, "deck/");
  await expectItemsAfterQuiz(1);
  expect(await page.evaluate(() => JSON.stringify(localStorage))).not.toContain("majority of five");

  await page.goto("about:blank");
  await open(page, course);
  await expect(titles(page)).toHaveCount(4);
  await expectItemsAfterQuiz(4);
});

test("an exam counts the course's questions, and has no link if there are none", async ({ page }) => {
  await open(page, "teachers/course/");
  await addTopics(page, ["Raft consensus"]);
  const form = await addHomework(page);
  await expect(form).toContainText(/The homework has only \d+ questions/);
  await expect(form.getByRole("textbox", { name: "Homework link" })).toBeVisible();
  await form.getByRole("combobox", { name: "Kind" }).selectOption("Only calculations");
  await expect(form).toContainText("The course had no questions of this kind");
  await expect(form.getByRole("textbox", { name: "Homework link" })).toBeHidden();
});

test("the exam and quiz links are the same after a reload", async ({ page }) => {
  await open(page, "teachers/course/");
  await addTopics(page, ["Raft consensus"]);
  await (await addHomework(page)).getByRole("combobox", { name: "Time" }).selectOption("15 min");
  await (await openHandout(page, "Quiz")).getByLabel("Exam date").fill("2099-01-10");
  const links = async () => [await linkOf(page, "Homework", "Homework link"), await linkOf(page, "Quiz", "Quiz link")];
  const before = await links();
  expect(before).toEqual([expect.stringContaining("minutes=15"), expect.stringContaining("date=2099-01-10")]);
  await open(page, "teachers/course/");
  expect(await links()).toEqual(before);
});

test("homework has the own deck and other numbers for each student, and their reports form one table", async ({ page }) => {
  await openSample(page);
  const form = await openHandout(page, "Homework");
  await form.getByRole("combobox", { name: "Kind" }).selectOption("Only calculations");
  const link = await linkOf(page, "Homework", "Homework link");
  const [exam, reports] = [examPage(page), []];
  for (const name of ["Ana", "Ben"]) {
    await asNewStudent(page, link);
    await page.getByRole("button", { name: "Begin" }).click();
    const first = await exam.prompt.textContent();
    await page.reload();
    await expect(exam.prompt, "the numbers stay").toHaveText(first);
    await exam.handIn();
    await exam.share();
    await page.getByLabel("Your name").fill(name);
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.getByRole("button", { name: "Copy the report" }).click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(name);
    reports.push(await page.evaluate(() => navigator.clipboard.readText()));
  }
  expect(reports[0]).toContain("How many replicas make a majority of five?");
  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(reports.join("\n\n"));
  await expect(page.getByRole("table").filter({ hasText: "Ana" }).filter({ hasText: "Ben" }).last()).toBeVisible();
  await expect(page.getByRole("row", { name: /The numbers differ between students.*0 of 2/ }).first()).toBeVisible();
});

test("eight chosen questions go to three students, and their files form one table", async ({ page }) => {
  test.slow();
  await openSample(page);
  const form = await openHandout(page, "Homework");
  await form.getByLabel("Title").fill("Week 6 <quorums>");
  const choices = Array(5).fill("multiple choice leaderless");
  await chooseQuestions(page, form, ["make a majority of five", "problem N, R and W", "calculation MTTR", ...choices]);
  await expect(form).toContainText("8 questions, 11 marks");
  await expect(form).toContainText("The numbers differ in 2 of the 8 questions.");
  const link = await linkOf(page, "Homework", "Homework link");

  const [exam, files] = [examPage(page), []];
  for (const [name, majority, knowsRule] of [
    ["Ana", "3", true],
    ["Ben", "2", true],
    ["Cleo", "3", false],
  ]) {
    await asNewStudent(page, link);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("Week 6 <quorums>");
    await expect(page.getByText("8 questions, 11 marks, no time limit")).toBeVisible();
    await page.getByRole("button", { name: "Begin" }).click();
    await exam.question.getByRole("textbox").fill(majority);
    await exam.goTo("2a");
    await expect(exam.prompt).toContainText("smallest R");
    const [, n, w] = /has (\d) replicas.*W.=.(\d)/.exec(await exam.prompt.textContent());
    await exam.question.getByRole("textbox").fill(String(n - w + Number(knowsRule)));
    await expect(page.getByRole("timer")).toHaveCount(0);
    await exam.handIn();
    await expect(page.getByText("This page sends nothing by itself.")).toBeVisible();
    await page.getByLabel("Your name").fill(name);
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save as a file" }).click();
    const file = await download;
    files.push({ name: file.suggestedFilename(), mimeType: "text/plain", buffer: readFileSync(await file.path()) });
  }
  expect(await violations(page)).toEqual([]);

  await open(page, "class/");
  await page.getByLabel("Or open text files").setInputFiles(files);
  await expect(page.getByRole("heading", { name: "Week 6 <quorums>" })).toBeVisible();
  const table = page.getByRole("table").filter({ has: page.getByRole("columnheader", { name: "Time" }) });
  await expect(table.getByRole("columnheader")).toContainText(["1", "2a", "2d", "3", "8"]);
  await expect(table.getByRole("row")).toHaveText([
    /^Name/,
    /^Ana2 of 11.*?✓ right✓ right– none/,
    /^Ben1 of 11.*?✗ wrong✓ right– none/,
    /^Cleo1 of 11.*?✓ right✗ wrong– none/,
  ]);
});

test("the package scores only the chosen questions, and passes at its pass mark", async ({ page }) => {
  test.slow();
  await openSample(page);
  await page.getByRole("button", { name: "Remove: Week 6: quorums" }).click();
  const form = await openHandout(page, "LMS package");
  await chooseQuestions(page, form, ["make a majority of five", "problem quorums as sets"]);
  // Scoring all cards leaves the choice of questions alone.
  await form.getByRole("button", { name: "Use all cards" }).click();
  await expect(form).toContainText(/All \d+ cards are asked/);
  await form.getByRole("button", { name: "Use the chosen questions" }).click();
  await expect(form).toContainText("2 questions, 4 marks");
  await form.getByRole("combobox", { name: "Pass mark" }).selectOption("40 %");
  const unpacked = await downloadPackage(page, "scorm12", "one");
  const manifest = unpacked.read("imsmanifest.xml");
  expect(manifest).toContain(">pass=40<");
  const [, item] = /identifier="item-([\w-]+)"/.exec(manifest);
  const { units } = courseOf(unpacked, item);
  expect(units.map(({ cards }) => cards.length)).toEqual([0, 0, 1, 3]);

  const shell = await openInSystem(page, `${unpacked.url}${item}.html`, { standard: "scorm12" });
  const frame = shell.frameLocator("main iframe");
  await shell.getByRole("combobox", { name: "Topic" }).selectOption("problems");
  await frame.getByRole("button", { name: "Show the working" }).click();
  await expect(shell.getByText("0 of 4 known · 1 of 4 answered")).toBeAttached();
  unpacked.remove();
});

test("the package plays the own story and deck in an LMS, and scores them", async ({ page }) => {
  test.slow();
  await openSample(page);
  const unpacked = await downloadPackage(page, "scorm12", "one");
  const [, item] = /identifier="item-([\w-]+)"/.exec(unpacked.read("imsmanifest.xml"));
  const { units } = courseOf(unpacked, item);
  expect(units.map(({ id }) => id)).toEqual(["reliability", "quorums", "story-week6", expect.stringMatching(/^sent-/)]);

  const shell = await openInSystem(page, `${unpacked.url}${item}.html`, { standard: "scorm12" });
  await expect(shell.getByRole("heading", { level: 1, includeHidden: true })).toHaveText(TITLE);
  const [frame, nCards] = [shell.frameLocator("main iframe"), units.flatMap(({ cards }) => cards).length];
  const nMarked = units.flatMap(markedOf).length;
  await shell.getByRole("combobox", { name: "Topic" }).selectOption("story-week6");
  await playQuorumStory(frame, "Made with Faultline’s story editor");
  await expect(shell.getByText(`2 of ${nMarked} known · 3 of ${nCards} answered`)).toBeAttached();
  await shell.getByRole("button", { name: "Next", exact: true }).click();
  await frame.getByRole("textbox").fill("3");
  await frame.getByRole("textbox").press("Enter");
  await expect(shell.getByText(`3 of ${nMarked} known`)).toBeAttached();
  expect(Number(await value(page, "scorm12", VERSIONS.scorm12.score))).toBeCloseTo(300 / nMarked, 1);
  unpacked.remove();
});

test("a package's manifest is well-formed in every standard, and its ids survive reordering", async ({ page }) => {
  await openSample(page);
  const idsIn = async (format) => {
    const unpacked = await downloadPackage(page, format, "each");
    const manifest = await page.evaluate((xml) => {
      const root = new DOMParser().parseFromString(xml, "application/xml");
      const values = (selector, read) => [...root.querySelectorAll(selector)].map(read);
      return {
        title: root.querySelector("title").textContent,
        ids: values("item, au", (item) => item.getAttribute("identifier") ?? item.id),
        files: values("file, url", (file) => file.getAttribute("href") ?? file.textContent),
      };
    }, unpacked.read(format === "cmi5" ? "cmi5.xml" : "imsmanifest.xml"));
    expect(manifest.title).toBe(TITLE);
    for (const file of manifest.files) expect(() => unpacked.read(file), file).not.toThrow();
    unpacked.remove();
    return manifest.ids;
  };
  expect(await idsIn("cmi5")).toHaveLength(4);
  const before = await idsIn("scorm2004");
  await page.getByRole("button", { name: "Move up: Week 6: quorums" }).click();
  expect(await idsIn("scorm2004")).toEqual([before[0], before[2], before[1], before[3]]);
});

test("a backup brings the course and its story to an empty browser", async ({ page }) => {
  await openSample(page);
  await open(page, "quiz/?show=settings");
  const file = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const path = await (await file).path();
  await asNewStudent(page, page.url());
  await page.getByLabel("Import").setInputFiles(path);
  await expect(page.getByText("1 deck, 1 course and 1 story added.")).toBeVisible();
  await open(page, "teachers/course/");
  await expect(titles(page)).toHaveText(["Availability in series and parallel", /quorums$/, "Week 6: quorums", "Tutorial questions"]);
});

test("a few cards of the course go to Share as an embed", async ({ page }) => {
  await openSample(page);
  await (await openHandout(page, "Quiz")).getByRole("button", { name: "Embed a few cards" }).click();
  const dialog = page.getByRole("dialog");
  for (const nth of [0, 1]) await dialog.getByRole("checkbox").nth(nth).check();
  await dialog.getByRole("button", { name: "Continue to Share" }).click();
  await expect(dialog.getByLabel("element", { exact: true })).toContainText(/<faultline-lab cards="[\w-]+,[\w-]+"/);
  await expect(page.frameLocator("dialog iframe").getByRole("article")).toBeVisible();
});
