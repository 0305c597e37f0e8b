//! Randomised fault-injection trials for Raft, which count the runs that lose an acknowledged write.
//!
//! Three clients keep incrementing a counter, each through its own server, while servers crash and are partitioned
//! ([`faults`]). After the last fault and one more request, the logs are compared with the acknowledged writes. A run
//! is determined by its seed and steps, so any of them can be replayed.
//!
//! The share of runs that lose a write depends on this fault model as much as on the protocol. Fewer and shorter faults
//! lose less.

use std::ops::Range;

use super::Raft;
use crate::job::Job;
use crate::sim::random_faults::{END, faults};
use crate::sim::scenario::{Action, ClientRequest, Repeat, Step};
use crate::sim::world::{Run, Setup, run};
use crate::units::ids::ShortStr;
use crate::units::tick::Tick;

/// Number of runs. Their seeds count up from 0.
pub const N_RUNS: u32 = 1_000;
/// Time of the final read, by which the last leader has contacted all servers.
const LAST_READ: Tick = Tick::from_millis(5_500);
/// Interval between one client's writes.
const WRITES_EVERY: Tick = Tick::from_millis(30);
const N_CLIENTS: u8 = 3;
/// Cost of one run in [`Job`] units.
const UNITS_PER_RUN: u32 = 500;

/// A [`Job`] that runs the trials for one configuration.
pub struct Trials {
    protocol: Raft,
    setup: Setup,
    seeds: Range<u32>,
    n_done: u32,
    /// Seeds of the runs that lost a write.
    lost: Vec<u32>,
}

impl Trials {
    /// Creates the job for all seeds. `setup` describes the network and clients; its seed and steps are ignored.
    pub fn new(protocol: Raft, setup: Setup) -> Trials {
        Trials::with_seeds(protocol, setup, 0..N_RUNS)
    }

    /// Creates the job for a range of seeds. Runs are independent, so threads can divide the seeds between them.
    pub fn with_seeds(protocol: Raft, setup: Setup, seeds: Range<u32>) -> Trials {
        Trials { protocol, setup, seeds, n_done: 0, lost: Vec::new() }
    }

    fn n_runs(&self) -> u32 {
        self.seeds.len() as u32
    }
}

impl Job for Trials {
    /// Seeds of the runs that lost a write, in order.
    type Output = Vec<u32>;

    fn advance(&mut self, units: u32) -> Option<Vec<u32>> {
        for _ in 0..(units / UNITS_PER_RUN).max(1).min(self.n_runs() - self.n_done) {
            let seed = self.seeds.start + self.n_done;
            self.setup.seed = seed.into();
            self.setup.steps = steps(seed, self.protocol.n);
            if has_lost(&run(&self.protocol, &self.setup)) {
                self.lost.push(seed);
            }
            self.n_done += 1;
        }
        (self.n_done == self.n_runs()).then(|| std::mem::take(&mut self.lost))
    }

    fn done_permille(&self) -> u16 {
        (u64::from(self.n_done) * 1_000 / u64::from(self.n_runs().max(1))) as u16
    }
}

/// Returns the scenario for a seed.
pub fn steps(seed: u32, n_replicas: u8) -> Vec<Step> {
    let key: ShortStr = "x".parse().unwrap_or_else(|_| unreachable!("`x` is a valid key"));
    let request = |client, action| Action::Request(ClientRequest { client, replica: None, key, action: Some(action) });
    let increments = (0..N_CLIENTS).map(|client| {
        let at = Tick(10_000 + WRITES_EVERY.0 / u64::from(N_CLIENTS) * u64::from(client));
        let repeat = Some(Repeat { until: END, every: WRITES_EVERY });
        Step { at, repeat, action: request(client, crate::sim::history::Command::Increment(1)) }
    });
    let mut steps: Vec<Step> = increments.chain(faults(seed.into(), n_replicas)).collect();
    steps.push(Step::once(LAST_READ, request(0, crate::sim::history::Command::Read)));
    steps
}

/// Returns whether an acknowledged write is missing from the log of every live server.
pub fn has_lost(run: &Run<Raft>) -> bool {
    let acked =
        run.trace.operations.iter().filter(|operation| operation.command.is_write() && operation.outcome.is_done());
    let mut is_in_a_log = vec![false; run.trace.operations.len()];
    let logs = run.replicas.iter().filter(|(_, is_up)| *is_up);
    logs.flat_map(|(replica, _)| replica.entries()).for_each(|entry| is_in_a_log[entry.op.0 as usize] = true);
    acked.into_iter().any(|operation| !is_in_a_log[operation.id.0 as usize])
}
