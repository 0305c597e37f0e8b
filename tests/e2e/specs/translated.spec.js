// A page that the reader's browser translates goes on saying what happens.
// pages.spec.js and every-lab.spec.js walk through all pages with the same translator.
import { labPage } from "../pages/lab.js";
import { expect, open, test } from "../support/faultline.js";
import { translatePage } from "../support/page-checks.js";

async function openTranslated(page, route) {
  await open(page, route);
  await translatePage(page);
}

test("a translated story goes on, sentence by sentence", async ({ page }) => {
  await openTranslated(page, "labs/quorum/");
  const { story } = labPage(page, "quorum");
  const seen = story.text;
  await expect.poll(seen).toMatch(/REPLICA, SO THERE ARE N\s=\s3/);
  await story.goTo(2);
  // The result is appended once the step has played.
  await expect.poll(seen, { timeout: 15_000 }).toContain("WRITE QUORUM");
  expect(await seen()).not.toMatch(/N\s=\s3/);
  await story.goTo(3);
  await expect.poll(seen).toContain("WHAT DOES BEN GET?");
  await story.choices.first().click();
  // An outcome's result replaces its sentence.
  await expect.poll(seen, { timeout: 15_000 }).toContain("STALE READ");
  expect(await seen()).not.toMatch(/READ QUORUM|BEN ASKS/);
});

test("a translated result follows what is typed", async ({ page }) => {
  await openTranslated(page, "labs/availability/?d=a+99%25");
  await labPage(page, "availability").tabs.open("Settings");
  await page.getByRole("textbox", { name: /DIAGRAM AS TEXT/ }).fill("a 99% > b 99%");
  await expect(page.locator(".lab-result")).toContainText("98.01 %");
  await expect(page.locator(".ledger")).toContainText("0.99 × 0.99 = 0.9801");
});
