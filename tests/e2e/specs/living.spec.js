// Living labs: people go on writing and reading, and whatever is broken is felt by somebody.
import { expect, open as visit, openWhole as open, parameter, test } from "../support/faultline.js";

/** For each lab what is pressed, and the mark that must come of it. */
const LABS = {
  quorum: {
    begin: "live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=",
    press: "Cut the cable between Ana and C",
    mark: ".mark.wrong",
  },
  single_leader: {
    begin: "live=156ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=",
    press: "Crash A",
    mark: ".mark:is(.gone, .none)",
  },
  multi_leader: {
    begin: "live=156ms&followers=0&between=0ms&lat=10ms&do=",
    press: "Crash A",
    mark: ".mark.none",
  },
  families: {
    begin: "live=400ms&between=20ms&do=",
    press: "Crash A",
    mark: ".mark.none",
  },
  cap: {
    begin: "live=130ms&story=bank&lat=3ms&timeout=14ms&do=",
    press: "Cut the network",
    mark: ".mark.wrong",
  },
  raft: {
    begin: "live=156ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=",
    press: "Crash A",
    mark: ".mark.none",
  },
  membership: {
    begin: "live=1s&servers=5&way=timeout&every=100ms&silence=300ms&lat=20ms..40ms&do=",
    press: "Crash C",
    mark: ".mark.fine",
  },
};

const living = (page) => page.getByRole("region", { name: "The living system" });
const hand = (page, name) => living(page).getByRole("button", { name, exact: true }).first();
const marks = (page) => living(page).locator("[data-mark]").evaluateAll((all) => all.map((it) => it.ariaLabel));

async function hurry(page) {
  for (let n = 0; n < 2; n++) await living(page).getByRole("button", { name: "Faster" }).click();
}

for (const [lab, { begin, press, mark }] of Object.entries(LABS)) {
  test(`in ${lab} one press is felt, stands in the link, and can be undone`, async ({ page }) => {
    await open(page, `labs/${lab}/?${begin}`);
    await expect(living(page)).toBeVisible();
    await hurry(page);
    await hand(page, press).click();
    await expect(living(page).locator(mark).first()).toBeAttached({ timeout: 20_000 });
    await living(page).getByRole("button", { name: "Pause" }).click();
    await expect.poll(() => parameter(page, "do")).not.toBe("");
    const felt = await marks(page);
    await page.getByText("Share", { exact: true }).click();
    const link = await page.evaluate(() => {
      let text;
      document.addEventListener("faultline-taken", (event) => (text = event.detail.text), { once: true });
      document.querySelector(".take [name=link]").dispatchEvent(new MouseEvent("click", { bubbles: true, detail: -1 }));
      return text;
    });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await page.goto(link);
    await expect.poll(() => marks(page)).toEqual(felt);
  });

  test(`${lab} fits a phone, and is broken by keyboard where less motion is wanted`, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.emulateMedia({ reducedMotion: "reduce" });
    await visit(page, `labs/${lab}/?${begin}`);
    for (const part of [".aim", ".pictures", ".paper", ".transport", ".rule :is(input, select)"]) {
      await expect(page.locator(`.living-lab ${part}`).first(), part).toBeInViewport({ ratio: 0.98 });
    }
    await hand(page, press).press("Enter");
    await page.getByRole("button", { name: "Next second" }).focus();
    await expect(async () => {
      await page.keyboard.press("Enter");
      expect(await living(page).locator(mark).count()).toBeGreaterThan(0);
    }).toPass({ intervals: [30], timeout: 20_000 });
  });
}

test("a press shows in the next frame, also after ten minutes", async ({ page }) => {
  await open(page, "labs/quorum/?live=6s&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await expect(hand(page, "Crash A")).toBeVisible();
  const shown = await page.evaluate(() => {
    // What is posted in a frame arrives once that frame is painted.
    const painted = (resolve) => {
      const channel = new MessageChannel();
      channel.port1.onmessage = () => resolve(document.querySelector(".hand.broken")?.ariaLabel);
      document.querySelector(".hand[aria-label='Crash A']").dispatchEvent(new MouseEvent("click", { bubbles: true }));
      channel.port2.postMessage(null);
    };
    return new Promise((resolve) => requestAnimationFrame(() => painted(resolve)));
  });
  expect(shown).toBe("Start A");
  await expect(living(page).locator(".server.down")).toBeAttached();
});

test("R = 2 cures the old reads, and two crashes show its price", async ({ page }) => {
  await open(page, "labs/quorum/?live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await hurry(page);
  await expect(page.getByText("Make Ben read an old value.")).toBeVisible();
  await hand(page, "Cut the cable between Ana and C").click();
  await expect(living(page)).toContainText("had missed the");
  await expect(page.getByText("Can Ben get 5 new values in a row?")).toBeVisible();
  await page.getByRole("slider", { name: /\(R\)$/ }).press("ArrowRight");
  await expect(page.getByText("leave Ben without an answer")).toBeVisible({ timeout: 20_000 });
  await hand(page, "Crash A").click();
  await hand(page, "Crash B").click();
  await expect(page.getByText("You have seen the fault, the cure and its price.")).toBeVisible({ timeout: 20_000 });
});

test("the keyboard alone breaks, mends and looks back", async ({ page }) => {
  await open(page, "labs/quorum/?live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=");
  await hand(page, "Crash A").focus();
  await page.keyboard.press("ArrowDown");
  await expect(hand(page, "Crash B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(hand(page, "Start B")).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(hand(page, "Crash B")).toBeFocused();
  await living(page).locator("[data-mark][tabindex='0']").focus();
  await page.keyboard.press("Enter");
  await expect(living(page)).toContainText("newest value");
  await page.getByRole("button", { name: "Back to now" }).click();
  await hand(page, "Crash B").focus();
  await page.keyboard.press("Control+z");
  await expect(hand(page, "Start B")).toBeAttached();
});

test("whoever wants less motion leads on by the second", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  await open(page, "labs/quorum/?live=156ms&r=1&lat=6ms..7ms&timeout=24ms&do=");
  const before = (await marks(page)).length;
  for (let n = 0; n < 8; n++) await page.getByRole("button", { name: "Next second" }).click();
  await expect.poll(async () => (await marks(page)).length).toBeGreaterThan(before);
});

test("a host asks for it by a word", async ({ page }) => {
  await open(page, "labs/single_leader/?embed=1&live=on&acks=1");
  await expect(living(page)).toBeVisible();
  await expect(page.getByRole("slider", { name: "Followers that must confirm a write" })).toHaveValue("1");
});

test("a server that is touched in a story crashes, and people go on", async ({ page }) => {
  await visit(page, "labs/quorum/");
  await page.locator("[data-pick=r2]").click();
  await expect(living(page)).toBeVisible();
  await expect(hand(page, "Start C")).toBeAttached();
  await page.getByRole("button", { name: "Back to the story" }).click();
  await expect(page.getByRole("region", { name: "Story" })).toBeVisible();
});
