// Checks that the LMS packages still read the states that released packages saved.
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
