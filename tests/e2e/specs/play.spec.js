// A run that somebody's Rust program recorded is opened and played.
import { readFileSync } from "node:fs";
import { expect, open, test, WARM } from "../support/faultline.js";

test.use(WARM);

const RUN = readFileSync(new URL("../../../src/pages/write/play/example.run", import.meta.url), "utf8");
const file = (text) => ({ name: "mine.run", mimeType: "text/plain", buffer: Buffer.from(text) });

test("a recorded run is opened and played, and a damaged one is explained", async ({ page }) => {
  await open(page, "write/");
  await page.getByRole("link", { name: "Open a Rust run" }).click();
  await expect(page.getByRole("heading", { name: "What happens in an example" })).toBeVisible();
  const field = page.getByLabel("Open a run");
  await field.setInputFiles(file(RUN.replaceAll("x=1", "likes=7").replaceAll("read x", "read likes")));
  await expect(page.getByRole("heading", { name: "What happens in mine.run" })).toBeVisible();
  await page.getByRole("button", { name: "Play" }).click();
  await expect(page.getByRole("list", { name: "Guarantees" })).toContainText("no stale read: broken");
  await page.getByText("Everything that happened, line by line").click();
  await expect(page.getByRole("region", { name: /log/i })).toContainText("likes=7");
  await field.setInputFiles(file(`${RUN}?`));
  await expect(page.getByText(/^mine\.run was not opened: line \d+ is damaged; write the file again\.$/)).toBeVisible();
  await field.setInputFiles(file("%PDF-1.7"));
  await expect(page.getByText("mine.run was not opened: it is no run")).toBeVisible();
});

test("a run that the program on this machine gives is there at once", async ({ page }) => {
  await page.route("**/play/given.run", (route) => route.fulfill({ body: RUN, contentType: "application/octet-stream" }));
  await open(page, "play/?given=1");
  await expect(page.getByRole("heading", { name: "What happens in your run" })).toBeVisible();
});
