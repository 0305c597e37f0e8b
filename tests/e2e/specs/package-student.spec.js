// A lecturer's LMS package as a student meets it: what is needed to pass, skipping, hidden keys and returning to a story.
import { readFileSync } from "node:fs";
import { labPage } from "../pages/lab.js";
import { downloadPackage, openCourseFile } from "../pages/teach.js";
import { courseOf, interactions, kept, openInSystem, unpack, VERSIONS, value } from "../support/course.js";
import { expect, STILL, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

const standard = "scorm12";
const STARTS = { timeout: 30_000 };
const GOAL = 'say = "Let reads survive two crashes."';
const HELP = 'hint = "Look at R."\nthen = "Set R to 1."\nsolution = "live=107.505ms&r=1&lat=6ms..7ms&timeout=24ms&do=35.4 crash r1"';
const STORY = readFileSync(new URL("../../saved/story-1.toml", import.meta.url), "utf8").replace(GOAL, `${GOAL}\n${HELP}`);
const DECK = ["Two", "Three"].map((answer) => `[[cards]]\nprompt = "Which is ${answer}?"\nanswer = "${answer}"\ndistractors = [{ text = "One" }]\n`);
const COURSE = `format = 1
title = "Term"
[[items]]
story = { id = "week6", file = ${JSON.stringify(STORY)} }
[[items]]
deck = ${JSON.stringify(`title = "Numbers"\n${DECK.join("")}`)}
`;

/** The course's package, which the first test that needs it makes. */
let unpacked;
test.afterAll(() => {
  unpacked?.remove();
  unpacked = undefined;
});

/** Opens the package in an LMS with a pass mark of 80 %, and returns the parts of its page. */
async function launch(page, cmi = null) {
  test.slow();
  if (!unpacked) {
    await openCourseFile(page, COURSE);
    unpacked = await downloadPackage(page, standard, "one");
  }
  const [, item] = /identifier="item-([\w-]+)"/.exec(unpacked.read("imsmanifest.xml"));
  const shell = await openInSystem(page, `${unpacked.url}${item}.html`, { standard, cmi });
  const frame = shell.frameLocator("main iframe");
  const lab = labPage(frame, "quorum");
  const missing = shell.getByRole("dialog", { name: "What is missing" });
  const showMissing = () => shell.getByRole("button", { name: "What is missing?" }).click();

  return {
    item,
    shell,
    frame,
    lab,
    story: lab.story,
    missing,
    showMissing,
    score: shell.locator("#score"),
    topics: shell.getByRole("combobox", { name: "Topic" }),
    async goToMissing(name) {
      await showMissing();
      await missing.getByRole("button", { name }).click();
    },
  };
}

test("a skipped goal counts as wrong, and the student passes by the stated rule", async ({ page }) => {
  const { shell, frame, story, score, goToMissing } = await launch(page);
  await expect(shell.getByText("To pass: answer all 5 questions, and get 4 right (80 %).")).toBeVisible();

  await story.follow("Crash B", "The latest value", "Set R to 2");
  await frame.getByLabel("Your answer").fill("3");
  await frame.getByRole("button", { name: "Check" }).click();
  await story.follow("Continue", "Skip this goal");
  await expect(score).toHaveText("2 of 5 known · 3 of 5 answered");
  await expect(shell.getByText("Step 4 counts as wrong until you solve it.")).toBeVisible();
  expect((await interactions(page, standard)).at(-1)).toMatchObject({ student_response: "skipped", result: "wrong" });

  for (const [card, answer] of [["Card 2", "Three"], ["Card 1", "Two"]]) {
    await goToMissing(card);
    await expect(frame.locator("html")).toHaveAttribute("data-app", "ready", STARTS);
    await frame.getByRole("button", { name: answer }).click();
    await expect(shell.getByText(`${card} of 2 · known`)).toBeVisible();
  }
  await expect(score).toHaveText("4 of 5 known · 5 of 5 answered · passed");
  await expect(shell.getByText("To pass:")).toBeHidden();
  await shell.getByRole("button", { name: "What is missing?" }).click();
  await expect(shell.getByRole("dialog").getByRole("button", { name: "Step 4" })).toBeVisible();
  expect(await value(page, standard, VERSIONS[standard].status)).toBe("passed");
});

test("the list of what is missing leads to a skipped goal, which stays solved if it is skipped again", async ({ page }) => {
  const { frame, lab, story, score, missing, showMissing, goToMissing } = await launch(page);
  await goToMissing("Step 4");
  await expect(story.currentStep).toHaveAccessibleName("Step 4", STARTS);
  await story.goToSummary();
  await expect(score).toHaveText("0 of 5 known · 1 of 5 answered");

  await showMissing();
  await expect(missing).toContainText("Answer 4 more questions. You need 4 more right answers.");
  const listed = (name) => missing.getByRole("list", { name }).getByRole("button");
  await expect(listed("Not answered: Week 6: quorums")).toHaveText(["Step 2", "Step 3"]);
  await expect(listed("Not answered: Numbers")).toHaveText(["Card 1", "Card 2"]);
  await listed("Wrong or skipped: Week 6: quorums").click();

  await expect(frame.locator(".story .checks")).toContainText("To do", STARTS);
  await lab.sliderOf("r").press("ArrowLeft");
  await expect(score).toHaveText("1 of 5 known · 1 of 5 answered");

  await story.follow("Finish");
  await story.goTo(4);
  await story.follow("Skip this goal");
  await expect.poll(() => value(page, standard, VERSIONS[standard].location)).toContain("step=summary");
  await expect(score).toHaveText("1 of 5 known · 1 of 5 answered");
});

test("a revealed number counts as wrong, and no other control shows the key", async ({ page }) => {
  const { frame, story, score, goToMissing } = await launch(page);
  await goToMissing("Step 3");
  await expect(frame.getByLabel("Your answer")).toBeVisible(STARTS);
  await story.showMe.click();
  await expect(score).toHaveText("0 of 5 known · 1 of 5 answered");

  await story.follow("Continue");
  await expect(story.region.getByText("Hint", { exact: true })).toBeVisible();
  await expect(story.region.getByText("Solution", { exact: true })).toBeHidden();
  await expect(story.moves).toHaveText(["Skip this goal"]);
  await expect(frame.getByRole("button", { name: "Share", includeHidden: true })).toHaveCount(0);
  await expect(frame.getByRole("button", { name: "Edit a copy" })).toHaveCount(0);
  await expect(frame.locator(".lab-menu")).toBeHidden();
});

test("a story reopens at its step after another topic, and after another visit", async ({ page }) => {
  const { shell, story, topics } = await launch(page);
  await story.follow("Crash B", "The latest value", "Set R to 2");
  await expect(story.currentStep).toHaveAccessibleName("Step 3");

  await topics.selectOption({ index: 1 });
  await topics.selectOption({ index: 0 });
  await expect(story.caption).toHaveText("Which value does Ben get?", STARTS);

  await topics.selectOption({ index: 1 });
  await launch(page, await kept(page, standard));
  await expect(shell.getByText("Card 1 of 2")).toBeVisible();
  await topics.selectOption({ index: 0 });
  await expect(story.caption).toHaveText("Which value does Ben get?", STARTS);
});

test("a problem is listed by its parts, and leads neither to the lab's working nor to other numbers", async ({ page, browser }) => {
  const topic = await unpack(browser, "faultline-scorm12-quorums");
  const step = { kind: "lab", title: "N, R and W", page: "labs/quorum/", path: "own/problem-n-r-w/", query: "exam=2" };
  const cards = [["problem-n-r-w-a", true], ["problem-n-r-w-b", true]];
  const problems = { id: "problems", title: "Problems", isOwn: true, steps: [step], also: [step.page], cards };
  const data = JSON.stringify({ id: "course", standard, units: [courseOf(topic, "quorums"), problems] });
  const body = topic.read("quorums.html").replace(/(id="course">).*?(<\/script>)/s, (_, start, end) => start + data + end);
  await page.route("**/quorums.html", (route) => route.fulfill({ body, contentType: "text/html" }));

  const shell = await openInSystem(page, `${topic.url}quorums.html`, { standard });
  await shell.getByRole("button", { name: "What is missing?" }).click();
  await shell.getByRole("button", { name: "N, R and W, part (a)" }).click();
  const frame = shell.frameLocator("main iframe");
  await expect(frame.getByRole("button", { name: "Show the working" })).toBeVisible(STARTS);
  await expect(frame.getByRole("link")).toHaveCount(0);
  topic.remove();
});

test("the list of what is missing works by keyboard, is accessible and fits a phone", async ({ page }) => {
  const { item } = await launch(page);
  await page.goto(`${unpacked.url}${item}.html`);
  await expect(page.getByText("To complete: answer all 5 questions.")).toBeVisible();
  const opener = page.getByRole("button", { name: "What is missing?" });
  await opener.press("Enter");
  await expect(page.getByRole("button", { name: "Close" })).toBeFocused();

  const check = async () => {
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      expect(await violations(page), colorScheme).toEqual([]);
      await expectToFit(page);
    }
  };
  await check();
  await asPhone(page, check);

  await page.keyboard.press("Escape");
  await expect(opener).toBeFocused();
});
