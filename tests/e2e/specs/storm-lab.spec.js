// The retry storm lab.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const part = (lab, name) => lab.stage.getByRole("button", { name, exact: true });

test("the story is played by pressing the server and the fallback", async ({ page }) => {
  const lab = await openLab(page, "storm");
  const { story } = lab;
  await expect(part(lab, "Stall the server").locator(".awaited")).toBeVisible();
  await part(lab, "Stall the server").click();
  await expect(story.region).toContainText("the load doubles");
  await story.follow("Predict the recovery");
  await expect(part(lab, "Resume the server")).toHaveCount(0);
  await story.choices.filter({ hasText: "At once" }).click();
  await expect(lab.picture).toHaveAccessibleName(/working on requests that have timed out/);
  await expect(lab.caption).toContainText("the load is 8 a second");
  await story.follow("Add a circuit breaker");
  await part(lab, "Stall the server").press("Enter");
  await expect(lab.picture).toHaveAccessibleName(/The circuit breaker is open/);
  await story.follow("Help Ana");
  await part(lab, "Add a fallback").press("Space");
  await expect(lab.picture).toHaveAccessibleName(/Ana gets the fallback/);
  await story.follow("Predict the recovery");
  await story.choices.filter({ hasText: "It will drain" }).click();
  await story.follow("Wait for the breaker");
  await expect(lab.caption).toContainText("half-open");
  await story.follow("Finish the trial");
  await expect(lab.caption).toContainText("The service recovered");
});

test("in Play, the keyboard stays on the server, and Undo takes a press back", async ({ page }) => {
  const lab = await openLab(page, "storm", "mode=play");
  await part(lab, "Stall the server").press("Enter");
  await expect(part(lab, "Resume the server")).toBeFocused();
  await page.keyboard.press("Enter");
  await lab.expectParameter("do", "2s stall;6s resume");
  await lab.undo.click();
  await lab.expectParameter("do", "2s stall");
  await expect(lab.picture).toHaveAccessibleName(/The server is stalled/);
});

test("a large run drives the verdicts, and a mitigation can be tried and undone", async ({ page }) => {
  test.slow();
  const lab = await openLab(page, "storm", "run=60s");
  await expect(lab.caption).toContainText("the load is 560 a second");
  await lab.tabs.open("This run");
  await expect(lab.verdicts.violated("The service recovers")).toBeVisible();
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
  await lab.story.follow("Show me");
  await expect(scrubber).toBeHidden();
  await expect(lab.playback.keyboardTarget).toHaveCount(0);
  await lab.stage.getByRole("group", { name: "The picture" }).press("End");
  await expect(lab.caption).not.toContainText("cannot drain");
  await lab.story.follow("Predict the recovery", "At once");
  await expect(lab.playback.keyboardTarget).toBeVisible();
});
