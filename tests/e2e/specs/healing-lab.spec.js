// The self-healing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the picture, and the arrow keys step from event to event", async ({ page }) => {
  const lab = await openLab(page, "healing");
  const { story } = lab;
  await expect(story.region).toContainText("Nine pods on three nodes");
  await story.follow("Silence node C");
  await expect(story.region).toContainText("They all fail.");
  const picture = lab.region("The run").getByRole("img").first();
  await expect(picture).toHaveAccessibleName(/its 3 pods still get requests.*1 in 3 fails/);
  await story.follow("Does Kubernetes notice?", "For 55 seconds");
  await expect(story.region).toContainText("New pods come five minutes later.");
  await expect(lab.verdicts.summary).toBeVisible();
  await story.follow("Make the pods 80 % busy");
  await expect(story.region).toContainText("one request in six fails");
  await lab.setting("How busy each pod is").press("ArrowLeft");
  await lab.expectParameter("busy", "75");

  await lab.reopen("pods=8&at=10s");
  for (const time of ["1m", "1m55s"]) {
    await lab.playback.keyboardTarget.press("ArrowRight");
    await lab.expectParameter("at", time);
  }
});
