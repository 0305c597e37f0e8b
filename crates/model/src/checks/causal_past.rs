//! What a write had seen: the writes to the same key in whose place it stands, or on which it builds.
//!
//! A write that replaces the value had seen another if
//! - its client had read or made the other, or
//! - the replica that took it held the other, and put it in its place ([`Origin::found`]), or
//! - the other was done before, and a replica that confirmed it had confirmed the other too
//!   ([`Origin::confirmed_by`]). Two majorities always have one in common.
//!
//! Additions, withdrawals and increments build on what they found, whoever asked for them.
//!
//! Where a protocol says nothing of a write, it has seen what its answer says that it found, and everything that was
//! done before it began: a history alone does not tell more.

use super::Past;
use crate::history::{Command, Operation};
use crate::ids::OpId;
use crate::protocol::Origin;

/// A history with what its writes were made from.
pub struct Sight<'a> {
    past: &'a Past<'a>,
    /// Of each operation. One may have several: a request that is copied may be done twice, in vain.
    origins: Vec<Vec<&'a Origin>>,
}

impl<'a> Sight<'a> {
    /// `origins` are those of all replicas, the ones that are down included.
    pub fn of(past: &'a Past<'a>, origins: &'a [Origin]) -> Sight<'a> {
        let mut of = vec![Vec::new(); past.operations.len()];
        for origin in origins {
            if let Some(of) = of.get_mut(origin.write.0 as usize) {
                of.push(origin);
            }
        }
        Sight { past, origins: of }
    }

    /// The writes that a write had seen, not those that these had seen in turn.
    pub fn seen(&self, write: &Operation) -> Vec<OpId> {
        let replaces = matches!(write.action, Command::Write(_));
        let older = || self.past.writes_to(write).map(|old| old.id);
        let origins = &self.origins[write.id.0 as usize];
        if origins.is_empty() {
            // What an addition or withdrawal without an answer found is not known.
            let is_blind = replaces || !write.outcome.is_answer();
            let found = write.outcome.seen().iter().map(|seen| seen.write);
            return found.chain(older().filter(|old| is_blind && self.past.is_newer(write.id, *old))).collect();
        }
        let found = origins.iter().flat_map(|origin| &origin.found).copied();
        let known = write.after.iter().copied().filter(|_| replaces);
        found.chain(known).chain(older().filter(|old| replaces && self.has_met(write.id, *old))).collect()
    }

    /// Whether the old write was done before the new one began, and a replica has confirmed both.
    fn has_met(&self, new: OpId, old: OpId) -> bool {
        let confirmed_by =
            |write: OpId| self.origins[write.0 as usize].iter().fold(0, |all, origin| all | origin.confirmed_by);
        confirmed_by(new) & confirmed_by(old) != 0 && self.past.is_done_before(old, new)
    }

    /// For each operation whether one of these is it, or had seen it, or had seen one that had, and so on.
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
