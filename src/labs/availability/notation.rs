//! The diagram as text: the field, its examples, and tolerance for numbers as people type them.

use std::rc::Rc;

use faultline_model::block_diagram::{Diagram, NotationError};
use yew::prelude::*;

use super::context::EditorContext;
use super::settings::AvailabilityConfig;
use super::strings;
use crate::lab_kit::layout::STAGE_ID;
use crate::platform::browser;
use crate::platform::number::{self, NumberError, Quantity};
use crate::platform::query_values::parse_builtin;
use crate::ui::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::ui::widgets::{hint, panel};

/// Examples of the notation, with what each shows.
const EXAMPLES: [(&str, &str); 8] = [
    ("web 99% > db 99%", "in series"),
    ("web1 99% | web2 99%", "in parallel"),
    ("web 99% > (db1 99% | db2 99%)", "both, with brackets"),
    ("2 of 3 server 99%", "three replicas, of which two are needed"),
    ("2 of (a 90% | b 95% | c 99%)", "three different parts, of which two are needed"),
    ("pump rate 0.0002/h > valve mttf 2000h", "a failure rate and a mean time to failure"),
    ("standby 3 unit mttf 1000h", "one active unit and two cold spares"),
    ("bridge (a 90% | b 90% | c 90% | d 90% | e 90%)", "lines a–c and b–d, joined by e"),
];

/// Rewrites the numbers in typed notation as the parser expects them: `web 99,9` becomes `web 99.9%`, and `mtbf 1,000,000
/// hours` becomes `mtbf 1000000 h`. Anything else is left for the parser to report.
///
/// # Errors
/// Returns the question to ask about an ambiguous number.
pub fn normalise(text: &str) -> Result<String, String> {
    Ok(rewrite(text)?.into_iter().map(|(_, plain)| plain).collect())
}

/// Asks for the unit if a value ends with the number after `mttf` or `rate`. Otherwise `a mttf 50` would be read as a
/// component "a mttf" of 50 %.
pub fn missing_unit(text: &str) -> Option<String> {
    text.split(['>', '|', ')']).find_map(|part| {
        let mut words = part.split("mttr").next()?.split_whitespace().rev();
        let number = words.next().filter(|word| word.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | ',')))?;
        let (keyword, unit) =
            [("mttf", "h"), ("rate", "/h")].into_iter().find(|it| words.clone().next() == Some(it.0))?;
        Some(format!("`{keyword} {number}` needs a unit, such as `{keyword} {number}{unit}`"))
    })
}

/// Splits the text into words and single delimiters, and returns each as typed and as rewritten.
fn rewrite(text: &str) -> Result<Vec<(String, String)>, String> {
    let is_delimiter = |c: char| matches!(c, ' ' | '>' | '|' | '(' | ')' | '/');
    let text = text.chars().map(number::to_ascii).collect::<String>().replace("->", " >").replace('→', ">");
    let (mut pieces, mut rest) = (Vec::new(), text.as_str());
    let (mut previous, mut follows_amount) = ("", false);
    while !rest.is_empty() {
        let word_end = |from: usize| rest[from..].find(is_delimiter).map_or(rest.len(), |at| from + at);
        let mut end = word_end(0).max(1);
        // Only a duration can have spaces between its thousands. Elsewhere, `web 1 100` is a name and a value.
        while matches!(previous, "mtbf" | "mttf" | "mttr" | "down") && continues_number(rest, end) {
            end = word_end(end + 1);
        }
        let (word, after) = rest.split_at(end);
        let next = after.trim_start();
        let is_number = word.starts_with(|c: char| c.is_ascii_digit());
        let is_bare = is_number && word.chars().all(|c| c.is_ascii_digit() || matches!(c, '.' | ',' | ' ' | '\''));
        let ends_value = next.is_empty() || next.starts_with(['>', '|', ')']) || next.starts_with("mttr");
        let read = |quantity: Quantity, suffix: &str| number::normalise(word, quantity, "").map(|plain| plain + suffix);
        let plain = match word {
            "1" | "1.0" if ends_value && !matches!(previous, "mtbf" | "mttr") => {
                return Err(format!("`{word}` could mean 1 % or 100 %; write `1%` or `100%`"));
            }
            _ if is_bare && ends_value && !matches!(previous, "mtbf" | "mttr") => read(Quantity::Availability, "%"),
            _ if is_number && word.ends_with('%') => read(Quantity::Percent, "%"),
            _ if is_bare && ["%", "percent", "nine"].iter().any(|unit| next.starts_with(unit)) => {
                read(Quantity::Percent, "")
            }
            "percent" if follows_amount => Ok("%".to_owned()),
            _ if is_number => read(Quantity::Duration, ""),
            _ if follows_amount => number::time_unit(word).map(str::to_owned).ok_or(NumberError::Invalid),
            _ if next.starts_with("nines") => {
                number::count_of_nines(word).map(|n| n.to_string()).ok_or(NumberError::Invalid)
            }
            _ => Err(NumberError::Invalid),
        };
        let plain = match plain {
            Ok(plain) => plain,
            Err(NumberError::Invalid) => word.to_owned(),
            Err(NumberError::Ambiguous(question)) => return Err(question),
        };
        pieces.push((word.to_owned(), plain));
        if word != " " {
            // In `2 of 3 days`, the last word is a name.
            (previous, follows_amount) = (word, is_bare && !matches!(previous, "of" | "standby"));
        }
        rest = after;
    }
    Ok(pieces)
}

/// Returns whether `text` has a digit before `at`, and then a space and a group of three digits.
fn continues_number(text: &str, at: usize) -> bool {
    let (before, after) = text.split_at(at);
    let n_digits = |group: &str| group.bytes().take_while(u8::is_ascii_digit).count();
    before.ends_with(|c: char| c.is_ascii_digit()) && after.strip_prefix(' ').is_some_and(|it| n_digits(it) == 3)
}

/// Renders the text field and the examples. Invalid text keeps the last valid diagram and marks the error.
pub fn notation_panel(context: &EditorContext) -> Html {
    let config = context.session.config.clone();
    let validate: Validator = Rc::new(move |text| {
        let plain = missing_unit(text).map_or_else(|| normalise(text), Err).map_err(error_sentence)?;
        let diagram: Diagram = plain.parse().map_err(|error| error_excerpt(text, &error))?;
        let next = AvailabilityConfig { diagram, ..config.clone() };
        next.check().map(|()| next.diagram.to_string()).map_err(error_sentence)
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
            let mut next = context.session.config.clone();
            next.set_diagram(parse_builtin(text));
            context.on_scene.emit(Ok((next, None)));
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
    let (mut at, mut left) = (0, position);
    for (typed, plain) in rewrite(text).unwrap_or_default() {
        let (n_typed, n_plain) = (typed.chars().count(), plain.chars().count());
        if left < n_plain {
            return at + left.min(n_typed);
        }
        (at, left) = (at + n_typed, left - n_plain);
    }
    at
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
    fn a_bare_one_is_asked_about() {
        assert!(normalise("a 1 > b 0.9").unwrap_err().contains("1 % or 100 %"));
    }

    #[test]
    fn numbers_may_be_written_as_people_write_them() {
        for (typed, expected) in [
            ("web 99,9% > db2 99,95", "web 99.9% > db2 99.95%"),
            ("(web 1 99.9|web2 99) > 2 of 3 db 3,5 nines", "(web 1 99.9%|web2 99%) > 2 of 3 db 3.5 nines"),
            ("a 99 mttr 1,5h > b mtbf 100h mttr 4h | db2", "a 99% mttr 1.5h > b mtbf 100h mttr 4h | db2"),
            ("a 0.9995 > b 99,95 % > c three nines > d ９９．９", "a 99.95% > b 99.95 % > c 3 nines > d 99.9%"),
            ("lb 99.9% -> web 99 → db 0.9", "lb 99.9%  > web 99% > db 90%"),
            ("a mtbf 1200000 hours mttr 30 minutes", "a mtbf 1200000 h mttr 30 m"),
            ("a mtbf 1 000 000 h mttr 4 hours > b 1 100", "a mtbf 1000000 h mttr 4 h > b 1 100%"),
            ("a mtbf 1'000'000 hrs mttr 1h | b 99,5 percent", "a mtbf 1000000 h mttr 1h | b 99.5 %"),
            ("2 of 3 days mtbf 1,000,000 h mttr 1h", "2 of 3 days mtbf 1000000 h mttr 1h"),
        ] {
            assert_eq!(normalise(typed).as_deref(), Ok(expected));
        }
    }

    #[test]
    fn a_lifetime_without_a_unit_is_asked_about() {
        assert!(missing_unit("a mttf 50 mttr 1h > b 9%").is_some_and(|fix| fix.contains("`mttf 50h`")));
        assert!(missing_unit("(b 9% | a rate 0.002)").is_some_and(|fix| fix.contains("`rate 0.002/h`")));
        assert_eq!(missing_unit("error rate 99% > a mttf 50 h > b rate 2/h"), None);
    }

    #[test]
    fn an_ambiguous_duration_is_rejected() {
        assert!(normalise("a mtbf 1,000 h mttr 1h").is_err_and(|question| question.contains("1000 or 1.")));
    }

    #[test]
    fn valid_notation_is_unchanged() {
        for (text, _) in EXAMPLES {
            assert_eq!(parse_builtin::<Diagram>(&normalise(text).expect("unambiguous")).to_string(), text);
        }
    }

    #[test]
    fn an_error_is_located_in_the_typed_text() {
        let text = "a 99 > b 99 > & c";
        let error = normalise(text).expect("unambiguous").parse::<Diagram>().expect_err("a stray character");
        assert_eq!(Some(typed_position(text, error.at.start)), text.find('&'));
    }
}
