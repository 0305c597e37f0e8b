// What all specs share: a page that fails on anything the browser complains about, and words for going about the site.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test as base } from "@playwright/test";
import { openInRunningApp, WarmApp } from "./warm-app.js";

export { expect } from "@playwright/test";

const { FAULTLINE_ISOLATED, FAULTLINE_NESTED, FAULTLINE_SERVER_ROOT } = process.env;

/** Every page that has a file, as a path below the site's root: "", "cards/", … */
export const ROUTES = readdirSync(join(FAULTLINE_SERVER_ROOT, FAULTLINE_NESTED), { recursive: true })
  .filter((path) => path.split("/").pop() === "index.html")
  .map((path) => path.slice(0, -"index.html".length))
  .sort();

/** What can be locked in a lab (`key`) or hidden (`part`): the kind, a name and a label each. */
export function knobsOf(lab, kind) {
  const assets = join(FAULTLINE_SERVER_ROOT, FAULTLINE_NESTED, "assets");
  const words = readdirSync(assets).find((name) => name.startsWith("words-"));
  const lines = readFileSync(join(assets, words, `lab-${lab}.txt`), "utf8").split("\n");
  return lines.map((line) => line.split("\t")).filter(([first]) => first === kind);
}

/**
 * For `test.use`, where a test is not about playing: each step of a story shows at once how it ends. A story that plays
 * takes more than half a core.
 */
export const STILL = { contextOptions: { reducedMotion: "reduce" } };

/**
 * For `test.use`, where a test is not about loading: its first `open` navigates within the app of the test before,
 * whose progress has been cleared. Embeds, small screens and tests that install a script, route or clock still get a
 * page load.
 *
 * Leave it out where a test is about scrolling to a link's target, or about state that the app keeps in memory, such as
 * votes. `every-lab` and `pages` load afresh, so that a missing chunk shows. So does every test under
 * `FAULTLINE_ISOLATED=1`, which the nightly run sets.
 */
export const WARM = { reusesApp: !FAULTLINE_ISOLATED };

export const LAB = "labs/availability/";

/**
 * `complaints.allow(/pattern/)` expects a complaint that the test provokes; any other error on the console, uncaught
 * exception, failed request or violation of the content security policy fails the test.
 */
export const test = base.extend({
  // A page fetches in advance what the next one needs, some hundred files. Only the tests of that wait for them.
  savesData: [true, { option: true }],
  reusesApp: [false, { option: true }],
  warmApp: [
    async ({ browser }, use) => {
      const app = new WarmApp(browser);
      await use(app);
      await app.close();
    },
    { scope: "worker" },
  ],
  context: async ({ context, savesData, reusesApp, warmApp, contextOptions, viewport, timezoneId, javaScriptEnabled }, use) => {
    const prepare = async (context) => {
      if (savesData) await context.addInitScript(() => Object.defineProperty(navigator.connection, "saveData", { value: true }));
      await context.addInitScript(() => {
        addEventListener("securitypolicyviolation", (event) => {
          console.error(`CSP: ${event.violatedDirective} blocked ${event.blockedURI || "inline"} ${event.sample}`);
        });
      });
      return context;
    };
    if (!reusesApp) return use(await prepare(context));
    const screen = { viewport, reducedMotion: contextOptions.reducedMotion ?? "no-preference" };
    await use(await warmApp.acquire({ savesData, timezoneId, javaScriptEnabled }, screen, prepare));
  },
  complaints: [
    async ({ context, reusesApp, warmApp, baseURL }, use) => {
      const seen = [];
      const allowed = [];
      context.on("console", (message) => {
        if (message.type() === "error") seen.push(`console: ${message.text()} (${message.location().url})`);
      });
      context.on("weberror", (error) => seen.push(`uncaught: ${error.error()}`));
      context.on("requestfailed", (request) => {
        const why = request.failure()?.errorText;
        // Leaving a page ends its downloads.
        if (why !== "net::ERR_ABORTED") seen.push(`request: ${request.url()} ${why}`);
      });
      context.on("response", (response) => {
        if (response.status() >= 400) seen.push(`request: ${response.url()} ${response.status()}`);
      });
      await use({ allow: (pattern) => allowed.push(pattern) });
      for (const event of ["requestfailed", "response"]) context.removeAllListeners(event);
      // This unmounts the page, which may panic.
      if (reusesApp) await warmApp.release(baseURL);
      for (const event of ["console", "weberror"]) context.removeAllListeners(event);
      const rest = seen.filter((complaint) => !allowed.some((pattern) => pattern.test(complaint)));
      base.expect(rest, "what the browser complained about").toEqual([]);
    },
    { auto: true },
  ],
  // A page fetches in advance what the next one needs; some of that may still be on its way when a test ends.
  page: async ({ context, reusesApp }, use) => {
    if (reusesApp) return use(context.pages()[0]);
    const page = await context.newPage();
    await use(page);
    if (!page.isClosed()) await page.goto("about:blank");
    await page.unrouteAll({ behavior: "ignoreErrors" });
  },
});

/** Waits until the app has taken over the page. */
export async function ready(page) {
  await page.waitForFunction(() => document.querySelector("html[data-app=ready]:not([data-fonts])"));
}

/** Opens a page by its address and waits until the app has taken over. */
export async function open(page, path) {
  if (await openInRunningApp(page, path)) return;
  await page.goto(path);
  await ready(page);
}

/** Opens a document of the site's origin without starting the app. */
export async function openOrigin(page) {
  // A script names no icon, so the browser asks for the default one.
  await page.route("**/favicon.ico", (route) => route.fulfill({ status: 204 }), { times: 1 });
  await page.goto("embed.js");
}

/** Writes to the site's local storage without starting the app. */
export async function seedStorage(page, key, value) {
  await openOrigin(page);
  await page.evaluate(([key, value]) => localStorage.setItem(key, value), [key, value]);
}

/** Follows a link and waits until its page is on screen. */
export async function follow(page, link, address) {
  await link.click();
  await page.waitForURL(address);
  await page.waitForFunction(() => !("moving" in document.documentElement.dataset));
}

/** The link of the lab at a state, as an author writes it: `d=a 99% | b 99%&beta=5`. */
export function labLink(query) {
  return `${LAB}?${new URLSearchParams(query.split("&").map((pair) => pair.split(/=(.*)/s, 2)))}`;
}

/** A parameter of the page's address. */
export function parameter(page, name) {
  return new URL(page.url()).searchParams.get(name);
}

/** Serves the site at the root of the host, with 404.html for whatever is not there, as static hosts do. */
export async function serveAtRoot(page, baseURL) {
  const { origin, pathname } = new URL(baseURL);
  await page.route(`${origin}/**`, async (route) => {
    const path = new URL(route.request().url()).pathname;
    const response = await route.fetch({ url: origin + pathname.slice(0, -1) + path });
    if (response.ok()) return route.fulfill({ response });
    return route.fulfill({ response: await route.fetch({ url: `${baseURL}404.html` }), status: 404 });
  });
  return origin;
}

/** How many cards of a topic the page of progress counts as answered: those that are being learnt and those known. */
export async function answeredOf(page, topic) {
  const cells = await page.getByRole("row").filter({ hasText: topic }).getByRole("cell").allTextContents();
  return Number(cells[1]) + Number(cells[2]);
}
