//! Sentences for the checkers' findings: `Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms`.

use faultline_model::analysis::checks::{Reason, Violation, ViolationKind};
use faultline_model::sim::history::{Operation, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Recording;
use faultline_viz::captions::request_name;
use faultline_viz::names::Names;
use faultline_viz::narrated::outcome_text;

/// Describes a violation, without a full stop. `recording` must be the run that was checked.
pub fn violation_sentence(violation: &Violation, recording: &dyn Recording, names: Names) -> String {
    let witnesses = Witnesses { violation, operations: recording.operations() };
    let first = witnesses.describe(0, with_start);
    let second = witnesses.describe(1, with_start);
    let value_seen = |nth| witnesses.describe(nth, seen);

    match &violation.kind {
        ViolationKind::AckedWriteLost { held } => {
            format!("{first} was done, and is lost to the replicas that are up: they hold {}", all_of(held))
        }
        ViolationKind::StaleRead | ViolationKind::ReadYourWrites => witnesses.missed_write(),
        ViolationKind::MonotonicReads => {
            format!("{first} saw {}, though {second} saw {}, which is newer", value_seen(0), value_seen(1))
        }
        ViolationKind::Diverged { key, left, right } => {
            let one = names.server(left.replica);
            let other = names.server(right.replica);
            format!("{key} is {} at {one}, and {} at {other}", all_of(&left.values), all_of(&right.values))
        }
        ViolationKind::Unanswered => {
            let outcome = witnesses.get(0).map(|request| outcome_text(recording, request)).unwrap_or_default();
            format!("{first} reached a replica that stayed up, and was not answered: {outcome}")
        }
        ViolationKind::ConsistentPrefix => {
            let cause = witnesses.describe(2, request_name);
            format!("{first} saw {}, though {second} saw {}, which came after {cause}", value_seen(0), value_seen(1))
        }
        ViolationKind::TwoLeaders { left, right } => {
            let one = names.server(*left);
            let other = names.server(*right);
            format!("{first} was acknowledged by {one}, and {second} by {other}, while both led")
        }
        ViolationKind::NotLinearizable(explanation) => {
            let value = value_seen(0);
            match explanation.reason {
                Reason::Siblings if witnesses.get(0).is_some_and(saw_one_value) => {
                    format!("{first} saw {value}, merged from several writes, where one copy has the last one")
                }
                Reason::Siblings => format!("{first} saw {value}, and one copy has one value"),
                Reason::OldAfterWrite => witnesses.missed_write(),
                Reason::OldAfterNew => {
                    format!("{first} saw {value}, though {second} saw {} before, which is newer", value_seen(1))
                }
                Reason::LostUpdate => format!("{first} saw {value}, which {second} saw too, and both changed it"),
                Reason::NoPlace => {
                    let possible: Vec<String> = explanation.could_hold.iter().map(all_of).collect();
                    format!("{first} saw {value}, where one copy would hold {}", possible.join(" or "))
                }
            }
        }
    }
}

/// The operations that show a violation. The first is the offending one.
struct Witnesses<'a> {
    violation: &'a Violation,
    /// All operations of the run.
    operations: &'a [Operation],
}

impl Witnesses<'_> {
    fn get(&self, nth: usize) -> Option<&Operation> {
        self.operations.get(self.violation.operations.get(nth)?.0 as usize)
    }

    /// Returns an empty text if there is no such witness.
    fn describe(&self, nth: usize, describe: fn(&Operation) -> String) -> String {
        self.get(nth).map(describe).unwrap_or_default()
    }

    /// Says that the first witness, a read, missed the second, a write.
    fn missed_write(&self) -> String {
        let read = self.describe(0, with_start);
        let value = self.describe(0, seen);
        let write = self.describe(1, request_name);
        let done_ms = self.describe(1, |write| write.returned.map(ms).unwrap_or_default());
        format!("{read} saw {value}, though {write} was done at {done_ms} ms")
    }
}

fn with_start(operation: &Operation) -> String {
    format!("{} at {} ms", request_name(operation), ms(operation.invoked))
}

/// Lists the distinct values that an operation saw.
fn seen(operation: &Operation) -> String {
    let mut values: Vec<&Value> = Vec::new();
    for seen in operation.outcome.seen() {
        if !values.contains(&&seen.value) {
            values.push(&seen.value);
        }
    }
    all_of(values)
}

fn saw_one_value(operation: &Operation) -> bool {
    operation.outcome.seen().windows(2).all(|pair| pair[0].value == pair[1].value)
}

/// Formats `1 and 2`, or `nothing`.
pub fn all_of<'a>(values: impl IntoIterator<Item = &'a Value>) -> String {
    let texts: Vec<String> = values.into_iter().map(Value::to_string).collect();
    if texts.is_empty() { "nothing".to_owned() } else { texts.join(" and ") }
}

#[cfg(test)]
mod tests {
    use faultline_model::analysis::checks::Property;
    use faultline_model::protocols::leaderless::Leaderless;
    use faultline_model::sim::scenario::parse_steps;
    use faultline_model::sim::world::Setup;

    use super::*;
    use crate::sim::Experiment;

    #[test]
    fn verdicts_read_as_prose() {
        let steps = parse_steps("0 write c0 r0 x=1;20 partition r0 | r1;25 write c0 r0 x=2;41 read c1 r1 x").0;
        let experiment = Experiment::simulate(
            &Leaderless::new(2, 1, 1),
            &Setup { n_replicas: 2, n_clients: 2, steps, ..Setup::default() },
            2,
        );
        let sentence = |property| {
            let violation = &experiment.verdict(property).expect("a verdict").violations[0];
            violation_sentence(violation, &*experiment.recording, Names(&["S1", "S2"]))
        };
        let expected = "Ben’s read of x at 41 ms saw 1, though Ana’s write of x=2 was done at 27 ms";
        assert_eq!(sentence(Property::NoStaleRead), expected);
        assert_eq!(sentence(Property::Converged), "x is 2 at S1, and 1 at S2");
    }
}
