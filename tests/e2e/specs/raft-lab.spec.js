// The Raft lab.
import { openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the thousand runs follow the rules, and a run that lost a write can be opened", async ({ page }) => {
  test.slow();
  const lab = await openLabWithAllTabs(page, "raft");
  const runs = lab.region("A thousand runs");
  await expect(runs).toContainText("Nothing confirmed was lost in 1,000 runs", { timeout: 40_000 });
  await lab.setting("A crash doesn’t erase the vote").uncheck();
  await expect(runs).toContainText(/Confirmed writes were lost in \d\.\d % of 1,000 runs/, { timeout: 40_000 });
  await lab.button("Watch one that lost").click();
  await lab.expectParameter("seed", expect.any(String));
  await expect(lab.verdicts.violated("No confirmed write is lost")).toBeAttached();
});

test("the fault menu starts an election and drops a message in flight", async ({ page }) => {
  const lab = await openLab(page, "raft", "at=30ms&do=0 write c0 x=1");
  await lab.openFaultMenu("r1");
  await lab.button("Start an election here").click();
  await lab.expectParameter("do", "0 write c0 x=1;30 stand r1");

  // Messages take 10 ms, so at 6 ms the leader's two copies of the write are in flight.
  await lab.reopen("lat=10ms&at=6ms&do=0 write c0 r0 x=1");
  const menu = await lab.openFaultMenu("A message on its way");
  await menu.getByRole("button", { name: "Drop", exact: true }).click();
  await lab.expectParameter("do", expect.stringMatching(/^0 write c0 r0 x=1;6 drop m\d+$/));
});
