// Studying day by day: what is due comes, what is done rests until its day, and the next visit knows.
import { cardPage } from "../pages/cards.js";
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
const question = (page) => card(page).getByRole("heading");
const done = (page) => page.getByRole("heading", { name: /^\d+ of \d+ correct$|^Nothing is due today$/ });
const length = (page, n) => expect(card(page)).toHaveAccessibleName(`Card 1 of ${n}`);
const start = (page) => page.getByRole("link", { name: "Start cards" });
const kept = (page) => page.evaluate((key) => localStorage.getItem(key), KEY);

/** Opens the page at a moment, with the settings and reviews that are kept; without reviews, with new cards. */
async function study(page, { at = NOW, newADay = 0, reviews = [] } = {}) {
  await page.clock.setFixedTime(at);
  const lines = reviews.map(([card, days, rating]) => `${card},${NOW.getTime() - days * DAY},${rating},recall,,0\n`);
  const text = `${HEAD}settings,1,retention=90,new=${newADay}\n${COLUMNS}${lines.join("")}`;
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
  await expect(card(page).getByRole("button", { name: "Hard" })).toHaveText(/Hard in \d+ days/);
  await page.keyboard.press("2");

  await expect(question(page)).toBeFocused();
  await expect(question(page)).toContainText("All application servers are down");
  // What was not known comes again, once all others are done.
  await page.keyboard.press(await cardPage(page).keyOf(WRONG));
  await expect(card(page).getByRole("button", { name: WRONG })).toContainText("You said");
  await page.keyboard.press("Enter");
  await expect(done(page)).toHaveText("1 of 2 correct");
  await page.getByRole("button", { name: "Retry the 1 you missed" }).press("Enter");
  await expect(page.getByText("Retry 1 of 1")).toBeVisible();
  await expect(question(page)).toBeFocused();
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
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await card(page).getByRole("button", { name: "Good tomorrow" }).click();
  await expect(done(page)).toBeVisible();
  await expect(page.getByText("That is all for today. Tomorrow: 1 card.")).toBeVisible();
  for (const [at, isDue] of [["2026-11-22T03:59:00Z", false], ["2026-11-22T04:00:00Z", true]]) {
    await page.clock.setFixedTime(new Date(at));
    await open(page, "study/");
    await expect(isDue ? question(page).filter({ hasText: "A database never fails" }) : done(page)).toBeVisible();
  }
});

test("the last review is taken back, also at the end", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"]] });
  await expect(page.getByRole("button", { name: "Undo" })).toBeHidden();
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await card(page).getByRole("button", { name: "Easy" }).click();
  await expect(done(page)).toBeFocused();
  await page.keyboard.press("Control+z");
  await expect(question(page)).toBeFocused();
  await length(page, 1);
  expect(await kept(page)).toMatch(/,undone,recall,,0\n$/);
});

test("a right choice counts as good, and a round goes on after a reload", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 9, "good"], [RECALL, 3, "good"]] });
  await card(page).getByRole("button", { name: RIGHT }).click();
  await expect.poll(() => kept(page)).toMatch(/,good,choice,,0\n$/);
  await page.getByRole("link", { name: "Quiz", exact: true }).click();
  await start(page).click();
  await expect(card(page)).toHaveAccessibleName("Card 2 of 2");
  await page.reload();
  await page.getByRole("button", { name: "Previous" }).click();
  await expect(card(page).getByRole("button", { name: RIGHT })).toContainText("✓ Correct");
});

test("the Quiz page starts with the topics whose stories are finished, and keeps a choice", async ({ page }) => {
  const ticked = page.getByRole("group", { name: "Topics" }).getByRole("checkbox", { checked: true });
  await open(page, "quiz/");
  await expect(ticked).toHaveCount(3);
  await seedStorage(page, "faultline.activity", "faultline-activity,1\nstory,raft,,1764000300000\n");
  await open(page, "quiz/");
  await expect(ticked).toHaveAccessibleName("Consensus");
  await page.getByRole("button", { name: "None" }).click();
  await expect(page.getByRole("button", { name: "Start cards" })).toBeDisabled();
  await page.getByRole("checkbox", { name: "Sharding" }).check();
  await start(page).click();
  await expect(card(page)).toContainText("Sharding");
  await open(page, "quiz/");
  await expect(ticked).toHaveAccessibleName("Sharding");
});

test("new cards come as many a day as the settings say, of one topic if one is chosen", async ({ page }) => {
  await study(page, { newADay: 5 });
  await length(page, 5);
  await open(page, "study/?topic=cap");
  await expect(card(page)).toContainText("CAP and consistency");
  await open(page, "quiz/");
  await page.getByText("Settings and backup").click();
  await page.getByLabel("New cards a day").selectOption("20");
  await expect(page.getByText("Today: 20 new, in rounds of ten.")).toBeVisible();
  await start(page).click();
  await length(page, 10);
});

test("whoever is done can take ten more cards, or revise the mistakes", async ({ page }) => {
  await study(page, { reviews: [["reliability-wrong-basket", 0.01, "good"]] });
  await expect(done(page)).toBeVisible();
  await page.getByRole("link", { name: "10 new cards" }).click();
  await length(page, 10);
  const missed = await question(page).textContent();
  await page.getByRole("button", { name: "I don’t know" }).click();
  await page.getByRole("link", { name: "Quiz", exact: true }).click();
  await expect(page.getByRole("link", { name: /^2 of \d+ started/ })).toBeVisible();
  await page.getByRole("combobox", { name: "Which cards" }).selectOption("My mistakes (1)");
  await start(page).click();
  await length(page, 1);
  await expect(question(page)).toHaveText(missed);
});

test("what leads on is in sight after an answer, and covers nothing that has the focus @phone-only", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"]] });
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await expect(card(page).getByRole("button", { name: /^Good/ })).toBeInViewport({ ratio: 1 });
  await card(page).getByRole("button", { name: /^Good/ }).click();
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
  await page.clock.setFixedTime(NOW);
  await open(page, "quiz/");
  await page.getByRole("button", { name: "None" }).click();
  await page.getByRole("checkbox", { name: "CAP and consistency" }).check();
  await page.getByRole("checkbox", { name: "Sharding" }).check();
  await open(page, "quiz/?plan=1");
  const plan = page.getByRole("dialog", { name: "Plan my revision" });
  await plan.getByLabel("Date of the exam").fill("2026-12-16");
  await expect(plan.locator(".workload[data-announce]")).toHaveText(/^\d+ cards to learn in 25 days: up to \d+ new cards a day, or about \d+ minutes/);
  await plan.getByRole("button", { name: "Save the plan" }).click();
  await expect(page.getByText("Your exam is in 25 days.")).toBeVisible();
  await page.getByRole("button", { name: "Change the plan" }).click();
  await plan.getByLabel("Date of the exam").fill("2026-12-20");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Change the plan" })).toBeFocused();
  await start(page).click();
  await expect(card(page)).toContainText("CAP and consistency");
  await open(page, "");
  await open(page, "study/");
  await expect(card(page)).toBeVisible();
  await open(page, "quiz/");
  await expect(page.getByText("New cards, problems and exams use the 2 topics")).toBeVisible();
});

test("after a break the cards that wait are spread, and the Quiz page says so", async ({ page }) => {
  await page.clock.setFixedTime(NOW);
  await open(page, `cards/reliability/?card=${CHOICE}`);
  const ids = await page.locator(".all-cards a[href*='card=']").evaluateAll((links) =>
    links.slice(0, 40).map((link) => new URL(link.href).searchParams.get("card")),
  );
  await study(page, { newADay: 10, reviews: ids.map((id, nth) => [id, 9 + nth / 1000, "good"]) });
  await length(page, 10);
  await open(page, "");
  await page.getByRole("link", { name: "20 cards due today" }).click();
  await expect(page.getByText("Today: 20 to review. Another 20 are spread over the next days.")).toBeVisible();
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

/** Saves the date of the exam, with the settings open below. */
async function planExam(page, date) {
  await open(page, "quiz/?show=settings");
  await page.getByRole("button", { name: "Plan my revision" }).click();
  await page.getByLabel("Date of the exam").fill(date);
  await page.getByRole("button", { name: "Save the plan" }).click();
}

test("an exam's day says how many cards are new, and the forecast shows both", async ({ page }) => {
  await study(page, { newADay: 5 });
  await planExam(page, "2026-11-26");
  await expect(page.getByText(/^Your exam is in 5 days\. To cover every card, your plan has \d\d new today/)).toBeVisible();
  await page.getByRole("link", { name: "Your progress" }).click();
  await expect(page.getByRole("img", { name: /cards due in the next 30 days/ }).getByText("exam")).toBeAttached();
  expect(await kept(page)).toMatch(/,new=5,exam=2026-11-26\n/);
  await page.getByRole("link", { name: "Quiz", exact: true }).click();
  await page.getByRole("button", { name: "All", exact: true }).click();
  await expect(page.getByText("Today: 40 new, in rounds of ten.")).toBeVisible();
  await expect(page.getByText("Your exam is in 5 days. That is too soon")).toBeVisible();
});

test("deleting all progress takes more than a double click, and clears the exam's day", async ({ page }) => {
  await study(page, { newADay: 5 });
  await planExam(page, "2026-12-05");
  await page.getByRole("button", { name: "Delete all progress" }).dblclick();
  const confirm = page.getByRole("button", { name: "Yes, delete all progress" });
  await expect(confirm).toBeVisible();
  expect(await kept(page)).toMatch(/,exam=2026-12-05\n/);
  await confirm.click();
  await expect(page.getByRole("button", { name: "Plan my revision" })).toBeVisible();
});

test("the progress page shows what was done, what is to come and how much is known", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"], [CHOICE, 0.01, "easy"]] });
  await open(page, "progress/");
  await expect(page.getByRole("img", { name: /Reviews a day since .*: 3 on 3 of \d+ days, most on 21 Nov \(1\)/ })).toBeVisible();
  await expect(page.getByRole("img", { name: /cards due in the next 30 days, 1 of them today/ })).toBeVisible();
  const row = page.getByRole("row").filter({ hasText: "Reliability and availability" });
  await expect(row.getByRole("cell").nth(2), "essential cards known").toHaveText("1");
  await expect(row.getByRole("cell").nth(4), "extra cards known").toHaveText(/^1 of \d+$/);
  await expect(page.getByText(/^You have started 1 of \d+ essential cards\. You know 1, and are still learning 0\.$/)).toBeVisible();
  await expect(page.getByText("Today: 1 due · 0 new.")).toBeVisible();
  await page.getByText("Show as a table").first().click();
  await expect(page.getByRole("row", { name: /^16 Nov/ }).getByRole("cell").nth(5)).toHaveText("1");
});

test("a revision plan needs a ticked topic", async ({ page }) => {
  await open(page, "quiz/");
  await page.getByRole("button", { name: "None", exact: true }).click();
  await page.getByRole("button", { name: "Plan my revision" }).click();
  const plan = page.getByRole("dialog", { name: "Plan my revision" });
  await expect(plan.locator(".workload[data-announce]")).toHaveText("Tick at least one topic.");
  await expect(plan.getByRole("button", { name: "Save the plan" })).toBeDisabled();
});
