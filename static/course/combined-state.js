// @ts-check
// The saved state of a package that combines all topics, or all challenges, into one LMS item, and of a lecturer's
// own story or deck.
//
//   2;unit=cap;at=cards/cap/?card=what-is-c;cap=Qx7_b2Lk.9fTe.m0Aa;quorums=.Zr4w.
//   2;unit=wait-for-two;at=write/;wait-for-two=h3Kd..;program=wait-for-two:c=wait-for-two&p=function+write…
//   2;unit=deck;at=own/deck/;deck=Qx7_.9fTe.;retired=cap:Zr4w...;place=labs/cap/?step=3;checks=deck:b2Lkm0Aa
//
// SCORM 1.2 keeps only 4,096 characters, and the ids of all cards need three times as many. So each unit (a topic or
// a challenge) lists the four-character hashes of its known cards, its unknown cards and its visited steps. Unlike a
// position, a hash still identifies its card after a new version of the package has added or removed others.
//
// The other parts take what room is left, in this order:
//
//   program   a student's program
//   retired   answers to cards that have left the package: known and unknown ones by short key, then by long key
//   place     the step at which a story was left
//   checks    the other hash of each answer that a unit lists, which makes its key long

import { HASH_LENGTH, hash, hashesOf, keyOf, keyOwners, otherHash, retiredName, shortKeys } from "./answer-keys.js";
import { appendWhatFits, fresh, placeParts, readPlace } from "./state.js";

/**
 * @typedef {object} Unit
 * @property {string} id
 * @property {{ path: string }[]} steps
 * @property {import("./answer-keys.js").Card[]} cards
 * @property {boolean} [isOwn] Whether a lecturer has made it.
 */

/**
 * @typedef {object} State
 * @property {string} unit The id of the open unit.
 * @property {string} at The path of the open step.
 * @property {Map<string, string>} places The query at which each story was left, by its path.
 * @property {string[]} seen The paths of the visited steps.
 * @property {boolean} isDone
 * @property {boolean} isPassed
 * @property {Map<string, boolean>} answers Whether the last answer was right, by card id.
 * @property {Map<string, boolean>} retired The same for cards that have left the package, the latest to leave first.
 * @property {Map<string, string>} programs The editor's query by unit id, most recently edited first.
 */

/**
 * @typedef {object} SavedAnswer
 * @property {string} unitId
 * @property {string} key
 * @property {boolean} isRight
 */

const VERSION = "2";
const UNIT_ID = /^[\w-]+$/;
const HASH = new RegExp(`[\\w-]{${HASH_LENGTH}}`, "g");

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
 * Serialises a state in at most `max` characters. If even its essentials are too long, the oldest answers are left out.
 * @param {Unit[]} units
 * @param {State} state
 * @param {number} max
 * @returns {string}
 */
function write(units, state, max) {
  let text = writeEssentials(units, state);
  if (text.length > max && state.answers.size > 0) {
    const nDropped = Math.ceil((text.length - max) / HASH_LENGTH);
    const answers = new Map([...state.answers].slice(0, -nDropped));
    return write(units, { ...state, answers, retired: new Map() }, max);
  }

  const programs = [...state.programs].map(([id, query]) => `program=${id}:${query.replaceAll(";", "%3B")}`);
  text = appendWhatFits(text, programs, max);

  for (const [unitId, answers] of retiredByUnit(state)) text += writeRetired(unitId, answers, max - text.length);

  text = appendWhatFits(text, placeParts(state), max);

  // A test makes sure that no two cards of a built-in topic share a hash.
  const ownUnits = units.filter((unit) => unit.isOwn);
  for (const unit of ownUnits) text += writeChecks(unit, state, max - text.length);
  return text;
}

/**
 * Serialises what a package must have room for: the flags, the position and the progress in its units.
 * @param {Unit[]} units
 * @param {State} state
 */
export function writeEssentials(units, state) {
  const flags = [state.isDone && "done", state.isPassed && "passed"];
  const position = [state.unit && `unit=${state.unit}`, state.at && `at=${state.at}`];
  const progress = units.map((unit) => writeUnit(unit, state));
  return [VERSION, ...flags, ...position, ...progress].filter(Boolean).join(";");
}

/**
 * Serialises the progress in one unit, or returns an empty string if there is none.
 * @param {Unit} unit
 * @param {State} state
 */
function writeUnit(unit, state) {
  const answered = knownAndUnknown(unit, state).map((cards) => cards.map(([, key]) => key));
  const visited = unit.steps.filter(({ path }) => state.seen.includes(path));
  const lists = [...answered, visited.map(({ path }) => hash(path))];
  return lists.flat().length ? `${unit.id}=${writeLists(lists)}` : "";
}

/**
 * Returns the id and the short key of a unit's known cards, and those of its unknown cards.
 * @param {Unit} unit
 * @param {State} state
 */
function knownAndUnknown({ cards }, { answers }) {
  const keys = [...shortKeys(cards)];
  return [true, false].map((isRight) => keys.filter(([id]) => answers.get(id) === isRight));
}

/** @param {string[][]} lists */
function writeLists(lists) {
  return lists.map((list) => list.join("")).join(".");
}

/** @param {State} state */
function retiredByUnit({ retired }) {
  /** @type {Map<string, SavedAnswer[]>} */
  const groups = new Map();
  for (const [name, isRight] of retired) {
    const [unitId, key] = name.split(":");
    const group = groups.get(unitId) ?? [];
    group.push({ unitId, key, isRight });
    groups.set(unitId, group);
  }
  return groups;
}

/**
 * Serialises as many of a unit's retired answers as fit into `room` characters, with the separator before them.
 * @param {string} unitId
 * @param {SavedAnswer[]} answers
 * @param {number} room
 */
function writeRetired(unitId, answers, room) {
  const head = `;retired=${unitId}:`;
  /** @type {string[][]} */
  const lists = [[], [], [], []];
  const [known, unknown, longKnown, longUnknown] = lists;
  let length = head.length + writeLists(lists).length;

  for (const { key, isRight } of answers) {
    const hashes = hashesOf(key);
    length += hashes.length * HASH_LENGTH;
    if (length > room) break;

    if (hashes.length === 1) (isRight ? known : unknown).push(...hashes);
    else (isRight ? longKnown : longUnknown).push(...hashes);
  }
  return lists.flat().length ? head + writeLists(lists) : "";
}

/**
 * Serialises as many of a unit's checks as fit into `room` characters, with the separator before them.
 * @param {Unit} unit
 * @param {State} state
 * @param {number} room
 */
function writeChecks(unit, state, room) {
  const head = `;checks=${unit.id}:`;
  const nFitting = Math.max(0, Math.floor((room - head.length) / HASH_LENGTH));
  const answered = knownAndUnknown(unit, state).flat();
  const checks = answered.slice(0, nFitting).map(([id, key]) => otherHash(id, key));
  return checks.length ? head + checks.join("") : "";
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

  /** @type {Record<"progress" | "retired" | "checks", Map<string, string>>} */
  const byUnit = { progress: new Map(), retired: new Map(), checks: new Map() };
  for (const part of parts) {
    const [name, value = ""] = part.split(/=(.*)/s, 2);
    const [unitId, rest] = value.split(/:(.*)/s, 2);
    if (name === "done") state.isDone = true;
    else if (name === "passed") state.isPassed = true;
    else if (name === "unit") state.unit = value;
    else if (name === "at") state.at = value;
    else if (name === "place") readPlace(value, state);
    else if (name === "program" && rest) state.programs.set(unitId, rest);
    else if ((name === "retired" || name === "checks") && rest) byUnit[name].set(unitId, rest);
    else if (UNIT_ID.test(name) && !rest) byUnit.progress.set(name, value);
  }

  const listed = [...byUnit.progress].flatMap(([id, lists]) => readListed(id, lists, byUnit.checks.get(id) ?? ""));
  const retired = [...byUnit.retired].flatMap(([id, lists]) => readRetired(id, lists));
  assignAnswers([...listed, ...retired], units, state);

  const visited = units.flatMap((unit) => readVisited(unit, byUnit.progress.get(unit.id) ?? ""));
  state.seen = [...new Set(visited)];
  return state;
}

/**
 * @param {string} text
 * @returns {string[][]}
 */
function readLists(text) {
  return text.split(".").map((list) => list.match(HASH) ?? []);
}

/**
 * Parses the answers that a unit lists. Those with a check get a long key.
 * @param {string} unitId
 * @param {string} text
 * @param {string} checksText
 * @returns {SavedAnswer[]}
 */
function readListed(unitId, text, checksText) {
  const [known, unknown = []] = readLists(text);
  const [checks] = readLists(checksText);

  return [...known, ...unknown].map((short, index) => {
    const key = index < checks.length ? keyOf([short, checks[index]]) : short;
    return { unitId, key, isRight: index < known.length };
  });
}

/**
 * @param {string} unitId
 * @param {string} text
 * @returns {SavedAnswer[]}
 */
function readRetired(unitId, text) {
  const [known, unknown = [], longKnown = [], longUnknown = []] = readLists(text);
  const right = [...known, ...longKeysIn(longKnown)].map((key) => ({ unitId, key, isRight: true }));
  const wrong = [...unknown, ...longKeysIn(longUnknown)].map((key) => ({ unitId, key, isRight: false }));
  return [...right, ...wrong];
}

/** @param {string[]} hashes Two for each key. */
function longKeysIn(hashes) {
  const keys = [];
  for (let index = 0; index + 1 < hashes.length; index += 2) keys.push(keyOf(hashes.slice(index, index + 2)));
  return keys;
}

/**
 * Returns the paths of a unit's visited steps.
 * @param {Unit} unit
 * @param {string} text
 */
function readVisited({ steps }, text) {
  const [, , seen = []] = readLists(text);
  return steps.map(({ path }) => path).filter((path) => seen.includes(hash(path)));
}

/**
 * Gives each saved answer to its card, or retires it if the package has no such card.
 * @param {SavedAnswer[]} saved
 * @param {Unit[]} units
 * @param {State} state
 */
function assignAnswers(saved, units, state) {
  const owners = new Map(units.map(({ id, cards }) => [id, keyOwners(cards)]));

  for (const { unitId, key, isRight } of saved) {
    const id = owners.get(unitId)?.get(key);
    if (!id) {
      state.retired.set(retiredName(unitId, key), isRight);
      continue;
    }

    // A short key may have been another card's, whereas a long key is certain.
    const isCertain = hashesOf(key).length > 1;
    if (isCertain || !state.answers.has(id)) state.answers.set(id, isRight);
  }
}
