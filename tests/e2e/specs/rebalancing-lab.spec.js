// The rebalancing lab: consistent hashing and its alternatives on the same keys.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { FRAME, PHONE } from "../support/page-checks.js";

test.use(STILL);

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

test("the story keeps the same photos and draws the ring in the main picture", async ({ page }) => {
  const lab = await openLab(page, "rebalancing");
  const markers = lab.stage.locator(".ring .marker");
  await expect(lab.picture).toContainText("My 60 photos");
  await lab.story.follow("Add a server");
  await expect(lab.picture).toContainText("how many move?");
  await lab.story.follow("4 in 5");
  await expect(lab.picture).toContainText("48 of 60 photos");
  await lab.story.follow("Start again with a ring");
  await expect(markers).toHaveCount(4);
  await lab.story.follow("Add a server");
  await expect(markers).toHaveCount(5);
  await expect(lab.caption).toContainText("18.5 % of 10,000 keys move");
});

test("the scheme and the link drive the summary, the tables and the charts", async ({ page }) => {
  const lab = await openRebalancingLab(page, "n=10&v=100");
  const { summary, row } = lab;
  await expect(summary).toContainText(/A server joins: 10\.\d\s% of 10,000 keys move\. A new server takes keys only/);
  await expect(row(/^Hash mod N/)).toContainText(/90\.\d\s%/);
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
    await expect(clients.getByRole("status")).toContainText(/Hash mod N reassigns \d of 10 clients/);
    await expect(clients.getByRole("row")).toHaveCount(11);
  });

  await test.step("a scheme that cannot make a change says why", async () => {
    await lab.reopen("scheme=jump&do=remove n1");
    await expect(summary).toContainText("jump hashing can only remove the last server: E, not B");
    await expect(row(/^Jump hashing/)).toContainText("not possible");
    await expect(row(/^Hash mod N/)).toContainText("%");
  });

  await test.step("a challenge is judged", async () => {
    await lab.challenges.select("Just enough shards");
    await lab.expectParameter("shards", "16");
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
    await lab.reopen("n=6&trace=elsewhere");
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
    await expect(page.getByText(/expected a change such as add, remove n2/)).toBeVisible();
    await expect(changes).toHaveValue("add; explode");
    await enter(changes, "remove n1; grow 2");
    await expect(summary).toContainText("The data grows to 2 times its size");
  });

  await test.step("a key is looked up by name or by a click on the ring", async () => {
    await lab.reopen("seed=1");
    const lookup = page.locator(".asked");
    await expect(lookup).toContainText(/ann \(hash [0-9a-f]{8} …\)/);
    await enter(lab.setting("Find a key"), "bob");
    await expect(lookup).toContainText(/bob \(hash [0-9a-f]{8} …\) .*the next one clockwise/);
    await lab.expectParameter("key", "bob");
    await stage.locator(".ring .key").nth(3).click();
    await expect(lookup).toContainText(/user-\d{8} \(hash/);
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
  expect(await stage.locator(".ring path").count()).toBeLessThan(120);
  await slider("Keys").press("End");
  await expect(stage.getByRole("progressbar")).toBeVisible();
  await stage.getByRole("button", { name: "Stop" }).click();
  await expect(stage).toContainText("Stopped. The picture still shows the previous settings.");
  await expect(summary).toContainText("of 1,000 keys");
  await stage.getByRole("button", { name: "Continue" }).click();
  await expect(summary).toContainText("of 1,000,000 keys", { timeout: 60_000 });
  await expect(stage.getByRole("progressbar")).toBeHidden();
});
