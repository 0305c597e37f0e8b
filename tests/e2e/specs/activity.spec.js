// Progress in labs and lessons: what is recorded, where "Continue" leads, and backups.
import { readFileSync } from "node:fs";
import { labPage, openLab } from "../pages/lab.js";
import { expect, open, STILL, seedStorage, test } from "../support/faultline.js";

const KEY = "faultline.activity";
const RELEASED = readFileSync(new URL("../../saved/activity-1.txt", import.meta.url), "utf8");

test.use(STILL);

/** @param {import("@playwright/test").Page} page */
const continueBar = (page) => page.getByRole("region", { name: "Next", exact: true });
/** @param {import("@playwright/test").Page} page */
const totals = (page) => page.getByRole("list", { name: "Totals" }).getByRole("listitem");

test("Continue opens the step where the student stopped, whatever was presented or embedded since", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  await lab.story.goTo(3);
  const caption = await lab.story.caption.innerText();

  await labPage(page, "cap").open("present=1");
  await page.getByRole("button", { name: "Step 2" }).click();
  await lab.expectParameter("present", "2");
  await labPage(page, "cap").open("embed=1&store=1");
  await lab.story.goTo(2);

  await open(page, "course/");
  await expect(page.getByRole("link", { name: /Step \d+ of/ })).toHaveText([/Quorums.*Step 3 of/]);

  await open(page, "");
  await expect(continueBar(page)).toContainText(/You stopped at step 3 of \d+ Quorums/);
  await continueBar(page).getByRole("link", { name: "Continue" }).click();
  await expect(lab.story.currentStep).toHaveAccessibleName("Step 3");
  await expect(lab.story.caption).toHaveText(caption);
  await expect(lab.linkWarnings).toHaveCount(0);
});

test("a story, a goal and a lesson appear in another tab, and the goal stays ticked", async ({ page, context }) => {
  const overview = await context.newPage();
  await open(overview, "course/");
  await page.bringToFront();
  const lab = await openLab(page, "availability");
  await lab.story.openEveryStep();
  await lab.challenges.selectGoal(0);
  await lab.challenges.showSolution();
  await expect(lab.challenges.reached).toBeVisible();
  await lab.challenges.selectGoal(1);
  await lab.tabs.open("Settings");
  await expect(page.getByLabel("The same diagram as text")).toHaveValue("web 99.9% > db 99.9%");
  await page.getByLabel("The same diagram as text").fill("(web 99.9% | spare 99.9%) > (db 99.9% | replica 99.9%)");
  await expect(lab.challenges.reached).toBeVisible();
  // The tick is saved after it has been painted.
  await expect(totals(overview).nth(1)).toHaveText(/^1 of/);
  await lab.open();
  await lab.challenges.open();
  await expect(lab.challenges.goals.nth(1)).toHaveText(/solved$/);
  // "Show me" earns no tick.
  await expect(lab.challenges.goals.first()).not.toHaveText(/solved$/);

  await open(page, "topics/cap/");
  await page.getByRole("heading", { name: "Cards", exact: true }).scrollIntoViewIfNeeded();
  await expect(totals(overview)).toHaveText([/^1 of \d+ labs/, /^1 of \d+ lab challenges/, /^1 of \d+ lessons/]);
  await open(page, "");
  await expect(continueBar(page)).toContainText("ten cards");
});

test("activity is exported, deleted and restored, and a damaged line is set aside", async ({ page, context }) => {
  await seedStorage(page, KEY, `${RELEASED}step,cap,two,1\n`);
  await open(page, "quiz/?show=settings");
  const course = await context.newPage();
  await open(course, "course/");
  await page.bringToFront();
  const notice = page.getByText("Some of your progress in labs and lessons could not be read");
  await expect(notice).toBeVisible();
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: "Export" }).click();
  const backup = await (await download).path();

  const deleteAll = page.getByRole("button", { name: /delete/i });
  await deleteAll.click();
  await deleteAll.click();
  await expect(totals(course)).toHaveText([/^0 /, /^0 /, /^0 /]);
  await expect(notice).toBeHidden();

  await page.getByLabel("Import").setInputFiles(backup);
  // One of the two solved challenges is unlisted. It is not counted, but it is restored.
  await expect(totals(course)).toHaveText([/^1 /, /^1 /, /^1 /]);
  await expect(notice).toBeVisible();
  expect(await page.evaluate((key) => localStorage.getItem(key), KEY)).toBe(RELEASED);
});
