//! Handles Anki's plain-text export: header lines and cloze deletions.
//!
//! ```text
//! #separator:tab
//! #html:true
//! What is shown?<img src="a.png">⇥A ring[sound:a.mp3]
//! Two of three are a {{c1::majority}}.
//! ```
//!
//! Only lines with a known key are headers. Any other line starting with `#` is a card.

use faultline_platform::file_import::delimited::SEPARATORS;

use crate::decks::card_draft::Field;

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
        // Cloze notes are also pasted without a header.
        let starts_with_cloze = text.trim_start().lines().next().is_some_and(|line| line.contains(CLOZE));
        let mut header = FileHeader { is_anki: starts_with_cloze, ..FileHeader::default() };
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

/// Replaces each cloze deletion with its hint in brackets. Returns the new text and the deleted words. A deletion within
/// another is part of that one's words.
fn blank_deletions(text: &str) -> (String, Vec<String>) {
    let mut question = String::new();
    let mut deletions = Vec::new();
    // Where each deletion that is still open starts in `question`, with its marker.
    let mut open: Vec<(usize, &str)> = Vec::new();

    let mut rest = text;
    while let Some(c) = rest.chars().next() {
        if let Some(after) = rest.strip_prefix("}}")
            && let Some((start, marker)) = open.pop()
        {
            let deletion = question.split_off(start);
            let content = &deletion[marker.len()..];
            let (words, hint) = content.split_once("::").unwrap_or((content, "…"));
            if open.is_empty() {
                deletions.push(words.to_owned());
                question.extend(["[", hint, "]"]);
            } else {
                question += words;
            }
            rest = after;
            continue;
        }

        open.extend(opening_marker(rest).map(|marker| (question.len(), marker)));
        question.push(c);
        rest = &rest[c.len_utf8()..];
    }
    (question, deletions)
}

/// Returns the marker with which a text starts, such as `{{c1::`.
fn opening_marker(text: &str) -> Option<&str> {
    let after_numbers = text.strip_prefix(CLOZE)?.trim_start_matches(|c: char| c.is_ascii_digit() || c == ',');
    let content = after_numbers.strip_prefix("::")?;
    Some(&text[..text.len() - content.len()])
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
    fn cloze_deletions_become_the_answer() {
        let row =
            |text: &str| vec![Field { name: "question", n: 0, text: text.to_owned(), position: Default::default() }];
        let fields_of =
            |text: &str| expand_cloze(row(text)).into_iter().map(|field| field.text).collect::<Vec<_>>().join(" / ");
        assert_eq!(
            fields_of("{{c1::Two}} of three are a {{c2::majority::how many?}}."),
            "[…] of three are a [how many?]. / Two, majority"
        );
        assert_eq!(fields_of("{{c1::A {{c2::majority::who?}} of votes}} wins."), "[…] wins. / A majority of votes");
        assert_eq!(fields_of("a {{c1 b"), "a {{c1 b");
    }
}
