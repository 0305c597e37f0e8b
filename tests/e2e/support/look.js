// What holds for the look of every page: axe finds nothing, nothing is too wide, a finger finds every target.
import { readFileSync } from "node:fs";
import { expect } from "@playwright/test";

const AXE = readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8");
const TAGS = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];

/**
 * What axe finds wrong, a line each: in a page or `within` a part of it, by the rules that `runOnly` names. A page in a
 * frame has landmarks of its own, and is looked at by itself.
 */
export async function violations(page, { within = "html", runOnly = TAGS } = {}) {
  // Once for a page: reading axe takes longer than most of its runs.
  if (!(await page.evaluate(() => "axe" in globalThis))) await page.evaluate(`${AXE};0`);
  return page.evaluate(
    async ([within, runOnly]) => {
      // Describing all that passes would take it long.
      const options = { runOnly, iframes: false, resultTypes: ["violations"] };
      // No enabled rule reads style sheets, and preloading the development build's `@import`s violates the CSP.
      options.preload = { assets: ["media"] };
      const { violations } = await globalThis.axe.run({ include: within, exclude: "iframe" }, options);
      return violations.flatMap(({ id, help, nodes }) =>
        nodes.map(({ target, failureSummary }) => `${id}: ${help}\n  ${target}\n  ${failureSummary}`),
      );
    },
    [within, runOnly],
  );
}

/**
 * Lays out the panels that wait to be scrolled to: where they are not, axe would measure what they do not show. Of long
 * lists the first entries stand for the others, which are alike and take axe half a minute.
 */
function layOutAll() {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(`
    * { content-visibility: visible !important; }
    :is(ul, ol, dl, tbody) > :nth-child(n + 25) { display: none !important; }
  `);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}

/** In dark, only the colours are others, and a phone has those of a desk. */
export async function expectNoViolations(page) {
  await page.evaluate(layOutAll);
  const isPhone = page.viewportSize().width < 600;
  for (const colorScheme of isPhone ? ["light"] : ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    const runOnly = colorScheme === "light" ? TAGS : ["color-contrast"];
    expect(await violations(page, { runOnly }), colorScheme).toEqual([]);
  }
}

/** Nothing is wider than the page. */
export async function expectToFit(page) {
  const [content, screen] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  expect(content).toBeLessThanOrEqual(screen);
}

/** What is below 24 × 24 pixels (WCAG 2.2, 2.5.8), except for links and terms within a sentence. */
export function smallTargets(page) {
  return page.evaluate(() => {
    const isInSentence = (element) =>
      getComputedStyle(element).display.startsWith("inline") && element.closest("p, li, dd, td, h3") !== null;
    return [...document.querySelectorAll("a, button, input, select, textarea, summary")]
      .map((element) => ({ element, box: element.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0 && (box.width < 24 || box.height < 24))
      .filter(({ element }) => !isInSentence(element))
      .map(({ element, box }) => `${element.outerHTML.slice(0, 80)} ${box.width} × ${box.height}`);
  });
}

/** Texts within an element whose letters have fewer pixels on screen than this, each with its size. */
export function smallLetters(page, selector, least) {
  return page.evaluate(
    ([selector, least]) => {
      const own = (element) => [...element.childNodes].filter((it) => it.nodeType === Node.TEXT_NODE);
      const isSeen = (element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true });
      return [...document.querySelectorAll(`${selector} *`)]
        .map((element) => ({ element, text: own(element).map((it) => it.data).join("").trim() }))
        .filter(({ element, text }) => text && isSeen(element) && element.getBoundingClientRect().width > 1)
        .map(({ element, text }) => {
          // A picture is drawn larger or smaller than its own units.
          const { a, b } = element.getScreenCTM?.() ?? { a: 1, b: 0 };
          return { text, size: parseFloat(getComputedStyle(element).fontSize) * Math.hypot(a, b) };
        })
        .filter(({ size }) => size < least - 0.05)
        .map(({ text, size }) => `${text}: ${size.toFixed(1)} px`);
    },
    [selector, least],
  );
}
