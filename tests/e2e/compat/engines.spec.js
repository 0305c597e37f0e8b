// Smoke tests of the release build in Firefox and WebKit. They assert no wording of the labs.
import { test as base } from "@playwright/test";
import { CHOICE_CARD } from "../pages/cards.js";
import { ENGINES } from "../support/engines.js";
import { GOLDEN } from "../support/parity.js";

/** Everything that these tests know about the pages' markup. */
const SELECTORS = {
  /** The main button, or "Show me" in a task. */
  storyButton: ".story .moves button",
  storySentence: ".story .say",
  picture: ".stage svg",
  fingerprintNotice: ".notice",
  card: "article",
  cardChoice: "article button",
  cardRun: ".card-scene > svg",
  slider: ".controls input[type=range]",
  glossaryTerm: ".term",
  lessonFigure: ".run-figure svg",
};

const CORE_LABS = ["quorum", "cap", "availability"];
/** Labs whose runs depend on the simulator, on random numbers or on floating-point arithmetic. */
const FINGERPRINT_LABS = [...CORE_LABS, "raft", "queues", "cache"];
const PHONE_WIDTH = 390;

const expect = base.expect.configure({ timeout: 30_000 });

const test = base.extend({
  engine: [
    // biome-ignore lint/correctness/noEmptyPattern: Playwright reads a fixture's dependencies from this pattern.
    async ({}, use, { project }) => {
      const engine = await ENGINES[project.name]();
      await use(engine);
      await engine.close();
    },
    { scope: "worker", timeout: 120_000 },
  ],
  site: ({ engine, baseURL }, use) => use(sitePage(engine, baseURL)),
});

function sitePage({ goto, evaluate, click }, baseURL) {
  return {
    evaluate,
    async open(path) {
      await goto(baseURL + path);
      await expect.poll(() => evaluate(() => document.documentElement.dataset.app), path).toBe("ready");
    },
    /** Returns the text of all elements that match. */
    text: (selector) =>
      evaluate((selector) => [...document.querySelectorAll(selector)].map((it) => it.textContent).join("\n"), selector),
    /** Clicks the first visible match whose text contains `words` with the mouse. Fails if there is none. */
    async press(selector, words = "") {
      const centre = await evaluate(
        (selector, words) => {
          const isTarget = (element) => element.offsetParent && element.textContent.includes(words);
          const target = [...document.querySelectorAll(selector)].find(isTarget);
          target.scrollIntoView({ block: "center", behavior: "instant" });
          const { x, y, width, height } = target.getBoundingClientRect();
          return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
        },
        selector,
        words,
      );
      await click(centre);
    },
  };
}

/** In the page: counts the colours of the shapes in the large pictures that match. */
function countColours(selector) {
  const pictures = [...document.querySelectorAll(selector)].filter((svg) => svg.getBoundingClientRect().width > 200);
  const styles = pictures.flatMap((svg) => [...svg.querySelectorAll("*")].map((shape) => getComputedStyle(shape)));
  return new Set(styles.flatMap(({ fill, stroke }) => [fill, stroke]).filter((paint) => paint !== "none")).size;
}

for (const lab of CORE_LABS) {
  test(`the ${lab} lab draws its picture, and its story advances`, async ({ site }) => {
    await site.open(`labs/${lab}/`);
    await expect.poll(() => site.evaluate(countColours, SELECTORS.picture)).toBeGreaterThan(3);
    await expect.poll(() => site.text(SELECTORS.storySentence)).not.toBe("");
    const first = await site.text(SELECTORS.storySentence);
    // A part of the page that loads late can move the button from under the mouse.
    await expect(async () => {
      if ((await site.text(SELECTORS.storySentence)) === first) await site.press(SELECTORS.storyButton);
      expect(["", first]).not.toContain(await site.text(SELECTORS.storySentence));
    }).toPass({ timeout: 30_000 });
    expect(await site.evaluate(countColours, SELECTORS.picture)).toBeGreaterThan(3);
  });
}

for (const lab of FINGERPRINT_LABS) {
  test(`runs of the ${lab} lab have their native fingerprints`, async ({ site }) => {
    const runs = GOLDEN.filter(({ id, query }) => id === lab && !query.includes("trace="));
    for (const { query, fingerprint } of [runs[0], runs.at(-1)]) {
      // Given a wrong fingerprint, the page shows a notice with the one that it has computed.
      await site.open(`labs/${lab}/?${query}&trace=1.wrong`);
      await expect.poll(() => site.text(SELECTORS.fingerprintNotice), query).toContain(fingerprint);
    }
  });
}

test("a card marks an answer, and the answer survives a reload", async ({ site }) => {
  await site.open(CHOICE_CARD.path);
  await expect(async () => {
    if (!(await site.text(SELECTORS.card)).includes("✓ Correct")) await site.press(SELECTORS.cardChoice, CHOICE_CARD.right.source);
    expect(await site.text(SELECTORS.card)).toContain("✓ Correct");
  }).toPass({ timeout: 30_000 });
  await site.open(CHOICE_CARD.path);
  await expect.poll(() => site.text("main")).toContain("right once");
});

test("a lesson underlines its glossary terms and fits a phone", async ({ site, engine, baseURL }) => {
  // No window gets as narrow as a phone, so the lesson goes into a frame on the server's folder listing.
  await engine.goto(new URL("/", baseURL).href);
  await site.evaluate(
    (src, width) => document.body.append(Object.assign(document.createElement("iframe"), { src, width, height: 800 })),
    `${baseURL}topics/quorums/`,
    PHONE_WIDTH,
  );
  const inspect = ({ glossaryTerm, lessonFigure }) => {
    const { documentElement: root, fonts } = frames[0].document;
    if (root?.dataset.app !== "ready" || fonts.status !== "loaded" || !root.querySelector(lessonFigure)) return "loading";
    const { textDecorationLine } = frames[0].getComputedStyle(root.querySelector(glossaryTerm));
    return { textDecorationLine, overflow: root.scrollWidth - root.clientWidth };
  };
  await expect.poll(() => site.evaluate(inspect, SELECTORS)).toEqual({ textDecorationLine: "underline", overflow: 0 });
});

for (const [path, parts] of [
  // Compared systems are stacked, and form one picture.
  ["labs/cap/?embed=1&live=96ms&workload=value&do=", [".stage .pictures.stacked", SELECTORS.picture]],
  ["labs/cap/?embed=1&step=6", [SELECTORS.picture, ".scoreboard", SELECTORS.storySentence, SELECTORS.storyButton]],
  ["labs/cap/?embed=1&mode=play", [SELECTORS.picture, ".cap-triangle", ".scoreboard", ".next-act"]],
  ["labs/quorum/?embed=1", [SELECTORS.picture, SELECTORS.storySentence, SELECTORS.storyButton, SELECTORS.slider]],
  ["labs/healing/?embed=1&mode=play", [SELECTORS.picture, SELECTORS.slider]],
  ["labs/quorum/?embed=1&lock=n", [SELECTORS.picture, `${SELECTORS.slider}:disabled`]],
  ["cards/quorums/?embed=1&card=leaderless-back-with-old-data", [SELECTORS.cardRun, SELECTORS.cardChoice]],
]) {
  test(`${path} fits a course page's column`, async ({ site, engine, baseURL }) => {
    await engine.goto(new URL("/", baseURL).href);
    await site.evaluate(
      (src) => document.body.prepend(Object.assign(document.createElement("iframe"), { src, width: 688, height: 600 })),
      baseURL + path,
    );
    /** In the page: lists the parts that are missing, squeezed or outside the frame. The first part is the picture. */
    const misplaced = (parts) =>
      parts.filter((selector, nth) => {
        const box = frames[0].document.querySelector(`[data-app=ready] ${selector}`)?.getBoundingClientRect();
        return !box || box.height < (nth === 0 ? 200 : 16) || box.top < 0 || box.bottom > 600 || box.right > 688;
      });
    await expect.poll(() => site.evaluate(misplaced, parts)).toEqual([]);
  });
}

test("the protocol editor loads CodeMirror, and stops a JavaScript program that recurses for ever", async ({ site }) => {
  await site.open(`write/?language=js&p=${encodeURIComponent("const read = async () => read() + [[1]].flat()")}`);
  const message = () => document.querySelector("faultline-editor").shadowRoot?.querySelector(".error-message")?.textContent;
  await expect.poll(() => site.evaluate(message)).toContain("The call stack overflowed");
});
