// Ten lines that say what a server does: typed, run beside the page, broken, and mended.
import { expect, open, openOrigin, parameter, test } from "../support/faultline.js";

const program = (page) => page.getByRole("textbox", { name: "Program" });
const results = (page) => page.getByRole("region", { name: "How good is it?" });
const goals = (page) => results(page).getByRole("list").getByRole("listitem");
const hunt = (page) => page.getByRole("button", { name: "Find a run that breaks this" });

/** A program that solves the first challenge. */
const SOLUTION = `function write(key, value) { disk[key] = value; reply("saved") }
function read(key) { reply(disk[key]) }
function start() { send(others, disk); after(20, start) }
function message(theirs) { for (const key in theirs) disk[key] = theirs[key] }`;

test("a program that works is broken by a press, and a better one holds", async ({ page }) => {
  await open(page, "write/");
  await expect(goals(page).nth(1)).toContainText("✓");
  await hunt(page).click();
  await expect(results(page)).toContainText("This is the shortest run that breaks it.", { timeout: 30_000 });
  await expect(goals(page).nth(1)).toContainText("✗");
  await expect.poll(() => parameter(page, "do")).toBeTruthy();
  await page.getByText("Show a solution").click();
  await page.getByRole("button", { name: "Run it" }).click();
  await expect(goals(page).nth(1)).toContainText("✓");
  // The link carries the program.
  await expect.poll(() => parameter(page, "p")).toContain("function start()");
  await hunt(page).click();
  await expect(results(page)).toContainText("This is no proof", { timeout: 60_000 });
  await expect(results(page).getByRole("link", { name: /^Next/ })).toBeVisible();
});

test("what is written is there again, and starting again can be undone", async ({ page }) => {
  await open(page, "write/?c=wait-for-two");
  const first = await program(page).inputValue();
  await program(page).fill("function read(key) { reply(1) }");
  await page.getByRole("button", { name: "Start again" }).click();
  await expect(program(page)).toHaveValue(first);
  await page.getByRole("button", { name: "Back to my program" }).click();
  await expect(program(page)).toHaveValue("function read(key) { reply(1) }");
  await open(page, "write/");
  await page.getByRole("navigation", { name: "Challenges" }).getByRole("link", { name: /Wait for two/ }).click();
  await expect(program(page)).toHaveValue("function read(key) { reply(1) }");
  // A link with another program does not take it away.
  await open(page, "write/?c=wait-for-two&p=function+read(key)+{+reply(2)+}");
  await expect(program(page)).toHaveValue("function read(key) { reply(2) }");
  await page.getByRole("button", { name: "Back to my program" }).click();
  await expect(program(page)).toHaveValue("function read(key) { reply(1) }");
});

test("by keyboard alone: Tab goes by, indents what is written, and leaves after Escape", async ({ page }) => {
  await open(page, "write/");
  const first = await program(page).inputValue();
  await program(page).focus();
  await page.keyboard.press("Tab");
  await expect(program(page)).not.toBeFocused();
  await expect(program(page)).toHaveValue(first);
  await program(page).focus();
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("function read(key) {\nreply(1)\n}");
  await expect(program(page)).toHaveValue("function read(key) {\n  reply(1)\n}");
  await page.keyboard.press("Tab");
  await expect(program(page)).toHaveValue("function read(key) {\n  reply(1)\n}  ");
  await page.keyboard.press("ControlOrMeta+z");
  await expect(program(page)).toHaveValue("function read(key) {\n  reply(1)\n}");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(hunt(page)).toBeFocused();
});

test("a mark on the strip shows its moment", async ({ page }) => {
  await open(page, "write/?c=back-in-time");
  await hunt(page).click();
  await expect(results(page)).toContainText("This one was prepared", { timeout: 60_000 });
  const strip = page.getByRole("group", { name: "What people got, in the order of time" });
  await strip.getByRole("button", { name: /: Ben gets 1/ }).click();
  await expect(strip.getByRole("button", { name: /: Ben gets 1/ })).toHaveAttribute("aria-current", "true");
  await expect(strip.getByRole("button", { name: /: Cleo gets nothing, although/ })).toHaveCount(0);
  await strip.getByRole("button", { name: /: Cleo gets nothing/ }).click();
  await expect(strip.getByRole("button", { name: /: Cleo gets nothing, although/ })).toBeVisible();
});

test("homework by link has the teacher's words, program and run", async ({ page, context, browserName }) => {
  if (browserName === "chromium") await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "write/?c=back-in-time");
  await page.getByText("Set it as homework").click();
  await page.getByLabel("What students read").fill("Why does <b>Cleo</b> see the old value?");
  await page.getByRole("button", { name: "Copy the HTML for a course page" }).click();
  await expect(page.getByText("Copied.")).toBeVisible();
  const html = await page.evaluate(() => navigator.clipboard.readText());
  expect(html).toContain('<faultline-lab write="back-in-time" say="Why does &lt;b&gt;Cleo&lt;/b&gt; see the old value?"');
  await page.getByRole("link", { name: "Open it as they see it" }).click();
  await expect(page.getByRole("heading", { level: 2, name: "Why does <b>Cleo</b> see the old value?" })).toBeVisible();
  await expect(page.getByText("Show a solution")).toHaveCount(0);
});

test("a frame tells its host that a challenge is solved, and hides what it is asked to", async ({ page, baseURL }) => {
  await openOrigin(page);
  await page.setContent(`<iframe width="1000" height="900" title="Task"></iframe>`);
  await page.evaluate((address) => {
    window.told = [];
    addEventListener("message", ({ data }) => data.type === "goal" && told.push(data));
    document.querySelector("iframe").src = address;
  }, `${baseURL}write/?embed=1&c=tell-the-others&hide=solution&p=${encodeURIComponent(SOLUTION)}`);
  const frame = page.frameLocator("iframe");
  await expect(frame.getByText("Show a solution")).toBeHidden();
  await expect(frame.getByRole("navigation", { name: "Challenges" })).toHaveCount(0);
  await frame.getByRole("button", { name: "Find a run that breaks this" }).click();
  await expect.poll(() => page.evaluate(() => told), { timeout: 60_000 }).toEqual([
    { faultline: 1, type: "goal", goal: "tell-the-others", reached: true },
  ]);
});
