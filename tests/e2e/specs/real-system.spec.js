// The section "On a real system", and the named configurations.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

test.use({ ...STILL, ...WARM });

const LOST_WRITE = "lag=0ms&do=0 write c0 r0 x=7;10 partition r0 | r1 r2;11 write c0 r0 x=8;16 crash r0;60 read c1 r1 x";

test("one press leads from a lost write to the same loss on PostgreSQL", async ({ page }) => {
  const lab = await openLab(page, "single_leader", LOST_WRITE);
  const section = page.getByRole("region", { name: "On a real system" });
  const current = section.locator("[aria-current=step]");
  await lab.button("Watch PostgreSQL lose one").click();
  await expect(section).toContainText(/Recorded on PostgreSQL \d+/);
  await expect(section.getByRole("img", { name: /recorded cluster/ })).toContainText("lost write");
  await expect(current).toContainText("Ben’s read of x from B returned 1");
  await expect(section).toBeFocused();
  await section.getByRole("button", { name: "Previous step" }).click();
  await expect(current).toContainText("B is promoted");
  await expectNoViolations(page);

  await section.getByRole("combobox").selectOption("PostgreSQL: a cancelled commit is lost");
  await expect(section).toContainText("WARNING: canceling wait for synchronous replication");
  await section.getByRole("button", { name: "Play from the start" }).click();
  await expect(current).toContainText("write of x=1");
  await section.getByRole("link", { name: "Simulate the same steps" }).click();
  await lab.expectParameter("visible", "acked");
  await expect(lab.stage).toBeInViewport();
  await expect(page.getByText("simulates the steps of the recording “PostgreSQL: a cancelled commit")).toBeVisible();
});

test("a named configuration sets the lab's settings, and follows them", async ({ page }) => {
  const lab = await openLab(page, "raft", "seed=1");
  const named = page.getByRole("combobox", { name: "Configure the cluster" });
  await lab.tabs.open("Settings");
  await named.selectOption("like etcd");
  await lab.expectParameter("sticky", "on");
  await page.getByRole("checkbox", { name: /Pre-vote/ }).uncheck();
  await expect(named).toHaveValue("with your own settings");
  await lab.tabs.open("Theory");
  await expect(lab.tabs.panel("Theory")).toContainText("Cleo’s read of x from A returned 1");
  await lab.tabs.panel("Theory").getByRole("link", { name: "Open this run as a history" }).click();
  await expect(lab.heading).toHaveText("Consistency models lab");
  await lab.expectParameter("h", expect.stringMatching(/W\(x\)2\?.*R\(x\)1/s));
});
