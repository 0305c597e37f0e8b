// The queueing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";
import { atSize } from "../support/page-checks.js";

test.use(STILL);

test("the story, the load and a user's own numbers drive the picture and the verdicts", async ({ page }) => {
  const lab = await openLab(page, "queues");
  const { story } = lab;
  const stage = lab.region("The queue and its servers");
  await expect(stage).toContainText(/(19|20)\d(\.\d)? ms on average/);
  await story.follow("Make it 75 % busy", "300 ms");
  await expect(story.region).toContainText("✗ Not quite: 300 ms");
  await story.follow("Make it 95 % busy", "Buy ten servers", "Let them share one queue");
  await expect(lab.setting("They queue")).toHaveValue("one");
  await expect(story.region).toContainText("Nobody waits while a server is free");

  await test.step("a shared queue solves a challenge", async () => {
    await lab.reopen("n=10&busy=90&line=chance");
    await lab.tabs.open("Challenges");
    await lab.setting("They queue").selectOption({ label: "in one queue for all servers" });
    await expect(page.getByText("✓ Solved")).toBeVisible();
    await lab.expectParameter("line", null);
  });

  await test.step("overload violates a guarantee, and the chart has a table", async () => {
    await lab.reopen("busy=110");
    await lab.tabs.showAll();
    await expect(stage).toContainText("The queue grows without end.");
    await expect(lab.verdicts.summary).toContainText(/promises? broken/);
    await expect(page.getByText("More requests arrive than all servers together can do.").first()).toBeVisible();
    const chart = page.locator(".by-load");
    await chart.getByText("Show as a table").click();
    await expect(chart.getByRole("columnheader", { name: "formula" })).toBeVisible();
  });

  await test.step("a user's own numbers replace the settings", async () => {
    await lab.reopen("seed=1");
    await atSize(page, { width: 320, height: 640 }, () => expect(() => expectToFit(page)).toPass({ timeout: 5_000 }));
    await lab.button("Use your own numbers").click();
    const load = page.getByRole("textbox", { name: "Requests a second" });
    await expect(load).toBeFocused();
    await load.fill("300");
    const service = lab.region("Your own service");
    await service.getByRole("textbox", { name: "Time that a request needs by itself" }).fill("40");
    await service.getByRole("textbox", { name: "Servers", exact: true }).fill("8");
    await expect(page.getByText("The servers are 150 % busy.")).toBeVisible();
    await expect(page.getByText("You need at least 13, better 16.")).toBeVisible();
    await expect(stage).toContainText("The queue grows without end.");
    await lab.expectParameter("load", "300");
    await story.follow("Start with the story");
    await expect(lab.slider("Servers are busy, in percent of the time")).toBeVisible();
  });
});
