// The self-healing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story drives the picture, and the arrow keys step from event to event", async ({ page }) => {
  const lab = await openLab(page, "healing");
  const { story } = lab;
  await story.follow("Crash node C");
  await expect(lab.picture).toHaveAccessibleName(/requests still go to its 3 pods.*1 in 3 fails/);
  await expect(lab.caption).toContainText("has not detected the failure");
  await story.follow("55 seconds");
  await expect(lab.caption).toContainText("so no request fails");
  await story.follow("Wait for new pods");
  await expect(lab.caption).toContainText("All pods were back 385 s after the crash");
  await story.follow("Make the pods 80 % busy");
  await expect(story.region).toContainText("one request in six fails");
  await expect(lab.caption).toContainText("17 % of requests fail");
  await lab.setting("Utilisation of each pod").press("ArrowLeft");
  await lab.expectParameter("busy", "75");

  await lab.reopen("pods=8&at=10s");
  for (const time of ["1m", "1m55s"]) {
    await lab.playback.keyboardTarget.press("ArrowRight");
    await lab.expectParameter("at", time);
  }
});

test("the list of challenges does not show how Play's run ends", async ({ page }) => {
  const lab = await openLab(page, "healing", "mode=play");
  await expect(lab.caption).toContainText("All pods were back");
  await lab.challenges.open();
  await expect(lab.caption).toContainText("No request fails");
  await page.getByRole("group", { name: "Mode" }).getByRole("button", { name: "Play" }).click();
  await expect(lab.caption).toContainText("All pods were back");
});
