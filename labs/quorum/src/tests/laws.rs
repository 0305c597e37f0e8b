//! Laws that hold at any setting of the lab.

use faultline_lab_kit::scenario::live_params::config_at;
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{Case, each, numbers};
use faultline_lab_tests::laws::cluster::{self, Cluster, has_skew, has_stale_read};
use faultline_lab_tests::laws::reachability::neighbours;
use faultline_lab_tests::laws::requests::Request;
use faultline_lab_tests::laws::{self, Law, given};
use faultline_model::sim::latency::Latency;
use faultline_model::sim::scenario::Action;
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use crate::QuorumConfig;

const N_CASES: usize = 300;

const LAWS: &[Law] = &[
    Law {
        statement: "If reads are said to overlap writes, and the clocks agree, no read is stale",
        check: |case| {
            given(case.line("Read-write overlap:") == Some("yes") && case.is_steady() && !has_skew(case))?;
            Some(!has_stale_read(case, ""))
        },
    },
    Law {
        statement: "If writes are said to overlap, no two are said to miss each other",
        check: |case| {
            given(case.line("Write-write overlap:") == Some("yes") && case.is_steady())?;
            Some(!case.says("do not overlap"))
        },
    },
    Law {
        statement: "A single writer creates no siblings",
        check: |case| {
            given(case.is_live() && case.is_steady())?;
            each(
                case.all_after("  Ben got ").filter_map(|it| it.split(['.', ':']).next()).map(|it| !it.contains("and")),
            )
        },
    },
    Law {
        statement: "Requests survive as many crashes as the analysis says",
        check: |case| {
            let faults = case.faults();
            let has_only_crashes = faults.iter().all(|step| matches!(step.action, Action::Crash(_)));
            given(
                case.is_live()
                    && case.is_steady()
                    && QuorumConfig::has_time(case)
                    && has_only_crashes
                    && !faults.is_empty(),
            )?;
            let survived = numbers(case.line("Crashes survived:")?);
            let is_covered = |request: &&Request| faults.len() as f64 <= survived[usize::from(request.is_write)];
            each(case.requests.iter().filter(is_covered).map(|request| request.is_answered))
        },
    },
];

impl Cluster for QuorumConfig {
    /// Returns whether the quorum lab loses no message, and its timeout covers the slowest round trips.
    fn has_time(case: &Case) -> bool {
        const SERVICE_S: f64 = 0.003;
        let Ok(Latency::Constant(max) | Latency::Uniform { max, .. }) = case.value("lat").parse() else { return false };
        let n_trips = if case.value("repair") == "write-back" { 2.0 } else { 1.0 };
        let round_trips = QuorumConfig::from_query(&case.query).0.round_trips;
        let round_trip = if round_trips.is_empty() { max + max } else { round_trips.slowest() };
        case.keeps(&["loss"]) && case.seconds("timeout") > n_trips * (round_trip.0 as f64 / 1e6 + SERVICE_S)
    }

    fn could_succeed(case: &Case, request: &Request) -> bool {
        let initial = QuorumConfig::from_query(&case.query).0;
        // A change in the instant of a request comes after it.
        let config = request.invoked.0.checked_sub(1).map_or(initial.clone(), |at| config_at(&initial, Tick(at)));
        let hub = if case.is_live() { Endpoint::Client(request.client) } else { Endpoint::Replica(request.server) };
        let n_spares = if config.has_hints { config.spares } else { 0 };
        let reached = neighbours(hub, request, &case.faults(), config.n + n_spares);
        let has_stand_in = reached >> config.n != 0 || config.has_hints && config.counts_own_hints && reached != 0;
        let quorums = config.quorums();
        has_stand_in || if request.is_write { quorums.write } else { quorums.read }.is_met(reached)
    }
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(&[LAWS, &cluster::laws::<QuorumConfig>()].concat(), N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[QuorumConfig::LAB], LAWS);
}
