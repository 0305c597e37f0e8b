//! A sharded and replicated key-value store in up to three regions, with Apache Cassandra's consistency levels.
//!
//! ```text
//! Topology + Replication ──▶ Cluster ──plan──▶ who is asked, and whether enough replicas can be reached
//!                               │
//! Scenario (faults, joins) ──▶ Epochs ──simulate──▶ StoreRun
//! ```
//!
//! Each region walks its own ring and picks `n` replicas (`NetworkTopologyStrategy`). A [`Level`] is a list of
//! [`Quota`]s (`ConsistencyLevel.blockFor`). A write goes to every reachable replica, and a read to as many as its level
//! needs (`ReplicaPlans`). A joining node takes writes and raises their quota by one, but serves no reads
//! (`blockForWrite`). At `ANY`, a hint on the coordinator is enough (`StorageProxy.mutate`). These rules were read from
//! Cassandra's source, and not recorded from a cluster. Further sources are `SimpleStrategy` for one region without
//! zones, `ConsistencyLevel.validateForRead` for the rule that `ANY` is only for writes,
//! `DatacenterSyncWriteResponseHandler` for a joining node's quota, and `RangeStreamer` for the replicas it streams
//! from.
//!
//! A set of nodes is a bitmask over their ids, as in [`quorum_system`](crate::protocols::quorum_system).
//!
//! ```
//! use faultline_model::partitioning::store::{Client, Cluster, Faults, Level, Replication, Topology};
//!
//! let mut replication = Replication::default();
//! (replication.write, replication.read) = (Level::EachQuorum, Level::LocalQuorum);
//! let cluster = Cluster::new(Topology::even(2, 3, 3), replication);
//! assert!(cluster.overlap().is_guaranteed());
//! assert_eq!(cluster.n_served(Client::Reader, &Faults::default()), 360);
//! ```

mod analysis;
mod chord;
mod cluster;
mod demand;
mod departure;
mod faults;
pub mod formulas;
mod level;
mod naming;
mod notation;
mod protocol;
mod requirement;
mod run;
mod scenario;
#[cfg(test)]
mod tests;
mod token_ring;
mod topology;

pub use analysis::{Outage, Overlap};
pub use chord::Finger;
pub use cluster::{Cluster, Handover, KeyRange, Placement, REPLICAS_PER_REGION_MAX, Replication, WalkStep};
pub use demand::Demand;
pub use departure::Departure;
pub use faults::{FaultKind, Faults, Part};
pub use level::{Client, LOCAL_ROUND_TRIP, Level, Plan, Quota, REMOTE_ROUND_TRIP_MAX, REMOTE_ROUND_TRIP_MIN};
pub use notation::{StoreError, parse_node, parse_region, region_id};
pub use protocol::{TIMEOUT, WRITE_DELAY};
pub use requirement::{Failure, NODE_CAPACITY_GB, Requirement};
pub use run::{Hop, RequestRecord, Status, StoreRun, StoredWrite};
pub use scenario::{Change, EVENTS_MAX, Epoch, KEYS_MAX, Key, N_BATCHES, Scenario};
pub use token_ring::{RingArc, Token, TokenRing, Visit};
pub use topology::{NewNode, Node, Positions, REGIONS_MAX, Topology, ZONES_MAX, node_name, nodes_max, set_of};
