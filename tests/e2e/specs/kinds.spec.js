// Cards that ask for more than a word: a number, an order, a run to predict; and practice with numbers.
import { cardPage } from "../pages/cards.js";
import { expect, open, parameter, ready, test, WARM } from "../support/faultline.js";

test.use(WARM);

const card = (page) => page.getByRole("article", { name: /^Card/ });
const field = (page) => card(page).getByLabel("Your answer");
const check = (page) => card(page).getByRole("button", { name: "Check" });
const PRACTICE = "practice/?topic=reliability&seed=3";
const ORDER = "cards/cap/?card=order-agreement";

test("a number is read as people write it, marked with its working, and asked anew", async ({ page }) => {
  await open(page, PRACTICE);
  const question = await card(page).getByRole("heading").textContent();
  expect(question).not.toMatch(/[{}]/);
  await check(page).click();
  await expect(card(page)).toContainText("Nothing is written yet");
  await expect(field(page)).toBeFocused();
  await field(page).fill("soon");
  await field(page).press("Enter");
  await expect(card(page)).toContainText("“soon” cannot be read here");
  await field(page).fill("0");
  await field(page).press("Enter");
  await expect(card(page)).toContainText("You said 0");
  const answer = await card(page).locator(".answer > :first-child").textContent();
  await expect(card(page).locator(".feedback")).toContainText(`= ${answer}`);

  // In another tab, the link asks the same question again, and what the working comes to is accepted.
  await page.evaluate(() => sessionStorage.clear());
  await page.reload();
  await ready(page);
  await expect(card(page).getByRole("heading")).toHaveText(question);
  await field(page).fill(answer);
  await field(page).press("Enter");
  await expect(card(page)).toContainText("✓ Correct");
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/seed=4/);
  await expect(check(page)).toBeVisible();
  await page.goBack();
  await expect(card(page).getByRole("heading")).toHaveText(question);
});

test("each visit to Problems draws new numbers, in a round of ten", async ({ page }) => {
  const seeds = new Set();
  for (let visit = 0; visit < 3; visit += 1) {
    await open(page, "practice/");
    await expect(page).toHaveURL(/topics=reliability,quorums,cap&.*seed=\d+/);
    seeds.add(parameter(page, "seed"));
  }
  expect(seeds.size).toBeGreaterThan(1);
  for (let nth = 1; nth <= 10; nth += 1) {
    await expect(card(page)).toHaveAccessibleName(`Card ${nth} of 10`);
    await page.getByRole("button", { name: "I don’t know" }).click();
    await page.getByRole("button", { name: nth < 10 ? "Next problem" : "Finish" }).click();
  }
  await page.getByRole("button", { name: "Ten more problems" }).click();
  await expect(card(page)).toHaveAccessibleName("Card 1 of 10");
});

test("practice stays with a question where it is asked to, and draws other numbers @phone-only", async ({ page }) => {
  await open(page, PRACTICE);
  await page.getByRole("button", { name: "More like this one" }).click();
  const template = parameter(page, "template");
  expect(template).toMatch(/^[a-z0-9-]+$/);
  await page.getByRole("button", { name: "I don’t know" }).click();
  await page.getByRole("button", { name: "Next problem" }).click();
  expect(parameter(page, "template")).toBe(template);
  expect(await page.evaluate(() => localStorage.getItem("faultline.progress"))).toBeNull();
});

test("steps are put in order by keyboard, and each is marked", async ({ page }) => {
  const list = card(page).locator(".to-order");
  await open(page, ORDER);
  const texts = () => list.locator(".step-text").allTextContents();
  const before = await texts();
  const down = list.getByRole("button", { name: /^Move down/ });
  await down.first().focus();
  await page.keyboard.press("Alt+ArrowDown");
  await expect.poll(texts).toEqual([before[1], before[0], ...before.slice(2)]);
  await expect(down.nth(1)).toBeFocused();
  await expect(card(page).locator("[data-announce]").filter({ hasText: "now 2 of" })).toBeAttached();
  await page.keyboard.press("Alt+ArrowUp");
  await expect.poll(texts).toEqual(before);
  // The first step is dragged below the last one, and back above all.
  await list.scrollIntoViewIfNeeded();
  const { x, y, height } = await list.boundingBox();
  await page.mouse.move(x + 8, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + 8, y + height, { steps: 10 });
  await expect.poll(texts).toEqual([...before.slice(1), before[0]]);
  await page.mouse.move(x + 8, y, { steps: 10 });
  await page.mouse.up();
  await expect.poll(texts).toEqual(before);
  await check(page).click();
  await expect(card(page)).toContainText("You put it at");
  const right = await card(page).locator(".marked-answer .step-text").allTextContents();
  expect([...right].sort()).toEqual([...before].sort());

  await page.getByRole("button", { name: "Undo" }).click();
  await expect(list).toBeVisible();
  for (let place = 0; place < right.length; place += 1) {
    for (let at = (await texts()).indexOf(right[place]); at > place; at -= 1) {
      await list.getByRole("button", { name: /^Move up/ }).nth(at).click();
      await expect(list.locator(".step-text").nth(at - 1)).toHaveText(right[place]);
    }
  }
  await check(page).click();
  await expect(card(page).getByText("✓ Correct")).toHaveCount(right.length);
});

test("a prediction hides the result of its diagram until it is answered, and then shows the working", async ({ page }) => {
  await open(page, "cards/reliability/?card=predict-doubled-web-server");
  const { picture, caption, choices, button } = cardPage(page);
  await expect(picture).toHaveAccessibleName(/in parallel: web1 \(99.%\) and web2 \(99.%\)\.$/);
  await expect(picture).toContainText("?");
  await expect(picture).not.toContainText("98.99");
  await choices.first().click();
  await expect(button(/✓ (Correct|Answer)/)).toContainText("About 99 %");
  await expect(picture).toContainText("98.99");
  await expect(caption).toContainText("0.9999 × 0.99 = 0.9899");
});
