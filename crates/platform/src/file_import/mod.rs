//! File import, shared by decks, backups, key lists, histories and class results.
//!
//! ```text
//! bytes ──encoding──▶ text ──delimited──▶ rows of cells ──▶ caller
//!                                              └──▶ Ambiguity: the user picks one of several previews
//! ```
//!
//! Nothing is guessed silently. If a table has several plausible interpretations, an [`Ambiguity`] previews each one,
//! and the file is read again with the user's choice.
//!
//! The parsers are a separate chunk, lazy-loaded with the first file.
//!
//! `static/workbook.js` first converts an `.xlsx` workbook into one text table per sheet. Legacy `.xls` files and other
//! programs' workbooks are not supported; an error message explains how to save them as CSV.

pub mod delimited;
mod encoding;
pub mod history;
pub mod html;
pub mod key_list;
pub mod mail;

use std::borrow::Cow;
use std::fmt;
use std::pin::Pin;

use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

pub use self::encoding::{DecodeError, code_block, decode, normalise_line_endings, plain_text, to_nfc};
use crate::browser;

/// Marks the start of a sheet in a converted workbook. The sheet's name follows, then its table on the next line.
pub const SHEET_MARKER: char = '\u{c}';

/// The maximum length of a text field, in characters.
pub const TEXT_MAX: usize = 4_000;

/// A position in a text file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Position {
    /// One-based.
    pub line: usize,
    /// One-based, in characters.
    pub column: usize,
}

/// An error at a position in an imported file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportError {
    pub position: Position,
    /// The problem and its fix, as a clause that follows the position.
    pub message: String,
}

impl fmt::Display for ImportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.position.line, self.position.column, self.message)
    }
}

/// The user's answers to any [`Ambiguity`] so far.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct ImportOptions {
    /// The index of the chosen column or row.
    pub selection: Option<usize>,
}

/// A question to the user about a file that has several interpretations.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ambiguity {
    pub question: &'static str,
    /// A preview of each interpretation, with the options that select it.
    pub candidates: Vec<(String, ImportOptions)>,
}

/// The reason that an import cannot proceed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ImportBlocked {
    /// The problem and its fix, as a sentence.
    Invalid(&'static str),
    Ambiguous(Ambiguity),
}

impl From<DecodeError> for ImportBlocked {
    fn from(error: DecodeError) -> ImportBlocked {
        ImportBlocked::Invalid(error.message())
    }
}

impl Ambiguity {
    /// Renders the question with a button for each interpretation.
    pub fn view(&self, on_choose: &Callback<ImportOptions>) -> Html {
        let button = |(preview, options): &(String, ImportOptions)| {
            let on_choose = on_choose.clone();
            let options = *options;
            let onclick = Callback::from(move |_: MouseEvent| on_choose.emit(options));
            html! { <li><button type="button" {onclick}>{ preview }</button></li> }
        };
        html! {
            <div class="asking" role="group" aria-label={self.question}>
                <p>{ self.question }</p>
                <ul>{ for self.candidates.iter().map(button) }</ul>
            </div>
        }
    }
}

/// The entry points of the lazily loaded import chunk.
#[derive(Clone, Copy)]
pub struct Importers {
    /// Converts a workbook's first sheet to a text table. Other files pass through.
    pub first_sheet: fn(Blob) -> Conversion,
    /// Converts all sheets of a workbook, each after a [`SHEET_MARKER`]. Other files pass through.
    pub all_sheets: fn(Blob) -> Conversion,
    /// Decodes a file as it is.
    pub decode: Decode,
    /// Decodes a file to NFC-normalised text.
    pub text: fn(&[u8]) -> Result<String, ImportBlocked>,
    /// Decodes a backup and restores its original format.
    pub backup: fn(&[u8]) -> Result<String, ImportBlocked>,
    /// Detects the layout of a key list from its first lines.
    pub keys: fn(&str, ImportOptions) -> Result<key_list::KeyListLayout, ImportBlocked>,
}

/// The type of [`decode`].
pub type Decode = fn(&[u8]) -> Result<Cow<'_, str>, DecodeError>;

/// A file while it is converted. It fails if the script that reads workbooks cannot be fetched.
type Conversion = Pin<Box<dyn Future<Output = Result<Blob, ImportBlocked>>>>;

pub const IMPORTERS: Importers = Importers {
    first_sheet: |file| Box::pin(convert_workbook(file, first_sheet)),
    all_sheets: |file| Box::pin(convert_workbook(file, |text| text)),
    decode,
    text: |bytes| Ok(to_nfc(plain_text(bytes)?)),
    backup: |bytes| delimited::normalise_backup(table_text(bytes)?),
    keys: key_list::detect_layout,
};

const NO_WORKBOOK_READER: &str = "The part of the program that reads workbooks did not arrive. Are you online? Then \
                                  reload the page, and open the file again.";

/// Decodes a file, or only its first Markdown code block if it has one.
fn table_text(bytes: &[u8]) -> Result<String, ImportBlocked> {
    let text = plain_text(bytes)?;
    Ok(encoding::code_block(&text).unwrap_or(text))
}

/// Returns the first non-empty sheet.
fn first_sheet(text: String) -> String {
    let mut tables =
        text.split(SHEET_MARKER).skip(1).map(|sheet| sheet.split_once('\n').map_or("", |(_, table)| table));
    tables.find(|table| !table.trim().is_empty()).unwrap_or_default().to_owned()
}

async fn convert_workbook(file: Blob, select_sheets: fn(String) -> String) -> Result<Blob, ImportBlocked> {
    if browser::read_slice(&file, 0, encoding::ZIP_MAGIC.len()).await.as_deref() != Some(encoding::ZIP_MAGIC) {
        return Ok(file);
    }

    let text = browser::convert_with_script("faultline-workbook", &file).await;
    let text = text.map_err(|_| ImportBlocked::Invalid(NO_WORKBOOK_READER))?;
    // An archive that is no workbook passes through, and the decoder says what to do with it.
    Ok(text.and_then(|text| browser::text_blob(&select_sheets(text))).unwrap_or(file))
}

/// Lazy-loads the import chunk.
///
/// # Errors
/// Fails with a message if the chunk cannot be fetched.
#[cfg(feature = "split")]
pub async fn load_importers() -> Result<Importers, &'static str> {
    #[wasm_split_helpers::wasm_split(files, fallible)]
    fn fetched() -> Result<Importers, wasm_split_helpers::SplitLoaderError> {
        Ok(IMPORTERS)
    }
    let missing = "A part of the program did not arrive. Are you online? Then open the file again.";
    fetched().await.map_err(|_| missing)
}

/// Returns the importers, which an unsplit build always has.
///
/// # Errors
/// Never fails.
#[cfg(not(feature = "split"))]
pub async fn load_importers() -> Result<Importers, &'static str> {
    Ok(IMPORTERS)
}

/// Prefetches the import chunk, so that importing still works after going offline.
#[hook]
pub fn use_prefetch_importers() {
    use_effect_with((), |()| {
        spawn_local(async {
            let _ = load_importers().await; // retried when a file is opened
        });
    });
}

/// Reads a whole file.
///
/// # Errors
/// Fails if the browser cannot read it.
pub async fn read_bytes(file: &Blob) -> Result<Vec<u8>, ImportBlocked> {
    let bytes = browser::read_slice(file, 0, file.size() as usize).await;
    bytes.ok_or(ImportBlocked::Invalid(
        "The browser could not read the file. If it was moved or changed, open it again.",
    ))
}

#[cfg(test)]
mod tests;
