//! Imports Markdown notes. Each question with an answer becomes a card.
//!
//! ```text
//! Q: What is a lease?        ## Why replicate?        1. Explain failover.        What is a quorum?::A majority
//! A: A lock that ends.       To survive a crash.      A follower takes over.
//! ```
//!
//! `line` reads the Markdown, `label` recognises the labels, `outline` groups the lines by question, and
//! `choices` finds the options of those that have some.

mod choices;
mod label;
mod line;
mod outline;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

use self::choices::{Choices, choices};
use self::label::{after_answer_label, is_asking};
use self::line::{Line, LineKind, read_lines};
use self::outline::{Entry, glossary, outline};
use super::choice_columns::KeyStyle;
use super::cleaning::keep_indentation;
use super::column_names::OPTION;
use crate::decks::card_draft::{CardDraft, Field, UNNUMBERED, one_line};
use crate::decks::{ImportError, ParsedDeck, Position, Unanswered};

/// Parses notes. Text that belongs to no question is left out.
pub fn parse(text: &str) -> ParsedDeck {
    let lines = read_lines(text);
    deck(&lines, outline(&lines))
}

/// Parses a list of terms with their definitions. Returns `None` if most lines are something else.
pub fn parse_glossary(text: &str) -> Option<ParsedDeck> {
    let lines = read_lines(text);
    Some(deck(&lines, glossary(&lines)?))
}

fn deck(lines: &[Line], (entries, outside_lines): (Vec<Entry>, Vec<usize>)) -> ParsedDeck {
    let mut parsed = ParsedDeck {
        title: title(lines),
        outside_lines,
        notes: Vec::from_iter(pictures_note(&entries)),
        is_from_notes: true,
        has_sections: lines.iter().any(|line| matches!(line.kind, LineKind::Heading(_) | LineKind::Rule)),
        ..ParsedDeck::default()
    };

    let mut first_lines = BTreeMap::new();
    for entry in &entries {
        let line = entry.head.number;
        let body: Vec<Line> = entry.body.iter().filter(|line| line.kind != LineKind::Blank).cloned().collect();
        let choices = choices(&body);
        let (question, answer) = match &choices {
            Some(choices) => (whole_question(entry, choices.above), choices.key.to_string()),
            None => question_and_answer(entry, body.clone()),
        };
        if answer.trim_matches('?').is_empty() {
            parsed.unanswered.push(Unanswered { question, line });
            continue;
        }

        let position = Position { line, column: 1 };
        let first_line = *first_lines.entry(one_line(&question).to_lowercase()).or_insert(line);
        if first_line < line {
            let message = format!("this question repeats line {first_line}; join the two answers");
            parsed.push_error(ImportError { position, message });
            continue;
        }

        let field = |name, text| Field { name, n: UNNUMBERED, text, position };
        let mut fields = vec![field("question", question), field("answer", answer)];
        if let Some(Choices { options, below, .. }) = choices {
            fields.extend((1..).zip(options).map(|(n, text)| Field { n, ..field(OPTION, text.to_owned()) }));
            fields.extend((!below.is_empty()).then(|| field("why", join(below))));
        }
        let card = KeyStyle::Position.resolve(fields).and_then(|fields| CardDraft::from_fields(&fields, position));
        parsed.push_card(card, position);
    }
    parsed
}

/// Returns the heading that the notes start with.
fn title(lines: &[Line]) -> Option<String> {
    let first = lines.iter().find(|line| line.kind != LineKind::Blank)?;
    let is_title = matches!(first.kind, LineKind::Heading(1 | 2))
        && !is_asking(&first.text)
        && label::after_question_label(&first.text).is_none();
    is_title.then(|| first.text.trim_end_matches(':').to_owned())
}

fn pictures_note(entries: &[Entry]) -> Option<String> {
    let mut lines = entries.iter().flat_map(|entry| std::iter::once(&entry.head).chain(&entry.body));
    let first = lines.find(|line| line.has_picture)?;
    Some(format!("Pictures were left out, such as the one on line {}: cards here have texts only.", first.number))
}

/// Returns an entry's two texts. Whatever stands above the answer's label is part of the question.
fn question_and_answer(entry: &Entry, mut body: Vec<Line>) -> (String, String) {
    let n_question_lines = match answer_label_position(&body) {
        Some(at) => {
            let text = after_answer_label(&body[at].text).unwrap_or_default().to_owned();
            body[at] = Line { text, kind: LineKind::Text, ..body[at].clone() };
            at
        }
        // The label stood alone, so the question is on the next line.
        None if entry.head.text.is_empty() => body.len().min(1),
        None => 0,
    };

    let (rest_of_question, answer) = body.split_at(n_question_lines);
    (whole_question(entry, rest_of_question), join(answer))
}

fn whole_question(entry: &Entry, rest: &[Line]) -> String {
    format!("{}\n{}", entry.head.text, join(rest)).trim().to_owned()
}

fn answer_label_position(body: &[Line]) -> Option<usize> {
    let has_options = body.iter().any(|line| line.text.starts_with("B.") || line.text.starts_with("B)"));
    let is_option = |line: &Line| has_options && (line.text.starts_with("A.") || line.text.starts_with("A)"));
    let is_labelled = |line: &Line| line.kind != LineKind::Verbatim && after_answer_label(&line.text).is_some();
    body.iter().position(|line| is_labelled(line) && !is_option(line))
}

/// Joins lines into a card's text, with their bullets and their indentation.
fn join(lines: &[Line]) -> String {
    let source = |line: &Line| {
        let bullet = if line.kind == LineKind::Bullet { "- " } else { "" };
        let text = if line.kind == LineKind::Verbatim && line.text.starts_with("~~~") { "```" } else { &line.text };
        format!("{}{bullet}{text}\n", " ".repeat(line.indent))
    };
    let kept = lines.iter().filter(|line| !line.text.is_empty() || line.kind == LineKind::Verbatim);
    keep_indentation(&kept.map(source).collect::<String>()).trim().to_owned()
}
