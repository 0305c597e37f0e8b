// Every lab's story as readers go through it: on a phone by tapping the large button, elsewhere by keyboard alone.
import { expect, open, ROUTES, STILL, test } from "../support/faultline.js";
import { smallLetters, violations } from "../support/look.js";

/** The smallest letters in a picture, in pixels on the screen. */
const LETTERS_MIN = 12;

const LABS = ROUTES.filter((route) => /^labs\/./.test(route));

test.use(STILL);

for (const lab of LABS) {
  test(`one button leads through the story of ${lab}`, { tag: "@phone" }, async ({ page, isMobile }) => {
    await open(page, lab);
    const story = page.getByRole("region", { name: "Story", exact: true });
    const [lead, said] = [story.locator(".story-moves button").first(), story.locator(".said")];
    await expect(lead).toBeVisible({ timeout: 20_000 });
    // Until a first run is worked out, the picture of the prerendered page stays.
    await expect(page.locator("#picture .unfinished")).toHaveCount(0, { timeout: 20_000 });
    const n = await story.locator(".story-steps button").count();
    expect(n).toBeGreaterThan(2);
    if (!isMobile) await lead.focus();
    for (let nth = 1; nth <= n; nth += 1) {
      await expect(story.locator("[aria-current=step]")).toHaveText(String(nth));
      await expect(said).toBeInViewport({ ratio: 1 });
      await expect(lead).toBeInViewport({ ratio: 1 });
      await expect(page.locator("#picture")).toBeInViewport({ ratio: 0.3 });
      if (await story.evaluate((element) => element.classList.contains("has-control"))) {
        await expect(page.locator(".marked").first()).toBeVisible();
      }
      expect(await smallLetters(page, "#picture", LETTERS_MIN), `step ${nth}`).toEqual([]);
      if (!isMobile) {
        // The rest of the page is seen in a11y.spec.js.
        expect(await violations(page, { within: ".story" }), `step ${nth}`).toEqual([]);
      }
      const isAsked = (await story.locator(".guesses").count()) > 0;
      if (isMobile) await lead.tap();
      else await page.keyboard.press(isAsked ? "1" : "Enter");
      if (isAsked && !isMobile) await expect(said).toContainText(/✓ Right:|✗ Not quite:/);
      // People who go by keyboard are led on, from the last step too.
      if (!isMobile) await expect(page.locator(":focus")).toBeVisible();
    }
    // The last press opens something, in sight.
    await expect(page.locator(".drawer-names [aria-expanded=true], .living").first()).toBeInViewport();
  });
}
