//! Helpers shared by the starters: a versioned value, and responses to clients.

use std::fmt;

use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::history::{Command, Outcome, ReadValue, Value};
use faultline_model::sim::protocol::{Answer, Request, StoredValue};
use faultline_model::units::ids::{OpId, ShortStr};

/// A server's stored copy of a value.
#[derive(Clone, Debug, PartialEq)]
pub struct Copy {
    pub key: ShortStr,
    pub value: Value,
    /// The request that wrote it. Later requests have larger ids.
    pub write: OpId,
    pub version: u32,
}

impl Copy {
    /// Creates the copy for a write request.
    pub fn new(request: &Request, value: &Value, version: u32) -> Copy {
        Copy { key: request.key, value: value.clone(), write: request.op, version }
    }

    /// Returns whether this copy is newer than `than`, or there is none. The later request wins a tie between versions.
    pub fn is_newer(&self, than: Option<&Copy>) -> bool {
        than.is_none_or(|old| (self.version, self.write) > (old.version, old.write))
    }

    /// Converts the copy to the form that the checks read.
    pub fn holding(&self) -> StoredValue {
        let key = self.key;
        let value = self.value.clone();
        let write = self.write;
        StoredValue { key, value, write, about: format!("version {}", self.version), is_hint: false }
    }
}

impl fmt::Display for Copy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Tell {}={}", self.key, self.value)
    }
}

/// Returns the value that a request writes, or `None` for a read.
pub fn written(request: &Request) -> Option<&Value> {
    if let Command::Write(value) = &request.action { Some(value) } else { None }
}

/// Builds the acknowledgement of a write.
pub fn saved(op: OpId) -> Answer {
    Answer { op, outcome: Outcome::Done(Vec::new()), context: VersionVector::default() }
}

/// Builds the response to a read, which is empty if there is no copy.
pub fn found(op: OpId, copy: Option<&Copy>) -> Answer {
    let seen = copy.map(|copy| ReadValue { value: copy.value.clone(), write: copy.write });
    Answer { op, outcome: Outcome::Done(seen.into_iter().collect()), context: VersionVector::default() }
}
