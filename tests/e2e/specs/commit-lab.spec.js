// The two-phase commit lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

/** Drags the crash along the coordinator's line until it is level with the verdict that has this name. */
async function dragCrash(lab, verdict) {
  const { mouse } = lab.page;
  const [from, to] = await Promise.all([lab.slider("Crash point").boundingBox(), lab.button(verdict).boundingBox()]);
  await mouse.move(from.x + from.width / 2, from.y + from.height / 2);
  await mouse.down();
  await mouse.move(to.x + to.width / 2, from.y + from.height / 2, { steps: 8 });
  await mouse.up();
}

test("the story hides its answer, and keeps a step while the crash is moved as it asks", async ({ page }) => {
  const lab = await openLab(page, "commit");
  const { story, picture, caption } = lab;
  const policy = lab.setting("A bank in doubt");

  await story.follow("Crash the coordinator");
  await expect(picture).toHaveAccessibleName(/The coordinator crashes\. The outcome of a crash is hidden/);
  await expect(picture).not.toContainText("blocked");
  await expect(policy).toBeHidden();
  await expect(lab.slider("Crash point")).toHaveCount(0);

  await story.follow("They wait");
  await expect(lab.button("Crash before telling A: both blocked")).toHaveAttribute("aria-pressed", "true");
  await story.follow("Show what B sees");
  await dragCrash(lab, "Crash before telling B: same for B");
  await expect(story.caption).toContainText("Nothing changes for B");
  await expect(caption).toContainText("It cannot tell that A has committed");

  await policy.selectOption({ label: "aborts on a timeout" });
  await expect(story.currentStep).toHaveText("4");
  await story.follow("Only A commits", "Ask the other bank");
  await lab.slider("Crash point").press("ArrowLeft");
  await expect(story.caption).toContainText("both banks are still blocked");
  await expect(lab.slider("Crash point")).toBeFocused();
  await story.follow("Restart the coordinator", "Give it replicas");
  await expect(caption).toContainText("a replica takes over and commits");
});

test("the picture's controls reach the URL and the tabs, and a drag is one undo step", async ({ page }) => {
  const lab = await openLab(page, "commit", "silence=abort");
  await lab.button("Crash before telling A: both abort, against the coordinator’s decision").click();
  await expect(lab.caption).toContainText("although the coordinator has logged commit");
  await dragCrash(lab, "Crash before preparing A");
  await lab.expectParameter("point", "ask-a");
  await lab.slider("Crash point").press("Control+z");
  await lab.expectParameter("point", "tell-a");

  await lab.tabs.open("This run");
  await expect(lab.verdicts.violated("The decision is followed")).toHaveCount(1);
  await lab.button("Change bank B’s vote from YES").click();
  await lab.expectParameter("refuse", "on");
  await expect(lab.eventLog).toContainText("B votes NO and aborts.");

  await lab.tabs.open("Theory");
  await expect(lab.tabs.chapters.getByRole("img")).toHaveCount(2);

  await test.step("a removed control that a link sets stays while it is used", async () => {
    await lab.reopen("rate=1000");
    await lab.tabs.open("Settings");
    await lab.sliderOf("rate").press("ArrowLeft");
    await lab.expectParameter("rate", null);
    await expect(lab.sliderOf("rate")).toBeFocused();
    await expect(lab.tabs.advanced).toContainText("Transactions in doubt per crash: 0.70");
  });
});

test("a double click on the story's button does not answer the question that it opens", async ({ page }) => {
  const lab = await openLab(page, "commit");
  await lab.story.button("Crash the coordinator").dblclick({ delay: 100 });
  await expect(lab.story.choices).toHaveCount(3);
  await expect(lab.story.region).not.toContainText(/You said|You predicted/);
});
