// The queueing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";
import { atSize } from "../support/page-checks.js";

test.use({ ...STILL, ...WARM });

test("a prediction hides the queues until it is answered", async ({ page }) => {
  const lab = await openLab(page, "queues", "challenge=queues-same-power");
  await expect(lab.stage.getByRole("img", { name: "before any request is shown" })).toBeVisible();
  await lab.button("About 120 ms").click();
  await expect(lab.caption).toContainText("response time");
});

test("the story, the load and a user's own numbers drive the picture and the verdicts", async ({ page }) => {
  const lab = await openLab(page, "queues");
  const { story } = lab;
  const queues = lab.controls.getByRole("combobox", { name: "Queues" });
  await expect(lab.caption).toContainText("201 ms: 101 ms in the queue plus 100 ms of service");
  await story.follow("Send more requests");
  await expect(lab.sliderOf("busy")).toHaveAttribute("aria-valuetext", "75");
  await expect(lab.picture).toContainText("? ms");
  await expect(page.locator(".by-load, .working")).toHaveCount(0);
  await story.follow("300 ms");
  await expect(story.verdict).toContainText("You said “300 ms”. Correct: “400 ms”.");
  await expect(lab.working).toContainText("R = 100 ms / (1 − 0.75) = 400 ms");
  await story.follow("Raise the utilisation to 95 %", "Grow to ten servers", "Share one queue");
  await expect(queues).toHaveValue("one");
  await expect(story.region).toContainText("No request waits while a server is idle");

  await test.step("a shared queue solves a challenge", async () => {
    await lab.challenges.selectGoal(0);
    await expect(queues).toHaveValue("turns");
    await expect(lab.challenges.reached).toBeHidden();
    await queues.selectOption({ label: "One shared queue" });
    await expect(lab.challenges.reached).toBeVisible();
    await lab.expectParameter("line", null);
  });

  await test.step("overload violates a guarantee, and the chart has a table", async () => {
    await lab.reopen("busy=110");
    await lab.tabs.showAll();
    await expect(lab.caption).toContainText("the queue grows without bound");
    await expect(lab.verdicts.violated("The queue is stable")).toContainText("Requests arrive at least as fast");
    const chart = page.locator(".by-load");
    await chart.getByText("Show as a table").click();
    await expect(chart.getByRole("columnheader", { name: "formula" })).toBeVisible();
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
    await expect(lab.slider("Utilisation")).toBeVisible();
  });
});
