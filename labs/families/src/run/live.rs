//! The live run (`live=`): Ana and Ben keep sending requests to all three designs.

use faultline_lab_kit::cluster::UserActionKind;
use faultline_lab_kit::cluster::finite::experiment::combined_fingerprint;
use faultline_lab_kit::scenario::actions::user_actions;
use faultline_lab_kit::scenario::live_params::config_at;
use faultline_model::sim::closed_loop::{Phase, ReplicaSnapshot, play};
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::Run;
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::actions::describe_action;

use super::arrows::Purposeful;
use super::comparison::Comparison;
use super::lane::{Lane, Stores};
use super::{Family, lost_writes};
use crate::picture::words::client_name;
use crate::settings::{Clients, FamiliesConfig};
use crate::strings::{family, result_sentence};

/// Plays one design up to `until`, calling `watch` after each event at a server.
pub fn play_design<P: Protocol>(
    config: &FamiliesConfig,
    until: Tick,
    protocol: fn(&FamiliesConfig) -> P,
    watch: &mut dyn FnMut(&ReplicaSnapshot<P>),
) -> Run<P> {
    let phase = |from| Phase { from, protocol: protocol(&config_at(config, from)), round: config.round(from) };
    let mut phases: Vec<Phase<P>> = phase_starts(config).into_iter().map(phase).collect();
    // A change at time zero is a phase of its own.
    phases[0].protocol = protocol(config);
    play(&config.live_setup(), &phases, until, watch)
}

/// Returns the times at which the settings change or a client may turn to another server, starting with zero.
fn phase_starts(config: &FamiliesConfig) -> Vec<Tick> {
    let mut starts: Vec<Tick> = config.scenario.live.changes.iter().map(|change| change.at).collect();
    if config.clients != Clients::Fixed {
        for step in &config.scenario.steps {
            starts.insert(starts.partition_point(|start| *start <= step.at), step.at);
        }
    }
    starts.insert(0, Tick::ZERO);
    starts
}

/// Plays all three designs up to `until`.
pub fn live_lanes(config: &FamiliesConfig, until: Tick) -> [Lane; 3] {
    [
        live_lane(config, until, Family::SingleLeader, FamiliesConfig::single_leader, lost_writes::single_leader),
        live_lane(config, until, Family::MultiLeader, FamiliesConfig::multi_leader, lost_writes::multi_leader),
        live_lane(config, until, Family::Leaderless, FamiliesConfig::leaderless, lost_writes::leaderless),
    ]
}

fn live_lane<P: Protocol<Message: Purposeful>>(
    config: &FamiliesConfig,
    until: Tick,
    family: Family,
    protocol: fn(&FamiliesConfig) -> P,
    find_losses: fn(&P, &Run<P>) -> Vec<OpId>,
) -> Lane {
    let initial = protocol(config);
    let mut stores = Stores::default();
    let run = play_design(config, until, protocol, &mut |it| stores.record(&initial, it.at, it.replica, it.state));
    Lane::new(family, config.conflicts, &run.trace, stores, &find_losses(&initial, &run))
}

/// Returns the fingerprint for a permalink. It covers the run up to a fixed time after `until`, which must not change
/// because released links depend on it.
pub fn live_fingerprint(config: &FamiliesConfig, until: Tick) -> String {
    let step = Tick::SECOND.0 * if config.clients == Clients::Fixed { 1 } else { 7 };
    let end = Tick((until.0 / step + 1) * step + step / 2);
    combined_fingerprint([
        play_design(config, end, FamiliesConfig::single_leader, &mut |_| {}).trace.fingerprint(),
        play_design(config, end, FamiliesConfig::multi_leader, &mut |_| {}).trace.fingerprint(),
        play_design(config, end, FamiliesConfig::leaderless, &mut |_| {}).trace.fingerprint(),
    ])
}

/// Formats the run up to `until` as text: the results of each client under each design, and then the user's actions.
pub fn live_report(config: &FamiliesConfig, until: Tick) -> String {
    let mut text = format!("Live run, up to {}\n", until.compact());
    for lane in &Comparison::new(config, until).lanes {
        for client in [0, 1] {
            let ended = lane.requests.iter().filter(|request| {
                request.operation.client == client && request.operation.returned.is_some_and(|at| at <= until)
            });
            let sentences: String = ended.map(|request| format!("  {}\n", result_sentence(request, until))).collect();
            if !sentences.is_empty() {
                text += &format!("{}, {}:\n{sentences}", family(lane.family), client_name(client));
            }
        }
    }
    for action in user_actions(config).iter().filter(|action| action.at <= until) {
        let sentence = match &action.kind {
            UserActionKind::Step(fault) => describe_action(fault),
            UserActionKind::Set(key, value) => describe_change(key, value),
        };
        text += &format!("{}: {sentence}\n", action.at.compact());
    }
    text
}

/// Describes a setting change in a live run.
fn describe_change(key: &str, value: &str) -> String {
    match key {
        "acks" => format!("The single leader now waits for {value} of its followers."),
        "w" => format!("The leaderless write quorum is now {value}."),
        "r" => format!("The leaderless read quorum is now {value}."),
        _ => format!("The setting {key} is now {value}."),
    }
}
