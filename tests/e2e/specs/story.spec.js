// The story controls and the tabs that all labs share. every-lab.spec.js walks through each story.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";

/** A story step plays for as long as its sentence takes to read. */
const STEP = { timeout: 15_000 };

test("a step is replayed, and a slider leads to the step that is about it", async ({ page }) => {
  const { story, slider } = await openLab(page, "quorum");
  await story.goTo(4);
  await expect(story.region).toContainText("That one has the 2", STEP);
  await story.follow("Again");
  await expect(story.region).not.toContainText("That one has the 2");
  await expect(story.region).toContainText("That one has the 2", STEP);
  await slider("Replies a read needs (R)").press("ArrowLeft");
  await expect(story.currentStep).toHaveText("3");
  await expect(story.region).toContainText("Ana gets the old 1", STEP);
});

for (const [id, change] of [
  ["storm", (lab) => lab.setting("Requests that may wait").selectOption("1,000 at most")],
  ["healing", (lab) => lab.setting("How busy each pod is").press("ArrowRight")],
]) {
  test(`${id}: a change in the first step leaves the story and plays to the end`, async ({ page }) => {
    const lab = await openLab(page, id);
    await expect(lab.story.button("Again")).toBeVisible();
    await change(lab);
    await expect(lab.story.region).toContainText("This run is your own");
    const { playhead } = lab.playback;
    await expect(playhead).toHaveValue(await playhead.getAttribute("max"), { timeout: 20_000 });
  });
}

test.describe("with reduced motion", () => {
  test.use(STILL);

  test("the story is resumed after a change, and a link opens its step", async ({ page }) => {
    const lab = await openLab(page, "quorum");
    await lab.story.goTo(3);
    await lab.expectParameter("do", expect.stringContaining("read c0 r2 x"));
    const link = page.url();
    await lab.slider("Copies of the data (N)").press("ArrowRight");
    await lab.story.follow("Back to the story");
    await expect(lab.story.region).toContainText("C asks all three servers");
    await open(page, link);
    await expect(lab.story.currentStep).toHaveText("3");
  });

  test("one tab is open at a time, and a click on a server opens its menu beside it", async ({ page }) => {
    const lab = await openLab(page, "quorum");
    const challenge = lab.challenge("A catalogue").card;
    await lab.tabs.open("Challenges");
    await expect(challenge).toBeVisible();
    await expect(lab.cluster).toBeInViewport();
    await lab.tabs.open("Share");
    await expect(challenge).toBeHidden();
    await expect(lab.share.copyLinkButton).toBeVisible();

    await lab.reopen("seed=1");
    await lab.server("r2").click();
    await expect(lab.faultMenu.getByLabel("What to change")).toHaveValue("r2");
    const [server, menu] = [await lab.server("r2").boundingBox(), await lab.faultMenu.boundingBox()];
    expect(Math.abs(menu.x + menu.width / 2 - server.x - server.width / 2)).toBeLessThan(200);
    await lab.faultMenu.getByRole("button", { name: "Crash" }).click();
    await expect(lab.server("r2")).toContainText("down");
    await page.keyboard.press("Escape");
    await expect(lab.faultMenu).toBeHidden();
  });
});
