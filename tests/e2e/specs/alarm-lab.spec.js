// The alerting lab: its story, false alarms and the Prometheus export.
import { readFile } from "node:fs/promises";
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the picture, the settings and the verdicts", async ({ page }) => {
  const lab = await openLab(page, "alarm");
  const { story } = lab;
  await expect(story.region).toContainText("Her phone rings after 52 seconds");
  await expect(lab.region("The run").getByRole("img").first()).toHaveAccessibleName(/Ana’s phone rings/);
  await story.follow("Let only one in a hundred fail");
  await expect(story.region).toContainText("rings after 3.6 hours");
  await story.follow("Let all fail, but only for 10 minutes", "For an hour");
  await expect(story.region).toContainText("✓ Right: For an hour");
  await expect(lab.verdicts.summary).toContainText("1 promise broken");
  await story.follow("Look at the last 5 minutes, too");
  await expect(lab.setting("Each rule has a short window, too")).toBeChecked();
  await expect(story.region).toContainText("quiet five minutes after the errors");
  await story.follow("Let Ana sleep");
  await expect(page.getByRole("heading", { name: "Let her sleep" })).toBeVisible();

  await test.step("only a small service has false alarms", async () => {
    await lab.reopen();
    await lab.tabs.open("False alarms");
    await expect(page.getByRole("row", { name: /^10 3\.\d ± 0\.\d 3\.6/ })).toBeVisible({ timeout: 60_000 });
    await expect(page.getByRole("row", { name: /^1,000 0 / })).toBeVisible();
  });

  await test.step("the Prometheus export has all rules, or only those of the run", async () => {
    await lab.reopen("short=off&ticket=off");
    await lab.tabs.open("Prometheus");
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
    await lab.setting("Only the alarms that this run has").check();
    const own = await save();
    expect(own).toContain("ratio_rate1h > 14.4 * 0.001");
    expect(own).not.toContain("ratio_rate5m");
  });
});
