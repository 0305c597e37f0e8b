//! Seeded stratified sampling of an exam's cards, for links of the first three editions.

use faultline_model::units::prng;
use rand::seq::SliceRandom;

/// The eligible cards of one topic.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Pool<'a> {
    /// The topic's id.
    pub topic: &'a str,
    /// The cards' ids, in teaching order.
    pub cards: Vec<&'a str>,
}

/// Samples up to `n` card ids, in the order they are asked.
///
/// Topics contribute round-robin in a seeded order, so their counts differ by at most one unless a topic runs out. Each
/// topic is shuffled with its own RNG stream, so adding a card to one topic does not affect the others.
pub fn sample<'a>(seed: u64, n: usize, pools: &[Pool<'a>]) -> Vec<&'a str> {
    let mut queues: Vec<std::vec::IntoIter<&str>> = pools.iter().map(|pool| shuffled(seed, pool).into_iter()).collect();
    queues.shuffle(&mut prng::stream(seed, "exam-topics", ""));
    let mut picked = Vec::new();
    loop {
        let before = picked.len();
        for cards in &mut queues {
            if picked.len() < n {
                picked.extend(cards.next());
            }
        }
        if picked.len() == before {
            break;
        }
    }
    picked.shuffle(&mut prng::stream(seed, "exam-order", ""));
    picked
}

fn shuffled<'a>(seed: u64, pool: &Pool<'a>) -> Vec<&'a str> {
    let mut cards = pool.cards.clone();
    cards.shuffle(&mut prng::stream(seed, "exam-cards", pool.topic));
    cards
}

#[cfg(test)]
mod tests {
    use expect_test::expect;
    use proptest::prelude::*;

    use super::*;

    const A: &[&str] = &["a1", "a2", "a3", "a4", "a5", "a6"];
    const B: &[&str] = &["b1", "b2", "b3", "b4"];
    const C: &[&str] = &["c1"];

    fn pools() -> Vec<Pool<'static>> {
        [("a", A), ("b", B), ("c", C)].map(|(topic, cards)| Pool { topic, cards: cards.to_vec() }).to_vec()
    }

    fn count(picked: &[&str], topic: &str) -> usize {
        picked.iter().filter(|card| card.starts_with(topic)).count()
    }

    #[test]
    fn samples_are_stable_across_releases() {
        // Shared exam URLs depend on these results, so they must never change.
        expect!["b3 b2 a5 c1 a1"].assert_eq(&sample(7, 5, &pools()).join(" "));
        expect!["a5 a6 b1 b3 c1"].assert_eq(&sample(8, 5, &pools()).join(" "));
    }

    #[test]
    fn an_exhausted_topic_is_made_up_for_by_the_others() {
        let picked = sample(7, 7, &pools());
        assert_eq!((count(&picked, "a"), count(&picked, "b"), count(&picked, "c")), (3, 3, 1));
        let picked = sample(7, 10, &pools());
        assert_eq!((count(&picked, "a"), count(&picked, "b"), count(&picked, "c")), (5, 4, 1));
        assert_eq!(sample(7, 100, &pools()).len(), 11);
        assert_eq!(sample(7, 3, &[]), Vec::<&str>::new());
    }

    #[test]
    fn adding_a_card_to_one_topic_does_not_affect_the_others() {
        let mut more = pools();
        more[0].cards.push("a7");
        for seed in 0..50 {
            let of_b = |picked: Vec<&'static str>| {
                let mut cards: Vec<&str> = picked.into_iter().filter(|card| card.starts_with('b')).collect();
                cards.sort_unstable();
                cards
            };
            assert_eq!(of_b(sample(seed, 6, &pools())), of_b(sample(seed, 6, &more)), "{seed}");
        }
    }

    #[test]
    fn every_card_can_be_sampled() {
        for card in A.iter().chain(B).chain(C) {
            assert!((0..60).any(|seed| sample(seed, 4, &pools()).contains(card)), "{card}");
        }
    }

    proptest! {
        #[test]
        fn an_exam_asks_no_card_twice_and_is_balanced(seed: u64, n in 0_usize..14) {
            let picked = sample(seed, n, &pools());
            prop_assert_eq!(picked.len(), n.min(11));
            for (at, card) in picked.iter().enumerate() {
                prop_assert!(!picked[at + 1..].contains(card));
            }
            let (a, b) = (count(&picked, "a"), count(&picked, "b"));
            prop_assert!(a.abs_diff(b) <= 1 || b == B.len());
        }
    }
}
