// The cache lab.
import { enter, openLab } from "../pages/lab.js";
import { presenter } from "../pages/presenter.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("presses in the picture play the story, by mouse and by keyboard", async ({ page }) => {
  const lab = await openLab(page, "cache");
  const { story } = lab;
  const ring = lab.stage.getByRole("button").filter({ has: page.locator(".awaited") });
  await expect(ring).toHaveAccessibleName("Get the cat");
  await ring.click();
  await expect(lab.caption).toContainText("A miss");
  await story.follow("Ask again");
  await ring.press("Enter");
  await expect(lab.caption).toContainText("A hit");
  await story.follow("Fill the cache", "The cat");
  await expect(story.verdict).toContainText("You said “The cat”");
  await expect(lab.caption).toContainText("LRU evicts the boat");
  await story.goTo(5);
  await expect(ring).toHaveAccessibleName("Edit the cat");
  await ring.click();
  await expect(lab.caption).toContainText("invalidates the cached copy");
  await expect(ring).toHaveAccessibleName("Get the cat");
  await ring.click();
  await expect(story.verdict).toContainText("Ana has the new cat");

  await test.step("in Play, a button keeps the focus and a press can be undone", async () => {
    await lab.reopen("show=photos");
    await lab.button("Get the moon").press("Space");
    await expect(lab.caption).toContainText("A miss");
    await page.keyboard.press("Space");
    await expect(lab.caption).toContainText("A hit");
    await page.getByRole("slider", { name: "Operations played" }).fill("1");
    await expect(lab.caption).toContainText("A miss");
    await lab.button("Undo").click();
    await lab.expectParameter("do", "get moon");
  });
});

test("a checkbox, a slider and typed requests drive the other views", async ({ page }) => {
  const lab = await openLab(page, "cache", "room=2000&traffic=1040");
  const picture = lab.stage.locator("svg[aria-label]");
  await expect(lab.caption).toContainText("too late to be cached");
  await expect(picture).toHaveAccessibleName(/After 270\ss, 56\s% of requests succeed/);
  await lab.setting("Load shedding: reject excess queries").check();
  await expect(lab.caption).toContainText("recovered 5 s after the restart");
  await expect(picture).toHaveAccessibleName(/After 270\ss, 100\s% of requests succeed/);

  await test.step("the cache size changes the hit ratios", async () => {
    await lab.reopen("show=rules");
    await lab.tabs.showAll();
    await expect(picture).toHaveAccessibleName(/LRU 67\.\d\s%.*SIEVE 73\.\d\s%/);
    await lab.slider("Cache size, in photos").press("ArrowLeft");
    await lab.expectParameter("room", "700");
    await expect(picture).not.toHaveAccessibleName(/LRU 67\.\d\s%/);
  });

  await test.step("typed requests are validated and replayed", async () => {
    await lab.reopen("show=steps");
    await expect(picture).toHaveAccessibleName(/LRU: 0 hits in 10 requests/);
    await enter(lab.setting("Your requests", { exact: true }), "a b a photo");
    await expect(page.getByText(/up to 3 letters or digits/)).toBeVisible();
    await enter(lab.setting("Your requests", { exact: true }), "a b a");
    await expect(picture).toHaveAccessibleName(/LRU: 1 hit in 3 requests/);
  });
});

test("a presented question hides the hit ratios until it is answered", async ({ page }) => {
  const lab = await openLab(page, "cache", "show=rules&present=cache-best-possible");
  await expect(lab.picture).toContainText("Optimal");
  await expect(lab.picture).not.toContainText("%");
  // The keys work once presenter mode has loaded.
  await expect(presenter(lab).next).toBeVisible();
  await page.keyboard.press("PageDown");
  await expect(lab.picture).toContainText(/8\d\.\d\s%/);
});

test("a smaller cache keeps the traffic once it is held, and an embed can lock it", async ({ page }) => {
  const lab = await openLab(page, "cache", "room=2000");
  await lab.button("Hold the traffic fixed").click();
  await lab.expectParameter("traffic", "1040");
  await lab.slider("Cache size, in photos").fill("4");
  await expect(lab.caption).toContainText("Even before the restart, the cache is too small for this traffic. Of 1,040 requests");
  await lab.open("embed=1&traffic=1040&lock=traffic");
  await lab.embed.expectLocked("Traffic (requests/s)");
});
