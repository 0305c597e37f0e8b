// Faultline in a page of another site: three frames by one script, each with its own wishes; hostile hosts and links.
import { readFileSync } from "node:fs";
import { labField, labPage, openLab, sliderOf } from "../pages/lab.js";
import { knobsOf, open, STILL } from "../support/faultline.js";
import { expect, frameOf, listenToElements, test } from "../support/host.js";
import { violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

const TITLE = labField("quorum", "title");

/** An element with these attributes, and its id for content. */
function element(id, attributes) {
  return `<faultline-lab id="${id}" ${attributes}><b>${id}</b></faultline-lab>`;
}

const QUORUM = element("a", 'lab="quorum" n="3" r="2" w="2" lock="n" hide="title,predictions"');
const CARD = element("b", 'topic="reliability" card="reliability-always-503" theme="dark"');
const GOAL = element("c", 'lab="single_leader" goal="nothing_lost:kept,writes_min:1" title="A goal"');

function script(baseURL) {
  return `<script async src="${baseURL}embed.js"></script>`;
}

/** Waits for something that elements have told. */
async function heard(told, type, id, matches = () => true) {
  await expect.poll(async () => (await told(type, id)).filter(matches).length, `${type} of ${id}`).toBeGreaterThan(0);
  return (await told(type, id)).filter(matches).at(-1);
}

/** A slider's value, set as by hand. */
async function slide(slider, value) {
  await slider.fill(String(value));
}

test("a page of another origin shows three frames, each as it was asked for", async ({ page, baseURL, host }) => {
  const told = await listenToElements(page);
  await page.goto(await host(`${script(baseURL)}<h1>A course</h1>${QUORUM}${CARD}${GOAL}`));

  const quorum = await frameOf(page, "#a");
  await expect(sliderOf(quorum, "n")).toBeDisabled();
  await expect(sliderOf(quorum, "w")).toBeEnabled();
  await expect(quorum.getByRole("heading", { level: 1 })).toHaveCount(0);
  await expect(quorum.getByRole("banner").or(quorum.getByRole("navigation"))).toHaveCount(0);
  await labPage(quorum, "quorum").menu.click();
  const whole = quorum.getByRole("link", { name: "Open in Faultline" });
  await expect(whole).toHaveAttribute("href", `${baseURL}labs/quorum/?n=3&r=2&w=2`);

  await page.locator("#b").scrollIntoViewIfNeeded();
  const card = await frameOf(page, "#b");
  await expect(card.locator("html")).toHaveAttribute("data-theme", "dark");
  await expect(card.getByRole("article")).toHaveCount(1);
  await expect(card.getByRole("button", { name: "Next card" })).toHaveCount(0);

  await page.locator("#c").scrollIntoViewIfNeeded();
  const goal = await frameOf(page, "#c");
  await expect(goal.getByRole("region", { name: "Goal" }).getByRole("listitem")).toHaveCount(2);
  await expect(page.locator("#c iframe")).toHaveAttribute("title", "A goal");
  await expect(page.locator("#a iframe")).toHaveAttribute("title", `Faultline: ${TITLE}`);
  expect(await heard(told, "ready", "a")).toMatchObject({ faultline: 1, page: "labs/quorum/", title: TITLE });
  for (const id of ["a", "b", "c"]) await expect(page.locator(`#${id}`).getByText(id, { exact: true })).toBeHidden();
  expect(await told("error")).toEqual([]);
});

test("a page that follows the first manual works unchanged", async ({ page, baseURL, host }) => {
  const html = readFileSync(new URL("../../saved/embed-1.html", import.meta.url), "utf8");
  await page.goto(await host(html.replaceAll("https://your.host/faultline/", baseURL)));
  const element = await frameOf(page, "faultline-lab[lab]");
  await expect(sliderOf(element, "n")).toBeDisabled();
  const told = (type) => page.evaluate((type) => told.findLast((it) => it.type === type || it.subject === type), type);
  const plain = page.locator("iframe").first();
  await plain.scrollIntoViewIfNeeded();
  // The frames are ready in any order.
  const ready = expect.objectContaining({ type: "ready", page: "labs/quorum/", title: TITLE });
  await expect.poll(() => page.evaluate(() => told)).toContainEqual(ready);
  await expect.poll(() => told("lti.frameResize")).toMatchObject({ height: expect.any(Number) });
  await page.evaluate(() => say({ type: "set", query: "n=3&w=3" }));
  await expect(sliderOf(page.frameLocator("iframe[title=Quorums]"), "w")).toHaveValue("3");
  await page.evaluate(() => say({ type: "ask", what: "result" }));
  await expect.poll(() => told("result")).toMatchObject({ query: expect.stringContaining("w=3"), fingerprint: expect.any(String) });
  await page.evaluate(() => document.querySelector("faultline-lab").set({ n: 5, w: 3 }));
  const result = await page.evaluate(() => document.querySelector("faultline-lab").ask());
  expect(result).toMatchObject({ query: expect.stringContaining("n=5"), report: expect.any(String) });
});

test("an embedded card resizes its frame, reports its answer and opens links in a new tab", async ({ page, baseURL, host, context }) => {
  const told = await listenToElements(page);
  // From 560 px, a card is a sheet of one height.
  await page.setViewportSize({ width: 540, height: 800 });
  await page.goto(await host(`${script(baseURL)}${CARD}`));
  const card = await frameOf(page, "#b");
  const inner = () => card.locator("body").evaluate((body) => Math.ceil(body.getBoundingClientRect().height));
  const outer = () => page.locator("#b iframe").evaluate((frame) => frame.clientHeight);
  await expect.poll(async () => (await outer()) - (await inner())).toBe(0);
  const before = await outer();
  await card.getByRole("button", { name: /every single request gets an answer/ }).click();
  await expect.poll(outer).toBeGreaterThan(before);
  await expect.poll(async () => (await outer()) - (await inner())).toBe(0);
  const answered = await outer();
  await page.setViewportSize({ width: 320, height: 800 });
  await expect.poll(outer).toBeGreaterThan(answered);
  await expect.poll(async () => (await outer()) - (await inner())).toBe(0);
  await page.setViewportSize({ width: 540, height: 800 });
  await expect.poll(outer, "the frame shrinks again").toBe(answered);

  await test.step("an answer is told to the host", async () => {
    const answer = await heard(told, "answer", "b");
    expect(answer).toMatchObject({ card: "reliability-always-503", topic: "reliability", correct: false });
    expect(answer.given).toContain("every single request gets an answer");
  });

  await test.step("links that leave the page open beside the host's", async () => {
    const opened = context.waitForEvent("page");
    await card.getByRole("link", { name: "Open in Faultline" }).click();
    await expect(await opened).toHaveURL(/cards\/reliability\/\?card=reliability-always-503$/);
  });
});

test("the host opens states and asks what came of them, and hears what changes", async ({ page, baseURL, host }) => {
  const told = await listenToElements(page);
  await page.goto(await host(`${script(baseURL)}${QUORUM}`));
  const lab = await frameOf(page, "#a");
  await slide(sliderOf(lab, "r"), 1);
  const changed = await heard(told, "change", "a");
  expect(new URLSearchParams(changed.query).get("r")).toBe("1");

  await page.locator("#a").evaluate((element) => element.set({ n: 3, w: 3, r: 1 }));
  await expect(sliderOf(lab, "w")).toHaveValue("3");
  await page.locator("#a").evaluate((element) => element.setAttribute("w", "1"));
  await expect(sliderOf(lab, "w")).toHaveValue("1");

  const result = await page.locator("#a").evaluate((element) => element.ask());
  expect(result.report).toContain("W=1");
  expect(result.fingerprint).toMatch(/^[\w.]+$/);
  expect(new URLSearchParams(result.query).get("w")).toBe("1");
  expect(result.query).not.toContain("trace");
});

test("what is locked stays, whatever the student does, and the host may change it", async ({ page, baseURL, host }) => {
  await page.goto(await host(`${script(baseURL)}${QUORUM}`));
  const lab = await frameOf(page, "#a");
  const n = sliderOf(lab, "n");
  await slide(sliderOf(lab, "w"), 3);
  await lab.getByRole("button", { name: "Start again" }).click();
  await expect(sliderOf(lab, "w")).toHaveValue("2");
  await n.evaluate((slider) => {
    for (const lock of document.querySelectorAll("[data-locked]")) lock.disabled = false;
    slider.value = "5";
    slider.dispatchEvent(new InputEvent("input", { bubbles: true }));
    for (const lock of document.querySelectorAll("[data-locked]")) lock.disabled = true;
  });
  await slide(sliderOf(lab, "r"), 3);
  await expect(sliderOf(lab, "r")).toHaveValue("3");
  await expect(n).toBeDisabled();
  await expect(n).toHaveValue("3");
  await page.locator("#a").evaluate((element) => element.setAttribute("n", "5"));
  await expect(n).toHaveValue("5");
  await expect(n).toBeDisabled();
});

test("a goal is marked in the frame and told to the host", async ({ page, baseURL, host }) => {
  const told = await listenToElements(page);
  await page.goto(await host(script(baseURL) + element("c", 'lab="single_leader" goal="writes_min:4"')));
  const lab = await frameOf(page, "#c");
  const goal = lab.getByRole("region", { name: "Goal" });
  expect((await heard(told, "goal", "c")).reached).toBe(false);
  await expect(goal.getByRole("listitem")).toContainText("○");
  const steps = [1, 2, 3, 4].map((n) => `${n} write c0 x=${n}`).join(";");
  await page.locator("#c").evaluate((element, steps) => element.set({ do: steps }), steps);
  expect(await heard(told, "goal", "c", (it) => it.reached)).toMatchObject({ goal: "writes_min:4" });
  await expect(goal.locator("[data-announce]")).toHaveText("✓ Goal reached.");
});

test("a preset's question is asked, and its run appears only with the answer", async ({ page }) => {
  const lab = await openLab(page, "quorum", "embed=1&preset=stale-without-overlap");
  const { title, choices, verdict } = lab.challenges;
  await expect(choices.first()).toBeVisible();
  await expect(title).toHaveText(knobsOf("quorum", "preset").find(([, id]) => id === "stale-without-overlap")[2]);
  for (const hidden of [title, lab.stage, lab.modes.button("Play")]) await expect(hidden).toBeHidden();
  await choices.first().click();
  await expect(verdict).toBeVisible();
  await expect(lab.picture).toBeVisible();
  await lab.expectParameter("r", "1");
});

test("hiding the sidebar leaves the challenges, and hiding the panels leaves the sidebar", async ({ page }) => {
  const lab = await openLab(page, "quorum", "embed=1&hide=beside");
  for (const hidden of [lab.story.region, lab.sliderOf("n"), lab.modes.button("Play")]) await expect(hidden).toBeHidden();
  expect((await lab.stage.boundingBox()).width).toBeGreaterThan(page.viewportSize().width * 0.85);
  await lab.challenges.selectGoal(0);
  await expect(lab.challenges.text).toBeVisible();

  await lab.open("embed=1&hide=panels");
  await expect(lab.sliderOf("n")).toBeVisible();
  await lab.story.goToSummary();
  await expect(lab.story.summary).toBeVisible();
  const hidden = [lab.share.button, lab.modes.button("Challenges")];
  for (const part of hidden) await expect(part).toBeHidden();
  // The summary offers nothing that is hidden.
  await expect(lab.story.moves).toHaveText(["Try five cards", "Next: CAP"]);
});

test("frames load when they are nearly in sight, and one that is broken leaves the others alone", async ({
  page,
  baseURL,
  host,
  complaints,
}) => {
  complaints.allow(/404/);
  const told = await listenToElements(page);
  const broken = `<faultline-lab id="x" lab="nope"><a href="/notes">The notes on it</a></faultline-lab>`;
  // Something that keeps the other one out of sight.
  const far = "<p>…</p>".repeat(200);
  await page.goto(await host(`${script(baseURL)}${broken}${far}${QUORUM}`));
  await expect(page.getByRole("link", { name: "The notes on it" })).toBeVisible();
  await expect(page.locator("#a iframe")).toHaveCount(0);
  await page.locator("#a").scrollIntoViewIfNeeded();
  await frameOf(page, "#a");
  expect(await told("error", "a")).toEqual([]);
});

test("a frame that never answers gives way to what stands in its place, and says so", async ({ page, baseURL, host }) => {
  await page.clock.install();
  await page.route("**/labs/quorum/**", () => {}); // a host that takes for ever
  const told = await listenToElements(page);
  await page.goto(await host(`${script(baseURL)}<faultline-lab id="x" lab="quorum"><b>Instead</b></faultline-lab>`));
  await expect(page.locator("#x iframe")).toHaveCount(1);
  await page.clock.runFor(31_000);
  const why = `no page at ${baseURL}labs/quorum/?embed=1`;
  await expect(page.locator("#x")).toContainText(`Faultline cannot be shown here: ${why}.`);
  await expect(page.getByText("Instead")).toBeVisible();
  await expect(page.locator("#x iframe")).toHaveCount(0);
  expect(await told("error", "x")).toEqual([{ message: why }]);
});

test("the wrong name of a lab is said at once, also where the host answers with a page of its own", async ({
  page,
  baseURL,
  host,
  complaints,
}) => {
  complaints.allow(/404/);
  await page.goto(await host(`${script(baseURL)}<faultline-lab id="x" lab="qorum"><b>Instead</b></faultline-lab>`));
  await expect(page.locator("#x")).toContainText(`no page at ${baseURL}labs/qorum/`, { timeout: 5_000 });
  await expect(page.getByText("Instead")).toBeVisible();
});

test("a site whose host has “null” in its name is spoken to like any other", async ({ page, host, site }) => {
  const address = (await site()).replace("127.0.0.1", "null.localhost");
  await page.goto(await host(`${script(address)}${QUORUM}`));
  const lab = await frameOf(page, "#a");
  await page.locator("#a").evaluate((element) => element.set("n=3&w=3&r=1"));
  await expect(sliderOf(lab, "w")).toHaveValue("3");
});

test("a host with a strict policy allows our script and our frames, and nothing else is needed", async ({
  page,
  baseURL,
  host,
}) => {
  const { origin } = new URL(baseURL);
  const policy = `default-src 'none'; script-src ${origin}; frame-src ${origin}; require-trusted-types-for 'script'`;
  await page.goto(await host(`${script(baseURL)}${QUORUM}`, { "content-security-policy": policy }));
  await expect(sliderOf(await frameOf(page, "#a"), "n")).toBeVisible();
});

test("in a sandbox without an origin a lab works, and its links leave the sandbox", async ({ page, host, site, context }) => {
  const address = await site({ "access-control-allow-origin": "*" });
  const told = await listenToElements(page);
  await page.goto(await host(script(address) + element("a", 'lab="quorum" n="3" w="2" sandbox')));
  const lab = await frameOf(page, "#a");
  await expect(page.locator("#a iframe")).toHaveAttribute("sandbox", /^allow-scripts allow-popups /);
  await slide(sliderOf(lab, "w"), 3);
  expect((await heard(told, "change", "a")).query).toContain("w=3");
  await page.locator("#a").evaluate((element) => element.set("n=5&w=4"));
  await expect(sliderOf(lab, "n")).toHaveValue("5");
  const result = await page.locator("#a").evaluate((element) => element.ask());
  expect(result.report).toContain("W=4");

  await test.step("a link out of a sandbox opens a page that stands in none", async () => {
    const opened = context.waitForEvent("page");
    await labPage(lab, "quorum").menu.click();
    await lab.getByRole("link", { name: "Open in Faultline" }).click();
    const whole = await opened;
    await expect(whole).toHaveURL(`${address}labs/quorum/?n=5&w=4`);
    expect(await whole.evaluate(() => [self.origin, window.opener])).toEqual([new URL(address).origin, null]);
    await whole.close(); // the site goes with this test
  });
});

/** WordPress gives a page that it embeds nothing but scripts. It sets its height and follows its links if asked so. */
const WORDPRESS = `<script>
  addEventListener("message", ({ source, data }) => {
    const frame = document.querySelector("iframe");
    if (source !== frame.contentWindow || data?.secret !== frame.dataset.secret) return;
    if (data.message === "height") frame.height = Math.min(Math.max(parseInt(data.value), 200), 1000);
    const isOfSite = data.message === "link" && new URL(data.value).host === new URL(frame.src).host;
    if (isOfSite && document.activeElement === frame) top.location.href = data.value;
  });
</script>`;

test("in WordPress a frame gets its height, and its links lead on", async ({ page, host, site, complaints }) => {
  complaints.allow(/allow-popups/);
  const address = await site({ "access-control-allow-origin": "*" });
  const src = `${address}cards/reliability/?embed=1&card=reliability-always-503#?secret=a1b2c3`;
  const frame = `<iframe sandbox="allow-scripts" data-secret="a1b2c3" title="A card" src="${src}"></iframe>`;
  await page.goto(await host(`${WORDPRESS}${frame}`));
  await expect(page.locator("iframe")).toHaveAttribute("height", /^\d{3,4}$/);
  const whole = page.frameLocator("iframe").getByRole("link", { name: "Open in Faultline" });
  await whole.click();
  await expect(page).toHaveURL(`${address}cards/reliability/?card=reliability-always-503`);
  await page.goto("about:blank"); // the site goes with this test
});

test("in a sandbox on a plain host the page says what is wrong, and where it works", async ({
  page,
  host,
  site,
  complaints,
}) => {
  complaints.allow(/CORS|ERR_FAILED/);
  const address = await site();
  const plain = `<iframe sandbox="allow-scripts" title="plain" src="${address}labs/quorum/?embed=1&n=3"></iframe>`;
  const told = await listenToElements(page);
  await page.goto(await host(script(address) + plain + element("a", 'lab="quorum" sandbox')));
  const frame = page.frameLocator("iframe[title=plain]");
  await expect(frame.locator("#boot")).toContainText("in a sandbox without an origin");
  const whole = frame.getByRole("link", { name: "Open the page by itself" });
  await expect(whole).toHaveAttribute("href", `${address}labs/quorum/?n=3`);
  expect((await heard(told, "error", "a")).message).toContain("in a sandbox without an origin");
  await expect(page.locator("#a").getByText("a", { exact: true })).toBeVisible();
});

test("a frame keeps nothing unless its host allows that", async ({ page, baseURL, host }) => {
  const card = (more) => element("b", `topic="reliability" card="reliability-always-503" ${more}`);
  for (const [more, kept] of [["", 0], [`store="1"`, 1]]) {
    await page.goto(await host(`${script(baseURL)}${card(more)}`));
    const frame = await frameOf(page, "#b");
    await frame.getByRole("button", { name: /every single request gets an answer/ }).click();
    await expect(frame.getByRole("article").getByText("You said")).toBeVisible();
    // The host decided that, so nobody is warned of it.
    await expect(frame.getByText("This browser keeps nothing here")).toHaveCount(0);
    const n = await page.frames().at(-1).evaluate((isAllowed) => (isAllowed ? localStorage.length : -1), kept === 1);
    expect(n).toBe(kept === 1 ? 1 : -1);
  }
});

test("a single card says nothing of others, nor when it comes again where nothing is kept", async ({ page }) => {
  const address = "cards/reliability/?embed=1&card=reliability-always-503";
  for (const [more, isKept] of [["", false], ["&store=1", true]]) {
    await open(page, `${address}${more}`);
    const card = page.getByRole("article", { name: "Card", exact: true });
    await expect(card).toBeVisible();
    await expect(page.getByText(/^\d+ of \d+$/)).toBeHidden();
    await card.getByRole("button", { name: "only useful responses count" }).click();
    await expect(card.getByRole("button", { name: "✓ Correct" })).toBeVisible();
    const days = card.getByText(/^Next review: (in \d+ days|tomorrow)$/).filter({ visible: true });
    await expect(days).toHaveCount(isKept ? 1 : 0);
  }
});

test("a frame adds nothing to the history of the page around it", async ({ page, baseURL, host }) => {
  await page.goto(await host(script(baseURL) + element("a", 'lab="quorum"')));
  const lab = await frameOf(page, "#a");
  const before = await page.evaluate(() => history.length);
  const { challenges } = labPage(lab, "quorum");
  await challenges.selectPrediction(0);
  await challenges.choices.first().click();
  await expect(challenges.verdict).toBeVisible();
  expect(await page.evaluate(() => history.length)).toBe(before);
});

// ---- What a wrong link says ----

test("each invalid embed parameter is reported, with the value used instead", async ({ page }) => {
  const invalid = {
    "theme=neon": "theme: expected auto, light, dark, projector, not “neon”; used auto instead",
    "lang=tlh": "lang: expected en, not “tlh”; used en instead",
    "motion=fast": "motion: expected on, off, not “fast”; used on instead",
    "store=yes": "store: expected 0, 1, not “yes”; used 0 instead",
    "lock=n": "lock: there is no “n” here; there is nothing of that kind",
    "hide=list,nose": "hide: there is no “nose” here; there is title, open, moves, list, panels",
    "goal=nothing_lost:kept": "goal: only labs have goals",
    "preset=x": "preset: there is no “x” here; there is",
  };
  const repeated = { "theme=dark&theme=light": "theme: it appears twice; the first value is used" };
  const notes = page.locator("[data-announce]").filter({ hasText: "Not everything in this link could be used" }).getByRole("listitem");
  for (const cases of [invalid, repeated]) {
    await open(page, `cards/reliability/?embed=1&${Object.keys(cases).join("&")}`);
    for (const message of Object.values(cases)) await expect(notes.filter({ hasText: new RegExp(`^${message}`) })).toHaveCount(1);
    await expect(notes).toHaveCount(Object.keys(cases).length);
  }
});

test("a lab names the keys and parts that it does not have", async ({ page }) => {
  await open(page, "labs/quorum/?embed=1&lock=n,nose&hide=take,nose&goal=nothing_lost:kept,nose:1");
  const notes = page.locator("[data-announce]").filter({ hasText: "Not everything" }).getByRole("listitem");
  await expect(notes.filter({ hasText: "lock: there is no “nose” here; there is votes, writes, reads, rtt, distance, n, w" })).toHaveCount(1);
  await expect(notes.filter({ hasText: "hide: there is no “nose” here; there is title" })).toHaveCount(1);
  const wrong = "goal: there is no “nothing_lost:kept”, “nose:1” here; there is ";
  await expect(notes.filter({ hasText: wrong })).toContainText(/current_at_once_min:\d+/);
  await expect(page.getByRole("button", { name: "Copy link" })).toBeHidden();
  await expect(page.getByRole("region", { name: "Goal" })).toBeHidden();
});

test("of a goal only the wrong condition is named", async ({ page }) => {
  const notes = page.locator("[data-announce]").filter({ hasText: "Not everything" }).getByRole("listitem");
  await open(page, "labs/single_leader/?embed=1&goal=writes_min:1,nose:1");
  await expect(notes).toHaveText([/^goal: there is no “nose:1” here; there is \w+:/]);
  await expect(page.getByRole("region", { name: "Goal" }).getByRole("listitem")).toHaveCount(1);
});

test("without motion a run is shown event by event", async ({ page }) => {
  await page.emulateMedia({ reducedMotion: "no-preference" });
  await open(page, "labs/quorum/?embed=1&motion=off");
  await expect(page.locator("html")).toHaveAttribute("data-still", "");
});

// ---- Hostile links and messages ----

const OWN = "document.title='owned'";
const MARKUP = `<img src=x onerror="${OWN}">"'><script>${OWN}</script><svg onload=alert(1)>`;
const NAMES = ["__proto__", "constructor", "javascript:alert(1)", "{{7*7}}"];
const HOSTILE = [MARKUP, ...NAMES, "a".repeat(300), "%00%ff", "\u202e\u0000\n\t"];

/** Elements that only markup from outside could have made. */
async function expectUntouched(page, frame = page) {
  await expect(frame.locator("img, svg[onload], body script, main iframe, [onerror]")).toHaveCount(0);
  expect(await page.evaluate(() => document.title)).not.toContain("owned");
}

test("nothing in a link reaches the page as anything but text", async ({ page, baseURL }) => {
  const { origin } = new URL(baseURL);
  const strangers = [];
  page.on("request", (request) => {
    if (!request.url().startsWith(origin) && !request.url().startsWith("data:")) strangers.push(request.url());
  });
  page.on("dialog", (dialog) => strangers.push(dialog.message()));
  const frames = ["theme", "lang", "lock", "hide", "motion", "goal", "preset", "store", "course"];
  const keys = [...frames, "n", "do", "seed", "trace", "card"];
  for (const text of HOSTILE) {
    const query = new URLSearchParams(keys.map((key) => [key, text]));
    for (const path of ["labs/quorum/", "cards/reliability/"]) {
      await open(page, `${path}?embed=1&${query}`);
      await expect(page.locator("[data-announce]").filter({ hasText: "Not everything" }).first()).toBeVisible();
      await expectUntouched(page);
    }
  }
  expect(strangers).toEqual([]);
});

test("the element and its frame accept only well-formed messages from each other", async ({ page, baseURL, host }) => {
  const told = await listenToElements(page);
  await page.goto(await host(`${script(baseURL)}${QUORUM}<iframe id="stranger" srcdoc="<p>…"></iframe>`));
  const lab = await frameOf(page, "#a");
  await page.evaluate(async () => {
    const messages = [
      { faultline: 1, type: "height", height: 9 },
      { faultline: 1, type: "error", message: "<b>owned</b>" },
      { faultline: 1, type: "ready", title: "owned" },
      { faultline: 1, type: "goal", goal: "x", reached: true },
    ];
    const stranger = document.getElementById("stranger").contentWindow;
    for (const message of messages) {
      postMessage(message, "*");
      stranger.target = window;
      stranger.eval(`target.postMessage(${JSON.stringify(message)}, "*")`);
    }
    // Messages arrive in order: this one is the last.
    await new Promise((resolve) => {
      addEventListener("message", ({ data }) => data === "last" && resolve());
      stranger.eval(`target.postMessage("last", "*")`);
    });
  });
  // The frame's own messages may still come.
  expect(await page.locator("#a iframe").evaluate((frame) => frame.offsetHeight)).toBeGreaterThan(100);
  expect([...(await told("goal")), ...(await told("error"))]).toEqual([]);
  await expect(page.locator("#a iframe")).toHaveAttribute("title", `Faultline: ${TITLE}`);

  await test.step("a frame hears its host alone, and of that only messages of a known shape", async () => {
    const w = sliderOf(lab, "w");
    await page.evaluate(() => {
      const frame = document.querySelector("#a").shadowRoot.querySelector("iframe").contentWindow;
      const set = { faultline: 1, type: "set" };
      const cyclic = { ...set };
      cyclic.query = cyclic;
      const messages = [
        null, 0, "set", [], [set], { type: "set", query: "w=3" }, { faultline: "1", type: "set", query: "w=3" },
        { ...set }, { ...set, query: 3 }, { ...set, query: { toString: "w=3" } }, cyclic, { ...set, query: new Date(0) },
        { ...set, query: "w=3&".repeat(100_000) }, { ...set, type: "constructor", query: "w=3" },
        { ...set, type: "ask" }, { ...set, type: "ask", what: "__proto__" },
        JSON.parse('{"__proto__": {"faultline": 1, "type": "set", "query": "w=3"}}'),
      ];
      for (const message of messages) frame.postMessage(message, "*");
      // Another window's, though its shape is right.
      const stranger = document.getElementById("stranger").contentWindow;
      stranger.frame = frame;
      stranger.eval?.("frame.postMessage({ faultline: 1, type: 'set', query: 'w=3' }, '*')");
      // The frame answers this one, so by then it has seen the others.
      frame.postMessage({ faultline: 2, type: "set", query: "w=3" }, "*");
    });
    expect((await heard(told, "error", "a")).message).toContain("version 1");
    await expect(w).toHaveValue("2");

    // The host's own, with markup for settings. It opens another run, which the host hears of after a debounce.
    await page.evaluate((markup) => {
      const frame = document.querySelector("#a").shadowRoot.querySelector("iframe").contentWindow;
      frame.postMessage({ faultline: 1, type: "set", query: `n=3&r=2&w=${encodeURIComponent(markup)}` }, "*");
    }, MARKUP);
    await expect(lab.locator("main").getByText("Not everything in this link could be used")).toBeVisible();
    await expect(w).toHaveValue("2");
    await expectUntouched(page, lab);
    expect((await told("change", "a")).filter(({ query }) => new URLSearchParams(query).has("w"))).toEqual([]);
  });
});

test("a frame also tells its height as learning platforms expect it", async ({ page, baseURL, host }) => {
  await page.addInitScript(() => {
    if (window !== parent) return;
    window.heights = [];
    addEventListener("message", ({ data }) => data.subject === "lti.frameResize" && window.heights.push(data.height));
  });
  const card = `${baseURL}cards/reliability/?embed=1&card=reliability-always-503`;
  await page.goto(await host(`<iframe src="${card}"></iframe>`));
  await expect.poll(() => page.evaluate(() => window.heights.at(-1))).toBeGreaterThan(100);
});

// ---- Accessible ----

for (const [name, path] of [
  ["a lab with everything", "labs/quorum/?embed=1&lock=n,seed&hide=take,nose&goal=no_lost_write:kept,n_max:2"],
  ["a card", "cards/reliability/?embed=1&card=reliability-always-503"],
]) {
  test(`${name} is accessible in an embed, in every theme and on a phone`, async ({ page }) => {
    await open(page, `${path}&theme=projector`);
    await expect(page.locator("html")).toHaveAttribute("data-theme", "projector");
    await expect(page.locator("footer.embed-foot a, .lab-menu:has(.embed-foot) > summary")).toBeVisible();
    if (path.includes("goal=")) await expect(page.getByRole("region", { name: "Goal" })).toBeVisible();
    const check = async () => {
      for (const theme of ["projector", "light", "dark"]) {
        await page.evaluate((theme) => (document.documentElement.dataset.theme = theme), theme);
        // The dark theme changes only colours.
        expect(await violations(page, theme === "dark" ? { runOnly: ["color-contrast"] } : {}), theme).toEqual([]);
      }
    };
    await check();
    await asPhone(page, check);
  });
}

test("the list of challenges warns if the embed saves nothing", async ({ page }) => {
  const warning = page.getByText("This embed saves nothing");
  await openLab(page, "flips", "mode=challenges&embed=1");
  await expect(warning).toBeVisible();
  await openLab(page, "flips", "mode=challenges&embed=1&store=1");
  await expect(page.getByRole("button", { name: "Start with the first" })).toBeVisible();
  await expect(warning).toBeHidden();
});

test.describe("in a course page's frame", () => {
  test.use({ viewport: { width: 688, height: 600 } });

  test("Undo is in view in Play", async ({ page }) => {
    const lab = await openLab(page, "queues", "busy=50&embed=1");
    const undo = lab.undo;
    await lab.sliderOf("n").press("ArrowRight");
    await expect(lab.sliderOf("n")).toHaveAttribute("aria-valuetext", "2");
    await expect(undo).toBeInViewport();
    await undo.click();
    await expect(lab.sliderOf("n")).toHaveAttribute("aria-valuetext", "1");
  });

  test("a goal lists what is to do and the guard that is broken, and leaves out the others", async ({ page }) => {
    await openLab(page, "storm", "challenge=storm-four-tries&tries=4&load=100&embed=1");
    const condition = (name) => page.locator(`.checks > [data-condition^=${name}]`);
    for (const name of ["back_max", "load_min"]) await expect(condition(name)).toBeInViewport();
    await expect(condition("stopped_min")).toBeAttached();
    await expect(condition("stopped_min")).toBeHidden();
  });

  test("Tab follows the controls in reading order", async ({ page }) => {
    const lab = await openLab(page, "alarm", "seed=1&embed=1");
    await lab.controls.getByRole("combobox").focus();
    const focused = () => page.locator(":focus").boundingBox();
    for (const key of ["short", "load"]) {
      const before = await focused();
      await page.keyboard.press("Tab");
      await expect(page.locator(`[data-setting=${key}] :focus`)).toBeInViewport();
      const after = await focused();
      expect(after.x > before.x || after.y >= before.y + before.height, key).toBe(true);
    }
  });

  test("the list has room for all eight challenges", async ({ page }) => {
    const lab = await openLab(page, "quorum", "embed=1");
    await lab.modes.open("Challenges");
    await expect(page.locator(".tasks li:visible")).toHaveCount(8);
    await expect(page.locator(".tasks li:visible").last()).toBeInViewport();
  });
});

test("hiding the goals leaves the predictions, and Challenges goes if locks rule those out", async ({ page }) => {
  const lab = await openLab(page, "quorum", "embed=1&hide=challenges");
  await lab.challenges.selectPrediction(0);
  await expect(lab.challenges.choices.first()).toBeVisible();
  await lab.challenges.open();
  await expect(lab.challenges.goals).toHaveCount(0);

  await lab.open("embed=1&n=5&lock=n&hide=challenges");
  await expect(lab.sliderOf("r")).toBeVisible();
  await expect(lab.modes.button("Challenges")).toBeHidden();
});
