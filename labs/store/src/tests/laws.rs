//! Laws that hold at any setting of the lab.

use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::laws::case::{Case, each, numbers};
use faultline_lab_tests::laws::{self, Law, given};
use faultline_model::partitioning::store::{Epoch, RequestRecord, Status, StoreRun};
use faultline_model::units::tick::Tick;

use crate::StoreConfig;

const N_CASES: usize = 100;

const LAWS: &[Law] = &[
    Law {
        statement: "A request succeeds only through enough nodes that were running and reachable",
        check: |case| {
            let run = run(case);
            each(run.requests().iter().filter_map(|request| match request.result? {
                (returned, Status::Ok | Status::Stale) => Some(had_quorum(run.epochs(), request, returned)),
                _ => None,
            }))
        },
    },
    Law {
        statement: "A design whose reads are “never” stale has no stale read, also while a node joins",
        check: |case| {
            given(case.line("Stale reads:") == Some("never"))?;
            each(run(case).requests().iter().filter_map(|it| it.result).map(|(_, status)| status != Status::Stale))
        },
    },
    Law {
        statement: "Without faults, every request is answered, and a write takes the predicted time",
        check: |case| {
            given(case.keeps(&["do", "down", "cut", "lag", "join"]))?;
            let latency = case.figure("Write latency:")?;
            // A level that needs more replicas than there are has no latency.
            case.figure("Read latency:")?;
            let is_on_time = each(case.all_after("saved after ").map(|time| numbers(time)[0] == latency));
            Some(is_on_time == Some(true) && !case.says("refused") && !case.says("timed out"))
        },
    },
];

fn run(case: &Case) -> StoreRun {
    let config = StoreConfig::from_query(&case.query).0;
    StoreRun::new(&config.scenario, config.now())
}

fn had_quorum(epochs: &[Epoch], request: &RequestRecord, returned: Tick) -> bool {
    let first = epochs.iter().rposition(|epoch| epoch.from < request.invoked).unwrap_or_default();
    let reachable = |epoch: &Epoch| {
        let topology = epoch.cluster.topology();
        epoch.faults.reachable(topology, request.client.home(topology.n_regions()))
    };
    let during = epochs[first..].iter().take_while(|epoch| epoch.from <= returned);
    request.plan.quorum().is_met(during.map(reachable).fold(0, |all, nodes| all | nodes))
}

#[test]
fn every_law_holds_in_seeded_cases() {
    laws::check(LAWS, N_CASES, super::LIVE);
}

#[test]
fn the_manual_lists_every_law() {
    laws::check_manual(&[StoreConfig::LAB], LAWS);
}
