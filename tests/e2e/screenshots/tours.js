// @ts-check
// The states of a lab that get a shot. A tour puts the page into each of its states in turn, and yields its label.
import { labChecks } from "../support/lab-checks.js";

/** @import { LabDriver } from "./driver.js" */
/**
 * @typedef {object} Tour
 * @property {string} name Its name in file names.
 * @property {(driver: LabDriver) => AsyncGenerator<string>} states
 */

/** @type {Tour[]} */
export const TOURS = [
  { name: "story", states: storySteps },
  { name: "challenges", states: challenges },
  { name: "tabs", states: tabs },
  { name: "play", states: playSettings },
];

/**
 * Visits each step and the summary. A question that the next step answers gets its first choice. A step that shows its
 * own outcome is also visited after each of its choices, or after "Show me".
 * @param {LabDriver} driver
 */
async function* storySteps(driver) {
  const { page } = driver;
  await driver.open("step=1");
  const steps = page.locator(".story-steps button");
  const moves = page.locator(".story .moves > button");
  const firstChoice = page.locator(".story .guess").first();
  const count = await steps.count();
  yield "step=1";
  for (let index = 1; index < count; index += 1) {
    const hasOutcomes = await page.locator(".story .say .ask").isVisible();
    const answers = hasOutcomes ? await moves.allTextContents() : [];
    for (const [nth, answer] of answers.entries()) {
      if (nth > 0) await driver.press(steps.nth(index - 1));
      await driver.press(moves.nth(nth));
      yield `step=${index}, after “${answer}”`;
    }
    const isQuestion = !hasOutcomes && (await firstChoice.count()) > 0;
    await driver.press(isQuestion ? firstChoice : steps.nth(index));
    yield `step=${index + 1 < count ? index + 1 : "summary"}${isQuestion ? "&guess=1" : ""}`;
  }
}

/**
 * Visits the list, each prediction before and after its answer, and each goal at its start and with its solution.
 * @param {LabDriver} driver
 */
async function* challenges(driver) {
  const { page } = driver;
  await driver.open("mode=challenges");
  yield "mode=challenges";
  const entries = page.locator(".tasks > li > button");
  const firstChoice = page.locator(".beside .guess").first();
  /** @param {string} name */
  const button = (name) => page.locator(".beside").getByRole("button", { name, exact: true });
  for (const [index, title] of (await entries.locator("> span:first-of-type").allTextContents()).entries()) {
    if (index > 0) await page.locator(".modes > button").last().dispatchEvent("click");
    await driver.press(entries.nth(index));
    const id = new URL(page.url()).searchParams.get("challenge");
    const label = id ? `challenge=${id}` : title;
    yield label;
    if (await firstChoice.count()) {
      await driver.press(firstChoice);
      yield `${label}&guess=1`;
      continue;
    }
    let help;
    for (const [name, value] of Object.entries({ "Give me a hint": "hint", "Show me": "solution" })) {
      if (!(await button(name).count())) continue;
      await driver.press(button(name));
      help = value;
    }
    if (help) yield `${label}&help=${help}`;
  }
}

/**
 * Opens each tab in Play, where no question conceals its content.
 * @param {LabDriver} driver
 */
async function* tabs(driver) {
  await driver.open("mode=play");
  for (const tab of await driver.page.locator(".drawer-names > :not(:first-child, [hidden])").all()) {
    await driver.press(tab);
    yield `Tab: ${await tab.evaluate((button) => button.firstChild?.textContent)}`;
    const details = driver.page.locator(".drawer.open .theory-details > summary");
    if (!(await details.count())) continue;
    await driver.press(details);
    yield "Tab: Theory, with its detailed tables";
  }
}

/**
 * Visits Play at its start, with all sliders at either end, and in the `otherStates` of the lab's `checks.json`.
 * @param {LabDriver} driver
 */
async function* playSettings(driver) {
  await driver.open("mode=play");
  yield "mode=play";
  for (const end of /** @type {const} */ (["min", "max"])) {
    await driver.open("mode=play");
    if (await moveSliders(driver, end)) yield `Play, all sliders at their ${end}imum`;
  }
  for (const query of labChecks(driver.lab).otherStates) {
    await driver.open(query);
    yield query;
  }
}

/**
 * Moves every setting's slider to one end, including those in closed tabs. Returns whether any has moved.
 * @param {LabDriver} driver
 * @param {"min" | "max"} end
 */
async function moveSliders(driver, end) {
  let hasMoved = false;
  // Twice, because one slider can change the range of another, or add one.
  for (let pass = 0; pass < 2; pass += 1) {
    const ids = await driver.page.locator(".slider > input[id]").evaluateAll((sliders) => sliders.map(({ id }) => id));
    for (const id of ids) hasMoved = (await driver.page.evaluate(moveSlider, { id, end })) || hasMoved;
    await driver.settle();
  }
  return hasMoved;
}

/**
 * Runs in the page. Returns whether the slider has moved.
 * @param {{ id: string, end: "min" | "max" }} move
 */
function moveSlider({ id, end }) {
  const slider = document.querySelector(`.slider > input[id="${id}"]`);
  if (!(slider instanceof HTMLInputElement) || slider.disabled || slider.value === slider[end]) return false;
  slider.value = slider[end];
  for (const type of ["input", "change"]) slider.dispatchEvent(new Event(type, { bubbles: true }));
  return true;
}
