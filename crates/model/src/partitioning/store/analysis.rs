//! What a design guarantees: its latency, the overlap of its quorums, and the single faults that it survives. All of
//! these ignore a joining node.

use super::cluster::Cluster;
use super::faults::{FaultKind, Faults};
use super::level::{Client, Plan};
use crate::units::tick::Tick;

/// The sizes of the quorums, and why they overlap if they do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Overlap {
    pub n: u8,
    pub w: u8,
    pub r: u8,
    /// A region in which the two together need more replicas than it has, if R + W > N does not hold.
    pub shared_region: Option<u8>,
    /// W inside the shared region, or 0 without one.
    pub shared_w: u8,
    /// R inside the shared region, or 0 without one.
    pub shared_r: u8,
}

impl Overlap {
    /// Returns whether every read quorum overlaps every write quorum, so that no read is stale.
    pub fn is_guaranteed(self) -> bool {
        self.r + self.w > self.n || self.shared_region.is_some()
    }
}

/// A single fault, with a request that it stops or slows down.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outage {
    pub faults: Faults,
    pub position: i32,
    pub client: Client,
}

impl Cluster {
    /// Plans a request without faults and without the joining node.
    pub fn healthy_plan(&self, client: Client, position: i32) -> Plan {
        self.plan_among(client, position, u32::MAX, 0)
    }

    /// Returns the time that a client's requests take without faults.
    pub fn latency(&self, client: Client) -> Tick {
        self.healthy_plan(client, 0).latency
    }

    /// Returns whether the store has as many replicas as a client's level needs. If not, every request is refused.
    pub fn has_replicas_for(&self, client: Client) -> bool {
        self.healthy_plan(client, 0).shortfall().is_none()
    }

    pub fn overlap(&self) -> Overlap {
        let [write, read] = Client::BOTH.map(|client| self.healthy_plan(client, 0));
        let n = self.n_replicas();
        let w = write.n_needed();
        let r = read.n_needed();
        let mut overlap = Overlap { n, w, r, shared_region: None, shared_w: 0, shared_r: 0 };
        for written in write.quotas.iter().filter(|quota| quota.region.is_some()) {
            let Some(asked) = read.quotas.iter().find(|quota| quota.region == written.region) else { continue };
            if !overlap.is_guaranteed() && written.needed + asked.needed > self.replication().n {
                overlap.shared_region = written.region;
                overlap.shared_w = written.needed;
                overlap.shared_r = asked.needed;
            }
        }
        overlap
    }

    /// Finds a single fault under which some request is refused or takes longer than `limit`. It tries the `preferred`
    /// positions first.
    pub(crate) fn first_outage(&self, kind: FaultKind, limit: Tick, preferred: &[i32]) -> Option<Outage> {
        let topology = self.topology();
        let reach = |faults: Faults| {
            (Client::BOTH.map(|client| faults.reachable(topology, client.home(topology.n_regions()))), faults)
        };
        let drills: Vec<([u32; 2], Faults)> = kind.instances(topology).into_iter().map(reach).collect();
        preferred.iter().copied().chain(self.ranges().iter().map(|range| range.last)).find_map(|position| {
            drills.iter().find_map(|(reachable, faults)| {
                let client = Client::BOTH.into_iter().find(|client| {
                    let plan = self.plan_among(*client, position, reachable[*client as usize], 0);
                    plan.shortfall().is_some() || plan.latency > limit
                })?;
                Some(Outage { faults: faults.clone(), position, client })
            })
        })
    }

    /// Returns whether every request is served after any single fault of this kind, or `None` if there is no such fault.
    pub fn survives(&self, kind: FaultKind) -> Option<bool> {
        let is_possible = kind != FaultKind::Partition || self.topology().n_regions() > 1;
        is_possible.then(|| self.first_outage(kind, self.replication().round_trip, &[]).is_none())
    }
}
