//! The laws that all replicated clusters obey, and what their own laws share.

use super::case::{Case, each, numbers};
use super::reachability::n_reached;
use super::requests::Request;
use super::{Law, faults, given};

/// The settings that can make a cluster without faults too slow for its clients.
const TIMING: &[&str] = &[
    "lat", "loss", "timeout", "between", "lag", "maxlag", "service", "ping", "beat", "wait", "spread", "logs", "never",
];

/// What the shared laws need to know about a lab's protocol.
pub trait Cluster {
    /// Returns the fewest servers that a request needs.
    fn n_needed(_: &Case, _: &Request) -> u8 {
        1
    }

    /// Returns whether a request could reach the servers that it needs.
    fn could_succeed(case: &Case, request: &Request) -> bool {
        n_reached(request, &case.faults(), n_servers(case)) >= Self::n_needed(case, request)
    }

    /// Returns whether a cluster without faults is quick enough for its clients.
    fn has_time(case: &Case) -> bool {
        case.keeps(TIMING)
    }
}

/// Returns the laws of every replicated cluster.
pub fn laws<C: Cluster>() -> [Law; 3] {
    [
        Law {
            statement: "A request succeeds only through enough servers that were running and reachable",
            check: |case| {
                // Each month of the live bank is a run with a clock of its own.
                given(!case.says("Month 1:"))?;
                each(case.requests.iter().filter(|it| it.is_answered).map(|it| C::could_succeed(case, it)))
            },
        },
        Law {
            statement: "Without faults, and with timeouts that allow for the latency, every request is answered",
            check: |case| {
                given(case.faults().is_empty() && C::has_time(case))?;
                each(case.requests.iter().filter(|it| !is_contended(case, it)).map(|it| it.is_answered))
            },
        },
        Law {
            statement: "A finite run's count of successes is that of its log",
            check: |case| {
                let n_done =
                    case.all_after("Operations: ").map(|counts| numbers(counts)[1]).reduce(|sum, n| sum + n)?;
                Some(n_done == case.requests.iter().filter(|it| it.is_answered).count() as f64)
            },
        },
    ]
}

pub fn n_servers(case: &Case) -> u8 {
    faults::n_servers(case.lab, case.is_live(), &|key| case.value(key).to_owned())
}

pub fn has_skew(case: &Case) -> bool {
    case.value("do").contains("skew")
}

/// Returns whether the report shows a stale read in the system whose lines, or last sections, start with `system`.
pub fn has_stale_read(case: &Case, system: &str) -> bool {
    match case.is_live() {
        true => case.report.split_once(system).is_some_and(|(_, results)| results.contains("a stale read")),
        false => case.figure(&format!("{system}Stale reads:")).is_some_and(|n| n > 0.0),
    }
}

pub fn has_lost_write(case: &Case) -> bool {
    case.says("then lost") || case.figure("Acknowledged writes lost:").is_some_and(|n| n > 0.0)
}

pub fn uses_consensus(request: &Request) -> bool {
    ["CP: ", "Strong: "].contains(&request.system.as_str())
}

/// Returns whether a proposer may have been outbid by another.
fn is_contended(case: &Case, request: &Request) -> bool {
    let overlaps = |other: &&Request| {
        other.system == request.system && other.invoked <= request.returned && request.invoked <= other.returned
    };
    uses_consensus(request) && case.requests.iter().filter(overlaps).count() > 1
}

#[test]
fn the_manual_lists_the_shared_laws() {
    struct AnyCluster;
    impl Cluster for AnyCluster {}

    let labs = ["quorum", "cap", "single_leader", "multi_leader", "raft", "families"];
    super::check_manual(&labs, &laws::<AnyCluster>());
}
