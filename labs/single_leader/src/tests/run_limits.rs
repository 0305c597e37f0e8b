//! A run that has reached a limit takes no more presses, names that limit, and keeps a link that opens.

use faultline_lab_tests::live::act_at;
use faultline_lab_tests::run_limits::{assert_caption, open_live};
use faultline_model::sim::scenario::AT_MAX;
use faultline_viz::cluster::actions::UserActionKind;
use faultline_viz::playback::Place;

use crate::LeaderConfig;

#[test]
fn a_run_at_its_end_takes_no_setting_change_and_names_the_time() {
    let ended = open_live::<LeaderConfig>(AT_MAX, "do=");

    let changed = act_at(&ended, Place::latest(AT_MAX), UserActionKind::Set("acks", "1".to_owned()));
    assert_eq!(changed.to_query(), ended.to_query());
    assert_caption(&ended, "time limit of 60 simulated seconds");
}
