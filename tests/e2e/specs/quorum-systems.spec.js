// The quorum lab's Play: votes, sets, the three panels, and its recordings of Riak.
import { enter, openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";

test.use({ ...STILL, ...WARM });

test("a weighted voting exercise is entered through the controls", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Settings");
  await lab.button("Count votes").click();
  const votes = page.getByRole("textbox", { name: /^Votes/ });
  await enter(votes, "2 x 1");
  await expect(lab.controls).toContainText("for B, expected a number from 0 to 9");
  await expect(votes).toHaveValue("2 x 1");
  await enter(votes, "2 1 1");
  await lab.sliderOf("w").fill("3");
  await lab.sliderOf("r").fill("2");
  await lab.expectParameter("votes", "2 1 1");
  await expect(lab.stage).toContainText("2 votes");

  await lab.tabs.open("Working");
  await lab.button("Availability", { exact: true }).click();
  await expect(lab.tabs.panel("Working")).toContainText("Probability of blocking: 0.0101");
  await lab.button("Minimal sets").click();
  const reads = page.getByRole("group", { name: "Minimal read quorums" });
  const quorum = reads.getByRole("button", { name: "BC", exact: true });
  await quorum.hover();
  await expect(lab.stage.locator(".server > .fill").nth(1)).toHaveCSS("stroke-width", "12px");
  await quorum.click();
  await lab.expectParameter("do", "0 crash r0");
  await expect(quorum).toHaveAttribute("aria-pressed", "true");
  await expectNoViolations(page);
});

test("the table of pairs is used by keyboard, and disjoint quorums can be played", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Examples" }).selectOption("Twelve replicas");
  await lab.tabs.open("Working");
  await lab.button("Legal pairs").click();
  await expect(lab.tabs.panel("Working")).toContainText("57 legal");
  await lab.button(/^R = 7, W = 6:/).press("ArrowLeft");
  await expect(lab.button(/^R = 6, W = 6:/)).toBeFocused();
  await expect(lab.sliderOf("r")).toHaveValue("6");
  await expectNoViolations(page);
  const play = (name) => page.getByRole("group", { name }).getByRole("button", { name: "Play that case" }).click();
  await play("Read-write overlap");
  await expect(lab.live.tally).toContainText(/\d stale reads/);
  await expect(lab.cluster).toContainText("stale read");
  await expect(lab.caption).toContainText("had missed");
  await play("Write-write overlap");
  await expect(lab.stage).toContainText("Ben saved");
});

test("sets are typed, and an error gives its place", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.sliderOf("w").fill("2");
  await lab.tabs.open("Settings");
  await lab.button("List the sets").click();
  const reads = page.getByRole("textbox", { name: "Read quorums" });
  await enter(reads, "A | B > X");
  await expect(lab.controls).toContainText("at character 9, expected a replica from A to P");
  await enter(reads, "A | B > C");
  await expect(lab.result).toContainText("After a write to BC, a read from A is stale");
  await enter(page.getByRole("textbox", { name: "Write quorums" }), "");
  await expect(lab.result).toContainText("Every read overlaps every completed write");
});

test("a grid has a size and a load, and each replica may have its own latency", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.sliderOf("w").fill("2");
  await lab.tabs.open("Settings");
  await enter(page.getByRole("textbox", { name: /^Distance/ }), "off");
  await enter(page.getByRole("textbox", { name: /^Latency of each replica/ }), "4, 70, 160");
  await expect(lab.stage).toContainText("160 ms");
  await lab.tabs.open("Working");
  await expect(page.getByRole("region", { name: "Latency", exact: true })).toContainText("Write latency: 70 ms");

  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Examples" }).selectOption("Row and column");
  await lab.expectParameter("writes", "grid 4x4");
  await lab.tabs.open("Working");
  await lab.button("Minimal sets").click();
  const writes = page.getByRole("group", { name: "Minimal write quorums" });
  await expect(writes).toContainText("Size: 7 replicas. Load: 43.75 %");
});

test("a refusal on Riak leads to the same steps in the simulator", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Theory");
  const section = page.getByRole("region", { name: "On a real system" });
  await expect(section.locator("[aria-current=step]")).toContainText("PW-value unsatisfied");
  await section.getByRole("link", { name: "Simulate the same steps" }).click();
  await lab.expectParameter("detect", "on");
});
