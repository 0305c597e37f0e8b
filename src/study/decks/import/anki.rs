//! Handles Anki's plain-text export: header lines, HTML, cloze deletions and media references.
//!
//! ```text
//! #separator:tab
//! #html:true
//! What is shown?<img src="a.png">⇥A ring[sound:a.mp3]
//! Two of three are a {{c1::majority}}.
//! ```
//!
//! Only lines with a known key are headers. Any other line starting with `#` is a card.

use std::cell::Cell;

use crate::platform::file_import::delimited::SEPARATORS;
use crate::study::decks::card_draft::Field;

/// Known header keys. Each may be followed by ` column`, as in `tags column`.
const KEYS: [&str; 9] =
    ["separator", "html", "tags", "columns", "notetype", "notetype id", "deck", "guid", "if matches"];

/// The header lines at the top of a file.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct FileHeader {
    pub n_lines: usize,
    pub is_anki: bool,
    pub is_html: bool,
    pub separator: Option<char>,
    /// 0-based indices of metadata columns, such as tags and deck names.
    pub metadata_columns: Vec<usize>,
}

impl FileHeader {
    /// Parses Anki's header lines, and the `sep=;` line that spreadsheets write.
    pub fn parse(text: &str) -> FileHeader {
        let mut header = FileHeader::default();
        for line in text.lines() {
            let directive = line.strip_prefix('#').and_then(|directive| directive.split_once(':'));
            let (key, value) = match (directive, line.strip_prefix("sep=")) {
                (Some((key, value)), _) if is_known(key) => (key.trim(), value.trim_end()),
                (_, Some(delimiter)) => ("separator", delimiter),
                _ => break,
            };
            // This line holds the column names, so it belongs to the table.
            if key == "columns" {
                break;
            }
            header.n_lines += 1;
            header.is_anki |= line.starts_with('#');
            header.is_html |= key == "html" && value == "true";
            if key == "separator" {
                header.separator = separator(value);
            }
            let column = key.ends_with(" column").then(|| value.trim().parse::<usize>().ok()).flatten();
            header.metadata_columns.extend(column.and_then(|n| n.checked_sub(1)));
        }
        header
    }
}

fn is_known(key: &str) -> bool {
    KEYS.contains(&key.trim().trim_end_matches(" column"))
}

fn separator(value: &str) -> Option<char> {
    let named = match value.to_ascii_lowercase().as_str() {
        "tab" | "\\t" | "" => '\t',
        "comma" => ',',
        "semicolon" => ';',
        "pipe" => '|',
        other => other.chars().next()?,
    };
    Some(named).filter(|delimiter| SEPARATORS.contains(delimiter))
}

/// Strips HTML and media references from cells, and counts the media dropped.
#[derive(Default)]
pub struct CellCleaner {
    pub is_html: bool,
    /// Number of images and sounds dropped.
    pub n_media: Cell<usize>,
}

impl CellCleaner {
    /// Returns a cell's plain text, preserving line breaks.
    pub fn clean(&self, cell: &str) -> String {
        let text = self.strip_spans(cell, "[sound:", "]");
        if self.is_html { self.strip_tags(&text) } else { text }
    }

    /// Returns a note about the dropped media, if there were any.
    pub fn note(&self) -> Option<String> {
        match self.n_media.get() {
            0 => None,
            1 => Some("A picture or sound was left out: cards here have texts only.".to_owned()),
            n => Some(format!("{n} pictures and sounds were left out: cards here have texts only.")),
        }
    }

    /// Removes and counts every span between the markers `from` and `to`.
    fn strip_spans(&self, text: &str, from: &str, to: &str) -> String {
        let mut parts = text.split(from);
        let mut remaining = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.split_once(to) {
                Some((_, after)) => {
                    self.n_media.set(self.n_media.get() + 1);
                    remaining += after;
                }
                None => remaining.extend([from, part]),
            }
        }
        remaining
    }

    fn strip_tags(&self, html: &str) -> String {
        let mut parts = html.split('<');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (tag, after) = part.split_once('>').unwrap_or(("", part));
            if ["br", "div", "/div", "/p", "li", "/tr"].iter().any(|line| tag.starts_with(line)) {
                text.push('\n');
            }
            if ["img", "audio", "video", "svg"].iter().any(|media| tag.starts_with(media)) {
                self.n_media.set(self.n_media.get() + 1);
            }
            text += after;
        }
        decode_entities(&text)
    }
}

/// Decodes numeric and common named HTML entities.
fn decode_entities(html: &str) -> String {
    let mut parts = html.split('&');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, after) = part.split_once(';').unwrap_or(("", part));
        let c = match name {
            "nbsp" => Some(' '),
            "lt" => Some('<'),
            "gt" => Some('>'),
            "quot" => Some('"'),
            "amp" => Some('&'),
            name => name.strip_prefix('#').and_then(|number| {
                let hex = number.strip_prefix(['x', 'X']);
                let code = hex.map_or_else(|| number.parse(), |hex| u32::from_str_radix(hex, 16));
                char::from_u32(code.ok()?)
            }),
        };
        match c {
            Some(c) => {
                text.push(c);
                text += after;
            }
            None => text.extend(["&", part]),
        }
    }
    text
}

/// Opening marker of a cloze deletion.
pub const CLOZE: &str = "{{c";

/// Converts a cloze note to a question whose answer is the deleted words. The original answer becomes the explanation.
pub fn expand_cloze(mut row: Vec<Field>) -> Vec<Field> {
    let Some(at) = row.iter().position(|field| field.name == "question" && field.text.contains(CLOZE)) else {
        return row;
    };
    let (question, deletions) = blank_deletions(&row[at].text);
    if deletions.is_empty() {
        return row;
    }

    for field in row.iter_mut().filter(|field| field.name == "answer") {
        field.name = "why";
    }
    let answer = Field { name: "answer", text: deletions.join(", "), ..row[at].clone() };
    row[at].text = question;
    row.push(answer);
    row
}

/// Replaces each cloze deletion with its hint in brackets. Returns the new text and the deleted words.
fn blank_deletions(text: &str) -> (String, Vec<String>) {
    let mut parts = text.split(CLOZE);
    let mut question = parts.next().unwrap_or_default().to_owned();
    let mut deletions = Vec::new();

    for part in parts {
        if let Some((cloze, after)) = part.split_once("}}")
            && let Some((_number, content)) = cloze.split_once("::")
        {
            let (word, hint) = content.split_once("::").unwrap_or((content, "…"));
            deletions.push(word.to_owned());
            question.extend(["[", hint, "]", after]);
        } else {
            question.extend([CLOZE, part]);
        }
    }
    (question, deletions)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_known_header_lines_are_skipped() {
        let header =
            FileHeader::parse("#separator:tab\n#html:true\n#tags column:3\n#include <stdio.h>\tIt copies a header\n");
        let expect =
            FileHeader { n_lines: 3, is_anki: true, is_html: true, separator: Some('\t'), metadata_columns: vec![2] };
        assert_eq!(header, expect);
        assert_eq!(FileHeader::parse("#define means: what?\tIt names a text\n"), FileHeader::default());
        assert_eq!(FileHeader::parse("# of nodes?,3\n"), FileHeader::default());
        assert_eq!(FileHeader::parse("sep=;\na;b\n").separator, Some(';'));
    }

    #[test]
    fn html_and_media_are_stripped() {
        let cleaner = CellCleaner { is_html: true, ..CellCleaner::default() };
        assert_eq!(cleaner.clean("5 &lt; 6<img src=\"a.png\"><br>&#8594; &copy; &amp;lt;"), "5 < 6\n→ &copy; &lt;");
        assert_eq!(cleaner.clean("yes[sound:a.mp3] [sound"), "yes [sound");
        assert_eq!(cleaner.n_media.get(), 2);
        assert_eq!(CellCleaner::default().clean("a < b > c &lt;"), "a < b > c &lt;");
    }

    #[test]
    fn cloze_deletions_become_the_answer() {
        let row =
            |text: &str| vec![Field { name: "question", n: 0, text: text.to_owned(), position: Default::default() }];
        let fields_of =
            |text: &str| expand_cloze(row(text)).into_iter().map(|field| field.text).collect::<Vec<_>>().join(" / ");
        assert_eq!(
            fields_of("{{c1::Two}} of three are a {{c2::majority::how many?}}."),
            "[…] of three are a [how many?]. / Two, majority"
        );
        assert_eq!(fields_of("a {{c1 b"), "a {{c1 b");
    }
}
