//! The code editor: a native `<textarea>` over a syntax-highlighted copy of its text.
//!
//! ```text
//! textarea   handles input, selection and screen readers; its text is transparent
//! .ink       the highlighted lines, with line numbers and the inline error
//! ```
//!
//! A library such as CodeMirror reimplements undo, selection, keyboard handling and accessibility, and weighs about
//! 100 kB. Here the browser provides all of that: undo covers every edit, phones use their normal keyboard and
//! autocorrection, and screen readers see a text field. A ten-line program lacks only auto-indentation, implemented
//! below, and a gap between lines for an error message. So the error overlays the lines below its own, and moves out
//! of the way of the line being edited.
//!
//! Tab indents once the user has started editing. Before that, and after Escape, it moves focus to the next control.

use std::cell::Cell;

use faultline_script::ScriptError;
use faultline_script::highlight::{SpanKind, spans};
use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::strings;
use crate::platform::browser;
use crate::platform::markup::html;
use crate::ui::widgets::dynamic_text;

/// Minimum number of lines displayed.
const LINES_MIN: usize = 13;
/// Maximum number of lines that an error message moves down to avoid covering the caret.
const ERROR_SHIFT_MAX: usize = 4;
const ID: &str = "program";
const ERROR_ID: &str = "program-fault";
const KEYS_ID: &str = "program-keys";
const INDENT: &str = "  ";

#[derive(Properties, PartialEq)]
pub struct EditorProps {
    pub program: AttrValue,
    pub error: Option<ScriptError>,
    pub on_input: Callback<String>,
}

#[component]
pub fn Editor(EditorProps { program, error, on_input }: &EditorProps) -> Html {
    // A prerendered page has no event handlers yet, so typed text would be lost.
    let readonly = !browser::IS_BROWSER;
    // Whether Tab indents.
    let is_editing = use_memo((), |()| Cell::new(false));
    // The caret's line, 1-based.
    let caret = use_state_eq(|| 0);
    let track_caret = {
        let caret = caret.setter();
        move |field: &HtmlTextAreaElement| {
            caret.set(Selection::from_textarea(field).map_or(0, |selection| selection.line()))
        }
    };
    let oninput = {
        let (on_input, track_caret, is_editing) = (on_input.clone(), track_caret.clone(), is_editing.clone());
        Callback::from(move |event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            is_editing.set(true);
            track_caret(&field);
            on_input.emit(field.value());
        })
    };
    let onkeydown = {
        let is_editing = is_editing.clone();
        Callback::from(move |event: KeyboardEvent| on_key(&event, &is_editing))
    };
    let onkeyup = {
        let track_caret = track_caret.clone();
        Callback::from(move |event: KeyboardEvent| track_caret(&event.target_unchecked_into()))
    };
    let onclick = {
        let is_editing = is_editing.clone();
        Callback::from(move |event: MouseEvent| {
            is_editing.set(true);
            track_caret(&event.target_unchecked_into());
        })
    };
    let onfocus = Callback::from(move |_: FocusEvent| is_editing.set(false));
    let is_invalid = error.is_some().to_string();
    html! {
        <div class="editor-of-program">
            <div class="lines">
                { highlighted(program, error.as_ref(), *caret) }
                <textarea id={ID} wrap="soft" spellcheck="false" autocapitalize="off" autocomplete="off" translate="no"
                    aria-label={strings::PROGRAM} aria-invalid={is_invalid} aria-describedby={format!("{ERROR_ID} {KEYS_ID}")}
                    {readonly} value={program.clone()} {oninput} {onkeydown} {onkeyup} {onclick} {onfocus} />
            </div>
            <p id={ERROR_ID} class="hidden-name" role="status">
                { dynamic_text(error.as_ref().map(ScriptError::to_string).unwrap_or_default()) }
            </p>
            <p id={KEYS_ID} class="keys">{ strings::KEYS }</p>
        </div>
    }
}

/// Renders the syntax-highlighted layer.
fn highlighted(program: &str, error: Option<&ScriptError>, caret: usize) -> Html {
    let n_lines = program.split('\n').count().max(LINES_MIN);
    let error_line = error.map(|error| usize::from(error.line).max(1));
    let message_line = error_line.map(|error_line| error_anchor(error_line, caret).min(n_lines));
    let line = |(at, text): (usize, &str)| {
        let class = classes!("line", (error_line == Some(at)).then_some("wrong"));
        let note = error.filter(|_| message_line == Some(at));
        let colour = |(index, (kind, text)): (usize, (SpanKind, &str))| {
            let class = match kind {
                SpanKind::Plain => return html! { <span key={index}>{ text.to_owned() }</span> },
                SpanKind::Keyword => "keyword",
                SpanKind::Server => "server",
                SpanKind::Text => "text",
                SpanKind::Number => "number",
                SpanKind::Comment => "comment",
            };
            html! { <span key={index} {class}>{ text.to_owned() }</span> }
        };
        html! {
            <div key={at} {class}>
                <span class="at">{ at }</span>
                { for spans(text).into_iter().enumerate().map(colour) }
                { for note.map(|error| {
                    // Directly below its line, the message needs no line number.
                    let message = if error_line == Some(at) { error.text.clone() } else { error.to_string() };
                    html! { <span key="note" class="note">{ message }</span> }
                }) }
            </div>
        }
    };
    let lines = program.split('\n').chain(std::iter::repeat("")).take(n_lines);
    html! { <div class="ink" aria-hidden="true" translate="no">{ for (1..).zip(lines).map(line) }</div> }
}

/// Returns the line below which the error is displayed: its own, unless the message would cover the caret.
fn error_anchor(error_line: usize, caret: usize) -> usize {
    if (error_line + 1..=error_line + ERROR_SHIFT_MAX).contains(&caret) { caret } else { error_line }
}

/// Replaces the editor's text as if it were typed, so that undo restores the old text. Returns whether it succeeded.
/// Focus is preserved.
pub fn replace_text(program: &str) -> bool {
    // Focusing the field would open the on-screen keyboard.
    if browser::matches_media("(pointer: coarse)") {
        return false;
    }
    let active = browser::document().and_then(|document| document.active_element());
    let field = browser::document().and_then(|document| document.get_element_by_id(ID));
    let Some(field) = field.and_then(|field| field.dyn_into::<HtmlTextAreaElement>().ok()) else { return false };
    browser::focus(&format!("#{ID}"));
    field.select();
    let is_done = browser::insert_text(program);
    if let Some(active) = active.filter(|active| active.id() != ID) {
        browser::focus_element(&active);
    }
    is_done
}

/// Handles auto-indentation, Tab and Escape.
fn on_key(event: &KeyboardEvent, is_editing: &Cell<bool>) {
    let is_unmodified = !event.ctrl_key() && !event.meta_key() && !event.alt_key() && !event.is_composing();
    let field: HtmlTextAreaElement = event.target_unchecked_into();
    let (Some(selection), true) = (Selection::from_textarea(&field), is_unmodified) else { return };
    let edit = match event.key().as_str() {
        "Escape" => {
            is_editing.set(false);
            return;
        }
        "Tab" if is_editing.get() => selection.indented(event.shift_key()),
        "Tab" | "Shift" => return,
        "Enter" if !event.shift_key() => Some(selection.new_line()),
        "}" => selection.close_brace(),
        _ => None,
    };
    let is_tab = event.key() == "Tab";
    is_editing.set(true);
    let Some(Edit { from, to, text, select }) = edit else {
        // Shift+Tab may have nothing to outdent, but must not move focus.
        if is_tab {
            event.prevent_default();
        }
        return;
    };
    let _ = field.set_selection_range(from, to);
    if browser::insert_text(&text) {
        event.prevent_default();
        if let Some((from, to)) = select {
            let _ = field.set_selection_range(from, to);
        }
    }
}

/// A textarea's text and selection. Offsets are in UTF-16 code units.
struct Selection {
    text: Vec<u16>,
    from: usize,
    to: usize,
}

/// A range replacement, and the selection to set afterwards.
#[derive(Debug, PartialEq)]
struct Edit {
    from: u32,
    to: u32,
    text: String,
    select: Option<(u32, u32)>,
}

const NEW_LINE: u16 = b'\n' as u16;

impl Selection {
    fn from_textarea(field: &HtmlTextAreaElement) -> Option<Selection> {
        let (from, to) = (field.selection_start().ok()??, field.selection_end().ok()??);
        Some(Selection { text: field.value().encode_utf16().collect(), from: from as usize, to: to as usize })
    }

    /// Returns the 1-based line of the selection's end.
    fn line(&self) -> usize {
        let before = &self.text[..self.to.min(self.text.len())];
        1 + before.iter().filter(|unit| **unit == NEW_LINE).count()
    }

    /// Returns the offset at which the first selected line starts.
    fn line_start(&self) -> usize {
        self.text[..self.from].iter().rposition(|unit| *unit == NEW_LINE).map_or(0, |at| at + 1)
    }

    fn slice(&self, from: usize, to: usize) -> String {
        String::from_utf16_lossy(&self.text[from..to])
    }

    /// Inserts a line break with the current indentation, one level deeper after an opening bracket.
    fn new_line(&self) -> Edit {
        let last = self.slice(self.line_start(), self.from);
        let indent = last.len() - last.trim_start().len();
        let is_open = last.trim_end().ends_with(['{', '(', '[']);
        let text = format!("\n{}{}", &last[..indent], if is_open { INDENT } else { "" });
        Edit { from: self.from as u32, to: self.to as u32, text, select: None }
    }

    /// Inserts `}`, outdented by one level, if the line is blank so far.
    fn close_brace(&self) -> Option<Edit> {
        let before = self.slice(self.line_start(), self.from);
        let is_alone = !before.is_empty() && before.trim().is_empty() && before.ends_with(INDENT);
        let from = self.from.checked_sub(INDENT.len()).filter(|_| is_alone)?;
        Some(Edit { from: from as u32, to: self.to as u32, text: "}".to_owned(), select: None })
    }

    /// Indents at the caret or indents all selected lines, or outdents them. Returns `None` if nothing would change.
    fn indented(&self, is_outdent: bool) -> Option<Edit> {
        let begin = self.line_start();
        if !is_outdent && !self.text[self.from..self.to].contains(&NEW_LINE) {
            return Some(Edit { from: self.from as u32, to: self.to as u32, text: INDENT.to_owned(), select: None });
        }
        let end =
            self.text[self.to..].iter().position(|unit| *unit == NEW_LINE).map_or(self.text.len(), |at| self.to + at);
        let lines = self.slice(begin, end);
        let moved: Vec<String> = lines
            .split('\n')
            .map(|line| match is_outdent {
                true => line.strip_prefix(INDENT).unwrap_or_else(|| line.trim_start_matches([' ', '\t'])).to_owned(),
                false if line.is_empty() => String::new(),
                false => format!("{INDENT}{line}"),
            })
            .collect();
        let text = moved.join("\n");
        if text == lines {
            return None;
        }
        let n_units = text.encode_utf16().count();
        let select = match self.from == self.to {
            // Keep the caret at the same character.
            true => {
                let here = (self.from + n_units).saturating_sub(end - begin).max(begin) as u32;
                (here, here)
            }
            false => (begin as u32, (begin + n_units) as u32),
        };
        Some(Edit { from: begin as u32, to: end as u32, text, select: Some(select) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Parses a text in which `|` marks the caret or both ends of the selection.
    fn selection(text: &str) -> Selection {
        let markers: Vec<usize> =
            text.encode_utf16().enumerate().filter(|(_, unit)| *unit == 124).map(|(at, _)| at).collect();
        let to = if markers.len() > 1 { markers[1] - 1 } else { markers[0] };
        Selection { text: text.replace('|', "").encode_utf16().collect(), from: markers[0], to }
    }

    fn after(text: &str, edit: impl Fn(&Selection) -> Option<Edit>) -> String {
        let before = selection(text);
        let Some(Edit { from, to, text, select }) = edit(&before) else { return "nothing".to_owned() };
        let mut units = before.text;
        let n_new = text.encode_utf16().count();
        units.splice(from as usize..to as usize, text.encode_utf16());
        let (from, to) =
            select.map_or((from as usize + n_new, from as usize + n_new), |(a, b)| (a as usize, b as usize));
        units.insert(to, 124);
        if from != to {
            units.insert(from, 124);
        }
        String::from_utf16_lossy(&units)
    }

    #[test]
    fn a_new_line_keeps_the_indentation_and_a_bracket_deepens_it() {
        let enter = |text: &str| after(text, |selection| Some(selection.new_line()));
        assert_eq!(enter("function read(key) {|"), "function read(key) {\n  |");
        assert_eq!(enter("ä\n  reply(1)| // ö"), "ä\n  reply(1)\n  | // ö");
        assert_eq!(enter("|"), "\n|");
        assert_eq!(enter("  a|bc|d"), "  a\n  |d");
    }

    #[test]
    fn a_closing_brace_outdents() {
        let close = |text: &str| after(text, Selection::close_brace);
        assert_eq!(close("if (a) {\n  |"), "if (a) {\n}|");
        assert_eq!(close("  if (a) {\n    |"), "  if (a) {\n  }|");
        assert_eq!(close("  { a |"), "nothing");
        assert_eq!(close("|"), "nothing");
    }

    #[test]
    fn tab_indents_and_shift_tab_outdents() {
        let tab = |text: &str| after(text, |selection| selection.indented(false));
        let back = |text: &str| after(text, |selection| selection.indented(true));
        assert_eq!(tab("ä|b"), "ä  |b");
        assert_eq!(tab("a\n b|b\n\nc|c\nd"), "a\n|   bb\n\n  cc|\nd");
        assert_eq!(back("a\n|   bb\n\n  cc|\nd"), "a\n| bb\n\ncc|\nd");
        assert_eq!(back("a\n  re|ply"), "a\nre|ply");
        assert_eq!(back("  |"), "|");
        assert_eq!(back("a|b"), "nothing");
    }

    #[test]
    fn error_message_avoids_the_line_being_edited() {
        assert_eq!([0, 2, 3, 4, 7, 8].map(|caret| error_anchor(3, caret)), [3, 3, 3, 4, 7, 3]);
    }
}
