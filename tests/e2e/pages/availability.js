// Page object for the availability lab: the shared lab page plus the block diagram editor.
import { labPage } from "./lab.js";

/** Returns the locators and actions of the availability lab in `page`. */
export function availabilityLab(page) {
  const tree = page.getByRole("tree", { name: "Block diagram" });
  return {
    ...labPage(page, "availability"),
    tree,
    result: page.getByRole("region", { name: "Result" }),
    text: page.getByLabel("The same diagram as text"),
    block: (name) => tree.getByRole("treeitem", { name }),
    selected: tree.getByRole("treeitem", { selected: true }),
    tool: (name) => page.getByRole("group", { name: "Edit the diagram" }).getByRole("button", { name, exact: true }),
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
