// The queues lab: a student follows the story, changes the load, and compares formula and simulation.
import { expect, open as begin, openWhole as open, parameter, test } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";

const LAB = "labs/queues/";

const stage = (page) => page.getByRole("region", { name: "The queue and its servers", exact: true });

test("the story leads from a half-busy server to one queue for ten", async ({ page }) => {
  await begin(page, LAB);
  await expect(stage(page)).toContainText(/(19|20)\d(\.\d)? ms on average/);
  await page.getByRole("button", { name: "Make it 75 % busy" }).click();
  await page.getByRole("button", { name: "300 ms" }).click();
  await expect(page.getByText("✗ Not quite: 300 ms")).toBeVisible();
  await page.getByRole("button", { name: "Make it 95 % busy" }).click();
  await page.getByRole("button", { name: "Buy ten servers" }).click();
  await page.getByRole("button", { name: "Let them share one queue" }).click();
  await expect(page.getByLabel("They queue")).toHaveValue("one");
  await expect(page.getByText("Nobody waits while a server is free")).toBeVisible();
});

test("too much load breaks the promises, and the chart has its table", async ({ page }) => {
  await open(page, `${LAB}?busy=110`);
  await expect(stage(page)).toContainText("The queue grows without end.");
  await page.getByText(/promises? broken/).click();
  await expect(page.getByText("More requests arrive than all servers together can do.").first()).toBeVisible();
  const curve = page.locator(".by-load");
  await curve.getByText("Show as a table").click();
  await expect(curve.getByRole("columnheader", { name: "formula" })).toBeVisible();
});

test("a developer puts her own numbers in the place of the settings", async ({ page }) => {
  await open(page, LAB);
  await page.getByRole("button", { name: "Use your own numbers" }).click();
  const load = page.getByRole("textbox", { name: "Requests a second" });
  await expect(load).toBeFocused();
  await load.fill("300");
  const own = page.getByRole("region", { name: "Your own service" });
  await own.getByRole("textbox", { name: "Time that a request needs by itself" }).fill("40");
  await own.getByRole("textbox", { name: "Servers", exact: true }).fill("8");
  await expect(page.getByText("The servers are 150 % busy.")).toBeVisible();
  await expect(page.getByText("You need at least 13, better 16.")).toBeVisible();
  await expect(stage(page)).toContainText("The queue grows without end.");
  await expect.poll(() => parameter(page, "load")).toBe("300");
  await page.getByRole("button", { name: "Start with the story" }).click();
  await expect(page.getByRole("slider", { name: "Servers are busy, in percent of the time" })).toBeVisible();
});

test("a challenge is solved by a common queue", async ({ page }) => {
  await open(page, `${LAB}?n=10&busy=90&line=chance`);
  await page.getByRole("button", { name: "Challenges" }).click();
  await page.getByLabel("They queue").selectOption({ label: "in one queue for all servers" });
  await expect(page.getByText("✓ Solved")).toBeVisible();
  await expect.poll(() => parameter(page, "line")).toBe(null);
});

test("on a phone nothing is wider than the page", { tag: "@phone" }, async ({ page }) => {
  if (page.viewportSize().width > 640) await page.setViewportSize({ width: 320, height: 640 });
  await open(page, LAB);
  await expectToFit(page);
});
