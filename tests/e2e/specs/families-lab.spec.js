// The lab that compares single-leader, multi-leader and leaderless replication.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the script drives the comparison, and the share of writes drives the throughput", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "families");
  const throughput = lab.region("More replicas, more reads");
  await expect(throughput.locator("p[data-announce]")).toContainText("2.50");
  await enter(lab.setting("Writes among all operations, in percent"), "50");
  await expect(throughput.locator("p[data-announce]")).toContainText("more than 2.00 times");
  await lab.expectParameter("writes", "50");

  await enter(lab.script, "0 write c0 x=1\n300 write c0 x=2\n300 write c2 x=3");
  const conflicts = lab.region("Results").getByRole("row", { name: /Conflicting writes/ });
  await expect(conflicts.getByRole("cell")).toHaveText(["0", "1", "1"]);
  await expect(lab.region("Conflicting writes")).toContainText("Ana’s “write x=2” and Cleo’s “write x=3”");
});

test("a column runs its case and keeps its scores, and a server can be left out", async ({ page }) => {
  const lab = await openLab(page, "families", "between=20ms&acks=0&run=calm");
  const column = (name) => lab.stage.getByRole("button", { name });
  await expect(column("A is cut off")).toHaveAccessibleName(/^A is cut off\. Single-leader: milk lost\./);
  await column("A is cut off").click();
  await lab.expectParameter("run", "cut");
  await expect(column("A is cut off")).toHaveAccessibleName(/Multi-leader: milk lost\. Leaderless: refused\./);
  await expect(column("No fault")).toHaveAccessibleName(/Single-leader: Ben waits/);

  await lab.setting("conflict resolution").selectOption("merge");
  await expect(column("A is cut off")).toHaveAccessibleName(/Single-leader: milk lost\. Multi-leader: both kept\./);

  await column("No fault").press("Enter");
  await column("Crash B").press("Enter");
  await expect(column("Restart B")).toBeFocused();
  await lab.expectParameter("do", expect.stringContaining("0 crash r1"));
  await column("Restart B").click();
  await lab.expectParameter("run", "calm");
});

test("doing by hand what a step's button says opens the next step, whose answer stays hidden", async ({ page }) => {
  const lab = await openLab(page, "families");
  await lab.stage.getByRole("button", { name: "Both at once" }).click();
  await expect(lab.story.currentStep).toHaveText("2");
  await expect(lab.stage.getByRole("button", { name: /Both at once|Crash A/ })).toHaveCount(0);
  await expect(lab.picture).not.toContainText("lost");
  await lab.story.button("Only single-leader").click();
  await expect(lab.picture).toContainText("milk lost");
});

test("in a live run, a partition applies from the playhead on, and the link replays it", async ({ page }) => {
  const lab = await openLab(page, "families", "live=on");
  await lab.waitUntilLoaded();
  await lab.button("Cut A off").click();
  await lab.expectParameter("do", "190.1 partition r0 | r1 r2");
  // Beyond the part of the run that has been simulated so far.
  await lab.playback.playhead.fill("5050000");
  await lab.expectParameter("at", "5.05s");
  await expect(lab.picture).toContainText("stale leader");
  const description = await lab.picture.getAttribute("aria-label");
  await page.goto(await lab.share.link());
  await lab.waitUntilLoaded();
  await expect(lab.picture).toHaveAttribute("aria-label", description);
  await expect(lab.fingerprintWarning).toBeHidden();
});
