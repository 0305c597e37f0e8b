// Labs and cards at the width of a course page and on a slide. every-lab.spec.js walks each story at that width.
import { cardPage } from "../pages/cards.js";
import { labPage, openLab, sliderOf } from "../pages/lab.js";
import { open, STILL } from "../support/faultline.js";
import { expect, frameOf, listenToElements, test } from "../support/host.js";
import { expectNoViolations } from "../support/look.js";
import { COLUMN } from "../support/page-checks.js";

const SLIDE = { width: 960, height: 540 };
const RUN_CARD = "leaderless-back-with-old-data";

/** Returns a page with the script and a column of this width. */
const column = (baseURL, width, html) =>
  `<script async src="${baseURL}embed.js"></script><div style="width: ${width}px">${html}</div>`;

test.describe("without motion", () => {
  test.use({ ...STILL, viewport: COLUMN });

  test("the menu has Share and the link to the whole page, and Escape closes one thing at a time", async ({ page }) => {
    const lab = await openLab(page, "quorum", "embed=1");
    await lab.waitUntilLoaded();
    await expectNoViolations(page);
    const whole = page.getByRole("link", { name: "Open in Faultline" });
    await lab.tabs.open("Theory");
    await expect(lab.tabs.chapters.first()).toBeInViewport();
    await lab.share.press();
    await page.getByRole("dialog").press("Escape");
    await expect(lab.menu).toBeFocused();
    await page.keyboard.press("Enter");
    await expect(whole).toBeInViewport();
    await page.keyboard.press("Escape");
    await expect(whole).toBeHidden();
    await expect(lab.tabs.selected).toHaveText("Theory");

    await lab.open("embed=1&hide=panels");
    await expect(lab.tabs.tab("Theory")).toBeHidden();
    await lab.menu.click();
    await expect(whole).toBeInViewport();
  });

  test("a goal has its own controls in the row", async ({ page }) => {
    const lab = await openLab(page, "healing", "embed=1&challenge=healing-nobody-feels-the-five-minutes");
    const nodes = lab.controls.locator(sliderOf(page, "nodes"));
    await expect(nodes).toBeInViewport({ ratio: 1 });
    await nodes.fill("9");
    await expect(lab.challenges.reached).toBeInViewport({ timeout: 30_000 });
  });

  test("the control that a goal needs comes into the row", async ({ page }) => {
    const lab = await openLab(page, "cache", "embed=1&challenge=cache-back-without-refusing");
    await expect(lab.controls.locator("[data-setting=late] input, [data-setting=each] input").first()).toBeInViewport({ ratio: 1 });
  });

  test("a wrong value keeps its field and its message in view", async ({ page }) => {
    const lab = await openLab(page, "balancing", "embed=1&mode=play");
    await lab.tabs.open("Settings");
    const field = page.getByRole("textbox").first();
    await field.fill("abc");
    await field.press("Enter");
    for (const part of [field, lab.button(/^Restore/)]) await expect(part).toBeInViewport({ ratio: 1 });
  });

  test("the site has the same sheet on a tablet", async ({ page }) => {
    await page.setViewportSize({ width: 768, height: 900 });
    const lab = await openLab(page, "cap", "step=6");
    for (const part of [lab.story.caption, lab.story.next, lab.tabs.tab("Theory")]) await expect(part).toBeInViewport();
    await lab.open("live=96ms&workload=value&do=");
    const [cp, ap] = await Promise.all([0, 1].map((nth) => lab.stage.locator(".people-picture").nth(nth).boundingBox()));
    expect(ap.x).toBe(cp.x);
    expect(ap.y).toBeGreaterThanOrEqual(cp.y + cp.height);
    expect(ap.height).toBeGreaterThan(250);
  });

  test("with `fit`, the picture, the text and the buttons fit into the frame's height", async ({ page }) => {
    for (const size of [{ width: 760, height: 600 }, { width: 1100, height: 600 }, SLIDE]) {
      await page.setViewportSize(size);
      const lab = await openLab(page, "quorum", `embed=1&fit=${size.height}`);
      const expectToShow = async (...parts) => {
        for (const part of [...parts, lab.cluster, lab.caption, lab.sliderOf("r")]) await expect(part).toBeInViewport({ ratio: 0.99 });
      };
      await expectToShow(lab.story.caption, lab.story.next);
      expect((await lab.picture.boundingBox()).height).toBeGreaterThan(300);
      await lab.modes.open("Play");
      await expectToShow(...lab.live.essentials);
    }
  });

  test("a card shows its situation, its question and its run, in that order", async ({ page }) => {
    for (const size of [{ width: 688, height: 540 }, SLIDE, { width: 358, height: 900 }]) {
      await page.setViewportSize(size);
      await open(page, `cards/quorums/?embed=1&card=${RUN_CARD}`);
      const [run, choice] = [page.locator(".card-scene > svg"), page.getByRole("button", { name: "The old 1" })];
      await expect(run).toBeInViewport({ ratio: 0.99 });
      expect((await run.boundingBox()).height).toBeGreaterThan(200);
      await choice.click();
      await expect(page.getByRole("button", { name: /^(Replay|Skip)$/ })).toBeInViewport();

      await open(page, "cards/reliability/?embed=1");
      const [setup, question] = await Promise.all([".setup", "b"].map((part) => page.locator(`.prompt > ${part}`).boundingBox()));
      expect(setup.width).toBeGreaterThan(100);
      expect(setup.y).toBeLessThan(question.y);
    }
  });

  test("`cards` chooses a handful from several topics", async ({ page }) => {
    await open(page, `cards/?embed=1&cards=number-parallel,${RUN_CARD}`);
    await expect(page.getByText("1 of 2", { exact: true })).toBeVisible();
    await cardPage(page).pass();
    await expect(page.getByText("2 of 2")).toBeVisible();
    await page.getByRole("button", { name: "The old 1" }).click();
    await page.getByRole("button", { name: "Finish" }).click();
    await expect(page.getByRole("heading", { name: "1 of 2 right" })).toBeVisible();
  });

  test("a locked scenario waits at its start", async ({ page }) => {
    const lab = await openLab(page, "quorum", "embed=1&lock=r&r=1&do=0 write c0 x=1;20 crash r2;45 read c1 x");
    await expect(lab.playback.playhead).toHaveAttribute("aria-valuetext", /^0(\.0)?\b/);
  });

  test("the host's page does not move between the steps of a story", async ({ page, baseURL, host }) => {
    await page.setViewportSize({ width: 1280, height: 800 });
    for (const [width, height] of [[688, 600], [358, 620]]) {
      await page.goto(await host(column(baseURL, width, '<faultline-lab id="a" lab="cap"></faultline-lab>')));
      const frame = await frameOf(page, "#a");
      for (const step of ["Step 2", "Step 6", "What you learned"]) {
        await frame.getByRole("button", { name: step }).click();
        await expect(frame.getByRole("button", { name: step })).toHaveAttribute("aria-current", "step");
        expect((await page.locator("#a").boundingBox()).height, `${step} at ${width} px`).toBe(height);
      }
    }
  });

  test("paging keys reach the host after a click in the lab", async ({ page, baseURL, host }) => {
    await page.setViewportSize({ width: 1280, height: 800 });
    const told = await listenToElements(page);
    await page.goto(await host(column(baseURL, 960, '<faultline-lab id="a" lab="quorum" fit="540"></faultline-lab>')));
    const slider = sliderOf(await frameOf(page, "#a"), "n");
    await page.evaluate(() => {
      window.methods = [];
      addEventListener("message", ({ data }) => typeof data === "string" && window.methods.push(JSON.parse(data).method));
    });
    await slider.press("ArrowRight");
    await slider.press("PageDown");
    await expect.poll(() => told("key")).toMatchObject([{ key: "PageDown" }]);
    await expect.poll(() => page.evaluate(() => window.methods)).toEqual(["next"]);
    await expect(slider).toHaveValue("4");
  });
});

test("an embed that is out of view stops, and goes on when it is back", async ({ page, baseURL, host }) => {
  const html = '<faultline-lab id="a" lab="quorum" live="on"></faultline-lab><p style="margin-top: 3000px">The end</p>';
  await page.goto(await host(column(baseURL, 688, html)));
  const frame = await frameOf(page, "#a");
  const picture = () => labPage(frame, "quorum").cluster.innerHTML();
  /** Waits until two pictures, 400 ms apart, differ or are the same. */
  const expectMoving = (isExpected) => {
    const seen = [];
    const isMoving = async () => (seen.push(await picture()) < 2 ? null : seen.at(-2) !== seen.at(-1));
    return expect.poll(isMoving, { intervals: [400] }).toBe(isExpected);
  };
  await expectMoving(true);
  await page.getByText("The end").scrollIntoViewIfNeeded();
  await expect(frame.locator("html")).toHaveAttribute("data-offscreen");
  await expectMoving(false);
  await page.locator("#a").scrollIntoViewIfNeeded();
  await expectMoving(true);
});

test("a challenge still opens after the window has been widened", async ({ page }) => {
  await page.setViewportSize({ width: 688, height: 600 });
  await open(page, "labs/cap/?mode=play");
  await labPage(page, "cap").waitUntilLoaded();
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.getByRole("button", { name: /^Challenges/ }).click();
  await page.getByRole("button", { name: /^Refuse a write/ }).click();
  await expect(page).toHaveURL(/challenge=/);
});
