//! Deterministic shuffling of a card's choices and steps, shared by the card view and the exports.

use faultline_model::prng;
use rand::seq::SliceRandom;

/// The order in which to show `n` choices: shuffled by a text, so that the right one is not always first and stays
/// where it was.
pub fn shuffled(n: usize, by: &str) -> Vec<usize> {
    let mut order: Vec<usize> = (0..n).collect();
    order.shuffle(&mut prng::stream(0, "choices", by));
    order
}

/// The same for a question that comes again: no choice stands where it stood the `time` before, from 0, so that nobody
/// learns the place in place of the answer.
pub fn shuffled_again(n: usize, by: &str, time: u64) -> Vec<usize> {
    let mut order = shuffled(n, by);
    order.rotate_left((time % n.max(1) as u64) as usize);
    order
}

/// The steps as they stand, by their right places, and what moved last.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Arranged {
    pub order: Vec<usize>,
    /// The place to which the last move led.
    pub moved_to: Option<usize>,
}

impl Arranged {
    /// The steps of a card as they stand at first, which is never in order.
    pub fn first(n: usize, card: &str) -> Arranged {
        Arranged::again(n, card, 0)
    }

    /// The same for a card that was asked so often before.
    pub fn again(n: usize, card: &str, time: u64) -> Arranged {
        let mut order = shuffled_again(n, card, time);
        if n > 1 && order.is_sorted() {
            order.rotate_left(1);
        }
        Arranged { order, moved_to: None }
    }

    /// Whether every step is in its place.
    pub fn is_right(&self) -> bool {
        self.order.is_sorted()
    }
}

/// An order once what stood at one place stands at another.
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
    fn no_choice_stands_where_it_stood_the_time_before() {
        for n in 2..=7 {
            let orders = (0..20).map(|time| shuffled_again(n, "a-card", time)).collect::<Vec<_>>();
            assert_eq!(orders[0], shuffled(n, "a-card"), "exports have the first order");
            for pair in orders.windows(2) {
                assert!(pair[0].iter().zip(&pair[1]).all(|(before, after)| before != after), "{pair:?}");
            }
        }
        assert!(shuffled_again(0, "none", 3).is_empty());
    }

    #[test]
    fn steps_never_stand_in_their_order_at_first_and_come_into_it_by_moves() {
        for n in 2..=7 {
            for at in 0..50 {
                let mut arranged = Arranged::again(n, "card", at);
                assert!(!arranged.is_right(), "{arranged:?}");
                for end in (1..n).rev() {
                    for place in 0..end {
                        if arranged.order[place] > arranged.order[place + 1] {
                            arranged.order = moved(&arranged.order, [place, place + 1]);
                        }
                    }
                }
                assert!(arranged.is_right(), "{arranged:?}");
            }
        }
    }
}
