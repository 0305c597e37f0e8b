//! Large benchmark workloads: nine replicas under constant load from nine clients.

use std::fmt::Write;

use crate::protocols::caspaxos::CasPaxos;
use crate::protocols::leaderless::{Leaderless, Repair};
use crate::protocols::raft::Raft;
use crate::sim::latency::Latency;
use crate::sim::network::NetworkSetup;
use crate::sim::protocol::Protocol;
use crate::sim::scenario::parse_steps;
use crate::sim::trace::{Event, EventKind, Recording};
use crate::sim::world::{EVENTS_MAX, Setup, run};
use crate::units::tick::Tick;

/// Summary of a benchmark run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Load {
    pub n_operations: usize,
    pub n_events: usize,
    /// Number of messages delivered.
    pub n_deliveries: usize,
    pub fingerprint: String,
}

/// Runs the workload on CASPaxos. Each client writes its own key 500 times and reads its neighbour's key as often.
pub fn consensus(seed: u64) -> Load {
    let protocol = CasPaxos { timeout: Tick::SECOND, retry_pause_max: Tick::from_millis(50), n_tries_max: 50 };
    measure(&protocol, &setup(seed))
}

/// Runs the workload on leaderless replication with N = 9, R = W = 5 and read repair.
pub fn leaderless(seed: u64) -> Load {
    let protocol = Leaderless { repair: Repair::Async, ..Leaderless::new(9, 5, 5) };
    measure(&protocol, &setup(seed))
}

/// Runs the workload on Raft.
pub fn raft(seed: u64) -> Load {
    measure(&Raft::new(9), &setup(seed))
}

fn measure<P: Protocol>(protocol: &P, setup: &Setup) -> Load {
    let trace = run(protocol, setup).trace;
    let is_delivery = |event: &&Event| matches!(event.kind, EventKind::Delivered(_));
    Load {
        n_operations: trace.operations.len(),
        n_events: trace.events.len(),
        n_deliveries: trace.events.iter().filter(is_delivery).count(),
        fingerprint: trace.fingerprint(),
    }
}

fn setup(seed: u64) -> Setup {
    let latency = Latency::Uniform { min: Tick::from_millis(2), max: Tick::from_millis(8) };
    let mut steps = String::new();
    for client in 0..9 {
        let neighbour = (client + 1) % 9;
        let _ = write!(steps, "0..9980/20 write c{client} k{client};0..9980/20 read c{client} k{neighbour};");
    }
    Setup {
        seed,
        n_replicas: 9,
        n_clients: 9,
        network: NetworkSetup { latency, ..NetworkSetup::default() },
        n_events_max: EVENTS_MAX,
        steps: parse_steps(&steps).0,
        ..Setup::default()
    }
}
