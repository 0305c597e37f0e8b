// @ts-check
// A fallback for `field-sizing: content`, which Safari before 26.2 and Firefox before 152 lack. It fits the height of a
// text area to its text, if the style sheet also sets `--field-sizing: content` on it.

/** @type {WeakMap<HTMLTextAreaElement, string | null>} The text of each field when it was last fitted; null if exempt. */
const fittedText = new WeakMap();

/** @param {HTMLTextAreaElement} field */
function fit(field) {
  const isWanted = getComputedStyle(field).getPropertyValue("--field-sizing").trim() === "content";
  fittedText.set(field, isWanted ? field.value : null);
  if (!isWanted) return;
  field.style.height = "auto";
  // The scroll height excludes the borders. It is zero while the field is hidden.
  if (field.scrollHeight) field.style.height = `${field.scrollHeight + field.offsetHeight - field.clientHeight}px`;
}

/** Keeps the page's text areas fitted, including those that appear later. */
export function watchFields() {
  const fields = document.getElementsByTagName("textarea");
  const fitAll = () => {
    for (const field of fields) fit(field);
  };
  // A playing lab changes the page in every frame, so this must not measure anything unless a text has changed.
  const fitChanged = () => {
    for (const field of fields) {
      const text = fittedText.get(field);
      if (text !== null && text !== field.value) fit(field);
    }
  };
  new MutationObserver(fitChanged).observe(document.body, { childList: true, subtree: true });
  addEventListener("input", (event) => event.target instanceof HTMLTextAreaElement && requestAnimationFrame(fitAll));
  addEventListener("resize", fitAll);
  // Attributes of the root select the theme and presenter mode, and with them the font size.
  new MutationObserver(fitAll).observe(document.documentElement, { attributes: true });
  // A lazily loaded style sheet can arrive after its text areas. `load` does not bubble, so it is captured.
  document.addEventListener("load", ({ target }) => target instanceof HTMLLinkElement && fitAll(), true);
  document.fonts.addEventListener("loadingdone", fitAll);
  document.fonts.ready.then(fitAll);
}
