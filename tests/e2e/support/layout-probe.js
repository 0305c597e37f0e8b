// Layout checks that run inside the page. One call measures a whole screen, where a Playwright assertion for each
// element would take several times as long as the app needs to draw it.
import { expect } from "@playwright/test";

/** The helpers that a check receives. This function runs in the page, so it can refer to nothing outside itself. */
function createProbe() {
  const describe = (element) =>
    `${element.localName}.${element.getAttribute("class") ?? ""} “${element.textContent.trim().slice(0, 40)}”`;
  const isShown = (element) => {
    if (getComputedStyle(element).display === "contents") return [...element.children].some(isShown);
    const { width, height } = element.getBoundingClientRect();
    return element.checkVisibility({ visibilityProperty: true }) && width > 0 && height > 0;
  };
  const all = (selector) => [...document.querySelectorAll(selector)];
  const shown = (selector) => all(selector).filter(isShown);
  const ratioInView = (element) =>
    new Promise((resolve) => {
      const observer = new IntersectionObserver(([entry]) => {
        observer.disconnect();
        resolve(entry.intersectionRatio);
      });
      observer.observe(element);
    });

  return {
    all,
    shown,
    describe,
    isShown,

    /** Lists the `[element or selector, ratio]` pairs that have less than that share of their area in view. */
    async outOfView(pairs) {
      const problems = pairs.map(async ([target, least]) => {
        const element = typeof target === "string" ? document.querySelector(target) : target;
        if (!element) return [`missing: ${target}`];
        const ratio = await ratioInView(element);
        return ratio > least - 1e-9 ? [] : [`only ${ratio} in view: ${describe(element)}`];
      });
      return (await Promise.all(problems)).flat();
    },

    /** Lists the reasons why the story's step with this name is not on screen and computed yet. */
    unsettled(name) {
      const current = shown(".story-steps [aria-current=step]")[0]?.ariaLabel;
      if (current !== name) return [`“${current}” is open instead of “${name}”`];
      return shown("progress").map(() => "a computation is still running");
    },

    /** Clicks an element, or lists the reason why a pointer could not. */
    press(element) {
      if (!element || !isShown(element) || element.matches(":disabled, [aria-disabled=true]")) return ["no button to press"];
      element.scrollIntoViewIfNeeded();
      const { x, y, width, height } = element.getBoundingClientRect();
      const hit = document.elementFromPoint(x + width / 2, y + height / 2);
      if (!element.contains(hit)) return [`${describe(element)} is covered by ${hit && describe(hit)}`];
      element.focus({ preventScroll: true });
      element.click();
      return [];
    },
  };
}

/** In the page: repeats a check until it finds no problem or its time is up, and returns its last result. */
async function retry(check) {
  const limit = performance.now() + 30_000;
  let deadline = performance.now() + 5_000;
  for (;;) {
    const problems = await check();
    // A layout gets five seconds, counted from the end of any computation.
    const isComputing = [...document.querySelectorAll("progress")].some((bar) => bar.checkVisibility());
    if (isComputing) deadline = Math.min(limit, performance.now() + 5_000);
    if (problems.length === 0 || performance.now() > deadline) return problems;
    await new Promise((resolve) => setTimeout(resolve, 30));
  }
}

/**
 * Runs `check` in the page until it finds no problem.
 * @template T
 * @param {import("@playwright/test").Page} page
 * @param {(probe: ReturnType<typeof createProbe>, argument: T) => string[] | Promise<string[]>} check
 * @param {T} argument
 */
export async function expectNoProblems(page, check, argument) {
  const json = JSON.stringify(argument);
  expect(await page.evaluate(`(${retry})(() => (${check})((${createProbe})(), ${json}))`), json).toEqual([]);
}

/**
 * Runs `check` once in the page, and returns the problems that it finds.
 * @param {import("@playwright/test").Page} page
 * @param {(probe: ReturnType<typeof createProbe>) => Promise<string[]>} check
 */
export function problemsOf(page, check) {
  return page.evaluate(`(${check})((${createProbe})())`);
}

/** Clicks the `nth` match of a selector from within the page. Fails if it is hidden, disabled or covered. */
export function pressInPage(page, selector, nth) {
  return expectNoProblems(page, ({ all, press }, { selector, nth }) => press(all(selector)[nth]), { selector, nth });
}
