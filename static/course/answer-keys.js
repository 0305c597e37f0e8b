// @ts-check
// The keys under which `combined-state.js` saves answers, because there is no room for the cards' ids.
//
// A short key is one hash of a card's id, such as `Qx7_`. A long key is both of its hashes, such as `9fTe+Qx7_`. Two
// cards of a large deck can share a hash, so only a long key tells a card that returns to a package from a new one.

/** @typedef {[id: string, isAutoGraded: boolean, formerId?: string | null]} Card */

export const HASH_LENGTH = 4;
const DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/**
 * Returns the top 24 bits of a text's 32-bit FNV-1a hash, as four characters. Saved states depend on this function.
 * @param {string} text
 */
export function hash(text) {
  let value = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) value = Math.imul(value ^ text.charCodeAt(index), 0x01000193);
  return [26, 20, 14, 8].map((shift) => DIGITS[(value >>> shift) & 63]).join("");
}

/** @param {string} id */
function secondHash(id) {
  return hash(`${id}:${id}`);
}

/**
 * Returns the short key of each card by its id. Cards that share their first hash use their second.
 * @param {Card[]} cards
 */
export function shortKeys(cards) {
  const counts = new Map();
  for (const short of cards.map(([id]) => hash(id))) counts.set(short, (counts.get(short) ?? 0) + 1);
  return new Map(cards.map(([id]) => [id, counts.get(hash(id)) > 1 ? secondHash(id) : hash(id)]));
}

/**
 * Returns the hash of a card that is not its short key.
 * @param {string} id
 * @param {string} shortKey
 */
export function otherHash(id, shortKey) {
  return shortKey === hash(id) ? secondHash(id) : hash(id);
}

/**
 * Returns the key of a card with one or two known hashes. They are sorted, because either can have been the short key.
 * @param {string[]} hashes
 */
export function keyOf(hashes) {
  return [...hashes].sort().join("+");
}

/** @param {string} key */
export function hashesOf(key) {
  return key.split("+");
}

/** @param {string} id */
export function longKey(id) {
  return keyOf([hash(id), secondHash(id)]);
}

/**
 * Returns the id of the card that each key stands for, including the keys that earlier packages may have used.
 * A key that fits several cards stands for none.
 * @param {Card[]} cards
 */
export function keyOwners(cards) {
  /** @type {Map<string, string | null>} */
  const owners = new Map();

  for (const [id, , formerId] of cards) {
    const keys = new Set([longKey(id), hash(id), secondHash(id)]);
    if (formerId) keys.add(longKey(formerId)).add(hash(formerId));
    for (const key of keys) owners.set(key, owners.has(key) ? null : id);
  }

  for (const [id, key] of shortKeys(cards)) owners.set(key, id);
  return owners;
}

/**
 * Returns the name of an answer in a state's `retired`.
 * @param {string} unitId
 * @param {string} key
 */
export function retiredName(unitId, key) {
  return `${unitId}:${key}`;
}

/**
 * Returns the names under which another copy of a state may have the same retired answer: this one, and its short forms.
 * @param {string} name A result of `retiredName`, or a card's id.
 */
export function retiredAliases(name) {
  const [unitId, key] = name.split(":");
  if (key === undefined) return [name];
  return [name, ...hashesOf(key).map((short) => retiredName(unitId, short))];
}
