//! Runs a configuration: the same requests, faults and RNG seed under each system.

pub mod acts;
pub mod bank;
pub mod challenge;
pub mod discards;
pub mod finite;
mod goals;
mod live;
pub mod numbers;
pub mod register;
mod responses;
pub mod verdict;
mod why;

use std::ops::Range;

use faultline_lab_kit::cluster::TimeSeries;
use faultline_lab_kit::cluster::finite::experiment::fingerprint;
use faultline_lab_kit::cluster::tabs::client_stats::ClientStats;
use faultline_lab_kit::cluster::tabs::conflicts::CausalProtocol;
use faultline_model::analysis::checks::{Finding, Property};
use faultline_model::analysis::counterexample::SearchSpec;
use faultline_model::analysis::fault_state::FaultState;
use faultline_model::protocols::leaderless::Conflicts;
use faultline_model::sim::history::{Command, Operation};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::scenario::Action;
use faultline_model::sim::trace::{DeliveryStatus, EventKind};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::sides::ServersNeeded;

use self::discards::Discard;
use self::verdict::Response;
use super::settings::{CapConfig, SERVER_NAMES, Side};

/// The runs of the displayed systems, from left to right.
#[derive(Clone, PartialEq)]
pub struct CapRun {
    pub sides: Vec<SideRun>,
}

/// The runs of all systems, whether displayed or not.
pub struct AllRuns {
    pub cp: SideRun,
    pub ap: SideRun,
    pub ca: SideRun,
    pub weak: SideRun,
    /// CP and AP without faults.
    pub fault_free: (SideRun, SideRun),
}

/// The scenario's run under one system.
#[derive(Clone, PartialEq)]
pub struct SideRun {
    pub side: Side,
    pub stats: ClientStats,
}

/// What the lab's own views need of a system's run. It is the lab data of a panel.
#[derive(Default)]
pub struct SystemData {
    /// Sorted by the time of the response.
    pub responses: Vec<Response>,
    pub discards: Vec<Discard>,
    /// The latency between servers, if it is worth a label.
    pub latency: Option<Tick>,
}

impl SystemData {
    /// Creates the data of a run without discards. Latencies are labelled from 20 ms.
    pub fn new(latency: Latency, mut responses: Vec<Response>) -> SystemData {
        responses.sort_by_cached_key(|response| response.returned);
        let latency = match latency {
            Latency::Constant(latency) if latency >= Tick::from_millis(20) => Some(latency),
            _ => None,
        };
        SystemData { responses, discards: Vec::new(), latency }
    }
}

impl Side {
    /// Has the picture say from a time on which sides of a partition work under this system.
    pub fn servers_needed_from(self, at: Tick) -> TimeSeries<ServersNeeded> {
        let needed = match self {
            Side::Cp | Side::Strong => ServersNeeded::Majority,
            Side::Ap | Side::Eventual | Side::Weak => ServersNeeded::One,
            Side::Ca => ServersNeeded::All,
        };
        TimeSeries::from_iter([(at, needed)])
    }
}

/// Which of C, A and P a run exhibited.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CapProperties {
    /// Whether the history is linearizable.
    pub is_consistent: Finding,
    /// Whether every request that reached a replica which stayed up was answered.
    pub is_available: bool,
    /// Whether a cut link dropped any message.
    pub was_cut: bool,
    /// Whether the network was partitioned at any time.
    pub was_partitioned: bool,
}

impl CapRun {
    /// Runs the displayed systems.
    pub fn new(config: &CapConfig) -> CapRun {
        CapRun { sides: config.show.sides().iter().map(|side| SideRun::new(config, *side)).collect() }
    }

    /// Returns the combined fingerprint of all runs.
    pub fn fingerprint(&self) -> String {
        fingerprint(self.sides.iter().map(|side| &side.stats.experiment))
    }
}

impl AllRuns {
    /// Runs all systems.
    pub fn new(config: &CapConfig) -> AllRuns {
        let fault_free = config.without_faults();
        AllRuns {
            cp: SideRun::new(config, Side::Cp),
            ap: SideRun::new(config, Side::Ap),
            ca: SideRun::new(config, Side::Ca),
            weak: SideRun::new(config, Side::Weak),
            fault_free: (SideRun::new(&fault_free, Side::Cp), SideRun::new(&fault_free, Side::Ap)),
        }
    }

    /// Returns one system's run. The eventual and strong levels are AP and CP.
    pub fn side(&self, side: Side) -> SideRun {
        let run = match side {
            Side::Cp | Side::Strong => &self.cp,
            Side::Ap | Side::Eventual => &self.ap,
            Side::Ca => &self.ca,
            Side::Weak => &self.weak,
        };
        SideRun { side, ..run.clone() }
    }
}

/// Returns the counterexample search for a property of `protocol` under these settings.
pub fn search_spec<P: Protocol>(protocol: P, config: &CapConfig, property: Property) -> SearchSpec<P> {
    SearchSpec::new(protocol, config.setup(), config.nodes, property)
}

/// Returns the closed-form latency of CP and AP, or `None` unless every message has the same delay.
///
/// Both include the client's round trip. CP adds two round trips to a majority: prepare and accept.
pub fn exact_latency(config: &CapConfig) -> Option<(Tick, Tick)> {
    let is_slowed = config.scenario.steps.iter().any(|step| matches!(step.action, Action::Slow(..)));
    let client = Tick(2 * config.setup().network.client_delay.0);
    match config.latency {
        Latency::Constant(one_way) if !is_slowed => Some((client + Tick(4 * one_way.0), client)),
        _ => None,
    }
}

impl SideRun {
    /// Runs one system.
    pub fn new(config: &CapConfig, side: Side) -> SideRun {
        match side {
            Side::Cp | Side::Strong => Self::simulate(&config.consensus(), config, side),
            _ => Self::simulate(&config.leaderless(side), config, side),
        }
    }

    fn simulate<P: CausalProtocol>(protocol: &P, config: &CapConfig, side: Side) -> SideRun {
        let mut stats =
            ClientStats::simulate(protocol, &config.setup(), config.nodes, config.merge == Conflicts::Merge);
        stats.experiment = stats.experiment.with_server_names(SERVER_NAMES);
        SideRun { side, stats }
    }

    /// Returns the intervals during which the network was partitioned, as [`FaultState`] defines it.
    pub fn partitions(&self) -> Vec<Range<Tick>> {
        let recording = &*self.stats.experiment.recording;
        let mut intervals = Vec::new();
        let mut since = None;
        for event in recording.events().iter().filter(|event| matches!(event.kind, EventKind::Step(_))) {
            let is_partitioned = FaultState::at(recording.steps(), event.at).is_partitioned(recording.n_replicas());
            match (since, is_partitioned) {
                (None, true) => since = Some(event.at),
                (Some(start), false) => {
                    intervals.push(start..event.at);
                    since = None;
                }
                _ => {}
            }
        }
        intervals.extend(since.map(|start| start..recording.end()));
        intervals
    }

    /// Returns how many messages the cut links dropped.
    pub fn n_dropped(&self) -> usize {
        self.stats
            .experiment
            .recording
            .messages()
            .iter()
            .filter(|record| record.status == DeliveryStatus::Partitioned)
            .count()
    }

    /// Returns the sum of all successful withdrawals.
    pub fn paid_out(&self) -> u64 {
        let paid = |operation: &Operation| match operation.command {
            Command::Withdraw(amount) if operation.outcome.is_done() => u64::from(amount),
            _ => 0,
        };
        self.stats.operations().iter().map(paid).sum()
    }

    /// Returns which of C, A and P the run exhibited.
    pub fn properties(&self) -> CapProperties {
        let finding =
            |property| self.stats.experiment.verdict(property).map_or(Finding::Holds, |verdict| verdict.finding);
        CapProperties {
            is_consistent: finding(Property::Linearizable),
            is_available: finding(Property::Available) == Finding::Holds,
            was_cut: self.n_dropped() > 0,
            was_partitioned: !self.partitions().is_empty(),
        }
    }
}

#[cfg(test)]
mod tests {
    use expect_test::{Expect, expect};
    use faultline_lab_kit::cluster::tabs::client_stats::Latencies;
    use faultline_lab_kit::cluster::tabs::conflicts::Conflict;
    use faultline_lab_kit::cluster::tabs::strings;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::counterexample::{check_shortest_run_cards, violated_properties};
    use faultline_model::protocols::caspaxos::CasPaxos;
    use faultline_model::protocols::leaderless::Leaderless;
    use faultline_viz::cluster::rift::Rift;

    use super::*;

    fn config(query: &str) -> CapConfig {
        CapConfig::from_query(&faultline_platform::query::encode_query(query)).0
    }

    #[test]
    fn latency_matches_the_closed_form() {
        for (query, cp_ms, ap_ms) in [("", 22, 2), ("lat=11ms&timeout=200ms", 46, 2), ("nodes=5&lat=0ms", 2, 2)] {
            let scenario = config("do=0 write c0 x=1;200 read c1 x;400 add c2 y=milk").scenario;
            let config = CapConfig { scenario, ..config(query) };
            let runs = AllRuns::new(&config);
            let (cp, ap) = exact_latency(&config).expect("the latency is constant");
            assert_eq!((cp, ap), (Tick(cp_ms * 1_000), Tick(ap_ms * 1_000)), "{query}");
            let both = |time| Some(Latencies { median: time, slowest: time });
            assert_eq!((runs.cp.stats.latency, runs.ap.stats.latency), (both(cp), both(ap)), "{query}");
        }
        assert_eq!(exact_latency(&config("lat=2ms..8ms")), None);
        assert_eq!(exact_latency(&config("do=0 slow r1 30")), None);
    }

    fn cp_spec(config: &CapConfig, property: Property) -> SearchSpec<CasPaxos> {
        search_spec(config.consensus(), config, property)
    }

    fn ap_spec(config: &CapConfig, property: Property) -> SearchSpec<Leaderless> {
        search_spec(config.leaderless(Side::Ap), config, property)
    }

    #[test]
    fn cp_and_ap_violate_different_properties() {
        let cp =
            violated_properties::<CapConfig, _>("", cp_spec, |config| SideRun::new(config, Side::Cp).stats.experiment);
        assert_eq!(cp, [Property::Converged, Property::Available]);
        let ap =
            violated_properties::<CapConfig, _>("", ap_spec, |config| SideRun::new(config, Side::Ap).stats.experiment);
        use Property::{Linearizable, NoAckedWriteLost, NoStaleRead, ReadYourWrites};
        assert_eq!(ap, [NoAckedWriteLost, NoStaleRead, ReadYourWrites, Linearizable]);
    }

    #[test]
    fn shortest_run_cards_match_the_search() {
        check_shortest_run_cards::<CapConfig, _>(&[("least-refused", Property::Available)], cp_spec);
    }

    #[test]
    fn each_request_has_a_counterpart_in_the_other_run() {
        // Under CP the refusal keeps c2 busy, so its second request starts later.
        let run = CapRun::new(&config("do=0 partition r0 r1 | r2;10 read c2 x;20 write c2 x=1;30 write c0 x=2"));
        let [cp, ap] = run.sides.as_slice() else { panic!("CP and AP") };
        for operation in cp.stats.operations() {
            let counterpart = ap.stats.counterpart(operation, cp.stats.operations()).expect("the same requests");
            assert_eq!((counterpart.client, &counterpart.command), (operation.client, &operation.command));
        }
        assert_ne!(cp.stats.operations()[1].command, ap.stats.operations()[1].command);
    }

    #[test]
    fn consistency_levels_reuse_the_same_systems() {
        let config = config("side=levels");
        let (direct, runs) = (CapRun::new(&config), AllRuns::new(&config));
        let reused = CapRun { sides: config.show.sides().iter().map(|side| runs.side(*side)).collect() };
        assert_eq!(direct.fingerprint(), reused.fingerprint());
        let names = |run: &CapRun| run.sides.iter().map(|side| side.side).collect::<Vec<_>>();
        assert_eq!(names(&direct), [Side::Weak, Side::Eventual, Side::Strong]);
        assert_eq!(names(&direct), names(&reused));
    }

    #[test]
    fn ap_converges_and_weak_consistency_does_not() {
        let runs = AllRuns::new(&config("do=10 partition r0 r1 | r2;20 write c0 x=1;100 heal;250 read c2 x"));
        assert!(runs.weak.stats.experiment.violates(Property::Converged));
        assert!(!runs.ap.stats.experiment.violates(Property::Converged));
        assert_eq!(
            (runs.weak.stats.n_violations(Property::NoStaleRead), runs.ap.stats.n_violations(Property::NoStaleRead)),
            (1, 0)
        );
    }

    const PARTITION: &str = "do=30 partition r0 c0 | r1 r2 c1";

    fn side(query: &str, side: Side) -> SideRun {
        SideRun::new(&CapConfig::from_query(&faultline_platform::query::encode_query(query)).0, side)
    }

    fn check_conflicts(query: &str, expect: Expect) {
        let run = side(query, Side::Ap);
        let sentence = |conflict: &Conflict| strings::conflict(conflict, run.stats.operations());
        // One line for the writes and one for the resolution.
        expect.assert_eq(&run.stats.conflicts.iter().map(sentence).collect::<Vec<_>>().join("\n").replace(": ", ":\n"));
    }

    #[test]
    fn concurrent_writes_lose_one_or_become_siblings() {
        let both = format!("{PARTITION};40 write c0 x=2;41 write c1 x=3");
        check_conflicts(
            &format!("{both};110 heal"),
            expect![[r#"
            c0 write x=2 and c1 write x=3 did not know of each other:
            c0 write x=2 was acknowledged and is lost"#]],
        );
        check_conflicts(
            &format!("merge=siblings&{both};110 heal"),
            expect![[r#"
            c0 write x=2 and c1 write x=3 did not know of each other:
            both are kept as siblings"#]],
        );
        check_conflicts(
            &both,
            expect![[r#"
            c0 write x=2 and c1 write x=3 did not know of each other:
            the replicas still differ"#]],
        );
    }

    #[test]
    fn sets_are_merged() {
        check_conflicts(
            "story=cart&merge=merge",
            expect![[r#"
            c0 add cart=bread and c2 add cart=eggs did not know of each other:
            both are in the merged value"#]],
        );
    }

    #[test]
    fn a_later_concurrent_write_overwrites_the_earlier() {
        check_conflicts(
            &format!("{PARTITION};40 write c0 x=2;60 write c1 x=3;110 heal"),
            expect![[r#"
                c0 write x=2 and c1 write x=3 did not know of each other:
                c0 write x=2 was acknowledged and is lost"#]],
        );
        check_conflicts(
            &format!("{PARTITION};40 write c0 x=2;60 write c1 x=3;110 heal;300 write c0 x=4"),
            expect![[r#"
            c0 write x=2 and c1 write x=3 did not know of each other:
            a later write replaced both"#]],
        );
    }

    #[test]
    fn causally_ordered_writes_do_not_conflict() {
        check_conflicts("do=0 write c0 x=1;30 write c1 x=2;60 write c2 x=3", expect![[""]]);
        check_conflicts(&format!("{PARTITION};40 write c0 x=2;41 write c1 y=3;110 heal"), expect![[""]]);
    }

    #[test]
    fn consensus_has_no_conflicts() {
        for seed in 0..40 {
            let steps =
                "0..90/9 write c0 x;3..90/7 write c1 x;5..90/8 write c2 x;50 partition r0 c0 | r1 r2 c1 c2;70 heal";
            let run = side(&format!("lat=1ms..8ms&timeout=100ms&seed={seed}&do={steps}"), Side::Cp);
            let n_done = run.stats.operations().iter().filter(|operation| operation.outcome.is_done()).count();
            assert!(n_done > 3, "seed {seed}: {n_done} done");
            assert_eq!(run.stats.conflicts.as_ref(), [], "seed {seed}");
        }
    }

    #[test]
    fn the_picture_follows_the_first_partition_into_two_sides() {
        for (steps, expected) in [
            ("", 4),
            ("5 partition r0 r1 c0 | r2 r3 r4 r5 r6 c1", 2),
            ("5 partition r6 | r0 r1 r2 r3 r4 r5", 6),
            ("5 partition r0 | r1;9 partition r0 r1 r2 | r3 r4 r5 r6", 3),
            ("5 partition r0 r2 | r1 r3 r4 r5 r6", 2),
        ] {
            let run = super::finite::finite_run(&config(&format!("nodes=7&do={steps}")), false);
            let layout = &run.layouts[0];
            let has_knob = |rift: &&Rift| layout.partition_knob.is_some_and(|(x, _)| x == rift.ends[0].0);
            assert_eq!(layout.rifts.iter().find(has_knob).map(|rift| rift.sides[0].len()), Some(expected), "{steps}");
        }
    }

    #[test]
    fn every_story_costs_cp_availability_and_ap_consistency_at_every_size() {
        for (nodes, story) in (2..=7).flat_map(|nodes| ["register", "bank", "cart"].map(|story| (nodes, story))) {
            let config = config(&format!("nodes={nodes}&story={story}"));
            let [cp, ap] = [Side::Cp, Side::Ap].map(|side| SideRun::new(&config, side).properties());
            assert_eq!(config.nodes, nodes);
            assert_eq!((cp.is_consistent, cp.is_available), (Finding::Holds, false), "{nodes} {story}");
            assert_eq!((ap.is_consistent, ap.is_available), (Finding::Violated, true), "{nodes} {story}");
        }
    }
}
