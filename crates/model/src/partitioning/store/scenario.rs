//! The inputs of a run, and the states that its timed changes lead through.

use std::rc::Rc;

use super::cluster::{Cluster, Replication};
use super::faults::{Faults, Part};
use super::level::{Client, LOCAL_ROUND_TRIP};
use super::notation::StoreError;
use super::topology::{NewNode, Positions, Topology};
use crate::protocols::quorum_system::members;
use crate::units::ids::ShortStr;
use crate::units::tick::Tick;

/// Maximum number of named keys.
pub const KEYS_MAX: usize = 8;
/// Maximum number of timed changes.
pub const EVENTS_MAX: usize = 200;
/// The number of batches in which a joining node receives its data.
pub const N_BATCHES: u8 = 6;
/// The time from the writer's result to the read.
pub(super) const READ_PAUSE: Tick = Tick::from_millis(10);
/// The time from the reader's result to the next write.
pub(super) const WRITE_PAUSE: Tick = Tick::from_millis(40);
/// The time that a message takes inside a region.
pub(super) const LOCAL_DELAY: Tick = Tick(LOCAL_ROUND_TRIP.0 / 2);

/// A key with the position to which it hashes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Key {
    pub name: ShortStr,
    pub position: i32,
}

impl Key {
    /// Returns four keys that are spread over a ring.
    pub fn examples(positions: Positions) -> Vec<Key> {
        let key = |(name, degrees): (&str, u32)| {
            let position = positions.advance(positions.first(), degrees * positions.count() / 360);
            Some(Key { name: name.parse().ok()?, position })
        };
        [("cart", 125), ("likes", 200), ("order", 310), ("photo", 20)].into_iter().filter_map(key).collect()
    }
}

/// Something that happens to a running store.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Change {
    Crash(Part),
    Restart(Part),
    /// Cuts a region off from all others.
    Cut(u8),
    Heal(u8),
    /// The clients turn to this key, from the next write on.
    Follow(ShortStr),
    Join(NewNode),
}

/// A design, its state at the start of a run, and what happens to it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Scenario {
    pub topology: Topology,
    pub replication: Replication,
    /// At least one, with distinct names.
    pub keys: Vec<Key>,
    /// Index of the key that the clients use.
    pub selected: usize,
    pub faults: Faults,
    /// The set of nodes to which every write is sent [late](Cluster::write_delay).
    pub delayed: u32,
    /// Sorted by time.
    pub events: Vec<(Tick, Change)>,
}

/// The state of a store from a time on, apart from its data.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Epoch {
    pub from: Tick,
    pub cluster: Rc<Cluster>,
    pub faults: Faults,
    pub key: Key,
    /// The batches that the joining node has received.
    pub n_batches: u8,
    /// The change with which it begins. Without one, it begins with the run or with the arrival of a batch.
    pub change: Option<Change>,
}

impl Epoch {
    /// Returns a node that stops the joining node's data from being streamed, because it is down.
    pub fn stream_blocker(&self) -> Option<u8> {
        let topology = self.cluster.topology();
        let ends = std::iter::once(topology.joiner()?)
            .chain(members(self.cluster.sources()).filter_map(|id| topology.node(id)));
        ends.into_iter().find(|node| self.faults.is_down(node)).map(|node| node.id)
    }

    fn changed(&self, at: Tick, change: &Change, keys: &[Key]) -> Result<Epoch, StoreError> {
        let mut next = Epoch { from: at, change: Some(change.clone()), ..self.clone() };
        let topology = self.cluster.topology();
        let n_regions = self.cluster.topology().n_regions();
        match *change {
            Change::Crash(part) | Change::Restart(part) if !topology.has(part) => {
                return Err(StoreError::NoSuchPart(part));
            }
            Change::Cut(region) | Change::Heal(region) if region > 1 || n_regions == 1 => {
                return Err(StoreError::CannotCut(region));
            }
            Change::Crash(part) => next.faults.crash(part),
            Change::Restart(part) => next.faults.restart(part),
            Change::Cut(region) => next.faults.cut_off(region),
            Change::Heal(region) => next.faults.heal(region, n_regions),
            Change::Follow(name) => {
                next.key = *keys.iter().find(|key| key.name == name).ok_or(StoreError::NoSuchKey(name))?
            }
            Change::Join(ref node) => {
                next.cluster = Rc::new(Cluster::new(topology.with_joiner(node)?, self.cluster.replication()));
            }
        }
        Ok(next)
    }

    fn after_batch(&self, at: Tick) -> Epoch {
        let mut next = Epoch { from: at, change: None, n_batches: (self.n_batches + 1) % N_BATCHES, ..self.clone() };
        if next.n_batches == 0 {
            next.cluster = Rc::new(Cluster::new(self.cluster.topology().joined(), self.cluster.replication()));
        }
        next
    }
}

impl Scenario {
    /// Creates a scenario with the example keys, the default replication and no faults.
    pub fn new(topology: Topology) -> Scenario {
        let mut replication = Replication::default();
        replication.n = replication.n.min(topology.smallest_region());
        let keys = Key::examples(topology.positions());
        Scenario { topology, replication, keys, selected: 0, faults: Faults::default(), delayed: 0, events: Vec::new() }
    }

    /// # Panics
    /// If [`Self::selected`] is not an index into the keys.
    pub fn selected_key(&self) -> Key {
        self.keys[self.selected]
    }

    /// Returns the cluster at the start.
    pub fn cluster(&self) -> Cluster {
        Cluster::new(self.topology.clone(), self.replication)
    }

    /// Returns the design alone: without faults, delays, events or a joining node.
    pub fn design(&self) -> Scenario {
        let replication = self.replication;
        let selected = self.selected;
        let keys = self.keys.clone();
        Scenario { replication, keys, selected, ..Scenario::new(self.topology.without_joiner()) }
    }

    /// Returns a scenario that starts in the state that this one has at a time. A node that is joining starts again.
    pub fn resumed_at(&self, at: Tick) -> Scenario {
        let Some(epoch) = self.epochs().into_iter().take_while(|epoch| epoch.from <= at).last() else {
            return self.clone();
        };
        Scenario {
            topology: epoch.cluster.topology().clone(),
            selected: self.keys.iter().position(|key| *key == epoch.key).unwrap_or_default(),
            faults: epoch.faults,
            events: Vec::new(),
            ..self.clone()
        }
    }

    /// Checks that every event can happen at its time.
    ///
    /// # Errors
    /// Describes the first that cannot.
    pub fn check(&self) -> Result<(), StoreError> {
        self.schedule().1.map_or(Ok(()), Err)
    }

    /// Returns the successive states, beginning at time zero. An event that cannot happen is skipped.
    pub fn epochs(&self) -> Vec<Epoch> {
        self.schedule().0
    }

    /// Returns the epochs, and the error of the first event that cannot happen. A new epoch begins with each event, and
    /// with each batch of data that reaches a joining node.
    ///
    /// A round is one write and one read. A batch is due every half round, and arrives if both ends were up for its
    /// whole journey. A join therefore lasts about six requests. That is long enough for the writes that were under way
    /// at its start to finish before the last batch leaves, so the new node misses none of them.
    fn schedule(&self) -> (Vec<Epoch>, Option<StoreError>) {
        let cluster = Rc::new(self.cluster());
        let round =
            Client::BOTH.iter().fold(READ_PAUSE + WRITE_PAUSE, |round, client| round + cluster.latency(*client));
        let interval = Tick(round.0 / 2);

        let key = self.selected_key();
        let mut epoch =
            Epoch { from: Tick::ZERO, cluster, faults: self.faults.clone(), key, n_batches: 0, change: None };
        let mut epochs = Vec::new();
        let mut first_error = None;
        let mut events = self.events.iter().peekable();
        let mut batch = NextBatch::due(interval + LOCAL_DELAY);
        loop {
            let is_joining = epoch.cluster.topology().joiner().is_some();
            let is_blocked = epoch.stream_blocker().is_some();

            // Without a joining node there are no batches, so the next event always comes first.
            let precedes_batch = |at: Tick, change: &Change| !is_joining || batch.comes_after(at, change);
            if let Some((at, change)) = events.next_if(|(at, change)| precedes_batch(*at, change)) {
                if !is_joining {
                    // In case this event starts a join.
                    batch = NextBatch::due(*at + interval + LOCAL_DELAY);
                } else if is_blocked && batch.has_left_before(*at) {
                    batch.is_lost = true;
                }
                match epoch.changed(*at, change, &self.keys) {
                    Ok(next) => epochs.push(std::mem::replace(&mut epoch, next)),
                    Err(error) => first_error = first_error.or(Some(error)),
                }
                continue;
            }

            let is_blocked_for_ever = is_blocked && events.peek().is_none();
            if !is_joining || is_blocked_for_ever {
                break;
            }
            if !is_blocked && !batch.is_lost {
                let next = epoch.after_batch(batch.arrival);
                epochs.push(std::mem::replace(&mut epoch, next));
            }
            batch = NextBatch::due(batch.arrival + interval);
        }

        epochs.push(epoch);
        (epochs, first_error)
    }
}

/// The next batch on its way to a joining node.
struct NextBatch {
    arrival: Tick,
    /// Whether the stream was blocked during a part of the batch's journey.
    is_lost: bool,
}

impl NextBatch {
    fn due(arrival: Tick) -> NextBatch {
        NextBatch { arrival, is_lost: false }
    }

    fn has_left_before(&self, at: Tick) -> bool {
        at + LOCAL_DELAY > self.arrival
    }

    fn comes_after(&self, at: Tick, change: &Change) -> bool {
        match change {
            // A node may join in the instant in which the one before it has finished.
            Change::Join(_) => at < self.arrival,
            _ => at <= self.arrival,
        }
    }
}
