// Exam problems in several parts, in the labs.
import { openLab } from "../pages/lab.js";
import { quizPage } from "../pages/quiz.js";
import { expect, open, STILL, test, WARM } from "../support/faultline.js";
import { expectNoViolations } from "../support/look.js";
import { asPhone } from "../support/page-checks.js";

test.use({ ...STILL, ...WARM });

const button = (page, name) => page.getByRole("button", { name, exact: true });
const guide = (page) => page.getByRole("region", { name: "Your answers" });

async function answer(page, text) {
  const field = guide(page).getByRole("textbox", { name: /\?$/ });
  await field.fill(text);
  await field.press("Enter");
}

test("a teacher's diagram is answered part by part, and then run with the student's cut set", async ({ page }) => {
  const lab = await openLab(page, "availability", "d=lb 99% > (a 90% | b 80%)&month=30d");
  await lab.tabs.open("Working");
  await button(page, "Make an exam problem from these settings").click();
  await expect(page.getByRole("button", { name: "Challenges" })).toHaveCount(0);
  await expect(page.getByRole("region", { name: "The problem" })).not.toContainText("0.98");

  await answer(page, "0.72");
  await expect(guide(page)).toContainText("these are in parallel");
  await answer(page, "98 %");
  await expect(page.getByRole("list", { name: "The working" })).toContainText("1 − 0.1 × 0.2 = 0.98");
  await page.keyboard.press("Enter");
  await answer(page, "a lot");
  await expect(guide(page)).toContainText("cannot be read");
  await answer(page, "97,02");
  await page.keyboard.press("Enter");
  await answer(page, "21.5 h");
  await page.keyboard.press("Enter");
  await page.getByRole("img", { name: /lb \(99\s%\)/ }).getByText("a", { exact: true }).click();
  await button(page, "b").click();
  await expectNoViolations(page);
  await asPhone(page, () => expectNoViolations(page));
  await button(page, "Check").click();
  await button(page, "Finish").click();
  await expect(guide(page)).toContainText("3 of 4 marks");

  await page.getByRole("link", { name: "Run it" }).click();
  await expect(lab.stage).toContainText("no spare can take over");
  await page.goBack();
  await expect(guide(page)).toContainText("3 of 4 marks");
});

test("leaving a generated problem returns to the student's own scene", async ({ page }) => {
  const lab = await openLab(page, "quorum", "votes=2 1 1&r=2&w=3");
  await lab.challenges.open();
  await button(page, "Try an exam problem").click();
  await expect(page).toHaveURL(/\?back=.+&exam=\d+$/);
  await page.getByRole("link", { name: "Another problem" }).click();
  await page.reload();
  await expect(guide(page)).toBeVisible();
  await expectNoViolations(page);
  await page.getByRole("link", { name: "Back to the lab" }).click();
  await lab.expectParameter("votes", "2 1 1");
});

test("clocks and histories offer a problem where the other labs do", async ({ page }) => {
  for (const id of ["clocks", "history"]) {
    const lab = await openLab(page, id);
    await lab.challenges.open();
    await button(page, "Try an exam problem").click();
    await expect(guide(page)).toBeVisible();
  }
});

test("an even split leaves no server that can write, and a choice has one try", async ({ page }) => {
  await open(page, "labs/cap/?exam=this&nodes=6&do=0+partition+r0+r1+r2+|+r3+r4+r5");
  await answer(page, "4");
  await button(page, "Next: part (b)").click();
  await button(page, "Answer “none”").click();
  await expect(guide(page)).toContainText("Correct: none.");
  await button(page, "Next: part (c)").click();
  await button(page, "1").click();
  await expect(guide(page)).toContainText("The answer: A refusal.");
  await expectNoViolations(page);
});

test("Problems on Quiz opens a problem from the student's topics", async ({ page }) => {
  for (const [topic, picture] of [["CAP theorem", /^Ana/], ["Consistency models", /^A history/]]) {
    await open(page, "quiz/");
    await quizPage(page).chooseTopics([topic]);
    await page.getByRole("link", { name: "Problems" }).click();
    await expect(page.getByRole("region", { name: "The problem" }).getByRole("img", { name: picture })).toBeVisible();
  }
});

test("nothing stands between the answer and Check", async ({ page }) => {
  await openLab(page, "availability", "exam=110721");
  const expectLinksBelowCheck = async () => {
    const check = await button(page, "Check").boundingBox();
    for (const name of ["Set this problem for a class", "Problems on other topics"]) {
      await expect(page.getByText(name)).toBeInViewport();
      expect((await page.getByText(name).boundingBox()).y).toBeGreaterThan(check.y);
    }
  };
  await expectLinksBelowCheck();
  await asPhone(page, expectLinksBelowCheck);
});
