// Page object for the Teach page and the card export.
import { expect, open } from "../support/faultline.js";

/**
 * Downloads the selected cards and returns the file's path.
 * @param {import("@playwright/test").Page} page
 * @param {"Anki" | "Moodle" | "GIFT" | "CSV"} format
 */
export async function saveCards(page, format) {
  await page.getByRole("radio", { name: format }).check();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Download/ }).click();
  const file = await download;
  await expect(page.getByRole("status").filter({ hasText: `saved as ${file.suggestedFilename()}` })).toBeVisible();
  return file.path();
}

/**
 * Chooses an LMS package on the Teach page and returns its file name.
 * @param {import("@playwright/test").Page} page
 * @param {string} contents
 * @param {string} format
 */
export async function choosePackage(page, contents, format) {
  await open(page, "teachers/");
  await page.getByRole("combobox", { name: "Contents" }).selectOption({ label: contents });
  await page.getByRole("combobox", { name: "Format" }).selectOption({ label: format });
  return page.getByRole("link", { name: "Download the package" }).getAttribute("download");
}
