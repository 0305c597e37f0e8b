//! Study settings: desired retention, new cards per day and exam date.
//!
//! They are stored as one line of the progress text. The exam date is written only if set, as in
//! `…,new=10,exam=2027-02-01`.

use std::fmt;

use faultline_platform::local_date::Day;

/// The student's study settings, with a timestamp for last-write-wins merging.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct StudySettings {
    /// Time of the last change as Unix milliseconds, or 0 if never changed.
    pub at: u64,
    /// Desired probability of recall when a card is due, within [`StudySettings::RETENTION_PERCENT`].
    pub retention_percent: u8,
    /// Daily limit on new cards, at most [`StudySettings::NEW_PER_DAY_MAX`].
    pub new_per_day: u16,
    /// Exam date, before which every card should be seen. Until then it determines the number of new cards per day.
    pub exam: Option<Day>,
}

impl Default for StudySettings {
    fn default() -> StudySettings {
        StudySettings { at: 0, retention_percent: 90, new_per_day: 10, exam: None }
    }
}

impl StudySettings {
    /// Valid desired retention. Below it, too many cards are forgotten between reviews. Above it, reviews come every
    /// other day.
    pub const RETENTION_PERCENT: std::ops::RangeInclusive<u8> = 80..=97;
    /// Upper limit on new cards per day, far above a realistic workload.
    pub const NEW_PER_DAY_MAX: u16 = 200;
    /// Prefix that identifies the settings line.
    pub(super) const LINE_PREFIX: &str = "settings,";

    /// Parses the settings line.
    pub(super) fn parse(line: &str) -> Option<StudySettings> {
        let mut cells = line.strip_prefix(StudySettings::LINE_PREFIX)?.split(',');
        let at = cells.next()?.parse().ok()?;
        let retention = cells.next()?.strip_prefix("retention=")?.parse().ok();
        let new = cells.next()?.strip_prefix("new=")?.parse().ok();
        let exam = match cells.next() {
            None => None,
            Some(cell) => Some(Day::parse(cell.strip_prefix("exam=")?)?),
        };
        let settings = StudySettings {
            at,
            retention_percent: retention.filter(|percent| StudySettings::RETENTION_PERCENT.contains(percent))?,
            new_per_day: new.filter(|new| *new <= StudySettings::NEW_PER_DAY_MAX)?,
            exam,
        };
        cells.next().is_none().then_some(settings)
    }
}

impl fmt::Display for StudySettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let StudySettings { at, retention_percent, new_per_day, exam } = self;
        write!(f, "{}{at},retention={retention_percent},new={new_per_day}", StudySettings::LINE_PREFIX)?;
        exam.map_or(Ok(()), |day| write!(f, ",exam={day}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn settings_round_trip_and_invalid_lines_are_rejected() {
        for line in ["settings,1764000000000,retention=85,new=20", "settings,1,retention=90,new=10,exam=2027-02-01"] {
            assert_eq!(StudySettings::parse(line).map(|settings| settings.to_string()).as_deref(), Some(line));
        }
        for line in [
            "settings,1,retention=79,new=1",
            "settings,1,retention=98,new=1",
            "settings,1,retention=90,new=201",
            "settings,1,retention=90",
            "settings,1,retention=90,new=1,",
            "settings,1,retention=90,new=1,exam=2027-02-30",
            "settings,1,retention=90,new=1,exam=2027-02-01,",
            "settings,x,retention=90,new=1",
        ] {
            assert_eq!(StudySettings::parse(line), None, "{line}");
        }
    }
}
