//! Character encoding detection and decoding.
//!
//! A byte order mark identifies the encoding, as does the zero byte of an initial ASCII character in UTF-16. Valid
//! UTF-8 is taken as UTF-8. Anything else is in one of the legacy code pages of Windows, macOS and spreadsheets, which
//! files do not declare. The text is then decoded with each, and implausible results (a Greek letter inside a German
//! word) are discarded. If several remain, the user sees a sample line in each and chooses.
//!
//! In the browser, `TextDecoder` does the decoding, so that the wasm bundle needs no code page tables.

use super::{Ambiguity, ImportBlocked, ImportOptions};

/// The candidate encodings, by their Encoding Standard labels.
const CODE_PAGES: [&str; 11] = [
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
const CANDIDATES_MAX: usize = 4;
/// The number of lines searched for one on which the candidates differ.
const COMPARED_LINES_MAX: usize = 2_000;
/// The length of a sample line, in characters.
const SAMPLE_CHARS: usize = 40;

/// The magic number of a ZIP archive, and so of an `.xlsx` workbook.
pub const ZIP_MAGIC: &[u8] = b"PK\x03\x04";
pub const WORKBOOK_ERROR: &str = "This is a workbook or another packed file. Open it in your spreadsheet, choose “Save as” or \
                        “Download”, then CSV, and open the new file here.";
/// A file name found in every Anki package.
const ANKI_MARKER: &[u8] = b"collection.anki";
const ANKI_ERROR: &str = "This is a package of Anki. In Anki, choose File, Export, then “Notes in Plain Text”, and open that file \
                    here.";
pub const BINARY_FILE_ERROR: &str = "This is no text file. Save your table as CSV, and open that file here.";

/// Decodes a file, or only its first Markdown code block if it has one.
///
/// # Errors
/// Fails if the file is binary or its encoding is ambiguous.
pub fn decode(bytes: &[u8], options: ImportOptions) -> Result<String, ImportBlocked> {
    let text = decode_as(bytes, detect_encoding(bytes, options)?);
    Ok(code_block(&text).unwrap_or(text))
}

/// Decodes bytes in a known encoding and normalises their line endings to LF.
pub fn decode_as(bytes: &[u8], label: &str) -> String {
    let text = match label {
        "utf-8" => String::from_utf8_lossy(bytes.strip_prefix(b"\xef\xbb\xbf").unwrap_or(bytes)).into_owned(),
        label => Decoder::decode_all(label, bytes),
    };
    text.replace('\0', "").replace("\r\n", "\n").replace('\r', "\n")
}

/// Detects a file's encoding from its first bytes.
///
/// # Errors
/// Fails if the file is binary or its encoding is ambiguous.
pub fn detect_encoding(bytes: &[u8], options: ImportOptions) -> Result<&'static str, ImportBlocked> {
    if let Some(label) = options.encoding {
        return Ok(label);
    }
    if [ZIP_MAGIC, b"\xd0\xcf\x11\xe0"].iter().any(|start| bytes.starts_with(start)) {
        let is_anki = bytes.windows(ANKI_MARKER.len()).any(|name| name == ANKI_MARKER);
        return Err(ImportBlocked::Invalid(if is_anki { ANKI_ERROR } else { WORKBOOK_ERROR }));
    }
    match bytes {
        [0xff, 0xfe, ..] | [1..=0x7f, 0, ..] => return Ok("utf-16le"),
        [0xfe, 0xff, ..] | [0, 1..=0x7f, ..] => return Ok("utf-16be"),
        _ => {}
    }
    // Allow form feeds, which end pages and start sheets.
    let is_control = |byte: &&u8| **byte < b' ' && !matches!(byte, b'\t' | b'\n' | b'\r' | b'\x0c');
    if bytes.iter().filter(is_control).count() * 32 > bytes.len() {
        return Err(ImportBlocked::Invalid(BINARY_FILE_ERROR));
    }
    match std::str::from_utf8(bytes) {
        Ok(_) => Ok("utf-8"),
        // The last character may be truncated when only a prefix of the file is inspected.
        Err(error) if error.error_len().is_none() || bytes.starts_with(b"\xef\xbb\xbf") => Ok("utf-8"),
        Err(_) => guess_code_page(bytes),
    }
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

/// Native equivalent, for tests.
#[cfg(not(target_arch = "wasm32"))]
fn compose(text: &str) -> String {
    unicode_normalization::UnicodeNormalization::nfc(text).collect()
}

/// Extracts the first Markdown code block, as chatbots wrap tables in one. Returns `None` if there is none.
fn code_block(text: &str) -> Option<String> {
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
fn guess_code_page(bytes: &[u8]) -> Result<&'static str, ImportBlocked> {
    let decodings = ranked_decodings(bytes);
    let best = &decodings[0];
    let n_non_ascii = best.text.chars().filter(|ch| !ch.is_ascii()).count();

    // A few anomalies may be the author's; many mean the wrong code page.
    let is_plausible = best.n_anomalies * 8 <= n_non_ascii;
    let n_likely = decodings.partition_point(|other| other.n_anomalies <= best.n_anomalies + n_non_ascii / 16);
    if is_plausible && n_likely == 1 {
        return Ok(best.label);
    }

    let n_candidates = n_likely.clamp(2, CANDIDATES_MAX).min(decodings.len());
    Err(ImportBlocked::Ambiguous(code_page_prompt(&decodings[..n_candidates])))
}

/// A file's text in one code page.
struct Decoding {
    label: &'static str,
    text: String,
    n_anomalies: usize,
}

/// Returns the different texts that the code pages give, the most plausible first.
fn ranked_decodings(bytes: &[u8]) -> Vec<Decoding> {
    let mut decodings: Vec<Decoding> = Vec::new();
    for label in CODE_PAGES {
        let text = Decoder::decode_all(label, bytes);
        if decodings.iter().any(|known| known.text == text) {
            continue;
        }

        let n_anomalies = count_anomalies(&text);
        let index = decodings.partition_point(|before| before.n_anomalies <= n_anomalies);
        decodings.insert(index, Decoding { label, text, n_anomalies });
    }
    decodings
}

/// Asks the user to choose a code page, by the first line on which the candidates differ.
fn code_page_prompt(candidates: &[Decoding]) -> Ambiguity {
    let differs = |at: usize, line: &str| candidates.iter().any(|other| other.text.lines().nth(at) != Some(line));
    let mut lines = candidates[0].text.lines().take(COMPARED_LINES_MAX).enumerate();
    let at = lines.position(|(at, line)| !line.is_ascii() && differs(at, line)).unwrap_or_default();

    let samples = candidates.iter().map(|candidate| {
        let line = candidate.text.lines().nth(at).unwrap_or_default();
        (excerpt(line), ImportOptions { encoding: Some(candidate.label), selection: None })
    });
    let question = "The file does not say how its letters are stored. Which line reads right? If none does, save the \
                    file as “CSV UTF-8”, and open it again.";
    Ambiguity { question, candidates: samples.collect() }
}

/// Returns an excerpt around a line's first non-ASCII character.
fn excerpt(line: &str) -> String {
    let at = line.chars().position(|ch| !ch.is_ascii()).unwrap_or_default();
    line.chars().skip(at.saturating_sub(SAMPLE_CHARS / 2)).take(SAMPLE_CHARS).collect()
}

/// A character's case and script. Classified by ranges, because Unicode tables would be larger than this whole module.
#[derive(Clone, Copy, PartialEq)]
enum CharClass {
    Lower(Script),
    Upper(Script),
    /// A symbol that never occurs inside a word.
    Symbol,
    Other,
}

#[derive(Clone, Copy, PartialEq)]
enum Script {
    Latin,
    Greek,
    Cyrillic,
    EastAsian,
}

/// Returns a character's case and script, or whether it is a symbol.
fn classify(ch: char) -> CharClass {
    match ch {
        'a'..='z' | 'ß'..='ö' | 'ø'..='ÿ' => CharClass::Lower(Script::Latin),
        'A'..='Z' | 'À'..='Ö' | 'Ø'..='Þ' | 'Ÿ' => CharClass::Upper(Script::Latin),
        // Upper and lower case alternate here, starting with upper except in two ranges.
        '\u{100}'..='\u{17f}' => {
            let is_shifted = matches!(ch, '\u{139}'..='\u{148}' | '\u{179}'..='\u{17e}');
            let is_even = u32::from(ch).is_multiple_of(2);
            let is_upper = if is_shifted { !is_even } else { is_even };
            if is_upper { CharClass::Upper(Script::Latin) } else { CharClass::Lower(Script::Latin) }
        }
        'Ά'..='Ώ' | 'Α'..='Ϋ' => CharClass::Upper(Script::Greek),
        'ΐ' | 'ά'..='ώ' => CharClass::Lower(Script::Greek),
        'Ѐ'..='Я' | 'Ґ' => CharClass::Upper(Script::Cyrillic),
        'а'..='џ' | 'ґ' => CharClass::Lower(Script::Cyrillic),
        '\u{3040}'..='\u{9fff}' | '가'..='힣' | '\u{ff61}'..='\u{ff9f}' => CharClass::Lower(Script::EastAsian),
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
        | '∆' => CharClass::Symbol,
        _ => CharClass::Other,
    }
}

/// Counts character sequences that are implausible in any language.
fn count_anomalies(text: &str) -> usize {
    let mut n_anomalies = 0;
    let mut before = CharClass::Other;
    let mut n_accents_in_a_row = 0;
    let mut is_after_final_sigma = false;

    for ch in text.chars() {
        let class = classify(ch);
        let is_accented =
            matches!(class, CharClass::Lower(Script::Latin) | CharClass::Upper(Script::Latin)) && !ch.is_ascii();
        n_accents_in_a_row = if is_accented { n_accents_in_a_row + 1 } else { 0 };

        // A Greek final sigma occurs only at the end of a word.
        let continues_ended_word = is_after_final_sigma && matches!(class, CharClass::Lower(_));
        if is_implausible_pair(before, class, ch) || n_accents_in_a_row > 2 || continues_ended_word {
            n_anomalies += 1;
        }

        before = class;
        is_after_final_sigma = ch == 'ς';
    }
    n_anomalies
}

/// Returns whether `ch`, whose class is `class`, is out of place after a character of the class `before`.
fn is_implausible_pair(before: CharClass, class: CharClass, ch: char) -> bool {
    match (before, class) {
        (CharClass::Lower(script) | CharClass::Upper(script), CharClass::Lower(next)) => script != next,
        (CharClass::Lower(_), CharClass::Upper(_)) => !ch.is_ascii(),
        (CharClass::Upper(script), CharClass::Upper(next)) => script != next,
        (CharClass::Lower(_) | CharClass::Upper(_), CharClass::Symbol) => {
            !matches!(ch, '®' | '™' | '°' | '²' | '³' | '»' | '·')
        }
        (CharClass::Symbol, CharClass::Lower(_)) => true,
        _ => matches!(ch, '\u{80}'..='\u{9f}' | '\u{e000}'..='\u{f8ff}' | '\u{fffd}'),
    }
}

impl Decoder {
    /// Decodes a complete text.
    pub fn decode_all(label: &str, bytes: &[u8]) -> String {
        let is_last = true;
        Decoder::new(label).decode(bytes, is_last)
    }
}

/// A streaming text decoder. With an unknown label, it returns no text.
#[cfg(target_arch = "wasm32")]
pub struct Decoder(Option<web_sys::TextDecoder>);

#[cfg(target_arch = "wasm32")]
impl Decoder {
    pub fn new(label: &str) -> Decoder {
        Decoder(web_sys::TextDecoder::new_with_label(label).ok())
    }

    /// Decodes the next bytes. A character split across calls is buffered.
    pub fn decode(&mut self, bytes: &[u8], is_last: bool) -> String {
        let options = web_sys::TextDecodeOptions::new();
        options.set_stream(!is_last);
        let text = self.0.as_ref().and_then(|it| it.decode_with_u8_array_and_options(bytes, &options).ok());
        text.unwrap_or_default()
    }
}

/// Native equivalent for tests, using `encoding_rs` (Firefox's decoder).
#[cfg(not(target_arch = "wasm32"))]
pub struct Decoder(Option<encoding_rs::Decoder>);

#[cfg(not(target_arch = "wasm32"))]
impl Decoder {
    pub fn new(label: &str) -> Decoder {
        Decoder(encoding_rs::Encoding::for_label(label.as_bytes()).map(|it| it.new_decoder_with_bom_removal()))
    }

    /// Decodes the next bytes. A character split across calls is buffered.
    pub fn decode(&mut self, bytes: &[u8], is_last: bool) -> String {
        let Some(decoder) = &mut self.0 else { return String::new() };
        let mut text = String::with_capacity(decoder.max_utf8_buffer_length(bytes.len()).unwrap_or_default());
        let _ = decoder.decode_to_string(bytes, &mut text, is_last);
        text
    }
}
