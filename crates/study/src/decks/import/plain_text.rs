//! Imports plain-text quizzes: `Q:`/`A:` labelled lines, and the Aiken format.
//!
//! ```text
//! Q: What is a lease?              What is a quorum?
//! A: A lock that ends              A. One server
//! Why: Its holder may crash.       B. A majority
//!                                  ANSWER: B
//! ```
//!
//! The right-hand example is Aiken, which Moodle and other systems read. The labels are the same as a table's column
//! headers (see `column_names`). An unlabelled line continues the previous field.

use super::column_names::{self, OPTION};
use super::spreadsheet::{build_cards, escape_backslashes};
use crate::decks::card_draft::{Field, UNNUMBERED};
use crate::decks::csv::Column;
use crate::decks::{ImportError, ParsedDeck, Position, Unanswered};

/// Maximum length of a label.
const LABEL_LEN_MAX: usize = 24;

/// Parses a plain-text quiz. Returns `None` if the text is in another format.
pub fn parse(text: &str) -> Option<ParsedDeck> {
    let format = QuizFormat::detect(text)?;
    let is_bare_question = |card: &Vec<Field>| matches!(card[..], [Field { name: "question", .. }]);
    let (unanswered, cards): (Vec<_>, Vec<_>) = split_cards(text, format).into_iter().partition(is_bare_question);
    let rows = cards.into_iter().map(promote_single_option).map(require_key).collect();

    let unanswered = unanswered.into_iter().flatten();
    let unanswered = unanswered.map(|field| Unanswered { question: field.text, line: field.position.line }).collect();
    let mut parsed = ParsedDeck { unanswered, ..ParsedDeck::default() };
    build_cards(rows, '\t', &mut parsed);
    Some(parsed)
}

/// Groups the lines into fields, and the fields into cards.
fn split_cards(text: &str, format: QuizFormat) -> Vec<Vec<Field>> {
    let mut cards: Vec<Vec<Field>> = Vec::new();
    let mut is_after_blank = true;
    // The white space before the last label, which the lines below it are indented from.
    let mut margin = "";
    for (line, indented) in (1..).zip(text.lines()) {
        let text = indented.trim();
        if text.is_empty() {
            is_after_blank = true;
            continue;
        }

        let card = cards.last().map_or(&[][..], Vec::as_slice);
        let (column, content) = format.parse_line(text, card);
        let starts_card = match column {
            Some((name, _)) => name == "question" || card.is_empty(),
            // Aiken questions have no label: one starts after an answer key or a blank line.
            None if format == QuizFormat::Aiken => has(card, "answer") || (has(card, OPTION) && is_after_blank),
            None => false,
        };
        if starts_card || cards.is_empty() {
            cards.push(Vec::new());
        }

        let is_continued = column.is_none() && cards.last().is_some_and(|card| !card.is_empty());
        let content = if is_continued { indented.strip_prefix(margin).unwrap_or(content) } else { content };
        if !is_continued {
            margin = &indented[..indented.len() - indented.trim_start().len()];
        }

        if let Some(card) = cards.last_mut() {
            add_line(card, column, content, Position { line, column: 1 });
        }
        is_after_blank = false;
    }
    cards
}

/// Adds a line to a card. One without a label continues the last field, or is the question if there is none.
fn add_line(card: &mut Vec<Field>, column: Column, content: &str, position: Position) {
    let text = escape_backslashes(content.to_owned());
    match (column, card.last_mut()) {
        (Some((name, n)), _) => card.push(Field { name, n, text, position }),
        (None, Some(field)) => field.text.extend(["\n", &text]),
        (None, None) => card.push(Field { name: "question", n: UNNUMBERED, text, position }),
    }
}

/// Returns a card with its position, or an error if it has options but no answer key.
fn require_key(card: Vec<Field>) -> (Position, Result<Vec<Field>, ImportError>) {
    let position = card.first().map_or_else(Position::default, |field| field.position);
    if has(&card, OPTION) && !has(&card, "answer") {
        let message = "it does not say which answer is right; add a line such as `ANSWER: B`".to_owned();
        return (position, Err(ImportError { position, message }));
    }
    (position, Ok(card))
}

fn has(card: &[Field], name: &str) -> bool {
    card.iter().any(|field| field.name == name)
}

/// Treats a card's only option as its answer, since `A:` then means "answer".
fn promote_single_option(mut card: Vec<Field>) -> Vec<Field> {
    let n_options = card.iter().filter(|field| field.name == OPTION).count();
    if n_options == 1 && !has(&card, "answer") {
        card.iter_mut().filter(|field| field.name == OPTION).for_each(|field| (field.name, field.n) = ("answer", 0));
    }
    card
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum QuizFormat {
    /// Each field starts with a label and a colon.
    Labelled,
    Aiken,
}

impl QuizFormat {
    fn detect(text: &str) -> Option<QuizFormat> {
        let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());

        let is_answer_key =
            |line: &str| line.split_once(':').is_some_and(|(label, _)| label.eq_ignore_ascii_case("answer"));
        if lines().any(is_answer_key) && lines().filter_map(option_line).count() > 1 {
            return Some(QuizFormat::Aiken);
        }

        let starts_with_label = lines().next().and_then(field_name).is_some();
        let has_field = |name: &str| lines().any(|line| field_name(line) == Some(name));
        let has_answers = || has_field("answer") || has_field(OPTION);
        let is_labelled = starts_with_label && has_field("question") && has_answers();
        is_labelled.then_some(QuizFormat::Labelled)
    }

    /// Splits a line into the field that it starts, if any, and its text.
    fn parse_line<'a>(self, line: &'a str, card: &[Field]) -> (Column, &'a str) {
        let found = match self {
            QuizFormat::Labelled => labelled_line(line, card),
            QuizFormat::Aiken => {
                option_line(line).or_else(|| labelled_line(line, card).filter(|(it, _)| it.0 == "answer"))
            }
        };
        found.map_or((None, line), |(column, text)| (Some(column), text))
    }
}

/// Parses an option line such as `A. text` or `b) text`.
fn option_line(line: &str) -> Option<((&'static str, usize), &str)> {
    let (letter, text) = line.split_once(['.', ')'])?;
    match letter.trim_start_matches('(').as_bytes() {
        [letter @ (b'a'..=b'h' | b'A'..=b'H')] if text.starts_with(' ') => {
            Some(((OPTION, usize::from(letter.to_ascii_lowercase() - b'a') + 1), text.trim()))
        }
        _ => None,
    }
}

/// Parses a line such as `Answer: text`. A repeated question label is allowed, because it starts a new card.
fn labelled_line<'a>(line: &'a str, card: &[Field]) -> Option<((&'static str, usize), &'a str)> {
    let (label, text) = line.split_once(':').filter(|(label, _)| label.len() <= LABEL_LEN_MAX)?;
    let before: Vec<Column> = card.iter().map(|field| Some((field.name, field.n))).collect();
    let column = column_names::parse_column(label, &before)
        .or_else(|| column_names::parse_column(label, &[]).filter(|it| it.0 == "question"));
    Some((column?, text.trim()))
}

/// Returns the field that a line's label names.
fn field_name(line: &str) -> Option<&'static str> {
    let ((name, _), _) = labelled_line(line, &[])?;
    Some(name)
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};

    use super::*;
    use crate::decks::csv;

    fn check(text: &str, expect: Expect) {
        let parsed = parse(text).expect("the text is a plain-text quiz");
        let mut report = csv::write(&parsed.cards);
        parsed.errors.iter().for_each(|error| report += &format!("{error}\n"));
        parsed.unanswered.iter().for_each(|it| report += &format!("line {}: no answer to {}\n", it.line, it.question));
        expect.assert_eq(&report);
    }

    #[test]
    fn labelled_lines_are_imported() {
        check(
            "Q: What is a lease?\nA: A lock that ends.\nAlso: its holder knows when.\nWhy: Holders crash.\n\n\
             Frage: Was ist ein Quorum?\nAntwort: Eine Mehrheit\n\nQ: Which is safe?\nA: one\nB: two\nCorrect: B\nQ: Open?\n",
            expect![[r#"
                id,question,answer,why,wrong 1
                q-8ae52d8,What is a lease?,"A lock that ends.
                Also: its holder knows when.",Holders crash.,
                q-4sp844f,Was ist ein Quorum?,Eine Mehrheit,,
                q-qkg3mkk,Which is safe?,two,,one
                line 13: no answer to Open?
            "#]],
        );
    }

    #[test]
    fn aiken_is_read_with_and_without_blank_lines() {
        check(
            "What is a quorum?\nA. One server\nB. A majority\nof all\nANSWER: B\nIs it safe?\na) yes\nb) no\nAnswer: a\n\n\
             Which?\nA. x\nB. y\n\nWhy?\nA. so\nB. or\nANSWER: C\n",
            expect![[r#"
                id,question,answer,wrong 1
                q-d58y01j,What is a quorum?,"A majority
                of all",One server
                q-b33hzag,Is it safe?,yes,no
                line 11, column 1: it does not say which answer is right; add a line such as `ANSWER: B`
                line 18, column 1: `C` is none of its 2 answers; write the letter of the right one, such as `B`
            "#]],
        );
    }

    #[test]
    fn other_formats_are_not_detected_as_a_quiz() {
        for text in
            ["", "a\tb", "Note: this is a text.\nQ: and so?", "Dear all:\nA: first", "question,answer\nQ: x?,A: y"]
        {
            assert_eq!(parse(text), None, "{text}");
        }
    }
}
