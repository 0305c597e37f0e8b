// Page object for exporting from a lab: the output Picture of the Share dialogue, and the print sheet.
import { readFileSync } from "node:fs";
import { expect } from "../support/faultline.js";

/** Returns the locators and actions of the image dialog for a lab's page object. */
export function imageDialog({ share }) {
  const dialog = share.panel;
  const pictures = dialog.locator("select");
  return {
    dialog,
    pictures,
    async open() {
      await share.open("Picture");
      await expect(dialog.getByRole("img")).toBeVisible();
    },
    /** Downloads the selected picture as "SVG" or "PNG", and returns the file's name and bytes. */
    async save(format) {
      const download = dialog.page().waitForEvent("download");
      await dialog.getByRole("button", { name: `Save as ${format}` }).click();
      const file = await download;
      return { name: file.suggestedFilename(), bytes: readFileSync(await file.path()) };
    },
  };
}

/** Clicks Print with the browser's dialog stubbed out, switches to print media, and returns the sheet. */
export async function print({ page, share }) {
  await page.evaluate(() => {
    delete document.documentElement.dataset.printed;
    window.print = () => document.documentElement.setAttribute("data-printed", "yes");
  });
  await share.open("Worksheet");
  await share.printButton.click();
  await expect(page.locator("html")).toHaveAttribute("data-printed", "yes");
  await page.emulateMedia({ media: "print" });
  return page.locator("#print-sheet");
}

/** Returns to the screen, as closing the browser's print dialog does. */
export async function finishPrinting({ page, share }) {
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await page.emulateMedia({ media: "screen" });
  await share.close();
}

/** Parses an SVG file in the browser and summarises its content. */
export function inspectSvg(page, bytes) {
  return page.evaluate((text) => {
    const svg = new DOMParser().parseFromString(text, "image/svg+xml");
    const elements = [...svg.querySelectorAll("*")];
    const attributes = elements.flatMap((element) => element.getAttributeNames());
    return {
      isWellFormed: !svg.querySelector("parsererror"),
      title: svg.querySelector("title").textContent,
      text: [...svg.querySelectorAll("text")].map((element) => element.textContent).join(" "),
      links: [...svg.querySelectorAll("a")].map((element) => element.getAttribute("href")),
      pageAttributes: attributes.filter((name) => /^(class|style|on|data-)/.test(name)),
      tags: elements.map((element) => element.localName),
    };
  }, bytes.toString());
}

/** Renders an image file and returns its size and number of colours. The page's styles cannot reach into an image. */
export function rasterise(page, bytes, type) {
  return page.evaluate(
    async (url) => {
      const image = new Image();
      image.src = url;
      await image.decode();
      const { naturalWidth: width, naturalHeight: height } = image;
      const context = new OffscreenCanvas(width, height).getContext("2d");
      context.drawImage(image, 0, 0);
      const pixels = new Uint32Array(context.getImageData(0, 0, width, height).data.buffer);
      // Skipping runs of one colour avoids most of the hashing.
      const colours = new Set();
      for (let at = 0; at < pixels.length; at += 1) if (at === 0 || pixels[at] !== pixels[at - 1]) colours.add(pixels[at]);
      return { width, height, colours: colours.size };
    },
    `data:${type};base64,${bytes.toString("base64")}`,
  );
}
