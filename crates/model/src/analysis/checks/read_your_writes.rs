//! Read-your-writes check: a client sees its own writes.
//!
//! This is one of the four session guarantees of Terry et al. 1994 ("Session guarantees for weakly consistent
//! replicated data"): a read is served from a state that includes all of the same client's earlier writes. Only
//! acknowledged writes count, and other clients' writes may supersede them. A client's session is the whole run.

use super::write_order::{has_read, is_before};
use super::{Property, Verdict, Violation, ViolationKind, WriteOrder};
use crate::sim::history::Operation;

/// Checks every read by a client that has written the key. The witness is the newest of its writes that the read
/// missed.
pub fn check(write_order: &WriteOrder<'_>) -> Verdict {
    let mut n_checked = 0;
    let mut found = Vec::new();
    for read in write_order.operations.iter().filter(|operation| has_read(operation)) {
        let is_own =
            |write: &&Operation| write.client == read.client && write.outcome.is_done() && is_before(write, read);
        let own_writes: Vec<&Operation> = write_order.writes_to(read).filter(is_own).collect();
        n_checked += usize::from(!own_writes.is_empty());
        if let Some(missed) = write_order.missed(read.outcome.seen(), &own_writes) {
            let at = read.returned.unwrap_or(read.invoked);
            found.push(Violation { at, operations: vec![read.id, missed.id], kind: ViolationKind::ReadYourWrites });
        }
    }
    Verdict::new(Property::ReadYourWrites, n_checked, found)
}

#[cfg(test)]
mod tests {
    use super::super::test_history::format_verdict;
    use super::*;
    use expect_test::{Expect, expect};

    fn assert_verdict(history: &str, expect: Expect) {
        expect.assert_eq(&format_verdict(history, check));
    }

    #[test]
    fn reading_the_own_write_or_a_newer_one_is_allowed() {
        assert_verdict("c0 write x=1 @1..2 done; c0 read x @3..4 1", expect!["1 judged"]);
        assert_verdict("c0 write x=1 @1..2 done; c1 write x=2 @3..4 done; c0 read x @5..6 2", expect!["1 judged"]);
        assert_verdict("c1 write x=2 @1..4 done; c0 write x=1 @2..3 done; c0 read x @5..6 2", expect!["1 judged"]);
    }

    #[test]
    fn missing_the_own_write_is_a_violation() {
        assert_verdict(
            "c1 write x=1 @1..2 done; c0 write x=2 @3..4 done; c0 read x @4..6 1; c0 read x @7..8 nothing",
            expect![[r#"
                6 [o2 o1] c0 read x at 4 saw 1, though its own c0 write x=2 was done at 4
                8 [o3 o1] c0 read x at 7 saw nothing, though its own c0 write x=2 was done at 4
                2 judged"#]],
        );
    }

    #[test]
    fn other_clients_writes_and_failed_writes_are_ignored() {
        assert_verdict("c0 write x=1 @1..2 done; c1 read x @3..4 nothing", expect!["0 judged"]);
        assert_verdict("c0 write x=1 @1..2 failed; c0 read x @3..4 nothing", expect!["0 judged"]);
    }

    #[test]
    fn a_withdrawal_counts_as_a_read() {
        assert_verdict(
            "c0 write b=50 @0..1 done; c0 write b=10 @2..3 done; c0 withdraw b=20 @4..5 50",
            expect![[r#"
                5 [o2 o1] c0 withdraw b=20 at 4 saw 50, though its own c0 write b=10 was done at 3
                1 judged"#]],
        );
    }
}
