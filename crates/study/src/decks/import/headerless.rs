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

use faultline_platform::file_import::delimited::{Precedence, Row, Rows, SEPARATORS, find_separator, unescape_formula};
use faultline_platform::file_import::{Ambiguity, ImportBlocked, ImportOptions};
use faultline_platform::query::truncate;

use super::anki::{CLOZE, FileHeader};
use super::cleaning::{Cleaner, TABLE_HTML_FIX};
use super::spreadsheet::{HEADER_SEARCH_ROWS, escape_backslashes, is_delimiter_row, parse_rows};
use crate::decks::csv::Column;
use crate::decks::{ImportError, ParsedDeck};

/// Maximum length of a cell that could be a column header.
const HEADER_LEN_MAX: usize = 24;
/// Number of rows sampled to detect the layout.
const N_SAMPLE_ROWS: usize = 3;

const NO_ANSWER: &str = "this question has no answer; add one after a tab";

/// Parses a table without a header row. Returns `None` if the text is no table, and [`ImportBlocked::Ambiguous`] if its
/// layout is ambiguous.
pub fn parse(text: &str, options: ImportOptions) -> Option<Result<ParsedDeck, ImportBlocked>> {
    if let Some(table) = notes_to_table(text) {
        return parse(&table, options);
    }
    let header = FileHeader::parse(text);
    let table = find_separator(Precedence::CommaLast, |separator| HeaderlessTable::detect(text, separator, &header))?;
    Some(table.parse(&header, options))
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
        if header.separator.is_some_and(|declared| declared != separator) {
            return None;
        }

        let mut rows = Rows::new(text, separator).skip_to(header.n_lines + 1).collect::<Vec<_>>();
        rows.retain(|row| separator != '|' || !row.as_ref().is_ok_and(is_delimiter_row));
        let mut joined_note = None;
        if separator == '\t' {
            (rows, joined_note) = join_continuations(rows);
        }

        let start = first_card_row(&rows, header)?;
        let title = rows.drain(..start).flatten().next().map(|mut row| row.swap_remove(0).0);

        let sample: Vec<usize> = (0..rows.len()).filter(|at| rows[*at].is_ok()).take(N_SAMPLE_ROWS).collect();
        let valid = sampled_rows(&rows, &sample);
        let filled = filled_columns(&valid, header);
        // A cloze note has its answer inside its question.
        let n_needed = if valid.first().is_some_and(|row| is_cloze(row, header)) { 1 } else { 2 };
        if filled.len() < n_needed {
            return None;
        }

        let title_note =
            title.map(|title| format!("“{}” is above the cards, and was left out.", truncate(title.trim())));
        let notes = title_note.into_iter().chain(joined_note).collect();
        Some(HeaderlessTable { separator, rows, sample, filled, notes })
    }

    fn parse(self, header: &FileHeader, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
        let valid = sampled_rows(&self.rows, &self.sample);
        let choice = match options.selection {
            Some(choice) => choice,
            None if header.is_anki || self.is_unambiguous(&valid) => 0,
            None => return Err(ImportBlocked::Ambiguous(first_card_prompt(&valid, &self.filled))),
        };

        // The inverse of how `first_card_prompt` numbers its candidates.
        let start = self.sample[(choice / HEADER_SEARCH_ROWS).min(self.sample.len() - 1)];
        let columns = self.columns(&valid, choice % HEADER_SEARCH_ROWS, header);

        let mut parsed = ParsedDeck { notes: self.notes, ..ParsedDeck::default() };
        parsed.notes.extend(extra_cells_note(&self.rows[start..], &columns, header));

        let cleaner = Cleaner::default();
        let decode = |cell| escape_backslashes(cleaner.cell(unescape_formula(cell), header));
        parse_rows(&mut self.rows.into_iter().skip(start), &columns, self.separator, &decode, &mut parsed);
        parsed.notes.extend(cleaner.notes(TABLE_HTML_FIX));
        Ok(parsed)
    }

    /// Returns whether there is only one pair of columns, and the first of the `valid` rows must be a card.
    fn is_unambiguous(&self, valid: &[&Row]) -> bool {
        let could_be_name = |text: &str| text.len() <= HEADER_LEN_MAX && !text.contains('?');
        let could_be_header = |row: &Row| self.filled.iter().all(|at| could_be_name(&row[*at].0));
        self.filled.len() == 2 && (valid.len() == 1 || !could_be_header(valid[0]))
    }

    /// Returns the columns, with the question in the filled column of index `pair`, and the answer in the next.
    fn columns(&self, valid: &[&Row], pair: usize, header: &FileHeader) -> Vec<Column> {
        // With commas, an extra cell is an error in its row. With tabs or bars, extra cells are tags or page numbers.
        let n_columns = match self.separator {
            ',' | ';' if !header.is_anki => valid.iter().map(|row| row.len()).min(),
            _ => self.rows.iter().flatten().map(Vec::len).max(),
        };
        let mut columns = vec![None; n_columns.unwrap_or_default()];

        let filled = &self.filled;
        let question = filled[pair.min(filled.len().saturating_sub(2))];
        columns[question] = Some(("question", 0));

        // The first notes may all be clozes, which leave the column of the answers empty.
        let mut later = (question + 1..columns.len()).filter(|at| !header.metadata_columns.contains(at));
        let answer = if filled.len() > 1 { Some(filled[(pair + 1).min(filled.len() - 1)]) } else { later.next() };
        if let Some(answer) = answer {
            columns[answer] = Some(("answer", 0));
        }
        columns
    }
}

/// Returns the index of the first row that can be a card.
fn first_card_row(rows: &[Result<Row, ImportError>], header: &FileHeader) -> Option<usize> {
    let is_card = |row: &Result<Row, ImportError>| row.as_ref().is_ok_and(|row| row.len() > 1 || is_cloze(row, header));
    let start = rows.iter().position(is_card).filter(|start| *start < HEADER_SEARCH_ROWS)?;
    if start == 0 {
        return Some(start);
    }

    // A single cell above multi-cell rows is a title. Requiring several such rows rules out prose with the odd comma.
    let below = &rows[start..];
    let is_table = below.len() >= 2 && below.iter().take(N_SAMPLE_ROWS).all(is_card);
    is_table.then_some(start)
}

fn is_cloze(row: &Row, header: &FileHeader) -> bool {
    header.is_anki && row.iter().any(|(text, _)| text.contains(CLOZE))
}

fn sampled_rows<'a>(rows: &'a [Result<Row, ImportError>], sample: &[usize]) -> Vec<&'a Row> {
    sample.iter().filter_map(|at| rows[*at].as_ref().ok()).collect()
}

/// Returns the columns that all `rows` have and some fill, except those of metadata.
fn filled_columns(rows: &[&Row], header: &FileHeader) -> Vec<usize> {
    let n_columns = rows.iter().map(|row| row.len()).min().unwrap_or_default();
    let has_text = |at: &usize| rows.iter().any(|row| !row[*at].0.trim().is_empty());
    (0..n_columns).filter(|at| !header.metadata_columns.contains(at)).filter(has_text).collect()
}

/// Returns a note about the first text in an unused column.
fn extra_cells_note(rows: &[Result<Row, ImportError>], columns: &[Column], header: &FileHeader) -> Option<String> {
    let is_unused = |at: usize| columns.get(at) == Some(&None) && !header.metadata_columns.contains(&at);
    let mut cells = rows.iter().flatten().flat_map(|row| row.iter().enumerate());
    let (_, (text, _)) = cells.find(|(at, (text, _))| is_unused(*at) && !text.trim().is_empty())?;
    Some(format!("Further cells were left out, such as “{}”.", truncate(text)))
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
    let dashes: &[&str] = if is_table { &[" – ", " — "] } else { &[" – ", " — ", " - "] };
    let dash = dashes.iter().find(|dash| separates_notes(dash, text, &lines))?;
    Some(text.lines().map(|line| line.replacen(dash, "\t", 1) + "\n").collect())
}

/// Returns whether `dash` stands between terms and definitions. `lines` are those of `text` that are not blank.
fn separates_notes(dash: &str, text: &str, lines: &[&str]) -> bool {
    let has_dash = |line: &str| line.split(SEPARATORS).next().is_some_and(|start| start.contains(dash));
    let n = lines.iter().filter(|line| has_dash(line)).count();

    let is_in_all_lines = n > 0 && n == lines.len();
    // A definition may span several lines.
    let is_in_most_lines = n > 1 && 2 * n > lines.len() && has_dash(lines[0]) && !text.contains('\t');
    is_in_all_lines || is_in_most_lines
}

/// Builds the prompt that asks which row and which columns hold the first card.
fn first_card_prompt(sample: &[&Row], filled: &[usize]) -> Ambiguity {
    let mut candidates = Vec::new();
    for (line, row) in sample.iter().take(2).enumerate() {
        for (pair, at) in filled.windows(2).take(3).enumerate() {
            let [question, answer] = [at[0], at[1]].map(|at| truncate(row[at].0.trim()));
            let options = ImportOptions { selection: Some(line * HEADER_SEARCH_ROWS + pair) };
            candidates.push((format!("{question} → {answer}"), options));
        }
    }
    Ambiguity { question: "No column is named “question”. Which of these is the first card?", candidates }
}
