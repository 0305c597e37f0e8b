// The evening before an interview: twelve questions in one window, and their answers on one page.
import { cardPage } from "../pages/cards.js";
import { expect, open, test } from "../support/faultline.js";

const choices = (page) => page.getByRole("list", { name: "Choices" }).getByRole("button");

for (const [name, width, height] of [["a desktop", 1280, 800], ["a phone @phone-only", 390, 844]]) {
  test(`a question is guessed, watched, said aloud and judged in one window of ${name}`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await open(page, "tonight/?card=interview-quorum");
    const fits = () => page.getByRole("article").evaluate((card) => card.getBoundingClientRect().bottom <= innerHeight);
    await expect(cardPage(page).picture).toBeVisible();
    expect(await fits()).toBe(true);
    await choices(page).first().click();
    await expect(cardPage(page).picture).toContainText("stale read");
    expect(await fits()).toBe(true);
    await page.getByRole("button", { name: "Now say it aloud" }).click();
    await expect(page.getByText("“What is a quorum?”")).toBeVisible();
    expect(await fits()).toBe(true);
    await page.getByRole("button", { name: "Show a model answer" }).click();
    await expect(page.getByText("number of replicas that must respond")).toBeVisible();
    expect(await fits()).toBe(true);
    await page.keyboard.press("1");
    await expect(cardPage(page).question).toContainText("Three replicas always answer");
  });
}

test("an evening ends with what went well, what comes again, and twelve answers that fit on a sheet", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "tonight/");
  for (let nth = 1; nth <= 12; nth += 1) {
    await expect(page.getByText(`${nth} of 12`, { exact: true })).toBeVisible();
    await page.keyboard.press("a");
    await page.getByRole("button", { name: "Now say it aloud" }).click();
    await page.getByRole("button", { name: "Show a model answer" }).click();
    await page.getByRole("button", { name: nth === 3 ? "Not quite" : "I said it" }).click();
  }
  await expect(page.getByRole("heading", { level: 1, name: /^\d+ of 12 went well$/ })).toBeVisible();
  await page.reload();
  await page.getByRole("button", { name: /^Repeat/ }).click();
  await expect(page.getByText(/^Once more: 1 of \d+/)).toBeVisible();
  await open(page, "tonight/?page=answers");
  await expect(page.getByRole("heading", { level: 1, name: "12 answers for tomorrow" })).toBeVisible();
  await page.emulateMedia({ media: "print" });
  const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
  expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
});
