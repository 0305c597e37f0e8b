//! Form field for importing keys: pasted, opened as a file or dropped. The keys never leave the browser.
//!
//! Input is read in pieces, so 50 MB do not block the page and the import can be cancelled. The format is detected from
//! the first rows; if it is ambiguous, the field shows the columns and asks. It also asks before it uses a total row or
//! padded keys. A file without keys changes nothing.
//! Invalid rows are reported separately by [`import_report`], wherever the result is stored.

use std::borrow::Cow;
use std::cell::Cell;
use std::rc::Rc;

use faultline_model::partitioning::placement::key_import::{BadRow, Format, ImportedKeys, Reader};
use faultline_model::partitioning::placement::keys::BYTES_MAX;
use faultline_platform::browser;
use faultline_platform::file_import::{self, Ambiguity, Decode, DecodeError, ImportBlocked, ImportOptions};
use faultline_platform::format::format_thousands;
use faultline_ui::table::{Row, head, table, text};
use faultline_ui::widgets::{hint, message, placeholder};
use faultline_viz::strings::{self, own_keys as key_strings};
use web_sys::{Blob, HtmlInputElement, HtmlTextAreaElement};
use yew::platform::spawn_local;
use yew::prelude::*;

use super::key_cleanup::{Cleanup, write_csv};

/// Bytes parsed per step: a few milliseconds of work, even on a slow phone.
const PIECE_BYTES: usize = 1 << 17;
/// The most bytes that are read of a file. Even in UTF-16, they hold more text than the parser takes, so it reports the
/// excess.
const FILE_BYTES_MAX: usize = 2 * BYTES_MAX + 8;
/// The time after which parsing lets the browser paint, in milliseconds.
const TASK_MS: f64 = 20.0;
/// Interval between progress updates, in milliseconds.
const PROGRESS_INTERVAL_MS: f64 = 150.0;

/// The result of a key import.
#[derive(Clone)]
pub struct KeyImport {
    pub imported: ImportedKeys,
    /// The source text, if it is at most `text_max` bytes long.
    pub text: Option<String>,
}

#[derive(Properties)]
pub struct KeyImportFieldProps {
    /// Maximum length of [`KeyImport::text`], in bytes.
    pub text_max: usize,
    /// Initial content of the text area.
    #[prop_or_default]
    pub text: AttrValue,
    pub on_import: Callback<KeyImport>,
}

/// Never equal: `on_import` is recreated on every render and captures new state.
impl PartialEq for KeyImportFieldProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

enum ImportState {
    Idle,
    Reading {
        n_bytes: usize,
        n_read: usize,
    },
    Stopped,
    /// The import failed with this message.
    Failed(&'static str),
    /// The format is ambiguous, so the user must choose.
    Ambiguous(Blob, Ambiguity),
    /// The keys were read, and the user must accept or decline a correction.
    Questionable(Rc<KeyImport>, Cleanup),
    /// Every row was invalid.
    Rejected(Box<ImportedKeys>),
}

/// A text area, a file picker and the import's progress.
#[component]
pub fn KeyImportField(props: &KeyImportFieldProps) -> Html {
    let state = use_state(|| ImportState::Idle);
    let field = use_node_ref();
    file_import::use_prefetch_importers();

    // Incremented for each import. An import with an older generation stops.
    let generation = use_memo((), |()| Cell::new(0_u32));
    {
        let generation = generation.clone();
        // Unmounting the field stops the import in progress.
        use_effect_with((), move |()| move || generation.set(u32::MAX));
    }

    let importer =
        Importer { generation, state: state.setter(), text_max: props.text_max, on_import: props.on_import.clone() };
    let on_paste = paste_handler(importer.clone(), field.clone());
    let on_open = open_handler(importer.clone());
    let on_drop = drop_handler(importer.clone());
    // A browser allows a drop only where `dragover` is cancelled.
    let on_over = Callback::from(|event: DragEvent| event.prevent_default());

    html! {
        <div ondragover={on_over} ondrop={on_drop}>
            <div class="field">
                <label for="own-text">{ key_strings::FIELD }</label>
                <textarea ref={field} id="own-text" rows="4" spellcheck="false" autocapitalize="off" autocomplete="off"
                    value={props.text.clone()} aria-describedby="own-hint" />
                <p id="own-hint" class="hint">{ key_strings::FIELD_HINT }</p>
            </div>
            <div class="tools">
                <button type="button" onclick={on_paste}>{ key_strings::USE }</button>
                <label class="button file">
                    <span>{ key_strings::OPEN }</span>
                    <input type="file" accept=".csv,.tsv,.txt,.xlsx,text/*" onchange={on_open} />
                </label>
            </div>
            { progress(&state, importer) }
            { hint(key_strings::STAYS) }
        </div>
    }
}

/// Returns the handler that imports the content of the text area `field`.
fn paste_handler(importer: Importer, field: NodeRef) -> Callback<MouseEvent> {
    Callback::from(move |_| {
        let text = field.cast::<HtmlTextAreaElement>().map(|field| field.value()).unwrap_or_default();
        importer.start(browser::text_blob(&text), ImportOptions::default());
    })
}

fn open_handler(importer: Importer) -> Callback<Event> {
    Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        if let Some(file) = field.files().and_then(|files| files.get(0)) {
            importer.start(Some(file.into()), ImportOptions::default());
        }
        field.set_value("");
    })
}

fn drop_handler(importer: Importer) -> Callback<DragEvent> {
    Callback::from(move |event: DragEvent| {
        let file = event.data_transfer().and_then(|data| data.files()?.get(0));
        if let Some(file) = file {
            event.prevent_default();
            importer.start(Some(file.into()), ImportOptions::default());
        }
    })
}

/// Renders the progress bar and cancel button. The live region is always present, so that screen readers announce
/// changes.
fn progress(state: &ImportState, importer: Importer) -> Html {
    let (text, details) = match state {
        ImportState::Idle => ("", placeholder()),
        ImportState::Stopped => (key_strings::STOPPED, placeholder()),
        ImportState::Failed(error) => (*error, placeholder()),
        ImportState::Ambiguous(blob, ambiguity) => ("", format_question(blob.clone(), ambiguity, importer)),
        ImportState::Questionable(import, cleanup) => {
            (key_strings::WAITING, cleanup_question(import.clone(), cleanup.clone(), importer))
        }
        ImportState::Rejected(imported) => (key_strings::ALL_BAD, bad_rows(imported)),
        ImportState::Reading { n_bytes, n_read } => (key_strings::READING, progress_bar(*n_read, *n_bytes, importer)),
    };
    html! { <div class="work"><span data-announce="">{ text }</span>{ details }</div> }
}

/// Asks how a file is to be read. The answer starts its import again.
fn format_question(blob: Blob, ambiguity: &Ambiguity, importer: Importer) -> Html {
    ambiguity.view(&Callback::from(move |options| importer.start(Some(blob.clone()), options)))
}

/// Asks whether to make a correction.
fn cleanup_question(import: Rc<KeyImport>, cleanup: Cleanup, importer: Importer) -> Html {
    let (question, labels) = cleanup.prompt(&import.imported);
    let choice = |(label, at)| (label, ImportOptions { selection: Some(at) });
    let ambiguity = Ambiguity { question, candidates: labels.into_iter().zip(0..).map(choice).collect() };

    let on_choose = Callback::from(move |options: ImportOptions| {
        let is_accepted = options.selection == Some(0);
        let import = if is_accepted { importer.corrected(&import, &cleanup) } else { (*import).clone() };
        importer.finish(import, Some(&cleanup));
    });
    ambiguity.view(&on_choose)
}

fn progress_bar(n_read: usize, n_bytes: usize, importer: Importer) -> Html {
    let onclick = Callback::from(move |_: MouseEvent| importer.cancel());
    let max = n_bytes.to_string();
    let value = n_read.to_string();

    html! {
        <span class="work">
            <progress {max} {value} aria-label={key_strings::READING} />
            <button type="button" {onclick}>{ strings::CANCEL }</button>
        </span>
    }
}

/// Runs imports asynchronously. Starting a new one cancels the previous one.
#[derive(Clone)]
struct Importer {
    generation: Rc<Cell<u32>>,
    state: UseStateSetter<ImportState>,
    text_max: usize,
    on_import: Callback<KeyImport>,
}

impl Importer {
    /// Starts an import and abandons the one in progress.
    fn start(&self, blob: Option<Blob>, options: ImportOptions) {
        let id = self.generation.get().wrapping_add(1);
        self.generation.set(id);
        let Some(blob) = blob else { return self.state.set(ImportState::Failed(key_strings::FAILED)) };
        let importer = self.clone();
        spawn_local(async move {
            let result = importer.read(&blob, id, options).await;
            if importer.generation.get() != id {
                return;
            }
            match result {
                Ok(result) if result.imported.keys.is_empty() && result.imported.n_bad > 0 => {
                    importer.state.set(ImportState::Rejected(Box::new(result.imported)))
                }
                Ok(result) if result.imported.keys.is_empty() => {
                    importer.state.set(ImportState::Failed(key_strings::NOTHING))
                }
                Ok(result) => importer.finish(result, None),
                Err(ImportBlocked::Invalid(error)) => importer.state.set(ImportState::Failed(error)),
                Err(ImportBlocked::Ambiguous(ambiguity)) => importer.state.set(ImportState::Ambiguous(blob, ambiguity)),
            }
        });
    }

    /// Offers the next correction, or hands over the keys if there is none.
    fn finish(&self, import: KeyImport, answered: Option<&Cleanup>) {
        match Cleanup::next(&import.imported, answered) {
            Some(cleanup) => self.state.set(ImportState::Questionable(Rc::new(import), cleanup)),
            None => {
                self.state.set(ImportState::Idle);
                self.on_import.emit(import);
            }
        }
    }

    fn corrected(&self, import: &KeyImport, cleanup: &Cleanup) -> KeyImport {
        let imported = cleanup.apply(&import.imported);
        let text = import.text.as_ref().map(|_| to_csv(&imported)).filter(|text| text.len() <= self.text_max);
        KeyImport { imported, text }
    }

    fn cancel(&self) {
        self.generation.set(self.generation.get().wrapping_add(1));
        self.state.set(ImportState::Stopped);
    }

    /// Reads the whole blob, or stops early if `id` is no longer the current generation.
    async fn read(&self, blob: &Blob, id: u32, options: ImportOptions) -> Result<KeyImport, ImportBlocked> {
        let importers = file_import::load_importers().await.map_err(ImportBlocked::Invalid)?;
        let blob = (importers.first_sheet)(blob.clone()).await?;
        let bytes = browser::read_slice(&blob, 0, FILE_BYTES_MAX).await;
        let bytes = bytes.ok_or(ImportBlocked::Invalid(key_strings::FAILED))?;
        let decode = importers.decode;
        let source = if bytes.len() < FILE_BYTES_MAX { decode(&bytes)? } else { decode_cut(&bytes, decode)? };

        let start: String = source.chars().take(PIECE_BYTES).collect();
        let layout = (importers.keys)(&start, options)?;
        // One byte over the limit, so that the parser notices the excess.
        let n_bytes = source.len().min(BYTES_MAX + 1);
        let mut reader = Reader::new(n_bytes);
        if let Some((layout, n_above)) = layout {
            reader = reader.with_layout(layout, n_above);
        }

        self.feed(&mut reader, &source.as_bytes()[..n_bytes], id).await;
        let imported = reader.finish();

        // Keys in a URL are parsed without prompting the user, so convert the text to an unambiguous form.
        let text =
            (n_bytes <= self.text_max).then(|| if layout.is_none() { source.into_owned() } else { to_csv(&imported) });
        Ok(KeyImport { imported, text: text.filter(|text| text.len() <= self.text_max) })
    }

    /// Parses a text piece by piece, so that the page stays responsive and shows the progress.
    async fn feed(&self, reader: &mut Reader, text: &[u8], id: u32) {
        let mut n_read = 0;
        let mut yielded_ms = browser::clock_ms();
        let mut reported_ms = yielded_ms;
        for piece in text.chunks(PIECE_BYTES) {
            if self.generation.get() != id {
                return;
            }
            reader.feed(piece);
            n_read += piece.len();

            if browser::clock_ms() - reported_ms > PROGRESS_INTERVAL_MS {
                reported_ms = browser::clock_ms();
                self.state.set(ImportState::Reading { n_bytes: text.len(), n_read });
            }
            if browser::clock_ms() - yielded_ms > TASK_MS {
                browser::yield_now().await;
                yielded_ms = browser::clock_ms();
            }
        }
    }
}

/// Decodes the start of a file, which may end within a character.
fn decode_cut(bytes: &[u8], decode: Decode) -> Result<Cow<'_, str>, DecodeError> {
    const CHAR_BYTES_MAX: usize = 4;

    let mut texts = (0..CHAR_BYTES_MAX).map(|n_cut| decode(&bytes[..bytes.len() - n_cut]));
    texts.find_map(Result::ok).ok_or(DecodeError::NotUtf8)
}

/// Serialises the keys and their columns as unambiguous CSV with a header.
pub fn to_csv(imported: &ImportedKeys) -> String {
    write_csv(imported, imported.keys.iter().enumerate())
}

/// Renders an import summary and the first invalid rows, each with its fix. `n_keys` is passed separately because the
/// keys may have been moved out of `imported`.
pub fn import_report(imported: &ImportedKeys, n_keys: usize) -> Html {
    html! {
        <div>
            <p data-announce="">{ import_summary(imported, n_keys) }</p>
            { bad_rows(imported) }
        </div>
    }
}

fn bad_rows(imported: &ImportedKeys) -> Html {
    let bad_row = |bad: &BadRow| Row {
        class: "",
        name: text(bad.line.to_string()),
        cells: vec![text(bad.text.clone()), message(&bad.error.to_string())],
    };
    let n_more = imported.n_bad as usize - imported.bad.len();
    html! {
        <div>
            if !imported.bad.is_empty() {
                { table(key_strings::BAD, &head(&key_strings::BAD_HEAD), imported.bad.iter().map(bad_row).collect()) }
                if n_more > 0 {
                    <p class="hint">{ strings::more_errors(n_more) }</p>
                }
            }
        </div>
    }
}

/// Summarises an import: the number of keys and rows, the format, and how many rows were invalid or duplicates.
pub fn import_summary(imported: &ImportedKeys, n_keys: usize) -> String {
    let format = match imported.format {
        None => return key_strings::NOTHING.to_owned(),
        Some(Format::Lines) => "one per line",
        Some(Format::Table) => "a table without a header",
        Some(Format::TableWithHeader) => "a table with a header",
    };
    let rows = |n: u32| format!("{} {}", format_thousands(n.into()), if n == 1 { "row" } else { "rows" });
    let keys = if n_keys == 1 { "key" } else { "keys" };
    let mut text = format!("{} {keys} from {} ({format})", format_thousands(n_keys as u64), rows(imported.n_rows));
    if imported.n_bad > 0 {
        text.push_str(&format!("; {} could not be used", rows(imported.n_bad)));
    }
    if imported.n_duplicates > 0 {
        text.push_str(&format!("; {} repeated an earlier key", rows(imported.n_duplicates)));
    }
    text.push('.');
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(text: &str, expect: &str) {
        let mut reader = Reader::new(text.len());
        reader.feed(text.as_bytes());
        let imported = reader.finish();
        assert_eq!(import_summary(&imported, imported.keys.len()), expect, "{text:?}");
    }

    #[test]
    fn a_file_may_be_cut_within_a_character() {
        assert_eq!(decode_cut(&"ann\n名".as_bytes()[..6], file_import::decode).as_deref(), Ok("ann\n"));
        assert_eq!(decode_cut(b"Zo\xeb\nann\nbob", file_import::decode), Err(DecodeError::NotUtf8));
    }

    #[test]
    fn to_csv_round_trips() {
        let read = |text: &str| {
            let mut reader = Reader::new(text.len());
            reader.feed(text.as_bytes());
            reader.finish()
        };
        for text in
            ["key,reads\nann,3\n\"Smith, \"\"Jo\"\"\",4", "key\nann", "key\n\"a\nb\"", "key,writes,bytes\na,1,2"]
        {
            assert_eq!(to_csv(&read(text)), text);
        }
    }

    #[test]
    fn numbers_with_exponents_are_named() {
        let text = include_bytes!("../../../../tests/samples/keys-exponent.csv");
        let mut reader = Reader::new(text.len());
        reader.feed(text);
        let imported = reader.finish();
        assert_eq!((imported.keys.len(), imported.n_bad), (0, 5));
        assert!(imported.bad[0].error.to_string().starts_with("`3.0E+01` is no number of reads"));
    }

    #[test]
    fn summary_counts_invalid_and_duplicate_rows() {
        check("ann\nbob\nann\n", "2 keys from 3 rows (one per line); 1 row repeated an earlier key.");
        check(
            "key,reads\nann,5\nbob,many\ncy,1,2\n",
            "1 key from 3 rows (a table with a header); 2 rows could not be used.",
        );
        check("ann,5\n", "1 key from 1 row (a table without a header).");
        check(" \n", key_strings::NOTHING);
    }
}
