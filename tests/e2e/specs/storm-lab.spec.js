// The lab on retry storms: its story, the settings that bring the service back, and what else would.
import { expect, open, openWhole, parameter, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

const LAB = "labs/storm/";

/** The parts of the lab, by role and name. */
function lab(page) {
  return {
    picture: page.getByRole("region", { name: "The run" }).getByRole("img").first(),
    story: page.getByRole("region", { name: "Story" }),
    queue: page.getByLabel("Requests that may wait"),
    verdicts: page.locator(".promises-line"),
    button: (name) => page.getByRole("button", { name }),
  };
}

test("a student sees the service stay down, keeps the queue short, and it comes back", async ({ page }) => {
  await open(page, LAB);
  const { story, queue, verdicts, picture, button } = lab(page);
  await expect(story).toContainText("280 people ask");
  await button("Stop the server for 10 seconds").click();
  await button("Start the server again").click();
  await button("At once").click();
  await expect(story).toContainText("Nobody waits for those answers any more.", { timeout: 15_000 });
  await expect(picture).toHaveAccessibleName(/works for nobody/);
  await expect(verdicts).toContainText("3 promises broken");
  await button("Let only 100 requests wait").click();
  await expect(queue).toHaveValue("100");
  await expect(story).toContainText("A quick no is better than a late yes.", { timeout: 15_000 });
  await expect(verdicts).not.toContainText("3 promises broken");
  await button("Try other cures").click();
  await expect(page.getByRole("row", { name: /No retries/ })).toBeVisible({ timeout: 60_000 });
});

test("a cure from the table is tried by its button, and taken back by undo", async ({ page }) => {
  await open(page, `${LAB}?run=60s`);
  const { button } = lab(page);
  await button("Other cures").click();
  await page.getByRole("row", { name: /The newest request is next/ }).getByRole("button").click({ timeout: 60_000 });
  await expect.poll(() => parameter(page, "order")).toBe("newest");
  await button("Undo").click();
  await expect.poll(() => parameter(page, "order")).toBeNull();
});

test("by keyboard alone: the run plays, and goes on step by step", async ({ page }) => {
  await open(page, `${LAB}?run=60s&seed=2&at=10s`); // a run that is none of the story's stands still
  await page.getByRole("group", { name: /Space plays and pauses/ }).focus();
  await page.keyboard.press("ArrowRight");
  await expect.poll(() => parameter(page, "at")).toBe("10.5s");
  await page.keyboard.press("End");
  await expect.poll(() => parameter(page, "at")).toBeNull();
});

test("the lesson's figure tells the time of its long run in seconds", async ({ page }) => {
  await open(page, "topics/traffic/");
  const time = page.getByRole("figure", { name: /The server stops from 20 to 30 s/ }).getByRole("slider", { name: "Time" });
  await expect(time).toHaveAttribute("aria-valuetext", "60.0 s");
});

for (const query of ["", "?queue=100", "?breaker=polly&run=60s"]) {
  test(`axe is content with ${query || "the story"}`, { tag: "@phone" }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openWhole(page, `${LAB}${query}`);
    await expect(page.locator(".drawer").first()).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await expectToFit(page);
  });
}
