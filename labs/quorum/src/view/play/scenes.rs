//! The live runs that Play's buttons open: one that keeps only some replicas, and one with two disjoint quorums.

use faultline_lab_kit::cluster::{ClusterLab, OpStatus};
use faultline_lab_kit::page_state::session::reveal_picture;
use faultline_lab_kit::scenario::Scenario;
use faultline_lab_kit::scenario::live_params::{initial_config, phases};
use faultline_model::protocols::quorum_system::{first, members};
use faultline_model::sim::scenario::{Action, Links, Step};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;
use faultline_platform::browser;
use yew::prelude::*;

use super::QuorumSession;
use crate::settings::QuorumConfig;

/// Returns a live run of these settings without any fault, in which Ben reads.
pub fn from_start(config: &QuorumConfig) -> QuorumConfig {
    let initial: QuorumConfig = initial_config();
    let timing = if config.scenario.live.until.is_some() || config.has_own_latencies() { config } else { &initial };
    let QuorumConfig { latency, timeout, .. } = *timing;
    let scenario = Scenario { seed: config.scenario.seed, ..initial.scenario };
    QuorumConfig { latency, timeout, ben_writes: false, scenario, ..config.clone() }
}

/// Returns a live run in which the replicas in `down` have crashed.
pub fn with_crashed(config: &QuorumConfig, down: u32) -> QuorumConfig {
    let mut scene = from_start(config);
    scene.scenario.steps = members(down).map(|replica| Step::once(Tick::ZERO, Action::Crash(replica))).collect();
    scene
}

/// Returns a live run in which Ana reaches only the first quorum, and Ben only the second.
pub fn with_disjoint(config: &QuorumConfig, quorums: (u32, u32), ben_writes: bool) -> QuorumConfig {
    let cut = |client: u8, quorum: u32| {
        let outside = members(first(config.n) & !quorum).map(Endpoint::Replica).collect();
        Step::once(Tick::ZERO, Action::Partition(Links::Between(vec![vec![Endpoint::Client(client)], outside])))
    };
    let mut scene = QuorumConfig { ben_writes, ..from_start(config) };
    scene.scenario.steps = vec![cut(0, quorums.0), cut(1, quorums.1)];
    scene
}

/// Returns when the latest stale read of a live scene returned, if it has had one.
fn last_anomaly(scene: &QuorumConfig) -> Option<Tick> {
    let until = scene.scenario.live.until?;
    let model = QuorumConfig::simulate(&phases(scene), until);
    let so_far = &model.results[..model.n_results(until)];
    so_far.iter().rfind(|result| result.status == OpStatus::Anomaly).map(|result| result.returned)
}

/// Renders a button that plays a scene.
pub fn play_button(
    session: &QuorumSession,
    name: &'static str,
    scene: impl Fn(&QuorumConfig) -> QuorumConfig + 'static,
) -> Html {
    let disabled = !session.access.can_inject_faults;
    let session = session.clone();
    let onclick = Callback::from(move |_| {
        let mut scene = scene(&session.config);
        // Without motion, the run stays paused, so it opens after its first rounds, on a stale read if it has one.
        let until = if browser::prefers_reduced_motion() { last_anomaly(&scene) } else { Some(Tick::ZERO) };
        scene.scenario.live.until = until.or(scene.scenario.live.until);
        session.restart(scene);
        reveal_picture();
    });
    html! { <button type="button" {disabled} {onclick}>{ name }</button> }
}
