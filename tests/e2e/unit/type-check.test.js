// `npm run types` checks only the scripts that opt in, so this makes sure that every new script does.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const ROOT = new URL("../../../", import.meta.url);
const read = (path) => readFileSync(new URL(path, ROOT), "utf8");

test("every script in static/ that the linter covers starts with `// @ts-check`", () => {
  const paths = readdirSync(new URL("static", ROOT), { recursive: true }).map((path) => `static/${path}`);
  const linted = paths.filter((path) => path.endsWith(".js") && !read("biome.jsonc").includes(`"!${path}"`));
  assert.ok(linted.length > 0);
  assert.deepEqual(linted.filter((path) => !read(path).startsWith("// @ts-check\n")), []);
});
