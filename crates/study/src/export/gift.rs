//! Exports GIFT (Moodle documentation, *GIFT format*), a text format with feedback for each choice.
//!
//! ```text
//! // [id:nines-week]
//! ::How much …::[html]<p>How much …</p> {
//!   =<p>10 min 4.8 s</p>
//!   ~<p>1 min 5 s</p>#<p>Common mistake\: “…” In fact\: …</p>
//!   ####<p>…</p>
//! }
//! ```
//!
//! A numeric card includes its tolerance (`#43.8:0.4`), and an ordering card matches each step to its position. An
//! arrow inside a step is safe, because it is HTML-escaped as `-&gt;`. A recall card becomes an essay question, with
//! the answer as its general feedback.

use faultline_platform::content::Inline;

use super::bank::{self, BankQuestion};
use super::{Choice, Export, choices, html, steps};

pub fn write(export: &Export) -> String {
    let mut text = String::new();
    let mut category = String::new();
    for entry in bank::questions(export) {
        if category != entry.category {
            category.clone_from(&entry.category);
            text += &format!("$CATEGORY: {category}\n\n");
        }
        text += &question(export, &entry);
    }
    text
}

fn question(export: &Export, entry: &BankQuestion) -> String {
    let BankQuestion { card, ref number, ref id, .. } = *entry;
    let answers: String = match number {
        Some((number, tolerance, _)) => format!("  #{number}:{tolerance}\n"),
        None => {
            let pair = |(at, text): &(usize, &'static [Inline])| {
                format!("  ={} -> {at}\n", escape(&html::html(text, &export.root)))
            };
            let pairs: String = steps(card).iter().map(pair).collect();
            pairs + &choices(card).iter().map(|choice| answer(export, choice)).collect::<String>()
        }
    };
    let explanation = export.explanation_html(card);
    let explanation = if answers.is_empty() || number.is_some() {
        format!("<p>{}</p>{explanation}", html::html(&card.answer, &export.root))
    } else {
        explanation
    };
    let feedback = if explanation.is_empty() { String::new() } else { format!("  ####{}\n", escape(&explanation)) };
    let name = escape(&entry.name);
    let prompt = escape(&(html::html(&card.prompt, &export.root) + &entry.unit_note()));
    format!("// [id:{id}]\n::{name}::[html]<p>{prompt}</p> {{\n{answers}{feedback}}}\n\n")
}

fn answer(export: &Export, choice: &Choice) -> String {
    let text = escape(&html::html(choice.text, &export.root));
    match choice.feedback(&export.root) {
        _ if choice.is_right => format!("  ={text}\n"),
        Some(feedback) => format!("  ~{text}#{}\n", escape(&format!("<p>{feedback}</p>"))),
        None => format!("  ~{text}\n"),
    }
}

/// Escapes GIFT's special characters.
fn escape(html: &str) -> String {
    let mut text = String::new();
    for c in html.chars() {
        if matches!(c, '~' | '=' | '#' | '{' | '}' | ':' | '\\') {
            text.push('\\');
        }
        text.push(c);
    }
    text
}
