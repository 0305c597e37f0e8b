//! Replica placement: which nodes store each position of the ring, and which ranges move to a joining node.

use super::level::{Level, REMOTE_ROUND_TRIP, REMOTE_ROUND_TRIP_MAX, REMOTE_ROUND_TRIP_MIN};
use super::topology::{Node, Positions, Topology, set_of};
use crate::partitioning::placement::ring::Ring;
use crate::units::tick::Tick;

/// Maximum replication factor in a region.
pub const REPLICAS_PER_REGION_MAX: u8 = 5;

/// How a region's clockwise walk picks its replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Placement {
    /// The first nodes that it meets.
    Ring,
    /// One node from each zone. If there are more replicas than zones, also the first nodes that repeat a zone.
    Zone,
}

/// The replication settings of a store.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Replication {
    /// The number of replicas in each region.
    pub n: u8,
    pub placement: Placement,
    pub write: Level,
    /// Not [`Level::Any`].
    pub read: Level,
    /// The round trip between any two regions, in whole milliseconds.
    pub round_trip: Tick,
}

impl Default for Replication {
    /// Returns three replicas in different zones, written and read at `QUORUM`.
    fn default() -> Replication {
        Replication {
            n: 3,
            placement: Placement::Zone,
            write: Level::Quorum,
            read: Level::Quorum,
            round_trip: REMOTE_ROUND_TRIP,
        }
    }
}

/// Consecutive positions that have the same replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyRange {
    /// The last position.
    pub last: i32,
    /// The number of positions.
    pub width: u32,
    /// The preference list, region by region.
    pub replicas: Vec<u8>,
    /// The replica that loses the range to the joining node, if that node will store it.
    pub leaving: Option<u8>,
}

/// A token that a walk passes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WalkStep {
    pub token: i32,
    pub node: u8,
    pub is_taken: bool,
}

/// The positions in `(after, last]`, which the joining node takes over. They may wrap around.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Handover {
    pub after: i32,
    pub last: i32,
    pub width: u32,
    /// The node that had them.
    pub from: u8,
}

/// A topology with its replicas placed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cluster {
    topology: Topology,
    replication: Replication,
    ranges: Vec<KeyRange>,
}

/// One region's ring.
struct RegionRing<'a> {
    topology: &'a Topology,
    ring: Ring,
    n_zones_in_use: u32,
}

/// Spreads positions over the hashes of a [`Ring`].
fn hash(positions: Positions, position: i32) -> u64 {
    u64::from(positions.distance(positions.first(), position)) * (u64::MAX / u64::from(positions.count()))
}

impl<'a> RegionRing<'a> {
    fn new(topology: &'a Topology, region: u8) -> RegionRing<'a> {
        let nodes = || topology.nodes().iter().filter(|node| node.region == region);
        let tokens_of = |node: &'a Node| node.tokens.iter().map(|it| (hash(topology.positions(), *it), node.id.into()));
        let ring = Ring::from_tokens(&nodes().flat_map(tokens_of).collect::<Vec<_>>());
        RegionRing { topology, ring, n_zones_in_use: set_of(nodes().map(|node| node.zone)).count_ones() }
    }

    fn replicas(&self, position: i32, Replication { n, placement, .. }: Replication) -> impl Iterator<Item = u8> {
        let mut n_repeats =
            u32::from(n).saturating_sub(if placement == Placement::Zone { self.n_zones_in_use } else { 0 });
        let mut zones = 0_u8;
        let is_taken = move |node: &&Node| {
            let is_repeat = zones >> node.zone & 1 == 1;
            zones |= 1 << node.zone;
            let is_allowed = !is_repeat || n_repeats > 0;
            n_repeats = n_repeats.saturating_sub(is_repeat.into());
            is_allowed
        };
        let met = self.ring.preference_list(hash(self.topology.positions(), position), self.ring.n_tokens());
        met.into_iter().filter_map(|id| self.topology.node(id as u8)).filter(is_taken).take(n.into()).map(|it| it.id)
    }
}

impl Cluster {
    /// Places the replicas. Their number is clamped to the size of the smallest region, and the round trip to its
    /// limits. A read at `ANY` becomes one at `ONE`.
    pub fn new(topology: Topology, mut replication: Replication) -> Cluster {
        replication.n = replication.n.clamp(1, topology.smallest_region().min(REPLICAS_PER_REGION_MAX));
        replication.round_trip = replication.round_trip.max(REMOTE_ROUND_TRIP_MIN).min(REMOTE_ROUND_TRIP_MAX);
        if replication.read == Level::Any {
            replication.read = Level::One;
        }
        let positions = topology.positions();
        let joined = topology.joined();
        let rings: Vec<_> = (0..topology.n_regions()).map(|region| RegionRing::new(&topology, region)).collect();
        let grown = topology.joiner().map(|joiner| (joiner.region, RegionRing::new(&joined, joiner.region)));
        let mut ends = vec![positions.last()];
        for token in topology.all_nodes().flat_map(|node| &node.tokens) {
            if let Err(at) = ends.binary_search(token) {
                ends.insert(at, *token);
            }
        }
        let range = |(before, &last): (i32, &i32)| {
            let replicas = rings.iter().flat_map(|ring| ring.replicas(last, replication)).collect();
            let leaving = grown.as_ref().and_then(|(region, grown)| {
                let staying = set_of(grown.replicas(last, replication));
                rings[usize::from(*region)].replicas(last, replication).find(|id| staying >> id & 1 == 0)
            });
            KeyRange { last, width: (last - before) as u32, replicas, leaving }
        };
        let ranges = std::iter::once(positions.first() - 1).chain(ends.iter().copied()).zip(&ends).map(range).collect();
        Cluster { topology, replication, ranges }
    }

    pub fn topology(&self) -> &Topology {
        &self.topology
    }

    pub fn replication(&self) -> Replication {
        self.replication
    }

    /// Returns N, the number of replicas in all regions together.
    pub fn n_replicas(&self) -> u8 {
        self.replication.n * self.topology.n_regions()
    }

    /// Returns the ranges that make up the ring, from its first position on.
    pub fn ranges(&self) -> &[KeyRange] {
        &self.ranges
    }

    /// Returns the range that contains a position.
    pub fn range(&self, position: i32) -> &KeyRange {
        &self.ranges[self.ranges.partition_point(|range| range.last < position).min(self.ranges.len() - 1)]
    }

    /// Returns a position's preference list in one region.
    pub fn replicas_in(&self, region: u8, position: i32) -> &[u8] {
        let mut lists = self.range(position).replicas.chunks(self.replication.n.into());
        lists.nth(region.into()).unwrap_or_default()
    }

    /// Returns the tokens that a region's walk passes, from a position to its last replica.
    pub fn walk(&self, region: u8, position: i32) -> Vec<WalkStep> {
        let mut steps = Vec::<WalkStep>::new();
        let positions = self.topology.positions();
        for node in self.topology.nodes().iter().filter(|node| node.region == region) {
            for &token in &node.tokens {
                let is_nearer =
                    |it: &WalkStep| positions.distance(position, it.token) < positions.distance(position, token);
                steps.insert(steps.partition_point(is_nearer), WalkStep { token, node: node.id, is_taken: false });
            }
        }
        let mut missing = set_of(self.replicas_in(region, position).iter().copied());
        steps.retain_mut(|step| {
            let is_needed = missing != 0;
            step.is_taken = missing >> step.node & 1 == 1;
            missing &= !(1 << step.node);
            is_needed
        });
        steps
    }

    /// Returns the number of positions in the ranges that pass a test.
    pub fn n_positions(&self, test: impl Fn(&KeyRange) -> bool) -> u32 {
        self.ranges.iter().filter(|range| test(range)).map(|range| range.width).sum()
    }

    /// Returns the number of positions that a node stores.
    pub fn n_stored(&self, node: u8) -> u32 {
        self.n_positions(|range| range.replicas.contains(&node))
    }

    /// Returns the first of the nodes that store most, with its number of positions.
    pub fn fullest_node(&self) -> (u8, u32) {
        let loads = self.topology.nodes().iter().map(|node| (node.id, self.n_stored(node.id)));
        loads.rev().max_by_key(|(_, n_stored)| *n_stored).unwrap_or_default()
    }

    /// Returns the set of nodes that stream data to the joining node.
    pub fn sources(&self) -> u32 {
        set_of(self.ranges.iter().filter_map(|range| range.leaving))
    }

    /// Returns the ranges of which the joining node becomes a replica, each with the replica that loses it.
    pub fn handovers(&self) -> Vec<Handover> {
        let positions = self.topology.positions();
        let mut all = Vec::<Handover>::new();
        for &KeyRange { last, width, leaving, .. } in &self.ranges {
            let Some(from) = leaving else { continue };
            let after = positions.advance(last, positions.count() - width);
            match all.last_mut().filter(|before| (before.last, before.from) == (after, from)) {
                Some(before) => (before.last, before.width) = (last, before.width + width),
                None => all.push(Handover { after, last, width, from }),
            }
        }
        if let [first, .., last] = &mut all[..]
            && (last.last, last.from) == (first.after, first.from)
        {
            first.after = last.after;
            first.width += last.width;
            all.pop();
        }
        all
    }

    /// Returns the primary ranges that the joining node takes over, each with its former owner. These are the
    /// handovers of a ring that keeps one copy.
    pub fn primary_handovers(&self) -> Vec<Handover> {
        Cluster::new(self.topology.clone(), Replication { n: 1, ..self.replication }).handovers()
    }
}
