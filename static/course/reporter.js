// Tells the course system how a student does: early, not too often, and again where it could not be told.
//
// Until the system has taken everything, the state is kept in the browser as well, under the student's name there, so
// that closing the page loses nothing. Without a system it is kept there alone.

import * as scorm from "./scorm.js";
import * as states from "./state.js";
import { stateFormat } from "./state-format.js";
import * as xapi from "./xapi.js";

/** A first answer is sent at once; those that follow closely go together, and with them where the student is. */
const COMMIT_MS = 5_000;
/** How often a single answer is told that the system refuses; the score and the state hold it anyway. */
const TRIES_MAX = 3;
/** The suffix of the storage key for programs and answers that do not fit into the saved state. */
const PROGRAMS = ".programs";

const KEPT_HERE = "Your answers are kept in this browser.";
const OVER =
  "Your session ended when this page was closed or reloaded. Open the page from your course again. Until then your " +
  "answers are kept in this browser.";
const FULL = "The course system has no room for all your answers. The rest are kept in this browser, so go on in this one.";
const REVIEW =
  "You are looking back: nothing that you do here is reported or kept. To improve your score, go back to your course " +
  "and start a new attempt.";
const PREVIEW =
  "This is a preview: nothing that you do here is reported or kept. For your answers to count, go back to your course " +
  "and enter the activity.";

export class Reporter {
  #course;
  #format;
  #link = null;
  #isQuiet = false; // a look back or a preview: the session is opened and ended, and nothing is told
  #key = null; // where the browser keeps the state
  #answers = []; // that are not told yet
  #isLate = false; // whether answers of an earlier visit are not told yet
  #isWhole = true; // whether the last report was taken as a whole
  #isFull = false; // whether the last report had no room for some answers
  #timer = null;
  #answeredAt = -Infinity; // when an answer was sent at once
  #on_trouble;

  /** `on_trouble` is given a sentence, or nothing once all is well again. */
  constructor(course, on_trouble) {
    this.#course = course;
    this.#format = stateFormat(course);
    this.#on_trouble = on_trouble;
  }

  /**
   * Finds the course system; what it and the browser know of the student, a sentence on who keeps the answers, and the
   * address that leads back to the course, if the system names one.
   */
  async open() {
    try {
      this.#link = xapi.find(location.href) ?? scorm.find(window, this.#course.standard);
      if (!this.#link) return this.#alone(`No course system was found: nothing is reported. ${KEPT_HERE}`);
      const known = await this.#link.start();
      const rules = states.rules(known.launch);
      if (known.mastery !== "" && Number.isFinite(Number(known.mastery))) rules.pass = Number(known.mastery);
      const { wayBack } = known;
      const state = this.#format.read(known.kept);
      if (known.isOver) this.#link = null;
      if (known.isQuiet) {
        this.#isQuiet = true;
        return { state, rules, wayBack, said: known.isPreview ? PREVIEW : REVIEW };
      }
      if (known.isOver) this.#on_trouble(OVER);
      return { state: this.#join(known.learner, state), rules, wayBack, said: "", isKept: !known.isOver };
    } catch (error) {
      this.#link = null;
      this.#on_trouble(`The course system ${why(error)}. Nothing is reported; open this page from your course again.`);
      return this.#alone(KEPT_HERE);
    }
  }

  #alone(said) {
    return { state: this.#join("", states.fresh()), rules: states.rules(""), said };
  }

  /** Tells how far the student is and what was answered since the last time. */
  report(state, judged, answer = null) {
    if (this.#isQuiet) return;
    if (answer) this.#answers.push({ answer, tries: 0 });
    this.#keep(this.#format.write(state, Infinity));
    if (!this.#link) return;
    this.#isWhole = this.#try(() => this.#save(state, judged)) && this.#try(() => this.#tellAnswers());
    if ((answer || this.#isLate) && performance.now() >= this.#answeredAt + COMMIT_MS) {
      this.#answeredAt = performance.now();
      this.commit();
    } else {
      this.#timer ??= setTimeout(() => this.commit(), COMMIT_MS);
    }
  }

  /** Has the system keep what it was told. */
  async commit() {
    if (this.#isQuiet) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    try {
      await this.#link?.commit();
    } catch (error) {
      return this.#say(error);
    }
    if (this.#link && this.#isWhole) {
      this.#on_trouble(this.#isFull ? FULL : "");
      this.#isLate = false;
      this.#keep(null);
    }
  }

  /** Ends the session. Nobody is there any more to read of a trouble; the browser keeps what could not be told. */
  finish(state, judged) {
    const link = this.#link;
    if (!link) return;
    this.#link = null;
    if (this.#isQuiet) return quietly(() => link.finish());
    const steps = [() => this.#saveTo(link, state, judged), () => link.commit(), () => link.finish()];
    const outcomes = steps.map((step) => quietly(step));
    if (outcomes.includes(false)) this.#keep(this.#format.write(state, Infinity));
  }

  #save(state, judged) {
    this.#saveTo(this.#link, state, judged);
  }

  #saveTo(link, state, judged) {
    const kept = this.#format.write(state, link.suspendMax);
    // Programs and answers that the LMS has no room for stay in this browser.
    const saved = this.#format.read(kept);
    const whole = this.#format.read(this.#format.write(state, Infinity));
    const programs = new Map([...state.programs].filter(([id]) => !saved.programs.has(id)));
    const answers = new Map([...whole.answers].filter(([id]) => !saved.answers.has(id)));
    const retired = new Map([...whole.retired].filter(([name]) => !saved.retired.has(name)));
    const rest = { ...states.fresh(), programs, answers, retired };
    this.#keep(programs.size || answers.size || retired.size ? this.#format.write(rest, Infinity) : null, PROGRAMS);
    this.#isFull = answers.size > 0;
    if (this.#isFull) this.#on_trouble(FULL);
    link.save({ kept, at: state.at, judged });
  }

  #tellAnswers() {
    while (this.#answers.length) {
      const next = this.#answers[0];
      next.tries += 1;
      try {
        this.#link.interaction(next.answer);
      } catch (error) {
        if (next.tries >= TRIES_MAX) this.#answers.shift();
        throw error;
      }
      this.#answers.shift();
    }
  }

  #try(step) {
    try {
      step();
      return true;
    } catch (error) {
      this.#say(error);
      return false;
    }
  }

  #say(error) {
    this.#on_trouble(`The course system ${why(error)}. ${KEPT_HERE} They are reported with the next one.`);
  }

  /** From now on the state is kept under the student's name; with what was kept and never told. */
  #join(learner, state) {
    this.#key = `faultline.course.${this.#course.id}.${learner}`;
    try {
      const kept = localStorage.getItem(this.#key);
      this.#isLate = kept !== null;
      const whole = states.joined(state, this.#format.read(localStorage.getItem(this.#key + PROGRAMS)));
      return kept ? states.joined(this.#format.read(kept), whole) : whole;
    } catch {
      return state; // storage is blocked
    }
  }

  #keep(text, suffix = "") {
    if (!this.#key) return;
    try {
      if (text === null) localStorage.removeItem(this.#key + suffix);
      else localStorage.setItem(this.#key + suffix, text);
    } catch {
      // Blocked or full: the answers live as long as the page, and with the course system.
    }
  }
}

/** The end of a sentence that begins with the course system. */
function why(error) {
  return error instanceof scorm.Trouble ? error.message : `failed (${error.message})`;
}

function quietly(step) {
  try {
    Promise.resolve(step()).catch(() => {});
    return true;
  } catch {
    return false;
  }
}
