// boot.js: whatever keeps the app from starting, the page says so and its text stays.
import { expect, test } from "@playwright/test";

function check(name, { prepare, sentence }) {
  test(name, async ({ page }) => {
    await prepare(page);
    await page.goto("");
    await expect(page.getByRole("status")).toContainText(`The interactive parts could not start: ${sentence}`);
    await expect(page.getByRole("main")).toBeVisible();
    await expect(page.getByRole("button", { name: "Reload" })).toBeVisible();
  });
}

check("a missing wasm file is named", {
  prepare: (page) => page.route("**/faultline_bg.*", (route) => route.fulfill({ status: 404 })),
  sentence: "the server answered 404 for faultline_bg",
});
check("a lost network is named", {
  prepare: (page) => page.route("**/faultline_bg.*", (route) => route.abort()),
  sentence: "faultline_bg",
});
check("a damaged wasm file is named", {
  prepare: (page) => page.route("**/faultline_bg.*", (route) => route.fulfill({ body: "nonsense" })),
  sentence: "faultline_bg.bin arrived incomplete or damaged",
});
check("a module that the browser rejects is reported", {
  prepare: (page) => page.addInitScript(() => (WebAssembly.compile = () => WebAssembly.instantiate(new Uint8Array(8)))),
  sentence: "this browser could not compile the program",
});
check("a host whose policy forbids WebAssembly is told which word is missing", {
  prepare: (page) =>
    page.route(/\/$/, async (route) => {
      const response = await route.fetch();
      const policy = "default-src 'self'; script-src 'self'; style-src 'self'; img-src 'self' data: blob:";
      await route.fulfill({ response, headers: { ...response.headers(), "content-security-policy": policy } });
    }),
  sentence: "the policy of this host forbids WebAssembly: its Content-Security-Policy needs 'wasm-unsafe-eval'",
});
check("a missing script is named", {
  prepare: (page) => page.route("**/faultline.js", (route) => route.abort()),
  sentence: "faultline.js",
});
check("a browser without WebAssembly is told", {
  prepare: (page) => page.addInitScript(() => delete globalThis.WebAssembly),
  sentence: "this browser has no WebAssembly",
});

test("a download that stalls shows a progress bar and then gives up", async ({ page }) => {
  await page.clock.install();
  await page.route("**/faultline_bg.*", () => {});
  await page.goto("", { waitUntil: "commit" });
  await page.waitForFunction(() => document.readyState !== "loading");
  await page.clock.runFor(1000);
  await expect(page.getByRole("progressbar", { name: "Download" })).toBeVisible();
  await page.clock.runFor(21_000);
  await expect(page.getByRole("status")).toContainText("nothing arrived for 20 seconds");
});

for (const [path, selector] of [
  ["", "main button.primary"],
  ["labs/quorum/", "main button.primary"],
  // This story opens with a task, whose only button is "Show me".
  ["labs/availability/", ".story .moves button"],
]) {
  test(`a press before the app is ready is acknowledged and carried out on /${path}`, async ({ page }) => {
    let release;
    const released = new Promise((resolve) => (release = resolve));
    await page.route("**/faultline_bg.*", (route) => released.then(() => route.continue()));
    await page.goto(path, { waitUntil: "domcontentloaded" });
    const button = page.locator(selector).first();
    const label = await button.textContent();
    await button.click();
    await expect(button).toHaveAttribute("aria-busy", "true");
    await expect(page.locator("#boot")).toBeVisible();
    release();
    await expect(page.locator("html")).toHaveAttribute("data-app", "ready", { timeout: 30_000 });
    await expect(button).not.toHaveText(label);
  });
}

test("on a slow connection, the fonts load after the app, and the app's files do not wait for each other", async ({ page }) => {
  const requested = [];
  page.on("request", (request) => requested.push(request.url()));
  const chunkRequested = page.waitForRequest("**/program-*/shared_*.bin");
  await page.route("**/theme-*.js", async (route) => {
    await chunkRequested;
    setTimeout(() => route.continue(), 200);
  });
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/faultline_bg.*", (route) => released.then(() => route.continue()));
  await page.goto("labs/quorum/", { waitUntil: "domcontentloaded" });
  await expect(page.getByRole("progressbar")).toBeVisible();
  expect(requested.filter((url) => url.endsWith(".woff2"))).toEqual([]);
  release();
  await expect(page.locator("h1")).toHaveCSS("font-family", /^(Literata|Barlow)/, { timeout: 30_000 });
});

/** Opens a page whose app waits. Returns a function that lets the app's download go on, or end in `outcome`. */
async function openWithoutApp(page, path) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/faultline_bg.*", (route) => released.then((outcome) => (outcome === "failed" ? route.abort() : route.continue())));
  await page.goto(path, { waitUntil: "domcontentloaded" });
  return async (outcome) => {
    release(outcome);
    await expect(page.locator("html")).toHaveAttribute("data-app", outcome, { timeout: 30_000 });
  };
}

test("a fold that a text fragment has opened stays open, with its sentence in view", async ({ page }) => {
  const startApp = await openWithoutApp(page, "topics/cap/#:~:text=break%20inside%20data%20centres%20too");
  const sentence = page.getByText("break inside data centres too");
  await expect(sentence).toBeInViewport();
  await startApp("ready");
  await expect(sentence).toBeInViewport();
  await expect(page.locator("details[open]")).toHaveCount(1);
});

for (const outcome of ["ready", "failed"]) {
  test(`the folds that the reader has opened stay open when the app is ${outcome}, and no others open`, async ({ page }) => {
    const startApp = await openWithoutApp(page, "topics/cap/");
    const folds = page.locator(".lesson-fold");
    await folds.nth(1).locator("summary").first().click();
    await startApp(outcome);
    await expect(folds.nth(1)).toHaveAttribute("open");
    await expect(page.locator("details[open]")).toHaveCount(1);
  });
}
