// The About page.
import { expect, open, test } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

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
