// Cards: choose or reveal, be told why, go on; what was answered is kept.
import { availabilityLab as lab } from "../pages/availability.js";
import { CHOICE_CARD, cardPage, RECALL_CARD } from "../pages/cards.js";
import { expect, follow, open, parameter, ready, test, WARM } from "../support/faultline.js";

test.use(WARM);

const { path: CHOICES, right: RIGHT, wrong: WRONG } = CHOICE_CARD;
const REVEAL = RECALL_CARD.path;

const card = (page) => cardPage(page).card;
const choice = (page, name) => cardPage(page).button(name);
const entry = (page, question) => cardPage(page).listEntry(question);

test("a wrong choice names its misconception and shows the right one", async ({ page }) => {
  await open(page, CHOICES);
  await choice(page, WRONG).click();
  await expect(choice(page, WRONG)).toContainText("You said");
  await expect(choice(page, RIGHT)).toContainText("✓ Answer");
  const note = card(page).locator(".misconception");
  await expect(note).toHaveText(/^A common mistake: “.+” In fact: .{20,}/);
  await expect(note.locator("b, strong")).toHaveText(["A common mistake:", "In fact:"]);
  await expect(card(page)).toContainText("Availability is about doing the job");
  for (const button of await card(page).getByRole("list", { name: "Choices" }).getByRole("button").all()) {
    await expect(button).toBeDisabled();
  }
  await expect(entry(page, "All application servers are down")).toContainText("not yet known");
});

test("a right choice is said to be right, by keyboard too", async ({ page }) => {
  await open(page, CHOICES);
  await choice(page, RIGHT).focus();
  await page.keyboard.press("Enter");
  await expect(choice(page, RIGHT)).toContainText("✓ Correct");
  await expect(card(page)).not.toContainText("You said");
  await expect(card(page)).toContainText("Availability is about doing the job");
  await expect(entry(page, "All application servers are down")).toContainText("right once");
});

test("a card without choices is rated by its ticks, and links to its evidence", async ({ page }) => {
  const { reveal, points, next, question } = cardPage(page);
  await open(page, REVEAL);
  await expect(card(page)).not.toContainText("Maintainability is a factor");
  await reveal.click();
  await expect(card(page)).toContainText("Maintainability is a factor");
  await expect(card(page)).toContainText(/0 of \d points? Next review: today/);
  await next.click();
  await expect(question).not.toContainText("A database never fails");
  await page.goBack();
  await expect(points.first()).not.toBeChecked();
  await expect(entry(page, "A database never fails")).toContainText("not yet known");

  await test.step("the evidence of a card opens the lab at the state that proves it", async () => {
    await follow(page, card(page).getByRole("link", { name: /in the lab$/ }), /labs/);
    await lab(page).tabs.open("Settings");
    await expect(lab(page).text).toHaveValue("db down 2h/month");
    await lab(page).tabs.open("This run");
    await expect(lab(page).result).toContainText("99.7262 %");
    await expect(page.getByText("A database never fails")).toBeVisible();
    await page.getByRole("link", { name: "Back to the question" }).click();
    await expect(card(page)).toContainText("Maintainability is a factor");
    await expect(cardPage(page).question).toContainText("A database never fails");
  });
});

test("the browser goes back to an earlier card, also after a reload", async ({ page }) => {
  await open(page, "cards/reliability/");
  const cards = cardPage(page);
  const first = await cards.question.textContent();
  await cards.pass();
  await expect(cards.question).not.toHaveText(first);
  const second = await cards.question.textContent();
  await cards.pass();
  await expect(cards.question).not.toHaveText(second);
  await page.goBack();
  await expect(cards.question).toHaveText(second);
  expect(parameter(page, "card")).toBeTruthy();
  await page.reload();
  await ready(page);
  await expect(cards.question).toHaveText(second);
});

test("the question and the main button stay in place, with or without a picture", async ({ page }) => {
  await open(page, "cards/?cards=leaderless-back-with-old-data,quorum-half-and-half,explain-leaderless-replication");
  const { question, next, button } = cardPage(page);
  const corners = new Set();
  const note = async (name, locator) => {
    const { x, y, width } = await locator.boundingBox();
    corners.add(name === "question" ? `${name} ${x} ${y}` : `${name} ${x + width} ${y}`);
  };
  for (const nth of [1, 2, 3]) {
    await expect(card(page)).toHaveAccessibleName(`Card ${nth} of 3`);
    await note("question", question);
    await button(/^(I don’t know|Show the answer)$/).click();
    await note("button", next);
    await note("question", question);
    await next.click();
  }
  expect(corners.size).toBe(2);
});

// Each next card is a new page to somebody who hears it: the reading starts at its question or above, every time.
test("every next card starts at its top with the focus in it", async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 500 });
  // An unknown card is reported, and the deck starts at its first card.
  await open(page, "cards/reliability/?card=no-such");
  await expect(page.locator("[data-announce]").filter({ hasText: "there is no card no-such here" })).toBeVisible();
  await expect(card(page)).toHaveAccessibleName(/^Card 1 of/);
  for (const place of ["2 of", "3 of", "4 of"]) {
    await cardPage(page).pass();
    await expect(card(page)).toHaveAccessibleName(new RegExp(place));
    await expect(cardPage(page).question).toBeInViewport();
    expect(await page.evaluate(() => document.activeElement.matches("h1, article, article *"))).toBe(true);
  }
});

// The page of all cards lists every question, and fetch a card when its turn comes.
test("a card of another topic comes late, and its question gets the focus", async ({ page }) => {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route("**/cards-fault-tolerance.bin", async (route) => {
    await held;
    await route.continue();
  });
  await open(page, "cards/");
  const question = page.getByRole("link", { name: "A disk of a mirrored pair dies" });
  await cardPage(page).listToggle.click();
  await question.click();
  await expect(page.getByText("Fetching this part")).toBeVisible();
  release();
  await expect(cardPage(page).question).toContainText("A disk of a mirrored pair dies");
  await expect(cardPage(page).question).toBeFocused();
});

test("a run waits for the answer, plays in place, and can be skipped", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, "cards/quorums/?card=leaderless-back-with-old-data");
  const { picture, caption, button, keyOf } = cardPage(page);
  await expect(caption).toHaveText("Ben asks C to read x.");
  await expect(picture).not.toContainText("Got");
  // A letter is a shortcut only while the focus is in the card.
  await page.keyboard.press(await keyOf("The old 1"));
  await expect(button("Skip to end")).toHaveCount(0);
  await page.locator(".prompt").press(await keyOf("The old 1"));
  await button("Skip to end").click();
  await expect(picture).toContainText("stale read");
  await expect(caption).toContainText("returned 1");
  await button("stale read").click();
  await expect(page.getByRole("note")).toContainText("Stale read");
});

test("a run that would give the answer away appears only afterwards", async ({ page }) => {
  await open(page, "cards/quorums/?card=quorum-half-and-half");
  const { picture, button } = cardPage(page);
  await expect(picture).toHaveCount(0);
  await button("I don’t know").click();
  await expect(picture).toBeVisible();
  await expect(card(page).getByText("You gave no answer")).toBeVisible();
  await expect(card(page)).not.toContainText("✓ Correct");
  await expect(entry(page, "N = 4, W = 2")).toContainText("not yet known");

  await test.step("the round ends with its score, a missed card, a retry and the next round", async () => {
    await open(page, "cards/quorums/?card=quorum-half-and-half&page=summary");
    await expect(page.getByText("0 of 10 right, 9 not answered")).toBeVisible();
    await expect(page.getByRole("listitem").filter({ hasText: "the two quorums need not overlap" })).toBeVisible();
    await expect(page.getByRole("button", { name: "Try the other 10" })).toBeVisible();
    await page.getByRole("button", { name: "Next round" }).click();
    await expect(page.getByText(/1 of 7 · round 2 of 2/)).toBeVisible();
  });
});

test("the options stand in different orders on different visits", async ({ page }) => {
  const orders = new Set();
  for (let visit = 0; visit < 8 && orders.size < 2; visit += 1) {
    await open(page, CHOICES);
    orders.add((await cardPage(page).choices.allTextContents()).join());
  }
  expect(orders.size).toBe(2);
});

test("an answer on a phone keeps the premise, the picture's size and the button's place @phone-only", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, "cards/quorums/?round=quorum");
  const { picture, choices, next, question } = cardPage(page);
  await expect(picture).toBeVisible();
  await expect(choices.last()).toBeInViewport({ ratio: 1 });
  const { height } = await picture.boundingBox();
  await choices.last().click();
  await expect(question.getByText("Replica C was down")).toBeVisible();
  expect((await picture.boundingBox()).height).toBe(height);
  const place = await next.boundingBox();
  await next.click();
  await choices.first().click();
  expect(await next.boundingBox()).toEqual(place);
});

test("what was typed is still there after a look at the lesson", async ({ page }) => {
  for (const [path, text] of [[REVEAL, "my own\nnotes"], ["cards/reliability/?card=number-downtime", "43 min"]]) {
    await open(page, path);
    const asked = await cardPage(page).question.textContent();
    await card(page).getByRole("textbox").fill(text);
    await follow(page, page.getByRole("link", { name: "Stuck? Read the lesson" }), /topics/);
    await page.goBack();
    await expect(cardPage(page).question).toHaveText(asked);
    await expect(card(page).getByRole("textbox")).toHaveValue(text);
  }
});
