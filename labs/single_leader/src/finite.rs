//! A finite single-leader scenario in the picture of a live run, with each server's role and log.

use faultline_lab_kit::cluster::finite::FiniteRun;
use faultline_lab_kit::cluster::finite::experiment::Experiment;
use faultline_lab_kit::cluster::finite::system::System;
use faultline_lab_kit::cluster::{Notation, Panel, ServerView, TimeSeries, ValueCard, ValueStyle};
use faultline_lab_kit::why::Explained;
use faultline_model::analysis::leadership::leadership_intervals;
use faultline_model::protocols::single_leader::SingleLeader;
use faultline_model::protocols::single_leader::{Entry, InSyncHistory};
use faultline_model::sim::closed_loop::ReplicaSnapshot;
use faultline_model::sim::world::run_watched;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{self, Anchor, Label};

use super::layout::cluster_layout;
use super::live::OUT_OF_SYNC;
use super::run;
use super::settings::LeaderConfig;

/// How many of the newest log positions are kept for display.
const POSITIONS_MAX: usize = 6;

/// A server's role and the end of its log.
#[derive(Clone, Default, PartialEq)]
struct Server {
    is_down: bool,
    /// The term in which it believes that it leads.
    term: Option<u16>,
    log_len: usize,
    /// The last entries, oldest first, each with whether reads can see it.
    tail: Vec<(Entry, bool)>,
}

/// Runs a finite scenario.
pub fn finite_run(config: &LeaderConfig, is_narrow: bool) -> FiniteRun {
    let protocol = config.protocol();
    let n_servers = config.followers + 1;
    let mut servers = vec![TimeSeries::from_iter([(Tick::ZERO, Server::default())]); n_servers.into()];
    servers[0].push(Tick::ZERO, Server { term: Some(1), ..Server::default() });
    let mut in_sync = InSyncHistory::new(n_servers);

    let experiment = Experiment::record(&protocol, n_servers, |watch| {
        run_watched(&protocol, &config.setup(), &mut |snapshot| {
            watch(snapshot);
            servers[usize::from(snapshot.replica)].push(snapshot.at, Server::new(snapshot));
            in_sync.observe(snapshot.at, snapshot.state);
        })
    });
    run::check(&experiment);

    let leaders: Vec<u8> = leadership_intervals(&*experiment.recording).iter().map(|it| it.replica).collect();
    let notation = Notation::of(experiment.recording.operations());
    let system = System::new(super::LAB.title, experiment);
    let system = System { names_session_anomalies: true, facts: config.facts().pop(), ..system };

    let mut finite =
        FiniteRun::with_picture(vec![system], is_narrow, &|cast| cluster_layout(cast, &leaders, is_narrow));
    if finite.layouts[0].is_in_pixels() {
        add_logs(finite.panel_mut(0), &servers, &in_sync, notation);
    }
    finite
}

/// Shows each server's role and log, in place of its values.
fn add_logs(panel: &mut Panel, servers: &[TimeSeries<Server>], in_sync: &InSyncHistory, notation: Notation) {
    let set_changes = in_sync.until(Tick::HOUR).iter().map(|set| set.from);
    let mut times: Vec<Tick> = servers.iter().flat_map(TimeSeries::times).chain(set_changes).collect();
    times.sort_unstable();

    panel.servers = vec![TimeSeries::default(); servers.len()];
    for at in times {
        let current: Vec<&Server> = servers.iter().filter_map(|states| states.at(at)).collect();
        let members = in_sync.until(at).last().map_or(u32::MAX, |set| set.members);
        let longest = current.iter().map(|server| server.log_len).max().unwrap_or_default();
        let has_failed_over = current.iter().any(|server| server.term > Some(1));

        let mut leaders = Vec::new();
        for (id, server) in (0..).zip(current) {
            let is_leader = !server.is_down && server.term.is_some();
            if is_leader {
                leaders.push(Label { term: &labels::SPLIT_BRAIN, anchor: Anchor::Server(id) });
            }

            let role = match server.term {
                Some(term) if has_failed_over => format!("leader, term {term}"),
                Some(_) => "leader".to_owned(),
                None if members >> id & 1 == 0 => OUT_OF_SYNC.to_owned(),
                None if server.tail.iter().any(|(_, is_applied)| !is_applied) => "not applied yet".to_owned(),
                None => "follower".to_owned(),
            };
            let cards = server.cards(longest, notation);
            panel.servers[usize::from(id)]
                .push(at, ServerView { is_down: server.is_down, is_leader, notes: vec![role], cards });
        }
        panel.labels.push(at, if leaders.len() > 1 { leaders } else { Vec::new() });
    }
}

impl Server {
    fn new(&ReplicaSnapshot { is_up, state, .. }: &ReplicaSnapshot<SingleLeader>) -> Server {
        let log_len = state.entries().count();
        let tail = state.entries().skip(log_len.saturating_sub(POSITIONS_MAX));
        let tail = tail.map(|(entry, is_applied)| (entry.clone(), is_applied)).collect();
        Server { is_down: !is_up, term: state.leads().map(|term| term.number), log_len, tail }
    }

    /// Returns the end of the log, with gaps up to the length of the `longest`. An entry is an outline until reads can
    /// see it.
    fn cards(&self, longest: usize, notation: Notation) -> Vec<ValueCard> {
        let card = |(entry, is_applied): &(Entry, bool)| {
            let text = entry.value.as_ref().map_or_else(|| "–".to_owned(), |value| notation.text(entry.key, value));
            ValueCard::new(text, if *is_applied { ValueStyle::Committed } else { ValueStyle::Uncommitted })
        };

        // A server that is far behind still shows its newest entry.
        let n_shown = self.log_len.saturating_sub(longest.saturating_sub(POSITIONS_MAX)).max(1);
        let mut cards: Vec<ValueCard> = self.tail[self.tail.len().saturating_sub(n_shown)..].iter().map(card).collect();
        cards.resize(longest.min(POSITIONS_MAX), ValueCard::gap());
        cards
    }
}
