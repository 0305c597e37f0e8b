// The retry storm lab.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story drives the picture and the verdicts, and a mitigation can be tried and undone", async ({ page }) => {
  test.slow();
  const lab = await openLab(page, "storm");
  const { story, verdicts } = lab;
  await expect(story.region).toContainText("280 requests a second");
  await story.follow("Stop the server for 10 seconds", "Predict the recovery", "At once");
  await expect(story.region).toContainText("metastable failure");
  await expect(lab.picture).toHaveAccessibleName(/working on requests that have timed out/);
  await expect(lab.caption).toContainText("the load is 560 a second");
  await lab.tabs.open("This run");
  await expect(verdicts.violated("The service recovers")).toBeVisible();
  await lab.tabs.open("Guide");
  await story.follow("Hold back the retries");
  await expect(lab.caption).toContainText("the load is 308 a second");
  await story.follow("Limit the queue");
  await expect(lab.setting("Queue limit")).toHaveValue("100");
  await expect(lab.caption).toContainText("because load shedding limited the backlog");
  await expect(verdicts.violated("The service recovers")).toHaveCount(0);
  await lab.tabs.open("Theory");
  await expect(page.getByRole("row", { name: /No retries/ })).toBeVisible({ timeout: 60_000 });

  await page.getByRole("row", { name: /Newest request first/ }).getByRole("button").click({ timeout: 60_000 });
  await lab.expectParameter("order", "newest");
  await lab.undo.click();
  await lab.expectParameter("order", null);

  await test.step("the keyboard steps through the run", async () => {
    await lab.reopen("run=60s&seed=2&at=10s");
    await lab.playback.keyboardTarget.press("ArrowRight");
    await lab.expectParameter("at", "10.5s");
    await page.keyboard.press("End");
    await lab.expectParameter("at", null);
  });
});

test("the lesson's figure gives the time of its long run in seconds", async ({ page }) => {
  await open(page, "topics/traffic/");
  const figure = page.getByRole("figure", { name: /The server stops from 20 to 30 s/ });
  await expect(figure.getByRole("slider", { name: "Time" })).toHaveAttribute("aria-valuetext", "60.0 s");
});

test("the story's run cannot be played ahead until its question is answered", async ({ page }) => {
  const lab = await openLab(page, "storm");
  const scrubber = lab.playback.playhead;
  await lab.story.follow("Stop the server for 10 seconds");
  await expect(scrubber).toBeHidden();
  await expect(lab.playback.keyboardTarget).toHaveCount(0);
  await lab.stage.getByRole("group", { name: "The picture" }).press("End");
  await expect(lab.caption).not.toContainText("cannot drain");
  await lab.story.follow("Predict the recovery", "At once");
  await expect(lab.playback.keyboardTarget).toBeVisible();
});
