// The availability lab's Play mode: entering a reliability problem through the controls, and reading its working.
import { availabilityLab } from "../pages/availability.js";
import { enter } from "../pages/lab.js";
import { openWorking } from "../pages/solve.js";
import { expect, parameter, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations, expectToFit } from "../support/look.js";

test.use({ ...STILL, ...WARM });

async function play(page, query) {
  const lab = availabilityLab(page);
  await lab.open(query);
  return { ...lab, lit: lab.stage.locator("svg .lit") };
}

test("three failure rates in series give R(t), the MTTF and the time to a target", async ({ page }) => {
  const lab = await play(page, "d=a 99% > b 99% > c 99%");
  await lab.tabs.open("Settings");
  await lab.button("Stays down").click();
  for (const [name, life] of Object.entries({ a: "0.0002/h", b: "2000", c: "1e-4/h" })) {
    await lab.block(new RegExp(`^${name}, `)).click();
    await page.getByLabel("MTTF, or a failure rate").fill(life);
  }
  const time = page.getByLabel("Mission time, such as");
  await time.fill("soon");
  await expect(time).toHaveAccessibleDescription(/duration with its unit/);
  await time.fill("150");
  await expect(lab.result).toContainText(/88\.692\s%.*1,250\sh/);
  await lab.tabs.open("Settings");
  await enter(page.getByLabel("Target, in percent"), "95");
  const working = await openWorking(lab, "Time to a target");
  await expect(working.answers).toHaveText(/^64\.12\sh$/);
  await expectNoViolations(page);
});

test("Stays down is a setting, whose caption names the new measure, and which a mission's link shows", async ({ page }) => {
  const lab = await play(page, "mode=play");
  await expect(lab.button("Stays down")).toBeHidden();
  await lab.plus("parallel with web server").click();
  await lab.tabs.open("Settings");
  await lab.button("Stays down").click();
  await expect(lab.caption).toHaveText(/^Without repair, the measure is reliability, not availability\. It is 82\.4771\s% at 100\sh\.$/);
  await expect(lab.button("Stays down")).toBeFocused();
  await lab.undo.click();
  await expect(lab.result).toContainText("Availability is 98.99 %");

  await lab.reopen("d=unit mttf 1000h&t=100h");
  await expect(lab.controls.getByRole("button", { name: "Stays down", pressed: true })).toBeVisible();
});

test("a bridge is built with one press, and its steps light up the diagram", async ({ page }) => {
  const lab = await play(page, "d=a 90%");
  await lab.openFields(/^a, /);
  await lab.tool("Make it a bridge").click();
  await expect(lab.result).toContainText(/97\.848\s%/);

  const working = await openWorking(lab);
  await working.steps.getByRole("button", { name: /^If a5 has failed/ }).focus();
  await expect(lab.lit).toHaveCount(1);
  await expect(lab.caption).toContainText("= 0.9639");
  await expectNoViolations(page);

  await working.find("Cut sets");
  await expect(working.answers.first()).toHaveText("{a, a2} {a3, a4} {a, a4, a5} {a2, a3, a5}");
});

test("a cold spare adds a lifetime, and a common cause is refused with it", async ({ page }) => {
  const lab = await play(page, "d=unit mttf 1000h&t=100h");
  await lab.openFields(/^unit, /);
  await lab.tool("Add a cold spare").click();
  await lab.tool("Add a cold spare").click();
  await expect(lab.result).toContainText(/3,000\sh/);

  await lab.reopen("d=a 99% | b 99%&beta=5");
  await lab.tabs.open("Settings");
  await lab.button("Stays down").click();
  await expect(lab.stage).toContainText("a common cause cannot be combined with a mission");
});

test("the default MTTR names a component that has its own", async ({ page }) => {
  const lab = await play(page, "d=server down 1h, 2h, 5h in 200h");
  await lab.tabs.open("Settings");
  await expect(page.getByText(/This does not apply to “server” \(2.h 40.min\)/)).toBeVisible();
});

test("an example is solved for one component on a phone", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const lab = await play(page, "mode=play");
  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Examples" }).selectOption("Composite SLA of a web app");
  await enter(page.getByLabel("Target, in percent"), "99.97");
  const working = await openWorking(lab, "One component");
  await expect(working.answers).toHaveText("99.97001 %");

  await working.edit.click();
  await page.getByRole("link", { name: "Watch it run" }).click();
  await expect(lab.result).toContainText("The target of 99.97 % is met");
  await expect.poll(() => parameter(page, "d")).toContain("app 99.97001%");
  await expectToFit(page);
});

test("a log of outages gives its mean times, with which a fleet's failures are counted", async ({ page }) => {
  const lab = await play(page, "d=server 99%&month=30d&fleet=100");
  await lab.tabs.open("Guide");
  await lab.openFields("server, 99 %");
  await lab.editor.getByLabel("Enter as").selectOption("Log of outages");
  await lab.editor.getByLabel("Value").fill("1, 2 and 5 h in 200 h");
  await expect.poll(() => parameter(page, "d")).toBe("server down 1h, 2h, 5h in 200h");
  const working = await openWorking(lab, "Fleet failures");
  await expect(working.steps).toContainText("64 + 2.66667");
  await expect(working.answers.first()).toHaveText("13140 failures");
});

test("dragging along the curve changes the mission time in one undo step", async ({ page }) => {
  const lab = await play(page, "d=2 of 3 module mttf 1000h&t=200h");
  const curve = lab.stage.getByRole("img", { name: /^Reliability over time/ });
  await curve.hover();
  const { x, y, width, height } = await curve.boundingBox();
  await page.mouse.down();
  await page.mouse.move(x + width - 2, y + height / 2, { steps: 4 });
  await page.mouse.up();
  await expect(curve).toHaveAccessibleName(/R\(2,000\sh\)/);
  await expect(lab.stage).toContainText(/After 693\.1\sh, one “module” alone is more reliable/);
  await lab.undo.click();
  await expect(curve).toHaveAccessibleName(/R\(200\sh\) = 0\.913337/);
});
