//! What the lab's page shows and says for a query.

use faultline_lab_kit::page_state::Move;
use faultline_lab_tests::page::{RenderedPage, open, press, set};

use crate::StormConfig;

#[test]
fn a_story_has_only_the_controls_that_it_needs_or_that_a_link_has_changed() {
    let step = open::<StormConfig>("step=3");
    let page = RenderedPage::new(&step);
    assert!(page.has_control("breaker") && !page.has_control("budget"));
    let changed = set(&step, "budget", "10");
    assert!(RenderedPage::new(&changed).has_control("budget"));
    assert!(!set(&changed, "budget", "off").story_omits("budget"));
    // The guide has three main controls, and the others begin the Settings tab.
    assert_eq!(RenderedPage::new(&press(&step, Move::Play)).controls_in_tabs("budget"), [true]);
}
