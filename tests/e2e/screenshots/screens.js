// @ts-check
// The screens on which every lab is captured.

/**
 * @typedef {object} Screen
 * @property {string} name Its name in file names and in the report.
 * @property {number} width
 * @property {number} height
 * @property {number} nColumns The number of shots in a row of a contact sheet.
 * @property {boolean} [isEmbedded]
 * @property {boolean} [isPhone]
 */

/** @type {Screen[]} */
export const SCREENS = [
  { name: "desktop", width: 1366, height: 650, nColumns: 2 },
  { name: "embed", width: 688, height: 600, nColumns: 3, isEmbedded: true },
  { name: "phone", width: 390, height: 664, nColumns: 5, isPhone: true },
];
