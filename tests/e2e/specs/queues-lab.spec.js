// The queueing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations, expectToFit } from "../support/look.js";
import { atSize } from "../support/page-checks.js";

test.use({ ...STILL, ...WARM });

test("a prediction hides the waits until it is answered", async ({ page }) => {
  const lab = await openLab(page, "queues", "challenge=queues-same-power");
  await expect(lab.stage.getByRole("img", { name: "before its result is shown" })).toBeVisible();
  await lab.button("About 120 ms").click();
  await expect(lab.caption).toContainText("response time");
});

test("the story is played by dragging and pressing", async ({ page }) => {
  const lab = await openLab(page, "queues");
  const { story } = lab;
  const ana = page.getByRole("slider", { name: "Arrival of Ana’s request" });
  await lab.waitUntilLoaded();
  await expect(lab.caption).toContainText("No request had to wait");
  await story.follow("Send them at random");
  await expect(ana).toHaveCount(0);
  await story.follow("Most of them");
  await expect(lab.caption).toContainText("6 of 8 requests had to wait");
  await story.follow("Help Ana");

  await test.step("a drag is one undo step, and the keyboard does the same", async () => {
    const { x, y, width, height } = await ana.boundingBox();
    await page.mouse.move(x + width / 2, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(1, y + height / 2, { steps: 8 });
    await page.mouse.up();
    await expect(ana).toHaveAttribute("aria-valuetext", "0 ms");
    await expect(story.region).toContainText("headroom");
    await lab.undo.click();
    await expect(ana).toHaveAttribute("aria-valuetext", "400 ms");
    await ana.press("ArrowLeft");
    await lab.expectParameter("do", "move 6 380ms");
    await expect(story.region).not.toContainText("headroom");
    await page.keyboard.press("Home");
    await expect(story.region).toContainText("headroom");
  });

  await story.follow("Watch ten seconds", "About 450 ms");
  await expect(lab.stage).toContainText("M/D/1");
  await story.follow("Vary the work");
  await lab.button("Make request 2 slow").click();
  await expect(story.region).toContainText("head-of-line blocking");
  await story.follow("Let them pass");
  await lab.button("Add a server").press("Enter");
  await expect(story.region).toContainText("Utilisation halves");
  await expect(lab.button("Remove server B")).toBeFocused();

  await lab.modes.open("Play");
  await expectNoViolations(page);
  await atSize(page, { width: 390, height: 664 }, () => expectNoViolations(page));
});

test("the load and a user's own numbers drive the long run and its verdicts", async ({ page }) => {
  const lab = await openLab(page, "queues", "busy=50");
  const queues = lab.controls.getByRole("combobox", { name: "Queues" });
  await lab.button("Set the utilisation to 70").click();
  await expect(lab.sliderOf("busy")).toHaveAttribute("aria-valuetext", "70");
  await expect(lab.working).toContainText("R = 100 ms / (1 − 0.7) = 333 ms");

  await test.step("a shared queue solves a challenge", async () => {
    await lab.reopen("challenge=queues-slow-machine");
    await expect(queues).toHaveValue("turns");
    await expect(lab.challenges.reached).toBeHidden();
    await queues.selectOption({ label: "One shared queue" });
    await expect(lab.challenges.reached).toBeVisible();
    await lab.expectParameter("line", null);
  });

  await test.step("overload violates a guarantee", async () => {
    await lab.reopen("busy=110");
    await lab.tabs.showAll();
    await expect(lab.caption).toContainText("the queue grows without bound");
    await expect(lab.verdicts.violated("The queue is stable")).toContainText("Requests arrive at least as fast");
  });

  await test.step("a user's own numbers replace the settings", async () => {
    await lab.reopen("seed=1");
    await atSize(page, { width: 320, height: 640 }, () => expect(() => expectToFit(page)).toPass({ timeout: 5_000 }));
    await lab.tabs.open("Settings");
    await lab.button("Use your own numbers").click();
    const load = page.getByRole("textbox", { name: "Requests per second" });
    await expect(load).toBeFocused();
    await load.fill("300");
    const service = lab.region("Your own service");
    await service.getByRole("textbox", { name: "Mean service time" }).fill("40");
    await service.getByRole("textbox", { name: "Servers", exact: true }).fill("8");
    await expect(page.getByText("Utilisation is 150 %.")).toBeVisible();
    await expect(page.getByText("You need at least 13.")).toBeVisible();
    await expect(lab.caption).toContainText("the queue grows without bound");
    await lab.expectParameter("load", "300");
    await load.fill("7,5");
    await service.getByRole("combobox", { name: "Unit of the arrival rate" }).selectOption("minute");
    await lab.expectParameter("load", "7.5/min");
    await expect(service.getByRole("textbox", { name: "Requests per minute" })).toHaveValue("7,5");
    await lab.modes.open("Story");
    await expect(lab.caption).toContainText("No request had to wait");
  });
});
