// The lab on self-healing: its story, and what else can happen to the pods.
import { expect, open, openWhole, parameter, test } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";

const LAB = "labs/healing/";

/** The parts of the lab, by role and name. */
function lab(page) {
  return {
    picture: page.getByRole("region", { name: "The run" }).getByRole("img").first(),
    story: page.getByRole("region", { name: "Story" }),
    verdicts: page.locator(".promises-line"),
    button: (name) => page.getByRole("button", { name }),
  };
}

test("a student sees a third of the requests fail, and what busy pods cost", async ({ page }) => {
  await open(page, LAB);
  const { story, verdicts, picture, button } = lab(page);
  await expect(story).toContainText("Nine pods on three nodes");
  await button("Silence node C").click();
  await expect(story).toContainText("They all fail.", { timeout: 15_000 });
  await expect(picture).toHaveAccessibleName(/its 3 pods still get requests.*1 in 3 fails/);
  await button("Does Kubernetes notice?").click();
  await button("For 55 seconds").click();
  await expect(story).toContainText("New pods come five minutes later.", { timeout: 15_000 });
  await expect(verdicts).toBeVisible();
  await button("Make the pods 80 % busy").click();
  await expect(story).toContainText("one request in six fails", { timeout: 15_000 });
  await page.getByLabel("How busy each pod is").press("ArrowLeft");
  await expect.poll(() => parameter(page, "busy")).toBe("75");
});

test("by keyboard alone: the run goes on from event to event", async ({ page }) => {
  await open(page, `${LAB}?pods=8&at=10s`); // a run that is none of the story's stands still
  await page.getByRole("group", { name: /Space plays and pauses/ }).focus();
  await page.keyboard.press("ArrowRight");
  await expect.poll(() => parameter(page, "at")).toBe("1m");
  await page.keyboard.press("ArrowRight");
  await expect.poll(() => parameter(page, "at")).toBe("1m55s");
});

for (const query of ["", "?trouble=load&pods=3&busy=67&scale=80", "?trouble=bug"]) {
  test(`axe is content with ${query || "the story"}`, { tag: "@phone" }, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await openWhole(page, `${LAB}${query}`);
    await expect(page.locator(".drawer").first()).toBeVisible();
    expect(await violations(page)).toEqual([]);
    await expectToFit(page);
  });
}
