//! In which order cards are new: some of each topic in turn, so that a few days touch the whole course.

/// How many cards of a topic follow each other. They often build on one another.
const AT_ONCE: usize = 3;

/// The cards of several topics, each in the order of its topic: three of the first topic, three of the second, and so
/// on, then the next three of the first.
pub fn in_turn<'a>(topics: &[&[&'a str]]) -> Vec<&'a str> {
    let n_rounds = topics.iter().map(|cards| cards.len().div_ceil(AT_ONCE)).max().unwrap_or_default();
    let round = |nth: usize| topics.iter().flat_map(move |cards| cards.iter().skip(nth * AT_ONCE).take(AT_ONCE));
    (0..n_rounds).flat_map(round).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn topics_take_turns_until_none_has_a_card_left() {
        let (long, short) = (["a", "b", "c", "d", "e"], ["x", "y"]);
        assert_eq!(in_turn(&[&long, &short]), ["a", "b", "c", "x", "y", "d", "e"]);
        assert_eq!(in_turn(&[&short, &[], &long]), ["x", "y", "a", "b", "c", "d", "e"]);
        assert!(in_turn(&[]).is_empty());
    }
}
