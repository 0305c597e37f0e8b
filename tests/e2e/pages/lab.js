// Page object for everything that labs share. Tests reach the lab page through it, so a redesign changes this file.
// Elements are selected by role and name; a class is used only where the page offers neither.
import { expect, open, parameter, ROUTES } from "../support/faultline.js";

/** The ids of all labs in the built site. */
export const LAB_IDS = ROUTES.filter((route) => /^labs\/./.test(route)).map((route) => route.split("/")[1]);

/** Returns the path of a lab. `query` is written unescaped, as in the content files: `r=1&do=0 write c0 x=1`. */
export function labPath(id, query = "") {
  const pairs = query.split("&").map((pair) => pair.split(/=(.*)/s, 2));
  return query ? `labs/${id}/?${new URLSearchParams(pairs)}` : `labs/${id}/`;
}

/** Loads a lab and returns its page object. */
export async function openLab(page, id, query) {
  const lab = labPage(page, id);
  await lab.open(query);
  return lab;
}

/** Loads a lab outside its story, with all tabs shown at once, and returns its page object. */
export async function openLabWithAllTabs(page, id, query) {
  const lab = labPage(page, id);
  await lab.openWithAllTabs(query);
  return lab;
}

/** Returns the locators and actions of the lab `id` in `page`. */
export function labPage(page, id) {
  const button = (name, options) => page.getByRole("button", { name, ...options });
  const region = (name) => page.getByRole("region", { name, exact: true });

  /** Goes from a lab to `path` as the Back button does: the app follows without a page load. */
  const navigate = (path) =>
    page.evaluate((path) => {
      history.pushState(null, "", location.pathname.replace(/labs\/[^/]*\/$/, "") + path);
      dispatchEvent(new PopStateEvent("popstate"));
    }, path);

  const lab = {
    id,
    page,
    button,
    region,
    heading: page.getByRole("heading", { level: 1 }),
    slider: (name) => page.getByRole("slider", { name }),
    /** Any control, by its label. */
    setting: (label, options) => page.getByLabel(label, options),
    /** The controls that the current story step is about. */
    highlightedSettings: page.locator(".marked"),
    /** The scenario as text. */
    script: page.getByLabel("Steps as text, one per line"),
    eventLog: region("Event log"),
    undo: button("Undo", { exact: true }),
    redo: button("Redo", { exact: true }),
    /** The notice that lists what was wrong with the link. */
    linkWarnings: page.getByRole("status").filter({ hasText: "Not everything in this link could be used" }),
    /** The notice that the link's fingerprint belongs to another run. */
    fingerprintWarning: page.getByText("This link showed another run"),

    stage: page.locator("#picture"),
    stageSelector: "#picture",
    picture: page.locator("#picture svg").first(),
    cluster: page.getByRole("group", { name: /^Cluster/ }),
    server: (name) => page.locator(`[data-pick=${name}]`),
    faultMenu: page.getByRole("group", { name: "What to change" }),
    faultMenuButton: button("Break something"),

    story: story(page),
    playback: playback(page),
    tabs: tabs(page),
    verdicts: verdicts(page),
    predictions: predictions(page),
    share: share(page),
    live: live(page),
    embed: embed(page),

    open: (query) => open(page, labPath(id, query)),

    /** Any query leaves the story, and `seed=1` is the default. */
    async openWithAllTabs(query = "seed=1") {
      await lab.open(query);
      await lab.tabs.showAll();
    },

    navigate,

    /** Starts the lab afresh from `query`. Much cheaper than `open`, because the app stays loaded. */
    async reopen(query) {
      await navigate("labs/none/");
      await expect(lab.heading).toHaveText("There is no page at this address");
      await navigate(labPath(id, query));
      await lab.waitUntilLoaded();
      await page.evaluate(() => scrollTo(0, 0));
    },

    /** Waits until the lazily loaded parts have arrived and the first run has replaced any placeholder. */
    async waitUntilLoaded() {
      await page.locator(".drawers, .living, [data-hall=next]").first().waitFor({ state: "attached" });
      await expect(page.locator("#picture .unfinished")).toHaveCount(0, { timeout: 20_000 });
    },

    /** Waits until the URL has this value for `key`, or lacks the key if the value is null. */
    expectParameter: (key, value) => expect.poll(() => parameter(page, key), `URL parameter ${key}`).toEqual(value),

    /** Opens the fault menu for a server, client or message, and returns the menu. */
    async openFaultMenu(target) {
      await lab.faultMenuButton.click();
      await lab.faultMenu.getByLabel("What to change").selectOption(target);
      return lab.faultMenu;
    },

    challenge(title) {
      const card = page.getByRole("article").filter({ has: page.getByRole("heading", { name: title }) });
      return { card, start: card.getByRole("link", { name: "Start here" }), solved: card.getByText("✓ Solved") };
    },
  };
  return lab;
}

/** Types into a text field and leaves it, which commits the value. */
export async function enter(field, text) {
  await field.fill(text);
  await field.blur();
}

function story(page) {
  const region = page.getByRole("region", { name: "Story", exact: true });
  const steps = region.getByRole("list", { name: "Steps" }).getByRole("button");
  const button = (name) => region.getByRole("button", { name, exact: true });
  return {
    region,
    button,
    steps,
    /** For helpers that take a CSS selector. */
    selector: ".story",
    currentStep: region.locator("[aria-current=step]"),
    caption: region.locator(".said"),
    choices: region.locator(".guesses").getByRole("button"),
    /** The button that advances the story. Its name changes with every step. */
    next: region.locator(".story-moves").getByRole("button").first(),
    highlightsSetting: () => region.evaluate((element) => element.classList.contains("has-control")),
    goTo: (step) => steps.nth(step - 1).click(),
    /** Clicks these buttons of the story in turn. */
    async follow(...names) {
      for (const name of names) await button(name).click();
    },
    /** All text of the current step. Found without its name, which a translator may change. */
    text: () => page.locator(".story .say").innerText(),
  };
}

function playback(page) {
  const playhead = page.getByRole("slider", { name: "Playhead" });
  return {
    playhead,
    play: page.getByRole("button", { name: "Play", exact: true }),
    pause: page.getByRole("button", { name: "Pause", exact: true }),
    /** The element that takes the playback shortcuts. */
    keyboardTarget: page.getByRole("group", { name: /Space plays and pauses/ }),
    /** Returns the playhead's time in microseconds. */
    time: async () => Number(await playhead.inputValue()),
  };
}

function tabs(page) {
  const tab = (name) => page.getByRole("region", { name: "More about this run" }).getByRole("button", { name, exact: true });
  return {
    panels: page.locator(".drawer"),
    selected: page.locator(".drawer-names").getByRole("button", { expanded: true }),
    async open(name) {
      if ((await tab(name).first().getAttribute("aria-expanded")) !== "true") await tab(name).first().click();
    },
    /** Shows every tab's panel and keeps the verdicts expanded, until `showOne` or the next page load. */
    showAll: () =>
      page.evaluate(() => {
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(".drawer { display: block !important; }");
        document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
        // Verdicts are rendered only once playback has stopped.
        const expand = () => {
          for (const details of document.querySelectorAll(".promises-line:not([open])")) details.open = true;
        };
        const observer = new MutationObserver(expand);
        observer.observe(document.body, { childList: true, subtree: true });
        expand();
        globalThis.showOneTab = () => {
          sheet.replaceSync("");
          observer.disconnect();
        };
      }),
    showOne: () => page.evaluate(() => globalThis.showOneTab()),
  };
}

function verdicts(page) {
  const summary = page.locator(".promises-line > summary");
  return {
    summary,
    expand: () => summary.click(),
    named: (name) => page.locator(".verdicts > li").filter({ hasText: name }),
    violated: (name) => page.locator(".verdicts > .broken").filter({ hasText: name }),
    /** The result of a search for a run that violates a guarantee. */
    counterexample: page.getByRole("region", { name: "The shortest run" }),
  };
}

function predictions(page) {
  const region = page.getByRole("region", { name: "Predict first" });
  return {
    region,
    questions: page.locator(".predictions li"),
    question: (name) => region.getByRole("button", { name, exact: true }),
    choices: region.getByRole("list", { name: "Your prediction" }).getByRole("button"),
    watch: region.getByRole("button", { name: "Watch it happen" }),
  };
}

function share(page) {
  /** A click with `detail: -1` makes the app hand over the text in an event instead of copying it. */
  const read = (name) =>
    page.evaluate((name) => {
      let text = "";
      document.addEventListener("faultline-taken", ({ detail }) => (text = detail.text), { once: true });
      const click = new MouseEvent("click", { bubbles: true, detail: -1 });
      document.querySelector(`.take [name=${name}]`)?.dispatchEvent(click);
      return text;
    }, name);
  const copy = async (button, confirmation) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await button.click();
    await expect(page.getByRole("status").filter({ hasText: confirmation })).toBeVisible();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  const copyLinkButton = page.getByRole("button", { name: "Copy the link" });
  const copyReportButton = page.getByRole("button", { name: "Copy the result" });
  return {
    panel: page.locator(".take"),
    copyLinkButton,
    copyReportButton,
    saveImageButton: page.getByRole("button", { name: "Save a picture" }),
    printButton: page.getByRole("button", { name: "Print", exact: true }),
    /** These two click the button and return the clipboard's text. */
    copyLink: () => copy(copyLinkButton, "Link copied"),
    copyReport: () => copy(copyReportButton, "Result copied"),
    /** These two return the same text without the clipboard, even while the tab is closed. */
    link: () => read("link"),
    report: () => read("report"),
  };
}

function live(page) {
  const region = page.getByRole("region", { name: "The living system" });
  return {
    region,
    button: (name) => region.getByRole("button", { name, exact: true }).first(),
    nextSecond: page.getByRole("button", { name: "Next second" }),
    picture: region.locator(".people-picture"),
    history: region.locator(".strip"),
    /** The history strip's single tab stop. */
    historyTabStop: region.locator("[data-mark][tabindex='0']"),
    /** What a phone must show without scrolling: goal, picture, history, playback controls and the first setting. */
    essentials: [".aim", ".pictures", ".paper", ".transport", ".rule :is(input, select)"].map((part) =>
      page.locator(`.living-lab ${part}`).first(),
    ),
    /** The marks in the history strip with any of these outcomes: "fine", "wrong", "gone" or "none". */
    marks: (...outcomes) => region.locator(outcomes.map((outcome) => `.mark.${outcome}`).join()),
    markLabels: () => region.locator("[data-mark]").evaluateAll((marks) => marks.map((mark) => mark.ariaLabel)),
    /** Returns the link that replays the run so far. */
    async shareLink() {
      await page.getByText("Share", { exact: true }).click();
      return share(page).link();
    },
    async speedUp() {
      for (let step = 0; step < 2; step += 1) await region.getByRole("button", { name: "Faster" }).click();
    },
  };
}

function embed(page) {
  return {
    /** A part that `hide=` can name. */
    part: (name) => page.locator(`#main .${name}`).first(),
    /** A setting that is edited inside a sentence. */
    inlineSetting: (key) => page.locator(`.blank [data-key=${key}]`),
    /** Checks that the setting is marked as locked and that its control is disabled, even in a closed tab. */
    async expectLocked(label) {
      const field = page.locator(".field").filter({ has: page.locator("label, span").getByText(label, { exact: true }) });
      const locked = field.or(page.locator(`[aria-label="${label}"]`)).and(page.locator("[data-locked]"));
      await expect(locked.locator("input, select, textarea").or(locked.getByRole("button")).first(), label).toBeDisabled();
    },
  };
}
