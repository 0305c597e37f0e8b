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
//! note type is *Basic*, which every collection has, though under another name in other languages.

use super::{COLLECTION, Choice, Export, choices, html, steps};
use crate::content::{Card, Inline, Topic};
use crate::platform::file_import::delimited::cell;

const HEAD: &str = "#separator:tab\n#html:true\n#notetype:Basic\n#guid column:1\n#deck column:2\n#tags column:5\n";

pub fn write(export: &Export) -> String {
    let notes = export.cards.iter().map(|(topic, card)| note(export, topic, card));
    HEAD.to_owned() + &notes.collect::<String>()
}

fn note(export: &Export, topic: &'static Topic, card: &'static Card) -> String {
    let choices = choices(card);
    let list = |items: String| if choices.is_empty() { String::new() } else { format!("<ol type=\"A\">{items}</ol>") };
    let offered =
        list(choices.iter().map(|choice| format!("<li>{}</li>", html::html(choice.text, &export.root))).collect());
    let wrong = list(choices.iter().map(|choice| format!("<li>{}</li>", said_of(export, choice))).collect());
    let step = |(_, text): &(usize, &'static [Inline])| format!("<li>{}</li>", html::html(text, &export.root));
    let steps: String = steps(card).iter().map(step).collect();
    let steps = if steps.is_empty() { steps } else { format!("<ul>{steps}</ul>") };
    let front = format!("<p>{}</p>{offered}{steps}", html::html(&card.prompt, &export.root));
    let back = format!("<p>{}</p>{}{wrong}", html::html(&card.answer, &export.root), export.after(card));
    let tags = format!("faultline {}", topic.id);
    let columns = [format!("faultline-{}", card.id), format!("{COLLECTION}::{}", topic.title), front, back, tags];
    columns.map(|column| cell(&column)).join("\t") + "\n"
}

/// Marks a choice as correct, or gives its feedback.
fn said_of(export: &Export, choice: &Choice) -> String {
    match choice.fault(&export.root) {
        _ if choice.is_right => "✓".to_owned(),
        Some(fault) => format!("✗ {fault}"),
        None => "✗".to_owned(),
    }
}
