// Checks that the LMS packages still read the states that released packages saved, and lose no answer.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

// Older versions of Node load a `.js` file as a module only if a package.json says so.
const folder = mkdtempSync(join(tmpdir(), "faultline-course-"));
cpSync(new URL("../../../static/course", import.meta.url), folder, { recursive: true });
writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
const singleFormat = await import(pathToFileURL(join(folder, "state.js")));
const { combinedFormat } = await import(pathToFileURL(join(folder, "combined-state.js")));
const { longestState, stateFormat } = await import(pathToFileURL(join(folder, "state-format.js")));
rmSync(folder, { recursive: true });

const UNITS = [{ id: "cap", steps: [{ path: "topics/cap/" }], cards: [["what-is-c", true], ["what-is-a", true]] }];
const PROGRAM = "c=wait-for-two&p=function+read(key)+%7B+reply(1)%3B+%7D";
const PROGRESS = {
  ...singleFormat.fresh(),
  at: "cards/cap/?card=what-is-c",
  seen: ["topics/cap/"],
  isDone: true,
  isPassed: true,
  answers: new Map([["what-is-c", true], ["what-is-a", false]]),
};

for (const [file, format, rest] of [
  ["course-1.txt", singleFormat, { work: PROGRAM }],
  ["course-2.txt", combinedFormat(UNITS), { unit: "cap", programs: new Map([["wait-for-two", PROGRAM]]) }],
]) {
  test(`${file} loads whole`, () => {
    const text = readFileSync(new URL(`../../saved/${file}`, import.meta.url), "utf8").trimEnd();
    assert.deepEqual(format.read(text), { ...PROGRESS, ...rest });
  });
}

test("only a program that was saved without a language opens as one in the old language", () => {
  assert.equal(singleFormat.programQuery(PROGRAM), `${PROGRAM}&language=legacy`);
  for (const query of ["c=raft", `${PROGRAM}&language=js`, `${PROGRAM}&language=legacy`]) {
    assert.equal(singleFormat.programQuery(query), query);
  }
});

const CAP = {
  id: "cap",
  steps: [{ path: "labs/cap/" }, { path: "cards/cap/" }],
  cards: [["what-is-c", true], ["what-is-a", true], ["what-is-p", true]],
};
const DECK = {
  id: "deck",
  isOwn: true,
  steps: [{ path: "own/deck/" }],
  cards: [["own-deck--one", true], ["own-deck--two", true], ["own-deck--three", true]],
};

// In these states, each unit's second card was answered wrongly, and its third has left the package.
for (const [file, units, itemOf] of [
  ["course-1-retired.txt", [CAP], ([unit]) => unit],
  ["course-2-retired.txt", [CAP, DECK], (units) => ({ units })],
]) {
  test(`${file} loads whole, and its retired answers count again when their cards return`, () => {
    const text = readFileSync(new URL(`../../saved/${file}`, import.meta.url), "utf8").trimEnd();
    const answersTo = (units) => new Map(units.flatMap(({ cards }) => cards.map(([id], n) => [id, n !== 1])));
    const shortened = units.map((unit) => ({ ...unit, cards: unit.cards.slice(0, 2) }));
    const { read, write } = stateFormat(itemOf(shortened));

    const state = read(text);
    assert.deepEqual(state.answers, answersTo(shortened));
    assert.deepEqual([state.at, state.seen], ["cards/cap/?card=what-is-c", ["labs/cap/"]]);
    assert.deepEqual(state.places, new Map([["labs/cap/", "step=3"]]));
    assert.equal(write(state, 4096), text);
    assert.deepEqual(stateFormat(itemOf(units)).read(text).answers, answersTo(units));
  });
}

test("an answer that was saved under a step's number moves to the step's id", () => {
  const story = { ...UNITS[0], isOwn: true, cards: [["b", true, "what-is-a"], ["new", true, null], ["a", true, "what-is-c"]] };
  for (const [file, item] of [["course-1.txt", story], ["course-2.txt", { units: [story] }]]) {
    const { read, write } = stateFormat(item);
    const state = read(readFileSync(new URL(`../../saved/${file}`, import.meta.url), "utf8").trimEnd());
    assert.deepEqual(read(write(state, Infinity)).answers, new Map([["a", true], ["b", false]]));
  }
});

/**
 * Returns a lecturer's deck, and the state of a student who knows every other card of it.
 * @param {number} nCards
 */
function answeredDeck(nCards) {
  const cards = Array.from({ length: nCards }, (_, n) => [`own-deck--${(n * 7919).toString(36)}`, true]);
  const deck = { id: "deck", isOwn: true, steps: [{ path: "own/deck/" }], cards };
  return { deck, state: { ...singleFormat.fresh(), answers: new Map(cards.map(([id], n) => [id, n % 2 === 0])) } };
}

test("every answer fits into the longest state, even among so many cards that hashes collide", () => {
  const { deck, state } = answeredDeck(15_000);
  const { read, write } = stateFormat(deck);
  assert.deepEqual(read(write(state, longestState(deck))).answers, state.answers);
});

test("a state that is too long loses only its oldest answers", () => {
  const { deck, state } = answeredDeck(1100);
  const { read, write } = stateFormat(deck);
  const text = write(state, 4096);
  assert.ok(text.length <= 4096);
  assert.deepEqual(read(text).answers, new Map([...state.answers].slice(0, 1021)));
});
