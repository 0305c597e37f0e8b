// @ts-check
// Chooses the format of an LMS item's saved state, and works out how long that state can get.

import { longKey, retiredName } from "./answer-keys.js";
import { combinedFormat, writeEssentials } from "./combined-state.js";
import * as singleFormat from "./state.js";

/** @typedef {import("./combined-state.js").Unit} Unit */
/** @typedef {Unit | { units: Unit[] }} Item */

/**
 * The most characters that an LMS keeps of a state, by standard. cmi5 sets no limit, but some record stores do.
 * @type {Record<string, number>}
 */
export const STATE_MAX = { scorm12: 4096, scorm2004: 64000, cmi5: 64000 };

/**
 * Returns the reader and writer for an item's state.
 * @param {Item} item
 */
export function stateFormat(item) {
  if ("units" in item) return combinedFormat(item.units);
  if (!item.isOwn) return { write: singleFormat.write, read: (/** @type {string | null} */ text) => readTopic(item, text) };
  const { read, write } = combinedFormat([item]);
  return { write, read: (/** @type {string | null} */ text) => (text?.startsWith("1;") ? readReleased(item, text) : read(text)) };
}

/**
 * Reads a state in the format of a single topic, and retires the answers to cards that the unit does not have.
 * @param {Unit} unit
 * @param {string | null} text
 */
function readTopic({ cards }, text) {
  const saved = singleFormat.read(text);
  const currentIds = new Map();
  for (const [id, , formerId] of cards) currentIds.set(formerId, id).set(id, id);

  const state = { ...saved, answers: new Map() };
  for (const [id, isRight] of saved.answers) {
    if (currentIds.has(id)) state.answers.set(currentIds.get(id), isRight);
    else state.retired.set(id, isRight);
  }
  return state;
}

/**
 * Reads the state of a lecturer's story or deck in the format of a single topic, which earlier packages saved.
 * @param {Unit} unit
 * @param {string} text
 */
function readReleased(unit, text) {
  const state = readTopic(unit, text);
  const retired = new Map();
  for (const [id, isRight] of state.retired) retired.set(retiredName(unit.id, longKey(id)), isRight);
  return { ...state, retired };
}

/**
 * Returns the most characters that an item's state can need: for a student who has seen and answered everything.
 * @param {Item} item
 */
export function longestState(item) {
  const units = "units" in item ? item.units : [item];
  const cards = units.flatMap((unit) => unit.cards.map(([id]) => id));
  const seen = units.flatMap((unit) => unit.steps.map(({ path }) => path));
  const state = {
    ...singleFormat.fresh(),
    unit: longest(units.map(({ id }) => id)),
    at: `${longest(seen)}?card=${longest(cards)}`,
    seen,
    isDone: true,
    isPassed: true,
    answers: new Map(cards.map((id) => [id, true])),
  };
  const isCombined = "units" in item || item.isOwn;
  const text = isCombined ? writeEssentials(units, state) : singleFormat.write(state, Infinity);
  return text.length;
}

/** @param {string[]} texts */
function longest(texts) {
  return texts.reduce((best, text) => (text.length > best.length ? text : best), "");
}
