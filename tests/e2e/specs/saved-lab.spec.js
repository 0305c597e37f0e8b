// The durability lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the crash table, and its rows and steps work by keyboard", async ({ page }) => {
  const lab = await openLab(page, "saved");
  const { story, verdicts } = lab;
  const name = "Power cut after write the pages: 6 of 8 half changed";
  const tornWrite = lab.region("What a power cut leaves").getByRole("button", { name });
  await story.follow("Cut the power", "Perhaps some new pages and some old ones");
  await expect(tornWrite).toBeVisible();
  await story.follow("Write a log first");
  await expect(verdicts.summary).toContainText("2 promises kept");
  await story.follow("Say “saved” sooner");
  await expect(verdicts.summary).toContainText("1 promise broken");
  await story.follow("First force, then say “saved”");
  await expect(lab.setting("Say “saved” before the force")).not.toBeChecked();
  await expect(story.region).toContainText("Everything that was called saved is there");
  await expect(verdicts.summary).toContainText("2 promises kept");

  await test.step("a row lists the possible disk states", async () => {
    await lab.reopen("order=pages-forcepages-saved");
    await lab.tabs.showAll();
    await tornWrite.press("Enter");
    await expect(lab.region("The disks")).toContainText("half changed");
    await expect(lab.region("The disks")).toContainText("Different disks: 9.");
  });

  await test.step("a step moved past the end is left out and keeps the focus", async () => {
    await lab.reopen("checksum=on&order=log-forcelog-saved-pages");
    await lab.tabs.open("The steps");
    await lab.button("Move down: write the pages").click();
    await lab.expectParameter("order", "log-forcelog-saved");
    await expect(lab.button("Move down: write the pages")).toBeFocused();
  });
});
