// The About page, and a site from which the host has deleted packages.
import { choosePackage, openHandout } from "../pages/teach.js";
import { expect, open, test } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

/** Makes the host answer 404 for the packages whose addresses match. */
async function deletePackages(page, complaints, pattern) {
  complaints.allow(/404/);
  await page.route(pattern, (route) => route.fulfill({ status: 404 }));
}

test("the footer leads to About, which has the build's date and invents no contact", async ({ page, request }) => {
  await open(page, "quiz/");
  await page.getByRole("contentinfo").getByRole("link", { name: "About" }).click();
  await expect(page.getByRole("term")).toHaveText(["Version", "Date"]);
  const date = await page.locator("html").getAttribute("data-date");
  await expect(page.getByRole("blockquote")).toContainText(`The Faultline contributors (${date.slice(0, 4)})`);
  await expectNoViolations(page);
  expect(await (await request.get("about/")).text(), "without JavaScript").toContain(`<time>${date}</time>`);
});

test("About shows the contact and the source that the build was given", async ({ page }) => {
  await open(page, "quiz/");
  const details = { contact: "mailto:help@example.org", source: "https://example.org/faultline" };
  await page.evaluate((details) => Object.assign(document.documentElement.dataset, details) && null, details);
  await page.getByRole("contentinfo").getByRole("link", { name: "About" }).click();
  await expect(page.getByRole("link", { name: "help@example.org" })).toHaveAttribute("href", details.contact);
  await expect(page.getByRole("blockquote")).toContainText(details.source);
});

test("a ready-made package that has been deleted is not offered", async ({ page, complaints }) => {
  await deletePackages(page, complaints, /packages\/faultline-.+-.+\.zip$/);
  expect(await choosePackage(page, "All topics, scored separately", "SCORM 1.2")).toBe("faultline-scorm12.zip");
  await page.getByRole("combobox", { name: "Contents" }).selectOption("Sharding");
  await expect(page.getByText("This site does not have that package.")).toBeVisible();
  await expect(page.getByRole("link", { name: "Download the package" })).toHaveCount(0);
});

test("a site without any package offers none, for a course or for a challenge", async ({ page, complaints }) => {
  await deletePackages(page, complaints, /packages\//);
  await open(page, "teachers/course/");
  const handout = await openHandout(page, "LMS package");
  await expect(handout.getByRole("button")).toHaveCount(0);
  await expect(handout.getByText("This copy of Faultline has no packages.")).toBeVisible();

  await open(page, "write/?c=wait-for-two");
  await page.getByText("Set it as homework").click();
  await expect(page.getByRole("button", { name: "Share the task" })).toBeVisible();
  await expect(page.getByRole("link", { name: "SCORM 1.2" })).toBeHidden();
});
