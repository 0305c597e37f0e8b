// The availability lab's builder: adding in the picture, previews, a component's tools, the ruler and the year.
import { availabilityLab } from "../pages/availability.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations, expectToFit, smallLetters } from "../support/look.js";

test.use({ ...STILL, ...WARM });

const PHONE = { width: 390, height: 664 };

async function play(page, query = "mode=play") {
  const lab = availabilityLab(page);
  await lab.open(query);
  return lab;
}

/** Builds a shop step by step, and checks each result. `press` operates a button. */
async function designSession(page, press) {
  const lab = await play(page);
  const expectFigures = async (percent, downtime, nMachines) => {
    await expect(lab.result).toContainText(`Availability is ${percent} %. Downtime is ${downtime} a year.`);
    await expect(lab.result.locator(".price b")).toHaveText(String(nMachines));
  };

  await expectFigures("98.01", "7 d 6 h", 2);
  for (const [stage, ...figures] of [
    ["database", "98.99", "3 d 17 h", 3],
    ["web server", "99.98", "1 h 45 min", 4],
    ["web server", "99.9899", "53 min 7 s", 5],
    ["web server", "99.989999", "52 min 36 s", 6],
  ]) {
    await press(lab.plus(`parallel with ${stage}`));
    await expectFigures(...figures);
  }
  await expect(lab.caption).toHaveText("With web server 4 in parallel: only 31.2 s less downtime a year, for one more machine.");
  await expect(lab.lead).toHaveText("Little gain: database is the weakest stage.");
  await expect(lab.result).toContainText("The target of 99.99 % is missed.");

  await press(lab.plus("parallel with database"));
  await expectFigures("99.999899", "31.9 s", 7);
  await expect(lab.result).toContainText("The target of 99.99 % is met.");
  await lab.slider("Replicas fail together").fill("4");
  await expectFigures("99.8", "17 h 32 min", 7);

  await press(lab.undo);
  await lab.needed("web server").selectOption("3");
  await expectFigures("99.9407", "5 h 12 min", 7);
  await press(lab.plus("series before web server"));
  await expectFigures("98.941", "3 d 21 h", 8);
  await expect(lab.block("load balancer, 99 %")).toBeFocused();
}

test("a shop is built with the mouse", ({ page }) => designSession(page, (button) => button.click()));
test("a shop is built with the keyboard", ({ page }) => designSession(page, (button) => button.press("Enter")));
test("a shop is built by touch @phone-only", ({ page }) => designSession(page, (button) => button.tap()));

test("pointing and focusing preview an addition, and move nothing", async ({ page }) => {
  const lab = await play(page);
  const before = await lab.block("database, 99 %").boundingBox();
  await lab.plus("parallel with database").hover();
  await expect(lab.gain).toHaveText("3 d 14 h less downtime 98.99 % with 3 machines");
  await expect(lab.caption).toContainText("Press to add database 2 in parallel");
  await expect(lab.result).toContainText("98.01 %");
  expect(await lab.block("database, 99 %").boundingBox()).toEqual(before);
  await expectNoViolations(page);

  await lab.heading.hover();
  await expect(lab.gain).toBeHidden();
  await lab.block("web server, 99 %").focus();
  await page.keyboard.press("Shift+Tab");
  await expect(lab.caption).toHaveText(/^Press to add load balancer in series: 3 d 14 h more downtime/);
  await page.keyboard.press("Escape");
  await expect(lab.gain).toBeHidden();
});

test("a component's tools stand beside it, and crash, rename and remove it", async ({ page }) => {
  const lab = await play(page, "d=a 99% > (b 99% | c 99%)");
  await lab.block("b, 99 %").click();
  const [tools, part] = [await lab.toolbar.boundingBox(), await lab.block("b, 99 %").boundingBox()];
  expect(Math.hypot(tools.x - part.x, tools.y - part.y)).toBeLessThan(300);

  await lab.tool("Crash").click();
  await expect(lab.caption).toContainText("redundancy keeps the system up");
  await lab.block("a, 99 %").click();
  await lab.tool("Crash").click();
  await expect(lab.caption).toContainText("Ana sees an outage");
  await expect(lab.result).toContainText("98.99 %");
  await lab.expectParameter("down", "b,a");
  await lab.tool("Restart all").click();
  await expect(lab.picture).toContainText("It works");

  await lab.tool("Rename").click();
  await lab.toolbar.getByRole("textbox").fill("b");
  await page.keyboard.press("Enter");
  await expect(lab.caption).toContainText("b is another component");
  await lab.toolbar.getByRole("textbox").fill("front end");
  await page.keyboard.press("Enter");
  await expect(lab.block("front end, 99 %")).toBeFocused();

  await page.keyboard.press("Delete");
  await expect(lab.block("b, 99 %")).toBeFocused();
  await lab.block("c, 99 %").click();
  await lab.tool("Remove").click();
  await lab.expectParameter("d", "b 99%");
  await lab.block("b, 99 %").press("Delete");
  await expect(lab.caption).toContainText("at least one component");
  await page.keyboard.press("Control+z");
  await lab.expectParameter("d", "b 99% | c 99%");
});

test("a nested group is edited in the picture", async ({ page }) => {
  const lab = await play(page, "d=web1 99% > db1 99% | web2 99% > db2 99%");
  await lab.block("db2, 99 %").click();
  await lab.tool("Add in parallel").click();
  await lab.expectParameter("d", "web1 99% > db1 99% | web2 99% > (db2 99% | db3 99%)");
  await lab.needed("db").selectOption("2");
  await lab.block("web1, 99 %").click();
  await lab.tool("Add in series").click();
  await lab.expectParameter("d", "web1 99% > load_balancer 99% > db1 99% | web2 99% > 2 of (db2 99% | db3 99%)");
});

test("the rarer edits are under More", async ({ page }) => {
  const lab = await play(page, "d=a 99% > (b 99% | c 99%)");
  await lab.openFields("c, 99 %");
  for (const [name, diagram] of [
    ["Move earlier", "a 99% > (c 99% | b 99%)"],
    ["Replicate", "a 99% > (1 of 2 c 99% | b 99%)"],
    ["Ungroup", "a 99% > (c 99% | b 99%)"],
    ["Add in front", "a 99% > (load_balancer 99% > c 99% | b 99%)"],
    ["Select its group", "a 99% > (load_balancer 99% > c 99% | b 99%)"],
    ["Remove the group", "a 99% > b 99%"],
  ]) {
    await lab.tool(name).click();
    await lab.expectParameter("d", diagram);
  }
});

test("a rung sets or clears the target, and the trail follows Undo", async ({ page }) => {
  const lab = await play(page);
  const trail = page.locator(".ruler .was");
  await expect(lab.rung("99.9")).toHaveAccessibleName("Target 99.9 %: 8 h 45 min 57 s a year");
  await lab.rung("99.9").click();
  await lab.expectParameter("target", "99.9");
  await lab.rung("99.9").click();
  await lab.expectParameter("target", null);

  for (const stage of ["database", "web server"]) await lab.plus(`parallel with ${stage}`).click();
  await expect(trail).toHaveCount(2);
  await lab.undo.click();
  await expect(trail).toHaveCount(1);
  await lab.tool("Start again").click();
  await expect(trail).toHaveCount(0);
});

test("on a phone, the result stays in view and no text is small", async ({ page }) => {
  await page.setViewportSize(PHONE);
  const lab = await play(page);
  for (const where of ["series before web server", "parallel with web server", "parallel with web server"]) {
    await lab.plus(where).click();
  }
  await lab.block("database, 99 %").click();
  for (const part of [lab.picture, lab.toolbar, lab.result, lab.percent]) await expect(part).toBeInViewport({ ratio: 0.99 });
  expect(await smallLetters(page, ".bench", 12)).toEqual([]);

  await lab.tool("More").click();
  await lab.tool("Make it a bridge").scrollIntoViewIfNeeded();
  await expect(lab.result).toBeInViewport({ ratio: 0.99 });

  await lab.reopen("d=a 99% > b 99% > (c 99% | d 99% | 2 of 4 e 99% > f 99%) > 3 of 5 (g 99% > h 9 nines)");
  await expectToFit(page);
  expect(await smallLetters(page, ".bench", 12)).toEqual([]);
  await lab.block(/^h, /).click();
  await expect(lab.tool("Remove")).toBeInViewport({ ratio: 0.99 });
});

test("an embed's goal is the guide's sentence, and building moves nothing around the picture", async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 600 });
  const goal = "goal=availability_min:99.9,components_max:6,component_availability_max:99.95";
  const lab = await play(page, `embed=1&d=lb 99.95% > web 99% > db 99.5%&${goal}`);
  const sentence = page.locator(".beside").getByRole("region", { name: "Goal" });
  await expect(sentence).toContainText("At least 99.9 % available");
  const before = await lab.stage.boundingBox();

  for (const stage of ["web", "db"]) await lab.plus(`parallel with ${stage}`).click();
  await expect(sentence).toContainText("Goal reached.");
  expect(await lab.stage.boundingBox()).toEqual(before);
  await expect(lab.lead).toBeHidden();

  await lab.open("embed=1&mode=play&hide=toolbar");
  await expect(lab.picture).toContainText("database");
  await expect(lab.plus("parallel with database")).toBeHidden();
});

test("the year plays in the diagram, and can be paused", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  const lab = await play(page);
  await lab.tool("Play a simulated year").click();
  await expect(lab.picture).toContainText("It’s down");
  await lab.tool("Pause the year").click();
  await expect(page.locator(".year-clock")).toContainText(/ · \d+ outage/);

  await page.emulateMedia({ reducedMotion: "reduce" });
  await lab.tool("Another year").click();
  await expect(lab.caption).toContainText(/^In this year, parts failed 38 times, and the system was down for 13\.3\sdays/);
  await lab.block("database, 99 %").click();
  await expect(lab.year).toContainText("database");
});
