// Checks tests/native/fsrs.txt against ts-fsrs. The native tests check the scheduler against the same table.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { fsrs, Rating } from "ts-fsrs";

const TABLE = new URL("../../native/fsrs.txt", import.meta.url);
const RATINGS = { again: Rating.Again, hard: Rating.Hard, good: Rating.Good, easy: Rating.Easy };
const SCHEDULERS = [0.8, 0.9, 0.97].map((request_retention) => fsrs({ request_retention, enable_fuzz: false }));

/** Formats a row as `rating days, rating days …: stability difficulty interval interval interval`. */
function line(history) {
  let memory = null;
  for (const review of history.split(", ")) {
    const [rating, days] = review.split(" ");
    memory = SCHEDULERS[0].next_state(memory, Number(days), RATINGS[rating]);
  }
  const intervals = SCHEDULERS.map((scheduler) => scheduler.next_interval(memory.stability, 0));
  return `${history}: ${memory.stability.toFixed(6)} ${memory.difficulty.toFixed(6)} ${intervals.join(" ")}`;
}

test("the memory state table matches ts-fsrs", () => {
  const lines = readFileSync(TABLE, "utf8").trim().split("\n");
  assert.ok(lines.length > 200, `the table has only ${lines.length} rows`);
  assert.deepEqual(lines, lines.map((text) => line(text.split(":")[0])));
});
