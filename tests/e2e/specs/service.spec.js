// The capacity calculator: its verdict, its advice, its links to the labs and its Prometheus export.
import { readFile } from "node:fs/promises";
import { expect, open, parameter, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

const LABS = [
  ["Watch the queue", /labs\/queues\/\?load=300&servers=16&work=40ms&timeout=300ms/, "Utilisation is 75 %."],
  ["Simulate the load balancer", /labs\/balancing\/\?load=300&servers=16/, "Utilisation is 75 %."],
  [
    "Watch it with a queue limit of 30",
    /labs\/storm\/\?load=300&servers=16.*budget=10&queue=30/,
    "The capacity is 400 requests a second.",
  ],
  ["Empty the cache", /labs\/cache\/\?load=300&hits=90&db=400/, "The database gets 30 queries a second."],
  ["Watch the alerts fire", /labs\/alarm\/\?load=300\/s/, "15,553 failures in an hour trigger a page."],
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

test("the verdict, the advice and the alert rules follow the inputs", async ({ page }) => {
  await open(page, "service/");
  const verdict = page.getByRole("region", { name: "Verdict" }).getByRole("heading");
  const field = (/** @type {string} */ name) => page.getByRole("textbox", { name });

  await test.step("the verdict is the worst result", async () => {
    await expect(verdict).toHaveText("8 servers cannot keep up.");
    await page.getByRole("button", { name: "Use 16 servers" }).click();
    await expect(field("Servers")).toHaveValue("16");
    await expect.poll(() => parameter(page, "servers")).toBe("16");
    await expect(verdict).toContainText("the service stays down");
    await page.getByRole("combobox", { name: "Load balancing" }).selectOption("Round robin");
    await expect(verdict).toContainText("of requests time out");
    await field("handles at once").fill("8");
    await field("Database capacity").fill("20");
    await expect(verdict).toContainText("The database is overloaded");
  });

  await test.step("a rejected number withholds the advice, and a large one gets formulas", async () => {
    const load = field("Requests a second");
    await load.fill("5000000");
    await load.blur();
    await expect(page.getByText("Write a whole number from 1 to 1,000,000.")).toBeVisible();
    await expect(page.getByRole("region", { name: "Recommendations" })).toBeHidden();
    await load.fill("100000");
    await expect(page.getByRole("button", { name: "Use 667 servers" })).toBeVisible();
    await expect(page.getByText("Formula (fluid model)")).toBeVisible();
  });

  await test.step("the page describes the exported rules", async () => {
    await field("Objective").fill("99,5");
    const description = "Page when failures exceed 7.2 % over 1 h and over the last 5 min";
    await expect(page.getByText(description)).toBeVisible();
    const download = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save the Prometheus rules" }).click();
    const file = await download;
    expect(file.suggestedFilename()).toBe("error-budget.rules.yml");
    const rules = await readFile(await file.path(), "utf8");
    for (const part of [description, "ratio_rate1h > 14.4 * 0.005", 'le="0.3"']) expect(rules).toContain(part);
  });
});
