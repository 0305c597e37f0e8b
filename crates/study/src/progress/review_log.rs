//! The review log and study settings, their text format, and how two copies are merged.
//!
//! `Progress` is a state-based CRDT. Merging takes the union of the reviews. A conflict over one review (same card and
//! time) is resolved by a fixed total order, the settings are last-write-wins, and above the size limit the newest
//! reviews are kept. Each rule takes a maximum, so tabs and backups can be merged in any order and any number of times,
//! and they converge.

use std::fmt;

use faultline_platform::query::truncate;

use super::review::{AnswerMode, Review};
use super::settings::StudySettings;

/// Maximum number of reviews. The oldest are dropped first.
pub const REVIEWS_MAX: usize = 40_000;

pub(crate) const FORMAT: &str = "faultline-progress";
const VERSION: u32 = 2;
const HEADER_V1: &str = "card,at,correct,misconception";
/// Maximum text size in bytes. It fits [`REVIEWS_MAX`] reviews with ids of maximum length.
const TEXT_MAX: usize = 12_000_000;

/// All reviews in time order, and the study settings.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Progress {
    reviews: Vec<Review>,
    pub settings: StudySettings,
}

/// The reason that a text could not be parsed as progress.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ProgressError {
    /// Not a progress file. Holds the start of its first line.
    OtherFormat(String),
    /// Written in this newer format version.
    TooNew(u32),
    /// Larger than any real file. Holds its size in bytes.
    TooLong(usize),
}

impl fmt::Display for ProgressError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ProgressError::OtherFormat(found) => {
                write!(
                    f,
                    "it begins with “{found}”, so it is not a Faultline backup; choose a file that “Export” saved"
                )
            }
            ProgressError::TooNew(version) => {
                write!(f, "it was written by a later Faultline (version {version}); reload the page to get that one")
            }
            ProgressError::TooLong(bytes) => {
                write!(f, "it has {bytes} bytes, and a progress file has at most {TEXT_MAX}")
            }
        }
    }
}

/// The outcome of a merge.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct MergeStats {
    /// Number of reviews that were new.
    pub n_added: usize,
    /// Number of reviews that were already present.
    pub n_known: usize,
}

impl Progress {
    /// Creates an empty review log with these settings.
    pub fn from_settings(settings: StudySettings) -> Progress {
        Progress { settings, ..Progress::default() }
    }

    /// Parses a stored text or backup of this or an earlier version. Also returns the lines that could not be parsed.
    ///
    /// Each line is self-describing, so a corrupt line affects no other, even if it is the first.
    ///
    /// # Errors
    /// Returns a `ProgressError`, in which case none of the text is used.
    pub fn parse(text: &str) -> Result<(Progress, String), ProgressError> {
        if text.len() > TEXT_MAX {
            return Err(ProgressError::TooLong(text.len()));
        }

        let first_line = text.lines().next().unwrap_or_default();
        let version =
            first_line.strip_prefix(FORMAT).and_then(|rest| rest.strip_prefix(',')?.trim().parse::<u32>().ok());
        if let Some(version) = version.filter(|version| *version > VERSION) {
            return Err(ProgressError::TooNew(version));
        }

        let mut progress = Progress::default();
        let mut corrupt = String::new();
        for line in text.lines().filter(|line| !is_header(line)) {
            if let Some(review) = Review::parse(line).or_else(|| Review::parse_version_1(line)) {
                progress.add(&review);
            } else if let Some(settings) = StudySettings::parse(line) {
                // Concatenated files have several settings lines. The latest wins.
                if settings.at >= progress.settings.at {
                    progress.settings = settings;
                }
            } else {
                corrupt += line;
                corrupt.push('\n');
            }
        }

        // Without a header or a single readable line, the text is not ours.
        if version.is_none() && progress == Progress::default() {
            return Err(ProgressError::OtherFormat(truncate(first_line)));
        }
        progress.drop_oldest();
        Ok((progress, corrupt))
    }

    /// Serialises the progress for storage or a backup.
    pub fn to_text(&self) -> String {
        let mut text = format!("{FORMAT},{VERSION}\n");
        if self.settings != StudySettings::default() {
            text += &format!("{}\n", self.settings);
        }
        text += Review::HEADER;
        text.push('\n');
        for review in &self.reviews {
            text += &format!("{review}\n");
        }
        text
    }

    /// Returns all reviews in time order, including undone ones.
    pub fn reviews(&self) -> &[Review] {
        &self.reviews
    }

    /// Merges in reviews, skipping duplicates.
    pub fn merge(&mut self, reviews: &[Review]) -> MergeStats {
        let n_added = reviews.iter().map(|review| usize::from(self.add(review))).sum();
        self.drop_oldest();
        MergeStats { n_added, n_known: reviews.len() - n_added }
    }

    /// Merges in another copy's reviews and settings.
    pub fn join(&mut self, other: &Progress) -> MergeStats {
        self.settings = self.settings.max(other.settings);
        self.merge(&other.reviews)
    }

    /// Inserts a review and returns whether it was new.
    fn add(&mut self, review: &Review) -> bool {
        let key = (review.at, &review.card);
        match self.reviews.binary_search_by(|known| (known.at, &known.card).cmp(&key)) {
            Err(index) => self.reviews.insert(index, review.clone()),
            Ok(index) if review.wins_over(&self.reviews[index]) => {
                self.reviews[index] = review.clone();
                return false;
            }
            Ok(_) => return false,
        }
        true
    }

    fn drop_oldest(&mut self) {
        self.reviews.drain(..self.reviews.len().saturating_sub(REVIEWS_MAX));
    }

    /// Returns a card's latest review that was not undone.
    pub fn latest(&self, card: &str) -> Option<&Review> {
        self.reviews.iter().rev().find(|review| review.rating.is_some() && review.card == card)
    }

    /// Returns the mastery of each card, in the order given. Takes one pass over the log, since there can be thousands
    /// of cards and reviews.
    pub fn masteries(&self, cards: &[&str]) -> Vec<Mastery> {
        let order = sorted_indices(cards);
        let mut masteries = vec![Mastery::New; cards.len()];
        for review in self.reviews.iter().filter(|review| review.rating.is_some()) {
            if let Ok(index) = order.binary_search_by(|at| cards[*at].cmp(&review.card)) {
                let mastery = &mut masteries[order[index]];
                *mastery = mastery.after(review);
            }
        }
        masteries
    }

    /// Counts how many of `cards` have been answered and how many are known.
    pub fn count<'a>(&self, cards: impl Iterator<Item = &'a str>) -> CardCounts {
        CardCounts::new(&self.masteries(&cards.collect::<Vec<_>>()))
    }

    /// Counts each of several lists of cards, which share no card, in one pass over the reviews.
    pub fn count_each(&self, lists: &[&[&str]]) -> Vec<CardCounts> {
        let mut masteries = self.masteries(&lists.concat()).into_iter();
        lists.iter().map(|cards| CardCounts::new(&masteries.by_ref().take(cards.len()).collect::<Vec<_>>())).collect()
    }
}

impl CardCounts {
    fn new(masteries: &[Mastery]) -> CardCounts {
        CardCounts {
            n_cards: masteries.len(),
            n_answered: masteries.iter().filter(|mastery| **mastery != Mastery::New).count(),
            n_known: masteries.iter().filter(|mastery| **mastery == Mastery::Known).count(),
        }
    }
}

/// A card's mastery level.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Mastery {
    /// Never answered.
    New,
    /// The last answer was wrong.
    Missed,
    /// The last answer was right, but could have been a guess.
    RightOnce,
    /// Right twice in a row, or once on a card that cannot be guessed.
    Known,
}

impl Mastery {
    fn after(self, review: &Review) -> Mastery {
        let may_be_guess = matches!(review.mode, AnswerMode::Choice | AnswerMode::Prediction | AnswerMode::Unknown);
        match self {
            _ if !review.is_right() => Mastery::Missed,
            Mastery::New | Mastery::Missed if may_be_guess => Mastery::RightOnce,
            _ => Mastery::Known,
        }
    }
}

/// Returns whether a line carries no data: a format line, a header row or a blank line.
fn is_header(line: &str) -> bool {
    let line = line.trim();
    line.is_empty() || line.starts_with(FORMAT) || line == Review::HEADER || line == HEADER_V1
}

/// Returns the indices that sort `ids` (an argsort).
pub fn sorted_indices(ids: &[&str]) -> Vec<usize> {
    let mut order: Vec<usize> = Vec::with_capacity(ids.len());
    for at in 0..ids.len() {
        let index = order.partition_point(|before| ids[*before] <= ids[at]);
        order.insert(index, at);
    }
    order
}

/// Totals of the student's progress on a set of cards.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct CardCounts {
    pub n_cards: usize,
    pub n_answered: usize,
    /// Excludes cards whose only right answer could have been a guess.
    pub n_known: usize,
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;

    fn review(line: &str) -> Review {
        Review::parse(line).unwrap_or_else(|| panic!("{line}"))
    }

    fn check_error(text: &str, expect: Expect) {
        expect.assert_eq(&Progress::parse(text).expect_err("the text is invalid").to_string());
    }

    #[test]
    fn other_files_are_rejected_with_advice() {
        check_error(
            "milk,2\neggs,12",
            expect!["it begins with “milk,2”, so it is not a Faultline backup; choose a file that “Export” saved"],
        );
        check_error(
            "faultline-progress,9\na,1,good,,,\n",
            expect!["it was written by a later Faultline (version 9); reload the page to get that one"],
        );
    }

    #[test]
    fn a_corrupt_line_affects_no_other() {
        let head = "faultline-progress,2\nsettings,5,retention=85,new=20\ncard,at,rating,how,misconception,zone";
        let intact = format!("{head}\na,1,good,,,\nb,2,again,,,\nc,3,easy,,,\n");
        // (text to replace, replacement, reviews parsed, corrupt lines)
        for (from, to, n, expected_corrupt) in [
            ("", "", 3, ""),
            ("c,3,easy,,,\n", "c,3,easy,,,\n\n", 3, ""),
            ("\n", "\r\n", 3, ""),
            ("again", "agian", 2, "b,2,agian,,,\n"),
            ("c,3,easy,,,\n", "c,3,ea", 2, "c,3,ea\n"),
            ("retention=85", "retention=98", 3, "settings,5,retention=98,new=20\n"),
            ("card,at,rating", "card,at,raging", 3, "card,at,raging,how,misconception,zone\n"),
            ("faultline-progress,2", "faultl", 3, "faultl\n"),
            ("faultline-progress,2\n", "", 3, ""),
        ] {
            let (progress, corrupt) = Progress::parse(&intact.replace(from, to)).expect("the text is a progress file");
            assert_eq!((progress.reviews().len(), corrupt.as_str()), (n, expected_corrupt), "{from:?} as {to:?}");
        }
    }

    #[test]
    fn version_1_is_migrated_to_version_2() {
        let old = "faultline-progress,1\ncard,at,correct,misconception\nb,7,no,majority-suffices\na,5,yes,";
        let (progress, corrupt) = Progress::parse(old).expect("version 1 parses");
        expect![[r#"
            faultline-progress,2
            card,at,rating,how,misconception,zone
            a,5,good,,,
            b,7,again,choice,majority-suffices,
        "#]]
        .assert_eq(&(progress.to_text() + &corrupt));
    }

    #[test]
    fn every_released_format_version_loads() {
        for (text, n) in [
            (include_str!("../../../../tests/saved/progress-1.csv"), 48),
            (include_str!("../../../../tests/saved/progress-2.csv"), 51),
        ] {
            let (progress, corrupt) = Progress::parse(text).expect("a released format parses");
            assert_eq!((progress.reviews().len(), corrupt.as_str()), (n, ""));
        }
        let text = include_str!("../../../../tests/saved/progress-2.csv");
        assert_eq!(Progress::parse(text).expect("the current format parses").0.to_text(), text);
    }

    #[test]
    fn duplicate_reviews_count_once() {
        let mut progress = Progress::default();
        progress.merge(&[review("a,1,again,,,"), review("b,2,good,,,")]);
        let again = progress.merge(&[review("b,2,good,,,"), review("a,3,hard,,,")]);
        assert_eq!(again, MergeStats { n_added: 1, n_known: 1 });
        assert_eq!(progress.count(["a", "b", "c"].into_iter()), CardCounts { n_cards: 3, n_answered: 2, n_known: 0 });
    }

    #[test]
    fn one_possible_guess_is_not_mastery() {
        for (answers, mastery) in [
            ("", Mastery::New),
            ("good choice", Mastery::RightOnce),
            ("good choice, easy prediction", Mastery::Known),
            ("good choice, again choice, good choice", Mastery::RightOnce),
            ("good choice, good choice, again choice", Mastery::Missed),
            ("hard recall", Mastery::Known),
            ("again number, good number", Mastery::Known),
            ("good order, undone choice", Mastery::Known),
        ] {
            let mut progress = Progress::default();
            for (at, answer) in answers.split(", ").filter(|answer| !answer.is_empty()).enumerate() {
                progress.merge(&[review(&format!("a,{at},{},,", answer.replace(' ', ",")))]);
            }
            assert_eq!(progress.masteries(&["b", "a"]), [Mastery::New, mastery], "{answers}");
        }
    }

    #[test]
    fn an_undone_review_is_not_resurrected_by_another_tab() {
        let (mut here, mut there) = (Progress::default(), Progress::default());
        here.merge(&[review("a,1,good,,,"), review("a,2,again,,,")]);
        there.join(&here);
        here.merge(&[review("a,2,undone,,,")]);
        assert_eq!(here.join(&there), MergeStats { n_added: 0, n_known: 2 });
        assert_eq!(here.latest("a"), Some(&review("a,1,good,,,")));
        there.join(&here);
        assert_eq!(there, here);
    }

    #[test]
    fn the_oldest_reviews_are_dropped_at_the_limit() {
        let mut progress = Progress::default();
        let many: Vec<Review> = (0..REVIEWS_MAX + 5).map(|at| review(&format!("a,{at},good,,,"))).collect();
        progress.merge(&many);
        assert_eq!(progress.reviews().len(), REVIEWS_MAX);
        assert_eq!(progress.reviews()[0].at, 5);
    }

    #[test]
    fn the_largest_possible_log_fits_the_size_limit() {
        let [card, misconception] = ["c", "m"].map(|letter| letter.repeat(120));
        let line = review(&format!("{card},{},undone,prediction,{misconception},-1440", u64::MAX)).to_string();
        assert!((line.len() + 1) * REVIEWS_MAX + 200 <= TEXT_MAX);
    }

    /// Generates progress from few cards and times, so that reviews often conflict.
    fn any_progress() -> impl Strategy<Value = Progress> {
        let cell = |values: &'static [&'static str]| select(values);
        let line = (
            cell(&["a", "b-2"]),
            0_u64..4,
            cell(&["again", "good", "easy", "undone"]),
            cell(&["", "choice", "recall"]),
            cell(&["", "x"]),
            cell(&["", "0", "-60"]),
        );
        let line = line.prop_map(|(card, at, rating, mode, x, zone)| format!("{card},{at},{rating},{mode},{x},{zone}"));
        let settings = (0_u64..3, StudySettings::RETENTION_PERCENT, 0..=StudySettings::NEW_PER_DAY_MAX);
        (prop::collection::vec(line, 0..12), settings).prop_map(|(lines, (at, retention_percent, new_per_day))| {
            let mut progress = Progress::default();
            progress.merge(&lines.iter().map(|line| review(line)).collect::<Vec<_>>());
            progress.settings = StudySettings { at, retention_percent, new_per_day, exam: None };
            progress
        })
    }

    fn joined(one: &Progress, other: &Progress) -> Progress {
        let mut progress = one.clone();
        progress.join(other);
        progress
    }

    proptest! {
        #[test]
        fn parse_never_panics(
            text in ".*",
            lines in "(card|at|settings|retention=|new=|good|again|undone|choice|[0-9,=\n-]){0,60}",
        ) {
            let _ = Progress::parse(&text);
            for head in ["", "faultline-progress,1\n", "faultline-progress,2\n"] {
                let _ = Progress::parse(&format!("{head}{lines}"));
                let _ = Progress::parse(&format!("{head}{}\n{lines}", Review::HEADER));
                let _ = Progress::parse(&format!("{head}{HEADER_V1}\n{lines}"));
            }
        }

        #[test]
        fn progress_round_trips_through_its_text(progress in any_progress()) {
            prop_assert_eq!(Progress::parse(&progress.to_text()), Ok((progress, String::new())));
        }

        #[test]
        fn join_is_commutative_associative_and_idempotent(
            (a, b, c) in (any_progress(), any_progress(), any_progress()),
        ) {
            prop_assert_eq!(joined(&a, &b), joined(&b, &a));
            prop_assert_eq!(joined(&joined(&a, &b), &c), joined(&a, &joined(&b, &c)));
            prop_assert_eq!(joined(&joined(&a, &b), &b), joined(&a, &b));
            prop_assert_eq!(joined(&a, &a), a);
        }
    }
}
