//! Versioned values and conflict resolution, for protocols in which several replicas accept writes.
//!
//! - *Last write wins*: the later timestamp wins, regardless of causality. One of two concurrent writes is lost
//!   although both were acknowledged, and a writer with a slow clock loses to values that it had already read.
//! - *Siblings*: a version is superseded by one whose writer had seen it, and concurrent versions are all kept. The
//!   whole set is replicated together, as dotted version vectors require (see [`crate::protocols::version`]).
//! - *Merge*: like siblings, but readers get the union if all siblings are sets.

use std::fmt;
use std::rc::Rc;

use crate::protocols::counter_crdt::CounterCrdt;
use crate::protocols::version::{Dot, Stamp, VersionVector};
use crate::sim::history::{ReadValue, Value};
use crate::units::ids::OpId;

/// The conflict resolution strategy for concurrent writes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Conflicts {
    LastWriteWins,
    Siblings,
    /// Keeps siblings, but returns their union to readers if all are sets.
    Merge,
}

/// A value with its version metadata.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Version {
    pub value: Value,
    /// The operation that wrote it.
    pub op: OpId,
    pub dot: Dot,
    /// Causal context: the versions that its writer had seen.
    pub past: VersionVector,
    pub stamp: Stamp,
    /// The counter CRDT behind the value, in protocols that merge numbers.
    pub counter: Option<Rc<CounterCrdt>>,
}

/// The versions stored under a key, shared with messages without copying.
pub type Versions = Rc<[Version]>;

/// Returns the empty set of versions. It is shared, because even an empty [`Rc`] allocates.
pub(crate) fn no_versions() -> Versions {
    thread_local!(static NONE: Versions = Rc::from([]));
    NONE.with(Rc::clone)
}

/// Displays the values of versions as `7`, `1 and 2` or `nothing`.
pub struct Values<'a>(pub &'a [Version]);

impl Version {
    /// Compares by timestamp. Writes by one coordinator in the same microsecond compare by their dot.
    pub fn is_later_than(&self, other: &Version) -> bool {
        (self.stamp, self.dot.counter) > (other.stamp, other.dot.counter)
    }

    /// Returns the causal context of a client that has read this version.
    pub fn vector(&self) -> VersionVector {
        let mut vector = self.past;
        vector.insert(self.dot);
        vector
    }

    /// Formats the metadata that resolves conflicts: the timestamp under last-write-wins, and the vector otherwise.
    pub fn metadata(&self, conflicts: Conflicts) -> String {
        match conflicts {
            Conflicts::LastWriteWins => self.stamp.to_string(),
            Conflicts::Siblings | Conflicts::Merge => self.vector().to_string(),
        }
    }

    /// Returns whether this version's writer had seen `other`.
    pub fn replaces(&self, other: &Version) -> bool {
        self.past.contains(other.dot)
    }
}

/// Merges `new` into `versions` and returns whether they changed.
///
/// Under last-write-wins, calls `on_drop(winner, loser)` for each new version that loses to one whose writer had not
/// seen it.
pub fn absorb(
    versions: &mut Versions,
    new: &[Version],
    conflicts: Conflicts,
    on_drop: &mut dyn FnMut(&Version, &Version),
) -> bool {
    let mut is_changed = false;
    for version in new {
        if versions.iter().any(|stored| stored.dot == version.dot) {
            continue;
        }
        is_changed |= match conflicts {
            Conflicts::LastWriteWins => keep_later(versions, version, on_drop),
            Conflicts::Siblings | Conflicts::Merge => add_sibling(versions, version),
        };
    }
    is_changed
}

/// Replaces the stored version by `new`, unless the stored one is later. Returns whether it did.
fn keep_later(versions: &mut Versions, new: &Version, on_drop: &mut dyn FnMut(&Version, &Version)) -> bool {
    if let Some(stored) = versions.first()
        && stored.is_later_than(new)
    {
        if !stored.replaces(new) {
            on_drop(stored, new);
        }
        return false;
    }
    *versions = Rc::from([new.clone()]);
    true
}

/// Adds `new` in place of the versions that it replaces, unless one replaces it. Returns whether it did.
fn add_sibling(versions: &mut Versions, new: &Version) -> bool {
    if versions.iter().any(|stored| stored.replaces(new)) {
        return false;
    }

    let mut siblings: Vec<Version> = versions.iter().filter(|stored| !new.replaces(stored)).cloned().collect();
    // Sort by operation id, so that equal sets compare equal on every replica.
    let at = siblings.iter().position(|stored| stored.op > new.op).unwrap_or(siblings.len());
    siblings.insert(at, new.clone());
    *versions = siblings.into();
    true
}

/// Like [`absorb`] under last-write-wins, but timestamps decide only between concurrent versions, as in Riak.
///
/// The winner inherits the loser's causal context. Otherwise three versions could beat each other in a cycle, and the
/// replicas would never converge.
pub(crate) fn absorb_causally(
    versions: &mut Versions,
    new: &[Version],
    _: Conflicts,
    on_drop: &mut dyn FnMut(&Version, &Version),
) -> bool {
    let before = versions.first().map(|stored| stored.dot);
    for version in new {
        let stored = versions.first().unwrap_or(version);
        let keeps_stored = match (stored.replaces(version), version.replaces(stored)) {
            (true, false) => true,
            (false, true) => false,
            _ => stored.is_later_than(version),
        };
        if keeps_stored && !stored.replaces(version) {
            on_drop(stored, version);
        }
        let (mut winner, loser) = if keeps_stored { (stored.clone(), version) } else { (version.clone(), stored) };
        winner.past.join(&if loser.dot == winner.dot { loser.past } else { loser.vector() });
        *versions = Rc::from([winner]);
    }
    versions.first().map(|stored| stored.dot) != before
}

/// Returns the causal context of a client that has read these versions.
pub fn context(versions: &[Version]) -> VersionVector {
    let mut context = VersionVector::default();
    for version in versions {
        context.join(&version.vector());
    }
    context
}

/// Returns the union if there are several versions and all are sets.
pub fn merged(versions: &[Version]) -> Option<Value> {
    let mut all = Value::Set(Rc::from([]));
    for version in versions {
        let (Value::Set(old), Value::Set(elements)) = (&all, &version.value) else { return None };
        all = Value::union(old, elements);
    }
    (versions.len() > 1).then_some(all)
}

/// Returns the values that a client reads. If `merged` is given, every version's write is reported with that value.
pub fn read_values(versions: &[Version], merged: Option<Value>) -> Vec<ReadValue> {
    let seen = |version: &Version| ReadValue {
        value: merged.clone().unwrap_or_else(|| version.value.clone()),
        write: version.op,
    };
    versions.iter().map(seen).collect()
}

impl fmt::Display for Values<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (i, version) in self.0.iter().enumerate() {
            write!(f, "{}{}", if i == 0 { "" } else { " and " }, version.value)?;
        }
        if self.0.is_empty() { f.write_str("nothing") } else { Ok(()) }
    }
}
