//! Minimal cut sets and minimal path sets, by enumerating the states of a small system.
//!
//! A cut set is a set of components whose failure brings the system down. A path set keeps it up on its own. Either is
//! minimal if no component can be left out (Barlow and Proschan 1975, *Statistical Theory of Reliability and Life
//! Testing*, chapter 1).

use super::Structure;

/// Maximum number of instances whose states are enumerated.
pub const ENUMERATED_MAX: usize = 12;

/// A system's minimal sets, as indices into [`Structure::instances`]. They are ordered by size, then by position.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct MinimalSets {
    /// The minimal cut sets.
    pub cuts: Vec<Vec<usize>>,
    /// The minimal path sets.
    pub paths: Vec<Vec<usize>>,
}

impl Structure {
    /// Returns the minimal sets, or `None` if there are more than [`ENUMERATED_MAX`] instances.
    pub fn minimal_sets(&self) -> Option<MinimalSets> {
        let table = self.truth_table()?;
        let n = self.instances.len();
        let all = table.len() - 1;
        Some(MinimalSets { cuts: minimal(n, |down| !table[all ^ down]), paths: minimal(n, |up| table[up]) })
    }

    /// Returns whether the system is up in each state, whose bits say which instances are up.
    pub(crate) fn truth_table(&self) -> Option<Vec<bool>> {
        let n = Some(self.instances.len()).filter(|n| *n <= ENUMERATED_MAX)?;
        let is_up = |state: usize| self.is_up(&std::array::from_fn::<_, ENUMERATED_MAX, _>(|i| state >> i & 1 == 1));
        Some((0..1 << n).map(is_up).collect())
    }
}

/// Returns the minimal subsets of `n` elements that have a monotone property.
fn minimal(n: usize, holds: impl Fn(usize) -> bool) -> Vec<Vec<usize>> {
    let members = |set: usize| (0..n).filter(move |i| set >> i & 1 == 1);
    let is_minimal = |set: &usize| holds(*set) && members(*set).all(|i| !holds(set ^ 1 << i));
    let mut sets: Vec<Vec<usize>> = (0..1 << n).filter(is_minimal).map(|set| members(set).collect()).collect();
    sets.sort_unstable_by(|one, other| one.len().cmp(&other.len()).then_with(|| one.cmp(other)));
    sets
}
