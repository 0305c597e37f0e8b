//! File import, shared by decks, backups and key lists: encoding detection and CSV parsing.
//!
//! ```text
//! bytes ──encoding──▶ text ──delimited──▶ rows of cells ──▶ caller
//!            └──────────────────┴──▶ Ambiguity: the user picks one of several previews
//! ```
//!
//! Nothing is guessed silently. If the bytes have only one plausible interpretation, it is used. Otherwise an
//! [`Ambiguity`] previews each one, and the file is read again with the user's choice.
//!
//! The parsers are a separate chunk, lazy-loaded with the first file.
//!
//! `static/workbook.js` first converts an `.xlsx` workbook into one text table per sheet. Legacy `.xls` files and other
//! programs' workbooks are not supported; an error message explains how to save them as CSV.

pub mod delimited;
mod encoding;
pub mod key_list;

use std::fmt;
use std::pin::Pin;

use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;

/// Marks the start of a sheet in a converted workbook. The sheet's name follows, then its table on the next line.
pub const SHEET: char = '\u{c}';

/// The maximum length of a text field, in characters.
pub const TEXT_MAX: usize = 4_000;

/// A position in a text file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// One-based.
    pub line: usize,
    /// One-based, in characters.
    pub column: usize,
}

/// An error at a position in an imported file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    pub place: Place,
    /// The problem and its fix, as a clause that follows the position.
    pub what: String,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.place.line, self.place.column, self.what)
    }
}

/// The user's answers to any [`Ambiguity`] so far.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Reading {
    /// The encoding's label in the WHATWG Encoding Standard.
    pub letters: Option<&'static str>,
    /// The index of the chosen column or row.
    pub part: Option<usize>,
}

/// A question to the user about a file that has several interpretations.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    pub question: &'static str,
    /// A preview of each interpretation, with the options that select it.
    pub answers: Vec<(String, Reading)>,
}

/// The reason that an import cannot proceed.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unread {
    /// The problem and its fix, as a sentence.
    Fault(&'static str),
    Doubt(Doubt),
}

impl Doubt {
    /// Renders the question with a button for each interpretation.
    pub fn view(&self, on_choose: &Callback<Reading>) -> Html {
        let answer = |(sample, reading): &(String, Reading)| {
            let (on_choose, reading) = (on_choose.clone(), *reading);
            let onclick = Callback::from(move |_: MouseEvent| on_choose.emit(reading));
            html! { <li><button type="button" {onclick}>{ sample }</button></li> }
        };
        html! {
            <div class="asking" role="group" aria-label={self.question}>
                <p>{ self.question }</p>
                <ul>{ for self.answers.iter().map(answer) }</ul>
            </div>
        }
    }
}

/// The entry points of the lazily loaded import chunk.
#[derive(Clone, Copy)]
pub struct Readers {
    /// Converts a workbook's first sheet to a text table. Other files pass through.
    pub plain: fn(Blob) -> Pin<Box<dyn Future<Output = Blob>>>,
    /// Converts all sheets of a workbook, each after a [`SHEET_MARKER`]. Other files pass through.
    pub sheets: fn(Blob) -> Pin<Box<dyn Future<Output = Blob>>>,
    /// Decodes a file to NFC-normalised text.
    pub text: fn(&[u8], Reading) -> Result<String, Unread>,
    /// Decodes a backup and restores its original format.
    pub backup: fn(&[u8]) -> Result<String, Unread>,
    /// Detects the format of a key list from its first bytes.
    pub keys: fn(&[u8], Reading) -> Result<key_list::Plan, Unread>,
    /// Creates a streaming decoder for an encoding.
    pub decoder: fn(&str) -> Pieces,
}

/// Decodes the next bytes of a stream. The flag marks the last call.
type Pieces = Box<dyn FnMut(&[u8], bool) -> String>;

const READERS: Readers = Readers {
    plain: |file| Box::pin(plain(file, first_sheet)),
    sheets: |file| Box::pin(plain(file, |text| text)),
    text: |bytes, reading| encoding::text_of(bytes, reading).map(encoding::composed),
    backup: |bytes| {
        let text = match encoding::text_of(bytes, Reading::default()) {
            // A backup is ASCII, so any code page will do.
            Err(Unread::Doubt(doubt)) => encoding::text_of(bytes, doubt.answers[0].1),
            text => text,
        };
        delimited::backup(text?)
    },
    keys: key_list::plan,
    decoder: |page| {
        let mut decoder = encoding::Decoder::new(page);
        Box::new(move |piece, is_last| decoder.take(piece, is_last))
    },
};

/// Decodes a plain text file in any encoding. Returns an empty string for binary files.
pub fn plain_text(bytes: &[u8]) -> String {
    match encoding::text_of(bytes, Reading::default()) {
        // A wrong character in a name is better than no text at all.
        Err(Unread::Doubt(doubt)) => encoding::text_of(bytes, doubt.answers[0].1).unwrap_or_default(),
        text => text.unwrap_or_default(),
    }
}

/// Returns the first non-empty sheet.
fn first_sheet(text: String) -> String {
    let mut tables = text.split(SHEET).skip(1).map(|sheet| sheet.split_once('\n').map_or("", |(_, table)| table));
    tables.find(|table| !table.trim().is_empty()).unwrap_or_default().to_owned()
}

async fn plain(file: Blob, taken: fn(String) -> String) -> Blob {
    if browser::piece_of(&file, 0, encoding::PACKED.len()).await.as_deref() != Some(encoding::PACKED) {
        return file;
    }
    // If the script fails, pass the file on: the decoder will report the error.
    let text = browser::text_by_script("faultline-workbook", &file).await;
    text.and_then(|text| browser::blob_of(&taken(text))).unwrap_or(file)
}

/// Lazy-loads the import chunk.
///
/// # Errors
/// Fails if the chunk cannot be fetched.
#[cfg(feature = "split")]
pub async fn readers() -> Result<Readers, Unread> {
    #[wasm_split_helpers::wasm_split(files, fallible)]
    fn fetched() -> Result<Readers, wasm_split_helpers::SplitLoaderError> {
        Ok(READERS)
    }
    let missing = "A part of the program did not arrive. Are you online? Then open the file again.";
    fetched().await.map_err(|_| Unread::Fault(missing))
}

/// Returns the importers, which an unsplit build always has.
///
/// # Errors
/// Never fails.
#[cfg(not(feature = "split"))]
pub async fn readers() -> Result<Readers, Unread> {
    Ok(READERS)
}

/// Prefetches the import chunk, so that importing still works after going offline.
#[hook]
pub fn use_readers_ahead() {
    use_effect_with((), |()| {
        spawn_local(async {
            let _ = readers().await; // retried when a file is opened
        });
    });
}

/// Reads a whole file.
///
/// # Errors
/// Fails if the browser cannot read it.
pub async fn bytes_of(file: &Blob) -> Result<Vec<u8>, Unread> {
    let bytes = browser::piece_of(file, 0, file.size() as usize).await;
    bytes.ok_or(Unread::Fault("The browser could not read the file. If it was moved or changed, open it again."))
}

#[cfg(test)]
mod tests;
