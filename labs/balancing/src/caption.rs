//! The caption of the load-balancing lab: how the chosen algorithm behaves under these settings, and its result.

use faultline_lab_kit::run_pages::queue_page::untypical_run;
use faultline_model::topics::queueing::BalancingPolicy::{
    LeastConnections, LeastResponseTime, Random, RoundRobin, Sticky, TwoChoices, Weighted,
};
use faultline_model::topics::queueing::{BalancingPolicy, Workload};
use faultline_model::units::tick::Tick;

use super::run::PolicyResult;
use super::strings;

/// The mean number of requests between two refreshes of the load data from which they count as a herd.
const HERD_MIN: u64 = 3;

/// The utilisation below which the caption calls most servers idle.
const LIGHT_LOAD_PERMILLE: u64 = 300;

/// Explains a policy's result.
pub fn caption(result: &PolicyResult) -> String {
    // The formula for two choices is only a limit.
    let has_exact_formula = result.setup.policy != TwoChoices && result.is_stable();
    let exact = if has_exact_formula { result.closed_form_mean() } else { None };
    let outcome = strings::outcome(result) + &untypical_run(result.mean, exact);
    let cause = health_cause(result).unwrap_or_else(|| cause(&result.workload()));
    format!("{cause} {}", outcome.replace(" ms", "\u{a0}ms"))
}

/// Explains what a crash or a health check does to the run, if there is one that matters.
fn health_cause(result: &PolicyResult) -> Option<&'static str> {
    let has_checks = result.health.check_interval().is_some();
    match (result.health.has_outages(), has_checks) {
        (true, true) => Some(
            "A server gets requests until it fails a [health check](term:health-check), and again once it passes one.",
        ),
        (true, false) => {
            Some("Without [health checks](term:health-check), the balancer uses a server even while it is down.")
        }
        (false, true) if result.setup.is_failing => {
            Some("Server 1 fails its [health checks](term:health-check), so the balancer leaves it out.")
        }
        (false, _) => None,
    }
}

/// Explains how a policy treats a server that fails every request at once, if the policy has such a sentence.
fn failing_server_cause(policy: BalancingPolicy) -> Option<&'static str> {
    match policy {
        Random | RoundRobin | Weighted => {
            Some("This algorithm ignores the servers’ state, so the failing server still gets its share.")
        }
        LeastResponseTime => Some("Server 1 fails instantly, so it seems to have the best response time."),
        TwoChoices | LeastConnections => {
            Some("Server 1 returns errors so fast that it often looks the least loaded, and attracts extra requests.")
        }
        Sticky => None,
    }
}

fn cause(workload: &Workload) -> &'static str {
    let setup = &workload.setup;
    if setup.is_failing {
        return failing_server_cause(setup.policy).unwrap_or_else(|| policy_cause(workload));
    }
    if workload.busy_permille() >= 1_000 {
        return "The load uses up the total capacity, so no algorithm can keep up.";
    }
    policy_cause(workload)
}

/// Says what about the balancing algorithm explains the queues under this workload.
fn policy_cause(workload: &Workload) -> &'static str {
    let setup = &workload.setup;
    let refresh_interval_ns = setup.staleness.0 * 1_000;
    let is_herding = refresh_interval_ns >= HERD_MIN * workload.gap_ns();
    let has_slow_server = setup.slowness > 1;
    let is_stale = setup.staleness > Tick::ZERO;

    match setup.policy {
        Random | RoundRobin if has_slow_server => {
            "This algorithm ignores load, so the slow server gets as much as the others."
        }
        Random if workload.busy_permille() < LIGHT_LOAD_PERMILLE => {
            "Random assignment ignores load, but most servers are idle, so few requests wait."
        }
        Random => "Random assignment ignores load, so a request can join a long queue while another is short.",
        RoundRobin => {
            "[Round robin](term:round-robin) spaces the requests evenly, but it ignores how long each queue is."
        }
        Weighted if has_slow_server && setup.n_servers > 1 => {
            "Only one of server 1’s slots is slow, so its low weight wastes capacity."
        }
        Weighted if has_slow_server => {
            "Weighted round robin gives the slow server fewer turns, in line with its speed."
        }
        Weighted => "All servers have the same weight here, so this is plain [round robin](term:round-robin).",
        Sticky => "Sticky sessions keep each client on one server, however busy that server is.",
        TwoChoices if is_stale && setup.n_queues == 2 => {
            "With two servers, every request compares the same pair on the same stale data."
        }
        TwoChoices if is_stale => {
            "Each request compares its own random pair, which limits the herds that stale data causes."
        }
        TwoChoices => "Each request goes to the less loaded of two random servers, which avoids long queues.",
        LeastConnections | LeastResponseTime if is_herding && workload.busy_permille() < LIGHT_LOAD_PERMILLE => {
            "The load data is stale, but at such a light load most servers are idle."
        }
        LeastConnections | LeastResponseTime if is_herding => {
            "Until the load data is refreshed, requests rush to the servers that looked best (the herd effect)."
        }
        LeastConnections | LeastResponseTime if is_stale => {
            "Few requests arrive between two refreshes of the load data, so no herd forms."
        }
        LeastConnections => "Least connections sends each request to the server with the fewest requests.",
        LeastResponseTime => "Least response time favours the servers that have recently replied fastest.",
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::BalancingRun;
    use crate::settings::BalancingConfig;

    #[test]
    fn a_run_that_misses_the_formula_says_so() {
        let caption = |query| caption(BalancingRun::compute(&BalancingConfig::from_query(query).0).result(Random));
        assert!(caption("busy=98").contains("too short to be typical: the formula gives a mean of 5"));
        assert!(!caption("").contains("typical"));
    }

    #[test]
    fn lost_capacity_is_not_blamed_on_one_server() {
        let query = "rule=fewest&busy=80&check=1s&requests=10000&do=1.5s+crash+2;2.3s+crash+3;2.6s+crash+4";
        let text = caption(BalancingRun::compute(&BalancingConfig::from_query(query).0).result(LeastConnections));
        assert!(text.contains("The remaining servers cannot keep up"), "{text}");
    }

    #[test]
    fn only_stale_data_is_blamed_for_a_herd() {
        let blames_herd = |query| {
            let config = BalancingConfig::from_query(query).0;
            cause(&config.workload(config.policy)).contains("herd effect")
        };
        assert_eq!(["rule=fewest&news=1s", "rule=fewest", "rule=turns&news=1s"].map(blames_herd), [true, false, false]);
        assert!(!blames_herd("rule=fewest&news=1ms"));
        assert!(!blames_herd("rule=fewest&news=1s&busy=10"));
    }

    #[test]
    fn two_choices_need_a_third_server_and_spare_capacity() {
        for (query, expected) in [("n=2&news=1s", "the same pair"), ("load=200", "no algorithm can keep up")] {
            let text = cause(&BalancingConfig::from_query(query).0.workload(TwoChoices));
            assert!(text.contains(expected), "{query}: {text}");
        }
    }

    #[test]
    fn weights_can_overload_the_healthy_servers() {
        for (query, is_stable) in [("workers=20&busy=98", false), ("workers=20&busy=90", true), ("busy=98", true)] {
            let config = BalancingConfig::from_query(&format!("trouble=slow&requests=20000&{query}")).0;
            let text = caption(BalancingRun::compute(&config).result(Weighted));
            assert_eq!(text.contains("without bound"), !is_stable, "{query}: {text}");
            assert_eq!(text.contains("in line with its speed"), config.workers == 1, "{query}: {text}");
        }
    }
}
