//! Durability check: an acknowledged write survives until a write that has seen it replaces it.
//!
//! This is durability as clients understand it. Lost acknowledged writes were the first thing that Kingsbury's Jepsen
//! tests (from 2013) looked for.
//!
//! # Definition of *lost*
//!
//! A write is lost if the system continues without it: at the end of the run, no live replica stores it or a later
//! write that *had seen* it. All labs, tables and texts use this definition.
//!
//! **A crashed replica's data does not count if the others continue**, because they serve requests without it. If a
//! step restarts the replica, the write is back, unless it was replaced in the meantime. The same applies to a hint on
//! a crashed replica; a hint on a live replica counts, since it will be handed off, unless that replica already serves
//! a write that has replaced it.
//!
//! **Unavailable is not lost.** If a majority is required and is down, the others cannot continue. They wait for the
//! crashed replicas, and the write returns with them. Only the protocol knows when this is the case
//! ([`Protocol::awaited`](crate::sim::protocol::Protocol::awaited)). [`check`] and [`check_with_origins`] do not have that
//! information and treat every crash as permanent.
//!
//! **Causality decides, not time** ([`CausalPast`]). Two operations are concurrent if neither knows about the other,
//! however far apart they are in time (Kleppmann, "Designing Data-Intensive Applications", 2017, chapter 5). So
//! last-write-wins loses one of two such writes: both were acknowledged, and no client chose between the values.
//! Likewise, a write that a deposed leader acknowledged is lost with its log, even if the new leader accepts another
//! write a moment later.
//!
//! An add, withdrawal or increment loses any write that it did not read, however much later it runs. A merged set
//! preserves every add whose element it contains.

use super::write_order::has_effect_of;
use super::{CausalPast, Property, Verdict, Violation, ViolationKind, WriteOrder};
use crate::sim::history::{Operation, Value};
use crate::sim::protocol::{Origin, StoredValue};
use crate::units::ids::OpId;
use crate::units::tick::Tick;

/// Checks every acknowledged write against each replica's final stored values and whether it is up. Use this for
/// histories without [`Origin`]s.
pub fn check(write_order: &WriteOrder<'_>, replicas: &[(Vec<StoredValue>, bool)], end: Tick) -> Verdict {
    check_with_origins(write_order, &[], replicas, end)
}

/// Like [`check`], with the protocol's write provenance.
pub fn check_with_origins(
    write_order: &WriteOrder<'_>,
    origins: &[Origin],
    replicas: &[(Vec<StoredValue>, bool)],
    end: Tick,
) -> Verdict {
    check_with_awaited(write_order, origins, replicas, &[], end)
}

/// Like [`check_with_origins`], but values in `awaited` count as surviving, because they return with the crashed
/// replicas.
pub fn check_with_awaited(
    write_order: &WriteOrder<'_>,
    origins: &[Origin],
    replicas: &[(Vec<StoredValue>, bool)],
    awaited: &[StoredValue],
    end: Tick,
) -> Verdict {
    let mut stored: Vec<&StoredValue> = Vec::new();
    for (replica, (held, _)) in replicas.iter().enumerate().filter(|(_, (_, is_up))| *is_up) {
        stored.extend(held.iter().filter(|value| !is_superseded_hint(value, replica, held, write_order.operations)));
    }
    let all = || stored.iter().copied().chain(awaited);
    let survives = CausalPast::new(write_order, origins).reachable(all().map(|value| value.write));
    let acked =
        write_order.operations.iter().filter(|operation| operation.command.is_write() && operation.outcome.is_done());
    let found = acked.clone().filter_map(|write| {
        let has_effect = |value: &StoredValue| value.key == write.key && has_effect_of(&value.value, write);
        if survives[write.id.0 as usize] || all().any(has_effect) {
            return None;
        }
        let kind = ViolationKind::AckedWriteLost { held: values(&stored, write) };
        Some(Violation { at: end, operations: vec![write.id], kind })
    });
    Verdict::new(Property::NoAckedWriteLost, acked.clone().count(), found.collect())
}

/// Returns whether `value` is a hint that adds nothing to what its holder serves for that key.
fn is_superseded_hint(value: &StoredValue, holder: usize, held: &[StoredValue], operations: &[Operation]) -> bool {
    let served = held.iter().filter(|other| !other.is_hint && other.key == value.key);
    // A coordinator has stored the write itself, so what it serves has won, whichever write was invoked first.
    let is_coordinator =
        || operations.get(value.write.0 as usize).is_some_and(|write| usize::from(write.replica) == holder);
    value.is_hint
        && served.map(|other| other.write.0).min().is_some_and(|oldest| oldest > value.write.0 || is_coordinator())
}

/// Returns the acknowledged writes that are unavailable but not lost: those that survive only in `awaited`.
pub fn unavailable_writes(
    write_order: &WriteOrder<'_>,
    origins: &[Origin],
    replicas: &[(Vec<StoredValue>, bool)],
    awaited: &[StoredValue],
) -> Vec<OpId> {
    if awaited.is_empty() {
        return Vec::new();
    }
    let missing = |awaited: &[StoredValue]| {
        let verdict = check_with_awaited(write_order, origins, replicas, awaited, Tick::ZERO);
        verdict.violations.into_iter().flat_map(|violation| violation.operations).collect::<Vec<OpId>>()
    };
    let lost = missing(awaited);
    missing(&[]).into_iter().filter(|write| !lost.contains(write)).collect()
}

/// Returns the distinct values stored under the write's key, excluding hints.
fn values(stored: &[&StoredValue], write: &Operation) -> Vec<Value> {
    let mut values = Vec::new();
    for value in stored.iter().filter(|value| value.key == write.key && !value.is_hint) {
        if !values.contains(&value.value) {
            values.push(value.value.clone());
        }
    }
    values
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{format_verdict, parse_history, parse_replicas};
    use super::*;
    use expect_test::{Expect, expect};

    fn assert_verdict(history: &str, replicas: &str, expect: Expect) {
        expect.assert_eq(&format_verdict(history, |write_order| {
            check(write_order, &parse_replicas(write_order, replicas), Tick(9_000))
        }));
    }

    #[test]
    fn a_write_stored_on_any_live_replica_survives() {
        assert_verdict("c0 write x=1 @1..3 done", "x=1 | | ", expect!["1 judged"]);
        assert_verdict("c0 write x=1 @1..3 done", " | | hint x=1", expect!["1 judged"]);
    }

    #[test]
    fn a_write_stored_only_on_a_crashed_replica_is_lost() {
        assert_verdict(
            "c0 write x=1 @1..3 done",
            " | down x=1 | ",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold nothing
            1 judged"#]],
        );
        assert_verdict("c0 write x=1 @1..3 done", "x=1 | down x=1 | ", expect!["1 judged"]);
        assert_verdict(
            "c0 write x=1 @1..3 done; c0 write x=2 @4..5 done",
            "x=1 | down hint x=2 | ",
            expect![[r#"
            9 [o1] c0 write x=2 at 4 was done, and is lost: the replicas that are up hold 1
            2 judged"#]],
        );
    }

    /// Like `assert_verdict`, with provenance: `o1<o0` means that o1 was based on o0, and `o1@5` that the replicas in
    /// bitmask 5 acknowledged o1.
    fn assert_verdict_with_origins(history: &str, origins: &str, replicas: &str, expect: Expect) {
        let op = |text: &str| OpId(text[1..].parse().expect(text));
        let origin = |text: &str| match text.split_once('@') {
            Some((write, confirmed)) => {
                Origin { confirmed_by: confirmed.parse().expect(text), ..Origin::new(op(write), []) }
            }
            None => {
                let (write, found) = text.split_once('<').expect(text);
                Origin::new(op(write), found.split('+').filter(|it| !it.is_empty()).map(op))
            }
        };
        let origins: Vec<Origin> = origins.split_whitespace().map(origin).collect();
        let checker = |write_order: &WriteOrder<'_>| {
            check_with_origins(write_order, &origins, &parse_replicas(write_order, replicas), Tick(9_000))
        };
        expect.assert_eq(&format_verdict(history, checker));
    }

    #[test]
    fn a_later_write_supersedes_only_what_it_had_seen() {
        let history = "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done; c2 write x=3 @6..7 done";
        assert_verdict_with_origins(history, "o0< o1<o0 o2<o1", "x=3", expect!["3 judged"]);
        assert_verdict_with_origins(
            history,
            "o0< o1<o0 o2<o0",
            "x=3",
            expect![[r#"
            9 [o1] c1 write x=2 at 4 was done, and is lost: the replicas that are up hold 3
            3 judged"#]],
        );
        assert_verdict_with_origins(
            "c0 write x=1 @1..3 done; c0 write x=2 @4..5 done",
            "o0< o1<",
            "x=2",
            expect!["2 judged"],
        );
    }

    #[test]
    fn sequential_writes_are_ordered_if_their_quorums_overlap() {
        let history = "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done";
        assert_verdict_with_origins(history, "o0@3 o1@6", "x=2", expect!["2 judged"]);
        assert_verdict_with_origins(
            history,
            "o0@1 o1@6",
            "x=2",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
            2 judged"#]],
        );
        assert_verdict_with_origins(
            "c0 write x=1 @1..3 done; c1 write x=2 @2..5 done",
            "o0@3 o1@6",
            "x=2",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
            2 judged"#]],
        );
    }

    #[test]
    fn an_awaited_write_is_unavailable_not_lost() {
        let history = parse_history("c0 write x=1 @1..3 done; c1 write y=2 @4..5 done");
        let write_order = WriteOrder::new(&history);
        let replicas = parse_replicas(&write_order, " | down x=1 | down y=2");
        let waits_for = |replica: usize| {
            let awaited = &replicas[replica].0;
            let lost = check_with_awaited(&write_order, &[], &replicas, awaited, Tick(9_000)).violations;
            let lost: Vec<OpId> = lost.into_iter().flat_map(|violation| violation.operations).collect();
            (lost, unavailable_writes(&write_order, &[], &replicas, awaited))
        };
        assert_eq!(waits_for(0), (vec![OpId(0), OpId(1)], vec![]), "the survivors continue");
        assert_eq!(waits_for(1), (vec![OpId(1)], vec![OpId(0)]));
        assert_eq!(waits_for(2), (vec![OpId(0)], vec![OpId(1)]));
    }

    #[test]
    fn a_write_stored_nowhere_is_lost() {
        assert_verdict(
            "c0 write x=1 @1..3 done; c0 write y=1 @4..5 done",
            "y=1 | | ",
            expect![[r#"
                9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold nothing
                2 judged"#]],
        );
    }

    #[test]
    fn only_acknowledged_writes_can_be_lost() {
        assert_verdict(
            "c0 write x=1 @1..3 failed; c1 write x=2 @1..3 refused; c2 write x=3 @1..",
            "",
            expect!["0 judged"],
        );
    }

    #[test]
    fn a_later_write_replaces_and_a_concurrent_one_does_not() {
        assert_verdict("c0 write x=1 @1..3 done; c1 write x=2 @4..5 done", "x=2", expect!["2 judged"]);
        assert_verdict(
            "c0 write x=1 @1..3 done; c1 write x=2 @2..4 done",
            "x=2",
            expect![[r#"
                9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
                2 judged"#]],
        );
        assert_verdict("c0 write x=1 @1..3 done; c1 write x=2 @2..4 done", "x=1 and 2", expect!["2 judged"]);
    }

    #[test]
    fn a_later_write_that_lost_to_a_fast_clock_is_lost() {
        assert_verdict(
            "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done",
            "x=1 | x=1",
            expect![[r#"
                9 [o1] c1 write x=2 at 4 was done, and is lost: the replicas that are up hold 1
                2 judged"#]],
        );
    }

    #[test]
    fn a_concurrent_write_supersedes_the_value_it_read() {
        assert_verdict("c0 write x=1 @1..3 done; c1 write x=2 @2..4 done 1", "x=2", expect!["2 judged"]);
    }

    #[test]
    fn a_write_supersedes_a_slow_write_that_its_client_read() {
        assert_verdict(
            "c0 write x=1 @1..9 done; c1 read x @2..3 1; c1 write x=2 @4..5 done",
            "x=2",
            expect!["2 judged"],
        );
    }

    #[test]
    fn a_failed_write_that_took_effect_supersedes() {
        assert_verdict("c0 write x=1 @1..3 done; c1 write x=2 @4..5 failed", "x=2", expect!["1 judged"]);
    }

    #[test]
    fn an_add_loses_writes_that_it_did_not_read() {
        assert_verdict(
            "c0 add x=milk @1..3 nothing; c1 add x=eggs @4..5 nothing",
            "x={eggs}:o1",
            expect![[r#"
                9 [o0] c0 add x=milk at 1 was done, and is lost: the replicas that are up hold {eggs}
                2 judged"#]],
        );
        assert_verdict(
            "c0 add x=milk @1..3 nothing; c1 add x=eggs @2..4 nothing",
            "x={eggs,milk}:o1",
            expect!["2 judged"],
        );
        assert_verdict("c0 add x=milk @1..3 nothing; c1 write x=tea @4..5 done", "x=tea", expect!["2 judged"]);
    }

    #[test]
    fn two_withdrawals_from_the_same_balance_lose_one() {
        assert_verdict(
            "c0 write b=100 @0..1 done; c0 withdraw b=80 @2..3 100; c1 withdraw b=30 @4..5 100",
            "b=70:o2",
            expect![[r#"
                9 [o1] c0 withdraw b=80 at 2 was done, and is lost: the replicas that are up hold 70
                3 judged"#]],
        );
        assert_verdict(
            "c0 write b=100 @0..1 done; c0 withdraw b=20 @2..3 100; c1 withdraw b=30 @4..5 80:o1",
            "b=50:o2",
            expect!["3 judged"],
        );
    }
}
