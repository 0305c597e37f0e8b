// The consistency models lab.
import { readFileSync } from "node:fs";
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("dragging a bar, or moving it with the keys, changes the verdict, and undo restores it", async ({ page }) => {
  const lab = await openLab(page, "history", "h=Ana: W(x)1@1..8;Ben: R(x)0@10..14");
  await expect(lab.caption).toContainText("Not linearizable.");
  const bar = await lab.button(/^Ben: R/).boundingBox();
  await page.mouse.move(bar.x + bar.width / 2, bar.y + bar.height / 2);
  await page.mouse.down();
  await page.mouse.move(bar.x - bar.width, bar.y + bar.height / 2, { steps: 4 });
  await page.mouse.up();
  await expect(lab.caption).toContainText(/^Linearizable\./);
  await lab.undo.click();
  await expect(lab.caption).toContainText("Not linearizable.");
  await lab.button(/^Ben: R/).focus();
  for (let n = 0; n < 3; n++) await page.keyboard.press("ArrowLeft");
  await expect(lab.button(/^Ben: R/)).toBeFocused();
  await expect(lab.caption).toContainText(/^Linearizable\./);
});

test("a file and a long sample are checked, and a bad file is explained", async ({ page }) => {
  const lab = await openLab(page, "history", "model=causal");
  const choose = (text) => page.getByLabel("Choose a file").setInputFiles({ name: "run.csv", mimeType: "text/csv", buffer: Buffer.from(text) });
  await lab.button("Open a history").click();
  await choose("client;op;value;start\r\na;write;1;0\r\n");
  await expect(page.getByText("the header needs a column")).toBeVisible();
  await choose("client;op;value;start;end\r\na;write;1;0;2\r\nb;read;nil;3;4\r\n");
  await expect(lab.caption).toContainText("Not linearizable.");
  await lab.button("Open a history").click();
  await lab.button("5,000 generated operations").click();
  await expect(lab.button("First violation")).toBeVisible();
});

async function openFile(page, lab, name, text) {
  await lab.button("Open a history").click();
  const buffer = text ? Buffer.from(text) : readFileSync(new URL(`../../histories/${name}`, import.meta.url));
  await page.getByLabel("Choose a file").setInputFiles({ name, mimeType: "text/plain", buffer });
}

test("the assumptions that decide a file's verdict are stated and can be changed", async ({ page }) => {
  const lab = await openLab(page, "history", "model=causal");
  const panel = page.getByRole("region", { name: "How the file was read" });
  await openFile(page, lab, "lost-write-reads-nil.edn");
  await expect(lab.caption).toContainText("Not linearizable.");
  await expect(panel).toContainText("The verdict depends on how nil is read");
  await panel.getByLabel("Ignore reads of nil").check();
  await expect(lab.caption).toContainText(/^Linearizable\./);
  await openFile(page, lab, "starts-at-zero.txt");
  await expect(panel).toContainText("on 1 key as Jepsen log. Keys start as 0.");
  await expect(lab.caption).toContainText(/^Linearizable\./);
  await panel.getByLabel("Initial value of every key").fill("nil");
  await page.keyboard.press("Enter");
  await expect(lab.caption).toContainText("Not linearizable.");
});

test("Share offers no link for a history that does not fit one", async ({ page }) => {
  const lab = await openLab(page, "history", "model=causal");
  const rows = Array.from({ length: 201 }, (_, at) => `a,write,${at},${at},${at}`);
  await openFile(page, lab, "long.csv", ["client,op,value,start,end", ...rows].join("\n"));
  await expect(lab.caption).toContainText(/^Linearizable\./);
  await lab.share.press();
  await expect(page.getByText("This history does not fit a link.")).toBeVisible();
  await expect(lab.button("Copy link")).toBeHidden();
});

for (const id of ["quorum", "single_leader", "multi_leader", "cap", "raft", "families"]) {
  test(`a run of the ${id} lab opens as a history`, async ({ page }) => {
    const source = await openLab(page, id, id === "cap" ? "live=400ms&workload=value" : "live=400ms");
    await source.tabs.open("This run");
    await page.getByRole("link", { name: /this run as a history/ }).first().click();
    await expect(page.locator(".history-picture .op").first()).toBeVisible();
    await source.button("Back to the run").click();
    await expect(page).toHaveURL(new RegExp(`labs/${id}/`));
  });
}
