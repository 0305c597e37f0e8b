// The service worker: the whole site without a network, one build of it, and the next one when asked for.
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { labPage } from "../pages/lab.js";
import { expect, ROUTES, STILL, test as base } from "../support/faultline.js";
import { copyOfSite, openHost, rebuild, remove } from "../support/builds.js";

const test = base.extend({
  host: async ({ context }, use) => {
    const folder = copyOfSite();
    const host = await openHost(folder);
    await use(host);
    // A page may still fetch what its reader will want next.
    await Promise.all(context.pages().map((page) => page.goto("about:blank")));
    await host.close();
    remove(folder);
  },
});
test.use({ ...STILL, serviceWorkers: "allow", savesData: false });
test.slow(); // each stores a whole site, some of them twice

// A first visit rests for a while before the site is kept. Nobody wants to wait for that here.
test.beforeEach(async ({ page, complaints }) => {
  // The worker may still fetch what a first visit leaves out when a test closes its host.
  complaints.allow(/^request: \S+\/assets\/\S+ net::ERR_CONNECTION_(REFUSED|RESET)/);
  await page.context().addInitScript(() => {
    const later = window.setTimeout.bind(window);
    window.setTimeout = (act, ms, ...rest) => later(act, ms === 10_000 ? 0 : ms, ...rest);
  });
});

const TAKE_OVER_MS = 3_000;
const LAB = "labs/quorum/?r=1&do=0+write+c0+x%3D1%3B3+read+c1+x";

/** What comes after a story waits for the second visit. */
const LATER = /later_\d+\.bin|__wasm_split|thumbnail-/;

async function visit(page, address) {
  await page.goto(address);
  await page.waitForFunction(() => document.documentElement?.dataset.app === "ready");
}

/** A first visit, until the worker has stored its build, and a second one, whose page comes from the worker. */
async function visitTwice(page, address) {
  await visit(page, address);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  await visit(page, address);
  // Leaving now could keep a thumbnail without its style sheet, which the next visit would ask the closed host for.
  await expect(page.locator(".thumbnail:empty:not([hidden])")).toHaveCount(0, { timeout: 30_000 });
}

/**
 * Waits for what a new worker brings about. It takes over when the old one is stopped. If a request wakes that just then,
 * a browser stops it half a minute later, but not while a test watches it: so this does.
 */
async function takenOver(page, outcome) {
  const isWaiting = () => page.evaluate(async () => Boolean((await navigator.serviceWorker.getRegistration())?.waiting));
  let wasWaiting = false;
  while (await Promise.race([outcome.then(() => false), pause(TAKE_OVER_MS, true)])) {
    const waits = await isWaiting().catch(() => false); // the page may be loading anew
    if (waits && wasWaiting) {
      const browser = await page.context().newCDPSession(page);
      await browser.send("ServiceWorker.enable");
      await browser.send("ServiceWorker.stopAllWorkers");
    }
    wasWaiting = waits && !wasWaiting;
  }
}

/** Takes the new version that a page offers. */
function useIt(page) {
  return takenOver(page, Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Use it" }).click()]));
}

/** Asks for a new worker and waits for what becomes of it: "installed" or "redundant". */
function update(page) {
  return page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    const end = new Promise((resolve) => {
      const follow = (worker) => worker?.addEventListener("statechange", () => resolve(worker.state));
      if (registration.waiting) resolve(registration.waiting.state);
      follow(registration.installing);
      registration.addEventListener("updatefound", () => follow(registration.installing));
    });
    await registration.update();
    return end;
  });
}

function stores(page) {
  return page.evaluate(async () => (await caches.keys()).filter((name) => name.startsWith("faultline ")));
}

/** Waits until the worker has stopped adding files. Closing the host before that could break a request in flight. */
async function storedAll(page) {
  const [name] = await stores(page);
  const count = () => page.evaluate(async (name) => (await (await caches.open(name)).keys()).length, name);
  await expect(async () => {
    const before = await count();
    await pause(1_000);
    expect(await count()).toBe(before);
  }).toPass();
}

/** Another build of the glossary's page, which says so. */
const marked = (name) => (text) => text.replace(/<html( data-build="\w+")?/, `<html data-build="${name}"`);
const build = (page) => page.locator("html").getAttribute("data-build");

test("a lecturer stores everything beforehand, and every lab opens without a network", async ({ page, host, complaints }) => {
  complaints.allow(/ERR_CONNECTION_REFUSED/);
  await visit(page, `${host.address}teachers/`);
  await page.getByRole("button", { name: "Store in this browser" }).click();
  await expect(page.getByText("Every lab, text and card works here")).toBeVisible({ timeout: 60_000 });
  await host.close();
  for (const lab of ["raft", "storm", "cache", "alarm"]) {
    await visit(page, `${host.address}labs/${lab}/`);
    await expect(page.getByRole("region", { name: "Story", exact: true })).toBeVisible();
    await labPage(page, lab).waitUntilLoaded();
    await expect(page.getByRole("alert")).toHaveCount(0);
  }
});

test("storing the site says so if a file does not arrive, and can be tried again", async ({ page, host, complaints }) => {
  complaints.allow(/is not what the list of the build says|shell\.html|404/);
  const file = join(host.folder, "shell.html");
  const shell = readFileSync(file);
  rmSync(file);
  await visit(page, `${host.address}teachers/`);
  const button = page.getByRole("button", { name: "Store in this browser" });
  await button.click();
  await expect(page.getByText("not all files arrived")).toBeVisible({ timeout: 30_000 });

  writeFileSync(file, shell);
  await button.click();
  await expect(page.getByText("Every lab, text and card works here")).toBeVisible({ timeout: 60_000 });
});

test("a site without an offline cache does not offer to store itself", async ({ page, host }) => {
  writeFileSync(join(host.folder, "sw.js"), readFileSync(join(host.folder, "sw.js"), "utf8").replace(/^.*\n/, "const SITE = null;\n"));
  const file = join(host.folder, "teachers/index.html");
  writeFileSync(file, readFileSync(file, "utf8").replace("<html ", '<html data-without="courses offline" '));
  await visit(page, `${host.address}teachers/`);
  await expect(page.getByRole("link", { name: "Download the file" })).toBeVisible();
  await expect(page.getByRole("button", { name: "Store in this browser" })).toBeHidden();
});

test("the check of the host notices edited pages, although the browser has a good copy", async ({ page, host, complaints }) => {
  complaints.allow(/404/);
  await visitTwice(page, host.address);
  const finding = page.getByRole("row", { name: "Pages arrive unchanged" }).getByRole("cell");
  await page.goto(`${host.address}host.html`);
  await expect(finding).toHaveText(["yes", "✓ nothing"]);

  const file = join(host.folder, "shell.html");
  writeFileSync(file, `${readFileSync(file, "utf8")}<!-- analytics -->`);
  await page.reload();
  await expect(finding).toHaveText([/^no/, /Web Analytics/]);
});

test("who comes back gets the parts that a first visit leaves out", async ({ page, host }) => {
  const html = await (await page.request.get(`${host.address}teachers/`)).text();
  const parts = html.match(/program-\w+\/\w+\.bin/g);
  const areKept = () =>
    page.evaluate(async (parts) => {
      const stores = await Promise.all((await caches.keys()).map((key) => caches.open(key)));
      const requests = (await Promise.all(stores.map((store) => store.keys()))).flat();
      return parts.every((part) => requests.some((request) => request.url.endsWith(part)));
    }, parts);
  await visit(page, host.address);
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
  expect(await areKept()).toBe(false);
  await visit(page, host.address);
  await expect.poll(areKept, { timeout: 20_000 }).toBe(true);
  await storedAll(page);
});

test("a new version is used whole, when the visitor asks for it, and the old one goes", async ({ page, host }) => {
  await visitTwice(page, host.address);
  const [first] = await stores(page);
  rebuild(host.folder, "glossary/index.html", marked("second"));
  expect(await update(page)).toBe("installed");

  await visit(page, `${host.address}glossary/`);
  expect(await build(page)).toBe(null);
  const note = page.getByRole("status").filter({ hasText: "A new version of Faultline is ready." });
  await expect(note).toBeVisible();
  expect(await stores(page)).toHaveLength(2);
  await useIt(page);
  expect(await build(page)).toBe("second");
  await expect(note).toHaveCount(0);
  await expect.poll(() => stores(page)).toHaveLength(1);
  expect(await stores(page)).not.toEqual([first]);

  await storedAll(page);
  await host.close();
  await visit(page, `${host.address}glossary/`);
  expect(await build(page)).toBe("second");
});

test("after one visit every page works offline", async ({ page, host, complaints }) => {
  complaints.allow(/ERR_CONNECTION_REFUSED/); // the worker looks for pages that were not visited
  complaints.allow(LATER);
  await visitTwice(page, host.address);
  await visit(page, `${host.address}glossary/`);
  await host.close();
  const text = (path) => page.evaluate((path) => fetch(path).then((answer) => answer.text()), host.address + path);
  expect(await text("glossary/")).toContain("Toleration");
  expect(await text("doubts/")).toContain('<div id="app"></div>');
  await visit(page, `${host.address}doubts/`);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Common myths");

  await test.step("after one visit every page works without a network, with its query", async () => {
    await visit(page, host.address + LAB);
    await expect(page.getByRole("heading", { level: 1 })).toContainText("Quorums");
    const lab = labPage(page, "quorum");
    await lab.challenges.selectPrediction(0);
    await expect(lab.challenges.choices.first()).toBeVisible();
    await lab.modes.open("Story");
    await lab.terms.inText().click();
    await expect(lab.terms.definition.getByRole("link")).toBeVisible();
    await expect(page.getByText("Fetching the questions")).toHaveCount(0);
    for (const path of ["", "topics/cap/", "cards/quorums/", "glossary/?term=mttr", "study/", "labs/availability/"]) {
      await visit(page, host.address + path);
      await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
      await expect(page.getByRole("alert")).toHaveCount(0);
    }
    for (const kind of ["availability", "ring", "clocks"]) {
      await visit(page, `${host.address}solve/${kind}/`);
      await expect(page.locator("#answer .answers")).toBeVisible();
    }
    const missing = await page.evaluate(
      async ([root, routes]) => {
        const answers = await Promise.all(routes.map((route) => fetch(root + route).then((answer) => answer.ok)));
        return routes.filter((_, i) => !answers[i]);
      },
      [host.address, ROUTES],
    );
    expect(missing).toEqual([]);
  });

  await test.step("without a network a path without its slash finds the page, and a wrong one the page for it", async () => {
    complaints.allow(/404/);
    await visit(page, `${host.address}labs/quorum?r=1`);
    expect(page.url()).toBe(`${host.address}labs/quorum/?r=1`);

    await visit(page, `${host.address}no/such/page`);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("There is no page at this address");
    await page.getByRole("link", { name: "Search", exact: true }).click();
    await expect(page).toHaveURL(`${host.address}search/`);
  });
});

test("what was put off is not offered again in the same tab", async ({ page, host }) => {
  await visitTwice(page, host.address);
  rebuild(host.folder, "glossary/index.html", marked("second"));
  expect(await update(page)).toBe("installed");
  await visit(page, host.address);
  const note = page.getByRole("status").filter({ hasText: "A new version" });
  await note.getByRole("button", { name: "Later" }).click();
  await expect(note).toHaveCount(0);
  const asked = page.waitForRequest(/offline-\w+\.js/);
  await visit(page, `${host.address}glossary/`);
  await asked;
  await page.evaluate(() => navigator.serviceWorker.getRegistration().then(() => {}));
  await expect(note).toHaveCount(0);
  expect(await build(page)).toBe(null);
});

test("another tab goes on with the build that it runs, and says that there is another", async ({ page, host }) => {
  await visitTwice(page, host.address);
  const asset = await page.locator("script[data-wasm]").getAttribute("src");
  const other = await page.context().newPage();
  await visit(other, `${host.address}glossary/`);
  // A build in which an asset of the first is missing, on a host that has it no more.
  rebuild(host.folder, "glossary/index.html", marked("second"));
  rebuild(host.folder, "topics/cap/index.html", marked("second"));
  expect(await update(page)).toBe("installed");
  await visit(other, `${host.address}glossary/`);
  await useIt(other);
  expect(await build(other)).toBe("second");

  await expect(page.getByText("Faultline was updated in another tab.")).toBeVisible();
  expect(await stores(page)).toHaveLength(2);
  expect(await page.evaluate((url) => fetch(url).then((answer) => answer.status), asset)).toBe(200);
  await other.close();
  await visit(page, `${host.address}topics/cap/`);
  expect(await build(page)).toBe("second");
  await expect.poll(() => stores(page)).toHaveLength(1);
});

test("a build that does not come whole is not used, and the next attempt may be", async ({ page, host, complaints }) => {
  complaints.allow(/is not what the list of the build says/);
  await visitTwice(page, host.address);
  rebuild(host.folder, "shell.html", marked("second"));
  const file = join(host.folder, "shell.html");
  const right = readFileSync(file, "utf8");
  writeFileSync(file, marked("wrong")(right));
  expect(await update(page)).toBe("redundant");
  await visit(page, `${host.address}glossary/`);
  expect(await build(page)).toBe(null);

  writeFileSync(file, right);
  expect(await update(page)).toBe("installed");
});

test("the service worker passes on what it does not cache, and the site can be installed", async ({ page, host, complaints }) => {
  complaints.allow(/ERR_FAILED|404|assets\/gone/);
  await visitTwice(page, host.address);
  host.seen.length = 0;
  await page.evaluate(async () => {
    await fetch("glossary/", { headers: { range: "bytes=0-9" } });
    await fetch("glossary/", { method: "POST" });
    await fetch("packages/none.zip");
    await fetch("glossary/?plain"); // is kept from now on
    await fetch("glossary/?again");
  });
  // The worker looks for its next version, and fetches what the first visit left out.
  const seen = host.seen.filter((line) => !/sw\.js|assets\//.test(line));
  expect(seen).toEqual(["GET glossary/", "POST glossary/", "GET packages/none.zip", "GET glossary/"]);

  await test.step("the site can be installed", async () => {
    const session = await page.context().newCDPSession(page);
    const { url, data, errors } = await session.send("Page.getAppManifest");
    expect(url).toBe(`${host.address}manifest.webmanifest`);
    expect(errors).toEqual([]);
    const { icons } = JSON.parse(data);
    for (const { src, sizes } of icons) {
      const size = await page.evaluate(async (src) => {
        const image = await createImageBitmap(await (await fetch(src)).blob());
        return `${image.width}x${image.height}`;
      }, host.address + src);
      expect(size).toBe(sizes);
    }
    expect(icons.some((icon) => icon.purpose === "maskable")).toBe(true);
    const { installabilityErrors } = await session.send("Page.getInstallabilityErrors");
    const ids = installabilityErrors.map((error) => error.errorId);
    expect(ids.filter((id) => id !== "in-incognito")).toEqual([]); // each test has a private window
  });

  await test.step("HTML is never answered for a script, even by a host that does so", async () => {
    for (const lies of [true, false]) {
      host.lies = lies;
      const outcome = await page.evaluate(async (url) => {
        const script = document.createElement("script");
        script.src = url;
        const end = new Promise((resolve) => {
          script.onload = () => resolve("loaded");
          script.onerror = () => resolve("failed");
        });
        document.head.append(script);
        return [await end, await fetch(url).then(() => "answered", () => "refused")];
      }, `${host.address}assets/gone-0123456789abcdef.js`);
      expect(outcome).toEqual(["failed", "refused"]);
    }
  });
});

test("a page in another's frame keeps nothing", async ({ page, host }) => {
  await visit(page, `${host.address}labs/quorum/?embed=1`);
  // boot.js requests this script after it has decided about the offline cache.
  await expect.poll(() => host.seen.some((line) => /translated-/.test(line))).toBe(true);
  await labPage(page, "quorum").waitUntilLoaded();
  expect(host.seen.filter((line) => /sw\.js|offline-/.test(line))).toEqual([]);
});

for (const [name, block] of [
  ["without workers", () => delete Navigator.prototype.serviceWorker],
  ["with workers blocked", () => {
    // The empty page that a tab begins with has none.
    const workers = globalThis.ServiceWorkerContainer?.prototype;
    if (workers) workers.register = () => Promise.reject(new Error("no"));
  }],
  [
    "in a sandbox",
    () =>
      Object.defineProperty(Navigator.prototype, "serviceWorker", {
        get() {
          throw new DOMException("The context is sandboxed.", "SecurityError");
        },
      }),
  ],
]) {
  test(`${name} the page works as before`, async ({ page }) => {
    await page.addInitScript(block);
    const asked = page.waitForResponse(/offline-\w+\.js/);
    await visit(page, "");
    await (await asked).finished();
    await expect(page.getByRole("heading", { level: 1 })).toBeVisible();
  });
}

test("a page that lacks a part which the host has replaced takes the new version by itself", async ({ page, host }) => {
  const worker = join(host.folder, "sw.js");
  const release = readFileSync(worker, "utf8");
  // The first copy comes from a build whose part of the Raft lab the host no longer has.
  const earlier = release.replace(/("[^"]+\/raft\.bin":")\w+/, "$10123456789abcdef").replace(/"version":"\w+"/, '"version":"earlier"');
  expect(earlier).not.toBe(release);
  writeFileSync(worker, earlier);
  await visitTwice(page, host.address);
  writeFileSync(worker, release);
  await visit(page, `${host.address}labs/raft/`);
  await takenOver(page, expect(page.getByRole("region", { name: "Story", exact: true })).toBeVisible({ timeout: 40_000 }));
  await expect(page.locator("[data-missing]")).toHaveCount(0);
});

test("a worker without a list takes its stores along and goes", async ({ page, host }) => {
  await visitTwice(page, host.address);
  const worker = join(host.folder, "sw.js");
  writeFileSync(worker, readFileSync(worker, "utf8").replace(/^.*\n/, "const SITE = null;\n"));
  await page.evaluate(async () => {
    const registration = await navigator.serviceWorker.ready;
    // A page that goes on asking for files meanwhile.
    const asking = setInterval(() => fetch("embed.js"), 70);
    setTimeout(() => clearInterval(asking), 3_000);
    await registration.update();
  });
  const isThere = () => page.evaluate(() => navigator.serviceWorker.getRegistration().then(Boolean));
  await takenOver(page, expect.poll(isThere, { timeout: 40_000 }).toBe(false));
  expect(await stores(page)).toEqual([]);
});
