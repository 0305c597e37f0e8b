// The lab that compares single-leader, multi-leader and leaderless replication.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the script drives the comparison, and the share of writes drives the throughput", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "families");
  const throughput = lab.region("More replicas, more reads");
  await expect(throughput.getByRole("status")).toContainText("2.50");
  await enter(lab.setting("Writes among all operations, in percent"), "50");
  await expect(throughput.getByRole("status")).toContainText("more than 2.00 times");
  await lab.expectParameter("writes", "50");

  await enter(lab.script, "0 write c0 x=1\n300 write c0 x=2\n300 write c2 x=3");
  const conflicts = lab.region("Results").getByRole("row", { name: /Conflicting writes/ });
  await expect(conflicts.getByRole("cell")).toHaveText(["0", "1", "1"]);
});

test("a partition plays in all three models, and the table shows who can still write", async ({ page }) => {
  const lab = await openLab(page, "families");
  await lab.controls.getByRole("button", { name: "Partition" }).click();
  await lab.expectParameter("do", expect.stringContaining("partition r0"));
  await expect(lab.live.picture).toHaveCount(3);
  const row = (name) => page.getByRole("row", { name });
  await lab.playback.stepUntil(() => expect(row(/^Leaderless/)).toContainText("Only Ben", { timeout: 50 }));
  await expect(row(/^Multi-leader/).first()).toContainText("Both");
});
