//! Turns imported texts into those of cards: without HTML and media, and with their indentation.

use std::cell::Cell;

use faultline_platform::file_import::html;

use super::anki::FileHeader;

/// Marks an Anki file's reference to a sound, up to the next `]`.
const SOUND: &str = "[sound:";
/// The width of a tab in indentation.
const TAB: &str = "    ";
/// How to flag the texts of a table as HTML.
pub const TABLE_HTML_FIX: &str = "begin a text file with the line `#html:true`";

/// Cleans the texts of one file, and collects what the user should be told.
#[derive(Default)]
pub struct Cleaner {
    /// Number of images and sounds dropped.
    n_media: Cell<usize>,
    has_typed_html: Cell<bool>,
}

impl Cleaner {
    /// Returns the text of a cell in a table that starts with `header`.
    pub fn cell(&self, cell: String, header: &FileHeader) -> String {
        let text = if header.is_anki { self.strip_sounds(&cell) } else { cell };
        if header.is_html { self.html(&text) } else { self.typed(text) }
    }

    /// Returns the text of some HTML.
    pub fn html(&self, html: &str) -> String {
        let converted = html::to_text(html);
        self.n_media.update(|n| n + converted.n_media);
        converted.text
    }

    /// Returns a text that is not flagged as HTML as it is, and records whether it looks like HTML.
    pub fn typed(&self, text: String) -> String {
        self.has_typed_html.update(|has| has || html::has_markup(&text));
        text
    }

    /// Returns the notes about the file. `html_fix` says how its format flags HTML.
    pub fn notes(&self, html_fix: &str) -> Vec<String> {
        let mut notes = Vec::new();
        match self.n_media.get() {
            0 => {}
            1 => notes.push("A picture or sound was left out: cards here have texts only.".to_owned()),
            n => notes.push(format!("{n} pictures and sounds were left out: cards here have texts only.")),
        }
        if self.has_typed_html.get() {
            notes.push(format!("Some texts have HTML, which is shown as typed. To have it converted, {html_fix}."));
        }
        notes
    }

    fn strip_sounds(&self, text: &str) -> String {
        let mut parts = text.split(SOUND);
        let mut remaining = parts.next().unwrap_or_default().to_owned();
        for part in parts {
            match part.split_once(']') {
                Some((_, after)) => {
                    self.n_media.update(|n| n + 1);
                    remaining += after;
                }
                None => remaining.extend([SOUND, part]),
            }
        }
        remaining
    }
}

/// Indents lines with non-breaking spaces, because a card collapses ordinary ones. The indentation that all lines share
/// is dropped, and so is a single space, which is a stray one.
pub fn keep_indentation(text: &str) -> String {
    let width = |line: &str| {
        let words = line.trim_start_matches([' ', '\t']);
        line[..line.len() - words.len()].replace('\t', TAB).len()
    };
    let shared = text.lines().filter(|line| !line.trim().is_empty()).map(width).min().unwrap_or_default();

    let indent = |line: &str| match width(line).saturating_sub(shared) {
        n if n > 1 && !line.trim().is_empty() => "\u{a0}".repeat(n) + line.trim_start(),
        _ => line.to_owned(),
    };
    text.lines().map(indent).collect::<Vec<_>>().join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn html_and_media_are_stripped() {
        let cleaner = Cleaner::default();
        let clean = |cell: &str| cleaner.cell(cell.to_owned(), &FileHeader::parse("#html:true"));
        assert_eq!(clean("5 &lt; 6<img src=\"a.png\"><br>&#8594; &copy; &amp;lt;"), "5 < 6\n→ © &lt;");
        assert_eq!(clean("yes[sound:a.mp3] [sound"), "yes [sound");
        assert_eq!(cleaner.notes(""), ["2 pictures and sounds were left out: cards here have texts only."]);
    }

    #[test]
    fn only_indentation_that_differs_is_kept() {
        for (text, expected) in [
            ("if a:\n    b()\n\tc()\n  \nd()", "if a:\n____b()\n____c()\n  \nd()"),
            ("  if a:\n    b()", "  if a:\n__b()"),
            ("a\n # b", "a\n # b"),
        ] {
            assert_eq!(keep_indentation(text).replace('\u{a0}', "_"), expected);
        }
    }
}
