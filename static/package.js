// @ts-check
// Makes an LMS package in the browser, from the archive that has the files of all packages.
//
//   imsmanifest.xml      the manifest (cmi5.xml in a cmi5 package)
//   cap.html             an item's launch page: the player, with the item's data inlined
//   LICENSE.txt          the site's licence notices
//   course/…             the player's scripts and style sheet
//   site/…               the site's pages and what they load, and a lecturer's stories and decks

import { strFromU8, strToU8, unzipSync, zipSync } from "./fflate.js";
import { launchFile, manifest } from "./package-manifest.js";
import { ownPlan, readyMadePlan } from "./package-plan.js";

/** @typedef {import("./package-plan.js").Catalogue} Catalogue */
/** @typedef {import("./package-plan.js").Item} Item */
/** @typedef {import("./package-plan.js").OwnRequest | import("./package-plan.js").ReadyMadeRequest} Request */
/** @typedef {Record<string, Uint8Array>} Files */

const ARCHIVE = "packages/files.zip";
const SITE_STYLE = /\/site-\w+\.css$/;
const NO_NETWORK = "the network did not answer. Check your connection, and try again";
const REVOKE_DELAY_MS = 10_000;

/**
 * Makes and saves a package. Returns the name of its file.
 * @param {Request & { root: string }} request `root` is the URL of the site.
 * @param {(share: number) => void} onProgress Is told how much of the archive has arrived, from 0 to 1.
 */
export default async function makePackage(request, onProgress) {
  const archive = await fetchArchive(new URL(ARCHIVE, request.root), onProgress);
  const { name, files } = assemble(request, archive);

  const zip = new Blob([zipSync(files)], { type: "application/zip" });
  const link = Object.assign(document.createElement("a"), { href: URL.createObjectURL(zip), download: name });
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), REVOKE_DELAY_MS);
  return name;
}

/**
 * @param {URL} url
 * @param {(share: number) => void} onProgress
 * @returns {Promise<Files>}
 */
async function fetchArchive(url, onProgress) {
  const response = await fetch(url, { cache: "no-cache" }).catch(() => undefined);
  if (!response) throw new Error(NO_NETWORK);
  if (!response.ok) {
    throw new Error(`the server answered with status ${response.status} for ${url.pathname}. Tell the site’s host`);
  }

  const size = Number(response.headers.get("content-length"));
  let received = 0;
  const counter = new TransformStream({
    transform(chunk, controller) {
      received += chunk.length;
      if (size > 0) onProgress(received / size);
      controller.enqueue(chunk);
    },
  });
  const bytes = await new Response(response.body?.pipeThrough(counter)).arrayBuffer().catch(() => undefined);
  if (!bytes) throw new Error(NO_NETWORK);

  try {
    return unzipSync(new Uint8Array(bytes));
  } catch {
    throw new Error(`${url.pathname} arrived damaged. Try again, or tell the site’s host`);
  }
}

/**
 * Returns the package's name and its files.
 * @param {Request} request
 * @param {Files} archive
 */
function assemble(request, archive) {
  /** @type {Catalogue} */
  const catalogue = JSON.parse(strFromU8(archive["catalogue.json"]));
  const plan = "units" in request ? ownPlan(request, catalogue) : readyMadePlan(request, catalogue);

  /** @type {Files} */
  const shared = {};
  for (const path of [...catalogue.commonFiles, ...plan.files]) shared[path] = archive[path];
  for (const [path, text] of Object.entries(plan.ownFiles)) shared[path] = strToU8(text);
  const sharedPaths = Object.keys(shared).sort();

  const { name, text } = manifest(plan, request.standard, sharedPaths);
  const files = { [name]: strToU8(text), ...shared };
  const template = strFromU8(archive["course.html"]);
  const siteStyle = sharedPaths.find((path) => SITE_STYLE.test(path)) ?? "";
  for (const item of plan.items) files[launchFile(item)] = strToU8(launchPage(template, siteStyle, request.standard, item));
  return { name: plan.name, files };
}

/**
 * Returns the page that the LMS opens for an item. A lecturer's text goes in only through the DOM, and so stays text.
 * @param {string} template
 * @param {string} siteStyle The path of the site's style sheet.
 * @param {string} standard
 * @param {Item} item
 */
function launchPage(template, siteStyle, standard, { data }) {
  const page = new DOMParser().parseFromString(template, "text/html");
  const find = (/** @type {string} */ selector) => /** @type {Element} */ (page.querySelector(selector));

  // SCORM talks to an object in a parent window, whereas cmi5 sends requests to an endpoint given at launch.
  const policy = /** @type {HTMLMetaElement} */ (find("[http-equiv=Content-Security-Policy]"));
  if (standard === "cmi5") policy.content = policy.content.replace("connect-src 'none'", "connect-src https: http:");

  page.title = `${data.title} · Faultline`;
  find("h1").textContent = data.title;
  find("#site-style").setAttribute("href", siteStyle);
  find("#course").textContent = JSON.stringify({ standard, ...data }).replaceAll("<", "\\u003c");
  return `<!doctype html>\n${page.documentElement.outerHTML}\n`;
}
