//! An integer input within a sentence. Invalid input is explained below it; the last valid number stays in effect, and
//! is restored on blur.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::format::format_thousands;
use crate::platform::markup::html;

#[derive(Properties, PartialEq)]
pub struct InlineInputProps {
    /// Accessible name.
    pub name: &'static str,
    /// The setting's key, if an embedding page can lock it.
    #[prop_or_default]
    pub setting: Option<&'static str>,
    /// Inclusive minimum and maximum.
    pub range: [u32; 2],
    pub number: u32,
    /// Receives a valid number, and whether it continues a burst of typing.
    pub on_change: Callback<(u32, bool)>,
}

/// An integer input within a sentence.
#[component]
pub fn InlineInput(props: &InlineInputProps) -> Html {
    let InlineInputProps { name, setting, range, number, on_change } = props;
    let typed = use_state(|| None::<String>);
    let text = typed.as_ref().map_or_else(|| number.to_string(), Clone::clone);
    let error = typed.as_ref().and_then(|text| parse_integer(text, *range).err());
    let oninput = {
        let (typed, on_change, range, is_typing) = (typed.setter(), on_change.clone(), *range, typed.is_some());
        Callback::from(move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlInputElement>().value();
            if let Ok(number) = parse_integer(&text, range) {
                on_change.emit((number, is_typing));
            }
            typed.set(Some(text));
        })
    };
    let onblur = {
        let typed = typed.setter();
        Callback::from(move |_: FocusEvent| typed.set(None))
    };
    let size = text.chars().count().clamp(2, 8).to_string();
    html! {
        <span class="blank">
            <input type="text" inputmode="numeric" autocomplete="off" aria-label={*name} data-key={*setting} {size}
                value={text} aria-invalid={error.is_some().then_some("true")} {oninput} {onblur} />
            <span class="fault" role="status">{ error }</span>
        </span>
    }
}

/// Parses an integer that may have spaces or commas as thousands separators.
///
/// # Errors
/// Returns a message that states the allowed range.
pub fn parse_integer(text: &str, [min, max]: [u32; 2]) -> Result<u32, String> {
    let digits: String = text.chars().filter(|c| !matches!(c, ' ' | ',' | '\u{a0}' | '\u{202f}')).collect();
    let number = digits.parse().ok().filter(|number| (min..=max).contains(number));
    number.ok_or_else(|| {
        format!("Write a whole number from {} to {}.", format_thousands(min.into()), format_thousands(max.into()))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_thousands_separators_and_enforces_the_range() {
        assert_eq!(
            [" 300", "1,200", "1\u{202f}200"].map(|text| parse_integer(text, [1, 2_000])),
            [Ok(300), Ok(1_200), Ok(1_200)]
        );
        for text in ["", "0", "2,001", "-3", "40 ms", "1.5"] {
            assert_eq!(
                parse_integer(text, [1, 2_000]),
                Err("Write a whole number from 1 to 2,000.".to_owned()),
                "{text}"
            );
        }
    }
}
