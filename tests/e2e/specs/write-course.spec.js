// A challenge as a course package: its score is reported, and the student's program is there at the next visit.
import { expect, test } from "../support/faultline.js";
import { VERSIONS, kept, openInSystem, unpack, value } from "../support/course.js";

const CHALLENGE = "tell-the-others";
const SOLUTION = `function write(key, value) { disk[key] = value; reply("saved") }
function read(key) { reply(disk[key]) }
function start() { send(others, disk); after(20, start) }
function message(theirs) { for (const key in theirs) disk[key] = theirs[key] }`;

for (const standard of Object.keys(VERSIONS)) {
  test(`${standard}: a solved challenge is passed, and its program is kept`, async ({ page, browser }) => {
    test.slow();
    const unpacked = await unpack(browser, `faultline-${standard}-${CHALLENGE}`);
    const { score, status } = VERSIONS[standard];
    let shell = await openInSystem(page, `${unpacked.url}${CHALLENGE}.html`, { standard });
    const program = () => shell.frameLocator("main iframe").getByRole("textbox", { name: "Program" });
    await expect(shell.getByText("not solved yet")).toBeVisible();
    await program().fill(SOLUTION);
    await shell.frameLocator("main iframe").getByRole("button", { name: "Find a run that breaks this" }).click();
    await expect(shell.getByText("solved · passed")).toBeVisible({ timeout: 60_000 });
    expect(await value(page, standard, score)).toBe("100");
    expect(await value(page, standard, status)).toBe(standard === "scorm12" ? "passed" : "completed");
    await page.locator("#sco").evaluate((frame) => frame.remove());
    const cmi = await kept(page, standard);

    await page.unroute("**/system.html");
    shell = await openInSystem(page, `${unpacked.url}${CHALLENGE}.html`, { standard, cmi });
    await expect(program().locator(".cm-line")).toHaveText(SOLUTION.split("\n"));
    await expect(shell.getByText("solved · passed")).toBeVisible();
    unpacked.remove();
  });
}
