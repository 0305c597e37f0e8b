// Page object for a lab in presenter mode.
import { expectNoProblems } from "../support/layout-probe.js";

/** Returns the locators and actions of presenter mode for a lab's page object. */
export function presenter({ page }) {
  return {
    /** The button that a remote's forward key presses. */
    next: page.locator("[data-hall=next]"),
    pollOptions: page.locator(".ballot .text"),
    correctOption: page.locator(".ballot .right .text"),
    challengeConditions: page.locator(".checks > li:not([hidden])"),
    /** Checks the layout of the slide with this `name`, whose text must have `minFontSize` pixels. */
    expectSlideToFit: (slide) => expectNoProblems(page, slideProblems, slide),

    /** Starts watching the poll. The returned function tells whether the answer has been shown since, however briefly. */
    async watchForAnswer() {
      await page.evaluate(() => {
        globalThis.wasRevealed = false;
        const check = () => (globalThis.wasRevealed ||= document.querySelector(".ballot .right") !== null);
        new MutationObserver(check).observe(document.body, { subtree: true, attributes: true, childList: true });
      });
      return () => page.evaluate(() => globalThis.wasRevealed);
    },
  };
}

/** In the page: lists what is off screen, covered by the button bar, or set smaller than `minFontSize` pixels. */
async function slideProblems({ all, describe, outOfView, unsettled }, { name, minFontSize }) {
  const found = [...unsettled(name), ...(await outOfView([["#picture svg", 0.9]]))];
  const shown = (selector) => all(selector).filter((element) => element.checkVisibility({ visibilityProperty: true }));
  const content = ".say > *, .ballot li, .tally, .stage svg, .working, .beside .setting > *";
  const needed = shown(`${content}, .beside .marked, .hall-bar button`);
  for (const element of needed) {
    const { left, top, right, bottom, width } = element.getBoundingClientRect();
    if (width === 0) continue;
    if (left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1) {
      found.push(`cut off: ${describe(element)}`);
    }
  }
  const bar = document.querySelector(".hall-bar").getBoundingClientRect();
  for (const element of shown(content)) {
    const { bottom, height } = element.getBoundingClientRect();
    if (height > 0 && bottom > bar.top + 1) found.push(`behind the buttons: ${describe(element)}`);
  }
  for (const element of shown(".say > *, .ballot .text, .beside .marked :is(label, output, span)")) {
    const size = parseFloat(getComputedStyle(element).fontSize) * element.currentCSSZoom;
    if (element.textContent.trim() && size < minFontSize) found.push(`${size} px: ${describe(element)}`);
  }
  const stage = document.querySelector(".stage").getBoundingClientRect();
  for (const element of shown(".ballot li")) {
    const { left, top, right, bottom } = element.getBoundingClientRect();
    const overlaps = left < stage.right - 1 && right > stage.left + 1 && top < stage.bottom - 1 && bottom > stage.top + 1;
    if (overlaps) found.push(`behind the stage: ${describe(element)}`);
  }
  if (document.documentElement.scrollHeight > innerHeight + 1) found.push("the page scrolls");
  return [...new Set(found)];
}
