// A page that the reader's browser translates goes on saying what happens.
// pages.spec.js walks through all pages with the same translator.
import { expect, open, test } from "../support/faultline.js";
import { translate } from "../support/translator.js";

/** Pages that change while they are looked at. */
const PAGES = ["", "labs/queues/", "topics/cap/", "cards/cap/", "study/", "exam/"];

async function openTranslated(page, route) {
  await open(page, route);
  // The page watches for translators as soon as it stands.
  await page.waitForLoadState("networkidle");
  await page.evaluate(translate);
}

test("a translated story goes on, sentence by sentence", async ({ page }) => {
  await openTranslated(page, "labs/quorum/");
  const story = page.locator(".story");
  const seen = () => story.locator(".say").innerText();
  await expect.poll(seen, { timeout: 15_000 }).toContain("SO ANA IS TOLD: DONE");
  await story.locator(".story-steps button").nth(3).click();
  await expect.poll(seen, { timeout: 15_000 }).toContain("THAT ONE HAS THE 2");
  expect(await seen()).not.toContain("so Ana is told: done");
});

test("a translated result follows what is typed", async ({ page }) => {
  await openTranslated(page, "labs/availability/?d=a+99%25");
  await page.getByRole("textbox", { name: /DIAGRAM AS TEXT/ }).fill("a 99% > b 99%");
  const result = page.locator("section, div").filter({ hasText: "98.01 %" });
  await expect(result.first()).toBeVisible();
  await expect(page.getByText("2.00 NINES")).toHaveCount(0);
});

test("pages can be left and found again while it is translated", async ({ page }) => {
  test.slow();
  for (const route of PAGES) {
    await openTranslated(page, route);
    const link = page.getByRole("navigation").first().getByRole("link").last();
    await link.click();
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await page.goBack();
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
    await expect(page.locator("#panic")).toHaveCount(0);
  }
});
