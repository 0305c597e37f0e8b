// @ts-check
// Finds text that overlaps other text, is covered for a while, is clipped or is too small.
import { smallLetters } from "../support/look.js";
import { measureText } from "./measure-text.js";

/** @import { Page } from "@playwright/test" */
/** @import { Box, TextRun } from "./measure-text.js" */
/**
 * @typedef {object} Problem
 * @property {"overlap" | "covered" | "clipped" | "small"} kind
 * @property {string} text The text concerned. With `kind`, it identifies the problem across shots.
 * @property {Box} [box] The area to outline in the shot.
 */

const MIN_FONT_PX = 12;
/** Glyph boxes are estimates, so smaller overlaps and cuts do not count. */
const TOLERANCE_PX = 1.5;
const MAX_QUOTE_LENGTH = 60;

/**
 * Returns the problems of the visible text within `selector`.
 * @param {Page} page
 * @param {string} selector
 * @returns {Promise<Problem[]>}
 */
export async function findTextProblems(page, selector) {
  const runs = await page.evaluate(measureText, selector);
  /** @type {string[]} */
  const small = await smallLetters(page, selector, MIN_FONT_PX);
  return [...overlaps(runs), ...runs.flatMap(clipping), ...small.map(smallText)];
}

/**
 * @param {TextRun[]} runs
 * @returns {Generator<Problem>}
 */
function* overlaps(runs) {
  for (const [index, one] of runs.entries()) {
    for (const other of runs.slice(index + 1)) {
      for (const line of one.lines) {
        const crossed = other.lines.find((otherLine) => intersects(line, otherLine));
        // The same text in the same place is an outline or a highlight.
        if (!crossed || (one.text === other.text && coincides(line, crossed))) continue;
        const text = `${quote(one.text)} and ${quote(other.text)}`;
        yield one.floats || other.floats ? { kind: "covered", text } : { kind: "overlap", text, box: union([line, crossed]) };
      }
    }
  }
}

/**
 * @param {TextRun} run
 * @returns {Problem[]}
 */
function clipping({ text, lines, clippedPx }) {
  return clippedPx > TOLERANCE_PX ? [{ kind: "clipped", text: quote(text), box: union(lines) }] : [];
}

/**
 * @param {string} finding A result of `smallLetters`, such as `Ana: 11.0 px`.
 * @returns {Problem}
 */
function smallText(finding) {
  const colon = finding.lastIndexOf(": ");
  return { kind: "small", text: `${quote(finding.slice(0, colon).replace(/\s+/g, " "))} at ${finding.slice(colon + 2)}` };
}

/**
 * @param {Box} one
 * @param {Box} other
 */
function intersects(one, other) {
  const width = Math.min(one.right, other.right) - Math.max(one.left, other.left);
  const height = Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top);
  return Math.min(width, height) > TOLERANCE_PX;
}

/**
 * @param {Box} one
 * @param {Box} other
 */
function coincides(one, other) {
  return Math.hypot(one.left - other.left, one.top - other.top) < 1;
}

/**
 * @param {Box[]} boxes
 * @returns {Box}
 */
function union(boxes) {
  return boxes.reduce((all, box) => ({
    left: Math.min(all.left, box.left),
    top: Math.min(all.top, box.top),
    right: Math.max(all.right, box.right),
    bottom: Math.max(all.bottom, box.bottom),
  }));
}

/** @param {string} text */
function quote(text) {
  return `“${text.length > MAX_QUOTE_LENGTH ? `${text.slice(0, MAX_QUOTE_LENGTH)}…` : text}”`;
}
