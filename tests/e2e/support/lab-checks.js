// How the checks that every lab must pass apply to one lab.
import { existsSync, readFileSync } from "node:fs";

const DEFAULTS = {
  /** Whether to check saving pictures and printing. */
  checksExport: true,
  /** Whether the lab has a field for a typed number. */
  hasNumberFields: true,
  /** The name of a tab that computes its figures only while it is open. */
  computedTab: "",
  /** The sections whose pictures the lab must offer besides its stage, by their `hide=` names. */
  pictures: [],
  /** Queries that draw something the default state does not. They get their own accessibility and layout check. */
  otherStates: [],
  /** Lockable settings that have no form control in the default state. */
  withoutControl: [],
  /** The sections that only a link reveals: each one's `hide=` name, with such a query. */
  linkOnlyParts: {},
  /** Settings that are edited inside a sentence, as a query that shows the sentence. */
  inlineSettings: "",
};

/** Returns the defaults, overridden by the `checks.json` in the lab's folder if there is one. */
export function labChecks(id) {
  const file = new URL(`../../../labs/${id}/checks.json`, import.meta.url);
  return { ...DEFAULTS, ...(existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {}) };
}
