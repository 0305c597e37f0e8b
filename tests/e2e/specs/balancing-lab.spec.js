// The load balancing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the story and the settings drive the picture and the tables", async ({ page }) => {
  const lab = await openLab(page, "balancing");
  const rule = lab.setting("The next request goes");
  await lab.story.follow("Look at two servers first", "0.3 seconds", "Ask all servers, but once a second");
  await lab.story.follow("Look at two servers again");
  await expect(rule).toHaveValue("two");
  await expect(lab.story.region).toContainText("even with old figures");

  await lab.reopen("trouble=slow&busy=60");
  await lab.tabs.showAll();
  await rule.selectOption({ label: "to each server in turn" });
  await expect(lab.region("The servers and their queues")).toContainText("A queue grows without end.");
  await lab.expectParameter("rule", "turns");
  await expect(page.getByRole("row", { name: /to the server with the fewest requests/ })).toContainText(/1\d\d ± \d+ ms/);
  await expect(page.getByRole("row", { name: /fixed window/ }).getByRole("cell").first()).toHaveText("200");
});
