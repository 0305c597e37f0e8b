//! Imports tables without a header row: Anki and Quizlet exports, pasted spreadsheet cells and dash-separated notes.
//!
//! ```text
//! failover⇥followers notice that the leader is silent
//! and elect another                   a line without a tab continues the answer above
//! What is a quorum?                   unless it is a question, which then lacks its answer
//! lease⇥a lock that ends⇥page 7       extra cells are ignored
//! ```
//!
//! The first two columns are the question and the answer. The user is asked to choose if the first row could be a
//! header in an unknown language, or if there are more columns.

use super::anki::{CLOZE, CellCleaner, FileHeader};
use super::spreadsheet::{HEADER_SEARCH_ROWS, escape_backslashes, parse_rows};
use crate::platform::file_import::delimited::{Row, Rows, SEPARATORS, unescape_formula};
use crate::platform::file_import::{Ambiguity, ImportBlocked, ImportOptions};
use crate::platform::query::truncate;
use crate::study::decks::{ImportError, ParsedDeck, Position};

/// Maximum length of a cell that could be a column header.
const HEADER_LEN_MAX: usize = 24;
/// Number of rows sampled to detect the layout.
const N_SAMPLE_ROWS: usize = 3;

const NO_CARDS: &str = "there are no cards in it; begin a table with a line of names such as `question,answer`, or write \
                        `Q:` and `A:` before the texts";

const NO_ANSWER: &str = "this question has no answer; add one after a tab";

/// Parses a table without a header row.
///
/// # Errors
/// Returns [`ImportBlocked::Ambiguous`] if the layout is ambiguous.
pub fn parse(text: &str, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    if let Some(table) = notes_to_table(text) {
        return parse(&table, options);
    }
    let header = FileHeader::parse(text);
    let is_possible = |separator: &char| header.separator.is_none_or(|known| known == *separator);
    for separator in SEPARATORS.into_iter().rev().filter(is_possible) {
        if let Some(table) = HeaderlessTable::detect(text, separator, &header) {
            return table.parse(&header, options);
        }
    }
    let mut parsed = ParsedDeck::default();
    parsed.push_error(ImportError { position: Position { line: 1, column: 1 }, message: NO_CARDS.to_owned() });
    Ok(parsed)
}

struct HeaderlessTable {
    separator: char,
    rows: Vec<Result<Row, ImportError>>,
    /// Indices of the first valid rows.
    sample: Vec<usize>,
    /// Non-empty columns, which are the candidates for question and answer.
    filled: Vec<usize>,
    /// What was skipped or joined.
    notes: Vec<String>,
}

impl HeaderlessTable {
    fn detect(text: &str, separator: char, header: &FileHeader) -> Option<HeaderlessTable> {
        let mut rows = Rows::new(text, separator).skip_to(header.n_lines + 1).collect::<Vec<_>>();
        let mut joined_note = None;
        if separator == '\t' {
            (rows, joined_note) = join_continuations(rows);
        }
        let is_cloze = |row: &Row| header.is_anki && row[0].0.contains(CLOZE);
        let is_wide = |row: &Result<Row, ImportError>| row.as_ref().is_ok_and(|row| row.len() > 1 || is_cloze(row));
        let start = rows.iter().position(is_wide).filter(|start| *start < HEADER_SEARCH_ROWS)?;
        // A single cell above multi-cell rows is a title. Requiring several such rows rules out prose with the odd
        // comma.
        if start > 0 && (rows.len() < start + 2 || !rows[start..].iter().take(N_SAMPLE_ROWS).all(is_wide)) {
            return None;
        }
        let title = rows.drain(..start).flatten().next().map(|mut row| row.swap_remove(0).0);
        let sample: Vec<usize> = (0..rows.len()).filter(|at| rows[*at].is_ok()).take(N_SAMPLE_ROWS).collect();
        let valid: Vec<&Row> = sample.iter().filter_map(|at| rows[*at].as_ref().ok()).collect();
        let n = valid.iter().map(|row| row.len()).min().unwrap_or_default();
        let has_text = |at: &usize| valid.iter().any(|row| !row[*at].0.trim().is_empty());
        let filled: Vec<usize> = (0..n).filter(|at| !header.metadata_columns.contains(at)).filter(has_text).collect();
        let has_cloze = valid.first().is_some_and(|row| is_cloze(row));
        let title_note =
            title.map(|title| format!("“{}” is above the cards, and was left out.", truncate(title.trim())));
        (filled.len() > 1 || has_cloze && filled.len() == 1).then_some(HeaderlessTable {
            separator,
            rows,
            sample,
            filled,
            notes: title_note.into_iter().chain(joined_note).collect(),
        })
    }

    fn parse(self, header: &FileHeader, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
        let HeaderlessTable { separator, rows, sample, filled, notes } = self;
        let valid: Vec<&Row> = sample.iter().filter_map(|at| rows[*at].as_ref().ok()).collect();
        let is_header = |at: &usize| valid[0][*at].0.len() <= HEADER_LEN_MAX && !valid[0][*at].0.contains('?');
        let is_unambiguous = header.is_anki || filled.len() == 2 && (valid.len() == 1 || !filled.iter().all(is_header));
        let Some(choice) = options.selection.or(is_unambiguous.then_some(0)) else {
            return Err(ImportBlocked::Ambiguous(first_card_prompt(&valid, &filled, options)));
        };
        let start = sample[(choice / HEADER_SEARCH_ROWS).min(sample.len() - 1)];
        let pair = choice % HEADER_SEARCH_ROWS;
        // With commas, an extra cell is an error in its row. With tabs or bars, extra cells are tags or page numbers.
        let n_columns = match separator {
            ',' | ';' if !header.is_anki => valid.iter().map(|row| row.len()).min(),
            _ => rows.iter().flatten().map(Vec::len).max(),
        };
        let mut columns = vec![None; n_columns.unwrap_or_default()];
        let question = filled[pair.min(filled.len().saturating_sub(2))];
        columns[question] = Some(("question", 0));
        if let Some(answer) = filled.get((pair + 1).min(filled.len() - 1)).filter(|answer| **answer != question) {
            columns[*answer] = Some(("answer", 0));
        }
        let is_extra = |(at, (text, _)): &(usize, &(String, Position))| {
            columns.get(*at) == Some(&None) && !header.metadata_columns.contains(at) && !text.trim().is_empty()
        };
        let extra = rows[start..].iter().flatten().find_map(|row| row.iter().enumerate().find(is_extra));
        let extra = extra.map(|(_, (text, _))| format!("Further cells were left out, such as “{}”.", truncate(text)));

        let mut parsed = ParsedDeck { notes: notes.into_iter().chain(extra).collect(), ..ParsedDeck::default() };
        let cleaner = CellCleaner { is_html: header.is_html, ..CellCleaner::default() };
        let decode = |cell| {
            let cell = unescape_formula(cell);
            escape_backslashes(if header.is_anki { cleaner.clean(&cell) } else { cell }, false)
        };
        parse_rows(&mut rows.into_iter().skip(start), &columns, separator, &decode, &mut parsed);
        parsed.notes.extend(cleaner.note());
        Ok(parsed)
    }
}

/// Appends each line without a tab to the previous cell, which is how Quizlet writes multi-line definitions.
/// Also returns a note about the first such line.
fn join_continuations(rows: Vec<Result<Row, ImportError>>) -> (Vec<Result<Row, ImportError>>, Option<String>) {
    let mut joined: Vec<Result<Row, ImportError>> = Vec::new();
    let mut note = None;
    let mut has_card = false;
    for row in rows {
        has_card |= row.as_ref().is_ok_and(|row| row.len() > 1);
        match (joined.last_mut(), row) {
            (_, Ok(row)) if has_card && row.len() == 1 && row[0].0.trim_end().ends_with('?') => {
                joined.push(Err(ImportError { position: row[0].1, message: NO_ANSWER.to_owned() }));
            }
            (Some(Ok(before)), Ok(row)) if row.len() == 1 && before.len() > 1 => {
                let line = truncate(row[0].0.trim());
                note.get_or_insert_with(|| {
                    format!("Lines without an answer, such as “{line}”, were added to the answer above them.")
                });
                if let Some((text, _)) = before.last_mut() {
                    text.extend(["\n", &row[0].0]);
                }
            }
            (_, row) => joined.push(row),
        }
    }
    (joined, note)
}

/// Converts `term – definition` notes, or Quizlet's semicolon-terminated cards, to tab-separated rows.
fn notes_to_table(text: &str) -> Option<String> {
    let text = text.trim_end_matches([';', '\n', ' ']);
    if text.contains(';') && text.split(';').all(|card| card.matches('\t').count() == 1) {
        return Some(text.replace(';', "\n"));
    }
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).collect();
    let is_table = SEPARATORS.iter().any(|separator| lines.iter().all(|line| line.contains(*separator)));
    // In a table, ` - ` is a minus sign.
    let mut dashes = [" – ", " — ", " - "].into_iter().take(if is_table { 2 } else { 3 });
    let is_separator = |dash: &&str| {
        let has_dash = |line: &&&str| line.split(SEPARATORS).next().is_some_and(|start| start.contains(dash));
        let n = lines.iter().filter(has_dash).count();
        // A definition may span several lines.
        let is_in_most_lines =
            !text.contains('\t') && n > 1 && 2 * n > lines.len() && lines.first().is_some_and(|line| has_dash(&line));
        n > 0 && n == lines.len() || is_in_most_lines
    };
    let dash = dashes.find(is_separator)?;
    Some(text.lines().map(|line| line.replacen(dash, "\t", 1) + "\n").collect())
}

/// Builds the prompt that asks which row and which columns hold the first card.
fn first_card_prompt(sample: &[&Row], filled: &[usize], options: ImportOptions) -> Ambiguity {
    let mut candidates = Vec::new();
    for (line, row) in sample.iter().take(2).enumerate() {
        for (pair, at) in filled.windows(2).take(3).enumerate() {
            let [question, answer] = [at[0], at[1]].map(|at| truncate(row[at].0.trim()));
            let options = ImportOptions { selection: Some(line * HEADER_SEARCH_ROWS + pair), ..options };
            candidates.push((format!("{question} → {answer}"), options));
        }
    }
    Ambiguity { question: "No column is named “question”. Which of these is the first card?", candidates }
}
