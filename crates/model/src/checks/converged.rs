//! Convergence check: at the end of the run, all replicas serve the same values.
//!
//! This is eventual consistency, checked at one instant: "if no new updates are made to the object, eventually all
//! accesses will return the last updated value" (Vogels 2009). The verdict is meaningful only after the network has
//! healed and background repair has had time to run. During a partition it merely shows which replicas differ. Crashed
//! replicas and hints serve nothing. Siblings are compared as sets.

use super::{Kind, Property, Served, Verdict, Violation};
use crate::history::Value;
use crate::ids::Word;
use crate::protocol::Holding;
use crate::tick::Tick;

/// Checks every key against the final stored values of `replicas`, all of which should store it.
///
/// The witnesses are the first live replica and the first one that differs from it. Nothing is checked if fewer than
/// two replicas are up.
pub fn judge(replicas: &[(Vec<Holding>, bool)], end: Tick) -> Verdict {
    let has_two = replicas.iter().filter(|(_, is_up)| *is_up).count() > 1;
    let keys = if has_two { keys(replicas) } else { Vec::new() };
    let found = keys.iter().filter_map(|key| {
        let mut served = (0..)
            .zip(replicas)
            .filter(|(_, (_, is_up))| *is_up)
            .map(|(replica, (holdings, _))| Served { replica, values: values(holdings, *key) });
        let left = served.next()?;
        let right = served.find(|right| !is_same(&left.values, &right.values))?;
        Some(Violation { at: end, operations: Vec::new(), kind: Kind::Diverged { key: *key, left, right } })
    });
    Verdict::new(Property::Converged, keys.len(), found.collect())
}

/// Returns the served keys in order of first appearance.
fn keys(replicas: &[(Vec<Holding>, bool)]) -> Vec<Word> {
    let mut keys = Vec::new();
    for (holdings, _) in replicas.iter().filter(|(_, is_up)| *is_up) {
        for holding in holdings.iter().filter(|holding| !holding.is_hint) {
            if !keys.contains(&holding.key) {
                keys.push(holding.key);
            }
        }
    }
    keys
}

fn values(holdings: &[Holding], key: Word) -> Vec<Value> {
    let served = holdings.iter().filter(|holding| holding.key == key && !holding.is_hint);
    served.map(|holding| holding.value.clone()).collect()
}

fn is_same(left: &[Value], right: &[Value]) -> bool {
    left.iter().all(|value| right.contains(value)) && right.iter().all(|value| left.contains(value))
}

#[cfg(test)]
mod tests {
    use super::super::test_history::{holdings, violations};
    use super::*;
    use expect_test::{Expect, expect};

    fn check(replicas: &str, expect: Expect) {
        let history = "c0 write x=1 @1..2 done; c0 write x=2 @3..4 done; c0 write y=3 @5..6 done";
        expect.assert_eq(&violations(history, |past| judge(&holdings(past, replicas), Tick(9_000))));
    }

    #[test]
    fn the_same_everywhere_has_converged() {
        check("x=1 y=3 | x=1 y=3 | y=3 x=1", expect!["2 judged"]);
        check("x=1 and 2 | x=2 and 1", expect!["1 judged"]);
    }

    #[test]
    fn who_is_down_and_what_is_no_more_than_a_hint_do_not_count() {
        check("x=1 | down x=2 | x=1 hint x=2 hint y=3", expect!["1 judged"]);
    }

    #[test]
    fn a_single_replica_agrees_with_itself_and_tests_nothing() {
        check("x=1 | down x=2 | down x=2", expect!["0 judged"]);
        check("x=1", expect!["0 judged"]);
    }

    #[test]
    fn each_key_that_differs_is_told() {
        check(
            "x=1 | x=1 | x=2 y=3",
            expect![[r#"
                9 [] x is 1 at r0, and 2 at r2
                9 [] y is nothing at r0, and 3 at r2
                2 judged"#]],
        );
        check(
            "x=1 and 2 | x=2",
            expect![[r#"
                9 [] x is 1 and 2 at r0, and 2 at r1
                1 judged"#]],
        );
    }
}
