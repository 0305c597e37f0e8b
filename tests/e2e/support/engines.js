// Drives the system's Firefox and WebKitGTK, because Playwright can drive only its own builds of them.
//
// Each launcher returns `{ goto(url), evaluate(fn, ...args), click({ x, y }), close() }`. Both ask for reduced motion, so
// that a story step shows its end at once.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import puppeteer from "puppeteer-core";
import { freePort, startServer } from "./processes.js";

const WINDOW = { width: 1280, height: 900 };
const COMMAND_TIMEOUT_MS = 60_000;

/** Starts Firefox. Puppeteer speaks WebDriver BiDi to it, which needs no geckodriver. */
async function firefox() {
  const browser = await puppeteer.launch({
    browser: "firefox",
    executablePath: process.env.FAULTLINE_FIREFOX,
    defaultViewport: WINDOW,
    timeout: COMMAND_TIMEOUT_MS,
    // Without this variable, a released Firefox ignores the preference that stops it from polling remote settings.
    env: { ...process.env, MOZ_REMOTE_SETTINGS_DEVTOOLS: "1" },
    extraPrefsFirefox: {
      "ui.prefersReducedMotion": 1,
      "network.dns.disabled": true,
      "network.proxy.type": 0,
      "dom.serviceWorkers.enabled": false,
    },
  });
  const page = await browser.newPage();
  return {
    goto: (url) => page.goto(url, { timeout: COMMAND_TIMEOUT_MS }),
    evaluate: (fn, ...args) => page.evaluate(fn, ...args),
    click: ({ x, y }) => page.mouse.click(x, y),
    close: () => browser.close(),
  };
}

/** Starts WebKitGTK's MiniBrowser on a virtual display. Its driver speaks classic WebDriver, which is JSON over HTTP. */
async function webkit() {
  const home = mkdtempSync(join(tmpdir(), "faultline-webkit-"));
  mkdirSync(join(home, "gtk-3.0"));
  writeFileSync(join(home, "gtk-3.0/settings.ini"), "[Settings]\ngtk-enable-animations=false\n");
  const folders = { HOME: home, XDG_CONFIG_HOME: home, XDG_CACHE_HOME: home, XDG_DATA_HOME: home, TMPDIR: home };
  const env = { ...process.env, ...folders, GDK_BACKEND: "x11", NO_AT_BRIDGE: "1" };
  const port = await freePort();
  const origin = `http://127.0.0.1:${port}`;
  const command = ["xvfb-run", "--auto-servernum", "-s", "-screen 0 1920x1200x24", "WebKitWebDriver", `--port=${port}`];
  const stopDriver = await startServer(command, `${origin}/status`, env);

  async function send(method, path, body) {
    const signal = AbortSignal.timeout(COMMAND_TIMEOUT_MS);
    const response = await fetch(origin + path, { method, body: JSON.stringify(body), signal });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  }

  const session = `/session/${(await send("POST", "/session", { capabilities: {} })).sessionId}`;
  await send("POST", `${session}/window/rect`, WINDOW);
  return {
    goto: (url) => send("POST", `${session}/url`, { url }),
    evaluate: (fn, ...args) => send("POST", `${session}/execute/sync`, { script: `return (${fn})(...arguments)`, args }),
    click({ x, y }) {
      const press = ["pointerDown", "pointerUp"].map((type) => ({ type, button: 0 }));
      const mouse = { type: "pointer", id: "mouse", actions: [{ type: "pointerMove", x, y }, ...press] };
      return send("POST", `${session}/actions`, { actions: [mouse] });
    },
    async close() {
      await send("DELETE", session).finally(stopDriver);
      rmSync(home, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

export const ENGINES = { firefox, webkit };
