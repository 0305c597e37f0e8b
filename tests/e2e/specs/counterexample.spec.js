// The search for the shortest run that violates a guarantee. workers.spec.js covers a search that finds nothing.
import { openLab } from "../pages/lab.js";
import { expect, parameter, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const SEARCH = { timeout: 60_000 };

test("one click finds a counterexample and puts it into the link", async ({ page }) => {
  const lab = await openLab(page, "quorum", "do=0 write c0 r0 x=1");
  const { expand, named, counterexample } = lab.verdicts;
  await expand();
  await expect(named("Linearizable")).not.toContainText("violated");
  await named("Linearizable").getByRole("button", { name: "Find a counterexample" }).click();
  await expect(counterexample).toContainText("Ana writes x = 1 through server A");
  await expect(counterexample).toContainText("Cleo reads x through server B and gets nothing.");
  await expect(named("Linearizable")).toContainText("violated");
  await lab.expectParameter("do", expect.stringContaining("hold m1"));
  await page.reload();
  await expand();
  await expect(named("Linearizable")).toContainText("violated");
});

test("a shorter counterexample is announced, and played only on request", async ({ page }) => {
  const own = "1 write c0 r0 x=1;1 hold m1;1 hold m2;8 read c1 r0 x;21 read c2 r1 x;40 read c3 r2 x;60 release";
  const { verdicts } = await openLab(page, "quorum", `do=${own}`);
  const { counterexample } = verdicts;
  const linearizable = verdicts.named("Linearizable");
  await verdicts.expand();
  await expect(linearizable).toContainText("This run takes 4 steps and 2 late messages.");
  await linearizable.getByRole("button", { name: "Is there a shorter one?" }).click();
  await expect(counterexample).toContainText("Yes. “Linearizable” is violated in 3 steps and 2 late messages.", SEARCH);
  await expect(counterexample.getByRole("list")).toBeHidden();
  expect(parameter(page, "do")).toContain("read c3");
  await counterexample.getByRole("button", { name: "Play the shortest run" }).click();
  await expect(counterexample.getByRole("listitem").first()).toContainText("Ana writes x = 1 through server A");
  await expect.poll(() => parameter(page, "do")).not.toContain("read c3");
  await expect(linearizable).toContainText("This run takes 3 steps and 2 late messages.");
});

test("a solved challenge offers the search for a shorter run", async ({ page }) => {
  const lab = await openLab(page, "multi_leader", "challenge=lose-a-write-to-another");
  const { showSolution, reached } = lab.challenges;
  await showSolution();
  await expect(reached).toBeVisible();
  await lab.controls.getByRole("button", { name: "Is there a shorter one?" }).click();
  await expect(lab.controls.locator(lab.verdicts.counterexample)).toContainText("is violated in 2 steps", SEARCH);
});

test("a counterexample for AP says that CP keeps the guarantee", async ({ page }) => {
  const lab = await openLab(page, "cap", "do=0 write c0 r0 x=1");
  await lab.tabs.open("This run");
  await lab.button("Find a counterexample for AP (No stale read, AP)").click();
  await expect(lab.verdicts.counterexample).toContainText("In the same run, CP does not violate this guarantee.", SEARCH);
  await expect(lab.tabs.panel("This run").locator(lab.verdicts.violated("No stale read"))).toHaveCount(1);
});
