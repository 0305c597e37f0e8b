// The lab on alarms: its story, months without trouble, and the rules for Prometheus.
import { readFile } from "node:fs/promises";
import { expect, open, openWhole, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

const LAB = "labs/alarm/";

/** The parts of the lab, by role and name. */
function lab(page) {
  return {
    picture: page.getByRole("region", { name: "The run" }).getByRole("img").first(),
    story: page.getByRole("region", { name: "Story" }),
    verdicts: page.locator(".promises-line"),
    button: (name) => page.getByRole("button", { name }),
  };
}

test("a student hears when the phone rings, ends the alarm, and goes on to a small shop", async ({ page }) => {
  await open(page, LAB);
  const { story, picture, verdicts, button } = lab(page);
  await expect(story).toContainText("Her phone rings after 52 seconds", { timeout: 15_000 });
  await expect(picture).toHaveAccessibleName(/Ana’s phone rings/);
  await button("Let only one in a hundred fail").click();
  await expect(story).toContainText("rings after 3.6 hours", { timeout: 15_000 });
  await button("Let all fail, but only for 10 minutes").click();
  await button("For an hour").click();
  await expect(story).toContainText("✓ Right: For an hour", { timeout: 15_000 });
  await expect(verdicts).toContainText("1 promise broken", { timeout: 15_000 });
  await button("Look at the last 5 minutes, too").click();
  await expect(page.getByLabel("Each rule has a short window, too")).toBeChecked();
  await expect(story).toContainText("quiet five minutes after the errors", { timeout: 15_000 });
  await button("Let Ana sleep").click();
  await expect(page.getByRole("heading", { name: "Let her sleep" })).toBeVisible();
});

test("months without trouble show that small services have false alarms", async ({ page }) => {
  await open(page, LAB);
  await lab(page).button("False alarms").click();
  await expect(page.getByRole("row", { name: /^10 3\.\d ± 0\.\d 3\.6/ })).toBeVisible({ timeout: 60_000 });
  await expect(page.getByRole("row", { name: /^1,000 0 / })).toBeVisible();
});

test("all rules are saved as a file for Prometheus, or only those of the run", async ({ page }) => {
  await open(page, `${LAB}?short=off&ticket=off`);
  await lab(page).button("Prometheus").click();
  const save = async () => {
    const saved = page.waitForEvent("download");
    await lab(page).button("Save the rules").click();
    const file = await saved;
    expect(file.suggestedFilename()).toBe("error-budget.rules.yml");
    return readFile(await file.path(), "utf8");
  };
  const all = await save();
  expect(all).toContain("ratio_rate1h > 14.4 * 0.001");
  expect(all).toContain("ErrorBudgetBurn3d");
  await page.getByLabel("Only the alarms that this run has").check();
  const own = await save();
  expect(own).toContain("ratio_rate1h > 14.4 * 0.001");
  expect(own).not.toContain("ratio_rate5m");
});

for (const query of ["", "?errors=0s%200.05%25&load=10"]) {
  test(`axe is content with ${query || "the story"}`, { tag: "@phone" }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openWhole(page, `${LAB}${query}`);
    await expect(page.locator(".drawer").first()).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await expectToFit(page);
  });
}
