// Page object for the availability lab: the shared lab page plus the block diagram editor.
import { labPage } from "./lab.js";

/** Returns the locators and actions of the availability lab in `page`. */
export function availabilityLab(page) {
  const tree = page.getByRole("tree", { name: "Block diagram" });
  const lab = labPage(page, "availability");
  const toolbar = page.getByRole("group", { name: "Edit the diagram" });
  const block = (name) => tree.getByRole("treeitem", { name });
  return {
    ...lab,
    tree,
    toolbar,
    block,
    /** A component while a story's task is to crash one. It is then a button instead of a tree item. */
    crashButton: (name) => lab.stage.getByRole("button", { name: new RegExp(`^${name}, .*: crash it$`) }),
    /** The strip of outages under the diagram. */
    year: lab.stage.locator(".year-chart"),
    /** The formulas under the diagram. */
    calculation: page.getByRole("region", { name: "Working" }),
    percent: page.getByLabel("Availability in percent"),
    result: page.getByRole("region", { name: "Result" }),
    text: page.getByLabel("The same diagram as text"),
    selected: tree.getByRole("treeitem", { selected: true }),
    /** A button in the toolbar, behind its "…", beside the caption or in the player. */
    tool: (name) => page.locator("#picture, .selection, .player").getByRole("button", { name, exact: true }),
    /** Selects a block and opens its fields. */
    async openFields(name) {
      await block(name).click();
      const more = toolbar.getByRole("button", { name: /^More/ });
      if ((await more.getAttribute("aria-expanded")) !== "true") await more.click();
    },
    /** The fields of the selected block. */
    editor: page.getByRole("region", { name: "Selected" }),
  };
}

/** Loads the availability lab outside its story, with all tabs shown at once, and returns its page object. */
export async function openAvailabilityLab(page, query) {
  const lab = availabilityLab(page);
  await lab.openWithAllTabs(query);
  return lab;
}
