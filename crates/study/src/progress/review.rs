//! One entry of the review log, and its CSV line.
//!
//! Reviews are immutable. Undoing one turns it into a tombstone rather than deleting it, because another tab or a
//! backup may still have it and would bring it back in the next merge.

use std::fmt;

use faultline_platform::local_date::{DAY_MS, Day, LocalTime};

/// The four recall grades of spaced repetition.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rating {
    /// Not recalled. The card is repeated on the same day.
    Again,
    Hard,
    Good,
    Easy,
}

/// The way in which a card was answered.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum AnswerMode {
    /// Not recorded by format version 1.
    Unknown,
    /// Multiple choice, graded automatically.
    Choice,
    /// The student revealed the answer and self-graded.
    Recall,
    /// A typed number.
    Number,
    /// Ordering steps.
    Order,
    /// Predicting a run.
    Prediction,
}

/// One answer to one card.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Review {
    /// The card's id.
    pub card: String,
    /// Unix milliseconds. Together with `card`, it identifies the review.
    pub at: u64,
    /// `None` if the review was undone.
    pub rating: Option<Rating>,
    pub mode: AnswerMode,
    /// The misconception behind a wrong choice.
    pub misconception: Option<String>,
    /// The UTC offset in minutes, which determines the local day. Not recorded by format version 1.
    pub utc_offset_min: Option<i16>,
}

const RATINGS: [(Rating, &str); 4] =
    [(Rating::Again, "again"), (Rating::Hard, "hard"), (Rating::Good, "good"), (Rating::Easy, "easy")];
const UNDONE: &str = "undone";
const ANSWER_MODES: [(AnswerMode, &str); 6] = [
    (AnswerMode::Unknown, ""),
    (AnswerMode::Choice, "choice"),
    (AnswerMode::Recall, "recall"),
    (AnswerMode::Number, "number"),
    (AnswerMode::Order, "order"),
    (AnswerMode::Prediction, "prediction"),
];

const ID_MAX: usize = 120;
/// Bound on a valid UTC offset. Real ones are at most 14 hours.
const UTC_OFFSET_MIN_MAX: i16 = 24 * 60;

impl Rating {
    /// All ratings, worst first.
    pub const ALL: [Rating; 4] = [Rating::Again, Rating::Hard, Rating::Good, Rating::Easy];

    /// Returns the name used in files and in messages to the host page.
    pub fn name(self) -> &'static str {
        RATINGS[self as usize].1
    }

    fn parse(text: &str) -> Option<Option<Rating>> {
        match text {
            UNDONE => Some(None),
            text => RATINGS.iter().find(|(_, name)| *name == text).map(|(rating, _)| Some(*rating)),
        }
    }
}

impl AnswerMode {
    /// Returns the name used in files and in messages to the host page.
    pub fn name(self) -> &'static str {
        ANSWER_MODES[self as usize].1
    }
}

impl Review {
    /// The CSV header row.
    pub const HEADER: &str = "card,at,rating,how,misconception,zone";

    /// Creates the review of an answer that is given `now`.
    pub fn new(card: &str, rating: Rating, mode: AnswerMode, now: LocalTime) -> Review {
        let utc_offset_min = Some(now.utc_offset_min);
        Review { card: card.to_owned(), at: now.at, rating: Some(rating), mode, misconception: None, utc_offset_min }
    }

    /// Parses a CSV line.
    pub fn parse(line: &str) -> Option<Review> {
        let [card, at, rating, mode, misconception, zone] = cells(line)?;
        let utc_offset_min = match zone {
            "" => None,
            text => Some(text.parse().ok().filter(|min| (-UTC_OFFSET_MIN_MAX..=UTC_OFFSET_MIN_MAX).contains(min))?),
        };
        Some(Review {
            card: id(card)?,
            at: at.parse().ok()?,
            rating: Rating::parse(rating)?,
            mode: ANSWER_MODES.iter().find(|(_, name)| *name == mode)?.0,
            misconception: optional_id(misconception)?,
            utc_offset_min,
        })
    }

    /// Parses a version 1 line, `card,at,correct,misconception`. Correct maps to Good and incorrect to Again.
    pub fn parse_version_1(line: &str) -> Option<Review> {
        let [card, at, correct, misconception] = cells(line)?;
        let rating = match correct {
            "yes" => Rating::Good,
            "no" => Rating::Again,
            _ => return None,
        };
        let misconception = optional_id(misconception)?;
        let mode = if misconception.is_some() { AnswerMode::Choice } else { AnswerMode::Unknown };
        Some(Review {
            card: id(card)?,
            at: at.parse().ok()?,
            rating: Some(rating),
            mode,
            misconception,
            utc_offset_min: None,
        })
    }

    /// Returns whether the card was recalled.
    pub fn is_right(&self) -> bool {
        self.rating.is_some_and(|rating| rating != Rating::Again)
    }

    /// Resolves a conflict between two versions of the same review. Any strict total order works if every tab uses the
    /// same one. A tombstone always wins.
    pub(super) fn wins_over(&self, other: &Review) -> bool {
        fn rank(review: &Review) -> impl Ord + '_ {
            (review.rating.is_none(), review.rating, review.mode, &review.misconception, review.utc_offset_min)
        }
        rank(self) > rank(other)
    }
}

impl fmt::Display for Review {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rating = RATINGS.iter().find(|(rating, _)| Some(*rating) == self.rating).map_or(UNDONE, |(_, name)| name);
        let mode = ANSWER_MODES.iter().find(|(mode, _)| *mode == self.mode).map_or("", |(_, name)| name);
        write!(f, "{},{},{rating},{mode},{},", self.card, self.at, self.misconception.as_deref().unwrap_or_default())?;
        self.utc_offset_min.map_or(Ok(()), |min| write!(f, "{min}"))
    }
}

/// Splits a line into exactly `N` cells.
fn cells<const N: usize>(line: &str) -> Option<[&str; N]> {
    let mut cells = line.split(',');
    let mut found = [""; N];
    for cell in &mut found {
        *cell = cells.next()?;
    }
    cells.next().is_none().then_some(found)
}

/// Validates an id. Valid ids never need CSV quoting.
fn id(text: &str) -> Option<String> {
    let is_id =
        (1..=ID_MAX).contains(&text.len()) && text.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
    is_id.then(|| text.to_owned())
}

fn optional_id(text: &str) -> Option<Option<String>> {
    if text.is_empty() { Some(None) } else { id(text).map(Some) }
}

/// Maximum time by which a review may lie in the future before it is attributed to a wrong clock.
const CLOCK_SKEW_MS_MAX: u64 = DAY_MS as u64;

impl Review {
    /// Returns the local day, using the current UTC offset if it recorded none.
    pub fn day(&self, now: LocalTime) -> Day {
        LocalTime { at: self.at, utc_offset_min: self.utc_offset_min.unwrap_or(now.utc_offset_min) }.day()
    }

    /// Returns whether the review is so far in the future that the clock was wrong, then or now. It is ignored until its
    /// time comes, which costs one extra answer rather than hiding the card.
    pub fn is_far_after(&self, now: LocalTime) -> bool {
        self.at > now.at.saturating_add(CLOCK_SKEW_MS_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_tables_match_the_enum_order() {
        assert!(RATINGS.iter().all(|(rating, name)| rating.name() == *name));
        assert!(ANSWER_MODES.iter().all(|(mode, name)| mode.name() == *name));
    }

    #[test]
    fn a_review_round_trips_through_its_line() {
        for line in [
            "nines-four-a-week,1764000000000,good,choice,,60",
            "a,0,again,choice,parallel-for-series,-480",
            "a-1,1,hard,recall,,0",
            "a,18446744073709551615,easy,,,840",
            "a,2,undone,prediction,,",
        ] {
            let review = Review::parse(line).unwrap_or_else(|| panic!("{line}"));
            assert_eq!(review.to_string(), line);
        }
    }

    #[test]
    fn invalid_lines_are_rejected() {
        for line in [
            "",
            "a,1,good,choice,",
            "a,1,good,choice,,,",
            "A,1,good,choice,,",
            ",1,good,choice,,",
            "a,-1,good,choice,,",
            "a,1,great,choice,,",
            "a,1,good,guess,,",
            "a,1,good,choice,x y,",
            "a,1,good,choice,,2000",
            "a,1,yes,",
        ] {
            assert_eq!(Review::parse(line), None, "{line}");
        }
    }

    #[test]
    fn version_1_correctness_maps_to_good_and_again() {
        for (line, migrated) in [
            ("a,1,yes,", "a,1,good,,,"),
            ("a,2,no,", "a,2,again,,,"),
            ("a,3,no,parallel-for-series", "a,3,again,choice,parallel-for-series,"),
        ] {
            assert_eq!(Review::parse_version_1(line).map(|review| review.to_string()).as_deref(), Some(migrated));
        }
        for line in ["a,1,maybe,", "a,1,yes", "a,1,yes,,", "a,1,good,,,"] {
            assert_eq!(Review::parse_version_1(line), None, "{line}");
        }
    }
}
