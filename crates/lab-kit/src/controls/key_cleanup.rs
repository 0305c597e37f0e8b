//! Finds what a spreadsheet probably added to a list of keys: a total row, or spaces around the keys.
//!
//! Either could also be intended, and both change the placement, so the user decides. A list in a URL is never checked,
//! because it has to keep its result.

use std::iter::once;

use csv::Terminator;
use faultline_model::partitioning::placement::key_import::{ImportedKeys, Reader};
use faultline_platform::file_import::delimited::write_rows;
use faultline_platform::query::truncate;

/// Labels of summary rows, in lower case.
const SUMMARY_LABELS: &str =
    "total|totals|grand total|subtotal|sum|average|summe|gesamt|gesamtergebnis|totale|totaal|somme|suma|合計|合计";
/// The number of rows at the end that may be summaries. So may the first row.
const FOOTER_ROWS: usize = 3;
/// The fewest keys for which a last row that equals the sum of the others is unlikely to be a coincidence.
const KEYS_MIN_FOR_SUM: usize = 4;

/// A correction to offer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Cleanup {
    /// Removes the summary rows with these key indices.
    DropSummaries(Vec<usize>),
    /// Trims all keys. Contains the index of the first padded key.
    Trim(usize),
}

impl Cleanup {
    /// Returns the first correction that applies and comes after the one that the user has just answered.
    pub fn next(imported: &ImportedKeys, answered: Option<&Cleanup>) -> Option<Cleanup> {
        let summaries = if answered.is_none() { summary_rows(imported) } else { Vec::new() };
        match answered {
            Some(Cleanup::Trim(_)) => None,
            _ if !summaries.is_empty() => Some(Cleanup::DropSummaries(summaries)),
            _ => imported.keys.iter().position(|key| trim(key) != key).map(Cleanup::Trim),
        }
    }

    /// Returns the question, and the labels of the buttons that accept and decline the correction.
    pub fn prompt(&self, imported: &ImportedKeys) -> (&'static str, [String; 2]) {
        let quoted = |key: &[u8]| format!("“{}”", truncate(&String::from_utf8_lossy(key)));
        match self {
            Cleanup::DropSummaries(rows) => {
                let names: Vec<String> = rows.iter().map(|at| quoted(imported.keys.get(*at))).collect();
                let names = names.join(" and ");
                let question = "This list seems to include a total row. As a key, it would distort the load.";
                (question, [format!("Leave out {names}"), format!("Keep {names}")])
            }
            Cleanup::Trim(at) => {
                let question = "Some keys start or end with a space. That changes their hash, and so their server.";
                let example = quoted(trim(imported.keys.get(*at)));
                (question, [format!("Remove the spaces around keys such as {example}"), "Keep the spaces".to_owned()])
            }
        }
    }

    /// Returns the corrected list. Keys that become equal are merged, as in any import.
    pub fn apply(&self, imported: &ImportedKeys) -> ImportedKeys {
        let kept = imported.keys.iter().enumerate().filter_map(|(at, key)| match self {
            Cleanup::DropSummaries(rows) => (!rows.contains(&at)).then_some((at, key)),
            Cleanup::Trim(_) => Some((at, trim(key))),
        });
        let csv = write_csv(imported, kept);
        let mut reader = Reader::new(csv.len());
        reader.feed(csv.as_bytes());
        let corrected = reader.finish();
        ImportedKeys {
            format: imported.format,
            n_rows: imported.n_rows,
            n_bad: imported.n_bad + corrected.n_bad,
            n_duplicates: imported.n_duplicates + corrected.n_duplicates,
            bad: imported.bad.clone(),
            ..corrected
        }
    }
}

fn trim(key: &[u8]) -> &[u8] {
    str::from_utf8(key).map_or(key, |key| key.trim().as_bytes())
}

/// Returns the indices of the keys that look like summaries, by their label or because their numbers are column sums.
fn summary_rows(imported: &ImportedKeys) -> Vec<usize> {
    let n_keys = imported.keys.len();
    let may_be_sum = |at: usize| at + 1 == n_keys && n_keys >= KEYS_MIN_FOR_SUM;
    let is_sum = |at: usize| may_be_sum(at) && is_sum_of_rows_above(imported, at);
    let is_first_or_footer = |at: usize| at == 0 || at + FOOTER_ROWS >= n_keys;
    let rows: Vec<usize> = (0..n_keys)
        .filter(|at| n_keys > 1 && is_first_or_footer(*at))
        .filter(|at| is_summary_label(imported.keys.get(*at)) || is_sum(*at))
        .collect();

    let leaves_a_key = rows.len() < n_keys;
    if leaves_a_key { rows } else { Vec::new() }
}

fn is_summary_label(key: &[u8]) -> bool {
    let key = trim(key);
    let key = key.strip_suffix(b":").unwrap_or(key);
    SUMMARY_LABELS.split('|').any(|label| key.eq_ignore_ascii_case(label.as_bytes()))
}

/// Returns whether each number in a row is the sum of its column so far, and not all of them are zero.
fn is_sum_of_rows_above(imported: &ImportedKeys, at: usize) -> bool {
    let columns = || [&imported.reads, &imported.writes, &imported.bytes].into_iter().flatten();
    let sum_above = |column: &[u32]| column[..at].iter().copied().map(u64::from).sum::<u64>();
    columns().any(|column| column[at] > 0) && columns().all(|column| sum_above(column) == u64::from(column[at]))
}

/// Serialises keys, each with the index of its numbers in `imported`, as CSV with a header.
pub fn write_csv<'a>(imported: &ImportedKeys, keys: impl Iterator<Item = (usize, &'a [u8])>) -> String {
    let columns = [("reads", &imported.reads), ("writes", &imported.writes), ("bytes", &imported.bytes)];
    let columns = columns.into_iter().filter_map(|(name, column)| Some((name, column.as_ref()?)));
    let header = once("key").chain(columns.clone().map(|(name, _)| name)).map(str::to_owned).collect();
    let rows = keys.map(|(at, key)| {
        let numbers = columns.clone().map(|(_, column)| column[at].to_string());
        once(String::from_utf8_lossy(key).into_owned()).chain(numbers).collect()
    });

    let mut text = write_rows(once(header).chain(rows), b',', Terminator::Any(b'\n'));
    // In a link, the last line break would only take room.
    text.pop();
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const CLEAN: &str = "key,reads,writes,bytes\nalice,30,2,1200\nbob,5,1,800\ncarol,2500,40,15000\ndave,12,3,300\n\
                         erin,7,0,4200";

    fn read(text: &str) -> ImportedKeys {
        let mut reader = Reader::new(text.len());
        reader.feed(text.as_bytes());
        reader.finish()
    }

    /// Accepts every correction. Returns the labels of the buttons pressed, and the resulting list.
    fn accept_all(text: &str) -> (Vec<String>, String) {
        let (mut imported, mut answered, mut labels) = (read(text), None, Vec::new());
        while let Some(cleanup) = Cleanup::next(&imported, answered.as_ref()) {
            labels.push(cleanup.prompt(&imported).1[0].clone());
            (imported, answered) = (cleanup.apply(&imported), Some(cleanup));
        }
        (labels, write_csv(&imported, imported.keys.iter().enumerate()))
    }

    #[test]
    fn a_total_row_is_recognised_by_its_label_or_its_sums() {
        let sample = include_str!("../../../../tests/samples/keys-total-row.csv");
        for (text, label) in [
            (sample.to_owned(), "Leave out “Total”"),
            (sample.replace("Total", "Yhteensä"), "Leave out “Yhteensä”"),
            (format!("{sample}AVERAGE:,511,9,4300"), "Leave out “Total” and “AVERAGE:”"),
            (CLEAN.replace("alice", "Sum,1,1,1\nalice"), "Leave out “Sum”"),
        ] {
            assert_eq!(accept_all(&text), (vec![label.to_owned()], CLEAN.to_owned()), "{text}");
        }
    }

    #[test]
    fn padded_keys_are_trimmed_and_merged() {
        let label = vec!["Remove the spaces around keys such as “alice”".to_owned()];
        assert_eq!(accept_all(include_str!("../../../../tests/samples/keys-padded.csv")), (label, CLEAN.to_owned()));
        assert_eq!(accept_all("a,1\na\u{a0},2\nb,9\nTotal,12").1, "key,reads\na,3\nb,9");
    }

    #[test]
    fn a_declined_correction_is_not_offered_again() {
        let imported = read("a \nb\nTotal");
        let first = Cleanup::next(&imported, None);
        let second = Cleanup::next(&imported, first.as_ref());
        assert_eq!((&first, &second), (&Some(Cleanup::DropSummaries(vec![2])), &Some(Cleanup::Trim(0))));
        assert_eq!(Cleanup::next(&imported, second.as_ref()), None);
    }

    #[test]
    fn ordinary_lists_need_no_question() {
        for text in [CLEAN, "total", "a,1\nb,1", "a,0\nb,0\nc,0\nd,0", "a\ntotal\nb\nc\nd", "New York\nsubtotal-7"] {
            assert_eq!(Cleanup::next(&read(text), None), None, "{text}");
        }
    }
}
