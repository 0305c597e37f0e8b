//! The text of the notes: its field, which shows how each line was read, and the file that it may come from.

use std::rc::Rc;

use faultline_platform::browser::{self, storage};
use faultline_platform::file_import::{self, ImportBlocked, ImportOptions, normalise_line_endings, to_nfc};
use faultline_study::decks::{self, BYTES_MAX, ParsedDeck, SAVED_BYTES_MAX};
use faultline_ui::icon::{self, icon};
use web_sys::{File, HtmlTextAreaElement};
use yew::prelude::*;

/// The key in sessionStorage under which the text survives a reload, or a visit to a lab.
const DRAFT_KEY: &str = "faultline.notes";
/// A longer text gets no line numbers or backgrounds, because laying those out would slow down every key.
const N_MARKED_LINES: usize = 3_000;
/// An edit that keeps so many characters at either end of a file's text has not replaced it.
const N_KEPT_CHARS: usize = 12;

/// What is being imported.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Source {
    pub text: Rc<str>,
    /// The name of the file that it came from, or nothing.
    pub file_name: String,
    pub options: ImportOptions,
}

impl Source {
    pub fn from_text(text: &str) -> Source {
        Source { text: text.into(), ..Source::default() }
    }

    /// Reads a text file or a workbook.
    ///
    /// # Errors
    /// Says why the file is none, and how to save it.
    pub async fn from_file(file: File) -> Result<Source, ImportBlocked> {
        // The parser of each format has a limit of its own.
        if file.size() > SAVED_BYTES_MAX as f64 {
            return Err(ImportBlocked::Invalid("It is too large for a deck. Put its cards into several files."));
        }

        let file_name = file.name();
        let importers = file_import::load_importers().await.map_err(ImportBlocked::Invalid)?;
        let bytes = file_import::read_bytes(&(importers.all_sheets)(file.into()).await?).await?;
        Ok(Source { file_name, ..Source::from_text(&(importers.text)(&bytes)?) })
    }

    /// Returns the text that this tab had last.
    pub fn kept() -> Source {
        let kept = browser::IS_BROWSER.then(|| storage::read_session(DRAFT_KEY)).flatten().unwrap_or_default();
        let (file_name, text) = kept.split_once('\n').unwrap_or_default();
        Source { file_name: file_name.to_owned(), ..Source::from_text(text) }
    }

    pub fn keep(&self) {
        let text = if self.is_shown() { &*self.text } else { "" };
        storage::write_session(DRAFT_KEY, &format!("{}\n{text}", self.file_name));
    }

    /// # Errors
    /// Fails if the text is a backup, or can be read in several ways.
    pub fn parse(&self) -> Result<ParsedDeck, ImportBlocked> {
        let text = to_nfc(normalise_line_endings(self.text.trim_start_matches('\u{feff}')));
        decks::parse(&self.file_name, &text, self.options)
    }

    fn is_shown(&self) -> bool {
        self.text.len() <= BYTES_MAX
    }

    /// Returns the source after an edit. A file's name stays until its text is replaced.
    fn edited(&self, text: &str) -> Source {
        let keeps_start = self.text.chars().take(N_KEPT_CHARS).eq(text.chars().take(N_KEPT_CHARS));
        let keeps_end = self.text.chars().rev().take(N_KEPT_CHARS).eq(text.chars().rev().take(N_KEPT_CHARS));
        if keeps_start || keeps_end { Source { text: text.into(), ..self.clone() } } else { Source::from_text(text) }
    }
}

/// Renders the field. A copy of its text lies behind it, with a line number and a background for each line.
pub fn source_field(source: &Source, parsed: Option<&ParsedDeck>, on_change: &Callback<Source>) -> Html {
    let text = if source.is_shown() { &*source.text } else { "" };
    let is_long = text.lines().count() > N_MARKED_LINES;
    let marked = if is_long { "" } else { text };
    let lines =
        marked.split('\n').zip(line_roles(marked, parsed)).map(|(line, class)| html! { <div {class}>{ line }</div> });

    let before = source.clone();
    let oninput = on_change
        .reform(move |event: InputEvent| before.edited(&event.target_unchecked_into::<HtmlTextAreaElement>().value()));
    let [title, note] = if source.is_shown() {
        ["Paste your notes here", "or drop a file on this page"]
    } else {
        ["The text is too long to show", "Paste another to replace it"]
    };

    html! {
        <div class={classes!("notes-source", text.is_empty().then_some("empty"), is_long.then_some("long"))}>
            <div class="notes-editor">
                <div class="mirror" aria-hidden="true">{ for lines }</div>
                <textarea aria-label="Your notes" spellcheck="false" value={text.to_owned()} {oninput} />
            </div>
            <p class="invitation" hidden={!text.is_empty()}>{ icon(icon::DROP) }<b>{ title }</b>{ " " }<span>{ note }</span></p>
        </div>
    }
}

/// Returns the CSS class of each line.
fn line_roles(text: &str, parsed: Option<&ParsedDeck>) -> Vec<&'static str> {
    let mut roles = vec![""; text.split('\n').count()];
    let Some(parsed) = parsed else { return roles };

    let unanswered = parsed.unanswered.iter().map(|question| question.line);
    let skipped = unanswered.chain(parsed.errors.iter().map(|error| error.position.line)).collect();
    for (role, lines) in [("outside", &parsed.outside_lines), ("question", &parsed.card_lines), ("skipped", &skipped)] {
        for line in lines {
            if let Some(slot) = roles.get_mut(line.saturating_sub(1)) {
                *slot = role;
            }
        }
    }
    roles
}
