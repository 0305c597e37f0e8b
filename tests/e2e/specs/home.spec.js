// The home page, the gallery and the course; the pages as files, without the program and from any folder.
import { LAB_IDS, labField } from "../pages/lab.js";
import { courseTopic, navLink } from "../pages/site.js";
import { expect, follow, open, serveAtRoot, STILL, test } from "../support/faultline.js";

test.use(STILL);

test("each core feature is one press from the home page", async ({ page }) => {
  await open(page, "");
  const labs = ["quorum", "cap", "availability"].map((id) => [labField(id, "title"), `**/labs/${id}/**`]);
  for (const [name, address] of [...labs, ["Quiz cards", "**/quiz/"]]) {
    await follow(page, page.getByRole("main").getByRole("link", { name }), address);
    await page.goBack();
  }
  for (const id of ["map", "pillars"]) await expect(page.locator(`#${id}`)).toBeVisible();
});

test("the course is a numbered path, and a lesson's Next leads to its cards", async ({ page }) => {
  await open(page, "");
  await follow(page, navLink(page, "Course"), "**/course/");
  const topic = courseTopic(page, "CAP theorem");
  await expect(topic).toHaveText(/^2/);
  await follow(page, topic.getByRole("link", { name: "Lesson" }), "**/topics/cap/");
  await follow(page, page.getByRole("link", { name: "Next: 20 quiz cards" }), "**/cards/cap/");
});

test("on a phone the header is one row, and its menu closes after a choice @phone-only", async ({ page }) => {
  await open(page, "course/");
  expect((await page.getByRole("banner").boundingBox()).height).toBeLessThan(56);
  const menu = page.getByRole("button", { name: "Menu", exact: true });
  await menu.click();
  await expect(page.getByLabel("Theme")).toBeVisible();
  await follow(page, page.getByRole("banner").getByRole("link", { name: "Search" }), "**/search/");
  await expect(menu).toHaveAttribute("aria-expanded", "false");
});

test.describe("without Save-Data", () => {
  test.use({ savesData: false });

  test("the gallery has a picture and key terms for every lab", async ({ page }) => {
    await open(page, "labs/");
    await expect(page.locator(".tile:has(.thumbnail > svg)")).toHaveCount(LAB_IDS.length, { timeout: 30_000 });
    await expect(page.getByRole("link", { name: labField("quorum", "title") })).toContainText("stale read");
  });
});

test("an address without its last slash, or with index.html, opens the same page", async ({ page }) => {
  for (const path of ["labs/availability", "labs/availability/index.html"]) {
    await open(page, path);
    await expect(page.getByRole("button", { name: "database, 99 %: crash it" })).toBeVisible();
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
      await expect(page.getByRole("heading", { level: 2, name: "Series: when every part is needed" })).toBeVisible();
      await expect(page.getByText("Only the ratio counts")).toBeVisible();
      await page.getByRole("link", { name: /^Availability .* lab$/ }).click();
      await expect(page.getByText("Ana is ordering from a shop")).toBeVisible();
      await expect(page.locator("#picture svg.diagram").getByText("database", { exact: true })).toBeVisible();
      await page.getByText("Menu", { exact: true }).locator("..").click();
    await page.getByRole("link", { name: "Search", exact: true }).first().click();
      await expect(page.getByRole("heading", { level: 1, name: "Search" })).toBeVisible();
    });
  });
});

test("a wrong address gets a page that helps on, in the site's own look", async ({ page, baseURL, complaints }) => {
  complaints.allow(/404.*(such\/page|lost\.js)|(such\/page|lost\.js).*404/);
  const origin = await serveAtRoot(page, baseURL);
  await page.goto(`${origin}/no/such/page`);
  await expect(page.getByRole("heading", { level: 1, name: "There is no page at this address" })).toBeVisible();
  await page.getByRole("main").getByRole("link", { name: "Availability in series and parallel lab" }).click();
  await expect(page.getByRole("button", { name: "database, 99 %: crash it" })).toBeVisible();
  expect(new URL(page.url()).pathname).toBe("/labs/availability/");
});

test("the course's ten pillars are folded, unless a link asks for them", async ({ page }) => {
  const pillar = page.getByRole("rowheader", { name: "Fault tolerance" });
  await open(page, "course/");
  await expect(pillar).toBeHidden();
  await page.getByText("The ten pillars of a reliable system").click();
  await expect(pillar).toBeVisible();

  await open(page, "course/?show=pillars");
  await expect(pillar).toBeVisible();
});
