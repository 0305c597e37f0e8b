// docs/hosting/nginx.conf in a real nginx on loopback, next to a default site like the one that Debian enables.
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SITE } from "../support/builds.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { freePort, startServer } from "../support/processes.js";

const NGINX = process.env.FAULTLINE_NGINX;
const DOCUMENTED = readFileSync(new URL("../../../docs/hosting/nginx.conf", import.meta.url), "utf8");

let folder;
let port;
let stop;

/** Returns a main configuration around the documented one, with only its port, host name and folder changed. */
function configuration() {
  const site = DOCUMENTED.replace("listen 80;", `listen 127.0.0.1:${port};`)
    .replace(/server_name [^;]+;/, "server_name 127.0.0.1;")
    .replace("root /usr/share/nginx/html;", `root "${SITE}";`);
  // The binary is in usr/sbin/ on Debian, and in bin/ with Homebrew.
  const types = ["../../..", "../.."].map((up) => join(NGINX, up, "etc/nginx/mime.types")).find(existsSync);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((name) => `${name}_temp_path ${name};`);
  return `daemon off; master_process off; pid nginx.pid;
    events {}
    http {
      include "${types}";
      default_type application/octet-stream;
      access_log off;
      ${temporary.join(" ")}
      server { listen 127.0.0.1:${port} default_server; return 404; }
      ${site}
    }`;
}

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-nginx-"));
  port = await freePort();
  writeFileSync(join(folder, "nginx.conf"), configuration());
  stop = await startServer([NGINX, "-p", folder, "-c", "nginx.conf", "-e", "stderr"], `http://127.0.0.1:${port}/`);
});

test.afterAll(async () => {
  await stop?.();
  rmSync(folder, { recursive: true });
});

// biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
test.use({ ...STILL, baseURL: ({}, use) => use(`http://127.0.0.1:${port}/`) });

test("a lab starts although another site is the default", async ({ page }) => {
  await open(page, "labs/quorum/");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Quorum");
});

test("a folder without its final slash redirects without naming nginx's own port", async ({ request }) => {
  const response = await request.get("labs/quorum?r=1", { maxRedirects: 0 });
  expect([response.status(), response.headers().location]).toEqual([301, "/labs/quorum/?r=1"]);
});

test("files have the recommended headers, and a missing page gets the site's 404 page", async ({ request }) => {
  const bundle = readdirSync(join(SITE, "assets")).find((name) => name.startsWith("program-"));
  const cors = { "access-control-allow-origin": "*" };
  expect((await request.get(`assets/${bundle}/worker/faultline_bg.wasm`)).headers()).toMatchObject({
    "content-type": "application/wasm",
    "content-encoding": "gzip",
    "cache-control": "public, max-age=31536000, immutable",
    ...cors,
  });
  expect((await request.get("sw.js")).headers()).toMatchObject({ "cache-control": "no-cache", ...cors });
  const missing = await request.get("labs/none/");
  expect([missing.status(), await missing.text()]).toEqual([404, readFileSync(join(SITE, "404.html"), "utf8")]);
});
