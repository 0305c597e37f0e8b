// One page for each worker, in which the app keeps running from test to test. Starting the app and compiling its wasm
// would otherwise take most of a short test. A spec opts in with `test.use(WARM)`.

/** A route without a lab. Going there unmounts the open page, and leaves the app running. */
export const EMPTY_PAGE = { path: "labs/none/", heading: "There is no page at this address" };

/** The calls whose effects on a context, a page or a clock would outlast the test, or need a page load. */
const LASTING_CALLS = {
  context: ["addInitScript", "exposeBinding", "exposeFunction", "newCDPSession", "newPage", "route", "setOffline"],
  page: ["addInitScript", "addStyleTag", "close", "exposeBinding", "exposeFunction", "route"],
  clock: ["install", "pauseAt", "setFixedTime", "setSystemTime"],
};

/** The page events that tests listen to. */
const EVENTS = ["console", "dialog", "download", "request", "response", "worker"];

/** The pages whose app is running on an empty route, waiting for a test's first `open`. */
const parked = new WeakSet();

/** A worker's browser context and page. */
export class WarmApp {
  #browser;
  #page;
  #options;
  #isSpoiled = false;

  /** @param {import("@playwright/test").Browser} browser */
  constructor(browser) {
    this.#browser = browser;
  }

  /** Returns the context for a test. If it has other `options` than the one before, `prepare` sets up a new context. */
  async acquire(options, { viewport, reducedMotion }, prepare) {
    if (JSON.stringify(options) !== JSON.stringify(this.#options)) await this.close();
    if (!this.#page) {
      const context = await prepare(await this.#browser.newContext());
      this.#page = await context.newPage();
      this.#options = options;
      this.#watchLastingCalls({ context, page: this.#page, clock: context.clock });
    }
    await this.#page.emulateMedia({ media: null, colorScheme: "light", forcedColors: "none", reducedMotion });
    await this.#page.setViewportSize(viewport);
    return this.#page.context();
  }

  /** Undoes what a test did to the page, or closes the context if that is not possible. */
  async release(baseURL) {
    const page = this.#page;
    const isReusable = !this.#isSpoiled && page.context().pages().length === 1 && page.url().startsWith(baseURL);
    if (!isReusable || !(await page.evaluate(park, [baseURL, EMPTY_PAGE]))) return this.close();
    for (const event of EVENTS) page.removeAllListeners(event);
    await page.mouse.move(0, 0);
    await page.context().clearPermissions();
    parked.add(page);
  }

  async close() {
    await this.#page?.context().close();
    this.#page = undefined;
    this.#isSpoiled = false;
  }

  #watchLastingCalls(targets) {
    for (const [kind, target] of Object.entries(targets)) {
      for (const name of LASTING_CALLS[kind]) {
        const call = target[name].bind(target);
        target[name] = (...args) => {
          this.#isSpoiled = true;
          parked.delete(targets.page);
          return call(...args);
        };
      }
    }
    targets.page.on("domcontentloaded", () => parked.delete(targets.page));
  }
}

/** In the page: unmounts the test's page, and forgets its progress. Returns whether the app can serve another test. */
async function park([baseURL, empty]) {
  const { dataset } = document.documentElement;
  if (dataset.app !== "ready" || ["embed", "own", "theme"].some((name) => name in dataset)) return false;
  if (document.getElementById("panic")) return false;
  history.pushState(null, "", baseURL + empty.path);
  dispatchEvent(new PopStateEvent("popstate"));
  do {
    await new Promise(requestAnimationFrame);
    if (document.getElementById("panic")) return false;
  } while (document.querySelector("h1")?.textContent !== empty.heading);
  globalThis.showOneTab?.();
  document.adoptedStyleSheets = [];
  document.activeElement.blur();
  scrollTo(0, 0);
  sessionStorage.clear();
  localStorage.clear();
  // The marker of "Delete all progress", which makes the app drop its copy in memory too.
  localStorage.setItem("faultline.progress.forgotten", String(Date.now()));
  return true;
}

/**
 * Opens `path` in the running app, if this is a test's first page. Returns false if it takes a page load instead.
 * @param {import("@playwright/test").Page} page
 * @param {string} path Relative to the site's root.
 */
export async function openInRunningApp(page, path) {
  const isReadAtStartUp = /^\w+:|#|[?&](embed|edit)=/.test(path);
  // On a small screen, a lab scrolls itself into view. Going through the history would undo that.
  const isSmall = page.viewportSize().width <= 1000;
  if (!parked.delete(page) || isReadAtStartUp || isSmall) return false;
  await page.evaluate(async ([path, empty]) => {
    const heading = document.querySelector("h1");
    history.replaceState(null, "", `../../${path}`);
    dispatchEvent(new PopStateEvent("popstate"));
    do await new Promise(requestAnimationFrame);
    while (heading.isConnected && heading.textContent === empty.heading);
    const placeholder = () => document.querySelector("#main > div > .page > h1 + [data-announce]:last-child");
    while (placeholder()?.textContent.startsWith("Fetching")) await new Promise(requestAnimationFrame);
  }, [path, EMPTY_PAGE]);
  return true;
}
