// Image export and printing. every-lab.spec.js exports each picture of each lab.
import jsQR from "jsqr";
import { finishPrinting, imageDialog, inspectSvg, print, rasterise } from "../pages/export.js";
import { labField, labPage, openLab, openLabWithAllTabs } from "../pages/lab.js";
import { expect, knobsOf, STILL, test } from "../support/faultline.js";
import { violations } from "../support/look.js";

test.use(STILL);

/** Scans the QR code as it appears on screen. */
async function decodeQrCode(page, svg) {
  const address = `data:image/png;base64,${(await svg.screenshot()).toString("base64")}`;
  const { dots, width } = await page.evaluate(async (address) => {
    const image = new Image();
    image.src = address;
    await image.decode();
    const canvas = document.createElement("canvas");
    [canvas.width, canvas.height] = [3 * image.width, 3 * image.height];
    const pen = canvas.getContext("2d");
    pen.imageSmoothingEnabled = false;
    pen.drawImage(image, 0, 0, canvas.width, canvas.height);
    const { data, width } = pen.getImageData(0, 0, canvas.width, canvas.height);
    const reds = data.filter((_, at) => at % 4 === 0);
    return { dots: Array.from(reds, (red) => (red < 128 ? "#" : ".")).join(""), width };
  }, address);
  const pixels = [...dots].flatMap((dot) => (dot === "#" ? [0, 0, 0, 255] : [255, 255, 255, 255]));
  return jsQR(Uint8ClampedArray.from(pixels), width, dots.length / width)?.data;
}

test("the image dialog works by keyboard, is accessible and returns the focus", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "quorum");
  const { dialog, pictures } = imageDialog(lab);
  await lab.share.button.press("Enter");
  await expect(dialog.getByRole("radio", { name: "Link" })).toBeFocused();
  for (const output of ["Present", "Embed", "Picture"]) {
    await page.keyboard.press("ArrowRight");
    await expect(dialog.getByRole("radio", { name: output })).toBeChecked();
  }
  await expect(pictures).toBeVisible();
  await pictures.press("ArrowDown");
  const title = await pictures.getByRole("option").nth(1).textContent();
  await expect.poll(() => dialog.getByRole("img").getAttribute("alt")).toContain(title);
  await expect(dialog.getByRole("img")).not.toHaveAttribute("alt", /Arrow keys/);
  expect(await violations(page, { within: "dialog" })).toEqual([]);
  await page.keyboard.press("Escape");
  await expect(dialog).toBeHidden();
  await expect(lab.share.button).toBeFocused();
});

test("a PNG has twice the resolution, and images are on white unless the page's theme is chosen", async ({ page }) => {
  await page.emulateMedia({ colorScheme: "dark" });
  const images = imageDialog(await openLabWithAllTabs(page, "quorum"));
  await images.open();
  const [svg, png] = [await images.save("SVG"), await images.save("PNG")];
  const small = await rasterise(page, svg.bytes, "image/svg+xml");
  const large = await rasterise(page, png.bytes, "image/png");
  expect([large.width, large.height]).toEqual([2 * small.width, 2 * small.height]);
  expect(large.colours).toBeGreaterThan(20);
  expect(svg.bytes.toString()).toContain('fill="rgb(255, 255, 255)"');
  await images.dialog.getByLabel("On white").uncheck();
  await expect.poll(async () => (await images.save("SVG")).bytes.toString()).toContain('fill="rgb(31, 28, 25)"');
  await expect(page.locator("html")).not.toHaveAttribute("data-theme", "light");
});

test("the description for screen readers is not drawn into an image", async ({ page }) => {
  const lab = await openLab(page, "cap", "mode=play");
  await lab.waitUntilLoaded();
  const images = imageDialog(lab);
  await images.open();
  await images.dialog.getByLabel("With a caption and the link").uncheck();
  await expect(lab.description).toContainText("Ana uses");
  await expect.poll(async () => (await images.save("SVG")).bytes.toString()).not.toMatch(/<text[^>]*>[^<]*Ana uses/);
});

test("in a tall embed the dialog opens in view, and the image links to the full page", async ({ page, baseURL }) => {
  await page.setContent(`<iframe src="${baseURL}labs/quorum/?embed=1&n=5&theme=dark" width="700" height="3000"></iframe>`);
  const frame = page.frameLocator("iframe");
  const lab = labPage(frame, "quorum");
  await frame.locator("html[data-app=ready]").waitFor({ state: "attached" });
  await lab.tabs.open("Theory");
  const images = imageDialog(lab);
  await images.open();
  await expect(images.dialog.getByRole("button", { name: "Save as SVG" })).toBeInViewport();
  const { bytes } = await images.save("SVG");
  expect(bytes.toString(), "the picture is saved while a tab is open").toMatch(/<svg (?![^>]*visibility="hidden")[^>]* x="/);
  const [link] = (await inspectSvg(page, bytes)).links;
  expect(new URL(link).searchParams.get("n")).toBe("5");
  expect(link).not.toContain("embed");
});

test("the browser's own print shows no buttons, and a missing export script is reported", async ({ page, complaints }) => {
  complaints.allow(/picture-|ERR_FAILED/);
  const lab = await openLabWithAllTabs(page, "quorum");
  await lab.waitUntilLoaded();
  await page.emulateMedia({ media: "print" });
  await expect(lab.heading).toContainText("Quorums");
  await expect(lab.heading).toBeVisible();
  await expect(lab.picture).toBeVisible();
  await expect(lab.sliderOf("n")).toBeVisible();
  await expect(lab.verdicts.named("Linearizab")).toBeVisible();
  for (const button of [lab.playback.play, lab.share.button]) {
    await expect(button).toBeHidden();
  }

  await page.emulateMedia({ media: "screen" });
  await page.route("**/picture-*.js", (route) => route.abort());
  await lab.share.open("Picture");
  await expect(page.getByText("The picture could not be drawn:")).toBeVisible();
});

test("the print sheet has the picture, the settings, the results and a QR code of the link", async ({ page }) => {
  const lab = await openLabWithAllTabs(page, "quorum", "n=5&w=3&r=2&do=0 write c0 x=1;20 crash r1;30 read c1 x");
  const sheet = await print(lab);
  await expect(page.getByRole("banner")).toBeHidden();
  await expect(sheet.getByRole("heading", { name: "Quorums" })).toBeVisible();
  await expect(sheet.getByRole("figure").getByRole("img", { name: /replicas/ })).toBeVisible();
  await expect(sheet.locator(".lead")).toHaveText(labField("quorum", "question"));
  const labelOf = (wanted) => knobsOf("quorum", "key").find(([, key]) => key === wanted)[2];
  const settings = sheet.getByRole("table", { name: "Settings" });
  for (const name of [`${labelOf("n")} 5`, `${labelOf("lat")} 2 to 8 ms`, /Steps as text.*20 crash r1/]) {
    await expect(settings.getByRole("row", { name })).toBeVisible();
  }
  await expect(sheet.getByRole("table", { name: "Results" })).toContainText("Linearizable");
  const link = await sheet.locator(".address").textContent();
  expect(link).toMatch(/labs\/quorum\/\?n=5&w=3.*&trace=4\.[0-9a-z]{7}$/);
  expect(await decodeQrCode(page, sheet.getByRole("img", { name: "QR code of the link" }))).toBe(link);
  await finishPrinting(lab);
  await expect(sheet).toHaveCount(0);
  await expect(page.getByRole("heading", { level: 1, name: "Quorums" })).toBeVisible();

  await test.step("a link that is too long for a QR code is printed without one", async () => {
    await lab.reopen(`do=${Array.from({ length: 150 }, (_, time) => `${time} write c0 x=${time}`).join(";")}`);
    await print(lab);
    await expect(sheet).toContainText("The link is too long for a code that a phone could read.");
    await expect(sheet.locator(".address")).toContainText("149+write+c0+x=149");
  });
});

test("texts in a saved picture keep their widths in a much wider fallback font", async ({ page }) => {
  const images = imageDialog(await openLabWithAllTabs(page, "cap"));
  await images.open();
  const svg = (await images.save("SVG")).bytes.toString();
  await page.goto("about:blank");
  const widthsIn = async (font) => {
    await page.setContent(svg.replace(/font-family="[^"]*"/g, `font-family="${font}"`));
    return page.locator("text").evaluateAll((texts) => texts.map((text) => [text.textContent, text.getBBox().width]));
  };
  const [narrow, wide] = [await widthsIn("serif"), await widthsIn("monospace")];
  expect(narrow.length).toBeGreaterThan(10);
  // A glyph may reach a little beyond its advance width.
  expect(wide.filter(([, width], index) => width > narrow[index][1] + 3)).toEqual([]);
});
