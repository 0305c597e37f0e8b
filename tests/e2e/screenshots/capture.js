// @ts-check
// Takes a lab's shots on one screen. A panic or a timeout ends only the tour in which it happens.
import { LabDriver } from "./driver.js";
import { findTextProblems } from "./text-problems.js";
import { TOURS } from "./tours.js";

/** @import { Browser, Page } from "@playwright/test" */
/** @import { Site } from "./driver.js" */
/** @import { Screen } from "./screens.js" */
/** @import { Problem } from "./text-problems.js" */
/** @import { Tour } from "./tours.js" */
/**
 * @typedef {object} Shot
 * @property {string} label
 * @property {string} png The image, in Base64.
 * @property {number} height
 * @property {Problem[]} problems
 */

/** Playwright has no timeout for `evaluate`, which never returns if the page is in an endless loop. */
const STATE_TIMEOUT_MS = 120_000;

/**
 * Returns the shots of each tour, and a message for each tour that failed.
 * @param {Browser} browser
 * @param {Site} site
 * @param {string} lab
 * @param {Screen} screen
 */
export async function captureLab(browser, site, lab, screen) {
  /** @type {Map<string, Shot[]>} */
  const groups = new Map();
  const failures = [];
  let driver = await LabDriver.create(browser, site, lab, screen);
  for (const tour of TOURS) {
    /** @type {Shot[]} */
    const shots = [];
    groups.set(tour.name, shots);
    try {
      await followTour(driver, tour, shots);
    } catch (error) {
      const place = shots.length > 0 ? `after “${shots.at(-1)?.label}”` : "at the start";
      const reason = driver.crash ?? (error instanceof Error ? error.message.split("\n")[0] : String(error));
      failures.push(`${tour.name}, ${place}: ${reason.replace(/\s+/g, " ")} (${driver.page.url()})`);
      await driver.page.close();
      driver = await LabDriver.create(browser, site, lab, screen);
    }
  }
  await driver.page.close();
  return { groups, failures };
}

/**
 * Appends a shot of each of the tour's states to `shots`, so that they survive a failure.
 * @param {LabDriver} driver
 * @param {Tour} tour
 * @param {Shot[]} shots
 */
async function followTour(driver, tour, shots) {
  const states = tour.states(driver);
  for (let state = await withTimeout(states.next()); !state.done; state = await withTimeout(states.next())) {
    shots.push(await withTimeout(takeShot(driver.page, driver.screen, state.value)));
  }
}

/**
 * @param {Page} page
 * @param {Screen} screen
 * @param {string} label
 * @returns {Promise<Shot>}
 */
async function takeShot(page, screen, label) {
  const height = await page.evaluate(() => {
    scrollTo({ top: 0, left: 0, behavior: "instant" });
    return Math.max(document.documentElement.scrollHeight, innerHeight);
  });
  const problems = await findTextProblems(page, "body");
  const image = await page.screenshot({ fullPage: true, clip: { x: 0, y: 0, width: screen.width, height }, caret: "initial" });
  return { label, png: image.toString("base64"), height, problems };
}

/**
 * @template T
 * @param {Promise<T>} work
 * @returns {Promise<T>}
 */
function withTimeout(work) {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error(`timed out after ${STATE_TIMEOUT_MS / 1000} s`)), STATE_TIMEOUT_MS);
    work.then(resolve, reject).finally(() => clearTimeout(timer));
  });
}
