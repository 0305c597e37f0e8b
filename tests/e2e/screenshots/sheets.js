// @ts-check
// Arranges shots in rows on contact sheets, which the browser renders from HTML.

/** @import { Browser } from "@playwright/test" */
/** @import { Shot } from "./capture.js" */
/** @import { Screen } from "./screens.js" */
/**
 * A shot, or a slice of one that is taller than a sheet. `offset` and `height` are in the shot's pixels.
 * @typedef {{ shot: Shot, label: string, offset: number, height: number }} Cell
 */
/** @typedef {{ file: string, shots: Shot[] }} Sheet */

/** Image viewers shrink anything much larger until its text is illegible. */
const SHEET = { width: 2000, maxHeight: 2040 };
const GAP = 10;
const LABEL_HEIGHT = 24;

const STYLE = `
  body { display: flex; flex-wrap: wrap; align-items: start; gap: ${GAP}px; margin: 0; padding: ${GAP}px 0 ${GAP}px ${GAP}px; background: #444; }
  figure { margin: 0; }
  figcaption { overflow: hidden; color: white; font: bold 15px/${LABEL_HEIGHT}px sans-serif; white-space: nowrap; text-overflow: ellipsis; }
  svg { display: block; }
  line { stroke: #e000e0; stroke-width: 2; stroke-dasharray: 10 8; }
  rect { fill: none; stroke: red; stroke-width: 2; }
`;

/**
 * Writes `<name>-1.png`, `<name>-2.png` and so on into `dir`.
 * @param {Browser} browser
 * @param {Shot[]} shots
 * @param {Screen} screen
 * @param {string} dir
 * @param {string} name
 * @returns {Promise<Sheet[]>}
 */
export async function writeSheets(browser, shots, screen, dir, name) {
  const scale = (Math.floor((SHEET.width - GAP) / screen.nColumns) - GAP) / screen.width;
  const maxCellHeight = Math.floor((SHEET.maxHeight - 2 * GAP - LABEL_HEIGHT) / scale);
  const cells = shots.flatMap((shot) => slice(shot, maxCellHeight));
  const page = await browser.newPage({ viewport: { width: SHEET.width, height: 1 } });
  const sheets = [];
  for (const [index, onSheet] of paginate(cells, screen.nColumns, scale).entries()) {
    const file = `${name}-${index + 1}.png`;
    await page.setContent(`<!doctype html><style>${STYLE}</style>${onSheet.map((cell) => figure(cell, screen, scale)).join("")}`);
    await page.screenshot({ path: `${dir}/${file}`, fullPage: true });
    sheets.push({ file, shots: onSheet.filter(({ offset }) => offset === 0).map(({ shot }) => shot) });
  }
  await page.close();
  return sheets;
}

/**
 * @param {Shot} shot
 * @param {number} maxHeight
 * @returns {Cell[]}
 */
function slice(shot, maxHeight) {
  const count = Math.ceil(shot.height / maxHeight);
  return Array.from({ length: count }, (_, index) => ({
    shot,
    label: count > 1 ? `${shot.label} (${index + 1} of ${count})` : shot.label,
    offset: index * maxHeight,
    height: Math.min(maxHeight, shot.height - index * maxHeight),
  }));
}

/**
 * Returns the cells of each sheet.
 * @param {Cell[]} cells
 * @param {number} nColumns
 * @param {number} scale
 */
function paginate(cells, nColumns, scale) {
  /** @type {Cell[][]} */
  const sheets = [];
  let freeHeight = 0;
  for (let start = 0; start < cells.length; start += nColumns) {
    const row = cells.slice(start, start + nColumns);
    const rowHeight = LABEL_HEIGHT + Math.max(...row.map(({ height }) => height)) * scale + GAP;
    if (rowHeight > freeHeight) {
      sheets.push([]);
      freeHeight = SHEET.maxHeight - GAP;
    }
    sheets.at(-1)?.push(...row);
    freeHeight -= rowHeight;
  }
  return sheets;
}

/**
 * Renders a cell with its label, outlines around its problems and a dashed line at the bottom of the first screen.
 * @param {Cell} cell
 * @param {Screen} screen
 * @param {number} scale
 */
function figure({ shot, label, offset, height }, screen, scale) {
  const outlines = shot.problems
    .flatMap(({ box }) => box ?? [])
    .map(({ left, top, right, bottom }) => `<rect x="${left - 3}" y="${top - 3}" width="${right - left + 6}" height="${bottom - top + 6}"/>`);
  // The view box is in the page's coordinates.
  return `<figure style="width: ${screen.width * scale}px">
    <figcaption>${label.replaceAll("&", "&amp;").replaceAll("<", "&lt;")}</figcaption>
    <svg viewBox="0 ${offset} ${screen.width} ${height}">
      <image href="data:image/png;base64,${shot.png}"/>
      <line x2="${screen.width}" y1="${screen.height - 1}" y2="${screen.height - 1}"/>
      ${outlines.join("")}
    </svg>
  </figure>`;
}
