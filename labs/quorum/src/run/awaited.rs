//! The replicas that each quorum is expected to take in. With distances, they are the nearest that can answer.

use faultline_model::analysis::fault_state::FaultState;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::view_model::{QuorumKind, Quorums, TimeSeries};

use crate::settings::QuorumConfig;

/// Completes the quorums that have `answered` over time. `phases` lists the settings with the time from which they apply.
pub fn with_awaited(answered: &TimeSeries<Quorums>, phases: &[(Tick, QuorumConfig)]) -> TimeSeries<Quorums> {
    let steps = &phases[0].1.scenario.steps;
    let mut times: Vec<Tick> = answered.times().chain(steps.iter().map(|step| step.at)).collect();
    times.sort_unstable();

    let mut series = TimeSeries::default();
    for at in times {
        let (_, config) = phases.iter().rfind(|(from, _)| *from <= at).unwrap_or(&phases[0]);
        let faults = FaultState::at(steps, at);
        let mut quorums = answered.at(at).cloned().unwrap_or_default();
        quorums.awaited = QuorumKind::BOTH.map(|kind| awaited(kind, quorums.answered(kind), config, &faults));
        series.push(at, quorums);
    }
    series
}

fn awaited(kind: QuorumKind, answered: &[u8], config: &QuorumConfig, faults: &FaultState) -> Vec<u8> {
    let mut nearest_first: Vec<u8> = (0..config.n).collect();
    let (client, size) = match kind {
        QuorumKind::Write => (Endpoint::Client(0), config.w),
        QuorumKind::Read => {
            nearest_first.reverse();
            (Endpoint::Client(1), config.r)
        }
    };

    let can_answer = |server: u8| faults.is_up(server) && !faults.is_link_down(client, Endpoint::Replica(server));
    nearest_first.retain(|server| can_answer(*server) && !answered.contains(server));
    nearest_first.truncate(usize::from(size).saturating_sub(answered.len()));
    nearest_first
}
