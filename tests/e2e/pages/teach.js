// Page object for the page Your course.
import { readFileSync } from "node:fs";
import { unpackDownload } from "../support/course.js";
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
  await expect(page.locator("[data-announce]").filter({ hasText: `saved as ${file.suggestedFilename()}` })).toBeVisible();
  return file.path();
}

/**
 * Chooses a ready-made LMS package, and returns the button that downloads it.
 * @param {import("@playwright/test").Page} page
 * @param {string} contents
 * @param {string} format
 */
export async function choosePackage(page, contents, format) {
  await open(page, "teachers/course/");
  await (await openHandout(page, "LMS package")).getByText("Ready-made packages").click();
  await page.getByRole("combobox", { name: "Contents" }).selectOption({ label: contents });
  await page.getByRole("combobox", { name: "Standard" }).selectOption({ label: format });
  return page.getByRole("button", { name: "Download the package" });
}

/**
 * Presses a button that makes a package, and unpacks the download.
 * @param {import("@playwright/test").Locator} button
 */
export async function unpackFrom(button) {
  const [download] = await Promise.all([button.page().waitForEvent("download"), button.click()]);
  return unpackDownload(download);
}

/** Opens the handout whose name starts so, and returns its form. */
export async function openHandout(page, name) {
  const handout = page.locator(".handouts > div > details").filter({ has: page.locator("summary b", { hasText: name }) });
  if ((await handout.getAttribute("open")) === null) await handout.locator("summary").first().click();
  return handout;
}

/**
 * Adds a homework to the open course, and returns the form of all homeworks.
 * @param {import("@playwright/test").Page} page
 */
export async function addHomework(page) {
  const form = await openHandout(page, "Homework");
  await form.getByRole("button", { name: "Add a homework" }).click();
  await expect(form.getByLabel("Title")).toBeFocused();
  return form;
}

/**
 * Chooses exactly the questions that these searches find first.
 * @param {import("@playwright/test").Page} page
 * @param {import("@playwright/test").Locator} form
 * @param {string[]} searches
 */
export async function chooseQuestions(page, form, searches) {
  await form.getByRole("button", { name: "Choose the questions" }).click();
  const dialog = page.getByRole("dialog", { name: "Choose the questions" });
  await dialog.getByRole("button", { name: /^Untick all/ }).click();
  for (const words of searches) {
    await dialog.getByRole("searchbox").fill(words);
    await dialog.getByRole("checkbox", { checked: false }).first().click();
  }
  await dialog.getByRole("button", { name: "Use these questions" }).click();
}

export async function addTopics(page, titles) {
  await page.getByRole("button", { name: "Add topics" }).click();
  for (const name of titles) await page.getByRole("dialog").getByRole("checkbox", { name, exact: true }).check();
  await page.getByRole("button", { name: "Done" }).click();
}

/**
 * Opens Your course, and there a course file with this text.
 * @param {import("@playwright/test").Page} page
 * @param {string} text
 */
export async function openCourseFile(page, text) {
  await open(page, "teachers/course/");
  await page.getByLabel("Open a file").setInputFiles({ name: "course.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  await expect(page.getByText("Nothing that was in this browser has been replaced.")).toBeVisible({ timeout: 30_000 });
}

/**
 * Saves the open course, and returns the file's text.
 * @param {import("@playwright/test").Page} page
 */
export async function saveCourseFile(page) {
  const file = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save as a file" }).click();
  return readFileSync(await (await file).path(), "utf8");
}

/**
 * Returns the link in a handout's field with this label.
 * @param {import("@playwright/test").Page} page
 * @param {string} handout
 * @param {string} label
 */
export async function linkOf(page, handout, label) {
  return (await openHandout(page, handout)).getByRole("textbox", { name: label }).inputValue();
}

/**
 * Makes the course's package and unpacks it. A setting that is not given stays as it is.
 * @param {import("@playwright/test").Page} page
 * @param {string} [format]
 * @param {"one" | "each"} [score]
 */
export async function downloadPackage(page, format, score) {
  const form = await openHandout(page, "LMS package");
  if (format) await form.getByRole("combobox", { name: "Format" }).selectOption(format);
  if (score) await form.getByRole("combobox", { name: "Score" }).selectOption(score);
  return unpackFrom(form.getByRole("button", { name: "Download package" }));
}
