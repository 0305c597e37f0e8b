//! Live mode of the multi-leader lab: Ana writes in one data centre, Cleo writes in the other shortly afterwards, and
//! Ben reads from each in turn.
//!
//! Both writers draw their values from one counter, so the higher value is the later write.

use std::rc::Rc;

use faultline_model::closed_loop::{Phase, Request, RequestTarget, Round, RoundRequest, play};
use faultline_model::explain::{Elections, RunFacts};
use faultline_model::history::Value;
use faultline_model::maths::latency::Latency;
use faultline_model::network::NetworkSetup;
use faultline_model::protocols::multi_leader::{Conflicts, Message, MultiLeader};
use faultline_model::scenario::{Action, Step, ms};
use faultline_model::tick::Tick;
use faultline_model::trace::Trace;
use faultline_model::world::Setup;
use yew::Html;

use super::settings::MultiConfig;
use super::timestamps::{self, Timestamps};
use crate::lab_kit::live::{
    Bubble, ClientHistory, ClientSlot, ClusterLayout, Counter, LiveLab, LiveStrings, LiveViewModel, MessageGlyph,
    Panel, Participant, READ_WRITE_GUARANTEES, REFUSED, Rect, ServerView, TimeSeries, UserActionKind, ValueCard,
    ValueStyle, client_history, explain_from_facts, message_hops, streak, trace_fingerprint, with_clients,
};
use crate::platform::query_values::parse_builtin;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::view_model::{AnyTrace, LabData};

/// One-way latency between a client and a replica.
const CLIENT_LATENCY: Tick = Tick(5_000);
const CLIENT_TIMEOUT: Tick = Tick(24_000);
/// Client ids.
const ANA: u8 = 0;
const BEN: u8 = 1;
const CLEO: u8 = 2;
const MERGE_NOTE: &str = "Carts and counters would merge. Overwrites of a number cannot, so both stay as siblings.";

impl LiveLab for MultiConfig {
    const STRINGS: &'static LiveStrings = &LiveStrings {
        rows: &["Ana saved", "Cleo saved", "Ben got", "You"],
        label: "Two data centres with a leader each, and Ben between them",
        hint: "Each leader acknowledges a write at once, and replicates it to the other leader afterwards.",
        guarantees: READ_WRITE_GUARANTEES,
        has_wide_marks: false,
        explains_every_result: false,
        time_scale: 1,
    };
    const COUNTERS: &'static [Counter] = &[
        ("lost_writes_without_faults", |attempt| {
            let is_fault_free = attempt.actions.iter().all(|action| matches!(action.kind, UserActionKind::Set(..)));
            u32::from(is_fault_free && attempt.has_lost_write(attempt.since))
        }),
        ("conflicts_without_loss", |attempt| {
            let results = attempt.results().filter(|result| result.is_read || result.lost_at.is_some());
            streak(results.map(|result| result.lost_at.is_none() && result.values[1].is_some()))
        }),
        ("lost_writes_with_skew", |attempt| {
            let has_skew = attempt.actions.iter().any(|action| match action.kind {
                UserActionKind::Step(Action::Skew(_, by)) => by != 0 && action.at >= attempt.since,
                _ => false,
            });
            u32::from(has_skew && attempt.has_lost_write(attempt.since))
        }),
    ];

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> LiveViewModel {
        let config = &phases[0].1;
        let phases: Vec<Phase<MultiLeader>> = phases.iter().map(|(from, config)| config.phase(*from)).collect();
        let key = parse_builtin("x");
        let mut servers: Vec<TimeSeries<ServerView>> = vec![TimeSeries::default(); 2];
        servers.iter_mut().for_each(|server| server.push(Tick::ZERO, replica_view(&[], true)));
        let mut stamps = Timestamps::default();
        let run = play(&config.live_setup(), &phases, until, &mut |moment| {
            let phase = phases.iter().rfind(|phase| phase.from <= moment.at);
            let is_used =
                phase.is_some_and(|phase| phase.protocol.conflicts == Conflicts::LastWriteWins) && moment.is_up;
            let stamp = moment.state.stored_versions(key).iter().map(|version| version.stamp.clock).max();
            stamps.record(moment.replica, moment.at, stamp.filter(|_| is_used));
            if let Some(server) = servers.get_mut(usize::from(moment.replica)) {
                let mut values: Vec<i64> = moment
                    .state
                    .stored_versions(key)
                    .iter()
                    .map(|version| Value::number(Some(&version.value)))
                    .collect();
                values.sort_unstable();
                server.push(moment.at, replica_view(&values, moment.is_up));
            }
        });
        let trace = Rc::new(run.trace);
        let facts = Rc::new(RunFacts::from_live(trace.clone(), &phases, Elections::default()));
        view_model(trace, facts, servers, stamps)
    }

    fn hash_traces(traces: &[AnyTrace]) -> String {
        trace_fingerprint::<MultiLeader>(&*traces[0])
    }

    fn layout(&self, _: &LiveViewModel, _: usize, _: Tick, is_tall: bool) -> ClusterLayout {
        cluster_layout(is_tall)
    }

    fn overlay(context: &OverlayContext) -> Html {
        timestamps::overlay(context)
    }

    fn explain_settings(&self) -> String {
        let knows = match self.latency {
            Latency::Constant(latency) if self.gap < latency => {
                format!("Replication needs at least {} ms, so the writes are concurrent.", ms(latency))
            }
            Latency::Constant(_) => "While the link works, Ana’s write reaches B before Cleo writes.".to_owned(),
            _ => "The writes are concurrent if Cleo’s reaches B before Ana’s.".to_owned(),
        };
        let then = match self.conflicts {
            Conflicts::LastWriteWins if self.gap == Tick::ZERO => "The later timestamp wins, and B wins a tie.",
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

    fn menu_actions(&self, server: u8, steps: &[Step]) -> Vec<(&'static str, Action)> {
        let skew = steps.iter().rev().find_map(|step| match step.deed {
            Action::Skew(skewed, by) if skewed == server => Some(by),
            _ => None,
        });
        match skew.unwrap_or_default() {
            0 => vec![
                ("Clock 5 s ahead", Action::Skew(server, 5_000_000)),
                ("Clock 5 s behind", Action::Skew(server, -5_000_000)),
            ],
            _ => vec![("Correct the clock", Action::Skew(server, 0))],
        }
    }
}

fn replica_view(values: &[i64], is_up: bool) -> ServerView {
    let cards = values.iter().map(|value| Some(ValueCard { value: *value, style: ValueStyle::Committed })).collect();
    ServerView { is_down: !is_up, notes: vec!["leader".to_owned()], cards, ..ServerView::default() }
}

impl MultiConfig {
    fn phase(&self, from: Tick) -> Phase<MultiLeader> {
        let protocol = MultiLeader { conflicts: self.conflicts, retry: Tick(30_000), ..MultiLeader::new(2) };
        let key = parse_builtin("x");
        let round_request =
            |client, target, request, pause| RoundRequest { client, whom: target, key, request, after: None, pause };
        let turns = vec![
            round_request(ANA, RequestTarget::Replica(0), Request::Count, Tick::ZERO),
            round_request(CLEO, RequestTarget::Replica(1), Request::Count, self.gap + Tick(100)),
            round_request(BEN, RequestTarget::InTurn(2), Request::Read, Tick(25_000)),
        ];
        Phase { from, protocol, round: Round { turns, pause: Tick(3_000), period: Tick(39_000), ..Round::default() } }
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
    stamps: Timestamps,
) -> LiveViewModel {
    let hops = message_hops(&trace, |message| match message {
        Message::Update { entry, .. } => {
            let value = Value::number(Some(&entry.version.value));
            Some((MessageGlyph::Value(ValueCard { value, style: ValueStyle::Latest }), true))
        }
        _ => None,
    });
    let row = |client| [0, 2, 1][usize::from(client)];
    let ClientHistory { ops, results, requests, speech, .. } = client_history(&facts, 0, 3, row, REFUSED);
    let lab_data = LabData::new(stamps);
    LiveViewModel {
        panels: vec![Panel {
            hops,
            servers,
            requests,
            speech,
            facts: Some(facts.clone()),
            lab_data,
            ..Panel::default()
        }],
        results,
        bands: Vec::new(),
        explain: explain_from_facts(facts, ops, |_| None),
        traces: vec![trace],
    }
}

/// Lays out one data centre on each side, with Ben below and between them.
fn cluster_layout(is_tall: bool) -> ClusterLayout {
    let mut layout = ClusterLayout { is_narrow: is_tall, ..ClusterLayout::default() };
    let (ana, ben, cleo) = (Participant::Client(ANA), Participant::Client(BEN), Participant::Client(CLEO));
    let (a, b) = (Participant::Server(0), Participant::Server(1));
    if is_tall {
        layout.size = (390.0, 340.0);
        layout.clients = vec![
            Some(ClientSlot {
                at: (34.0, 48.0),
                scale: 0.68,
                bubble: Bubble::new((72.0, 20.0), (112.0, 48.0), 15.0, (62.0, 46.0)),
            }),
            Some(ClientSlot {
                at: (108.0, 300.0),
                scale: 0.72,
                bubble: Bubble::new((154.0, 278.0), (150.0, 50.0), 16.5, (142.0, 304.0)),
            }),
            Some(ClientSlot {
                at: (232.0, 48.0),
                scale: 0.68,
                bubble: Bubble::new((270.0, 20.0), (112.0, 48.0), 15.0, (260.0, 46.0)),
            }),
        ];
        layout.servers = vec![Rect::new((88.0, 156.0), (148.0, 76.0)), Rect::new((302.0, 156.0), (148.0, 76.0))];
        layout.sites = vec![
            (Rect::new((96.0, 117.0), (182.0, 218.0)), "Oslo", false),
            (Rect::new((294.0, 117.0), (182.0, 218.0)), "Rome", true),
        ];
        layout.stems = "M52 74h14q10 0 10 10M250 74h14q10 0 10 10".to_owned();
        layout.add_link(ana, a, [(76.0, 84.0), (76.0, 96.0), (64.0, 104.0), (64.0, 118.0)], false);
        layout.add_link(cleo, b, [(274.0, 84.0), (274.0, 96.0), (274.0, 104.0), (274.0, 118.0)], false);
        layout.add_link(a, b, [(162.0, 160.0), (180.0, 160.0), (210.0, 160.0), (228.0, 160.0)], true);
        layout.add_link(ben, a, [(98.0, 270.0), (98.0, 250.0), (98.0, 220.0), (98.0, 194.0)], false);
        layout.add_link(ben, b, [(122.0, 270.0), (130.0, 240.0), (290.0, 256.0), (290.0, 194.0)], false);
        return layout;
    }
    layout.size = (900.0, 392.0);
    layout.clients = vec![
        Some(ClientSlot {
            at: (86.0, 154.0),
            scale: 1.05,
            bubble: Bubble::new((18.0, 42.0), (150.0, 58.0), 20.0, (86.0, 108.0)),
        }),
        Some(ClientSlot {
            at: (450.0, 302.0),
            scale: 1.05,
            bubble: Bubble::new((524.0, 272.0), (164.0, 66.0), 21.0, (502.0, 306.0)),
        }),
        Some(ClientSlot {
            at: (814.0, 154.0),
            scale: 1.05,
            bubble: Bubble::new((732.0, 42.0), (150.0, 58.0), 20.0, (770.0, 112.0)),
        }),
    ];
    layout.servers = vec![Rect::new((286.0, 132.0), (196.0, 108.0)), Rect::new((614.0, 132.0), (196.0, 108.0))];
    layout.ports = vec![(146.0, 150.0), (754.0, 150.0), (424.0, 258.0), (476.0, 258.0)];
    layout.sites = vec![
        (Rect::new((201.0, 130.0), (390.0, 244.0)), "Oslo", false),
        (Rect::new((699.0, 130.0), (390.0, 244.0)), "Rome", true),
    ];
    layout.add_link(ana, a, [(146.0, 150.0), (160.0, 150.0), (174.0, 150.0), (188.0, 150.0)], false);
    layout.add_link(cleo, b, [(754.0, 150.0), (740.0, 150.0), (726.0, 150.0), (712.0, 150.0)], false);
    // The gap between the servers is narrower than the label of a partition.
    layout.label_spots.push((Anchor::Link(layout.links.len()), Some((450.0, 40.0))));
    layout.add_link(a, b, [(384.0, 132.0), (420.0, 132.0), (480.0, 132.0), (516.0, 132.0)], true);
    layout.add_link(ben, a, [(424.0, 258.0), (420.0, 214.0), (300.0, 262.0), (300.0, 186.0)], false);
    layout.add_link(ben, b, [(476.0, 258.0), (480.0, 214.0), (600.0, 262.0), (600.0, 186.0)], false);
    layout
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::live::testing::check_run_cache;
    use crate::lab_kit::settings::setting::Config;

    #[test]
    fn a_reply_carries_both_siblings() {
        let config =
            MultiConfig::from_query("live=200ms&followers=0&between=0ms&lat=10ms&do=&gap=0ms&conflicts=siblings").0;
        let model = MultiConfig::simulate(&[(Tick::ZERO, config)], Tick(200_000));
        assert!(
            model.panels[0]
                .hops
                .iter()
                .any(|hop| matches!(hop.glyph, MessageGlyph::Siblings([one, other]) if one != other))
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
