// Live mode: clients keep reading and writing while the user injects faults.
import { openLab } from "../pages/lab.js";
import { expect, parameter, STILL, test, WARM } from "../support/faultline.js";
import { PHONE } from "../support/page-checks.js";

test.use(WARM);

/** For each lab, a released link, a fault and the outcomes that it must cause in the history strip. */
const FAULTS = {
  quorum: {
    query: "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=",
    fault: "Cut the link between Ana and C",
    outcomes: ["wrong"],
  },
  single_leader: {
    query: "live=156ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=",
    fault: "Crash A",
    outcomes: ["gone", "none"],
  },
  multi_leader: {
    query: "live=156ms&followers=0&between=0ms&lat=10ms&do=",
    fault: "Cut the link between Oslo and Rome",
    outcomes: ["wrong"],
  },
  cap: {
    // A phone shows one system at a time, and only AP overdraws.
    query: "live=130ms&side=ap&story=bank&lat=3ms&timeout=14ms&do=",
    fault: "Partition the network",
    outcomes: ["wrong"],
  },
  raft: {
    query: "live=156ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=",
    fault: "Crash A",
    outcomes: ["none"],
  },
  membership: {
    query: "live=1s&servers=5&way=timeout&every=100ms&silence=300ms&lat=20ms..40ms&do=",
    fault: /^Crash /,
    outcomes: ["fine"],
  },
};

const QUORUM = FAULTS.quorum.query;

test.describe("on a phone-sized screen with reduced motion", () => {
  test.use({ ...STILL, viewport: PHONE });

  for (const [id, { query, fault, outcomes }] of Object.entries(FAULTS)) {
    test(`${id}: everything fits, a fault by keyboard shows in the history, and the link replays it`, async ({ page }) => {
      const { live, press, playback } = await openLab(page, id, query);
      for (const part of live.essentials) await expect(part).toBeInViewport({ ratio: 0.98 });
      await press(fault);
      await playback.stepUntil(async () => expect(await live.marks(...outcomes).count()).toBeGreaterThan(0));
      await expect.poll(() => parameter(page, "do")).not.toBe("");
      const history = await live.markLabels();
      await page.goto(await live.shareLink());
      await expect.poll(live.markLabels).toEqual(history);
    });
  }

  test("cap: a released link to both banks stacks them, and the CP bank fails a request in a partition", async ({ page }) => {
    const { live, stage, press, playback } = await openLab(page, "cap", "live=130ms&story=bank&lat=3ms&timeout=14ms&do=");
    await expect(stage.getByRole("heading")).toHaveText([/^CP bank/, /^AP bank/]);
    for (const part of live.essentials) await expect(part).toBeInViewport({ ratio: 0.98 });
    await press("Partition the network");
    await playback.stepUntil(async () => expect(await live.tally.textContent()).toContain("with a failed request"));
    await expect(stage.getByRole("group", { name: /^CP bank/ })).not.toContainText("stale balance");
  });
});

test("a fault is drawn in the next frame, even after ten minutes", async ({ page }) => {
  const { live } = await openLab(page, "quorum", "live=6s&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await expect(live.button("Crash A")).toBeVisible();
  const label = await live.button("Crash A").evaluate(
    (button) =>
      new Promise((resolve) => {
        requestAnimationFrame(() => {
          // Yew yields after 16 ms of rendering. With its clock stopped, the machine's speed does not matter.
          const [now, stopped] = [Date.now, Date.now()];
          Date.now = () => stopped;
          // A message posted during a frame arrives once that frame has been painted.
          const channel = new MessageChannel();
          channel.port1.onmessage = () => {
            Date.now = now;
            resolve(document.querySelector(".hand.broken")?.ariaLabel);
          };
          button.dispatchEvent(new MouseEvent("click", { bubbles: true }));
          channel.port2.postMessage(null);
        });
      }),
  );
  expect(label).toBe("Restart A");
  await expect(live.region.locator(".server.down")).toBeAttached();
});

test("the goals lead from a stale read to R = 2, and are counted", async ({ page }) => {
  const { live, challenges, modes, press, sliderOf } = await openLab(page, "quorum", QUORUM);
  await challenges.selectGoal(0);
  await live.speedUp();
  await press("Cut the link between Ana and C");
  await expect(challenges.reached).toBeVisible({ timeout: 20_000 });
  await challenges.button("Next challenge").click();
  await expect(challenges.title).toHaveText("Two replies that differ");
  await challenges.button("The new 2").click();
  await challenges.button("Next challenge").click();
  await expect(challenges.title).toHaveText("Fresh despite a cut link");
  await expect(challenges.reached).toBeHidden();
  await sliderOf("r").press("ArrowRight");
  await expect(challenges.reached).toBeVisible({ timeout: 30_000 });
  await modes.open("Challenges");
  await expect(challenges.region).toContainText("3 of 8 solved");
});

test("the keyboard crashes and restarts a server, inspects the history and undoes", async ({ page }) => {
  const { live, button } = await openLab(page, "quorum", QUORUM);
  await live.button("Crash A").press("ArrowRight");
  await expect(live.button("Crash B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(live.button("Restart B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(live.button("Crash B")).toBeFocused();
  await live.historyTabStop.press("Enter");
  await expect(button("Keep playing")).toBeFocused();
  await page.keyboard.press("Enter");
  await live.button("Crash B").press("Control+z");
  await expect(live.button("Restart B")).toBeAttached();
});

test("a fault of one's own takes over from the story, and an embed's link starts live mode", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  await lab.target("Crash A").click();
  await expect(lab.target("Restart A")).toBeAttached();
  await lab.story.follow("Back to the story");
  await expect(lab.target("Crash A")).toBeAttached();
  await expect(lab.story.currentStep).toHaveText("1");

  const embedded = await openLab(page, "single_leader", "embed=1&live=on&acks=1");
  await expect(embedded.live.region).toBeVisible();
  await expect(embedded.sliderOf("acks")).toHaveValue("1");
});

test("a paused run keeps its results across a reload and a look at the challenges", async ({ page }) => {
  await page.clock.install();
  await page.emulateMedia({ reducedMotion: "reduce" });
  const lab = await openLab(page, "single_leader", "live=on");
  await lab.target("Crash A").click();
  await lab.playback.stepUntil(async () => expect(await lab.live.tally.textContent()).toContain("timeout"));
  const tally = await lab.live.tally.textContent();
  // The address follows once the playhead has rested.
  await page.clock.runFor(2_000);
  await expect(page).toHaveURL(/[?&]at=/);
  await page.reload();
  await expect(lab.live.tally).toHaveText(tally);
  await lab.challenges.open();
  await lab.modes.open("Play");
  await expect(lab.live.tally).toHaveText(tally);
});

test.describe("a link to a paused run", () => {
  test.use({ contextOptions: { reducedMotion: "no-preference" } });

  /** Opens a link, and checks that it waits at the time `at`. */
  async function expectPausedAt(page, lab, link, at) {
    await page.goto(link);
    expect(new URL(await lab.live.shareLink()).searchParams.get("at")).toBe(at);
    await expect(lab.playback.play).toBeVisible();
  }

  const RUNS = [
    ...[...Object.keys(FAULTS), "families"].map((id) => [id, "live=on"]),
    ["quorum", `challenge=stale-read&${QUORUM}`],
  ];

  for (const [id, query] of RUNS) {
    test(`${id}?${query}: opens paused, from Share and from the address bar`, async ({ page }) => {
      const lab = await openLab(page, id, query);
      const start = new URL(await lab.live.shareLink()).searchParams;
      expect(start.get("at"), "a playing run's link plays on").toBeNull();
      await expect.poll(async () => new URL(await lab.live.shareLink()).searchParams.get("live")).not.toBe(start.get("live"));

      await lab.playback.pause.click();
      const shared = await lab.live.shareLink();
      const at = new URL(shared).searchParams.get("at");
      expect(at).not.toBeNull();
      await expect.poll(() => parameter(page, "at")).toBe(at);

      for (const link of [page.url(), shared]) await expectPausedAt(page, lab, link, at);
    });
  }

  test("the address follows a rewound run back to now", async ({ page }) => {
    const lab = await openLab(page, "quorum", `${QUORUM}&at=100ms`);
    await lab.button("Back to now").click();
    await expect.poll(() => parameter(page, "at")).toBe("156ms");
  });
});

test("the frame of the map's chosen cell stays inside that cell at N = 9", async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await openLab(page, "quorum", "live=34ms&at=34ms&distance=5ms..45ms&n=9&w=4&r=3");
  const chosen = page.locator(".pair-map :checked");
  await expect(chosen).toBeVisible();
  const overhang = await chosen.evaluate((input) => input.offsetWidth - input.closest("label").offsetWidth);
  expect(overhang).toBeLessThanOrEqual(1);
});

test("the names of the tabs keep apart in an embed of 688 px", async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 600 });
  await openLab(page, "quorum", `embed=1&${QUORUM}&at=156ms`);
  await expect(page.getByRole("tab")).toHaveCount(5);
  const narrowestGap = () =>
    page.getByRole("tab").evaluateAll((tabs) => {
      const names = tabs.map((tab) => {
        const range = document.createRange();
        range.selectNodeContents(tab);
        return range.getBoundingClientRect();
      });
      return Math.min(...names.slice(1).map((name, index) => name.left - names[index].right));
    });
  await expect.poll(narrowestGap).toBeGreaterThanOrEqual(13);
});

/** Crashes the leader, and plays on past the pause at the lost write. */
async function playUntilTimeout(page, lab) {
  await lab.target("Crash A").click();
  await page.getByRole("button", { name: "Keep playing" }).click();
  await expect(lab.live.tally).toContainText("timeout", { timeout: 30_000 });
}

test("a running run keeps its results during a look at the challenges", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = await openLab(page, "single_leader", "live=on");
  await playUntilTimeout(page, lab);
  await lab.challenges.open();
  await expect(page.getByRole("button", { name: "Start with the first" })).toBeVisible();
  await lab.modes.open("Play");
  await expect(lab.live.tally).toContainText("timeout");
});

test("a running run keeps its results during a look at the story", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = await openLab(page, "single_leader", "live=on");
  await playUntilTimeout(page, lab);
  await lab.modes.open("Story");
  // From here on nothing plays, so the timeout cannot happen a second time.
  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.modes.open("Play");
  await expect(lab.live.tally).toContainText("timeout");
});

test("the caption says when a setting has rewritten the past", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  const lab = await openLab(page, "single_leader", "live=on&embed=1");
  await lab.target("Crash A").click();
  await lab.tabs.open("Settings");
  await lab.sliderOf("followers").press("End");
  await expect(lab.live.region).toContainText("Replayed from the start.");
  await lab.sliderOf("acks").press("ArrowRight");
  await expect(lab.live.region).toContainText("From the next write on");
  await expect(lab.live.region).not.toContainText("Replayed from the start.");
});
