// Course packages in a course system, with scorm-again as the runtime in the page above. cmi5.spec.js is about cmi5.
import { expect, STILL, test } from "../support/faultline.js";
import { expectToFit } from "../support/look.js";
import * as course from "../support/course.js";
import { MOODLE, ONLY_REQUIRED } from "../support/systems.js";
import { violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

const { answer, courseOf, interactions, kept, markedOf, openInSystem, tell, unpack, value, VERSIONS, withoutSite } = course;

const TOPIC = "cap";

/** Formats a raw score: a percentage with up to two decimals. */
const percent = (known, all) => String(Number(((100 * known) / all).toFixed(2)));

for (const standard of Object.keys(VERSIONS)) {
  test.describe(standard, () => {
    const { status, score, location, time, exit, wrong, finish } = VERSIONS[standard];
    let unpacked;
    let cards;
    let marked;
    test.beforeAll(async ({ browser }) => {
      unpacked = await unpack(browser, `faultline-${standard}-${TOPIC}`);
      cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
      marked = markedOf(courseOf(unpacked, TOPIC));
    });
    test.afterAll(() => unpacked.remove());
    const open = (page, options = {}) => openInSystem(page, `${unpacked.url}${TOPIC}.html`, { standard, ...options });
    const said = (page, name) => value(page, standard, name);

    test("a topic is incomplete until it is passed; its score is the share known", async ({ page }) => {
      await withoutSite(page);
      const shell = await open(page);
      expect(await said(page, status)).toBe("incomplete");
      expect(await said(page, score)).toBe("");
      await answer(shell, cards[0], true);
      await expect(shell.getByText(`1 of ${marked.length} known`)).toBeVisible();
      expect(await said(page, score)).toBe(percent(1, marked.length));
      await answer(shell, cards.slice(1), false);
      await expect(shell.getByText(`${cards.length} of ${cards.length} answered · 80 % needed to pass`)).toBeVisible();
      expect(await said(page, status)).toBe("incomplete");
      await answer(shell, cards.slice(1), true);
      await expect(shell.getByText(/· passed$/)).toBeVisible();
      expect(await said(page, score)).toBe("100");
      expect(await said(page, standard === "scorm12" ? status : "cmi.success_status")).toBe("passed");
      // Practising on cannot lose it.
      await answer(shell, cards[0], false);
      await expect(shell.getByText(/· passed$/)).toBeVisible();
      expect(await said(page, score)).toBe(percent(marked.length - 1, marked.length));
      expect(await said(page, standard === "scorm12" ? status : "cmi.success_status")).toBe("passed");
    });

    test("a completion below the pass mark that an earlier version saved is kept, with its answers", async ({ page }) => {
      await withoutSite(page);
      const suspend_data = `1;done;${cards.map((id) => id + (marked.slice(0, 3).includes(id) ? "+" : "-"))}`;
      const completed = standard === "scorm12" ? { core: { lesson_status: "completed" } } : { completion_status: "completed" };
      const shell = await open(page, { cmi: { cmi: { suspend_data, ...completed } } });
      await answer(shell, marked[3], true);
      await expect(shell.getByText(`4 of ${marked.length} known · ${cards.length} of`)).toBeVisible();
      expect(await said(page, status)).toBe("completed");
    });

    test("every answer is an interaction of its own", async ({ page }) => {
      await withoutSite(page);
      const shell = await open(page);
      await answer(shell, cards[0], false, { given: "Yes: a majority, “always”", expected: "No" });
      await answer(shell, cards[0], true);
      await answer(shell, cards[1], null, { correct: null, rating: "again", given: "", expected: "" });
      await expect(shell.getByText(`2 of ${cards.length} answered`)).toBeVisible();
      const list = await interactions(page, standard);
      const brief = list.map(({ id, type, result }) => [id, type, result]);
      const choice = standard === "scorm12" ? "fill-in" : "choice";
      const own = standard === "scorm12" ? "performance" : "other";
      expect(brief).toEqual([
        [cards[0], choice, wrong],
        [cards[0], choice, "correct"],
        [cards[1], own, wrong],
      ]);
      const responses = list.map((each) => each.student_response ?? each.learner_response);
      const first = standard === "scorm12" ? "Yes: a majority, “always”" : "yes_a_majority_always";
      expect(responses).toEqual([first, standard === "scorm12" ? "The right choice" : "the_right_choice", "again"]);
      for (const { latency } of list) expect(latency).toMatch(/^\d+:\d\d:\d\d(\.\d+)?$|^PT[\d.]+S$/);
    });

    test("a later visit goes on at the card where the last one ended", async ({ page }) => {
      await withoutSite(page);
      let shell = await open(page);
      await shell.getByRole("button", { name: /^Cards/ }).click();
      await answer(shell, cards[0], true);
      await answer(shell, cards[1], false);
      await shell.getByRole("button", { name: "Next", exact: true }).click();
      await shell.getByRole("button", { name: "Next", exact: true }).click();
      await expect(shell.getByText(`Card 3 of ${cards.length} · not answered`)).toBeVisible();
      expect(await said(page, location)).toBe(`cards/${TOPIC}/?card=${cards[2]}`);
      await page.locator("#sco").evaluate((frame) => frame.remove());
      const cmi = await kept(page, standard);

      await page.unroute("**/system.html");
      shell = await open(page, { cmi });
      await expect(shell.getByText(`Card 3 of ${cards.length} · not answered`)).toBeVisible();
      await expect(shell.getByText(`1 of ${marked.length} known · 2 of ${cards.length} answered`)).toBeVisible();
      await expect(shell.locator("main iframe")).toHaveAttribute("src", new RegExp(`card=${cards[2]}&embed=1`));
      await shell.getByRole("button", { name: "Previous" }).click();
      await expect(shell.getByText(`Card 2 of ${cards.length} · not yet known`)).toBeVisible();
    });

    test("answers are committed at once, those that follow closely together", async ({ page }) => {
      await page.clock.install();
      await withoutSite(page);
      const shell = await open(page);
      const n = () => page.evaluate(() => calls.filter((call) => call.endsWith("Commit")).length);
      await shell.frameLocator("main iframe").getByRole("heading", { name: "A page" }).waitFor();
      await page.clock.runFor(10_000);
      const before = await n();
      await answer(shell, cards[0], true);
      await expect(shell.getByText(`1 of ${cards.length} answered`)).toBeVisible();
      const first = await n();
      expect(first).toBe(before + 1);
      await answer(shell, cards[1], true);
      await answer(shell, cards[2], true);
      await expect(shell.getByText(`3 of ${cards.length} answered`)).toBeVisible();
      expect(await n()).toBe(first);
      await page.clock.runFor(6_000);
      await expect.poll(n).toBe(first + 1);
      await answer(shell, cards[3], true);
      await answer(shell, cards[4], true);
      await expect(shell.getByText(`5 of ${cards.length} answered`)).toBeVisible();
      await page.locator("#sco").evaluate((frame) => frame.remove());
      const calls = await page.evaluate(() => window.calls);
      expect(calls.filter((call) => call === finish)).toEqual([finish]);
      expect(calls.at(-1)).toBe(finish);
      expect(calls.at(-2)).toMatch(/Commit$/);
    });

    test("what the system has no room for is the oldest, and stays in the browser", async ({ page }) => {
      const many = Array.from({ length: 300 }, (_, at) => `${"a-long-name-of-a-card-".repeat(11)}${at}`);
      await page.route(`**/${TOPIC}.html`, (route) => {
        const course = courseOf(unpacked, TOPIC);
        course.cards = many.map((id) => [id, true]);
        const data = JSON.stringify(course);
        const page = unpacked.read(`${TOPIC}.html`);
        const body = page.replace(/(id="course">).*?(<\/script>)/s, (_, before, after) => before + data + after);
        return route.fulfill({ body, contentType: "text/html" });
      });
      await withoutSite(page);
      const shell = await open(page);
      await answer(shell, many, true);
      await expect(shell.getByText("300 of 300 answered · passed")).toBeVisible();
      const text = await said(page, "cmi.suspend_data");
      const max = standard === "scorm12" ? 4096 : 64000;
      expect(text.length).toBeLessThanOrEqual(max);
      expect(text.length).toBeGreaterThan(max - 400);
      expect(text).toContain(`${many[299]}+`);
      expect(text).not.toContain(`${many[0]}+`);
      await expect(shell.getByRole("alert")).toContainText("has no room for all your answers");
      expect(await said(page, status)).toBe(standard === "scorm12" ? "passed" : "completed");
      const rest = await page.evaluate((key) => localStorage.getItem(key), `faultline.course.${TOPIC}.ada.programs`);
      expect(many.filter((id) => !(text + rest).includes(`${id}+`))).toEqual([]);
    });
  });
}

test.describe("systems with rules of their own", () => {
  /** Opens the topic in the system that `api` makes; what that was told, by name, and what it refused. */
  async function openIn(page, standard, api) {
    const unpacked = await unpack(page.context().browser(), `faultline-${standard}-${TOPIC}`);
    await withoutSite(page);
    const cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
    const marked = markedOf(courseOf(unpacked, TOPIC));
    const shell = await openInSystem(page, `${unpacked.url}${TOPIC}.html`, { standard, api });
    unpacked.remove();
    return { shell, cards, marked, system: () => page.evaluate(() => window.system) };
  }

  test("Moodle takes each choice of SCORM 2004 as it is told, and once", async ({ page }) => {
    const { shell, cards, system } = await openIn(page, "scorm2004", MOODLE);
    await answer(shell, cards[0], false, { given: "Yes: a majority, “always” — 99.9 %", expected: "Nein, größer" });
    await answer(shell, cards[1], null, { correct: null, rating: "again", given: "", expected: "" });
    await answer(shell, cards[3], false, { given: "−800", expected: "800" });
    await expect(shell.getByText(`3 of ${cards.length} answered`)).toBeVisible();
    const { values, refused } = await system();
    expect(refused).toEqual([]);
    expect(values["cmi.interactions._count"]).toBe(3);
    expect(values["cmi.interactions.0.learner_response"]).toBe("yes_a_majority_always_99_9");
    expect(values["cmi.interactions.2.learner_response"]).toBe("minus_800");
    expect(values["cmi.interactions.2.correct_responses.0.pattern"]).toBe("800");
    await expect(shell.getByRole("alert")).toBeHidden();
  });

  test("without a pass mark, a topic is completed once every card is answered", async ({ page }) => {
    const { shell, cards, system } = await openIn(page, "scorm2004", MOODLE.replace("pass=80", ""));
    await answer(shell, cards, false);
    await expect(shell.getByText(/answered · completed$/)).toBeVisible();
    expect((await system()).values["cmi.completion_status"]).toBe("completed");
  });

  test("an answer of which a part is refused is told again in its place", async ({ page }) => {
    const api = `${MOODLE}
      const { SetValue } = window.API_1484_11;
      window.API_1484_11.SetValue = (name, text) =>
        !window.isWell && name.endsWith("learner_response") ? "false" : SetValue(name, text);`;
    const { shell, cards, marked, system } = await openIn(page, "scorm2004", api);
    await answer(shell, cards[0], true);
    await expect(shell.getByRole("alert")).toContainText("did not take cmi.interactions.0.learner_response");
    await page.evaluate(() => (window.isWell = true));
    await answer(shell, cards[1], true);
    await expect(shell.getByText(`2 of ${cards.length} answered`)).toBeVisible();
    const { values } = await system();
    expect(values["cmi.interactions._count"]).toBe(2);
    expect([0, 1].map((at) => values[`cmi.interactions.${at}.id`])).toEqual([cards[0], cards[1]]);
    expect(values["cmi.interactions.0.learner_response"]).toBe("the_right_choice");
  });

  for (const [room, isFull] of [[250, true], [3, false]]) {
    test(`a system that refuses answers after ${room} gets the score, ${isFull ? "without" : "with"} a warning`, async ({ page }) => {
      const api = `${MOODLE}
        values["cmi.interactions._count"] = ${room};
        const { SetValue } = window.API_1484_11;
        window.API_1484_11.SetValue = (name, text) =>
          name.startsWith("cmi.interactions.") ? ((error = 351), "false") : SetValue(name, text);`;
      const { shell, cards, marked, system } = await openIn(page, "scorm2004", api);
      await answer(shell, cards.slice(0, 2), true);
      await expect(shell.getByText(`2 of ${cards.length} answered`)).toBeVisible();
      await expect(shell.getByRole("alert")).toBeVisible({ visible: !isFull });
      expect((await system()).values["cmi.score.raw"]).toBe(percent(2, marked.length));
    });
  }

  test("a system of SCORM 1.2 that knows no range of scores gets the score and the answers", async ({ page }) => {
    const { shell, cards, marked, system } = await openIn(page, "scorm12", ONLY_REQUIRED);
    await answer(shell, cards[0], true);
    await expect(shell.getByText(`1 of ${cards.length} answered`)).toBeVisible();
    const { values, refused } = await system();
    expect(values["cmi.core.score.raw"]).toBe(percent(1, marked.length));
    expect(values["cmi.interactions.0.id"]).toBe(cards[0]);
    expect(new Set(refused.map(([name]) => name))).toEqual(new Set(["cmi.core.score.min", "cmi.core.score.max"]));
    await expect(shell.getByRole("alert")).toBeHidden();
  });
});

test.describe("whatever the course system does", () => {
  let unpacked;
  let cards;
  let marked;
  test.beforeAll(async ({ browser }) => {
    unpacked = await unpack(browser, `faultline-scorm12-${TOPIC}`);
    cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
    marked = markedOf(courseOf(unpacked, TOPIC));
  });
  test.afterAll(() => unpacked.remove());
  const open = (page, options = {}) =>
    openInSystem(page, `${unpacked.url}${TOPIC}.html`, { standard: "scorm12", ...options });

  /** A runtime of a few lines, of which one call goes wrong. */
  const faulty = (fault) => `
    const values = { "cmi.core.student_id": "ada" };
    window.API = {
      LMSInitialize: () => "true",
      LMSGetValue: (name) => values[name] ?? "",
      LMSSetValue: (name, value) => ((values[name] = value), "true"),
      LMSCommit: () => "true",
      LMSFinish: () => "true",
      LMSGetLastError: () => "301",
      LMSGetErrorString: () => "Not initialized",
      LMSGetDiagnostic: () => "",
      ...{ ${fault} },
    };`;

  test("a system that throws costs no answer: they are told by the next session", async ({ page }) => {
    await withoutSite(page);
    let shell = await open(page, { api: faulty('LMSCommit: () => { throw new Error("<b>gone</b>"); }') });
    await answer(shell, cards[0], true);
    await answer(shell, cards[1], true);
    await expect(shell.getByRole("alert")).toContainText("The course system failed at LMSCommit (<b>gone</b>)");
    await expect(shell.getByRole("alert")).toContainText("Your answers are kept in this browser.");
    await expect(shell.getByText(`2 of ${cards.length} answered`)).toBeVisible();

    await page.unroute("**/system.html");
    shell = await open(page);
    await expect(shell.getByText(`2 of ${marked.length} known`)).toBeVisible();
    expect(await value(page, "scorm12", "cmi.core.score.raw")).toBe(percent(2, marked.length));
    await expect.poll(() => page.evaluate(() => Object.keys(localStorage))).toEqual([]);

    // Another student at the same computer gets nothing of it.
    await page.unroute("**/system.html");
    shell = await open(page, { learner: "grace" });
    await expect(shell.getByText(`0 of ${marked.length} known`)).toBeVisible();
  });

  test("a refusal is said in the system's words and over once it takes everything again", async ({ page }) => {
    await page.clock.install();
    await withoutSite(page);
    const refuses = 'LMSSetValue: (name) => (window.isWell || name !== "cmi.suspend_data" ? "true" : "false")';
    const shell = await open(page, { api: faulty(refuses) });
    await expect(shell.getByRole("alert")).toContainText("did not take cmi.suspend_data: Not initialized (301)");
    await page.evaluate(() => (window.isWell = true));
    await answer(shell, cards[0], true);
    await shell.getByRole("button", { name: /^Cards/ }).click();
    await page.clock.runFor(6_000);
    await expect(shell.getByRole("alert")).toBeHidden();
    expect(await page.evaluate(() => Object.keys(localStorage))).toEqual([]);
  });

  test("after a refused commit, the page does not claim that the answers are kept in the course", async ({ page }) => {
    await page.clock.install();
    await withoutSite(page);
    const shell = await open(page, { api: faulty('LMSCommit: () => String(Boolean(window.isWell))') });
    const inCourse = shell.getByText("Your answers are kept in your course.");
    await answer(shell, cards[0], true);
    await expect(shell.getByRole("alert")).toContainText("Your answers are kept in this browser.");
    await expect(inCourse).toBeHidden();

    await page.evaluate(() => (window.isWell = true));
    await answer(shell, cards[1], true);
    await expect(shell.getByText(`2 of ${cards.length} answered`)).toBeVisible();
    await page.clock.runFor(6_000);
    await expect(shell.getByRole("alert")).toBeHidden();
    await expect(inCourse).toBeVisible();
  });

  test("a system that does not start leaves the course as it is without one", async ({ page }) => {
    await withoutSite(page);
    const shell = await open(page, { api: faulty('LMSInitialize: () => "false"') });
    await expect(shell.getByRole("alert")).toContainText("refused LMSInitialize: Not initialized (301)");
    await answer(shell, cards[0], true);
    await expect(shell.getByText(`1 of ${cards.length} answered`)).toBeVisible();
  });

  test("without a system it says so, and a reload keeps the answers", async ({ page }) => {
    await withoutSite(page);
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    await expect(page.getByText("No course system was found: nothing is reported.")).toBeVisible();
    await page.getByRole("button", { name: /^Cards/ }).click();
    await answer(page, cards[0], true);
    await expect(page.getByText(`1 of ${cards.length} answered`)).toBeVisible();
    await page.reload();
    await expect(page.getByText(`Card 1 of ${cards.length} · known`)).toBeVisible();
    await page.getByRole("button", { name: "Next to learn" }).click();
    await expect(page.getByText(`Card 2 of ${cards.length} · not answered`)).toBeVisible();
  });

  test("with storage blocked as well the course still works", async ({ page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(window, "localStorage", {
        get() {
          throw new DOMException("blocked", "SecurityError");
        },
      });
    });
    await withoutSite(page);
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    await answer(page, cards[0], true);
    await expect(page.getByText(`1 of ${cards.length} answered`)).toBeVisible();
  });

  test("a look back at a finished attempt changes nothing", async ({ page }) => {
    await withoutSite(page);
    const review = 'LMSGetValue: (name) => (name.endsWith("lesson_mode") ? "review" : "")';
    const shell = await open(page, { api: faulty(`${review}, LMSSetValue: () => { throw 1; }`) });
    await expect(shell.getByText("You are looking back")).toBeVisible();
    await answer(shell, cards[0], true);
    await expect(shell.getByText(`1 of ${cards.length} answered`)).toBeVisible();
    await expect(shell.getByRole("alert")).toBeHidden();
    expect(await page.evaluate(() => Object.keys(localStorage))).toEqual([]);
  });

  test("messages that are not the frame's, or not whole, change nothing", async ({ page }) => {
    await withoutSite(page);
    const shell = await open(page);
    const card = cards[0];
    const good = { faultline: 1, type: "answer", card, correct: true, rating: "good", given: "x" };
    // From the system's page, not the frame.
    await page.evaluate((good) => document.querySelector("#sco").contentWindow.postMessage(good, "*"), good);
    for (const bad of [
      { faultline: 2 },
      { faultline: "1" },
      { type: "answers" },
      { card: "no-such-card" },
      { card: "__proto__" },
      { card: [card] },
      { correct: "yes", rating: 7 },
      { type: "goal", reached: "yes" },
      { type: "change", query: "card=<img src=x onerror=alert(1)>" },
    ]) {
      await tell(shell, { ...good, ...bad });
    }
    const frame = shell.frameLocator("main iframe").getByRole("heading", { name: "A page" });
    await frame.evaluate(() => {
      const odds = [null, 1, "faultline", [], [1], new Map([["faultline", 1]]), new Date()];
      for (const odd of odds) parent.postMessage(odd, "*");
    });
    await tell(shell, { ...good, card: cards[1], given: "y".repeat(100_000), kind: "<b>" });
    await expect(shell.getByText(`1 of ${cards.length} answered`)).toBeVisible();
    const told = await interactions(page, "scorm12");
    expect(told.map(({ id, student_response: given }) => [id, given.length])).toEqual([[cards[1], 255]]);
  });
});

test.describe("the shell", () => {
  let unpacked;
  let cards;
  test.beforeAll(async ({ browser }) => {
    unpacked = await unpack(browser, `faultline-scorm12-${TOPIC}`);
    cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
  });
  test.afterAll(() => unpacked.remove());

  test("links on a page lead to steps and pages of the package, by file names, and nowhere else", async ({ page }) => {
    await page.context().route("https://example.org/**", (route) => route.fulfill({ body: "a paper" }));
    await withoutSite(page);
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    const frame = page.locator("main iframe");
    const link = (name) => page.frameLocator("main iframe").getByRole("link", { name, exact: true });
    await page.getByRole("button", { name: /^Read/ }).click();
    await expect(frame).toHaveAttribute("src", /site\/topics\/cap\/index\.html\?embed=1&course=1/);

    await link("Another topic").click();
    await expect(page.getByText("“Another topic” is not part of this package.")).toBeVisible();
    await link("Here").click();
    await link("Script").click();
    await expect(page).toHaveTitle("CAP theorem · Faultline");
    const paper = page.context().waitForEvent("page");
    await link("A paper").click();
    expect((await paper).url()).toBe("https://example.org/paper");

    await link("A term").click();
    await expect(frame).toHaveAttribute("src", /site\/glossary\/index\.html\?embed=1&course=1&.*#mttr$/);
    await page.getByRole("button", { name: /^Read/ }).click();
    await link("The lab").click();
    await expect(frame).toHaveAttribute("src", /site\/labs\/cap\/index\.html\?side=ap&embed=1&.*#run$/);
    const steps = page.getByRole("navigation", { name: "Steps" });
    await expect(steps.getByRole("button", { name: "Lab: CAP theorem (seen)" })).toHaveAttribute("aria-current", "step");
    await expect(frame).toHaveAttribute("title", "CAP theorem");
  });

  test("steps and cards are gone through by keyboard, and the focus stays", async ({ page }) => {
    await withoutSite(page);
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    await page.keyboard.press("Tab");
    await expect(page.getByRole("button", { name: /^Lab/ })).toBeFocused();
    await page.keyboard.press("Tab");
    await page.keyboard.press("Tab");
    await page.keyboard.press("Enter");
    await expect(page.getByRole("button", { name: /^Cards/ })).toBeFocused();
    await expect(page.getByText(`Card 1 of ${cards.length}`)).toBeVisible();
    await page.keyboard.press("Tab"); // the first card has none before it
    await expect(page.getByRole("button", { name: "Next", exact: true })).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(page.getByText(`Card 2 of ${cards.length}`)).toBeVisible();
    await expect(page.getByRole("button", { name: "Next", exact: true })).toBeFocused();
  });

  test("the shell is accessible and fits, in both themes and on a phone", async ({ page }) => {
    await withoutSite(page);
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    await page.getByRole("button", { name: /^Cards/ }).click();
    await expect(page.getByText(`Card 1 of ${cards.length}`)).toBeVisible();
    const check = async () => {
      for (const colorScheme of ["light", "dark"]) {
        await page.emulateMedia({ colorScheme });
        expect(await violations(page), colorScheme).toEqual([]);
        await expectToFit(page);
      }
    };
    await check();
    await asPhone(page, check);
  });
});

test.describe("with the pages of the site", () => {
  let unpacked;
  let cards;
  let marked;
  test.beforeAll(async ({ browser }) => {
    unpacked = await unpack(browser, `faultline-scorm12-${TOPIC}`);
    cards = courseOf(unpacked, TOPIC).cards.map(([id]) => id);
    marked = markedOf(courseOf(unpacked, TOPIC));
  });
  test.afterAll(() => unpacked.remove());

  test("a student reads, tries the lab and answers two cards, and the system has it", async ({ page }) => {
    test.slow(); // three programs start
    const strangers = [];
    page.on("request", (request) => {
      const isOurs = [unpacked.url, new URL("/system.html", unpacked.url).href, "data:"];
      if (!isOurs.some((start) => request.url().startsWith(start))) strangers.push(request.url());
    });
    const shell = await openInSystem(page, `${unpacked.url}${TOPIC}.html`, { standard: "scorm12" });
    const inside = shell.frameLocator("main iframe");
    const steps = shell.getByRole("navigation", { name: "Steps" });
    await expect(steps.getByRole("button", { name: "Lab: CAP theorem (seen)" })).toBeVisible({ timeout: 15_000 });
    await steps.getByRole("button", { name: "Read" }).click();
    await expect(inside.getByRole("heading", { level: 1, name: "CAP theorem" })).toBeVisible();
    await expect(steps.getByRole("button", { name: "Read (seen)" })).toBeVisible({ timeout: 15_000 });
    await expect(inside.getByRole("navigation", { name: "Main" })).toBeHidden();

    await inside.getByRole("link", { name: "CAP theorem lab" }).click();
    const lab = steps.getByRole("button", { name: "Lab: CAP theorem (seen)" });
    await expect(lab).toHaveAttribute("aria-current", "step", { timeout: 15_000 });
    await expect(inside.getByRole("link", { name: "Open in Faultline" })).toBeHidden();

    await steps.getByRole("button", { name: "Cards" }).click();
    // What stands before the program does hears no click.
    await expect(inside.locator("html")).toHaveAttribute("data-app", "ready", { timeout: 15_000 });
    await inside.getByRole("button", { name: "No: no client can read the stale value" }).click();
    await expect(shell.getByText(`1 of ${marked.length} known · 1 of ${cards.length} answered`)).toBeVisible();
    await expect(shell.getByText(`Card 1 of ${cards.length} · known`)).toBeVisible();
    await expect(inside.getByText(/^(All \d+|Both) questions/)).toBeHidden();
    for (let at = 1; at <= cards.indexOf("consistency-which-pattern"); at++) {
      await shell.getByRole("button", { name: "Next", exact: true }).click();
      await expect(shell.getByText(`Card ${at + 1} of ${cards.length} · not answered`)).toBeVisible();
    }
    await inside.getByRole("button", { name: "Show the answer" }).click();
    // The course keeps the answers, and asks no card again on a day.
    await expect(inside.getByText(/^(\d+ of \d+|in \d+ days)$/).filter({ visible: true })).toHaveCount(0);
    await inside.getByRole("button", { name: "Done" }).click();
    await expect(shell.getByText(`1 of ${marked.length} known · 2 of ${cards.length} answered`)).toBeVisible();
    const told = await interactions(page, "scorm12");
    expect(told.map(({ id, student_response: given, result }) => [id, given, result])).toEqual([
      ["consistency-replica-behind", "No: no client can read the stale value", "correct"],
      ["consistency-which-pattern", "again", "wrong"],
    ]);
    expect(strangers).toEqual([]);
  });

  test("a link in a card opens the lab at its state, and the step that it belongs to", async ({ page }) => {
    await page.goto(`${unpacked.url}${TOPIC}.html`);
    const inside = page.frameLocator("main iframe");
    await page.getByRole("button", { name: /^Cards/ }).click();
    // What stands before the program does hears no click.
    await expect(inside.locator("html")).toHaveAttribute("data-app", "ready", { timeout: 15_000 });
    await inside.getByRole("button", { name: "No: no client can read the stale value" }).click();
    await inside.getByRole("link", { name: /in the lab$/ }).click();
    await expect(page.getByRole("button", { name: "Lab: CAP theorem (seen)" })).toHaveAttribute("aria-current", "step");
    await expect(page.locator("main iframe")).toHaveAttribute("src", /labs\/cap\/index\.html\?side=cp&.*embed=1/);
  });
});
