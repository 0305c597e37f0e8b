// A page of Faultline in another site's page: loaded by theme.js where the query has `embed=1`, and nowhere else.
//
// It dresses the page for the frame (hides, a link to the whole page), announces the height, and speaks
// with the host. EMBEDDING.md describes the parameters and the messages; src/embed.rs is the program's side. Only
// messages of the host are heard, and only those of a known shape; what they and the address say reaches the page as
// text or as one of a few known names.
"use strict";
{
  /** The version of the messages. */
  const VERSION = 1;
  /** What a host asks of a frame; the rest of a query is the page's own. As in src/embed.rs. */
  const OURS = ["embed", "theme", "lang", "lock", "hide", "motion", "goal", "preset", "store", "course", "fit"];
  /** The parameters that are one of a few words. */
  const WORDS = {
    theme: ["auto", "light", "dark", "projector"],
    lang: ["en"],
    motion: ["on", "off"],
    store: ["0", "1"],
  };
  /** The parts that pages of every kind have; a lab's own are fetched with its texts. */
  const PARTS = {
    title: ".lab-head, h1",
    open: ".embed-foot",
    moves: ".session-moves",
    list: ".all-cards",
    panels: ".drawer, .drawer-names, .take",
  };
  /** What `hide=beside` hides. The challenges are beside the picture too, but have names of their own. */
  const SIDEBAR = ".guide-host, .player-steps, .more-controls, .lab-board, .lab-result, .controls > :not(.goal-host), .modes > :not(:last-child)";
  /** The parts of a lab that are in none of its tabs. */
  const OUTSIDE_TABS = ["beside", "timeline", "predictions", "challenges", "take", "act", "deeds-of-lab"];
  /** Those of a challenge to write a program. */
  const PARTS_OF_TASK = { hint: ".hint-of-task", solution: ".solution" };
  /** The longest query that is taken from a host, as in src/link.rs. */
  const QUERY_MAX = 16_384;
  const LOOK_MS = 50; // the program draws in bursts
  /** Work that takes longer shows its progress (src/work.rs): what was set before is done by then, or is seen. */
  const WORK_MS = 250;
  const RESULT_MS = 60_000;
  /** The heights of the sheets, in pixels. On a phone, most drawings are upright, but those of the core labs are low. */
  const SHEET = { lab: 600, wideLab: 650, narrowCore: 620, narrowLab: 720, card: 540 };
  /** The keys that change a slide, with the matching method of reveal.js. */
  const PAGING = { PageDown: "next", PageUp: "prev", ArrowRight: "right", ArrowLeft: "left" };
  /** What WordPress has hung on the address of a page that it embeds, and wants to hear with each message. */
  const SECRET = /^#\?secret=(\w+)$/.exec(location.hash)?.[1];

  const here = document.currentScript.src;
  const root = document.documentElement;
  const asked = new URLSearchParams(location.search);
  const host = parent === window ? null : parent;
  const words = new URL(root.dataset.words, document.baseURI);
  const lab = /(?:^|\/)labs\/([a-z_]+)\/(?:index\.html)?$/.exec(location.pathname)?.[1];
  const isTask = /(?:^|\/)write\/(?:index\.html)?$/.test(location.pathname);
  const isCards = /(?:^|\/)cards\/(?:[a-z-]+\/)?(?:index\.html)?$/.test(location.pathname);
  const inCourse = asked.get("course") === "1";
  /** The height in pixels into which a lab or card has to fit; 0 for its usual height. */
  const fit = (lab || isCards) && /^\d{3,4}$/.test(asked.get("fit")) ? Number(asked.get("fit")) : 0;
  const notes = [];

  /** The page's own query as it stands now. */
  let query = ownQuery(location.search);
  /** Whether another page is on its way, which will have the result. */
  let isLeaving = false;
  /** The keys that are locked. */
  let locked = [];

  // ---- The host ----

  function tell(type, values) {
    host?.postMessage({ ...values, faultline: VERSION, type }, "*");
  }

  function tellWordPress(message, value) {
    if (SECRET) host?.postMessage({ message, value, secret: SECRET }, "*");
  }

  addEventListener("message", ({ source, data }) => {
    if (!host || source !== host || typeof data !== "object" || data === null) return;
    if (!Object.hasOwn(data, "faultline") || !Object.hasOwn(data, "type")) return;
    if (data.faultline !== VERSION) {
      tell("error", { message: `this page speaks version ${VERSION} of the messages` });
    } else if (data.type === "set" && typeof data.query === "string" && data.query.length <= QUERY_MAX) {
      set(ownQuery(data.query));
    } else if (data.type === "ask" && data.what === "result" && !isLeaving) {
      raiseFlag("restWanted");
      settled().then(tellResult, (error) => tell("error", { message: error.message }));
    }
  });

  // The element waits for this: a host may answer with a page that is none of ours.
  tell("begin");

  // The program tells something: `detail` is its own object with a type.
  document.addEventListener("faultline", ({ detail }) => tell(detail.type, detail));

  // Keys go to the frame once it has been clicked, so those that the page has no use for are passed on.
  addEventListener("keydown", (event) => {
    const { key, target } = event;
    const isModified = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    if (!host || !Object.hasOwn(PAGING, key) || isModified || event.defaultPrevented) return;
    if ("presented" in root.dataset || target.closest?.(".drawer, [role=tabpanel]:focus, textarea, [contenteditable]")) return;
    // On a slide, a remote's Page Down is meant for the slide, even if a slider has the focus.
    if (target.closest?.("input, select") && !(fit && key.startsWith("Page"))) return;
    tell("key", { key });
    if (!fit) return;
    event.preventDefault();
    host.postMessage(JSON.stringify({ method: PAGING[key], args: [] }), "*");
    // This slide is about to be hidden, and a hidden frame would swallow the next key.
    host.focus();
  });

  // The program's clock waits while nobody can see it.
  new IntersectionObserver((seen) => root.toggleAttribute("data-offscreen", !seen.at(-1).isIntersecting)).observe(root);

  /** Asks something of the program, now or when it starts. As in crates/platform/src/script_flags.rs. */
  function raiseFlag(name) {
    root.dataset[name] = "";
    document.dispatchEvent(new Event("faultline-flags"));
  }

  // A lab fetches more than its first screen only for a reader who turns to it.
  const untouched = new AbortController();
  for (const type of ["pointermove", "pointerdown", "focusin", "keydown", "click"]) {
    addEventListener(type, wantRest, { capture: true, signal: untouched.signal });
  }

  /** @param {Event} event */
  function wantRest(event) {
    // A frame that loads or scrolls under a resting pointer may get a move of no distance.
    const isMove = event instanceof PointerEvent && event.type === "pointermove";
    if (isMove && !event.movementX && !event.movementY) return;

    untouched.abort();
    raiseFlag("restWanted");
  }

  // ---- The address ----

  function ownQuery(search) {
    const pairs = search.replace(/^\?/, "").split("&");
    return pairs.filter((pair) => pair && !OURS.includes(pair.split("=")[0])).join("&");
  }

  /** The address of a state of the page, in the frame. */
  function addressOf(own) {
    const kept = location.search.replace(/^\?/, "").split("&").filter((pair) => OURS.includes(pair.split("=")[0]));
    const url = new URL(location.href);
    url.search = [own, ...kept].filter(Boolean).join("&");
    return url;
  }

  function leave(url) {
    isLeaving = true;
    location.replace(url);
  }

  /** Opens a state. What is locked keeps what its link says, so another value of that is another link. */
  function set(own) {
    if (own === query) return;
    const [now, next] = [query, own].map((text) => new URLSearchParams(text));
    const url = addressOf(own);
    if (locked.some((key) => now.get(key) !== next.get(key))) return leave(url);
    try {
      replaceState(history.state, "", url);
    } catch {
      return leave(url); // a frame without an origin may not write its address
    }
    query = ownQuery(location.search); // as the address writes it
    dispatchEvent(new PopStateEvent("popstate", { state: history.state }));
    showAddress();
  }

  const replaceState = history.replaceState.bind(history);
  history.replaceState = (state, title, address) => {
    try {
      replaceState(state, title, address);
    } finally {
      if (address !== undefined && address !== null) noticed(new URL(address, location.href));
    }
  };
  // A frame adds nothing to the history of the page around it.
  history.pushState = history.replaceState;
  addEventListener("popstate", () => noticed(location));

  function noticed({ search }) {
    const own = ownQuery(search);
    if (own === query) return;
    query = own;
    showAddress();
    tell("change", { query });
  }

  /** The page by itself, at the present state. */
  function wholePage() {
    const url = new URL(location.href);
    url.search = query;
    if (!/^#(story|deck)=/.test(url.hash)) url.hash = "";
    return url.href;
  }

  function showAddress() {
    for (const link of document.querySelectorAll("a[data-whole]")) link.href = wholePage();
  }

  // What leads to another page opens beside the host's: a frame stays what its author chose. A course goes on itself.
  addEventListener(
    "click",
    (event) => {
      if (inCourse) return;
      const link = event.target instanceof Element ? event.target.closest("a[href]") : null;
      if (asked.has("course")) return; // a course leads from page to page itself
      if (!link || (link.origin === location.origin && link.pathname === location.pathname && !link.dataset.whole)) {
        return;
      }
      event.stopImmediatePropagation();
      if (self.origin === "null") return openFromSandbox(event, link);
      link.target = "_blank";
      link.rel = "noopener";
    },
    true,
  );

  /**
   * A sandbox may forbid new windows, and only an attempt shows whether it does. WordPress forbids them, and opens links
   * to the same site itself if it is asked. Any other link then opens in the frame.
   */
  function openFromSandbox(event, link) {
    event.preventDefault();
    const opened = open(link.href, "_blank");
    if (opened) opened.opener = null;
    else if (SECRET && link.host === location.host) tellWordPress("link", link.href);
    else location.href = link.href;
  }

  // ---- The look ----

  function element(tag, className, ...content) {
    const made = document.createElement(tag);
    made.className = className;
    made.append(...content);
    return made;
  }

  function note(key, message) {
    notes.push([key, message]);
  }

  function shortened(text) {
    const letters = [...text];
    return letters.length > 60 ? `${letters.slice(0, 60).join("")}…` : text;
  }

  function names(key) {
    return (asked.get(key) ?? "").split(",").filter(Boolean);
  }

  /** Notes the names that are none of `known`; returns the others. */
  function knownNames(key, known) {
    const given = [...new Set(names(key))];
    const strange = given.filter((name) => !known.includes(name));
    if (strange.length) note(key, noSuch(strange, known));
    return given.filter((name) => known.includes(name));
  }

  function noSuch(strange, known) {
    const said = strange.slice(0, 5).map((name) => `“${shortened(name)}”`).join(", ");
    return `there is no ${said} here; there is ${known.join(", ") || "nothing of that kind"}`;
  }

  /** The keys and parts of this page's lab: lines of kind, name, label. */
  async function knobs() {
    const lines = await wordsOf(`lab-${lab}.txt`);
    const of = (kind) => lines.filter((line) => line[0] === kind).map(([, name, label]) => [name, label]);
    return { keys: new Map(of("key")), parts: new Map(of("part").map(([name]) => [name, `.${name}`])) };
  }

  /** The lab's presets, as name and label. */
  async function listed(kind) {
    const lines = lab ? await wordsOf(`lab-${lab}.txt`) : [];
    return lines.filter((line) => line[0] === kind).map((line) => line.slice(1));
  }

  async function wordsOf(file) {
    const answer = await fetch(new URL(file, words));
    if (!answer.ok) throw new Error(`${file}: status ${answer.status}`);
    return (await answer.text()).split("\n").map((line) => line.split("\t"));
  }

  /** Hides what matches, for as long as the page is open. The names are ours. */
  function hide(selectors) {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(selectors.map((selector) => `${selector} { display: none !important; }`).join("\n"));
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  }

  async function dress() {
    for (const [key, known] of Object.entries(WORDS)) {
      const word = asked.get(key);
      if (word !== null && !known.includes(word)) {
        note(key, `expected ${known.join(", ")}, not “${shortened(word)}”; used ${known[0]} instead`);
      }
    }
    for (const key of OURS) if (asked.getAll(key).length > 1) note(key, "it appears twice; the first value is used");
    if (asked.has("fit") && !fit) note("fit", "expected the height of a lab’s or card’s frame in pixels, such as 600; ignored");
    if (asked.get("motion") === "off") root.dataset.still = "";
    if (!lab && asked.has("card") && !asked.has("cards")) root.dataset.single = "";
    if (asked.get("store") !== "1") root.dataset.unkept = "";
    const { keys, parts } = lab ? await knobs() : { keys: new Map(), parts: new Map() };
    const all = new Map([...Object.entries(PARTS), ...Object.entries(isTask ? PARTS_OF_TASK : {}), ...parts]);
    locked = knownNames("lock", [...keys.keys()]);
    if (all.has("beside")) all.set("beside", SIDEBAR);
    // The list and the predictions have this class too, and the app takes the goals off the list.
    if (all.has("challenges")) all.set("challenges", ".challenges.goal");
    const hiddenNames = knownNames("hide", [...all.keys()]);
    // Only a tab's sections show whether anything of it is left.
    if (hiddenNames.some((name) => parts.has(name) && !OUTSIDE_TABS.includes(name))) raiseFlag("allTabs");
    const hidden = hiddenNames.map((name) => all.get(name));
    if (hidden.includes(PARTS.open)) root.dataset.noLink = "";
    if (hidden.includes(PARTS.panels)) root.dataset.noTabs = "";
    if (hidden.includes(SIDEBAR)) root.dataset.noSidebar = "";
    if (hidden.includes(".act")) hidden.push(".menu", ".deeds-of-lab");
    hide(hidden);
    hiddenParts = hidden.join();
    if (asked.has("goal") && !lab) note("goal", "only labs have goals");
  }

  /** The selectors of what the host has hidden. */
  let hiddenParts = "";

  /** A name below a lab's picture goes if all that stands behind it is hidden. */
  function hideEmptyDrawers() {
    if (!hiddenParts) return;
    for (const button of document.querySelectorAll("[data-drawer]")) {
      const parts = [...document.querySelectorAll(`#${button.dataset.drawer} .panel`)];
      const hasControls = button.dataset.drawer === "tab-settings" && document.querySelector(".more-controls .control");
      if (parts.length) button.hidden = !hasControls && parts.every((part) => part.matches(hiddenParts));
    }
  }

  // ---- A preset ----

  /** The program opens the one that is asked for; here is what else there is to do. */
  async function choosePreset() {
    const id = asked.get("preset");
    if (id === null) return;
    const presets = (await listed("preset")).map(([name]) => name);
    if (presets.includes(id)) root.dataset.preset = "";
    else note("preset", `there is no “${shortened(id)}” here; there is ${presets.join(", ") || "none"}`);
  }

  // ---- What came of a run ----

  function button(name) {
    return document.querySelector(`.take button[name=${name}]`);
  }

  function taken(name) {
    let text = "";
    const take = (event) => (text = event.detail.text);
    document.addEventListener("faultline-taken", take);
    button(name).click();
    document.removeEventListener("faultline-taken", take);
    return text;
  }

  /** Waits until a run is there and nothing is being worked out. */
  function settled() {
    const isReady = () => root.dataset.app === "ready" && button("report");
    const isSettled = () => isReady() && !document.querySelector("main progress");
    return new Promise((resolve, reject) => {
      const observer = new MutationObserver(look);
      const giveUp = setTimeout(() => end(reject), RESULT_MS, new Error("there is no result on this page"));
      function end(how) {
        observer.disconnect();
        clearTimeout(giveUp);
        how(new Error("there is no result on this page"));
      }
      function look() {
        if (isSettled()) setTimeout(() => isSettled() && end(resolve), WORK_MS);
      }
      observer.observe(root, { subtree: true, childList: true, attributes: true });
      look();
    });
  }

  function tellResult() {
    const { searchParams, search } = new URL(taken("link"));
    const own = ownQuery(search).split("&").filter((pair) => !pair.startsWith("trace=")).join("&");
    tell("result", { query: own, fingerprint: searchParams.get("trace"), report: taken("report") });
  }

  // ---- The page's life ----

  let lastHeight;

  /** Returns the height of the goal and the warnings above the sheet. */
  function noticesHeight() {
    const sheet = document.querySelector(".bench, .page.card-set");
    return Math.round(Math.max(0, (sheet?.getBoundingClientRect().top ?? 0) + scrollY));
  }

  /** Returns the height of a lab's or card's sheet with the notices above it, or 0 if the page is no sheet. */
  function sheetHeight() {
    const isNarrow = matchMedia("(max-width: 34.99rem)").matches;
    const narrow = document.querySelector(".lab > .core") ? SHEET.narrowCore : SHEET.narrowLab;
    const labHeight = isNarrow ? narrow : matchMedia("(max-width: 62.5rem)").matches ? SHEET.lab : SHEET.wideLab;
    const sheet = lab ? labHeight : isCards && !isNarrow ? SHEET.card : 0;
    const scale = parseFloat(getComputedStyle(root).fontSize) / 16;
    return sheet && Math.ceil(sheet * scale) + noticesHeight();
  }

  function announceHeight() {
    root.style.setProperty("--notices", `${noticesHeight()}px`);
    root.style.setProperty("--above", `${document.querySelector(".embed-head").offsetHeight}px`);
    const height = fit || sheetHeight() || Math.ceil(document.body.getBoundingClientRect().height);
    if (height === lastHeight) return;
    lastHeight = height;
    tell("height", { height });
    host?.postMessage({ subject: "lti.frameResize", height }, "*");
    tellWordPress("height", height);
  }

  let state;

  /** Tells once that the page is ready, and whenever it ends. */
  function tellState() {
    const panic = document.getElementById("panic");
    const next = panic ? "panic" : root.dataset.app;
    if (!next || next === state) return;
    state = next;
    const title = document.title.replace(/ · Faultline$/, "");
    if (next === "panic") tell("error", { message: panic.querySelector("pre").textContent });
    else if (next === "failed") tell("error", { message: document.getElementById("boot").textContent });
    else if ("notFound" in root.dataset) tell("error", { message: `there is no page at ${location.pathname}` });
    else tell("ready", { page: pagePath(), title, version: VERSION });
  }

  function pagePath() {
    const base = new URL(root.dataset.root, document.baseURI).pathname;
    return location.pathname.startsWith(base) ? location.pathname.slice(base.length) : location.pathname;
  }

  function addNote(key, message) {
    const list = document.querySelector(".embed-notes ul");
    if ([...list.children].some((item) => item.textContent.startsWith(`${key}: `))) return;
    list.append(element("li", "", element("code", "", key), `: ${message}`));
    show(list.closest(".embed-notes"));
  }

  /** Shows one of the parts above the page. */
  function show(part) {
    part.hidden = false;
    part.parentElement.hidden = false;
  }

  /** Where modules are not allowed to load, boot.js cannot say so itself. */
  function cannotStart() {
    const boot = document.getElementById("boot");
    const why =
      self.origin === "null"
        ? "it is shown in a sandbox without an origin, and the host that serves Faultline does not allow that"
        : "its program could not be loaded";
    boot.replaceChildren(`The interactive part cannot start here: ${why}. `, wholeLink("Open the page by itself"));
    boot.hidden = false;
    root.dataset.app = "failed";
  }

  function wholeLink(text) {
    const link = element("a", "", text);
    link.dataset.whole = "1";
    link.href = wholePage();
    return link;
  }

  function frame() {
    const notice = element("div", "notice", element("strong", "", "Not everything in this link could be used"));
    notice.dataset.announce = "";
    notice.append(element("div", "", element("ul", "")));
    const head = element("aside", "embed-head", element("div", "embed-notes", notice));
    head.setAttribute("aria-label", "About this frame");
    for (const part of [head, ...head.children]) part.hidden = true;
    document.body.prepend(head);
    if (!lab) document.body.append(element("footer", "embed-foot", wholeLink("Open in Faultline")));
  }

  /** One card is no “Card 3 of 45”. Its place is hidden from the eye by the style sheet. */
  function nameCard() {
    if ("single" in root.dataset) document.querySelector("article.card")?.setAttribute("aria-label", "Card");
  }

  function look() {
    nameCard();
    hideEmptyDrawers();
    announceHeight();
    tellState();
  }

  function watch() {
    let timer;
    const later = () => {
      timer ??= setTimeout(() => {
        timer = undefined;
        look();
      }, LOOK_MS);
    };
    new MutationObserver(later).observe(root, {
      subtree: true,
      childList: true,
      characterData: true,
      attributeFilter: ["class", "data-app"],
    });
    new ResizeObserver(announceHeight).observe(document.body);
    look();
  }

  async function start() {
    import(document.querySelector("script[data-wasm]").src).catch(cannotStart);
    frame();
    const missing = (error) => note("embed", `a part of the page is missing (${error.message})`);
    await Promise.all([dress().catch(missing), choosePreset().catch(missing)]);
    for (const [key, message] of notes) addNote(key, message);
    watch();
  }

  if (fit) root.dataset.fit = "";
  if (inCourse) root.dataset.course = "";
  if (lab || isCards) root.dataset.framed = lab ? "lab" : "cards";
  const style = document.createElement("link");
  style.rel = "stylesheet";
  style.href = new URL("./css/embed.css", here);
  document.head.append(style);
  if (document.readyState === "loading") addEventListener("DOMContentLoaded", start);
  else start();
}
