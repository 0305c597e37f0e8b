// The page that a course system opens for a topic. It leads through the topic's steps, each a page of the site in a
// frame, and has reported what the student does there.
//
// The site knows nothing of courses: its pages tell whoever frames them what happens, as plain objects
// `{faultline: 1, type, …}`. A message counts only if it comes from our frame, and of it only values of the right
// type.
//
// Hosts of courses serve files and no folders, so pages are asked for by the names of their files; a link on one of
// them is followed from here.

import { Reporter } from "./reporter.js";
import * as states from "./state.js";
import { showToPass } from "./to-pass.js";

/** What the messages call their shape. */
const VERSION = 1;
/** No text of an answer is longer. */
const TEXT_MAX = 4_000;
/** No query of a page is longer; half a program would be none. */
const QUERY_MAX = 16_384;
/** How a page is shown: without the site's head and foot, and with its links left to us. */
const FRAME = { embed: "1", course: "1", theme: "auto" };
/** What of a page is ours to show: the way to the whole page; about cards, where one is among them. */
const HIDDEN = { cards: "open,title,moves,list", write: "open,title,solution", labs: "open,title", other: "open" };
/** Where the site stands in the package. */
const SITE = new URL("site/", document.baseURI);

const byId = (id) => document.getElementById(id);
const course = JSON.parse(byId("course").textContent);
/** The topics or challenges that this page covers. A combined package has several, and reports one score for all. */
const units = course.units ?? [course];
const allCards = units.flatMap((each) => each.cards);
const marked = new Set(allCards.filter(([, isMarked]) => isMarked).map(([id]) => id));
/** The step at which each unit was left during this visit. */
const lastSteps = new Map();
const reporter = new Reporter(course, showTrouble);

let state = states.fresh();
let rules = states.rules("");
let unit = units[0];
let cardIds = [];
let step = unit.steps[0];
let frame = null;
let shownAt = performance.now(); // since when the present card has been on the screen
let hasGone = false;

// --- Steps

/** Makes a topic or challenge the open one. */
function enter(next) {
  unit = next;
  state.unit = unit.id;
  cardIds = unit.cards.map(([id]) => id);
}

/** Shows a step, at a query and a place on its page if they are given. A story otherwise opens where it was left. */
function go(next, query = "", hash = "") {
  step = next;
  lastSteps.set(unit, step);
  if (step.kind === "cards") {
    const asked = new URLSearchParams(query).get("card");
    const card = cardIds.includes(asked) ? asked : firstOpen();
    query = `card=${card}`;
    state.at = `${step.path}?${query}`;
    shownAt = performance.now();
  } else {
    query ||= resumeQuery(step, state.places.get(step.path) ?? "");
    moveTo(storyPlace(query) ?? step.path);
    // A program is where the student has left it.
    if (step.kind === "task") query = states.programQuery(state.programs.get(unit.id) || state.work || `c=${cardIds[0]}`);
  }
  // A lecturer's own story or deck is a file that a page of the site opens.
  open(`${step.page ?? step.path}index.html`, [step.query, query].filter(Boolean).join("&"), step.title, step.hash ?? hash);
  changed();
}

/** Puts a page of the site into a new frame: a changed one would leave its steps in the history. */
function open(path, query, title, hash = "") {
  const address = new URL(path, SITE);
  address.search = query;
  address.hash = hash;
  const frameQuery = { ...FRAME, hide: HIDDEN[path.split("/")[0]] ?? HIDDEN.other };
  for (const [name, value] of Object.entries(frameQuery)) address.searchParams.set(name, value);
  frame?.remove();
  frame = document.createElement("iframe");
  frame.title = title;
  frame.src = address.href;
  frame.addEventListener("load", on_load);
  document.querySelector("main").append(frame);
}

/** Returns the id of the card for the step of a lecturer's story that has this number. */
const storyCard = (number) => `${unit.id}-step-${step.stepIds[number - 1]}`;

/** Returns the place to save for a query that opens a story's step, or null. A lecturer's steps go by their ids. */
function storyPlace(query) {
  const number = new URLSearchParams(query).get("step");
  if (!["story", "lab"].includes(step.kind) || !/^(\d{1,2}|summary)$/.test(number)) return null;
  return `${step.path}?step=${step.stepIds?.[number - 1] ?? number}`;
}

/** Saves a place as the open one, and as the one at which its story will reopen. */
function moveTo(place) {
  state.at = place;
  states.readPlace(place, state);
}

/** Returns the query that reopens a saved place. If a story's step has been deleted, the story starts again. */
function resumeQuery({ stepIds }, query) {
  if (!stepIds || query === "step=summary") return query;
  const index = stepIds.indexOf(new URLSearchParams(query).get("step"));
  return index < 0 ? "" : `step=${index + 1}`;
}

const presentCard = () => (step.kind === "cards" ? state.at.split("?card=")[1] : null);

/** The first card that was never answered; else the first that is not known; else the first. */
function firstOpen() {
  const open = cardIds.find((id) => !state.answers.has(id)) ?? cardIds.find((id) => state.answers.get(id) === false);
  return open ?? cardIds[0];
}

/** The next card after the present one that is not known, round the end; else the present one, if it was missed. */
function nextOpen() {
  const at = cardIds.indexOf(presentCard());
  const round = [...cardIds.slice(at + 1), ...cardIds.slice(0, at)];
  const isMissed = state.answers.get(cardIds[at]) === false;
  return round.find((id) => state.answers.get(id) !== true) ?? (isMissed ? cardIds[at] : undefined);
}

function goToCard(id) {
  if (id) go(step, `card=${id}`);
}

/** Returns the move to the next card, step or topic, or null at the end of the package. */
function following() {
  const card = step.kind === "cards" && cardIds[cardIds.indexOf(presentCard()) + 1];
  const [nextStep, nextUnit] = [unit.steps[unit.steps.indexOf(step) + 1], units[units.indexOf(unit) + 1]];
  if (card) return () => goToCard(card);
  if (nextStep) return () => go(nextStep);
  return nextUnit ? () => goToUnit(nextUnit) : null;
}

function goToUnit(next, nextStep = next.steps[0], query = "") {
  enter(next);
  go(nextStep, query);
}

/** Opens a unit from the menu, at the step where it was left. */
function returnToUnit(next) {
  goToUnit(next, lastSteps.get(next));
}

/** Opens a question from the list of what is missing. */
function goToMissing(target) {
  goToUnit(target.unit, target.step, target.query);
  frame.focus();
}

// --- What the frame tells

function on_message({ source, origin, data }) {
  if (!frame || source !== frame.contentWindow || origin !== location.origin) return;
  if (typeof data !== "object" || data === null || own(data, "faultline", "number") !== VERSION) return;
  const type = own(data, "type", "string");
  if (type === "ready") see();
  else if (type === "answer") take(data);
  else if (type === "goal" && own(data, "reached", "boolean")) reach(text(data, "goal"), own(data, "step", "number"));
  else if (type === "change") follow(own(data, "query", "string") ?? "");
}

/** A value of a message, if it is there and of that type. */
function own(data, name, type) {
  const value = Object.hasOwn(data, name) ? data[name] : undefined;
  return typeof value === type ? value : undefined;
}

const text = (data, name) => (own(data, name, "string") ?? "").slice(0, TEXT_MAX);

/** The step is on the screen. */
function see() {
  // A story without questions or goals is complete once it has been opened.
  const opened = `${unit.id}-opened`;
  const isFirstOpening = cardIds.includes(opened) && !state.answers.has(opened);
  if (isFirstOpening) states.answer(state, opened, true);

  // A step may have been seen before a new version of the package made it count.
  const isNew = !state.seen.includes(step.path);
  if (isNew) state.seen.push(step.path);
  if (isNew || isFirstOpening) changed();
}

/** A card was answered. */
function take(data) {
  const id = step.kind === "story" ? storyCard(text(data, "card").replace("step-", "")) : text(data, "card");
  if (!cardIds.includes(id)) return;
  const rating = text(data, "rating");
  const isOwnMark = own(data, "correct", "boolean") === undefined;
  if (isOwnMark && !rating) return;
  const isRight = isOwnMark ? rating !== "again" : data.correct;
  states.answer(state, id, isRight);
  const seconds = (performance.now() - shownAt) / 1000;
  shownAt = performance.now();
  changed({
    id,
    kind: text(data, "kind"),
    isOwnMark: isOwnMark || !marked.has(id),
    given: text(data, "given") || rating,
    expected: text(data, "expected"),
    isRight,
    seconds,
    when: new Date(),
  });
}

/** A goal of a lab was reached, or a challenge solved. */
function reach(goal, nth) {
  if (step.kind === "task") return solve(goal);
  if (step.kind === "story" && nth) return solve(storyCard(nth));
  const id = `goal-${step.path.replace(/[^a-z0-9]+/g, "-").replace(/-$/, "")}`;
  const [given, seconds] = [goal || "reached", (performance.now() - shownAt) / 1000];
  changed({ id, kind: "goal", isOwnMark: true, given, expected: "", isRight: true, seconds, when: new Date() });
}

/** No run was found that breaks the student's program, or the goal of a lecturer's story was reached. */
function solve(id) {
  if (!cardIds.includes(id)) return;
  states.answer(state, id, true);
  const [given, seconds] = ["solved", (performance.now() - shownAt) / 1000];
  changed({ id, kind: step.kind === "story" ? "goal" : "task", isOwnMark: false, given, expected: given, isRight: true, seconds, when: new Date() });
}

/** The frame went to another card or story step by itself, or the student has written something. */
function follow(query) {
  if (query.length > QUERY_MAX) return;
  if (step.kind === "task") {
    if (course.units) state.programs = new Map([[unit.id, query], ...state.programs]).set(unit.id, query);
    else state.work = query;
    return changed();
  }
  // A link may have opened another lab in this step's frame.
  const place = frame.src.startsWith(new URL(step.page ?? step.path, SITE).href) && storyPlace(query);
  if (place) return followStory(place, query);
  const card = new URLSearchParams(query).get("card");
  if (step.kind !== "cards" || !cardIds.includes(card) || card === presentCard()) return;
  state.at = `${step.path}?card=${card}`;
  shownAt = performance.now();
  changed();
}

/** The story in the frame is at this place. A scored step that was left behind without an answer counts as wrong. */
function followStory(place, query) {
  const skipped = step.kind === "story" ? skippedSteps(query) : [];

  if (place !== state.at) {
    moveTo(place);
    changed();
  }

  for (const number of skipped) markSkipped(storyCard(number));
  if (skipped.length === 1) showNote(`Step ${skipped[0]} counts as wrong until you solve it.`);
  if (skipped.length > 1) showNote(`Steps ${skipped.join(", ")} count as wrong until you solve them.`);
}

/** Returns the numbers of the unanswered steps that a move to `query` skips, or whose answer it reveals. */
function skippedSteps(query) {
  const [, savedQuery = ""] = state.at.split("?");
  const from = stepNumber(resumeQuery(step, savedQuery));
  const to = stepNumber(query);
  const isRevealed = new URLSearchParams(query).get("guess") === "none";

  const numbers = step.stepIds.map((_, index) => index + 1);
  const leftBehind = numbers.filter((number) => (from <= number && number < to) || (isRevealed && number === to));
  return leftBehind.filter((number) => cardIds.includes(storyCard(number)) && !state.answers.has(storyCard(number)));
}

/** Returns the number of the story's step that a query opens. The summary comes after every step. */
function stepNumber(query) {
  const name = new URLSearchParams(query).get("step") ?? "1";
  return name === "summary" ? Infinity : Number(name);
}

function markSkipped(id) {
  states.answer(state, id, false);
  const seconds = (performance.now() - shownAt) / 1000;
  changed({ id, kind: "skipped", isOwnMark: false, given: "skipped", expected: "", isRight: false, seconds, when: new Date() });
}

// --- Links within the frame

function on_load() {
  shownAt = performance.now();
  try {
    frame.contentDocument.addEventListener("click", on_click, true);
  } catch {
    // Not ours to look into: its links lead where they lead.
  }
}

function on_click(event) {
  const anchor = event.target.closest?.("a[href]");
  if (!anchor || event.defaultPrevented) return;
  const target = new URL(anchor.href);
  const here = anchor.ownerDocument.location;
  if (target.hash && target.pathname === here.pathname && target.search === here.search) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  const isOurs = target.href.startsWith(SITE.href);
  if (!isOurs) {
    if (["https:", "http:"].includes(target.protocol)) window.open(target.href, "_blank", "noopener");
    return;
  }
  const path = target.pathname.slice(SITE.pathname.length).replace(/index\.html$/, "");
  const [query, name] = [target.search.slice(1), anchor.textContent.trim()];
  const stepIn = ({ steps }) => steps.find((each) => each.path === path);
  // A lab that this topic only links to opens in place. Any other page of another topic opens that topic.
  if (!stepIn(unit) && unit.also.includes(path)) return open(`${path}index.html`, query, name, target.hash);
  const owner = [unit, ...units].find(stepIn);
  if (!owner) return showNote(`“${name}” is not part of this package.`);
  enter(owner);
  go(stepIn(owner), query, target.hash);
}

// --- What is shown

/** Something is different: shows it, and has it reported. */
function changed(answer = null) {
  const judged = states.judged(state, allCards, rules);
  Object.assign(state, { isDone: judged.isDone, isPassed: judged.isPassed });
  show(judged);
  reporter.report(state, judged, answer);
}

function show(judged) {
  showNote("");
  showSteps();
  showUnits();
  showToPass({ units, answers: state.answers, judged, onGo: goToMissing });
  const { nAnswered, nCards, pass, hasAnsweredEnough, isDone, isPassed } = judged;
  const words = [progress(judged)];
  if (step.kind !== "task") words.push(`${nAnswered} of ${nCards} answered`);
  if (isPassed) words.push("passed");
  else if (isDone && pass === null) words.push("completed");
  else if (hasAnsweredEnough) words.push(`${Math.round(pass)} % needed to pass`);
  byId("score").textContent = words.join(" · ");
  byId("next").disabled = !following();
  byId("cards").hidden = step.kind !== "cards";
  if (step.kind !== "cards") return;
  const at = cardIds.indexOf(presentCard());
  const mark = { true: "known", false: "not yet known", undefined: "not answered" }[state.answers.get(cardIds[at])];
  byId("place").textContent = `Card ${at + 1} of ${cardIds.length} · ${mark}`;
  byId("previous").disabled = at <= 0;
  byId("open-card").disabled = !nextOpen();
}

function progress({ nKnown, nCounted }) {
  if (step.kind !== "task") return `${nKnown} of ${nCounted} ${marked.size ? "known" : "answered"}`;
  if (nCounted > 1) return `${nKnown} of ${nCounted} solved`;
  return nKnown ? "solved" : "not solved yet";
}

/** Fills the menu of a combined package with its topics or challenges, and the progress in each. */
function showUnits() {
  if (!course.units) return;
  const menu = byId("unit");
  menu.hidden = false;
  menu.setAttribute("aria-label", step.kind === "task" ? "Challenge" : "Topic");
  units.forEach((each, at) => {
    menu.options[at] ??= new Option("", each.id);
    const known = each.cards.length ? ` (${progress(states.judged(state, each.cards, rules))})` : "";
    menu.options[at].text = each.title + known;
  });
  menu.value = unit.id;
}

function showSteps() {
  const names = { read: "Read", cards: "Cards", story: "Story", task: "Write the program" };
  const items = unit.steps.map((each) => {
    const button = document.createElement("button");
    button.type = "button";
    const isSeen = state.seen.includes(each.path);
    button.classList.toggle("seen", isSeen);
    button.title = names[each.kind] ?? each.title;
    button.append(
      span("hidden-name", each.kind in names ? "" : "Lab: "),
      span("name", button.title),
      span("hidden-name", isSeen ? " (seen)" : ""),
    );
    if (each === step) button.setAttribute("aria-current", "step");
    button.addEventListener("click", () => go(each));
    const item = document.createElement("li");
    item.append(button);
    return item;
  });
  // A button that has the focus keeps it.
  const at = [...byId("steps").querySelectorAll("button")].indexOf(document.activeElement);
  byId("steps").replaceChildren(...items);
  items[at]?.firstChild.focus();
  fitSteps();
}

function span(className, textContent) {
  return Object.assign(document.createElement("span"), { className, textContent });
}

/** If the steps' names do not fit the row, only the current step keeps its name. */
function fitSteps() {
  const steps = byId("steps");
  steps.classList.remove("tight");
  steps.classList.toggle("tight", steps.scrollWidth > steps.clientWidth);
}

function showTrouble(sentence) {
  if (byId("trouble").textContent === sentence) return; // it has been said
  byId("trouble").textContent = sentence;
  byId("trouble").hidden = !sentence;
}

function showNote(sentence) {
  byId("note").textContent = sentence;
}

// --- Coming and going

function leave() {
  if (hasGone) return;
  hasGone = true;
  reporter.finish(state, states.judged(state, allCards, rules));
}

async function start() {
  addEventListener("message", on_message);
  addEventListener("resize", fitSteps);
  document.fonts.addEventListener("loadingdone", fitSteps);
  byId("previous").addEventListener("click", () => goToCard(cardIds[cardIds.indexOf(presentCard()) - 1]));
  byId("next").addEventListener("click", () => following()?.());
  byId("open-card").addEventListener("click", () => goToCard(nextOpen()));
  byId("unit").addEventListener("change", ({ target }) => returnToUnit(units[target.selectedIndex]));
  const { said, isKept, wayBack, ...known } = await reporter.open();
  ({ state, rules } = known);
  byId("saved").textContent = isKept ? "Your answers are kept in your course." : said;
  byId("saved").classList.toggle("routine", Boolean(isKept));
  if (wayBack) byId("back").href = wayBack;
  byId("back").hidden = !wayBack;
  // On phones a page that is put away may never come back, and is not told either.
  document.addEventListener("visibilitychange", () => document.visibilityState === "hidden" && reporter.commit());
  addEventListener("pagehide", leave);
  addEventListener("pageshow", (event) => event.persisted && location.reload());
  // The saved place may be in a story that this version of the package lacks, and a later one has again.
  const [path, query] = state.at.split("?");
  if (query?.startsWith("step=")) states.readPlace(state.at, state);
  enter(units.find(({ id }) => id === state.unit) ?? units[0]);
  const last = unit.steps.find((each) => each.path === path);
  go(last ?? unit.steps[0], last ? resumeQuery(last, query ?? "") : "");
}

start();
