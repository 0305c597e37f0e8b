//! Deterministic shuffling of a card's choices and steps, for stories, exports and worksheets.

use faultline_model::units::prng;
use faultline_platform::content::Card;
use rand::seq::SliceRandom;

/// Returns a display order for `n` choices. It is seeded by `id`, so the correct answer is not always first and the
/// order is stable.
pub fn shuffled(n: usize, id: &str) -> Vec<usize> {
    let mut order: Vec<usize> = (0..n).collect();
    order.shuffle(&mut prng::stream(0, "choices", id));
    order
}

/// Returns the author's order of a card's choices, if they must keep it. Choice 0 is the correct one.
pub fn fixed_order(card: &Card) -> Option<Vec<usize>> {
    let mut order: Vec<usize> = (1..=card.distractors.len()).collect();
    order.insert(card.answer_index?, 0);
    Some(order)
}

/// Returns the order of a card's choices on paper and in exports.
pub fn printed_order(card: &Card) -> Vec<usize> {
    fixed_order(card).unwrap_or_else(|| shuffled(card.distractors.len() + 1, &card.id))
}

/// Like [`shuffled`], for the steps of an ordering card. The order is never the correct one.
pub fn shuffled_steps(n: usize, card: &str) -> Vec<usize> {
    let mut order = shuffled(n, card);
    if n > 1 && order.is_sorted() {
        order.rotate_left(1);
    }
    order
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
    fn a_moved_step_pushes_the_others_aside() {
        assert_eq!(moved(&[4, 5, 6, 7], [0, 2]), [5, 6, 4, 7]);
        assert_eq!(moved(&[4, 5, 6, 7], [3, 1]), [4, 7, 5, 6]);
    }

    #[test]
    fn steps_are_never_in_the_correct_order() {
        for (n, card) in (2..=7).flat_map(|n| (0..50).map(move |card| (n, card))) {
            let mut order = shuffled_steps(n, &card.to_string());
            assert!(!order.is_sorted(), "{order:?}");
            order.sort_unstable();
            assert!(order.into_iter().eq(0..n));
        }
    }
}
