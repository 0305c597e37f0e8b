// @ts-check
// A lab's first tab stops: Pause, Describe, and the way to its main action. They fill the frame's `.shortcuts`.

import { isRendered, pictureSentences, sentencesIn } from "./page-text.js";

const HEADING = "The system now";
/** The guide's own button, which is the main action if there is one. */
const MAIN_MOVE = ".panel-body .guide:not(.play) .moves > :is(.primary, .guess)";
/** Where the main action is if the guide neither has nor names it. The first match that is on screen wins. */
const MAIN_ACTIONS = [
  ".lab-board .primary",
  "[data-mode=play] #canvas [tabindex='0']:not([data-term])",
  ".panel-body .controls :is(input, select, button)",
  "#canvas svg [tabindex='0']",
  "#canvas [tabindex='0']:not([data-term])",
  ".panel-body :is(a[href], button, input)",
];

/** @typedef {(sentences: string[]) => void} Say */

/** @param {string} selector */
const all = (selector) => /** @type {HTMLElement[]} */ ([...document.querySelectorAll(selector)]);

/** @type {Record<string, string>} The first button's name for each value of `data-playback`. */
const PLAYBACK_NAMES = { playing: "Pause the picture", paused: "Resume the picture", ended: "Replay the picture" };

/** Returns the button that pauses, resumes or replays the run. */
const playButton = () => all("[data-playback=playing]")[0] ?? all("[data-playback]")[0];

export const isRunning = () => playButton()?.dataset.playback === "playing";

/** Returns the state of the picture, followed by its caption and the verdict. */
function description() {
  // While the picture moves, its caption tells where the move will end.
  const caption = isRunning() ? [] : all("#picture [data-announce=caption]");
  const results = [...caption, ...all(".frame [data-announce=verdict]")].flatMap(sentencesIn);
  return [...new Set([...pictureSentences(), ...results])];
}

/**
 * Lists the description, unless `summary` already does, and returns it.
 * @param {HTMLElement} summary
 */
function show(summary) {
  const parts = description();
  if (summary.textContent === HEADING + parts.join("")) return parts;
  const heading = Object.assign(document.createElement("h2"), { textContent: HEADING });
  const list = document.createElement("ul");
  list.append(...parts.map((textContent) => Object.assign(document.createElement("li"), { textContent })));
  summary.replaceChildren(heading, list);
  return parts;
}

/** Returns the picture's buttons that a story's instruction names, as "Press pod 5 to delete it" names "Delete pod 5". */
function namedButtons() {
  /** @type {(text: string) => string[]} */
  const wordsOf = (text) => text.toLowerCase().match(/\w+/g) ?? [];
  const instruction = all("[data-mode=story] .panel-body .say").flatMap(sentencesIn).at(-1) ?? "";
  const said = wordsOf(instruction);
  const buttons = all("#canvas [role=button][aria-label]");
  return buttons.filter((button) => wordsOf(button.getAttribute("aria-label") ?? "").every((word) => said.includes(word)));
}

/**
 * Focuses the main action, and reads the words that explain it.
 * @param {Say} say
 */
function skipToMainAction(say) {
  /** @type {(action: HTMLElement) => boolean} */
  const isUsable = (action) => !action.matches(":disabled") && isRendered(action);
  const candidates = [...all(MAIN_MOVE), ...namedButtons(), ...MAIN_ACTIONS.flatMap(all)];
  candidates.find(isUsable)?.focus();
  const words = all(".panel-body :is(.say, [data-announce=guide]), .problem .statement");
  say([...new Set(words.filter(isRendered).flatMap(sentencesIn))]);
}

/**
 * @param {string} textContent
 * @param {() => void} onclick
 */
function button(textContent, onclick) {
  return Object.assign(document.createElement("button"), { type: "button", textContent, onclick });
}

/**
 * @param {HTMLElement} host
 * @param {Say} say
 */
function fill(host, say) {
  const summary = Object.assign(document.createElement("section"), { hidden: true });
  const describeButton = button("Describe", () => {
    summary.hidden = false;
    say(show(summary));
  });
  describeButton.onblur = () => {
    summary.hidden = true;
  };
  describeButton.onkeydown = ({ key }) => {
    if (key === "Escape") summary.hidden = true;
  };
  const status = Object.assign(document.createElement("span"), { className: "hidden-name" });
  status.dataset.announce = "guide";
  const pause = button("", () => {
    const player = playButton();
    if (!player) return;
    status.textContent = isRunning() ? "Paused." : "Playing.";
    player.click();
  });
  pause.onblur = () => status.replaceChildren();
  const skip = button("Skip to the main action", () => skipToMainAction(say));
  host.append(pause, describeButton, summary, skip, status);
}

/**
 * Adds the buttons to a lab that lacks them, offers Pause while something moves, and keeps an open description current.
 * @param {Say} say
 */
export function updateShortcuts(say) {
  const [host] = all(".shortcuts");
  if (!host) return;
  if (host.childElementCount === 0) fill(host, say);
  const summary = host.querySelector("section");
  if (summary?.hidden === false) show(summary);
  const pause = /** @type {HTMLElement} */ (host.firstElementChild);
  const name = PLAYBACK_NAMES[playButton()?.dataset.playback ?? ""] ?? "The picture has stopped";
  const isHidden = !isRunning() && pause !== document.activeElement;
  if (pause.textContent !== name) pause.textContent = name;
  if (pause.hidden !== isHidden) pause.hidden = isHidden;
}
