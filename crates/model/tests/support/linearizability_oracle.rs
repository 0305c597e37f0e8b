//! A brute-force linearizability oracle for small histories, independent of the model's checker.

use std::collections::BTreeSet;

use faultline_model::sim::history::{Command, Operation, Outcome, ReadValue};
use faultline_model::units::ids::ShortStr;

/// Returns whether the history is linearizable. Supports at most 60 operations per key.
pub fn is_linearizable(history: &[Operation]) -> bool {
    let keys: BTreeSet<ShortStr> = history.iter().map(|operation| operation.key).collect();
    keys.into_iter().all(|key| {
        let is_checked = |operation: &&Operation| operation.key == key && is_relevant(operation);
        let operations: Vec<&Operation> = history.iter().filter(is_checked).collect();
        has_order(&operations, 0, None, &mut BTreeSet::new())
    })
}

/// Returns whether an operation constrains the linearization. Unanswered reads and refused operations do not.
fn is_relevant(operation: &Operation) -> bool {
    operation.outcome.is_answer() || operation.command.is_write() && operation.outcome.may_have_effect()
}

/// Returns whether the operations not in the bitmask `done` can be linearized, starting from the register's value.
fn has_order(all: &[&Operation], done: u64, register: Option<&ReadValue>, tried: &mut BTreeSet<(u64, String)>) -> bool {
    let is_open = |at: usize| done >> at & 1 == 0;
    if (0..all.len()).all(|at| !is_open(at) || !all[at].outcome.is_answer()) {
        return true;
    }
    if !tried.insert((done, format!("{register:?}"))) {
        return false;
    }
    // An operation cannot precede one that returned before it was invoked.
    let first_end = (0..all.len()).filter(|at| is_open(*at)).filter_map(|at| end(all[at])).min();
    let can_be_next = |at: usize| is_open(at) && first_end.is_none_or(|end| all[at].invoked <= end);
    (0..all.len()).filter(|at| can_be_next(*at)).any(|at| {
        let operation = all[at];
        let result = operation.command.apply(register.map(|seen| &seen.value));
        let result = result.map(|value| ReadValue { value, write: operation.id });
        let is_consistent = match (&operation.outcome, &operation.command) {
            (Outcome::Done(_), Command::Write(_)) => true,
            (Outcome::Done(seen), Command::Read) => seen.iter().eq(register),
            (Outcome::Done(seen), _) => seen.iter().eq(register) && result.is_some(),
            (Outcome::Declined(seen), _) => seen.iter().eq(register) && result.is_none(),
            _ => true,
        };
        is_consistent && has_order(all, done | 1 << at, result.as_ref().or(register), tried)
    })
}

/// Returns the response time of an operation with a definite outcome.
fn end(operation: &Operation) -> Option<faultline_model::units::tick::Tick> {
    operation.returned.filter(|_| operation.outcome.is_answer())
}
