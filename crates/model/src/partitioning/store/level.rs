//! Consistency levels, and the plan that a coordinator makes for a request.

use super::cluster::Cluster;
use super::demand::Demand;
use super::faults::Faults;
use super::topology::set_of;
use crate::protocols::quorum_system::Quorum;
use crate::units::tick::Tick;

/// The round trip inside a region.
pub const LOCAL_ROUND_TRIP: Tick = Tick::from_millis(2);
/// The default round trip between any two regions.
pub(crate) const REMOTE_ROUND_TRIP: Tick = Tick::from_millis(82);
/// The shortest round trip between regions.
pub const REMOTE_ROUND_TRIP_MIN: Tick = Tick::from_millis(4);
/// The longest round trip between regions.
pub const REMOTE_ROUND_TRIP_MAX: Tick = Tick::from_millis(400);

/// The replies that a request waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Level {
    /// One replica, in any region.
    One,
    /// A majority in the client's region.
    LocalQuorum,
    /// A majority of all replicas.
    Quorum,
    /// A majority in every region.
    EachQuorum,
    All,
    /// One replica in the client's region.
    LocalOne,
    /// Two replicas, in any regions.
    Two,
    /// Three replicas, in any regions.
    Three,
    /// One replica, or else a hint that the coordinator keeps for the replicas. Only for writes
    /// (`ConsistencyLevel.validateForRead`). Its [`Quota`] is zero, because no replica is sure to have the write.
    Any,
}

impl Level {
    /// The five common levels. [`Client::levels`] also has the others.
    pub const ALL: [Level; 5] = [Level::One, Level::LocalQuorum, Level::Quorum, Level::EachQuorum, Level::All];

    /// Returns the level's name in Cassandra.
    pub fn name(self) -> &'static str {
        ["ONE", "LOCAL_QUORUM", "QUORUM", "EACH_QUORUM", "ALL", "LOCAL_ONE", "TWO", "THREE", "ANY"][self as usize]
    }
}

/// One of a store's two clients. Its number in a trace is its index in [`Client::BOTH`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Client {
    /// It is in the first region.
    Writer,
    /// It is in the second region, if there is one.
    Reader,
}

impl Client {
    pub const BOTH: [Client; 2] = [Client::Writer, Client::Reader];

    /// Returns the levels that its requests may have.
    pub fn levels(self) -> &'static [Level] {
        use Level::*;
        let all = &[Any, LocalOne, One, Two, Three, LocalQuorum, Quorum, EachQuorum, All];
        if self == Client::Writer { all } else { &all[1..] }
    }

    /// Returns the region of the client and of its coordinator.
    pub fn home(self, n_regions: u8) -> u8 {
        u8::from(self == Client::Reader && n_regions > 1)
    }
}

/// A number of replies from one region, or from anywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Quota {
    pub region: Option<u8>,
    pub needed: u8,
    /// The set of replicas whose replies count.
    pub among: u32,
}

impl Quota {
    /// Returns the quota as a predicate on sets of nodes.
    pub fn quorum(self) -> Quorum {
        Quorum::from_count(self.needed.into(), self.among)
    }
}

/// A coordinator's plan for one request.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Plan {
    /// All must be met.
    pub quotas: Vec<Quota>,
    /// The set of nodes that the coordinator can reach.
    pub reachable: u32,
    /// The set of replicas that it asks.
    pub contacts: u32,
    /// The time until enough have replied.
    pub latency: Tick,
}

impl Plan {
    /// Returns the predicate that the replies must meet.
    pub fn quorum(&self) -> Quorum {
        Quorum::from_parts(self.quotas.len() as u32, self.quotas.iter().map(|quota| quota.quorum()).collect())
    }

    /// Returns the first quota that the reachable replicas cannot meet. If there is one, the request is refused.
    pub fn shortfall(&self) -> Option<Quota> {
        self.quotas.iter().copied().find(|quota| !quota.quorum().is_met(self.reachable))
    }

    /// Returns W or R: the number of replies that all quotas need together.
    pub fn n_needed(&self) -> u8 {
        self.quotas.iter().map(|quota| quota.needed).sum()
    }
}

impl Cluster {
    pub fn level(&self, client: Client) -> Level {
        if client == Client::Writer { self.replication().write } else { self.replication().read }
    }

    /// Plans a client's request for a position under these faults.
    pub fn plan(&self, client: Client, position: i32, faults: &Faults) -> Plan {
        let home = client.home(self.topology().n_regions());
        self.plan_among(client, position, faults.reachable(self.topology(), home), self.pending(position))
    }

    /// Returns the set that holds the joining node if it will store a position, and the empty set otherwise.
    pub fn pending(&self, position: i32) -> u32 {
        set_of(self.range(position).leaving.and(self.topology().joiner()).map(|joiner| joiner.id))
    }

    /// Plans a request, given the sets of nodes that are reachable and that are pending.
    pub(super) fn plan_among(&self, client: Client, position: i32, reachable: u32, pending: u32) -> Plan {
        let topology = self.topology();
        let home = client.home(topology.n_regions());
        let pending = if client == Client::Writer { pending } else { 0 };
        let replicas = set_of(self.range(position).replicas.iter().copied()) | pending;

        let quotas = self.quotas(self.level(client), home, replicas, pending);
        let contacts = match client {
            Client::Writer => replicas & reachable,
            Client::Reader => quotas.iter().fold(0, |all, quota| all | self.nearest(quota, home, position, reachable)),
        };

        let is_local = quotas.iter().all(|quota| quota.quorum().is_met(reachable & topology.in_region(home)));
        let latency = if is_local { LOCAL_ROUND_TRIP } else { self.replication().round_trip };
        Plan { quotas, reachable, contacts, latency }
    }

    /// Returns the replies that a level needs from `replicas`. Each `pending` node among them raises its quota by one.
    fn quotas(&self, level: Level, home: u8, replicas: u32, pending: u32) -> Vec<Quota> {
        let topology = self.topology();
        let factors = vec![u32::from(self.replication().n); topology.n_regions().into()];
        let quota = |demand: Demand| {
            let region = demand.site.map(|site| site as u8);
            let among = replicas & region.map_or(u32::MAX, |region| topology.in_region(region));
            // A hint is enough for ANY, whoever is joining.
            let n_pending = if level == Level::Any { 0 } else { (among & pending).count_ones() };
            Quota { region, needed: (demand.needed + n_pending) as u8, among }
        };
        level.demands(&factors, home.into()).into_iter().map(quota).collect()
    }

    /// Returns the set of the reachable replicas nearest to the region `home`, as many as `quota` needs.
    fn nearest(&self, quota: &Quota, home: u8, position: i32, reachable: u32) -> u32 {
        // The third region lies between the other two.
        let other_regions = (0..self.topology().n_regions()).rev().filter(|region| *region != home);
        let regions = std::iter::once(home).chain(other_regions);
        let by_distance = regions.flat_map(|region| self.replicas_in(region, position).iter().copied());

        let usable = quota.among & reachable;
        set_of(by_distance.filter(|id| usable >> id & 1 == 1).take(quota.needed.into()))
    }

    /// Returns whether a client's request for a position finds enough replicas.
    pub fn serves(&self, client: Client, position: i32, faults: &Faults) -> bool {
        self.plan(client, position, faults).shortfall().is_none()
    }

    /// Returns the number of positions for which a client's requests find enough replicas.
    pub fn n_served(&self, client: Client, faults: &Faults) -> u32 {
        self.n_positions(|range| self.serves(client, range.last, faults))
    }
}
