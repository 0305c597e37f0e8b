//! What "Why?" says and offers in particular runs.

use faultline_lab_tests::why::check_theorem;
use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind;
use faultline_model::analysis::explain::AnomalyKind::FailedRead;

use crate::RaftConfig;

#[test]
fn the_guarantees_survive_random_faults() {
    check_theorem::<RaftConfig>("prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms", 3, AnomalyKind::LostWrite);
}

#[test]
fn a_teachers_remedy_is_offered() {
    let deposed =
        explain::<RaftConfig>("live=400ms&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do=170 partition r0 | r2", FailedRead);
    assert_says(&deposed, "A learnt of C’s newer term and stepped down");
    assert!(verdict(&deposed, "prevote=on").prevents());
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<RaftConfig>("wait=2s&do=0 write c0 r0 x=1;50 crash r0;600 write c1 r1 x=2", "wait=");
}
