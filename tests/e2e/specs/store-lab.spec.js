// The store lab: pressing its picture, meeting a brief, entering a textbook's ring, and its links to other labs.
import { enter, labPage } from "../pages/lab.js";
import { openSheet, openWorking } from "../pages/solve.js";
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
  const working = await openWorking(lab, "Ben’s read");
  await expect(working.answers).toHaveText("Yes");
  await expect(working.root).toContainText("It needs 1 reply, and 3 replicas are up.");
  await expect(lab.score).toContainText(/140\sms/);
  await lab.tabs.open("Settings");
  await lab.setting("Read level").selectOption("LOCAL_ONE");
  await openWorking(lab, "Ben’s read");
  await expect(working.answers).toHaveText("No");
  await expect(working.root).toContainText("in America, and 0 replicas are up.");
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

test("a textbook's ring comes from Solve, which keeps what it cannot read", async ({ page }) => {
  const sheet = await openSheet(page, "ring", { find: "join" });
  await sheet.enter({ ring: "-8..23", join: "9/-4", keys: "-1", n: "3", tokens: "5/8, 11/15, -2/12, -5/40" });
  await expect(sheet.given("tokens")).toHaveAccessibleDescription(/40/);
  await sheet.enter({ tokens: "5/8, 11/15, -2/12, -5/20" });
  await sheet.watch.click();
  const lab = await openStore(page);
  await lab.expectParameter("ring", "-8..23");
  const joining = await openWorking(lab, "Node joins");
  await expect(joining.root).toContainText("(8, 9]");
  await expect(joining.root).toContainText("(−5, −4]");

  await lab.reopen("regions=1&ring=32&tokens=3, 11, 20, 27&names=position&keys=5&leave=20");
  const working = await openWorking(lab, "Finger table");
  await expect(working.answers).toHaveText("20, 20, 20, 20, 27");
  await working.find("Node leaves");
  await expect(working.root).toContainText("(11, 20]");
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
