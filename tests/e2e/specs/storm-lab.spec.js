// The retry storm lab.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the picture and the verdicts, and a mitigation can be tried and undone", async ({ page }) => {
  test.slow();
  const lab = await openLab(page, "storm");
  const { story, verdicts } = lab;
  await expect(story.region).toContainText("280 people ask");
  await story.follow("Stop the server for 10 seconds", "Start the server again", "At once");
  await expect(story.region).toContainText("Nobody waits for those answers any more.");
  await expect(lab.region("The run").getByRole("img").first()).toHaveAccessibleName(/works for nobody/);
  await expect(verdicts.summary).toContainText("3 promises broken");
  await story.follow("Let only 100 requests wait");
  await expect(lab.setting("Requests that may wait")).toHaveValue("100");
  await expect(story.region).toContainText("A quick no is better than a late yes.");
  await expect(verdicts.summary).not.toContainText("3 promises broken");
  await story.follow("Try other cures");
  await expect(page.getByRole("row", { name: /No retries/ })).toBeVisible({ timeout: 60_000 });

  await page.getByRole("row", { name: /The newest request is next/ }).getByRole("button").click({ timeout: 60_000 });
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
