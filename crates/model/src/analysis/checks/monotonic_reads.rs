//! Monotonic reads check: a client's reads never go back in time.
//!
//! This is one of the four session guarantees of Terry et al. 1994: a read is served from a state that includes
//! everything the same client's earlier reads were served from. A read violates it if every value it returns is older
//! than one that the client has already read.
//!
//! The system may order two concurrent writes either way, but must be consistent about it. A client that reads A, then
//! B, then A again has gone back once, whichever is newer.

use super::write_order::{has_read, is_before};
use super::{Property, Verdict, Violation, ViolationKind, WriteOrder};
use crate::sim::history::{Operation, ReadValue};
use crate::units::ids::OpId;

/// Checks every read by a client that has read the key before. The witness is the earlier read with the newest value.
pub fn check(write_order: &WriteOrder<'_>) -> Verdict {
    let reads: Vec<&Operation> = write_order.operations.iter().filter(|operation| has_read(operation)).collect();
    let mut n_checked = 0;
    let mut found = Vec::new();
    // The newest write that any read had seen, after each read.
    let mut newest_seen: Vec<Option<OpId>> = Vec::new();
    for (i, read) in reads.iter().enumerate() {
        let is_earlier =
            |other: &&Operation| other.client == read.client && other.key == read.key && is_before(other, read);
        n_checked += usize::from(reads[..i].iter().rev().any(is_earlier));
        // A read that saw only writes invoked before these is no witness. Skipping those keeps long runs fast.
        let writes = || read.outcome.seen().iter().map(|seen| seen.write);
        let first = newest_seen.partition_point(|newest| *newest < writes().min());
        newest_seen.push(writes().max().max(newest_seen.last().copied().flatten()));
        let earlier: Vec<&Operation> = reads[first..i].iter().copied().filter(is_earlier).collect();
        if let Some(witness) =
            newer_read(write_order, read, &earlier).or_else(|| intervening_read(write_order, read, &earlier))
        {
            let at = read.returned.unwrap_or(read.invoked);
            found.push(Violation { at, operations: vec![read.id, witness.id], kind: ViolationKind::MonotonicReads });
        }
    }
    Verdict::new(Property::MonotonicReads, n_checked, found)
}

/// Returns each read that returned an older value than another client's earlier read, with that read: a new-old inversion.
pub(crate) fn inversions(write_order: &WriteOrder<'_>) -> Vec<[OpId; 2]> {
    let reads: Vec<&Operation> = write_order.operations.iter().filter(|operation| has_read(operation)).collect();
    if reads.iter().all(|read| read.client == reads[0].client) {
        return Vec::new();
    }
    let inversion = |(i, read): (usize, &&Operation)| {
        let is_earlier =
            |other: &&Operation| other.client != read.client && other.key == read.key && is_before(other, read);
        let earlier: Vec<&Operation> = reads[..i].iter().copied().filter(is_earlier).collect();
        Some([read.id, newer_read(write_order, read, &earlier)?.id])
    };
    reads.iter().enumerate().filter_map(inversion).collect()
}

/// Returns the last earlier read that returned the newest write that `read` missed.
pub(super) fn newer_read<'a>(
    write_order: &WriteOrder<'a>,
    read: &Operation,
    earlier: &[&'a Operation],
) -> Option<&'a Operation> {
    let seen = earlier.iter().flat_map(|other| other.outcome.seen());
    let known: Vec<&Operation> = seen.filter_map(|seen| write_order.get(seen.write)).collect();
    let missed = write_order.missed(read.outcome.seen(), &known)?;
    earlier.iter().rev().copied().find(|other| other.outcome.seen().iter().any(|seen| seen.write == missed.id))
}

/// Detects an A, B, A pattern: returns the last earlier read that had moved on from the value `read` returns.
fn intervening_read<'a>(
    write_order: &WriteOrder<'_>,
    read: &Operation,
    earlier: &[&'a Operation],
) -> Option<&'a Operation> {
    let [seen] = read.outcome.seen() else { return None };
    let has = |other: &Operation| other.outcome.seen().contains(seen);
    let first = earlier.iter().position(|other| has(other))?;
    // If B is known to be older, the read of B has gone back, and this one has not.
    let is_other = |other: &ReadValue| {
        other.write != seen.write && other.value != seen.value && !write_order.is_newer(seen.write, other.write)
    };
    earlier[first..].iter().rev().copied().find(|other| {
        let seen = other.outcome.seen();
        !seen.is_empty() && seen.iter().all(is_other)
    })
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
    fn reads_that_go_forward_are_monotonic() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c1 read x @2..3 nothing; c1 read x @3..5 1; \
             c1 read x @6..7 2",
            expect!["2 judged"],
        );
    }

    #[test]
    fn a_read_that_goes_back_is_a_violation() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..9 done; c1 read x @4..5 2; c1 read x @5..6 1; \
             c1 read x @6..7 nothing",
            expect![[r#"
                6 [o3 o2] c1 read x at 5 saw 1, though c1 read x at 4 saw 2, which is newer
                7 [o4 o2] c1 read x at 6 saw nothing, though c1 read x at 4 saw 2, which is newer
                2 judged"#]],
        );
    }

    #[test]
    fn a_failed_write_that_appears_and_vanishes_is_a_violation() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..4 failed; c1 read x @5..6 2; c1 read x @7..8 1",
            expect![[r#"
                8 [o3 o2] c1 read x at 7 saw 1, though c1 read x at 5 saw 2, which is newer
                1 judged"#]],
        );
    }

    #[test]
    fn two_clients_may_disagree() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..9 done; c1 read x @4..5 2; c2 read x @5..6 1",
            expect!["0 judged"],
        );
    }

    #[test]
    fn concurrent_writes_may_be_ordered_either_way_but_not_both() {
        let writes = "c0 write x=1 @1..4 done; c1 write x=2 @2..4 done; c2 read x @5..6 1; c2 read x @6..7 2";
        assert_verdict(writes, expect!["1 judged"]);
        assert_verdict(
            &format!("{writes}; c2 read x @7..8 1"),
            expect![[r#"
                8 [o4 o3] c2 read x at 7 saw 1, though c2 read x at 6 saw 2, which is newer
                2 judged"#]],
        );
    }
}
