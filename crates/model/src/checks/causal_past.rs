//! The causal past of a write: the writes to the same key that it supersedes or builds on.
//!
//! An overwrite has seen another write if
//! - its client had read or made the other write, or
//! - its coordinator stored the other write and replaced it ([`Origin::found`]), or
//! - the other write completed first and some replica acknowledged both ([`Origin::confirmed_by`]), as is always the
//!   case for two majorities.
//!
//! Adds, withdrawals and increments build on the value that they read, whichever client sent them.
//!
//! A write without provenance is assumed to have seen the values in its response and every write that completed before
//! it began, because a history alone reveals no more.

use super::Past;
use crate::history::{Command, Operation};
use crate::ids::OpId;
use crate::protocol::Origin;

/// The "had seen" relation between the writes of a history.
pub struct Sight<'a> {
    past: &'a Past<'a>,
    /// Origins by operation. A duplicated request may run twice and so have several.
    origins: Vec<Vec<&'a Origin>>,
}

impl<'a> Sight<'a> {
    /// Builds the relation. `origins` must come from all replicas, including those that are down.
    pub fn of(past: &'a Past<'a>, origins: &'a [Origin]) -> Sight<'a> {
        let mut of = vec![Vec::new(); past.operations.len()];
        for origin in origins {
            if let Some(of) = of.get_mut(origin.write.0 as usize) {
                of.push(origin);
            }
        }
        Sight { past, origins: of }
    }

    /// Returns the writes that `write` had seen directly.
    pub fn seen(&self, write: &Operation) -> Vec<OpId> {
        let replaces = matches!(write.action, Command::Write(_));
        let older = || self.past.writes_to(write).map(|old| old.id);
        let origins = &self.origins[write.id.0 as usize];
        if origins.is_empty() {
            // The value read by an add or withdrawal without a response is unknown.
            let is_blind = replaces || !write.outcome.is_answer();
            let found = write.outcome.seen().iter().map(|seen| seen.write);
            return found.chain(older().filter(|old| is_blind && self.past.is_newer(write.id, *old))).collect();
        }
        let found = origins.iter().flat_map(|origin| &origin.found).copied();
        let known = write.after.iter().copied().filter(|_| replaces);
        found.chain(known).chain(older().filter(|old| replaces && self.has_met(write.id, *old))).collect()
    }

    /// Returns whether `old` completed before `new` began and some replica acknowledged both.
    fn has_met(&self, new: OpId, old: OpId) -> bool {
        let confirmed_by =
            |write: OpId| self.origins[write.0 as usize].iter().fold(0, |all, origin| all | origin.confirmed_by);
        confirmed_by(new) & confirmed_by(old) != 0 && self.past.is_done_before(old, new)
    }

    /// Returns, for each operation, whether it is one of `from` or in their transitive causal past.
    pub fn reach(&self, from: impl IntoIterator<Item = OpId>) -> Vec<bool> {
        let mut reached = vec![false; self.past.operations.len()];
        let mut open: Vec<OpId> = from.into_iter().collect();
        while let Some(id) = open.pop() {
            let Some(write) = self.past.get(id) else { continue };
            if !std::mem::replace(&mut reached[id.0 as usize], true) {
                open.extend(self.seen(write).into_iter().filter(|seen| !reached[seen.0 as usize]));
            }
        }
        reached
    }
}
