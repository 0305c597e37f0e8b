// What a lab downloads and renders, and when.
import { LAB_IDS, labPage, labPath, openLab } from "../pages/lab.js";
import { open, STILL } from "../support/faultline.js";
import { expect, frameOf, test } from "../support/host.js";

test.use({ ...STILL, serviceWorkers: "block" });

const CHUNK = /\/program-\w+\/\w+\.bin$/;
/** The labs whose story begins with what only their rest can do: play a finite scenario, or judge a task. */
const REST_AT_ONCE = ["multi_leader", "placement"];
/** The labs whose first caption gains its cause from their rest. */
const LATE_CAUSES = ["single_leader"];

/** Waits for more idle periods than a page of the site does before it fetches what it may need. */
function idle(frame) {
  return frame.locator("html").evaluate(async () => {
    for (let period = 0; period < 10; period += 1) await new Promise((resolve) => requestIdleCallback(resolve));
  });
}

/** Starts to list the program's files that the page and its frames request. */
function listChunks(page) {
  const urls = [];
  page.on("request", (request) => CHUNK.test(request.url()) && urls.push(request.url()));
  return urls;
}

/** Returns the URLs that a page has asked for ahead of the program. */
function preloaded(page) {
  return page.locator("link[rel=preload]").evaluateAll((links) => links.map((link) => link.href));
}

/** Returns what a lab shows beside the picture and tells about it. */
function firstScreen(lab) {
  const stage = LATE_CAUSES.includes(lab.id) ? "#picture .living" : ".stage";
  return lab.page.locator(`${stage}, .guide-host, .controls`).allInnerTexts();
}

async function embedded({ page, baseURL, host }, attributes) {
  const element = `<faultline-lab id="a" ${attributes}></faultline-lab>`;
  await page.goto(await host(`<script async src="${baseURL}embed.js"></script><h1>A course</h1>${element}`));
  const frame = await frameOf(page, "#a");
  await expect(frame.locator("html")).toHaveAttribute("data-app", "ready");
  return frame;
}

test("an untouched embed has a complete first screen, and downloads nothing more", async ({ page }) => {
  test.slow();
  const chunks = listChunks(page);

  for (const id of LAB_IDS.filter((id) => !REST_AT_ONCE.includes(id))) {
    await test.step(id, async () => {
      const lab = labPage(page, id);
      chunks.length = 0;
      await open(page, labPath(id, "embed=1"));
      await expect(lab.stage.locator(".unfinished")).toHaveCount(0, { timeout: 20_000 });
      await idle(page);

      expect(await preloaded(page)).toEqual(expect.arrayContaining(chunks));
      const isDescribed = (await lab.description.count()) > 0;
      const description = await (isDescribed ? lab.description.textContent() : lab.picture.getAttribute("aria-label"));
      expect(description).toMatch(/\w\. /);

      const untouched = await firstScreen(lab);
      await lab.waitUntilLoaded();
      expect(await firstScreen(lab)).toEqual(untouched);
    });
  }
});

const FIRST_USES = {
  "is pointed at": async (page) => {
    await page.locator("#a").hover();
    await page.locator("#a").hover({ position: { x: 20, y: 20 } });
  },
  "gets the focus": (page) => page.keyboard.press("Tab"),
  "is asked for its result": async (page) => {
    const result = await page.evaluate(() => document.getElementById("a").ask());
    expect(result.report).toContain("Live run");
  },
};

for (const [name, use] of Object.entries(FIRST_USES)) {
  test(`an embed fetches the rest of its lab when it ${name}`, async ({ page, baseURL, host }) => {
    const frame = await embedded({ page, baseURL, host }, 'lab="quorum"');
    await idle(frame);
    await expect(frame.locator(".drawers")).toHaveCount(0);

    await use(page);
    await expect(frame.locator(".drawers")).toBeAttached();
  });
}

const NEEDS = {
  "a finite scenario": ['lab="quorum" n="3" r="1" w="1"', ".living .people-picture"],
  "a goal": ['lab="commit" goal="waiting_max:0"', ".embed-goal li"],
  "a mission": ['lab="availability" t="1y"', ".controls .control"],
};

for (const [name, [attributes, selector]] of Object.entries(NEEDS)) {
  test(`an embed shows ${name} without being touched`, async ({ page, baseURL, host }) => {
    const frame = await embedded({ page, baseURL, host }, attributes);
    await expect(frame.locator(selector).first()).toBeVisible();
  });
}

test("a tab is rendered once it opens, and keeps its folds until a setting changes", async ({ page }) => {
  const lab = await openLab(page, "quorum", "n=3&r=2&w=2");
  await lab.waitUntilLoaded();
  const contents = page.locator(".drawer :is(h2, input, select, svg, summary)");
  await expect(contents).toHaveCount(0);

  await lab.tabs.open("Settings");
  await lab.tabs.advanced.locator("summary").click();
  await lab.tabs.open("Guide");
  await lab.tabs.open("Settings");
  await expect(lab.tabs.advanced).toHaveAttribute("open");

  await lab.tabs.open("Guide");
  await lab.sliderOf("r").fill("1");
  await expect(contents).toHaveCount(0);
});

for (const [role, name] of [["tab", "Theory"], ["button", "Challenges"]]) {
  test(`${name} says that it is loading, if it is the first press in an embed`, async ({ page }) => {
    await open(page, labPath("quorum", "embed=1"));
    let release;
    const held = new Promise((resolve) => (release = resolve));
    await page.route(CHUNK, async (route) => {
      await held;
      await route.continue();
    });
    const message = page.getByRole("tabpanel").getByText("Fetching this part of the page");

    await page.getByRole(role, { name }).click();
    await expect(message).toBeInViewport();
    release();
    await expect(message).toHaveCount(0);
  });
}
