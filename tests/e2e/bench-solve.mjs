// Measures an edit on a sheet of Solve for `cargo xtask bench problems`: node bench-solve.mjs <sheet's URL> <key> <text> <text>
// Puts the two texts into the given by turns, and prints the median and the worst time from the input to the paint.
import { chromium } from "@playwright/test";

const EDITS = 24;
const PAUSE_MS = 60;
const [address, key, ...texts] = process.argv.slice(2);
const args = ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"];

/**
 * In the page: enters a text just before a frame, and returns the milliseconds until that frame is painted.
 * @param {HTMLInputElement | HTMLTextAreaElement} field
 * @param {[string, number]} edit The text, and the pause before it in milliseconds.
 * @returns {Promise<number>}
 */
async function timeEdit(field, [text, pauseMs]) {
  const working = document.querySelector(".sheet-working");
  const before = working.textContent;
  await new Promise((resolve) => setTimeout(resolve, pauseMs));
  await new Promise(requestAnimationFrame);

  const start = performance.now();
  field.value = text;
  field.dispatchEvent(new InputEvent("input", { bubbles: true }));
  // A message that is posted within a frame arrives after its paint.
  const channel = new MessageChannel();
  channel.port2.postMessage(null);
  await new Promise((resolve) => {
    channel.port1.onmessage = resolve;
  });
  const ms = performance.now() - start;

  if (working.textContent === before) throw new Error(`the working did not change for ${text}`);
  return ms;
}

const browser = await chromium.launch({ executablePath: process.env.FAULTLINE_CHROME, args });
const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
await page.goto(address);
await page.locator("html[data-app=ready] #answer .answers").waitFor();

const times = [];
for (let nth = 0; nth < EDITS; nth += 1) {
  times.push(await page.locator(`#given-${key}`).evaluate(timeEdit, [texts[nth % texts.length], PAUSE_MS]));
}
times.sort((a, b) => a - b);
console.log(`edit-1x ${times[EDITS / 2]}\nedit-1x-worst ${times.at(-1)}`);
await browser.close();
