// @ts-check
// <faultline-editor>: the protocol editor's code field, built on CodeMirror. src/pages/write/editor.rs sets
// its attributes, and listens for its `edit` events.
//
// It lives in a shadow root. There CodeMirror uses a constructed style sheet, which the content security policy allows.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap, insertBracket } from "@codemirror/autocomplete";
import { defaultKeymap, history, historyKeymap, indentWithTab, isolateHistory } from "@codemirror/commands";
import { javascriptLanguage, localCompletionSource } from "@codemirror/lang-javascript";
import { bracketMatching, indentOnInput } from "@codemirror/language";
import { EditorState } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { apiCompletion } from "./completion.js";
import { inlineError, setError } from "./inline-error.js";
import { theme } from "./theme.js";

const KEYS_ID = "keys";

/**
 * Applies text that is typed over a selection. Chromium would give it an inline style, which the policy reports.
 * @param {InputEvent} event
 * @param {EditorView} view
 */
function replaceSelection(event, view) {
  // The editor's own selection can lag behind the browser's. Only Chromium's shadow roots have this method.
  const { anchorNode, anchorOffset = 0, focusNode, focusOffset = 0 } = /** @type {Partial<Document>} */ (view.root).getSelection?.() ?? {};
  if (event.inputType !== "insertText" || event.data === null || !anchorNode || !focusNode) return false;
  const [anchor, head] = [view.posAtDOM(anchorNode, anchorOffset), view.posAtDOM(focusNode, focusOffset)];
  if (anchor === head) return false;
  // A long selection ends outside the rendered lines, so the editor's own is the better one if it has any.
  if (view.state.selection.main.empty) view.dispatch({ selection: { anchor, head } });
  const { state } = view;
  const typed = state.update(state.replaceSelection(event.data), { userEvent: "input.type", scrollIntoView: true });
  view.dispatch(insertBracket(state, event.data) ?? typed);
  return true;
}

class ProgramEditor extends HTMLElement {
  static observedAttributes = ["data-document", "data-program", "data-error-line", "data-error"];

  /** @type {EditorView | undefined} */
  #view;
  /** @type {string[]} Texts that were reported, and that the page has not yet echoed in `data-program`. */
  #unechoed = [];
  #isReplacing = false;

  connectedCallback() {
    if (this.#view) return;
    const root = this.attachShadow({ mode: "open", delegatesFocus: true });
    this.#view = new EditorView({ doc: this.dataset.program, parent: root, root, extensions: this.#extensions() });
    const keys = Object.assign(document.createElement("p"), { id: KEYS_ID, textContent: this.dataset.keys });
    keys.part.add(KEYS_ID);
    root.append(keys);
    // Tab passes through until the user starts to edit, so that the editor is no obstacle on the way to the buttons.
    this.#view.setTabFocusMode(true);
    this.#showError();
  }

  /** @param {string} name */
  attributeChangedCallback(name) {
    if (name === "data-program") this.#showProgram();
    // The page may set the new document's text after its name.
    else if (name === "data-document") queueMicrotask(() => this.#clearHistory());
    else this.#showError();
  }

  #extensions() {
    const tabMovesFocus = (/** @type {boolean} */ isOn) => () => this.#view?.setTabFocusMode(isOn);
    return [
      lineNumbers(),
      history(),
      javascriptLanguage,
      indentOnInput(),
      bracketMatching(),
      closeBrackets(),
      highlightSpecialChars({ addSpecialChars: /\u200c|\u200d|\u2060/ }),
      autocompletion({ override: [apiCompletion(this.dataset.api ?? ""), localCompletionSource], icons: false }),
      keymap.of([...closeBracketsKeymap, ...defaultKeymap, ...historyKeymap, { key: "Tab", run: acceptCompletion }, indentWithTab]),
      inlineError,
      theme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ "aria-label": this.dataset.label ?? "", "aria-describedby": KEYS_ID, tabindex: "0" }),
      EditorView.domEventObservers({
        blur: tabMovesFocus(true),
        mousedown: tabMovesFocus(false),
        keydown: ({ key }) => key === "Tab" || key === "Shift" || this.#view?.setTabFocusMode(key === "Escape"),
      }),
      EditorView.domEventHandlers({ beforeinput: replaceSelection }),
      EditorView.updateListener.of(({ docChanged, state }) => {
        if (!docChanged || this.#isReplacing) return;
        const detail = state.doc.toString();
        this.#unechoed.push(detail);
        this.dispatchEvent(new CustomEvent("edit", { detail }));
      }),
    ];
  }

  /** Replaces the text in one step that can be undone, unless the page is only catching up with the user's typing. */
  #showProgram() {
    const insert = this.dataset.program ?? "";
    const echoed = this.#unechoed.indexOf(insert);
    this.#unechoed = echoed < 0 ? [] : this.#unechoed.slice(echoed + 1);
    if (!this.#view || echoed >= 0) return;
    this.#isReplacing = true;
    const changes = { from: 0, to: this.#view.state.doc.length, insert };
    this.#view.dispatch({ changes, selection: { anchor: 0 }, annotations: isolateHistory.of("full") });
    this.#isReplacing = false;
    this.#showError();
  }

  /** Starts a new undo history, so that undo cannot bring back the text of another challenge or version. */
  #clearHistory() {
    this.#view?.setState(EditorState.create({ doc: this.dataset.program, extensions: this.#extensions() }));
    this.#unechoed = [];
    this.#showError();
  }

  #showError() {
    const { error: text, errorLine } = this.dataset;
    this.#view?.dispatch({ effects: setError.of(text ? { line: Number(errorLine), text } : null) });
  }
}

customElements.define("faultline-editor", ProgramEditor);
