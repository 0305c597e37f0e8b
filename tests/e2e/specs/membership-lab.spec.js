// The lab on failure detectors: its story, a pause by hand, and the same crash among more servers.
import { expect, menuOf, open as begin, openWhole as open, parameter, test } from "../support/faultline.js";

const LAB = "labs/membership/";

test("the story buries a living server, until the others are more patient", async ({ page }) => {
  await begin(page, LAB);
  const picture = page.getByRole("img", { name: /D is/ });
  await page.getByRole("button", { name: "When do all give D up?" }).click();
  await page.getByRole("button", { name: "What if D is alive?" }).click();
  await page.getByRole("button", { name: "Yes", exact: true }).click();
  await expect(picture).toHaveAccessibleName(/D is stuck. Taken for dead by 9 of the others/, { timeout: 20_000 });
  await page.getByRole("button", { name: "Wait twice as long" }).click();
  await expect(page.getByRole("slider", { name: "Patience with a suspect" })).toHaveValue("8");
  await expect(page.getByText("nobody takes it for dead")).toBeVisible({ timeout: 20_000 });
});

test("a server's messages are held up by hand, and the link says so", async ({ page }) => {
  await open(page, `${LAB}?servers=4&at=2s&do=`);
  await menuOf(page, "r1");
  await page.getByRole("button", { name: "Hold up its messages" }).click();
  await expect(page.getByLabel("Steps as text, one per line")).toHaveValue("2000 hold r1 | r0 r2 r3");
  await expect(page.getByRole("button", { name: "Let its messages through" })).toBeVisible();
});

test("one server more leaves the others in the picture as they are", async ({ page }) => {
  await begin(page, `${LAB}?servers=4&do=`);
  const servers = page.locator(".beliefs-picture .server");
  const first = await servers.first().elementHandle();
  await page.getByRole("slider", { name: "Servers", exact: true }).press("ArrowRight");
  await expect(servers).toHaveCount(5);
  expect(await first.evaluate((server) => server.isConnected)).toBe(true);
});

test("a thousand servers suspect a crash as soon, and declare it later", async ({ page }) => {
  await open(page, LAB);
  const larger = page.getByRole("region", { name: "More servers" });
  await larger.getByRole("slider").fill("4");
  await expect.poll(() => parameter(page, "crowd")).toBe("1000");
  await expect(larger).toContainText(/Among 1,000 servers, .* declared after 1[34]\.\d s/, { timeout: 40_000 });
});
