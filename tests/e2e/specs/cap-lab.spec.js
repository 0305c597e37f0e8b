// The CAP lab: the same requests and the same partition under CP and AP.
import { openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the tables, the verdicts and the experiments follow the run", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "cap");
  const responses = lab.region("What each client saw");
  const read = responses.getByRole("row", { name: /60 ms: c2 read x/ }).getByRole("cell");
  await expect(read.nth(0)).toContainText("refused");
  await expect(read.nth(1)).toContainText("stale");
  await lab.button("Show me: No stale read, at 62 ms").click();
  await expect(lab.playback.playhead).toHaveValue("62000");

  await test.step("another example brings its own requests", async () => {
    await lab.setting("Example").selectOption("a bank account");
    await lab.expectParameter("story", "bank");
    await expect(lab.region("Conflicting writes")).toContainText("did not know of each other");
    await expect(lab.script).toHaveValue(/withdraw/);
  });

  await test.step("CA loses availability in a partition", async () => {
    await lab.reopen("seed=1");
    const panel = page.getByRole("region", { name: /Consistent and available, please/ });
    await panel.getByRole("button", { name: "1. Ask for CA" }).click();
    await expect(page.getByRole("combobox", { name: "Systems" })).toHaveValue("ca");
    await panel.getByRole("button", { name: "2. Cut the network" }).click();
    await expect(panel.getByRole("status")).toContainText("not available");
  });

  await test.step("a timeout cannot tell slow messages from a partition", async () => {
    await lab.reopen("seed=1");
    const panel = lab.region("A delay that looks like a cut");
    await panel.getByRole("button", { name: "Try slow messages without a cut" }).click();
    await expect(lab.script).not.toHaveValue(/partition/);
    await expect(responses).toContainText(/refused|failed/);
    await panel.getByRole("slider", { name: "Time-out" }).fill("200");
    await expect(responses).not.toContainText("refused");
  });

  await test.step("a prediction opens its run", async () => {
    await lab.predictions.question("A cut, under CP").click();
    await lab.predictions.choices.first().click();
    await expect(lab.predictions.watch).toBeVisible();
    await expect(responses).toContainText("refused");
  });
});

test("a partition made by pointer is drawn in both pictures", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "cap", "at=0ms&do=1 write c0 x=1;60 read c2 x");
  await (await lab.openFaultMenu("r0")).getByRole("button", { name: "Cut the network …" }).click();
  await lab.button("Cut here").click();
  await expect(lab.script).toHaveValue(/^0 partition .+ \| .+$/m);
  for (const system of ["CP", "AP"]) await expect(lab.region(system).getByRole("img")).toHaveAccessibleName(/cut/);
});
