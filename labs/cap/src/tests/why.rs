//! What "Why?" says and offers in particular runs.

use faultline_lab_kit::why::explain_query;
use faultline_lab_tests::why::check_theorem;
use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind::LostWrite;
use faultline_model::analysis::explain::{AnomalyKind, Verdict};
use faultline_platform::query::encode_query;

use crate::CapConfig;

#[test]
fn the_guarantees_survive_random_faults() {
    check_theorem::<CapConfig>("side=cp&workload=value&lat=3ms&timeout=14ms", 3, AnomalyKind::StaleRead);
}

#[test]
fn a_crash_that_turns_a_refusal_into_a_timeout_is_named() {
    let query = "live=135ms&side=cp&workload=value&lat=3ms&timeout=24ms&do=95 partition r0 r1 | r2;98 crash r2";
    let cause = explain_query::<CapConfig>(&encode_query(query)).remove(0).cause_sentence.unwrap();
    assert!(
        cause.contains("crash") && cause.ends_with("the request would still fail: it would be refused."),
        "{cause}"
    );
}

#[test]
fn an_addition_to_one_sibling_is_not_blamed_on_timestamps() {
    let steps = "lat=2ms&do=0 add c0 r0 cart=milk;0 add c1 r1 cart=eggs;30 add c2 r2 cart=tea";
    let lost = explain::<CapConfig>(&format!("side=ap&merge=siblings&{steps}"), LostWrite);
    assert_says(&lost, "had read siblings and built on only one");
    assert_eq!(verdict(&lost, "merge=merge"), Verdict::Guaranteed);
}

#[test]
fn a_conflict_needs_no_fault_although_a_later_crash_stops_its_successor() {
    let query = "side=ap&do=1 write c1 x=1;1 write c2 x=2;151 write c1 x=5;152 crash r1";
    assert_eq!(explain::<CapConfig>(query, LostWrite).cause, "no_fault");
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<CapConfig>("side=cp&lat=40ms&do=0 write c0 r0 x=1", "timeout=");
}
