// The built site in a nested folder of Python's plain web server: no rewrite rules, no special types, no compression.
// `cargo xtask test e2e` prepares the folder and sets the FAULTLINE_ variables; `-- <arguments>` are passed on to here.
//
// FAULTLINE_SUITE=smoke    runs smoke/ (for the development build) instead of specs/ (for the release build)
// FAULTLINE_SUITE=compat   runs compat/: the release build in Firefox and WebKit, and behind nginx
// FAULTLINE_SUITE=apache   runs apache/: the release build behind Apache
// FAULTLINE_SUITE=orca     runs orca/: the release build with the Orca screen reader
// FAULTLINE_FLAKY_REPORT   names a file that receives the titles of tests that passed only on retry
// FAULTLINE_ISOLATED       gives every test a new browser context (see support/warm-app.js)
// FAULTLINE_FAIL_ON_FLAKY  makes such a test fail the run
import { fileURLToPath } from "node:url";
import { defineConfig } from "@playwright/test";

const { FAULTLINE_CHROME, FAULTLINE_NESTED, FAULTLINE_PORT, FAULTLINE_SERVER, FAULTLINE_SERVER_ROOT } = process.env;
const { FAULTLINE_FAIL_ON_FLAKY, FAULTLINE_FLAKY_REPORT, FAULTLINE_FULL_CHROME, FAULTLINE_SUITE } = process.env;
if (!FAULTLINE_SERVER_ROOT) throw new Error("run these tests by `cargo xtask test e2e`");
const PLAIN_HOST = fileURLToPath(new URL("support/plain_host.py", import.meta.url));
const site = `http://127.0.0.1:${FAULTLINE_PORT}/${FAULTLINE_NESTED ? `${FAULTLINE_NESTED}/` : ""}`;

// Chromium as superuser (in containers) needs --no-sandbox; the others keep a quiet machine quiet.
const flags = [
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
];
if (process.getuid?.() === 0) flags.push("--no-sandbox");

const reporter = [["list"]];
if (FAULTLINE_FLAKY_REPORT) reporter.push(["./support/flaky-reporter.js", { outputFile: FAULTLINE_FLAKY_REPORT }]);

const chromiumProjects = [
  { name: "desktop", grepInvert: /@phone-only/, use: { viewport: { width: 1280, height: 800 } } },
  { name: "phone", grep: /@phone/, use: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true } },
];

// WebKitGTK exists only on Linux. Each engine's tests share one browser, which takes seconds to start.
const engines = process.platform === "linux" ? ["webkit", "firefox"] : ["firefox"];
const compatProjects = [
  ...engines.map((name) => ({ name, testMatch: "engines.spec.js", fullyParallel: false, timeout: 120_000 })),
  { name: "nginx", testMatch: "nginx.spec.js", fullyParallel: false },
];

// Orca reads a real window, and only one copy of it can run.
const orcaProject = {
  name: "orca",
  workers: 1,
  timeout: 600_000,
  use: {
    headless: false,
    viewport: null,
    launchOptions: { executablePath: FAULTLINE_FULL_CHROME, args: flags },
  },
};

const projectsBySuite = { compat: compatProjects, apache: [{ name: "apache", fullyParallel: false }], orca: [orcaProject] };

export default defineConfig({
  testDir: FAULTLINE_SUITE ?? "specs",
  outputDir: "test-results",
  workers: 2,
  fullyParallel: true,
  retries: 1, // a busy machine may starve a page once; the report names what passed only the second time as flaky
  failOnFlakyTests: Boolean(FAULTLINE_FAIL_ON_FLAKY),
  forbidOnly: Boolean(process.env.CI),
  timeout: 60_000, // pages with hundreds of cards take axe a while
  reporter,
  use: {
    browserName: "chromium",
    baseURL: site,
    actionTimeout: 30_000, // a wrong locator should not use up the whole timeout of a long test
    serviceWorkers: "block", // except where they are tested: a first visit is what the other tests are about
    launchOptions: { executablePath: FAULTLINE_CHROME, args: flags },
    screenshot: "only-on-failure",
  },
  projects: projectsBySuite[FAULTLINE_SUITE] ?? chromiumProjects,
  webServer: {
    // `cargo xtask test install` has the installed program serve its own site.
    command: FAULTLINE_SERVER ?? `python3 "${PLAIN_HOST}" ${FAULTLINE_PORT}`,
    cwd: FAULTLINE_SERVER_ROOT,
    url: site,
    reuseExistingServer: false,
    stdout: "ignore",
    stderr: "ignore", // a page that is left breaks off its requests
  },
});
