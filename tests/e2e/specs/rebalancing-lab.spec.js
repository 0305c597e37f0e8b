// The rebalancing lab: consistent hashing and its alternatives on the same keys.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";
import { FRAME, PHONE } from "../support/page-checks.js";

test.use({ ...STILL, ...WARM });

async function openRebalancingLab(page, query) {
  const lab = await openLabWithAllTabs(page, "rebalancing", query);
  const stage = lab.region("The keys that move");
  const comparison = page.getByRole("region", { name: /^The same change under every scheme/ }).first();
  return {
    ...lab,
    stage,
    summary: lab.caption,
    row: (name) => comparison.getByRole("row", { name }),
    changes: lab.setting("The changes as text"),
  };
}

/** Returns the centre of an element on the screen. */
async function centre(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

test("the story is followed in the picture, by pointer and by keyboard", async ({ page }) => {
  const lab = await openLab(page, "rebalancing");
  const { stage, story, caption } = lab;
  const photo = (hash) => stage.locator(".rule-keys .photo").filter({ hasText: new RegExp(`^${hash}$`) });
  const newcomer = stage.getByRole("slider", { name: "Position 1 of E" });
  await page.mouse.click(...(await centre(photo(43))));
  await expect(caption).toContainText("43 mod 4 = 3, so this key is on D");
  await page.mouse.click(...(await centre(stage.getByRole("button", { name: "Add server E" }))));
  await expect(lab.picture).toContainText("? of 20 keys move");
  await story.follow("16");
  await expect(lab.picture).toContainText("16 of 20 keys move");
  await story.follow("Start again with a ring");
  await stage.getByRole("slider", { name: "Key to look up" }).press("ArrowLeft");
  await expect(caption).toContainText("from 7, that is B");
  await stage.getByRole("button", { name: "Add server E" }).press("Enter");
  await expect(caption).toContainText("4 of 20 keys move, from B");

  await test.step("dragging E keeps the step, and is one undo step", async () => {
    await page.mouse.move(...(await centre(newcomer)));
    await page.mouse.down();
    await page.mouse.move(...(await centre(photo(37))), { steps: 4 });
    await page.mouse.up();
    await expect(caption).toContainText("4 of 20 keys move, from C");
    await lab.expectParameter("pos", "37");
    await expect(story.caption).toContainText("Drag E round the ring");
    await lab.undo.click();
    await expect(newcomer).toHaveAttribute("aria-valuenow", "17");
  });

  await test.step("the arrow keys move E, and a switch opens the next step", async () => {
    await newcomer.press("ArrowRight");
    await expect(caption).toContainText("5 of 20 keys move");
    await expect(newcomer).toBeFocused();
    await lab.button("B leaves").click();
    await expect(story.currentStep).toHaveText("5");
  });

  await test.step("Play leads on to generated keys", async () => {
    await lab.modes.open("Play");
    await lab.tabs.open("Settings");
    await page.locator("[data-setting=data] select").selectOption("generated");
    await expect(caption).toContainText("of 10,000 keys move");
  });
});

test("the scheme and the link drive the summary, the tables and the charts", async ({ page }) => {
  const lab = await openRebalancingLab(page, "n=10&v=100");
  const { summary, row } = lab;
  await expect(summary).toContainText(/A server joins: 10\.\d\s% of 10,000 keys move\. A new server takes keys only/);
  await expect(row(/^Hash mod N/)).toContainText(/90\.\d\s%/);
  await lab.tabs.open("Theory");
  const spread = page.getByRole("img", { name: /coefficient of variation of the loads of 10 servers/ });
  await expect(spread).toBeVisible({ timeout: 15_000 });
  await expect(page.getByRole("img", { name: /move when one server joins/ })).toBeVisible();
  await expect(lab.region("The effect of virtual nodes").getByRole("row")).toHaveCount(5);
  await lab.controls.getByRole("combobox", { name: "Scheme" }).selectOption("mod");
  await expect(summary).toContainText(/A server joins: 90\.\d\s%/);
  await lab.expectParameter("scheme", "mod");

  await test.step("ten clients are listed with their servers", async () => {
    await lab.reopen("n=4");
    const clients = lab.region("Sticky sessions: do clients keep their server?");
    await expect(clients.locator("[data-announce]")).toContainText(/Hash mod N reassigns \d of 10 clients/);
    await expect(clients.getByRole("row")).toHaveCount(11);
  });

  await test.step("a scheme that cannot make a change says why", async () => {
    await lab.reopen("scheme=jump&do=remove n1");
    await expect(summary).toContainText("jump hashing can only remove the last server: E, not B");
    await expect(row(/^Jump hashing/)).toContainText("not possible");
    await expect(row(/^Hash mod N/)).toContainText("%");
  });

  await test.step("a challenge is judged", async () => {
    await lab.reopen("challenge=rebalancing-few-shards");
    await expect(lab.slider("Shards in total")).toHaveAttribute("aria-valuetext", "16");
    await expect(lab.challenges.reached).toBeHidden();
    for (let stop = 0; stop < 6; stop += 1) await lab.slider("Shards in total").press("ArrowRight");
    await lab.expectParameter("shards", "72");
    await expect(lab.challenges.reached).toBeVisible();
  });

  await test.step("errors in a link and a different fingerprint are reported", async () => {
    await lab.reopen("n=6&do=add;fly;remove n9");
    await expect(lab.linkWarnings).toContainText("fly");
    const link = await lab.share.copyLink();
    await open(page, link);
    await lab.waitUntilLoaded();
    await expect(lab.fingerprintWarning).toBeHidden();
    await lab.reopen("n=6&trace=1.elsewhere");
    await expect(lab.fingerprintWarning).toBeVisible();
  });
});

test("the cluster is changed by pointer, as text and by keyboard", async ({ page }) => {
  const lab = await openRebalancingLab(page, "n=5&do=");
  const { summary, changes, stage } = lab;
  const controls = page.getByRole("group", { name: "Change the cluster" });
  await expect(summary).toContainText("Each server owns the arc");
  await controls.getByRole("button", { name: "Add a server" }).click();
  await expect(changes).toHaveValue("add");
  await controls.getByRole("combobox", { name: "Server" }).selectOption("D");
  await controls.getByRole("button", { name: "Crash" }).click();
  await expect(changes).toHaveValue("add; fail n3");
  await expect(summary).toContainText("Server D fails");
  await lab.button("1. A server joins").click();
  await expect(summary).toContainText("A server joins");
  await lab.undo.click();
  await expect(changes).toHaveValue("add");
  await lab.redo.click();
  await expect(changes).toHaveValue("add; fail n3");
  await lab.expectParameter("do", "add; fail n3");

  await test.step("an invalid change is reported and stays in the field", async () => {
    await enter(changes, "add; explode");
    await expect(page.getByText(/Enter a change such as add, remove n2/)).toBeVisible();
    await expect(changes).toHaveValue("add; explode");
    await enter(changes, "remove n1; grow 2");
    await expect(summary).toContainText("The data grows to 2 times its size");
  });

  await test.step("a key is looked up by name", async () => {
    await lab.reopen("seed=1");
    const lookup = page.locator(".asked");
    await expect(lookup).toContainText(/ann \(hash [0-9a-f]{8} …\)/);
    await enter(lab.setting("Find a key"), "bob");
    await expect(lookup).toContainText(/bob \(hash [0-9a-f]{8} …\): the next server clockwise/);
    await lab.expectParameter("key", "bob");
    await expect(stage.locator(".hash-ring")).toContainText("bob");
  });

  await test.step("the keyboard changes the scheme and the number of servers", async () => {
    await lab.row(/^Fixed shards/).getByRole("button").press("Enter");
    await lab.expectParameter("scheme", "fixed");
    await lab.slider("Servers at the start").press("ArrowRight");
    await lab.expectParameter("n", "6");
    await expect(summary).toContainText("A server joins");
  });

  for (const size of [FRAME, PHONE]) {
    await test.step(`the picture comes first at ${size.width} px`, async () => {
      await page.setViewportSize(size);
      await lab.reopen("seed=1");
      expect((await stage.getByRole("img").first().boundingBox()).y).toBeLessThan(300);
    });
  }
});

test("a million keys on a thousand servers keep the page responsive, and can be stopped", async ({ page }) => {
  test.slow();
  const { stage, summary, slider } = await openRebalancingLab(page, "n=1000&v=100&keys=1000");
  await expect(stage.getByRole("img", { name: /keys move/ })).toBeVisible();
  expect(await stage.locator("svg *").count()).toBeLessThan(200);
  await slider("Keys").press("End");
  await expect(stage.getByRole("progressbar")).toBeVisible();
  await stage.getByRole("button", { name: "Stop" }).click();
  await expect(stage).toContainText("Stopped. The picture still shows the previous settings.");
  await expect(summary).toContainText("of 1,000 keys");
  await stage.getByRole("button", { name: "Continue" }).click();
  await expect(summary).toContainText("of 1,000,000 keys", { timeout: 60_000 });
  await expect(stage.getByRole("progressbar")).toBeHidden();
});
