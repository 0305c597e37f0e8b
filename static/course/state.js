// What a student did in one topic, and the text of it that a course system keeps.
//
//   1;at=cards/cap/?card=what-is-c;seen=topics/cap/,labs/cap/;done;what-is-c+,what-is-a-
//   1;at=write/;work=c=wait-for-two&p=function+write…;wait-for-two+
//
// `work` is the query of the page on which the student writes a program. Answers stand newest first, a sign for how the last one went, so that what a system has no room for is the oldest.
// Retired answers, to cards that have left the package, follow the others. Last comes a `place` for each story that
// was left at a step. No browser is needed here.

import { retiredAliases } from "./answer-keys.js";

const VERSION = "1";
/** What an id or a path may consist of; everything else is no part of a state. */
const ANSWER = /^([a-z0-9][a-z0-9-]*)([+-])$/;
const PATH = /^[a-z0-9_/-]+(\?(card|step)=[a-z0-9-]+)?$/;

export function fresh() {
  return {
    unit: "",
    at: "",
    places: new Map(),
    work: "",
    programs: new Map(),
    seen: [],
    isDone: false,
    isPassed: false,
    answers: new Map(),
    retired: new Map(),
  };
}

/** A kept text as a state. What cannot be read of it is left out, so that the rest is not lost. */
export function read(text) {
  const state = fresh();
  const [version, ...parts] = String(text ?? "").split(";");
  if (version !== VERSION) return state;
  for (const part of parts) {
    const [name, value] = part.split(/=(.*)/s, 2);
    if (part === "done") state.isDone = true;
    else if (part === "passed") state.isPassed = true;
    else if (name === "at" && PATH.test(value)) state.at = value;
    else if (name === "place") readPlace(value, state);
    else if (name === "work") state.work = value;
    else if (name === "seen") state.seen = value.split(",").filter((path) => PATH.test(path));
    else if (value === undefined) readAnswers(part, state.answers);
  }
  return state;
}

function readAnswers(text, answers) {
  for (const [, id, sign] of text.split(",").map((each) => ANSWER.exec(each) ?? [])) {
    if (id && !answers.has(id)) answers.set(id, sign === "+");
  }
}

/** Adds a saved place, such as `labs/cap/?step=3`, to a state. */
export function readPlace(text, state) {
  if (!PATH.test(text)) return;
  const [path, query] = text.split("?");
  if (query) state.places.set(path, query);
}

/** Returns a part for each story that was left at a step. The open story's step is in `at`. */
export function placeParts({ places, at }) {
  const all = [...places].map(([path, query]) => `${path}?${query}`);
  return all.filter((place) => place !== at).map((place) => `place=${place}`);
}

/** Appends each part that leaves the text within `max` characters. */
export function appendWhatFits(text, parts, max) {
  for (const part of parts) {
    if (text.length + 1 + part.length <= max) text += `;${part}`;
  }
  return text;
}

/** The text of a state in at most `max` characters: the newest answers are kept. */
export function write(state, max) {
  const head = [VERSION];
  if (state.isDone) head.push("done");
  if (state.isPassed) head.push("passed");
  if (state.at) head.push(`at=${state.at}`);
  if (state.seen.length) head.push(`seen=${state.seen.join(",")}`);
  let text = `${head.join(";")};`;
  if (text.length > max) text = `${VERSION};`;
  // What is written has room beside at least one answer, or none: half a program is of no use.
  const work = state.work ? `work=${state.work.replaceAll(";", "%3B")};` : "";
  const [newest = ""] = state.answers.keys();
  if (text.length + work.length + newest.length < max) text += work;
  let mark = "";
  for (const [id, isRight] of [...state.answers, ...state.retired]) {
    const next = `${mark}${id}${isRight ? "+" : "-"}`;
    if (text.length + next.length > max) break;
    text += next;
    mark = ",";
  }
  return appendWhatFits(text, placeParts(state), max);
}

/**
 * Returns the query that opens a saved program. One that was saved without a language is in Faultline's old language.
 * @param {string} saved
 */
export function programQuery(saved) {
  const params = new URLSearchParams(saved);
  return params.has("p") && !params.has("language") ? `${saved}&language=legacy` : saved;
}

/** Takes in an answer as the newest. */
export function answer(state, id, isRight) {
  state.answers.delete(id);
  state.answers = new Map([[id, isRight], ...state.answers]);
}

/** Two states of one student as one; where both know a card, that of `newer` counts. */
export function joined(newer, older) {
  const isSuperseded = (name) => retiredAliases(name).some((alias) => newer.retired.has(alias));
  return {
    unit: newer.unit || older.unit,
    at: newer.at || older.at,
    places: new Map([...older.places, ...newer.places]),
    work: newer.work || older.work,
    programs: new Map([...newer.programs, ...[...older.programs].filter(([id]) => !newer.programs.has(id))]),
    seen: [...new Set([...newer.seen, ...older.seen])],
    isDone: newer.isDone || older.isDone,
    isPassed: newer.isPassed || older.isPassed,
    answers: new Map([...newer.answers, ...[...older.answers].filter(([id]) => !newer.answers.has(id))]),
    retired: new Map([...newer.retired, ...[...older.retired].filter(([name]) => !isSuperseded(name))]),
  };
}

/**
 * What a teacher asks for: `complete=60&pass=80`, parts in any order, each with a default.
 * `complete`: the share of cards, in per cent, that is answered when the topic is; `pass`: the share known from which
 * it is passed, null for never.
 */
export function rules(text) {
  const found = { complete: 100, pass: null };
  for (const part of String(text ?? "").split(/[\s&;,]+/)) {
    const [name, value] = part.split("=", 2);
    const share = /^\d{1,3}$/.test(value) && Number(value) <= 100 ? Number(value) : null;
    if (name === "complete" && share !== null) found.complete = share;
    else if (name === "pass" && share !== null) found.pass = share;
  }
  return found;
}

/**
 * How far the student is. `cards` are pairs of an id and whether the page marks the card. Once a topic is done or
 * passed it stays so: who goes on practising cannot lose it.
 */
export function judged(state, cards, { complete, pass }) {
  const marked = cards.filter(([, isMarked]) => isMarked);
  const counted = marked.length ? marked : cards;
  const nAnswered = cards.filter(([id]) => state.answers.has(id)).length;
  // A student's own marks never count. If there are no others, the score is the share of cards answered.
  const nKnown = marked.length ? marked.filter(([id]) => state.answers.get(id) === true).length : nAnswered;
  const share = counted.length ? nKnown / counted.length : 0;

  const nAnswersNeeded = Math.max(1, nNeeded(cards.length, complete));
  const nKnownNeeded = nNeeded(counted.length, pass ?? 0);
  const hasAnsweredEnough = nAnswered >= nAnswersNeeded;
  const isDone = state.isDone || hasAnsweredEnough;
  // Not `isDone`, which may date from a package with other cards.
  const isPassed = state.isPassed || (hasAnsweredEnough && pass !== null && nKnown >= nKnownNeeded);
  // The LMS still has the score that the retired answers gave, which must be replaced.
  const hasScore = nAnswered > 0 || state.retired.size > 0;

  return {
    nCards: cards.length,
    counted,
    nCounted: counted.length,
    nAnswered,
    nAnswersNeeded,
    nKnown,
    nKnownNeeded,
    share,
    pass,
    hasScore,
    hasAnsweredEnough,
    isDone,
    isPassed,
  };
}

/** Returns the fewest of `n` cards that make up this percentage. */
function nNeeded(n, percentage) {
  // An LMS's mastery score of 0.55 arrives as 55.00000000000001.
  const roundingError = 1e-9;
  return Math.ceil((n * percentage) / 100 - roundingError);
}
