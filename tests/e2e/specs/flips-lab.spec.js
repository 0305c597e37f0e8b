// The bit flip lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story drives the picture, and bits are flipped by pointer and by keyboard", async ({ page }) => {
  const lab = await openLab(page, "flips");
  const { picture } = lab;
  const firstBit = lab.button("Bit 1 of character 1, “P”");
  await expect(picture).toHaveAccessibleName(/“Pay \$900” arrives/);
  await expect(picture).toContainText("0≠1");
  await expect(picture).not.toContainText("Checksum");
  await lab.story.follow("Flip two bits");
  await expect(picture).toHaveAccessibleName(/“Pay \$010” arrives/);
  await expect(picture).not.toContainText(/missed|=|≠/);
  await lab.story.follow("No");
  await expect(picture).toHaveAccessibleName(/Checksum: missed the error; the bank accepts “Pay \$010”/);
  await expect(picture).toContainText("255=255");
  await lab.story.follow("Use several parity bits");
  await expect(picture).toContainText("32 + 16 + 2 + 1 = position 51");
  await lab.story.follow("Flip three bits");
  await expect(picture).not.toContainText("position");
  await lab.story.follow("It flips a fourth bit");
  await expect(picture).toHaveAccessibleName(/ECC memory: miscorrected/);
  await lab.story.follow("Flip ten bits close together");
  await firstBit.click();
  await expect(picture).toHaveAccessibleName(/Reed–Solomon: error detected/);
  await expect(lab.caption).toContainText("With 11 flipped bits");

  await lab.reopen("lost=0");
  await lab.tabs.showAll();
  await firstBit.focus();
  for (const key of ["ArrowDown", "ArrowRight", "Enter"]) await page.keyboard.press(key);
  const flipped = lab.button("Bit 2 of character 2, “a”");
  await expect(flipped).toBeFocused();
  await expect(flipped).toHaveAttribute("aria-pressed", "true");
  await lab.expectParameter("flips", "9");
  await lab.button("Undo all flips").click();
  await expect(flipped).toHaveAttribute("aria-pressed", "false");
});

test("on a phone, a prediction's verdict comes into view, and Play has the message's field", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const lab = await openLab(page, "flips", "challenge=half-the-message-gone");
  await lab.button("Two").click();
  await expect(page.getByText("You said")).toBeInViewport({ ratio: 1 });
  await expect(lab.button("Next challenge")).toBeInViewport({ ratio: 0.9 });
  await lab.button("Next challenge").click();
  await expect(page.locator(".challenge-host .say")).toBeInViewport({ ratio: 1 });
  await expect(lab.picture).toBeInViewport({ ratio: 0.99 });

  await lab.reopen("mode=play");
  const message = page.getByRole("textbox", { name: "Message" });
  await message.fill("Pay £50");
  await expect(message).toHaveAccessibleDescription(/^Enter 1 to 8 ASCII characters/);
  await message.clear();
  await expect(message).toHaveAccessibleDescription(/or emoji\)\.$/);
});

test("a long message has a way back to the five codes", async ({ page }) => {
  const lab = await openLab(page, "flips", "length=2975");
  await lab.button("Back to the five codes").press("Enter");
  await expect(lab.picture).toHaveAccessibleName(/Reed–Solomon: no error/);
  await expect(lab.button("Undo all flips")).toBeFocused();
});
