// @ts-check
// Formats `problems.txt`.

/** @import { Screen } from "./screens.js" */
/** @import { Sheet } from "./sheets.js" */
/** @typedef {{ lab: string, screen: Screen, sheets: Sheet[], failures: string[] }} Section */

/**
 * Returns the report's text and the number of text problems in it.
 * @param {Section[]} sections
 */
export function formatReport(sections) {
  let nProblems = 0;
  const paragraphs = sections.map(({ lab, screen, sheets, failures }) => {
    const problems = problemLines(sheets);
    nProblems += problems.length;
    const lines = [...failures.map((failure) => `FAILED   ${failure}`), ...problems];
    const heading = `${lab}, ${screen.name} (${screen.width} × ${screen.height})`;
    return lines.length > 0 ? [heading, ...lines].join("\n  ") : `${heading}: no problems`;
  });
  return { text: `${paragraphs.join("\n\n")}\n`, nProblems };
}

/**
 * Lists each problem once, with the first shot that shows it.
 * @param {Sheet[]} sheets
 */
function problemLines(sheets) {
  /** @type {Map<string, string>} */
  const places = new Map();
  for (const { file, shots } of sheets) {
    for (const { label, problems } of shots) {
      for (const { kind, text } of problems) {
        const problem = `${kind.padEnd(8)} ${text}`;
        if (!places.has(problem)) places.set(problem, `${file}, ${label}`);
      }
    }
  }
  return [...places].map(([problem, place]) => `${problem}  [${place}]`).sort();
}
