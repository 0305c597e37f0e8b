//! Consistency models of registers: which of six models allow a history, with a witness or a minimal conflict.
//!
//! ```
//! use faultline_model::analysis::consistency::{History, Model, QUICK_BUDGET, Verdict, assess};
//!
//! let stale_read: History = "Ana: W(x)1@0..3 ; Ben: R(x)0@5..8".parse().unwrap();
//! let assessment = assess(&stale_read, Model::Linearizable, QUICK_BUDGET);
//! assert_eq!(assessment.verdict(Model::Linearizable), Verdict::Forbidden);
//! assert_eq!(assessment.verdict(Model::Sequential), Verdict::Allowed);
//! ```
//!
//! Unlike the [`checks`](crate::analysis::checks) of a simulated run, these see only what clients see. A value does not identify
//! the write that it came from, so every possible source is tried.
//!
//! # Definitions
//!
//! Each key is a register. An order is *legal* if every read returns the latest write to its key. *Program order* is
//! the order of one client's operations. A successful compare-and-set (CAS) is a read and a write in one step, and a
//! failed one is a read of anything but the expected value. An operation that timed out takes effect once or never. It
//! follows its client's earlier operations, and precedes nothing. Equal times order only one client's own operations.
//! [`Model`] has the six definitions.
//!
//! # Limits
//!
//! Checking is NP-complete for linearizability and sequential consistency (Gibbons and Korach 1997) and for causal
//! consistency (Bouajjani et al. 2017). So every search has a budget, and gives [`Verdict::Undecided`] when it runs
//! out. Above [`SHORT_MAX`] operations only linearizability is searched, by [`LongCheck`].

mod across_keys;
mod explain;
pub mod generate;
mod joint_search;
mod lanes;
mod long;
mod notation;
mod register_search;
mod respace;
mod short;
mod shrink;
mod timeline;
mod visited;

use std::fmt;

pub use long::LongCheck;
pub use notation::{ParseError, resolve_nil_spellings};
pub use register_search::OPEN_MAX;
pub use short::assess_short;
pub use timeline::{POINTS_PER_TICK, Record, Time};

/// The largest number of operations for which all six models are searched.
pub const SHORT_MAX: usize = 16;
/// The largest number of operations that a history may have.
pub const OPS_MAX: usize = 20_000;
/// Steps per search that keep an editor responsive.
pub const QUICK_BUDGET: u64 = 100_000;
/// Steps per search that take up to about a second.
pub const FULL_BUDGET: u64 = 3_000_000;

/// The kind of an operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum OpKind {
    #[default]
    Read,
    Write,
    /// Compare-and-set.
    Cas,
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Completion {
    #[default]
    Ok,
    /// The comparison of a CAS failed.
    Failed,
    /// The client does not know whether its write or CAS took effect.
    TimedOut,
}

/// An operation on a register. Keys and values are only ever compared for equality.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Op {
    /// Index into [`History::clients`].
    pub client: usize,
    pub kind: OpKind,
    pub key: String,
    /// The value that was read or written.
    pub value: String,
    /// The value that a CAS compares with; otherwise empty.
    pub expected: String,
    pub completion: Completion,
    /// The times of the request and the response, in ticks. They are equal if there was no response, or if a coarse
    /// clock gave several operations one time (see [`History::has_instantaneous_ops`]).
    pub start: u32,
    pub end: u32,
    /// The line of the file that it came from, counted from 1; or 0.
    pub line: u32,
}

/// What the clients of some registers observed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct History {
    pub clients: Vec<String>,
    /// Sorted by client, and then in program order. One client's operations do not overlap.
    pub ops: Vec<Op>,
    /// The value with which every key starts.
    pub initial: String,
    /// Whether the operations' times are known. If not, they are ignored.
    pub is_timed: bool,
}

/// A consistency model. Each of the first four implies all that follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Model {
    /// One legal order of all operations keeps program order and real time (Herlihy and Wing 1990).
    Linearizable,
    /// One legal order of all operations keeps program order (Lamport 1979).
    Sequential,
    /// Causal memory (Ahamad et al. 1995). Each read can be given a source so that causal order, the transitive closure
    /// of program order and source-to-read, has no cycle. Each client has an order of all writes and its own reads that
    /// keeps causal order and has each read's source as the latest write. Other clients see a CAS as a plain write.
    Causal,
    /// Each client has a legal order of all writes and its own reads that keeps program order (Lipton and Sandberg
    /// 1988).
    Pram,
    /// Each client has a version order per key in which no read returns something older than its own earlier writes.
    ///
    /// A version order starts with the initial value, keeps each writer's program order, and puts the client's writes
    /// after what it had read before them. This adapts Terry et al. 1994, whose definition needs the servers' states.
    ReadYourWrites,
    /// Each client has a version order per key in which no read returns something older than its earlier reads.
    MonotonicReads,
}

/// Whether a model allows a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Verdict {
    Allowed,
    Forbidden,
    Undecided(Obstacle),
}

/// The reason why a verdict is undecided.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Obstacle {
    /// Linearizability needs times.
    NoTimes,
    /// The history has more than [`SHORT_MAX`] operations.
    TooLong,
    /// A key has more than [`OPEN_MAX`] operations in progress at once.
    TooConcurrent,
    /// The search ran out of steps.
    Budget,
    /// Too many operations on different keys meet at equal times.
    EqualTimes,
}

/// One client's order of the operations that it can see.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct View {
    pub client: usize,
    /// For a session guarantee, the key whose writes `order` lists. The initial value precedes them.
    pub key: Option<String>,
    pub order: Vec<usize>,
}

/// Operations that a model forbids together.
///
/// To *relax* an operation is to forget what it read and to make what it wrote optional. The history stays forbidden
/// when all operations outside the conflict are relaxed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Conflict {
    pub ops: Vec<usize>,
    /// Other writes, which supply the values that `ops` read.
    pub sources: Vec<usize>,
    /// In a long history, the earliest response that no order can explain; otherwise the last one of `ops`.
    pub culprit: usize,
    /// Whether relaxing any one of `ops` too is known to resolve the conflict.
    pub is_minimal: bool,
    /// What is wrong, in a sentence.
    pub sentence: String,
}

/// The reason for a verdict. Operations are indices into [`History::ops`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Evidence {
    /// The verdict is undecided, or only follows from another model's.
    None,
    /// A legal order. It omits the timed-out operations that have no effect in it.
    Order(Vec<usize>),
    /// A linearization of each key.
    KeyOrders(Vec<Vec<usize>>),
    /// The readers' views, and each read with its source unless that is the initial value.
    Views {
        views: Vec<View>,
        sources: Vec<(usize, usize)>,
    },
    Conflict(Conflict),
}

/// The verdicts of all models on a history, with the evidence for one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Assessment {
    /// In the order of [`Model::ALL`].
    pub verdicts: [Verdict; 6],
    /// The model that `evidence` is about.
    pub model: Model,
    pub evidence: Evidence,
}

/// Judges a history of any length, and explains the verdict of `model`. `budget` limits each search in a short history.
/// A long one always gets [`FULL_BUDGET`], and its evidence is about linearizability.
pub fn assess(history: &History, model: Model, budget: u64) -> Assessment {
    if history.is_long() {
        crate::job::run(LongCheck::new(history.clone().into()))
    } else {
        assess_short(history, model, budget)
    }
}

impl Model {
    /// All models, strongest first.
    pub const ALL: [Model; 6] = [
        Model::Linearizable,
        Model::Sequential,
        Model::Causal,
        Model::Pram,
        Model::ReadYourWrites,
        Model::MonotonicReads,
    ];

    /// Returns its short name in URLs and JSON.
    pub const fn id(self) -> &'static str {
        ["linearizable", "sequential", "causal", "pram", "ryw", "mr"][self as usize]
    }

    /// Returns its name in headings and reports.
    pub const fn name(self) -> &'static str {
        ["Linearizable", "Sequential", "Causal", "PRAM", "Read your writes", "Monotonic reads"][self as usize]
    }

    /// Returns whether every history that this model allows is also allowed by a different model, `other`.
    pub fn implies(self, other: Model) -> bool {
        (self as usize) < (other as usize) && self != Model::ReadYourWrites
    }
}

impl Verdict {
    /// Returns whether the history is allowed, or `None` if that is undecided.
    pub fn is_allowed(self) -> Option<bool> {
        match self {
            Verdict::Allowed => Some(true),
            Verdict::Forbidden => Some(false),
            Verdict::Undecided(_) => None,
        }
    }

    /// Returns `yes`, `no` or `not decided`.
    ///
    /// Fingerprints in released URLs depend on this text, so it must not change.
    pub fn word(self) -> &'static str {
        self.is_allowed().map_or("not decided", |is_allowed| if is_allowed { "yes" } else { "no" })
    }
}

impl Obstacle {
    /// Explains the obstacle in a sentence.
    pub fn sentence(self) -> &'static str {
        match self {
            Obstacle::NoTimes => "Linearizability depends on real time, and this history has no times.",
            Obstacle::TooLong => "Above 16 operations, only linearizability is checked.",
            Obstacle::TooConcurrent => "More than 64 operations on one key are in progress at once.",
            Obstacle::Budget => "There were too many orders to try.",
            Obstacle::EqualTimes => "Too many operations on different keys have equal times. Record finer times.",
        }
    }
}

impl Assessment {
    /// Returns a model's verdict.
    pub fn verdict(&self, model: Model) -> Verdict {
        self.verdicts[model as usize]
    }

    /// Returns the conflict, if the explained model forbids the history.
    pub fn conflict(&self) -> Option<&Conflict> {
        if let Evidence::Conflict(conflict) = &self.evidence { Some(conflict) } else { None }
    }
}

impl Op {
    /// Returns whether it may have changed the register.
    pub fn writes(&self) -> bool {
        self.kind != OpKind::Read && self.completion != Completion::Failed
    }

    /// Returns whether its result depends on the register's value.
    pub fn reads(&self) -> bool {
        self.kind != OpKind::Write
    }

    pub fn is_timed_out(&self) -> bool {
        self.completion == Completion::TimedOut
    }

    /// Returns whether it can take effect, with its result, while the register holds `value`.
    pub fn accepts(&self, value: &str) -> bool {
        match self.kind {
            OpKind::Read => value == self.value,
            OpKind::Write => true,
            OpKind::Cas => (value == self.expected) == (self.completion != Completion::Failed),
        }
    }

    /// Returns whether `write` may have written the value that this operation saw.
    pub fn can_read_from(&self, write: &Op) -> bool {
        !std::ptr::eq(self, write) && write.writes() && write.key == self.key && self.accepts(&write.value)
    }
}

/// Formats the operation without its client, completion and times: `W(x)1`, `R(x)0`, `CAS(x)0→1`.
///
/// Fingerprints in released URLs depend on this text, so it must not change.
impl fmt::Display for Op {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Op { key, value, expected, .. } = self;
        match self.kind {
            OpKind::Read => write!(f, "R({key}){value}"),
            OpKind::Write => write!(f, "W({key}){value}"),
            OpKind::Cas => write!(f, "CAS({key}){expected}→{value}"),
        }
    }
}

impl History {
    /// Returns whether it has more than [`SHORT_MAX`] operations.
    pub fn is_long(&self) -> bool {
        self.ops.len() > SHORT_MAX
    }

    /// Names an operation with its client: `Ana’s W(x)1`.
    pub fn describe(&self, index: usize) -> String {
        let op = &self.ops[index];
        format!("{}’s {op}", self.clients[op.client])
    }

    /// Returns whether operation `a` precedes operation `b` in program order.
    fn in_program_order(&self, a: usize, b: usize) -> bool {
        a < b && self.ops[a].client == self.ops[b].client && !self.ops[a].is_timed_out()
    }
}
