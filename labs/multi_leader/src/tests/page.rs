//! What the lab's page shows and says for a query.

use faultline_lab_tests::descriptions::{assert_has, page};
use faultline_lab_tests::one_picture::check_one_picture;

use crate::MultiConfig;

#[test]
fn leaders_logs_and_beliefs_are_described() {
    let text = page::<MultiConfig>("do=0 write c0 r0 x=1;1 partition r0 | r2&at=500ms").description();
    assert_has(&text, &["The leader in Oslo holds 1 for key x (timestamp", "The link between Oslo and Rome is cut."]);
}

#[test]
fn every_story_step_challenge_figure_and_card_has_the_labs_own_picture() {
    check_one_picture::<MultiConfig>("city-leaders");
}
