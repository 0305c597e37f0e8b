// @ts-check
// Opens a lab in a browser context of its own, and moves it from state to state. `pages/lab.js` cannot do this here,
// because it reads the built site's files on import.

/** @import { Browser, Locator, Page } from "@playwright/test" */
/** @import { Screen } from "./screens.js" */
/** @typedef {{ url: string, isDark: boolean }} Site */

/** A page has settled after this long without a change. A job shows its progress bar within 250 ms. */
const QUIET_MS = 300;
const TIMEOUT_MS = 60_000;

export class LabDriver {
  /**
   * The first panic or uncaught exception.
   * @type {string | undefined}
   */
  crash;

  /**
   * @param {Page} page
   * @param {Site} site
   * @param {string} lab
   * @param {Screen} screen
   */
  constructor(page, site, lab, screen) {
    this.page = page;
    this.site = site;
    this.lab = lab;
    this.screen = screen;
    page.setDefaultTimeout(TIMEOUT_MS);
    page.on("pageerror", (error) => (this.crash ??= `uncaught ${error}`));
    page.on("console", (message) => {
      if (message.type() === "error" && message.text().includes("panicked at")) this.crash ??= message.text();
    });
  }

  /**
   * Creates a driver with a blank page.
   * @param {Browser} browser
   * @param {Site} site
   * @param {string} lab
   * @param {Screen} screen
   */
  static async create(browser, site, lab, screen) {
    const page = await browser.newPage({
      viewport: { width: screen.width, height: screen.height },
      isMobile: screen.isPhone,
      hasTouch: screen.isPhone,
      colorScheme: site.isDark ? "dark" : "light",
      // Each story step then shows at once how it ends.
      reducedMotion: "reduce",
      serviceWorkers: "block",
    });
    await page.addInitScript(preparePage);
    return new LabDriver(page, site, lab, screen);
  }

  /**
   * Starts the lab afresh from a query, which is written unescaped as in the content files.
   * @param {string} query
   */
  async open(query) {
    const pairs = query.split("&").map((pair) => pair.split(/=(.*)/s, 2));
    if (this.screen.isEmbedded) pairs.push(["embed", "1"]);
    const url = `${this.site.url}labs/${this.lab}/?${new URLSearchParams(pairs)}`;
    if (this.page.url() === "about:blank") {
      const response = await this.page.goto(url);
      if (!response?.ok()) throw new Error(`${url} answered with status ${response?.status()}`);
    } else {
      // Leaving the lab discards its state, and is much cheaper than loading the app again.
      await this.page.evaluate(navigate, url.replace(`/labs/${this.lab}/`, "/labs/none/"));
      await this.page.locator("#picture").waitFor({ state: "detached" });
      await this.page.evaluate(navigate, url);
    }
    await this.settle();
  }

  /**
   * Clicks a button, even inside a closed `<details>`, and leaves no pointer hovering over the page.
   * @param {Locator} button
   */
  async press(button) {
    await button.dispatchEvent("click");
    await this.settle();
  }

  /** Waits until the lab has loaded, finished its jobs and stopped changing. Throws if it has crashed. */
  async settle() {
    const start = await this.page.evaluate(() => performance.now());
    await this.page.waitForFunction(hasSettled, { start, quietMs: QUIET_MS }, { polling: 50 });
    if (this.crash) throw new Error(this.crash);
  }
}

/** Runs in the page before its own scripts. Marks the time of the latest visible change, for `hasSettled`. */
function preparePage() {
  // Turns off prefetching.
  Object.defineProperty(Reflect.get(navigator, "connection"), "saveData", { value: true });
  // A shot includes panels that are below the first screen.
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(".panel { content-visibility: visible !important; }");
  document.adoptedStyleSheets = [sheet];
  /** @param {MutationRecord} record */
  const isVisible = ({ target }) => !(target instanceof Element ? target : target.parentElement)?.closest(".drawer:not(.open)");
  const observer = new MutationObserver((records) => {
    if (records.some(isVisible)) performance.mark("changed");
  });
  observer.observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
}

/**
 * Runs in the page. Goes to `url` as the Back button does.
 * @param {string} url
 */
function navigate(url) {
  history.pushState(null, "", url);
  dispatchEvent(new PopStateEvent("popstate"));
}

/**
 * Runs in the page.
 * @param {{ start: number, quietMs: number }} times
 */
function hasSettled({ start, quietMs }) {
  if (document.querySelector("#panic, html[data-app=failed]")) return true;
  // An embed fetches its tabs only for a reader who turns to it.
  dispatchEvent(new PointerEvent("pointermove", { movementX: 1 }));
  const isLoaded = document.querySelector("html[data-app=ready]:not([data-fonts]) .drawers") && document.fonts.status === "loaded";
  const isBusy = document.querySelector("#picture .unfinished, #main progress");
  const changed = performance.getEntriesByName("changed").at(-1)?.startTime ?? 0;
  return Boolean(isLoaded) && !isBusy && performance.now() - Math.max(start, changed) >= quietMs;
}
