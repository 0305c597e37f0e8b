//! Live mode of the CAP lab: its strings. [`super::register`] and [`super::bank`] simulate its two workloads.

use std::rc::Rc;

use faultline_lab_kit::cluster::finite::experiment::combined_fingerprint;
use faultline_lab_kit::cluster::{ClientResult, ClusterLab, Counter, Guarantee, LiveStrings, OpStatus, RunViewModel};
use faultline_model::sim::trace::Recording;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::clients::Summarise;

use super::{bank, register};
use crate::settings::{CapConfig, LIVE_NODES, Side, Workload};

const GUARANTEES: &[Guarantee] = &[
    ("[Consistency](term:consistency): every request sees the latest write", |result, _| {
        result.status == OpStatus::Anomaly
    }),
    ("[Availability](term:availability): every running server answers", |result, _| result.has_refusal),
];

const REGISTER: LiveStrings = LiveStrings {
    rows: &["Ana wrote", "CP answered", "AP answered", "You"],
    label: "Ana writes to one of three servers, and Ben reads from another",
    hint: "Press the scissors to partition the network, or press a server to crash it.",
    guarantees: GUARANTEES,
    has_wide_marks: false,
    explains_every_result: true,
    time_scale: 1,
};

const BANK: LiveStrings = LiveStrings {
    rows: &["CP bank", "AP bank", "You"],
    label: "A bank with three servers",
    has_wide_marks: true,
    ..REGISTER
};

/// A live run has three servers, whatever `nodes` says for finite ones.
fn with_live_nodes(config: &CapConfig) -> CapConfig {
    CapConfig { nodes: LIVE_NODES, ..config.clone() }
}

impl ClusterLab for CapConfig {
    const COUNTERS: &'static [Counter] = super::goals::COUNTERS;

    fn simulate(phases: &[(Tick, Self)], until: Tick) -> RunViewModel {
        match phases[0].1.workload {
            Workload::Value => register::simulate(&with_live_nodes(&phases[0].1), until),
            Workload::Bank => {
                let phases: Vec<_> = phases.iter().map(|(from, config)| (*from, with_live_nodes(config))).collect();
                bank::simulate(&phases, until)
            }
        }
    }

    fn hash_traces(traces: &[Rc<dyn Recording>]) -> String {
        combined_fingerprint(traces.iter().map(|trace| trace.fingerprint()))
    }

    const STRINGS: &'static LiveStrings = &REGISTER;

    fn strings(&self) -> &'static LiveStrings {
        match (self.workload, self.show.live_sides()) {
            _ if self.scenario.live.until.is_none() => &LiveStrings { label: "The servers and their clients", ..BANK },
            (Workload::Value, [Side::Cp]) => &LiveStrings { rows: &["Ana wrote", "CP answered", "You"], ..REGISTER },
            (Workload::Value, [_]) => &LiveStrings { rows: &["Ana wrote", "AP answered", "You"], ..REGISTER },
            (Workload::Value, _) => &REGISTER,
            (Workload::Bank, [Side::Cp]) => &LiveStrings { rows: &["CP bank", "You"], ..BANK },
            (Workload::Bank, [_]) => &LiveStrings { rows: &["AP bank", "You"], ..BANK },
            (Workload::Bank, _) => &BANK,
        }
    }

    fn play_prompt(&self) -> Option<&'static str> {
        Some("Free play: press a server to crash it, or a link to cut it.")
    }

    fn explain_settings(&self) -> String {
        "Each month begins with 100 in the account. Ana withdraws first, and Ben a moment later.".to_owned()
    }

    fn describe_change(_: &str, value: &str) -> (String, String) {
        (format!("From next month, Ana and Ben each withdraw {value}."), format!("{value} each"))
    }

    fn summariser(&self) -> Summarise {
        match (self.workload, self.scenario.live.until) {
            (Workload::Bank, Some(_)) => |months, _| counters(months, &[OVERDRAFTS, FAILED_MONTHS], "no overdrafts"),
            _ => |results, _| counters(results, &[STALE_READS, REFUSALS, TIMEOUTS], "no failed requests"),
        }
    }

    fn rows_of_systems(&self) -> &'static [(&'static str, u8)] {
        match (self.workload, self.show.live_sides()) {
            (_, [_]) => &[],
            (Workload::Value, _) => &[("CP", 1), ("AP", 2)],
            (Workload::Bank, _) => &[("CP bank", 0), ("AP bank", 1)],
        }
    }
}

/// Something that is counted under the picture.
struct Tally {
    counts: fn(&ClientResult) -> bool,
    /// The singular and the plural.
    nouns: [&'static str; 2],
    term: &'static str,
}

const STALE_READS: Tally = Tally {
    counts: |result| result.status == OpStatus::Anomaly,
    nouns: ["stale read", "stale reads"],
    term: "stale-read",
};
const REFUSALS: Tally = Tally { counts: |result| result.has_refusal, nouns: ["refusal", "refusals"], term: "cp" };
const TIMEOUTS: Tally = Tally {
    counts: |result| result.status == OpStatus::Failed && !result.has_refusal,
    nouns: ["timeout", "timeouts"],
    term: "time-out",
};
const OVERDRAFTS: Tally = Tally { nouns: ["overdraft", "overdrafts"], ..STALE_READS };
const FAILED_MONTHS: Tally =
    Tally { nouns: ["month with a failed request", "months with a failed request"], ..REFUSALS };

/// Words the tallies that are not zero, or returns `nothing` if all are.
fn counters(results: &[ClientResult], tallies: &[Tally], nothing: &str) -> Vec<(String, bool)> {
    let mut parts = Vec::new();
    for Tally { counts, nouns: [one, many], term } in tallies {
        let n = results.iter().filter(|result| counts(result)).count();
        if n == 0 {
            continue;
        }
        if !parts.is_empty() {
            parts.push((" · ".to_owned(), false));
        }
        parts.push((format!("[{n} {}](term:{term})", if n == 1 { one } else { many }), true));
    }
    if parts.is_empty() { vec![(nothing.to_owned(), false)] } else { parts }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene;
    use faultline_lab_kit::scenario::SimConfig;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_lab_tests::run_cache::check_run_cache;

    use super::*;

    #[test]
    fn live_view_matches_a_replay_of_its_url() {
        check_run_cache::<CapConfig>();
    }

    #[test]
    fn a_failure_after_a_partition_has_healed_does_not_blame_the_network() {
        let failures = |timeout: u64| {
            let config: CapConfig = scene::parse(&format!(
                "live=1s&side=cp&workload=value&lat=3ms&timeout={timeout}ms&do=69 partition r0 r1 | r2;140 heal"
            ));
            let model = CapConfig::simulate(&[(Tick::ZERO, config)], Tick(600_000));
            let results = model.results.iter().enumerate();
            let late =
                results.filter(|(_, result)| result.status == OpStatus::Failed && result.invoked > Tick(140_000));
            late.map(|(nth, _)| model.explain_at(nth, Tick::HOUR)).collect::<Vec<_>>()
        };
        let hurried = failures(14);
        assert!(!hurried.is_empty() && hurried.iter().all(|it| it.contains("had fallen behind")), "{hurried:?}");
        assert_eq!(failures(24), [""; 0]);
    }

    #[test]
    fn the_counters_include_the_timeouts_of_both_systems() {
        let counted = |steps: &str| {
            let config: CapConfig = scene::parse(&format!("live=1s&workload=value&lat=3ms&timeout=14ms&do={steps}"));
            let (model, now) = (CapConfig::simulate(&[(Tick::ZERO, config.clone())], Tick(96_000)), Tick(96_000));
            let parts = config.summariser()(&model.results[..model.n_results(now)], now);
            faultline_platform::content::strip_terms(&parts.into_iter().map(|(text, _)| text).collect::<String>())
        };
        assert_eq!(counted(""), "no failed requests");
        assert_eq!(counted("47 crash r2"), "2 timeouts");
        assert_eq!(counted("47 crash r0"), "2 timeouts");
        assert_eq!(counted("47 partition r0 r1 | r2"), "1 stale read · 1 refusal");
    }

    #[test]
    fn released_live_links_still_run_the_bank() {
        for query in ["live=on", "live=300ms", "live=300ms&story=register&side=cp"] {
            assert_eq!(CapConfig::from_query(query).0.workload, Workload::Bank, "{query}");
        }
    }

    #[test]
    fn a_live_run_has_three_servers_whatever_nodes_says() {
        let fingerprint = |nodes: u8| {
            let config: CapConfig = scene::parse(&format!("live=1s&nodes={nodes}&workload=value&do=47 crash r2"));
            assert!(config.n_replicas() >= LIVE_NODES);
            CapConfig::hash_traces(&CapConfig::simulate(&[(Tick::ZERO, config)], Tick(200_000)).traces)
        };
        assert_eq!([fingerprint(2), fingerprint(7)], [fingerprint(3), fingerprint(3)]);
    }
}
