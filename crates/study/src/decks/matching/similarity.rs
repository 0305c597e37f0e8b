//! Finds the old cards that resemble each new card.
//!
//! Cards are compared by the Dice coefficient of their words. An inverted index counts the shared words, so that two
//! decks of 2,000 cards need no comparison of texts for each of their four million pairs.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::wording::CardText;

/// The score, in thousandths, from which two cards are worth a look.
const SCORE_MIN: usize = 300;
/// How many old cards are considered for each new card.
const N_CANDIDATES_MAX: usize = 5;

/// An old and a new card that resemble each other, by their indices in their decks.
#[derive(Debug, Clone, Copy)]
pub struct Candidate {
    pub old: usize,
    pub new: usize,
    score: usize,
}

impl Candidate {
    /// Sorts the best pair first. Of equally similar cards, the nearer one is more likely.
    fn rank(&self) -> (Reverse<usize>, usize, usize) {
        (Reverse(self.score), self.old.abs_diff(self.new), self.old)
    }
}

/// Returns the similar pairs, the most similar first. Each card comes with its index in its deck.
pub fn candidates(old: &[(usize, &CardText)], new: &[(usize, &CardText)]) -> Vec<Candidate> {
    let index = WordIndex::new(old);

    let mut candidates = Vec::new();
    for &(new, text) in new {
        let scores = old.iter().zip(index.scores(text));
        let pairs = scores.map(|(&(old, _), score)| Candidate { old, new, score });
        let mut similar: Vec<Candidate> = pairs.filter(|pair| pair.score >= SCORE_MIN).collect();

        if similar.len() > N_CANDIDATES_MAX {
            similar.select_nth_unstable_by_key(N_CANDIDATES_MAX, Candidate::rank);
            similar.truncate(N_CANDIDATES_MAX);
        }
        candidates.extend(similar);
    }

    candidates.sort_unstable_by_key(Candidate::rank);
    candidates
}

/// The old cards by their words. A card is named by its place among those that were indexed.
#[derive(Default)]
struct WordIndex<'a> {
    cards_by_word: BTreeMap<String, Vec<usize>>,
    card_by_answer: BTreeMap<&'a String, usize>,
    n_words: Vec<usize>,
}

impl<'a> WordIndex<'a> {
    fn new(cards: &[(usize, &'a CardText)]) -> WordIndex<'a> {
        let mut index = WordIndex::default();
        for (place, (_, text)) in cards.iter().enumerate() {
            let words = text.vocabulary();
            index.n_words.push(words.len());
            for word in words {
                index.cards_by_word.entry(word).or_default().push(place);
            }
            if let Some(answer) = text.distinctive_answer() {
                index.card_by_answer.insert(answer, place);
            }
        }
        index
    }

    /// Scores each indexed card against `text`, in thousandths.
    fn scores(&self, text: &CardText) -> Vec<usize> {
        let words: BTreeSet<String> = text.vocabulary();
        let mut n_shared = vec![0; self.n_words.len()];
        for cards in words.iter().filter_map(|word| self.cards_by_word.get(word)) {
            for &place in cards {
                n_shared[place] += 1;
            }
        }

        let dice = |(n_shared, n_words): (&usize, &usize)| 2000 * n_shared / (n_words + words.len()).max(1);
        let mut scores: Vec<usize> = n_shared.iter().zip(&self.n_words).map(dice).collect();

        // Such an answer is enough, however long and different the questions are.
        if let Some(&place) = text.distinctive_answer().and_then(|answer| self.card_by_answer.get(answer)) {
            scores[place] += SCORE_MIN;
        }
        scores
    }
}
