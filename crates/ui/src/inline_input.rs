//! A number field within a sentence.

use std::rc::Rc;

use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::parse_duration;
use faultline_platform::format::format_thousands;
use faultline_platform::number::Quantity;
use yew::prelude::*;

use super::text_field::{InputValue, TextField, Validator, error_sentence};
use crate::undo_step::UndoStep;

#[derive(Properties, PartialEq)]
pub struct InlineInputProps {
    /// Accessible name, unique on the page.
    pub name: &'static str,
    /// What the field holds. A duration is shown in milliseconds.
    #[prop_or_default]
    pub quantity: Quantity,
    /// Words that may follow an integer, besides those of the name.
    #[prop_or_default]
    pub unit: &'static str,
    /// How many decimals the number may have. `range`, `number` and `on_change` count units of 10^−`decimals`.
    #[prop_or_default]
    pub decimals: u32,
    /// Inclusive minimum and maximum.
    pub range: [u32; 2],
    pub number: u32,
    /// Receives a valid number, and its undo step.
    pub on_change: Callback<(u32, UndoStep)>,
}

/// A number field within a sentence.
#[component]
pub fn InlineInput(props: &InlineInputProps) -> Html {
    let InlineInputProps { name, quantity, unit, decimals, range, number, .. } = *props;
    let format = Format { quantity, decimals, range };
    let validate: Validator = Rc::new(move |text| {
        let number = format.parse(text).filter(|number| (range[0]..=range[1]).contains(number));
        number.map(|number| format.write(number)).ok_or_else(|| error_sentence(format.expected(text)))
    });
    let on_change = props.on_change.clone();
    let on_input = Callback::from(move |InputValue { text, undo_step }| {
        if let Some(number) = format.parse(&text) {
            on_change.emit((number, undo_step));
        }
    });
    let id: String = name.chars().map(|c| if c.is_ascii_alphanumeric() { c } else { '-' }).collect();
    html! {
        <TextField id={format!("inline-{id}")} label={name} value={format.write(number)} {validate} {on_input} {quantity}
            {unit} is_live=true is_inline=true />
    }
}

/// Conversion between a field's text and its fixed-point number.
#[derive(Clone, Copy)]
struct Format {
    quantity: Quantity,
    decimals: u32,
    range: [u32; 2],
}

impl Format {
    fn decimal(self, text: &str) -> Option<Decimal> {
        if let Ok(number) = text.parse() {
            return Some(number);
        }
        if self.quantity != Quantity::Duration {
            return None;
        }

        // A duration is shown in milliseconds.
        let microseconds = parse_duration(text).ok()?.0;
        Decimal::new(microseconds, 3)
    }

    /// Returns `None` for a number that would have to be rounded.
    fn parse(self, text: &str) -> Option<u32> {
        self.decimal(text)?.digits_at_scale(self.decimals)?.try_into().ok()
    }

    fn write(self, number: u32) -> String {
        Decimal::new(number.into(), self.decimals as u8).unwrap_or_default().to_string()
    }

    /// Returns the error message for rejected text.
    fn expected(self, text: &str) -> String {
        let unit = 10_u32.pow(self.decimals);
        let write = |n: u32| if n.is_multiple_of(unit) { format_thousands((n / unit).into()) } else { self.write(n) };
        let [min, max] = self.range.map(write);

        if self.decimals == 0 {
            return format!("Write a whole number from {min} to {max}.");
        }
        if self.quantity == Quantity::Rate && text.contains(char::is_alphabetic) {
            return format!("Write a number from {min} to {max}, and choose its unit beside it.");
        }

        let is_too_fine = self.decimal(text).is_some_and(|number| u32::from(number.scale()) > self.decimals);
        if is_too_fine {
            return format!("Write a number from {min} to {max}, in steps of {}.", self.write(1));
        }
        format!("Write a number from {min} to {max}.")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_is_scaled_exactly_or_rejected() {
        let count = Format { quantity: Quantity::Integer, decimals: 0, range: [1, 2_000] };
        assert_eq!(
            ["300", "1.5", "40ms", "", "99999999999"].map(|text| count.parse(text)),
            [Some(300), None, None, None, None]
        );
        assert_eq!(count.expected("1.5"), "Write a whole number from 1 to 2,000.");

        let time = Format { quantity: Quantity::Duration, decimals: 3, range: [500, 10_000_000] };
        assert_eq!(["12.5", "1.5s", "0.0001"].map(|text| time.parse(text)), [Some(12_500), Some(1_500_000), None]);
        assert_eq!(time.write(12_500), "12.5");
        assert_eq!(time.expected("0.0001"), "Write a number from 0.5 to 10,000, in steps of 0.001.");
    }
}
