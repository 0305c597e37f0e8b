// The output Embed of the Share dialogue: what it shows is what readers get, and what it copies works on a page of another origin.
import { labField, labPage, openLabWithAllTabs, sliderOf } from "../pages/lab.js";
import { follow, knobsOf, open, STILL } from "../support/faultline.js";
import { expect, frameOf, test } from "../support/host.js";
import { expectToFit, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

/** The parts of the builder. */
function builder(page) {
  return {
    preview: page.frameLocator(".share-preview iframe"),
    text: (name) => page.locator(`pre[aria-label="${name}"]`),
    list: (name) => page.getByRole("combobox", { name, exact: true }),
  };
}

/** Waits for the preview's own copy of the app, which starts only after the page's. */
const previewReady = (page) => builder(page).preview.locator("html[data-app=ready]").waitFor({ state: "attached" });

test("a lab's state goes by Share into a page of another origin", async ({ page, host }) => {
  await (await openLabWithAllTabs(page, "quorum", "n=5&r=2")).share.open("Embed");
  const { preview, text } = builder(page);
  await previewReady(page);
  await expect(sliderOf(preview, "n")).toHaveValue("5");

  await page.getByText("Options", { exact: true }).click();
  await page.getByText("Lock settings").click();
  const [, , label] = knobsOf("quorum", "key").find(([, key]) => key === "n");
  await page.getByRole("checkbox", { name: label }).check();
  await page.getByText("Hide parts").click();
  await page.getByRole("checkbox", { name: "Challenges", exact: true }).check();
  await expect(sliderOf(preview, "n")).toBeDisabled();

  const html = await text("element").textContent();
  await page.goto(await host(`<h1>A course</h1>${html}`));
  const lab = await frameOf(page, "faultline-lab");
  await expect(sliderOf(lab, "n")).toBeDisabled();
  await expect(sliderOf(lab, "r")).toHaveValue("2");
  await labPage(lab, "quorum").waitUntilLoaded();
  await expect(lab.locator(".challenge-host option")).toHaveCount(0);
});

test("the plain frame shows the same", async ({ page, host }) => {
  await open(page, "embed/?lab=quorum&n=5&locked=n&platform=moodle");
  const html = await builder(page).text("iframe").textContent();
  await page.goto(await host(`<h1>A course</h1>${html}`));
  const lab = page.frameLocator("iframe");
  await expect(sliderOf(lab, "n")).toBeDisabled();
  await expect(sliderOf(lab, "n")).toHaveValue("5");
  await expect(page.locator("iframe")).toHaveAttribute("title", /^Quorums\b.*: /);
});

test("a released address keeps its prediction, its goal or its card, and records every choice", async ({ page }) => {
  const { preview, text, list } = builder(page);
  await open(page, "embed/?lab=quorum&preset=stale-without-overlap");
  await previewReady(page);
  await expect(labPage(preview, "quorum").challenges.choices.first()).toBeVisible();
  await page.getByText("Options", { exact: true }).click();
  await list("Theme").last().selectOption({ label: "Dark" });
  await list("What to embed").selectOption({ label: labField("cap", "title") });
  await expect(text("element")).toContainText('lab="cap" theme="dark"');
  await expect(page).toHaveURL(/embed\/\?lab=cap&look=dark$/);

  await open(page, "embed/?card=nines-of-995");
  await previewReady(page);
  await expect(preview.getByRole("article")).toHaveCount(1);

  await open(page, "embed/?lab=quorum&aim=reads_survive:2,n_max:4&platform=elsewhere");
  await open(page, (await text("link").textContent()).trim());
  await expect(page.getByRole("region", { name: "Goal" }).getByRole("listitem"), "the link keeps the goal").toHaveCount(2);
});

test("what is copied is in the clipboard", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "embed/?lab=cap&platform=elsewhere");
  await page.getByRole("button", { name: "Copy the link as Markdown" }).click();
  await expect(page.locator("[data-announce]").filter({ hasText: "Copied" })).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toMatch(/^\[CAP theorem: [^\]]+\]\(http:\/\/[^ )]+\/labs\/cap\/\)\n$/);
});

test("the builder shows a lab in a frame, wherever the visit began", async ({ page }) => {
  await open(page, "teachers/");
  await follow(page, page.getByRole("link", { name: "Embed a lab as it is" }), /embed\/$/);
  await previewReady(page);
  await expect(builder(page).preview.getByRole("button", { name: /^(Play|Pause)$/ })).toBeVisible();
});

test("the builder and the examples have no violation and fit a phone", async ({ page }) => {
  for (const path of ["embed/?lab=quorum&n=5", "embedding/"]) {
    await open(page, path);
    const check = async () => {
      expect(await violations(page)).toEqual([]);
      await expectToFit(page);
    };
    await check();
    await asPhone(page, check);
  }
});
