//! Exports Anki's text format (Anki manual, *Text files*): header lines that describe the columns, then one note per
//! line.
//!
//! ```text
//! #separator:tab
//! #html:true
//! #guid column:1
//! …
//! faultline-nines-week ⇥ Faultline::Reliability ⇥ <p>How much …</p> ⇥ <p>10 min 4.8 s</p> ⇥ faultline reliability
//! ```
//!
//! The first column is the note's GUID. If Anki already has that note, importing updates it and keeps its schedule. The
//! note type is *Basic*. Anki looks it up by that exact name, so in other languages the user has to choose it.

use csv::Terminator;
use faultline_platform::content::{Card, Inline, Topic};
use faultline_platform::file_import::delimited::write_rows;

use super::{COLLECTION, Choice, Export, choices, html, steps};

const HEADER: &str = "#separator:tab\n#html:true\n#notetype:Basic\n#guid column:1\n#deck column:2\n#tags column:5\n";

pub fn write(export: &Export) -> String {
    let notes = export.cards.iter().map(|(topic, card)| note(export, topic, card));
    HEADER.to_owned() + &write_rows(notes, b'\t', Terminator::Any(b'\n'))
}

fn note(export: &Export, topic: &'static Topic, card: &'static Card) -> Vec<String> {
    let choices = choices(card);
    let list = |items: String| if choices.is_empty() { String::new() } else { format!("<ol type=\"A\">{items}</ol>") };
    let options =
        list(choices.iter().map(|choice| format!("<li>{}</li>", html::html(choice.text, &export.root))).collect());
    let feedback_list =
        list(choices.iter().map(|choice| format!("<li>{}</li>", choice_feedback(export, choice))).collect());
    let step = |(_, text): &(usize, &'static [Inline])| format!("<li>{}</li>", html::html(text, &export.root));
    let steps: String = steps(card).iter().map(step).collect();
    let steps = if steps.is_empty() { steps } else { format!("<ul>{steps}</ul>") };
    let front = format!("<p>{}</p>{options}{steps}", html::html(&card.prompt, &export.root));
    let back =
        format!("<p>{}</p>{}{feedback_list}", html::html(&card.answer, &export.root), export.explanation_html(card));
    let tags = format!("faultline {}", topic.id);
    vec![format!("faultline-{}", card.id), format!("{COLLECTION}::{}", topic.title), front, back, tags]
}

/// Marks a choice as correct, or gives its feedback.
fn choice_feedback(export: &Export, choice: &Choice) -> String {
    match choice.feedback(&export.root) {
        _ if choice.is_right => "✓".to_owned(),
        Some(feedback) => format!("✗ {feedback}"),
        None => "✗".to_owned(),
    }
}
