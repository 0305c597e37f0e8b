// Cards that ask for more than a word: a number, an order, a run to predict; and practice with numbers.
import { cardPage } from "../pages/cards.js";
import { expect, open, parameter, ready, test } from "../support/faultline.js";

const card = (page) => page.getByRole("article", { name: /^Card/ });
const field = (page) => card(page).getByLabel("Your answer");
const check = (page) => card(page).getByRole("button", { name: "Check" });
const PRACTICE = "practice/?topic=reliability&seed=3";
const ORDER = "cards/cap/";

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
  const working = await card(page).locator(".working").textContent();
  await expect(page.getByText("0 of 1 correct")).toBeVisible();

  // The link asks the same question again, and what the working comes to is accepted.
  await page.reload();
  await ready(page);
  await expect(card(page).getByRole("heading")).toHaveText(question);
  await field(page).fill(working.split(" = ").pop());
  await field(page).press("Enter");
  await expect(card(page)).toContainText("✓ Correct");
  await expect(page.getByText("1 of 1 correct")).toBeVisible();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/seed=4/);
  await expect(check(page)).toBeVisible();
  await page.goBack();
  await expect(card(page).getByRole("heading")).toHaveText(question);
});

test("practice stays with a question where it is asked to, and draws other numbers @phone-only", async ({ page }) => {
  await open(page, PRACTICE);
  await page.getByRole("button", { name: "Only this question, other numbers" }).click();
  const template = parameter(page, "template");
  expect(template).toMatch(/^[a-z0-9-]+$/);
  await page.getByRole("button", { name: "Next question" }).click();
  expect(parameter(page, "template")).toBe(template);
  expect(await page.evaluate(() => localStorage.getItem("faultline.progress"))).toBeNull();
});

/** Goes through the cards until one asks for what has this part. */
async function find(page, path, part) {
  await open(page, path);
  for (let at = 0; at < 80; at += 1) {
    if (await part.count()) return;
    await page.getByRole("button", { name: "Next card" }).click();
  }
  throw new Error(`no card of ${path} has it`);
}

test("steps are put in order by keyboard, and each is marked", async ({ page }) => {
  const list = card(page).locator(".to-order");
  await find(page, ORDER, list);
  const texts = () => list.locator(".step-text").allTextContents();
  const before = await texts();
  const down = list.getByRole("button", { name: /^Move down/ });
  await down.first().focus();
  await page.keyboard.press("Alt+ArrowDown");
  expect(await texts()).toEqual([before[1], before[0], ...before.slice(2)]);
  await expect(down.nth(1)).toBeFocused();
  await expect(card(page).getByRole("status").filter({ hasText: "now 2 of" })).toBeAttached();
  await page.keyboard.press("Alt+ArrowUp");
  expect(await texts()).toEqual(before);
  // The first step is dragged below the last one, and back above all.
  await list.scrollIntoViewIfNeeded();
  const { x, y, height } = await list.boundingBox();
  await page.mouse.move(x + 8, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + 8, y + height, { steps: 10 });
  expect(await texts()).toEqual([...before.slice(1), before[0]]);
  await page.mouse.move(x + 8, y, { steps: 10 });
  await page.mouse.up();
  expect(await texts()).toEqual(before);
  await check(page).click();
  await expect(card(page)).toContainText("You said");
  const right = await card(page).locator(".marked-answer .step-text").allTextContents();
  expect([...right].sort()).toEqual([...before].sort());

  await page.reload();
  await ready(page);
  for (let place = 0; place < right.length; place += 1) {
    for (let at = (await texts()).indexOf(right[place]); at > place; at -= 1) {
      await list.getByRole("button", { name: /^Move up/ }).nth(at).click();
    }
  }
  await check(page).click();
  await expect(card(page).getByText("✓ Correct")).toHaveCount(right.length);
});

test("a prediction hides the result of its diagram until it is answered, and then shows the working", async ({ page }) => {
  await open(page, "cards/reliability/?card=predict-doubled-web-server");
  const { picture, caption, choices, button } = cardPage(page);
  await expect(picture).toHaveAccessibleName(/\?/);
  await expect(picture).not.toContainText("98.99");
  await choices.first().click();
  await expect(button("✓ Correct")).toContainText("About 99 %");
  await expect(picture).toContainText("98.99");
  await expect(caption).toContainText("0.9999 × 0.99 = 0.9899");
});
