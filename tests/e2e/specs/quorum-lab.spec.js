// The quorum lab, which also stands for the controls that all cluster labs share.
// `cargo xtask test install` runs this file, selected by its name, against the installed program.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";
import { asPhone, FRAME, PHONE } from "../support/page-checks.js";

test.use({ ...STILL, ...WARM });

const STALE_READ = "r=1&lat=2ms&do=0 write c0 r0 x=1;20 crash r2;21 write c0 r0 x=2;40 restart r2;41 read c1 r2 x";

test("a prediction, a verdict and a challenge follow the run", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "quorum");
  const { challenges, verdicts } = lab;
  await lab.reopen("challenge=stale-without-overlap");
  // A prediction has no clock until it is answered.
  await expect(lab.playback.playhead).toBeHidden();
  await challenges.choices.first().click();
  await lab.expectParameter("r", "1");
  await expect(challenges.verdict).toBeVisible();
  await expect(lab.playback.playhead).toBeVisible();
  await challenges.button("Explore this run").click();
  await lab.playback.playhead.press("End");
  await expect(verdicts.violated("No stale read")).toBeVisible();

  await test.step("a violated guarantee leads to the moment of the violation", async () => {
    await lab.reopen(STALE_READ);
    const stale = verdicts.violated("No stale read");
    await expect(stale).toContainText("Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms");
    await stale.getByRole("button", { name: /Show/ }).click();
    await expect.poll(lab.playback.time).toBeGreaterThanOrEqual(41_000);
    await expect(lab.eventLog.locator("[aria-current]")).toContainText("Ben’s read of x returned 1");
  });

  await test.step("a challenge is judged as the sliders move", async () => {
    const solved = challenges.reached;
    await lab.reopen("challenge=catalogue");
    // Restarting an unsolved challenge once left it unjudged.
    await page.getByRole("button", { name: "Start again" }).click();
    await expect(lab.slider(/\(W\)$/)).toHaveValue("3");
    await expect(solved).toBeHidden();
    await lab.slider(/\(N\)$/).fill("4");
    await lab.slider(/\(W\)$/).fill("3");
    await lab.slider(/\(R\)$/).fill("2");
    await expect(solved).toBeVisible();
  });

  await test.step("sampled staleness is shown beside the published figures", async () => {
    await lab.reopen("r=1&w=1&lat=lnkd-ssd");
    const staleness = lab.region("Share of fresh reads");
    await expect(staleness).toContainText("97.4 % at once, 99.9 % after 1.85 ms");
    await expect(staleness).toContainText(/97\.\d\d\s% \(97\.\d\d to 97\.\d\d\s%, 100,000 trials\)/);
  });
});

test("the sliders fill in the quorum condition, and a term opens its definition", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  await lab.modes.open("Play");
  const sliders = lab.controls.getByRole("slider");
  for (const [nth, name] of ["Replicas (N)", "Write quorum (W)", "Read quorum (R)"].entries()) {
    await expect(sliders.nth(nth)).toHaveAccessibleName(name);
  }
  await lab.sliderOf("w").fill("2");
  await lab.sliderOf("r").fill("1");
  await expect(lab.result).toContainText(/1\s\+\s2\s≤\s3/);
  await lab.sliderOf("r").fill("2");
  await expect(lab.result).toContainText(/2\s\+\s2\s>\s3/);

  await lab.modes.open("Story");
  await lab.story.goToSummary();
  const term = lab.story.summary.locator(".term").first();
  await term.press("Enter");
  await expect(lab.terms.definition).toContainText("replica");
  await page.keyboard.press("Escape");
  await expect(lab.terms.definition).toBeHidden();
  await expect(term).toBeFocused();
});

test("a crash or a partition is inserted at the playhead, and can be undone", async ({ page }) => {
  const query = "lat=2ms&at=10ms&do=0 write c0 r0 x=1;20 write c0 r0 x=2;40 read c1 r1 x";
  const lab = await openLabWithAllTabs(page, "quorum", query);
  const menu = await lab.openFaultMenu("C");
  await menu.getByRole("button", { name: "Crash" }).click();
  await expect(lab.script).toHaveValue("0 write c0 r0 x=1\n10 crash r2\n20 write c0 r0 x=2\n40 read c1 r1 x");
  await expect(menu.getByRole("button", { name: "Restart" })).toBeFocused();
  // An off-screen log is updated only when playback has stopped.
  await lab.playback.playhead.press("End");
  await expect(lab.eventLog).toContainText("C crashes");
  await lab.undo.click();
  await expect(lab.script).toHaveValue("0 write c0 r0 x=1\n20 write c0 r0 x=2\n40 read c1 r1 x");

  await lab.reopen("lat=2ms&at=0ms&do=");
  await (await lab.openFaultMenu("A")).getByRole("button", { name: "Partition the network …" }).click();
  await lab.button("Partition", { exact: true }).click();
  await expect(lab.script).toHaveValue(/^0 partition .+ \| .+$/);
});

test("errors in the link and in the script are reported, and the valid part is used", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "quorum", "n=13&lat=fast&do=1 explode r2;2 read c0 x");
  await expect(lab.linkWarnings).toContainText("expected a number from 1 to 12, not 13; used 3 instead");
  await expect(lab.linkWarnings).toContainText("expected an action such as crash r2");
  await expect(lab.script).toHaveValue("2 read c0 x");

  await lab.reopen("lat=2ms&do=0 write c0 r0 x=1");
  await enter(lab.script, "0 write c0 r0 x=1\n5 explode r2");
  await expect(page.getByText(/expected an action such as crash r2, not explode/)).toBeVisible();
  await expect(lab.script).toHaveValue("0 write c0 r0 x=1\n5 explode r2");
  await enter(lab.script, "0 write c0 r0 x=1\n5 read c1 r1 x");
  await expect(lab.eventLog).toContainText("Ben asks B to read x");
  await lab.expectParameter("do", expect.stringContaining("5 read c1 r1 x"));
});

test("the run is played, paused and stepped by keyboard, with and without motion", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = await openLabWithAllTabs(page, "quorum", `${STALE_READ}&at=0ms`);
  const { playhead, play, pause, time } = lab.playback;
  await lab.playback.keyboardTarget.press("ArrowRight");
  await expect.poll(time).toBeGreaterThan(0);
  const first = await time();
  await page.keyboard.press(" ");
  await expect(pause).toBeVisible();
  await expect.poll(time).toBeGreaterThan(first);
  await page.keyboard.press(" ");
  await expect(play).toBeVisible();
  await playhead.press("End");
  await expect(playhead).toHaveAttribute("aria-valuetext", /ms/);
  await page.keyboard.press("Home");
  await expect.poll(time).toBe(0);

  await test.step("with reduced motion, playback jumps from event to event", async () => {
    await page.emulateMedia({ reducedMotion: "reduce" });
    await lab.reopen(`${STALE_READ}&at=0ms`);
    await play.click();
    await expect.poll(time).toBeGreaterThan(0);
    expect([0, 1, 3, 5, 6, 20, 21, 22, 24, 26, 40, 41, 42, 43, 44, 46].map((ms) => ms * 1000)).toContain(await time());
  });
});

test("a copied link restores the run, and a different fingerprint is reported", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "quorum", STALE_READ);
  await lab.slider(/\(W\)$/).fill("3");
  const link = await lab.share.copyLink();
  expect(new URL(link).searchParams.get("w")).toBe("3");
  const [, fingerprint] = /trace=4\.([0-9a-z]{7})/.exec(link);
  await open(page, link);
  await lab.waitUntilLoaded();
  await expect(lab.slider(/\(W\)$/)).toHaveValue("3");
  await expect(lab.fingerprintWarning).toBeHidden();

  const reopenWithTrace = (trace) => lab.reopen(`${STALE_READ}&w=3&trace=${trace}`);
  await reopenWithTrace(`9.${fingerprint}`);
  await expect(page.getByText("This link")).toBeHidden();
  await reopenWithTrace(fingerprint);
  await expect(page.getByText("lacks the model’s version")).toBeVisible();
  await reopenWithTrace("4.elsewhere");
  await expect(lab.fingerprintWarning).toBeVisible();
  await reopenWithTrace("9.elsewhr");
  const notice = lab.fingerprintWarning.locator("..");
  await expect(notice).toContainText("It was made with version 9 of the model; this page has version 4.");
  await expect(notice).toContainText(`Its fingerprint was elsewhr, and here it is ${fingerprint}.`);
});

test("on a small screen the picture comes first, is legible, and fits with the first slider", async ({ page }) => {
  await page.setViewportSize(FRAME);
  const lab = await openLab(page, "quorum", "seed=1");
  const smallestFont = () =>
    lab.picture.locator("text").evaluateAll((texts) => {
      const size = (text) => parseFloat(getComputedStyle(text).fontSize) * text.getScreenCTM().a;
      return Math.min(...texts.filter((text) => text.textContent).map(size));
    });
  await expect(lab.picture.locator("text").first()).toBeAttached();
  await expect.poll(smallestFont).toBeGreaterThanOrEqual(11);
  const top = (await lab.cluster.boundingBox()).y;
  expect(top).toBeLessThan(300);
  const slider = await lab.slider("Replicas (N)").boundingBox();
  expect(slider.y + slider.height - top).toBeLessThan(FRAME.height);

  await asPhone(page, async () => {
    await lab.reopen("seed=1");
    const { y, height } = await lab.cluster.boundingBox();
    expect(y + Math.min(height, 320)).toBeLessThan(PHONE.height);
  });
});

test("the sliders wait while the story asks what Ben gets", async ({ page }) => {
  const lab = await openLab(page, "quorum", "step=3");
  await lab.tabs.renderAll();
  await expect(lab.sliderOf("r")).toBeDisabled();
  await page.getByRole("button", { name: "The old 1" }).click();
  await expect(page.getByRole("slider", { name: /Read quorum/ })).toBeEnabled();
});

test("a crowded run draws most of its messages as dots", async ({ page }) => {
  const steps = [0, 1, 2, 3, 4, 5, 6, 7, 8].map((n) => `0 write c${n} r${n} k${n}=1`).join(";");
  const lab = await openLab(page, "quorum", `n=9&lat=20ms&do=${steps}&at=30ms`);
  const cards = lab.cluster.locator(".flying > g");
  await expect(cards).toHaveCount(24);
  const dots = (await lab.cluster.locator(".crowd").getAttribute("d")).match(/M/g);
  expect(dots.length + 24, "each of nine coordinators writes to eight others").toBe(72);
});
