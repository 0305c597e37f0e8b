// The write-ahead logging lab.
import { openLab } from "../pages/lab.js";
import { expect, STILL, test, WARM } from "../support/faultline.js";

test.use({ ...STILL, ...WARM });

/** Drags a handle sideways by a number of steps, whose distance in the wide picture is 108 of its 688 units. */
async function drag(lab, handle, steps) {
  const [box, picture] = await Promise.all([handle.boundingBox(), lab.picture.boundingBox()]);
  const [x, y] = [box.x + box.width / 2, box.y + box.height - 20];
  await lab.page.mouse.move(x, y);
  await lab.page.mouse.down();
  await lab.page.mouse.move(x + (steps * 108 * picture.width) / 688, y, { steps: 4 });
  await lab.page.mouse.up();
}

test("the story is followed by hand, in the picture and with its controls", async ({ page }) => {
  const lab = await openLab(page, "saved");
  const { story, stage, caption } = lab;
  const cut = stage.getByRole("slider", { name: "Power cut" });
  await lab.button("Power cut").click();
  await expect(story.choices).toHaveCount(3);
  await expect(stage).not.toContainText(/can tear|arrived|too late|= \d/);
  await story.follow("70, 100 or 130");
  await expect(stage).toContainText("50 + 20 = 70");
  await stage.getByRole("button", { name: "Ben’s page: too late" }).click();
  await expect(stage).toContainText("50 + 50 = 100");
  await expect(story.currentStep).toHaveText("3");

  await page.getByRole("combobox", { name: "Program" }).selectOption("Write-ahead log");
  await expect(caption).toContainText("redoes the log");
  await story.goTo(5);
  await drag(lab, cut, -3);
  await expect(cut).toHaveAttribute("aria-valuetext", "after “write the log”: safe");
  await lab.setting("Log entries have a checksum").uncheck();
  await expect(story.currentStep).toHaveText("6");
  await expect(cut).toHaveAttribute("aria-valuetext", "after “write the log”: can tear");

  await story.follow("Say “Saved” too early", "Not always");
  await expect(caption).toContainText("violates durability");
  await drag(lab, stage.getByRole("slider", { name: "Say “Saved”" }), 1);
  await expect(story.verdict).toContainText("Goal reached");
});

test("the picture works by keyboard, and the tabs follow it", async ({ page }) => {
  const lab = await openLab(page, "saved", "pages=2");
  const fsync = lab.stage.getByRole("slider", { name: "fsync log" });
  await fsync.focus();
  for (const key of ["ArrowRight", "ArrowRight"]) await page.keyboard.press(key);
  await lab.expectParameter("order", "log-saved-pages-forcelog-forcepages-clear");
  await expect(fsync).toBeFocused();
  await lab.stage.getByRole("slider", { name: "Power cut" }).press("ArrowRight");
  await lab.stage.getByRole("button", { name: "Ben’s page: too late" }).press("Enter");
  await lab.expectParameter("row", "2");
  await lab.expectParameter("arrived", "page2");
  await expect(lab.stage).toContainText("80 + 50 = 130");
  await lab.button(/^Next outcome/).click();
  await lab.expectParameter("arrived", "log1-page2");
  await lab.tabs.showAll();
  await expect(lab.verdicts.violated("Atomicity")).toHaveCount(1);
  await expect(lab.region("Disk states").getByRole("button", { pressed: true })).toContainText("write the pages");

  await test.step("a step moved past the end is left out and keeps the focus", async () => {
    await lab.reopen("checksum=on&order=log-forcelog-saved-pages");
    await lab.tabs.open("Settings");
    await lab.button("Move down: write the pages").click();
    await lab.expectParameter("order", "log-forcelog-saved");
    await expect(lab.button("Move down: write the pages")).toBeFocused();
  });
});

test("an embed can lock the power cut", async ({ page }) => {
  const lab = await openLab(page, "saved", "embed=1&lock=row&row=2");
  const cut = lab.stage.getByRole("slider", { name: "Power cut" });
  await cut.press("ArrowRight");
  await lab.tabs.open("This run");
  await lab.embed.expectLocked("Position of the power cut");
  await expect(cut).toHaveAttribute("aria-valuenow", "3");
});

test("“Show me” in the last step keeps the keyboard in the story", async ({ page }) => {
  const lab = await openLab(page, "saved", "step=8");
  await lab.waitUntilLoaded();
  await lab.button("Show me", { exact: true }).press("Enter");
  await expect(lab.button("Sum it up")).toBeFocused();
});
