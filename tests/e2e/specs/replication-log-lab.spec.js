// The replication log lab.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const button = (region, name) => region.getByRole("button", { name, exact: true });

test("the story can be followed in the picture and with the switches", async ({ page }) => {
  const lab = await openLab(page, "replication_log");
  await lab.waitUntilLoaded();
  await button(lab.stage, "Insert with NOW()").click();
  await expect(lab.story.currentStep).toHaveText("2");
  await expect(lab.stage).not.toContainText("12:00:05");
  const formats = page.locator("[data-setting=log] select");
  const format = lab.controls.locator(formats);
  await lab.tabs.renderAll();
  await expect(formats).toBeDisabled();
  await lab.story.choices.filter({ hasText: "12:00:05" }).click();
  await expect(lab.stage).toContainText("reran it at 12:00:05");

  await button(lab.stage, "Insert with RANDOM()").press("Enter");
  await expect(page.locator(".guide.asks .say")).toBeFocused();
  await lab.story.follow("It draws its own number");
  await expect(lab.stage).toContainText("2 rows differ on B");
  await format.selectOption({ label: "Rows" });
  await expect(lab.stage).toContainText("B matches A");
  await button(lab.stage, "Update 10,000 old rows").press("Space");
  await expect(lab.stage).toContainText("130 kB");
  await expect(button(page, "Undo")).toBeFocused();

  await format.selectOption({ label: "Write-ahead log (WAL)" });
  await button(lab.controls, "Newer").click();
  await expect(lab.story.currentStep).toHaveText("7");
  await expect(lab.story.caption).toContainText("B rejects every entry");
  await expect(lab.story.caption).not.toContainText("Now upgrade B");
  await lab.expectParameter("version", "newer");
});

test("the lag, an example and a typed script drive the picture", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "replication_log");
  await lab.reopen("script=insert author=ana at=NOW()");
  await expect(lab.stage).toContainText("clock skew");
  await lab.setting("Replication lag").fill("7");
  await expect(lab.stage).toContainText("stores 12:00:08, not 12:00:01");
  await lab.setting("Script for the leader").selectOption({ label: "Auto-increment ids" });
  await expect(lab.stage).toContainText("A’s row 1 becomes row 2 on B");

  const script = lab.setting("Script as text, one line per second");
  await expect(script).toHaveValue(/^T1: insert author=ana\nT2: /);
  await enter(script, "insert author=ana\ndrop posts");
  await expect(page.getByText(/line 2: expected a statement such as/)).toBeVisible();
  await expect(script).toHaveValue("insert author=ana\ndrop posts");
  await enter(script, "insert author=eve");
  await expect(lab.region("The log")).toContainText("INSERT INTO posts VALUES ('Eve', 0, '12:00:00')");
  await lab.expectParameter("script", "insert author=eve");
});
