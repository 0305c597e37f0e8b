//! The rebalancing planner: a resumable job that applies cluster changes in order and tracks where every key moves.

use std::borrow::Cow;
use std::fmt;
use std::ops::Range;

use crate::job::Job;
use crate::partitioning::placement::hash;
use crate::partitioning::placement::rebalance::outcome::{ARCS_MAX, Balance, State, TRACKED_MAX, TrackedKey};
use crate::partitioning::placement::rebalance::tally::Tally;
use crate::partitioning::placement::rebalance::{
    CHANGES_MAX, Change, Example, ExampleError, Placement, RebalanceOutcome, Scheme,
};
use crate::partitioning::placement::ring::{NODES_MAX, Node, Ring, TOKENS_MAX, equal_nodes, node_label};

/// Maximum number of keys in a plan.
pub const KEYS_MAX: u32 = 1_000_000;

/// Number of shards moved before yielding to the caller.
const MOVES_PER_SLICE: u32 = 100;

/// All inputs of a rebalancing plan.
#[derive(Clone, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Setup {
    pub scheme: Scheme,
    /// The initial nodes, in ascending id order.
    pub nodes: Vec<Node>,
    pub changes: Vec<Change>,
    /// Initial number of keys. It must stay within [`KEYS_MAX`] through all changes.
    pub n_keys: u32,
    /// Size of a key and its value, in bytes.
    pub key_bytes: u32,
    /// Full-duplex bandwidth of each node, in megabits per second.
    pub mbit_per_s: u32,
    /// Seed for tokens, scores and tie-breaks.
    pub seed: u64,
    /// Number of the first key; change it to sample different keys.
    pub first_key: u32,
}

/// Error for a setup that cannot be planned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct PlanError {
    /// Index of the invalid change, or `None` if the initial setup is invalid.
    pub at: Option<usize>,
    pub kind: PlanErrorKind,
}

/// The kind of a [`PlanError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum PlanErrorKind {
    /// There are no nodes, or the last one would be removed.
    NoNodeLeft,
    /// No node has this id.
    NotThere(u16),
    /// Jump hashing can remove only the last node; contains the requested node and the last one.
    NotTheLast(u16, u16),
    /// More than [`NODES_MAX`] nodes, or ids that are not ascending.
    Nodes,
    /// No keys, or more than [`KEYS_MAX`].
    Keys,
    /// More than [`TOKENS_MAX`] tokens or shards, or a scheme parameter out of range.
    Tokens,
    /// More than [`CHANGES_MAX`].
    Changes,
}

/// The cluster's nodes and number of keys between two changes.
#[derive(Clone, Debug)]
struct Epoch {
    nodes: Vec<Node>,
    n_keys: u32,
}

/// Resumable job that computes a [`RebalanceOutcome`].
#[derive(Clone, Debug)]
pub struct Plan {
    setup: Setup,
    /// The initial epoch, then one per change.
    epochs: Vec<Epoch>,
    placement: Placement,
    /// The ring of each epoch, if an [`Example`] has chosen the tokens.
    chosen_rings: Vec<Ring>,
    hashes: Vec<u64>,
    /// The owner of each key placed so far.
    owners: Vec<u16>,
    /// The ring of the current epoch, for drawing.
    ring: Option<Ring>,
    /// The ring of the previous epoch.
    ring_before: Option<Ring>,
    /// Index of the current epoch.
    epoch: usize,
    phase: PlanPhase,
    /// Keys that the current phase has yet to process.
    keys: Range<u32>,
    tally: Tally,
    n_done: u64,
    n_all: u64,
    outcome: RebalanceOutcome,
}

/// The phases of planning, in order. `Hash` runs once, and the others once per epoch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum PlanPhase {
    /// Hashes every key.
    Hash,
    /// Applies the epoch's membership change.
    Nodes,
    /// Resets the counters.
    ResetCounters,
    /// Inserts or deletes keys in dynamic shards.
    Fill,
    /// Merges dynamic shards after keys were deleted.
    Merge,
    /// Rebalances dynamic shards.
    Rebalance,
    /// Finds each key's owner and compares it with the previous one.
    Place,
    /// Records the state and stage.
    Record,
    /// Computes the ring's arcs.
    Arcs,
    /// Computes the ring's handovers.
    Handovers,
}

impl Default for Setup {
    fn default() -> Setup {
        Setup {
            scheme: Scheme::Ring { vnodes: 100 },
            nodes: equal_nodes(10),
            changes: vec![Change::Add { n: 1, weight: 1 }],
            n_keys: 100_000,
            key_bytes: 1_000,
            mbit_per_s: 1_000,
            seed: 1,
            first_key: 0,
        }
    }
}

/// Validates a setup and creates its planning job.
pub fn plan(setup: &Setup) -> Result<Plan, PlanError> {
    let epochs = epochs(setup)?;
    let n_hashes = epochs.iter().map(|epoch| epoch.n_keys).max().unwrap_or_default();
    let placed = epochs.iter().map(|epoch| u64::from(epoch.n_keys) * u64::from(epoch.lookup_cost(setup.scheme)));
    let filled = (0..epochs.len()).map(|at| key_delta(setup.scheme, &epochs, at).0.len() as u64);
    Ok(Plan {
        placement: Placement::new(setup.scheme, &epochs[0].nodes, setup.split_keys(), setup.seed),
        chosen_rings: Vec::new(),
        hashes: Vec::with_capacity(n_hashes as usize),
        owners: Vec::with_capacity(n_hashes as usize),
        ring: None,
        ring_before: None,
        epoch: 0,
        phase: PlanPhase::Hash,
        keys: 0..n_hashes,
        tally: Tally::default(),
        n_done: 0,
        n_all: u64::from(n_hashes) + placed.sum::<u64>() + filled.sum::<u64>(),
        outcome: RebalanceOutcome::default(),
        setup: setup.clone(),
        epochs,
    })
}

/// Returns the keys to insert into or delete from dynamic shards for an epoch, and whether to insert them.
fn key_delta(scheme: Scheme, epochs: &[Epoch], at: usize) -> (Range<u32>, bool) {
    let after = epochs[at].n_keys;
    let before = at.checked_sub(1).map_or(0, |before| epochs[before].n_keys);
    match scheme {
        Scheme::Dynamic { .. } => (before.min(after)..before.max(after), after >= before),
        _ => (0..0, true),
    }
}

impl Setup {
    /// Returns the number of keys above which a dynamic shard splits; 0 for other schemes.
    pub(crate) fn split_keys(&self) -> u32 {
        match self.scheme {
            Scheme::Dynamic { split_mb } => {
                let keys = u64::from(split_mb) * 1_000_000 / u64::from(self.key_bytes.max(1));
                keys.clamp(1, u64::from(KEYS_MAX)) as u32
            }
            _ => 0,
        }
    }
}

// --- Epochs

/// Returns the nodes after these changes. Removing an absent node has no effect.
pub fn nodes_after(nodes: &[Node], changes: &[Change]) -> Vec<Node> {
    let mut next_id = next_node_id(nodes);
    let mut nodes = nodes.to_vec();
    changes.iter().for_each(|change| join_or_leave(&mut nodes, *change, &mut next_id));
    nodes
}

/// Returns the id of the next node to join.
fn next_node_id(nodes: &[Node]) -> u32 {
    nodes.iter().map(|node| u32::from(node.id) + 1).max().unwrap_or_default()
}

/// Applies a membership change. Joining nodes get the next unused ids.
fn join_or_leave(nodes: &mut Vec<Node>, change: Change, next_id: &mut u32) {
    match change {
        Change::Add { n, weight } => {
            nodes.extend((*next_id..).take(n.into()).map(|id| Node { id: id as u16, weight }));
            *next_id += u32::from(n);
        }
        Change::Remove(id) | Change::Fail(id) => nodes.retain(|node| node.id != id),
        Change::Grow { .. } | Change::Shrink { .. } => {}
    }
}

/// Computes and validates all epochs, without placing any key.
fn epochs(setup: &Setup) -> Result<Vec<Epoch>, PlanError> {
    let first = Epoch { nodes: setup.nodes.clone(), n_keys: setup.n_keys };
    let error_at = |at| move |kind| PlanError { at, kind };
    first.check(setup.scheme).map_err(error_at(None))?;
    if setup.changes.len() > CHANGES_MAX {
        return Err(PlanError { at: None, kind: PlanErrorKind::Changes });
    }
    let mut epochs = vec![first];
    let mut next_id = next_node_id(&setup.nodes);
    for (at, change) in setup.changes.iter().enumerate() {
        let epoch = epochs[at].after(*change, setup.scheme, &mut next_id).map_err(error_at(Some(at)))?;
        epoch.check(setup.scheme).map_err(error_at(Some(at)))?;
        epochs.push(epoch);
    }
    Ok(epochs)
}

impl Epoch {
    fn after(&self, change: Change, scheme: Scheme, next_id: &mut u32) -> Result<Epoch, PlanErrorKind> {
        let mut epoch = self.clone();
        let scaled = |factor: u32, divisor: u32| u64::from(self.n_keys) * u64::from(factor) / u64::from(divisor.max(1));
        match change {
            Change::Add { .. } => {}
            Change::Remove(id) | Change::Fail(id) => {
                if !self.nodes.iter().any(|node| node.id == id) {
                    return Err(PlanErrorKind::NotThere(id));
                }
                let last = self.nodes[self.nodes.len() - 1].id;
                if scheme == Scheme::Jump && id != last {
                    return Err(PlanErrorKind::NotTheLast(id, last));
                }
            }
            Change::Grow { factor_tenths } => epoch.n_keys = scaled(factor_tenths, 10).min(u32::MAX.into()) as u32,
            Change::Shrink { factor_tenths } => epoch.n_keys = scaled(10, factor_tenths).max(1) as u32,
        }
        join_or_leave(&mut epoch.nodes, change, next_id);
        Ok(epoch)
    }

    /// Returns the cost of one lookup, in units of work.
    fn lookup_cost(&self, scheme: Scheme) -> u32 {
        let units: u32 = self.nodes.iter().map(|node| u32::from(node.weight)).sum();
        if scheme == Scheme::Rendezvous { 1 + units / 16 } else { 1 }
    }

    fn check(&self, scheme: Scheme) -> Result<(), PlanErrorKind> {
        let units: usize = self.nodes.iter().map(|node| usize::from(node.weight)).sum();
        let each = match scheme {
            Scheme::PerNode { shards } => shards,
            Scheme::Ring { vnodes } => vnodes,
            _ => 1,
        };
        if self.nodes.is_empty() {
            Err(PlanErrorKind::NoNodeLeft)
        } else if self.nodes.len() > NODES_MAX || !self.nodes.is_sorted_by(|left, right| left.id < right.id) {
            Err(PlanErrorKind::Nodes)
        } else if !(1..=KEYS_MAX).contains(&self.n_keys) {
            Err(PlanErrorKind::Keys)
        } else if !scheme.is_valid() || units * usize::from(each) > TOKENS_MAX {
            Err(PlanErrorKind::Tokens)
        } else {
            Ok(())
        }
    }
}

// --- Placing keys

impl Job for Plan {
    type Output = RebalanceOutcome;

    fn advance(&mut self, units: u32) -> Option<RebalanceOutcome> {
        let mut left = units.max(1);
        while left > 0 {
            if self.keys.is_empty() {
                // A phase without keys can take milliseconds with many tokens, so yield after each.
                return self.next_phase().then(|| std::mem::take(&mut self.outcome));
            }
            let cost =
                if self.phase == PlanPhase::Place { self.epochs[self.epoch].lookup_cost(self.setup.scheme) } else { 1 };
            let n = (self.keys.len() as u32).min((left / cost).max(1));
            let keys = self.keys.start..self.keys.start + n;
            self.keys.start += n;
            match self.phase {
                PlanPhase::Hash => self.hashes.extend(keys.map(|key| key_hash(self.setup.first_key.wrapping_add(key)))),
                PlanPhase::Fill => self.fill(keys),
                _ => self.place(keys),
            }
            self.n_done += u64::from(n) * u64::from(cost);
            left = left.saturating_sub(n.saturating_mul(cost));
        }
        None
    }

    fn done_permille(&self) -> u16 {
        (self.n_done * 1_000 / self.n_all.max(1)).min(1_000) as u16
    }
}

impl Plan {
    /// Replaces the generated hashes and tokens of a plan that has not started.
    pub(super) fn with_example(mut self, example: &Example) -> Result<Plan, ExampleError> {
        let scheme = self.setup.scheme;
        self.hashes = example.key_hashes(self.keys.len(), scheme)?;
        self.n_done = self.hashes.len() as u64;
        self.keys = 0..0;
        if matches!(scheme, Scheme::Ring { .. }) {
            let rings = self.epochs.iter().map(|epoch| example.ring(&epoch.nodes, scheme));
            self.chosen_rings = rings.collect::<Result<_, _>>()?;
        }
        Ok(self)
    }

    fn fill(&mut self, keys: Range<u32>) {
        let (_, is_growing) = self.key_delta();
        if let Placement::Dynamic(shards) = &mut self.placement {
            for hash in &self.hashes[keys.start as usize..keys.end as usize] {
                if is_growing { shards.insert(*hash) } else { shards.delete(*hash) }
            }
        }
    }

    fn place(&mut self, keys: Range<u32>) {
        for key in keys.start as usize..keys.end as usize {
            let hash = self.hashes[key];
            let owner = self.placement.owner(hash);
            match self.owners.get_mut(key) {
                Some(old) => {
                    self.tally.existing_key(hash, *old, owner);
                    *old = owner;
                }
                None => {
                    self.tally.new_key(owner);
                    self.owners.push(owner);
                }
            }
        }
    }

    /// Starts the next phase, running it at once if it has no per-key work. Returns whether the plan is complete.
    fn next_phase(&mut self) -> bool {
        if self.phase == PlanPhase::Rebalance && !self.rebalance_slice() {
            return false;
        }

        self.phase = match self.phase {
            PlanPhase::Hash => PlanPhase::Nodes,
            PlanPhase::Handovers if self.epoch + 1 == self.epochs.len() => return true,
            PlanPhase::Handovers => {
                self.epoch += 1;
                PlanPhase::Nodes
            }
            PlanPhase::Nodes => PlanPhase::ResetCounters,
            PlanPhase::ResetCounters => PlanPhase::Fill,
            PlanPhase::Fill => PlanPhase::Merge,
            PlanPhase::Merge => PlanPhase::Rebalance,
            PlanPhase::Rebalance => PlanPhase::Place,
            PlanPhase::Place => PlanPhase::Record,
            PlanPhase::Record => PlanPhase::Arcs,
            PlanPhase::Arcs => PlanPhase::Handovers,
        };
        self.begin_phase();
        false
    }

    fn begin_phase(&mut self) {
        match self.phase {
            PlanPhase::Hash | PlanPhase::Rebalance => {}
            PlanPhase::Nodes => self.change_nodes(),
            PlanPhase::ResetCounters => self.reset_counters(),
            PlanPhase::Fill => self.keys = self.key_delta().0,
            PlanPhase::Merge => self.merge(),
            PlanPhase::Place => self.keys = 0..self.epochs[self.epoch].n_keys,
            PlanPhase::Record => self.record_epoch(),
            PlanPhase::Arcs => self.compute_arcs(),
            PlanPhase::Handovers => self.compute_handovers(),
        }
    }

    fn key_delta(&self) -> (Range<u32>, bool) {
        key_delta(self.setup.scheme, &self.epochs, self.epoch)
    }

    fn change_nodes(&mut self) {
        let after = &self.epochs[self.epoch];
        if let Some(ring) = self.chosen_rings.get(self.epoch) {
            self.placement = Placement::Ring(ring.clone());
        } else if self.epoch.checked_sub(1).is_some_and(|before| self.epochs[before].nodes != after.nodes) {
            self.placement.set_nodes(self.setup.scheme, &after.nodes, self.setup.seed);
        }
        self.owners.truncate(after.n_keys as usize);
    }

    fn reset_counters(&mut self) {
        let before: &[Node] = self.epoch.checked_sub(1).map_or(&[], |before| &self.epochs[before].nodes);
        let failed = if let Some(Change::Fail(node)) = self.change() { Some(node) } else { None };
        self.tally = Tally::new(before, &self.epochs[self.epoch].nodes, failed);
    }

    /// Returns the change that leads to the current epoch; `None` for the first.
    fn change(&self) -> Option<Change> {
        self.epoch.checked_sub(1).map(|change| self.setup.changes[change])
    }

    fn merge(&mut self) {
        let (_, is_growing) = self.key_delta();
        if !is_growing && let Placement::Dynamic(shards) = &mut self.placement {
            shards.merge();
        }
    }

    /// Moves one slice of dynamic shards, if rebalancing is due. Returns whether it is complete.
    fn rebalance_slice(&mut self) -> bool {
        match (self.change(), &mut self.placement) {
            (None | Some(Change::Grow { .. }), _) => true,
            (_, Placement::Dynamic(shards)) => shards.rebalance(MOVES_PER_SLICE),
            _ => true,
        }
    }

    /// Records the epoch's state, and the stage that led to it.
    fn record_epoch(&mut self) {
        let nodes = self.tally.nodes_after();
        if let Some((change, before)) = self.change().zip(self.outcome.states.last()) {
            self.outcome.stages.push(self.tally.stage(change, &before.nodes, &self.setup));
        }
        self.outcome.states.push(State {
            n_keys: self.epochs[self.epoch].n_keys,
            n_shards: self.placement.n_shards(),
            balance: Balance::from_loads(&nodes),
            arcs: Vec::new(),
            shards: if let Placement::Dynamic(shards) = &self.placement { shards.tokens() } else { Vec::new() },
            nodes,
        });
        self.track_keys();
    }

    /// Computes the arcs of the current ring.
    fn compute_arcs(&mut self) {
        self.ring_before = self.ring.take();
        self.ring = self.placement.as_ring().map(Cow::into_owned);
        if let Some((state, ring)) = self.outcome.states.last_mut().zip(self.ring.as_ref()) {
            state.arcs = ring.arcs(ARCS_MAX);
        }
    }

    /// Computes the arcs that changed owner.
    fn compute_handovers(&mut self) {
        let both = self.ring_before.take().zip(self.ring.as_ref());
        if let Some((stage, (before, after))) = self.outcome.stages.last_mut().zip(both) {
            stage.handovers = before.handovers(after, ARCS_MAX);
        }
    }

    /// Records the owners of the tracked keys.
    fn track_keys(&mut self) {
        for number in 0..TRACKED_MAX.min(self.hashes.len() as u32) {
            let key = number as usize;
            if self.epoch == 0 {
                let tracked = TrackedKey { number, hash: self.hashes[key], owners: Vec::new() };
                self.outcome.tracked.push(tracked);
            }
            self.outcome.tracked[key].owners.push(self.owners.get(key).copied());
        }
    }
}

/// Returns the hash of a key such as `user-00000042`.
fn key_hash(mut number: u32) -> u64 {
    let mut text = *b"user-00000000";
    for digit in text[5..].iter_mut().rev() {
        *digit += (number % 10) as u8;
        number /= 10;
    }
    hash::hash_key(&text)
}

impl fmt::Display for PlanError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        if let Some(at) = self.at {
            write!(f, "change {}: ", at + 1)?;
        }
        match self.kind {
            PlanErrorKind::NoNodeLeft => write!(f, "no server would be left; add one first"),
            PlanErrorKind::NotThere(node) => write!(f, "there is no server {} then", node_label(node)),
            PlanErrorKind::NotTheLast(node, last) => {
                write!(
                    f,
                    "jump hashing can only remove the last server: {}, not {}",
                    node_label(last),
                    node_label(node)
                )
            }
            PlanErrorKind::Nodes => write!(f, "at most {NODES_MAX} servers, by rising numbers; add fewer"),
            PlanErrorKind::Keys => write!(f, "from 1 to {KEYS_MAX} keys; start with fewer, or let them grow less"),
            PlanErrorKind::Tokens => {
                write!(f, "at most {TOKENS_MAX} tokens or shards in all; take fewer for each server")
            }
            PlanErrorKind::Changes => write!(f, "at most {CHANGES_MAX} changes; leave out the rest"),
        }
    }
}

impl std::error::Error for PlanError {}
