// @ts-check
// Typing on an iPhone, which zooms in on a field with text under 16 px, and whose decimal keypad has no minus sign.
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { LAB_IDS, labPage } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { expectNoProblems } from "../support/layout-probe.js";
import { expectToFit } from "../support/look.js";
import { sample } from "../support/samples.js";

/** @typedef {import("@playwright/test").Page} Page */

test.use({ ...STILL, viewport: { width: 390, height: 664 } });

const PAGES = ["deck/", "exam/", "study/", "search/", "progress/", "teachers/course/", "teachers/cards/"];

/**
 * Checks the text size of every field, including those in closed tabs and folds.
 * @param {Page} page
 */
function expectNoSmallField(page) {
  return expectNoProblems(
    page,
    ({ all, describe }) => {
      const typed = "input:not([type=checkbox], [type=radio], [type=range], [type=file])";
      const fields = all(`${typed}, select, textarea, faultline-editor`);
      return fields.filter((field) => parseFloat(getComputedStyle(field).fontSize) < 16).map(describe);
    },
    null,
  );
}

test("no field of a lab has text under 16 px @phone-only", async ({ page }) => {
  test.slow();
  await labPage(page, "quorum").open("seed=1");
  for (const id of LAB_IDS) {
    await test.step(id, async () => {
      const lab = labPage(page, id);
      await lab.reopen("seed=1");
      await lab.tabs.showAll();
      await expectNoSmallField(page);
    });
  }
});

test("no field of the other pages has text under 16 px @phone-only", async ({ page }) => {
  for (const path of [...PAGES, "write/"]) {
    await test.step(path, async () => {
      await open(page, path);
      await expectNoSmallField(page);
      await expectToFit(page);
    });
  }
});

test("an availability of six nines fits its field @phone-only", async ({ page }) => {
  await labPage(page, "availability").open("mode=play");
  const field = page.locator(".amount input[type=text]").filter({ visible: true }).first();
  await field.fill("99.9999");
  await field.press("Enter");
  await expect(field).toHaveValue("99.9999");
  expect(await field.evaluate((input) => input.scrollWidth - input.clientWidth)).toBe(0);
});

const NEGATIVE = readFileSync(sample("story-negative.toml"), "utf8");

/**
 * Opens a story of the availability lab, and returns the field for its answer.
 * @param {Page} page
 * @param {string} story
 */
async function openStory(page, story) {
  await open(page, `labs/availability/#story=1.${deflateRawSync(story).toString("base64url")}`);
  return page.getByLabel("Your answer");
}

test("a negative answer is typed with digits and the sign key @phone-only", async ({ page }) => {
  const field = await openStory(page, NEGATIVE);
  const signKey = page.getByRole("button", { name: "Change the sign" });
  await signKey.tap();
  await expect(field).toBeFocused();
  await page.keyboard.type("12");
  await expect(field).toHaveValue("-12");

  await signKey.tap();
  await expect(field).toHaveValue("12");
  await signKey.tap();
  await page.getByRole("button", { name: "Check" }).tap();
  await expect(page.getByText("You predicted it: -12 min.")).toBeVisible();
});

test("a positive answer has the same keys, so they give no sign away @phone-only", async ({ page }) => {
  const field = await openStory(page, NEGATIVE.replace("-12 min", "12 min"));
  await expect(field).toHaveAttribute("inputmode", "decimal");
  await expect(page.getByRole("button", { name: "Change the sign" })).toBeInViewport({ ratio: 1 });
});
