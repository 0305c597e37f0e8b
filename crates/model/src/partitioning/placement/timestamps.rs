//! ISO 8601 timestamps in the year 2026 for generated keys, such as `2026-03-14T09:26:53`. They sort chronologically as
//! text.
//!
//! Other years, time zones and leap seconds are not supported, since no generated key needs them.

/// Seconds in a day.
pub const DAY_S: u32 = 86_400;
/// Seconds in a week.
pub(crate) const WEEK_S: u32 = 7 * DAY_S;
/// Seconds in the year 2026.
pub(crate) const YEAR_S: u32 = 365 * DAY_S;
/// Length of a timestamp, in bytes.
const TEXT_BYTES: usize = 19;

const MONTH_DAYS: [u32; 12] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

/// Formats the seconds since the start of the year as a timestamp, clamped to the year's last second.
pub fn text(second: u32) -> [u8; TEXT_BYTES] {
    let second = second.min(YEAR_S - 1);
    let mut day = second / DAY_S;
    let mut month = 0;
    while day >= MONTH_DAYS[month] {
        day -= MONTH_DAYS[month];
        month += 1;
    }
    let mut text = *b"2026-00-00T00:00:00";
    write_digits(&mut text[5..7], month as u32 + 1);
    write_digits(&mut text[8..10], day + 1);
    write_digits(&mut text[11..13], second / 3600 % 24);
    write_digits(&mut text[14..16], second / 60 % 60);
    write_digits(&mut text[17..19], second % 60);
    text
}

/// Fills `digits` with a zero-padded decimal number, dropping leading digits that do not fit.
pub(super) fn write_digits(digits: &mut [u8], number: u32) {
    let mut left = number;
    for digit in digits.iter_mut().rev() {
        *digit = b'0' + (left % 10) as u8;
        left /= 10;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timestamps_follow_the_calendar() {
        let table = [
            (0, "2026-01-01T00:00:00"),
            (DAY_S - 1, "2026-01-01T23:59:59"),
            (59 * DAY_S, "2026-03-01T00:00:00"),
            (72 * DAY_S + 9 * 3600 + 26 * 60 + 53, "2026-03-14T09:26:53"),
            (120 * DAY_S + 10, "2026-05-01T00:00:10"),
            (YEAR_S - 1, "2026-12-31T23:59:59"),
            (u32::MAX, "2026-12-31T23:59:59"),
        ];
        for (second, expect) in table {
            assert_eq!(str::from_utf8(&text(second)), Ok(expect));
        }
    }
}
