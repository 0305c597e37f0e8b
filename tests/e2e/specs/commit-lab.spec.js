// The two-phase commit lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story and the settings drive the picture, the verdicts and the table", async ({ page }) => {
  const lab = await openLab(page, "commit");
  const { story } = lab;
  const picture = lab.region("What the banks do").getByRole("img");
  await story.follow("Let the coordinator crash", "They wait");
  await expect(picture).toHaveAccessibleName(/Crash before decide: both wait/);
  await story.follow("Let the banks give up");
  await expect(picture).toHaveAccessibleName(/Crash before tell B: only one/);
  await lab.setting("A bank that has voted yes and hears nothing").selectOption({ label: "goes ahead" });
  await expect(picture).toHaveAccessibleName(/Crash before ask B: only one/);
  await story.follow("Back to the story", "Let three servers keep the decision");
  await expect(story.region).toContainText("another server finishes the job");
  await expect(lab.verdicts.summary).toContainText("2 promises kept");
  await lab.expectParameter("keeper", "majority");

  await lab.reopen("silence=ask");
  await lab.tabs.open("How many wait");
  const inDoubt = page.getByRole("row").filter({ hasText: "Payments in doubt at a crash" }).getByRole("cell");
  await expect(inDoubt.first()).toHaveText("0.70");
  await expect(inDoubt.last()).toHaveText(/^0\.\d\d to 0\.\d\d$/);
});
