//! Convergence check: at the end of the run, all replicas serve the same values.
//!
//! This is eventual consistency, checked at one instant: "if no new updates are made to the object, eventually all
//! accesses will return the last updated value" (Vogels 2009). The verdict is meaningful only after the network has
//! healed and background repair has had time to run. During a partition it merely shows which replicas differ. Crashed
//! replicas and hints serve nothing. Siblings are compared as sets.

use super::{Property, Served, Verdict, Violation, ViolationKind};
use crate::sim::history::Value;
use crate::sim::protocol::StoredValue;
use crate::units::ids::ShortStr;
use crate::units::tick::Tick;

/// Checks every key against the final stored values of `replicas`, all of which should store it.
///
/// The witnesses are the first live replica and the first one that differs from it. Nothing is checked if fewer than
/// two replicas are up.
pub fn check(replicas: &[(Vec<StoredValue>, bool)], end: Tick) -> Verdict {
    let has_two = replicas.iter().filter(|(_, is_up)| *is_up).count() > 1;
    let keys = if has_two { keys(replicas) } else { Vec::new() };
    let found = keys.iter().filter_map(|key| {
        let mut served = (0..)
            .zip(replicas)
            .filter(|(_, (_, is_up))| *is_up)
            .map(|(replica, (stored, _))| Served { replica, values: values(stored, *key) });
        let left = served.next()?;
        let right = served.find(|right| !is_same(&left.values, &right.values))?;
        Some(Violation { at: end, operations: Vec::new(), kind: ViolationKind::Diverged { key: *key, left, right } })
    });
    Verdict::new(Property::Converged, keys.len(), found.collect())
}

/// Returns the served keys in order of first appearance.
fn keys(replicas: &[(Vec<StoredValue>, bool)]) -> Vec<ShortStr> {
    let mut keys = Vec::new();
    for (stored, _) in replicas.iter().filter(|(_, is_up)| *is_up) {
        for entry in stored.iter().filter(|entry| !entry.is_hint) {
            if !keys.contains(&entry.key) {
                keys.push(entry.key);
            }
        }
    }
    keys
}

fn values(stored: &[StoredValue], key: ShortStr) -> Vec<Value> {
    let served = stored.iter().filter(|entry| entry.key == key && !entry.is_hint);
    served.map(|entry| entry.value.clone()).collect()
}

fn is_same(left: &[Value], right: &[Value]) -> bool {
    left.iter().all(|value| right.contains(value)) && right.iter().all(|value| left.contains(value))
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{format_verdict, parse_replicas};
    use super::*;
    use expect_test::{Expect, expect};

    fn assert_verdict(replicas: &str, expect: Expect) {
        let history = "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c0 write y=3 @5..6 done";
        expect.assert_eq(&format_verdict(history, |write_order| {
            check(&parse_replicas(write_order, replicas), Tick(9_000))
        }));
    }

    #[test]
    fn equal_replicas_have_converged() {
        assert_verdict("x=1 y=3 | x=1 y=3 | y=3 x=1", expect!["2 judged"]);
        assert_verdict("x=1 and 2 | x=2 and 1", expect!["1 judged"]);
    }

    #[test]
    fn crashed_replicas_and_hints_are_ignored() {
        assert_verdict("x=1 | down x=2 | x=1 hint x=2 hint y=3", expect!["1 judged"]);
    }

    #[test]
    fn a_single_live_replica_is_not_checked() {
        assert_verdict("x=1 | down x=2 | down x=2", expect!["0 judged"]);
        assert_verdict("x=1", expect!["0 judged"]);
    }

    #[test]
    fn each_diverged_key_is_reported() {
        assert_verdict(
            "x=1 | x=1 | x=2 y=3",
            expect![[r#"
                9 [] x is 1 at r0, and 2 at r2
                9 [] y is nothing at r0, and 3 at r2
                2 judged"#]],
        );
        assert_verdict(
            "x=1 and 2 | x=2",
            expect![[r#"
                9 [] x is 1 and 2 at r0, and 2 at r1
                1 judged"#]],
        );
    }
}
