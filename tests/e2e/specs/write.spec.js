// "Write it yourself": the editor, the JavaScript engine in its worker, the search, and saved programs.
import { readFileSync } from "node:fs";
import { protocolEditor } from "../pages/protocol-editor.js";
import { expect, open, openOrigin, parameter, ready, seedStorage, test } from "../support/faultline.js";

const read = (path) => readFileSync(new URL(`../../../crates/${path}`, import.meta.url), "utf8");
const SOLUTION = read("script/challenges/1-solution.js");
/** A program in the old language that would throw as JavaScript, because it reads a field of a missing value. */
const OLD = "function write(key, value) { disk[key] = { value }; reply(1) }\nfunction read(key) { reply(disk[key].value) }";

/** Opens the page, and returns a function that sends its worker one request and resolves to the final response. */
async function openWorker(page) {
  const started = page.waitForEvent("worker", (worker) => worker.url().endsWith("/worker.js"));
  await open(page, "write/");
  const worker = await page.evaluateHandle((url) => new Worker(url, { type: "module" }), (await started).url());
  return (request) =>
    worker.evaluate(
      (worker, request) =>
        new Promise((resolve) => {
          worker.onmessage = ({ data }) => data.startsWith("1\nunderway") || resolve(data);
          worker.postMessage(`1\n${request}`);
        }),
      request,
    );
}

const play = (source) => `one-leader one-leader\nplay 0 0 read c0 r0 x;100 heal\n${source}`;

test("the search breaks the starter, and the solution passes", async ({ page }) => {
  const editor = protocolEditor(page);
  await open(page, "write/");
  await expect(editor.checks.nth(1)).toContainText("✓");
  await editor.search.click();
  await expect(editor.results).toContainText("The search found a counterexample. x is 1 at A, and nothing at B.");
  await expect(editor.checks.nth(1)).toContainText("✗");
  await expect(editor.results.getByRole("list", { name: "The failing run" })).toContainText("partition");
  await expect(editor.results).not.toContainText("Which server would notice?");
  await expect.poll(() => parameter(page, "do")).toBeTruthy();
  await page.getByText("Show a solution").click();
  await editor.button("Run it").click();
  await expect(editor.checks.nth(1)).toContainText("✓");
  await expect.poll(() => parameter(page, "p")).toBe(SOLUTION);
  expect(parameter(page, "language")).toBe("js");
  await editor.search.click();
  await expect(editor.results.getByRole("progressbar")).toBeVisible();
  await expect(editor.results).toContainText("This is not a proof", { timeout: 60_000 });
  await expect(editor.results.getByRole("link", { name: /^Next/ })).toBeVisible();
});

test("the snippets give Node's results", async ({ page }) => {
  const ask = await openWorker(page);
  const runner = read("quickjs/tests/run-snippet.js");
  for (const { name, code, expected } of JSON.parse(read("quickjs/tests/snippets.json"))) {
    expect(await ask(play(`${code}\n${runner}`)), name).toContain(`= ${expected}\n`);
  }
});

test("endless loops, recursion and allocation end with their message", async ({ page }) => {
  const ask = await openWorker(page);
  for (const { code, expected } of JSON.parse(read("quickjs/tests/bad-programs.json"))) {
    const [, line, text] = /^(?:!|error) (\d+) (.*)/m.exec(await ask(play(code)));
    expect.soft(`Line ${line}: ${text}`, code).toContain(expected);
  }
});

test("the search tries the same runs as the native one", async ({ page }) => {
  test.slow();
  const ask = await openWorker(page);
  const native = read("quickjs/tests/challenges.rs");
  for (const [number, name] of [[5, "back-in-time"], [10, "raft"]]) {
    const [, runs] = new RegExp(`${name}: passes (\\d+) runs`).exec(native);
    expect(await ask(`${name} one-copy\nsearch \n${read(`script/challenges/${number}-solution.js`)}`)).toBe(`1\nsearched ${runs}`);
  }
});

test("an error appears at its line and clears the ticks, and the console shows output", async ({ page }) => {
  const editor = protocolEditor(page);
  await open(page, "write/");
  await expect(editor.checks.first()).toContainText("✓");
  await editor.program.fill("function read(key) {\n  reply(“saved”)\n}");
  await expect(editor.error).toHaveText('“ in column 9 is a curly quote. Replace it with a straight one, ".');
  await expect(editor.program.locator(".error-line")).toHaveText("reply(“saved”)");
  await expect(editor.results).not.toContainText("✓");
  await editor.program.fill('async function read(key) {\n  await after(2)\n  console.log("<b>", { key })\n}');
  await expect(editor.console).toContainText('23 ms  B  <b> {key: "x"}');
  await expect(editor.error).toHaveCount(0);
});

test("a program is saved, and neither starting again nor other people's links lose it", async ({ page }) => {
  const editor = protocolEditor(page);
  const mine = "function read(key) { reply(1) }";
  await open(page, "write/?c=wait-for-two");
  await editor.program.fill(mine);
  await editor.button("Start again").click();
  await expect.poll(editor.text).toBe(read("script/challenges/3-starter.js"));
  await editor.button("Restore my previous program").click();
  await expect.poll(editor.text).toBe(mine);
  for (const value of [2, 3]) {
    await open(page, `write/?c=wait-for-two&language=js&p=function+read(key)+{+reply(${value})+}`);
    await expect.poll(editor.text).toContain(`reply(${value})`);
    await editor.program.fill(`function read(key) { reply(${value}0) }`);
    await expect.poll(() => parameter(page, "p")).toContain(`${value}0`);
  }
  await editor.program.fill(`// ${"x".repeat(17_000)}`);
  await expect.poll(() => parameter(page, "p")).toBeFalsy();
  await page.reload();
  await expect.poll(editor.text).toBe(mine);
  await expect(page.getByRole("region", { name: "Other versions" })).toContainText("x".repeat(17_000));
  await open(page, "write/?c=wait-for-two&p=function+read(key)+{+reply(4)+}");
  await editor.button("Open my program").click();
  await expect.poll(editor.text).toBe(mine);
  await open(page, "write/");
  await page.getByRole("navigation", { name: "Challenges" }).getByRole("link", { name: /Synchronous replication/ }).click();
  await expect.poll(editor.text).toBe(mine);
});

test("a saved program in the old language opens whole, and runs only once it is rewritten", async ({ page }) => {
  const editor = protocolEditor(page);
  const notice = page.getByText("must be rewritten in JavaScript");
  await seedStorage(page, "faultline.write.tell-the-others", `faultline-program,1\n${OLD}`);
  for (const query of [`?p=${encodeURIComponent(OLD)}`, ""]) {
    await open(page, `write/${query}`);
    await expect.poll(editor.text).toBe(OLD);
    await expect(notice).toBeVisible();
    await expect(editor.search).toBeDisabled();
    await expect(editor.results).not.toContainText(/[✓✗]/);
  }
  await editor.button("I have rewritten it").click();
  await expect(editor.error).toContainText("cannot read property 'value' of undefined");
  await expect(notice).toHaveCount(0);
  await editor.button("Restore my previous program").click();
  await expect(editor.error).toHaveCount(0);
  await expect(notice).toBeVisible();
});

test("the editor completes the API, and Tab passes through, indents while editing, and leaves after Escape", async ({ page }) => {
  const editor = protocolEditor(page);
  await open(page, "write/");
  await editor.program.focus();
  await page.keyboard.press("Tab");
  await expect(editor.search).toBeFocused();
  await page.keyboard.press("Shift+Tab");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.press("Delete");
  await page.keyboard.type("function read() {\nreplyL");
  await page.getByRole("option", { name: /replyLater/ }).click();
  await expect.poll(editor.text).toBe("function read() {\n  replyLater\n}");
  await page.keyboard.press("Tab");
  await expect.poll(editor.text).toBe("function read() {\n    replyLater\n}");
  await page.keyboard.press("Escape");
  await page.keyboard.press("Tab");
  await expect(editor.search).toBeFocused();
});

test("a cell of the history shows its moment", async ({ page }) => {
  const editor = protocolEditor(page);
  await open(page, "write/?c=back-in-time");
  await editor.search.click();
  await expect(editor.results).toContainText("not linearizable");
  const first = editor.history.getByRole("button", { name: /: Ben’s read at B returns 1/ }).first();
  const anomaly = editor.history.getByRole("button", { name: /returns nothing, which is wrong/ });
  await expect(editor.history.getByRole("button", { name: /^partition/ })).toHaveCount(2);
  await first.click();
  await expect(first).toHaveAttribute("aria-current", "true");
  await expect(anomaly).toHaveCount(0);
  await editor.history.getByRole("button", { name: /: Cleo’s read at C returns nothing/ }).first().click();
  await expect(anomaly).toBeVisible();
});

test("the breaking run plays in view @phone-only", async ({ page }) => {
  await open(page, "write/?c=wait-for-two");
  await protocolEditor(page).search.click();
  await expect(page.locator(".failure")).toContainText("a lost write");
  await expect(page.locator(".failure")).toBeInViewport();
  await expect(page.getByRole("region", { name: "The run", exact: true }).locator("svg").first()).toBeInViewport({ ratio: 0.9 });
});

test("homework by link has the teacher's question and starter", async ({ page, context }) => {
  const editor = protocolEditor(page);
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "write/?c=back-in-time");
  await editor.program.fill("const read = async () => reply()");
  await page.getByText("Set it as homework").click();
  await page.getByLabel("What students read").fill("Why does <b>Cleo</b> see the old value?");
  await page.getByLabel("Students start from the program in the editor").check();
  await expect.poll(() => page.evaluate(() => sessionStorage.getItem("faultline.task-draft.back-in-time") ?? "")).toContain("program=1");
  await page.reload();
  await ready(page);
  await page.getByText("Set it as homework").click();
  await expect(page.getByLabel("What students read")).toHaveValue("Why does <b>Cleo</b> see the old value?");
  await editor.button("Share the task").click();
  await page.getByRole("radio", { name: "Embed" }).check();
  await editor.button("Copy the element").click();
  await expect(page.getByText("Copied", { exact: true })).toBeVisible();
  await page.keyboard.press("Escape");
  const html = await page.evaluate(() => navigator.clipboard.readText());
  expect(html).toContain('<faultline-lab write="back-in-time" say="Why does &lt;b&gt;Cleo&lt;/b&gt; see the old value?"');
  expect(html).toContain('starter="const read');
  await page.getByRole("link", { name: "Open it as they see it" }).click();
  await expect(page.getByRole("heading", { level: 2, name: "Why does <b>Cleo</b> see the old value?" })).toBeVisible();
  await expect(page.getByText("Show a solution")).toHaveCount(0);
  await page.getByText("Set it as homework").click();
  await expect(page.getByLabel("What students read")).toHaveValue("Why does <b>Cleo</b> see the old value?");
  await expect(editor.checks.first()).toContainText("Ana’s write of 1 at A timed out");
});

test("a frame tells its host that a challenge is solved, and hides what it is asked to", async ({ page, baseURL }) => {
  await openOrigin(page);
  await page.setContent(`<iframe width="1000" height="900" title="Task"></iframe>`);
  await page.evaluate((address) => {
    window.told = [];
    addEventListener("message", ({ data }) => data.type === "goal" && window.told.push(data));
    document.querySelector("iframe").src = address;
  }, `${baseURL}write/?embed=1&c=tell-the-others&hide=solution&p=${encodeURIComponent(SOLUTION)}`);
  const frame = page.frameLocator("iframe");
  // The app has to start in the frame first, which can take longer than an assertion waits.
  await frame.locator("html[data-app=ready]").waitFor();
  await expect(protocolEditor(frame).program).toBeVisible();
  await expect(frame.getByText("Show a solution")).toBeHidden();
  await expect(frame.getByRole("navigation", { name: "Challenges" })).toHaveCount(0);
  await protocolEditor(frame).search.click();
  await expect.poll(() => page.evaluate(() => window.told), { timeout: 60_000 }).toEqual([
    { faultline: 1, type: "goal", goal: "tell-the-others", reached: true },
  ]);
});
