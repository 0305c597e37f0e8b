// @ts-check
// Measures where a page draws its text.

/** @typedef {{ left: number, top: number, right: number, bottom: number }} Box */
/**
 * @typedef {object} TextRun
 * @property {string} text
 * @property {Box[]} lines The visible part of each line's glyphs, in viewport coordinates.
 * @property {boolean} floats Whether it is on something opaque that passes over other text: a panel that stays in view
 *   while the page scrolls, a message in flight, or the labels of a chart that scrolls.
 * @property {number} clippedPx How far the text extends beyond an edge past which the user cannot scroll.
 */

/**
 * Runs in the page, so it must be self-contained. Measures each visible text node within `selector`, except for rotated
 * text, whose bounding box is much larger than its glyphs.
 * @param {string} selector
 * @returns {TextRun[]}
 */
export function measureText(selector) {
  const canvas = /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  const AXES = /** @type {const} */ ([
    ["overflowX", "left", "right"],
    ["overflowY", "top", "bottom"],
  ]);

  /**
   * Returns the element and its ancestors, innermost first, if they have a box.
   * @param {Element | null} element
   * @returns {Element[]}
   */
  function boxesAround(element) {
    if (!element) return [];
    return [...(getComputedStyle(element).display === "contents" ? [] : [element]), ...boxesAround(element.parentElement)];
  }

  /** @param {Element} element */
  function isForScreenReaders(element) {
    return getComputedStyle(element).clipPath === "inset(50%)";
  }

  /**
   * `checkVisibility` overlooks a hidden group within an SVG.
   * @param {Element} element
   */
  function isHidden(element) {
    return getComputedStyle(element).display === "none";
  }

  /** @param {Element} element */
  function floats(element) {
    return getComputedStyle(element).position === "sticky" || element.matches(".flying, .paper > .label");
  }

  /** @param {Element} element */
  function isRotated(element) {
    const { transform, rotate, writingMode } = getComputedStyle(element);
    const matrix = element instanceof SVGGraphicsElement ? element.getScreenCTM() : new DOMMatrix(transform);
    return Math.abs(matrix?.b ?? 0) > 0.01 || Boolean(Number.parseFloat(rotate)) || writingMode !== "horizontal-tb";
  }

  /**
   * Returns the box of each line, without the space that the font reserves above and below these glyphs.
   * @param {Text} node
   * @param {Element} parent
   * @returns {Box[]}
   */
  function glyphBoxes(node, parent) {
    const { fontStyle, fontWeight, fontFamily, textTransform } = getComputedStyle(parent);
    canvas.font = `${fontStyle} ${fontWeight} 100px ${fontFamily}`;
    const metrics = canvas.measureText(textTransform === "uppercase" ? node.data.toUpperCase() : node.data);
    const fontHeight = metrics.fontBoundingBoxAscent + metrics.fontBoundingBoxDescent;
    const above = (metrics.fontBoundingBoxAscent - metrics.actualBoundingBoxAscent) / fontHeight;
    const below = (metrics.fontBoundingBoxDescent - metrics.actualBoundingBoxDescent) / fontHeight;
    const range = new Range();
    range.setStart(node, node.data.length - node.data.trimStart().length);
    range.setEnd(node, node.data.trimEnd().length);
    const lines = [...range.getClientRects()];
    return lines.map(({ left, right, top, bottom, height }) => ({ left, right, top: top + above * height, bottom: bottom - below * height }));
  }

  /**
   * Returns the boxes whose `overflow` applies to the text. A positioned element escapes some of its ancestors.
   * @param {Element[]} boxes
   */
  function containers(boxes) {
    let position = "static";
    return boxes.filter((element) => {
      const style = getComputedStyle(element);
      const escapes = position === "fixed" || (position === "absolute" && style.position === "static");
      if (escapes && style.transform === "none") return false;
      position = style.position;
      // The overflow of the root and the body belongs to the viewport.
      return !element.matches("html, body") && (element instanceof SVGSVGElement || style.display !== "inline");
    });
  }

  /**
   * Trims `lines` to their visible parts. Returns the largest distance by which they were clipped.
   * @param {Box[]} lines
   * @param {Element[]} boxes
   */
  function trim(lines, boxes) {
    const page = { left: -scrollX, top: -scrollY, right: Infinity, bottom: Infinity };
    const frames = containers(boxes).map((element) => ({ style: getComputedStyle(element), edges: element.getBoundingClientRect() }));
    let clippedPx = 0;
    for (const [overflow, start, end] of AXES) {
      let isScrollable = false;
      for (const { style, edges } of [...frames, { style: { overflowX: "clip", overflowY: "clip" }, edges: page }]) {
        if (style[overflow] === "visible") continue;
        isScrollable ||= ["auto", "scroll"].includes(style[overflow]);
        for (const line of lines) {
          if (!isScrollable) clippedPx = Math.max(clippedPx, edges[start] - line[start], line[end] - edges[end]);
          line[start] = Math.max(line[start], edges[start]);
          line[end] = Math.min(line[end], edges[end]);
        }
      }
    }
    return clippedPx;
  }

  const runs = [];
  const walker = document.createTreeWalker(document.querySelector(selector) ?? document.body, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
    const text = node.data.trim().replace(/\s+/g, " ");
    if (!text || node.parentElement?.matches("details:not([open])")) continue;
    const boxes = boxesAround(node.parentElement);
    if (!boxes[0].checkVisibility({ visibilityProperty: true, opacityProperty: true })) continue;
    if (boxes.some((box) => isHidden(box) || isForScreenReaders(box) || isRotated(box))) continue;
    const glyphs = glyphBoxes(node, boxes[0]);
    const clippedPx = trim(glyphs, boxes);
    const lines = glyphs.filter(({ left, top, right, bottom }) => right - left > 1 && bottom - top > 1);
    if (lines.length > 0) runs.push({ text, lines, floats: boxes.some(floats), clippedPx });
  }
  return runs;
}
