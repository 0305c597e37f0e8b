// Page objects for a sheet of Solve, and for a lab's Working tab, which shows the same solution.
import { open } from "../support/faultline.js";

/** Returns the locators of the solution within `root`. */
function solution(root) {
  const unknowns = root.getByRole("radiogroup", { name: "Find" });
  return {
    unknowns: unknowns.getByRole("radio"),
    find: (name) => unknowns.getByRole("radio", { name, exact: true }).check(),
    answers: root.locator(".answers strong"),
    steps: root.locator(".solution-steps"),
  };
}

/** Returns the locators and actions of a sheet in a page or a frame. */
export function sheetPage(page) {
  const root = page.locator(".solve-sheet");
  const given = (key) => root.locator(`#given-${key}`);
  return {
    ...solution(root),
    root,
    given,
    answer: root.getByRole("region", { name: "Answer" }),
    checkFirst: page.getByRole("checkbox", { name: "Check my answer first" }),
    button: (name) => root.getByRole("button", { name, exact: true }),
    watch: root.getByRole("link", { name: "Watch it run" }),

    /** Types or chooses each given, by key. */
    async enter(givens) {
      for (const [key, text] of Object.entries(givens)) {
        const isChoice = await given(key).evaluate((control) => control.matches("select"));
        await (isChoice ? given(key).selectOption(text) : given(key).fill(text));
      }
    },
  };
}

/** Loads the sheet of a kind with these URL parameters, and returns its page object. */
export async function openSheet(page, kind, parameters = {}) {
  const query = String(new URLSearchParams(parameters));
  await open(page, query ? `solve/${kind}/?${query}` : `solve/${kind}/`);
  return sheetPage(page);
}

/** Opens a lab's Working tab at the unknown with this name, or else as it is, and returns its page object. */
export async function openWorking(lab, unknown) {
  await lab.tabs.open("Working");
  const root = lab.page.locator(".working-tab");
  const tab = { ...solution(root), root, edit: root.getByRole("link", { name: "Edit in Solve" }) };
  if (unknown) await tab.find(unknown);
  return tab;
}
