// The alerting lab: its story, false alarms and the Prometheus export.
import { readFile } from "node:fs/promises";
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story drives the picture, the settings and the verdicts", async ({ page }) => {
  const lab = await openLab(page, "alarm");
  const { story } = lab;
  await story.follow("Make every request fail");
  await expect(lab.picture).toHaveAccessibleName(/98\s% of the error budget is left. Ana is being paged/);
  await expect(lab.caption).toContainText("Ana is paged after 52 s");
  await story.follow("Make only 1 in 100 fail", "After 3.6 hours");
  await expect(lab.caption).toContainText("burn rate of 10, so Ana is paged after 3.6 h");
  await story.follow("Try a ten-minute outage");
  await expect(lab.caption).toContainText("the alert is still firing");
  await story.follow("An hour");
  await expect(story.verdict).toHaveText("You predicted it: “An hour”.");
  await lab.tabs.open("This run");
  await expect(lab.verdicts.violated("The alert resets within 30 minutes")).toBeVisible();
  await lab.tabs.open("Guide");
  await story.follow("Add a short window");
  await expect(lab.setting("Check a short window too")).toBeChecked();
  await expect(lab.caption).toContainText("reset 4.9 min after the errors");

  await test.step("only a small service has false alarms", async () => {
    await lab.reopen();
    await lab.tabs.open("Theory");
    await expect(page.getByRole("row", { name: /^10 3\.\d ± 0\.\d 3\.6/ })).toBeVisible({ timeout: 60_000 });
    await expect(page.getByRole("row", { name: /^1,000 0 / })).toBeVisible();
  });

  await test.step("the Prometheus export has all rules, or only those of the run", async () => {
    await lab.reopen("short=off&ticket=off");
    await lab.tabs.open("Settings");
    await lab.tabs.advanced.getByText("Advanced").click();
    const save = async () => {
      const download = page.waitForEvent("download");
      await lab.button("Save the rules").click();
      const file = await download;
      expect(file.suggestedFilename()).toBe("error-budget.rules.yml");
      return readFile(await file.path(), "utf8");
    };
    const all = await save();
    expect(all).toContain("ratio_rate1h > 14.4 * 0.001");
    expect(all).toContain("ErrorBudgetBurn3d");
    await lab.setting("Only the rules enabled in this run").check();
    await lab.setting("Timeout: slower requests count as failures").selectOption("250ms");
    const own = await save();
    expect(own).toContain("ratio_rate1h > 14.4 * 0.001");
    expect(own).not.toContain("ratio_rate5m");
    expect(own).toContain('le="0.25"');
  });
});
