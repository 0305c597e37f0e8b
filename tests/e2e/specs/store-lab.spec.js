// The store lab: pressing its picture, meeting a brief, entering a textbook's ring, and its links to other labs.
import { enter, labPage, openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations, smallLetters } from "../support/look.js";

test.use({ ...STILL, ...WARM });

/** Opens the lab at `query`. Without one, a link has opened it. */
async function openStore(page, query) {
  const lab = labPage(page, "store");
  if (query) await lab.open(query);
  await lab.waitUntilLoaded();
  const press = async (...names) => {
    for (const name of names) await lab.button(name, { exact: true }).click();
  };
  return { ...lab, pressAll: press, score: page.getByRole("group", { name: "Scorecard" }) };
}

test("a zone's crash stops a third of the keys until the replicas are spread, and survives a reload", async ({ page }) => {
  const lab = await openStore(page, "regions=1&nodes=6&place=ring");
  await expect(lab.score).toContainText("zone: no");
  await lab.press(/^Crash .*zone 2/);
  await lab.playback.stepUntil(() => expect(lab.caption).toContainText("refused", { timeout: 50 }));
  await lab.expectParameter("do", "0.1 crash eu2");
  await page.reload();
  await lab.waitUntilLoaded();
  await expect(lab.picture).toContainText(/67\s%/);

  await lab.tabs.open("Settings");
  await page.getByRole("group", { name: "Placement" }).getByRole("button", { pressed: false }).click();
  await expect(lab.score).toContainText("zone: yes");
  await expect(lab.picture).not.toContainText(/67\s%/);
  await expect(lab.target(/^Restart .*zone 2/)).toBeAttached();
  await lab.undo.click();
  await expect(lab.picture).toContainText(/67\s%/);
});

test("with Ben's region down, ONE crosses the ocean and LOCAL_ONE is refused", async ({ page }) => {
  const lab = await openStore(page, "nodes=3&r=one&down=us");
  await lab.tabs.open("Settings");
  await enter(lab.setting("Round trip between regions"), "140ms");
  await lab.tabs.open("This run");
  const working = lab.region("Can the levels be met?");
  await expect(working).toContainText(/Ben can reach 3 .*met after 140\sms/);
  await lab.tabs.open("Settings");
  await lab.setting("Read level").selectOption("LOCAL_ONE");
  await lab.tabs.open("This run");
  await expect(working).toContainText("in America, and Ben can reach none. The level cannot be met.");
});

test("the picture is one tab stop, whose arrow keys reach the other nodes", async ({ page }) => {
  const lab = await openStore(page, "regions=1&nodes=6");
  const stops = lab.stage.locator(".hands [tabindex='0']");
  await expect(stops).toHaveCount(1);
  await stops.focus();
  await page.keyboard.press("ArrowRight");
  await page.keyboard.press("Enter");
  await expect(page.locator(":focus")).toHaveAccessibleName(/^Restart .*B$/);
});

test("a brief replays the drill that fails, and names a cheaper design", async ({ page }) => {
  const lab = await openStore(page, "challenge=user-accounts");
  const { region, reached } = lab.challenges;
  await expect(lab.score).toContainText("zone: not tried yet");
  await lab.pressAll("Test my design");
  await expect(region.locator(".checks .broken")).toHaveCount(1);
  await expect(lab.score).not.toContainText("not tried yet");
  await expect(lab.caption).toContainText(/^Drill: .*refused/);
  await expectNoViolations(page);

  await lab.pressAll("It is impossible");
  await expect(region).toContainText("No, it can be done.");
  await lab.pressAll("More zones", "More zones", "More nodes", "More nodes", "More nodes", "More replicas", "More replicas");
  await lab.setting("One replica per zone").check();
  await expect(reached).toBeHidden();
  await expect(lab.score).toContainText("zone: not tried yet");
  await lab.pressAll("Test my design");
  await expect(reached).toHaveText(/the minimum, 6 nodes/);

  await lab.reopen("challenge=photo-thumbnails&regions=1&zones=1&nodes=6&n=2&place=ring&w=one&r=one");
  await lab.pressAll("Test my design");
  await expect(region).toContainText("The cheapest design that passes has 4 nodes");
});

test("the impossible brief is answered with its reason", async ({ page }) => {
  const lab = await openStore(page, "challenge=concert-tickets");
  await lab.pressAll("It is impossible");
  await lab.button(/^No stale reads.*any node$/).click();
  await expect(lab.challenges.region).toContainText("Some designs meet both");
  await expect(lab.challenges.reached).toBeHidden();
  await lab.button(/^No stale reads.*partition$/).click();
  await expect(lab.challenges.reached).toHaveText(/^Right: no design/);
  await lab.challenges.open();
  await expect(lab.challenges.region).toContainText("1 of 8 solved");
});

test("a textbook's ring is entered in the form, which keeps what it cannot read", async ({ page }) => {
  const rebalancing = await openLab(page, "rebalancing", "seed=1");
  await rebalancing.tabs.open("Settings");
  await page.locator("#tab-settings a[href*='labs/store/']").click();
  await expect(page).toHaveURL(/labs\/store\//);
  const lab = await openStore(page);
  await lab.tabs.open("Settings");
  const panel = lab.region("Your own ring");
  const fill = async (values) => {
    for (const [label, text] of Object.entries(values)) await panel.getByLabel(label, { exact: true }).fill(text);
    await lab.pressAll("Use this ring");
  };
  await panel.getByLabel("Replication factor").selectOption("3");
  await fill({ Positions: "-8..23", Tokens: "5/8, 11/15, -2/12, -5/40", Keys: "-1" });
  await expect(panel.getByLabel("Tokens", { exact: true })).toBeFocused();
  await expect(panel.getByLabel("Tokens", { exact: true })).toHaveAccessibleDescription(/40/);
  await fill({ Tokens: "5/8, 11/15, -2/12, -5/20", "Joining node": "9/-4" });
  await lab.expectParameter("ring", "-8..23");
  await expect(panel).toContainText("(8, 9]");
  await expect(panel).toContainText("(−5, −4]");

  await panel.getByLabel("Node names").selectOption("Their positions");
  await fill({ Positions: "32", Tokens: "3, 11, 20, 27", Keys: "15", "Joining node": "", "Leaving node": "20" });
  await expect(lab.region("Finger tables (table)").getByRole("row", { name: /^11 / })).toContainText(/19\s→\s20\s*27\s→\s27/);
  await expect(lab.region("Primary ranges that node 20 hands over (table)")).toContainText(/\(11, 20\]\s*9\s*27/);
  await expectNoViolations(page);
});

test("the availability opens as a block diagram, and the run as a history", async ({ page }) => {
  const lab = await openStore(page, "w=local_quorum&r=local_quorum&at=15ms");
  const link = lab.score.getByRole("link", { name: /open as a block diagram/ });
  const [figure] = /[\d.]+/.exec(await link.textContent());
  await link.click();
  await expect(page).toHaveURL(/labs\/availability\//);
  await expect(page.locator("#picture")).toContainText(figure.slice(0, 5));

  await page.goBack();
  await lab.waitUntilLoaded();
  await lab.tabs.open("This run");
  await lab.region("Log").getByRole("link").click();
  await expect(page).toHaveURL(/labs\/history\//);
  await expect(page.locator("main")).toContainText(/not linearizable/i);
});

test("This run charts the results and the presses, and a new design keeps a crash", async ({ page }) => {
  const lab = await openStore(page, "regions=1&zones=1&nodes=3&n=3&w=all&r=one&do=30 crash B&at=120ms");
  await lab.tabs.open("This run");
  const history = page.getByRole("group", { name: /^History of requests/ });
  await expect(history).toContainText("Crash node B");
  await expect(history.getByRole("button", { name: /write is saved/ })).toHaveCount(1);
  await expect(history.getByRole("button", { name: /write is refused/ }).first()).toBeVisible();
  await lab.tabs.open("Settings");
  await lab.button(/^More.*nodes/i).click();
  await expect(lab.caption).toContainText("A new run starts, with 3 replicas and 1 zone per region. Node B is down");
});

test("a lesson's figure takes presses, as the lab does", async ({ page }) => {
  await page.goto("topics/store/");
  const figure = page.locator("#figure-1");
  await figure.getByRole("button", { name: /likes/ }).click();
  await expect(figure.locator(".key.taken")).toHaveText("likes");
  await figure.getByRole("button", { name: /^Crash.*zone 2/i }).press("Enter");
  await expect(figure.getByRole("button", { name: "Restart zone 2", exact: true })).toBeVisible();
});

test.describe("on a phone", () => {
  test.use({ viewport: { width: 390, height: 664 } });

  test("Play opens with one region, and one press adds a second", async ({ page }) => {
    const lab = await openStore(page, "mode=play");
    await expect(lab.picture).not.toContainText("America");
    await expect(lab.button("More regions")).toBeInViewport({ ratio: 1 });
    await lab.pressAll("More regions");
    await expect(lab.picture).toContainText("America");
  });

  test("the stepper that takes the story over stays under the finger", async ({ page }) => {
    const lab = await openStore(page, "step=1");
    const { x, y, width, height } = await lab.button("More replicas").boundingBox();
    for (const n of ["2", "3"]) {
      await page.mouse.click(x + width / 2, y + height / 2);
      await expect(page.getByRole("group", { name: "Replicas per region" })).toContainText(`${n} replicas`);
    }
    await expect(lab.story.button("Back to the story")).toBeInViewport({ ratio: 1 });
  });

  test("each brief has its requirements, controls and buttons in view, before and after a test", async ({ page }) => {
    const lab = await openStore(page, "mode=play");
    const testButton = lab.button("Test my design");
    const expectAllInView = async () => {
      const buttonsTop = (await testButton.boundingBox()).y;
      for (const part of await lab.challenges.conditions.or(lab.controls.locator("button, select, input")).all()) {
        await expect(part).toBeInViewport({ ratio: 1 });
        const { y, height } = await part.boundingBox();
        expect(y + height, "not under the buttons").toBeLessThanOrEqual(buttonsTop);
      }
      await expect(testButton).toBeInViewport({ ratio: 1 });
      expect(await smallLetters(page, lab.stageSelector, 12)).toEqual([]);
    };

    for (const id of ["photo-thumbnails", "user-accounts", "shopping-cart", "price-list", "concert-tickets", "payment-ledger"]) {
      await lab.reopen(`challenge=${id}`);
      await expectAllInView();
      await testButton.press("Enter");
      await expect(lab.challenges.region.locator(".checks .broken").first()).toBeVisible();
      await expectAllInView();
    }
  });
});
