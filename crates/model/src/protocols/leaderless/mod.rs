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
//! Behaviours of real stores that the textbook protocol lacks, such as failure detection, are off by default.
//!
//! Not modelled: the hash ring and membership (all keys share one preference list), Merkle trees (digests are compared
//! key by key), the delay of a failure detector, and deletion.

mod anti_entropy;
mod coordinate;
mod distances;
mod handlers;
mod message;
pub mod quorum_round;
mod refusal;
pub mod staleness;
pub mod wars;

pub use super::versions::{Conflicts, Version};
use coordinate::PendingOp;
pub use distances::Distances;
pub use message::{Message, Note};

use super::discards::{DiscardLog, Merge};
use super::versions::{self, Versions};
use crate::protocols::quorum_system::{QuorumSystem, RoundTrips};
use crate::sim::history::ReadValue;
use crate::sim::latency::Leg;
use crate::sim::protocol::{Answer, Origin, Outbox, Protocol, Request, StoredValue};
use crate::units::ids::{Endpoint, OpId, ShortStr};
use crate::units::tick::Tick;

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
    /// Whether the coordinator knows at once which replicas are down or partitioned from it. If the rest are no quorum,
    /// it refuses the request, which then has no effect.
    pub detects_failures: bool,
    /// Whether, with hinted handoff, the coordinator itself stands in for every silent replica. One server can then
    /// make a sloppy quorum, as in Riak.
    pub counts_own_hints: bool,
    /// Whether, under last-write-wins, a write replaces the versions that its client had seen whatever their timestamps.
    pub respects_causality: bool,
    /// The quorums, in place of any R and any W replicas. Spares then stand in for nobody.
    pub quorums: Option<QuorumSystem>,
    /// The first of the simulator's replicas that are clients which coordinate for themselves (section 6.4 of the
    /// Dynamo paper). They never count towards a quorum: with [`Self::counts_own_hints`], a replica that has replied
    /// stands in. With siblings, they take the last entries of the version vectors, whose servers must not coordinate.
    pub first_client: Option<u8>,
    /// A latency for each replica, which is added to the network's.
    pub round_trips: RoundTrips,
    /// A latency for each pair of a client and a replica, in place of [`Self::round_trips`].
    pub distances: Option<Distances>,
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
            detects_failures: false,
            counts_own_hints: false,
            respects_causality: false,
            quorums: None,
            first_client: None,
            round_trips: RoundTrips::default(),
            distances: None,
        }
    }

    /// Returns the number of replicas, including spares.
    pub fn n_replicas(&self) -> u8 {
        self.n + self.spares
    }

    fn is_preferred(&self, replica: u8) -> bool {
        replica < self.n
    }

    /// Returns the client for which a replica coordinates, or else the endpoint itself.
    fn place_of(&self, endpoint: Endpoint) -> Endpoint {
        match (endpoint, self.first_client) {
            (Endpoint::Replica(replica), Some(first)) if replica >= first => Endpoint::Client(replica - first),
            _ => endpoint,
        }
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
    fn absorb(&mut self, key: ShortStr, new: &[Version], config: &Leaderless, out: &mut Outbox<Leaderless>) -> bool {
        let before = self.versions(key);
        let is_changed = self.merge_versions(key, new, config, &mut |kept, dropped| {
            out.note(Note::Drops { key, kept: kept.value.clone(), dropped: dropped.value.clone() });
        });

        if config.conflicts == Conflicts::LastWriteWins {
            let after = self.versions(key);
            self.discards.record(self.id, out.now, Merge { before: &before, arrived: new, after: &after });
        }
        is_changed
    }

    fn merge_versions(
        &mut self,
        key: ShortStr,
        new: &[Version],
        config: &Leaderless,
        on_drop: &mut dyn FnMut(&Version, &Version),
    ) -> bool {
        let at = match self.data.binary_search_by(|(known, _)| known.cmp(&key)) {
            Ok(at) => at,
            Err(at) => {
                self.data.insert(at, (key, versions::no_versions()));
                at
            }
        };
        config.merge(&mut self.data[at].1, new, on_drop)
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
        self.start_background(replica, out);
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        match self.refusal(&request.action, out) {
            Some(outcome) => out.answer(request.client, Answer { op: request.op, outcome, context: request.context }),
            None => self.coordinate(replica, request, out),
        }
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        self.handle_message(replica, from, message, out);
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        self.handle_timer(replica, timer, out);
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

    fn link_delay(&self, from: Endpoint, to: Endpoint) -> Option<Tick> {
        if let Some(distances) = self.distances {
            return Some(distances.between(self.n, self.place_of(from), self.place_of(to)));
        }

        let server = |end: Endpoint| match end {
            Endpoint::Replica(id) if !self.is_client(id) => Some(id),
            _ => None,
        };
        (!self.round_trips.is_empty()).then(|| self.round_trips.one_way(server(from), server(to)))
    }

    fn link_variation(&self, leg: Leg) -> Option<[u32; 2]> {
        let varies = self.distances.is_some() && leg == Leg::Write;
        varies.then_some(Distances::WRITE_PERCENT)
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
        self.merged_after_recovery(replicas)
    }
}

/// Returns the values that a client reads from these versions.
fn read_values(versions: &[Version], conflicts: Conflicts) -> Vec<ReadValue> {
    versions::read_values(versions, (conflicts == Conflicts::Merge).then(|| versions::merged(versions)).flatten())
}

fn stored_value(key: ShortStr, version: &Version, about: String) -> StoredValue {
    StoredValue { key, value: version.value.clone(), write: version.op, about, is_hint: false }
}
