//! A round of cards, the answers given in it, and the text that keeps it while the tab is open.
//!
//! ```text
//! cards/cap/?@cap-proof
//! 481207 finished 0 2
//! cap-proof
//! cp-who-is-served<TAB>cp-who-is-served,1764000000000,again,choice,,0<TAB>choice 2
//! ```
//!
//! The lines are the round's key; its seed, state and retried positions; and each card with its review and response.

use std::ops::Range;

use super::progress::Review;
use super::question::Response;

/// The usual number of cards in a round.
pub const ROUND_LENGTH: usize = 10;
/// So few cards at the end of a list join the round before them.
const REMAINDER_MAX: usize = 2;

/// The cards that are being asked, and their answers.
#[derive(Debug, Clone, PartialEq)]
pub struct Round {
    /// Identifies where the cards come from. A page continues a kept round only if it has the same key.
    pub key: String,
    /// Determines the order of the options and the numbers.
    pub seed: u64,
    /// The cards' ids.
    pub cards: Vec<String>,
    /// One entry per card.
    pub answers: Vec<Option<Answer>>,
    /// The positions that are being asked again, or nothing.
    retried: Vec<usize>,
    /// Whether the student has reached the summary.
    pub is_finished: bool,
}

/// An answer to a card.
#[derive(Debug, Clone, PartialEq)]
pub struct Answer {
    /// `None` for "I don't know". For a recall card, it is the set of the points that were ticked.
    pub response: Option<Response>,
    pub review: Review,
}

impl Round {
    pub fn new(key: String, seed: u64, cards: Vec<String>) -> Round {
        Round { key, seed, answers: vec![None; cards.len()], cards, retried: Vec::new(), is_finished: false }
    }

    /// Returns the position after `at`, or `None` if the summary follows. A retry skips the other cards.
    pub fn next(&self, at: usize) -> Option<usize> {
        (at + 1..self.cards.len()).find(|other| self.is_asked_with(at, *other))
    }

    fn is_asked_with(&self, at: usize, other: usize) -> bool {
        !self.retried.contains(&at) || self.retried.contains(&other)
    }

    /// Returns the first position without an answer, or else the last one.
    pub fn first_open(&self) -> usize {
        self.answers.iter().position(Option::is_none).unwrap_or(self.cards.len().saturating_sub(1))
    }

    /// Returns the position of the latest answer.
    pub fn latest(&self) -> Option<usize> {
        (0..self.answers.len())
            .filter_map(|at| Some((self.answers[at].as_ref()?.review.at, at)))
            .max()
            .map(|(_, at)| at)
    }

    /// Asks the cards at `positions` again, with other numbers and another order of options.
    pub fn retry(&mut self, positions: Vec<usize>) {
        for at in &positions {
            self.answers[*at] = None;
        }
        self.retried = positions;
        self.is_finished = false;
    }

    /// Returns the number, from 1, of a card that is being retried, and how many are.
    pub fn place_in_retry(&self, at: usize) -> Option<(usize, usize)> {
        self.retried.iter().position(|other| *other == at).map(|nth| (nth + 1, self.retried.len()))
    }

    /// Returns whether some cards have been asked again.
    pub fn has_retry(&self) -> bool {
        !self.retried.is_empty()
    }

    /// Returns the seed of the card at a position.
    pub fn seed_at(&self, at: usize) -> u64 {
        self.seed.wrapping_add((at + if self.retried.contains(&at) { self.cards.len() } else { 0 }) as u64)
    }

    pub fn to_text(&self) -> String {
        let state = if self.is_finished { "finished" } else { "open" };
        let retried: String = self.retried.iter().map(|at| format!(" {at}")).collect();
        let line = |(card, answer): (&String, &Option<Answer>)| match answer {
            None => format!("\n{card}"),
            Some(Answer { response, review }) => {
                format!("\n{card}\t{review}\t{}", response.as_ref().map(Response::to_string).unwrap_or_default())
            }
        };
        let cards: String = self.cards.iter().zip(&self.answers).map(line).collect();
        format!("{}\n{} {state}{retried}{cards}", self.key, self.seed)
    }

    /// Parses [`Round::to_text`]. Returns `None` for any other text.
    pub fn parse(text: &str) -> Option<Round> {
        let mut lines = text.lines();
        let key = lines.next()?.to_owned();
        let mut words = lines.next()?.split(' ');
        let seed = words.next()?.parse().ok()?;
        let is_finished = words.next()? == "finished";
        let retried = words.map(|at| at.parse().ok()).collect::<Option<_>>()?;
        let card = |line: &str| {
            let mut cells = line.split('\t');
            let card = cells.next().unwrap_or_default();
            let review = cells.next().and_then(Review::parse);
            (card.to_owned(), review.map(|review| Answer { response: cells.next().and_then(Response::parse), review }))
        };
        let (cards, answers) = lines.map(card).unzip();
        Some(Round { key, seed, cards, answers, retried, is_finished })
    }
}

/// Returns the part of a list of `n` cards that is in one round with the card at `at`.
pub fn round_around(at: usize, n: usize) -> Range<usize> {
    let last_start = n.saturating_sub(REMAINDER_MAX + 1) / ROUND_LENGTH * ROUND_LENGTH;
    let start = (at / ROUND_LENGTH * ROUND_LENGTH).min(last_start);
    start..if start == last_start { n } else { start + ROUND_LENGTH }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answered_round() -> Round {
        let mut round = Round::new("cards/".to_owned(), 7, ["a", "b", "c", "d"].map(str::to_owned).to_vec());
        for (at, line, response) in
            [(0, "a,9,again,number,,0", Response::from_input("43 min, or so")), (1, "b,5,good,recall,,0", None)]
        {
            round.answers[at] = Review::parse(line).map(|review| Answer { response, review });
        }
        round
    }

    #[test]
    fn a_round_round_trips_and_other_text_is_no_round() {
        let mut round = answered_round();
        assert_eq!((round.first_open(), round.latest()), (2, Some(0)));
        assert_eq!(Round::parse(&round.to_text()).as_ref(), Some(&round));
        round.retry(vec![1, 3]);
        assert_eq!(Round::parse(&round.to_text()), Some(round));
        assert_eq!(["", "key", "key\nseed open", "key\n1 open x"].map(Round::parse), [None, None, None, None]);
    }

    #[test]
    fn a_retry_asks_only_its_cards_and_with_other_seeds() {
        let (before, mut round) = (answered_round(), answered_round());
        round.retry(vec![0, 2]);
        assert_eq!((round.next(0), round.next(2)), (Some(2), None));
        assert_eq!([1, 2].map(|at| round.place_in_retry(at)), [None, Some((2, 2))]);
        assert_eq!((&round.answers[0], &round.answers[1]), (&None, &before.answers[1]));
        assert_eq!([0, 1].map(|at| round.seed_at(at) == before.seed_at(at)), [false, true]);
    }

    #[test]
    fn a_list_is_cut_into_tens_without_a_tiny_last_round() {
        for (at, n, expected) in [
            (0, 0, 0..0),
            (0, 5, 0..5),
            (11, 12, 0..12),
            (9, 13, 0..10),
            (10, 13, 10..13),
            (50, 51, 40..51),
            (19, 51, 10..20),
        ] {
            assert_eq!(round_around(at, n), expected, "{at} of {n}");
        }
    }
}
