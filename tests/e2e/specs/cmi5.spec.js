// The cmi5 package, with a record store that keeps the rules of cmi5 and xAPI and refuses whatever breaks one.
import { expect, test } from "../support/faultline.js";
import { answer, courseOf, markedOf, unpack, withoutSite } from "../support/course.js";
import { ACTOR, openStore, REGISTRATION } from "../support/record_store.js";

const TOPIC = "cap";
const MASTERY = "https://w3id.org/xapi/cmi5/context/extensions/masteryscore";

let unpacked;
let cards;
let marked;
let store;
test.beforeAll(async ({ browser }) => {
  unpacked = await unpack(browser, "faultline-cmi5");
  cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
  marked = markedOf(courseOf(unpacked, TOPIC));
});
test.afterAll(() => unpacked.remove());
// That nothing is there yet is no fault.
test.beforeEach(({ complaints }) => complaints.allow(/\/xapi\/.*404|404.*\/xapi\//));
test.afterEach(() => store.close());

const launch = () => store.launch(`${unpacked.url}${TOPIC}.html`);
const kept = (page) => page.getByText("Your answers are kept in your course.");
const known = (page, n) => page.getByText(`${n} of ${marked.length} known`);

/** Opens the topic as the system does, and waits until the session has begun. */
async function begin(page, options) {
  store = await openStore(options);
  await withoutSite(page);
  await page.goto(launch());
  await expect(kept(page)).toBeVisible();
}

/** Leaves the page, and waits until the session has ended. */
async function leave(page) {
  const n = () => store.verbs().filter((verb) => verb === "terminated").length;
  const before = n();
  await page.goto("about:blank");
  await expect.poll(n).toBe(before + 1);
}

test("a launch is answered by statements, in the order and the context that cmi5 asks for", async ({ page }) => {
  await begin(page);
  expect(store.requests[0]).toBe("POST token/1 ");
  expect(store.requests.slice(1).every((line) => line.endsWith(" Basic c2VjcmV0"))).toBe(true);
  await answer(page, cards, true);
  await expect(page.getByText(/· passed$/)).toBeVisible();
  await leave(page);
  const expected = ["initialized", ...cards.map(() => "answered"), "completed", "passed", "terminated"];
  expect(store.verbs().toSorted()).toEqual(expected.toSorted());
  expect(store.refused).toEqual([]);

  const category = (statement) => statement.context.contextActivities.category?.map(({ id }) => id.split("/").at(-1));
  for (const statement of store.statements) {
    expect(statement.actor).toEqual(ACTOR);
    expect(statement.id).toMatch(/^[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/);
    expect(statement.context.registration).toBe(REGISTRATION);
    expect(statement.context.contextActivities.grouping).toEqual([{ id: "urn:course" }]);
  }
  const [passed] = store.statements.filter(({ verb }) => verb.id.endsWith("/passed"));
  expect(passed.result).toMatchObject({ success: true, score: { scaled: 1 } });
  expect(category(passed)).toEqual(["cmi5", "moveon"]);
  expect(passed.context.extensions[MASTERY]).toBe(0.5);
  const [answered] = store.statements.filter(({ verb }) => verb.id.endsWith("/answered"));
  expect(category(answered)).toBe(undefined);
  expect(answered.object.id).toBe(`urn:faultline:topic:cap/cards/${cards[0]}`);
});

test("a student below the pass mark gets her score at the end of each session, and can pass later", async ({ page }) => {
  const results = () => store.statements.filter(({ result }) => result?.score).map(({ result }) => result);
  const result = (success, n) => ({ success, score: { scaled: Number((n / marked.length).toFixed(4)) } });
  await begin(page);
  await answer(page, cards, false);
  await answer(page, cards[0], true);
  await expect(known(page, 1)).toBeVisible();
  await leave(page);
  expect(results()).toMatchObject([result(false, 1)]);

  await page.goto(launch());
  await answer(page, cards[1], true);
  await expect(known(page, 2)).toBeVisible();
  await leave(page);
  expect(results()).toMatchObject([result(false, 1), result(false, 2)]);

  // Once she has passed, practising on cannot fail her.
  await page.goto(launch());
  await answer(page, cards, true);
  await expect.poll(() => store.verbs(), { timeout: 15_000 }).toContain("passed");
  await answer(page, cards, false);
  await expect(known(page, 0)).toBeVisible();
  await leave(page);
  expect(results().map(({ success }) => success)).toEqual([false, false, true]);
  expect(store.refused).toEqual([]);
});

test("a reload ends the session, says so, and the next launch reports what was answered since", async ({ page }) => {
  await begin(page, { data: { returnURL: "https://school.example/course" } });
  await answer(page, cards[0], true);
  await expect(known(page, 1)).toBeVisible();
  await page.reload();
  await expect(page.getByRole("alert")).toContainText("Open the page from your course again.");
  await expect(page.getByRole("link", { name: "Back to your course" })).toBeVisible();
  await expect(known(page, 1)).toBeVisible();
  await answer(page, cards.slice(1), true);
  await expect(known(page, marked.length)).toBeVisible();

  await page.goto(launch());
  await expect(kept(page)).toBeVisible();
  await expect(page.getByRole("alert")).toBeHidden();
  await expect(known(page, marked.length)).toBeVisible();
  await leave(page);
  // Practising on says nothing twice.
  await page.goto(launch());
  await answer(page, cards[0], false);
  await expect(known(page, marked.length - 1)).toBeVisible();
  await leave(page);
  const told = store.verbs().filter((verb) => verb !== "answered");
  expect(told.slice(0, 3)).toEqual(["initialized", "terminated", "initialized"]);
  expect(told.slice(3, 5).toSorted()).toEqual(["completed", "passed"]);
  expect(told.slice(5)).toEqual(["terminated", "initialized", "terminated"]);
  expect(store.refused).toEqual([]);
});

test("a tab that the browser had put away goes on with its session", async ({ page }) => {
  // Such a page is gone without a word.
  await page.addInitScript(() => {
    addEventListener("pagehide", (event) => globalThis.isPutAway && event.stopImmediatePropagation());
  });
  await begin(page);
  await page.evaluate(() => (globalThis.isPutAway = true));
  await page.reload();
  await expect(kept(page)).toBeVisible();
  await answer(page, cards[0], true);
  await expect(known(page, 1)).toBeVisible();
  await leave(page);
  expect(store.verbs()).toEqual(["initialized", "answered", "terminated"]);
  expect(store.refused).toEqual([]);
});

test("a lost reply costs no statement", async ({ page, complaints }) => {
  complaints.allow(/\/xapi\/.*(502|409)|(502|409).*\/xapi\//);
  let isLost = false;
  await begin(page, { fault: (path) => (path === "statements" && isLost ? { isLost } : null) });
  isLost = true;
  await answer(page, cards[0], true);
  await expect(page.getByRole("alert")).toContainText("The course system answered with status 502.");
  isLost = false;
  await answer(page, cards.slice(1), true);
  await expect(page.getByText(/· passed$/)).toBeVisible();
  await expect.poll(() => store.verbs(), { timeout: 15_000 }).toContain("passed");
  // They are sent one by one now, and the last answer comes after what it completes.
  await expect.poll(() => store.verbs().filter((verb) => verb === "answered")).toHaveLength(cards.length);
  expect(store.verbs()).toContain("completed");
  await leave(page);
});

test("a lost reply just before the end costs no statement either", async ({ page, complaints }) => {
  complaints.allow(/\/xapi\/.*(502|409)|(502|409).*\/xapi\//);
  let isLost = false;
  await begin(page, { fault: (path) => (path === "statements" && isLost ? { isLost } : null) });
  isLost = true;
  await answer(page, cards[0], true);
  await expect(page.getByRole("alert")).toContainText("The course system answered with status 502.");
  isLost = false;
  await answer(page, cards[1], true);
  await leave(page);
  expect(store.verbs()).toEqual(["initialized", "answered", "answered", "terminated"]);
});

test("a store of xAPI 2.0 gets every new state", async ({ page, complaints }) => {
  complaints.allow(/\/xapi\/.*409|409.*\/xapi\//);
  await begin(page, { isStrict: true });
  await page.clock.install();
  for (const n of [1, 2, 3]) {
    await answer(page, cards[n], true);
    await page.clock.runFor(6_000);
    await expect.poll(() => store.state).toContain(`;${cards[n]}+`);
  }
  // Once it has said what it wants, it gets that.
  expect(store.refused).toEqual(["a document without the version that it replaces"]);
});

test("the way back leads to the address that the system names, and ends the session", async ({ page }) => {
  await page.context().route("https://school.example/**", (route) => route.fulfill({ body: "The course" }));
  await begin(page, { data: { returnURL: "https://school.example/course?id=12" } });
  await page.getByRole("link", { name: "Back to your course" }).click();
  await expect(page).toHaveURL("https://school.example/course?id=12");
  await expect.poll(() => store.verbs()).toEqual(["initialized", "terminated"]);
});

test("an address that is none of the web is no way back", async ({ page }) => {
  await begin(page, { data: { returnURL: "javascript:alert(1)" } });
  await expect(page.getByText("Back to your course")).toBeHidden();
});

test("statements that a store refuses are told later, in their order", async ({ page, complaints }) => {
  complaints.allow(/\/xapi\/.*503|503.*\/xapi\//);
  await page.clock.install();
  let isWell = true;
  await begin(page, { fault: (path) => (path === "statements" && !isWell ? 503 : null) });
  isWell = false;
  await answer(page, cards[0], true);
  await expect(page.getByRole("alert")).toContainText("The course system answered with status 503.");
  isWell = true;
  await page.clock.runFor(10_000);
  await answer(page, cards[1], true);
  await expect(page.getByRole("alert")).toBeHidden();
  await expect.poll(() => store.verbs()).toEqual(["initialized", "answered", "answered"]);
  expect(store.statements.map(({ object }) => object.id.split("/").at(-1)).slice(1)).toEqual([cards[0], cards[1]]);
  await expect.poll(() => store.state).toContain(`${cards[1]}+,${cards[0]}+`);
});

for (const [launchMode, sentence] of [["Review", "You are looking back"], ["Browse", "This is a preview"]]) {
  test(`a launch in ${launchMode} mode says nothing but that it was there`, async ({ page }) => {
    store = await openStore({ data: { launchMode } });
    await withoutSite(page);
    await page.goto(launch());
    await expect(page.getByText(sentence)).toBeVisible();
    await answer(page, cards[0], true);
    await leave(page);
    expect(store.verbs()).toEqual(["initialized", "terminated"]);
  });
}

test("a launch without the right to report says so, and the course works", async ({ page, complaints }) => {
  complaints.allow(/\/xapi\/.*401|401.*\/xapi\//);
  store = await openStore({ fault: (path) => (path.startsWith("token") ? 401 : null) });
  await withoutSite(page);
  await page.goto(launch());
  await expect(page.getByRole("alert")).toContainText("The course system answered with status 401.");
  await answer(page, cards[0], true);
  await expect(page.getByText(`1 of ${cards.length} answered`)).toBeVisible();
});
