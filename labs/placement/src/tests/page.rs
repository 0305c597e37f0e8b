//! What the lab's page shows and says for a query.

use faultline_lab_tests::page::RenderedPage;

use crate::PlacementConfig;

#[test]
fn a_link_shows_a_removed_setting_that_it_sets_to_the_default() {
    assert_eq!(RenderedPage::at::<PlacementConfig>("n=100&rr=60").controls_in_tabs("rr"), [true]);
}
