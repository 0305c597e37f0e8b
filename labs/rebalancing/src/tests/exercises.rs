//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_tests::page::{RenderedPage, open, set};

use crate::RebalancingConfig;

#[test]
fn moving_nearly_every_key_does_not_replace_a_server_in_time() {
    let start = open::<RebalancingConfig>("challenge=rebalancing-in-time");
    let page = RenderedPage::new(&set(&start, "n", "14"));
    let unmet: Vec<&str> = page.checks().into_iter().filter(|(_, is_met, _)| !is_met).map(|(name, ..)| name).collect();
    assert_eq!(unmet, ["moved_max"]);
}
