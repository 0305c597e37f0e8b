//! Parsers for the values of conditions. An error describes the expected input, without a full stop.

use std::num::{IntErrorKind, ParseIntError};
use std::str::FromStr;

use faultline_model::units::decimal::Decimal;
use faultline_model::units::tick::Tick;
use faultline_platform::content;
use faultline_platform::query::encode_query;

use super::{Condition, ConditionText};
use crate::settings::setting::{Config, Setting};

const TOO_LARGE: &str = "expected a smaller number";

/// The limit that a condition sets on a quantity.
#[derive(Debug, Clone, PartialEq)]
pub struct Bound<T> {
    pub value: T,
    /// The value as the goal's author wrote it.
    pub text: String,
    /// Whether the condition's name ends in `_max`. Any other name sets a minimum.
    pub is_max: bool,
}

impl<T: PartialOrd> Bound<T> {
    /// Returns whether `actual` is within the bound, which is inclusive.
    pub fn admits(&self, actual: T) -> bool {
        if self.is_max { actual <= self.value } else { actual >= self.value }
    }

    /// Returns `at most` or `at least`.
    pub fn relation(&self) -> &'static str {
        if self.is_max { "at most" } else { "at least" }
    }

    /// Returns the standard wording: `Replicas: at most 3 (this run: 5)`.
    pub fn describe(&self, label: &str, actual: impl ToString) -> ConditionText {
        if self.is_max && self.text == "0" {
            return ConditionText::this_run(format!("{label}: none"), actual);
        }
        ConditionText::this_run(format!("{label}: {} {}", self.relation(), self.text), actual)
    }
}

impl Bound<u64> {
    /// Evaluates the bound on a count, in the standard wording.
    pub fn on_count(&self, label: &str, count: usize) -> Condition {
        Condition::new(self.describe(label, count), self.admits(count as u64))
    }
}

/// Parses a whole number of an unsigned type.
pub fn whole<T: FromStr<Err = ParseIntError>>(text: &str) -> Result<T, String> {
    text.parse().map_err(|error: ParseIntError| match error.kind() {
        IntErrorKind::PosOverflow => TOO_LARGE.to_owned(),
        _ => "expected a whole number from 0 up, without a unit".to_owned(),
    })
}

/// Parses a number that may have a fraction.
pub fn decimal(text: &str) -> Result<Decimal, String> {
    text.parse().map_err(|_| "expected a number from 0 up, without a unit".to_owned())
}

/// Parses a percentage without its sign.
pub fn percent(text: &str) -> Result<Decimal, String> {
    let percent = decimal(text).ok().filter(|number| *number <= Decimal::from(100));
    percent.ok_or_else(|| "expected a percentage from 0 to 100, without the sign".to_owned())
}

/// Parses a decimal as a whole number of units of 1/`parts`, rounded down.
pub fn scaled(text: &str, parts: u64) -> Result<u64, String> {
    let number = decimal(text)?;
    let n_units = u128::from(number.digits()) * u128::from(parts) / number.unit();
    u64::try_from(n_units).map_err(|_| TOO_LARGE.to_owned())
}

/// Parses a number of milliseconds that may have a fraction.
pub fn millis(text: &str) -> Result<Tick, String> {
    scaled(text, Tick::MILLISECOND.0).map(Tick)
}

/// Parses a number of seconds that may have a fraction.
pub fn seconds(text: &str) -> Result<Tick, String> {
    scaled(text, Tick::SECOND.0).map(Tick)
}

/// Parses a whole number of milliseconds.
pub fn whole_millis(text: &str) -> Result<Tick, String> {
    whole::<u16>(text).map(|ms| Tick::from_millis(u64::from(ms)))
}

/// Parses one of the named options.
pub fn one_of<T: Copy>(text: &str, options: &[(&str, T)]) -> Result<T, String> {
    let found = options.iter().find(|(name, _)| *name == text);
    found.map(|(_, option)| *option).ok_or_else(|| {
        let names: Vec<String> = options.iter().map(|(name, _)| format!("`{name}`")).collect();
        format!("expected {}", names.join(" or "))
    })
}

/// Parses a value of the setting `key`, and returns it as the setting writes it: `1000ms` becomes `1s`.
///
/// # Panics
/// If the lab has no such setting.
pub fn setting_value<C: Config>(key: &str, text: &str) -> Result<String, String> {
    let setting = setting::<C>(key);
    let mut config = C::default();
    setting.value.read(&mut config, text)?;
    Ok(setting.value.write(&config))
}

pub(super) fn setting<C: Config>(key: &str) -> &'static Setting<C> {
    let Some(setting) = C::SETTINGS.iter().find(|setting| setting.key == key) else {
        unreachable!("a table names only the settings of its own lab")
    };
    setting
}

/// Parses the id of one of the lab's challenges, and returns the configuration that it starts with.
pub fn challenge_start<C: Config>(id: &str) -> Result<C, String> {
    let challenge =
        content::exercises(C::LAB).challenge(id).ok_or("expected the id of one of this lab’s challenges")?;
    Ok(C::from_query(&encode_query(&challenge.scene.query)).0)
}
