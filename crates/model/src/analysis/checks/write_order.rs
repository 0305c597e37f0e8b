//! The happens-before order of writes, as far as a client history determines it.
//!
//! A write is newer than another to the same key if its client had read or made the other ([`Operation::after`]), or if
//! the other completed before it began; the order is the transitive closure. Every system must respect this partial
//! order, and is free to order concurrent writes as it likes.
//!
//! Causal dependencies are stored as one bit set per write. Real-time edges need no storage: if A completed before B
//! began and C depends on B, then A completed before C began. So every chain reduces to causal edges followed by at
//! most one real-time edge.

use crate::sim::history::{Command, Operation, ReadValue, Value};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// A history with the happens-before order of its writes.
pub struct WriteOrder<'a> {
    pub operations: &'a [Operation],
    /// The writes in invocation order.
    writes: Vec<OpId>,
    /// Each operation's index in `writes`, or `usize::MAX` for a read.
    write_indices: Vec<usize>,
    /// For each write, a bit set of the writes that it causally depends on.
    dependencies: Vec<Vec<u64>>,
    /// For each write, the earliest completion time of a write that depends on it.
    superseded_at: Vec<Option<Tick>>,
}

/// Returns whether `first` returned before `second` was invoked. A client's next operation may start on the same tick
/// as its previous one returns.
pub fn is_before(first: &Operation, second: &Operation) -> bool {
    let is_next = first.client == second.client && first.id < second.id;
    first.returned.is_some_and(|end| end < second.invoked || is_next && end == second.invoked)
}

/// Returns whether the operation returned a value to its client. An overwrite never counts, whatever the protocol
/// reports.
pub fn has_read(operation: &Operation) -> bool {
    operation.outcome.is_answer() && !matches!(operation.command, Command::Write(_))
}

impl<'a> WriteOrder<'a> {
    /// Computes the order for a history. Each operation's id must be its index.
    pub fn new(operations: &'a [Operation]) -> WriteOrder<'a> {
        let writes = operations.iter().filter(|operation| operation.command.is_write());
        let mut order = WriteOrder {
            operations,
            writes: writes.map(|write| write.id).collect(),
            write_indices: vec![usize::MAX; operations.len()],
            dependencies: Vec::new(),
            superseded_at: Vec::new(),
        };
        order.superseded_at.resize(order.writes.len(), None);
        for (index, write) in order.writes.iter().enumerate() {
            order.write_indices[write.0 as usize] = index;
        }
        for index in 0..order.writes.len() {
            let row = order.dependency_set(index);
            order.supersede(index, &row);
            order.dependencies.push(row);
        }
        order
    }

    /// Computes a write's transitive dependencies from those of earlier writes.
    fn dependency_set(&self, index: usize) -> Vec<u64> {
        let mut row = vec![0; index.div_ceil(64)];
        // Start with the latest dependency, which usually includes all the others.
        for earlier in self.operations[self.writes[index].0 as usize].after.iter().rev() {
            let Some(at) = self.write_indices.get(earlier.0 as usize).copied().filter(|at| *at < index) else {
                continue;
            };
            if !has_bit(&row, at) {
                row[at / 64] |= 1 << (at % 64);
                for (bits, more) in row.iter_mut().zip(&self.dependencies[at]) {
                    *bits |= more;
                }
            }
        }
        row
    }

    /// Updates `superseded_at` for the dependencies of an acknowledged write.
    fn supersede(&mut self, index: usize, row: &[u64]) {
        let write = &self.operations[self.writes[index].0 as usize];
        if !write.outcome.is_done() {
            return;
        }
        let Some(end) = write.returned else { return };

        for (_, first) in self.superseded_at[..index].iter_mut().enumerate().filter(|(old, _)| has_bit(row, *old)) {
            *first = Some(first.map_or(end, |first| first.min(end)));
        }
    }

    /// Returns the operation with this id.
    pub fn get(&self, id: OpId) -> Option<&'a Operation> {
        self.operations.get(id.0 as usize)
    }

    /// Returns the writes to the same key as `other`, in invocation order.
    pub fn writes_to(&self, other: &Operation) -> impl Iterator<Item = &'a Operation> {
        let key = other.key;
        self.writes.iter().filter_map(|id| self.get(*id)).filter(move |write| write.key == key)
    }

    /// Returns whether `new` is definitely newer than `old` and has the same key.
    pub fn is_newer(&self, new: OpId, old: OpId) -> bool {
        let (Some(second), Some(first)) = (self.get(new), self.get(old)) else { return false };
        if new == old || first.key != second.key {
            return false;
        }
        let is_superseded =
            self.write_index(old).and_then(|old| self.superseded_at[old]).is_some_and(|at| at < second.invoked);
        self.is_done_before(old, new) || is_superseded || self.depends_on(new, old)
    }

    /// Returns whether `old` was acknowledged before `new` was invoked.
    pub(super) fn is_done_before(&self, old: OpId, new: OpId) -> bool {
        let (Some(first), Some(second)) = (self.get(old), self.get(new)) else { return false };
        first.outcome.is_done() && is_before(first, second)
    }

    fn write_index(&self, write: OpId) -> Option<usize> {
        self.write_indices.get(write.0 as usize).copied().filter(|index| *index != usize::MAX)
    }

    fn depends_on(&self, new: OpId, old: OpId) -> bool {
        let (Some(new), Some(old)) = (self.write_index(new), self.write_index(old)) else { return false };
        has_bit(&self.dependencies[new], old)
    }

    /// Returns the newest of `writes` that a read missed, provided that every value in `seen` is older than one of
    /// them.
    pub fn missed(&self, seen: &[ReadValue], writes: &[&'a Operation]) -> Option<&'a Operation> {
        let is_absent = |write: &Operation| !seen.iter().any(|seen| has_effect_of(&seen.value, write));
        let is_missed_by =
            |seen: &ReadValue, write: &Operation| self.is_newer(write.id, seen.write) && is_absent(write);
        if !seen.iter().all(|seen| writes.iter().any(|write| is_missed_by(seen, write))) {
            return None;
        }
        let missed = writes.iter().filter(|write| seen.is_empty() || seen.iter().any(|seen| is_missed_by(seen, write)));
        missed.copied().max_by_key(|write| (write.invoked, write.id))
    }
}

fn has_bit(row: &[u64], bit: usize) -> bool {
    row.get(bit / 64).is_some_and(|bits| bits >> (bit % 64) & 1 == 1)
}

/// Returns whether `value` contains the write's effect, whichever write produced it. A merged set reflects many adds.
pub(crate) fn has_effect_of(value: &Value, write: &Operation) -> bool {
    match (&write.command, value) {
        (Command::Add(word), Value::Set(words)) => words.contains(word),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_history::parse_history;
    use super::*;

    /// Asserts the ordered pairs of writes, written `o1>o0` if o1 is newer.
    fn check(text: &str, expect: &str) {
        let operations = parse_history(text);
        let order = WriteOrder::new(&operations);
        let pairs = order.writes.iter().flat_map(|new| order.writes.iter().map(move |old| (*new, *old)));
        let newer = pairs.filter(|(new, old)| order.is_newer(*new, *old)).map(|(new, old)| format!("{new}>{old}"));
        assert_eq!(newer.collect::<Vec<_>>().join(" "), expect, "{text}");
    }

    #[test]
    fn completed_writes_precede_later_ones_but_not_overlapping_ones() {
        check("c0 write x=1 @1..2 done; c1 write x=2 @3..5 done; c2 write x=3 @4..6 done", "o1>o0 o2>o0");
        check("c0 write x=1 @1..2 done; c0 write x=2 @2..3 done; c1 write x=3 @3..4 done", "o1>o0 o2>o0");
        check("c0 write x=1 @1..2 done; c1 write y=2 @3..4 done", "");
    }

    #[test]
    fn a_failed_write_precedes_nothing_until_it_is_read() {
        check("c0 write x=1 @1..2 failed; c1 write x=2 @3..4 done", "");
        check("c0 write x=1 @1..2 failed; c1 read x @3..4 1; c1 write x=2 @5..6 done", "o2>o0");
    }

    #[test]
    fn the_order_is_transitive_through_reads() {
        let read = "c0 write x=1 @1..2 failed; c1 read x @3..4 1; c1 write x=2 @5..6 done";
        check(&format!("{read}; c2 write x=3 @7..8 done"), "o2>o0 o3>o0 o3>o2");
        check(&format!("{read}; c2 write x=3 @5..8 done"), "o2>o0");
        check(&format!("{read}; c2 read x @5..7 2; c2 write x=3 @8..9 failed"), "o2>o0 o4>o0 o4>o2");
    }
}
