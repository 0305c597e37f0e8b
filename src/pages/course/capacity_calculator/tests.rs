use faultline_model::job;
use faultline_model::topics::retry_storm::ServiceJob;
use faultline_model::units::tick::Tick;
use faultline_platform::query::QueryWarning;

use super::form::{EXAMPLE, from_query, to_query};
use super::*;
use crate::labs;

fn assess(query: &str) -> Assessment {
    let (fleet, warnings) = from_query(query);
    assert_eq!(warnings, Vec::<QueryWarning>::new(), "{query}");
    Assessment::new(&fleet)
}

/// Checks the verdict for a query, and returns the text of all results.
fn page(query: &str, expected_verdict: &str) -> String {
    let assessment = assess(query);
    let findings = findings::findings(&assessment);
    let (verdict, others) = findings::verdict(&assessment, &findings);
    let mut lines = vec![verdict.headline, others];
    lines.extend(recommendations::recommendations(&assessment).iter().map(|item| item.join(" ")));
    lines.extend(findings.iter().map(|it| format!("{} {} {}", it.headline, it.explanation, it.method)));
    let text = lines.join("\n").replace('\u{a0}', " ");
    assert!(text.starts_with(expected_verdict), "{query}:\n{text}");
    text
}

fn check(query: &str, verdict: &str, parts: &[&str]) {
    let text = page(query, verdict);
    for part in parts {
        assert!(text.contains(part), "{query} lacks `{part}`:\n{text}");
    }
}

#[test]
fn query_round_trips_and_reports_invalid_values() {
    let (fleet, warnings) =
        from_query("load=1,200&work=12.5ms&hits=120&timeout=12,5&workers=8&objective=99.95&balancing=round-robin");
    let service = fleet.service;
    assert_eq!((service.load, service.service_time, service.hits_percent), (1_200, Tick(12_500), 90));
    assert_eq!((service.timeout, fleet.workers, fleet.allowed_ppm), (EXAMPLE.service.timeout, 8, 500));
    assert_eq!(warnings.len(), 2, "{warnings:?}");
    assert_eq!(from_query(&to_query(&fleet)), (fleet, Vec::new()));
    assert_eq!(to_query(&EXAMPLE), "");
}

#[test]
fn the_verdict_is_the_worst_result() {
    check(
        "",
        "8 servers cannot keep up.",
        &["It takes 13 servers", "Even 16 servers would leave a risk. After", "Run 16 servers"],
    );
    check("servers=16", "After a 10-second outage, the service stays down.", &["Add servers above 340 requests"]);
    check("servers=16&db=20", "The database is overloaded", &["Also: After", "Scale the database to at least 36"]);
    check("servers=16&timeout=30000&db=100", "A cold cache overloads", &["Warm the cache"]);
    check("servers=13&timeout=30000", "If one server fails, the rest cannot keep up.", &["Add servers now."]);
    check("servers=16&timeout=30000", "Your service holds.", &["Keep 16 servers"]);
}

#[test]
fn the_policy_and_the_workers_change_the_advice() {
    check("servers=16", "After", &["p99 is 190 ms", "With round robin, you would need"]);
    let round_robin = ["the SLO allows 0.1 %", "p99 is 430 ms", "With least connections"];
    check("servers=16&balancing=round-robin", "4 % of requests time out", &round_robin);
    check("servers=16&workers=8&balancing=round-robin", "After", &["Utilisation is 10 %", "meet the SLO."]);
}

#[test]
fn large_loads_use_formulas_and_say_so() {
    let query = "load=100000&servers=200&workers=32&db=200000&balancing=least-connections";
    check(query, "After", &["Utilisation is 63 %", "Formula (fluid model)", "as an upper bound"]);
    check("load=1000000&work=10000&timeout=300000&balancing=random", "8 servers cannot", &["10,000,001 servers"]);
}

#[test]
fn slow_requests_get_usable_advice() {
    check("load=1&servers=4&work=2000&timeout=30000", "Your service", &["Add servers above 1.7 requests"]);
    check("load=1&servers=3&work=2000&timeout=30000", "If one server fails", &["the capacity is 1.5 requests"]);
    let parts = ["More servers shorten the queue, but for 1.9 %", "Raise the timeout to 700 ms"];
    check("load=100&servers=11&work=100&timeout=400", "6.9 % of requests time out", &parts);
}

#[test]
fn limits_come_with_their_caveats() {
    check("load=5&servers=1&workers=4&timeout=50", "29 %", &["It does no better with", "then recovers at once"]);
    check("load=1000&work=10000&timeout=300000&balancing=random", "8 servers", &["apply it only under overload"]);
}

#[test]
fn clients_that_never_retry_get_no_retry_budget() {
    let text = page("servers=16&tries=1", "After");
    assert!(text.contains("Limit the queue to 30 in total") && !text.contains("budget"), "{text}");
}

#[test]
fn rounding_stays_on_the_same_side_of_the_limit() {
    let percent = |ppm, limit| rounding::percent_against(ppm, limit).replace('\u{a0}', " ");
    assert_eq!([percent(1_001, 1_000), percent(999, 1_000), percent(1_221, 1_230)], ["0.11 %", "0.1 %", "0.123 %"]);
    let time = |us| rounding::duration_against(Tick(us), Tick(295_000)).replace('\u{a0}', " ");
    assert_eq!(
        [900, 186_800, 291_000, 295_001, 1_234_000].map(time),
        ["0.9 ms", "190 ms", "295 ms", "300 ms", "1.3 s"]
    );
    check("load=399&servers=16&timeout=30000", "", &["Utilisation is over 99 %"]);
}

#[test]
fn lab_links_parse_without_warnings() {
    let queries = [
        "",
        "servers=100&tries=1&objective=99.99&timeout=10&work=1&db=10000",
        "load=2000&work=100&workers=20&servers=14&balancing=round-robin&objective=99",
        "load=30&work=12.5&timeout=30000&servers=2&workers=21&balancing=least-connections&objective=99.95",
        "load=2001&servers=101&db=10001&balancing=random&objective=99.8",
        "load=10&work=0.5&timeout=9&servers=1&objective=99.5",
    ];
    let mut n_links = 0;
    for assessment in queries.map(assess) {
        let links = findings::findings(&assessment).into_iter().flat_map(|finding| finding.links);
        let fleet = &assessment.fleet;
        for LabLink { lab, query, .. } in links.chain(lab_links::alerts(fleet)).chain(lab_links::overload(fleet)) {
            let report = labs::descriptor(lab).expect("the lab exists").report;
            assert_eq!(report(&query).warnings, Vec::<QueryWarning>::new(), "{lab}: {query}");
            n_links += 1;
        }
    }
    assert!(n_links > 20, "{n_links}");
}

#[test]
fn storm_lab_link_reproduces_the_simulated_outage() {
    for query in ["servers=16", "servers=4&workers=4&tries=1"] {
        let fleet = from_query(query).0;
        let report = labs::descriptor("storm").expect("the lab exists").report;
        let outcome = job::run(ServiceJob::new(&fleet.pooled().outage(true)));
        let link = lab_links::mitigated_outage(&fleet).expect("the lab can run it");
        assert!(report(&link.query).fingerprint.contains(&outcome.fingerprint()), "{query}");
    }
}
