// The saved state of the combined course packages, tested on the script that a package ships.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "@playwright/test";
import { courseOf, unpack } from "../support/course.js";

const SCORM_12_LIMIT = 4096;
// Deployed packages hold texts in this format. The published FNV-1a hashes of "a" and "foobar" start with e40c29 and
// bf9cf9, which are 5Awp and v5z5 in Base64.
const SAVED = "2;done;unit=cap;at=cards/cap/?card=a;cap=5Awp.v5z5.;program=raft:c=raft&p=x:1%3By";

const unit = (id, ...cards) => ({ id, steps: [{ path: `topics/${id}/` }], cards: cards.map((card) => [card, true]) });
const UNITS = [unit("cap", "a", "foobar", "c"), unit("raft", "d")];

let unpacked;
let combinedFormat;
test.beforeAll(async ({ browser }) => {
  unpacked = await unpack(browser, "faultline-scorm12-all-topics");
  writeFileSync(join(unpacked.folder, "package.json"), '{ "type": "module" }');
  ({ combinedFormat } = await import(pathToFileURL(join(unpacked.folder, "course/combined-state.js"))));
});
test.afterAll(() => unpacked.remove());

test("a released text is read, and written back unchanged", () => {
  const { read, write } = combinedFormat(UNITS);
  const state = read(SAVED);
  expect(state).toMatchObject({ isDone: true, isPassed: false, unit: "cap", at: "cards/cap/?card=a" });
  expect(Object.fromEntries(state.answers)).toEqual({ a: true, foobar: false });
  expect(Object.fromEntries(state.programs)).toEqual({ raft: "c=raft&p=x:1%3By" });
  expect(write(state, Infinity)).toBe(SAVED);
});

test("answers survive a new version that adds, removes and reorders cards", () => {
  const { answers } = combinedFormat([unit("new", "e"), unit("cap", "f", "foobar")]).read(SAVED);
  expect(Object.fromEntries(answers)).toEqual({ foobar: false });
});

test("a program that does not fit is dropped whole, before any answer", () => {
  const { read, write } = combinedFormat(UNITS);
  expect(write(read(SAVED), SAVED.length - 1)).toBe(SAVED.split(";program")[0]);
});

test("damaged parts are skipped, and the rest is kept", () => {
  const { read, write } = combinedFormat(UNITS);
  expect(Object.fromEntries(read("2;;raft;raft=?;program=;what=1;cap=5Awpv5").answers)).toEqual({ a: true });
  for (const text of [null, "", "1;a+", "nonsense"]) expect(write(read(text), Infinity)).toBe("2");
});

test("the answers to all cards of the course fit into SCORM 1.2, and no two cards of a topic share a hash", () => {
  const { units } = courseOf(unpacked, "all-topics");
  const { read, write } = combinedFormat(units);
  const cards = units.flatMap(({ cards }) => cards.map(([id]) => id));
  const seen = [...new Set(units.flatMap(({ steps }) => steps.map(({ path }) => path)))];
  // Each card in turn is the only unknown one. A card with the same hash would make it known.
  const wronglyRestored = cards.filter((unknown) => {
    const answers = new Map(cards.map((id) => [id, id !== unknown]));
    const position = { unit: "fault-tolerance", at: `cards/fault-tolerance/?card=${unknown}` };
    const text = write({ ...read(""), ...position, seen, answers, isDone: true, isPassed: true }, SCORM_12_LIMIT);
    const restored = read(text).answers;
    return cards.some((id) => restored.get(id) !== answers.get(id));
  });
  expect(wronglyRestored).toEqual([]);
});
