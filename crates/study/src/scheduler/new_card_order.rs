//! Interleaves new cards across topics, so that the first few days touch the whole course.

/// Number of consecutive cards from one topic. Neighbouring cards often build on each other.
const BATCH_SIZE: usize = 3;

/// Interleaves the topics' cards round-robin in batches of three, keeping the order within each topic.
pub fn interleave<'a>(topics: &[&[&'a str]]) -> Vec<&'a str> {
    let n_rounds = topics.iter().map(|cards| cards.len().div_ceil(BATCH_SIZE)).max().unwrap_or_default();
    let round = |nth: usize| topics.iter().flat_map(move |cards| cards.iter().skip(nth * BATCH_SIZE).take(BATCH_SIZE));
    (0..n_rounds).flat_map(round).copied().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn topics_are_interleaved_until_all_are_exhausted() {
        let (long, short) = (["a", "b", "c", "d", "e"], ["x", "y"]);
        assert_eq!(interleave(&[&long, &short]), ["a", "b", "c", "x", "y", "d", "e"]);
        assert_eq!(interleave(&[&short, &[], &long]), ["x", "y", "a", "b", "c", "d", "e"]);
        assert!(interleave(&[]).is_empty());
    }
}
