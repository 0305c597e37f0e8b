//! What "Why?" says and offers in particular runs.

use faultline_lab_tests::why::check_theorem;
use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind::FailedWrite;
use faultline_model::analysis::explain::{AnomalyKind, Verdict};

use crate::LeaderConfig;

#[test]
fn the_guarantees_survive_random_faults() {
    let leader = "lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms";
    check_theorem::<LeaderConfig>(&format!("{leader}&acks=1"), 3, AnomalyKind::LostWrite);
    check_theorem::<LeaderConfig>(&format!("{leader}&followers=4&acks=2"), 5, AnomalyKind::LostWrite);
    check_theorem::<LeaderConfig>(&format!("{leader}&kafka=all&minisr=1"), 3, AnomalyKind::LostWrite);
}

const SINGLE_LEADER: &str = "lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms";

#[test]
fn a_teachers_remedy_is_offered() {
    let slow = explain::<LeaderConfig>(
        &format!("live=300ms&{SINGLE_LEADER}&kafka=all&maxlag=40ms&do=170 crash r1"),
        FailedWrite,
    );
    assert!(verdict(&slow, "maxlag=").prevents());
}

#[test]
fn another_clients_timeout_is_no_return_of_a_failure_in_a_script() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain::<LeaderConfig>(&format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert_says(&failed, "Ana’s write is answered, but 1 write is lost");
}

#[test]
fn a_failed_write_that_a_new_leader_lacks_is_not_said_to_stay() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain::<LeaderConfig>(&format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert!(failed.moments.last().unwrap().sentence.ends_with("so Ana’s write timed out."));
}

#[test]
fn a_split_brain_takes_fencing_and_a_synchronous_follower() {
    let steps = "0 write c0 r0 x=7;5 partition r0 c0 | r1 r2 c1;60 write c0 r0 x=8;62 write c1 r1 x=9;70 heal";
    let split = explain::<LeaderConfig>(&format!("fencing=off&lag=0ms&do={steps}"), AnomalyKind::TwoLeaders);
    assert_eq!(verdict(&split, "fencing=on"), Verdict::NotEnough);
    assert!(verdict(&split, "acks=1&fencing=on").prevents());
}

#[test]
fn the_first_leader_is_not_the_one_that_was_elected() {
    let settings = "followers=1&lag=0s&ping=5ms&timeout=1ms&majority=off&fencing=off&rivals=ignore&lat=4ms";
    let query = format!("{settings}&do=0 partition r0 | r1;40 write c0 r0 x=1;40 write c1 r1 x=2");
    let split = explain::<LeaderConfig>(&query, AnomalyKind::TwoLeaders);
    assert_says(&split, "B was elected leader");
}

#[test]
fn a_change_that_loses_the_write_does_not_work_here() {
    let steps = "10 partition r0 r1 c0 | r2 r3 r4 c1;60 write c0 r0 seat=ana;80 write c1 r2 seat=ben;100 heal";
    let failed = explain::<LeaderConfig>(&format!("followers=4&acks=2&lag=0s&do={steps}"), FailedWrite);
    assert_eq!(verdict(&failed, "acks=1").name(), "worse");
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<LeaderConfig>("followers=4&acks=4&do=0 crash r3;0 crash r4;5 write c0 r0 x=1", "acks=2");
    check_offered::<LeaderConfig>("timeout=500ms&do=0 crash r0;100 write c1 r1 x=1", "timeout=");
}
