// A lecturer's own story: made in a lab, and played from its link, in an embed, as slides and on paper.
import { readFileSync } from "node:fs";
import { deflateRawSync } from "node:zlib";
import { LAB_IDS, labPage } from "../pages/lab.js";
import { makeAvailabilityStory, makeQuorumStory, playQuorumStory, storyEditor } from "../pages/story-editor.js";
import { open, STILL, WARM } from "../support/faultline.js";
import { expect, frameOf, test } from "../support/host.js";
import { expectToFit, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";
import { sample } from "../support/samples.js";

test.use({ ...STILL, ...WARM });

const packed = (text) => `1.${deflateRawSync(text).toString("base64url")}`;
const SAMPLE = readFileSync(new URL("../../saved/story-1.toml", import.meta.url), "utf8");
const stored = (page) => page.evaluate(() => Object.keys(localStorage).filter((key) => key.startsWith("faultline.own.")));

test("a story with a question, a number and a goal plays from its link and in another site's page", async ({ page, host }) => {
  test.slow();
  const editor = await makeQuorumStory(page);
  expect(await violations(page)).toEqual([]);
  const link = await editor.link();
  expect(await violations(page, { within: "dialog" })).toEqual([]);
  await editor.dialog.getByRole("radio", { name: "Embed" }).check();
  await expect(page.frameLocator("dialog iframe").getByText("Written by the sender")).toBeVisible();
  const element = await editor.dialog.getByLabel("element", { exact: true }).textContent();

  await page.evaluate(() => localStorage.clear());
  await page.goto("about:blank");
  await open(page, link);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText("Week 6: quorums");
  await playQuorumStory(page);
  expect(page.url()).toContain(new URL(link).hash);
  const stored = await page.evaluate(() => Object.values(localStorage).join(""));
  const entries = stored.split("\n").filter((line) => line && line !== "faultline-activity,1");
  const shapes = entries.map((line) => line.replace(/own-quorum-[0-9a-z-]+(,\d*),\d+$/, "own$1")).sort();
  expect(shapes, "it does not count as the lab's story").toEqual(["step,own,2", "step,own,3", "step,own,4", "story,own,"]);

  await page.setViewportSize({ width: 704, height: 800 });
  await page.goto(await host(element.replace("<faultline-lab ", '<faultline-lab hide="title" ')));
  await page.evaluate(() => document.addEventListener("goal", ({ detail }) => (window.goal = detail)));
  const frame = await frameOf(page, "faultline-lab");
  await playQuorumStory(frame);
  expect(await page.evaluate(() => window.goal)).toMatchObject({ goal: "reads_survive:2", reached: true, step: 4 });
  await expect(frame.locator("a[data-whole]")).toHaveAttribute("href", /#story=1\./);
});

for (const lab of LAB_IDS) {
  test(`${lab}: the picture becomes a question that plays without a warning`, async ({ page }) => {
    const [editor, { story, fingerprintWarning, waitUntilLoaded }] = [storyEditor(page), labPage(page, lab)];
    await editor.start(lab, "Mine");
    await waitUntilLoaded();
    await editor.add("Choices", { Question: "Well?", "Choice 1": "Yes", "Choice 2": "No", "After the answer": "So it is." });
    await editor.form.getByRole("radio", { name: "Choice 1 is correct" }).check();
    await editor.press("Preview");
    await story.follow("Yes");
    await expect(story.caption).toHaveText("So it is.");
    await waitUntilLoaded();
    await expect(fingerprintWarning).toBeHidden();
    await expect(page.getByText("Not everything in this link")).toBeHidden();
  });
}

test("a draft survives a reload and a second tab, and an unfinished step stops Share", async ({ page, context }) => {
  const editor = await makeAvailabilityStory(page);
  await page.reload();
  await expect(editor.steps.first()).toContainText("How available is it?");
  const otherPage = await context.newPage();
  await open(otherPage, page.url());
  await storyEditor(otherPage).title.fill("From the other tab");
  await expect(editor.title).toHaveValue("From the other tab");
  await otherPage.close();

  await editor.steps.first().click();
  await editor.field("Correct answer").fill("most of it");
  await editor.steps.last().click();
  await editor.press("Share");
  await expect(editor.form).toContainText("Step 1 needs a number.");
  await editor.press("Undo edit");
  await editor.press("Delete this step");
  await editor.press("Undo edit");
  await expect(editor.steps.first()).toContainText("1 · Number");
  await asPhone(page, () => expectToFit(page));
});

test("a step whose picture is replaced waits for its author's check, and so does the next one", async ({ page }) => {
  const editor = await makeAvailabilityStory(page);
  const slider = page.getByRole("slider", { name: "Component availability" });
  await editor.add("Sentence");
  await page.reload();
  await editor.steps.first().click();
  await expect(editor.field("After the answer")).toHaveValue(/98\.01/);
  await slider.press("ArrowRight");
  await editor.press("Use this picture for step 1 instead");
  await expect(editor.field("After the answer")).toHaveValue(/^The system is up (?!98\.01)/);
  await expect(editor.steps.first()).toContainText("Needs a check");
  await expect(editor.steps.nth(1)).toContainText("Needs a check");
  await editor.press("Preview");
  await editor.press("It still fits");

  await slider.press("ArrowRight");
  await editor.press("Use this picture for step 2 instead");
  await editor.press("Preview");
  await expect(editor.form).toContainText("Step 2 needs a check");
  await editor.press("It still fits");
  await editor.press("Preview");
  await expect(page.getByRole("button", { name: "Back to editing" })).toBeVisible();
});

test("a goal's task takes the place of a proposed sentence, and stays once it is reworded", async ({ page }) => {
  const editor = storyEditor(page);
  await editor.start("availability", "Mine");
  await editor.add("Number");
  await editor.form.getByRole("radio", { name: "Goal" }).check();
  const task = editor.field("The task, in your words");
  await expect(task).toHaveValue("Change the system until it meets this goal.");
  await task.fill("Do better.");
  await editor.field("Limit").fill("2");
  await expect(editor.form).toContainText("Crash 2 components, and keep the system up");
  await expect(task).toHaveValue("Do better.");
  await editor.press("Preview");
  await asPhone(page, () => expect(labPage(page, "availability").story.caption).toBeInViewport({ ratio: 1 }));
});

test("a goal that the run reaches by itself is not proposed, and its author is warned", async ({ page }) => {
  const editor = storyEditor(page);
  await editor.start("quorum", "Mine");
  await expect(editor.happened).toContainText("Ben got 1");
  await labPage(page, "quorum").press("Cut the link between Ana and C");
  await expect(editor.happened).toContainText("write of 2");
  await editor.add("Goal");
  await expect(editor.form).not.toContainText("students would");
  await editor.form.getByRole("combobox", { name: "Choose another goal" }).selectOption("Make Ben read an old value.");
  await expect(editor.field("The task, in your words")).toHaveValue("Make Ben read an old value.");
  await expect(editor.form).toContainText("The run reaches this goal by itself");
});

test("a changed setting applies to the later steps, and flags those whose outcome changes", async ({ page }) => {
  await open(page, `labs/quorum/#story=${packed(SAMPLE)}`);
  const editor = storyEditor(page);
  await editor.press("Edit a copy");
  await editor.steps.first().click();
  await expect(editor.happened).toContainText("Ben got 1");
  await labPage(page, "quorum").sliderOf("n").fill("5");
  await editor.press("Use this setting from step 1 on");
  await expect(editor.form).toContainText("Check the outcome of step 4.");
  await editor.steps.nth(3).click();
  await expect(labPage(page, "quorum").sliderOf("n")).toHaveValue("5");
  await editor.press("It still fits");
  await editor.press("Preview");
  await expect(labPage(page, "quorum").story.caption).toHaveText("Each replica has the 1.");
  await expect(labPage(page, "quorum").fingerprintWarning).toBeHidden();
});

test("a reworded goal shows its condition, and its hint and solution on request and on paper", async ({ page }) => {
  const editor = storyEditor(page);
  await editor.start("quorum", "Mine");
  await expect(editor.happened).toContainText("Ben got 1");
  await editor.add("Goal", { "The task, in your words": "Fool Ben.", "Hint (optional)": "Look at C.", "Solution (optional)": "Cut Ana from C." });
  await editor.press("Preview");
  const story = page.getByRole("region", { name: "Story" });
  await expect(story).toContainText("Goal: Make Ben read an old value.");
  await story.getByText("Hint", { exact: true }).click();
  await expect(story.getByText("Look at C.")).toBeVisible();
  await expect(story.getByText("Cut Ana from C.")).toBeHidden();
  const { share } = labPage(page, "quorum");
  await share.open("Worksheet");
  await share.panel.getByLabel("Show the answers").check();
  await expect(page.locator(".worksheet")).toContainText(/Goal: Make Ben read an old value.*Hint: Look at C.*Cut Ana from C/);
});

test("a story in Hebrew is laid out from right to left", async ({ page }) => {
  await open(page, `labs/availability/#story=${packed(readFileSync(sample("story-hebrew.toml")))}`);
  await expect(labPage(page, "availability").story.caption).toHaveCSS("direction", "rtl");
  await expect(page.getByRole("button", { name: "לא." })).toHaveCSS("direction", "rtl");
});

test("on a phone, a question's choices are on screen below the sender's note", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await open(page, `labs/quorum/?step=2#story=${packed(SAMPLE)}`);
  await expect(page.locator(".story .moves > button").last()).toBeInViewport({ ratio: 1 });
});

test("a goal's picture on a worksheet does not answer a question", async ({ page }) => {
  const editor = await makeAvailabilityStory(page);
  await editor.add("Goal");
  await editor.press("Share");
  await editor.dialog.getByRole("radio", { name: "Worksheet" }).check();
  const pictures = page.locator(".worksheet").getByRole("img");
  await expect(pictures).toHaveCount(2, { timeout: 30_000 });
  const drawing = decodeURIComponent(await pictures.last().getAttribute("src"));
  expect(drawing).toContain("web server");
  expect(drawing).not.toMatch(/0\.9801|98\.01|It works/);
});

test("a question about a crash does not show whether Ana is served", async ({ page }) => {
  const editor = storyEditor(page);
  await open(page, "labs/availability/?edit=new&d=web+99%25+%3E+db+99%25&down=web");
  const { stage } = labPage(page, "availability");
  await expect(stage).toContainText("It’s down");
  await editor.add("Number");
  await expect(stage).toContainText("“web” has crashed.");
  await expect(stage).not.toContainText(/It’s down|sees an outage/);
});

test("a sender's text stays text, and opening it stores nothing until a copy is edited", async ({ page }) => {
  const text = "<img src=x> [here](term:quorum) *so*";
  await open(page, `labs/cap/#story=${packed(SAMPLE.replace(/title = ".*"/, `title = "${text}"`).replace(/ask = ".*"/, `ask = "${text}"`))}`);
  await expect(page, "the story names its own lab").toHaveURL(/labs\/quorum\//);
  await expect(page.getByRole("heading", { level: 1 })).toHaveText(text);
  const { story } = labPage(page, "quorum");
  await story.next.click();
  await expect(story.caption).toHaveText(/^ ?<img src=x> \[here\]\u2060?\(term:quorum\) \*so\*$/);
  expect(await stored(page)).toEqual([]);
  await page.getByRole("button", { name: "Edit a copy" }).click();
  await expect(storyEditor(page).title).toHaveValue(text);
  expect(await stored(page)).toHaveLength(1);
});

test("a link that is cut off, too large or on another site says so", async ({ page }) => {
  for (const [value, message] of [
    [packed(SAMPLE).slice(0, -30), "This link is incomplete"],
    [packed(" ".repeat(1_000_000)), "This link is too large"],
    ["https://example.org/story.toml", "This story is not on this site"],
  ]) {
    await open(page, `labs/quorum/#story=${value}`);
    await expect(page.getByRole("alert")).toContainText(message);
  }
});

test("the worksheet has the questions without their answers, and the slides name the author", async ({ page }) => {
  await open(page, `labs/quorum/#story=${packed(SAMPLE.replace("title =", 'by = "Dr Okafor"\ntitle ='))}`);
  const { share } = labPage(page, "quorum");
  await share.open("Worksheet");
  const sheet = page.locator(".worksheet");
  await expect(share.panel.getByRole("button", { name: "Print", exact: true })).toBeEnabled({ timeout: 30_000 });
  await expect(sheet.getByRole("img")).toHaveCount(3);
  await expect(sheet).toContainText("Goal: Reads survive 2 crashes");
  await expect(sheet).toContainText(/By Dr Okafor.*Each replica has the 1\..*What does Ben get/);
  await expect(sheet).not.toContainText("✓");
  await share.panel.getByLabel("Show the answers").check();
  await page.emulateMedia({ media: "print" });
  await expect(sheet.getByText("✓")).toBeVisible();
  await expect(sheet.locator("> ol > li").nth(1), "a later question has its own page").toHaveCSS("break-before", "page");
  await expect(page.getByRole("banner")).toBeHidden();
  await page.emulateMedia({ media: "screen" });

  await share.open("Present");
  await share.panel.getByRole("button", { name: "Present" }).click();
  await expect(page.locator("html")).toHaveAttribute("data-presented");
  await expect(page.getByText("By Dr Okafor")).toBeInViewport();
  await expect(page.getByText("Written by the sender")).toBeHidden();
});

test("a picture can be saved without its results, and without the link to them", async ({ page }) => {
  await open(page, `labs/availability/?d=${encodeURIComponent("a 99% | b 95%")}`);
  const { share } = labPage(page, "availability");
  await share.open("Picture");
  const svg = async () => decodeURIComponent(await share.panel.getByRole("img").getAttribute("src"));
  await expect.poll(svg).toContain("99.95");
  await share.panel.getByLabel("Without the results").check();
  await expect.poll(svg, { timeout: 30_000 }).not.toMatch(/99\.95|0\.9995|labs\/availability/);
});
