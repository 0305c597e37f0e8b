// The frame around every page: theme, skip link, search, glossary, definitions, and moving between pages.
import { openSearch } from "../pages/site.js";
import { expect, follow, open, ready, test } from "../support/faultline.js";

test("the chosen theme is there before the first paint of every later visit", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "light" });
  const root = page.locator("html");
  await open(page, "");
  await page.getByLabel("Theme").selectOption("Dark");
  await expect(root).toHaveAttribute("data-theme", "dark");

  // Without the program, so that only the script in the head can have set it; and before there is a body to paint.
  await page.addInitScript(() => {
    new MutationObserver(() => {
      if (document.documentElement?.dataset.theme) globalThis.themeWasEarly ??= !document.body;
    }).observe(document, { childList: true, subtree: true, attributes: true });
  });
  await page.route("**/faultline_bg.*", () => {});
  await page.goto("glossary/");
  await expect(root).toHaveAttribute("data-theme", "dark");
  expect(await page.evaluate(() => globalThis.themeWasEarly)).toBe(true);

  await page.unroute("**/faultline_bg.*");
  await page.reload();
  await ready(page);
  await expect(page.getByLabel("Theme")).toHaveValue("dark");
  await page.getByLabel("Theme").selectOption("System");
  await expect(root).not.toHaveAttribute("data-theme");
  await page.reload();
  await ready(page);
  await expect(root).not.toHaveAttribute("data-theme");
});

/** Every colour that the page uses, in both themes; at one moment, since a page may still be growing. */
function coloursByTheme(page) {
  return page.evaluate(() =>
    ["dark", "light"].map((theme) => {
      document.documentElement.dataset.theme = theme;
      const used = [...document.querySelectorAll("body, body *")].flatMap((element) => {
        const { color, backgroundColor, fill, stroke } = getComputedStyle(element);
        return [color, backgroundColor, fill, stroke];
      });
      return [...new Set(used)].sort();
    }),
  );
}

test("paper is light, whatever theme was chosen", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "reduce" });
  for (const path of ["", "teachers/", "topics/cap/", "labs/quorum/", "cards/cap/"]) {
    await open(page, path);
    const [dark, light] = await coloursByTheme(page);
    expect(dark, path).not.toEqual(light);
    await page.emulateMedia({ media: "print", reducedMotion: "reduce" });
    const [darkOnPaper, lightOnPaper] = await coloursByTheme(page);
    expect(darkOnPaper, path).toEqual(lightOnPaper);
    await page.emulateMedia({ media: "screen", reducedMotion: "reduce" });
  }
});

test("the skip link and definitions work by keyboard", async ({ page }) => {
  await open(page, "topics/reliability/");
  const address = page.url();
  await page.keyboard.press("Tab");
  await expect(page.getByRole("link", { name: "Skip to the content" })).toBeFocused();
  await expect(page.getByRole("link", { name: "Skip to the content" })).toBeInViewport();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("main")).toBeFocused();
  expect(page.url()).toBe(address);
  await page.keyboard.press("Tab");
  await expect(page.getByRole("main").getByRole("link").first()).toBeFocused();

  await test.step("a definition opens by keyboard beside its term and closes by Escape", async () => {
    const term = page.getByRole("button", { name: "MTTR", exact: true }).first();
    const definition = page.getByRole("note").filter({ hasText: "Mean time to repair" });
    await term.focus();
    await page.keyboard.press("Enter");
    await expect(definition).toBeVisible();
    const [at, shown] = [await term.boundingBox(), await definition.boundingBox()];
    expect(Math.min(Math.abs(shown.y - at.y - at.height), Math.abs(at.y - shown.y - shown.height))).toBeLessThan(24);
    await page.keyboard.press("Tab");
    await expect(definition.getByRole("link", { name: "Glossary" })).toBeFocused();
    await page.keyboard.press("Escape");
    await expect(definition).toBeHidden();
    await expect(term).toBeFocused();
  });
});

test("the header's search finds a term and a card, and says when there is nothing", async ({ page }) => {
  await open(page, "");
  await (await openSearch(page)).fill("MTBF");
  await expect(page.getByRole("heading", { level: 1, name: "Search" })).toBeVisible();
  const found = page.getByRole("main").getByRole("listitem");
  await expect(found.filter({ hasText: /^Term/ }).getByRole("link", { name: "MTBF", exact: true })).toBeVisible();

  const field = page.getByRole("searchbox");
  await expect(field).toHaveValue("MTBF");
  await field.fill("two separate chains or a shared pair");
  await expect(found.first()).toHaveText(/^Card/);
  await field.fill("consistant hashing");
  await expect(page.locator("[data-announce]").filter({ hasText: "“consistent”, not “consistant”" })).toBeVisible();
  await expect(found.first()).toHaveText(/^LabConsistent hashing/);
  await field.fill("xylophone");
  await expect(page.locator("[data-announce]").filter({ hasText: "Nothing is called or mentions" })).toBeVisible();
});

test("a long list of results shows its first hundred, and the rest when asked", async ({ page }) => {
  await open(page, "search/?q=card");
  const found = page.getByRole("main").getByRole("listitem");
  await expect(found).toHaveCount(100);
  await page.getByRole("button", { name: /^Show all \d+$/ }).click();
  await expect(found.nth(100).getByRole("link")).toBeFocused();
  expect(await found.count()).toBeGreaterThan(500);
  // The button comes and goes while the field keeps the focus.
  await page.getByRole("searchbox").clear();
  await page.getByRole("searchbox").pressSequentially("satellites");
  await expect(page).toHaveURL(/\?q=satellites$/);
});

test("search results and definitions link to their term in the glossary", async ({ page }) => {
  await open(page, "search/?q=Toleration");
  await page.getByRole("main").getByRole("listitem").filter({ hasText: /^Term/ }).first().getByRole("link").click();
  await expect(page.getByRole("term").filter({ hasText: /^Toleration/ })).toBeInViewport();
  await open(page, "topics/reliability/");
  await page.getByRole("button", { name: "MTTR", exact: true }).first().click();
  await page.getByRole("note").filter({ hasText: "Mean time to repair" }).getByRole("link", { name: "Glossary" }).click();
  await expect(page.getByRole("term").filter({ hasText: /^MTTR/ })).toBeInViewport();

  await page.getByRole("navigation", { name: "Terms from A to Z" }).getByRole("link", { name: "Q" }).click();
  await expect(page.getByRole("term").filter({ hasText: /^Quorum overlap/ })).toBeInViewport();

  await test.step("the glossary defines each term once and names its other spellings", async () => {
    const terms = await page.getByRole("term").allTextContents();
    expect(terms.length).toBeGreaterThan(50);
    expect(new Set(terms).size).toBe(terms.length);
    await expect(page.getByRole("term").filter({ hasText: /^Availability(?! zone)/ })).toContainText("uptime");
  });
});

test("typing in the search leaves one entry in the history", async ({ page }) => {
  await open(page, "");
  await expect(await openSearch(page)).toBeFocused();
  await page.getByRole("searchbox").pressSequentially("quorum");
  await expect(page).toHaveURL(/\?q=quorum$/);
  await page.goBack();
  await expect(page.getByRole("heading", { level: 1, name: "What will Ben read?" })).toBeVisible();
});

test("a new page starts at its heading, and Back returns to where one was", async ({ page }) => {
  await open(page, "topics/reliability/");
  const next = page.getByRole("link", { name: /^Next:/ });
  await next.scrollIntoViewIfNeeded();
  const y = await page.evaluate(() => scrollY);
  expect(y).toBeGreaterThan(500);
  await next.click();
  await expect(page.getByRole("heading", { level: 1, name: "Cards: Availability in series and parallel" })).toBeFocused();
  await expect(page).toHaveTitle("Cards: Availability in series and parallel · Faultline");
  expect(await page.evaluate(() => scrollY)).toBe(0);

  await page.goBack();
  await expect(page).toHaveTitle("Availability in series and parallel · Faultline");
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(y - 200);
  await page.goForward();
  await expect(page.getByRole("heading", { level: 1, name: "Cards: Availability in series and parallel" })).toBeVisible();
});

test("a page with another part of the program starts at its top, and Back returns to where one was", async ({ page }) => {
  await open(page, "topics/reliability/");
  const cards = page.getByRole("link", { name: "Quiz yourself" });
  await cards.scrollIntoViewIfNeeded();
  const y = await page.evaluate(() => scrollY);
  expect(y).toBeGreaterThan(500);
  await follow(page, cards, "**/cards/reliability/");
  await expect(page).toHaveTitle("Cards: Availability in series and parallel · Faultline");
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);

  await page.goBack();
  await expect(page).toHaveTitle("Availability in series and parallel · Faultline");
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(y - 200);
});

test("Back returns to where one was, however long the page takes to render", async ({ page }) => {
  await open(page, "topics/reliability/");
  const cards = page.getByRole("link", { name: "Quiz yourself" });
  await cards.scrollIntoViewIfNeeded();
  const y = await page.evaluate(() => scrollY);
  await follow(page, cards, "**/cards/reliability/");
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(0);
  // As on a slow device, Yew runs out of time at once, and goes on only after the scroll position is due to be saved.
  await page.evaluate(() => {
    const [now, later] = [Date.now, setTimeout];
    let skipped = 0;
    Date.now = () => now() + 20 * skipped++;
    window.setTimeout = (callback, ms) => {
      if (!ms) [window.setTimeout, Date.now] = [later, now];
      return later(callback, ms || 500);
    };
    dispatchEvent(new Event("scroll"));
    history.back();
  });
  await expect(page).toHaveTitle("Availability in series and parallel · Faultline");
  await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(y - 200);
});

// A visitor who is quicker than the network: the page says that its texts are coming, then shows them.
test("texts that come late fill the page that was asked for, and its heading keeps the focus", async ({ page }) => {
  let release;
  const held = new Promise((resolve) => (release = resolve));
  await page.route("**/words-*/*.bin", async (route) => {
    await held;
    await route.continue();
  });
  await open(page, "course/");
  await page.getByRole("link", { name: "Fault tolerance" }).first().click();
  await expect(page.getByRole("heading", { level: 1, name: "Fault tolerance" })).toBeFocused();
  await expect(page.getByText("Fetching this part")).toBeVisible();
  release();
  await expect(page.getByRole("heading", { level: 2 }).first()).toBeVisible();
  await expect(page.getByRole("heading", { level: 1, name: "Fault tolerance" })).toBeFocused();
});

test("texts that do not come are missed in words, and fetched when asked again", async ({ page, complaints }) => {
  complaints.allow(/words-/);
  await page.route("**/words-*/*.bin", (route) => route.abort());
  await open(page, "");
  await openSearch(page);
  await expect(page.getByRole("alert")).toContainText("could not be fetched");
  await page.unroute("**/words-*/*.bin");
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.getByRole("term").first()).toBeVisible();
});
