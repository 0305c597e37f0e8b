//! Consistent prefix check: a client that sees an effect also sees its causes.
//!
//! Readers must see causally related writes in order. Terry ("Replicated data consistency explained through
//! baseball", 2013) requires this of all writes; Kleppmann ("Designing Data-Intensive Applications", 2017, chapter 5)
//! illustrates the causal case with an answer that is seen before its question. The property is violated when a client
//! reads one key and then finds another key older than the first key's writer had seen or written. That can happen on a
//! replica that applies keys out of order, or across two replicas of which one lags.
//!
//! A write's causes are everything that its client had read or written under any key, and their causes in turn. Reads
//! that go back in time on a single key are covered by [`super::monotonic_reads`].

use super::write_order::has_read;
use super::{Property, Verdict, Violation, ViolationKind, WriteOrder};
use crate::sim::history::Operation;
use crate::units::ids::OpId;

/// A bit set of operations.
#[derive(Clone, Default)]
struct OpSet(Vec<u64>);

/// A client's causal knowledge at one point in its session.
#[derive(Default)]
struct Session {
    /// The writes that it has read or made, and their causes.
    known: OpSet,
    /// The causes of values that it has read, where the cause is under a different key than the read.
    causes_seen: OpSet,
    /// Each of `causes_seen`, paired with the read that revealed it.
    revealed_by: Vec<(OpId, OpId)>,
    /// Its latest operation, which has not been incorporated yet.
    last: Option<OpId>,
}

/// Checks every read by a client that has seen an effect of writes to that key. The witnesses are the earlier read and
/// the newest of those writes that the read missed.
pub fn check(write_order: &WriteOrder<'_>) -> Verdict {
    let mut n_checked = 0;
    let mut found = Vec::new();
    let mut sessions: Vec<Session> = Vec::new();
    // The causes of each write, indexed by operation.
    let mut causes: Vec<OpSet> = Vec::new();

    for operation in write_order.operations {
        let client = usize::from(operation.client);
        if sessions.len() <= client {
            sessions.resize_with(client + 1, Session::default);
        }
        let session = &mut sessions[client];
        if let Some(last) = session.last.replace(operation.id).and_then(|last| write_order.get(last)) {
            session.observe(write_order, last, &causes);
        }

        causes.push(session.causes_of_write(operation, &causes));

        if has_read(operation) {
            let causes = session.causes(write_order, operation);
            n_checked += usize::from(!causes.is_empty());
            found.extend(session.violation(write_order, operation, &causes));
        }
    }
    Verdict::new(Property::ConsistentPrefix, n_checked, found)
}

impl Session {
    fn observe(&mut self, write_order: &WriteOrder<'_>, done: &Operation, causes: &[OpSet]) {
        self.known.add_seen(done, causes);
        if done.command.is_write() && done.outcome.is_done() {
            self.known.insert(done.id);
            self.known.join(&causes[done.id.0 as usize]);
        }
        if !has_read(done) {
            return;
        }

        for write_causes in done.outcome.seen().iter().filter_map(|seen| causes.get(seen.write.0 as usize)) {
            for cause in write_causes.without(&self.causes_seen).iter() {
                if write_order.get(cause).is_some_and(|cause| cause.key != done.key) {
                    self.causes_seen.insert(cause);
                    self.revealed_by.push((cause, done.id));
                }
            }
        }
    }

    /// Returns the causes of the session's next operation, which has none unless it is a write.
    fn causes_of_write(&self, operation: &Operation, causes: &[OpSet]) -> OpSet {
        if !operation.command.is_write() {
            return OpSet::default();
        }
        let mut own_causes = self.known.clone();
        own_causes.add_seen(operation, causes);
        own_causes
    }

    /// Returns the writes to the read's key that the client must see, given what it has read under other keys.
    fn causes<'a>(&self, write_order: &WriteOrder<'a>, read: &Operation) -> Vec<&'a Operation> {
        let causes = self.revealed_by.iter().filter_map(|(cause, _)| write_order.get(*cause));
        causes.filter(|cause| cause.key == read.key).collect()
    }

    fn violation(&self, write_order: &WriteOrder<'_>, read: &Operation, causes: &[&Operation]) -> Option<Violation> {
        let missed = write_order.missed(read.outcome.seen(), causes)?;
        let (_, earlier_read) = self.revealed_by.iter().find(|(cause, _)| *cause == missed.id)?;
        let at = read.returned.unwrap_or(read.invoked);
        Some(Violation {
            at,
            operations: vec![read.id, *earlier_read, missed.id],
            kind: ViolationKind::ConsistentPrefix,
        })
    }
}

impl OpSet {
    fn insert(&mut self, id: OpId) {
        let index = id.0 as usize;
        if self.0.len() <= index / 64 {
            self.0.resize(index / 64 + 1, 0);
        }
        self.0[index / 64] |= 1 << (index % 64);
    }

    fn join(&mut self, other: &OpSet) {
        if self.0.len() < other.0.len() {
            self.0.resize(other.0.len(), 0);
        }
        for (bits, more) in self.0.iter_mut().zip(&other.0) {
            *bits |= more;
        }
    }

    fn without(&self, other: &OpSet) -> OpSet {
        let others = other.0.iter().copied().chain(std::iter::repeat(0));
        OpSet(self.0.iter().zip(others).map(|(bits, others)| bits & !others).collect())
    }

    /// Adds the writes that an operation read, and their causes.
    fn add_seen(&mut self, operation: &Operation, causes: &[OpSet]) {
        if !has_read(operation) {
            return;
        }
        for seen in operation.outcome.seen() {
            self.insert(seen.write);
            if let Some(more) = causes.get(seen.write.0 as usize) {
                self.join(more);
            }
        }
    }

    fn iter(&self) -> impl Iterator<Item = OpId> {
        let bits =
            |index: usize, bits: u64| (0..64).filter(move |bit| bits >> bit & 1 == 1).map(move |bit| index + bit);
        self.0.iter().enumerate().flat_map(move |(i, word)| bits(i * 64, *word)).map(|index| OpId(index as u32))
    }
}

#[cfg(test)]
mod tests {
    use super::super::test_history::format_verdict;
    use super::*;
    use expect_test::{Expect, expect};

    fn assert_verdict(history: &str, expect: Expect) {
        expect.assert_eq(&format_verdict(history, check));
    }

    const QUESTION: &str = "c0 write q=why @1..2 done; c1 read q @3..4 why; c1 write a=so @5..6 done";

    #[test]
    fn the_answer_with_its_question_or_neither_is_consistent() {
        assert_verdict(&format!("{QUESTION}; c2 read a @7..8 so; c2 read q @9..10 why"), expect!["1 judged"]);
        assert_verdict(&format!("{QUESTION}; c2 read a @7..8 nothing; c2 read q @9..10 nothing"), expect!["0 judged"]);
        assert_verdict(&format!("{QUESTION}; c2 read q @7..8 nothing; c2 read a @9..10 so"), expect!["0 judged"]);
    }

    #[test]
    fn the_answer_before_the_question_is_a_violation() {
        assert_verdict(
            &format!("{QUESTION}; c2 read a @7..8 so; c2 read q @9..10 nothing"),
            expect![[r#"
            10 [o4 o3 o0] c2 read q at 9 saw nothing, though c2 read a at 7 saw so, which came after c0 write q=why
            1 judged"#]],
        );
    }

    #[test]
    fn the_writers_own_acknowledged_writes_are_causes() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write y=2 @3..4 done; c1 read y @5..6 2; c1 read x @7..8 nothing",
            expect![[r#"
                8 [o3 o2 o0] c1 read x at 7 saw nothing, though c1 read y at 5 saw 2, which came after c0 write x=1
                1 judged"#]],
        );
        assert_verdict(
            "c0 write x=1 @1..2 failed; c0 write y=2 @3..4 done; c1 read y @5..6 2; c1 read x @7..8 nothing",
            expect!["0 judged"],
        );
    }

    #[test]
    fn causality_is_transitive() {
        assert_verdict(
            &format!(
                "{QUESTION}; c0 read a @7..8 so; c0 write z=ok @9..10 done; c2 read z @11..12 ok; \
                 c2 read q @13..14 nothing"
            ),
            expect![[r#"
                14 [o6 o5 o0] c2 read q at 13 saw nothing, though c2 read z at 11 saw ok, which came after c0 write q=why
                1 judged"#]],
        );
    }

    #[test]
    fn a_newer_write_may_supersede_the_cause() {
        assert_verdict(
            &format!("{QUESTION}; c0 write q=how @7..8 done; c2 read a @9..10 so; c2 read q @11..12 how"),
            expect!["1 judged"],
        );
    }

    #[test]
    fn going_back_on_a_single_key_is_not_a_prefix_violation() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c1 read x @5..6 2; c1 read x @7..8 1",
            expect!["0 judged"],
        );
    }
}
