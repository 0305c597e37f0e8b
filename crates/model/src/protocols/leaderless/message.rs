//! Messages and log notes of leaderless replication.

use std::fmt;
use std::rc::Rc;

use crate::protocols::versions::{Values, Versions};
use crate::sim::history::Value;
use crate::units::ids::{OpId, ShortStr};

/// A message between replicas.
#[derive(Clone, Debug)]
pub enum Message {
    /// A write, or a read's write-back.
    Store {
        task: OpId,
        key: ShortStr,
        versions: Versions,
    },
    Stored {
        task: OpId,
        key: ShortStr,
    },
    Fetch {
        task: OpId,
        key: ShortStr,
    },
    Fetched {
        task: OpId,
        key: ShortStr,
        versions: Versions,
    },
    /// Versions that the receiver lacks, from read repair or anti-entropy.
    Repair {
        key: ShortStr,
        versions: Versions,
    },
    /// Hinted write: asks a fallback to store it for `owner`.
    StoreHint {
        task: OpId,
        owner: u8,
        key: ShortStr,
        versions: Versions,
    },
    /// Acknowledges a hinted write.
    Kept {
        task: OpId,
        owner: u8,
        key: ShortStr,
    },
    /// Hinted handoff: delivers a hint to its owner.
    HandOff {
        hint: u16,
        key: ShortStr,
        versions: Versions,
    },
    HandedOff {
        hint: u16,
        key: ShortStr,
    },
    /// Anti-entropy: a hash of the versions under each key.
    Digest {
        keys: Rc<[(ShortStr, u64)]>,
    },
    /// Anti-entropy: the versions of a key whose digest differed.
    Sync {
        key: ShortStr,
        versions: Versions,
    },
}

/// A replica's decision, for the event log.
#[derive(Clone, Debug)]
pub enum Note {
    WriteReached {
        key: ShortStr,
        value: Value,
        w: u8,
    },
    ReadReached {
        key: ShortStr,
        values: Versions,
        r: u8,
    },
    WriteFails {
        key: ShortStr,
        value: Value,
        n_answers: u8,
        w: u8,
    },
    ReadFails {
        key: ShortStr,
        n_answers: u8,
        r: u8,
    },
    /// Last-write-wins dropped a value in favour of a concurrent one with a later timestamp.
    Drops {
        key: ShortStr,
        kept: Value,
        dropped: Value,
    },
    Repairs {
        key: ShortStr,
        replica: u8,
    },
    WritesBack {
        key: ShortStr,
        values: Versions,
    },
    /// A read's write-back has reached its quorum.
    IsHeld {
        key: ShortStr,
        values: Versions,
        w: u8,
    },
    /// The coordinator stores a hint for `owner` itself.
    StoresHint {
        owner: u8,
        key: ShortStr,
    },
    /// The coordinator asks the fallback replica `by` to store a hint for `owner`.
    UsesFallback {
        owner: u8,
        by: u8,
        key: ShortStr,
    },
    HandedOver {
        owner: u8,
        key: ShortStr,
    },
    KeepsSiblings {
        key: ShortStr,
        values: Versions,
    },
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Message::Store { key, versions, .. } => write!(f, "Store {key}={}", Values(versions)),
            Message::Stored { key, .. } => write!(f, "Stored {key}"),
            Message::Fetch { key, .. } => write!(f, "Fetch {key}"),
            Message::Fetched { key, versions, .. } => write!(f, "Fetched {key}={}", Values(versions)),
            Message::Repair { key, versions } => write!(f, "Repair {key}={}", Values(versions)),
            Message::StoreHint { owner, key, versions, .. } => {
                write!(f, "Keep {key}={} for r{owner}", Values(versions))
            }
            Message::Kept { owner, key, .. } => write!(f, "Kept {key} for r{owner}"),
            Message::HandOff { key, versions, .. } => write!(f, "HandOff {key}={}", Values(versions)),
            Message::HandedOff { key, .. } => write!(f, "HandedOff {key}"),
            Message::Digest { .. } => f.write_str("Digest"),
            Message::Sync { key, versions } => write!(f, "Sync {key}={}", Values(versions)),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Note::WriteReached { key, value, w } => write!(f, "write {key}={value} reached W={w}"),
            Note::ReadReached { key, values, r } => write!(f, "read {key} reached R={r}: {}", Values(values)),
            Note::WriteFails { key, value, n_answers, w } => {
                write!(f, "gives up write {key}={value}: {n_answers} of W={w}; what arrived stays")
            }
            Note::ReadFails { key, n_answers, r } => write!(f, "gives up read {key}: {n_answers} of R={r}"),
            Note::Drops { key, kept, dropped } => write!(f, "drops {key}={dropped}: {key}={kept} is stamped later"),
            Note::Repairs { key, replica } => write!(f, "repairs {key} on r{replica}"),
            Note::WritesBack { key, values } => write!(f, "writes {key}={} back before it answers", Values(values)),
            Note::IsHeld { key, values, w } => write!(f, "knows {key}={} on W={w} and answers", Values(values)),
            Note::StoresHint { owner, key } => write!(f, "keeps {key} for r{owner} itself"),
            Note::UsesFallback { owner, by, key } => write!(f, "asks r{by} to keep {key} for r{owner}"),
            Note::HandedOver { owner, key } => write!(f, "has handed {key} over to r{owner}"),
            Note::KeepsSiblings { key, values } => write!(f, "holds siblings of {key}: {}", Values(values)),
        }
    }
}
