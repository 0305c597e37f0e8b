// The LMS packages that the browser makes: their buttons, manifests and launch pages. course.spec.js plays them.
import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { choosePackage, unpackFrom } from "../pages/teach.js";
import { courseOf, unpack, unpackDownload, unpackRequested } from "../support/course.js";
import { expect, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

const ARCHIVE = "**/packages/files.zip";

/** Returns the paths of an unpacked package's files. */
function pathsIn({ folder }) {
  return readdirSync(folder, { recursive: true }).filter((path) => statSync(join(folder, path)).isFile()).sort();
}

const isLaunchPage = (path) => /^[^/]+\.html$/.test(path);
const manifestName = ({ name }) => (name.includes("cmi5") ? "cmi5.xml" : "imsmanifest.xml");

/** Parses a package's manifest in the browser. */
function manifestOf(page, unpacked) {
  return page.evaluate((xml) => {
    const root = new DOMParser().parseFromString(xml, "application/xml");
    const values = (selector, read) => [...root.querySelectorAll(selector)].map(read);
    const attributes = (name) => values(`[${name}]`, (element) => element.getAttribute(name));
    return {
      errors: values("parsererror", (error) => error.textContent),
      ids: values("manifest, item, course, au", (element) => element.getAttribute("identifier") ?? element.id),
      titles: values("title", (title) => title.textContent),
      files: values("file, url", (file) => file.getAttribute("href") ?? file.textContent).sort(),
      launchData: values("datafromlms, dataFromLMS, launchParameters", (data) => data.textContent),
      masteryScores: attributes("masteryScore"),
      declared: attributes("identifier"),
      used: [...attributes("identifierref"), ...attributes("default")],
    };
  }, unpacked.read(manifestName(unpacked)));
}

/** Parses a launch page in the browser, and returns what its Content Security Policy is about. */
function launchPageOf(page, html) {
  return page.evaluate((html) => {
    const root = new DOMParser().parseFromString(html, "text/html");
    const isInline = ({ name }) => name === "style" || name.startsWith("on");
    return {
      policy: root.querySelector("[http-equiv]").content,
      loaded: [...root.querySelectorAll("link, [src]")].map((tag) => tag.getAttribute("href") ?? tag.getAttribute("src")),
      nInlineScripts: root.querySelectorAll('script:not([src], [type="application/json"])').length,
      nInlineAttributes: [...root.querySelectorAll("*")].flatMap((tag) => [...tag.attributes]).filter(isInline).length,
    };
  }, html);
}

// An LMS matches a new upload to the students' saved state by these identifiers. Each row has the package's, that of
// one item, and whether there are other items.
const RELEASED = [
  ["faultline-scorm12", "faultline", "item-cap", true],
  ["faultline-scorm12-cap", "faultline-cap", "item-cap", false],
  ["faultline-scorm12-all-topics", "faultline-all-topics", "item-all-topics", false],
  ["faultline-scorm2004-write", "faultline-write", "item-raft", true],
  ["faultline-scorm2004-raft", "faultline-raft", "item-raft", false],
  ["faultline-scorm2004-all-challenges", "faultline-all-challenges", "item-all-challenges", false],
  ["faultline-cmi5", "urn:faultline:course", "urn:faultline:topic:cap", true],
  ["faultline-cmi5-write", "urn:faultline-write:course", "urn:faultline:challenge:raft", true],
];

for (const [stem, identifier, item, hasOtherItems] of RELEASED) {
  test(`${stem} keeps its identifiers, lists exactly its files, and loads no others`, async ({ page, browser }) => {
    const unpacked = await unpack(browser, stem);
    const isCmi5 = stem.includes("cmi5");
    const paths = pathsIn(unpacked).filter((path) => path !== manifestName(unpacked));
    const launchPages = paths.filter(isLaunchPage);
    expect(unpacked.name).toBe(`${stem}.zip`);
    expect(paths).toContain("LICENSE.txt");

    const { errors, ids, files, launchData, declared, used } = await manifestOf(page, unpacked);
    const [packageId, ...itemIds] = ids;
    expect(errors).toEqual([]);
    expect(packageId).toBe(identifier);
    expect(itemIds).toContain(item);
    expect(itemIds.length > 1).toBe(hasOtherItems);
    expect(launchData).toEqual(launchPages.map(() => "pass=80"));
    expect(files).toEqual(isCmi5 ? launchPages : paths);
    expect(declared).toEqual([...new Set(declared)]);
    expect(used.filter((id) => !declared.includes(id))).toEqual([]);

    for (const path of launchPages) {
      const { policy, loaded, ...inline } = await launchPageOf(page, unpacked.read(path));
      expect(policy).toMatch(/^default-src 'none'; script-src 'self';/);
      expect(policy).toContain(isCmi5 ? "connect-src https: http:;" : "connect-src 'none';");
      expect(loaded.filter((file) => !paths.includes(file))).toEqual([]);
      expect(inline).toEqual({ nInlineScripts: 0, nInlineAttributes: 0 });
    }
    unpacked.remove();
  });
}

test("a topic's package has the pages that it leads to, and no others", async ({ browser }) => {
  const unpacked = await unpack(browser, "faultline-scorm12-cap");
  const { steps, also } = courseOf(unpacked, "cap");
  const pages = [...steps.map(({ path }) => path), ...also].map((path) => `site/${path}index.html`);
  expect(pathsIn(unpacked).filter((path) => path.endsWith("/index.html"))).toEqual(pages.sort());
  unpacked.remove();
});

test("a lecturer's title stays text, and cmi5 gets the chosen pass mark as its mastery score", async ({ page, browser }) => {
  const title = '</script><!-- "CAP" & <consistency> $& 100 %';
  const request = { name: "own-cmi5.zip", id: "course-1", title, isCombined: true, pass: "60", chosen: [], units: [{ id: "cap" }] };
  const unpacked = await unpackRequested(browser, { standard: "cmi5", ...request });
  expect(await manifestOf(page, unpacked)).toMatchObject({
    errors: [],
    ids: ["urn:faultline-course-1:course", "urn:faultline:course-1:course-1"],
    titles: [title, title],
    launchData: ["pass=60"],
    masteryScores: ["0.60"],
  });
  expect(courseOf(unpacked, "course-1").title).toBe(title);
  unpacked.remove();
});

test("one key press makes one package, with a progress bar, and the button keeps the focus", async ({ page }) => {
  const button = await choosePackage(page, "All of Faultline’s topics", "cmi5 (xAPI)");
  const held = [];
  await page.route(ARCHIVE, (route) => held.push(route));
  await button.focus();
  await page.keyboard.press("Enter");
  await expect(page.getByRole("progressbar", { name: "Making the package" })).toBeVisible();
  await expect(button).toHaveAttribute("aria-disabled", "true");
  await page.keyboard.press("Enter");

  const download = page.waitForEvent("download");
  await expect.poll(() => held.length).toBe(1);
  await held[0].continue();
  const unpacked = await unpackDownload(await download);
  expect(pathsIn(unpacked)).toContain("cmi5.xml");
  await expect(page.locator(".package-status").getByText("Saved as faultline-cmi5.zip.")).toBeVisible();
  await expect(page.getByRole("progressbar", { name: "Making the package" })).toHaveCount(0);
  await expect(button).toBeFocused();
  expect(held).toHaveLength(1);
  unpacked.remove();
});

test("a failure says what to do, and the next press tries again", async ({ page, complaints }) => {
  complaints.allow(/files\.zip/);
  const button = await choosePackage(page, "Sharding and hot keys", "SCORM 2004");
  let answer;
  await page.route(ARCHIVE, (route) => answer(route));
  for (const [failure, message] of [
    [(route) => route.abort(), "the network did not answer. Check your connection"],
    [(route) => route.fulfill({ status: 404 }), "the server answered with status 404"],
    [(route) => route.fulfill({ body: "<!doctype html><p>Please log in to use this network." }), "files.zip arrived damaged"],
  ]) {
    answer = failure;
    await button.click();
    await expect(page.locator(".package-status").filter({ hasText: "The package could not be made" })).toContainText(message);
  }

  answer = (route) => route.continue();
  const unpacked = await unpackFrom(button);
  expect(unpacked.name).toBe("faultline-scorm2004-sharding.zip");
  unpacked.remove();
});

test("a challenge's homework form makes its package in both versions of SCORM", async ({ page }) => {
  await open(page, "write/?c=wait-for-two");
  await page.getByText("Set it as homework").click();
  for (const [name, standard] of [["SCORM 1.2", "scorm12"], ["SCORM 2004", "scorm2004"]]) {
    const unpacked = await unpackFrom(page.getByRole("button", { name }));
    await expect(page.locator(".package-status")).toContainText(`Saved as faultline-${standard}-wait-for-two.zip.`);
    expect(courseOf(unpacked, "wait-for-two")).toMatchObject({ standard, cards: [["wait-for-two", true]] });
    unpacked.remove();
  }
});

test("Package all challenges opens the ready-made packages with that one chosen", async ({ page }) => {
  await open(page, "write/?c=wait-for-two");
  await page.getByText("Set it as homework").click();
  await page.getByRole("link", { name: "Package all challenges" }).click();
  const contents = page.getByRole("combobox", { name: "Contents" });
  await expect(contents).toHaveValue("All programming challenges");
  await expect(contents).toBeFocused();
  await expect(contents).toBeInViewport();

  const unpacked = await unpackFrom(page.getByRole("button", { name: "Download the package" }));
  expect(unpacked.name).toBe("faultline-scorm12-all-challenges.zip");
  unpacked.remove();
});
