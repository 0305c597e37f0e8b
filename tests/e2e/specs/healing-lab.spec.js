// The self-healing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const target = (lab, name) => lab.stage.getByRole("button", { name, exact: true });

test("deleting a pod solves the first step, and the story goes on to a node failure", async ({ page }) => {
  const lab = await openLab(page, "healing");
  const { story } = lab;
  await expect(target(lab, "Delete pod 5").locator(".awaited")).toBeVisible();
  await target(lab, "Delete pod 5").click();
  await expect(lab.picture).toHaveAccessibleName(/Observe: sees 5. Compare: wants 6. Act: creates 1/);
  await expect(story.region).toContainText("That is a control loop");
  await story.follow("Wait for the new pod");
  await expect(target(lab, "Delete pod 7")).toBeVisible();
  await story.follow("Try a whole machine");
  await expect(target(lab, "Switch node C off")).toHaveCount(0);
  await story.button("The same six").click();
  await expect(lab.picture).toHaveAccessibleName(/Node C: no power.*33\s% of requests fail.*Observe: sees 6/);
  await expect(lab.caption).toContainText("has not detected the failure");
});

test("Play takes presses from the keyboard, and the arrow keys step from event to event", async ({ page }) => {
  const lab = await openLab(page, "healing", "mode=play");
  await target(lab, "Switch node A off").press("Enter");
  await lab.expectParameter("do", "20s off A");
  await expect(target(lab, "Switch node A on")).toBeFocused();
  for (const time of ["1m15s", "2m15s"]) {
    await page.keyboard.press("ArrowRight");
    await lab.expectParameter("at", time);
  }
  await expect(lab.caption).toContainText("sees 4 pods and wants 6");
  await target(lab, "Ask for one more pod").press("Space");
  await expect(lab.caption).toContainText("sees 6 pods and wants 7");
});

test("another press leaves the story and plays the repair, with its timers running", async ({ page }) => {
  const lab = await openLab(page, "healing");
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await lab.story.goTo(2);
  await target(lab, "Switch node B off").click();
  await expect(lab.story.button("Back to the story")).toBeVisible();
  await expect(lab.picture).toHaveAccessibleName(/eviction in [1-4]?\d\ss/, { timeout: 20_000 });
  await expect(lab.caption).toContainText("matches the desired state", { timeout: 20_000 });
});

test("the list of challenges does not show how Play's run ends", async ({ page }) => {
  const lab = await openLab(page, "healing", "pods=9&run=8");
  await expect(lab.caption).toContainText("All pods were back");
  await lab.challenges.open();
  await expect(lab.caption).toContainText("No request fails");
  await page.getByRole("group", { name: "Mode" }).getByRole("button", { name: "Play" }).click();
  await expect(lab.caption).toContainText("All pods were back");
});
