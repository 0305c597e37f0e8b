// The Raft lab.
import { openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const logOf = (lab, server) => lab.stage.getByRole("img", { name: new RegExp(`^${server}: `) });

test("the story names the election, the commit index and log repair", async ({ page }) => {
  const lab = await openLab(page, "raft");
  await expect(lab.terms.inPicture("leader-election")).toContainText("candidate");
  await lab.story.follow("Count the votes");
  await expect(lab.caption).toContainText("A wins the election with 3 of 5 votes");
  await lab.story.follow("Let Ana write");
  await expect(logOf(lab, "E")).toHaveAccessibleName(/commit index 1/);
  await lab.story.follow("Cut A off");
  await expect(lab.terms.inPicture("leader-term")).toContainText("stale leader");
  await lab.story.next.click();
  await expect(logOf(lab, "A")).toHaveAccessibleName(/: 1 1$/);
  await lab.story.choices.filter({ hasText: "from term 2" }).click();
  await expect(lab.terms.inPicture("log-repair")).toBeVisible();
  await expect(logOf(lab, "A")).toHaveAccessibleName(/follower, term 2, commit index 2.*: 1 2$/);
});

test("logs can be typed, are part of the link, and can be played on", async ({ page }) => {
  const lab = await openLab(page, "raft", "live=on");
  const editor = page.getByRole("group", { name: "Set up the logs" });
  await lab.button("Set up the logs").click();
  await expect(editor).toContainText("A, B and C can become leader. The commit index is at most 3");

  await lab.setting("B’s log").fill("1 2 1");
  await expect(page.locator(".guide")).toContainText("In B’s log, term 1 comes after term 2");
  await expect(lab.button(/^Start an election/)).toBeDisabled();
  await lab.setting("B’s log").fill("1 x");
  await expect(editor).toContainText("expected a term from 1 to 99");

  await lab.setting("B’s log").fill("S1: 1 1; S2: 1 2; S3: 1");
  await lab.expectParameter("logs", "1 1;1 2;1");
  await lab.button(/^C gets 1 of 3: cannot win/).click();
  await expect(page.locator(".guide")).toContainText("last term 2 > 1");
  await lab.button(/^B gets 3 of 3/).click();
  await lab.button("Start an election at B").click();
  await lab.expectParameter("do", "2 stand r1");
  await expect(logOf(lab, "A")).toHaveAccessibleName(/: 1 1$/);
  await lab.playback.stepForward.click();
  await expect(logOf(lab, "A")).toHaveAccessibleName(/term 3.*: 1 2$/);
});

test("the thousand runs follow the rules, and a run that lost a write can be opened", async ({ page }) => {
  test.slow();
  const lab = await openLabWithAllTabs(page, "raft", "live=on");
  const runs = lab.region("A thousand runs");
  await lab.tabs.open("This run");
  await expect(runs).toContainText("No acknowledged write was lost in 1,000 runs", { timeout: 40_000 });
  await page.getByRole("checkbox", { name: "The term and vote survive a crash" }).click();
  await expect(runs).toContainText(/Acknowledged writes were lost in \d\.\d % of 1,000 runs/, { timeout: 40_000 });
  await lab.button("Watch a run that lost a write").click();
  await lab.expectParameter("vote", "off");
  await expect(lab.verdicts.violated(/write is lost/)).toBeAttached();
});

test("the fault menu starts an election and drops a message in flight", async ({ page }) => {
  const lab = await openLab(page, "raft", "at=30ms&do=0 write c0 x=1");
  await lab.openFaultMenu("B");
  await lab.button("Time out now").click();
  await lab.expectParameter("do", "0 write c0 x=1;30 stand r1");

  // Messages take 10 ms, so at 6 ms the leader's two copies of the write are in flight.
  await lab.reopen("lat=10ms&at=6ms&do=0 write c0 r0 x=1");
  const menu = await lab.openFaultMenu("A", "A message in flight");
  await menu.getByRole("button", { name: "Drop", exact: true }).click();
  await lab.expectParameter("do", expect.stringMatching(/^0 write c0 r0 x=1;6 drop m\d+$/));
});

test("on a phone, the middle of a server crashes it", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openLab(page, "raft", "mode=play");
  await page.getByRole("button", { name: "Crash A", exact: true }).click({ timeout: 5_000 });
  await expect(page.locator("#picture").getByRole("button", { name: "Restart A", exact: true })).toBeVisible();
});

for (const [layout, query] of Object.entries({ page: "mode=play", embed: "embed=1&fit=600" })) {
  test(`the challenges are listed while logs are being set up (${layout})`, async ({ page }) => {
    await openLab(page, "raft", `${query}&logs=1 1;1;1`);
    await expect(page.getByRole("group", { name: "Set up the logs" })).toBeVisible();
    await page.getByRole("button", { name: /^Challenges/ }).click();
    await page.getByRole("button", { name: "Start with the first" }).click();
    await expect(page.locator(".guide.goal .say")).toBeVisible();
  });
}

test("the run goes on while the pointer rests on a label", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = await openLab(page, "raft", "challenge=new-leader");
  await page.locator("#picture .hand.box").first().click();
  await page.locator("#picture .term-label", { hasText: "crash fault" }).hover();
  await expect(lab.terms.inPicture("leader-election").first()).toBeVisible({ timeout: 30_000 });
});
