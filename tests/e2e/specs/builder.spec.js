// The builder of embeds: what it shows is what readers get, and what it copies works on a page of another origin.
import { labField, labPage, openLabWithAllTabs, sliderOf } from "../pages/lab.js";
import { follow, knobsOf, open, STILL } from "../support/faultline.js";
import { expect, frameOf, test } from "../support/host.js";
import { expectToFit, violations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

/** The parts of the builder. */
function builder(page) {
  return {
    preview: page.frameLocator(".preview iframe"),
    text: (name) => page.locator(`pre[aria-label="${name}"]`),
    list: (name) => page.getByRole("combobox", { name, exact: true }),
  };
}

test("a lab's state goes by the builder into a page of another origin", async ({ page, host }) => {
  await openLabWithAllTabs(page, "quorum", "n=5&r=2");
  await follow(page, page.getByRole("link", { name: "Embed", exact: true }), /embed\/\?lab=quorum&n=5&r=2/);
  const { preview, text } = builder(page);
  await expect(sliderOf(preview, "n")).toHaveValue("5");

  await page.getByText("Readers cannot change: nothing").click();
  const [, , label] = knobsOf("quorum", "key").find(([, key]) => key === "n");
  await page.getByRole("checkbox", { name: label }).check();
  await page.getByText("Not shown: nothing").click();
  await page.getByRole("checkbox", { name: "Challenges" }).check();
  await expect(sliderOf(preview, "n")).toBeDisabled();
  await expect(page).toHaveURL(/locked=n&hidden=challenges/);

  const html = await text("Element").textContent();
  await page.goto(await host(`<h1>A course</h1>${html}`));
  const lab = await frameOf(page, "faultline-lab");
  await expect(sliderOf(lab, "n")).toBeDisabled();
  await expect(sliderOf(lab, "r")).toHaveValue("2");
  await labPage(lab, "quorum").waitUntilLoaded();
  await expect(lab.locator(".challenge-host option")).toHaveCount(0);
});

test("the plain frame shows the same", async ({ page, host }) => {
  await open(page, "embed/?lab=quorum&n=5&locked=n&place=moodle");
  const html = await builder(page).text("Frame").textContent();
  await page.goto(await host(`<h1>A course</h1>${html}`));
  const lab = page.frameLocator("iframe");
  await expect(sliderOf(lab, "n")).toBeDisabled();
  await expect(sliderOf(lab, "n")).toHaveValue("5");
  await expect(page.locator("iframe")).toHaveAttribute("title", /^Quorums\b.*: /);
});

test("a link that is pasted, a prediction, a goal and a card can be chosen", async ({ page }) => {
  await open(page, "embed/");
  const { preview, text, list } = builder(page);
  const paste = page.getByLabel("Or paste the link of a lab or a card");
  await paste.focus();
  await page.keyboard.insertText("https://somewhere.example/labs/cap/?side=ap&trace=1.abc");
  await expect(text("Element")).toContainText('lab="cap" side="ap"');
  await paste.fill("https://somewhere.example/labs/none/");
  await expect(page.getByText("expected the address of a lab")).toBeVisible();
  await paste.fill("");

  await list("Light or dark").selectOption({ label: "Dark" });
  await list("What to embed").selectOption({ label: labField("quorum", "title") });
  await expect(text("Element")).toContainText('theme="dark"'); // it is no matter of the lab
  await expect(list("Start with").getByRole("option").nth(1)).toHaveText(/^Predict: /);
  await list("Start with").selectOption({ index: 1 });
  await expect(text("Element")).toContainText(" preset=");
  await expect(labPage(preview, "quorum").challenges.choices.first()).toBeVisible();

  await list("Start with").selectOption({ index: 0 });
  await list("Goal to mark").selectOption({ label: "A catalogue" });
  await expect(text("Element")).toContainText(/goal="[^"]*reads_survive:2,/);
  await expect(preview.getByRole("region", { name: "Goal" }).getByRole("listitem")).toHaveCount(5);

  await list("What to embed").selectOption({ label: "A card" });
  await list("Topic").selectOption({ label: "CAP and consistency" });
  await expect(text("Element")).toContainText('topic="cap" card="');
  await expect(preview.getByRole("article")).toHaveCount(1);
});

test("what is copied is in the clipboard", async ({ page, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await open(page, "embed/?lab=cap&place=elsewhere");
  await page.getByRole("button", { name: "Copy: Link in Markdown" }).click();
  await expect(page.getByText("Link in Markdown: copied")).toBeVisible();
  const text = await page.evaluate(() => navigator.clipboard.readText());
  expect(text).toMatch(/^\[CAP theorem: [^\]]+\]\(http:\/\/[^ )]+\/labs\/cap\/\)\n$/);
});

test("the builder shows a lab in a frame, wherever the visit began", async ({ page }) => {
  await open(page, "teachers/");
  await follow(page, page.getByRole("link", { name: "make an embed" }), /embed\/$/);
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
