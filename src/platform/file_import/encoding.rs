//! Character encoding detection and decoding.
//!
//! A byte order mark identifies the encoding, as does the zero byte of an initial ASCII character in UTF-16. Valid
//! UTF-8 is taken as UTF-8. Anything else is in one of the legacy code pages of Windows, macOS and spreadsheets, which
//! files do not declare. The text is then decoded with each, and implausible results (a Greek letter inside a German
//! word) are discarded. If several remain, the user sees a sample line in each and chooses.
//!
//! In the browser, `TextDecoder` does the decoding, so that the wasm bundle needs no code page tables.

use super::{Doubt, Reading, Unread};

/// The candidate encodings, by their Encoding Standard labels.
const PAGES: [&str; 11] = [
    // UTF-8 with a corrupt character.
    "utf-8",
    "windows-1252",
    "windows-1250",
    "windows-1251",
    "windows-1253",
    "windows-1254",
    "macintosh",
    "gb18030",
    "big5",
    "shift_jis",
    "euc-kr",
];
/// The maximum number of candidates shown to the user.
const N_OFFERED: usize = 4;
/// The number of lines searched for one on which the candidates differ.
const N_COMPARED: usize = 2_000;
/// The length of a sample line, in characters.
const SHOWN: usize = 40;

/// The magic number of a ZIP archive, and so of an `.xlsx` workbook.
pub const PACKED: &[u8] = b"PK\x03\x04";
pub const WORKBOOK: &str = "This is a workbook or another packed file. Open it in your spreadsheet, choose “Save as” or \
                        “Download”, then CSV, and open the new file here.";
/// A file name found in every Anki package.
const OF_ANKI: &[u8] = b"collection.anki";
const ANKI: &str = "This is a package of Anki. In Anki, choose File, Export, then “Notes in Plain Text”, and open that file \
                    here.";
pub const NO_TEXT: &str = "This is no text file. Save your table as CSV, and open that file here.";

/// Decodes a file and normalises its line endings to LF.
///
/// # Errors
/// Fails if the file is binary or its encoding is ambiguous.
pub fn text_of(bytes: &[u8], reading: Reading) -> Result<String, Unread> {
    let text = match encoding(bytes, reading)? {
        "utf-8" => String::from_utf8_lossy(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)).into_owned(),
        page => Decoder::new(page).take(bytes, true),
    };
    let text = text.replace('\0', "").replace("\r\n", "\n").replace('\r', "\n");
    Ok(fenced(&text).unwrap_or(text))
}

/// Detects a file's encoding from its first bytes.
///
/// # Errors
/// Fails if the file is binary or its encoding is ambiguous.
pub fn encoding(bytes: &[u8], reading: Reading) -> Result<&'static str, Unread> {
    if let Some(page) = reading.letters {
        return Ok(page);
    }
    if [PACKED, b"\xd0\xcf\x11\xe0"].iter().any(|start| bytes.starts_with(start)) {
        let is_anki = bytes.windows(OF_ANKI.len()).any(|name| name == OF_ANKI);
        return Err(Unread::Fault(if is_anki { ANKI } else { WORKBOOK }));
    }
    match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => return Ok("utf-16le"),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => return Ok("utf-16be"),
        _ => {}
    }
    // Allow form feeds, which end pages and start sheets.
    let is_control = |byte: &&u8| **byte < b' ' && !matches!(byte, b'\t' | b'\n' | b'\r' | b'\x0c');
    if bytes.iter().filter(is_control).count() * 32 > bytes.len() {
        return Err(Unread::Fault(NO_TEXT));
    }
    match std::str::from_utf8(bytes) {
        Ok(_) => Ok("utf-8"),
        // The last character may be truncated when only a prefix of the file is inspected.
        Err(error) if error.error_len().is_none() || bytes.starts_with(b"\xef\xbb\xbf") => Ok("utf-8"),
        Err(_) => code_page(bytes),
    }
}

/// Normalises text to NFC. macOS writes some accents as combining marks, which would change card ids.
pub fn composed(text: String) -> String {
    let is_apart = text.chars().any(|letter| ('\u{300}'..='\u{36f}').contains(&letter));
    if is_apart { compose(&text) } else { text }
}

#[cfg(target_arch = "wasm32")]
fn compose(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFC").into()
}

/// Native equivalent, for tests.
#[cfg(not(target_arch = "wasm32"))]
fn compose(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// Extracts the first Markdown code block, as chatbots wrap tables in one. Returns `None` if there is none.
fn fenced(text: &str) -> Option<String> {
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

/// Picks the code page in which the text is plausible, or asks the user if there is no clear winner.
fn code_page(bytes: &[u8]) -> Result<&'static str, Unread> {
    let mut read: Vec<(usize, &'static str, String)> = Vec::new();
    for page in PAGES {
        let text = Decoder::new(page).take(bytes, true);
        if !read.iter().any(|(_, _, known)| *known == text) {
            let n_odd = n_odd(&text);
            let place = read.partition_point(|(before, ..)| *before <= n_odd);
            read.insert(place, (n_odd, page, text));
        }
    }
    let (least, page, first) = &read[0];
    let n_foreign = first.chars().filter(|letter| !letter.is_ascii()).count();
    // A few anomalies may be the author's; many mean the wrong code page.
    let n_likely = read.partition_point(|(n_odd, ..)| *n_odd <= least + n_foreign / 16);
    if n_likely == 1 && least * 8 <= n_foreign {
        return Ok(page);
    }
    let offered = &read[..n_likely.clamp(2, N_OFFERED).min(read.len())];
    let is_other = |at: usize, line: &str| offered.iter().any(|(.., text)| text.lines().nth(at) != Some(line));
    let at = first.lines().take(N_COMPARED).enumerate().position(|(at, line)| !line.is_ascii() && is_other(at, line));
    let sample = |(_, page, text): &(usize, &'static str, String)| {
        (
            around(text.lines().nth(at.unwrap_or_default()).unwrap_or_default()),
            Reading { letters: Some(page), part: None },
        )
    };
    let question = "The file does not say how its letters are stored. Which line reads right? If none does, save the \
                    file as “CSV UTF-8”, and open it again.";
    Err(Unread::Doubt(Doubt { question, answers: offered.iter().map(sample).collect() }))
}

/// Returns an excerpt around a line's first non-ASCII character.
fn around(line: &str) -> String {
    let at = line.chars().position(|letter| !letter.is_ascii()).unwrap_or_default();
    line.chars().skip(at.saturating_sub(SHOWN / 2)).take(SHOWN).collect()
}

/// A character's case and script. Classified by ranges, because Unicode tables would be larger than this whole module.
#[derive(Clone, Copy, PartialEq)]
enum Sort {
    Small(u8),
    Large(u8),
    /// A symbol that never occurs inside a word.
    Sign,
    Other,
}

fn sort(letter: char) -> Sort {
    match letter {
        'a'..='z' | 'ß'..='ö' | 'ø'..='ÿ' => Sort::Small(0),
        'A'..='Z' | 'À'..='Ö' | 'Ø'..='Þ' | 'Ÿ' => Sort::Large(0),
        // Upper and lower case alternate here, starting with upper except in two ranges.
        '\u{100}'..='\u{17f}' => {
            let is_shifted = matches!(letter, '\u{139}'..='\u{148}' | '\u{179}'..='\u{17e}');
            if u32::from(letter).is_multiple_of(2) != is_shifted { Sort::Large(0) } else { Sort::Small(0) }
        }
        'Ά'..='Ώ' | 'Α'..='Ϋ' => Sort::Large(1),
        'ΐ' | 'ά'..='ώ' => Sort::Small(1),
        'Ѐ'..='Я' | 'Ґ' => Sort::Large(2),
        'а'..='џ' | 'ґ' => Sort::Small(2),
        '\u{3040}'..='\u{9fff}' | '가'..='힣' | '\u{ff61}'..='\u{ff9f}' => Sort::Small(3),
        '\u{80}'..='\u{9f}'
        | '\u{e000}'..='\u{f8ff}'
        | '\u{fffd}'
        | '¡'..='¿'
        | '×'
        | '÷'
        | '˘'..='˝'
        | 'ˆ'
        | 'ˇ'
        | '†'
        | '‡'
        | '‰'
        | '™'
        | '◊'
        | '√'
        | '∞'
        | '∫'
        | '∂'
        | '∑'
        | '∏'
        | '≈'
        | '∆' => Sort::Sign,
        _ => Sort::Other,
    }
}

/// Counts character sequences that are implausible in any language.
fn n_odd(text: &str) -> usize {
    let mut n_odd = 0;
    let (mut before, mut n_accents, mut is_after_end) = (Sort::Other, 0, false);
    for letter in text.chars() {
        let sort = sort(letter);
        n_accents =
            if matches!(sort, Sort::Small(0) | Sort::Large(0)) && !letter.is_ascii() { n_accents + 1 } else { 0 };
        let is_odd = match (before, sort) {
            (Sort::Small(script) | Sort::Large(script), Sort::Small(next)) => script != next,
            (Sort::Small(_), Sort::Large(_)) => !letter.is_ascii(),
            (Sort::Large(script), Sort::Large(next)) => script != next,
            (Sort::Small(_) | Sort::Large(_), Sort::Sign) => !matches!(letter, '®' | '™' | '°' | '²' | '³' | '»' | '·'),
            (Sort::Sign, Sort::Small(_)) => true,
            _ => matches!(letter, '\u{80}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}' | '\u{fffd}'),
        };
        // A Greek final sigma occurs only at the end of a word.
        n_odd += usize::from(is_odd || n_accents > 2 || is_after_end && matches!(sort, Sort::Small(_)));
        (before, is_after_end) = (sort, letter == 'ς');
    }
    n_odd
}

/// A streaming text decoder.
#[cfg(target_arch = "wasm32")]
pub struct Decoder(Option<web_sys::TextDecoder>);

#[cfg(target_arch = "wasm32")]
impl Decoder {
    pub fn new(page: &str) -> Decoder {
        Decoder(web_sys::TextDecoder::new_with_label(page).ok())
    }

    /// Decodes the next bytes. A character split across calls is buffered.
    pub fn take(&mut self, piece: &[u8], is_last: bool) -> String {
        let options = web_sys::TextDecodeOptions::new();
        options.set_stream(!is_last);
        let text = self.0.as_ref().and_then(|it| it.decode_with_u8_array_and_options(piece, &options).ok());
        text.unwrap_or_default()
    }
}

/// Native equivalent for tests, using `encoding_rs` (Firefox's decoder).
#[cfg(not(target_arch = "wasm32"))]
pub struct Decoder(encoding_rs::Decoder);

#[cfg(not(target_arch = "wasm32"))]
impl Decoder {
    pub fn new(page: &str) -> Decoder {
        let encoding = encoding_rs::Encoding::for_label(page.as_bytes()).expect("a name of the Encoding Standard");
        Decoder(encoding.new_decoder_with_bom_removal())
    }

    /// Decodes the next bytes. A character split across calls is buffered.
    pub fn take(&mut self, piece: &[u8], is_last: bool) -> String {
        let mut text = String::with_capacity(self.0.max_utf8_buffer_length(piece.len()).unwrap_or_default());
        let _ = self.0.decode_to_string(piece, &mut text, is_last);
        text
    }
}
