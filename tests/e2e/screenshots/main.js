// Writes contact sheets of the labs and lists their text problems. `cargo xtask screenshots` runs this script.
// Node's APIs stay in this file, because the type check has no declarations for them.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { chromium } from "@playwright/test";
import { captureLab } from "./capture.js";
import { formatReport } from "./report.js";
import { SCREENS } from "./screens.js";
import { writeSheets } from "./sheets.js";

const USAGE = "usage: node main.js --url URL --out DIR [--dark] [LAB]...";

const options = { url: { type: "string" }, out: { type: "string" }, dark: { type: "boolean", default: false } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
if (!values.url || !values.out) {
  console.error(`error: missing \`--url\` or \`--out\`; ${USAGE}`);
  process.exit(2);
}
const site = { url: values.url.replace(/\/?$/, "/"), isDark: values.dark };
const reportPath = join(values.out, "problems.txt");

function allLabs() {
  const toml = readFileSync(new URL("../../../content/labs.toml", import.meta.url), "utf8");
  return [...toml.matchAll(/^id = "(.+)"$/gm)].map(([, id]) => id);
}

/** Replaces a lab's sheets for one screen, and returns its section of the report. */
async function review(browser, lab, screen) {
  const prefix = `${lab}-${screen.name}${site.isDark ? "-dark" : ""}`;
  const { groups, failures } = await captureLab(browser, site, lab, screen);
  // An earlier run may have needed more sheets.
  const isOutdated = (file) => file.replace(/-[a-z]+-\d+\.png$/, "") === prefix;
  for (const file of readdirSync(values.out).filter(isOutdated)) rmSync(join(values.out, file));
  const sheets = [];
  for (const [group, shots] of groups) {
    sheets.push(...(await writeSheets(browser, shots, screen, values.out, `${prefix}-${group}`)));
  }
  return { lab, screen, sheets, failures };
}

mkdirSync(values.out, { recursive: true });
rmSync(reportPath, { force: true });
const browser = await chromium.launch({ executablePath: process.env.FAULTLINE_CHROME, args: ["--disable-gpu"] });
const sections = [];
try {
  for (const lab of new Set(positionals.length > 0 ? positionals : allLabs())) {
    const start = Date.now();
    // In parallel, so that one page works while another waits to settle.
    const results = await Promise.all(SCREENS.map((screen) => review(browser, lab, screen)));
    sections.push(...results);
    writeFileSync(reportPath, formatReport(sections).text);
    const [nSheets, seconds] = [results.flatMap(({ sheets }) => sheets).length, Math.round((Date.now() - start) / 1000)];
    console.log(`${lab}: ${nSheets} sheets in ${seconds} s; text problems: ${formatReport(results).nProblems}`);
    for (const { screen, failures } of results) {
      for (const failure of failures) console.error(`error: ${lab}, ${screen.name}, ${failure}`);
    }
  }
} finally {
  await browser.close();
}
console.log(`The sheets are in ${values.out}, and the text problems in ${reportPath}`);
if (sections.some(({ failures }) => failures.length > 0)) process.exitCode = 1;
