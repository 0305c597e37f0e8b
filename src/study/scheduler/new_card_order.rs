//! Interleaves new cards across topics, so that the first few days touch the whole course.

/// Number of consecutive cards from one topic. Neighbouring cards often build on each other.
const AT_ONCE: usize = 3;

/// Interleaves the topics' cards round-robin in batches of three, keeping the order within each topic.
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
