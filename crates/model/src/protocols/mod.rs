//! Replication, consensus and membership protocols, each implementing [`Protocol`](crate::sim::protocol::Protocol) and
//! documented in its own module.

pub mod caspaxos;
pub mod counter_crdt;
pub(crate) mod discards;
pub mod leaderless;
pub mod membership;
pub mod multi_leader;
pub mod quorum_system;
pub mod raft;
pub mod single_leader;
pub mod version;
pub mod versions;
