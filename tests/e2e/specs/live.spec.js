// Live mode: clients keep reading and writing while the user injects faults.
import { openLab } from "../pages/lab.js";
import { expect, parameter, STILL, test } from "../support/faultline.js";
import { PHONE } from "../support/page-checks.js";

/** For each lab, a fault and the outcomes that it must cause in the history strip. */
const FAULTS = {
  quorum: {
    query: "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=",
    fault: "Cut the cable between Ana and C",
    outcomes: ["wrong"],
  },
  single_leader: {
    query: "live=156ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=",
    fault: "Crash A",
    outcomes: ["gone", "none"],
  },
  multi_leader: {
    query: "live=156ms&followers=0&between=0ms&lat=10ms&do=",
    fault: "Crash A",
    outcomes: ["none"],
  },
  families: {
    query: "live=400ms&between=20ms&do=",
    fault: "Crash A",
    outcomes: ["none"],
  },
  cap: {
    query: "live=130ms&story=bank&lat=3ms&timeout=14ms&do=",
    fault: "Cut the network",
    outcomes: ["wrong"],
  },
  raft: {
    query: "live=156ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=",
    fault: "Crash A",
    outcomes: ["none"],
  },
  membership: {
    query: "live=1s&servers=5&way=timeout&every=100ms&silence=300ms&lat=20ms..40ms&do=",
    fault: "Crash C",
    outcomes: ["fine"],
  },
};

const QUORUM = FAULTS.quorum.query;

test.describe("on a phone-sized screen with reduced motion", () => {
  test.use({ ...STILL, viewport: PHONE });

  for (const [id, { query, fault, outcomes }] of Object.entries(FAULTS)) {
    test(`${id}: everything fits, a fault by keyboard shows in the history, and the link replays it`, async ({ page }) => {
      const { live } = await openLab(page, id, query);
      for (const part of live.essentials) await expect(part).toBeInViewport({ ratio: 0.98 });
      await live.button(fault).press("Enter");
      await live.nextSecond.focus();
      await expect(async () => {
        await page.keyboard.press("Enter");
        expect(await live.marks(...outcomes).count()).toBeGreaterThan(0);
      }).toPass({ intervals: [30], timeout: 20_000 });
      await expect.poll(() => parameter(page, "do")).not.toBe("");
      const history = await live.markLabels();
      await page.goto(await live.shareLink());
      await expect.poll(live.markLabels).toEqual(history);
    });
  }
});

test("a fault is drawn in the next frame, even after ten minutes", async ({ page }) => {
  const { live } = await openLab(page, "quorum", "live=6s&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await expect(live.button("Crash A")).toBeVisible();
  const label = await live.button("Crash A").evaluate(
    (button) =>
      new Promise((resolve) => {
        requestAnimationFrame(() => {
          // A message posted during a frame arrives once that frame has been painted.
          const channel = new MessageChannel();
          channel.port1.onmessage = () => resolve(document.querySelector(".hand.broken")?.ariaLabel);
          button.dispatchEvent(new MouseEvent("click", { bubbles: true }));
          channel.port2.postMessage(null);
        });
      }),
  );
  expect(label).toBe("Start A");
  await expect(live.region.locator(".server.down")).toBeAttached();
});

test("the goals lead from a stale read to R = 2 and its cost in availability", async ({ page }) => {
  const { live, slider } = await openLab(page, "quorum", QUORUM);
  await live.speedUp();
  await expect(page.getByText("Make Ben read an old value.")).toBeVisible();
  await live.button("Cut the cable between Ana and C").click();
  await expect(live.region).toContainText("had missed the");
  await expect(page.getByText("Can Ben get 5 new values in a row?")).toBeVisible();
  await slider(/\(R\)$/).press("ArrowRight");
  await expect(page.getByText("leave Ben without an answer")).toBeVisible({ timeout: 20_000 });
  await live.button("Crash A").click();
  await live.button("Crash B").click();
  await expect(page.getByText("You have seen the fault, the cure and its price.")).toBeVisible({ timeout: 20_000 });
});

test("the keyboard crashes and restarts a server, inspects the history and undoes", async ({ page }) => {
  const { live, button } = await openLab(page, "quorum", QUORUM);
  await live.button("Crash A").press("ArrowDown");
  await expect(live.button("Crash B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(live.button("Start B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(live.button("Crash B")).toBeFocused();
  await live.historyTabStop.press("Enter");
  await expect(live.region).toContainText("newest value");
  await button("Back to now").click();
  await live.button("Crash B").press("Control+z");
  await expect(live.button("Start B")).toBeAttached();
});

test("live mode starts from a click on a server in the story, or from an embed's link", async ({ page }) => {
  const lab = await openLab(page, "quorum");
  await lab.server("r2").click();
  await expect(lab.live.button("Start C")).toBeAttached();
  await lab.button("Back to the story").click();
  await expect(lab.story.region).toBeVisible();

  const embedded = await openLab(page, "single_leader", "embed=1&live=on&acks=1");
  await expect(embedded.live.region).toBeVisible();
  await expect(embedded.slider("Followers that must confirm a write")).toHaveValue("1");
});
