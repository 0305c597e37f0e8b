// Times the availability builder in headless Chromium, for `cargo xtask bench labs`. Times are in milliseconds.
//
//   node bench-builder.mjs <address>    from pointing at the last stage's "+", and from pressing it, to the next paint
import { setTimeout as sleep } from "node:timers/promises";
import { chromium } from "@playwright/test";

const N_ROUNDS = 24;
/** The pause after each step, in which the page does what can wait. */
const PAUSE_MS = 60;
/** How long a page has to fetch what it does once it is idle. */
const SETTLE_MS = 2_000;

/**
 * In the page: previews the addition, makes it and undoes it, again and again.
 * @param {{ nRounds: number, pauseMs: number }} options
 * @returns {Promise<Record<"preview" | "press", number[]>>}
 */
async function rounds({ nRounds, pauseMs }) {
  const caption = () => document.querySelector(".stage-caption")?.textContent;

  /**
   * Sends an event just before a frame, and returns the time until a frame with another caption has been painted.
   * @param {string} selector
   * @param {Event} event
   */
  async function timed(selector, event) {
    await new Promise(requestAnimationFrame);
    const [start, before] = [performance.now(), caption()];
    [...document.querySelectorAll(selector)].at(-1)?.dispatchEvent(event);

    for (;;) {
      const { port1, port2 } = new MessageChannel();
      await new Promise((resolve) => {
        port1.onmessage = resolve;
        port2.postMessage(null);
      });
      if (caption() !== before) break;
      await new Promise(requestAnimationFrame);
    }
    const time = performance.now() - start;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    return time;
  }

  const times = { preview: /** @type {number[]} */ ([]), press: /** @type {number[]} */ ([]) };
  for (let round = 0; round < nRounds; round += 1) {
    // The pointer must have moved on since the last press.
    times.preview.push(await timed(".plus.parallel", new PointerEvent("pointermove", { bubbles: true, clientX: 100 })));
    times.press.push(await timed(".plus.parallel", new MouseEvent("click", { bubbles: true })));
    await timed(".player .undo", new MouseEvent("click", { bubbles: true }));
  }
  return times;
}

const flags = ["--disable-gpu", ...(process.getuid?.() === 0 ? ["--no-sandbox"] : [])];
const browser = await chromium.launch({ executablePath: process.env.FAULTLINE_CHROME, args: flags });
const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
await page.goto(process.argv[2]);
await page.waitForSelector("html[data-app=ready]");
await sleep(SETTLE_MS);

for (const [name, times] of Object.entries(await page.evaluate(rounds, { nRounds: N_ROUNDS, pauseMs: PAUSE_MS }))) {
  console.log(`${name} ${times.sort((a, b) => a - b)[N_ROUNDS / 2]}`);
}
await browser.close();
