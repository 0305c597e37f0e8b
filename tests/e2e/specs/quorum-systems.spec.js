// The quorum lab's Play: votes, sets, their working, and its recordings of Riak.
import { enter, openLab } from "../pages/lab.js";
import { openWorking } from "../pages/solve.js";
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

  const working = await openWorking(lab, "Availability");
  await expect(working.answers).toHaveText(["98.9901 %", "99.9801 %"]);
  await working.find("Minimal quorums");
  await expect(working.answers).toHaveText(["AB, AC", "A, BC"]);
  await expectNoViolations(page);
});

test("the unknown is chosen by keyboard, and disjoint quorums can be played", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Settings");
  await page.getByRole("combobox", { name: "Examples" }).selectOption("Twelve replicas");
  const working = await openWorking(lab);
  await working.unknowns.first().press("ArrowRight");
  await expect(working.answers).toHaveText("57 pairs");
  await lab.expectParameter("show", "pairs");
  await lab.tabs.open("Guide");
  await lab.sliderOf("r").fill("6");
  await lab.tabs.open("Working");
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
  const working = await openWorking(lab, "Load");
  await expect(working.answers.first()).toHaveText("43.75 %");
  await expect(working.steps).toContainText("7 / 16");
});

test("a refusal on Riak leads to the same steps in the simulator", async ({ page }) => {
  const lab = await openLab(page, "quorum", "mode=play");
  await lab.tabs.open("Theory");
  const section = page.getByRole("region", { name: "On a real system" });
  await expect(section.locator("[aria-current=step]")).toContainText("PW-value unsatisfied");
  await section.getByRole("link", { name: "Simulate the same steps" }).click();
  await lab.expectParameter("detect", "on");
});
