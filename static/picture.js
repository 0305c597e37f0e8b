// @ts-check
// The pictures for the Share dialogue: draws those of this page or of another as SVG files, and saves or copies one.
//
// Fetched when it is asked for. Whatever comes from a link stands in text nodes and attributes only.

import { drawn, inLight, pictures, withCaption } from "./capture.js";
import { settings } from "./print.js";
import { element, made, pageHeading, source, taken, wantAllTabs, withAllTabs } from "./sheet.js";

/** @typedef {{ title: string, shows: string, src: string, name: string, paperWidth: number }} Picture */
/** @typedef {{ url?: string | null, isSilent?: boolean, isNarrow?: boolean }} FrameOptions */
/** @typedef {{ action: "draw", isWhite: boolean, hasCaption: boolean } & FrameOptions} DrawRequest */
/** @typedef {{ action: "svg" | "png" | "copy", picture: Picture }} SaveRequest */

/** The pixels of a PNG file for each pixel of the page, so that it is sharp on a slide. */
const SCALE = 2;
/** The longest side of a PNG file that every browser can draw. */
const PIXELS_MAX = 8_192;
/** The size of a hidden frame, which gives a lab its wide picture on any device. */
const FRAME = { width: 1_280, height: 800 };
/** That of a frame which gives a story its narrow picture. */
const NARROW_FRAME = { width: 400, height: 660 };
/** That of a narrow frame for Play, whose controls take more room. */
const NARROW_PLAY_FRAME = { width: 400, height: 860 };
/** The smallest type on paper, in CSS pixels. A wide fallback font is condensed, and 8.5 pt then still looks like 7 pt. */
const PAPER_TYPE_MIN = (8.5 * 96) / 72;
/** The width in pixels at which a picture is printed, if its labels need no more. */
const PAPER_WIDTH = 340;
const FRAME_TIMEOUT_MS = 30_000;
const NO_FRAME = "the lab did not open in a frame, which needs a web server that does not send X-Frame-Options: DENY";
const POLL_MS = 150;
const SVG_PREFIX = "data:image/svg+xml;charset=utf-8,";
/** What is said where a frame cannot know whether its host lets it save. */
const SANDBOXED = " If no file appears, this frame may not save files. Open the page by itself.";

// --- Drawing

/**
 * Returns what `work` gives while the page is light, with white in place of its paper.
 * @template T
 * @param {() => T} work
 * @returns {T}
 */
function onWhite(work) {
  const { style } = document.documentElement;
  const colours = ["--paper", "--sheet"];
  return inLight(() => {
    for (const colour of colours) style.setProperty(colour, "#fff");
    try {
      return work();
    } finally {
      for (const colour of colours) style.removeProperty(colour);
    }
  });
}

/**
 * Returns a picture's file without the caption and the link.
 * @param {{ box: Element, title: string }} picture
 */
function bare({ box, title }) {
  const svg = drawn(box);
  const [name, paper] = ["title", "rect"].map((tag) => document.createElementNS(svg.namespaceURI, tag));
  name.textContent = title;
  const attributes = { width: "100%", height: "100%", fill: getComputedStyle(document.body).backgroundColor };
  for (const [key, value] of Object.entries(attributes)) paper.setAttribute(key, value);
  svg.prepend(name, paper);
  return new XMLSerializer().serializeToString(svg);
}

/**
 * Returns a file's name without its extension, in characters that are safe everywhere.
 * @param {string} link
 * @param {string} title
 */
function fileName(link, title) {
  const parts = [source(link).lab, title].map((part) => part.toLowerCase().replace(/[^a-z0-9]+/g, "-").slice(0, 40));
  return ["faultline", ...parts, source(link).fingerprint].filter(Boolean).join("-").replace(/-+/g, "-");
}

/**
 * Returns the titles, each said once and different from the others.
 * @param {string[]} titles
 */
function distinct(titles) {
  const short = titles.map((title) => [...new Set(title.split(": "))].join(": "));
  return short.map((title, at) => {
    const nth = short.slice(0, at).filter((other) => other === title).length;
    return nth ? `${title} (${nth + 1})` : title;
  });
}

/**
 * Returns whether an element shows text of its own.
 * @param {Element} part
 */
function isLabel(part) {
  const hasText = [...part.childNodes].some((node) => node instanceof Text && node.data.trim());
  return hasText && part.getBoundingClientRect().width > 1;
}

/**
 * Returns the width at which a picture's smallest label is large enough for paper.
 * @param {Element} box
 */
function paperWidth(box) {
  const width = Number(drawn(box).getAttribute("width"));
  const labels = [box, ...box.querySelectorAll("*")].filter(isLabel);
  const sizes = labels.map((label) => {
    const { a, b } = (label instanceof SVGGraphicsElement && label.getScreenCTM()) || new DOMMatrix();
    return Number.parseFloat(getComputedStyle(label).fontSize) * Math.hypot(a, b);
  });
  return Math.max(PAPER_WIDTH, Math.ceil((width * PAPER_TYPE_MIN) / Math.min(...sizes)));
}

/** @param {DrawRequest} request */
function drawPage({ isWhite, hasCaption }) {
  const link = taken("link") || location.href;
  const origin = { link, lab: pageHeading()[0], made: made(link) };
  const found = pictures();
  if (found.length === 0) throw new Error("this page has no picture yet");
  const titles = distinct(found.map(({ title }) => title));
  // A picture without a sentence of its own shows what the report begins with.
  const beginning = hasCaption ? taken("report").split("\n").slice(0, 2).join("; ") : "";
  const drawAll = () =>
    found.map(({ box, shows: own }, at) => {
      const [title, shows] = [titles[at], own || beginning];
      const text = hasCaption ? withCaption({ box, title, shows }, origin).text : bare({ box, title });
      return { title, shows, src: SVG_PREFIX + encodeURIComponent(text), name: fileName(link, title), paperWidth: paperWidth(box) };
    });
  const checks = [...document.querySelectorAll(".checks .goal-text")].map((text) => text.textContent);
  return { pictures: isWhite ? onWhite(drawAll) : drawAll(), settings: settings(".beside :is(.controls, .more-controls)"), checks };
}

/**
 * Waits until a frame's lab has stood still for a moment, with nothing left to compute.
 * @param {HTMLIFrameElement} frame
 */
async function settled(frame) {
  const deadline = performance.now() + FRAME_TIMEOUT_MS;
  let before = "";
  while (performance.now() < deadline) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    const page = frame.contentDocument;
    // A frame that is still loading has an empty document. One that was refused has none that can be read.
    if (!page) throw new Error(NO_FRAME);
    wantAllTabs(page, true);
    const isBusy = page.querySelector("main progress, [data-stale], .checks[aria-busy=true]") || page.fonts.status !== "loaded";
    const now = page.querySelector(".take button[name=report]") && !isBusy ? page.querySelector(".bench")?.innerHTML : "";
    if (now && now === before) return page;
    before = now ?? "";
  }
  throw new Error("the page did not load");
}

/**
 * Has the page at `url` draw its pictures, in a hidden frame.
 * @param {DrawRequest} request
 * @returns {Promise<string>}
 */
async function drawElsewhere({ url, isSilent, isNarrow, ...options }) {
  const narrowSize = url?.includes("mode=play") ? NARROW_PLAY_FRAME : NARROW_FRAME;
  const size = isNarrow ? narrowSize : FRAME;
  const frame = element("iframe", { ...size, src: url, class: "hidden-frame", inert: "", "aria-hidden": "true" });
  document.body.append(frame);
  try {
    const page = await settled(frame);
    // The caption and the history would tell the results.
    const telling = `.caption-row, .strip${isSilent ? ", .bubble, .term-label" : ""}`;
    for (const part of page.querySelectorAll(`.stage :is(${telling})`)) part.remove();
    return await new Promise((resolve, reject) => {
      const fail = (/** @type {Error} */ { message }) => reject(new Error(message));
      const detail = { request: JSON.stringify(options), resolve, reject: fail };
      page.dispatchEvent(new CustomEvent("faultline-picture", { detail }));
    });
  } finally {
    frame.remove();
  }
}

// --- Saving

/**
 * @param {Picture} picture
 * @returns {Promise<Blob>}
 */
async function raster({ src }) {
  const image = Object.assign(new Image(), { src });
  await image.decode();
  const scale = Math.min(SCALE, PIXELS_MAX / Math.max(image.width, image.height));
  const canvas = document.createElement("canvas");
  [canvas.width, canvas.height] = [image.width, image.height].map((side) => Math.round(side * scale));
  canvas.getContext("2d")?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const blob = await new Promise((resolve) => canvas.toBlob(resolve, "image/png"));
  if (!blob) throw new Error("the picture is too large");
  return blob;
}

/** @param {SaveRequest} request */
async function save({ action, picture }) {
  if (action === "copy") {
    if (!globalThis.ClipboardItem) throw new Error("this browser cannot copy pictures");
    await navigator.clipboard.write([new ClipboardItem({ "image/png": raster(picture) })]);
    return "Picture copied.";
  }
  const svg = () => new Blob([decodeURIComponent(picture.src.slice(SVG_PREFIX.length))], { type: "image/svg+xml" });
  const href = URL.createObjectURL(action === "png" ? await raster(picture) : svg());
  element("a", { href, download: `${picture.name}.${action}` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
  return `Saved as ${action.toUpperCase()}.${origin === "null" ? SANDBOXED : ""}`;
}

/**
 * Returns the pictures as JSON, or what to tell the user about a saved one.
 * @param {DrawRequest | SaveRequest} request
 */
export default async function answer(request) {
  if (request.action !== "draw") return save(request);
  return request.url ? drawElsewhere(request) : JSON.stringify(await withAllTabs(() => drawPage(request)));
}
