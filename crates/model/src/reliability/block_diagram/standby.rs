//! Cold standby: replicas of which one runs, while the others are switched off and cannot fail.
//!
//! Such a group has the structure function of `1 of n`, so it is stored as those replicas with a mark on their
//! component. Only the probabilities differ; see [`crate::reliability::standby`].

use std::ops::Range;

use super::{Block, Diagram, Name, Structure};

/// Maximum number of units in cold standby, including the active one.
pub const STANDBY_UNITS_MAX: u8 = 9;

/// Returns the component and the number of units, if the block has the shape of a standby group.
pub(super) fn shape(block: &Block) -> Option<(&Name, u8)> {
    match block {
        Block::Replicas { k: 1, n: n @ ..=STANDBY_UNITS_MAX, of } => match of.as_ref() {
            Block::Component(name) => Some((name, *n)),
            _ => None,
        },
        _ => None,
    }
}

/// Returns the number of units of the group that has the shape of a standby group for `name`.
pub(super) fn units_in(block: &Block, name: &Name) -> Option<u8> {
    match shape(block) {
        Some((unit, n)) => (unit == name).then_some(n),
        None => block.children().iter().find_map(|child| units_in(child, name)),
    }
}

impl Diagram {
    /// Returns the component and the number of units, if `block` is one of this diagram's standby groups.
    pub fn as_standby<'a>(&self, block: &'a Block) -> Option<(&'a Name, u8)> {
        shape(block).filter(|(name, _)| self.specs.is_standby(name))
    }

    /// Returns the number of units, if this component is in cold standby.
    pub fn standby_units(&self, name: &Name) -> Option<u8> {
        self.specs.is_standby(name).then(|| units_in(&self.root, name))?
    }

    /// Returns whether any component is in cold standby.
    pub fn has_standby(&self) -> bool {
        self.specs.iter().any(|(name, _)| self.specs.is_standby(name))
    }

    /// Returns the instances of each standby group, as indices into this diagram's `structure`.
    pub(crate) fn standby_groups(&self, structure: &Structure) -> Vec<Range<usize>> {
        let mut groups = Vec::new();
        let mut at = 0;
        while let Some(instance) = structure.instances.get(at) {
            let n_units = self.standby_units(&instance.name).map(usize::from);
            groups.extend(n_units.map(|n| at..at + n));
            at += n_units.unwrap_or(1);
        }
        groups
    }
}
