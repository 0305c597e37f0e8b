//! The diagram as text: the field, its examples, and tolerance for numbers as people type them.

use std::rc::Rc;

use faultline_model::block_diagram::{Diagram, NotationError};
use yew::prelude::*;

use super::context::EditorContext;
use super::strings;
use crate::lab_kit::layout::STAGE_ID;
use crate::platform::browser;
use crate::platform::markup::html;
use crate::platform::query_values::parse_builtin;
use crate::ui::text_field::{InputValue, TextField, Validator};
use crate::ui::widgets::{hint, panel};

/// Examples of the notation, with what each shows.
const EXAMPLES: [(&str, &str); 4] = [
    ("web 99% > db 99%", "in series"),
    ("web1 99% | web2 99%", "in parallel"),
    ("web 99% > (db1 99% | db2 99%)", "both, with brackets"),
    ("2 of 3 server 99%", "three replicas, of which two are needed"),
];

/// Rewrites decimal commas as points, and adds the percent sign to a number that ends a value: `web 99,9` becomes
/// `web 99.9%`.
pub fn normalise(text: &str) -> String {
    let mut normal = String::new();
    // Whether the current word is a number, as opposed to a name or a duration.
    let (mut is_number, mut is_word_start) = (false, true);
    for (at, c) in text.char_indices() {
        let rest = &text[at + c.len_utf8()..];
        let continues = rest.starts_with(|c: char| c.is_ascii_digit());
        let c = if c == ',' && continues && normal.ends_with(|c: char| c.is_ascii_digit()) { '.' } else { c };
        is_number = c.is_ascii_digit() && (is_number || is_word_start) || c == '.' && is_number;
        is_word_start = c.is_whitespace();
        normal.push(c);
        let next = rest.trim_start();
        if is_number && (next.is_empty() || next.starts_with(['>', '|', ')']) || next.starts_with("mttr")) {
            normal.push('%');
        }
    }
    normal
}

/// Renders the text field and the examples. Invalid text keeps the last valid diagram and marks the error.
pub fn notation_panel(context: &EditorContext) -> Html {
    let validate: Validator = Rc::new(|text| match normalise(text).parse::<Diagram>() {
        Ok(diagram) => Ok(diagram.to_string()),
        Err(error) => Err(error_excerpt(text, &error)),
    });
    let on_input = {
        let context = context.clone();
        Callback::from(move |input: InputValue| {
            if let Ok(diagram) = input.text.parse() {
                context.change(input.is_gesture, move |config| config.set_diagram(diagram));
            }
        })
    };
    let example = |(text, meaning): (&'static str, &'static str)| {
        let context = context.clone();
        let onclick = Callback::from(move |_| {
            context.change(false, |config| config.set_diagram(parse_builtin(text)));
            context.on_select.emit(None);
            browser::scroll_to(STAGE_ID);
        });
        html! { <li><button type="button" {onclick}><code>{ text }</code></button>{ " " }{ meaning }</li> }
    };
    let value = context.session.config.diagram.to_string();
    let field = html! {
        <TextField id="notation" label={strings::NOTATION_LABEL} hint={strings::NOTATION_HINT} {value} {validate} {on_input}
            is_live=true is_multiline=true />
    };
    let examples = html! { <ul class="examples" aria-label="Examples" data-key="d">{ for EXAMPLES.map(example) }</ul> };
    panel("notation", strings::NOTATION, vec![field, examples, hint(strings::DIAGRAM_HINT)])
}

/// Converts a character position in `normalise(text)` to one in `text`.
fn typed_position(text: &str, position: usize) -> usize {
    let mut typed = text.chars().peekable();
    normalise(text)
        .chars()
        .take(position)
        .filter(|c| typed.next_if(|typed| *c != '%' || *typed == '%').is_some())
        .count()
}

/// Renders an excerpt with the error highlighted, and the error message.
fn error_excerpt(text: &str, error: &NotationError) -> Html {
    const AROUND: usize = 24;
    let chars: Vec<char> = text.chars().collect();
    let (from, to) = (typed_position(text, error.at.start), typed_position(text, error.at.end));
    let (first, last) = (from.saturating_sub(AROUND), (to + AROUND).min(chars.len()));
    let part = |range: std::ops::Range<usize>| chars[range].iter().collect::<String>().replace('\n', " ");
    let before = if first > 0 { "… " } else { "" };
    let after = if last < chars.len() { " …" } else { "" };
    let marked = if from == to { "▯".to_owned() } else { part(from..to) };
    html! {
        <>
            <code class="excerpt">
                { format!("{before}{}", part(first..from)) }<mark>{ marked }</mark>{ format!("{}{after}", part(to..last)) }
            </code>
            <span>{ strings::notation_error(from, error) }</span>
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_may_have_a_decimal_comma_and_no_percent_sign() {
        for (typed, expected) in [
            ("web 99,9% > db2 99,95", "web 99.9% > db2 99.95%"),
            ("(web 1 99.9|web2 99) > 2 of 3 db 3,5 nines", "(web 1 99.9%|web2 99%) > 2 of 3 db 3.5 nines"),
            ("a 99 mttr 1,5h > b mtbf 100h mttr 4h | db2", "a 99% mttr 1.5h > b mtbf 100h mttr 4h | db2"),
        ] {
            assert_eq!(normalise(typed), expected);
        }
    }

    #[test]
    fn valid_notation_is_unchanged() {
        for (text, _) in EXAMPLES {
            assert_eq!(parse_builtin::<Diagram>(&normalise(text)).to_string(), text);
        }
    }

    #[test]
    fn an_error_is_located_in_the_typed_text() {
        let text = "a 99 > b 99 > & c";
        let error = normalise(text).parse::<Diagram>().expect_err("a stray character");
        assert_eq!(Some(typed_position(text, error.at.start)), text.find('&'));
    }
}
