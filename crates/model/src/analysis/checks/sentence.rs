//! The sentence that describes a [`Violation`], in reports and on a page.

use super::{Reason, Violation, ViolationKind};
use crate::sim::history::{Operation, Value};
use crate::sim::scenario::ms;
use crate::units::tick::Tick;

/// The names and phrases that a violation's sentence leaves to its caller.
pub trait ViolationWords {
    fn operation(&self, operation: &Operation) -> String;
    /// Names an earlier operation of the client that the sentence is about.
    fn own_operation(&self, operation: &Operation) -> String {
        self.operation(operation)
    }
    fn outcome(&self, operation: &Operation) -> String;
    fn server(&self, replica: u8) -> String;
    fn time(&self, at: Tick) -> String;
    /// Says that a write is lost, and that the running replicas have the values `held` instead.
    fn loss(&self, held: &str) -> String;
}

/// The words of reports, which use the ids of a scenario: `c0 write x=2 at 3`.
struct ReportWords;

impl ViolationWords for ReportWords {
    fn operation(&self, operation: &Operation) -> String {
        operation.to_string()
    }

    fn own_operation(&self, operation: &Operation) -> String {
        format!("its own {operation}")
    }

    fn outcome(&self, operation: &Operation) -> String {
        operation.outcome.to_string()
    }

    fn server(&self, replica: u8) -> String {
        format!("r{replica}")
    }

    fn time(&self, at: Tick) -> String {
        ms(at)
    }

    fn loss(&self, held: &str) -> String {
        format!("is lost: the replicas that are up hold {held}")
    }
}

impl Violation {
    /// Describes the violation, such as `c1 read x at 5 saw 1, though c0 write x=2 was done at 3`. `operations` must be
    /// the history that was checked.
    pub fn sentence(&self, operations: &[Operation]) -> String {
        self.sentence_with(operations, &ReportWords)
    }

    /// Like [`Self::sentence`], with the caller's names for operations, servers and times.
    pub fn sentence_with(&self, operations: &[Operation], words: &dyn ViolationWords) -> String {
        let witness = |nth: usize| operations.get(self.operations.get(nth)?.0 as usize);
        let with_start = |it: &Operation| format!("{} at {}", words.operation(it), words.time(it.invoked));
        let [first, second] = [0, 1].map(|nth| witness(nth).map(with_start).unwrap_or_default());
        let [value, second_value] = [0, 1].map(|nth| witness(nth).map(values_seen).unwrap_or_default());
        let missed = |write: Option<String>| {
            let done = witness(1).and_then(|write| write.returned).map(|at| words.time(at)).unwrap_or_default();
            format!("{first} saw {value}, though {} was done at {done}", write.unwrap_or_default())
        };

        match &self.kind {
            ViolationKind::AckedWriteLost { held } => format!("{first} was done, and {}", words.loss(&all_of(held))),
            ViolationKind::StaleRead => missed(witness(1).map(|write| words.operation(write))),
            ViolationKind::ReadYourWrites => missed(witness(1).map(|write| words.own_operation(write))),
            ViolationKind::MonotonicReads => {
                format!("{first} saw {value}, though {second} saw {second_value}, which is newer")
            }
            ViolationKind::Diverged { key, left, right } => {
                let [one, other] =
                    [left, right].map(|it| format!("{} at {}", all_of(&it.values), words.server(it.replica)));
                format!("{key} is {one}, and {other}")
            }
            ViolationKind::Unanswered => {
                let outcome = witness(0).map(|request| words.outcome(request)).unwrap_or_default();
                format!("{first} reached a replica that stayed up, and was not answered: {outcome}")
            }
            ViolationKind::ConsistentPrefix => {
                let cause = witness(2).map(|write| words.operation(write)).unwrap_or_default();
                format!("{first} saw {value}, though {second} saw {second_value}, which came after {cause}")
            }
            ViolationKind::TwoLeaders { left, right } => {
                let [one, other] = [*left, *right].map(|replica| words.server(replica));
                format!("{first} was acknowledged by {one}, and {second} by {other}, while both led")
            }
            ViolationKind::NotLinearizable(explanation) => match explanation.reason {
                Reason::Siblings if witness(0).is_some_and(saw_one_value) => {
                    format!("{first} saw {value}, merged from several writes, where one copy has the last one")
                }
                Reason::Siblings => format!("{first} saw {value}, and one copy has one value"),
                Reason::OldAfterWrite => missed(witness(1).map(|write| words.operation(write))),
                Reason::OldAfterNew => {
                    format!("{first} saw {value}, though {second} saw {second_value} before, which is newer")
                }
                Reason::LostUpdate => format!("{first} saw {value}, which {second} saw too, and both changed it"),
                Reason::NoPlace => {
                    let possible: Vec<String> = explanation.could_hold.iter().map(all_of).collect();
                    format!("{first} saw {value}, where one copy would hold {}", possible.join(" or "))
                }
            },
        }
    }
}

/// Lists the distinct values that an operation saw.
fn values_seen(operation: &Operation) -> String {
    let mut values: Vec<&Value> = Vec::new();
    for seen in operation.outcome.seen() {
        if !values.contains(&&seen.value) {
            values.push(&seen.value);
        }
    }
    all_of(values)
}

/// Returns whether the values read are all equal, as when siblings were merged.
fn saw_one_value(operation: &Operation) -> bool {
    operation.outcome.seen().windows(2).all(|pair| pair[0].value == pair[1].value)
}

/// Formats `1 and 2`, or `nothing`.
pub fn all_of<'a>(values: impl IntoIterator<Item = &'a Value>) -> String {
    let texts: Vec<String> = values.into_iter().map(Value::to_string).collect();
    if texts.is_empty() { "nothing".to_owned() } else { texts.join(" and ") }
}
