// Plays a term in which a lecturer repackages a course while a student answers, and checks that no answer is lost or
// moved to another question. The player's own reporter talks to a small SCORM 1.2 runtime.
import assert from "node:assert/strict";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { pathToFileURL } from "node:url";

// Older versions of Node load a `.js` file as a module only if a package.json says so.
const folder = mkdtempSync(join(tmpdir(), "faultline-course-"));
cpSync(new URL("../../../static/course", import.meta.url), folder, { recursive: true });
writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
const states = await import(pathToFileURL(join(folder, "state.js")));
const { stateFormat, STATE_MAX } = await import(pathToFileURL(join(folder, "state-format.js")));
const { Reporter } = await import(pathToFileURL(join(folder, "reporter.js")));
rmSync(folder, { recursive: true });

const N_TERMS = 100;
const N_WEEKS = 12;

/** Returns a function that gives a whole number below its argument (a linear congruential generator). */
function seededRandom(seed) {
  let value = seed;
  return (n) => {
    value = (Math.imul(value, 1664525) + 1013904223) >>> 0;
    return Math.floor((value / 2 ** 32) * n);
  };
}

const numbered = (prefix, n) => Array.from({ length: n }, (_, index) => `${prefix}-${index}`);
const unitOf = (id, cardIds, isOwn) => ({ id, isOwn, steps: [{ path: `own/${id}/` }], cards: cardIds.map((card) => [card, true]) });
const unitsOf = (item) => item.units ?? [item];
const cardsOf = (item) => unitsOf(item).flatMap((unit) => unit.cards);

/** Returns pairs of ids that share their saved hash. */
function collidingIds(nPairs) {
  const idsByText = new Map();
  const found = [];
  for (let n = 0; found.length < 2 * nPairs; n++) {
    const id = `deck-${(n * 7919).toString(36)}`;
    const state = { ...states.fresh(), answers: new Map([[id, true]]) };
    const text = stateFormat({ units: [unitOf("deck", [id], false)] }).write(state, Infinity);
    if (idsByText.has(text)) found.push(idsByText.get(text), id);
    idsByText.set(text, id);
  }
  return found;
}

const COLLIDING = collidingIds(3);

/** A student's record in an LMS, and their browser's storage. */
class Student {
  values = new Map([["cmi.core.student_id", "ada"], ["cmi.launch_data", "pass=60"]]);
  storage = new Map();
  warnings = [];

  /** Opens an item, gives these answers and leaves. Returns the state with which the item opened. */
  async visit(item, answers = [], { isLmsDown = false } = {}) {
    this.#install(isLmsDown);
    const reporter = new Reporter({ id: "course", ...item, standard: "scorm12" }, (text) => this.warnings.push(text));
    const { state, rules } = await reporter.open();
    const opened = structuredClone(state);

    for (const [id, isRight] of answers) states.answer(state, id, isRight);
    const judged = states.judged(state, cardsOf(item), rules);
    Object.assign(state, { isDone: judged.isDone, isPassed: judged.isPassed });

    reporter.report(state, judged);
    await reporter.commit();
    reporter.finish(state, judged);
    return opened;
  }

  get score() {
    return Number(this.values.get("cmi.core.score.raw") ?? 0);
  }

  get status() {
    return this.values.get("cmi.core.lesson_status");
  }

  get wasShortOfRoom() {
    return this.warnings.some((text) => text.includes("no room"));
  }

  #install(isLmsDown) {
    const setValue = (name, text) => {
      if (isLmsDown && name !== "cmi.core.exit") return "false";
      if (name === "cmi.suspend_data" && text.length > STATE_MAX.scorm12) return "false";
      this.values.set(name, text);
      return "true";
    };
    const API = {
      LMSInitialize: () => "true",
      LMSGetValue: (name) => this.values.get(name) ?? "",
      LMSSetValue: setValue,
      LMSCommit: () => "true",
      LMSFinish: () => "true",
      LMSGetLastError: () => "0",
    };
    const localStorage = {
      getItem: (key) => this.storage.get(key) ?? null,
      setItem: (key, text) => this.storage.set(key, text),
      removeItem: (key) => this.storage.delete(key),
    };
    const globals = { window: { API }, location: { href: "https://lms.example/" }, localStorage };
    for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true });
  }
}

/** Returns at least one of the entries, in any order. */
function someOf(entries, random) {
  const left = [...entries];
  const n = 1 + random(entries.length);
  return Array.from({ length: n }, () => left.splice(random(left.length), 1)[0]);
}

/** Returns an item with some of the units, each with some of its cards. */
function repackage(whole, random) {
  const withSomeCards = (unit) => ({ ...unit, cards: someOf(unit.cards, random) });
  if (!whole.units) return withSomeCards(whole);
  return { units: someOf(whole.units, random).map(withSomeCards) };
}

/** Asserts that a state has exactly the latest answers to the item's cards. */
function assertAnswers(state, item, latest, context) {
  for (const [id] of cardsOf(item)) assert.equal(state.answers.get(id), latest.get(id), `${context}: ${id}`);
}

/** Plays one term. The student changes browser whenever the LMS has everything, so that it alone carries the answers. */
async function playTerm(whole, seed) {
  const random = seededRandom(seed);
  const student = new Student();
  const latest = new Map();
  let item = repackage(whole, random);

  for (let week = 1; week <= N_WEEKS; week++) {
    const context = `seed ${seed}, week ${week}`;
    if (random(3) > 0) item = repackage(whole, random);
    const answers = random(4) > 0 ? someOf(cardsOf(item), random).map(([id]) => [id, random(2) === 0]) : [];
    const isLmsDown = random(5) === 0;

    assertAnswers(await student.visit(item, answers, { isLmsDown }), item, latest, context);
    for (const [id, isRight] of answers) latest.set(id, isRight);
    if (isLmsDown) continue;

    const nKnown = cardsOf(item).filter(([id]) => latest.get(id)).length;
    assert.ok(Math.abs(student.score - (100 * nKnown) / cardsOf(item).length) < 0.01, `${context}: the score`);
    student.storage.clear();
  }

  assert.ok(!student.wasShortOfRoom, `seed ${seed}: the warning`);
  assertAnswers(await student.visit(whole), whole, latest, `seed ${seed}, with every card back`);
}

const DECK = unitOf("deck", [...COLLIDING, ...numbered("deck-card", 10)], true);
const TOPIC = unitOf("cap", numbered("cap-card", 20), false);
const STORY = unitOf("story", numbered("story-step", 4), true);

for (const [name, whole] of [["a topic", TOPIC], ["a deck", DECK], ["a combined course", { units: [TOPIC, DECK, STORY] }]]) {
  test(`a term of repackaging ${name} loses and moves no answer`, async () => {
    for (let seed = 1; seed <= N_TERMS; seed++) await playTerm(whole, seed);
  });
}

/** Items of which SCORM 1.2 has room for one half, and not for both. */
const HALVES = [
  ["a topic", (prefix) => unitOf("cap", numbered(`${prefix}-card-with-a-long-name`, 100), false)],
  ["a deck", (prefix) => unitOf("deck", numbered(prefix, 700), true)],
  ["a combined course", (prefix) => ({ units: [unitOf(prefix, numbered(prefix, 700), false)] })],
];

for (const [name, half] of HALVES) {
  test(`in ${name} that is short of room, retired answers give way silently, and stay in the browser`, async () => {
    const [first, second] = [half("first"), half("second")];
    const answersTo = (item) => cardsOf(item).map(([id], index) => [id, index % 3 === 0]);
    const latest = new Map([...answersTo(first), ...answersTo(second)]);
    const student = new Student();

    await student.visit(first, answersTo(first));
    await student.visit(second, answersTo(second));
    assert.ok(!student.wasShortOfRoom);

    const inLms = student.values.get("cmi.suspend_data");
    assertAnswers(stateFormat(second).read(inLms), second, latest, "in the LMS");
    assert.ok(inLms.length > STATE_MAX.scorm12 - 40, "retired answers fill the rest");

    assertAnswers(await student.visit(first), first, latest, "back in the package");
  });
}

test("a retired answer from another browser replaces the one that this browser had no room for", async () => {
  const [, half] = HALVES[1];
  const [small, first, second] = [unitOf("deck", ["first-0"], true), half("first"), half("second")];
  const student = new Student();
  await student.visit(small, [["first-0", false]]);
  const copy = stateFormat(second).write(stateFormat(second).read(student.values.get("cmi.suspend_data")), Infinity);

  const crowded = unitOf("deck", numbered("first", 1015), true);
  await student.visit(crowded, cardsOf(crowded).map(([id]) => [id, true]));
  student.storage.set("faultline.course.deck.ada.programs", copy);
  await student.visit(second);

  assert.equal((await student.visit(first)).answers.get("first-0"), true);
});

test("an answer that an earlier release saved goes to neither of two cards that share its hash", () => {
  const [answered, twin] = COLLIDING;
  const state = { ...states.fresh(), answers: new Map([[answered, true]]) };
  const released = stateFormat({ units: [unitOf("deck", [answered], false)] }).write(state, Infinity);

  const both = stateFormat(unitOf("deck", [answered, twin], true));
  assert.deepEqual(both.read(released).answers, new Map());

  const rewritten = both.write(both.read(released), Infinity);
  assert.deepEqual(stateFormat(unitOf("deck", [answered], true)).read(rewritten).answers, state.answers);
});

test("a deck's answers in the format of a single topic survive the absence of their cards", () => {
  const without = stateFormat(unitOf("deck", ["b"], true));
  const text = without.write(without.read("1;a+,b-"), Infinity);
  assert.deepEqual(stateFormat(unitOf("deck", ["a", "b"], true)).read(text).answers, new Map([["a", true], ["b", false]]));
});

test("a pass outlasts new questions, but having answered the old ones earns none", async () => {
  const before = unitOf("deck", ["a", "b"], true);
  const after = unitOf("deck", ["c", "d", "e"], true);

  const passed = new Student();
  await passed.visit(before, [["a", true], ["b", true]]);
  await passed.visit(after);
  assert.equal(passed.status, "passed");

  const failed = new Student();
  await failed.visit(before, [["a", false], ["b", false]]);
  await failed.visit(after, [["c", true], ["d", true]]);
  assert.equal(failed.status, "incomplete");
  await failed.visit(after, [["e", false]]);
  assert.equal(failed.status, "passed");
});

test("both formats keep the step at which each story was left, if there is room", () => {
  const places = new Map([["labs/cap/", "step=3"], ["own/story/", "step=summary"]]);
  const state = { ...states.fresh(), at: "cards/cap/", places, answers: new Map([["cap-card-0", true]]) };
  for (const item of [TOPIC, { units: [TOPIC] }]) {
    const { read, write } = stateFormat(item);
    assert.deepEqual(read(write(state, Infinity)), state);

    const withoutPlaces = write({ ...state, places: new Map() }, Infinity);
    assert.equal(write(state, withoutPlaces.length), withoutPlaces);
  }
});

test("the cards that students mark themselves never count in the score", () => {
  const share = (cards, answers) => {
    const state = { ...states.fresh(), answers: new Map(Object.entries(answers)) };
    return states.judged(state, cards, { complete: 100, pass: 50 }).share;
  };
  for (const own of [true, false]) {
    assert.equal(share([["marked", true], ["own", false]], { marked: false, own }), 0);
    assert.equal(share([["marked", true], ["own", false]], { marked: true, own }), 1);
    assert.equal(share([["own", false], ["other", false]], { own }), 0.5);
  }
});
