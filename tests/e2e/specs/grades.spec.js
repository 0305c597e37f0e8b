// The grade that Moodle's default settings give for the packages on the page for teachers, over several days.
import { readFileSync } from "node:fs";
import { choosePackage, unpackFrom } from "../pages/teach.js";
import { answer, courseOf, markedOf, tell, VERSIONS, value, withoutSite } from "../support/course.js";
import { expect, STILL, test as base } from "../support/faultline.js";
import { expectToFit, violations } from "../support/look.js";
import { moodleActivity } from "../support/moodle.js";
import { asPhone } from "../support/page-checks.js";

const NAMES = { scorm12: "SCORM 1.2", scorm2004: "SCORM 2004" };

const test = base.extend({
  /** Downloads and unpacks a ready-made package from the page for teachers. */
  download: async ({ page }, use) => {
    const packages = [];
    await use(async (contents, format) => {
      packages.push(await unpackFrom(await choosePackage(page, contents, format)));
      return packages.at(-1);
    });
    await page.goto("about:blank");
    for (const unpacked of packages) unpacked.remove();
  },
});

test.use(STILL);

const cardsOf = ({ cards }) => cards.map(([id]) => id);
const solve = (shell, { id }) => tell(shell, { type: "goal", goal: id, reached: true });

for (const standard of Object.keys(VERSIONS)) {
  test(`${standard}: one challenge of ten gives 10 %, and a second the next day 20 %`, async ({ page, download }) => {
    const unpacked = await download("All programming challenges", NAMES[standard]);
    const moodle = moodleActivity(page, unpacked, standard);
    const { units } = courseOf(unpacked, "all-challenges");
    await withoutSite(page);
    await moodle.visit(async (shell) => {
      await solve(shell, units[0]);
      await expect(shell.locator("#score")).toHaveText("1 of 10 solved");
    });
    expect(moodle.grade()).toBe(10);

    await moodle.visit(async (shell) => {
      await shell.getByLabel("Challenge").selectOption(units[3].id);
      await expect(shell.locator("main iframe")).toHaveAttribute("src", new RegExp(`c=${units[3].id}&`));
      await solve(shell, units[3]);
      await expect(shell.locator("#score")).toHaveText("2 of 10 solved");
    });
    expect(moodle.grade()).toBe(20);
  });

  test(`${standard}: a student who finishes a topic below the pass mark can improve`, async ({ page, download }) => {
    const unpacked = await download("CAP theorem", NAMES[standard]);
    const moodle = moodleActivity(page, unpacked, standard);
    const cards = cardsOf(courseOf(unpacked, "cap"));
    const marked = markedOf(courseOf(unpacked, "cap"));
    await withoutSite(page);
    await moodle.visit(async (shell) => {
      await answer(shell, cards, false);
      await answer(shell, marked.slice(0, 10), true);
      await expect(shell.locator("#score")).toContainText("80 % needed to pass");
    });
    expect(moodle.grade()).toBeCloseTo(1000 / marked.length, 1);

    await moodle.visit(async (shell) => {
      await answer(shell, marked.slice(10), true);
      await expect(shell.locator("#score")).toContainText(`${marked.length} of ${marked.length} known`);
    });
    expect(moodle.grade()).toBe(100);
    await moodle.visit((shell) => expect(shell.getByText("start a new attempt")).toBeVisible());
  });

  test(`${standard}: Preview completes nothing, and the next visit counts`, async ({ page, download }) => {
    const unpacked = await download("CAP theorem", NAMES[standard]);
    const moodle = moodleActivity(page, unpacked, standard);
    const cards = cardsOf(courseOf(unpacked, "cap"));
    const marked = markedOf(courseOf(unpacked, "cap"));
    const answerAll = async (shell) => {
      await answer(shell, cards, true);
      await expect(shell.locator("#score")).toContainText(`${marked.length} of ${marked.length} known`);
    };
    await withoutSite(page);
    await moodle.preview(answerAll);
    expect([moodle.isFinished(), moodle.grade()]).toEqual([false, 0]);

    await moodle.visit(answerAll);
    await moodle.preview((shell) => expect(shell.getByText("This is a preview")).toBeVisible());
    expect([moodle.isFinished(), moodle.grade()]).toEqual([true, 100]);
  });
}

test("the whole course is graded by all its marked cards, and resumes at the last topic", async ({ page, download }) => {
  const unpacked = await download("All of Faultline’s topics", "SCORM 1.2");
  const moodle = moodleActivity(page, unpacked, "scorm12");
  const { units } = courseOf(unpacked, "all-topics");
  const total = units.flatMap(markedOf).length;
  const perfect = markedOf(units[0]).length;
  await withoutSite(page);
  await moodle.visit(async (shell) => {
    await answer(shell, cardsOf(units[0]), true);
    await expect(shell.locator("#score")).toContainText(`${perfect} of ${total} known`);
  });
  expect(moodle.grade()).toBeCloseTo((100 * perfect) / total, 1);

  // A link to another topic opens that topic, and the next visit resumes there.
  await moodle.visit(async (shell) => {
    await expect(shell.locator("#steps")).toContainText("(seen)");
    await shell.frameLocator("main iframe").getByRole("link", { name: "Another topic" }).click();
    await expect(shell.getByLabel("Topic")).toHaveValue("traffic");
  });
  await moodle.visit(async (shell) => {
    await expect(shell.getByLabel("Topic")).toHaveValue("traffic");
    await expect(shell.locator("#score")).toContainText(`${perfect} of ${total} known`);
  });
});

test("each challenge keeps its program, in the browser if SCORM 1.2 has no room", async ({ page, download }) => {
  const unpacked = await download("All programming challenges", "SCORM 1.2");
  const moodle = moodleActivity(page, unpacked, "scorm12");
  const { units } = courseOf(unpacked, "all-challenges");
  const program = ({ id }) => `c=${id}&p=${id.repeat(60)}`;
  await withoutSite(page);
  await moodle.visit(async (shell) => {
    for (const unit of units) {
      await shell.getByLabel("Challenge").selectOption(unit.id);
      await tell(shell, { type: "change", query: program(unit) });
      await expect.poll(() => value(page, "scorm12", "cmi.suspend_data")).toContain(program(unit));
    }
    expect(await value(page, "scorm12", "cmi.suspend_data")).not.toContain(program(units[0]));
  });
  await moodle.visit(async (shell) => {
    for (const unit of units) {
      await shell.getByLabel("Challenge").selectOption(unit.id);
      await expect(shell.locator("main iframe")).toHaveAttribute("src", new RegExp(`\\?${program(unit)}&`));
    }
  });
});

test("a program in the real editor solves its challenge in the combined package", async ({ page, download }) => {
  test.slow();
  const unpacked = await download("All programming challenges", "SCORM 1.2");
  const moodle = moodleActivity(page, unpacked, "scorm12");
  const solution = readFileSync(new URL("../../../crates/script/challenges/1-solution.js", import.meta.url), "utf8");
  await moodle.visit(async (shell) => {
    const editor = shell.frameLocator("main iframe");
    await expect(editor.locator("html")).toHaveAttribute("data-app", "ready", { timeout: 30_000 });
    await editor.getByRole("textbox", { name: "Program" }).fill(solution);
    await editor.getByRole("button", { name: "Find a run that breaks this" }).click();
    await expect(shell.locator("#score")).toHaveText("1 of 10 solved", { timeout: 60_000 });
  });
  expect(moodle.grade()).toBe(10);
});

test("the menu of topics is accessible and fits a phone", async ({ page, download }) => {
  const unpacked = await download("All of Faultline’s topics", "SCORM 2004");
  await withoutSite(page);
  await page.goto(`${unpacked.url}all-topics.html`);
  await expect(page.getByLabel("Topic")).toBeVisible();
  expect(await violations(page)).toEqual([]);
  await asPhone(page, () => expectToFit(page));
});
