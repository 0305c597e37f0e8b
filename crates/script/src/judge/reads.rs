//! The rules for the values that reads return. They compare values, and know nothing about how servers store them.

use faultline_model::analysis::checks::{Reason, ViolationKind, WriteOrder, linearizable};
use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::units::ids::ShortStr;

use super::{Violation, describe};

/// The operations on one key.
pub struct KeyHistory<'a> {
    key: ShortStr,
    writes: Vec<&'a Operation>,
    /// The reads that got a response.
    reads: Vec<&'a Operation>,
    data_type: DataType,
}

#[derive(Clone, Copy, PartialEq)]
enum DataType {
    Register,
    Counter,
    /// A set, an account or a mixture. Only agreement and linearizability are checked.
    Other,
}

impl<'a> KeyHistory<'a> {
    /// Collects a key's operations. `is_counter` decides the type of a key that is only read.
    pub fn new(operations: &'a [Operation], key: ShortStr, is_counter: bool) -> KeyHistory<'a> {
        let of_key = operations.iter().filter(|operation| operation.key == key);
        let (writes, mut reads): (Vec<&Operation>, Vec<_>) = of_key.partition(|operation| operation.command.is_write());
        reads.retain(|read| read.outcome.is_done());
        let only_increments = writes.iter().all(|write| matches!(write.command, Command::Increment(_)));
        let data_type = if only_increments && (is_counter || !writes.is_empty()) {
            DataType::Counter
        } else if writes.iter().all(|write| matches!(write.command, Command::Write(_))) {
            DataType::Register
        } else {
            DataType::Other
        };
        KeyHistory { key, writes, reads, data_type }
    }

    /// Finds a read of a value that nobody wrote, or of a count above the sum of all increments.
    pub fn invented_read(&self) -> Option<Violation> {
        self.reads.iter().find_map(|read| {
            let explanation = match self.data_type {
                DataType::Register => {
                    let is_invented = |value: &Value| self.sources(read, Some(value)).next().is_none();
                    read.outcome.seen().iter().any(|seen| is_invented(&seen.value)).then_some(())?;
                    ", a value that nobody wrote".to_owned()
                }
                DataType::Counter => {
                    let sum = sum(self.writes.iter().copied().filter(|write| Some(write.invoked) <= read.returned));
                    let is_number = matches!(value(read), None | Some(Value::Number(0..)));
                    (count(read) > sum || !is_number).then(|| format!(", but the increments add up to only {sum}"))?
                }
                DataType::Other => return None,
            };
            Some(Violation::of(read, read_sentence(read) + &explanation))
        })
    }

    /// Finds a read that missed a write which was acknowledged before the read began.
    pub fn stale_read(&self) -> Option<Violation> {
        self.reads.iter().find_map(|read| {
            let missed = self.missed_write(read)?;
            let acknowledged = match self.data_type {
                DataType::Counter => format!("increments of {} in total were", sum(self.acknowledged_before(read))),
                _ => format!("{} was", describe(missed)),
            };
            let sentence =
                format!("{}, although {acknowledged} already acknowledged: a stale read", read_sentence(read));
            Some(Violation::of(read, sentence))
        })
    }

    /// Finds a violation of linearizability that is not a stale read. Counters are checked only by their bounds.
    pub fn non_linearizable(&self, operations: &[Operation]) -> Option<Violation> {
        if self.data_type == DataType::Counter {
            return None;
        }
        let linearizable::Search::NoOrder(found) = linearizable::search(&WriteOrder::new(operations), self.key) else {
            return None;
        };

        let witness = |index: usize| operations.get(found.operations.get(index)?.0 as usize);
        let read = witness(0)?;
        let is_inversion =
            matches!(&found.kind, ViolationKind::NotLinearizable(why) if why.reason == Reason::OldAfterNew);
        let explanation = match witness(1) {
            Some(earlier) if is_inversion => {
                format!("although c{} had already read the newer {}", earlier.client, earlier.outcome)
            }
            _ => "which fits no single order of the operations".to_owned(),
        };
        Some(Violation::of(read, format!("{}, {explanation}: not linearizable", read_sentence(read))))
    }

    /// Finds an acknowledged write that every final read has missed.
    pub fn lost_write(&self, final_reads: &[&Operation]) -> Option<Violation> {
        let missed = final_reads.iter().map(|read| read.outcome.is_done().then(|| self.missed_write(read))?);
        let write = missed.collect::<Option<Vec<_>>>()?.pop()?;
        Some(lost(write, "no final read returns it"))
    }

    /// Finds final reads that disagree, or that agree but miss a write of a server that is not `crashed`.
    pub fn divergence(&self, final_reads: &[&Operation], crashed: &[u8]) -> Option<Violation> {
        let mut answered = final_reads.iter().filter(|read| read.outcome.is_done());
        let first = answered.next()?;
        let Some(other) = answered.find(|read| !self.is_same_result(read, first)) else {
            return self.missed_by_all(first, crashed);
        };

        let [left, right] = [first, other].map(|read| format!("{} at r{}", read.outcome, read.replica));
        let stale = [other, first].into_iter().find(|read| self.missed_write(read).is_some());
        let is_wrong = |read: &&Operation| read.outcome.is_done() && self.is_same_result(read, stale.unwrap_or(other));
        let wrong = final_reads.iter().copied().filter(is_wrong);
        Some(Violation::of_all(wrong, format!("{} is {left}, and {right}", self.key)))
    }

    fn is_same_result(&self, one: &Operation, other: &Operation) -> bool {
        match self.data_type {
            DataType::Counter => count(one) == count(other),
            _ => one.outcome.to_string() == other.outcome.to_string(),
        }
    }

    /// Finds a write of a server that is not `crashed`, which `read` misses. All other final reads agree with `read`.
    fn missed_by_all(&self, read: &Operation, crashed: &[u8]) -> Option<Violation> {
        let required = self.acknowledged_before(read).filter(|write| !crashed.contains(&write.replica));
        match self.data_type {
            DataType::Counter => {
                let total = count(read);
                let sum = sum(required);
                if total >= sum {
                    return None;
                }
                let sentence = format!("All servers return {total}, but the acknowledged increments add up to {sum}");
                Some(Violation::of(read, sentence))
            }
            DataType::Register => {
                let write = required.filter(|write| self.overwrites(write, read)).last()?;
                Some(lost(write, &format!("all servers return {}", read.outcome)))
            }
            DataType::Other => None,
        }
    }

    /// Returns whether `write` replaces what `read` returned. Concurrent writes may win in any order, so it must have
    /// gone to a server that had already acknowledged or returned that value.
    fn overwrites(&self, write: &Operation, read: &Operation) -> bool {
        let is_known = |earlier: &Operation| earlier.replica == write.replica && precedes(earlier, write);
        let sources = || self.sources(read, value(read));
        let was_read = self.reads.iter().any(|earlier| is_known(earlier) && value(earlier) == value(read));
        sources().all(is_known) || was_read && sources().all(|source| source.id < write.id)
    }

    /// Returns the last write that was acknowledged before `read` began and is newer than its result.
    fn missed_write(&self, read: &Operation) -> Option<&'a Operation> {
        let acknowledged = || self.acknowledged_before(read);
        match self.data_type {
            DataType::Register => acknowledged()
                .filter(|write| self.sources(read, value(read)).all(|source| precedes(source, write)))
                .last(),
            DataType::Counter if count(read) < sum(acknowledged()) => acknowledged().last(),
            DataType::Counter | DataType::Other => None,
        }
    }

    /// Returns the writes from which `read` could have got `value`.
    fn sources(&self, read: &Operation, value: Option<&Value>) -> impl Iterator<Item = &'a Operation> {
        self.writes.iter().copied().filter(move |write| is_source(write, read, value))
    }

    fn acknowledged_before(&self, read: &Operation) -> impl Iterator<Item = &'a Operation> {
        self.writes.iter().copied().filter(move |write| precedes(write, read))
    }
}

/// Records which write each read returned, where the protocol has not. The model's checks need that.
pub fn attribute_reads(operations: &mut [Operation]) {
    let writes: Vec<Operation> = operations.iter().filter(|operation| operation.command.is_write()).cloned().collect();
    for operation in operations {
        operation.after.retain(|id| writes.iter().any(|write| write.id == *id));
        let read = operation.clone();
        let Outcome::Done(seen) = &mut operation.outcome else { continue };
        for seen in seen.iter_mut().filter(|seen| seen.write == read.id) {
            let source = writes.iter().rfind(|write| is_source(write, &read, Some(&seen.value)));
            seen.write = source.map_or(seen.write, |write| write.id);
        }
    }
}

fn is_source(write: &Operation, read: &Operation, value: Option<&Value>) -> bool {
    let has_value = matches!(&write.command, Command::Write(written) if Some(written) == value);
    has_value && write.key == read.key && Some(write.invoked) <= read.returned
}

/// Returns whether `first` succeeded before `second` began. An operation that timed out may still take effect later.
fn precedes(first: &Operation, second: &Operation) -> bool {
    first.outcome.is_done() && first.returned <= Some(second.invoked)
}

fn value(read: &Operation) -> Option<&Value> {
    read.outcome.seen().first().map(|seen| &seen.value)
}

/// Returns a counter's value. A missing value counts as 0.
fn count(read: &Operation) -> i64 {
    Value::number(value(read))
}

fn sum<'a>(increments: impl Iterator<Item = &'a Operation>) -> i64 {
    increments.map(|write| if let Command::Increment(by) = write.command { i64::from(by) } else { 0 }).sum()
}

fn read_sentence(read: &Operation) -> String {
    format!("c{} read {} from r{} at {} ms", read.client, read.outcome, read.replica, ms(read.invoked))
}

fn lost(write: &Operation, evidence: &str) -> Violation {
    Violation::of(write, format!("{} was acknowledged, but {evidence}: a lost write", describe(write)))
}
