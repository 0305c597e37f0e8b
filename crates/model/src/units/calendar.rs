//! The lengths of a month and a year, for converting between downtime and availability, and durations that keep
//! their unit.

use std::fmt;
use std::str::FromStr;

use crate::units::decimal::{Decimal, format_fixed};
use crate::units::tick::{DurationError, Period, Tick, parse_duration};

/// The units that a [`Span`] keeps, with their average lengths.
const UNITS: [(&str, Tick); 6] = [
    ("m", Tick::MINUTE),
    ("h", Tick::HOUR),
    ("d", Tick::DAY),
    ("w", Tick::WEEK),
    ("month", Tick::MONTH),
    ("y", Tick::YEAR),
];
/// The most decimal places of an amount that keeps its unit.
const PLACES_MAX: u8 = 4;

/// A convention for the lengths of a month and a year.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
#[non_exhaustive]
pub enum Calendar {
    /// The mean Gregorian year of 365.2425 days, and a twelfth of it.
    #[default]
    Average,
    /// Months of 30 days and years of 365, as in most service level agreements.
    ThirtyDays,
}

impl Calendar {
    /// Returns a period's duration.
    pub fn length(self, period: Period) -> Tick {
        match (self, period) {
            (Calendar::ThirtyDays, Period::Month) => Tick(30 * Tick::DAY.0),
            (Calendar::ThirtyDays, Period::Year) => Tick(365 * Tick::DAY.0),
            _ => period.length(),
        }
    }
}

/// A duration in the unit in which it was typed: `2400h`, `1.5y`, `12 months`. `Display` and `FromStr` round-trip.
///
/// The length of months and years depends on the [`Calendar`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    average: Tick,
    /// One of [`UNITS`], or `None` for a sum such as `8h45m`.
    unit: Option<(&'static str, Tick)>,
}

impl Span {
    /// Returns its duration under a calendar.
    pub fn length(self, calendar: Calendar) -> Tick {
        let period = match self.unit {
            Some((_, Tick::YEAR)) => Period::Year,
            Some((_, Tick::MONTH)) => Period::Month,
            _ => return self.average,
        };
        let scaled = u128::from(self.average.0) * u128::from(calendar.length(period).0);
        Tick((scaled / u128::from(period.length().0)) as u64)
    }

    /// Parses one amount of one of the [`UNITS`].
    fn from_one_unit(text: &str) -> Option<Span> {
        let (amount, word) = text.split_at(text.find(char::is_alphabetic)?);
        let amount = amount.trim().parse::<Decimal>().ok().filter(|amount| amount.scale() <= PLACES_MAX)?;
        let symbol = match word.trim_end() {
            "months" => "month",
            "min" => "m",
            other => other,
        };
        let unit = UNITS.into_iter().find(|(known, _)| *known == symbol)?;
        let average = u64::try_from(u128::from(amount.digits()) * u128::from(unit.1.0) / amount.unit()).ok()?;
        (1..=Tick::MAX_TYPED.0).contains(&average).then_some(Span { average: Tick(average), unit: Some(unit) })
    }
}

impl From<Tick> for Span {
    /// Returns the duration in the unit of [`Tick::compact`].
    fn from(time: Tick) -> Span {
        Span::from_one_unit(&time.compact()).unwrap_or(Span { average: time, unit: None })
    }
}

impl FromStr for Span {
    type Err = DurationError;

    /// Parses a number of months, or whatever [`parse_duration`] accepts.
    fn from_str(text: &str) -> Result<Span, DurationError> {
        match Span::from_one_unit(text) {
            Some(span) => Ok(span),
            None => parse_duration(text).map(Span::from),
        }
    }
}

impl fmt::Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some((symbol, unit)) = self.unit else { return f.write_str(&self.average.compact()) };
        let step = unit.0 / 10_u64.pow(PLACES_MAX.into());
        let amount = format_fixed(self.average.0 / step, PLACES_MAX.into());
        match unit {
            Tick::MONTH if self.average == unit => f.write_str("1 month"),
            Tick::MONTH => write!(f, "{amount} months"),
            _ => write!(f, "{amount}{symbol}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_span_keeps_its_unit_and_follows_the_calendar() {
        for (typed, written, minutes) in [
            ("2400 h", "2400h", 2400 * 60),
            ("100d", "100d", 2400 * 60),
            ("90 min", "90m", 90),
            ("1y", "1y", 8760 * 60),
            ("2.5y", "2.5y", 21_900 * 60),
            ("1month", "1 month", 720 * 60),
            ("12 months", "12 months", 8640 * 60),
            ("41d16h", "1000h", 1000 * 60),
            ("8h45m", "8h45m", 525),
        ] {
            let span: Span = typed.parse().expect(typed);
            assert_eq!(span.to_string(), written);
            assert_eq!(written.parse(), Ok(span));
            assert_eq!(span.length(Calendar::ThirtyDays), Tick(minutes * Tick::MINUTE.0), "{typed}");
        }
        assert_eq!("12 months".parse().map(|span: Span| span.length(Calendar::Average)), Ok(Tick::YEAR));
    }
}
