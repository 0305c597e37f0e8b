//! Multi-leader replication: each site (data centre) has a leader that accepts local writes and acknowledges them
//! immediately.
//!
//! Replicas fill the sites in order from `r0`, and the first replica of each site is its leader. A follower forwards
//! writes to its own leader. The leader orders, applies and acknowledges a write, and replicates it asynchronously to
//! its followers and the other leaders. No site waits for another, so a partition between sites blocks no writes. Any
//! replica serves reads. `exchange.rs` describes the topologies (all-to-all, ring and star) and reliable delivery.
//!
//! The cost is write conflicts: two sites may change a key concurrently. `conflict.rs` detects this with version
//! vectors that have one entry per leader. It resolves conflicts by last-write-wins, by keeping siblings, or by
//! merging: sets to their union, counters to their sum and strings to a set of both. [`losses`] lists the writes lost
//! to last-write-wins.
//!
//! Not modelled: failover within a site (a site whose leader is down accepts no writes), deletion, and more than one
//! link between two sites.

mod conflict;
mod exchange;
mod lost;
mod message;

use super::discards::DiscardLog;
use super::versions::{self, Versions};
pub use super::versions::{Conflicts, Version};
use crate::protocols::version::VersionVector;
use crate::sim::history::{Command, Outcome};
use crate::sim::latency::Leg;
use crate::sim::protocol::{Answer, Origin, Outbox, Protocol, Request, StoredValue};
use crate::units::ids::{OpId, ShortStr};
use crate::units::tick::Tick;
use exchange::{Inbound, Outbound};
pub use lost::{Loss, losses};
pub use message::{HopKind, Message, Note};

/// Configuration of multi-leader replication.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct MultiLeader {
    /// Number of data centres, 2 or 3, each with one leader. With 1, this is a single leader without failover.
    pub sites: u8,
    /// Followers per site: 0 to 2, or up to 8 with a single site.
    pub followers: u8,
    pub topology: Topology,
    pub conflicts: Conflicts,
    /// Retransmission interval for unacknowledged updates.
    pub retry: Tick,
}

/// The replication topology between leaders.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Topology {
    /// Each leader sends its own writes directly to all others.
    AllToAll,
    /// Each leader forwards to the next, until the write has reached all.
    Ring,
    /// All leaders send to the first, which forwards to the rest.
    Star,
}

/// A replica's state. Everything is durable except buffered out-of-order updates.
#[derive(Clone, Debug)]
pub struct Replica {
    id: u8,
    /// Sorted by key.
    data: Vec<KeyState>,
    /// Number of writes accepted, which is the counter of its dots.
    n_writes: u16,
    /// The operations that it has accepted, for deduplication.
    accepted: Vec<OpId>,
    outbound: Vec<Outbound>,
    inbound: Vec<Inbound>,
    /// Provenance of the writes that it accepted, for the checks.
    origins: Vec<Origin>,
    pub(crate) discards: DiscardLog,
}

/// A replica's state for one key.
#[derive(Clone, Debug)]
struct KeyState {
    key: ShortStr,
    versions: Versions,
    /// The vector of the last write that this replica accepted itself.
    own: VersionVector,
}

/// A replicated write.
#[derive(Debug, PartialEq, Eq)]
pub struct Entry {
    pub key: ShortStr,
    pub version: Version,
}

/// A timer of multi-leader replication.
#[derive(Clone, Copy, Debug)]
pub enum Timer {
    /// Time to retransmit unacknowledged updates.
    Resend,
}

impl MultiLeader {
    /// Creates `sites` sites without followers, with all-to-all replication and last-write-wins.
    pub fn new(sites: u8) -> MultiLeader {
        MultiLeader {
            sites,
            followers: 0,
            topology: Topology::AllToAll,
            conflicts: Conflicts::LastWriteWins,
            retry: Tick::from_millis(200),
        }
    }

    /// Returns the number of leaders and followers.
    pub fn n_replicas(&self) -> u8 {
        self.sites * (1 + self.followers)
    }

    /// Returns the leader of a replica's site.
    pub(crate) fn leader_of(&self, replica: u8) -> u8 {
        replica - replica % (1 + self.followers)
    }

    /// Returns whether the replica is its site's leader.
    pub fn is_leader(&self, replica: u8) -> bool {
        self.leader_of(replica) == replica
    }

    /// Returns a replica's site, counted from 0.
    pub fn site_of(&self, replica: u8) -> u8 {
        replica / (1 + self.followers)
    }
}

impl Replica {
    /// Returns the versions stored under a key; there are several if they conflict.
    pub fn stored_versions(&self, key: ShortStr) -> &[Version] {
        self.data.iter().find(|item| item.key == key).map_or(&[], |item| &item.versions)
    }

    fn versions(&self, key: ShortStr) -> Versions {
        let stored = self.data.iter().find(|item| item.key == key);
        stored.map_or_else(|| Versions::from([]), |item| item.versions.clone())
    }

    fn item(&mut self, key: ShortStr) -> &mut KeyState {
        let at = match self.data.binary_search_by(|item| item.key.cmp(&key)) {
            Ok(at) => at,
            Err(at) => {
                self.data.insert(at, KeyState { key, versions: Versions::from([]), own: VersionVector::default() });
                at
            }
        };
        &mut self.data[at]
    }
}

impl Protocol for MultiLeader {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        let outbound = (0..self.n_replicas()).filter(|to| self.has_channel(id, *to)).map(Outbound::new).collect();
        Replica {
            id,
            data: Vec::new(),
            n_writes: 0,
            accepted: Vec::new(),
            outbound,
            inbound: Vec::new(),
            origins: Vec::new(),
            discards: DiscardLog::default(),
        }
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        if self.is_leader(replica.id) {
            out.lead(1);
            out.background(self.retry, Timer::Resend);
        }
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        match request.action {
            Command::Read => {
                let stored = replica.versions(request.key);
                let mut context = request.context;
                context.join(&versions::context(&stored));
                let outcome = Outcome::Done(versions::read_values(&stored, self.merged_value(&stored)));
                out.answer(request.client, Answer { op: request.op, outcome, context });
            }
            _ if self.is_leader(replica.id) => self.accept_write(replica, request, out),
            _ => out.send(self.leader_of(replica.id), Message::Forward(request.clone().into())),
        }
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        match message {
            Message::Forward(request) => self.accept_write(replica, request, out),
            Message::Update { number, way, entry } => self.on_update(replica, from, (*number, *way), entry, out),
            Message::Updated { upto, .. } => replica.on_updated(from, *upto),
        }
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match timer {
            Timer::Resend => self.retransmit(replica, out),
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        replica.inbound.iter_mut().for_each(Inbound::clear_buffer);
    }

    fn leg(message: &Message) -> Leg {
        match message {
            Message::Forward(_) | Message::Update { .. } => Leg::Write,
            Message::Updated { .. } => Leg::Ack,
        }
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        let values_of = |item: &KeyState| {
            let merged = self.merged_value(&item.versions);
            let stored_value = |version: &Version| StoredValue {
                key: item.key,
                value: merged.clone().unwrap_or_else(|| version.value.clone()),
                write: version.op,
                about: version.metadata(self.conflicts),
                is_hint: false,
            };
            item.versions.iter().map(stored_value).collect::<Vec<_>>()
        };
        replica.data.iter().flat_map(values_of).collect()
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        replica.origins.clone()
    }

    /// There is no failover, so if every leader is down the system waits for them.
    fn awaited(&self, replicas: &[(Replica, bool)]) -> Vec<StoredValue> {
        if replicas.iter().any(|(replica, is_up)| *is_up && self.is_leader(replica.id)) {
            Vec::new()
        } else {
            replicas.iter().flat_map(|(replica, _)| self.holdings(replica)).collect()
        }
    }
}

impl Entry {
    /// Returns the leader that accepted the write.
    fn origin(&self) -> u8 {
        self.version.dot.replica
    }
}
