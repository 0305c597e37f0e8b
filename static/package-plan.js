// @ts-check
// Decides what goes into an LMS package: a ready-made one, or that of a lecturer's course.
//
// An LMS keeps a score and a saved state for each item, and matches a new upload to them by the identifiers given here.
// By default, Moodle grades a SCORM package by its best item, so the main downloads combine their units into one item.

import { longestState, STATE_MAX } from "./course/state-format.js";

/**
 * @typedef {object} Unit A topic, a challenge, a story, a deck or the problems, as the player reads it.
 * @property {string} id
 * @property {string} title
 * @property {{ path: string, kind: string, page?: string }[]} steps
 * @property {[id: string, isMarked: boolean][]} cards
 */

/** @typedef {Unit & { subject: string, question: string, files: string[] }} Course A built-in topic or challenge. */

/**
 * @typedef {object} Catalogue What the build says about its archive. `xtask/release/src/lms` writes it.
 * @property {string[]} commonFiles
 * @property {string[]} deckFiles
 * @property {Course[]} courses
 */

/**
 * @typedef {object} ReadyMadeRequest
 * @property {string} standard
 * @property {string} suffix The end of the file's stem: empty, or starting with a hyphen.
 */

/**
 * @typedef {object} OwnRequest
 * @property {string} standard
 * @property {string} name The name of the file to save.
 * @property {string} id
 * @property {string} title
 * @property {boolean} isCombined Whether the LMS gets one item and one score for all units.
 * @property {string} pass The pass mark, in per cent.
 * @property {string[]} chosen The ids of the cards that count. If there are none, all do.
 * @property {({ id: string } | Unit & { file?: string })[]} units A topic has only its id. `file` is a story's or deck's text.
 */

/**
 * @typedef {object} Item A launch page that the LMS tracks: a SCO in SCORM, an assignable unit in cmi5.
 * @property {Unit | { id: string, title: string, units: Unit[] }} data What the player is given.
 * @property {string} description
 */

/**
 * @typedef {object} Plan
 * @property {string} name The name of the file to save.
 * @property {string} identifier
 * @property {string} scope What tells its cmi5 items from those of other packages.
 * @property {string} title
 * @property {string} description
 * @property {number} pass The pass mark, in per cent.
 * @property {Item[]} items
 * @property {string[]} files The paths of the site's files that it needs.
 * @property {Record<string, string>} ownFiles The lecturer's stories and decks, by path.
 */

const USUAL_PASS_MARK = 80;
const OTHER_VERSION = "this page and the site’s packages are from different versions. Reload the page, and try again";

const TOPICS = {
  subject: "topic",
  title: "reliable distributed systems",
  description: "Predict what a cluster will do, run it, break it, and see why.",
  itemisedSuffix: "",
  combined: { id: "all-topics", title: "The whole course" },
};

const CHALLENGES = {
  subject: "challenge",
  title: "write it yourself",
  description: "Write in ten lines what a server does, and see the run that breaks it.",
  itemisedSuffix: "-write",
  combined: { id: "all-challenges", title: "All challenges" },
};

/**
 * Plans the package of one topic or challenge, or of all topics or all challenges.
 * @param {ReadyMadeRequest} request
 * @param {Catalogue} catalogue
 * @returns {Plan}
 */
export function readyMadePlan({ standard, suffix }, catalogue) {
  for (const collection of [TOPICS, CHALLENGES]) {
    const { subject, description, itemisedSuffix, combined } = collection;
    const all = catalogue.courses.filter((course) => course.subject === subject);
    const single = all.find(({ id }) => suffix === `-${id}`);
    const isCombined = suffix === `-${combined.id}`;
    if (!single && !isCombined && suffix !== itemisedSuffix) continue;

    const courses = single ? [single] : all;
    const separateItems = courses.map((course) => ({ data: unitOf(course), description: course.question }));
    const combinedItem = { data: { ...combined, units: courses.map(unitOf) }, description };
    return {
      name: `faultline-${standard}${suffix}.zip`,
      identifier: `faultline${suffix}`,
      scope: subject,
      title: `Faultline: ${(single ?? collection).title}`,
      description,
      pass: USUAL_PASS_MARK,
      items: isCombined ? [combinedItem] : separateItems,
      files: courses.flatMap((course) => course.files),
      ownFiles: {},
    };
  }
  throw new Error(OTHER_VERSION);
}

/**
 * Plans the package of a lecturer's course. It has the files of all topics, because a story can be about any lab.
 * @param {OwnRequest} request
 * @param {Catalogue} catalogue
 * @returns {Plan}
 */
export function ownPlan(request, catalogue) {
  const { standard, name, id, title, isCombined } = request;
  const topics = catalogue.courses.filter((course) => course.subject === TOPICS.subject);
  const files = [...catalogue.deckFiles, ...topics.flatMap((topic) => topic.files)];

  /** @type {Unit[]} */
  const whole = [];
  /** @type {Plan["ownFiles"]} */
  const ownFiles = {};
  for (const requested of request.units) {
    if (!("steps" in requested)) {
      const topic = topics.find((topic) => topic.id === requested.id);
      if (!topic) throw new Error(OTHER_VERSION);
      whole.push(unitOf(topic));
      continue;
    }
    const { file, ...unit } = requested;
    if (unit.steps.some(({ page }) => !files.includes(`site/${page}index.html`))) throw new Error(OTHER_VERSION);
    whole.push(unit);
    if (file !== undefined) ownFiles[`site/own/${unit.id}.toml`] = file;
  }

  const units = whole.map((unit) => withChosenCards(unit, request)).filter((unit) => unit.steps.length > 0);
  const tracked = isCombined ? [{ id, title, units }] : units;
  checkRoom(tracked, units, standard);
  return {
    name,
    identifier: `faultline-${id}`,
    scope: id,
    title,
    description: TOPICS.description,
    pass: Number(request.pass),
    items: tracked.map((data) => ({ data, description: data.title })),
    files,
    ownFiles,
  };
}

/**
 * @param {Course} course
 * @returns {Unit}
 */
function unitOf({ subject, question, files, ...unit }) {
  return unit;
}

/**
 * Returns a unit with only the chosen cards. Stories and problems keep all of theirs.
 * @param {Unit} unit
 * @param {OwnRequest} request
 * @returns {Unit}
 */
function withChosenCards(unit, { chosen, isCombined }) {
  const { steps, cards } = unit;
  if (chosen.length === 0 || steps.every((step) => step.kind !== "cards")) return unit;
  const kept = cards.filter(([id]) => chosen.includes(id));
  if (kept.length > 0) return { ...unit, cards: kept };
  // An item of its own must have something to complete.
  return { ...unit, steps: steps.filter((step) => step.kind !== "cards"), cards: isCombined ? [] : [[`${unit.id}-opened`, false]] };
}

/**
 * Throws if an LMS could not keep all of a student's answers, and says which choice would let it.
 * @param {Item["data"][]} items
 * @param {Unit[]} units
 * @param {string} standard
 */
function checkRoom(items, units, standard) {
  /** @type {(items: Item["data"][], standard: string) => boolean} */
  const fit = (items, standard) => items.every((item) => longestState(item) <= STATE_MAX[standard]);
  if (fit(items, standard)) return;
  const fixes = [fit(items, "scorm2004") && "the format SCORM 2004", fit(units, standard) && "a score for each item"];
  const fix = fixes.filter(Boolean).join(", or ") || "the format SCORM 2004 and a score for each item";
  throw new Error(`this format has no room for a student’s answers to so many cards. Choose ${fix}`);
}
