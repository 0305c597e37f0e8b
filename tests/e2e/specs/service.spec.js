// A developer brings the numbers of her service.
import { expect, open, parameter, STILL, test } from "../support/faultline.js";

test.use(STILL);

const LABS = [
  ["Watch the queue", /labs\/queues\/\?load=300&servers=16&work=40ms&timeout=300ms/, "Utilisation is 75 %."],
  ["Choose who gets the next request", /labs\/balancing\/\?load=300&servers=16/, "Utilisation is 75 %."],
  ["Watch the cure", /labs\/storm\/\?load=300&servers=16.*budget=10&queue=30/, "The capacity is 400 requests a second."],
  ["Empty the cache", /labs\/cache\/\?load=300&hits=90&db=400/, "The database gets 30 queries a second."],
  ["Hear it ring", /labs\/alarm\/\?load=300\/s/, /^15,552 failures in .+ trigger a page\./],
];

test("each lab opens with exactly the service's numbers", async ({ page }) => {
  await open(page, "service/?servers=16");
  for (const [name, address, follows] of LABS) {
    await page.getByRole("link", { name }).click();
    await expect(page).toHaveURL(address);
    await expect(page.getByText(follows)).toBeVisible();
    await expect(page.getByRole("textbox", { name: "Requests per second" })).toHaveValue("300");
    await page.goBack();
  }
});

test("the Prometheus rules are exported, and the numbers lead to a server count", async ({ page }) => {
  await open(page, "service/");
  const saved = page.waitForEvent("download");
  await page.getByRole("button", { name: "Save the Prometheus rules" }).click();
  expect((await saved).suggestedFilename()).toBe("error-budget.rules.yml");

  await test.step("own numbers lead to a number of servers, and each answer to its lab", async () => {
    await expect(page.getByText("You need at least 13, better 16")).toBeVisible();
    await page.getByRole("button", { name: "Take as many as advised" }).click();
    await expect(page.getByRole("textbox", { name: "Servers", exact: true })).toHaveValue("16");
    await expect.poll(() => parameter(page, "servers")).toBe("16");
    await expect(page.getByRole("heading", { name: "the service stays down" })).toBeVisible();

    const load = page.getByRole("textbox", { name: "Requests a second" });
    await load.fill("many");
    await expect(page.getByText("Write a whole number from 1 to 2,000.")).toBeVisible();
    await load.blur();
    await expect(load).toHaveValue("300");
    await load.fill("30");
    await expect(page.getByText("An empty cache does no harm")).toBeVisible();

    await page.getByRole("link", { name: "Watch the queue" }).click();
    await expect(page).toHaveURL(/labs\/queues\/\?load=30&servers=16&work=40ms/);
  });
});
