//! The laws of the labs that simulate a cluster.

use faultline::lab_kit::settings::setting::Config;
use faultline::lab_kit::sim::live_params::config_at;
use faultline::labs::quorum;
use faultline_model::ids::Endpoint;
use faultline_model::maths::latency::Latency;
use faultline_model::scenario::Action;
use faultline_model::tick::Tick;

use super::case::{Case, each, numbers};
use super::reachability::{n_reached, neighbours};
use super::requests::Request;
use super::{Law, faults, given};

const REPLICATED: &[&str] = &["quorum", "cap", "single_leader", "multi_leader", "raft", "families"];
const RAFT_RULES: &[&str] = &["newest", "first", "log", "vote", "match", "majority", "own"];
/// The settings that can make a cluster without faults too slow for its clients.
const TIMING: &[&str] = &[
    "lat", "loss", "timeout", "between", "lag", "maxlag", "service", "ping", "beat", "wait", "spread", "logs", "never",
];

pub const LAWS: &[Law] = &[
    Law {
        labs: REPLICATED,
        statement: "A request succeeds only through enough servers that were running and reachable",
        check: |case| {
            // Each month of the live bank is a run with a clock of its own.
            given(!case.says("Month 1:"))?;
            each(case.requests.iter().filter(|it| it.is_answered).map(|it| could_succeed(case, it)))
        },
    },
    Law {
        labs: REPLICATED,
        statement: "Without faults, and with timeouts that allow for the latency, every request is answered",
        check: |case| {
            given(case.faults().is_empty() && if case.lab == "quorum" { has_time(case) } else { case.keeps(TIMING) })?;
            each(case.requests.iter().filter(|it| !is_contended(case, it)).map(|it| it.is_answered))
        },
    },
    Law {
        labs: REPLICATED,
        statement: "A finite run's count of successes is that of its log",
        check: |case| {
            let n_done = case.all_after("Operations: ").map(|counts| numbers(counts)[1]).reduce(|sum, n| sum + n)?;
            Some(n_done == case.requests.iter().filter(|it| it.is_answered).count() as f64)
        },
    },
    Law {
        labs: &["quorum"],
        statement: "If reads are said to overlap writes, and the clocks agree, no read is stale",
        check: |case| {
            given(case.line("Read-write overlap:") == Some("yes") && case.is_steady() && !has_skew(case))?;
            Some(!has_stale_read(case, ""))
        },
    },
    Law {
        labs: &["quorum"],
        statement: "If writes are said to overlap, no two are said to miss each other",
        check: |case| {
            given(case.line("Write-write overlap:") == Some("yes") && case.is_steady())?;
            Some(!case.says("do not overlap"))
        },
    },
    Law {
        labs: &["quorum"],
        statement: "A single writer creates no siblings",
        check: |case| {
            given(case.is_live() && case.is_steady())?;
            each(
                case.all_after("  Ben got ").filter_map(|it| it.split(['.', ':']).next()).map(|it| !it.contains("and")),
            )
        },
    },
    Law {
        labs: &["quorum"],
        statement: "Requests survive as many crashes as the analysis says",
        check: |case| {
            let faults = case.faults();
            let has_only_crashes = faults.iter().all(|step| matches!(step.action, Action::Crash(_)));
            given(case.is_live() && case.is_steady() && has_time(case) && has_only_crashes && !faults.is_empty())?;
            let survived = numbers(case.line("Crashes survived:")?);
            let is_covered = |request: &&Request| faults.len() as f64 <= survived[usize::from(request.is_write)];
            each(case.requests.iter().filter(is_covered).map(|request| request.is_answered))
        },
    },
    Law {
        labs: &["cap"],
        statement: "CP has no stale read, lost write or overdraft",
        check: |case| {
            given(case.says("CP"))?;
            let is_overdrawn = case.all_after("the CP bank paid out ").any(|paid| numbers(paid)[0] > 100.0);
            let is_stale = case.all_after("CP gave ").any(|answer| answer.contains("instead of"));
            let counts = ["CP: Stale reads:", "CP: Acknowledged writes lost:"].map(|label| case.figure(label));
            Some(!is_overdrawn && !is_stale && counts.iter().flatten().all(|n| *n == 0.0))
        },
    },
    Law {
        labs: &["cap"],
        statement: "AP never waits for other servers",
        check: |case| each(case.all_after("  AP ").map(|it| !it.contains("the others") && !it.contains("majority"))),
    },
    Law {
        labs: &["raft"],
        statement: "With every rule on, no read is stale and no acknowledged write is lost",
        check: |case| {
            given(case.keeps(RAFT_RULES) && case.is_steady())?;
            Some(!has_stale_read(case, "") && !has_lost_write(case))
        },
    },
    Law {
        labs: &["single_leader"],
        statement: "Fully synchronous replication with fencing loses no acknowledged write",
        check: |case| {
            given(n_copies(case) == n_servers(case) && case.is_on("fencing") && case.is_steady())?;
            Some(!has_lost_write(case))
        },
    },
    Law {
        labs: &["single_leader"],
        statement: "Kafka's acks=all with its controller and fencing loses no acknowledged write, whatever the minimum",
        check: |case| {
            given(case.value("kafka") == "all" && case.keeps(&["failover", "majority", "fencing"]))?;
            Some(!has_lost_write(case))
        },
    },
    Law {
        labs: &["multi_leader"],
        statement: "Clock skew is blamed only if a clock is skewed",
        check: |case| given(!has_skew(case)).map(|()| !case.says("skew")),
    },
    Law {
        labs: &["multi_leader"],
        statement: "Siblings lose no write while the servers run",
        check: |case| {
            given(case.value("conflicts") != "lww" && case.is_steady() && !case.value("do").contains("crash"))?;
            Some(!has_lost_write(case))
        },
    },
    Law {
        labs: &["families"],
        statement: "With R + W > N and clocks that agree, the leaderless design has no stale read",
        check: |case| {
            given(case.number("r") + case.number("w") > 3.0 && case.is_steady() && !has_skew(case))?;
            Some(!has_stale_read(case, if case.is_live() { "Leaderless, " } else { "Leaderless: " }))
        },
    },
    Law {
        labs: &["membership"],
        statement: "No server is said to be found after a crash unless one has crashed",
        check: |case| {
            given(!case.value("do").contains("crash"))?;
            Some(!case.says("after the crash") && !case.says(" crashed: "))
        },
    },
];

fn n_servers(case: &Case) -> u8 {
    faults::n_servers(case.lab, case.is_live(), &|key| case.value(key).to_owned())
}

/// Returns the fewest servers that an acknowledged write is on in the single-leader lab.
fn n_copies(case: &Case) -> u8 {
    match case.value("kafka") {
        "off" => case.number("acks") as u8 + 1,
        "all" => case.number("minisr") as u8,
        _ => 1,
    }
}

fn has_skew(case: &Case) -> bool {
    case.value("do").contains("skew")
}

/// Returns whether the report shows a stale read in the system whose lines, or last sections, start with `system`.
fn has_stale_read(case: &Case, system: &str) -> bool {
    match case.is_live() {
        true => case.report.split_once(system).is_some_and(|(_, results)| results.contains("a stale read")),
        false => case.figure(&format!("{system}Stale reads:")).is_some_and(|n| n > 0.0),
    }
}

fn has_lost_write(case: &Case) -> bool {
    case.says("then lost") || case.figure("Acknowledged writes lost:").is_some_and(|n| n > 0.0)
}

fn uses_consensus(request: &Request) -> bool {
    ["CP: ", "Strong: "].contains(&request.system.as_str())
}

/// Returns whether a proposer may have been outbid by another.
fn is_contended(case: &Case, request: &Request) -> bool {
    let overlaps = |other: &&Request| {
        other.system == request.system && other.invoked <= request.returned && request.invoked <= other.returned
    };
    uses_consensus(request) && case.requests.iter().filter(overlaps).count() > 1
}

/// Returns whether the quorum lab loses no message, and its timeout covers the slowest round trips.
fn has_time(case: &Case) -> bool {
    const SERVICE_S: f64 = 0.003;
    let Ok(Latency::Constant(max) | Latency::Uniform { max, .. }) = case.value("lat").parse() else { return false };
    let n_trips = if case.value("repair") == "write-back" { 2.0 } else { 1.0 };
    let round_trips = quorum::Spec::from_query(&case.query).0.round_trips;
    let round_trip = if round_trips.is_empty() { max + max } else { round_trips.slowest() };
    case.keeps(&["loss"]) && case.seconds("timeout") > n_trips * (round_trip.0 as f64 / 1e6 + SERVICE_S)
}

fn could_succeed(case: &Case, request: &Request) -> bool {
    let n = n_servers(case);
    let size = |key| case.number(key) as u8;
    let n_needed = match (case.lab, request.system.as_str()) {
        ("quorum", _) => return had_quorum(case, request),
        _ if uses_consensus(request) => n / 2 + 1,
        (_, "CA: ") if request.is_write => n,
        _ if !case.is_steady() => 1,
        ("raft", _) if case.keeps(RAFT_RULES) => n / 2 + 1,
        ("single_leader", _) if request.is_write => n_copies(case),
        (_, "Single-leader: ") if request.is_write => size("acks") + 1,
        (_, "Leaderless: ") => size(if request.is_write { "w" } else { "r" }),
        _ => 1,
    };
    n_reached(request, &case.faults(), n) >= n_needed
}

fn had_quorum(case: &Case, request: &Request) -> bool {
    let initial = quorum::Spec::from_query(&case.query).0;
    // A change in the instant of a request comes after it.
    let config = request.invoked.0.checked_sub(1).map_or(initial.clone(), |at| config_at(&initial, Tick(at)));
    let hub = if case.is_live() { Endpoint::Client(request.client) } else { Endpoint::Replica(request.server) };
    let n_spares = if config.has_hints { config.spares } else { 0 };
    let reached = neighbours(hub, request, &case.faults(), config.n + n_spares);
    let has_stand_in = reached >> config.n != 0 || config.has_hints && config.counts_own_hints && reached != 0;
    let quorums = config.quorums();
    has_stand_in || if request.is_write { quorums.write } else { quorums.read }.is_met(reached)
}
