// Downloads the app, shows how far the download is, and says plainly what is wrong if the app cannot start.
//
// The page is readable before, meanwhile and after: it was rendered at build time, and it is put back if the app fails
// half-way. The app tells that it has started by `data-app="ready"` on <html>; until then this script is in charge.

const SHOW_AFTER_MS = 300; // a quick download needs no progress bar
const STALL_MS = 20_000; // nothing at all arrived for so long
const START_MS = 15_000; // downloaded and compiled, but not started after so long

const root = document.documentElement;
const app = document.getElementById("app");
const boot = document.getElementById("boot");
const bar = boot.querySelector("progress");
const site = root.dataset.root; // before the app makes it absolute
const prerendered = app.cloneNode(true);
const earlyFolds = foldsByName(app);
const { js, wasm, wasmBytes } = document.querySelector("script[data-wasm]").dataset;

/** A failure whose message is the end of the sentence "The interactive parts could not start: …". */
class Trouble extends Error {}

/** The same, of a program that may yet start and therefore keeps its hands on the page. */
class Delay extends Trouble {}

/** A failure that reloading cannot cure. */
class Unsupported extends Trouble {}

/** Checks for features that arrived in Safari 16.4, Firefox 121 and Chrome 111, in this order. */
function isSupportedBrowser() {
  return (
    typeof DecompressionStream === "function" &&
    CSS.supports("selector(:has(a))") &&
    CSS.supports("color", "color-mix(in srgb, red, blue)")
  );
}

let over = false;
const show = setTimeout(() => (boot.hidden = false), SHOW_AFTER_MS);

function finish() {
  over = true;
  clearTimeout(show);
  boot.hidden = true;
  if (root.dataset.fonts) loadDeferredFonts();
}

/** Switches to all fonts at once, because each switch lays out the whole page again. */
async function loadDeferredFonts() {
  await Promise.allSettled([...document.fonts].filter((font) => font.style === "normal").map((font) => font.load()));
  delete root.dataset.fonts;
}

function fail(error) {
  if (over) return;
  finish();
  if (!(error instanceof Delay)) {
    root.dataset.app = "failed";
    app.replaceWith(prerendered);
    reopenFolds(prerendered);
    if (document.getElementById("panic")) return; // the program could still say itself what happened
  }
  const why = error instanceof Trouble ? error.message : String(error);
  const reload = document.createElement("button");
  reload.type = "button";
  reload.textContent = "Reload";
  reload.addEventListener("click", () => location.reload());
  boot.replaceChildren(`The interactive parts could not start: ${why}. `);
  if (!(error instanceof Unsupported)) {
    boot.append(prerendered.firstChild ? "The text of this page is complete; reload to try again. " : "", reload);
  }
  boot.hidden = false;
  if (app.querySelector("button[aria-busy]")) scrollTo(0, 0); // the reader is waiting for a press to work
}

/** Shows why something that the reader asked for has failed. The notice is above the page, so this scrolls to it. */
function report(text) {
  boot.textContent = text;
  boot.hidden = false;
  scrollTo(0, 0);
}

/** Maps a name to each fold of a page: its summary, and how many folds before it have that summary too. */
function foldsByName(page) {
  const folds = new Map();
  for (const fold of page.querySelectorAll("details")) {
    const summary = fold.querySelector("summary")?.textContent;
    let nth = 0;
    while (folds.has(`${nth} ${summary}`)) nth += 1;
    folds.set(`${nth} ${summary}`, fold);
  }
  return folds;
}

/** Opens the folds that the reader or the browser (for a text fragment or a search) opened in the prerendered page. */
function reopenFolds(page) {
  for (const [name, fold] of foldsByName(page)) {
    if (earlyFolds.get(name)?.open) fold.open = true;
  }
  earlyFolds.clear();
}

/** Rejects unless `touch()` is called at least every `ms`. */
function watchdog(ms, trouble) {
  let timer;
  let touch;
  const bark = new Promise((_, reject) => {
    touch = () => {
      clearTimeout(timer);
      timer = setTimeout(() => reject(trouble), ms);
    };
  });
  touch();
  return { bark, touch, stop: () => clearTimeout(timer) };
}

function fileName(url) {
  return new URL(url, document.baseURI).pathname.split("/").pop();
}

async function download(url, touch) {
  let response;
  try {
    response = await fetch(url);
  } catch {
    throw new Trouble(`${fileName(url)} could not be downloaded; is the network there?`);
  }
  if (!response.ok) throw new Trouble(`the server answered ${response.status} for ${fileName(url)}`);
  let seen = 0;
  const count = new TransformStream({
    transform(chunk, out) {
      touch();
      seen += chunk.byteLength;
      bar.value = Math.min(100, (100 * seen) / Number(wasmBytes));
      out.enqueue(chunk);
    },
  });
  return new Response(response.body.pipeThrough(count));
}

async function compile([glue, response]) {
  let bytes;
  try {
    // Only a split release packs its modules.
    bytes = await (glue.unpack?.(response) ?? response.arrayBuffer());
  } catch {
    throw new Trouble(`${fileName(wasm)} arrived incomplete or damaged`);
  }
  try {
    return [glue, await WebAssembly.compile(bytes)];
  } catch (error) {
    if (/Content Security Policy|blocked by CSP/.test(error.message)) {
      const needed = "needs 'wasm-unsafe-eval' in its script-src";
      throw new Trouble(`the policy of this host forbids WebAssembly: its Content-Security-Policy ${needed}`);
    }
    throw new Trouble(`this browser could not compile the program (${error.message})`);
  }
}

async function loadGlue() {
  try {
    // The site in one file has it at hand.
    return await (globalThis.loadGlue?.() ?? import(new URL(js, document.baseURI).href));
  } catch (error) {
    throw new Trouble(`${fileName(js)} could not be loaded (${error.message})`);
  }
}

function ready() {
  return new Promise((resolve) => {
    const look = () => root.dataset.app === "ready" && resolve();
    new MutationObserver(look).observe(root, { attributes: true, attributeFilter: ["data-app"] });
    look();
  });
}

async function start() {
  if (!isSupportedBrowser()) {
    throw new Unsupported("this browser is too old. Use Safari or iOS 16.4, Firefox 121 or Chrome 111, or a later version");
  }
  if (typeof WebAssembly !== "object") {
    throw new Trouble("this browser has no WebAssembly, or it is switched off");
  }
  const stalled = watchdog(STALL_MS, new Trouble(`nothing arrived for ${STALL_MS / 1000} seconds`));
  const loaded = Promise.all([loadGlue(), download(wasm, stalled.touch)]).then(compile);
  const [glue, module] = await Promise.race([loaded, stalled.bark]);
  stalled.stop();

  const slow = watchdog(START_MS, new Delay(`the program did not start within ${START_MS / 1000} seconds`));
  const started = ready();
  try {
    await glue.default({ module_or_path: module });
  } catch (error) {
    throw new Trouble(`the program stopped while it started (${error.message})`);
  }
  await Promise.race([started, slow.bark]);
  slow.stop();
}

/** A button of the prerendered page acknowledges a press at once, and the app's own button gets the press later. */
function keepEarlyPress() {
  const nameOf = (button) => button.getAttribute("aria-label") ?? button.textContent;
  let pressed;
  const remember = ({ target }) => {
    const button = target.closest("button");
    if (over || !button || button.closest(".take")) return;
    pressed?.removeAttribute("aria-busy");
    pressed = button;
    button.setAttribute("aria-busy", "true");
    boot.hidden = false;
  };
  app.addEventListener("click", remember);
  ready().then(() => {
    app.removeEventListener("click", remember);
    if (!pressed) return;
    const button = [...app.querySelectorAll("button")].find((own) => own.offsetParent && nameOf(own) === nameOf(pressed));
    button?.focus();
    button?.click();
  });
}

/** Asks once more for a style sheet that did not arrive, because a lab's picture is unreadable without its own. */
function retryStyleSheets() {
  const hasRules = ({ sheet }) => {
    try {
      return sheet.cssRules.length > 0;
    } catch {
      return false;
    }
  };
  const untried = 'link[rel=stylesheet][href*="/looks-"]:not([data-retried])';
  const retry = (link) => {
    link.dataset.retried = "";
    link.after(link.cloneNode());
  };
  for (const link of document.querySelectorAll(untried)) {
    // The rules of a sheet from another origin cannot be read.
    if (link.href.startsWith(`${self.origin}/`) && !hasRules(link)) retry(link);
  }
  // Those that the app adds later.
  document.addEventListener("error", ({ target }) => target.matches?.(untried) && retry(target), true);
}

/** Has the site kept for times without a network; not in other people's pages. */
function keepSite() {
  if (/^http/.test(location.protocol) && !/[?&]embed=1/.test(location.search)) {
    import("./offline.js").then((offline) => offline.keepSite(site)).catch(() => {});
  }
}

/** What some visitors want to take along, by the name of the button: fetched when it is pressed. */
const takers = {
  print: () => import("./print.js"),
  offline: () => import("./offline.js"),
};

addEventListener("click", async ({ target }) => {
  const button = target.closest?.(".take button");
  try {
    await (await takers[button?.name]?.())?.default(button);
  } catch (error) {
    report(`That did not work: ${error.message}`);
  }
});

/** What the program could not do, where no part of the page is there to say so. */
document.addEventListener("faultline-trouble", ({ detail: { text } }) => report(text));

/** The sheets of a workbook, for the program: what reads them is fetched with the first. */
document.addEventListener("faultline-workbook", ({ detail: { file, resolve, reject } }) => {
  const read = async (script) => script.default(new Uint8Array(await file.arrayBuffer()));
  // Only a script that did not arrive rejects. A file that is no workbook gives no text.
  import("./workbook.js").then((script) => read(script).then(resolve, () => resolve()), reject);
});

const NO_SCRIPT = "a script did not arrive. Check your connection, and reload the page";

/** What the program asks of a script, which is fetched with the first request. */
const services = {
  "faultline-picture": () => import("./picture.js"),
  "faultline-package": () => import("./package.js").catch(() => Promise.reject(new Error(NO_SCRIPT))),
};

for (const [name, load] of Object.entries(services)) {
  document.addEventListener(name, ({ detail: { request, onProgress, resolve, reject } }) => {
    load().then((script) => script.default(JSON.parse(request), onProgress)).then(resolve, reject);
  });
}

/** The code editor of the protocol editor, whose URL the program knows. */
document.addEventListener("faultline-editor", ({ detail: { url, onError } }) => {
  (globalThis.loadEditor?.() ?? import(url)).catch(onError);
});

// A panic in a later turn of the event loop does not reject `start`, but shows up here.
function onError(event) {
  const error = event.error ?? event.reason;
  if (globalThis.WebAssembly && error instanceof WebAssembly.RuntimeError) {
    fail(new Trouble(`the program stopped while it started (${error.message})`));
  }
}

addEventListener("error", onError);
addEventListener("unhandledrejection", onError);
retryStyleSheets();
ready().then(() => reopenFolds(app)); // before the early press, whose button may be in a fold
keepEarlyPress();
ready().then(finish);
ready().then(keepSite);
ready()
  .then(() => import("./announcer.js"))
  .then(({ startAnnouncing }) => startAnnouncing())
  .catch(() => {}); // everything that it says is on the page too
ready()
  .then(() => import("./translated.js"))
  .then(({ watchTranslator }) => watchTranslator())
  .catch(() => {}); // the page works without a translator
if (!CSS.supports("field-sizing", "content")) {
  ready()
    .then(() => import("./field-sizing.js"))
    .then(({ watchFields }) => watchFields())
    .catch(() => {}); // the fields then scroll
}
start()
  .catch(fail)
  .finally(() => {
    removeEventListener("error", onError);
    removeEventListener("unhandledrejection", onError);
  });
