// The durability lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the crash table, and its rows and steps work by keyboard", async ({ page }) => {
  const lab = await openLab(page, "saved");
  const { story, caption } = lab;
  const tornWrite = lab.stage.getByRole("button", { name: "Power cut after “write the pages”: 6 of 8 torn" });
  await story.follow("Cut the power");
  await expect(lab.picture).toHaveAccessibleName(/failing after a different step/);
  await expect(lab.picture).not.toContainText("torn");
  await story.follow("Any mixture");
  await expect(tornWrite).toBeVisible();
  await lab.setting("Use a write-ahead log").check();
  await expect(caption).toContainText("Every power cut is safe");
  await story.follow("Acknowledge sooner");
  await expect(caption).toContainText("it was acknowledged before it was on disk");
  await story.follow("Acknowledge after the fsync");
  await expect(lab.setting("Acknowledge before the fsync")).not.toBeChecked();
  await expect(story.region).toContainText("Every acknowledged change survives");

  await test.step("a row lists the possible disk states", async () => {
    await lab.reopen("order=pages-forcepages-saved");
    await lab.tabs.showAll();
    await tornWrite.press("Enter");
    await expect(lab.region("Disk states")).toContainText("torn");
    await expect(lab.region("Disk states")).toContainText("Distinct disk states: 9.");
    await expect(lab.verdicts.violated("Atomicity")).toHaveCount(1);
  });

  await test.step("a step moved past the end is left out and keeps the focus", async () => {
    await lab.reopen("checksum=on&order=log-forcelog-saved-pages");
    await lab.tabs.open("Settings");
    await lab.button("Move down: write the pages").click();
    await lab.expectParameter("order", "log-forcelog-saved");
    await expect(lab.button("Move down: write the pages")).toBeFocused();
  });
});
