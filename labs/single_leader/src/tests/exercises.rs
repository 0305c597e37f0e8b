//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::goals::check_fixed;
use faultline_lab_tests::page::RenderedPage;

use crate::LeaderConfig;

#[test]
fn a_challenge_fixes_the_settings_that_would_miss_its_point() {
    check_fixed::<LeaderConfig>("the-right-time-out", "fencing", "off");
}

#[test]
fn a_safe_failover_after_a_lossy_one_claims_only_the_latest() {
    let run = "live=500ms&lag=0ms&reads=leader&lat=4ms&ping=6ms&timeout=12ms&set=164ms+acks=1\
               &do=165+crash+r0;240+restart+r0;380+crash+r1";
    let page = RenderedPage::at::<LeaderConfig>(&format!("challenge=safe-failover&{run}"));
    assert!(page.sentences().any(|text| text.contains("1 lost write")));
    assert!(page.shows(&["takeaway"], "The latest failover lost nothing"));
}
