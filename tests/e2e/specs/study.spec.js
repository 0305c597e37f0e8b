// Studying day by day: what is due comes, what is done rests until its day, and the next visit knows.
import { cardPage } from "../pages/cards.js";
import { expect, open, ROUTES, seedStorage, test } from "../support/faultline.js";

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
const done = (page) => page.getByRole("heading", { name: "Done for today" });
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
  await expect(page.getByText("2 due · 0 new")).toBeVisible();
  // The one that has waited longest.
  await expect(question(page)).toBeFocused();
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
  await expect(page.getByText("1 due · 0 new")).toBeVisible();
  await expect(question(page)).toBeFocused();
  await page.keyboard.press(await cardPage(page).keyOf(RIGHT));
  await expect(card(page).getByRole("button", { name: RIGHT })).toContainText("✓ Correct");
  await page.keyboard.press("Enter");
  await expect(done(page)).toBeFocused();
});

test("a click on the empty space beside a card leaves its keys at work", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"]] });
  await expect(question(page)).toBeFocused();
  await page.locator("#main").click({ position: { x: 3, y: 200 } });
  await page.keyboard.press("Space");
  await expect(card(page)).toContainText("Maintainability is a factor");
});

test("a card rests until its day, and a day begins at four in the morning", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 0.01, "again"]] });
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await card(page).getByRole("button", { name: "Good tomorrow" }).click();
  await expect(done(page)).toBeVisible();
  await expect(page.getByText("Tomorrow, 1 card, 1 minute")).toBeVisible();
  for (const [at, isDue] of [["2026-11-22T03:59:00Z", false], ["2026-11-22T04:00:00Z", true]]) {
    await page.clock.setFixedTime(new Date(at));
    await open(page, "study/");
    await expect(isDue ? question(page).filter({ hasText: "A database never fails" }) : done(page)).toBeVisible();
  }
});

test("the last review is taken back, also at the end", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"]] });
  await expect(page.getByRole("button", { name: "Undo" })).toHaveAttribute("aria-disabled", "true");
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await card(page).getByRole("button", { name: "Easy" }).click();
  await expect(done(page)).toBeFocused();
  await page.keyboard.press("Control+z");
  await expect(question(page)).toBeFocused();
  await expect(page.getByText("1 due · 0 new")).toBeVisible();
  expect(await kept(page)).toMatch(/,undone,recall,,0\n$/);
});

test("a right choice counts as good and can be called hard", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 9, "good"]] });
  await card(page).getByRole("button", { name: RIGHT }).click();
  const ratings = card(page).getByRole("group", { name: "How well did you know it?" });
  expect(await kept(page)).toMatch(/,good,choice,,0\n$/);
  await expect(ratings.getByRole("button", { name: "Again" })).toHaveCount(0);
  await page.keyboard.press("2");
  await expect(done(page)).toBeVisible();
  const lines = (await kept(page)).trim().split("\n").slice(-2).map((line) => line.split(",")[2]);
  expect(lines).toEqual(["undone", "hard"]);
});

test("new cards come as many a day as the settings say, of one topic if one is chosen", async ({ page }) => {
  await study(page, { newADay: 5 });
  await expect(page.getByText("0 due · 5 new")).toBeVisible();
  await page.getByRole("combobox", { name: "Topic" }).selectOption("CAP and consistency");
  await expect(page).toHaveURL(/topic=cap/);
  await expect(card(page)).toContainText("CAP and consistency");
  await open(page, "progress/");
  await page.getByLabel("New cards a day").selectOption("20");
  await page.getByRole("link", { name: "Quiz", exact: true }).click();
  await page.getByRole("link", { name: "Start", exact: true }).click();
  await expect(page.getByText("0 due · 20 new")).toBeVisible();
});

test("whoever is done can repeat today's mistakes and take ten more cards", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 0.02, "again"], [CHOICE, 0.01, "good"]] });
  await expect(done(page)).toBeVisible();
  await page.getByRole("button", { name: "Today’s mistakes again (1)" }).click();
  await expect(question(page)).toContainText("All application servers are down");
  await card(page).getByRole("button", { name: RIGHT }).click();
  await card(page).getByRole("button", { name: /^Good/ }).click();
  await expect(done(page)).toBeFocused();
  await page.getByRole("button", { name: "10 more new cards" }).click();
  await expect(page.getByText("0 due · 10 new")).toBeVisible();
  await expect(question(page)).toBeFocused();
});

test("the choices stand in another order the next time", async ({ page }) => {
  const choices = async () => {
    const buttons = card(page).getByRole("list", { name: "Choices" }).getByRole("button");
    await expect(buttons.first()).toBeVisible();
    return buttons.allTextContents();
  };
  await study(page, { reviews: [[CHOICE, 9, "good"]] });
  const first = await choices();
  await study(page, { reviews: [[CHOICE, 99, "good"], [CHOICE, 96, "good"]] });
  const second = await choices();
  expect([...second].sort()).toEqual([...first].sort());
  second.forEach((choice, at) => expect(choice).not.toBe(first[at]));
});

test("what leads on is in sight after an answer, and covers nothing that has the focus @phone-only", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"]] });
  await page.getByRole("button", { name: "Reveal the answer" }).click();
  await expect(card(page).getByRole("button", { name: /^Good/ })).toBeInViewport({ ratio: 1 });
  await card(page).getByRole("button", { name: /^Good/ }).click();
  await card(page).getByRole("button", { name: WRONG }).click();
  const next = page.getByRole("button", { name: "Next card" });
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
  await expect(question(page)).toBeInViewport();
});

test("a revision plan takes new cards from the topics of the exam", async ({ page }) => {
  await page.clock.setFixedTime(NOW);
  await open(page, "quiz/?plan=1");
  const plan = page.getByRole("dialog", { name: "Plan my revision" });
  await plan.getByLabel("Date of the exam").fill("2026-12-16");
  await plan.getByRole("checkbox", { name: "CAP and consistency" }).check();
  await plan.getByRole("checkbox", { name: "Sharding" }).check();
  await expect(plan.getByRole("status")).toHaveText(/^\d+ cards to learn in 25 days: \d+ new cards a day, or about \d+ minutes/);
  await plan.getByRole("button", { name: "Save the plan" }).click();
  await expect(page.getByText("Your exam is in 25 days.")).toBeVisible();
  await page.getByRole("button", { name: "Change the plan" }).click();
  await plan.getByRole("checkbox", { name: "Sharding" }).uncheck();
  await page.keyboard.press("Escape");
  await expect(page.getByRole("button", { name: "Change the plan" })).toBeFocused();
  await page.getByRole("link", { name: "Start", exact: true }).click();
  await expect(card(page)).toContainText("CAP and consistency");
  await open(page, "");
  await open(page, "study/");
  await expect(card(page)).toBeVisible();
  await open(page, "progress/");
  const nTopics = ROUTES.filter((route) => /^topics\/./.test(route)).length;
  await expect(page.getByText(`New cards come from 2 of ${nTopics} topics`)).toBeVisible();
});

test("after a break the cards that wait are spread, and the Quiz page says so", async ({ page }) => {
  await page.clock.setFixedTime(NOW);
  await open(page, "cards/reliability/");
  const ids = await page.locator(".all-cards a").evaluateAll((links) =>
    links.slice(0, 40).map((link) => new URL(link.href).searchParams.get("card")),
  );
  await study(page, { newADay: 10, reviews: ids.map((id, nth) => [id, 9 + nth / 1000, "good"]) });
  await expect(page.getByText("20 due · 0 new")).toBeVisible();
  await expect(page.getByText("20 more spread over the next days")).toBeVisible();
  await open(page, "");
  await page.getByRole("link", { name: "20 cards due today" }).click();
  await expect(page.getByRole("heading", { name: "Welcome back: 20 cards today" })).toBeVisible();
  await expect(page.getByRole("link", { name: /^Forecast/ })).toContainText("Today 20 Sun 7");
  await page.getByRole("link", { name: "Start", exact: true }).click();
  await expect(question(page)).toBeVisible();
});

test("the keys choose after a click anywhere on the page, and units are typed by buttons", async ({ page }) => {
  await study(page, { reviews: [[CHOICE, 9, "good"]] });
  await expect(card(page)).toBeVisible();
  await page.getByText("1 due · 0 new").click();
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
  await study(page, { newADay: 5 });
  await open(page, "progress/");
  await page.getByLabel("Day of your exam").fill("2026-12-05");
  await expect(page.getByText(/^Your exam is in 14 days\. That is too soon to see every card: 40 are new today/)).toBeVisible();
  await expect(page.getByRole("img", { name: /cards due in the next 30 days/ }).getByText("exam")).toBeAttached();
  expect(await kept(page)).toMatch(/,new=5,exam=2026-12-05\n/);
  await page.getByRole("link", { name: "Quiz yourself" }).click();
  await expect(page.getByText(/^0 due · [2-9]\d new$/)).toBeVisible();
});

test("a day that is past stays in its field until another tab moves the exam", async ({ page, context }) => {
  await study(page, { newADay: 5 });
  await open(page, "progress/");
  await page.getByLabel("Day of your exam").fill("2090-01-05");
  await expect(page.getByText(/^Your exam is in/)).toBeVisible();
  await expect(page.getByLabel("Day of your exam")).toBeFocused();
  await page.getByLabel("Day of your exam").fill("2020-01-01");
  const other = await context.newPage();
  await open(other, "progress/");
  await expect(page.getByLabel("Day of your exam")).toHaveValue("2020-01-01");
  await other.getByLabel("Day of your exam").fill("2090-12-05");
  await expect(page.getByLabel("Day of your exam")).toHaveValue("2090-12-05");
});

test("the progress page shows what was done, what is to come and how much is known", async ({ page }) => {
  await study(page, { reviews: [[RECALL, 9, "good"], [CHOICE, 3, "good"], [CHOICE, 0.01, "easy"]] });
  await open(page, "progress/");
  await expect(page.getByRole("img", { name: /Reviews a day since .*: 3 on 3 of \d+ days, most on 21 Nov \(1\)/ })).toBeVisible();
  await expect(page.getByRole("img", { name: /cards due in the next 30 days, 1 of them today/ })).toBeVisible();
  const row = page.getByRole("row").filter({ hasText: "Reliability and availability" });
  await expect(row.getByRole("cell").nth(2)).toHaveText("2");
  await expect(page.getByText(/^You know 2 of \d+ cards\. You are learning 0, and \d+ are new to you\.$/)).toBeVisible();
  await expect(page.getByText("Today: 1 due · 0 new.")).toBeVisible();
  await page.getByText("Show as a table").first().click();
  await expect(page.getByRole("row", { name: /^16 Nov/ }).getByRole("cell").nth(5)).toHaveText("1");
});
