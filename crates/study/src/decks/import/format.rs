//! Decides which importer reads a text.
//!
//! Notes and tables have no mark that tells them apart, so the text is read both ways, and the fuller reading wins.

use faultline_platform::file_import::{ImportBlocked, ImportOptions, SHEET_MARKER};

use super::{gift, headerless, notes, plain_text, spreadsheet};
use crate::decks::{BYTES_MAX, DraftKind, ParsedDeck, SAVED_BYTES_MAX, csv};

/// Parses a text in any format but TOML. An invalid card is skipped with an error.
///
/// # Errors
/// Returns `ImportBlocked::Ambiguous` if the user has to choose an interpretation.
pub fn parse(text: &str, options: ImportOptions) -> Result<ParsedDeck, ImportBlocked> {
    let is_saved_deck = csv::is_saved_deck(text);
    let bytes_max = if is_saved_deck { SAVED_BYTES_MAX } else { BYTES_MAX };
    if text.len() > bytes_max {
        return Ok(ParsedDeck::too_long(text.len(), bytes_max));
    }
    if text.starts_with(SHEET_MARKER) {
        return spreadsheet::parse_workbook(text, options);
    }
    if is_saved_deck && let Some(deck) = spreadsheet::parse(text) {
        return Ok(deck);
    }

    let notes = notes::parse(text);
    if let Some(deck) = spreadsheet::parse(text).or_else(|| gift::parse(text)).or_else(|| plain_text::parse(text)) {
        return Ok(if beats_named_format(&notes, &deck) { notes } else { deck });
    }

    // No table would beat these notes, and reading a long text as one is slow.
    if !notes.cards.is_empty() && !text.contains('\t') && reads_most_lines(&notes, text) {
        return Ok(notes);
    }

    let table = headerless::parse(text, options);
    if notes.cards.is_empty()
        && !is_clean(table.as_ref())
        && let Some(glossary) = notes::parse_glossary(text)
    {
        return Ok(glossary);
    }
    match table {
        Some(table) if !beats_table(&notes, &table, text) => table,
        _ => Ok(notes),
    }
}

/// Returns whether notes read a text better than a format that has announced itself, with a header row or with labels.
fn beats_named_format(notes: &ParsedDeck, other: &ParsedDeck) -> bool {
    if notes.cards.len() > other.cards.len() {
        return notes.n_questions() > other.n_questions() || other.n_errors >= other.cards.len();
    }

    // Labelled lines would add a heading, and the text below it, to the answer above, and would find labels in code.
    let is_misread = notes.has_sections || other.n_questions() > notes.n_questions();
    let has_only_answers = other.cards.iter().all(|card| card.kind == DraftKind::Recall && card.why.is_empty());
    !notes.cards.is_empty() && notes.cards.len() == other.cards.len() && has_only_answers && is_misread
}

/// Returns whether notes read a text better than a table without a header row, which any prose with commas resembles.
fn beats_table(notes: &ParsedDeck, table: &Result<ParsedDeck, ImportBlocked>, text: &str) -> bool {
    let reads_most_lines = reads_most_lines(notes, text);
    let is_clean_table = is_clean(Some(table));

    if notes.cards.is_empty() {
        return !is_clean_table && (notes.has_sections || !notes.unanswered.is_empty() && reads_most_lines);
    }
    let has_tab_columns = is_clean_table && text.lines().any(|line| line.trim().contains('\t'));
    !has_tab_columns && reads_most_lines || notes.has_sections
}

fn is_clean(table: Option<&Result<ParsedDeck, ImportBlocked>>) -> bool {
    matches!(table, Some(Ok(table)) if table.cards.len() > table.n_errors)
}

fn reads_most_lines(notes: &ParsedDeck, text: &str) -> bool {
    2 * notes.outside_lines.len() < text.lines().filter(|line| !line.trim().is_empty()).count()
}
