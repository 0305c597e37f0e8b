//! Live mode of the multi-leader lab: Ana writes in one data centre, Cleo writes in the other shortly afterwards, and
//! Ben reads from each in turn.
//!
//! Both writers draw their values from one counter, so the higher value is the later write.

use std::rc::Rc;

use faultline_lab_kit::cluster::{
    ClientHistory, ClusterLab, Counter, LiveStrings, Notation, Panel, READ_WRITE_GUARANTEES, REFUSED, RunViewModel,
    ServerView, TimeSeries, ValueCard, ValueStyle, client_history, explain_from_facts, trace_hops, with_clients,
};
use faultline_model::analysis::explain::{Elections, RunFacts};
use faultline_model::protocols::multi_leader::{Conflicts, MultiLeader};
use faultline_model::sim::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::sim::history::Value;
use faultline_model::sim::latency::Latency;
use faultline_model::sim::network::NetworkSetup;
use faultline_model::sim::scenario::ms;
use faultline_model::sim::trace::Trace;
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;
use faultline_platform::query_values::parse_builtin;
use faultline_viz::cluster::view_model::LabData;
use faultline_viz::names::Names;

use super::record::{Recorder, RunRecord};
use crate::settings::MultiConfig;
use crate::strings::REPLICA_NAMES;

/// One-way latency between a client and a replica.
const CLIENT_LATENCY: Tick = Tick::from_millis(5);
const CLIENT_TIMEOUT: Tick = Tick::from_millis(24);
/// Client ids.
const ANA: u8 = 0;
const BEN: u8 = 1;
const CLEO: u8 = 2;
const MERGE_NOTE: &str = "Carts and counters would merge. Overwrites of a number cannot, so both stay as siblings.";

impl ClusterLab for MultiConfig {
    const COUNTERS: &'static [Counter] = super::goals::COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel {
        let config = &phases[0].1;
        let phases: Vec<Phase<MultiLeader>> = phases.iter().map(|(from, config)| config.phase(*from)).collect();
        let key = parse_builtin("x");

        let mut servers: Vec<TimeSeries<ServerView>> = vec![TimeSeries::default(); 2];
        let is_up = true;
        for server in &mut servers {
            server.push(Tick::ZERO, replica_view(&[], is_up));
        }
        let mut recorder = Recorder::new(phases.iter().map(|phase| (phase.from, phase.protocol)).collect());
        let run = play(&config.live_setup(), &phases, until, &mut |moment| {
            recorder.observe(moment);
            if let Some(server) = servers.get_mut(usize::from(moment.replica)) {
                let versions = moment.state.stored_versions(key).iter();
                let mut values: Vec<i64> = versions.map(|version| Value::number(Some(&version.value))).collect();
                values.sort_unstable();
                server.push(moment.at, replica_view(&values, moment.is_up));
            }
        });

        let trace = Rc::new(run.trace);
        let facts = RunFacts::from_live(trace.clone(), &phases, Elections::default());
        let facts = Rc::new(facts.with_discards::<MultiLeader>(&run.replicas));
        let record = recorder.finish(&trace, facts.clone());
        view_model(trace, facts, servers, record)
    }

    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Cleo saved", "Ben got", "You"],
        label: "Two data centres with a leader each",
        hint: "Each leader acknowledges a write at once, and replicates it to the other leader afterwards.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };

    fn play_prompt(&self) -> Option<&'static str> {
        Some("Move Ana’s and Cleo’s writes closer together, or press the leaders’ link to cut it.")
    }

    fn explain_settings(&self) -> String {
        let knows = match self.latency {
            Latency::Constant(latency) if self.gap < latency => {
                format!("Replication needs at least {} ms, so the writes are concurrent.", ms(latency))
            }
            Latency::Constant(_) => "While the link works, Ana’s write reaches Rome before Cleo writes.".to_owned(),
            _ => "The writes are concurrent if Cleo’s reaches Rome before Ana’s.".to_owned(),
        };
        let then = match self.conflicts {
            Conflicts::LastWriteWins if self.gap == Tick::ZERO => "The later timestamp wins, and Rome wins a tie.",
            Conflicts::LastWriteWins => "In a conflict, the later timestamp wins.",
            Conflicts::Siblings => "A conflict leaves siblings until a writer has read both.",
            Conflicts::Merge => "Two overwrites cannot be merged, so both are kept.",
        };
        format!("{knows} {then}")
    }

    fn describe_change(key: &str, value: &str) -> (String, String) {
        match (key, value) {
            ("gap", "0ms") => ("Ana and Cleo now write at the same time.".to_owned(), "0 ms apart".to_owned()),
            ("gap", gap) => {
                let gap = gap.replace("ms", " ms");
                (format!("Cleo now writes {gap} after Ana."), format!("{gap} apart"))
            }
            (_, "lww") => ("Conflicts are now resolved by last write wins.".to_owned(), "LWW".to_owned()),
            (_, "merge") => (MERGE_NOTE.to_owned(), "Merge".to_owned()),
            _ => ("Conflicting writes are now kept as siblings.".to_owned(), "Siblings".to_owned()),
        }
    }
}

fn replica_view(values: &[i64], is_up: bool) -> ServerView {
    let cards = values.iter().map(|value| ValueCard::new(value, ValueStyle::Committed)).collect();
    ServerView { is_down: !is_up, notes: vec!["leader".to_owned()], cards, ..ServerView::default() }
}

impl MultiConfig {
    fn phase(&self, from: Tick) -> Phase<MultiLeader> {
        let protocol = MultiLeader { conflicts: self.conflicts, retry: Tick::from_millis(30), ..MultiLeader::new(2) };
        let key = parse_builtin("x");
        let round_request =
            |client, target, request, pause| RoundRequest { client, whom: target, key, request, after: None, pause };
        let turns = vec![
            round_request(ANA, RequestTarget::Replica(0), Request::Count, Tick::ZERO),
            round_request(CLEO, RequestTarget::Replica(1), Request::Count, self.gap + Tick::from_micros(100)),
            round_request(BEN, RequestTarget::RoundRobin(2), Request::Read, Tick::from_millis(25)),
        ];
        Phase {
            from,
            protocol,
            round: Round { turns, pause: Tick::from_millis(3), period: Tick::from_millis(39), ..Round::default() },
        }
    }

    fn live_setup(&self) -> Setup {
        let setup = with_clients(self.setup(), 3, CLIENT_LATENCY, CLIENT_TIMEOUT);
        Setup { n_replicas: 2, network: NetworkSetup { sites: None, ..setup.network }, ..setup }
    }
}

/// Builds the view model of a live run.
fn view_model(
    trace: Rc<Trace<MultiLeader>>,
    facts: Rc<RunFacts>,
    servers: Vec<TimeSeries<ServerView>>,
    record: RunRecord,
) -> RunViewModel {
    let hops = trace_hops(&*trace, Notation::counting_from(0)).collect();

    // The chart has the two writers above the reader.
    let row = |client| [0, 2, 1][usize::from(client)];
    let ClientHistory { ops, results, requests, speech, .. } = client_history(&facts, 0, 3, row, &REFUSED);

    let lab_data = LabData::new(Rc::new(record));
    let server_names = REPLICA_NAMES[0];
    let panel = Panel {
        server_names,
        hops,
        servers,
        requests,
        speech,
        facts: Some(facts.clone()),
        lab_data,
        ..Panel::default()
    };
    let explain = explain_from_facts(facts, Names(server_names), ops, |_| None);
    RunViewModel { panels: vec![panel], results, bands: Vec::new(), explain, traces: vec![trace] }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::MessageGlyph;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::run_cache::check_run_cache;

    use super::*;

    #[test]
    fn a_reply_carries_both_siblings() {
        let config =
            MultiConfig::from_query("live=200ms&followers=0&between=0ms&lat=10ms&do=&gap=0ms&conflicts=siblings").0;
        let model = MultiConfig::simulate(&[(Tick::ZERO, config)], Tick(200_000));
        assert!(
            model.panels[0]
                .hops
                .iter()
                .any(|hop| matches!(&hop.glyph, MessageGlyph::Reply(card) if card.text.contains(", ")))
        );
    }

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<MultiConfig>();
    }

    #[test]
    fn the_explanations_follow_the_latency() {
        let config = |more: &str| MultiConfig::from_query(&format!("live=200ms&followers=0&between=0ms&do=&{more}")).0;
        for (more, start) in [
            ("lat=15ms", "Replication needs at least 15 ms"),
            ("lat=2ms&gap=5ms", "While the link works"),
            ("lat=5ms..20ms", "The writes are concurrent if"),
        ] {
            assert!(config(more).explain_settings().starts_with(start), "{more}");
        }
        let model = MultiConfig::simulate(&[(Tick::ZERO, config("lat=15ms"))], Tick(200_000));
        let text: String = (0..model.results.len()).map(|nth| model.explain_at(nth, Tick::HOUR)).collect();
        assert!(text.contains("wrote concurrently") && !text.contains("out of contact"), "{text}");
    }
}
