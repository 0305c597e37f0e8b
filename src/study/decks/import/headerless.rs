//! Imports tables without a header row: Anki and Quizlet exports, pasted spreadsheet cells and dash-separated notes.
//!
//! ```text
//! failover⇥followers notice that the leader is silent
//! and elect another                   a line without a tab continues the answer above
//! lease⇥a lock that ends⇥page 7       extra cells are ignored
//! ```
//!
//! The first two columns are the question and the answer. The user is asked to choose if the first row could be a header
//! in an unknown language, or if there are more columns.

use super::anki::{GAP, Head, Words};
use super::spreadsheet::{N_ABOVE, cards, literal};
use crate::platform::file_import::delimited::{Row, Rows, SEPARATORS, unguarded};
use crate::platform::file_import::{Doubt, Reading, Unread};
use crate::platform::query::shortened;
use crate::study::decks::{Fault, Place, Read};

/// Maximum length of a cell that could be a column header.
const NAME_MAX: usize = 24;
/// Number of rows sampled to detect the layout.
const N_LOOKED_AT: usize = 3;

const NO_CARDS: &str = "there are no cards in it; begin a table with a line of names such as `question,answer`, or write \
                        `Q:` and `A:` before the texts";

/// Parses a table without a header row.
///
/// # Errors
/// Returns a [`Doubt`] if the layout is ambiguous.
pub fn read(text: &str, reading: Reading) -> Result<Read, Unread> {
    if let Some(table) = of_notes(text) {
        return read(&table, reading);
    }
    let head = Head::of(text);
    let is_possible = |separator: &char| head.separator.is_none_or(|known| known == *separator);
    for separator in SEPARATORS.into_iter().rev().filter(is_possible) {
        if let Some(table) = Table::of(text, separator, &head) {
            return table.read(&head, reading);
        }
    }
    let mut read = Read::default();
    read.note(Fault { place: Place { line: 1, column: 1 }, what: NO_CARDS.to_owned() });
    Ok(read)
}

struct Table {
    separator: char,
    rows: Vec<Result<Row, Fault>>,
    /// Indices of the first valid rows.
    first: Vec<usize>,
    /// Non-empty columns, which are the candidates for question and answer.
    filled: Vec<usize>,
    /// Note about a title line that was skipped.
    above: Option<String>,
}

impl Table {
    fn of(text: &str, separator: char, head: &Head) -> Option<Table> {
        let mut rows = Rows::new(text, separator).skip_to(head.n_lines + 1).collect::<Vec<_>>();
        if separator == '\t' {
            rows = joined(rows);
        }
        let is_gap = |row: &Row| head.is_anki && row[0].0.contains(GAP);
        let is_wide = |row: &Result<Row, Fault>| row.as_ref().is_ok_and(|row| row.len() > 1 || is_gap(row));
        let start = rows.iter().position(is_wide).filter(|start| *start < N_ABOVE)?;
        // A single cell above multi-cell rows is a title. Requiring several such rows rules out prose with the odd
        // comma.
        if start > 0 && (rows.len() < start + 2 || !rows[start..].iter().take(N_LOOKED_AT).all(is_wide)) {
            return None;
        }
        let title = rows.drain(..start).flatten().next().map(|mut row| row.swap_remove(0).0);
        let first: Vec<usize> = (0..rows.len()).filter(|at| rows[*at].is_ok()).take(N_LOOKED_AT).collect();
        let sound: Vec<&Row> = first.iter().filter_map(|at| rows[*at].as_ref().ok()).collect();
        let n = sound.iter().map(|row| row.len()).min().unwrap_or_default();
        let says = |at: &usize| sound.iter().any(|row| !row[*at].0.trim().is_empty());
        let filled: Vec<usize> = (0..n).filter(|at| !head.others.contains(at)).filter(says).collect();
        let has_gaps = sound.first().is_some_and(|row| is_gap(row));
        let above =
            title.map(|title| format!("“{}” stands above the cards, and was left out.", shortened(title.trim())));
        (filled.len() > 1 || has_gaps && filled.len() == 1).then_some(Table { separator, rows, first, filled, above })
    }

    fn read(self, head: &Head, reading: Reading) -> Result<Read, Unread> {
        let Table { separator, rows, first, filled, above } = self;
        let sound: Vec<&Row> = first.iter().filter_map(|at| rows[*at].as_ref().ok()).collect();
        let is_name = |at: &usize| sound[0][*at].0.len() <= NAME_MAX && !sound[0][*at].0.contains('?');
        let is_sure = head.is_anki || filled.len() == 2 && (sound.len() == 1 || !filled.iter().all(is_name));
        let Some(part) = reading.part.or(is_sure.then_some(0)) else {
            return Err(Unread::Doubt(which(&sound, &filled, reading)));
        };
        let (start, pair) = (first[(part / N_ABOVE).min(first.len() - 1)], part % N_ABOVE);
        // With commas, an extra cell is an error in its row. With tabs or bars, extra cells are tags or page numbers.
        let n_columns = match separator {
            ',' | ';' if !head.is_anki => sound.iter().map(|row| row.len()).min(),
            _ => rows.iter().flatten().map(Vec::len).max(),
        };
        let mut columns = vec![None; n_columns.unwrap_or_default()];
        let question = filled[pair.min(filled.len().saturating_sub(2))];
        columns[question] = Some(("question", 0));
        if let Some(answer) = filled.get((pair + 1).min(filled.len() - 1)).filter(|answer| **answer != question) {
            columns[*answer] = Some(("answer", 0));
        }
        let is_beside = |(at, (text, _)): &(usize, &(String, Place))| {
            columns.get(*at) == Some(&None) && !head.others.contains(at) && !text.trim().is_empty()
        };
        let beside = rows[start..].iter().flatten().find_map(|row| row.iter().enumerate().find(is_beside));
        let beside =
            beside.map(|(_, (text, _))| format!("Further cells were left out, such as “{}”.", shortened(text)));

        let mut read = Read { notes: above.into_iter().chain(beside).collect(), ..Read::default() };
        let words = Words { is_html: head.is_html, ..Words::default() };
        let cell_text = |cell| {
            let cell = unguarded(cell);
            literal(if head.is_anki { words.of(&cell) } else { cell }, false)
        };
        cards(&mut rows.into_iter().skip(start), &columns, separator, &cell_text, &mut read);
        read.notes.extend(words.note());
        Ok(read)
    }
}

/// Appends each line without a tab to the previous cell, which is how Quizlet writes multi-line definitions.
fn joined(rows: Vec<Result<Row, Fault>>) -> Vec<Result<Row, Fault>> {
    let mut joined: Vec<Result<Row, Fault>> = Vec::new();
    for row in rows {
        match (joined.last_mut(), row) {
            (Some(Ok(before)), Ok(row)) if row.len() == 1 && before.len() > 1 => {
                if let Some((text, _)) = before.last_mut() {
                    text.extend(["\n", &row[0].0]);
                }
            }
            (_, row) => joined.push(row),
        }
    }
    joined
}

/// Converts `term – definition` notes, or Quizlet's semicolon-terminated cards, to tab-separated rows.
fn of_notes(text: &str) -> Option<String> {
    let text = text.trim_end_matches([';', '\n', ' ']);
    if text.contains(';') && text.split(';').all(|card| card.matches('\t').count() == 1) {
        return Some(text.replace(';', "\n"));
    }
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let is_table = SEPARATORS.iter().any(|separator| lines.iter().all(|line| line.contains(*separator)));
    // In a table, ` - ` is a minus sign.
    let mut dashes = [" – ", " — ", " - "].into_iter().take(if is_table { 2 } else { 3 });
    let is_it = |dash: &&str| {
        let has_it = |line: &&&str| line.split(SEPARATORS).next().is_some_and(|start| start.contains(dash));
        let n = lines.iter().filter(has_it).count();
        // A definition may span several lines.
        let is_most =
            !text.contains('\t') && n > 1 && 2 * n > lines.len() && lines.first().is_some_and(|line| has_it(&line));
        n > 0 && n == lines.len() || is_most
    };
    let dash = dashes.find(is_it)?;
    Some(text.lines().map(|line| line.replacen(dash, "\t", 1) + "\n").collect())
}

/// Builds the prompt that asks which row and which columns hold the first card.
fn which(first: &[&Row], filled: &[usize], reading: Reading) -> Doubt {
    let mut answers = Vec::new();
    for (line, row) in first.iter().take(2).enumerate() {
        for (pair, at) in filled.windows(2).take(3).enumerate() {
            let [question, answer] = [at[0], at[1]].map(|at| shortened(row[at].0.trim()));
            let reading = Reading { part: Some(line * N_ABOVE + pair), ..reading };
            answers.push((format!("{question} → {answer}"), reading));
        }
    }
    Doubt { question: "No column is named “question”. Which of these is the first card?", answers }
}
