// The failure detector lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story and the settings drive the picture and the large-cluster estimate", async ({ page }) => {
  const lab = await openLab(page, "membership");
  const { story } = lab;
  await story.follow("When do all give D up?", "What if D is alive?", "Yes");
  const picture = page.getByRole("img", { name: /D is/ });
  await expect(picture).toHaveAccessibleName(/D is stuck. Taken for dead by 9 of the others/);
  await story.follow("Wait twice as long");
  await expect(lab.slider("Patience with a suspect")).toHaveValue("8");
  await expect(story.region).toContainText("nobody takes it for dead");

  await test.step("adding a server keeps the elements of the others", async () => {
    await lab.reopen("servers=4&do=");
    const servers = page.locator(".beliefs-picture .server");
    const first = await servers.first().elementHandle();
    await page.getByRole("slider", { name: "Servers", exact: true }).press("ArrowRight");
    await expect(servers).toHaveCount(5);
    expect(await first.evaluate((server) => server.isConnected)).toBe(true);
  });

  await test.step("the fault menu holds a server's messages", async () => {
    await lab.reopen("servers=4&at=2s&do=");
    await lab.tabs.showAll();
    await lab.openFaultMenu("r1");
    await lab.button("Hold up its messages").click();
    await expect(lab.script).toHaveValue("2000 hold r1 | r0 r2 r3");
    await expect(lab.button("Let its messages through")).toBeVisible();
  });

  await test.step("the estimate follows the cluster size", async () => {
    await lab.reopen("seed=1");
    const estimate = lab.region("More servers");
    await estimate.getByRole("slider").fill("4");
    await lab.expectParameter("crowd", "1000");
    await expect(estimate).toContainText(/Among 1,000 servers, .* declared after 1[34]\.\d s/, { timeout: 40_000 });
  });
});
