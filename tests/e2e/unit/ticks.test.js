// Checks tests/native/ticks.txt against d3-array. The native tests check the chart axes against the same table.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { ticks } from "d3-array";

const TABLE = new URL("../../native/ticks.txt", import.meta.url);

/** Formats a row as `from to count: tick tick …`, rounded to the axis precision of six decimals. */
function line([from, to, count]) {
  const shown = ticks(from, to, count).map((tick) => String(Number(tick.toFixed(6))));
  return `${from} ${to} ${count}: ${shown.join(" ")}`.trim();
}

test("the tick table matches d3-array", () => {
  const lines = readFileSync(TABLE, "utf8").trim().split("\n");
  assert.ok(lines.length > 200, `the table has only ${lines.length} rows`);
  const asked = lines.map((text) => text.split(":")[0].split(" ").map(Number));
  assert.deepEqual(lines, asked.map(line));
});
