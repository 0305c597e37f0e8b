// What a copy of the site needs in order to be passed on: its licence notices, and to survive GitHub Pages.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { openLab } from "../pages/lab.js";
import { SITE } from "../support/builds.js";
import { unpack } from "../support/course.js";
import { expect, open, STILL, test } from "../support/faultline.js";

test.use(STILL);

const notices = () => readFileSync(join(SITE, "LICENSE.txt"), "utf8");
const licenceLink = (page) => page.getByRole("link", { name: "their own licences" });

test("a lab starts when the site is published from a GitHub Pages branch", async ({ page }) => {
  // Jekyll omits names that begin with an underscore, unless the site has a `.nojekyll` file.
  const isOmitted = ({ pathname }) => pathname.includes("/_") && !existsSync(join(SITE, ".nojekyll"));
  await page.route(isOmitted, (route) => route.fulfill({ status: 404 }));
  const lab = await openLab(page, "quorum");
  await lab.waitUntilLoaded();
  await expect(lab.picture).toBeVisible();
});

test("the page for teachers links to the notices of the fonts, scripts and crates", async ({ page, request }) => {
  await open(page, "teachers/");
  const text = await (await request.get(await licenceLink(page).getAttribute("href"))).text();
  expect(text).toMatch(/^MIT License/);
  for (const name of ["literata", "fflate", "fsrs"]) expect(text).toContain(`\n--- ${name}\n`);
  for (const name of ["yew", "winnow", "html5gum"]) expect(text).toMatch(new RegExp(`^${name} [\\d.]+: .*MIT`, "m"));
});

test("the single file offers the same notices as a download", async ({ page }) => {
  await open(page, `${pathToFileURL(join(SITE, "faultline.html"))}#/teachers/`);
  const download = page.waitForEvent("download");
  await licenceLink(page).click();
  expect(readFileSync(await (await download).path(), "utf8")).toBe(notices());
});

test("a course package contains the same notices", async ({ browser }) => {
  const unpacked = await unpack(browser, "faultline-scorm12-cap");
  expect(unpacked.read("LICENSE.txt")).toBe(notices());
  unpacked.remove();
});
