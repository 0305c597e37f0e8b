//! What "Why?" says and offers in particular runs.

use faultline_lab_tests::why::check_theorem;
use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind;
use faultline_model::analysis::explain::AnomalyKind::{LostWrite, StaleRead};

use crate::MultiConfig;

#[test]
fn the_guarantees_survive_random_faults() {
    check_theorem::<MultiConfig>(
        "followers=0&between=0ms&lat=10ms&gap=2ms&conflicts=siblings",
        2,
        AnomalyKind::LostWrite,
    );
}

#[test]
fn a_skewed_price_is_not_blamed_on_lag_or_called_concurrent() {
    let query = "followers=0&between=20ms&do=0 skew r0 5000;1 write c0 price=10;60 write c1 price=12;200 read c1 price";
    let lost = explain::<MultiConfig>(query, LostWrite);
    assert_says(&lost, "Rome already had the 10, and discarded the 12 at once");
    assert_says(&lost, "can lose to one that it had already seen");
    assert!(verdict(&lost, "conflicts=siblings").prevents());
}

#[test]
fn siblings_guarantee_only_that_no_conflict_loses_a_write() {
    let steps = "0 write c0 x=1;1 write c1 x=2;100 partition r0 | r1;110 write c0 y=1;130 heal;500 crash r0";
    let lost = explain::<MultiConfig>(&format!("followers=0&between=20ms&do={steps}"), LostWrite);
    assert_says(&lost, "No conflict loses a write, although a crash still can.");
    assert_says(&lost, "The writes were 1 ms apart");
}

#[test]
fn a_broken_ring_is_named() {
    let steps = "0 write c0 title=trip;60 crash r0;65 write c2 title=sea;100 read c1 title";
    let stale =
        explain::<MultiConfig>(&format!("sites=3&followers=0&between=20ms&topology=ring&do={steps}"), StaleRead);
    assert_says(&stale, "Oslo missed the “sea”, because it was down.");
    assert!(verdict(&stale, "topology=all").prevents());
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<MultiConfig>("lat=200ms&followers=1&do=0 write c0 r1 x=1", "lat=");
}
