// The load balancing lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the story and the settings drive the picture and the tables", async ({ page }) => {
  const lab = await openLab(page, "balancing");
  const rule = lab.controls.getByRole("combobox", { name: "Algorithm" });
  await lab.tabs.renderAll();
  await lab.story.follow("Let the servers take turns", "Compare two servers each time");
  await expect(lab.setting("Algorithm").first()).toHaveValue("two");
  await expect(lab.picture).toContainText("? ms");
  await expect(lab.stage).not.toContainText("301");
  await expect(lab.picture).toHaveAccessibleName(/before any request is shown/);
  await lab.story.follow("About 300 ms", "Compare all servers", "Report the load once a second", "Over two seconds");
  await expect(lab.caption).toContainText("the herd effect");
  await lab.story.follow("Go back to two choices");
  await expect(rule).toHaveValue("two");
  await expect(lab.story.region).toContainText("The herds are much smaller");

  await lab.reopen("trouble=slow&busy=60");
  await lab.tabs.showAll();
  await rule.selectOption({ label: "Round robin" });
  await expect(lab.caption).toContainText(/the slow server gets as much as the others.*grows without bound/);
  await lab.expectParameter("rule", "turns");
  await expect(page.getByRole("row", { name: /Least connections/ })).toContainText(/1\d\d ± \d+ ms/);
  await expect(page.getByRole("row", { name: /fixed window/ }).getByRole("cell").first()).toHaveText("200");
});

test("each press of Next request shows the balancer's next decision", async ({ page }) => {
  const lab = await openLab(page, "balancing", "rule=turns&n=2&requests=10000");
  await lab.waitUntilLoaded();
  const turn = lab.picture.getByText(/It is the turn of server/);
  const first = await turn.textContent();
  const next = lab.button("Next request");
  await next.click();
  await expect(turn).not.toHaveText(first);
  await next.press("Enter");
  await expect(turn).toHaveText(first);
  await lab.controls.getByRole("combobox", { name: "Algorithm" }).selectOption("two");
  await expect(lab.picture).toContainText("Picks servers 1 and 2");
});

test("a challenge is not judged on the previous run", async ({ page }) => {
  // The story's run has fresh load data, with which least connections would meet the first goal.
  const { challenges, caption } = await openLab(page, "balancing");
  await expect(caption).toContainText("Random assignment");
  await challenges.selectGoal(0);
  await expect(caption).toContainText("the herd effect");
  await expect(challenges.reached).toBeHidden();
  await challenges.showSolution();
  await expect(challenges.reached).toBeVisible();
});

test("a press crashes a server, and only a health check takes it out", async ({ page }) => {
  const lab = await openLab(page, "balancing", "step=8");
  await lab.press("Crash server 1");
  await expect(lab.picture.getByText("9 failed").first()).toBeVisible();
  await expect(lab.picture.getByText("out", { exact: true })).toBeVisible();
  await lab.reopen("rule=turns&n=5&busy=60&requests=10000&at=3s");
  await lab.press("Crash server 2");
  await expect(lab.caption).toContainText(/Failed over the whole run: 1,7\d\d of 9,000 requests/);
  await expect(lab.picture.getByText("Server 2 is down, but nothing checks it.")).toBeVisible();
});
