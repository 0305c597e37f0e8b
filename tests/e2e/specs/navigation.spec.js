// One application: going about loads no page, and a tab that is older than the host's release finds its way.
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { LAB_IDS, labField, labPage } from "../pages/lab.js";
import { navLink, openSearch } from "../pages/site.js";
import { expect, follow, open, ready, test } from "../support/faultline.js";
import { copyOfSite, openHost, remove, SITE } from "../support/builds.js";

const title = (page) => page.getByRole("heading", { level: 1 });

test("links, Back and the search box navigate without a page load", async ({ page }) => {
  await open(page, "course/");
  await page.evaluate(() => (window.isSameDocument = true));
  const main = page.getByRole("main");

  await follow(page, main.getByRole("link", { name: "Leaderless replication and quorums" }).first(), "**/topics/quorums/");
  await expect(title(page)).toHaveText("Leaderless replication and quorums");
  await follow(page, main.getByRole("link", { name: / lab$/ }).first(), "**/labs/quorum/**");
  await expect(title(page)).toContainText("Quorums");
  await expect(title(page)).toBeFocused();
  await page.getByRole("slider", { name: /\(R\)$/ }).first().press("End");
  await expect(page).toHaveURL(/r=3/);

  await labPage(page, "quorum").menu.click();
  await follow(page, main.getByRole("link", { name: /\d+ cards/ }), "**/cards/quorums/");
  await expect(page).toHaveTitle("Cards: Leaderless replication and quorums · Faultline");
  await expect(page.getByRole("article").getByRole("heading").first()).toBeVisible();
  await page.getByRole("link", { name: "Back to Quiz" }).click();
  await navLink(page, "Course").click();
  await follow(page, main.getByRole("link", { name: /^CAP/ }).first(), "**/topics/cap/");
  await follow(page, main.getByRole("link", { name: / lab$/ }).first(), "**/labs/cap/**");
  await expect(page.getByRole("button", { name: /^(Play|Pause)$/ }).first()).toBeVisible();

  for (const _ of [1, 2, 3, 4, 5]) await page.goBack();
  await expect(title(page)).toContainText("Quorums");
  await expect(page).toHaveURL(/r=3/);
  await expect(page.getByRole("slider", { name: /\(R\)$/ }).first()).toHaveValue("3");
  expect(await page.evaluate(() => window.isSameDocument)).toBe(true);

  await test.step("the search in a lab's menu leads to its page without a page load", async () => {
    await labPage(page, "quorum").menu.click();
    await page.getByRole("link", { name: "Search" }).click();
    await page.getByRole("searchbox").fill("quorum");
    await expect(title(page)).toHaveText("Search");
    await expect(page).toHaveURL(/search\/\?q=quorum$/);
    expect(await page.evaluate(() => window.isSameDocument)).toBe(true);
  });
});

/** The files of a part of the program. */
function filesOf(part) {
  const assets = join(process.env.FAULTLINE_SERVER_ROOT, process.env.FAULTLINE_NESTED, "assets");
  const program = readdirSync(assets).find((name) => name.startsWith("program-"));
  const script = readFileSync(join(assets, program, "__wasm_split.js"), "utf8");
  const [, indices] = new RegExp(`load_${part}=\\w+\\((.*?)\\)`).exec(script);
  const files = script.match(/\w+\.bin/g);
  return JSON.parse(indices).map((index) => files[index]);
}

test("a lab fetches the glossary's chunk only when a term is pressed", async ({ page }) => {
  const asked = [];
  page.on("request", (request) => asked.push(request.url().split("/").pop()));
  const lab = labPage(page, "quorum");
  await lab.open();
  await lab.waitUntilLoaded();
  const missing = () => filesOf("definition").filter((file) => !asked.includes(file));
  expect(missing()).not.toEqual([]);
  await lab.terms.inText().click();
  await expect(lab.terms.definition).toBeVisible();
  expect(missing()).toEqual([]);
});

test.describe("whoever saves no data", () => {
  test.use({ savesData: false });

  test("has the lab of a lesson before asking for it", async ({ page, complaints }) => {
    complaints.allow(/ERR_FAILED|\.bin|Failed to fetch/); // what stands below the picture comes later
    const missing = new Set([...filesOf("once"), "exercises-once.bin", "looks-once.css"]);
    page.on("requestfinished", (request) => missing.delete(request.url().split("/").pop()));
    await open(page, "topics/messaging/");
    await expect.poll(() => [...missing], { timeout: 30_000 }).toEqual([]);
    await page.route("**/*.bin", (route) => route.abort());
    await page.getByRole("main").getByRole("link", { name: / lab$/ }).first().click();
    await expect(labPage(page, "once").picture).toBeVisible();
  });
});

test("a part of the program that does not come is missed in words, and fetched when asked again", async ({
  page,
  complaints,
}) => {
  complaints.allow(/ERR_FAILED|\.bin|Failed to fetch/);
  // What a lab needs and its lesson does not. Which labs have such files depends on how the chunks were merged.
  const ownFiles = (lab) => {
    const figures = LAB_IDS.filter((other) => labField(other, "topic") === labField(lab, "topic")).map((id) => `${id}_static`);
    const lesson = ["opening", "reading", ...figures].flatMap(filesOf);
    return filesOf(lab).filter((file) => !lesson.includes(file));
  };
  const lab = LAB_IDS.find((lab) => ownFiles(lab).length > 0);
  expect(lab).toBeDefined();
  const own = ownFiles(lab);
  const isOwn = (url) => own.some((file) => url.pathname.endsWith(`/${file}`));
  await page.route(isOwn, (route) => route.abort());
  await open(page, `topics/${labField(lab, "topic")}/`);
  await page.locator(`main a[href$="/labs/${lab}/"]`).first().click();
  await expect(page.getByRole("alert")).toContainText("could not be fetched: a part of the program did not arrive");
  await page.unroute(isOwn);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(labPage(page, lab).picture).toBeVisible();
});

test("a tab that is older than the host's release finds text that has moved", async ({ page, complaints }) => {
  complaints.allow(/404/);
  const folder = copyOfSite();
  const host = await openHost(folder);
  await page.goto(`${host.address}doubts/`);
  await ready(page);
  // Another release: only its texts differ, and so does the name of their folder.
  const assets = join(folder, "assets");
  const words = readdirSync(assets).find((name) => name.startsWith("words-"));
  renameSync(join(assets, words), join(assets, "words-next"));
  for (const path of ["search/index.html", "doubts/index.html"]) {
    const text = readFileSync(join(folder, path), "utf8").replaceAll(words, "words-next");
    writeFileSync(join(folder, path), text.replace(/data-release="\w+"/, 'data-release="next"'));
  }
  await openSearch(page);
  await expect(page.locator("html")).toHaveAttribute("data-release", "next");
  await expect(page.getByRole("term").first()).toBeVisible();
  await page.goto("about:blank");
  await host.close();
  remove(folder);
});

test("a web page in place of the course text gives a message, and another try succeeds", async ({ page }) => {
  await open(page, "course/");
  const glossary = "**/words-*/glossary.bin";
  await page.route(glossary, (route) => route.fulfill({ contentType: "text/html", body: "<!doctype html><p>Log in" }));
  await openSearch(page);
  await expect(page.getByRole("alert")).toContainText("the server sent a web page instead");
  await page.unroute(glossary);
  await page.getByRole("button", { name: "Try again" }).click();
  await expect(page.getByRole("term").first()).toBeVisible();
});

test("a lab's style sheet that does not arrive is fetched again", async ({ page, complaints }) => {
  complaints.allow(/looks-commit/);
  await page.route("**/looks-commit.css", (route) => route.abort("connectionreset"), { times: 1 });
  await open(page, "labs/commit/?step=2");
  const isLoaded = () => [...document.querySelectorAll('link[href$="looks-commit.css"]')].at(-1).sheet?.cssRules.length > 0;
  await expect.poll(() => page.evaluate(isLoaded).catch(() => false)).toBe(true);
  await expect(page.locator('link[rel=stylesheet][href$="looks-commit.css"]')).toHaveCount(2);
});

test("a style sheet that fails on the way to a lab is fetched again", async ({ page, complaints }) => {
  complaints.allow(/looks-commit/);
  await page.route("**/looks-commit.css", (route) => route.abort("connectionreset"), { times: 1 });
  await open(page, "course/");
  await page.locator('main a[href$="labs/commit/"]').first().click();
  await expect(page.locator('link[rel=stylesheet][href$="looks-commit.css"]')).toHaveCount(2);
});

test("where the host does not say that the site was replaced, a page can be loaded again", async ({ page, complaints }) => {
  complaints.allow(/404/);
  await open(page, "doubts/");
  await page.route("**/*.bin", (route) => route.fulfill({ status: 404 }));
  await openSearch(page);
  await expect(page.getByRole("alert")).toContainText("the server answered with status 404");
  await page.unroute("**/*.bin");
  await page.getByRole("link", { name: "Reload the page" }).click();
  await expect(page.getByRole("term").first()).toBeVisible();
});

test("a tab that is older than the host's release loads the next page afresh", async ({ page, complaints }) => {
  complaints.allow(/404/);
  const folder = copyOfSite();
  const host = await openHost(folder);
  await page.goto(host.address);
  await ready(page);
  // Another release: its pages say so, and the parts of the old program are gone.
  const program = readdirSync(join(folder, "assets")).find((name) => name.startsWith("program-"));
  const text = readFileSync(join(folder, "glossary/index.html"), "utf8");
  const next = text.replace(/data-release="\w+"/, 'data-release="next"');
  writeFileSync(join(folder, "quiz/index.html"), next.replace("<title>", "<title>The next release: "));
  const parts = join(folder, "assets", program);
  for (const part of readdirSync(parts).filter((name) => name.endsWith(".bin"))) rmSync(join(parts, part));
  await navLink(page, "Quiz").click();
  await expect(page.locator("html")).toHaveAttribute("data-release", "next");
  await page.goto("about:blank");
  await host.close();
  remove(folder);
});

test("a lost visitor finds back wherever the site lies on its host", async ({ page, complaints }) => {
  complaints.allow(/404|MIME type/);
  const host = await openHost(SITE);
  for (const path of ["labs/qorum/", "nothing"]) {
    await page.goto(host.address + path);
    await ready(page);
    await expect(page.getByRole("heading", { level: 1 })).toHaveText("There is no page at this address");
    await expect(page.locator("body")).toHaveCSS("margin", "0px"); // by our style sheet
    await expect(page).toHaveURL(host.address + path);
  }
  await page.getByRole("main").getByRole("link", { name: "Quorums (N, W, R) lab" }).click();
  await expect(page).toHaveURL(`${host.address}labs/quorum/`);
  await page.goto("about:blank");
  await host.close();
});
