//! What the simulator is given for a live run: the protocol, the clients' workload and the timing.

use faultline_lab_kit::cluster::{ClusterLab, with_clients};
use faultline_model::protocols::leaderless::{Conflicts, Leaderless, Repair};
use faultline_model::sim::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, Timing};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;

use super::coordinators::Coordinators;
use crate::settings::QuorumConfig;
use crate::settings::distance::READ_GAP;

const ANA: u8 = 0;
pub const BEN: u8 = 1;

/// How long after Ben's request has ended Ana writes again, if the replicas have distances.
const ROUND_GAP: Tick = Tick::from_millis(60);

/// The time that a server spends on a message. One that missed a write has less to do, so it replies first.
const WORK: Tick = Tick::from_micros(1_200);

/// Returns the workload: Ana writes, then Ben reads or writes as soon as she has her response.
fn workload(coordinators: Coordinators, config: &QuorumConfig) -> Round {
    let ana = RoundRequest {
        client: ANA,
        whom: RequestTarget::Replica(coordinators.0 + ANA),
        key: parse_builtin("x"),
        request: Request::Count,
        after: None,
        pause: Tick::ZERO,
    };
    let ben = RoundRequest {
        client: BEN,
        whom: RequestTarget::Replica(coordinators.0 + BEN),
        key: ana.key,
        request: if config.ben_writes { Request::Count } else { Request::Read },
        after: Some(0),
        pause: if config.distances.is_some() { READ_GAP } else { Tick::from_millis(2) },
    };
    if config.distances.is_some() {
        return Round { turns: vec![ana, ben], pause: ROUND_GAP, ..Round::default() };
    }

    let time_scale = config.strings().time_scale;
    Round {
        turns: vec![ana, ben],
        pause: Tick::from_millis(4 * time_scale),
        period: Tick::from_millis(30 * time_scale),
        service_time: if config.has_head_start() { WORK } else { Tick::ZERO },
        n_workers: coordinators.0,
    }
}

impl QuorumConfig {
    /// Returns whether a replica that has missed a write replies sooner. The replicas' own latencies stay exact.
    pub(super) fn has_head_start(&self) -> bool {
        !self.is_race_fair && !self.has_own_latencies()
    }

    /// Returns the phase of a live run that has these settings.
    pub(super) fn phase(&self, from: Tick, coordinators: Coordinators) -> Phase<Leaderless> {
        Phase { from, protocol: self.live_protocol(coordinators), round: workload(coordinators, self) }
    }

    pub(super) fn simulator_timing(&self, coordinators: Coordinators) -> Timing {
        let mut timing = Timing::default();
        timing.stream_id = coordinators.stream_ids(self.n);
        timing.service_time_max = self.service_time_max();
        timing.initial_count = self.initial;
        timing
    }

    fn live_protocol(&self, coordinators: Coordinators) -> Leaderless {
        let mut protocol = self.protocol();
        protocol.spares = self.n_active_spares();
        protocol.timeout = self.live_timeout();
        protocol.first_client = Some(coordinators.0);
        protocol
    }

    /// Returns how long a client waits in all. The timeout starts again when it turns to stand-ins, because a live
    /// run's is too short for a second round trip.
    pub(super) fn live_timeout(&self) -> Tick {
        if self.is_sloppy() { self.protocol().hint_after + self.timeout } else { self.timeout }
    }

    pub(super) fn live_setup(&self, coordinators: Coordinators) -> Setup {
        let keeps_siblings = self.conflicts != Conflicts::LastWriteWins;
        Setup {
            n_replicas: coordinators.n_replicas(),
            steps: self.scenario.steps.iter().map(|step| coordinators.redirect(step, keeps_siblings)).collect(),
            ..with_clients(self.setup(), 2, Tick::ZERO, self.live_timeout() + Tick::from_millis(2))
        }
    }

    /// Returns the most that [`WORK`] may delay a reply. It only decides who replies first, so repairs and duplicates
    /// must not add up to a timeout.
    fn service_time_max(&self) -> Tick {
        let share = |n_trips: u64| Tick((self.timeout.0 - 1) / n_trips);
        let spare_time = match self.latency {
            Latency::Constant(max) | Latency::Uniform { max, .. } => {
                let n_trips = if self.repair == Repair::WriteBack && share(2) > max + max { 2 } else { 1 };
                Tick(share(n_trips).0.saturating_sub(2 * max.0))
            }
            _ => share(4),
        };
        spare_time.max(WORK + WORK)
    }
}
