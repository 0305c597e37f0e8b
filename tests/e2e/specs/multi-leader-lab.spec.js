// The multi-leader lab.
import { enter, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { openWorking, sheetPage } from "../pages/solve.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

test("the settings drive the picture, the conflicts, the log and a challenge", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "multi_leader", "scene=default");
  const select = (name) => page.getByRole("combobox", { name, exact: true });
  const conflicts = lab.region("Conflicts");
  await expect(conflicts).toContainText("[Oslo:2] and [Oslo:1 Rome:1]: concurrent");
  await expect(conflicts).toContainText("Ana’s “write x=2”, stamped 201@Oslo, gave way to Ben’s “write x=3”, stamped 202@Rome.");
  await select("Conflict resolution").selectOption("siblings");
  await expect(conflicts).toContainText("both are kept as siblings");
  await expect(conflicts).not.toContainText("gave way");
  await lab.playback.playhead.press("End");
  await expect(lab.eventLog).toContainText("Ana’s read of x returned 2 and 3");

  await test.step("an example brings its own requests, and a client can send more", async () => {
    await select("Example").selectOption("likes");
    await select("Conflict resolution").selectOption("merge");
    await lab.playback.playhead.press("End");
    await expect(lab.eventLog).toContainText("Ben’s read of likes returned 12");
    await (await lab.openFaultMenu("Oslo", "c1")).getByRole("button", { name: "Like", exact: true }).click();
    await lab.expectParameter("do", expect.stringContaining("increment c1 likes=1"));
  });

  await test.step("sliders change the latency and add a data centre", async () => {
    await lab.reopen("do=0 write c0 x=1;200 write c1 x=2");
    await lab.slider(/^One-way delay/).fill("200");
    const latency = lab.region("Write latency: a local or a remote leader").getByRole("row", { name: /^Rome/ });
    await expect(latency).toContainText("403 ms");
    await expect(lab.cluster.getByText("Rome", { exact: true })).toBeVisible();
    await expect(lab.cluster.getByText("Lima", { exact: true })).toHaveCount(0);
    await lab.slider(/^Data centres/).fill("3");
    await expect(lab.cluster.getByText("Lima", { exact: true })).toBeVisible();
    await expect(lab.target("Cut the link between Oslo and Lima")).toBeAttached();
    await lab.expectParameter("sites", "3");
  });

  await test.step("a challenge is judged as the script changes", async () => {
    const solved = lab.challenges.reached;
    await lab.reopen("challenge=quick-and-in-order");
    await expect(solved).toBeHidden();
    await lab.challenges.openStepEditor();
    await enter(lab.script, "0 write c0 x=1\n150 write c1 x=2\n300 write c0 x=3\n450 write c1 x=4");
    await expect(solved).toBeVisible();
  });
});

test("the keyboard loses the milk, and “Why?” names the rival write", async ({ page }) => {
  const lab = await openLab(page, "multi_leader", "story=cart&followers=0&do=0 add c0 cart=bread&at=60ms");
  for (const name of ["Cut the link", "Add milk for Ana", "Add eggs for Ben"]) await lab.press(name);
  await expect(lab.target("Remove eggs for Ben")).toBeFocused();
  await lab.press("Repair the link");
  await expect(lab.cluster.getByText("discarded")).toBeVisible();
  await lab.button("Why?").click();
  const guide = page.getByRole("region", { name: "Why?" });
  await expect(guide).toContainText("Rome missed the milk");
  await expect(lab.cluster.getByText("missed it")).toBeVisible();
  for (const sentence of ["Oslo told Ana that the milk was saved", "Rome told Ben that the eggs were saved"]) {
    await lab.button("Next").click();
    await expect(guide).toContainText(sentence);
  }
  await lab.button("Changes").click();
  await guide.getByRole("button", { name: /^Keep siblings/ }).click();
  await lab.expectParameter("conflicts", "siblings");
});

test("a live run takes a cut in the picture, and a crash from a leader's menu", async ({ page }) => {
  const lab = await openLab(page, "multi_leader", "live=on");
  await lab.press("Cut the link between Oslo and Rome");
  await lab.playback.stepUntil(async () => expect(await lab.live.marks("wrong").count()).toBeGreaterThan(0));
  await lab.press("More faults for Rome");
  await lab.button("Crash").press("Enter");
  await lab.expectParameter("do", expect.stringContaining("crash r1"));
});

test("a link's version vectors are compared, and are edited in Solve", async ({ page }) => {
  const lab = await openLab(page, "multi_leader", "a=3.3&b=3.3");
  const working = await openWorking(lab);
  await expect(working.answers).toHaveText(["Equal", "6 updates"]);

  await working.edit.click();
  const sheet = sheetPage(page);
  await sheet.enter({ a: "4, 3" });
  await expect(sheet.answers.first()).toHaveText("B is older");
  await sheet.enter({ b: "3, 4" });
  await expect(sheet.answers.first()).toHaveText("Concurrent");
  await sheet.watch.click();
  await lab.expectParameter("b", "3.4");
});
