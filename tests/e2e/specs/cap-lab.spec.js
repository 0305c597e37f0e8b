// The CAP lab: the same requests and the same partition under CP and AP.
import { openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the tables, the verdicts and the experiments follow the run", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "cap");
  const responses = lab.region("What each client saw");
  const read = responses.getByRole("row", { name: /60 ms: Cleo’s read of x/ }).getByRole("cell");
  await expect(read.nth(0)).toContainText("refused");
  await expect(read.nth(1)).toContainText("stale");
  await lab.button("Show me: No stale read, at 62 ms").click();
  await expect(lab.playback.playhead).toHaveValue("62000");

  await test.step("another example brings its own requests", async () => {
    await page.getByRole("combobox", { name: "Example" }).selectOption("bank");
    await lab.expectParameter("story", "bank");
    await expect(lab.region("Conflicting writes")).toContainText("did not know of each other");
    await expect(lab.script).toHaveValue(/withdraw/);
  });

  await test.step("CA loses availability in a partition", async () => {
    await lab.reopen("seed=1");
    const panel = page.getByRole("region", { name: /Why not “CA”/ });
    await expect(panel.locator("[data-announce]")).toBeEmpty();
    await panel.getByRole("button", { name: "1. Try a “CA” system" }).click();
    await expect(page.getByRole("combobox", { name: "Systems" })).toHaveValue("ca");
    await panel.getByRole("button", { name: "2. Partition its network" }).click();
    await expect(panel.locator("[data-announce]")).toContainText("not available");
  });

  await test.step("a timeout cannot tell slow messages from a partition", async () => {
    await lab.reopen("seed=1");
    const panel = lab.region("A delay that looks like a partition");
    await panel.getByRole("button", { name: "Try slow messages without a partition" }).click();
    await expect(lab.script).not.toHaveValue(/partition/);
    await expect(responses).toContainText(/refused|failed/);
    await panel.getByRole("slider", { name: "Timeout" }).fill("200");
    await expect(responses).not.toContainText("refused");
  });

  await test.step("a prediction opens its run", async () => {
    await lab.challenges.select("Ana’s side of a partition");
    await lab.challenges.button("It is refused").click();
    await expect(lab.challenges.verdict).toContainText("Answer: “It is saved”");
    await expect(lab.challenges.region).toContainText("thinking that all writes stop");
    await expect(lab.caption).toContainText("S1 saved Ana’s 2");
    await lab.expectParameter("do", "47 partition r0 r1 | r2");
  });
});

/** Opens the lab, and adds the parts of the three acts to its page object. */
async function openCap(page, query) {
  const lab = await openLab(page, "cap", query);
  await lab.waitUntilLoaded();
  return {
    ...lab,
    system: (name) => page.getByRole("radio", { name: new RegExp(`^${name}`) }),
    violated: page.getByRole("img", { name: /: violated$/ }),
    scoreboard: page.getByRole("table", { name: "CP and AP with this cut" }),
    nextAct: page.locator(".next-act"),
    line: lab.slider("Fault line"),
    why: lab.stage.getByRole("button", { name: "Why?" }),
  };
}

/** Drags a handle until it is level with a server, or a `share` of the way from there to the next. */
async function drag(lab, handle, server, share = 0) {
  const { mouse } = lab.page;
  const parts = [handle.locator("circle").first(), lab.stage.locator(".server").nth(0), lab.stage.locator(".server").nth(1)];
  const [from, first, second] = await Promise.all(parts.map((part) => part.boundingBox()));
  const y = from.y + from.height / 2;
  await mouse.move(from.x + from.width / 2, y);
  await mouse.down();
  await mouse.move(first.x + first.width / 2 + (second.x - first.x) * (server - 1 + share), y, { steps: 8 });
  await mouse.up();
}

test("the main button leads through the three acts of CP, and then of AP", async ({ page }) => {
  const lab = await openCap(page, "mode=play");
  await expect(lab.system("CP")).toBeChecked();
  await expect(lab.caption).toContainText(/Ben waits 18\sms/);
  await expect(lab.scoreboard.getByRole("rowheader")).toHaveText(["Connected", "Partitioned", "Healed"]);

  await lab.nextAct.click();
  await expect(lab.caption).toContainText("refuses Ben");
  await expect(lab.violated).toHaveAccessibleName("Availability: violated");
  await lab.nextAct.click();
  await expect(lab.caption).toContainText("nothing is lost");
  await expect(lab.violated).toHaveCount(0);
  await expect(lab.why).toBeHidden();

  await lab.nextAct.click();
  await expect(lab.system("AP")).toBeChecked();
  await expect(lab.violated).toHaveAccessibleName("Consistency: violated");
  await lab.nextAct.click();
  await expect(lab.caption).toContainText("lost write");
  await expect(lab.stage.locator(".discard")).toHaveCount(2);

  await lab.nextAct.click();
  await expect(lab.system("CP")).toBeChecked();
  await expect(lab.line).toHaveAttribute("aria-valuetext", "between S3 and S4");
  await expect(page.locator(".suggestion")).toContainText("Can one cut stop every server?");
  await lab.undo.click();
  await expect(lab.caption).toContainText("lost write");

  await lab.nextAct.click();
  await lab.button("Cut two and two").click();
  await expect(lab.caption).toContainText("Half is not a majority");
});

test("a drag shows its outcome at once, is one undo step, and heals past the end of the row", async ({ page }) => {
  const lab = await openCap(page, "side=cp&nodes=5&cut=4");
  await drag(lab, lab.line, 1, 0.5);
  await expect(lab.line).toHaveAttribute("aria-valuetext", "between S1 and S2");
  await expect(lab.scoreboard).toContainText("Refuses Ana");

  await drag(lab, lab.slider("Ben’s server"), 1);
  await expect(lab.caption).toContainText("CP refuses both");
  await lab.expectParameter("ben", "1");
  await lab.undo.click();
  await expect(lab.slider("Ben’s server")).toHaveAttribute("aria-valuetext", "S5");

  await drag(lab, lab.line, 1, -0.45);
  await expect(lab.button(/^CP, Healed/)).toHaveAttribute("aria-pressed", "true");
});

test("keys and presses do what the drags do", async ({ page }) => {
  const lab = await openCap(page, "side=cp&nodes=4&cut=3");
  await lab.line.press("ArrowLeft");
  await expect(lab.caption).toContainText("Half is not a majority");
  await expect(lab.line).toBeFocused();
  await lab.line.press("Enter");
  await expect(lab.caption).toContainText("CP answers again");

  await lab.slider("Ana’s server").locator("circle").first().click({ force: true });
  await expect(lab.slider("Ana’s server")).toHaveAttribute("aria-valuetext", "S2");
  await lab.stage.locator(".other-gap").first().click();
  await expect(lab.caption).toContainText("both with the majority");

  await lab.button(/^AP, Connected/).click();
  await expect(lab.caption).toContainText("PACELC");
  await lab.system("CA").check();
  await expect(lab.stage).toContainText("No writes");
  await expect(lab.nextAct).toHaveText("Back to CP");
});

test("a locked setting has no handle", async ({ page }) => {
  const lab = await openCap(page, "embed=1&side=cp&cut=2&lock=cut,ben,nodes");
  await expect(lab.stage.getByRole("slider")).toHaveAccessibleName("Ana’s server");
  await expect(page.getByRole("combobox", { name: "Servers", exact: true })).toBeDisabled();
  await lab.nextAct.click();
  await expect(lab.caption).toContainText("refuses Ben");
});

test.describe("with motion", () => {
  test.use({ contextOptions: { reducedMotion: "no-preference" } });

  test("an act plays without a pause, and rests on its outcome", async ({ page }) => {
    const lab = await openCap(page, "side=ap&cut=2&at=79ms");
    await lab.button("Run", { exact: true }).click();
    await expect(lab.caption).toContainText("diverge", { timeout: 15_000 });
    await expect(lab.button("Run", { exact: true })).toBeVisible();
    await expect(lab.playback.playhead).toHaveValue("209000");
  });

  test("“Why?” returns to the act that it was asked about", async ({ page }) => {
    const lab = await openCap(page, "side=cp&nodes=4&cut=2&at=209ms");
    await lab.why.click();
    await expect(lab.scoreboard).toBeHidden();
    await lab.button("Keep playing").first().click();
    await expect(lab.button("Run", { exact: true })).toBeVisible();
    await expect(lab.playback.playhead).toHaveValue("209000");
  });
});

test("free play is one press away, and takes any fault", async ({ page }) => {
  const lab = await openCap(page, "mode=play");
  const stepUntilViolated = (name) =>
    lab.playback.stepUntil(() => expect(lab.violated).toHaveAccessibleName(name, { timeout: 50 }));
  await lab.button("Free play").click();
  await expect(lab.target("Crash S2")).toBeVisible();

  await lab.press("Partition the network");
  await stepUntilViolated("Availability: violated");
  await lab.system("AP").check();
  await stepUntilViolated("Consistency: violated");

  await lab.button("Guided play").click();
  await expect(lab.button(/^AP, Connected/)).toHaveAttribute("aria-pressed", "true");
});

test("the live bank is under Settings, and says why it declines Ben", async ({ page }) => {
  const lab = await openLab(page, "cap");
  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Example" }).selectOption("bank");
  await expect(lab.stage.getByRole("heading")).toHaveText([/^CP bank/]);
  await page.getByRole("combobox", { name: "Systems" }).selectOption("both");
  await expect(lab.stage.getByRole("heading")).toHaveText([/^CP bank/, /^AP bank/]);
  await lab.open("live=on&at=110ms");
  await expect(lab.caption).toContainText("declined Ben (only 20 left)");
});

test("five servers are offered under Settings in a live run", async ({ page }) => {
  const lab = await openLab(page, "cap", "live=68ms&side=cp&workload=value&do=");
  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Servers" }).selectOption("5");
  await lab.expectParameter("nodes", "5");
  await expect(lab.stage).toContainText("S5");
});

test("a partition of a finite scenario is drawn in both pictures", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "cap", "at=0ms&do=1 write c0 x=1;60 read c2 x");
  await lab.press("Partition the network");
  await expect(lab.script).toHaveValue(/^0 partition r0 r1 \| r2$/m);
  await expect(lab.stage.locator(".chasm")).toHaveCount(2);
});
