//! The states that the register search has visited. One key can have several tags.

use crate::lookup::LookupMap;

/// Ends a list of tags.
const NONE: u32 = u32::MAX;

#[derive(Default)]
pub(super) struct Visited {
    /// The index in `tags` of each key's newest tag.
    newest: LookupMap<(u64, u64), u32>,
    /// Each tag, with the index of its key's previous one. Sharing one vector saves an allocation per key.
    tags: Vec<(u32, u32)>,
}

impl Visited {
    /// Adds a state, unless one with the same key has a tag that `covers` it. Returns whether it was added.
    ///
    /// Tags are tried newest first. The search charges its budget for each, so verdicts depend on this order.
    pub fn insert(&mut self, key: (u64, u64), tag: u32, mut covers: impl FnMut(u32) -> bool) -> bool {
        let newest = self.newest.get_or_insert_with(key, || NONE);
        let mut at = *newest;
        while let Some(&(other, previous)) = self.tags.get(at as usize) {
            if covers(other) {
                return false;
            }
            at = previous;
        }
        let previous = std::mem::replace(newest, self.tags.len() as u32);
        self.tags.push((tag, previous));
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_keys_own_tags_are_tried_newest_first() {
        let mut visited = Visited::default();
        assert!((0..3_000).all(|tag| visited.insert((u64::from(tag % 1_000), 0), tag, |_| false)));
        let mut tried = Vec::new();
        let is_new = visited.insert((7, 0), 0, |tag| {
            tried.push(tag);
            tag == 7
        });
        assert_eq!((is_new, tried), (false, vec![2_007, 1_007, 7]));
    }
}
