// Page object for the site header and the course page.

/**
 * Returns a link of the main navigation.
 * @param {import("@playwright/test").Page} page
 * @param {string} name
 */
export function navLink(page, name) {
  return page.getByRole("navigation", { name: "Main" }).getByRole("link", { name });
}

/**
 * Returns a topic's row on the course page.
 * @param {import("@playwright/test").Page} page
 * @param {string} title
 */
export function courseTopic(page, title) {
  return page.getByRole("listitem").filter({ has: page.getByRole("heading", { name: title, exact: true }) });
}
