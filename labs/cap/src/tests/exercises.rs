//! The lab's story, questions and goals, played through the reducer.

use faultline_lab_kit::page_state::Move;
use faultline_lab_tests::page::{RenderedPage, open, press};

use crate::CapConfig;

#[test]
fn the_overdraft_goal_names_no_amount_that_a_control_changes() {
    let run = "live=200ms&side=ap&lat=3ms&timeout=14ms&workload=bank&do=50+partition+r0+c0+|+r1+r2+c1&set=49ms+each=60";
    let page = RenderedPage::at::<CapConfig>(&format!("challenge=overdraw-ap-bank&{run}"));
    assert!(page.has_class("takeaway") && page.shows(&["goal"], "pay both") && !page.shows(&["goal"], "pay 80"));
}

#[test]
fn the_rewind_shows_the_decision_that_was_not_taken() {
    for (guess, expected) in [(1, "side=ap"), (2, "side=cp")] {
        let rewound = press(&open::<CapConfig>(&format!("step=2&guess={guess}")), Move::OpenStep(2));
        assert!(rewound.to_query().contains(expected), "{}", rewound.to_query());
    }
}

#[test]
fn s3_sees_nothing_of_the_other_side() {
    let page = RenderedPage::new(&open::<CapConfig>("step=2"));
    assert_eq!(page.texts_of_each("held"), ["?", "?", "1"]);
    assert_eq!(page.texts_of_each("bubble"), ["?"]);
    assert!(!page.text_of(&["stage-caption"]).contains("Ana"));
}
