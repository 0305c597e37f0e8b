//! Numeric flashcards: the input field, answer checking and the worked solution.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::content::{Card, Unit};
use crate::study::practice::{NumericQuestion, Value, Verdict, answer};
use crate::ui::rich_text::rich_text;
use crate::ui::widgets::placeholder;

/// A marked numeric answer.
#[derive(Debug, Clone, PartialEq)]
pub struct CheckedNumber {
    /// The text as typed.
    pub typed: String,
    /// The parsed value, formatted.
    pub parsed: String,
    pub verdict: Verdict,
}

impl CheckedNumber {
    /// Parses and marks the typed text.
    ///
    /// # Errors
    /// Returns a message with the accepted formats if the text cannot be parsed.
    pub fn parse(typed: &str, question: &NumericQuestion, unit: Unit) -> Result<CheckedNumber, String> {
        let (value, verdict): (Value, Verdict) = question.check(typed)?;
        Ok(CheckedNumber { typed: typed.trim().to_owned(), parsed: value.format(unit), verdict })
    }
}

/// Renders the input form. `error` is the message for the last submitted text.
pub fn number_field(typed: &str, error: &str, unit: Unit, on_type: Callback<String>, on_check: &Callback<()>) -> Html {
    let oninput = {
        let on_type = on_type.clone();
        Callback::from(move |event: InputEvent| {
            let field: HtmlInputElement = event.target_unchecked_into();
            on_type.emit(field.value());
        })
    };
    let on_check = on_check.clone();
    let onsubmit = Callback::from(move |event: SubmitEvent| {
        event.prevent_default();
        on_check.emit(());
    });
    html! {
        <form {onsubmit}>
            <label for="number-answer">{ "Your answer" }</label>
            <p class="hint" id="number-hint">{ format!("Write {}.", answer::example(unit)) }</p>
            <div class="number-line">
                <input id="number-answer" type="text" inputmode="decimal" autocomplete="off" spellcheck="false"
                    maxlength="60" value={typed.to_owned()} {oninput} aria-describedby="number-hint number-fault"
                    aria-invalid={(!error.is_empty()).to_string()} />
                { unit_keys(typed, unit, on_type) }
                <button type="submit" class="primary">{ "Check" }</button>
            </div>
            <p id="number-fault" class="fault" role="status">{ error }</p>
        </form>
    }
}

/// Renders a button for each allowed unit, because a phone's numeric keypad has no letters. The buttons do not take
/// focus, so the keypad stays open.
pub fn unit_keys(typed: &str, unit: Unit, on_type: Callback<String>) -> Html {
    let units: &[&str] = match unit {
        Unit::Duration => &["d", "h", "min", "s"],
        Unit::Ms => &["ms", "s"],
        Unit::Percent => &["%"],
        Unit::Share => &["/", "%"],
        Unit::Count => return placeholder(),
    };
    let keep_focus = Callback::from(|event: MouseEvent| event.prevent_default());
    let key = |unit: &&'static str| {
        let text = with_unit(typed, unit);
        let onclick = on_type.reform(move |_: MouseEvent| text.clone());
        html! { <button key={*unit} type="button" onmousedown={keep_focus.clone()} {onclick}>{ *unit }</button> }
    };
    html! { <span class="unit-keys" role="group" aria-label="Units">{ for units.iter().map(key) }</span> }
}

/// Appends a unit to the typed text, replacing any trailing unit.
fn with_unit(typed: &str, unit: &str) -> String {
    let number = typed.trim_end_matches(|c: char| !c.is_ascii_digit());
    match unit {
        _ if number.is_empty() => typed.to_owned(),
        "/" => format!("{number}/"),
        // Another number may follow: 43 min 50 s.
        _ => format!("{number} {unit} "),
    }
}

/// Renders the student's answer, if they gave one, with the correct answer and the worked solution.
pub fn number_result(checked: Option<&CheckedNumber>, card: &Card, question: &NumericQuestion) -> Html {
    let given = checked.map(|checked| {
        let (class, mark) = match checked.verdict {
            Verdict::Right => ("right", "✓ Correct"),
            Verdict::Near => ("wrong", "✗ Not close enough"),
            Verdict::Wrong => ("wrong", "✗ Not correct"),
        };
        let reading =
            if checked.parsed == checked.typed { String::new() } else { format!(", read as {}", checked.parsed) };
        html! {
            <p class={classes!("choice", class)}>
                <span>{ format!("You said {}{reading}", checked.typed) }</span><span class="mark">{ mark }</span>
            </p>
        }
    });
    html! {
        <div class="marked-answer">
            { for given }
            <p class="choice point right">
                <b>{ rich_text(&question.text(&card.answer)) }</b><br />
                <span class="working">{ question.working() }</span>
            </p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duration_can_be_typed_with_digits_and_unit_keys() {
        let mut typed = String::new();
        for key in ["min", "43", "s", "min", "50", "s"] {
            typed = if key.parse::<u32>().is_ok() { typed + key } else { with_unit(&typed, key) };
        }
        assert_eq!(typed, "43 min 50 s ");
        assert!(answer::parse(&typed, Unit::Duration).is_ok());
        assert_eq!(with_unit(&with_unit("1", "/"), "%"), "1 % ");
        assert!(answer::parse(&(with_unit("1", "/") + "3"), Unit::Share).is_ok());
    }
}
