// A record store on an origin of its own that keeps the rules of cmi5 and xAPI, and refuses whatever breaks one:
//
//   cmi5 8.2    the right to report is given out once, to a plain request
//   cmi5 9.3    `initialized` comes first, `terminated` last, and no verb twice in a session
//   cmi5 9.3    `completed` and `passed` come once, whatever the number of sessions
//   cmi5 9.3    a session has `passed` or `failed` but not both, and `failed` never follows `passed`
//   xAPI 1.0.3  a store that refuses one statement takes none of its batch, and it refuses one that it has
//   xAPI 2.0    a new version of a document names the one that it replaces
import { createHash } from "node:crypto";
import { createServer } from "node:http";

export const ACTOR = { objectType: "Agent", account: { homePage: "https://school.example", name: "ada" } };
export const REGISTRATION = "7d7b5f4e-6a6f-4b1b-9a36-0c1d2e3f4a5b";
const ACTIVITY = "urn:faultline:topic:cap";
const SESSION = "https://w3id.org/xapi/cmi5/context/extensions/sessionid";
const ONCE_FOR_ALL = ["completed", "passed"];

const verbOf = ({ verb }) => verb.id.split("/").at(-1);
const tagOf = (text) => `"${createHash("sha1").update(text).digest("hex")}"`;

class Refusal extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

function refuse(status, message) {
  throw new Refusal(status, message);
}

/**
 * Opens a store. `data` is added to the launch data; `isStrict` wants the version of a document that is replaced;
 * `fault(path, body)` may give a status that is answered in the place of the right one, or `{ isLost: true }`: then all
 * is done as it should, and the answer gets lost on the way.
 */
export async function openStore({ data = {}, isStrict = false, fault = () => null } = {}) {
  const store = {
    statements: [],
    state: null,
    requests: [],
    /** What was refused, and why. */
    refused: [],
    session: 0,
    verbs: () => store.statements.map(verbOf),
    /** The address of a launch page as the system opens it: each time another session. */
    launch(page) {
      store.session += 1;
      const given = {
        endpoint: store.url,
        fetch: `${store.url}token/${store.session}`,
        actor: JSON.stringify(ACTOR),
        registration: REGISTRATION,
        activityId: ACTIVITY,
      };
      return `${page}?${new URLSearchParams(given)}`;
    },
  };
  const launchData = () =>
    JSON.stringify({
      contextTemplate: {
        contextActivities: { grouping: [{ id: "urn:course" }] },
        extensions: { [SESSION]: `s${store.session}` },
      },
      launchMode: "Normal",
      launchParameters: "pass=50",
      masteryScore: 0.5,
      ...data,
    });
  const given = new Set();

  function giveRight(path, headers) {
    if (headers["x-experience-api-version"]) refuse(400, "the right is asked for with a header of xAPI");
    if (given.has(path)) refuse(403, "the right was given out already");
    given.add(path);
    return JSON.stringify({ "auth-token": "c2VjcmV0" });
  }

  /** Takes all statements or none. */
  function take(batch) {
    const taken = [...store.statements];
    for (const statement of batch) {
      const [verb, session] = [verbOf(statement), statement.context.extensions[SESSION]];
      const before = taken.filter(({ context }) => context.extensions[SESSION] === session).map(verbOf);
      if (taken.some(({ id }) => id === statement.id)) refuse(409, `${verb} is there already`);
      if (before.includes("terminated")) refuse(403, `${verb} after terminated`);
      if ((before.length === 0) !== (verb === "initialized")) refuse(403, `${verb} after ${before.join() || "nothing"}`);
      if (ONCE_FOR_ALL.includes(verb) && taken.some((other) => verbOf(other) === verb)) refuse(403, `${verb} twice`);
      if (["passed", "failed"].includes(verb) && before.includes("failed")) refuse(403, `${verb} after failed`);
      if (verb === "failed" && taken.some((other) => verbOf(other) === "passed")) refuse(403, "failed after passed");
      taken.push(statement);
    }
    store.statements = taken;
    return "[]";
  }

  function document(method, query, headers, body) {
    if (query.get("stateId") === "LMS.LaunchData") return launchData();
    if (query.get("stateId") !== "faultline") refuse(404, "");
    if (method === "PUT") {
      const replaces = headers["if-match"];
      if (isStrict && store.state !== null && !replaces) refuse(409, "a document without the version that it replaces");
      if (replaces && replaces !== tagOf(store.state ?? "")) refuse(412, "a document that replaces another version");
      store.state = body;
    }
    return store.state ?? refuse(404, "");
  }

  function answer({ method, headers }, path, query, body) {
    if (path.startsWith("token/")) return giveRight(path, headers);
    return path === "statements" ? take(JSON.parse(body)) : document(method, query, headers, body);
  }

  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, "http://store");
    const path = pathname.replace("/xapi/", "");
    response.setHeader("access-control-allow-origin", "*");
    response.setHeader("access-control-expose-headers", "etag");
    if (request.method === "OPTIONS") {
      const known = ["authorization", "content-type", "x-experience-api-version", "if-match", "if-none-match"];
      if (!path.startsWith("token/")) response.setHeader("access-control-allow-headers", known.join());
      response.setHeader("access-control-allow-methods", "GET, POST, PUT");
      return response.end();
    }
    const body = (await request.toArray().catch(() => [])).join(""); // a page that goes may break off
    store.requests.push(`${request.method} ${path} ${request.headers.authorization ?? ""}`);
    const failed = fault(path, body);
    if (typeof failed === "number") return response.writeHead(failed).end();
    try {
      const text = answer(request, path, searchParams, body);
      if (failed?.isLost) return response.writeHead(502).end();
      if (path === "activities/state") response.setHeader("etag", tagOf(text));
      response.writeHead(200).end(text);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      if (error.message) store.refused.push(error.message);
      response.writeHead(error.status).end();
    }
  });
  await new Promise((listening) => server.listen(0, "127.0.0.1", listening));
  store.url = `http://127.0.0.1:${server.address().port}/xapi/`;
  store.close = () => {
    server.closeAllConnections();
    server.close();
  };
  return store;
}
