// What an open challenge does with the keyboard and with the tabs.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("Theory's buttons work on the open goal", async ({ page }) => {
  const lab = await openLab(page, "availability", "challenge=four-nines-from-three");
  await lab.tabs.open("Theory");
  for (const stage of ["web", "db"]) await page.getByRole("button", { name: new RegExp(`^Try it: .*spare ${stage}`) }).click();
  await expect(lab.challenges.reached).toBeVisible();

  for (const [id, challenge, button, result] of [
    ["quorum", "survive-two-crashes", "Raise N", "N = 4"],
    ["cap", "lose-consistency", "CP: refuses", "CP: refuses"],
  ]) {
    const other = await openLab(page, id, `challenge=${challenge}`);
    await other.tabs.open("Theory");
    await other.button(button).click();
    await expect(other.tabs.panel("Theory").locator(".size b, [aria-pressed=true]").first()).toHaveText(result);
    await other.modes.expectCurrent("Challenges");
  }
});

test("the focus goes from a prediction's choice to the main button, and from Explore to Play", async ({ page }) => {
  const lab = await openLab(page, "quorum", "challenge=failed-write-surfaces");
  await lab.challenges.choices.last().press("Enter");
  await expect(lab.challenges.button("Next challenge")).toBeFocused();
  await lab.challenges.button("Explore this run").press("Enter");
  await expect(page.getByRole("group", { name: "Mode" }).getByRole("button", { name: "Play" })).toBeFocused();
});
