//! Client histories: each operation with its invocation, response and result.
//!
//! Histories are the input of the consistency checks. They contain only what clients observe, plus two facts that only
//! a simulator knows and that let the checks explain a violation: which write produced each value read
//! ([`ReadValue::write`]), and which writes a writing client had seen ([`Operation::after`]).

use std::fmt;
use std::rc::Rc;

use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;

/// The value of a key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Value {
    /// A short string, such as `x=milk`.
    Word(ShortStr),
    /// An integer, such as a balance.
    Number(i64),
    /// A sorted set of strings, such as a shopping cart.
    Set(Rc<[ShortStr]>),
}

/// An operation on a key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Command {
    /// Reads the value.
    Read,
    /// Overwrites the value.
    Write(Value),
    /// Adds an element to a set. A value that is not a set counts as empty.
    Add(ShortStr),
    /// Subtracts an amount unless the result would be negative. A value that is not a number counts as 0.
    Withdraw(u32),
    /// Adds an amount. A value that is not a number counts as 0.
    Increment(u32),
}

/// A value returned by an operation, with the write that produced it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReadValue {
    pub value: Value,
    /// The operation that wrote the value.
    pub write: OpId,
}

/// The result of an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Outcome {
    /// The run ended before the operation completed.
    Pending,
    /// Success. A read (or an add, withdrawal or increment, which read first) returns the values it saw: none if the
    /// key is unset, several if there are siblings.
    Done(Vec<ReadValue>),
    /// The withdrawal was declined for insufficient funds. Holds the values it saw.
    Declined(Vec<ReadValue>),
    /// Too few replicas replied, and the operation definitely has no effect.
    Refused { n_answers: u8, n_needed: u8 },
    /// Too few replicas replied. The outcome is indeterminate: the operation may have taken effect, or may do so later.
    Failed { n_answers: u8, n_needed: u8 },
    /// The client timed out. The outcome is indeterminate: the operation may have taken effect, or may do so later.
    TimedOut,
}

/// A client operation, from invocation to response.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Operation {
    /// Index in the history, which is ordered by invocation.
    pub id: OpId,
    pub client: u8,
    /// The coordinator: the replica to which the client sent the request.
    pub replica: u8,
    pub key: ShortStr,
    pub command: Command,
    pub invoked: Tick,
    /// Time at which the coordinator received the request, if it did.
    pub received: Option<Tick>,
    /// Time at which the client received the response or timed out.
    pub returned: Option<Tick>,
    pub outcome: Outcome,
    /// Causal dependencies of a write: the writes to the same key that its client had read or made before.
    pub after: Vec<OpId>,
}

/// All operations of a run, ordered by invocation.
pub type History = Vec<Operation>;

impl Command {
    /// Returns whether the command can change the value.
    pub fn is_write(&self) -> bool {
        !matches!(self, Command::Read)
    }

    /// Formats the command with its key: `write x=7`.
    pub fn describe(&self, key: ShortStr) -> String {
        match self {
            Command::Read => format!("read {key}"),
            Command::Write(value) => format!("write {key}={value}"),
            Command::Add(word) => format!("add {key}={word}"),
            Command::Withdraw(amount) => format!("withdraw {key}={amount}"),
            Command::Increment(amount) => format!("increment {key}={amount}"),
        }
    }

    /// Returns the new value, or `None` for a read or a declined withdrawal.
    pub fn apply(&self, before: Option<&Value>) -> Option<Value> {
        match self {
            Command::Read => None,
            Command::Write(value) => Some(value.clone()),
            Command::Add(word) => {
                let old: &[ShortStr] = if let Some(Value::Set(elements)) = before { elements } else { &[] };
                Some(Value::union(old, &[*word]))
            }
            Command::Withdraw(amount) => {
                let left = Value::number(before).saturating_sub((*amount).into());
                (left >= 0).then_some(Value::Number(left))
            }
            Command::Increment(amount) => Some(Value::Number(Value::number(before).saturating_add((*amount).into()))),
        }
    }
}

impl Value {
    /// Returns the value as a number, or 0 if it is missing or not a number.
    pub fn number(value: Option<&Value>) -> i64 {
        if let Some(Value::Number(number)) = value { *number } else { 0 }
    }

    /// Returns the sorted union of two sets.
    pub fn union(left: &[ShortStr], right: &[ShortStr]) -> Value {
        let mut all = left.to_vec();
        for word in right {
            if let Err(at) = all.binary_search(word) {
                all.insert(at, *word);
            }
        }
        Value::Set(all.into())
    }
}

impl Outcome {
    /// Returns whether the operation was acknowledged as successful.
    pub fn is_done(&self) -> bool {
        matches!(self, Outcome::Done(_))
    }

    /// Returns whether the system served the request: it succeeded, or was declined by the application's own rule.
    pub fn is_answer(&self) -> bool {
        matches!(self, Outcome::Done(_) | Outcome::Declined(_))
    }

    /// Returns whether the operation may have taken effect, which is true unless it was refused or declined.
    pub fn may_have_effect(&self) -> bool {
        !matches!(self, Outcome::Refused { .. } | Outcome::Declined(_))
    }

    /// Returns the values in the response, if any.
    pub fn seen(&self) -> &[ReadValue] {
        match self {
            Outcome::Done(seen) | Outcome::Declined(seen) => seen,
            _ => &[],
        }
    }
}

/// Formats the value in the scenario notation: `7`, `milk`, `{bread, milk}`.
///
/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Word(word) => write!(f, "{word}"),
            Value::Number(number) => write!(f, "{number}"),
            Value::Set(elements) => {
                f.write_str("{")?;
                for (i, word) in elements.iter().enumerate() {
                    write!(f, "{}{word}", if i == 0 { "" } else { ", " })?;
                }
                f.write_str("}")
            }
        }
    }
}

/// Formats the request, such as `c0 write x=7` or `c1 read x`.
impl fmt::Display for Operation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{} {}", self.client, self.command.describe(self.key))
    }
}

/// Formats the response, such as `7` or `failed: 1 of 2 answers`. Values are shown without their key.
///
/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Outcome {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        // Merged siblings share one value, which is printed once.
        let list = |f: &mut fmt::Formatter<'_>, seen: &[ReadValue]| {
            for (i, read) in seen.iter().enumerate() {
                if !seen[..i].iter().any(|earlier| earlier.value == read.value) {
                    write!(f, "{}{}", if i == 0 { "" } else { " and " }, read.value)?;
                }
            }
            if seen.is_empty() { f.write_str("nothing") } else { Ok(()) }
        };
        match self {
            Outcome::Pending => f.write_str("no answer yet"),
            Outcome::Done(seen) => list(f, seen),
            Outcome::Declined(seen) => {
                f.write_str("declined: there is ")?;
                list(f, seen)
            }
            Outcome::Refused { n_answers, n_needed } => write!(f, "refused: {n_answers} of {n_needed} answers"),
            Outcome::Failed { n_answers, n_needed } => write!(f, "failed: {n_answers} of {n_needed} answers"),
            Outcome::TimedOut => f.write_str("timed out"),
        }
    }
}
