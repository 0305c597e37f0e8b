// Page object for Quiz and its dialogs.

/** @param {import("@playwright/test").Page} page */
export function quizPage(page) {
  const dialog = page.getByRole("dialog", { name: "Your topics" });
  const change = page.getByRole("button", { name: /^Change/ });
  return {
    next: page.getByRole("region", { name: "Next" }),
    /** The main button. */
    onward: page.getByRole("link", { name: /^(Start|Continue) with/ }),
    topics: page.getByRole("region", { name: "Your topics" }).getByRole("listitem").getByRole("link"),
    days: page.locator(".week-day"),
    change,
    dialog,
    /** @param {string} date such as `2027-02-01` */
    async plan(date) {
      await page.getByLabel("Enter its date").fill(date);
      await page.getByRole("button", { name: "Make a plan" }).click();
    },
    /** @param {string[]} titles */
    async chooseTopics(titles) {
      await change.click();
      for (const name of titles) await dialog.getByRole("checkbox", { name, exact: true }).check();
      for (const box of await dialog.getByRole("checkbox").all()) {
        const title = await box.evaluate((box) => box.closest("label")?.textContent?.trim() ?? "");
        if (!titles.includes(title)) await box.uncheck();
      }
      await dialog.getByRole("button", { name: "Save" }).click();
    },
    async openSettings() {
      await change.click();
      await dialog.getByRole("button", { name: "Settings and backup" }).click();
    },
  };
}
