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
pub struct Head {
    pub n_lines: usize,
    pub is_anki: bool,
    pub is_html: bool,
    pub separator: Option<char>,
    /// 0-based indices of metadata columns, such as tags and deck names.
    pub others: Vec<usize>,
}

impl Head {
    /// Parses Anki's header lines, and the `sep=;` line that spreadsheets write.
    pub fn of(text: &str) -> Head {
        let mut head = Head::default();
        for line in text.lines() {
            let note = line.strip_prefix('#').and_then(|note| note.split_once(':'));
            let (key, value) = match (note, line.strip_prefix("sep=")) {
                (Some((key, value)), _) if is_known(key) => (key.trim(), value.trim_end()),
                (_, Some(sign)) => ("separator", sign),
                _ => break,
            };
            // This line holds the column names, so it belongs to the table.
            if key == "columns" {
                break;
            }
            head.n_lines += 1;
            head.is_anki |= line.starts_with('#');
            head.is_html |= key == "html" && value == "true";
            if key == "separator" {
                head.separator = separator(value);
            }
            let column = key.ends_with(" column").then(|| value.trim().parse::<usize>().ok()).flatten();
            head.others.extend(column.and_then(|n| n.checked_sub(1)));
        }
        head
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
    Some(named).filter(|sign| SEPARATORS.contains(sign))
}

/// Strips HTML and media references from cells, and counts the media dropped.
#[derive(Default)]
pub struct Words {
    pub is_html: bool,
    /// Number of images and sounds dropped.
    pub n_left_out: Cell<usize>,
}

impl Words {
    /// Returns a cell's plain text, preserving line breaks.
    pub fn of(&self, cell: &str) -> String {
        let text = self.without(cell, "[sound:", "]");
        if self.is_html { self.without_tags(&text) } else { text }
    }

    /// Returns a note about the dropped media, if there were any.
    pub fn note(&self) -> Option<String> {
        match self.n_left_out.get() {
            0 => None,
            1 => Some("A picture or sound was left out: cards here have texts only.".to_owned()),
            n => Some(format!("{n} pictures and sounds were left out: cards here have texts only.")),
        }
    }

    /// Removes and counts every span between the markers `from` and `to`.
    fn without(&self, text: &str, from: &str, to: &str) -> String {
        let mut parts = text.split(from);
        let mut left = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.split_once(to) {
                Some((_, after)) => {
                    self.n_left_out.set(self.n_left_out.get() + 1);
                    left += after;
                }
                None => left.extend([from, part]),
            }
        }
        left
    }

    fn without_tags(&self, html: &str) -> String {
        let mut parts = html.split('<');
        let mut text = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            let (tag, after) = part.split_once('>').unwrap_or(("", part));
            if ["br", "div", "/div", "/p", "li", "/tr"].iter().any(|line| tag.starts_with(line)) {
                text.push('\n');
            }
            if ["img", "audio", "video", "svg"].iter().any(|picture| tag.starts_with(picture)) {
                self.n_left_out.set(self.n_left_out.get() + 1);
            }
            text += after;
        }
        with_letters(&text)
    }
}

/// Decodes numeric and common named HTML entities.
fn with_letters(html: &str) -> String {
    let mut parts = html.split('&');
    let mut text = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, after) = part.split_once(';').unwrap_or(("", part));
        let letter = match name {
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
        match letter {
            Some(letter) => {
                text.push(letter);
                text += after;
            }
            None => text.extend(["&", part]),
        }
    }
    text
}

/// Opening marker of a cloze deletion.
pub const GAP: &str = "{{c";

/// Converts a cloze note to a question whose answer is the deleted words. The original answer becomes the explanation.
pub fn with_gaps(mut row: Vec<Field>) -> Vec<Field> {
    let Some(at) = row.iter().position(|field| field.name == "question" && field.text.contains(GAP)) else {
        return row;
    };
    let (mut question, mut hidden) = (String::new(), Vec::new());
    let mut parts = row[at].text.split(GAP);
    question += parts.next().unwrap_or_default();
    for part in parts {
        let words = part.split_once("}}").and_then(|(inner, after)| Some((inner.split_once("::")?.1, after)));
        match words {
            Some((inner, after)) => {
                let (word, hint) = inner.split_once("::").unwrap_or((inner, "…"));
                hidden.push(word.to_owned());
                question.extend(["[", hint, "]", after]);
            }
            None => question.extend([GAP, part]),
        }
    }
    if hidden.is_empty() {
        return row;
    }
    for field in row.iter_mut().filter(|field| field.name == "answer") {
        field.name = "why";
    }
    let answer = Field { name: "answer", text: hidden.join(", "), ..row[at].clone() };
    row[at].text = question;
    row.push(answer);
    row
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_lines_about_the_file_are_no_cards() {
        let head = Head::of("#separator:tab\n#html:true\n#tags column:3\n#include <stdio.h>\tIt copies a header\n");
        let expect = Head { n_lines: 3, is_anki: true, is_html: true, separator: Some('\t'), others: vec![2] };
        assert_eq!(head, expect);
        assert_eq!(Head::of("#define means: what?\tIt names a text\n"), Head::default());
        assert_eq!(Head::of("# of nodes?,3\n"), Head::default());
        assert_eq!(Head::of("sep=;\na;b\n").separator, Some(';'));
    }

    #[test]
    fn words_are_taken_out_of_what_has_pictures() {
        let words = Words { is_html: true, ..Words::default() };
        assert_eq!(words.of("5 &lt; 6<img src=\"a.png\"><br>&#8594; &copy; &amp;lt;"), "5 < 6\n→ &copy; &lt;");
        assert_eq!(words.of("yes[sound:a.mp3] [sound"), "yes [sound");
        assert_eq!(words.n_left_out.get(), 2);
        assert_eq!(Words::default().of("a < b > c &lt;"), "a < b > c &lt;");
    }

    #[test]
    fn a_text_with_gaps_asks_for_what_is_in_them() {
        let row = |text: &str| vec![Field { name: "question", n: 0, text: text.to_owned(), place: Default::default() }];
        let fields_of =
            |text: &str| with_gaps(row(text)).into_iter().map(|field| field.text).collect::<Vec<_>>().join(" / ");
        assert_eq!(
            fields_of("{{c1::Two}} of three are a {{c2::majority::how many?}}."),
            "[…] of three are a [how many?]. / Two, majority"
        );
        assert_eq!(fields_of("a {{c1 b"), "a {{c1 b");
    }
}
