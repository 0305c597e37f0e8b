// The logical clocks lab.
import { openLab } from "../pages/lab.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("a dragged message orders two events, and the keys move a cut", async ({ page }) => {
  const lab = await openLab(page, "clocks", "stamp=vector&pick=a1&d=A: local@2;B: local@12");
  await expect(lab.caption).toContainText("a1 is concurrent with b1");
  const [from, to] = [await lab.button(/^a1,/).boundingBox(), await lab.button(/^b1,/).boundingBox()];
  await page.mouse.move(from.x + from.width / 2, from.y + from.height / 2);
  await page.mouse.down();
  await page.mouse.move((from.x + to.x + to.width) / 2, to.y + to.height / 2, { steps: 4 });
  await page.mouse.up();
  await expect(lab.button(/^b2, local event, at tick 12, timestamp \[1,2\]/)).toBeVisible();

  await lab.button("Cut", { exact: true }).click();
  await expect(lab.caption).toContainText(/^Consistent\./);
  await lab.slider("Cut on A").press("Home");
  await expect(lab.caption).toContainText("Inconsistent. m1 is received inside the cut");
  await lab.button("Run Chandy–Lamport").click();
  await expect(lab.caption).toContainText("Consistent. A starts the snapshot. The others record their state");
});

test("a problem hides the results until it is answered", async ({ page }) => {
  await open(page, "labs/clocks/?exam=5");
  const picture = page.getByRole("img", { name: /^A space-time diagram/ });
  await expect(picture).toHaveAccessibleName(/up to tick \d+\.\s*$/);
  await page.getByRole("button", { name: "Yes", exact: true }).click();
  await expect(picture).toHaveAccessibleName(/Inconsistent\./);
  await open(page, "labs/clocks/?exam=6");
  await expect(page.getByText("In which order does")).toBeVisible();
  await expect(page.locator(".delivery")).toHaveCount(0);
});

test("an embed that locks the cut has no handles", async ({ page }) => {
  const lab = await openLab(page, "clocks", "embed=1&view=cut&lock=cut");
  await expect(lab.caption).toContainText(/^Consistent\./);
  await expect(lab.slider("Cut on A")).toHaveCount(0);
});

test("named processes are drawn with their names", async ({ page }) => {
  const lab = await openLab(page, "clocks", "d=P1: send(m)@1;Alice(40ms): receive(m)@3");
  await expect(page.locator(".clocks-picture [data-line] text")).toHaveText(["P1", "Alice"]);
  await expect(lab.button(/^b1, receives m, at tick 3/)).toBeVisible();
});

test("a step keeps its next button once its goal has been reached", async ({ page }) => {
  const lab = await openLab(page, "clocks", "step=8");
  await lab.button("Total", { exact: true }).click();
  await expect(lab.button("Skip this goal")).toBeVisible();
  await lab.button("FIFO", { exact: true }).click();
  await expect(lab.story.region).toContainText("Goal reached");
  await lab.button("Total", { exact: true }).click();
  await expect(lab.story.region).toContainText("You have already reached this step’s goal");
  await expect(lab.story.region).not.toContainText("Now try FIFO");
  await expect(lab.button("Sum it up")).toBeVisible();
});
