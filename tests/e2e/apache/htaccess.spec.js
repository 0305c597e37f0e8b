// docs/hosting/.htaccess in Debian's Apache on loopback, in a subfolder that may override only FileInfo.
import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SITE } from "../support/builds.js";
import { expect, open, STILL, test } from "../support/faultline.js";
import { freePort, startServer } from "../support/processes.js";

const APACHE = process.env.FAULTLINE_APACHE;
/** The folder into which its packages were installed or unpacked. */
const PREFIX = join(APACHE, "../../..");
const MODULES = ["mpm_event", "authz_core", "dir", "mime", "filter", "deflate", "headers"];
const DOCUMENTED = readFileSync(new URL("../../../docs/hosting/.htaccess", import.meta.url), "utf8");
const SUBFOLDER = "course/faultline";

let folder;
let port;
let stop;

function configuration() {
  const modules = MODULES.map((name) => `LoadModule ${name}_module ${PREFIX}/usr/lib/apache2/modules/mod_${name}.so`);
  return `${modules.join("\n")}
    ServerName 127.0.0.1
    Listen 127.0.0.1:${port}
    User nobody
    Group nogroup
    PidFile apache.pid
    ErrorLog error.log
    TypesConfig ${PREFIX}/etc/mime.types
    DocumentRoot ${folder}/www
    <Directory ${folder}/www>
      AllowOverride FileInfo
    </Directory>
  `;
}

test.beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), "faultline-apache-"));
  chmodSync(folder, 0o755);
  port = await freePort();

  const site = join(folder, "www", SUBFOLDER);
  cpSync(SITE, site, { recursive: true, filter: (path) => !path.endsWith(".zip") });
  writeFileSync(join(site, ".htaccess"), DOCUMENTED.replace("404 /404.html", `404 /${SUBFOLDER}/404.html`));
  writeFileSync(join(folder, "apache.conf"), configuration());

  const libraries = readdirSync(join(PREFIX, "usr/lib")).find((name) => name.endsWith("-linux-gnu"));
  const env = { ...process.env, LD_LIBRARY_PATH: join(PREFIX, "usr/lib", libraries) };
  const command = [APACHE, "-d", folder, "-f", "apache.conf", "-D", "FOREGROUND"];
  stop = await startServer(command, `http://127.0.0.1:${port}/`, env);
});

test.afterAll(async () => {
  await stop?.();
  rmSync(folder, { recursive: true });
});

// biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
test.use({ ...STILL, baseURL: ({}, use) => use(`http://127.0.0.1:${port}/${SUBFOLDER}/`) });

test("a lab starts", async ({ page }) => {
  await open(page, "labs/quorum/");
  await expect(page.getByRole("heading", { level: 1 })).toContainText("Quorum");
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

test("an unchanged page is not sent again", async ({ request }) => {
  const { etag, "content-encoding": encoding } = (await request.get("labs/quorum/")).headers();
  expect(encoding).toBe("gzip");
  expect((await request.get("labs/quorum/", { headers: { "if-none-match": etag } })).status()).toBe(304);
});
