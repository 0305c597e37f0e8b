// Page object for Your notes.

/** @param {import("@playwright/test").Page} page */
export function notesPage(page) {
  const found = page.getByRole("region", { name: "Questions found" });
  const text = page.getByRole("textbox", { name: "Your notes" });
  const add = page.getByRole("button", { name: /^Add [\d,]+ cards?$/ });

  /** @param {string | { name: string, mimeType: string, buffer: Buffer }} file */
  async function preview(file) {
    await text.fill("");
    await page.getByLabel("Open a file").setInputFiles(file);
  }
  return {
    text,
    found,
    add,
    title: found.getByRole("heading", { level: 2 }),
    skipped: found.getByRole("list", { name: "Skipped questions" }).getByRole("listitem"),
    preview,
    /** @param {Parameters<typeof preview>[0]} file */
    async addFile(file) {
      await preview(file);
      await add.click();
    },
  };
}

/**
 * @param {string} name
 * @param {string | Buffer} text
 */
export function textFile(name, text) {
  return { name, mimeType: "text/plain", buffer: Buffer.from(text) };
}
