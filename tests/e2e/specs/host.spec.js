// The page that checks a host for whoever has put the site there.
import { expect, test } from "../support/host.js";

const change = (page, what) => page.getByRole("row", { name: what }).getByRole("cell").last();

test("a host is told which headers would help", async ({ page, site, complaints }) => {
  complaints.allow(/404|wasm-eval/);
  const policy = "default-src 'self'; frame-ancestors 'none'";
  await page.goto(`${await site({ "content-security-policy": policy })}host.html`);
  await expect(page.getByRole("status")).toHaveText(/^\d+ of 14 things could be better\.$/);
  await expect(change(page, "Programs (WebAssembly)")).toContainText("'wasm-unsafe-eval'");
  await expect(change(page, "Policy of the host")).toHaveText("Allow script-src 'wasm-unsafe-eval', img-src data:, img-src blob:");
  await expect(change(page, "Previews and worksheet pictures")).toContainText("SAMEORIGIN");
  await expect(change(page, "Labs in other sites")).toContainText("frame-ancestors");
  await expect(change(page, "Labs in frames with a sandbox")).toHaveText("Access-Control-Allow-Origin: *");
  await expect(change(page, "Type of .js")).toHaveText("✓ nothing");
  await expect(change(page, "A page that is not there")).toHaveText("✓ nothing");
});

test("it asks its own host alone", async ({ page, site, complaints }) => {
  complaints.allow(/404/);
  const asked = new Set();
  page.on("request", (request) => asked.add(new URL(request.url()).origin));
  const address = await site({ "access-control-allow-origin": "*", "cache-control": "max-age=31536000" });
  await page.goto(`${address}host.html`);
  await expect(change(page, "Labs in frames with a sandbox")).toHaveText("✓ nothing");
  await expect(change(page, "Keeping pages")).toHaveText("Cache-Control: no-cache");
  expect([...asked]).toEqual([new URL(address).origin]);
});
