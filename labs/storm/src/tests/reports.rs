//! What the lab reports for particular queries.

use faultline_lab_tests::reports::check_says;

use crate::StormConfig;

#[test]
fn a_storm_is_over_only_once_requests_are_answered() {
    for query in ["load=2&capacity=1", "load=1&for=60s&run=60s", "timeout=30s&for=60s&tries=4"] {
        check_says::<StormConfig>(query, &["Recovered: not within the run"], &["get answers again"]);
    }
}

#[test]
fn a_storm_under_a_light_load_does_not_recover_in_its_last_seconds() {
    for query in ["load=4&capacity=5&from=2s&for=4s", "load=4&capacity=5&random=off&vary=off&from=2s&for=4s"] {
        check_says::<StormConfig>(query, &["Recovered: not within the run"], &["get answers again"]);
    }
}

#[test]
fn a_lull_in_timeouts_is_no_recovery() {
    check_says::<StormConfig>("load=100&timeout=0.01s", &["Recovered: no clear time"], &["get answers again"]);
}

#[test]
fn the_storm_formula_respects_the_queue_limit() {
    check_says::<StormConfig>("queue=300", &["Recovered: as soon as", "Closed form, recovered: no formula"], &[]);
    check_says::<StormConfig>("queue=1000&tries=1", &["Recovered: 39 s", "Closed form, recovered: 35 s"], &[]);
}
