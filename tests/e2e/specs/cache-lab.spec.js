// The cache lab: a cache is emptied and its site does not recover, a short queue brings it back, rules side by side.
import { expect, open as begin, openWhole as open, parameter, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

const LAB = "labs/cache/";

function lab(page) {
  const stage = page.getByRole("region", { name: "Readers, cache and database" });
  return {
    stage,
    picture: stage.getByRole("img"),
    story: page.getByRole("region", { name: "Story" }),
    next: (name) => page.getByRole("button", { name }),
    look: page.getByLabel("Look at"),
    refuse: page.getByLabel("Refuse what would wait too long"),
  };
}

test("the story empties the cache, and a short queue brings the site back", async ({ page }) => {
  await begin(page, LAB);
  const { picture, story, next, refuse } = lab(page);
  await expect(picture).toHaveAccessibleName(/100\s% of the readers are answered in time/);
  await next("Empty the cache").click();
  await next("Wait four minutes").click();
  await next("All of them").click();
  await expect(story).toContainText("✗ Not quite: All of them", { timeout: 10_000 });
  await expect(story).toContainText("only 56 of 100 people get their photo", { timeout: 10_000 });
  await expect(picture).toHaveAccessibleName(/After 270\ss, 56\s% of the readers are answered/);
  await next("Refuse what would wait too long").click();
  await expect(refuse).toBeChecked();
  await expect(story).toContainText("After a few seconds, all is well", { timeout: 10_000 });
  await expect(picture).toHaveAccessibleName(/After 270\ss, 100\s% of the readers are answered/);
});

test("all rules get the same requests, and a slider changes the room", async ({ page }) => {
  await open(page, `${LAB}?show=rules`);
  const { picture } = lab(page);
  await expect(picture).toHaveAccessibleName(/LRU 67\.\d\s%.*SIEVE 73\.\d\s%/);
  await page.getByRole("slider", { name: "Room in the cache, photos" }).focus();
  await page.keyboard.press("ArrowLeft");
  await expect.poll(() => parameter(page, "room")).toBe("700");
  await expect(picture).not.toHaveAccessibleName(/LRU 67\.\d\s%/);
});

test("own requests are typed, and a wrong one is named with its fix", async ({ page }) => {
  await open(page, `${LAB}?show=steps`);
  const { picture } = lab(page);
  const typed = page.getByLabel("Your requests");
  await expect(picture).toHaveAccessibleName("LRU: 0 of 10 requests are hits.");
  await typed.fill("a b a photo");
  await typed.blur();
  await expect(page.getByText(/up to 3 letters or digits/)).toBeVisible();
  await typed.fill("a b a");
  await typed.blur();
  await expect(picture).toHaveAccessibleName("LRU: 1 of 3 requests are hits.");
});

for (const query of ["room=2000", "show=rules", "show=steps"]) {
  test(`axe is content with ${query}`, { tag: "@phone" }, async ({ page }) => {
    await open(page, `${LAB}?${query}`);
    expect(await violations(page)).toEqual([]);
    await expectToFit(page);
  });
}
