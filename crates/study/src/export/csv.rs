//! Exports CSV (RFC 4180): a header row, then one row per card, in plain text.
//!
//! Any spreadsheet can open it, and it can be imported as a user deck. Links and emphasis are dropped.

use faultline_platform::content::{Card, CardKind, Inline, Topic, plain};
use faultline_platform::file_import::delimited::write_spreadsheet;

use super::{Export, choices};

/// The fixed columns. Pairs of distractor and feedback follow, then the steps in their correct order.
pub const COLUMNS: [&str; 5] = ["id", "topic", "question", "answer", "why"];

pub fn write(export: &Export) -> String {
    let max_count =
        |count: fn(&Card) -> usize| export.cards.iter().map(|(_, card)| count(card)).max().unwrap_or_default();
    let n_wrong = max_count(|card| card.distractors.len());
    let n_steps = max_count(|card| steps(card).len());
    let pairs = (1..=n_wrong).flat_map(|at| [format!("wrong {at}"), format!("why wrong {at}")]);
    let steps = (1..=n_steps).map(|at| format!("step {at}"));
    let mut header: Vec<String> = COLUMNS.map(str::to_owned).into_iter().chain(pairs).chain(steps).collect();
    if export.cards.iter().any(|(_, card)| card.answer_index.is_some()) {
        header.push("answer position".to_owned());
    }
    let rows = export.cards.iter().map(|(topic, card)| row(topic, card, n_wrong, n_steps));
    write_spreadsheet(std::iter::once(header).chain(rows))
}

fn row(topic: &'static Topic, card: &'static Card, n_wrong: usize, n_steps: usize) -> Vec<String> {
    let id = card.id.clone();
    let title = topic.title.to_owned();
    let mut row = vec![id, title, plain(&card.prompt), plain(&card.answer), plain(&card.why)];
    for choice in choices(card).iter().filter(|choice| !choice.is_right) {
        row.push(plain(choice.text));
        row.push(choice.note.map_or_else(String::new, |note| note.lead_in() + &plain(note.because)));
    }
    row.resize(COLUMNS.len() + 2 * n_wrong, String::new());
    row.extend(steps(card).iter().map(|step| plain(step)));
    if let Some(index) = card.answer_index {
        row.resize(row.len() + n_steps, String::new());
        row.push((index + 1).to_string());
    }
    row
}

/// Returns an ordering card's steps in their correct order. Empty for other cards.
fn steps(card: &Card) -> &[Vec<Inline>] {
    if let CardKind::Order(steps) = &card.kind { steps } else { &[] }
}
