// The sharding lab: the same keys under five placement strategies.
import { enter, labPage, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, open, parameter, STILL, test } from "../support/faultline.js";
import { sample } from "../support/samples.js";
import { asPhone } from "../support/page-checks.js";

test.use(STILL);

const strategies = (lab) => lab.region("The same keys under five partitioning strategies");
const chart = (lab, strategy) => strategies(lab).getByRole("img", { name: new RegExp(`^${strategy}:`) });

test("the caption names the measure and the cause, and a question hides the load", async ({ page }) => {
  const lab = await openLab(page, "placement");
  await expect(lab.caption).toContainText("Server F gets 6 times its fair share of the writes");
  await lab.story.follow("Partition by hash", "Add a celebrity");
  await expect(lab.picture).toHaveAccessibleName(/stays hidden/);
  await lab.story.follow("No, they go to one");
  await expect(lab.caption).toContainText("because one hot key receives");
  await lab.stage.getByRole("button", { name: "Data" }).click();
  await expect(lab.caption).toContainText(/nearly even.*of the data/);
});

test("strategies, servers and salting are changed by keyboard", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "placement");
  await expect(chart(lab, "Random")).toHaveAccessibleName(/reads 6\.00\s× the fair share on all/);
  const compound = strategies(lab).getByRole("button", { name: "Compound key", exact: true });
  await compound.press("Enter");
  await expect(compound).toHaveAttribute("aria-pressed", "true");
  await expect(lab.region("Load per server").getByRole("status")).toContainText("Compound key: data");
  await lab.expectParameter("show", "compound");
  const fanOut = (name) => lab.region("Query fan-out").getByRole("row", { name }).getByRole("cell").nth(2);
  await expect(fanOut(/^Compound key/)).toContainText("1 server");
  await expect(fanOut(/^Hash of key/)).toContainText("6 servers");

  await lab.slider("Servers").press("ArrowRight");
  await lab.slider("Servers").press("ArrowRight");
  await expect(chart(lab, "Random")).toHaveAccessibleName(/reads 8\.00\s× the fair share on all/);
  await lab.expectParameter("nodes", "8");
  await lab.undo.click();
  await expect(chart(lab, "Random")).not.toHaveAccessibleName(/reads 8\.00/);

  await test.step("a phone shows one measure at a time", () =>
    asPhone(page, async () => {
      await lab.reopen("seed=1");
      await page.getByRole("group", { name: "Load to compare" }).getByRole("button", { name: "Reads" }).click();
      await expect(strategies(lab).getByText(/6\.00\s× on all/)).toBeVisible();
    }));

  await test.step("salting spreads the writes and multiplies the reads", async () => {
    await lab.reopen("data=users&access=celebrity");
    const salting = lab.region("Hot keys and salting");
    await expect(salting.getByText("No key is salted yet.")).toBeVisible();
    await lab.slider("Salting: hot keys to split").press("ArrowRight");
    await expect(salting.getByText("Salting splits 1 hot key into 10 sub-keys each")).toBeVisible();
    const byHash = salting.getByRole("row", { name: /^Hash of key/ }).getByRole("cell");
    await expect(byHash).toHaveText([/2\.51\s× → 6\.10\s×/, /2\.51\s× → 1\.24\s×/]);
  });
});

test("a short list of custom keys travels in the link, and a file stays in its tab", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "placement");
  const panel = lab.region("Your own keys");
  const status = panel.getByRole("status").last();
  await panel.getByRole("textbox", { name: "Your own keys" }).fill('key,reads\nann,30\nbob,many\n"c, d",2\nann,1\n');
  await lab.button("Use these keys").click();
  await expect(status).toContainText("2 keys from 4 rows");
  await expect(panel.getByRole("row", { name: /^3/ })).toContainText("many is no number of reads");
  await lab.expectParameter("data", "own");
  expect(parameter(page, "own")).toContain("bob,many");
  await open(page, page.url());
  await lab.tabs.showAll();
  await expect(status).toContainText("2 keys from 4 rows");

  const buffer = Buffer.from(Array.from({ length: 3000 }, (_, index) => `customer-${index}`).join("\n"));
  await panel.locator("input[type=file]").setInputFiles({ name: "keys.txt", mimeType: "text/plain", buffer });
  await expect(status).toContainText("3,000 keys from 3,000 rows");
  await lab.expectParameter("keys", expect.stringMatching(/^[0-9a-z]{7}$/));
  const other = await page.context().newPage();
  await open(other, page.url());
  await labPage(other, "placement").tabs.showAll();
  await expect(other.getByText(/stayed in the browser where it was opened/)).toBeVisible();
});

test("a total row, padded keys and unreadable numbers are pointed out", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "placement");
  const panel = lab.region("Your own keys");
  const file = panel.locator("input[type=file]");
  await file.setInputFiles(sample("keys-exponent.csv"));
  await expect(panel.getByRole("row", { name: /^2/ })).toContainText("3.0E+01 is no number of reads");
  await file.setInputFiles(sample("keys-total-row.csv"));
  await lab.button("Leave out “Total”").click();
  await expect(panel.getByRole("status").last()).toContainText("5 keys from 6 rows");
  await lab.expectParameter("own", expect.stringMatching(/erin,7,0,4200$/));
  await file.setInputFiles(sample("keys-padded.csv"));
  await lab.button("Keep the spaces").click();
  await lab.expectParameter("own", expect.stringContaining(" alice ,"));
});

test("placing a million keys can be stopped and continued", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "placement", "n=1000000");
  await expect(chart(lab, "Hash of key")).toBeVisible({ timeout: 25_000 });
  await enter(lab.setting("Seed", { exact: true }), "2");
  await lab.button("Stop", { exact: true }).click();
  await expect(page.getByText("Stopped. The picture still shows the previous settings.")).toBeVisible();
  await lab.button("Continue", { exact: true }).click();
  await expect(lab.button("Continue", { exact: true })).toHaveCount(0);
});
