// The exactly-once lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the crash table, and its rows and steps work by keyboard", async ({ page }) => {
  const lab = await openLab(page, "once");
  const { story } = lab;
  const chargedTwice = lab.region("What Ana pays").getByRole("button", { name: "Crash before note: twice" });
  await story.follow("Let the server crash", "Twice");
  await expect(chargedTwice).toBeVisible();
  await story.follow("Say “done” first");
  await lab.button("Swap done and pay").click();
  await lab.expectParameter("order", "pay-done-note");
  await expect(lab.verdicts.summary).toContainText("1 promise broken");
  await story.follow("Back to the story", "Join “pay” and “note”");
  await expect(lab.setting("In one transaction")).toHaveValue("pay-note");
  await expect(story.region).toContainText("Ana pays once, wherever a server crashes.");
  await expect(lab.verdicts.summary).toContainText("2 promises kept");

  await lab.reopen("tie=off");
  await lab.tabs.showAll();
  await chargedTwice.press("Enter");
  await expect(lab.region("What happened")).toContainText("A crashes before note.");
  await expect(lab.region("What happened")).toContainText("B takes 80 from Ana.");
  await lab.button("Swap pay and note").click();
  await expect(lab.button("Swap note and pay")).toBeFocused();
});
