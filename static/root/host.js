// Checks the headers with which a host sends this site, for whoever has put it there (host.html). It asks this host alone,
// and by HEAD, since a browser may answer other requests with the copy that it keeps.

/** No browser keeps this file, so it comes from the host, compressed or not. */
const PROBE = "./embed.js";
/** The page without which the service worker stores nothing. */
const SHELL = "shell.html";
const NOWHERE = "./no-such-page/";
/** What a policy of the host must allow; without a word on a kind, `default-src` decides. */
const NEEDED = {
  "script-src": ["'self'", "'wasm-unsafe-eval'"],
  "style-src": ["'self'"],
  "img-src": ["'self'", "data:", "blob:"],
  "connect-src": ["'self'"],
  "font-src": ["'self'"],
  "frame-src": ["'self'"],
};
/** The types that browsers insist on, or that spare them work. */
const TYPES = [
  ["page", "pages", /^text\/html/, "text/html"],
  ["script", ".js", /^(text|application)\/(x-)?(java|ecma)script/, "text/javascript"],
  ["style", ".css", /^text\/css/, "text/css"],
];
const POLICY =
  "Content-Security-Policy: default-src 'self'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; img-src 'self' data: blob:";
const DAY = 24 * 3600;

const head = (address) => fetch(address, { method: "HEAD", cache: "no-store" });

/** The files that the home page names, by what they are. */
async function files() {
  const text = await (await fetch("./", { cache: "no-store" })).text();
  const home = new DOMParser().parseFromString(text, "text/html");
  const named = (selector, name) => home.querySelector(selector)?.getAttribute(name);
  return {
    page: "./",
    script: named("script[data-js]", "data-js"),
    style: named("link[rel=stylesheet]", "href"),
  };
}

/** What a policy forbids of what is needed, such as `script-src 'wasm-unsafe-eval'`. */
function forbidden(policy) {
  const parts = policy.split(/[;,]/).map((part) => part.trim().split(/\s+/));
  const said = new Map(parts.map(([kind, ...sources]) => [kind.toLowerCase(), sources]));
  const isHere = (source) => source === "*" || `${location.origin}/`.startsWith(source);
  const isAllowed = (kind, source) => {
    const sources = said.get(kind) ?? said.get("default-src");
    if (!sources || sources.includes(source)) return true;
    if (source === "'wasm-unsafe-eval'") return sources.includes("'unsafe-eval'");
    return source === "'self'" && sources.some(isHere);
  };
  const all = Object.entries(NEEDED).flatMap(([kind, sources]) => sources.map((source) => [kind, source]));
  return all.filter(([kind, source]) => !isAllowed(kind, source)).map((pair) => pair.join(" "));
}

/** Whether compiled programs may run here: eight bytes are the smallest one. */
function runsPrograms() {
  try {
    return Boolean(new WebAssembly.Module(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0])));
  } catch {
    return false;
  }
}

/** How long a file may be kept, in seconds. */
const age = (headers) => Number(/max-age=(\d+)/.exec(headers.get("cache-control") ?? "")?.[1] ?? 0);

/** Whether the host sends the shell as the service worker expects it, or null where there is no offline cache. */
async function isShellUnchanged() {
  const worker = await (await fetch("./sw.js", { cache: "no-store" })).text();
  const expected = /"shell\.html":"(\w+)"/.exec(worker)?.[1];
  if (!expected || !isSecureContext) return null;
  // The service worker would answer with its own copy, but leaves a request for a range to the host.
  const shell = await fetch(SHELL, { cache: "no-store", headers: { range: "bytes=0-" } });
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", await shell.arrayBuffer()));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, "0")).join("").startsWith(expected);
}

/** Each thing that matters: what it is, what the host says, and what to change, if anything. */
async function findings(named) {
  const answers = {};
  for (const [what, address] of Object.entries(named)) answers[what] = address ? await head(address) : new Response();
  const header = (what, name) => answers[what].headers.get(name);
  const types = TYPES.map(([what, name, isRight, type]) => {
    const said = header(what, "content-type") ?? "not said";
    return [`Type of ${name}`, said, !isRight.test(said) && `Content-Type: ${type}`];
  });
  const policy = header("page", "content-security-policy") ?? "";
  const missing = forbidden(policy);
  const isShown = !header("page", "x-frame-options") && !/frame-ancestors/i.test(policy);
  const deniesOwnFrames = /deny/i.test(header("page", "x-frame-options") ?? "") || /frame-ancestors\s+'none'/i.test(policy);
  const isOpen = TYPES.every(([what]) => what === "page" || header(what, "access-control-allow-origin") === "*");
  const packed = (await fetch(PROBE, { cache: "no-store" })).headers.get("content-encoding");
  const lost = await head(NOWHERE);
  const isKept = age(answers.script.headers) > DAY;
  const isOld = age(answers.page.headers) > DAY;
  const isUnchanged = await isShellUnchanged();
  const unchanged = { true: "yes", false: "no, so browsers cannot store or update the site", null: "not checked: no offline cache" };
  return [
    ["Programs (WebAssembly)", runsPrograms() ? "allowed" : "forbidden", !runsPrograms() && POLICY],
    ["Policy of the host", policy || "none: each page has its own", missing.length > 0 && `Allow ${missing.join(", ")}`],
    ...types,
    ["Previews and worksheet pictures", deniesOwnFrames ? "forbidden" : "allowed", deniesOwnFrames && "X-Frame-Options: SAMEORIGIN and frame-ancestors 'self', or neither"],
    ["Labs in other sites", isShown ? "allowed" : "forbidden", !isShown && "Leave out X-Frame-Options and frame-ancestors"],
    ["Labs in frames with a sandbox", isOpen ? "allowed" : "forbidden", !isOpen && "Access-Control-Allow-Origin: *"],
    ["Compression", packed ?? "none", !packed && "Content-Encoding: gzip for text and .wasm"],
    ["Keeping assets/", header("script", "cache-control") ?? "not said", !isKept && "Cache-Control: public, max-age=31536000, immutable"],
    ["Keeping pages", header("page", "cache-control") ?? "not said", isOld && "Cache-Control: no-cache"],
    ["A page that is not there", `status ${lost.status}`, lost.status !== 404 && "Answer with status 404 and 404.html"],
    ["Pages arrive unchanged", unchanged[isUnchanged], isUnchanged === false && "Turn off whatever edits HTML, such as Cloudflare’s Web Analytics"],
    ["Encryption", isSecureContext ? "yes" : "no", !isSecureContext && "Use https, so that browsers keep a copy for times without a network"],
  ];
}

function cell(name, text) {
  const cell = document.createElement(name);
  cell.textContent = text;
  return cell;
}

/** The look of the site, whose name changes with its bytes. */
function dress(address) {
  if (address) document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: address }));
}

function row([what, found, change]) {
  const row = document.createElement("tr");
  const name = cell("th", what);
  name.scope = "row";
  row.append(name, cell("td", found), cell("td", change || "✓ nothing"));
  return row;
}

const said = document.getElementById("said");
try {
  said.textContent = "Asking this host …";
  const named = await files();
  dress(named.style);
  const all = await findings(named);
  all.sort(([, , one], [, , other]) => Boolean(other) - Boolean(one)); // what is to be done comes first
  const table = document.getElementById("found");
  table.tBodies[0].replaceChildren(...all.map(row));
  table.hidden = false;
  const n = all.filter(([, , change]) => change).length;
  said.textContent = n === 0 ? "This host does all that helps." : `${n} of ${all.length} things could be better.`;
} catch (error) {
  said.textContent = `The check broke off: ${error.message}. Is the home page of the site in this folder?`;
}
