//! Deterministic shuffling of a card's choices and steps, shared by the card view and the exports.

use faultline_model::prng;
use rand::seq::SliceRandom;

/// Returns a display order for `n` choices. It is seeded by `id`, so the correct answer is not always first and the
/// order is stable.
pub fn shuffled(n: usize, id: &str) -> Vec<usize> {
    let mut order: Vec<usize> = (0..n).collect();
    order.shuffle(&mut prng::stream(0, "choices", id));
    order
}

/// Like [`shuffled`], rotated for each `attempt` from 0. No choice keeps its previous position, so students cannot
/// memorise positions.
pub fn shuffled_for_attempt(n: usize, id: &str, attempt: u64) -> Vec<usize> {
    let mut order = shuffled(n, id);
    order.rotate_left((attempt % n.max(1) as u64) as usize);
    order
}

/// The current order of the steps, each identified by its correct position.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Arrangement {
    pub order: Vec<usize>,
    /// Destination of the last move, for the screen reader announcement.
    pub moved_to: Option<usize>,
}

impl Arrangement {
    /// Returns a card's initial order, which is never the correct one.
    pub fn initial(n: usize, card: &str) -> Arrangement {
        Arrangement::for_attempt(n, card, 0)
    }

    /// Returns the initial order for the given attempt, counted from 0.
    pub fn for_attempt(n: usize, card: &str, attempt: u64) -> Arrangement {
        let mut order = shuffled_for_attempt(n, card, attempt);
        if n > 1 && order.is_sorted() {
            order.rotate_left(1);
        }
        Arrangement { order, moved_to: None }
    }

    /// Returns whether the order is correct.
    pub fn is_right(&self) -> bool {
        self.order.is_sorted()
    }
}

/// Returns the order with the step at `from` moved to `to`.
pub fn moved(order: &[usize], [from, to]: [usize; 2]) -> Vec<usize> {
    let mut order = order.to_vec();
    let step = order.remove(from);
    order.insert(to, step);
    order
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_choice_keeps_its_previous_position() {
        for n in 2..=7 {
            let orders = (0..20).map(|attempt| shuffled_for_attempt(n, "a-card", attempt)).collect::<Vec<_>>();
            assert_eq!(orders[0], shuffled(n, "a-card"), "exports have the first order");
            for pair in orders.windows(2) {
                assert!(pair[0].iter().zip(&pair[1]).all(|(before, after)| before != after), "{pair:?}");
            }
        }
        assert!(shuffled_for_attempt(0, "none", 3).is_empty());
    }

    #[test]
    fn initial_order_is_never_correct_and_can_be_sorted() {
        for n in 2..=7 {
            for attempt in 0..50 {
                let mut arrangement = Arrangement::for_attempt(n, "card", attempt);
                assert!(!arrangement.is_right(), "{arrangement:?}");
                for end in (1..n).rev() {
                    for index in 0..end {
                        if arrangement.order[index] > arrangement.order[index + 1] {
                            arrangement.order = moved(&arrangement.order, [index, index + 1]);
                        }
                    }
                }
                assert!(arrangement.is_right(), "{arrangement:?}");
            }
        }
    }
}
