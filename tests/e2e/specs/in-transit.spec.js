// Links, reports and pictures still work after mail programs, forms and hosts have handled them.
import { readFileSync } from "node:fs";
import { examPage } from "../pages/exam.js";
import { labPage } from "../pages/lab.js";
import { openHandout } from "../pages/teach.js";
import { open, STILL } from "../support/faultline.js";
import { notesPage } from "../pages/notes.js";
import { expect, test } from "../support/host.js";
import { sample } from "../support/samples.js";

/** @typedef {import("@playwright/test").Page} Page */

test.use(STILL);

/** @param {string} name */
const saved = (name) => readFileSync(new URL(`../../saved/${name}`, import.meta.url), "utf8");
const STORY = saved("story-link-1.txt").trim().split("#story=")[1];

/**
 * @param {Page} page
 * @param {string} text
 */
async function openCourse(page, text) {
  await open(page, "teachers/course/");
  await page.getByLabel("Open a file").setInputFiles({ name: "course.toml", mimeType: "text/plain", buffer: Buffer.from(text) });
  await expect(page.locator(".course-list h3").first()).toBeVisible();
}

/**
 * @param {Page} page
 * @param {string} link
 */
async function openInOtherBrowser(page, link) {
  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await open(page, link);
}

test("a story's link opens although it was escaped, wrapped or appended to", async ({ page }) => {
  const wrapped = `${STORY.slice(0, 70)} ${STORY.slice(70)}`;
  for (const end of [`#story%3D${STORY}`, `?step=1%23story=${STORY}?utm_source=mail`, `#story=${wrapped}>/`]) {
    await page.goto("about:blank");
    await open(page, `labs/quorum/${end}`);
    await expect(page.getByRole("main")).toContainText("Week 6: quorums");
  }
  await open(page, "quiz/?upto=1");
  await expect(page.getByRole("alert")).toContainText("This link is incomplete");
});

test("the host's 404 page opens a story whose number sign was escaped", async ({ page, request, complaints }) => {
  complaints.allow(/404|MIME type/);
  const body = await (await request.get("404.html")).text();
  await page.route(/%23story/, (route) => route.fulfill({ status: 404, contentType: "text/html", body }));
  await open(page, `labs/quorum/%23story=${STORY}`);
  await expect(page.getByRole("main")).toContainText("Week 6: quorums");
});

test("an exam's address and its report's link keep the deck", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await openCourse(page, saved("course-file-1.toml"));
  const form = await openHandout(page, "Homework");
  const link = await form.getByRole("textbox", { name: "Homework link" }).inputValue();
  const exam = examPage(page);
  await openInOtherBrowser(page, link.replaceAll("&", "&amp;"));
  await expect(page).toHaveURL(link);
  await page.getByRole("button", { name: "Begin" }).click();
  await expect(exam.prompt).toBeVisible();
  await expect(page).toHaveURL(link);
  await exam.handIn();
  await page.getByRole("button", { name: /^Review/ }).first().click();
  await expect(page).toHaveURL(/review=.*#deck=/);
  await page.goBack();
  await exam.share();
  await page.getByRole("button", { name: "Copy the report" }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain(link);
});

test("a link that some programs would cut off has a warning", async ({ page }) => {
  const cards = Array.from({ length: 120 }, (_, n) => `[[cards]]\nprompt = "What is sin ${n}?"\nanswer = "${Math.sin(n)}"`);
  await openCourse(page, `format = 1\ntitle = "Sines"\n[[items]]\ndeck = '''\ntitle = "Sines"\n${cards.join("\n")}\n'''`);
  const form = await openHandout(page, "Course link");
  await expect(form).toContainText("Outlook, Excel and Google Classroom may cut it off");
  await expect(form.getByRole("button", { name: "Copy link" })).toBeVisible();
});

test("a card with two paragraphs, a form's table and a Moodle submission all reach the class results", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "deck/");
  await notesPage(page).addFile(sample("deck-two-paragraphs.csv"));
  await expect(page.getByText("added: 2 cards")).toBeVisible();
  await open(page, "exam/?seed=1&n=2&topics=own-deck-two-paragraphs");
  await page.getByRole("button", { name: "Begin" }).click();
  await examPage(page).handIn();
  await examPage(page).share();
  await page.getByRole("button", { name: "Copy the report" }).click();
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(copied).toContain("3. How many may crash");
  await open(page, "class/");
  await page.getByLabel("Paste the reports").fill(await copied());
  await page.getByLabel("Or open text files").setInputFiles(["reports-from-a-form.csv", "onlinetext.html"].map(sample));
  await expect(page.getByText("3 reports of 2 different exams.")).toBeVisible();
  await expect(page.getByText("The report of Ana appears twice")).toBeVisible();
});

test("a host that forbids all frames is named as the reason for a worksheet without pictures", async ({ page, site, complaints }) => {
  complaints.allow(/X-Frame-Options|BLOCKED_BY_RESPONSE/);
  await open(page, `${await site({ "x-frame-options": "DENY" })}labs/quorum/#story=${STORY}`);
  const { share } = labPage(page, "quorum");
  await share.open("Worksheet");
  await expect(share.panel).toContainText("X-Frame-Options: DENY");
});

test("a saved picture has its dashes in real lengths", async ({ page }) => {
  await open(page, "labs/raft/?step=2");
  const timer = page.locator(".stage circle[pathLength='100']").first();
  const length = await timer.evaluate((/** @type {SVGCircleElement} */ circle) => circle.getTotalLength());
  const { share } = labPage(page, "raft");
  await share.open("Picture");
  const svg = decodeURIComponent((await page.getByRole("dialog").locator("img").first().getAttribute("src")) ?? "");
  expect(svg).not.toContain("pathLength");
  const gaps = [...svg.matchAll(/stroke-dasharray="[\d.]+ ([\d.]+)"/g)].map(([, gap]) => Number(gap));
  expect(gaps).toContainEqual(expect.closeTo(1.01 * length, 0));
});
