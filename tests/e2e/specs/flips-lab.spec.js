// The bit flip lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story drives the picture, and bits are flipped by pointer and by keyboard", async ({ page }) => {
  const lab = await openLab(page, "flips");
  const picture = lab.region("What arrives").getByRole("img");
  const firstBit = lab.button("Bit 1 of character 1, “P”");
  await expect(picture).toHaveAccessibleName(/“Pay \$900” arrives/);
  await lab.story.follow("Change two bits", "No, it is the same");
  await expect(picture).toHaveAccessibleName(/Sum: nothing is wrong, the bank reads “Pay \$010”/);
  await lab.story.follow("Change three bits");
  await expect(picture).toHaveAccessibleName(/ECC memory: repaired, wrongly/);
  await lab.story.follow("Change bits yourself");
  await firstBit.click();
  await expect(picture).toHaveAccessibleName(/Reed–Solomon: something is wrong/);

  await lab.reopen("lost=0");
  await lab.tabs.showAll();
  await firstBit.focus();
  for (const key of ["ArrowDown", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  const flipped = lab.button("Bit 2 of character 2, “a”");
  await expect(flipped).toBeFocused();
  await expect(flipped).toHaveAttribute("aria-pressed", "true");
  await lab.expectParameter("flips", "9");
  await lab.button("Undo all changes to the bits").click();
  await expect(flipped).toHaveAttribute("aria-pressed", "false");
});
