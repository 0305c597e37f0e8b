//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::page::RenderedPage;

use crate::RaftConfig;

#[test]
fn a_crash_says_if_a_switched_rule_did_not_apply_yet() {
    let caption = |rule: &str, until: &str, steps: &str| {
        let run = format!("live={until}ms&prevote=on&beat=8ms&wait=20ms&spread=16ms&lat=4ms&do={steps}");
        RenderedPage::at::<RaftConfig>(&format!("challenge=lose-committed-entry&{run}&set=164ms+{rule}=off"))
            .text_of(&["stage-caption"])
    };
    for rule in ["majority", "newest", "own", "first", "match", "log", "vote"] {
        let (switched, crashed) = (caption(rule, "164", ""), caption(rule, "170.1", "170.1+crash+r0"));
        assert!(switched.contains("From the next request on"), "{rule}: {switched}");
        assert!(crashed.contains("did not apply yet"), "{rule}: {crashed}");
    }
    let later = caption("log", "250", "250+crash+r1");
    assert!(later.contains("B has crashed") && !later.contains("did not apply"), "{later}");
    let restarted = caption("log", "251", "250+crash+r1;251+restart+r1");
    assert!(restarted.contains("whatever its disk still holds"), "{restarted}");
}
