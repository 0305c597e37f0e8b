//! Parses the single numbers that givens hold: counts, probabilities and times.

use faultline_model::reliability::block_diagram::Spec;
use faultline_model::statistics::probability::Probability;
use faultline_model::units::decimal::Decimal;
use faultline_platform::digits::{precise_percent, six_digits};
use faultline_platform::format::format_thousands;
use faultline_platform::number::{self, NumberError, Numeral, Quantity};
use faultline_platform::query::truncate;

use super::{FieldError, Given, Givens, Refusal};

/// The longest time, in seconds. It is about 30 million years.
const SECONDS_MAX: f64 = 1e15;

/// A unit of time.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct TimeUnit {
    /// What follows an amount.
    pub symbol: &'static str,
    /// What follows "per".
    pub word: &'static str,
    pub seconds: f64,
}

pub const MILLISECOND: TimeUnit = TimeUnit { symbol: "ms", word: "millisecond", seconds: 1e-3 };
pub const SECOND: TimeUnit = TimeUnit { symbol: "s", word: "second", seconds: 1.0 };
pub const MINUTE: TimeUnit = TimeUnit { symbol: "min", word: "minute", seconds: 60.0 };
pub const HOUR: TimeUnit = TimeUnit { symbol: "h", word: "hour", seconds: 3_600.0 };
pub const DAY: TimeUnit = TimeUnit { symbol: "days", word: "day", seconds: 86_400.0 };
const MICROSECOND: TimeUnit = TimeUnit { symbol: "µs", word: "microsecond", seconds: 1e-6 };
const WEEK: TimeUnit = TimeUnit { symbol: "weeks", word: "week", seconds: 7.0 * DAY.seconds };
// Exercises and service level agreements count in these, rather than in average months and years.
const MONTH: TimeUnit = TimeUnit { symbol: "months", word: "month", seconds: 30.0 * DAY.seconds };
const YEAR: TimeUnit = TimeUnit { symbol: "years", word: "year", seconds: 365.0 * DAY.seconds };

impl TimeUnit {
    pub fn parse(word: &str) -> Option<TimeUnit> {
        match number::time_unit(word).unwrap_or(&word.to_lowercase()) {
            "us" | "µs" | "μs" | "microsecond" | "microseconds" => Some(MICROSECOND),
            "ms" => Some(MILLISECOND),
            "s" => Some(SECOND),
            "m" => Some(MINUTE),
            "h" => Some(HOUR),
            "d" => Some(DAY),
            "w" => Some(WEEK),
            "month" | "months" => Some(MONTH),
            "y" => Some(YEAR),
            _ => None,
        }
    }

    /// Returns the unit in which a downtime of this many seconds reads best.
    pub fn for_downtime(seconds: f64) -> TimeUnit {
        match seconds {
            ..60.0 => SECOND,
            ..7_200.0 => MINUTE,
            _ => HOUR,
        }
    }
}

/// A time, with the unit in which it was typed.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Time {
    pub amount: f64,
    pub unit: TimeUnit,
}

impl Time {
    pub fn in_unit(self, unit: TimeUnit) -> f64 {
        self.amount * self.unit.seconds / unit.seconds
    }

    /// Formats the time in its own unit: `1 day`, `90 min`.
    pub fn text(self) -> String {
        let amount = six_digits(self.amount);
        let is_singular = amount == "1" && self.unit.seconds >= DAY.seconds;
        format!("{amount}\u{a0}{}", if is_singular { self.unit.word } else { self.unit.symbol })
    }

    /// Formats the time, with its days if it is in months or years.
    pub fn reading(self) -> String {
        if self.unit.seconds < MONTH.seconds {
            return self.text();
        }
        format!("{}, which is {}\u{a0}days", self.text(), six_digits(self.in_unit(DAY)))
    }
}

fn expected(wanted: &str, text: &str) -> Refusal {
    format!("expected {wanted}, not `{}`", truncate(text)).into()
}

fn normalise(text: &str, quantity: Quantity, wanted: &str) -> Result<String, Refusal> {
    number::normalise(text, quantity, "").map_err(|error| match error {
        NumberError::Invalid => expected(wanted, text),
        NumberError::Ambiguous(question) => question.into(),
    })
}

/// Parses a whole number from 1 to `max`. `limit` is how a message names that maximum.
pub fn count_up_to(text: &str, max: u32, limit: &str) -> Result<u32, Refusal> {
    let wanted = format!("a whole number from 1 to {limit}");
    match normalise(text, Quantity::Integer, &wanted)?.parse::<u64>() {
        Ok(count) if count > max.into() => Err(Refusal { is_limit: true, ..expected(&wanted, text) }),
        Ok(count @ 1..) => Ok(count as u32),
        _ => Err(expected(&wanted, text)),
    }
}

/// Parses a number above 0, which may be followed by one of the `signs`.
pub fn positive(text: &str, signs: &[&str], wanted: &str) -> Result<f64, Refusal> {
    let plain = normalise(text, Quantity::Duration, wanted)?;
    let value = Numeral::take(&plain).filter(|(_, rest)| rest.is_empty() || signs.contains(rest));
    value.map(|(numeral, _)| numeral.value.to_f64()).filter(|value| *value > 0.0).ok_or_else(|| expected(wanted, text))
}

/// Parses a probability of success, and returns it in percent.
pub fn percent(text: &str) -> Result<Decimal, Refusal> {
    const WANTED: &str = "an availability, such as 99.9% or 0.999";
    let percent: Decimal =
        normalise(text, Quantity::Availability, WANTED)?.parse().map_err(|_| expected(WANTED, text))?;
    if percent > Decimal::from(100) {
        return Err(expected("an availability of at most 100%", text));
    }

    // A bare 1 may be 1 % or 100 %, and a bare 0.02 a probability of failure.
    let is_bare = !text.contains(|c: char| c.is_alphabetic() || matches!(c, '%' | '％'));
    if is_bare && percent < Decimal::from(10) {
        return Err(format!("`{text}` is ambiguous; write how often it works as a percentage, such as 99%").into());
    }
    Ok(percent)
}

pub fn from_percent(percent: Decimal) -> Probability {
    Probability::from_spec(&Spec::Percent { up: percent, mttr: None })
}

/// Parses a time above 0, such as `90 min`, `1h 30m` or `a year`. A bare number is in the unit `bare`, if there is one.
pub fn time(text: &str, bare: Option<TimeUnit>) -> Result<Time, Refusal> {
    const WANTED: &str = "a time with its unit, such as `4 h` or `30 min`";
    let word = ["a ", "an ", "one ", "per "].into_iter().find_map(|article| text.strip_prefix(article));
    if let Some(unit) = TimeUnit::parse(word.unwrap_or(text)).filter(|_| word.unwrap_or(text).len() > 2) {
        return Ok(Time { amount: 1.0, unit });
    }

    let plain = normalise(&without_thousands_of_hours(text), Quantity::Duration, WANTED)?;
    let mut rest = plain.as_str();
    let mut total: Option<Time> = None;
    while !rest.is_empty() {
        let (numeral, after) = Numeral::take(rest).ok_or_else(|| expected(WANTED, text))?;
        let (word, after) = after.split_at(after.find(|c: char| !c.is_alphabetic()).unwrap_or(after.len()));
        let unit = if word.is_empty() && total.is_none() { bare } else { TimeUnit::parse(word) };

        // `30m 2h` is a list rather than a sum.
        let descends = |unit: &TimeUnit| total.is_none_or(|total| total.unit.seconds > unit.seconds);
        let unit = unit.filter(descends).ok_or_else(|| expected(WANTED, text))?;
        let so_far = total.map_or(0.0, |total| total.in_unit(unit));
        total = Some(Time { amount: so_far + numeral.value.to_f64(), unit });
        rest = after.trim_start();
    }

    let total = total.ok_or_else(|| expected(WANTED, text))?;
    if total.in_unit(SECOND) > SECONDS_MAX {
        return Err(Refusal::limit("this sheet takes times of up to 30 million years"));
    }
    if total.amount > 0.0 { Ok(total) } else { Err(expected("a time above 0", text)) }
}

/// Removes the comma of `1,200 h`, which is how textbooks and the labs write hours.
fn without_thousands_of_hours(text: &str) -> String {
    let is_grouped_hours = Numeral::take(text)
        .is_some_and(|(numeral, unit)| number::is_ambiguous(numeral.text) && number::time_unit(unit) == Some("h"));
    if is_grouped_hours { text.replace(',', "") } else { text.to_owned() }
}

impl Givens {
    /// Reads a whole number from 1 to `max`.
    pub fn count(&self, given: &Given, max: u32) -> Result<u32, FieldError> {
        let count = self.read(given, |text| count_up_to(text, max, &format_thousands(max.into())))?;
        self.read_as(given, count.to_string());
        Ok(count)
    }

    /// Reads a probability of success, and returns it in percent.
    pub fn percent(&self, given: &Given) -> Result<Decimal, FieldError> {
        let percent = self.read(given, percent)?;
        self.read_as(given, precise_percent(from_percent(percent)));
        Ok(percent)
    }

    /// Reads a target below 100 %, and returns it in percent.
    pub fn target(&self, given: &Given) -> Result<Decimal, FieldError> {
        let target = self.percent(given)?;
        let is_possible = target > Decimal::ZERO && target < Decimal::from(100);
        if is_possible { Ok(target) } else { Err(given.error("expected a target above 0% and below 100%")) }
    }

    /// Reads a time with its unit.
    pub fn time(&self, given: &Given) -> Result<Time, FieldError> {
        let time = self.read(given, |text| time(text, None))?;
        self.read_as(given, time.reading());
        Ok(time)
    }

    /// Reads a period. A bare number is in days.
    pub fn period(&self, given: &Given) -> Result<Time, FieldError> {
        let period = self.read(given, |text| time(text, Some(DAY)))?;
        self.read_as(given, period.reading());
        Ok(period)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_time_keeps_its_unit() {
        for (typed, expected) in [
            ("1197h", "1197 h"),
            ("1,197 hours", "1197 h"),
            ("1h 30m", "90 min"),
            ("1,5 Minutes", "1.5 min"),
            ("a month", "1 month, which is 30 days"),
            ("2 years", "2 years, which is 730 days"),
            ("250 µs", "250 µs"),
        ] {
            assert_eq!(time(typed, None).map(|time| time.reading().replace('\u{a0}', " ")), Ok(expected.to_owned()));
        }
    }

    #[test]
    fn an_unclear_number_is_refused() {
        for typed in ["", "4", "30m 2h", "2h\t30m", "4 parsecs", "0 h", "1.500 h", "-3 h", "4h 2"] {
            assert!(time(typed, None).is_err(), "{typed}");
        }
        for typed in ["1", "0.02", "101%", "fails 2%", "99\n98"] {
            assert!(percent(typed).is_err(), "{typed}");
        }
        assert!(count_up_to("13", 12, "12").is_err_and(|refusal| refusal.is_limit));
    }
}
