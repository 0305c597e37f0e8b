//! Dynamo-style leaderless replication with read and write quorums (DeCandia et al., "Dynamo: Amazon's highly available
//! key-value store", SOSP 2007). A write succeeds once `W` of `N` replicas store it, and a read once `R` have replied.
//!
//! Whichever replica a client contacts is the coordinator. It sends to all `N` replicas of the preference list,
//! including itself, and responds on the `W`-th `Stored` or the `R`-th `Fetched`. A write that misses its quorum fails
//! but is not rolled back. See `coordinate.rs`.
//!
//! Replicas that missed a write catch up in three optional ways: read repair (by a read's coordinator, after or
//! *before* it responds), hinted handoff (a fallback replica stores the write until its owner is back; with spare
//! replicas this makes the quorum *sloppy*) and anti-entropy (`anti_entropy.rs`).
//!
//! Concurrent writes are resolved by last-write-wins, or kept as siblings until a client that has read both writes
//! again ([`versions`]).
//!
//! [`WithOptions`] adds the behaviours of real stores that this textbook protocol lacks.
//!
//! Not modelled: the hash ring and membership (all keys share one preference list), Merkle trees (digests are compared
//! key by key), the delay of a failure detector, and deletion.

mod anti_entropy;
mod coordinate;
mod distances;
mod handlers;
mod message;
mod options;

pub use super::versions::{Conflicts, Version};
use coordinate::PendingOp;
pub use distances::Distances;
use handlers::Handlers;
pub use message::{Message, Note};
pub use options::{Options, WithOptions};

use super::discards::{DiscardLog, Merge};
use super::versions::{self, Versions};
use crate::history::ReadValue;
use crate::ids::{OpId, ShortStr};
use crate::maths::latency::Leg;
use crate::protocol::{Origin, Outbox, Protocol, Request, StoredValue};
use crate::tick::Tick;

/// Configuration of leaderless replication.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Leaderless {
    /// Replication factor N, 1 to 12. Version vectors count the writes that the first 9 coordinate.
    /// The preference list is `r0` to `r(N−1)`.
    pub n: u8,
    /// Extra replicas that store only hints, for a sloppy quorum.
    pub spares: u8,
    /// Read quorum R, 1 to `n`.
    pub r: u8,
    /// Write quorum W, 1 to `n`.
    pub w: u8,
    pub repair: Repair,
    /// Whether hinted handoff is enabled.
    pub has_hints: bool,
    /// Interval between a replica's anti-entropy exchanges; `None` disables them.
    pub anti_entropy: Option<Tick>,
    pub conflicts: Conflicts,
    /// How long the coordinator waits for a quorum.
    pub timeout: Tick,
    /// How long the coordinator waits before using a fallback replica. Also the interval between handoff attempts.
    pub hint_after: Tick,
}

/// Read repair: how a read's coordinator treats replicas that returned stale values.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Repair {
    /// No read repair.
    Off,
    /// Sends them the newest versions after responding.
    Async,
    /// Responds only once `W` replicas store the result (ABD: Attiya, Bar-Noy and Dolev 1995).
    WriteBack,
}

/// A replica's state. Operations that it is coordinating are volatile; the rest is durable.
#[derive(Clone, Debug)]
pub struct Replica {
    id: u8,
    data: Vec<(ShortStr, Versions)>,
    hints: Vec<Hint>,
    /// Number of writes coordinated, which is the counter of its dots.
    n_writes: u16,
    n_hints: u16,
    tasks: Vec<PendingOp>,
    /// Provenance of the writes that it coordinated, for the checks.
    origins: Vec<Origin>,
    pub(crate) discards: DiscardLog,
}

/// A hinted write, stored on behalf of its owner.
#[derive(Clone, Debug)]
struct Hint {
    number: u16,
    owner: u8,
    key: ShortStr,
    versions: Versions,
}

/// A timer of leaderless replication.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// The coordinator's quorum timeout.
    GiveUp(OpId),
    /// Time to contact fallback replicas.
    SloppyQuorum(OpId),
    /// Time to attempt hinted handoff.
    HandOff,
    /// Time for the next exchange.
    AntiEntropy,
}

impl Leaderless {
    /// Creates `n` replicas with these quorums and no repair mechanisms.
    pub fn new(n: u8, r: u8, w: u8) -> Leaderless {
        Leaderless {
            n,
            spares: 0,
            r,
            w,
            repair: Repair::Off,
            has_hints: false,
            anti_entropy: None,
            conflicts: Conflicts::LastWriteWins,
            timeout: Tick::from_millis(50),
            hint_after: Tick::from_millis(20),
        }
    }

    /// Returns the number of replicas, including spares.
    pub fn n_replicas(&self) -> u8 {
        self.n + self.spares
    }

    fn is_preferred(&self, replica: u8) -> bool {
        replica < self.n
    }
}

impl Replica {
    /// Returns each key with its stored versions, of which there are several only if they are siblings.
    pub fn stored(&self) -> impl Iterator<Item = (ShortStr, &[Version])> {
        self.data.iter().map(|(key, versions)| (*key, &**versions))
    }

    /// Returns the hints, oldest first, each as the replica that it is meant for and its versions.
    pub fn hints(&self) -> impl DoubleEndedIterator<Item = (u8, &[Version])> {
        self.hints.iter().map(|hint| (hint.owner, &*hint.versions))
    }

    /// Returns the stored version with the latest timestamp.
    pub fn newest(&self, key: ShortStr) -> Option<&Version> {
        let (_, versions) = self.data.iter().find(|(known, _)| *known == key)?;
        versions.iter().max_by_key(|version| version.stamp)
    }

    fn versions(&self, key: ShortStr) -> Versions {
        let stored = self.data.iter().find(|(known, _)| *known == key);
        stored.map_or_else(versions::no_versions, |(_, versions)| versions.clone())
    }

    /// Merges versions and logs any that last-write-wins drops. Returns whether anything changed.
    fn absorb(&mut self, key: ShortStr, new: &[Version], handlers: &Handlers, out: &mut Outbox<Leaderless>) -> bool {
        let before = self.versions(key);
        let is_changed = self.merge_versions(key, new, handlers, &mut |kept, dropped| {
            out.note(Note::Drops { key, kept: kept.value.clone(), dropped: dropped.value.clone() });
        });

        if handlers.conflicts == Conflicts::LastWriteWins {
            let after = self.versions(key);
            self.discards.record(self.id, out.now, Merge { before: &before, arrived: new, after: &after });
        }
        is_changed
    }

    fn merge_versions(
        &mut self,
        key: ShortStr,
        new: &[Version],
        handlers: &Handlers,
        on_drop: &mut dyn FnMut(&Version, &Version),
    ) -> bool {
        let at = match self.data.binary_search_by(|(known, _)| known.cmp(&key)) {
            Ok(at) => at,
            Err(at) => {
                self.data.insert(at, (key, versions::no_versions()));
                at
            }
        };
        handlers.merge(&mut self.data[at].1, new, on_drop)
    }
}

impl Protocol for Leaderless {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        Replica {
            id,
            data: Vec::new(),
            hints: Vec::new(),
            n_writes: 0,
            n_hints: 0,
            tasks: Vec::new(),
            origins: Vec::new(),
            discards: DiscardLog::default(),
        }
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        Handlers::new(self).start_background(replica, out);
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        Handlers::new(self).coordinate(replica, request, out);
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        Handlers::new(self).on_message(replica, from, message, out);
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        Handlers::new(self).on_timer(replica, timer, out);
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.tasks.clear();
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Store { .. } | Message::Repair { .. } | Message::StoreHint { .. } | Message::HandOff { .. } => {
                Leg::Write
            }
            Message::Stored { .. } | Message::Kept { .. } | Message::HandedOff { .. } => Leg::Ack,
            Message::Fetch { .. } | Message::Digest { .. } => Leg::Read,
            Message::Fetched { .. } | Message::Sync { .. } => Leg::Reply,
        }
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        let mut holdings = Vec::new();
        if self.is_preferred(replica.id) {
            for (key, versions) in &replica.data {
                holdings.extend(
                    versions.iter().map(|version| stored_value(*key, version, version.metadata(self.conflicts))),
                );
            }
        }
        for hint in &replica.hints {
            for version in hint.versions.iter() {
                let about = format!("for r{}", hint.owner);
                holdings.push(StoredValue { is_hint: true, ..stored_value(hint.key, version, about) });
            }
        }
        holdings
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        replica.origins.clone()
    }

    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        Handlers::new(self).awaited(replicas)
    }
}

/// Returns the values that a client reads from these versions.
fn read_values(versions: &[Version], conflicts: Conflicts) -> Vec<ReadValue> {
    versions::read_values(versions, (conflicts == Conflicts::Merge).then(|| versions::merged(versions)).flatten())
}

fn stored_value(key: ShortStr, version: &Version, about: String) -> StoredValue {
    StoredValue { key, value: version.value.clone(), write: version.op, about, is_hint: false }
}
