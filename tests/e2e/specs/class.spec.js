// A lecturer puts the reports of an exam together.
import { examPage } from "../pages/exam.js";
import { expect, open, test } from "../support/faultline.js";
import { sample } from "../support/samples.js";

test("the reports of a class become a table, and the common mistake leads to its run", async ({ page }) => {
  // Two students hand in the same exam, with the first choice of each question.
  const reports = [];
  for (const name of ["Mia", "Noah"]) {
    await open(page, "exam/?seed=7&n=5&minutes=10&topics=quorums");
    await page.getByRole("button", { name: "Begin" }).click();
    await examPage(page).handIn();
    await examPage(page).share();
    await page.getByLabel("Your name").fill(name);
    await page.evaluate(() => {
      navigator.clipboard.writeText = (text) => ((window.copied = text), Promise.resolve());
    });
    await page.getByRole("button", { name: "Copy the report" }).click();
    reports.push(await page.evaluate(() => window.copied));
    await page.getByRole("button", { name: "Delete this result" }).click();
  }
  expect(reports[0]).toMatch(/^Name: Mia\nFaultline: 0 of 5 right/);
  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(reports.join("\n\n"));
  await expect(page.locator("[data-announce]").filter({ hasText: "2 reports." })).toBeVisible();
  await expect(page.getByRole("row", { name: /^Noah/ })).toContainText("0 of 5");
  await expect(page.getByText("2 of 2 left it blank").first()).toBeVisible();
  const others = Array.from({ length: 28 }, (_, nth) => reports[0].replace("Mia", `Student ${nth}`));
  // A paste is one input event, whereas `fill` makes one for each of these thousand lines.
  await page.getByLabel("Paste the reports").evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  }, [...reports, ...others, reports[1]].join("\n\n"));
  await expect(page.getByRole("row").filter({ hasText: "0 of 5" })).toHaveCount(30);
  await expect(page.getByText("30 of 30 left it blank").first()).toBeVisible();
  await page.getByRole("link", { name: "Show it in the lab" }).first().click();
  await expect(page).toHaveURL(/labs\//);
  await page.goBack();
  await expect(page.locator("[data-announce]").filter({ hasText: "30 reports." })).toBeVisible();
  await expect(page.getByLabel("Paste the reports")).toHaveValue(/^Name: Mia/);
});

test("saved emails are decoded, and students with the same name all count", async ({ page }) => {
  await open(page, "class/");
  const files = ["report-base64.eml", "report-html-only.eml", "two-students-one-name.txt", "keys-padded.csv"];
  await page.getByLabel("Or open text files or saved emails").setInputFiles(files.map(sample));
  await expect(page.locator("[data-announce]").filter({ hasText: "3 reports." })).toBeVisible();
  await expect(page.getByRole("row", { name: /^Zoë Beispiel/ })).toContainText("2 of 4");
  await expect(page.getByRole("row", { name: /^Sam Example \(2\)/ })).toContainText("0 of 4");
  await expect(page.getByText("The report of Zoë Beispiel appears twice")).toBeVisible();
  await expect(page.getByText("No report was found in keys-padded.csv.")).toBeVisible();
  await page.getByRole("button", { name: "Remove the files" }).click();
  await expect(page.getByRole("row")).toHaveCount(0);
});
