// The cache lab.
import { enter, openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story, a slider and typed requests drive the picture", async ({ page }) => {
  const lab = await openLab(page, "cache");
  const { story } = lab;
  const picture = lab.region("Readers, cache and database").getByRole("img");
  await expect(picture).toHaveAccessibleName(/100\s% of the readers are answered in time/);
  await story.follow("Empty the cache", "Wait four minutes", "All of them");
  await expect(story.region).toContainText("✗ Not quite: All of them");
  await expect(story.region).toContainText("only 56 of 100 people get their photo");
  await expect(picture).toHaveAccessibleName(/After 270\ss, 56\s% of the readers are answered/);
  await story.follow("Refuse what would wait too long");
  await expect(lab.setting("Refuse what would wait too long")).toBeChecked();
  await expect(story.region).toContainText("After a few seconds, all is well");
  await expect(picture).toHaveAccessibleName(/After 270\ss, 100\s% of the readers are answered/);

  await test.step("the capacity changes the hit rates", async () => {
    await lab.reopen("show=rules");
    await lab.tabs.showAll();
    await expect(picture).toHaveAccessibleName(/LRU 67\.\d\s%.*SIEVE 73\.\d\s%/);
    await lab.slider("Room in the cache, photos").press("ArrowLeft");
    await lab.expectParameter("room", "700");
    await expect(picture).not.toHaveAccessibleName(/LRU 67\.\d\s%/);
  });

  await test.step("typed requests are validated and replayed", async () => {
    await lab.reopen("show=steps");
    await expect(picture).toHaveAccessibleName("LRU: 0 of 10 requests are hits.");
    await enter(lab.setting("Your requests"), "a b a photo");
    await expect(page.getByText(/up to 3 letters or digits/)).toBeVisible();
    await enter(lab.setting("Your requests"), "a b a");
    await expect(picture).toHaveAccessibleName("LRU: 1 of 3 requests are hits.");
  });
});
