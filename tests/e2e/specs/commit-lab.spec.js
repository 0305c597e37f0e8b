// The two-phase commit lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story and the settings drive the picture, the caption and the tables", async ({ page }) => {
  const lab = await openLab(page, "commit");
  const { story, picture, caption } = lab;
  const policy = lab.setting("After a timeout, a participant in doubt");

  await test.step("the question shows the crashes, but neither their outcomes nor the policy", async () => {
    await story.follow("Crash the coordinator");
    await expect(picture).toHaveAccessibleName(/crashing at a different point/);
    await expect(picture).not.toContainText("blocked");
    await expect(policy).toBeHidden();
  });

  await story.follow("They wait");
  await expect(picture).toHaveAccessibleName(/Crash before the decision: both blocked/);
  await story.follow("Abort after a timeout");
  await expect(caption).toContainText("bank B times out and aborts");
  await policy.selectOption({ label: "commits" });
  await expect(picture).toHaveAccessibleName(/Crash before preparing B: not atomic/);
  await story.follow("Back to the story", "Replicate the decision");
  await expect(picture).toContainText("Replicas");
  await expect(caption).toContainText("No bank is blocked");
  await lab.expectParameter("keeper", "majority");

  await lab.reopen("silence=ask");
  await lab.tabs.open("Theory");
  const inDoubt = page.getByRole("row").filter({ hasText: "Transactions in doubt per crash" }).getByRole("cell");
  await expect(inDoubt.first()).toHaveText("0.70");
  await expect(inDoubt.last()).toHaveText(/^0\.\d\d to 0\.\d\d$/);
  await lab.tabs.open("This run");
  await expect(lab.verdicts.violated("Non-blocking")).toHaveCount(1);
});
