// The exactly-once lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story drives the picture, and its crash and steps work by keyboard", async ({ page }) => {
  const lab = await openLab(page, "once");
  const { story } = lab;
  const chargedTwice = lab.stage.getByRole("button", { name: "Crash before store key: charged twice" });
  await story.follow("Crash the consumer");
  await expect(lab.picture).toHaveAccessibleName(/A crashes before “store key”. The outcome is hidden/);
  await expect(lab.picture).not.toContainText("twice");
  await story.follow("Twice");
  await expect(chargedTwice).toHaveAttribute("aria-pressed", "true");
  await expect(lab.picture).toContainText("redeliver");
  await story.follow("Acknowledge first", "Never");
  await lab.button("Swap ack and charge").click();
  await lab.expectParameter("order", "pay-done-note");
  await expect(lab.caption).toContainText("Ana is charged twice");
  await story.follow("Back to the story", "Never", "Use a transaction");
  await expect(lab.setting("In one transaction")).toHaveValue("pay-note");
  await expect(story.region).toContainText("the effect is exactly-once");
  await expect(lab.caption).toContainText("Every crash point is safe");

  await lab.reopen("tie=off");
  await lab.tabs.showAll();
  await chargedTwice.press("Enter");
  await expect(lab.region("Event log")).toContainText("A crashes before “store key”.");
  await expect(lab.region("Event log")).toContainText("B charges Ana £80.");
  await expect(lab.verdicts.violated("Charged at most once")).toHaveCount(1);
  await lab.slider("Crash point").press("ArrowRight");
  await lab.expectParameter("row", "3");
  await expect(lab.picture).toContainText("key found");
  await lab.button("Swap charge and store key").click();
  await expect(lab.button("Swap store key and charge")).toBeFocused();
});
