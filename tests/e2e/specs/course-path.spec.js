// From a lesson or a story to the next step: the first screen, the round of five cards and Continue.
import { cardPage } from "../pages/cards.js";
import { openLab } from "../pages/lab.js";
import { expect, follow, open, STILL, seedStorage, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

for (const topic of ["quorums", "cap", "reliability"]) {
  test(`the ${topic} lesson starts with its text and marks its advanced part`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 664 });
    await open(page, `topics/${topic}/`);
    await expect(page.getByText(/^\d+ min read, plus \d+ min of optional detail$/)).toBeInViewport();
    await expect(page.locator(".define > p").nth(1)).toBeInViewport({ ratio: 0.5 });
    await page.locator("summary", { hasText: "On this page" }).click();
    await page.getByRole("link", { name: "Advanced topics" }).click();
    await expect(page.getByRole("heading", { name: "Advanced topics" })).toBeInViewport();
  });
}

test("a folded section opens for a link to it, and for printing", async ({ page }) => {
  const opened = page.locator(".lesson-fold[open] > summary > *");
  for (const link of ["?section=delay", "#delay"]) {
    await page.goto("about:blank");
    await open(page, `topics/cap/${link}`);
    await expect(opened).toHaveId("delay");
    await expect(opened).toBeInViewport();
  }
  await page.getByRole("navigation", { name: "On this page" }).getByRole("link", { name: "Common myths" }).click();
  await expect(opened).toHaveCount(2);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await expect(page.locator(".lesson-fold:not([open])")).toHaveCount(0);
});

test("myths show no internal labels", async ({ page }) => {
  await open(page, "doubts/");
  await expect(page.getByRole("main")).not.toContainText(/interview-qa|reliability-vs-performance/);
});

test("a finished story reads Story done, and Continue opens the same step on Course, on Quiz and on the home page", async ({ page }) => {
  await seedStorage(page, "faultline.activity", "faultline-activity,1\nstory,quorum,,1764000110000\nstory,availability,,1764000110000\n");
  await open(page, "course/");
  await expect(page.getByRole("link", { name: /Availability in series.*Story done$/ })).toBeVisible();
  for (const path of ["course/", "quiz/", ""]) {
    await open(page, path);
    await expect(page.getByRole("link", { name: /^Continue/ })).toHaveAttribute("href", /labs\/cap\//);
  }
});

test("a core story leads through five cards to the same Continue as Quiz has", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  await lab.story.openEveryStep();
  await follow(page, page.getByRole("link", { name: "Try five cards" }), /cards\/quorums\/\?round=quorum$/);
  for (const nth of [1, 2, 3, 4, 5]) {
    await expect(page.locator(".set-header .card-place")).toHaveText(`${nth} of 5`);
    await cardPage(page).pass();
  }
  await expect(page.getByText("0 of 5 right")).toBeVisible();
  const onward = page.getByRole("link", { name: /^Continue/ });
  await expect(onward).toHaveText("Continue with ten cards");
  await page.getByRole("link", { name: "Stop here" }).click();
  await expect(page.getByRole("region", { name: "Next" }).getByRole("link")).toHaveText("Continue with ten cards");
});
