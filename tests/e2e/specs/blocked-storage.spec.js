// Where a browser keeps nothing (a page embedded in another site, strict settings) everything works, until one leaves.
import { availabilityLab as lab } from "../pages/availability.js";
import { answeredOf, expect, follow, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

for (const [name, block, said] of [
  [
    "blocked",
    () => {
      const get = () => {
        throw new DOMException("The operation is insecure.", "SecurityError");
      };
      Object.defineProperty(globalThis, "localStorage", { get });
    },
    "This browser keeps nothing here",
  ],
  [
    "full",
    () => {
      Storage.prototype.setItem = () => {
        throw new DOMException("full", "QuotaExceededError");
      };
    },
    "The browser's storage is full",
  ],
]) {
  test(`with storage ${name}, everything works, and every page that asks cards says what is not kept`, async ({ page }) => {
    await page.addInitScript(block);
    await open(page, "");
    await page.getByLabel("Theme").selectOption("Dark");
    await expect(page.locator("html")).toHaveAttribute("data-theme", "dark");
    await follow(page, page.getByRole("link", { name: /^Availability in series/ }), /labs/);
    await lab(page).tabs.open("Settings");
    await lab(page).text.fill("a 99%");
    await expect(lab(page).block("a, 99 %")).toBeVisible();

    await follow(page, page.getByRole("link", { name: "Quiz", exact: true }), /quiz/);
    await follow(page, page.locator("main a[href$='study/']").first(), /study/);
    const answer = page.getByRole("article").getByRole("button").first();
    await answer.click();
    await expect(page.getByRole("article").getByRole("button", { name: /✓ (Correct|Answer)/ })).toBeVisible();
    const note = page.locator("[data-announce]").filter({ hasText: said });
    await expect(note).toContainText("Save your answers as a file");
    // The answer lasts from page to page.
    await page.getByRole("link", { name: "Back to Quiz" }).click();
    for (const name of ["Course", "Search", "Course"]) {
      await page.getByRole("link", { name, exact: true }).first().click();
      await expect(page.getByRole("heading", { level: 1 })).toContainText(name, { ignoreCase: true });
    }
    await expect(note).toBeVisible();
    await page.getByText("Your cards and reviews").click();
    await expect.poll(() => answeredOf(page, "Leaderless replication and quorums")).toBe(1);
    await page.getByRole("link", { name: "Settings and backup" }).click();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Export" }).click();
    expect((await download).suggestedFilename()).toBe("faultline-progress.csv");
  });

  test(`with storage ${name}, homework warns before it begins, and does not promise to keep the answers`, async ({ page }) => {
    await page.addInitScript(block);
    await open(page, "exam/?seed=7&n=4&minutes=none&topics=cap&title=Week+3");
    await expect(page.getByRole("button", { name: "Begin" })).toBeEnabled();
    await expect(page.getByText("This browser keeps your answers.")).toHaveCount(0);
    await expect(page.getByText("Keep this page open until you have handed in.")).toBeVisible();
  });
}
