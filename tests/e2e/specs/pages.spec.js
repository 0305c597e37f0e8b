// The checks that every page must pass: metadata, layout, accessibility and translation. For labs see every-lab.spec.js.
import { expect, open, ROUTES, STILL, test } from "../support/faultline.js";
import { expectNoViolations, expectToFit } from "../support/look.js";
import {
  asPhone,
  atSize,
  expectMetadata,
  expectNoAnimation,
  expectPhoneLayout,
  expectToLeaveTranslatedPage,
  translatePage,
} from "../support/page-checks.js";

test.use(STILL);

const lessons = ROUTES.filter((route) => /^topics\/./.test(route));
const decks = ROUTES.filter((route) => /^cards\/./.test(route));
const others = ROUTES.filter((route) => !/^(labs|topics|cards)\/./.test(route));

/** Pages that must also fit a screen of 320 pixels. */
const NARROW_PAGES = ["study/", "deck/", "exam/", "progress/"];

const LESSONS_WITH_WIDE_TABLES = ["topics/rebalancing/", "topics/durability/", "topics/scaling/"];

async function expectTablesToFit(page) {
  const tables = page.locator(".lesson .scroll");
  expect(await tables.count()).toBeGreaterThan(1);
  expect(await tables.evaluateAll((all) => all.filter((table) => table.scrollWidth > table.clientWidth).length)).toBe(0);
}

/** Loads a page and checks it. `axe` lists the screens, "desktop" and "phone", on which to run axe. */
async function checkPage(page, route, axe) {
  await open(page, route);
  await page.locator(".lesson-fold").evaluateAll((folds) => folds.map((fold) => fold.toggleAttribute("open", true)));
  await expectMetadata(page, route);
  await expectToFit(page);
  await expectNoAnimation(page);
  if (NARROW_PAGES.includes(route)) await atSize(page, { width: 320, height: 568 }, () => expectToFit(page));
  await asPhone(page, async () => {
    await expectPhoneLayout(page);
    if (LESSONS_WITH_WIDE_TABLES.includes(route)) await expectTablesToFit(page);
    if (axe.includes("phone")) await expectNoViolations(page);
  });
  if (axe.includes("desktop")) await expectNoViolations(page);
  await translatePage(page);
  await expectToLeaveTranslatedPage(page);
}

// The first lesson and the first deck stand for the phone layout of their template.
for (const route of [...others, lessons[0], decks[0]]) {
  test(`/${route} opens by its URL, fits, is accessible and survives translation`, ({ page }) =>
    checkPage(page, route, ["desktop", "phone"]));
}

// Each lesson has figures and tables of its own.
test("every other lesson opens by its URL, fits, is accessible and survives translation", async ({ page }) => {
  test.setTimeout(lessons.length * 20_000);
  for (const route of lessons.slice(1)) await test.step(route, () => checkPage(page, route, ["desktop"]));
});

// Decks differ only in their text, and tests/native/pages.rs checks the headings, ids and names of each.
test("every other deck opens by its URL, fits and survives translation", async ({ page }) => {
  test.setTimeout(decks.length * 10_000);
  for (const route of decks.slice(1)) await test.step(route, () => checkPage(page, route, []));
});

test("a lesson's table that is stacked on a phone names its first column too", async ({ page }) => {
  await open(page, "topics/quorums/");
  await asPhone(page, () => expect(page.getByRole("rowheader", { name: "N, W, R: 3, 3, 1" })).toBeVisible());
});
