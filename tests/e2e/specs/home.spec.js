// The map, and the way from it into the site; the pages as files, without the program and from any folder.
import { expect, open, serveAtRoot, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("the home page lists the topics in teaching order and links to their pages", async ({ page }) => {
  await open(page, "");
  const titles = await page.getByRole("heading", { level: 3 }).allTextContents();
  const order = ["Reliability and availability", "Fault tolerance", "Single-leader replication", "CAP and consistency"];
  expect(titles.filter((title) => order.includes(title))).toEqual(order);

  await test.step("the map leads to the topic, its lab and its cards", async () => {
    const entry = page.getByRole("listitem").filter({ has: page.getByRole("heading", { name: "Reliability and availability" }) });
    for (const [link, heading] of [
      ["Reliability and availability", "Reliability and availability"],
      [/^Availability in series and parallel/, "Availability in series and parallel"],
      [/cards/, "Cards: Reliability and availability"],
    ]) {
      await entry.getByRole("link", { name: link }).click();
      await expect(page.getByRole("heading", { level: 1, name: heading })).toBeVisible();
      await page.goBack();
      await expect(page.getByRole("heading", { level: 1, name: "What will Ben read?" })).toBeVisible();
    }
  });
});

test("an address without its last slash, or with index.html, opens the same page", async ({ page }) => {
  for (const path of ["labs/availability", "labs/availability/index.html"]) {
    await open(page, path);
    await expect(page.getByRole("tree", { name: "Block diagram" })).toBeVisible();
  }
});

test.describe("without JavaScript", () => {
  test.use({ javaScriptEnabled: false });
  // The page announces the program's file, which such a browser then refuses to load.
  test.beforeEach(({ complaints }) => complaints.allow(/\.js csp$/));

  test("a lesson, its definitions and its links work", async ({ page }) => {
    await page.goto("topics/reliability/");
    await page.getByRole("button", { name: "MTBF", exact: true }).first().click();
    const definition = page.getByRole("note").filter({ hasText: /^MTBF/ });
    await expect(definition).toContainText("between failures", { ignoreCase: true });
    await page.keyboard.press("Escape");

    await test.step("a topic can be read, and its links lead on", async () => {
      await expect(page.getByRole("heading", { level: 2, name: "What do components in series cost?" })).toBeVisible();
      await expect(page.getByText("Only the ratio counts")).toBeVisible();
      await page.getByRole("link", { name: "Open the lab" }).click();
      await expect(page.getByText("98.01 %", { exact: true }).first()).toBeVisible();
      await page.getByRole("link", { name: "Glossary", exact: true }).first().click();
      await expect(page.getByRole("heading", { level: 1, name: "Glossary" })).toBeVisible();
    });
  });
});

test("a wrong address gets a page that helps on, in the site's own look", async ({ page, baseURL, complaints }) => {
  complaints.allow(/404.*(such\/page|lost\.js)|(such\/page|lost\.js).*404/);
  const origin = await serveAtRoot(page, baseURL);
  await page.goto(`${origin}/no/such/page`);
  await expect(page.getByRole("heading", { level: 1, name: "There is no page at this address" })).toBeVisible();
  await page.getByRole("main").getByRole("link", { name: "Availability in series and parallel lab" }).click();
  await expect(page.getByRole("tree", { name: "Block diagram" })).toBeVisible();
  expect(new URL(page.url()).pathname).toBe("/labs/availability/");
});
