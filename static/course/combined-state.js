// @ts-check
// The saved state of a package that combines all topics, or all challenges, into one LMS item, and of a lecturer's
// own story or deck.
//
//   2;unit=cap;at=cards/cap/?card=what-is-c;cap=Qx7_b2Lk.9fTe.m0Aa;quorums=.Zr4w.
//   2;unit=wait-for-two;at=write/;wait-for-two=h3Kd..;program=wait-for-two:c=wait-for-two&p=function+write…
//
// SCORM 1.2 keeps only 4,096 characters, and the ids of all cards need three times as many. So each unit (a topic or
// a challenge) lists the four-character hashes of its known cards, its unknown cards and its visited steps. Unlike a
// position, a hash still identifies its card after a new version of the package has added or removed others.

import { fresh } from "./state.js";

/**
 * @typedef {object} Unit
 * @property {string} id
 * @property {{ path: string }[]} steps
 * @property {[id: string, isAutoGraded: boolean, formerId?: string | null][]} cards
 */

/**
 * @typedef {object} State
 * @property {string} unit The id of the open unit.
 * @property {string} at The path of the open step.
 * @property {string[]} seen The paths of the visited steps.
 * @property {boolean} isDone
 * @property {boolean} isPassed
 * @property {Map<string, boolean>} answers Whether the last answer was right, by card id.
 * @property {Map<string, string>} programs The editor's query by unit id, most recently edited first.
 */

const VERSION = "2";
const HASH_LENGTH = 4;
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/**
 * Returns the reader and writer for the state of these units. They have the same signatures as those in `state.js`.
 * @param {Unit[]} units
 */
export function combinedFormat(units) {
  return {
    /** @param {string | null} text */
    read: (text) => read(units, text ?? ""),
    /** @type {(state: State, max: number) => string} */
    write: (state, max) => write(units, state, max),
  };
}

/**
 * Serialises a state in at most `max` characters. Programs come last, and those that do not fit are left out.
 * If the rest is still too long, so are the oldest answers.
 * @param {Unit[]} units
 * @param {State} state
 * @param {number} max
 * @returns {string}
 */
function write(units, state, max) {
  const flags = [state.isDone && "done", state.isPassed && "passed"];
  const position = [state.unit && `unit=${state.unit}`, state.at && `at=${state.at}`];
  const progress = units.map((unit) => writeUnit(unit, state));
  const programs = [...state.programs].map(([id, query]) => `program=${id}:${query.replaceAll(";", "%3B")}`);
  let text = [VERSION, ...flags, ...position, ...progress].filter(Boolean).join(";");
  if (text.length > max && state.answers.size > 0) {
    const nDropped = Math.ceil((text.length - max) / HASH_LENGTH);
    return write(units, { ...state, answers: new Map([...state.answers].slice(0, -nDropped)) }, max);
  }
  for (const part of programs) {
    if (text.length + 1 + part.length <= max) text += `;${part}`;
  }
  return text;
}

/**
 * Serialises the progress in one unit, or returns an empty string if there is none.
 * @param {Unit} unit
 * @param {State} state
 */
function writeUnit({ id, steps, cards }, { answers, seen }) {
  const hashes = [...cardHashes(cards)];
  const lists = [
    hashes.filter(([card]) => answers.get(card) === true).map(([, short]) => short),
    hashes.filter(([card]) => answers.get(card) === false).map(([, short]) => short),
    steps.map(({ path }) => path).filter((path) => seen.includes(path)).map(hash),
  ];
  return lists.flat().length ? `${id}=${lists.map((list) => list.join("")).join(".")}` : "";
}

/**
 * Parses a state. Skips whatever it does not recognise, so that the rest is not lost.
 * @param {Unit[]} units
 * @param {string} text
 * @returns {State}
 */
function read(units, text) {
  /** @type {State} */
  const state = fresh();
  const [version, ...parts] = text.split(";");
  if (version !== VERSION) return state;
  for (const part of parts) {
    const [name, value = ""] = part.split(/=(.*)/s, 2);
    const unit = units.find(({ id }) => id === name);
    if (unit) readUnit(unit, value, state);
    else if (name === "done") state.isDone = true;
    else if (name === "passed") state.isPassed = true;
    else if (name === "unit") state.unit = value;
    else if (name === "at") state.at = value;
    else if (name === "program") {
      const [id, query] = value.split(/:(.*)/s, 2);
      if (query) state.programs.set(id, query);
    }
  }
  return state;
}

/**
 * Adds the progress in one unit to `state`.
 * @param {Unit} unit
 * @param {string} text
 * @param {State} state
 */
function readUnit({ steps, cards }, text, state) {
  const [known, unknown, seen] = text.split(".").map((list) => new Set(list.match(/.{4}/g)));
  const hashes = cardHashes(cards);
  const inUse = new Set(hashes.values());
  for (const [id, , formerId] of cards) {
    const earlier = [hash(id), secondHash(id), hash(formerId ?? id)].filter((short) => !inUse.has(short));
    const saved = [hashes.get(id) ?? "", ...earlier].find((short) => known.has(short) || unknown?.has(short));
    if (saved) state.answers.set(id, known.has(saved));
  }
  const visited = steps.map(({ path }) => path).filter((path) => seen?.has(hash(path)));
  state.seen = [...new Set([...state.seen, ...visited])];
}

/**
 * Returns the hash of each card by its id. Two cards of a large deck can have the same one, and both then use another.
 * @param {Unit["cards"]} cards
 */
function cardHashes(cards) {
  const counts = new Map();
  for (const short of cards.map(([id]) => hash(id))) counts.set(short, (counts.get(short) ?? 0) + 1);
  return new Map(cards.map(([id]) => [id, counts.get(hash(id)) > 1 ? secondHash(id) : hash(id)]));
}

/** @param {string} id */
function secondHash(id) {
  return hash(`${id}:${id}`);
}

/**
 * Returns the top 24 bits of a text's 32-bit FNV-1a hash, as four characters. Saved states depend on this function.
 * @param {string} text
 */
function hash(text) {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return [26, 20, 14, 8].map((shift) => DIGITS[(value >>> shift) & 63]).join("");
}
