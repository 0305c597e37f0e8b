// Page object for the availability lab: the shared lab page plus the builder.
import { labPage } from "./lab.js";

/** Returns the locators and actions of the availability lab in `page`. */
export function availabilityLab(page) {
  const lab = labPage(page, "availability");
  const builder = lab.stage.getByRole("group", { name: "Block diagram" });
  const toolbar = builder.getByRole("group", { name: /^Tools for / });
  const block = (name) => builder.getByRole("button", { name }).and(page.locator(".part"));
  return {
    ...lab,
    builder,
    toolbar,
    block,
    /** A "+" by what follows "Add in": "parallel with database", "series before web server". */
    plus: (where) => builder.getByRole("button", { name: `Add in ${where}`, exact: true }),
    /** The drop-down of a group's k. */
    needed: (name) => builder.getByLabel(`How many of ${name} must be up`),
    /** A component while a story's task is to crash one. */
    crashButton: (name) => block(new RegExp(`^${name}, .*: crash it$`)),
    /** A term in the picture. */
    term: (id) => lab.picture.locator(`[data-term="${id}"]`).first(),
    /** The strip of outages under the diagram. */
    year: lab.stage.locator(".year-chart"),
    /** The formulas and the bars under the diagram. */
    ledger: lab.stage.locator(".ledger"),
    /** The card beside a previewed addition. */
    gain: builder.locator(".gain"),
    /** Play's sentence. */
    lead: page.locator(".lead-line"),
    rung: (percent) => page.getByRole("button", { name: `Target ${percent} %` }),
    percent: page.getByLabel("Availability in percent"),
    result: page.getByRole("region", { name: "Result" }),
    text: page.getByLabel("The same diagram as text"),
    /** A component's tool, or a button among its fields, beside the caption or in the player. */
    tool: (name) => page.locator("#picture, .selection, .player").getByRole("button", { name, exact: true }),
    /** Selects a block and opens its fields. */
    async openFields(name) {
      if ((await block(name).getAttribute("aria-expanded")) !== "true") await block(name).press("Enter");
      const more = toolbar.getByRole("button", { name: "More" });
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
