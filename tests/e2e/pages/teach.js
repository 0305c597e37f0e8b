// Page object for the page Your course.
import { expect, open } from "../support/faultline.js";

/**
 * Downloads the selected cards and returns the file's path.
 * @param {import("@playwright/test").Page} page
 * @param {"Anki" | "Moodle" | "GIFT" | "CSV"} format
 */
export async function saveCards(page, format) {
  await page.locator(".card-export").getByRole("combobox", { name: "Format" }).selectOption({ label: format });
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: /^Download/ }).click();
  const file = await download;
  await expect(page.getByRole("status").filter({ hasText: `saved as ${file.suggestedFilename()}` })).toBeVisible();
  return file.path();
}

/**
 * Chooses a ready-made LMS package and returns its file name.
 * @param {import("@playwright/test").Page} page
 * @param {string} contents
 * @param {string} format
 */
export async function choosePackage(page, contents, format) {
  await open(page, "teachers/course/");
  await (await openHandout(page, "LMS package")).getByText("Ready-made packages").click();
  await page.getByRole("combobox", { name: "Contents" }).selectOption({ label: contents });
  await page.getByRole("combobox", { name: "Standard" }).selectOption({ label: format });
  return page.getByRole("link", { name: "Download the package" }).getAttribute("download");
}

/** Opens the handout whose name starts so, and returns its form. */
export async function openHandout(page, name) {
  const handout = page.locator(".handouts > div > details").filter({ has: page.locator("summary b", { hasText: name }) });
  if ((await handout.getAttribute("open")) === null) await handout.locator("summary").first().click();
  return handout;
}

export async function addTopics(page, titles) {
  await page.getByRole("button", { name: "Add topics" }).click();
  for (const name of titles) await page.getByRole("dialog").getByRole("checkbox", { name, exact: true }).check();
  await page.getByRole("button", { name: "Done" }).click();
}
