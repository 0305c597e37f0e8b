// The interview questions: twelve cards, each with an answer to say aloud, and those answers on one page.
import { cardPage } from "../pages/cards.js";
import { expect, open, test, WARM } from "../support/faultline.js";

test.use(WARM);

test("a question is predicted, watched and said aloud @phone-only", async ({ page }) => {
  await open(page, "tonight/?card=interview-quorum");
  const { picture, choices, next, question } = cardPage(page);
  await expect(picture).toBeVisible();
  await expect(page.getByText("“What is a quorum?”")).toBeHidden();
  await choices.first().click();
  await expect(picture).toContainText("stale read");
  await expect(page.getByText("“What is a quorum?”")).toBeVisible();
  await expect(page.getByText("number of replicas that must respond")).toBeHidden();
  await page.getByText("Show a model answer").click();
  await expect(page.getByText("number of replicas that must respond")).toBeVisible();
  await expect(next).toBeInViewport({ ratio: 1 });
  await next.click();
  await expect(question).toContainText("Three replicas always answer");
});

test("the round ends with a retry, and with twelve answers that fit on a sheet", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "tonight/");
  const { card, button } = cardPage(page);
  for (let nth = 1; nth <= 12; nth += 1) {
    await expect(card).toHaveAccessibleName(`Card ${nth} of 12`);
    await button("I don’t know").click();
    await button(nth < 12 ? "Next card" : "Finish").click();
  }
  await page.reload();
  await expect(page.getByText("0 of 12 right")).toBeVisible();
  await expect(page.getByRole("button", { name: "Retry the 12 you missed" })).toBeVisible();
  await page.getByRole("link", { name: "All model answers" }).last().click();
  await expect(page.getByRole("heading", { level: 1, name: "12 interview answers" })).toBeVisible();
  await page.emulateMedia({ media: "print" });
  const pdf = (await page.pdf({ format: "A4" })).toString("latin1");
  expect(pdf.match(/\/Type\s*\/Page\b/g)).toHaveLength(1);
});
