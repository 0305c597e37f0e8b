// A lecturer corrects a course that students have begun, and hands out courses that strain a format.
import { readFileSync } from "node:fs";
import { cardPage } from "../pages/cards.js";
import { examPage } from "../pages/exam.js";
import { labPage } from "../pages/lab.js";
import { quizPage } from "../pages/quiz.js";
import { storyEditor } from "../pages/story-editor.js";
import { downloadPackage, linkOf, openCourseFile, openHandout, saveCards, saveCourseFile } from "../pages/teach.js";
import { interactions, kept, openInSystem, VERSIONS, value } from "../support/course.js";
import { expect, open, openOrigin, STILL, test } from "../support/faultline.js";
import { sample } from "../support/samples.js";

test.use(STILL);

/** @param {string} name */
const sampleText = (name) => readFileSync(sample(name), "utf8");
const WEEK_1 = sampleText("course-week-1.toml");
const STORY = readFileSync(new URL("../../saved/story-1.toml", import.meta.url), "utf8");

/** @param {import("@playwright/test").Page} page */
async function switchBrowser(page) {
  await openOrigin(page);
  await page.evaluate(() => localStorage.clear());
}

/** @param {{ read: (path: string) => string }} unpacked */
const identifiers = (unpacked) => unpacked.read("imsmanifest.xml").match(/identifier="[^"]+"/g);

/** @param {{ url: string, read: (path: string) => string }} unpacked */
const launchUrl = (unpacked) => `${unpacked.url}${/identifier="item-([\w-]+)"/.exec(unpacked.read("imsmanifest.xml"))[1]}.html`;

test("a course link resumes a half-played story at its step", async ({ page }) => {
  await open(page, "teachers/course/");
  await page.getByLabel("Open a file").setInputFiles({ name: "story.toml", mimeType: "text/plain", buffer: Buffer.from(STORY) });
  const link = await linkOf(page, "Course link", "Course link");
  await page.getByRole("link", { name: /^Edit ?: Week 6/ }).click();
  await storyEditor(page).steps.first().click();
  await storyEditor(page).press("Delete this step");
  await open(page, "teachers/course/");
  const shortened = await linkOf(page, "Course link", "Course link");
  await switchBrowser(page);
  await open(page, link);
  await page.getByRole("link", { name: /^Start ?: Week 6/ }).click();
  await labPage(page, "quorum").story.follow("Crash B");
  await expect(page).toHaveURL(/step=2/);
  await open(page, link);
  await page.getByRole("link", { name: /^Continue ?: Week 6/ }).click();
  await expect(page.locator(".story-steps [aria-current=step]")).toHaveAccessibleName("Step 2");
  for (const name of ["The latest value", "Set R to 2"]) await labPage(page, "quorum").story.follow(name);
  await expect(page).toHaveURL(/step=3/);
  await page.getByRole("button", { name: "Step 1", exact: true }).click();
  await open(page, shortened);
  await expect(page.getByRole("link", { name: /^Continue ?: Week 6/ })).toHaveAttribute("href", /step=2/);
});

test("older links keep a correction, and an older exam keeps its questions", async ({ page }) => {
  await openCourseFile(page, WEEK_1);
  const oldCourse = await linkOf(page, "Course link", "Course link");
  const oldExam = await linkOf(page, "Homework", "Homework link");
  await openCourseFile(page, (await saveCourseFile(page)).replaceAll('?"', ' (corrected)?"'));
  const newExam = await linkOf(page, "Homework", "Homework link");
  const newCourse = await linkOf(page, "Course link", "Course link");
  await switchBrowser(page);
  await open(page, newCourse);
  await expect(page.getByRole("link", { name: /: Week 1$/ })).toBeVisible();
  await open(page, oldExam);
  await page.getByRole("button", { name: /^Begin/ }).click();
  await expect(examPage(page).prompt).toHaveText(/(writs|majority)\?$/);
  await page.goto("about:blank");
  await open(page, newExam);
  await expect(examPage(page).prompt).toHaveText(/\(corrected\)\?$/);
  await page.goto("about:blank");
  await open(page, oldExam);
  await page.getByRole("link", { name: "Continue the newer version" }).click();
  await expect(examPage(page).prompt).toHaveText(/\(corrected\)\?$/);
  await open(page, oldCourse);
  await page.getByRole("link", { name: "Open the latest version" }).click();
  await expect(page).toHaveURL(newCourse);
  await page.getByRole("link", { name: /: Week 1$/ }).click();
  await expect(cardPage(page).question).toContainText("(corrected)");
});

for (const standard of ["scorm12", "scorm2004"]) {
  test(`${standard}: a student resumes with every answer after the course is edited in another browser`, async ({ page }) => {
    test.slow();
    await openCourseFile(page, WEEK_1);
    await page.getByLabel("Open a file").setInputFiles({ name: "story.toml", mimeType: "text/plain", buffer: Buffer.from(STORY) });
    await expect(page.getByText("is now in this course")).toBeVisible();
    const first = await downloadPackage(page, standard, "one");
    const examLink = await linkOf(page, "Homework", "Homework link");
    const file = await saveCourseFile(page);

    await switchBrowser(page);
    const shell = await openInSystem(page, launchUrl(first), { standard });
    const frame = shell.frameLocator("main iframe");
    const units = shell.getByRole("combobox", { name: "Topic" });
    const { story } = labPage(frame, "quorum");
    await cardPage(frame).button("Two").click();
    await expect(shell.getByText("1 of 6 answered")).toBeAttached();
    await shell.getByRole("button", { name: "Next", exact: true }).click();
    await cardPage(frame).button("The leader").click();
    await expect(shell.getByText("2 of 6 answered")).toBeAttached();
    await units.selectOption({ index: 2 });
    await story.follow("Crash B");
    await story.follow("The latest value");
    await expect(shell.getByText("2 of 6 known · 3 of 6 answered")).toBeAttached();
    await story.follow("Set R to 2");
    const [, stepId] = /id = "(\w+)"\nformer_number = 3/.exec(file);
    await expect.poll(() => value(page, standard, VERSIONS[standard].location)).toContain(stepId);
    const cmi = await kept(page, standard);

    await switchBrowser(page);
    await openCourseFile(page, file.replace("writs", "writes"));
    expect(new URL(await linkOf(page, "Homework", "Homework link")).search).toBe(new URL(examLink).search);
    await page.getByLabel("Name of your course").fill("Distributed systems");
    await page.getByRole("button", { name: "Move down: Week 1" }).click();
    await page.getByRole("link", { name: /^Edit ?: Week 6/ }).click();
    const editor = storyEditor(page);
    await editor.title.fill("Quorums");
    await editor.steps.first().click();
    await editor.press("Delete this step");
    await editor.steps.first().click();
    await editor.field("Question").fill("What does Ben read?");
    await open(page, "teachers/course/");
    const second = await downloadPackage(page);
    expect(identifiers(second)).toEqual(identifiers(first));

    await switchBrowser(page);
    await openInSystem(page, launchUrl(second), { standard, cmi });
    await expect(shell.getByText("2 of 6 known · 3 of 6 answered")).toBeAttached();
    await expect(story.caption).toHaveText("Which value does Ben get?", { timeout: 30_000 });
    await frame.getByLabel("Your answer").fill("3");
    await frame.getByRole("button", { name: "Check" }).click();
    await expect(units.getByRole("option")).toHaveText(["Two in series (0 of 1 known)", "Week 1 (1 of 2 known)", "Quorums (2 of 3 known)"]);
    await units.selectOption({ index: 1 });
    await expect(shell.getByText("Card 1 of 2 · not yet known")).toBeVisible();
    await shell.getByRole("button", { name: "Next", exact: true }).click();
    await expect(shell.getByText("Card 2 of 2 · known")).toBeVisible();
    await expect(cardPage(frame).question).toHaveText("Which replica takes writes?", { timeout: 30_000 });
    first.remove();
    second.remove();
  });
}

test("a hosted course is corrected in place, its quiz follows it, and a built-in story leads back to it", async ({ page }) => {
  let body = WEEK_1;
  await page.route("**/own/c.toml", (route) => route.fulfill({ body }));
  await open(page, "course/#course=own/c.toml");
  await page.getByRole("link", { name: /: Two in series$/ }).click();
  for (const name of ["No", "Finish"]) await labPage(page, "availability").story.follow(name);
  await page.getByRole("link", { name: "Go on with your course" }).click();
  await page.getByRole("link", { name: /: Week 1$/ }).click();
  await cardPage(page).choices.first().click();
  await cardPage(page).next.click();
  await cardPage(page).choices.first().click();

  body = `${WEEK_1.replace("writs", "writes").replace("Two in series", "Series")}\n[[items]]\ntopic = "quorums"\n`;
  await open(page, "labs/cap/?step=summary");
  await page.getByRole("link", { name: "Go on with your course" }).click();
  const done = page.locator(".course-list > li").filter({ has: page.getByRole("img", { name: "Done" }) });
  await expect(done.getByRole("heading")).toHaveText(["Week 1", "Series"]);
  await page.getByRole("link", { name: "Quiz", exact: true }).click();
  await expect(quizPage(page).topics).toHaveText([/quorums/, /^Week 1 \(from the sender\)/]);
});

test("a course that was just opened exports its own cards, as well-formed XML", async ({ page }) => {
  await openCourseFile(page, sampleText("course-vertical-tab.toml"));
  await expect(await openHandout(page, "Export the cards")).toContainText("1 card chosen.");
  const bank = readFileSync(await saveCards(page, "Moodle"), "utf8");
  expect(bank).toContain("Five replicas: how many");
  await page.getByLabel("Name of your course").fill("Pasted\vtitle");
  const unpacked = await downloadPackage(page);
  for (const xml of [bank, unpacked.read("imsmanifest.xml")]) {
    expect(await page.evaluate((xml) => new DOMParser().parseFromString(xml, "text/xml").querySelector("parsererror")?.textContent, xml)).toBeUndefined();
  }
  unpacked.remove();
});

test("a deck that SCORM 1.2 has no room for is refused, and plays in SCORM 2004", async ({ page }) => {
  test.slow();
  const cards = Array.from({ length: 1800 }, (_, n) => `[[cards]]\nprompt = "Why ${n}?"\nanswer = "${"Because. ".repeat(35)}"\n`);
  await openCourseFile(page, `format = 1\ntitle = "Large"\n[[items]]\ndeck = ${JSON.stringify(cards.join(""))}\n`);
  const form = await openHandout(page, "LMS package");
  await form.getByRole("button", { name: "Download package" }).click();
  await expect(form).toContainText("no room for a student’s answers to so many cards. Choose the format SCORM 2004.", { timeout: 30_000 });
  const unpacked = await downloadPackage(page, "scorm2004");
  await switchBrowser(page);
  const shell = await openInSystem(page, launchUrl(unpacked), { standard: "scorm2004" });
  await expect(cardPage(shell.frameLocator("main iframe")).question).toHaveText("Why 0?", { timeout: 60_000 });
  unpacked.remove();
});

test("Teach opens a course file, whose Greek choices reach the LMS as different responses", async ({ page }) => {
  await open(page, "teachers/");
  await page.getByLabel("Open a story or course file").setInputFiles(sample("course-greek.toml"));
  await expect(page.locator(".course-list h3")).toHaveText("Εβδομάδα 1");
  const unpacked = await downloadPackage(page, "scorm2004", "each");
  const shell = await openInSystem(page, launchUrl(unpacked), { standard: "scorm2004" });
  await cardPage(shell.frameLocator("main iframe")).button("Ο ακόλουθος").click();
  await expect(shell.getByText("1 of 1 answered")).toBeAttached();
  const [answer] = await interactions(page, "scorm2004");
  expect(answer.learner_response).toMatch(/^u3bf_u3b1u3ba/);
  expect(JSON.stringify(answer.correct_responses)).toContain("u3bf_u3b1u3c1");
  unpacked.remove();
});
