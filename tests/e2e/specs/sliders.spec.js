// The quorum lab's Play: every slider shows its price at once, and starts a new run.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { PHONE } from "../support/page-checks.js";

const readOut = (page, name) => page.locator(".read-out", { hasText: name });
const pair = (page, w, r) => page.getByRole("radio", { name: `W = ${w}, R = ${r}:` });

test.describe("without motion", () => {
  test.use({ ...STILL, ...WARM });

  test("raising W trades stale reads for Ana’s wait, and the map chooses both quorums in one step", async ({ page }) => {
    const lab = await openLab(page, "quorum", "mode=play");
    await expect(readOut(page, "Stale reads")).toContainText(/89\s%/);
    await expect(readOut(page, "Ana waits")).toContainText("13 ms");

    await lab.sliderOf("w").fill("3");
    await expect(readOut(page, "Stale reads")).toContainText("Never");
    await expect(readOut(page, "Ana waits")).toContainText("113 ms");
    await expect(readOut(page, "Survives")).toContainText("0 crashes");
    await expect(page.locator("#picture .in-both-quorums .name")).toHaveText(["C"]);
    await expect(page.locator(".paper .earlier")).toContainText("Before: N = 3, W = 1, R = 1");
    await lab.expectParameter("initial", "1");
    await lab.expectParameter("set", null);

    await pair(page, 1, 2).check();
    await expect(lab.sliderOf("w")).toHaveValue("1");
    await expect(lab.sliderOf("r")).toHaveValue("2");
    await expect(readOut(page, "Ben waits")).toContainText("50 ms");
    await lab.undo.click();
    await expect(pair(page, 3, 1)).toBeChecked();
  });

  for (const [name, viewport] of Object.entries({ phone: PHONE, "course page": { width: 688, height: 600 } })) {
    test(`the picture, the sliders and all four read-outs fit a ${name}`, async ({ page }) => {
      await page.setViewportSize(viewport);
      const lab = await openLab(page, "quorum", "mode=play");
      const readOuts = ["Survives", "Ana waits", "Ben waits", "Stale reads"].map((label) => readOut(page, label));
      for (const part of [lab.picture, ...readOuts, ...["n", "w", "r"].map((key) => lab.sliderOf(key))]) {
        await expect(part).toBeInViewport({ ratio: 0.98 });
      }
    });
  }
});

test.describe("with motion", () => {
  test.use(WARM);

  test("Play runs through the stale reads that it has announced, and pauses at one that a fault causes", async ({ page }) => {
    const lab = await openLab(page, "quorum", "mode=play");
    await expect(page.locator(".felt")).toContainText("3 stale reads", { timeout: 15_000 });
    await expect(lab.playback.pause).toBeVisible();

    await lab.sliderOf("w").fill("2");
    await lab.press("Cut the link between Ana and C");
    await expect(page.locator(".why-notice")).toContainText("Stale read: Ben got", { timeout: 15_000 });
    await expect(readOut(page, "Stale reads")).toContainText(/100\s%/);

    await lab.sliderOf("r").fill("2");
    await expect(lab.playback.pause).toBeVisible();
    await expect(lab.button("Repair the link between Ana and C")).toBeAttached();
    await expect(readOut(page, "Stale reads")).toContainText("Never");
  });
});
