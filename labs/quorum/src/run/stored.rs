//! What the replicas of a finite run store over time. A trace does not record that, so the run is replayed.

use faultline_lab_kit::live::{Participant, ServerView, TimeSeries, ValueStyle, participant_name};
use faultline_lab_kit::sim::Experiment;
use faultline_lab_kit::sim::replay::{change_times, has_several_keys};
use faultline_model::analysis::checks::Property;
use faultline_model::protocols::leaderless::{Conflicts, Replica, Version};
use faultline_model::protocols::versions::merged;
use faultline_model::sim::history::{Operation, Value};
use faultline_model::sim::scenario::ms;
use faultline_model::sim::world::Simulator;
use faultline_model::units::ids::ShortStr;
use faultline_viz::cluster::view_model::TextCard;

use super::catch_up::CatchUp;
use crate::settings::QuorumConfig;

/// Returns each server's view over time, and records its hints.
pub fn replay(config: &QuorumConfig, experiment: &Experiment, catch_up: &mut CatchUp) -> Vec<TimeSeries<ServerView>> {
    let protocol = config.protocol();
    let setup = config.setup();
    let operations = experiment.recording.operations();
    let cards = Cards {
        operations,
        conflicts: config.conflicts,
        has_several_keys: has_several_keys(operations),
        shows_timestamps: config.conflicts == Conflicts::LastWriteWins
            && experiment.violates(Property::NoAckedWriteLost),
    };

    let mut servers = vec![TimeSeries::default(); usize::from(setup.n_replicas)];
    let mut simulator = Simulator::new(&protocol, &setup);
    for at in change_times(&*experiment.recording) {
        simulator.advance(at);
        let replicas: Vec<&Replica> = simulator.replicas().take(config.n.into()).map(|(replica, _)| replica).collect();
        for (server, (replica, is_up)) in (0..).zip(simulator.replicas()) {
            catch_up.observe(at, Participant::Server(server), replica);
            let values = if server < config.n { cards.of(replica, &replicas) } else { Vec::new() };
            let view =
                ServerView { is_down: !is_up, values, notes: config.server_notes(server), ..ServerView::default() };
            servers[usize::from(server)].push(at, view);
        }
    }
    servers
}

/// How a run's versions are drawn.
struct Cards<'a> {
    operations: &'a [Operation],
    conflicts: Conflicts,
    has_several_keys: bool,
    shows_timestamps: bool,
}

impl Cards<'_> {
    /// Returns the cards of one of `all` replicas.
    fn of(&self, replica: &Replica, all: &[&Replica]) -> Vec<TextCard> {
        let mut cards = Vec::new();
        for (key, versions) in replica.stored() {
            let stamp = |replica: &Replica| replica.newest(key).map(|version| version.stamp);
            let is_behind = all.iter().any(|other| stamp(other) > stamp(replica));
            let style = if is_behind { ValueStyle::Stale } else { ValueStyle::Latest };
            match merged(versions) {
                Some(value) if self.conflicts == Conflicts::Merge => {
                    cards.push(TextCard::new(self.text(key, &value), style))
                }
                _ => cards.extend(versions.iter().map(|version| TextCard {
                    text: self.text(key, &version.value),
                    style,
                    caption: self.caption(version, versions.len() > 1),
                })),
            }
        }
        cards
    }

    fn text(&self, key: ShortStr, value: &Value) -> String {
        if self.has_several_keys { format!("{key}={value}") } else { value.to_string() }
    }

    fn caption(&self, version: &Version, is_sibling: bool) -> String {
        if is_sibling {
            participant_name(Participant::Client(self.operations[version.op.0 as usize].client)).to_owned()
        } else if self.shows_timestamps {
            format!("t={}", ms(version.stamp.clock))
        } else {
            String::new()
        }
    }
}
