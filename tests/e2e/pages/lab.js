// Page object for everything that labs share. Tests reach the lab page through it, so a redesign changes this file.
// Elements are selected by role and name; a class is used only where the page offers neither.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, open, parameter, ROUTES } from "../support/faultline.js";
import { expectNoProblems } from "../support/layout-probe.js";
import { EMPTY_PAGE } from "../support/warm-app.js";

/** The ids of all labs in the built site. */
export const LAB_IDS = ROUTES.filter((route) => /^labs\/./.test(route)).map((route) => route.split("/")[1]);

const CONTENT = new URL("../../../content/", import.meta.url);
const LABS_TOML = readFileSync(new URL("labs.toml", CONTENT), "utf8").split("[[lab]]");

/** Returns a lab's `title`, `question` or `terms` from content/labs.toml. */
export function labField(id, key) {
  const entry = LABS_TOML.find((entry) => entry.includes(`\nid = "${id}"`));
  return JSON.parse(new RegExp(`^${key} = (.*)$`, "m").exec(entry)[1]);
}

/**
 * Returns the `answer` of each step of a lab's story: "prediction", "decision", "task" or undefined. A step that has one
 * shows its own outcome, so answering it does not open the next step.
 */
export function storyAnswers(id) {
  const files = readdirSync(CONTENT).map((topic) => new URL(`${topic}/stories.toml`, CONTENT));
  const stories = files.filter(existsSync).flatMap((file) => readFileSync(file, "utf8").split("[[stories]]"));
  const [, ...steps] = stories.find((story) => story.includes(`\nlab = "${id}"`)).split("[[stories.steps]]");
  return steps.map((step) => /^answer = "(\w+)"/m.exec(step)?.[1]);
}

/** Returns the slider of the setting `key` in a page or a frame, whatever its label. */
export function sliderOf(page, key) {
  return page.locator(`input[type=range][id="${key}"]`);
}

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
    sliderOf: (key) => sliderOf(page, key),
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
    linkWarnings: page.locator("[data-announce]").filter({ hasText: "Not everything in this link could be used" }),
    /** The notice that the link's fingerprint belongs to another run. */
    fingerprintWarning: page.getByText("This link showed another run"),

    stage: page.locator("#picture"),
    stageSelector: "#picture",
    picture: page.locator("#picture svg").first(),
    /** What a screen reader gets in place of the picture, in the labs whose picture is not named by its state. */
    description: page.locator("#picture [data-description]"),
    /** The picture of a simulator lab: the first one, if several systems are compared. */
    cluster: page.locator("#picture .living .people-picture").first(),
    /** The sentence under the picture. */
    caption: page.locator("#picture .stage-caption").first(),
    /** The controls beside the picture, and the formula or verdict under them. */
    controls: page.locator(".beside .controls"),
    result: page.locator(".lab-result"),
    working: page.locator(".lab .working").first(),
    /** A button in a simulator lab's picture: "Crash B", "Cut the link between Ana and C", "More faults for A". */
    target: (name) => page.locator("#picture :is(.hands, .sketch)").getByRole("button", { name }).first(),
    /** The target that stands for the story's main button. */
    suggestedTarget: page.locator("#picture .hand.asked").first(),
    /** The open fault menu: of a server in a live run, or of any selection in a finite scenario. */
    faultMenu: page.getByRole("group", { name: /^(More faults for |What to change)/ }).first(),
    replay: page.locator(".player").getByRole("button", { name: "Replay", exact: true }),
    menu: page.locator(".lab-menu > summary"),

    modes: modes(page),
    story: story(page),
    challenges: challenges(page),
    terms: terms(page),
    playback: playback(page),
    tabs: tabs(page),
    verdicts: verdicts(page),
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
      await navigate(EMPTY_PAGE.path);
      await expect(lab.heading).toHaveText(EMPTY_PAGE.heading);
      await navigate(labPath(id, query));
      await lab.waitUntilLoaded();
      await page.evaluate(() => scrollTo(0, 0));
    },

    /** Waits until the lazily loaded parts have arrived and the first run has replaced any placeholder. */
    async waitUntilLoaded() {
      // An embed fetches them only for a reader who turns to it.
      await page.locator("html[data-app=ready]").dispatchEvent("pointermove", { movementX: 1 });
      await page.locator(".drawers").first().waitFor({ state: "attached" });
      await expect(page.locator("#picture .unfinished")).toHaveCount(0, { timeout: 20_000 });
    },

    /** Waits until the URL has this value for `key`, or lacks the key if the value is null. */
    expectParameter: (key, value) => expect.poll(() => parameter(page, key), `URL parameter ${key}`).toEqual(value),

    /** Presses a target in the picture. By keyboard, because the centre of a curved link's box is not on the link. */
    press: (name) => lab.target(name).press("Enter"),

    /** Opens the fault menu of the server with this name. In a finite scenario, `selection` then selects anything else. */
    async openFaultMenu(server = "", selection = undefined) {
      await lab.press(`More faults for ${server}`.trim());
      if (selection) await lab.faultMenu.getByRole("combobox", { name: "What to change" }).selectOption(selection);
      return lab.faultMenu;
    },
  };
  return lab;
}

/** Types into a text field and leaves it, which commits the value. */
export async function enter(field, text) {
  await field.fill(text);
  await field.blur();
}

function modes(page) {
  const button = (name) => page.getByRole("group", { name: "Mode" }).getByRole("button", { name });
  return {
    /** `name` is "Story", "Play" or "Challenges". */
    button,
    open: (name) => button(name).click(),
    expectCurrent: (name) => expect(button(name)).toHaveAttribute("aria-pressed", "true"),
  };
}

function story(page) {
  const region = page.getByRole("region", { name: "Story", exact: true });
  const numbers = page.getByRole("list", { name: "Steps" });
  const steps = numbers.getByRole("button", { name: /^Step / });
  const button = (name) => region.getByRole("button", { name, exact: true });
  const moves = region.locator(".moves > *");
  const ask = region.locator(".say .ask:not([hidden])");
  const skip = button("Skip to the result");
  const text = () => page.locator(".story .words").innerText();
  return {
    region,
    button,
    /** The numbered steps, without the summary. */
    steps,
    /** For helpers that take a CSS selector. */
    selector: ".story",
    currentStep: numbers.locator("[aria-current=step]"),
    caption: region.locator(".say"),
    /** The question or task at the end of the caption, while the step waits for an answer of its own. */
    ask,
    /** What the story says about the user's prediction or solution. */
    verdict: region.locator(".verdict"),
    choices: region.locator(".guess"),
    /** The main button, or a question's first choice. Its name changes with every step. */
    next: moves.first(),
    /** All buttons and links below the text. */
    moves,
    showMe: button("Show me"),
    /** Stands in for the main button while an outcome plays. */
    skip,
    /** The summary's links. */
    cardsLink: region.getByRole("link", { name: "Try five cards" }),
    onwardLink: region.getByRole("link", { name: /^Next/ }),
    /** "What you learned". */
    summary: region.locator(".learned"),
    goTo: (step) => steps.nth(step - 1).click(),
    goToSummary: () => numbers.getByRole("button", { name: "What you learned" }).click(),
    /** Opens every step and then the summary, which finishes the story. */
    async openEveryStep() {
      await expect(steps.first()).toBeVisible();
      for (const number of await numbers.getByRole("button").all()) await number.click();
    },
    /** Clicks these buttons of the story in turn. */
    async follow(...names) {
      for (const name of names) await button(name).click();
    },
    /**
     * Answers the step's own question or task: presses "Show me", or each choice in turn until one is accepted.
     * `press` gets the button and its index. `check` runs whenever an outcome has played.
     */
    async answer(press = (button) => button.click(), check = () => {}) {
      await expect(ask).toBeVisible();
      for (let nth = 0; await ask.isVisible(); nth += 1) {
        const before = await text();
        await press(moves.nth(nth), nth);
        await expect.poll(text).not.toBe(before);
        await expect(skip).toBeHidden({ timeout: 20_000 });
        await check();
      }
    },
    /** All text of the current step. Found without its name, which a translator may change. */
    text,
  };
}

/** Challenges mode: the list, and the goal or prediction that is open. */
function challenges(page) {
  const region = page.getByRole("region", { name: "Challenges", exact: true });
  const button = (name) => region.getByRole("button", { name, exact: true });
  const open = () => modes(page).open("Challenges");
  const choose = async (entry) => {
    await open();
    await entry.click();
  };
  const goals = region.locator(".tasks > .goal > button");
  const predictions = region.locator(".tasks > .predictions > button");
  return {
    region,
    button,
    /** Shows the list. */
    open,
    /** The list's entries. */
    goals,
    predictions,
    /** Opens the goal or prediction with this title. */
    select: (title) => choose(goals.or(predictions).filter({ hasText: title }).first()),
    selectGoal: (index) => choose(goals.nth(index)),
    selectPrediction: (index) => choose(predictions.nth(index)),
    title: region.locator(".where h2"),
    text: region.locator(".say"),
    hint: region.locator(".nudge"),
    /** What is to be done. A condition that held at the start is among these only while it is broken. */
    conditions: region.locator(".checks > li:not([hidden])"),
    metConditions: region.locator(".checks > :is(.met, .kept)"),
    /** The announcement that the goal is reached, by the student or by "Show me". */
    reached: region.getByText(/^(Goal reached|One way to do it$|One of the cheapest designs|(Right: n|N)o design can do this)/),
    /** Opens the step editor that a goal has brought beside the picture. */
    openStepEditor: () => page.getByText("Edit the requests and faults").click(),
    /** A prediction's choices, and the verdict on the one that was made. */
    choices: region.locator(".guess"),
    verdict: region.locator(".verdict"),
    /** Asks for the hint, if there is one, and then for the solution. Returns whether a solution was offered. */
    async showSolution() {
      await expect(region.locator(".say")).toBeVisible();
      if (await button("Give me a hint").count()) await button("Give me a hint").click();
      const isOffered = (await button("Show me").count()) > 0;
      if (isOffered) await button("Show me").click();
      return isOffered;
    },
  };
}

/** Glossary terms, by id. */
function terms(page) {
  return {
    inText: (id) => page.locator(id ? `.term[data-term="${id}"]` : ".term[data-term]").filter({ visible: true }).first(),
    inPicture: (id) => page.locator(id ? `.term-label[data-term="${id}"]` : ".term-label").first(),
    definition: page.getByRole("dialog", { name: "Definition" }),
  };
}

function playback(page) {
  const player = page.getByRole("group", { name: "Player", exact: true });
  // A live run has no slider.
  const playhead = page.getByRole("slider", { name: "Playhead" });
  return {
    playhead,
    play: player.getByRole("button", { name: /^(Run|Play)$/ }),
    pause: player.getByRole("button", { name: "Pause", exact: true }),
    stepForward: player.getByRole("button", { name: "Step forward" }),
    /** In a simulator lab, each press selects the next speed: 1×, 2×, 4×, ¼×, ½×. */
    speed: player.getByRole("button", { name: /^Speed/ }),
    /** The element that takes the playback shortcuts. */
    keyboardTarget: page.getByRole("group", { name: /Space plays and pauses/ }),
    /** Steps a paused live run forward until `check` passes. */
    stepUntil: (check) =>
      expect(async () => {
        await player.getByRole("button", { name: "Step forward" }).dispatchEvent("click");
        // Otherwise the check could pass on the previous step, with this one still to be drawn.
        await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestIdleCallback(resolve))));
        await check();
      }).toPass({ intervals: [20], timeout: 30_000 }),
    /** Returns the playhead's time in microseconds. */
    time: async () => Number(await playhead.inputValue()),
  };
}

const TAB_IDS = { Theory: "tab-theory", "This run": "tab-run", Settings: "tab-settings", Working: "tab-working" };

function tabs(page) {
  const tab = (name) => page.getByRole("tab", { name });
  const renderAll = () =>
    page.locator("html").evaluate((root) => {
      root.toggleAttribute("data-all-tabs", true);
      document.dispatchEvent(new Event("faultline-flags"));
    });
  return {
    /** `name` is "Guide", "Settings", "This run", "Theory" or "Working". */
    tab,
    panel: (name) => page.locator(`#${TAB_IDS[name]}`),
    panels: page.locator(".drawers > .drawer:not([hidden])"),
    /** The numbered claims in a core lab's Theory tab. They are rendered only while that tab is open. */
    chapters: page.locator(".theory > .chapter"),
    /** The Advanced group under Settings. */
    advanced: page.locator(".advanced-settings"),
    selected: page.getByRole("tab", { selected: true }),
    async open(name) {
      await tab(name).click();
      await expect(tab(name)).toHaveAttribute("aria-selected", "true");
    },
    /** Renders the closed tabs without showing them, as for printing, until the next page load. */
    renderAll,
    /**
     * Shows every tab's panel and opens everything that is folded, until `showOne` or the next page load. The sections
     * about a live run are rendered only after `open("This run")`, and the `chapters` only after `open("Theory")`.
     */
    async showAll() {
      await renderAll();
      await page.evaluate(() => {
        globalThis.showOneTab?.();
        const sheet = new CSSStyleSheet();
        sheet.replaceSync(".drawer:not([hidden]) { display: block !important; } .controls { position: static; }");
        document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
        const unfold = () => {
          for (const details of document.querySelectorAll(".fold:not([open])")) details.open = true;
        };
        // A closed tab renders late, and `reopen` renders it anew.
        const observer = new MutationObserver(unfold);
        observer.observe(document.body, { subtree: true, childList: true });
        unfold();
        globalThis.showOneTab = () => {
          sheet.replaceSync("");
          observer.disconnect();
        };
      });
    },
    /** Hides the closed tabs again. They stay rendered. */
    showOne: () => page.evaluate(() => globalThis.showOneTab()),
  };
}

function verdicts(page) {
  return {
    /** How many guarantees hold or are violated. */
    summary: page.locator(".guarantees-headline").first(),
    /** Shows the guarantees, which are in the tab "This run". */
    async expand() {
      await tabs(page).open("This run");
      await page.locator(".verdicts").first().waitFor();
    },
    named: (name) => page.locator(".verdicts > li").filter({ hasText: name }),
    violated: (name) => page.locator(".verdicts > .broken").filter({ hasText: name }),
    /** The result of a search for a run that violates a guarantee. */
    counterexample: page.getByRole("region", { name: "The shortest run" }),
  };
}

function share(page) {
  /** The app hands the text of a hidden button to scripts. */
  const read = (name) =>
    page.evaluate((name) => {
      let text = "";
      document.addEventListener("faultline-taken", ({ detail }) => (text = detail.text), { once: true });
      document.querySelector(`.take [name=${name}]`)?.click();
      return text;
    }, name);
  const panel = page.getByRole("dialog", { name: "Share" });
  const shareButton = page.getByRole("button", { name: "Share", exact: true });
  const pressShare = async () => {
    await page.locator(".lab-menu .take").waitFor({ state: "attached" });
    if (!(await shareButton.isVisible())) await page.locator(".lab-menu > summary").click();
    await shareButton.click();
  };
  const open = async (output) => {
    if (!(await panel.isVisible())) await pressShare();
    await panel.getByRole("radio", { name: output, exact: true }).check();
  };
  const close = () => panel.getByRole("button", { name: "Close" }).click();
  const copy = async (button, confirmation) => {
    await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
    await open("Link");
    await button.click();
    await expect(panel.locator("[data-announce]").filter({ hasText: confirmation })).toBeVisible();
    await close();
    return page.evaluate(() => navigator.clipboard.readText());
  };
  const copyLinkButton = page.getByRole("button", { name: "Copy link", exact: true });
  const copyReportButton = page.getByRole("button", { name: "Copy result" });
  return {
    panel,
    /** Opens the dialogue at "Link", "Present", "Embed", "Picture", "File" or "Worksheet". */
    open,
    close,
    /** Presses the button in the bar or, in a small frame, in the menu. */
    press: pressShare,
    button: shareButton,
    copyLinkButton,
    copyReportButton,
    printButton: page.getByRole("button", { name: "Print this run instead" }),
    /** These two click the button and return the clipboard's text. */
    copyLink: () => copy(copyLinkButton, "Link copied"),
    copyReport: () => copy(copyReportButton, "Result copied"),
    /** These two return the same text without the clipboard, while the dialogue is closed. */
    link: () => read("link"),
    report: () => read("report"),
  };
}

/** The stage of a simulator lab. */
function live(page) {
  const region = page.locator(".bench:has(.living)");
  return {
    region,
    button: (name) => region.getByRole("button", { name, exact: true }).first(),
    picture: region.locator(".living .people-picture"),
    history: region.locator(".strip:not([hidden])"),
    /** The running count of results, beside the playback controls. */
    tally: region.locator(".felt"),
    /** The history strip's single tab stop. */
    historyTabStop: region.locator("[data-mark][tabindex='0']"),
    /** What a phone must show without scrolling: picture, caption and playback controls. */
    essentials: [".pictures, .sketch", ".stage-caption", ".timeline"].map((part) => region.locator(part).first()),
    /** The marks in the history strip with any of these outcomes: "fine", "wrong", "gone" or "none". */
    marks: (...outcomes) => region.locator(outcomes.map((outcome) => `.mark.${outcome}`).join()),
    markLabels: () => region.locator("[data-mark]").evaluateAll((marks) => marks.map((mark) => mark.ariaLabel)),
    /** Returns the link that replays the run so far. */
    async shareLink() {
      await page.locator("div.take").waitFor({ state: "attached" });
      return share(page).link();
    },
    /** Goes from normal speed to 4×. */
    async speedUp() {
      for (let step = 0; step < 2; step += 1) await playback(page).speed.click();
    },
  };
}

function embed(page) {
  return {
    /** A part that `hide=` can name. */
    part: (name) => page.locator(`#main .${name}`).first(),
    /** A setting that is edited inside a sentence. */
    inlineSetting: (key) => page.locator(`.blanks [data-locked=${key}] input`),
    /** Checks that the settings are marked as locked and that their controls are disabled, even in a closed tab. */
    async expectLocked(...labels) {
      await tabs(page).renderAll();
      await expectNoProblems(page, unlockedSettings, labels);
    },
  };
}

/** In the page: lists the labels of the settings that have no control, or one that is not locked. */
function unlockedSettings({ all }, labels) {
  const words = (text) => text.trim().replace(/\s+/g, " ");
  const hasLabel = (element, label) => {
    const texts = element.matches(".field") ? [...element.querySelectorAll("label, span")] : [];
    return element.ariaLabel === label || texts.some((text) => words(text.textContent) === words(label));
  };
  return labels.filter((label) => {
    const settings = all(".field, [aria-label]").filter((element) => hasLabel(element, label));
    const controls = settings.flatMap((element) => [...element.querySelectorAll("input, select, textarea, button")]);
    return controls.length === 0 || !controls.every((control) => control.matches("[data-locked] :disabled"));
  });
}
