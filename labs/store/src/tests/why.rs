//! What "Why?" says and offers in particular runs.

use faultline_lab_tests::why::findings::{assert_says, check_offered, explain, verdict};
use faultline_model::analysis::explain::AnomalyKind::{FailedRead, StaleRead};

use crate::StoreConfig;

#[test]
fn a_replica_in_another_region_is_a_replica() {
    let stale = explain::<StoreConfig>("w=local_quorum&r=local_quorum&cut=eu&at=400ms", StaleRead);
    assert_says(&stale, "H and J missed the 1, because you partitioned the network.");
}

#[test]
fn a_timeout_in_another_timing_is_no_return_of_a_refusal() {
    let refused = explain::<StoreConfig>("regions=1&nodes=6&do=1.8 crash C;3 crash E&at=13ms", FailedRead);
    assert_eq!(refused.necessary.len(), 2);
    assert!(verdict(&refused, "r=ONE").prevents());
}

#[test]
fn a_timeout_is_offered_the_setting_that_prevents_it() {
    check_offered::<StoreConfig>("regions=1&nodes=3&w=one&do=1.2 crash eu&at=400ms", "w=ANY");
}
