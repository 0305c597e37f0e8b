// @ts-check
// Says what a student needs to pass, and lists the questions that are missing, each with a button that opens it.

/**
 * @typedef {object} Step
 * @property {string} kind
 * @property {string} path
 * @property {string} title
 * @property {string[]} [stepIds] The ids of the steps of a lecturer's story.
 */

/**
 * @typedef {object} Unit
 * @property {string} id
 * @property {string} title
 * @property {Step[]} steps
 * @property {import("./answer-keys.js").Card[]} cards
 */

/**
 * @typedef {object} Target Where a question is asked.
 * @property {string} name
 * @property {Unit} unit
 * @property {Step} step
 * @property {string} query
 */

/**
 * @typedef {object} Progress
 * @property {Unit[]} units
 * @property {Map<string, boolean>} answers
 * @property {ReturnType<typeof import("./state.js").judged>} judged
 * @property {(target: Target) => void} onGo
 */

/** The most questions in one list. A whole course has hundreds. */
const LISTED_MAX = 12;
const STILL_COUNTS = "You have done enough, and can still raise your score.";
const RAISES_SCORE = "These questions are new, changed or not yet right. Getting them right raises your score.";

/** @param {string} id */
function byId(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

const dialog = /** @type {HTMLDialogElement} */ (byId("missing"));

/**
 * Shows the requirement until it has been met, and the way to what is missing for as long as the score can rise.
 * @param {Progress} progress
 */
export function showToPass(progress) {
  const { nKnown, nCounted } = progress.judged;
  const isMet = isRequirementMet(progress);
  byId("to-pass").hidden = isMet && nKnown === nCounted;
  byId("requirement").textContent = isMet ? STILL_COUNTS : requirement(progress);
  byId("show-missing").onclick = () => showMissing(progress);
}

/** @param {Progress} progress */
function isRequirementMet({ judged }) {
  return judged.pass === null ? judged.isDone : judged.isPassed;
}

/** @param {Progress} progress */
function hasChallenges({ units }) {
  return units[0].steps[0].kind === "task";
}

/** @param {[id: string, isMarked: boolean]} card */
function isSelfMarked([, isMarked]) {
  return !isMarked;
}

/** @param {Progress} progress */
function requirement(progress) {
  const { nCards, nCounted, nAnswersNeeded, nKnownNeeded, pass } = progress.judged;
  const lead = pass === null ? "To complete" : "To pass";

  // A challenge has no answer until it is solved.
  if (hasChallenges(progress)) {
    return `${lead}: solve ${portion(Math.max(nAnswersNeeded, nKnownNeeded), nCards, "challenge")}.`;
  }

  const answering = `${lead}: answer ${portion(nAnswersNeeded, nCards, "question")}`;
  const isAllSelfMarked = progress.judged.counted.every(isSelfMarked);
  if (nKnownNeeded === 0 || isAllSelfMarked) return `${answering}.`;
  if (nCards === 1) return `${answering} correctly.`;

  const among = nCounted < nCards ? ` of the ${nCounted} automatically marked ones` : "";
  return `${answering}, and get ${nKnownNeeded}${among} right (${Math.round(pass)}\u00a0%).`;
}

/**
 * Returns a phrase such as "all 14 questions" or "9 of the 14 questions".
 * @param {number} n
 * @param {number} total
 * @param {string} noun
 */
function portion(n, total, noun) {
  if (total === 1) return `the ${noun}`;
  if (n < total) return `${n} of the ${total} ${noun}s`;
  return total === 2 ? `both ${noun}s` : `all ${total} ${noun}s`;
}

/** @param {Progress} progress */
function showMissing(progress) {
  /** @type {[id: string, isMarked: boolean][]} */
  const cards = progress.judged.counted;
  const counted = new Set(cards.filter((card) => !isSelfMarked(card)).map(([id]) => id));
  const sections = progress.units.flatMap((unit) => unitSection(unit, counted, progress));

  byId("shortfall").textContent = shortfall(progress);
  byId("missing-units").replaceChildren(...sections);
  byId("close-missing").onclick = () => dialog.close();
  dialog.showModal();
}

/**
 * Says how far the student is from the requirement.
 * @param {Progress} progress
 */
function shortfall(progress) {
  if (isRequirementMet(progress)) return RAISES_SCORE;

  const { nAnswered, nAnswersNeeded, nKnown, nKnownNeeded } = progress.judged;
  const nToAnswer = nAnswersNeeded - nAnswered;
  const nToGetRight = nKnownNeeded - nKnown;
  if (hasChallenges(progress)) return `Solve ${more(Math.max(nToAnswer, nToGetRight), "challenge")}.`;

  const sentences = [];
  if (nToAnswer > 0) sentences.push(`Answer ${more(nToAnswer, "question")}.`);
  if (nToGetRight > 0 && !progress.judged.counted.every(isSelfMarked)) sentences.push(`You need ${more(nToGetRight, "right answer")}.`);
  sentences.push("You can try a question again, and your latest answer counts.");
  return sentences.join(" ");
}

/**
 * @param {number} n
 * @param {string} noun
 */
function more(n, noun) {
  return `${n} more ${noun}${n === 1 ? "" : "s"}`;
}

/**
 * Renders what is missing in a unit, or nothing if it has nothing that brings the student closer.
 * @param {Unit} unit
 * @param {Set<string>} counted The ids of the cards that the score counts.
 * @param {Progress} progress
 */
function unitSection(unit, counted, progress) {
  const { answers, judged } = progress;
  const ids = unit.cards.map(([id]) => id);
  const unanswered = ids.filter((id) => !answers.has(id));
  const needsRightAnswers = judged.nKnown < judged.nKnownNeeded || isRequirementMet(progress);
  const wrong = needsRightAnswers ? ids.filter((id) => counted.has(id) && answers.get(id) === false) : [];
  if (unanswered.length + wrong.length === 0) return [];

  const heading = element("h3", unit.title);
  heading.dir = "auto";
  return [
    heading,
    ...questionList(hasChallenges(progress) ? "Not solved" : "Not answered", unit, unanswered, progress),
    ...questionList("Wrong or skipped", unit, wrong, progress),
  ];
}

/**
 * @param {string} label
 * @param {Unit} unit
 * @param {string[]} ids
 * @param {Progress} progress
 */
function questionList(label, unit, ids, { onGo }) {
  if (ids.length === 0) return [];

  const targets = ids.slice(0, LISTED_MAX).map((id) => locate(unit, id));
  const list = element("ul", ...targets.map((target) => element("li", targetButton(target, onGo))));
  list.setAttribute("aria-label", `${label}: ${unit.title}`);
  if (ids.length > LISTED_MAX) list.append(element("li", `and ${ids.length - LISTED_MAX} more`));
  return [element("p", label), list];
}

/**
 * @param {Target} target
 * @param {Progress["onGo"]} onGo
 */
function targetButton(target, onGo) {
  const button = element("button", target.name);
  button.type = "button";
  button.addEventListener("click", () => {
    dialog.close();
    onGo(target);
  });
  return button;
}

/**
 * Finds where a unit asks the question with this id.
 * @param {Unit} unit
 * @param {string} id
 * @returns {Target}
 */
function locate(unit, id) {
  for (const step of unit.steps) {
    if (step.kind === "cards") {
      const number = unit.cards.findIndex(([other]) => other === id) + 1;
      return { name: `Card ${number}`, unit, step, query: `card=${id}` };
    }

    const index = step.stepIds?.findIndex((stepId) => id === `${unit.id}-step-${stepId}`) ?? -1;
    if (index >= 0) return { name: `Step ${index + 1}`, unit, step, query: `step=${index + 1}` };

    const [, problem, letter] = /^(.+)-([a-z])$/.exec(id) ?? [];
    if (step.path === `own/${problem}/`) return { name: `${step.title}, part (${letter})`, unit, step, query: "" };
  }

  // A challenge, or a unit that only has to be opened.
  return { name: `Open “${unit.title}”`, unit, step: unit.steps[0], query: "" };
}

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {(Node | string)[]} children
 */
function element(tag, ...children) {
  const made = document.createElement(tag);
  made.append(...children);
  return made;
}
