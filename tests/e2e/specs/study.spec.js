// Studying day by day: what is due comes, what is done rests until its day, and the next visit knows.
import { cardPage } from "../pages/cards.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, seedStorage, test } from "../support/faultline.js";

const KEY = "faultline.progress";
const HEAD = "faultline-progress,2\n";
const COLUMNS = "card,at,rating,how,misconception,zone\n";
const RECALL = "reliability-planned-maintenance";
const CHOICE = "reliability-always-503";
const RIGHT = /only useful responses count/;
const WRONG = /every single request gets an answer/;
/** A Saturday, 10:00 UTC; the tests' browser is in UTC. */
const NOW = new Date("2026-11-21T10:00:00Z");
const DAY = 24 * 3600 * 1000;

test.use({ timezoneId: "UTC" });
// The fake clock's animation frame ids do not fit the 32 bits that the app keeps, so a playing run could not be stopped.
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: "reduce" }));

const card = (page) => page.getByRole("article", { name: /^Card/ });
const question = (page) => cardPage(page).question;
const done = (page) => page.getByRole("article", { name: "Summary" }).getByRole("heading", { level: 2 });
const length = (page, n) => expect(card(page)).toHaveAccessibleName(`Card 1 of ${n}`);
const start = (page) => page.getByRole("link", { name: /^(Start|Continue) with \w+ cards?$/ });
const backToQuiz = (page) => page.getByRole("link", { name: "Back to Quiz" }).click();
const kept = (page) => page.evaluate((key) => localStorage.getItem(key), KEY);

/** Finishes the stories of the core topics, so that cards come next. */
function finishStories(page) {
  const lines = ["quorum", "cap", "availability"].map((lab) => `story,${lab},,${NOW.getTime()}\n`);
  return seedStorage(page, "faultline.activity", `faultline-activity,1\n${lines.join("")}`);
}

/** Opens the page at a moment, with the settings and reviews that are kept; without reviews, with new cards. */
async function study(page, { at = NOW, newADay = 0, reviews = [] } = {}) {
  await page.clock.setFixedTime(at);
  const lines = reviews.map(([card, days, rating]) => `${card},${NOW.getTime() - days * DAY},${rating},recall,,0\n`);
  const text = `${HEAD}settings,1,retention=90,new=${newADay}\n${COLUMNS}${lines.join("")}`;
  await finishStories(page);
  await seedStorage(page, KEY, text);
  await open(page, "study/");
}

test("a day's cards are studied by keyboard alone, until it is done", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"]] });
  await length(page, 2);
  // The one that has waited longest.
  await expect(question(page)).toContainText("A database never fails");
  await page.keyboard.press("Space");
  await expect(card(page)).toContainText("Maintainability is a factor");
  await page.keyboard.press("a");
  await page.keyboard.press("b");
  await expect(card(page)).toContainText(/2 of \d points Next review: in \d+ days/);
  await page.keyboard.press("Enter");

  await expect(question(page)).toBeFocused();
  await expect(question(page)).toContainText("All application servers are down");
  // What was not known comes again, once all others are done.
  await page.keyboard.press(await cardPage(page).keyOf(WRONG));
  await expect(card(page).getByRole("button", { name: WRONG })).toContainText("You said");
  await page.keyboard.press("Enter");
  await expect(page.getByText("1 of 2 right")).toBeVisible();
  await expect(start(page)).toHaveText("Continue with 1 card");
  await page.keyboard.press("Enter");
  await length(page, 1);
  await page.keyboard.press(await cardPage(page).keyOf(RIGHT));
  await expect(card(page).getByRole("button", { name: RIGHT })).toContainText("✓ Correct");
  await page.keyboard.press("Enter");
  await expect(done(page)).toBeFocused();
});

test("a click on the empty space beside a card leaves its keys at work", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"]] });
  await expect(question(page)).toBeVisible();
  await page.locator("#main").click({ position: { x: 3, y: 200 } });
  await page.keyboard.press("Space");
  await expect(card(page)).toContainText("Maintainability is a factor");
});

test("a card rests until its day, and a day begins at four in the morning", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 0.01, "again"]] });
  await cardPage(page).recall();
  await expect(done(page)).toBeVisible();
  for (const [at, isDue] of [["2026-11-22T03:59:00Z", false], ["2026-11-22T04:00:00Z", true]]) {
    await page.clock.setFixedTime(new Date(at));
    await open(page, "study/");
    await expect(isDue ? question(page).filter({ hasText: "A database never fails" }) : done(page)).toBeVisible();
  }
});

test("the last review is taken back from the next card", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"]] });
  const undo = page.getByRole("button", { name: "Undo" });
  await expect(undo).toBeHidden();
  await cardPage(page).recall();
  await expect(card(page)).toHaveAccessibleName("Card 2 of 2");
  await undo.click();
  await expect(question(page)).toBeFocused();
  await length(page, 2);
  expect(await kept(page)).toMatch(/,undone,recall,,0\n$/);
});

test("a right choice counts as good, and a round goes on after a reload", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 9, "good"], [RECALL, 3, "good"]] });
  await card(page).getByRole("button", { name: RIGHT }).click();
  await expect.poll(() => kept(page)).toMatch(/,good,choice,,0\n$/);
  await page.reload();
  await expect(card(page)).toHaveAccessibleName("Card 2 of 2");
  await backToQuiz(page);
  await start(page).click();
  await expect(card(page)).toHaveAccessibleName("Card 2 of 2");
});

test("Quiz starts with the core topics, adds those whose stories are finished, and keeps a choice", async ({ page }) => {
  const quiz = quizPage(page);
  await open(page, "quiz/");
  await expect(quiz.topics).toHaveText([/quorums/, /^CAP/, /^Availability/]);
  await expect(quiz.onward).toHaveText("Start with ten cards");
  await expect(page.getByRole("link", { name: "Or play a story first" })).toHaveAttribute("href", /labs\/quorum\//);

  await seedStorage(page, "faultline.activity", "faultline-activity,1\nstory,raft,,1764000300000\n");
  await open(page, "quiz/");
  await expect(quiz.topics.last()).toContainText("Raft consensus");
  await quiz.chooseTopics(["Sharding and hot keys"]);
  await open(page, "study/");
  await expect(card(page)).toContainText("Sharding ·");
  await open(page, "quiz/");
  await expect(quiz.topics).toHaveText([/^Sharding/]);
});

test("new cards come as many a day as the settings say, of one topic if one is chosen", async ({ page }) => {
  await study(page, { newADay: 5 });
  await length(page, 5);
  await open(page, "study/?topic=cap");
  await expect(card(page)).toContainText("CAP ·");
  await open(page, "quiz/");
  await quizPage(page).openSettings();
  await page.getByLabel("New cards a day").selectOption("20");
  await page.getByRole("button", { name: "Close" }).click();
  await start(page).click();
  await length(page, 10);
});

test("whoever is done can take ten more cards, or revise the mistakes", async ({ page }) => {
  await study(page, { reviews: [["reliability-wrong-basket", 0.01, "good"]] });
  await expect(done(page)).toHaveText("No cards are due today");
  await open(page, "study/?set=new");
  await length(page, 10);
  const missed = await question(page).textContent();
  await page.getByRole("button", { name: "I don’t know" }).click();
  await open(page, "study/?set=mistakes");
  await length(page, 1);
  await expect(question(page)).toHaveText(missed);
});

test("what leads on is in sight after an answer, and covers nothing that has the focus @phone-only", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"]] });
  await cardPage(page).reveal.click();
  await expect(cardPage(page).next).toBeInViewport({ ratio: 1 });
  await cardPage(page).next.click();
  await card(page).getByRole("button", { name: WRONG }).click();
  const next = page.getByRole("button", { name: "Finish" });
  await expect(next).toBeInViewport({ ratio: 1 });
  for (let at = 0; at < 12; at += 1) {
    await page.keyboard.press("Tab");
    const isSeen = await page.evaluate(() => {
      const { left, top, width, height } = document.activeElement.getBoundingClientRect();
      const found = document.elementFromPoint(left + width / 2, top + height / 2);
      return found !== null && document.activeElement.contains(found);
    });
    expect(isSeen, await page.evaluate(() => document.activeElement.outerHTML.slice(0, 80))).toBe(true);
    if (await next.evaluate((button) => button === document.activeElement)) break;
  }
  await next.click();
  await expect(done(page)).toBeInViewport();
});

test("a revision plan takes new cards from the topics of the exam", async ({ page }) => {
  const quiz = quizPage(page);
  await page.clock.setFixedTime(NOW);
  await open(page, "quiz/");
  await quiz.chooseTopics(["CAP theorem", "Sharding and hot keys"]);
  await open(page, "quiz/?plan=1");
  await quiz.dialog.getByLabel("Exam date").fill("2026-12-16");
  await expect(quiz.dialog.locator(".workload[data-announce]")).toHaveText(/^\d+ cards to learn in 25 days: up to \d+ new cards a day, or about \d+ minutes/);
  await quiz.dialog.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("heading", { name: "Your exam is in 25 days" })).toBeVisible();

  const date = page.getByRole("button", { name: /change the date$/ });
  await date.click();
  await quiz.dialog.getByLabel("Exam date").fill("2026-12-20");
  await page.keyboard.press("Escape");
  await expect(date).toBeFocused();
  await expect(date).toContainText("Wed 16 Dec");
  await open(page, "study/");
  await expect(card(page)).toContainText("CAP ·");
});

test("after a break the cards that wait are spread over several days", async ({ page }) => {
  await page.clock.setFixedTime(NOW);
  await open(page, `cards/reliability/?card=${CHOICE}`);
  const ids = await page.locator(".all-cards a[href*='card=']").evaluateAll((links) =>
    links.slice(0, 40).map((link) => new URL(link.href).searchParams.get("card")),
  );
  await study(page, { newADay: 10, reviews: ids.map((id, nth) => [id, 9 + nth / 1000, "good"]) });
  await length(page, 10);
  await open(page, "progress/");
  await expect(page.getByText(/^Today: 20 due/)).toBeVisible();
  await open(page, "");
  await start(page).click();
  await expect(question(page)).toBeVisible();
});

test("the keys choose after a click anywhere on the card, and units are typed by buttons", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 9, "good"]] });
  await expect(card(page)).toBeVisible();
  await card(page).click({ position: { x: 6, y: 6 } });
  await page.keyboard.press(await cardPage(page).keyOf(RIGHT));
  await expect(card(page).getByRole("button", { name: RIGHT })).toContainText("✓ Correct");
  await open(page, "practice/?template=number-downtime&seed=1");
  const field = page.getByLabel("Your answer");
  await field.fill("43");
  await page.getByRole("button", { name: "min", exact: true }).click();
  await expect(field).toHaveValue("43 min ");
  await expect(field).toBeFocused();
});

test("an exam's day says how many cards are new, and the forecast shows both", async ({ page }) => {
  const quiz = quizPage(page);
  await study(page, { newADay: 5 });
  await open(page, "quiz/");
  await quiz.plan("2026-11-26");
  await expect(page.locator(".week-day.today")).toContainText(/\d\d cards/);
  await open(page, "progress/");
  await expect(page.getByRole("img", { name: /cards due in the next 30 days/ }).getByText("exam")).toBeAttached();
  expect(await kept(page)).toMatch(/,new=5,exam=2026-11-26\n/);

  await open(page, "quiz/?plan=1");
  await expect(quiz.dialog).toBeVisible();
  for (const box of await quiz.dialog.getByRole("checkbox").all()) await box.check();
  await quiz.dialog.getByRole("button", { name: "Save" }).click();
  await expect(page.locator(".week-day.today")).toContainText("40 cards");
  await expect(page.getByText("That is too soon to see all of these cards")).toBeVisible();
});

test("deleting all progress takes more than a double click, and clears the exam's day", async ({ page }) => {
  await study(page, { newADay: 5 });
  await open(page, "quiz/");
  await quizPage(page).plan("2026-12-05");
  await quizPage(page).openSettings();
  await page.getByRole("button", { name: "Delete all progress" }).dblclick();
  const confirm = page.getByRole("button", { name: "Yes, delete all progress" });
  await expect(confirm).toBeVisible();
  expect(await kept(page)).toMatch(/,exam=2026-12-05\n/);
  await confirm.click();
  await page.getByRole("button", { name: "Close" }).click();
  await expect(page.getByRole("button", { name: "Make a plan" })).toBeVisible();
});

test("the progress page shows what was done, what is to come and how much is known", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"], [CHOICE, 0.01, "easy"]] });
  await open(page, "progress/");
  await expect(page.getByRole("img", { name: /Reviews a day since .*: 3 on 3 of \d+ days, most on 21 Nov \(1\)/ })).toBeVisible();
  await expect(page.getByRole("img", { name: /cards due in the next 30 days, 1 of them today/ })).toBeVisible();
  const row = page.getByRole("row").filter({ hasText: "Availability in series and parallel" });
  await expect(row.getByRole("cell").nth(2), "essential cards known").toHaveText("1");
  await expect(row.getByRole("cell").nth(4), "extra cards known").toHaveText(/^1 of \d+$/);
  await expect(page.getByText(/^You have started 1 of \d+ essential cards\. You know 1, and are still learning 0\.$/)).toBeVisible();
  await expect(page.getByText("Today: 1 due · 0 new.")).toBeVisible();
  await page.getByText("Show as a table").first().click();
  await expect(page.getByRole("row", { name: /^16 Nov/ }).getByRole("cell").nth(5)).toHaveText("1");
});

test("a revision plan needs a ticked topic", async ({ page }) => {
  const { dialog } = quizPage(page);
  await open(page, "quiz/?plan=1");
  for (const name of [/quorums$/, /^CAP/, /^Availability/]) await dialog.getByRole("checkbox", { name }).uncheck();
  await expect(dialog.locator(".workload[data-announce]")).toHaveText("Tick at least one topic.");
  await expect(dialog.getByRole("button", { name: "Save" })).toBeDisabled();
});
