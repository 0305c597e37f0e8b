//! One entry of the review log, and its CSV line.
//!
//! Reviews are immutable. Undoing one turns it into a tombstone rather than deleting it, because another tab or a
//! backup may still have it and would bring it back in the next merge.

use std::fmt;

use crate::platform::local_date::{DAY_MS, Day, Moment};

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
pub enum How {
    /// Not recorded by format version 1.
    Unsaid,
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
    pub how: How,
    /// The misconception behind a wrong choice.
    pub misconception: Option<String>,
    /// The UTC offset in minutes, which determines the local day. Not recorded by format version 1.
    pub zone_min: Option<i16>,
}

const RATINGS: [(Rating, &str); 4] =
    [(Rating::Again, "again"), (Rating::Hard, "hard"), (Rating::Good, "good"), (Rating::Easy, "easy")];
const TAKEN_BACK: &str = "undone";
const HOWS: [(How, &str); 6] = [
    (How::Unsaid, ""),
    (How::Choice, "choice"),
    (How::Recall, "recall"),
    (How::Number, "number"),
    (How::Order, "order"),
    (How::Prediction, "prediction"),
];

const ID_MAX: usize = 120;
/// Bound on a valid UTC offset. Real ones are at most 14 hours.
const ZONE_MIN_MAX: i16 = 24 * 60;

impl Rating {
    /// All ratings, worst first.
    pub const ALL: [Rating; 4] = [Rating::Again, Rating::Hard, Rating::Good, Rating::Easy];

    /// Returns the name used in files and in messages to the host page.
    pub fn word(self) -> &'static str {
        RATINGS[self as usize].1
    }

    fn parse(text: &str) -> Option<Option<Rating>> {
        match text {
            TAKEN_BACK => Some(None),
            text => RATINGS.iter().find(|(_, name)| *name == text).map(|(rating, _)| Some(*rating)),
        }
    }
}

impl How {
    /// Returns the name used in files and in messages to the host page.
    pub fn word(self) -> &'static str {
        HOWS[self as usize].1
    }
}

impl Review {
    /// The CSV header row.
    pub const HEADER: &str = "card,at,rating,how,misconception,zone";

    /// Parses a CSV line.
    pub fn parse(line: &str) -> Option<Review> {
        let [card, at, rating, how, misconception, zone] = cells(line)?;
        let zone_min = match zone {
            "" => None,
            text => Some(text.parse().ok().filter(|min| (-ZONE_MIN_MAX..=ZONE_MIN_MAX).contains(min))?),
        };
        Some(Review {
            card: id(card)?,
            at: at.parse().ok()?,
            rating: Rating::parse(rating)?,
            how: HOWS.iter().find(|(_, name)| *name == how)?.0,
            misconception: optional_id(misconception)?,
            zone_min,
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
        let how = if misconception.is_some() { How::Choice } else { How::Unsaid };
        Some(Review { card: id(card)?, at: at.parse().ok()?, rating: Some(rating), how, misconception, zone_min: None })
    }

    /// Returns whether the card was recalled.
    pub fn is_right(&self) -> bool {
        self.rating.is_some_and(|rating| rating != Rating::Again)
    }

    /// Resolves a conflict between two versions of the same review. Any strict total order works if every tab uses the
    /// same one. A tombstone always wins.
    pub(super) fn prevails_over(&self, other: &Review) -> bool {
        fn rank(review: &Review) -> impl Ord + '_ {
            (review.rating.is_none(), review.rating, review.how, &review.misconception, review.zone_min)
        }
        rank(self) > rank(other)
    }
}

impl fmt::Display for Review {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let rating =
            RATINGS.iter().find(|(rating, _)| Some(*rating) == self.rating).map_or(TAKEN_BACK, |(_, name)| name);
        let how = HOWS.iter().find(|(how, _)| *how == self.how).map_or("", |(_, name)| name);
        write!(f, "{},{},{rating},{how},{},", self.card, self.at, self.misconception.as_deref().unwrap_or_default())?;
        self.zone_min.map_or(Ok(()), |min| write!(f, "{min}"))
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
const AHEAD_MS_MAX: u64 = DAY_MS as u64;

impl Moment {
    /// Returns a review's local day, using the current UTC offset if it recorded none.
    pub fn day_of(self, review: &Review) -> Day {
        Moment { at: review.at, zone_min: review.zone_min.unwrap_or(self.zone_min) }.day()
    }

    /// Returns whether a review is so far in the future that the clock was wrong, then or now. It is ignored until its
    /// time comes, which costs one extra answer rather than hiding the card.
    pub fn is_before(self, review: &Review) -> bool {
        review.at > self.at.saturating_add(AHEAD_MS_MAX)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rating_and_every_way_has_its_own_word() {
        assert!(RATINGS.iter().all(|(rating, word)| rating.word() == *word));
        assert!(HOWS.iter().all(|(how, word)| how.word() == *word));
    }

    #[test]
    fn a_review_is_read_from_its_own_line() {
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
    fn a_line_with_a_fault_is_no_review() {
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
    fn right_and_wrong_of_version_1_are_good_and_again() {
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
