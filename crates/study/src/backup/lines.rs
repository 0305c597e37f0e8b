//! The lines of a backup that hold whole stored texts: decks, programs and the exam.
//!
//! ```text
//! faultline-progress-work,faultline.write.raft,1,1,[faultline-program%2c2%0afunction read(key) {}]
//! ```
//!
//! The cells are the storage key, the part's number, the number of parts, and the part. Earlier releases skip lines
//! with this prefix. A part survives a spreadsheet, and the importer's trimming and lower-casing, because it is short,
//! stands in brackets, and has its capitals, separators and quotes percent-encoded.

use std::fmt::Write;

use percent_encoding::percent_decode_str;

use crate::progress::storage::StoredTexts;

const PREFIX: &str = "faultline-progress-work,";
/// The length of a part in bytes, before encoding.
const PART_BYTES: usize = 1_000;

/// The stored texts in a backup.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Work {
    pub texts: StoredTexts,
    /// Whether any text was left out because one of its lines is damaged or missing.
    pub is_damaged: bool,
}

/// Formats stored texts as lines of a backup.
pub fn to_lines(texts: &StoredTexts) -> String {
    let mut lines = String::new();
    for (key, text) in texts {
        let n_parts = text.len().div_ceil(PART_BYTES);
        for (index, part) in text.as_bytes().chunks(PART_BYTES).enumerate() {
            // Writing to a string cannot fail.
            let _ = write!(lines, "{PREFIX}{key},{},{n_parts},[", index + 1);
            for byte in part {
                if byte.is_ascii_lowercase() || byte.is_ascii_digit() || b" .-_:=(){}<>/?!".contains(byte) {
                    lines.push(char::from(*byte));
                } else {
                    let _ = write!(lines, "%{byte:02x}");
                }
            }
            lines += "]\n";
        }
    }
    lines
}

/// Splits a backup into its lines of progress and its stored texts.
pub fn split(backup: &str) -> (String, Work) {
    let mut progress = String::new();
    let mut texts = StoredTexts::new();
    let mut n_part_lines = 0;
    let mut n_used_lines = 0;
    let mut partial = PartialText::default();

    for line in backup.split_inclusive('\n') {
        let Some(cells) = line.strip_prefix(PREFIX) else {
            progress += line;
            continue;
        };
        n_part_lines += 1;

        let Some(part) = parse_cells(cells) else { continue };
        if part.number == 1 {
            partial = PartialText { key: part.key, ..PartialText::default() };
        }
        let is_next = part.key == partial.key && part.number == partial.n_read + 1;
        if !is_next {
            continue;
        }

        partial.n_read = part.number;
        partial.bytes.extend(percent_decode_str(part.encoded));
        if part.number == part.n_parts
            && let Ok(text) = String::from_utf8(std::mem::take(&mut partial).bytes)
        {
            texts.push((part.key.to_owned(), text));
            n_used_lines += part.n_parts;
        }
    }

    (progress, Work { texts, is_damaged: n_used_lines < n_part_lines })
}

/// A stored text whose parts are still being read.
#[derive(Default)]
struct PartialText<'a> {
    key: &'a str,
    n_read: usize,
    bytes: Vec<u8>,
}

/// One line's part of a stored text.
struct TextPart<'a> {
    key: &'a str,
    /// Counts from 1.
    number: usize,
    n_parts: usize,
    encoded: &'a str,
}

fn parse_cells(cells: &str) -> Option<TextPart<'_>> {
    let mut cells = cells.trim_end().split(',');
    let key = cells.next()?;
    let number = cells.next()?.parse().ok()?;
    let n_parts = cells.next()?.parse().ok()?;
    let encoded = cells.next()?.strip_prefix('[')?.strip_suffix(']')?;
    Some(TextPart { key, number, n_parts, encoded })
}

#[cfg(test)]
mod tests {
    use faultline_platform::file_import::delimited::normalise_backup;
    use proptest::prelude::*;

    use super::*;
    use crate::progress::Progress;

    fn texts(first: &str) -> StoredTexts {
        vec![("faultline.write.a".to_owned(), first.to_owned()), ("faultline.decks".to_owned(), "card".to_owned())]
    }

    #[test]
    fn a_text_with_a_missing_or_damaged_line_is_left_out() {
        let lines = to_lines(&texts(&"é".repeat(PART_BYTES + 1)));
        assert_eq!(lines.lines().count(), 4);
        for (at, replacement) in (0..3).flat_map(|at| [(at, ""), (at, "faultline-progress-work,x,1,1,[cut")]) {
            let edited: Vec<&str> =
                lines.lines().enumerate().map(|(n, line)| if n == at { replacement } else { line }).collect();
            assert_eq!(split(&edited.join("\n")).1, Work { texts: texts("").split_off(1), is_damaged: true });
        }
    }

    proptest! {
        #[test]
        fn any_text_survives_a_spreadsheet_and_is_skipped_by_earlier_releases(
            text in "(1E\\+9|=|\\.0|[,;\"|%\t\r\n \\]]|\\PC){1,600}",
        ) {
            let progress = Progress::default().to_text();
            let backup = progress.clone() + &to_lines(&texts(&text));
            prop_assert_eq!(Progress::parse(&backup), Ok((Progress::default(), String::new())));
            for file in [backup.clone(), backup.replace('\n', ",,\r\n").replace(',', ";")] {
                let file = normalise_backup(file).expect("no time is rounded");
                prop_assert_eq!(split(&file), (progress.clone(), Work { texts: texts(&text), is_damaged: false }));
            }
        }

        #[test]
        fn arbitrary_lines_never_panic(text in "(\nfaultline-progress-work,k,[0-3],[0-3],\\[|\\]|%|ff|,|\\PC){0,40}") {
            prop_assert!(!split(&text).0.contains(&["\n", PREFIX].concat()));
        }
    }
}
