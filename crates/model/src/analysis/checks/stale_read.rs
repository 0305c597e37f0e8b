//! Stale read check: a read returns the last write that completed before it began, or a concurrent one.
//!
//! This is Lamport's *regular register* ("On interprocess communication", 1986), extended to several writers: a read
//! must not return a value if a newer write completed before the read began. During a write, reads may return the old
//! or the new value, and even the new one followed by the old. [`super::monotonic_reads`] and [`super::linearizable`]
//! catch that inversion.
//!
//! A read that returns siblings is stale only if all of them are out of date. A missing sibling does not make it stale,
//! because a register may return either of two concurrent writes. Adds and withdrawals read first, and are checked by
//! the value they read. An empty result is older than any value. A read of a set that only grows is also stale if it
//! lacks an element whose addition had completed, even if the set it returns is from a concurrent add.

use super::write_order::{has_effect_of, has_read, is_before};
use super::{Property, Verdict, Violation, ViolationKind, WriteOrder};
use crate::sim::history::{Command, Operation};

/// Checks every read that was served. The witness is the newest write that it missed.
pub fn check(write_order: &WriteOrder<'_>) -> Verdict {
    let reads = write_order.operations.iter().filter(|operation| has_read(operation));
    let found = reads.clone().filter_map(|read| {
        let missed = missed_write(write_order, read).or_else(|| missed_add(write_order, read))?;
        let operations = vec![read.id, missed.id];
        Some(Violation { at: read.returned.unwrap_or(read.invoked), operations, kind: ViolationKind::StaleRead })
    });
    Verdict::new(Property::NoStaleRead, reads.clone().count(), found.collect())
}

/// Returns the newest write that completed before the read began, if the read returned only older values.
pub(super) fn missed_write<'a>(write_order: &WriteOrder<'a>, read: &Operation) -> Option<&'a Operation> {
    let precedes_read = |write: &&Operation| write.outcome.is_done() && is_before(write, read);
    // A write that was invoked before all those seen is not newer than any. Skipping these keeps long runs fast.
    let oldest_seen = read.outcome.seen().iter().map(|seen| seen.write.0 as usize).min().unwrap_or_default();
    let since = write_order.operations.get(oldest_seen..read.id.0 as usize).unwrap_or_default();
    let writes = since.iter().filter(|write| write.command.is_write() && write.key == read.key);
    let done: Vec<&Operation> = writes.filter(precedes_read).collect();
    write_order.missed(read.outcome.seen(), &done)
}

/// Returns the last add that completed before the read began and whose element the read lacks, if the key has no other
/// kind of write.
fn missed_add<'a>(write_order: &WriteOrder<'a>, read: &Operation) -> Option<&'a Operation> {
    let only_grows = || write_order.writes_to(read).all(|write| matches!(write.command, Command::Add(_)));
    if read.command != Command::Read || !only_grows() {
        return None;
    }
    let is_absent = |add: &Operation| !read.outcome.seen().iter().any(|seen| has_effect_of(&seen.value, add));
    write_order.writes_to(read).filter(|add| add.outcome.is_done() && is_before(add, read) && is_absent(add)).last()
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
    fn the_last_write_or_a_concurrent_one_is_fresh() {
        assert_verdict("c1 read x @0..1 nothing; c0 write x=1 @2..3 done; c1 read x @4..5 1", expect!["2 judged"]);
        let during = "c0 write x=1 @1..2 done; c0 write x=2 @3..6 done";
        assert_verdict(&format!("{during}; c1 read x @4..5 1; c2 read x @4..7 2"), expect!["2 judged"]);
        assert_verdict(&format!("{during}; c1 read x @4..5 2; c2 read x @5..6 1"), expect!["2 judged"]);
    }

    #[test]
    fn a_value_older_than_the_last_write_is_stale() {
        assert_verdict(
            "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c0 write x=3 @5..6 done; c1 read x @7..8 1; \
             c2 read x @7..9 nothing",
            expect![[r#"
                8 [o3 o2] c1 read x at 7 saw 1, though c0 write x=3 was done at 6
                9 [o4 o2] c2 read x at 7 saw nothing, though c0 write x=3 was done at 6
                2 judged"#]],
        );
    }

    #[test]
    fn a_failed_write_may_or_may_not_be_visible() {
        let failed = "c0 write x=1 @1..2 done; c0 write x=2 @3..4 failed";
        assert_verdict(
            &format!("{failed}; c1 read x @5..6 1; c1 read x @7..8 2; c1 read x @9..10 1"),
            expect!["3 judged"],
        );
    }

    #[test]
    fn a_failed_write_is_stale_once_it_is_superseded() {
        assert_verdict(
            "c0 write x=1 @1..2 failed; c1 read x @3..4 1; c1 write x=2 @5..6 done; c2 read x @7..8 1",
            expect![[r#"
                8 [o3 o2] c2 read x at 7 saw 1, though c1 write x=2 was done at 6
                2 judged"#]],
        );
    }

    #[test]
    fn one_fresh_sibling_is_enough() {
        let writes = "c0 write x=1 @1..2 done; c0 write x=2 @3..6 done; c1 write x=3 @4..6 done";
        assert_verdict(&format!("{writes}; c2 read x @7..8 1 and 2; c2 read x @7..8 3"), expect!["2 judged"]);
        assert_verdict(
            &format!("{writes}; c1 write x=4 @7..8 done; c2 read x @9..10 2 and 3"),
            expect![[r#"
                10 [o4 o3] c2 read x at 9 saw 2 and 3, though c1 write x=4 was done at 8
                1 judged"#]],
        );
    }

    #[test]
    fn a_merged_set_includes_every_add_whose_element_it_contains() {
        let adds = "c0 add x=a @1..2 nothing; c1 add x=b @3..4 {a}:o0";
        assert_verdict(&format!("{adds}; c2 read x @5..6 {{a,b}}:o0"), expect!["3 judged"]);
        assert_verdict(
            &format!("{adds}; c2 read x @5..6 {{a}}:o0"),
            expect![[r#"
                6 [o2 o1] c2 read x at 5 saw {a}, though c1 add x=b was done at 4
                3 judged"#]],
        );
    }

    #[test]
    fn a_set_that_lacks_the_element_of_a_concurrent_add_is_stale() {
        let adds = "c0 add x=a @1..3 nothing; c1 add x=b @2..4 nothing";
        assert_verdict(&format!("{adds}; c2 read x @3..6 {{b}}:o1"), expect!["3 judged"]);
        assert_verdict(
            &format!("{adds}; c2 read x @5..6 {{b}}:o1"),
            expect![[r#"
                6 [o2 o0] c2 read x at 5 saw {b}, though c0 add x=a was done at 3
                3 judged"#]],
        );
    }

    #[test]
    fn an_add_that_misses_the_existing_set_is_stale() {
        assert_verdict(
            "c0 add x=a @1..2 nothing; c1 add x=b @3..4 nothing",
            expect![[r#"
                4 [o1 o0] c1 add x=b at 3 saw nothing, though c0 add x=a was done at 2
                2 judged"#]],
        );
    }

    #[test]
    fn keys_are_independent() {
        assert_verdict("c0 write x=1 @1..2 done; c1 read y @3..4 nothing", expect!["1 judged"]);
    }
}
