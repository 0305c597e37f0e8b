//! The requirements of a design brief, and the drills that test them.

use super::cluster::Cluster;
use super::faults::{FaultKind, Faults, Part};
use super::level::{Client, Quota};
use super::run::FIRST_WRITE;
use super::scenario::{Change, Key, Scenario};
use super::topology::set_of;
use crate::partitioning::store::formulas::{PartAvailability, weaker_client};
use crate::protocols::quorum_system::members;
use crate::statistics::probability::Probability;
use crate::units::tick::Tick;

/// The size of a node's disk.
pub const NODE_CAPACITY_GB: u32 = 1_000;

/// Something that a design must achieve.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub enum Requirement {
    /// It has at least this many regions.
    Regions(u8),
    /// This many gigabytes, spread evenly over the ring, fit on the fullest node.
    Fits(u32),
    /// After any single fault of this kind, every request is served within this time.
    Survives(FaultKind, Tick),
    NoStaleReads,
    /// Without faults, a read takes at most this long.
    ReadsWithin(Tick),
    /// Both writes and reads are at least this available.
    Available(Probability),
}

/// Evidence that a design misses a requirement.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Failure {
    /// The design under the drill that it fails.
    pub drill: Scenario,
    /// The client whose first request shows the failure. `None` if only a figure shows it.
    pub witness: Option<Client>,
}

impl Requirement {
    /// Tests a design, and returns its failure if there is one. `cluster` must be that of `design`, which should have no
    /// faults and no joining node.
    pub fn test(self, design: &Scenario, cluster: &Cluster, parts: PartAvailability) -> Option<Failure> {
        let fails_if = |has_failed: bool, witness| has_failed.then(|| Failure { drill: design.clone(), witness });
        match self {
            Requirement::Regions(n) => fails_if(cluster.topology().n_regions() < n, None),
            Requirement::Fits(gb) => {
                let n_stored = cluster.fullest_node().1;
                let n_positions = cluster.topology().positions().count();
                let capacity = u64::from(NODE_CAPACITY_GB) * u64::from(n_positions);
                fails_if(u64::from(gb) * u64::from(n_stored) > capacity, None)
            }
            Requirement::Survives(FaultKind::Partition, _) if cluster.topology().n_regions() == 1 => {
                fails_if(true, None)
            }
            Requirement::Survives(kind, limit) => {
                let keys = std::iter::once(design.selected_key()).chain(design.keys.iter().copied());
                let outage = cluster.first_outage(kind, limit, &keys.map(|key| key.position).collect::<Vec<_>>())?;
                Some(Failure { drill: probing(design, outage.position, outage.faults), witness: Some(outage.client) })
            }
            Requirement::NoStaleReads => (!cluster.overlap().is_guaranteed())
                .then(|| Failure { drill: stale_read_drill(design, cluster), witness: Some(Client::Reader) }),
            Requirement::ReadsWithin(limit) => {
                let is_in_time = cluster.has_replicas_for(Client::Reader) && cluster.latency(Client::Reader) <= limit;
                fails_if(!is_in_time, Some(Client::Reader))
            }
            Requirement::Available(target) => fails_if(!weaker_client(cluster, parts).1.reaches(target), None),
        }
    }
}

/// Returns a design whose quorums need not overlap, in a run whose first read misses the first write.
fn stale_read_drill(design: &Scenario, cluster: &Cluster) -> Scenario {
    let position = design.selected_key().position;
    let [write, read] = Client::BOTH.map(|client| cluster.healthy_plan(client, position));
    let unread = write.contacts & !read.contacts;
    let after_write = FIRST_WRITE + write.latency + Tick::MILLISECOND;
    let mut drill = design.clone();
    if unread == 0 {
        // The read asks every replica, so it can miss only a write that is still a hint.
        for node in members(write.contacts).map(Part::Node) {
            drill.faults.crash(node);
            drill.events.push((after_write, Change::Restart(node)));
        }
    } else if write.quorum().is_met(unread) {
        drill.delayed = read.contacts;
    } else {
        // The write needs one of the reader's nearest replicas, so the read has to be turned to others.
        let first_needed = |quota: &Quota| members(quota.among).take(quota.needed.into());
        let confirming = set_of(write.quotas.iter().flat_map(first_needed));
        drill.delayed = write.contacts & !confirming;
        drill.events.extend(members(confirming).map(|node| (after_write, Change::Crash(Part::Node(node)))));
    }
    drill
}

/// Returns a design under faults, following a key at this position. If it has none, one is added.
fn probing(design: &Scenario, position: i32, faults: Faults) -> Scenario {
    let mut drill = Scenario { faults, ..design.clone() };
    drill.selected = drill.keys.iter().position(|key| key.position == position).unwrap_or_else(|| {
        drill.keys.truncate(super::KEYS_MAX - 1);
        drill.keys.extend(Key::parse(&position.to_string(), design.topology.positions()));
        drill.keys.len() - 1
    });
    drill
}
