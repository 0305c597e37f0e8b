// The exactly-once lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the crash table, and its rows and steps work by keyboard", async ({ page }) => {
  const lab = await openLab(page, "once");
  const { story } = lab;
  const chargedTwice = lab.stage.getByRole("button", { name: "Crash before store key: twice" });
  await story.follow("Crash the consumer");
  await expect(lab.picture).toHaveAccessibleName(/crashing at a different point/);
  await expect(lab.picture).not.toContainText("twice");
  await story.follow("Twice");
  await expect(chargedTwice).toBeVisible();
  await story.follow("Acknowledge first");
  await lab.button("Swap ack and charge").click();
  await lab.expectParameter("order", "pay-done-note");
  await expect(lab.caption).toContainText("After a crash before “ack”, Ana is charged twice");
  await story.follow("Back to the story", "Use a transaction");
  await expect(lab.setting("In one transaction")).toHaveValue("pay-note");
  await expect(story.region).toContainText("the effect is exactly-once");
  await expect(lab.caption).toContainText("Ana is always charged once");

  await lab.reopen("tie=off");
  await lab.tabs.showAll();
  await chargedTwice.press("Enter");
  await expect(lab.region("Event log")).toContainText("A crashes before “store key”.");
  await expect(lab.region("Event log")).toContainText("B charges Ana 80.");
  await expect(lab.verdicts.violated("At-most-once")).toHaveCount(1);
  await lab.button("Swap charge and store key").click();
  await expect(lab.button("Swap store key and charge")).toBeFocused();
});
