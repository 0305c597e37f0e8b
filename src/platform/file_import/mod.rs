//! Files as people save them: decks, backups and lists of keys come in by one way.
//!
//! ```text
//! bytes ──letters──▶ text ──table──▶ rows of cells ──▶ whoever asked for the file
//!            └────────────┴──▶ Doubt: a file that can be read in several ways is shown, and the reader chooses
//! ```
//!
//! Nothing is guessed silently. Where the bytes allow one sensible reading, that one is taken. Where they allow
//! several, a [`Doubt`] shows how each of them looks, and the file is read again with the answer.
//!
//! What reads files is a part of the program of its own, which is fetched with the first file.
//!
//! Of a workbook, a script of the page makes tables first, one a sheet (`static/workbook.js`). Left out: workbooks from
//! before 2007 (`.xls`), and those of other programs. A message says how to save one as CSV.

pub mod delimited;
mod encoding;
pub mod key_list;

use std::fmt;
use std::pin::Pin;

use web_sys::Blob;
use yew::platform::spawn_local;
use yew::prelude::*;

use crate::platform::browser;

/// What a sheet of a workbook begins with. Its name follows, and its table on the next line.
pub const SHEET: char = '\u{c}';

/// The most characters of a text.
pub const TEXT_MAX: usize = 4_000;

/// Where something stands in a file.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    /// From 1.
    pub line: usize,
    /// In characters, from 1.
    pub column: usize,
}

/// What is wrong in a file, and what would be right.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fault {
    pub place: Place,
    /// The fault and its fix, as the end of a sentence.
    pub what: String,
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}, column {}: {}", self.place.line, self.place.column, self.what)
    }
}

/// How a file is to be read, as far as its reader has said so.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Reading {
    /// The encoding, by the name that browsers have for it.
    pub letters: Option<&'static str>,
    /// Which of the offered columns, or rows, is meant.
    pub part: Option<usize>,
}

/// A question about a file that can be read in several ways.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Doubt {
    pub question: &'static str,
    /// How each reading looks.
    pub answers: Vec<(String, Reading)>,
}

/// Why a file is not read yet.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Unread {
    /// What is wrong with it and what helps, as a sentence.
    Fault(&'static str),
    Doubt(Doubt),
}

impl Doubt {
    /// The question, and a button for each reading.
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

/// What reads files, once it is here.
#[derive(Clone, Copy)]
pub struct Readers {
    /// A workbook's first sheet as a table of text; any other file as it is.
    pub plain: fn(Blob) -> Pin<Box<dyn Future<Output = Blob>>>,
    /// All sheets of a workbook, each behind [`SHEET`]; any other file as it is.
    pub sheets: fn(Blob) -> Pin<Box<dyn Future<Output = Blob>>>,
    /// The text of a file, with each accent in its letter.
    pub text: fn(&[u8], Reading) -> Result<String, Unread>,
    /// The text of a backup, as we wrote it.
    pub backup: fn(&[u8]) -> Result<String, Unread>,
    /// How a list of keys is read, by its first bytes.
    pub keys: fn(&[u8], Reading) -> Result<key_list::Plan, Unread>,
    /// Reads bytes in an encoding, piece by piece, of which the last is told.
    pub decoder: fn(&str) -> Pieces,
}

/// Gives the text of each piece.
type Pieces = Box<dyn FnMut(&[u8], bool) -> String>;

const READERS: Readers = Readers {
    plain: |file| Box::pin(plain(file, first_sheet)),
    sheets: |file| Box::pin(plain(file, |text| text)),
    text: |bytes, reading| encoding::text_of(bytes, reading).map(encoding::composed),
    backup: |bytes| {
        let text = match encoding::text_of(bytes, Reading::default()) {
            // Its letters are those that all code pages share.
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

/// The text of a file that is no table, whatever its letters are in; empty if it is no text.
pub fn plain_text(bytes: &[u8]) -> String {
    match encoding::text_of(bytes, Reading::default()) {
        // Names may then have a wrong letter, which is better than no text.
        Err(Unread::Doubt(doubt)) => encoding::text_of(bytes, doubt.answers[0].1).unwrap_or_default(),
        text => text.unwrap_or_default(),
    }
}

/// The first sheet that has something in it.
fn first_sheet(text: String) -> String {
    let mut tables = text.split(SHEET).skip(1).map(|sheet| sheet.split_once('\n').map_or("", |(_, table)| table));
    tables.find(|table| !table.trim().is_empty()).unwrap_or_default().to_owned()
}

async fn plain(file: Blob, taken: fn(String) -> String) -> Blob {
    if browser::piece_of(&file, 0, encoding::PACKED.len()).await.as_deref() != Some(encoding::PACKED) {
        return file;
    }
    // What the script cannot read is explained by whoever reads the bytes.
    let text = browser::text_by_script("faultline-workbook", &file).await;
    text.and_then(|text| browser::blob_of(&taken(text))).unwrap_or(file)
}

/// Fetches what reads files.
///
/// # Errors
/// It did not arrive.
#[cfg(feature = "split")]
pub async fn readers() -> Result<Readers, Unread> {
    #[wasm_split_helpers::wasm_split(files, fallible)]
    fn fetched() -> Result<Readers, wasm_split_helpers::SplitLoaderError> {
        Ok(READERS)
    }
    let missing = "A part of the program did not arrive. Are you online? Then open the file again.";
    fetched().await.map_err(|_| Unread::Fault(missing))
}

/// What reads files is here.
///
/// # Errors
/// None.
#[cfg(not(feature = "split"))]
pub async fn readers() -> Result<Readers, Unread> {
    Ok(READERS)
}

/// Fetches what reads files before there is one, so that a page works when the network has gone.
#[hook]
pub fn use_readers_ahead() {
    use_effect_with((), |()| {
        spawn_local(async {
            let _ = readers().await; // it is asked for again with a file
        });
    });
}

/// The bytes of a file.
///
/// # Errors
/// The browser cannot read it.
pub async fn bytes_of(file: &Blob) -> Result<Vec<u8>, Unread> {
    let bytes = browser::piece_of(file, 0, file.size() as usize).await;
    bytes.ok_or(Unread::Fault("The browser could not read the file. If it was moved or changed, open it again."))
}

#[cfg(test)]
mod tests;
