// What saved pictures and the printed sheet share.

/** An element with attributes and what is in it; texts become text nodes. */
export function element(name, attributes, content = []) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) made.setAttribute(key, value);
  made.append(...content);
  return made;
}

/** The page's name, and the question beside it. */
export function pageHeading() {
  const question = document.querySelector("main :is(.lab-head > p, .lead)");
  return [document.querySelector("h1")?.textContent || document.title, question?.textContent ?? ""];
}

/** The text behind one of the page's hidden buttons: `link` or `report`. */
export function taken(name) {
  let text = "";
  const take = (event) => (text = event.detail.text);
  document.addEventListener("faultline-taken", take);
  document.querySelector(`.take button[name=${name}]`).click();
  document.removeEventListener("faultline-taken", take);
  return text;
}

/** How often a script looks whether the tabs that it has asked for are there. */
const TABS_POLL_MS = 20;

/**
 * Asks a page's lab to render its closed tabs too, or to stop that. As in crates/platform/src/script_flags.rs.
 * @param {Document} page
 * @param {boolean} areWanted
 */
export function wantAllTabs(page, areWanted) {
  page.documentElement?.toggleAttribute("data-all-tabs", areWanted);
  page.dispatchEvent(new Event("faultline-flags"));
}

/**
 * Returns what `read` gives while the lab's closed tabs are rendered too.
 * @template T
 * @param {() => T} read
 * @returns {Promise<T>}
 */
export async function withAllTabs(read) {
  const wereWanted = document.documentElement.hasAttribute("data-all-tabs");
  wantAllTabs(document, true);
  try {
    while (document.querySelector(".drawers:not([data-complete])")) {
      await new Promise((resolve) => setTimeout(resolve, TABS_POLL_MS));
    }
    return read();
  } finally {
    wantAllTabs(document, wereWanted);
  }
}

/** What a lab's link says of itself: the lab, the version of the model, the fingerprint of the run. */
export function source(link) {
  // Where the site is one file, pages stand behind the number sign.
  const { pathname, searchParams } = new URL(link.replace("#", ""), location.href);
  const [, version, fingerprint] = /^(\d+)\.([0-9a-z]+)$/.exec(searchParams.get("trace") ?? "") ?? [];
  return { lab: pathname.split("/").filter(Boolean).at(-1) ?? "", version, fingerprint };
}

/** The same as a line below a picture. */
export function made(link) {
  const { version, fingerprint } = source(link);
  if (!fingerprint) return "Faultline";
  return `Faultline, version ${version} of the model, fingerprint of the run ${fingerprint}`;
}

/** Waits until the style sheet of the printed sheet is there. */
export function styled() {
  const inFile = document.querySelector('style[data-file^="assets/sheet-"]'); // the site is one file
  if (inFile) {
    inFile.media = "all";
    return Promise.resolve();
  }
  const href = new URL("./css/sheet.css", import.meta.url).href;
  if ([...document.styleSheets].some((sheet) => sheet.href === href)) return Promise.resolve();
  const link = element("link", { rel: "stylesheet", href });
  return new Promise((resolve, reject) => {
    link.addEventListener("load", resolve);
    link.addEventListener("error", () => {
      link.remove();
      reject(new Error("its style sheet could not be downloaded; is the network there?"));
    });
    document.head.append(link);
  });
}
