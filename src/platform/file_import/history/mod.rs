//! Reads the history of some registers from a file, whose format is recognised by its content.
//!
//! | Format | Keys start as | A read of nil | `:fail` |
//! |---|---|---|---|
//! | Jepsen EDN or JSON, as Knossos reads it | 0 | says nothing | never happened |
//! | Jepsen's text log, as Porcupine reads it | nil | saw nil | is a failed comparison for a CAS |
//! | CSV or JSON lines, with a row per operation | nil | saw nil | is a failed comparison for a CAS |
//! | The text notation | 0 | saw the initial value | |

mod edn;
mod events;
mod json;
mod rows;
#[cfg(test)]
mod tests;

use faultline_model::consistency::{History, OpKind, ParseError};

use super::{ImportBlocked, ImportOptions, encoding};

/// The largest file, in bytes.
pub const BYTES_MAX: u64 = 5_000_000;
/// The message for a larger one.
pub const TOO_LARGE: &str = "the file is larger than 5 MB; split the history by key, or keep only its beginning";
const NIL: &str = "nil";

/// A history from a file.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ImportedHistory {
    pub history: History,
    /// The name of the file's format.
    pub format: &'static str,
    /// The number of operations that had no effect and returned nothing.
    pub n_left_out: usize,
}

/// A value in an EDN or JSON entry.
#[derive(Debug, Clone, Default, PartialEq)]
enum Datum {
    #[default]
    Nil,
    Atom(String),
    List(Vec<Datum>),
    /// Anything else, such as a map.
    Other,
}

impl Datum {
    fn text(&self) -> Option<&str> {
        match self {
            Datum::Nil => Some(NIL),
            Datum::Atom(text) => Some(text),
            _ => None,
        }
    }
}

/// Reads a history in any supported format and encoding.
///
/// # Errors
/// Names the first problem, its line and its fix.
pub fn read(bytes: &[u8]) -> Result<ImportedHistory, ParseError> {
    if bytes.len() as u64 > BYTES_MAX {
        return Err(error(0, TOO_LARGE));
    }
    let label = match encoding::detect_encoding(bytes, ImportOptions::default()) {
        Ok(label) => label,
        // Values are only compared for equality, which every single-byte code page preserves.
        Err(ImportBlocked::Ambiguous(_)) => "windows-1252",
        Err(ImportBlocked::Invalid(_)) => {
            return Err(error(0, "this is not a text file; unpack it, or save the table as CSV"));
        }
    };
    let text = encoding::to_nfc(encoding::decode_as(bytes, label));
    let imported = match edn::skip_blanks(&text).chars().next() {
        Some('[' | '{') if json::is_json(&text) => json::read(&text)?,
        Some('[' | '{' | '(') => edn::read(&text)?,
        _ if edn::starts_with_record(&text) => edn::read(&text)?,
        _ => match edn::read_log(&text).or_else(|| rows::read_csv(&text)) {
            Some(imported) => imported?,
            None => ImportedHistory { history: text.parse().map_err(name_formats)?, format: "text", n_left_out: 0 },
        },
    };
    if imported.history.ops.is_empty() && imported.n_left_out == 0 {
        return Err(error(0, "the file has no operations; write one such as `A: W(x)1@0..3`"));
    }
    Ok(imported)
}

/// Adds the other formats to the error for a file that is not in the text notation either.
fn name_formats(mut error: ParseError) -> ParseError {
    if error.message.contains("needs a client") {
        error.message += "; a table needs a header with `client`, `op`, `value`, `start` and `end`";
    }
    error
}

fn error(line: u32, message: impl Into<String>) -> ParseError {
    ParseError { line, message: message.into() }
}

fn parse_kind(name: &str) -> Result<OpKind, String> {
    match name.to_ascii_lowercase().as_str() {
        "read" | "r" | "get" => Ok(OpKind::Read),
        "write" | "w" | "put" | "set" => Ok(OpKind::Write),
        "cas" => Ok(OpKind::Cas),
        "txn" => Err("transactions (`txn`) cannot be checked; only `read`, `write` and `cas` on registers can".into()),
        _ => Err(format!(
            "`{}` is not an operation on a register; use `read`, `write` or `cas`",
            crate::platform::query::truncate(name)
        )),
    }
}

/// Names a client: a numbered process becomes `P3`.
fn client_name(name: &str) -> String {
    if name.bytes().all(|byte| byte.is_ascii_digit()) { format!("P{name}") } else { name.to_owned() }
}

/// Finds the line numbers of ascending positions in a text.
struct LineCounter<'a> {
    text: &'a str,
    offset: usize,
    line: u32,
}

impl<'a> LineCounter<'a> {
    fn new(text: &'a str) -> LineCounter<'a> {
        LineCounter { text, offset: 0, line: 1 }
    }

    /// Returns the line on which `part`, a slice of the text, starts.
    fn line_of(&mut self, part: &str) -> u32 {
        let offset = part.as_ptr().addr() - self.text.as_ptr().addr();
        self.line += self.text[self.offset..offset].bytes().filter(|byte| *byte == b'\n').count() as u32;
        self.offset = offset;
        self.line
    }
}
