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
//! a crashed replica; a hint on a live replica counts, since it will be handed off.
//!
//! **Unavailable is not lost.** If a majority is required and is down, the others cannot continue. They wait for the
//! crashed replicas, and the write returns with them. Only the protocol knows when this is the case
//! ([`Protocol::awaited`](crate::protocol::Protocol::awaited)). [`check`] and [`check_with_origins`] do not have that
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
use super::{Kind, Past, Property, Sight, Verdict, Violation};
use crate::history::{Operation, Value};
use crate::ids::OpId;
use crate::protocol::{Holding, Origin};
use crate::tick::Tick;

/// Checks every acknowledged write against each replica's final stored values and whether it is up. Use this for
/// histories without [`Origin`]s.
pub fn judge(past: &Past<'_>, replicas: &[(Vec<Holding>, bool)], end: Tick) -> Verdict {
    judge_with(past, &[], replicas, end)
}

/// Like [`check`], with the protocol's write provenance.
pub fn judge_with(past: &Past<'_>, origins: &[Origin], replicas: &[(Vec<Holding>, bool)], end: Tick) -> Verdict {
    judge_awaiting(past, origins, replicas, &[], end)
}

/// Like [`check_with_origins`], but values in `awaited` count as surviving, because they return with the crashed
/// replicas.
pub fn judge_awaiting(
    past: &Past<'_>,
    origins: &[Origin],
    replicas: &[(Vec<Holding>, bool)],
    awaited: &[Holding],
    end: Tick,
) -> Verdict {
    let held: Vec<&Holding> = replicas.iter().filter(|(_, is_up)| *is_up).flat_map(|(held, _)| held).collect();
    let all = || held.iter().copied().chain(awaited);
    let kept = Sight::of(past, origins).reach(all().map(|holding| holding.write));
    let acked = past.operations.iter().filter(|operation| operation.action.is_write() && operation.outcome.is_done());
    let found = acked.clone().filter_map(|write| {
        let has_effect = |holding: &Holding| holding.key == write.key && has_effect_of(&holding.value, write);
        if kept[write.id.0 as usize] || all().any(has_effect) {
            return None;
        }
        let kind = Kind::AckedWriteLost { held: values(&held, write) };
        Some(Violation { at: end, operations: vec![write.id], kind })
    });
    Verdict::new(Property::NoAckedWriteLost, acked.clone().count(), found.collect())
}

/// Returns the acknowledged writes that are unavailable but not lost: those that survive only in `awaited`.
pub fn out_of_reach(
    past: &Past<'_>,
    origins: &[Origin],
    replicas: &[(Vec<Holding>, bool)],
    awaited: &[Holding],
) -> Vec<OpId> {
    if awaited.is_empty() {
        return Vec::new();
    }
    let missing = |awaited: &[Holding]| {
        let verdict = judge_awaiting(past, origins, replicas, awaited, Tick::ZERO);
        verdict.violations.into_iter().flat_map(|violation| violation.operations).collect::<Vec<OpId>>()
    };
    let lost = missing(awaited);
    missing(&[]).into_iter().filter(|write| !lost.contains(write)).collect()
}

/// Returns the distinct values stored under the write's key, excluding hints.
fn values(held: &[&Holding], write: &Operation) -> Vec<Value> {
    let mut values = Vec::new();
    for holding in held.iter().filter(|holding| holding.key == write.key && !holding.is_hint) {
        if !values.contains(&holding.value) {
            values.push(holding.value.clone());
        }
    }
    values
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{history, holdings, violations};
    use super::*;
    use expect_test::{Expect, expect};

    fn check(history: &str, replicas: &str, expect: Expect) {
        expect.assert_eq(&violations(history, |past| judge(past, &holdings(past, replicas), Tick(9_000))));
    }

    #[test]
    fn a_write_that_some_replica_holds_is_kept() {
        check("c0 write x=1 @1..3 done", "x=1 | | ", expect!["1 judged"]);
        check("c0 write x=1 @1..3 done", " | | hint x=1", expect!["1 judged"]);
    }

    #[test]
    fn what_only_a_replica_holds_that_is_down_is_lost() {
        check(
            "c0 write x=1 @1..3 done",
            " | down x=1 | ",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold nothing
            1 judged"#]],
        );
        check("c0 write x=1 @1..3 done", "x=1 | down x=1 | ", expect!["1 judged"]);
        check(
            "c0 write x=1 @1..3 done; c0 write x=2 @4..5 done",
            "x=1 | down hint x=2 | ",
            expect![[r#"
            9 [o1] c0 write x=2 at 4 was done, and is lost: the replicas that are up hold 1
            2 judged"#]],
        );
    }

    /// Like `assert_verdict`, with provenance: `o1<o0` means that o1 was based on o0, and `o1@5` that the replicas in
    /// bitmask 5 acknowledged o1.
    fn check_with(history: &str, origins: &str, replicas: &str, expect: Expect) {
        let op = |text: &str| OpId(text[1..].parse().expect(text));
        let origin = |text: &str| match text.split_once('@') {
            Some((write, confirmed)) => {
                Origin { confirmed_by: confirmed.parse().expect(text), ..Origin::on(op(write), []) }
            }
            None => {
                let (write, found) = text.split_once('<').expect(text);
                Origin::on(op(write), found.split('+').filter(|it| !it.is_empty()).map(op))
            }
        };
        let origins: Vec<Origin> = origins.split_whitespace().map(origin).collect();
        let judge = |past: &Past<'_>| judge_with(past, &origins, &holdings(past, replicas), Tick(9_000));
        expect.assert_eq(&violations(history, judge));
    }

    #[test]
    fn a_later_write_replaces_only_what_it_had_seen_however_much_later_it_is() {
        let history = "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done; c2 write x=3 @6..7 done";
        check_with(history, "o0< o1<o0 o2<o1", "x=3", expect!["3 judged"]);
        check_with(
            history,
            "o0< o1<o0 o2<o0",
            "x=3",
            expect![[r#"
            9 [o1] c1 write x=2 at 4 was done, and is lost: the replicas that are up hold 3
            3 judged"#]],
        );
        check_with("c0 write x=1 @1..3 done; c0 write x=2 @4..5 done", "o0< o1<", "x=2", expect!["2 judged"]);
    }

    #[test]
    fn two_writes_in_turn_have_met_if_a_replica_confirmed_both() {
        let history = "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done";
        check_with(history, "o0@3 o1@6", "x=2", expect!["2 judged"]);
        check_with(
            history,
            "o0@1 o1@6",
            "x=2",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
            2 judged"#]],
        );
        check_with(
            "c0 write x=1 @1..3 done; c1 write x=2 @2..5 done",
            "o0@3 o1@6",
            "x=2",
            expect![[r#"
            9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
            2 judged"#]],
        );
    }

    #[test]
    fn what_returns_with_a_replica_that_everybody_waits_for_is_out_of_reach() {
        let history = history("c0 write x=1 @1..3 done; c1 write y=2 @4..5 done");
        let past = Past::of(&history);
        let replicas = holdings(&past, " | down x=1 | down y=2");
        let waits_for = |replica: usize| {
            let awaited = &replicas[replica].0;
            let lost = judge_awaiting(&past, &[], &replicas, awaited, Tick(9_000)).violations;
            let lost: Vec<OpId> = lost.into_iter().flat_map(|violation| violation.operations).collect();
            (lost, out_of_reach(&past, &[], &replicas, awaited))
        };
        assert_eq!(waits_for(0), (vec![OpId(0), OpId(1)], vec![]), "the others go on");
        assert_eq!(waits_for(1), (vec![OpId(1)], vec![OpId(0)]));
        assert_eq!(waits_for(2), (vec![OpId(0)], vec![OpId(1)]));
    }

    #[test]
    fn a_write_that_nobody_holds_is_lost() {
        check(
            "c0 write x=1 @1..3 done; c0 write y=1 @4..5 done",
            "y=1 | | ",
            expect![[r#"
                9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold nothing
                2 judged"#]],
        );
    }

    #[test]
    fn only_what_was_acknowledged_can_be_lost() {
        check("c0 write x=1 @1..3 failed; c1 write x=2 @1..3 refused; c2 write x=3 @1..", "", expect!["0 judged"]);
    }

    #[test]
    fn a_later_write_replaces_and_a_concurrent_one_does_not() {
        check("c0 write x=1 @1..3 done; c1 write x=2 @4..5 done", "x=2", expect!["2 judged"]);
        check(
            "c0 write x=1 @1..3 done; c1 write x=2 @2..4 done",
            "x=2",
            expect![[r#"
                9 [o0] c0 write x=1 at 1 was done, and is lost: the replicas that are up hold 2
                2 judged"#]],
        );
        check("c0 write x=1 @1..3 done; c1 write x=2 @2..4 done", "x=1 and 2", expect!["2 judged"]);
    }

    #[test]
    fn a_later_write_that_lost_to_a_fast_clock_is_lost() {
        check(
            "c0 write x=1 @1..3 done; c1 write x=2 @4..5 done",
            "x=1 | x=1",
            expect![[r#"
                9 [o1] c1 write x=2 at 4 was done, and is lost: the replicas that are up hold 1
                2 judged"#]],
        );
    }

    #[test]
    fn a_concurrent_write_that_says_what_it_found_replaces_it() {
        check("c0 write x=1 @1..3 done; c1 write x=2 @2..4 done 1", "x=2", expect!["2 judged"]);
    }

    #[test]
    fn a_write_of_a_client_that_read_a_slow_one_replaces_it() {
        check("c0 write x=1 @1..9 done; c1 read x @2..3 1; c1 write x=2 @4..5 done", "x=2", expect!["2 judged"]);
    }

    #[test]
    fn a_failed_write_that_surfaced_replaces() {
        check("c0 write x=1 @1..3 done; c1 write x=2 @4..5 failed", "x=2", expect!["1 judged"]);
    }

    #[test]
    fn an_addition_undoes_what_it_has_not_found() {
        check(
            "c0 add x=milk @1..3 nothing; c1 add x=eggs @4..5 nothing",
            "x={eggs}:o1",
            expect![[r#"
                9 [o0] c0 add x=milk at 1 was done, and is lost: the replicas that are up hold {eggs}
                2 judged"#]],
        );
        check("c0 add x=milk @1..3 nothing; c1 add x=eggs @2..4 nothing", "x={eggs,milk}:o1", expect!["2 judged"]);
        check("c0 add x=milk @1..3 nothing; c1 write x=tea @4..5 done", "x=tea", expect!["2 judged"]);
    }

    #[test]
    fn two_withdrawals_that_found_the_same_balance_lose_one() {
        check(
            "c0 write b=100 @0..1 done; c0 withdraw b=80 @2..3 100; c1 withdraw b=30 @4..5 100",
            "b=70:o2",
            expect![[r#"
                9 [o1] c0 withdraw b=80 at 2 was done, and is lost: the replicas that are up hold 70
                3 judged"#]],
        );
        check(
            "c0 write b=100 @0..1 done; c0 withdraw b=20 @2..3 100; c1 withdraw b=30 @4..5 80:o1",
            "b=50:o2",
            expect!["3 judged"],
        );
    }
}
