// Page object for the site header, search and the course page.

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

/**
 * Opens Search from the header, and returns its field.
 * @param {import("@playwright/test").Page} page
 */
export async function openSearch(page) {
  await navLink(page, "Search").click();
  return page.getByRole("search").getByRole("searchbox");
}
