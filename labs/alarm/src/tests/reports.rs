//! What the lab reports for particular queries.

use faultline_lab_tests::reports::check_lines;

use crate::AlarmConfig;

#[test]
fn an_alert_after_the_run_is_not_reported_as_never() {
    check_lines::<AlarmConfig>("errors=0s 3%", &["Last 3 days, burn rate 1: not within the run (formula: 2.4 h)"], &[]);
    // An error rate of 0.5 % is five times the error budget.
    check_lines::<AlarmConfig>("errors=0s 0.5%", &["Last hour, burn rate 14.4: never (formula: never)"], &[]);
}
