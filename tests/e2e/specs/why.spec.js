// "Why?": the pause at an anomaly, the moments that caused it, and the changes that would have prevented it.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

const QUORUM = "r=1&lat=6ms..7ms&timeout=24ms";
const CUT = "do=157 partition c0 | r2";
const STALE = "Ben got 5, although 6 was already saved.";

const button = (page, name) => page.getByRole("button", { name, exact: true });
const guide = (page) => page.getByRole("region", { name: "Why?" });
const change = (page, name) => guide(page).getByRole("button", { name });
const notice = (page) => page.locator(".why-notice");

test.describe("with motion", () => {
  test.use(WARM);

  test("Play pauses once at a stale read, with its controls in view, and keeps the sentence", async ({ page }) => {
    await openLab(page, "quorum", `live=196ms&${QUORUM}&${CUT}`);
    await expect(notice(page)).toContainText(`Stale read: ${STALE}`);
    await expect(page.locator(".stage-caption")).toHaveText("Paused at the first stale read.");
    await expect(page.getByRole("slider", { name: /Read quorum/ })).toBeInViewport();
    await button(page, "Keep playing").click();
    await expect(page.locator(".felt")).toContainText("2 stale reads", { timeout: 15_000 });
    await expect(button(page, "Pause")).toBeVisible();
    await expect(notice(page)).toContainText(`Earlier, a stale read: ${STALE}`);
    await page.getByRole("slider", { name: /Read quorum/ }).press("ArrowRight");
    await expect(page.getByText(STALE)).toHaveCount(0);
  });

  test("the pause after a fault of one's own outlasts the update of the link", async ({ page }) => {
    await openLab(page, "single_leader", "live=165ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=");
    await page.getByRole("button", { name: /^Crash A/ }).click();
    await expect(button(page, "Keep playing")).toBeVisible({ timeout: 15_000 });
    await expect(page).toHaveURL(/[?&]at=/);
    await expect(page.locator(".stage-caption")).toHaveText(/^Paused at the first/);
  });

  for (const [name, query] of [
    ["quorum", `live=210ms&${QUORUM}&${CUT}`],
    ["store", "do=2.4 cut eu&at=201ms"],
  ]) {
    test(`${name}: an explanation stays open while its moments play`, async ({ page }) => {
      await openLab(page, name, query);
      const before = page.url();
      await button(page, "Why?").click();
      await expect(page).not.toHaveURL(before);
      await button(page, "Next").click();
      await expect(guide(page).getByRole("listitem")).toHaveCount(2);
    });
  }

  test("a drag is not interrupted, and pausing can be switched off", async ({ page }) => {
    await openLab(page, "quorum", `live=186ms&at=186ms&${QUORUM}&${CUT}`);
    await page.getByRole("tab", { name: "Settings" }).click();
    const pausing = page.getByRole("checkbox", { name: "Pause when something goes wrong" });
    await pausing.uncheck();
    await button(page, "Run").click();
    await expect(page.locator(".felt")).toContainText("1 stale read", { timeout: 15_000 });
    await expect(button(page, "Pause")).toBeVisible();
    await pausing.check();

    await openLab(page, "quorum", `live=176ms&at=176ms&${QUORUM}&${CUT}`);
    await page.getByRole("tab", { name: "Guide" }).click();
    await button(page, "Run").click();
    const box = await page.getByRole("slider", { name: /Write quorum/ }).boundingBox();
    await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
    await page.mouse.down();
    await page.mouse.move(box.x + 1, box.y + box.height / 2);
    await expect(page.locator(".felt")).toContainText("1 stale read", { timeout: 15_000 });
    await expect(button(page, "Pause")).toBeVisible();
    await page.mouse.up();
  });
});

test.describe("without motion", () => {
  test.use({ ...STILL, ...WARM });

  test("the keyboard walks through the moments, plays a change and undoes it", async ({ page }) => {
    const lab = await openLab(page, "quorum", `live=260ms&${QUORUM}&${CUT}`);
    await button(page, "Why?").press("Enter");
    await expect(guide(page)).toContainText("C missed the 6, because you cut its link to Ana.");
    await expect(page.locator(".stage-caption")).toHaveText("Why did Ben get 5 instead of 6?");
    await expect(page.locator("#picture .term-label")).toHaveText(["missed it"]);
    for (const name of ["Next", "Next", "What would have prevented it?"]) {
      await expect(button(page, name)).toBeFocused();
      await page.keyboard.press("Enter");
    }
    await expect(guide(page)).toContainText("Your cut caused it.");
    await expect(guide(page).getByRole("listitem")).toHaveCount(3);
    await expect(guide(page)).not.toContainText(/Guaranteed|Not enough/);
    await change(page, /^Background read repair/).press("Enter");
    await expect(guide(page)).toContainText("Not enough");
    await expect(button(page, "Try another")).toBeFocused();
    await page.keyboard.press("Enter");
    await change(page, /^W\s=\s3/).press("Enter");
    await expect(guide(page)).toContainText("every read overlaps every saved write");
    await expect(guide(page)).toContainText("The price: Ana cannot save while the cut lasts.");
    await lab.expectParameter("w", "3");
    await expect(page.locator(".felt")).toContainText("2 timeouts");
    await expect(page.locator(".paper .aside .wrong")).toHaveCount(3);
    await button(page, "Undo").click();
    await expect(change(page, /^W\s=\s3/)).toBeFocused();
    await lab.expectParameter("w", null);
    await change(page, /^R\s=\s2/).click();
    await change(page, /^Keep R\s=\s2/).click();
    await expect(page.getByRole("slider", { name: /Read quorum/ })).toHaveValue("2");
  });

  test("any mark can be asked about, and leaving returns to where the run had got", async ({ page }) => {
    const lab = await openLab(page, "quorum", `live=260ms&${QUORUM}&${CUT}`);
    await page.getByRole("button", { name: "Ana’s write of 4 was saved. Why?" }).click();
    await expect(guide(page)).toContainText("confirmed the 4");
    await page.keyboard.press("Escape");
    await expect(notice(page)).toContainText(STALE);
    await lab.expectParameter("live", "260ms");
  });

  for (const [name, query, first, remedy] of [
    ["cap", "live=120ms&workload=value&lat=3ms&timeout=14ms&do=49 partition r0 r1 | r2", "S3 missed the 2", /^CP/],
    ["single_leader", "live=260ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&do=205 crash r0", "A told Ana", /^1 synchronous/],
    ["multi_leader", "live=260ms&followers=0&between=0ms&lat=10ms&set=180ms gap=2ms&do=", "Rome had not received the 11", /^Keep siblings/],
    ["store", "w=ONE&r=ONE&at=100ms", "A confirmed the 1", /^Read at ALL/],
    ["quorum", "r=1&lat=2ms&do=0 write c0 r0 x=1;20 crash r2;21 write c0 r0 x=2;40 restart r2;41 read c1 r2 x", "C missed the 2", /^R\s=\s2/],
  ]) {
    test(`${name}: a run explains itself, and its first change can be watched`, async ({ page }) => {
      await openLab(page, name, query);
      await button(page, "Why?").click();
      await expect(guide(page)).toContainText(first);
      await button(page, "Changes").click();
      await change(page, remedy).click();
      await expect(guide(page)).toContainText("Guaranteed");
      await expect(guide(page)).toContainText("The price:");
      await button(page, "Try another").click();
      await expect(change(page, remedy)).toBeVisible();
    });
  }

  test("a goal is not explained", async ({ page }) => {
    await open(page, `labs/quorum/?live=260ms&at=260ms&${QUORUM}&${CUT}&embed=1&goal=reads_survive:2`);
    await expect(page.locator(".felt")).toContainText("stale read");
    await expect(button(page, "Why?")).toHaveCount(0);
  });
});

test.describe("in an embed", () => {
  test.use({ ...STILL, viewport: { width: 688, height: 600 } });

  test("the notice leaves the controls in view, and a locked setting is not offered", async ({ page }) => {
    await open(page, `labs/quorum/?live=206.187ms&${QUORUM}&${CUT}&embed=1&lock=r`);
    await expect(button(page, "Why?")).toBeInViewport({ ratio: 1 });
    await expect(page.getByRole("slider", { name: /Write quorum/ })).toBeInViewport({ ratio: 1 });
    await button(page, "Why?").click();
    await button(page, "Changes").click();
    await expect(change(page, /^W\s=\s3/)).toBeInViewport({ ratio: 1 });
    await expect(change(page, /^R\s=/)).toHaveCount(0);
  });
});
