// Talks xAPI with the record store that the launch address names: as cmi5 (`fetch` gives the right to), or by an
// authorization in the address, as systems did before.
//
//   ?endpoint=…&fetch=…&actor={…}&registration=…&activityId=…
//
// Statements that could not be sent wait for the next time, in their order. A cmi5 session begins once and ends once:
// a page that is loaded again goes on with it only if it had not ended.
//
// Sources: cmi5 Quartz (AICC and ADL 2016), sections 8 to 10; xAPI 1.0.3.

import { Trouble } from "./scorm.js";
import { STATE_MAX } from "./state-format.js";
import { fetchRight, Store } from "./store.js";

const VERBS = "http://adlnet.gov/expapi/verbs/";
const CMI5 = "https://w3id.org/xapi/cmi5/context/categories/cmi5";
const MOVE_ON = "https://w3id.org/xapi/cmi5/context/categories/moveon";
const MASTERY = "https://w3id.org/xapi/cmi5/context/extensions/masteryscore";
/** The document that holds the state. */
const STATE = "faultline";
/** Where the tab remembers its launch: the right is given out once, and the session begins and ends once. */
const LAUNCH = "faultline.course.launch";

/** The session that the address asks for, or null where it asks for none. */
export function find(address) {
  const given = new URL(address).searchParams;
  const [endpoint, actor] = [given.get("endpoint"), given.get("actor")];
  if (!endpoint || !actor) return null;
  return new Session(given);
}

class Session {
  #given;
  #store;
  #actor;
  #activity;
  #registration;
  #template = {};
  #mastery = "";
  #waiting = []; // statements that the store may not have
  #flying = []; // those of them that are being sent
  #lost = new WeakSet(); // those that were sent before: the store may have them
  #isOpen = false;
  #known = null;
  #kept = null;
  #isChanged = false;
  #told = { isDone: false, isPassed: false };
  #failingScore = null;
  #began = performance.now();
  #sending = Promise.resolve();

  constructor(given) {
    this.#given = given;
  }

  suspendMax = STATE_MAX.cmi5;

  /** Opens the session; what the store knows of the student. `isOver` if this launch has had its session. */
  async start() {
    const endpoint = this.#readAddress();
    const { right, isBegun, over } = this.#remembered();
    if (over) return { ...over, isOver: true };
    this.#store = new Store(endpoint, right ?? (await this.#right()));
    const isCmi5 = this.#given.has("fetch");
    const launch = isCmi5 ? JSON.parse(await this.#document("LMS.LaunchData")) : null;
    if (isCmi5 && !launch) throw new Trouble("gave no launch data");
    this.#template = launch?.contextTemplate ?? {};
    this.#mastery = launch?.masteryScore ?? "";
    if (isCmi5) await this.#preferences();
    const kept = (await this.#document(STATE)) ?? "";
    this.#kept = kept;
    this.#told = { isDone: /;done(;|$)/.test(kept), isPassed: /;passed(;|$)/.test(kept) };
    this.#known = {
      learner: JSON.stringify(this.#actor.account ?? this.#actor.mbox ?? this.#actor),
      kept,
      launch: launch?.launchParameters ?? "",
      mastery: this.#mastery === "" ? "" : Number(this.#mastery) * 100,
      isQuiet: Boolean(launch?.launchMode) && launch.launchMode !== "Normal",
      isPreview: launch?.launchMode === "Browse",
      wayBack: webAddress(launch?.returnURL),
    };
    this.#isOpen = true;
    if (!isBegun) this.#say("initialized", {});
    await this.commit().catch(() => {}); // it waits, and goes before the first answer
    return this.#known;
  }

  save({ kept, judged }) {
    this.#kept = kept;
    const score = { scaled: Math.round(judged.share * 10000) / 10000 };
    const duration = this.#span();
    if (judged.isDone && !this.#told.isDone) this.#say("completed", { completion: true, duration }, MOVE_ON);
    // A store refuses a pass below the score that it asks for.
    const isEnough = judged.share >= Number(this.#mastery || 0);
    if (judged.isPassed && !this.#told.isPassed && isEnough) {
      this.#say("passed", { success: true, score, duration }, MOVE_ON);
    }
    this.#told = { isDone: judged.isDone, isPassed: this.#told.isPassed || (judged.isPassed && isEnough) };
    const isBelowMark = judged.pass !== null && score.scaled < Number(this.#mastery || judged.pass / 100);
    this.#failingScore = judged.isDone && isBelowMark && !this.#told.isPassed ? score : null;
    this.#isChanged = true;
  }

  interaction({ id, kind, isOwnMark, given, expected, isRight, seconds, when }) {
    const type = isOwnMark || kind === "order" ? "other" : "fill-in";
    const definition = { type: "http://adlnet.gov/expapi/activities/cmi.interaction", interactionType: type };
    if (expected) definition.correctResponsesPattern = [expected];
    const object = { id: `${this.#activity}/cards/${id}`, objectType: "Activity", definition };
    const result = { success: isRight, response: given, duration: `PT${seconds.toFixed(2)}S` };
    this.#say("answered", result, null, { object, timestamp: when.toISOString() });
  }

  /** Sends what waits, in order, and the state. */
  commit() {
    this.#sending = this.#sending.catch(() => {}).then(() => this.#send());
    return this.#sending;
  }

  /** Ends the session, once. The page may be gone before an answer comes, so nothing waits for one. */
  finish() {
    if (!this.#isOpen) return;
    this.#isOpen = false;
    // Only `passed` and `failed` may carry a score, and a session may have only one of them (cmi5 9.3, 9.5.1). So
    // `failed` waits until the student can no longer pass in this session. A later session may still pass.
    if (this.#failingScore) {
      this.#say("failed", { success: false, score: this.#failingScore, duration: this.#span() }, MOVE_ON);
    }
    this.#say("terminated", { duration: this.#span() });
    const rest = this.#waiting.filter((statement) => !this.#flying.includes(statement));
    // Those that the store may have go alone, since it would refuse the others with them.
    const alone = rest.filter((statement) => this.#lost.has(statement)).map((statement) => [statement]);
    const together = rest.filter((statement) => !this.#lost.has(statement));
    for (const batch of [...alone, together]) this.#store.tell(batch).catch(() => {});
    this.#putState({ keepalive: true }).catch(() => {});
    this.#remember({ over: { ...this.#known, kept: this.#kept } });
  }

  /** The address of the store; who is there and in what. */
  #readAddress() {
    const given = this.#given;
    const endpoint = webAddress(given.get("endpoint").replace(/\/?$/, "/"));
    try {
      this.#actor = JSON.parse(given.get("actor"));
    } catch {
      // It is none, which is said below.
    }
    if (!endpoint || typeof this.#actor !== "object" || this.#actor === null) {
      throw new Trouble("gave an address or a student that cannot be read");
    }
    this.#activity = given.get("activityId") ?? given.get("activity_id") ?? "urn:faultline:topic";
    this.#registration = given.get("registration");
    return endpoint;
  }

  async #right() {
    const address = this.#given.get("fetch");
    if (!address) return this.#given.get("auth") ?? "";
    const right = await fetchRight(address);
    this.#remember({ right });
    return right;
  }

  /** What this tab knows of the launch, if the browser keeps such things. */
  #remembered() {
    try {
      const launch = JSON.parse(sessionStorage.getItem(LAUNCH));
      return launch?.of === this.#given.get("fetch") ? launch : {};
    } catch {
      return {};
    }
  }

  #remember(more) {
    const of = this.#given.get("fetch");
    if (!of) return;
    try {
      sessionStorage.setItem(LAUNCH, JSON.stringify({ ...this.#remembered(), of, ...more }));
    } catch {
      // A reload will need a new launch.
    }
  }

  /** cmi5 asks that they are read before anything is said; there is nothing in them that is used here. */
  async #preferences() {
    await this.#store.read("agents/profile", { profileId: "cmi5LearnerPreferences", agent: JSON.stringify(this.#actor) });
  }

  #document(id) {
    return this.#store.read("activities/state", this.#nameOf(id));
  }

  async #putState(options) {
    if (this.#kept !== null) await this.#store.write("activities/state", this.#nameOf(STATE), this.#kept, options);
  }

  /** What names a document of this student and topic. */
  #nameOf(id) {
    const name = { stateId: id, activityId: this.#activity, agent: JSON.stringify(this.#actor) };
    return this.#registration ? { ...name, registration: this.#registration } : name;
  }

  #span() {
    return `PT${((performance.now() - this.#began) / 1000).toFixed(2)}S`;
  }

  /** Puts a statement among those that wait. */
  #say(verb, result, category = null, more = {}) {
    const isOwn = verb === "answered"; // cmi5 allows it and does not define it
    const context = structuredClone(this.#template);
    if (this.#registration) context.registration = this.#registration;
    if (!isOwn && this.#given.has("fetch")) {
      const groups = (context.contextActivities ??= {});
      const own = [CMI5, ...(category ? [category] : [])].map((id) => ({ id }));
      groups.category = [...(groups.category ?? []).filter(({ id }) => own.every((each) => each.id !== id)), ...own];
      if (category && this.#mastery !== "") context.extensions = { ...context.extensions, [MASTERY]: this.#mastery };
    }
    const statement = {
      id: uuid(),
      actor: this.#actor,
      verb: { id: VERBS + verb, display: { en: verb } },
      object: { id: this.#activity, objectType: "Activity" },
      context,
      timestamp: new Date().toISOString(),
      ...more,
    };
    if (Object.keys(result).length) statement.result = result;
    this.#waiting.push(statement);
  }

  /** The state says what was told, so it goes last. */
  async #send() {
    if (!this.#isOpen) return; // all was sent with the end
    await this.#tell([...this.#waiting]);
    this.#remember({ isBegun: true });
    if (!this.#isChanged) return;
    this.#isChanged = false;
    await this.#putState({}).catch((error) => {
      this.#isChanged = true;
      throw error;
    });
  }

  async #tell(batch) {
    if (!batch.length) return;
    this.#flying = batch;
    const isTaken = await this.#store.tell(batch).finally(() => {
      this.#flying = [];
      for (const statement of batch) this.#lost.add(statement);
    });
    // The store has one of them, whose answer was lost, and took none of the others. One alone is there.
    if (!isTaken && batch.length > 1) for (const statement of batch) await this.#tell([statement]);
    this.#waiting = this.#waiting.filter((statement) => !batch.includes(statement));
  }
}

/** An address of the web, or nothing. */
function webAddress(text) {
  try {
    const { protocol, href } = new URL(text);
    return ["https:", "http:"].includes(protocol) ? href : "";
  } catch {
    return "";
  }
}

/** A random UUID, of version 4; `crypto.randomUUID` is not there on plain http. */
function uuid() {
  const bytes = crypto.getRandomValues(new Uint8Array(16));
  bytes[6] = (bytes[6] & 0x0f) | 0x40;
  bytes[8] = (bytes[8] & 0x3f) | 0x80;
  const hex = [...bytes].map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, "$1-$2-$3-$4-$5");
}
