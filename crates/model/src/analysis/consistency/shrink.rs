//! Shrinks a set of suspects to a minimal conflict, by trying to relax half of them at a time.

use std::ops::Range;

/// A bisection whose trials the caller runs, so that it can pause between them.
pub(super) struct Shrinker {
    /// Each suspect, and whether it is still in the conflict. Earlier ones are relaxed first.
    suspects: Vec<(usize, bool)>,
    /// The ranges of suspects that remain to be tried. The last is next.
    pending: Vec<Range<usize>>,
    /// Whether every trial so far was decided.
    pub is_minimal: bool,
}

impl Shrinker {
    pub fn new(suspects: impl Iterator<Item = usize>) -> Shrinker {
        let suspects: Vec<_> = suspects.map(|suspect| (suspect, true)).collect();
        Shrinker { pending: std::iter::once(0..suspects.len()).collect(), suspects, is_minimal: true }
    }

    /// Returns the suspects that the next trial keeps, or `None` if the conflict is final.
    pub fn trial(&self) -> Option<Vec<usize>> {
        Some(self.without(self.pending.last()?))
    }

    /// Records whether the trial's suspects are still forbidden. `None` means that its search gave up.
    pub fn record(&mut self, is_forbidden: Option<bool>) {
        let Some(tried) = self.pending.pop() else { return };
        if is_forbidden == Some(true) {
            self.suspects[tried].iter_mut().for_each(|(_, is_kept)| *is_kept = false);
        } else if tried.len() > 1 {
            let middle = tried.start + tried.len() / 2;
            self.pending.extend([middle..tried.end, tried.start..middle]);
        } else {
            self.is_minimal &= is_forbidden.is_some();
        }
    }

    /// Returns the suspects that have not been relaxed.
    pub fn conflict(&self) -> Vec<usize> {
        self.without(&(0..0))
    }

    fn without(&self, range: &Range<usize>) -> Vec<usize> {
        let kept = self.suspects.iter().enumerate().filter(|(nth, (_, is_kept))| *is_kept && !range.contains(nth));
        kept.map(|(_, (suspect, _))| *suspect).collect()
    }
}
