//! Turns a file's bytes into text, in the same way in the browser and in the command.
//!
//! A file is UTF-8, or UTF-16 if it starts with that byte order mark. Nothing is guessed: any other file is refused,
//! with advice on how to save it.
//!
//! `encoding_rs` brings the tables of all encodings, so a first screen decodes through the [importers](super::Importers).

use std::borrow::Cow;

/// The magic number of a ZIP archive, and so of an `.xlsx` workbook.
pub const ZIP_MAGIC: &[u8] = b"PK\x03\x04";
/// The magic number of an `.xls` workbook.
const XLS_MAGIC: &[u8] = b"\xd0\xcf\x11\xe0";
/// The start of a file in the Rich Text Format.
const RTF_MAGIC: &[u8] = br"{\rtf";
/// A file name found in every Anki package.
const ANKI_MARKER: &[u8] = b"collection.anki";
/// A file is binary if more than one in so many of its bytes is a control character.
const BYTES_PER_CONTROL: usize = 32;

/// The reason that a file has no text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DecodeError {
    /// It is text in another encoding.
    NotUtf8,
    Workbook,
    AnkiPackage,
    Binary,
}

impl DecodeError {
    /// Returns the problem and its fix, as sentences.
    pub fn message(self) -> &'static str {
        match self {
            DecodeError::NotUtf8 => {
                "Its text is not in UTF-8. Save it with the encoding UTF-8 (in Excel, as “CSV UTF-8”), and try again."
            }
            DecodeError::Workbook => {
                "This is a workbook or another packed file. Open it in your spreadsheet, choose “Save as” or \
                 “Download”, then “CSV UTF-8” or CSV, and open the new file here. If it is a Word document, copy its \
                 text and paste it."
            }
            DecodeError::AnkiPackage => {
                "This is a package of Anki. In Anki, choose File, Export, then “Notes in Plain Text”, and open that \
                 file here."
            }
            DecodeError::Binary => {
                "This is no text file. Copy its text and paste it, or save it as text in UTF-8 (in Excel, as “CSV UTF-8”)."
            }
        }
    }

    /// Says what kind of file has failed to decode.
    fn diagnose(bytes: &[u8]) -> DecodeError {
        if is_packed(bytes) {
            let is_anki = bytes.windows(ANKI_MARKER.len()).any(|name| name == ANKI_MARKER);
            return if is_anki { DecodeError::AnkiPackage } else { DecodeError::Workbook };
        }

        // UTF-16 without a byte order mark is text, although half of its bytes may be zero.
        let is_utf16 = matches!(bytes, [b' '..=b'~', 0, _, 0, ..] | [0, b' '..=b'~', 0, ..]);
        if is_binary(bytes) && !is_utf16 { DecodeError::Binary } else { DecodeError::NotUtf8 }
    }
}

/// Decodes a file, and leaves out its byte order mark.
///
/// # Errors
/// Fails if the file is not text in UTF-8, or in UTF-16 with a byte order mark.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, DecodeError> {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    if has_errors || is_packed(bytes) || is_binary(text.as_bytes()) {
        return Err(DecodeError::diagnose(bytes));
    }
    Ok(text)
}

/// Decodes a file, and normalises its line endings to LF.
///
/// # Errors
/// Fails as [`decode`] does.
pub fn plain_text(bytes: &[u8]) -> Result<String, DecodeError> {
    Ok(normalise_line_endings(&decode(bytes)?))
}

pub fn normalise_line_endings(text: &str) -> String {
    text.replace('\0', "").replace("\r\n", "\n").replace('\r', "\n")
}

fn is_packed(bytes: &[u8]) -> bool {
    bytes.starts_with(ZIP_MAGIC) || bytes.starts_with(XLS_MAGIC)
}

fn is_binary(bytes: &[u8]) -> bool {
    // Form feeds end pages and start sheets.
    let is_control = |byte: &&u8| **byte < b' ' && !matches!(byte, b'\t' | b'\n' | b'\r' | b'\x0c');
    bytes.starts_with(RTF_MAGIC) || bytes.iter().filter(is_control).count() * BYTES_PER_CONTROL > bytes.len()
}

/// Normalises text to NFC. macOS writes some accents as combining marks, which would change card ids.
pub fn to_nfc(text: String) -> String {
    let has_combining_marks = text.chars().any(|ch| ('\u{300}'..='\u{36f}').contains(&ch));
    if has_combining_marks { compose(&text) } else { text }
}

#[cfg(target_arch = "wasm32")]
fn compose(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFC").into()
}

/// Native equivalent, for the command.
#[cfg(not(target_arch = "wasm32"))]
fn compose(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// Extracts the first Markdown code block, as chatbots wrap tables in one. Returns `None` if there is none.
pub fn code_block(text: &str) -> Option<String> {
    let text = format!("\n{text}");
    // A fence inside quotes is part of a card's text.
    let is_fence = |(at, _): &(usize, &str)| text[..*at].matches('"').count().is_multiple_of(2);
    let mut fences = text.match_indices("\n```").filter(is_fence).map(|(at, _)| at + 1);
    let start = fences.next()?;
    let start = start + text[start..].find('\n')?;
    let end = fences.next().unwrap_or(text.len());
    // Pad with blank lines to preserve line numbers.
    Some("\n".repeat(text[1..start].matches('\n').count()) + &text[start..end])
}
