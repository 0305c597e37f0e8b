// The replication log lab.
import { enter, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the log format, the script and a prediction drive the picture", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "replication_log");
  const stage = lab.region("The log and the tables");
  await expect(stage).toContainText("evaluates NOW() with its own clock");
  await lab.setting("Log format").selectOption({ label: "row-based (logical log)" });
  await expect(stage).toContainText("gives every follower the same data as the leader.");
  await lab.expectParameter("log", "row");

  const script = lab.setting("Script as text, one line per second");
  await enter(script, "insert author=ann\ndrop posts");
  await expect(page.getByText(/line 2: expected a statement such as/)).toBeVisible();
  await expect(script).toHaveValue("insert author=ann\ndrop posts");
  await enter(script, "insert author=eve");
  await expect(lab.region("The log")).toContainText("row 1 new: author=eve");
  await lab.expectParameter("script", "insert author=eve");

  await lab.challenges.select("Write-ahead log shipping");
  await lab.challenges.choices.filter({ hasText: "Nothing: they cannot read it" }).click();
  await expect(stage).toContainText("cannot read the log");
});
