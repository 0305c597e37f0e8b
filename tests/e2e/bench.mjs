// Measures in headless Chromium, for `cargo xtask bench`. One line per result: `name value`, times in milliseconds.
//
//   node bench.mjs load <name> <address>     first paint and start of the app, plain and on a processor slowed 4 times
//   node bench.mjs move <name> <site>        from a press of a link until the next page can be used: from a lesson to its
//                                            lab, right after the lesson was opened, and a while later to the next lab
//   node bench.mjs call <name> <wasm file>   the quickest of some calls of the exported `main`
//   node bench.mjs slide <name> <address>    from a step of the quorum lab's sliders to the next paint
//   node bench.mjs timeout <name> <address>  the same for the slider of the CAP lab
//   node bench.mjs control <name> <address>  the same for the first slider or list beside the picture of any lab
//   node bench.mjs search <name> <address> <guarantee>
//                                            until a run is found that violates the guarantee, and frames a second meanwhile
//   node bench.mjs trials <name> <address>   the same for Raft's thousand runs, once a rule is taken away
//   node bench.mjs brief <name> <address>    the same for the verdict on a design that meets a brief of the store lab
//   node bench.mjs why <name> <address>      from "Why?" to the explanation and to the verified changes, and the longest task
//   node bench.mjs press <name> <address> <selector>
//                                            from a press in a lab's picture to the next paint
//   node bench.mjs live <name> <address>     frames a second while a live run plays
//   node bench.mjs deck <name> <site>        a deck of 2,000 cards with 20 reviews each: until its list stands, until a
//                                            question is asked, until its file or as many notes are previewed, until Quiz
//                                            shows the week with 10,000 reviews, and the longest task meanwhile
//   node bench.mjs beside <site> <other> [selector]
//                                            the quorum lab in one folder and the page in another by turns: until each can
//                                            be used, and from a press of an arrow key on its first slider to the next paint
//   node bench.mjs frames <name> <folder>    a page of another site with six frames of the built site: until the first
//                                            and until all can be used, and the bytes sent, together and each alone
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { chromium } from "@playwright/test";

const RUNS = 5;
const SLOWDOWNS = [1, 4];
/** Steps of a slider, and the pause after each, in which the page does what can wait. */
const STEPS = 24;
const PAUSE_MS = 60;
/** How long a page has to fetch what it does once it is idle. */
const SETTLE_MS = 1_000;
/** How long a reader stays in a lab. */
const REST_MS = 5_000;
/** How long frames are counted. */
const PLAY_MS = 3_000;
/** A slow network: 1.6 Mbit/s, 150 ms. */
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 2e5, uploadThroughput: 2e5 };
/** What can be moved by arrow keys, in pages of any make. */
const SLIDERS = "input[type=range], [role=slider], .ui-slider-handle";
/** `subject` is the guarantee to search for, or the selector of what to press. */
const [kind, name, target, subject] = process.argv.slice(2);

const flags = ["--disable-gpu", "--disable-quic", "--disable-background-networking", "--disable-component-update"];
if (process.getuid?.() === 0) flags.push("--no-sandbox");
const browser = await chromium.launch({ executablePath: process.env.FAULTLINE_CHROME, args: flags });

function median(numbers) {
  return numbers.sort((a, b) => a - b)[Math.floor(numbers.length / 2)];
}

async function slow(page, rate, isSlowNetwork = false) {
  const session = await page.context().newCDPSession(page);
  await session.send("Emulation.setCPUThrottlingRate", { rate });
  if (isSlowNetwork) await session.send("Network.emulateNetworkConditions", SLOW_NETWORK);
}

/** One first visit: nothing cached, nothing stored. */
async function visit(address, slowdown) {
  const context = await browser.newContext({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  await slow(page, slowdown);
  await page.addInitScript(() => {
    const look = () => {
      if (document.documentElement?.dataset.app === "ready") performance.mark("interactive");
    };
    new MutationObserver(look).observe(document, { subtree: true, attributes: true, attributeFilter: ["data-app"] });
  });
  await page.goto(address);
  await page.waitForFunction(() => performance.getEntriesByName("interactive").length > 0);
  // An empty page has painted nothing before the app draws: wait for the paint as well.
  await page.waitForFunction(() => performance.getEntriesByName("first-contentful-paint").length > 0);
  const times = await page.evaluate(() =>
    ["first-contentful-paint", "interactive"].map((entry) => performance.getEntriesByName(entry)[0].startTime),
  );
  await context.close();
  return times;
}

async function load() {
  for (const slowdown of SLOWDOWNS) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) runs.push(await visit(target, slowdown));
    console.log(`${name}-paint-${slowdown}x ${median(runs.map(([paint]) => paint))}`);
    console.log(`${name}-interactive-${slowdown}x ${median(runs.map(([, interactive]) => interactive))}`);
  }
}

/** In the page: once it has started or shown its result, and has painted that. */
async function whenUsable(selector) {
  const isReady = () => {
    if (selector) return document.querySelector(selector)?.textContent.trim();
    // Our pages name their program, and say when it has started.
    if (document.querySelector("script[data-wasm]")) return document.documentElement.dataset.app === "ready";
    return document.readyState === "complete";
  };
  do await new Promise(requestAnimationFrame);
  while (!isReady());
  const channel = new MessageChannel();
  channel.port2.postMessage(null);
  return new Promise((resolve) => (channel.port1.onmessage = () => resolve(performance.now())));
}

/** In the page: presses an arrow key on what has the focus; gives how long it took to the next paint. */
function untilPainted() {
  addEventListener(
    "keydown",
    () => {
      const start = performance.now();
      const channel = new MessageChannel();
      channel.port1.onmessage = () => window.steps.push(performance.now() - start);
      requestAnimationFrame(() => channel.port2.postMessage(null));
    },
    { capture: true },
  );
  window.steps = [];
}

async function besides() {
  const hosts = await Promise.all([name, target].map((folder) => serveCounting((path) => file(folder, path))));
  const pages = [
    ["own", `${hosts[0].address}labs/quorum/`],
    ["other", hosts[1].address],
  ];
  for (const [how, slowdown, isSlowNetwork] of [
    ["1x", 1, false],
    ["4x", 4, false],
    ["4x-slow-network", 4, true],
  ]) {
    const [ready, steps] = [{ own: [], other: [] }, { own: [], other: [] }];
    for (let run = 0; run < RUNS; run += 1) {
      for (const [which, address] of pages) {
        const context = await browser.newContext({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
        const page = await context.newPage();
        await slow(page, slowdown, isSlowNetwork);
        await page.goto(address, { waitUntil: "commit" });
        ready[which].push(await page.evaluate(whenUsable, which === "other" ? subject : undefined));
        const slider = page.locator(SLIDERS).first();
        if (!isSlowNetwork && (await slider.count()) > 0) {
          await page.waitForTimeout(SETTLE_MS);
          await page.evaluate(untilPainted);
          await slider.focus();
          for (let step = 0; step < 6; step += 1) {
            await page.keyboard.press(step % 2 ? "ArrowLeft" : "ArrowRight");
            await page.waitForTimeout(PAUSE_MS);
          }
          await page.waitForFunction(() => window.steps.length === 6);
          steps[which].push(...(await page.evaluate(() => window.steps)));
        }
        await context.close();
      }
    }
    for (const [which] of pages) {
      console.log(`${which}-ready-${how} ${median(ready[which])}`);
      if (steps[which].length > 0) console.log(`${which}-step-${how} ${median(steps[which])}`);
    }
  }
  for (const { server } of hosts) server.close();
}

/** Follows a link of the page, or an address as Back does, until a lab with that heading has a button to play. */
function moved(page, path, heading) {
  return page.evaluate(
    async ([path, heading]) => {
      const start = performance.now();
      const link = document.querySelector(`main a[href$="${path}"]`);
      if (link) link.click();
      else {
        history.pushState(null, "", new URL(path, new URL(document.documentElement.dataset.root, document.baseURI)));
        dispatchEvent(new PopStateEvent("popstate"));
      }
      const isThere = () =>
        document.querySelector(".lab-head h1")?.textContent.includes(heading) && document.querySelector(".living");
      while (!isThere()) await new Promise((resolve) => requestAnimationFrame(resolve));
      return performance.now() - start;
    },
    [path, heading],
  );
}

/** Plain, and on a slow processor and network: 1.6 Mbit/s, 150 ms. */
async function move() {
  for (const slowdown of SLOWDOWNS) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) {
      const context = await browser.newContext({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
      const page = await context.newPage();
      await page.goto(`${target}topics/quorums/`);
      await page.waitForFunction(() => document.documentElement.dataset.app === "ready");
      if (slowdown > 1) {
        await slow(page, slowdown, true);
      }
      const lab = await moved(page, "labs/quorum/", "Quorums");
      // A reader stays for a while, in which the page fetches what may come next.
      await page.waitForTimeout(REST_MS);
      await page.waitForLoadState("networkidle");
      runs.push([lab, await moved(page, "labs/cap/", "CAP")]);
      await context.close();
    }
    console.log(`${name}-lab-${slowdown}x ${median(runs.map(([lab]) => lab))}`);
    console.log(`${name}-next-${slowdown}x ${median(runs.map(([, next]) => next))}`);
  }
}

async function call() {
  const page = await browser.newPage({ serviceWorkers: "block" });
  const times = await page.evaluate(async (base64) => {
    const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    const module = await WebAssembly.compile(bytes);
    // A program that shares a library with the site brings names of its glue along, and calls none of them.
    const imports = {};
    for (const { module: from, name } of WebAssembly.Module.imports(module)) {
      (imports[from] ??= {})[name] = () => {
        throw new Error(`${name} was called`);
      };
    }
    const instance = await WebAssembly.instantiate(module, imports);
    const call = () => {
      const start = performance.now();
      instance.exports.main(0, 0);
      return performance.now() - start;
    };
    for (let warm = 0; warm < 5; warm += 1) call();
    return Array.from({ length: 21 }, call);
  }, readFileSync(target).toString("base64"));
  console.log(`${name} ${Math.min(...times)}`);
}

/** Opens a tab, and the folded tables that hold one of its elements. */
async function reveal(page, tab, locator) {
  await page.click(`[data-drawer=tab-${tab}]`);
  await locator.first().waitFor({ state: "attached" });
  const summary = page.locator(".fold:not([open])", { has: locator }).locator("> summary");
  if (await summary.count()) await summary.click();
}

/** The quorum lab with all its trials drawn, for every N: they are drawn by rising N. */
async function quorumLab(address) {
  const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  await page.goto(address);
  await page.waitForFunction(() => document.documentElement.dataset.app === "ready");
  const given = Number(await page.inputValue("#n"));
  await reveal(page, "theory", page.locator(".staleness"));
  await slide(page, "n", [9]);
  await page.waitForFunction(() => document.body.textContent.includes("100,000 trials"));
  await page.click("[data-drawer=tab-guide]");
  await page.evaluate(() => scrollTo(0, 0));
  await slide(page, "n", [given]);
  return { page, given };
}

/**
 * Moves a slider from value to value; gives how long each step took until it was painted.
 *
 * A browser hands on the movements of a drag right before it draws a frame, and so does this. What is posted then
 * arrives when the main thread is done with that frame: the program's work, style, layout and paint. Putting the
 * painted layers on screen is other threads' work.
 */
function slide(page, id, values) {
  const steps = async ([id, values, pause]) => {
    const step = (value, resolve) => {
      const start = performance.now();
      const slider = document.getElementById(id);
      slider.value = String(value);
      slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
      const channel = new MessageChannel();
      // A page may leave its own work to a later frame.
      channel.port1.onmessage = () => {
        const shown = document.querySelector(`output[for=${id}]`).textContent;
        // A unit may follow.
        if (parseFloat(shown) === value) resolve(performance.now() - start);
        else requestAnimationFrame(() => channel.port2.postMessage(null));
      };
      channel.port2.postMessage(null);
    };
    const times = [];
    for (const value of values) {
      times.push(await new Promise((resolve) => requestAnimationFrame(() => step(value, resolve))));
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
    return times;
  };
  return page.evaluate(steps, [id, values, PAUSE_MS]);
}

/** To and fro within the ends, one step at a time. */
function sweep(from, low, high) {
  const values = [];
  for (let value = from, way = -1; values.length < STEPS; values.push((value += way))) {
    if (value + way < low || value + way > high) way = -way;
  }
  return values;
}

async function slides() {
  const { page, given } = await quorumLab(target);
  for (const slowdown of SLOWDOWNS) {
    await slow(page, slowdown);
    const r = Number(await page.inputValue("#r"));
    for (const [id, values] of [
      ["r", sweep(r, 1, given)],
      ["n", sweep(given, Math.max(given - 2, 2), Math.min(given + 2, given > 9 ? 12 : 9))],
    ]) {
      const times = await slide(page, id, values);
      console.log(`${name}-${id}-${slowdown}x ${median(times)}`);
      console.log(`${name}-${id}-${slowdown}x-worst ${Math.max(...times)}`);
      await slide(page, "n", [given]);
    }
  }
}

async function timeouts() {
  const page = await settled(target);
  await reveal(page, "theory", page.locator("#timeout-ms"));
  for (const slowdown of SLOWDOWNS) {
    await slow(page, slowdown);
    const given = Number(await page.inputValue("#timeout-ms"));
    const times = await slide(page, "timeout-ms", sweep(given, given - 12, given + 12));
    console.log(`${name}-${slowdown}x ${median(times)}`);
    console.log(`${name}-${slowdown}x-worst ${Math.max(...times)}`);
  }
}

/** A page that has fetched all that it wants. */
async function settled(address) {
  const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  await page.goto(address);
  await page.waitForSelector(".drawers", { state: "attached" });
  await page.waitForTimeout(REST_MS);
  return page;
}

/** In the page: moves a slider or a list to and fro as `slide` does; gives how long each step took until it was painted. */
async function toAndFro(control, [n, pause]) {
  const key = control.options ? "selectedIndex" : "valueAsNumber";
  const given = control[key];
  const other = given > Number(control.min ?? 0) ? given - 1 : given + 1;
  const times = [];
  for (let step = 0; step < n; step += 1) {
    await new Promise(requestAnimationFrame);
    const start = performance.now();
    control[key] = step % 2 ? given : other;
    control.dispatchEvent(new Event(control.options ? "change" : "input", { bubbles: true }));
    const channel = new MessageChannel();
    channel.port2.postMessage(null);
    await new Promise((resolve) => (channel.port1.onmessage = resolve));
    times.push(performance.now() - start);
    await new Promise((resolve) => setTimeout(resolve, pause));
  }
  return times;
}

async function control() {
  const page = await settled(target);
  const [sliders, lists] = [page.locator(".controls [type=range]"), page.locator(".controls select")];
  const controls = (await sliders.count()) > 0 ? sliders : lists;
  if ((await controls.count()) === 0) return;
  for (const slowdown of SLOWDOWNS) {
    await slow(page, slowdown);
    const times = await controls.first().evaluate(toAndFro, [STEPS, PAUSE_MS]);
    console.log(`${name}-${slowdown}x ${median(times)}`);
    console.log(`${name}-${slowdown}x-worst ${Math.max(...times)}`);
  }
}

/** Presses something, and counts time and frames until an element is there. */
async function pressAndWait(control, selector) {
  const [ms, n] = await control.evaluate(async (control, selector) => {
    const start = performance.now();
    control.click();
    let n = 0;
    for (; !document.querySelector(selector); n += 1) await new Promise(requestAnimationFrame);
    return [performance.now() - start, n];
  }, selector);
  console.log(`${name} ${ms}`);
  console.log(`${name}-frames ${(1000 * n) / ms}`);
}

async function search() {
  const page = await settled(target);
  await page.click("[data-drawer=tab-run]");
  await pressAndWait(page.locator(".verdicts > li", { hasText: new RegExp(subject) }).locator(".find"), ".found-run li");
}

async function trials() {
  const page = await settled(target);
  await page.click("[data-drawer=tab-run]");
  await page.locator(".trials-said").waitFor();
  await page.locator("main progress").waitFor({ state: "detached" });
  await pressAndWait(page.locator("[data-setting=vote] input"), ".trials-said.lost");
}

async function why() {
  const page = await settled(target);
  const times = await page.getByRole("button", { name: "Why?", exact: true }).evaluate(async (button) => {
    const frame = () => new Promise(requestAnimationFrame);
    const start = performance.now();
    button.click();
    do await frame();
    while (!document.querySelector(".why-chain"));
    const explanation = performance.now() - start;
    document.querySelector(".why-steps [aria-label=Changes]").click();
    let task = 0;
    while (!document.querySelector(".why-words[aria-busy=false] h2")) {
      const before = performance.now();
      await frame();
      task = Math.max(task, performance.now() - before);
    }
    return { explanation, changes: performance.now() - start, task };
  });
  for (const [key, ms] of Object.entries(times)) console.log(`${name}-${key} ${ms}`);
}

async function brief() {
  const page = await settled(target);
  await pressAndWait(page.getByRole("button", { name: "Test my design" }), ".design-brief .takeaway");
}

/**
 * Presses the first match of a selector again and again; gives how long each press took until the picture showed it.
 * A press must change the label of the first match.
 */
function presses(page, selector) {
  const press = ([n, pause, selector]) => {
    const hand = () => document.querySelector(selector);
    const label = () => hand()?.getAttribute("aria-label") ?? hand()?.textContent;
    const once = (resolve) => {
      const [start, before] = [performance.now(), label()];
      hand().dispatchEvent(new MouseEvent("click", { bubbles: true }));
      const channel = new MessageChannel();
      channel.port1.onmessage = () => {
        if (label() !== before) resolve(performance.now() - start);
        else requestAnimationFrame(() => channel.port2.postMessage(null));
      };
      channel.port2.postMessage(null);
    };
    const all = async () => {
      const times = [];
      for (let at = 0; at < n; at += 1) {
        times.push(await new Promise((resolve) => requestAnimationFrame(() => once(resolve))));
        await new Promise((resolve) => setTimeout(resolve, pause));
      }
      return times;
    };
    return all();
  };
  return page.evaluate(press, [STEPS, PAUSE_MS, selector]);
}

async function press() {
  const page = await settled(target);
  await page.waitForSelector(subject, { state: "attached" });
  for (const slowdown of SLOWDOWNS) {
    await slow(page, slowdown);
    const times = await presses(page, subject);
    console.log(`${name}-${slowdown}x ${median(times)}`);
    console.log(`${name}-${slowdown}x-worst ${Math.max(...times)}`);
  }
}

async function live() {
  const page = await settled(target);
  for (const slowdown of SLOWDOWNS) {
    await slow(page, slowdown);
    await page.waitForSelector(".player .play[aria-label=Pause]");
    const { intervals } = await page.evaluate(frames, PLAY_MS);
    const total = intervals.reduce((sum, interval) => sum + interval, 0);
    console.log(`${name}-frames-${slowdown}x ${(1000 * intervals.length) / total}`);
  }
}

/** What a browser keeps of a deck of 2,000 cards with 20 reviews each. */
function bigDeck() {
  const ids = Array.from({ length: 2_000 }, (_, n) => `card-${n}`);
  const cards = ids.map((id, n) => `${id},What is the answer to question ${n} of this deck?,It is ${n}.\n`);
  const decks = `faultline-decks,1\n#deck big 1 A big deck\nid,question,answer\n${cards.join("")}`;
  const lines = ["faultline-progress,2\ncard,at,rating,how,misconception,zone\n"];
  const start = Date.now() - 190 * 86_400_000;
  for (let round = 0; round < 20; round += 1) {
    for (let n = 0; n < ids.length; n += 1) {
      const at = start + round * 9 * 86_400_000 + n * 20_000;
      lines.push(`own-big--${ids[n]},${at},${["good", "hard", "easy", "good", "again"][(round * 7 + n) % 5]},recall,,60\n`);
    }
  }
  return { decks, progress: lines.join("") };
}

/** Notes with 2,000 questions, some of which the course covers. */
function bigNotes() {
  const subjects = ["a quorum", "replication lag", "the CAP theorem", "a lease", "consistent hashing"];
  const entry = (n) => `**Q:** What is ${subjects[n % 5]} in system ${n}?\n\n- It is **case ${n}**.\n- See \`page ${n}\`.\n\n`;
  return Array.from({ length: 2_000 }, (_, n) => entry(n)).join("");
}

/** What a browser keeps of 10,000 reviews of the course's cards, with an exam in a week. */
function longHistory() {
  const content = new URL("../../content/", import.meta.url);
  const names = readdirSync(content, { recursive: true, encoding: "utf8" }).filter((name) => name.endsWith("cards.toml"));
  const files = names.map((name) => new URL(name, content));
  const ids = files.flatMap((file) => [...readFileSync(file, "utf8").matchAll(/^id = "(.+)"/gm)].map(([, id]) => id));
  const exam = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  const review = (n) => `${ids[(n * 7) % ids.length]},${Date.now() - (10_000 - n) * 900_000},${n % 5 ? "good" : "again"},choice,,60\n`;
  const head = `faultline-progress,2\nsettings,1,retention=90,new=10,exam=${exam}\ncard,at,rating,how,misconception,zone\n`;
  return { decks: "faultline-decks,1\n", progress: head + Array.from({ length: 10_000 }, (_, n) => review(n)).join("") };
}

/** Until an element stands, from the start of the navigation or from the app being ready; and the longest task up to then. */
async function untilThere(address, selector, kept, slowdown, isFromReady = false) {
  const context = await browser.newContext({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  await page.goto(new URL("404.html", address).href);
  await page.evaluate(({ decks, progress }) => {
    localStorage.setItem("faultline.decks", decks);
    localStorage.setItem("faultline.progress", progress);
  }, kept);
  await page.addInitScript((selector) => {
    window.longest = 0;
    new PerformanceObserver((list) => {
      for (const { duration } of list.getEntries()) window.longest = Math.max(window.longest, duration);
    }).observe({ type: "longtask", buffered: true });
    const look = () => {
      if (!window.readyAt && document.querySelector("[data-app=ready]")) window.readyAt = performance.now();
      if (!window.there && document.querySelector(selector)) window.there = performance.now();
    };
    new MutationObserver(look).observe(document, { subtree: true, childList: true, attributeFilter: ["data-app"] });
  }, selector);
  await slow(page, slowdown);
  await page.goto(address);
  await page.waitForFunction(() => window.there);
  // The task that made it is told after it is over.
  await page.waitForTimeout(SETTLE_MS);
  const [readyAt, there, longest] = await page.evaluate(() => [window.readyAt, window.there, window.longest]);
  await context.close();
  return [isFromReady ? Math.max(0, there - readyAt) : there, longest];
}

/** From choosing a file until its cards are previewed, and the longest task meanwhile. */
async function untilPreviewed(address, file, slowdown) {
  const page = await browser.newPage({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  await page.goto(address);
  await page.waitForSelector("[data-app=ready] input[type=file]", { state: "attached" });
  await page.waitForTimeout(SETTLE_MS);
  await slow(page, slowdown);
  const measured = await page.evaluate(
    async ([file, selector, settle]) => {
      let longest = 0;
      new PerformanceObserver((list) => {
        for (const { duration } of list.getEntries()) longest = Math.max(longest, duration);
      }).observe({ type: "longtask" });
      const [field, transfer] = [document.querySelector("input[type=file]"), new DataTransfer()];
      transfer.items.add(new File([file.text], file.name));
      field.files = transfer.files;
      const start = performance.now();
      field.dispatchEvent(new Event("change", { bubbles: true }));
      while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
      // A timer that is set in a frame's callback runs after that frame's layout and paint.
      await new Promise((resolve) => setTimeout(resolve));
      const time = performance.now() - start;
      await new Promise((resolve) => setTimeout(resolve, settle));
      return [time, longest];
    },
    [file, ".note-cards li", SETTLE_MS],
  );
  await page.close();
  return measured;
}

async function decks() {
  const kept = bigDeck();
  const table = { name: "big.csv", text: kept.decks.slice(kept.decks.indexOf("id,")) };
  const pages = {
    list: (slowdown) => untilThere(`${target}cards/?deck=big`, ".all-cards li:nth-child(2000)", kept, slowdown),
    study: (slowdown) => untilThere(`${target}study/?topic=own-big`, ".card-view .prompt", kept, slowdown),
    import: (slowdown) => untilPreviewed(`${target}deck/`, table, slowdown),
    notes: (slowdown) => untilPreviewed(`${target}deck/`, { name: "big.md", text: bigNotes() }, slowdown),
    quiz: (slowdown) => untilThere(`${target}quiz/`, ".week-day.today", longHistory(), slowdown, true),
  };
  for (const [what, measure] of Object.entries(pages)) {
    for (const slowdown of SLOWDOWNS) {
      const runs = [];
      for (let run = 0; run < RUNS; run += 1) runs.push(await measure(slowdown));
      console.log(`${name}-${what}-${slowdown}x ${median(runs.map(([there]) => there))}`);
      console.log(`${name}-${what}-${slowdown}x-longest ${median(runs.map(([, longest]) => longest))}`);
    }
  }
}

/** In the page: the intervals between frames for so long. */
function frames(duration) {
  return new Promise((resolve) => {
    const intervals = [];
    let [first, last] = [];
    const frame = (now) => {
      if (last !== undefined) intervals.push(now - last);
      first ??= now;
      last = now;
      if (now - first < duration) requestAnimationFrame(frame);
      else resolve({ intervals });
    };
    requestAnimationFrame(frame);
  });
}

/** What a course page might show, one below the other. */
const FRAMES = [
  'lab="quorum" n="3" w="2" r="2" hide="panels" height="640"',
  'topic="quorums" height="640"',
  'lab="quorum" n="5" w="3" r="3" hide="panels" height="640"',
  'lab="cap" hide="panels" height="640"',
  'lab="single_leader" hide="panels" height="640"',
  'topic="cap" height="640"',
];

/** A server as those of static files are: compressed, and what has a hash in its name may be kept. It counts. */
async function serveCounting(answer) {
  const sent = { bytes: 0 };
  // Once for each file: the browser that is timed has the same processor.
  const packed = new Map();
  const server = createServer((request, response) => {
    const path = new URL(request.url, "http://any").pathname;
    const { status, kind, body, isKept } = answer(path);
    const bytes = packed.get(path) ?? packed.set(path, gzipSync(body)).get(path);
    sent.bytes += bytes.length;
    const cache = isKept ? "public, max-age=31536000, immutable" : "no-cache";
    response.writeHead(status, { "content-type": kind, "content-encoding": "gzip", "cache-control": cache });
    response.end(bytes);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  return { sent, server, address: `http://127.0.0.1:${server.address().port}/` };
}

const KINDS = {
  ".html": "text/html; charset=utf-8",
  ".js": "text/javascript",
  ".css": "text/css",
  ".wasm": "application/wasm",
  ".svg": "image/svg+xml",
};

function file(folder, path) {
  const name = join(folder, path.endsWith("/") ? `${path}index.html` : path);
  if (!existsSync(name)) return { status: 404, kind: "text/plain", body: "" };
  const kind = KINDS[extname(name)] ?? "application/octet-stream";
  return { status: 200, kind, body: readFileSync(name), isKept: path.startsWith("/assets/") };
}

/** Opens a page with these frames and looks at one after the other. */
async function course(site, elements, slowdown) {
  const html = elements.map((attributes) => `<faultline-lab ${attributes}></faultline-lab><p>…</p>`).join("");
  const body = `<!doctype html><title>A course</title><script async src="${site.address}embed.js"></script>${html}`;
  const host = await serveCounting(() => ({ status: 200, kind: "text/html; charset=utf-8", body }));
  const context = await browser.newContext({ serviceWorkers: "block", viewport: { width: 1280, height: 800 } });
  const page = await context.newPage();
  await slow(page, slowdown);
  await page.addInitScript(() => {
    window.ready = [];
    addEventListener("ready", () => window.ready.push(performance.now()));
  });
  const before = site.sent.bytes;
  await page.goto(host.address);
  await page.waitForFunction(() => window.ready.length > 0);
  const first = await page.evaluate(() => window.ready[0]);
  const inSight = site.sent.bytes - before;
  for (let at = 0; at < elements.length; at += 1) {
    await page.locator("faultline-lab").nth(at).scrollIntoViewIfNeeded();
    await page.waitForFunction((n) => window.ready.length >= n, at + 1);
  }
  const all = await page.evaluate(() => window.ready.at(-1));
  await context.close();
  host.server.close();
  return { first, all, inSight, bytes: site.sent.bytes - before };
}

async function course6() {
  const site = await serveCounting((path) => file(target, path));
  for (const slowdown of SLOWDOWNS) {
    const runs = [];
    for (let run = 0; run < RUNS; run += 1) runs.push(await course(site, FRAMES, slowdown));
    console.log(`${name}-first-${slowdown}x ${median(runs.map(({ first }) => first))}`);
    console.log(`${name}-all-${slowdown}x ${median(runs.map(({ all }) => all))}`);
    if (slowdown === 1) console.log(`${name}-bytes ${median(runs.map(({ bytes }) => bytes))}`);
    if (slowdown === 1) console.log(`${name}-first-bytes ${median(runs.map(({ inSight }) => inSight))}`);
  }
  let alone = 0;
  for (const one of FRAMES) alone += (await course(site, [one], 1)).bytes;
  console.log(`${name}-alone-bytes ${alone}`);
  site.server.close();
}

const measures = { load, move, call, slide: slides, timeout: timeouts, control, search, trials, why, brief, press, live };
await { ...measures, beside: besides, frames: course6, deck: decks }[kind]();
await browser.close();
