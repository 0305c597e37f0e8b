//! A finite single-leader scenario in the picture of a live run, with each server's role and log.

use std::rc::Rc;

use faultline_lab_kit::live::{Panel, ServerView, TimeSeries, ValueStyle};
use faultline_lab_kit::sim::finite::FiniteRun;
use faultline_lab_kit::sim::message_styles::SINGLE_LEADER;
use faultline_lab_kit::sim::replay::{change_times, has_several_keys};
use faultline_lab_kit::sim::stored_at;
use faultline_lab_kit::sim::system::System;
use faultline_lab_kit::why::Explained;
use faultline_model::analysis::leadership::leadership_intervals;
use faultline_model::protocols::single_leader::{Entry, InSyncHistory, Replica};
use faultline_model::sim::trace::Recording;
use faultline_model::sim::world::Simulator;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{self, Anchor, Label};
use faultline_viz::cluster::view_model::TextCard;

use super::layout::cluster_layout;
use super::live::OUT_OF_SYNC;
use super::settings::LeaderConfig;
use super::{in_sync, run};

/// How many of the newest log positions are kept for display.
const POSITIONS_MAX: usize = 6;

/// Runs a finite scenario.
pub fn finite_run(config: &LeaderConfig, is_narrow: bool) -> FiniteRun {
    let experiment = run::experiment(config);
    let recording = experiment.recording.clone();
    let leaders: Vec<u8> = leadership_intervals(&*recording).iter().map(|interval| interval.replica).collect();
    let protocol = config.protocol();
    let setup = config.setup();
    let mut system =
        System::new(super::LAB.title, experiment, SINGLE_LEADER, Rc::new(move |at| stored_at(&protocol, &setup, at)));
    system.names_session_anomalies = true;
    system.facts = config.facts().pop();
    let mut finite =
        FiniteRun::with_picture(vec![system], is_narrow, &|cast| cluster_layout(cast, &leaders, is_narrow));
    if finite.layouts[0].is_in_pixels() {
        add_logs(finite.panel_mut(0), config, &*recording);
    }
    finite
}

/// Replays the run, because a trace does not record the logs.
fn add_logs(panel: &mut Panel, config: &LeaderConfig, recording: &dyn Recording) {
    let protocol = config.protocol();
    let setup = config.setup();
    let has_several_keys = has_several_keys(recording.operations());
    let history = in_sync::history(config, recording.end());
    let mut simulator = Simulator::new(&protocol, &setup);
    panel.servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];

    for at in times_to_show(recording, &history) {
        simulator.advance(at);
        let in_sync = history.until(at).last().map_or(u32::MAX, |set| set.members);
        let longest = simulator.replicas().map(|(replica, _)| replica.entries().count()).max().unwrap_or_default();
        let has_failed_over =
            simulator.replicas().any(|(replica, _)| replica.leads().is_some_and(|term| term.number > 1));

        let mut leaders = Vec::new();
        for (server, (replica, is_up)) in (0..).zip(simulator.replicas()) {
            let is_leader = is_up && replica.leads().is_some();
            if is_leader {
                leaders.push(Label { term: &labels::SPLIT_BRAIN, anchor: Anchor::Server(server) });
            }

            let notes = vec![role(replica, in_sync >> server & 1 == 1, has_failed_over)];
            let values = log_cards(replica, longest, has_several_keys);
            let view = ServerView { is_down: !is_up, is_leader, notes, values, cards: Vec::new() };
            panel.servers[usize::from(server)].push(at, view);
        }
        panel.labels.push(at, if leaders.len() > 1 { leaders } else { Vec::new() });
    }
}

/// Returns the times at which a server's log or role may change, in order.
fn times_to_show(recording: &dyn Recording, history: &InSyncHistory) -> Vec<Tick> {
    let mut times: Vec<_> = change_times(recording).collect();
    // A follower leaves the set on a timer, which the trace does not record.
    for set in history.until(recording.end()) {
        if let Err(place) = times.binary_search(&set.from) {
            times.insert(place, set.from);
        }
    }
    times
}

fn role(replica: &Replica, is_in_sync: bool, shows_term: bool) -> String {
    match replica.leads() {
        Some(term) if shows_term => format!("leader, term {}", term.number),
        Some(_) => "leader".to_owned(),
        None if !is_in_sync => OUT_OF_SYNC.to_owned(),
        None if replica.entries().any(|(_, is_applied)| !is_applied) => "not applied yet".to_owned(),
        None => "follower".to_owned(),
    }
}

/// Returns the end of a log, with gaps up to the length of the `longest`. An entry is an outline until reads can see it.
fn log_cards(replica: &Replica, longest: usize, has_several_keys: bool) -> Vec<TextCard> {
    let card = |(entry, is_applied): (&Entry, bool)| {
        let text = match &entry.value {
            Some(value) if has_several_keys => format!("{}={value}", entry.key),
            Some(value) => value.to_string(),
            None => "–".to_owned(),
        };
        TextCard::new(text, if is_applied { ValueStyle::Committed } else { ValueStyle::Uncommitted })
    };
    // A server that is far behind still shows its newest entry.
    let first = longest.saturating_sub(POSITIONS_MAX).min(replica.entries().count().saturating_sub(1));
    let mut cards: Vec<TextCard> = replica.entries().skip(first).map(card).collect();
    cards.resize(longest.min(POSITIONS_MAX), TextCard::gap());
    cards
}
