//! The store lab's briefs: no verdict before a test, and no win without a reason.

use faultline_lab_kit::page_state::PageState;
use faultline_lab_tests::page::{RenderedPage, open, set};

use crate::StoreConfig;

#[test]
fn a_brief_shows_its_verdicts_only_while_its_design_is_the_tested_one() {
    let verdicts = [
        ("design-score", "98.89"),
        ("design-score", "Never"),
        ("working", "overlap"),
        ("drawer", "98.89"),
        ("drawer", "Replicas up"),
        ("drawer", "of 360 positions"),
    ];
    let shown = |state: &PageState<StoreConfig>| {
        let page = RenderedPage::new(state);
        verdicts.map(|(class, text)| page.shows(&[class], text))
    };
    let start = open::<StoreConfig>("challenge=payment-ledger");
    let tested = set(&start, "test", "on");
    assert_eq!(shown(&start), [false; 6]);
    assert_eq!(shown(&tested), [true; 6]);
    assert_eq!(shown(&set(&tested, "w", "one")), [false; 6]);
    assert_eq!(shown(&set(&start, "test", "impossible")), [false; 6]);
}

#[test]
fn only_the_conflicting_requirements_win_the_impossible_brief() {
    let wins = |id: &str, answer| {
        let start = open::<StoreConfig>(&format!("challenge={id}"));
        RenderedPage::new(&set(&start, "test", answer)).has_class("takeaway")
    };
    let answers = ["impossible", "impossible-1", "impossible-2", "impossible-3", "impossible-4"];
    assert_eq!(answers.map(|answer| wins("concert-tickets", answer)), [false, false, true, false, false]);
    assert_eq!(answers.map(|answer| wins("shopping-cart", answer)), [false; 5]);
}

#[test]
fn calling_a_possible_brief_impossible_is_marked_as_wrong() {
    let start = open::<StoreConfig>("challenge=price-list");
    assert!(!RenderedPage::new(&start).has_class("wrong"));
    assert!(RenderedPage::new(&set(&start, "test", "impossible")).shows(&["wrong"], "No, it can be done."));
}

#[test]
fn play_opens_with_one_region_and_offers_a_second() {
    let play = open::<StoreConfig>("mode=play");
    assert_eq!(play.scene().size("regions"), 1);
    assert!(RenderedPage::new(&play).has_control("regions"));

    // Released links leave the number of regions out.
    assert_eq!(open::<StoreConfig>("scene=default").scene().size("regions"), 2);
}

#[test]
fn the_availability_of_several_regions_says_that_it_ignores_partitions() {
    let page = RenderedPage::at::<StoreConfig>("w=local_quorum&r=local_quorum&cut=eu");
    assert!(page.shows(&["design-score"], "ignoring partitions"));
    assert!(page.shows(&["level-costs"], "ignoring partitions"));
}

#[test]
fn a_step_that_is_taken_over_keeps_its_controls() {
    let step = open::<StoreConfig>("step=1");
    let taken_over = set(&step, "n", "2");
    let controls = |state| ["n", "w", "r"].map(|key| RenderedPage::new(state).has_control(key));
    assert_eq!(controls(&taken_over), controls(&step));
}
