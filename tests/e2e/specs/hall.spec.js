// A lab before a lecture hall: every story at two sizes of a projector, led by the two keys of a remote. Whatever the hall
// needs has to be in sight, and large enough for the last row.
import { expect, open, openDrawer, parameter, ROUTES, STILL, test } from "../support/faultline.js";

const LABS = ROUTES.filter((route) => /^labs\/./.test(route));
const PROJECTORS = [
  { width: 1920, height: 1080 },
  { width: 1024, height: 768 },
];
/** The size of the smallest type that matters, where the screen has 1,920 pixels. */
const READABLE = 28;

const story = (page) => page.getByRole("region", { name: "Story", exact: true });
const next = (page) => page.locator("[data-hall=next]");
const number = (page) => story(page).locator("[aria-current=step]");

/** Leads back, first within the run, until the story stands at a step. */
async function back(page, step) {
  await expect(async () => {
    if ((await number(page).textContent()) !== String(step)) await page.keyboard.press("PageUp");
    await expect(number(page)).toHaveText(String(step), { timeout: 100 });
  }).toPass({ timeout: 10_000 });
}

/** What is cut off by the edge of the screen or by its own box, and what is too small to be read from afar. */
function faults(page, readable) {
  return page.evaluate((readable) => {
    const said = (element) => `${element.localName}.${element.getAttribute("class") ?? ""} “${element.textContent.trim().slice(0, 40)}”`;
    const isShown = (element) => element.checkVisibility({ visibilityProperty: true });
    const shown = (selector) => [...document.querySelectorAll(selector)].filter(isShown);
    const found = [];
    const needed = shown(".say > *, .ballot li, .tally, .stage svg, .beside .setting > *, .beside .marked, .hall-bar button");
    for (const element of needed) {
      const { left, top, right, bottom, width } = element.getBoundingClientRect();
      if (width === 0) continue;
      if (left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1) found.push(`cut off: ${said(element)}`);
    }
    const bar = document.querySelector(".hall-bar").getBoundingClientRect();
    for (const element of shown(".say > *, .ballot li, .tally, .stage svg, .beside .setting > *")) {
      const { bottom, height } = element.getBoundingClientRect();
      if (height > 0 && bottom > bar.top + 1) found.push(`behind the buttons: ${said(element)}`);
    }
    for (const element of shown(".say > *, .ballot .text, .beside .marked :is(label, output, span)")) {
      const size = parseFloat(getComputedStyle(element).fontSize);
      if (element.textContent.trim() && size < readable) found.push(`${size} px: ${said(element)}`);
    }
    if (document.documentElement.scrollHeight > innerHeight + 1) found.push("the page scrolls");
    return [...new Set(found)];
  }, readable);
}

test.describe("on both projectors", () => {
  test.use({ ...STILL, viewport: PROJECTORS[0] });

  for (const lab of LABS) {
    test(`a remote leads a hall through the story of ${lab}`, async ({ page }) => {
      await open(page, `${lab}?present=1`);
      await expect(next(page)).toBeVisible({ timeout: 20_000 });
      const n = await story(page).locator(".story-steps button").count();
      expect(n).toBeGreaterThan(2);
      const screens = [...PROJECTORS];
      for (let nth = 1; nth <= n; nth += 1) {
        await expect(number(page)).toHaveText(String(nth));
        for (const screen of screens) {
          await page.setViewportSize(screen);
          const message = `step ${nth} at ${screen.width}`;
          await expect(page.locator("#picture svg").first(), message).toBeInViewport({ ratio: 0.9 });
          await expect.poll(() => faults(page, screen.width === 1920 ? READABLE : 0), { message }).toEqual([]);
        }
        screens.reverse();
        if (nth < n) await page.keyboard.press("PageDown");
      }
      await back(page, n - 1);
    });
  }
});

test("a hall votes, and the run answers", async ({ page }) => {
  await open(page, "labs/quorum/");
  await story(page).getByRole("button", { name: "Present" }).click();
  await expect(page.getByRole("banner")).toBeHidden();
  await expect.poll(() => parameter(page, "present")).toBe("1");
  await expect(next(page)).toBeFocused();
  await expect(story(page)).toContainText("so Ana is told: done", { timeout: 15_000 });
  await page.keyboard.press("PageDown");
  await expect(story(page)).toContainText("What will she get?");
  await expect.poll(() => parameter(page, "present")).toBe("2");
  // The hands are typed: a letter, and how many.
  const texts = await page.locator(".ballot .text").allTextContents();
  const right = texts.indexOf("The old 1");
  await page.keyboard.type("a31b40c9");
  await expect(page.getByRole("textbox", { name: "Hands for B" })).toHaveValue("40");
  await page.getByRole("button", { name: "One hand more for B" }).click();
  await page.keyboard.press("PageDown");
  await expect(page.locator(".ballot .right .text")).toHaveText("The old 1", { timeout: 15_000 });
  await expect(story(page)).toContainText(`${[31, 41, 9][right]} of 81 saw it coming.`);
  await expect(story(page)).toContainText("Ana gets the old 1");
});

test("a remote stops a run, leads back within it, and darkens the screen", async ({ page }) => {
  await open(page, "labs/quorum/?present=3");
  await expect(next(page)).toHaveText("Skip", { timeout: 15_000 });
  await page.keyboard.press("p");
  await expect(next(page)).toHaveText("Go on");
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  await expect(next(page)).toHaveText("Raise R to 2");
  await page.keyboard.press("PageUp");
  await expect(next(page)).toHaveText("Go on");
  await expect(number(page)).toHaveText("3");
  await back(page, 2);
  await page.keyboard.press(".");
  await expect(story(page)).toBeHidden();
  await page.keyboard.press("PageDown");
  await expect(story(page)).toBeVisible();
  await expect(number(page)).toHaveText("2");
  await page.keyboard.press("Escape");
  await expect(page.getByRole("banner")).toBeVisible();
  expect(parameter(page, "present")).toBeNull();
});

test("a run of one's own is shown with one's own question, and its link opens there", async ({ page }) => {
  await open(page, "labs/quorum/?r=1&do=0+write+c0+x%3D1%3B9+read+c1+x");
  await story(page).getByRole("button", { name: "Present" }).click();
  const question = page.getByRole("textbox", { name: "Your question to the hall" });
  await question.fill("What will Ben get?");
  await expect.poll(() => parameter(page, "present")).toBe("What will Ben get?");
  await open(page, page.url());
  await expect(question).toHaveValue("What will Ben get?");
  await expect(page.getByRole("slider", { name: "Replies a read needs (R)" })).toBeInViewport({ ratio: 1 });
  expect(parameter(page, "r")).toBe("1");
});

test("each question and each challenge of a lab can be shown to a hall", async ({ page }) => {
  await open(page, "labs/quorum/?seed=1");
  await openDrawer(page, "Predict first");
  await page.getByRole("region", { name: "Predict first" }).getByRole("button", { name: "Present" }).click();
  await expect(page.locator(".ballot li")).not.toHaveCount(0);
  await page.evaluate(() => {
    const look = () => (globalThis.wasRevealed ||= document.querySelector(".ballot .right") !== null);
    new MutationObserver(look).observe(document.body, { subtree: true, attributes: true, childList: true });
  });
  // On a slow device the page is painted between two renderings.
  const browser = await page.context().newCDPSession(page);
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 6 });
  await page.keyboard.press("PageDown");
  await expect(next(page)).toHaveText("Skip", { timeout: 20_000 });
  await browser.send("Emulation.setCPUThrottlingRate", { rate: 1 });
  expect(await page.evaluate(() => globalThis.wasRevealed), "the answer was seen before its run").toBe(false);
  await expect(page.locator(".ballot .right")).toHaveCount(1, { timeout: 30_000 });
  await expect(next(page)).toHaveText("Next question");
  await page.keyboard.press("Escape");
  await openDrawer(page, "Challenges");
  await page.locator(".challenge").first().getByRole("button", { name: "Present" }).click();
  await expect(page.locator(".challenge.shown li").first()).toBeInViewport({ ratio: 1 });
});

test("people who go on writing fill the screen of a hall", async ({ page }) => {
  await open(page, "labs/quorum/?live=on&present=on");
  const picture = page.locator(".living .people-picture");
  await expect(picture).toBeInViewport({ ratio: 1 });
  await expect.poll(async () => (await picture.boundingBox()).width).toBeGreaterThan(page.viewportSize().width * 0.6);
  await expect(page.locator(".living .strip")).toBeInViewport({ ratio: 1 });
  await page.getByRole("button", { name: "End (Escape)" }).click();
  await expect(page.getByRole("banner")).toBeVisible();
});
