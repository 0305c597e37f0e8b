//! Exports GIFT (Moodle documentation, *GIFT format*), a text format with feedback for each choice.
//!
//! ```text
//! ::nines-week::[html]<p>How much …</p> {
//!   =<p>10 min 4.8 s</p>
//!   ~<p>1 min 5 s</p>#<p>“…” …</p>
//!   ####<p>…</p>
//! }
//! ```
//!
//! A numeric card includes its tolerance (`#43.8:0.4`), and an ordering card matches each step to its position. An
//! arrow inside a step is safe, because it is HTML-escaped as `-&gt;`. A recall card becomes an essay question, with
//! the answer as its general feedback.

use super::{COLLECTION, Choice, Export, choices, html, number, steps};
use crate::content::{Card, Inline};

pub fn write(export: &Export) -> String {
    let mut text = String::new();
    let mut category = "";
    for (topic, card) in &export.cards {
        if category != topic.id {
            category = topic.id;
            text += &format!("$CATEGORY: $course$/top/{COLLECTION}/{}\n\n", topic.title.replace('/', "//"));
        }
        text += &question(export, card);
    }
    text
}

fn question(export: &Export, card: &'static Card) -> String {
    let number = number(card);
    let answers: String = match &number {
        Some((number, off, _)) => format!("  #{number}:{off}\n"),
        None => {
            let place = |(at, text): &(usize, &'static [Inline])| {
                format!("  ={} -> {at}\n", escaped(&html::html(text, &export.root)))
            };
            let places: String = steps(card).iter().map(place).collect();
            places + &choices(card).iter().map(|choice| answer(export, choice)).collect::<String>()
        }
    };
    let after = export.after(card);
    let after = match answers.is_empty() || number.is_some() {
        true => format!("<p>{}</p>{after}", html::html(&card.answer, &export.root)),
        false => after,
    };
    let feedback = if after.is_empty() { String::new() } else { format!("  ####{}\n", escaped(&after)) };
    let measure = number.map_or_else(String::new, |(_, _, measure)| format!(" ({measure})"));
    let prompt = escaped(&(html::html(&card.prompt, &export.root) + &measure));
    format!("// question: {id}  name: {id}\n::{id}::[html]<p>{prompt}</p> {{\n{answers}{feedback}}}\n\n", id = card.id)
}

fn answer(export: &Export, choice: &Choice) -> String {
    let text = escaped(&html::html(choice.text, &export.root));
    match choice.fault(&export.root) {
        _ if choice.is_right => format!("  ={text}\n"),
        Some(fault) => format!("  ~{text}#{}\n", escaped(&format!("<p>{fault}</p>"))),
        None => format!("  ~{text}\n"),
    }
}

/// Escapes GIFT's special characters.
fn escaped(html: &str) -> String {
    let mut text = String::new();
    for letter in html.chars() {
        if matches!(letter, '~' | '=' | '#' | '{' | '}' | ':' | '\\') {
            text.push('\\');
        }
        text.push(letter);
    }
    text
}
