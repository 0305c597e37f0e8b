//! The lengths of a month and a year, for converting between downtime and availability.

use crate::tick::{Period, Tick};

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
