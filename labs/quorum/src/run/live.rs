//! Live mode of the quorum lab: Ana writes 1, 2, 3 and so on, and Ben reads after each write.

use std::rc::Rc;

use faultline_lab_kit::cluster::{
    ClientHistory, ClusterLab, CompletedOp, Hops, MessageHop, Notation, Panel, Participant, REFUSED, RunViewModel,
    ServerView, TimeSeries, ValueCard, ValueStyle, client_history, explain_from_facts, participant_name,
};
use faultline_lab_kit::scenario::live_params::phases;
use faultline_model::analysis::explain::{Elections, RunFacts};
use faultline_model::protocols::leaderless::{Leaderless, Message, Version};
use faultline_model::sim::closed_loop::play_timed;
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::{Payload, Trace};
use faultline_model::units::tick::Tick;
use faultline_platform::format::pluralise;
use faultline_viz::cluster::draw::LINGER;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;

use super::awaited::with_awaited;
use super::catch_up::CatchUp;
use super::coordinators::{Coordinators, SERVERS_MAX};
use super::hops::hops;
use super::live_setup::BEN;
use super::rounds::{self, Coordinator, QuorumTrace, digest, marks, with_progress};
use crate::settings::QuorumConfig;

const DISJOINT_WRITES: &str = "Both writes are saved, but their quorums do not [overlap](term:quorum-overlap). \
                               Ben’s write succeeded without any replica that had confirmed Ana’s.";

/// With more replicas, a note stands inside its server, where there is room for only one.
const TWO_NOTES_N_MAX: u8 = 4;

/// Simulates the run up to `until`. `configs` lists the settings over time.
pub fn simulate(configs: &[(Tick, QuorumConfig)], until: Tick) -> RunViewModel {
    let config = &configs[0].1;
    let coordinators = Coordinators::new(configs);
    let phases: Vec<_> = configs.iter().map(|(from, config)| config.phase(*from, coordinators)).collect();
    let setup = config.live_setup(coordinators);

    let mut catch_up = CatchUp::default();
    let mut servers = initial_servers(coordinators, config.initial);
    let run = play_timed(&setup, &phases, until, config.simulator_timing(coordinators), &mut |snapshot| {
        let participant = coordinators.participant(snapshot.replica);
        catch_up.observe(snapshot.at, participant, snapshot.state);
        if let Participant::Server(server) = participant {
            let versions = snapshot.state.stored().next().map_or(&[][..], |(_, versions)| versions);
            let view = server_view(versions, snapshot.is_up, coordinators, config.initial);
            servers[usize::from(server)].push(snapshot.at, view);
        }
    });

    catch_up.add_transfers(&run.trace);
    if configs.iter().any(|(_, config)| config.has_notes()) {
        servers = (0..).zip(&servers).map(|(server, views)| with_notes(server, views, configs)).collect();
    }

    let quorums: Vec<_> = phases.iter().map(|phase| (phase.from, &phase.protocol)).collect();
    let trace = Rc::new(run.trace);
    let facts = RunFacts::from_live(trace.clone(), &phases, Elections::default());
    let facts = Rc::new(facts.with_discards::<Leaderless>(&run.replicas).with_initial_value(config.initial));
    let rounds = QuorumTrace { trace: &trace, coordinator: Coordinator::Client, phases: &quorums, facts: &facts };
    let rounds = rounds.rounds();

    let hops = drawn_hops(&trace, coordinators, config.initial);
    view_model(Simulated { trace, facts, rounds, catch_up }, Panel { hops, servers, ..Panel::default() }, configs)
}

/// Returns the messages among the servers and the clients' own coordinators, which are drawn as those clients.
fn drawn_hops(trace: &Trace<Leaderless>, coordinators: Coordinators, initial: i64) -> Hops {
    let all = hops(trace, Notation::counting_from(initial)).zip(&trace.payloads);
    let drawn = all.filter_map(|(hop, payload)| match (hop.from, hop.to, payload) {
        // The replicas compare their data all the time, and mostly find nothing to send.
        (.., Payload::Peer(Message::Digest { .. })) => None,
        (.., Payload::Peer(Message::Sync { versions, .. })) if versions.is_empty() => None,
        (Participant::Server(from), Participant::Server(to), _) => {
            Some(MessageHop { from: coordinators.participant(from), to: coordinators.participant(to), ..hop })
        }
        _ => None,
    });
    drawn.collect()
}

/// Returns a series for every server that a run can have, each starting up and with the `initial` value.
fn initial_servers(coordinators: Coordinators, initial: i64) -> Vec<TimeSeries<ServerView>> {
    let mut servers = vec![TimeSeries::default(); SERVERS_MAX.into()];
    let is_up = true;
    for server in &mut servers {
        server.push(Tick::ZERO, server_view(&[], is_up, coordinators, initial));
    }
    servers
}

/// Returns the view of a replica. Before its first write, it has the `initial` value. Siblings name their writers.
fn server_view(versions: &[Version], is_up: bool, coordinators: Coordinators, initial: i64) -> ServerView {
    // No sibling is older than another.
    let sibling = |version: &Version| ValueCard {
        caption: participant_name(coordinators.participant(version.stamp.replica)).to_owned(),
        ..ValueCard::new(&version.value, ValueStyle::Committed)
    };
    let cards = match versions {
        [] => vec![ValueCard::new(initial, ValueStyle::Latest)],
        [only] => vec![ValueCard::new(&only.value, ValueStyle::Latest)],
        _ => versions.iter().map(sibling).collect(),
    };
    ServerView { is_down: !is_up, cards, ..ServerView::default() }
}

/// Adds the notes that the settings give a server at each time. A spare serves none of the data that it once had.
fn with_notes(server: u8, views: &TimeSeries<ServerView>, phases: &[(Tick, QuorumConfig)]) -> TimeSeries<ServerView> {
    let mut times: Vec<Tick> = views.times().chain(phases.iter().map(|(from, _)| *from)).collect();
    times.sort_unstable();
    let mut noted = TimeSeries::default();
    for at in times {
        let (_, config) = phases.iter().rfind(|(from, _)| *from <= at).unwrap_or(&phases[0]);
        let mut view = views.at(at).cloned().unwrap_or_default();
        if server >= config.n {
            view = ServerView { is_down: view.is_down, ..ServerView::default() };
        }
        noted.push(at, ServerView { notes: config.server_notes(server), ..view });
    }
    noted
}

impl QuorumConfig {
    /// Returns the highest value that a live run has saved by `at`.
    pub fn last_saved(&self, at: Tick) -> i64 {
        let model = QuorumConfig::simulate(&phases(self), at);
        model.panels[0].newest.at(at).copied().unwrap_or(self.initial)
    }

    pub fn has_notes(&self) -> bool {
        self.n_active_spares() > 0 || !self.votes().is_empty() || self.has_round_trips()
    }

    /// Returns what the picture says beside a server: its votes or that it is a spare, and its round trip.
    pub fn server_notes(&self, server: u8) -> Vec<String> {
        let mut notes = match self.votes().get(usize::from(server)) {
            Some(votes) => vec![pluralise((*votes).into(), "vote")],
            None if server >= self.n => vec!["spare".to_owned()],
            None => Vec::new(),
        };
        let has_room = notes.is_empty() || server < self.n && self.n <= TWO_NOTES_N_MAX;
        if self.has_round_trips() && has_room {
            notes.push(format!("{} ms", ms(self.round_trips.of(server))));
        }
        notes
    }
}

/// A run, and what has been read from its trace.
struct Simulated {
    trace: Rc<Trace<Leaderless>>,
    facts: Rc<RunFacts>,
    rounds: Vec<rounds::Round>,
    catch_up: CatchUp,
}

/// Builds the view model around a `panel` that has its servers and messages. `configs` lists the settings over time.
fn view_model(run: Simulated, panel: Panel, configs: &[(Tick, QuorumConfig)]) -> RunViewModel {
    let Simulated { trace, facts, rounds, catch_up } = run;
    let config = &configs[0].1;
    let tells_times = config.has_own_latencies();

    let system_index = 0;
    let n_clients = 2;
    let ClientHistory { ops, mut results, requests, speech, newest } =
        client_history(&facts, system_index, n_clients, |client| client, &REFUSED);
    let speech = (0..).zip(&speech).map(|(client, said)| with_progress(said, &rounds, client, tells_times)).collect();

    if config.distances.is_some() {
        for result in &mut results {
            result.wait = Some(result.returned - result.invoked);
        }
    }

    let (mut quorums, mut overlaps) = marks(&rounds);
    let mut sentences = TimeSeries::default();
    if config.has_read_outs() {
        quorums = with_awaited(&quorums, configs);
        sentences = digest(&rounds, &ops, config);
        // The bands show the overlap all the time, and its label would come and go in every round.
        overlaps = TimeSeries::default();
    }

    let panel = Panel {
        requests,
        speech,
        newest,
        quorums,
        labels: catch_up.labels(&overlaps),
        digest: sentences,
        timeout: config.live_timeout(),
        linger: Some(Tick(LINGER.0 * config.strings().time_scale)),
        facts: Some(facts.clone()),
        lab_data: LabData::new(catch_up),
        ..panel
    };
    RunViewModel {
        panels: vec![panel],
        results,
        bands: Vec::new(),
        explain: explain_from_facts(facts, Names::LETTERS, ops, move |completed| {
            explain_success(&rounds, completed, tells_times)
        }),
        traces: vec![trace],
    }
}

/// Explains a request that succeeded, unless a server coordinated it. `tells_times` adds how long it took.
fn explain_success(rounds: &[rounds::Round], completed: &CompletedOp, tells_times: bool) -> Option<String> {
    let round = &rounds[completed.op];
    let previous = rounds[..completed.op].last();
    if completed.client == BEN && previous.is_some_and(|previous| round.is_disjoint_write(previous)) {
        return Some(DISJOINT_WRITES.to_owned());
    }
    if round.coordinator().is_some() {
        return None;
    }

    let mut sentence = round.success();
    if tells_times && let Some(returned) = round.operation.returned {
        // A drawn latency has more digits than anybody wants to read.
        let tenths = (returned - round.operation.invoked).0.saturating_add(50) / 100;
        sentence += &format!(" It took {}\u{a0}ms.", ms(Tick(100 * tenths)));
    }
    Some(sentence)
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::OpStatus;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::run_cache::check_run_cache;
    use faultline_viz::cluster::view_model::Quorums;

    use super::*;
    use crate::strings;

    #[test]
    fn a_read_after_a_write_that_timed_out_is_not_called_the_latest_value() {
        let query = "live=400ms&r=1&lat=6ms..7ms&timeout=24ms\
            &do=165.7 crash r0;174.6 crash r1;241.1 restart r0;248.5 restart r1";
        let report = faultline_lab_kit::cluster::live_report::<QuorumConfig>(
            &faultline_lab_kit::page_state::scene::parse(query),
        );
        let report = report.expect("the run is live");
        assert!(
            report.contains("C replied first, with 6. The last write is unconfirmed, so reads may or may not")
                && report.contains("Ben got 5, a non-monotonic read: 6 had already been read."),
            "{report}"
        );
    }

    #[test]
    fn reads_are_stale_only_without_overlap_and_tags_match_the_quorum_sizes() {
        for (r, w) in [(1, 1), (1, 2), (2, 1), (2, 2), (3, 1), (3, 2)] {
            let query = format!("live=1s&r={r}&w={w}&lat=6ms..7ms&timeout=24ms&do=0+partition+c0+|+r2");
            let config = QuorumConfig::from_query(&query).0;
            let model = QuorumConfig::simulate(&[(Tick::ZERO, config)], Tick(2_000_000));
            let has_stale_read = model.results.iter().any(|result| result.status == OpStatus::Anomaly);
            assert!(!has_stale_read || r + w <= 3, "{query}");
            assert!(has_stale_read || r > 1, "{query}");
            for read in model.results.iter().filter(|result| result.is_read) {
                let Quorums { write, read: answered, .. } =
                    model.panels[0].quorums.at(read.returned).expect("a quorum");
                assert_eq!((write.len(), answered.len()), (w, r), "{query}");
            }
        }
    }

    #[test]
    fn a_coordinator_that_detects_failures_refuses_and_stores_nothing() {
        let config = QuorumConfig::from_query("live=1s&detect=on&do=0+crash+r0;0+crash+r1").0;
        let (model, end) = (QuorumConfig::simulate(&[(Tick::ZERO, config)], Tick(50_000)), Tick(50_000));
        assert!(model.explain_at(0, end).contains("Ana’s write was [refused]"));
        assert_eq!(model.panels[0].speech[0].at(end).map(|speech| speech.text), Some("Refused"));
        let initial = [ValueCard::new(0, ValueStyle::Latest)];
        assert!(model.panels[0].servers[2].at(end).is_some_and(|server| server.cards == initial));
        let counters: String = faultline_viz::cluster::clients::summarise_ops(&model.results, end)
            .into_iter()
            .map(|(text, _)| text)
            .collect();
        assert_eq!(counters, "4 requests · [4 refusals](term:refused-request)");
    }

    #[test]
    fn results_are_explained_by_votes_and_by_sets() {
        for (query, sentence) in [
            ("votes=2 1 1&w=3&do=0 crash r1", "A and C (3 votes) confirmed the 1. That meets W = 3, so it is saved."),
            (
                "votes=2 1 1&w=3&do=0 crash r0",
                "Only B and C (2 votes) confirmed the 1, but W = 3, so Ana’s write timed",
            ),
            ("w=AB | CL&do=0 crash r0", "confirmed the 1. That is a write quorum, so it is saved."),
            ("w=AB&do=0 crash r0", "Only B confirmed the 1, which is not a write quorum, so Ana’s write timed out."),
            ("r=1&w=3&repair=write-back&do=0 crash r0", "a second round trip did not finish in time"),
        ] {
            let query = format!("live=100ms&lat=2ms&timeout=24ms&{query}");
            let report = faultline_lab_kit::cluster::live_report::<QuorumConfig>(
                &faultline_lab_kit::page_state::scene::parse(&query),
            );
            assert!(report.as_ref().is_some_and(|report| report.contains(sentence)), "{query}: {report:?}");
        }
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<QuorumConfig>();
    }

    #[test]
    fn a_sloppy_quorum_promises_no_overlap() {
        let warns = |query: &str| {
            QuorumConfig::from_query(&format!("{query}&r=2&w=2")).0.explain_settings() == strings::SLOPPY_OVERLAP
        };
        assert_eq!(["hints=on&spares=2", "hints=on&sloppy=on", "live=1s&hints=on&spares=1"].map(warns), [true; 3]);
        assert_eq!(["hints=on", "spares=2", "live=1s&hints=on"].map(warns), [false; 3]);
    }

    #[test]
    fn changing_n_leaves_the_past_alone() {
        let past = |first: u8, later: u8| {
            let faults = "do=166.4+crash+r0;175.3+crash+r1;220+restart+r0;229+restart+r1";
            let query = format!("live=400ms&n={first}&r=1&lat=6ms..7ms&timeout=24ms&{faults}&set=290ms+n={later}");
            let phases = faultline_lab_kit::scenario::live_params::phases(&QuorumConfig::from_query(&query).0);
            assert_eq!(phases.last().map(|(_, config)| config.n), Some(later));
            let model = QuorumConfig::simulate(&phases, Tick(400_000));
            let earlier = model.results.iter().filter(|result| result.returned < Tick(290_000));
            earlier.map(|result| (result.returned, result.status)).collect::<Vec<_>>()
        };
        for (first, later) in [(3, 9), (3, 12), (9, 10), (12, 3)] {
            assert_eq!(past(first, later), past(first, first), "from {first} to {later}");
        }
    }
}
