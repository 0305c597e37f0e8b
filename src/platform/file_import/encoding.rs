//! From bytes to text: which encoding a file has, and what it says in it.
//!
//! A byte-order mark names the encoding, and so does the empty byte of a first letter in UTF-16. What is valid UTF-8 is
//! UTF-8. Everything else is in one of the code pages that Windows, Macs and spreadsheets use, which no file names. The
//! text is then read in each of them, and readings that no language has (a Greek letter within a German word) are left
//! out. If several remain, the reader sees a line in each and chooses.
//!
//! The platform's own decoder does the work in the browser, so that no table of a code page is in the program.

use super::{Doubt, Reading, Unread};

/// The code pages that are tried, by the names of the Encoding Standard.
const PAGES: [&str; 11] = [
    // With a damaged letter.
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
/// How many readings are offered.
const N_OFFERED: usize = 4;
/// In how many lines a difference is looked for.
const N_COMPARED: usize = 2_000;
/// How much of a line is shown around the letters in doubt.
const SHOWN: usize = 40;

/// What an archive begins with, and so a workbook.
pub const PACKED: &[u8] = b"PK\x03\x04";
pub const WORKBOOK: &str = "This is a workbook or another packed file. Open it in your spreadsheet, choose “Save as” or \
                        “Download”, then CSV, and open the new file here.";
/// The name of a file in each package of Anki.
const OF_ANKI: &[u8] = b"collection.anki";
const ANKI: &str = "This is a package of Anki. In Anki, choose File, Export, then “Notes in Plain Text”, and open that file \
                    here.";
pub const NO_TEXT: &str = "This is no text file. Save your table as CSV, and open that file here.";

/// The text of a file, its lines ending in LF.
///
/// # Errors
/// [`Unread`]: it is no text, or its letters can be read in several ways.
pub fn text_of(bytes: &[u8], reading: Reading) -> Result<String, Unread> {
    let text = match encoding(bytes, reading)? {
        "utf-8" => String::from_utf8_lossy(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)).into_owned(),
        page => Decoder::new(page).take(bytes, true),
    };
    let text = text.replace('\0', "").replace("\r\n", "\n").replace('\r', "\n");
    Ok(fenced(&text).unwrap_or(text))
}

/// The encoding of a file that begins with these bytes.
///
/// # Errors
/// [`Unread`]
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
    // A page may end with \f, and a sheet begins with it.
    let is_control = |byte: &&u8| **byte < b' ' && !matches!(byte, b'\t' | b'\n' | b'\r' | b'\x0c');
    if bytes.iter().filter(is_control).count() * 32 > bytes.len() {
        return Err(Unread::Fault(NO_TEXT));
    }
    match std::str::from_utf8(bytes) {
        Ok(_) => Ok("utf-8"),
        // The last letter may be cut off where only the beginning of a file is looked at.
        Err(error) if error.error_len().is_none() || bytes.starts_with(b"\xef\xbb\xbf") => Ok("utf-8"),
        Err(_) => code_page(bytes),
    }
}

/// A text with each accent in its letter. Macs write some apart, and would change the names of cards.
pub fn composed(text: String) -> String {
    let is_apart = text.chars().any(|letter| ('\u{300}'..='\u{36f}').contains(&letter));
    if is_apart { compose(&text) } else { text }
}

#[cfg(target_arch = "wasm32")]
fn compose(text: &str) -> String {
    js_sys::JsString::from(text).normalize("NFC").into()
}

/// The same for tests, by a library.
#[cfg(not(target_arch = "wasm32"))]
fn compose(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// What a chatbot wrote between two fences, on the lines on which it stands; none where there is no fence.
fn fenced(text: &str) -> Option<String> {
    let text = format!("\n{text}");
    // Within quotes it belongs to the text of a card.
    let is_fence = |(at, _): &(usize, &str)| text[..*at].matches('"').count().is_multiple_of(2);
    let mut fences = text.match_indices("\n```").filter(is_fence).map(|(at, _)| at + 1);
    let start = fences.next()?;
    let start = start + text[start..].find('\n')?;
    let end = fences.next().unwrap_or(text.len());
    // Its lines keep their numbers.
    Some("\n".repeat(text[1..start].matches('\n').count()) + &text[start..end])
}

/// The only code page in which a text makes sense.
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
    // A few odd places are an author's; many are the wrong code page.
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

/// What stands around the first letter of a line that is not ASCII.
fn around(line: &str) -> String {
    let at = line.chars().position(|letter| !letter.is_ascii()).unwrap_or_default();
    line.chars().skip(at.saturating_sub(SHOWN / 2)).take(SHOWN).collect()
}

/// What a letter is to its neighbours. By ranges: the tables of Unicode would be larger than all of this module.
#[derive(Clone, Copy, PartialEq)]
enum Sort {
    Small(u8),
    Large(u8),
    /// No letter, and never within a word.
    Sign,
    Other,
}

fn sort(letter: char) -> Sort {
    match letter {
        'a'..='z' | 'ß'..='ö' | 'ø'..='ÿ' => Sort::Small(0),
        'A'..='Z' | 'À'..='Ö' | 'Ø'..='Þ' | 'Ÿ' => Sort::Large(0),
        // Here capital and small letters alternate, beginning with a capital but for two stretches.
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

/// How many places of a text no language has.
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
        // The last letter of a Greek word stands nowhere else.
        n_odd += usize::from(is_odd || n_accents > 2 || is_after_end && matches!(sort, Sort::Small(_)));
        (before, is_after_end) = (sort, letter == 'ς');
    }
    n_odd
}

/// Reads bytes in an encoding, piece by piece.
#[cfg(target_arch = "wasm32")]
pub struct Decoder(Option<web_sys::TextDecoder>);

#[cfg(target_arch = "wasm32")]
impl Decoder {
    pub fn new(page: &str) -> Decoder {
        Decoder(web_sys::TextDecoder::new_with_label(page).ok())
    }

    /// The text of the next piece; what it has of a letter that is cut waits for the next.
    pub fn take(&mut self, piece: &[u8], is_last: bool) -> String {
        let options = web_sys::TextDecodeOptions::new();
        options.set_stream(!is_last);
        let text = self.0.as_ref().and_then(|it| it.decode_with_u8_array_and_options(piece, &options).ok());
        text.unwrap_or_default()
    }
}

/// The same for tests, by the library that Firefox decodes with.
#[cfg(not(target_arch = "wasm32"))]
pub struct Decoder(encoding_rs::Decoder);

#[cfg(not(target_arch = "wasm32"))]
impl Decoder {
    pub fn new(page: &str) -> Decoder {
        let encoding = encoding_rs::Encoding::for_label(page.as_bytes()).expect("a name of the Encoding Standard");
        Decoder(encoding.new_decoder_with_bom_removal())
    }

    /// The text of the next piece; what it has of a letter that is cut waits for the next.
    pub fn take(&mut self, piece: &[u8], is_last: bool) -> String {
        let mut text = String::with_capacity(self.0.max_utf8_buffer_length(piece.len()).unwrap_or_default());
        let _ = self.0.decode_to_string(piece, &mut text, is_last);
        text
    }
}
