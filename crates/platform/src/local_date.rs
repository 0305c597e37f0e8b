//! Local calendar days for spaced repetition, computed from a timestamp and a UTC offset.
//!
//! No time zone database is needed, because each review records its own offset. A daylight saving change gives a day of
//! 23 or 25 hours, and flying west can repeat a day. Day differences are never negative.

use std::fmt;

use time::{Date, Month, OffsetDateTime};

const MINUTE_MS: i64 = 60_000;
pub const DAY_MS: i64 = 24 * 60 * MINUTE_MS;
/// A study day starts at 04:00, so that studying past midnight counts towards the evening before.
const DAY_START_MS: i64 = 4 * 60 * MINUTE_MS;
/// The largest timestamp of a JavaScript `Date`. Anything above it is corrupt.
const TIMESTAMP_MAX: u64 = 8_640_000_000_000_000;
const EPOCH_JULIAN_DAY: i32 = OffsetDateTime::UNIX_EPOCH.to_julian_day();

/// Abbreviated month names.
pub const MONTHS: [&str; 12] = ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];

/// A timestamp with the local UTC offset.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LocalTime {
    /// Unix time in milliseconds.
    pub at: u64,
    /// The offset from UTC in minutes, positive to the east.
    pub utc_offset_min: i16,
}

/// A local study day, counted from 1 January 1970.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Day(pub i64);

impl LocalTime {
    /// Returns the local study day.
    pub fn day(self) -> Day {
        let local_ms = self.at.min(TIMESTAMP_MAX) as i64 + i64::from(self.utc_offset_min) * MINUTE_MS;
        Day((local_ms - DAY_START_MS).div_euclid(DAY_MS))
    }

    /// Returns the day on the calendar, which until 04:00 is one later than the study day.
    pub fn calendar_day(self) -> Day {
        LocalTime { at: self.at.saturating_add(DAY_START_MS as u64), ..self }.day()
    }

    /// Formats the date and the time of day, as in `2027-02-01 09:05`.
    pub fn date_and_time(self) -> String {
        let local_ms = self.at.min(TIMESTAMP_MAX) as i64 + i64::from(self.utc_offset_min) * MINUTE_MS;
        let minutes = local_ms.rem_euclid(DAY_MS) / MINUTE_MS;
        format!("{} {:02}:{:02}", self.calendar_day(), minutes / 60, minutes % 60)
    }

    /// Returns the time 24 hours later.
    #[must_use]
    pub fn tomorrow(self) -> LocalTime {
        LocalTime { at: self.at.saturating_add(DAY_MS as u64), ..self }
    }
}

impl Day {
    /// Parses a `YYYY-MM-DD` date.
    pub fn parse(text: &str) -> Option<Day> {
        let (year, month_and_day) = text.split_once('-')?;
        let (month, day) = month_and_day.split_once('-')?;
        let month = Month::try_from(month.parse::<u8>().ok()?).ok()?;
        let date = Date::from_calendar_date(year.parse().ok()?, month, day.parse().ok()?).ok()?;

        let day = Day((date.to_julian_day() - EPOCH_JULIAN_DAY).into());
        (day.to_string() == text).then_some(day)
    }

    /// Adds a number of days.
    pub fn plus(self, days: u32) -> Day {
        Day(self.0 + i64::from(days))
    }

    /// Returns the number of days since `earlier`, or 0 if that is in fact later.
    pub fn since(self, earlier: Day) -> u32 {
        u32::try_from(self.0 - earlier.0).unwrap_or_default()
    }

    /// Returns the day of the week, where 0 is Monday.
    pub fn weekday(self) -> usize {
        self.date().weekday().number_days_from_monday().into()
    }

    /// Converts to a calendar date. A day outside the calendar, from a corrupt timestamp, becomes its last.
    pub fn date(self) -> Date {
        let julian_day = i32::try_from(self.0 + i64::from(EPOCH_JULIAN_DAY)).ok();
        julian_day.and_then(|day| Date::from_julian_day(day).ok()).unwrap_or(Date::MAX)
    }
}

/// Formats as `<input type="date">` does: `2027-02-01`.
impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month, day) = self.date().to_calendar_date();
        write!(f, "{year:04}-{:02}-{day:02}", u8::from(month))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the timestamp of a UTC time on Saturday, 21 November 2026.
    fn at(hour: i64, minute: i64) -> u64 {
        (20_778 * DAY_MS + (hour * 60 + minute) * MINUTE_MS) as u64
    }

    #[test]
    fn a_day_starts_at_four_local_time() {
        for (name, at, utc_offset_min, day) in [
            ("just before four in London", at(3, 59), 0, 20),
            ("four in London", at(4, 0), 0, 21),
            ("just before four in Berlin", at(2, 59), 60, 20),
            ("four in Berlin", at(3, 0), 60, 21),
            ("noon in Auckland is the evening before in London", at(23, 0), 780, 22),
            ("evening in Los Angeles", at(3, 0), -480, 20),
            ("half past four in Kolkata", at(23, 0), 330, 22),
        ] {
            let date = LocalTime { at, utc_offset_min }.day().date();
            assert_eq!(date.to_calendar_date(), (2026, Month::November, day), "{name}");
        }
    }

    #[test]
    fn a_time_after_midnight_has_its_calendar_date() {
        assert_eq!(LocalTime { at: at(23, 5), utc_offset_min: 120 }.date_and_time(), "2026-11-22 01:05");
    }

    #[test]
    fn a_daylight_saving_change_counts_as_one_day() {
        // Berlin left summer time on 25 October 2026 at 01:00 UTC. Each timestamp has its own offset.
        let sunday = 20_751 * DAY_MS;
        let day = |hours: i64, utc_offset_min| {
            LocalTime { at: (sunday + hours * 60 * MINUTE_MS) as u64, utc_offset_min }.day()
        };
        let saturday_evening = day(-4, 120); // 22:00
        let sunday_early = day(1, 60); // 02:00, the second time
        let sunday_late = day(22, 60); // 23:00
        let monday_early = day(27, 60); // 04:00
        assert_eq!(sunday_early.since(saturday_evening), 0);
        assert_eq!(sunday_late.since(saturday_evening), 1);
        assert_eq!(monday_early.since(sunday_late), 1);
    }

    #[test]
    fn extreme_timestamps_do_not_panic() {
        for at in [0, TIMESTAMP_MAX, u64::MAX] {
            for utc_offset_min in [i16::MIN, 0, i16::MAX] {
                let time = LocalTime { at, utc_offset_min };
                assert!(time.day().weekday() < 7 && time.day().since(time.day()) == 0);
            }
        }
        assert_eq!(Day(5).since(Day(9)), 0);
    }

    #[test]
    fn days_convert_to_dates_and_weekdays() {
        for (day, year, month, date, weekday) in [
            (0, 1970, 1, 1, 3),
            (-1, 1969, 12, 31, 2),
            (59, 1970, 3, 1, 6),
            (11_016, 2000, 2, 29, 1),
            (20_778, 2026, 11, 21, 5),
            (47_540, 2100, 2, 28, 6),
            (47_541, 2100, 3, 1, 0),
        ] {
            assert_eq!(Day(day).to_string(), format!("{year}-{month:02}-{date:02}"), "{day}");
            assert_eq!(Day(day).weekday(), weekday, "{day}");
        }
    }

    #[test]
    fn dates_round_trip_and_invalid_ones_are_rejected() {
        // From the year 1 to the year 9999.
        for day in (-719_162..2_932_896).step_by(97) {
            assert_eq!(Day::parse(&Day(day).to_string()), Some(Day(day)));
        }
        assert_eq!(Day::parse("2026-11-21"), Some(Day(20_778)));
        for text in ["", "2026", "2026-11", "2026-02-30", "2026-13-01", "2026-1-1", "1-2-3-4", "x-11-21", "21.11.2026"]
        {
            assert_eq!(Day::parse(text), None, "{text}");
        }
    }

    #[test]
    fn a_calendar_day_starts_at_midnight() {
        let day = |at| LocalTime { at, utc_offset_min: 0 }.calendar_day().date().day();
        assert_eq!([at(0, -1), at(0, 0), at(2, 52), at(23, 59)].map(day), [20, 21, 21, 21]);
    }
}
