//! A run that has reached a limit takes no more presses, names that limit, and keeps a link that opens.

use faultline_lab_kit::cluster_page::dispatch::ActionTime;
use faultline_lab_tests::run_limits::{act, assert_caption, open_live};
use faultline_model::sim::scenario::AT_MAX;
use faultline_viz::cluster::actions::UserActionKind;

use crate::LeaderConfig;

#[test]
fn a_run_at_its_end_takes_no_setting_change_and_names_the_time() {
    let ended = open_live::<LeaderConfig>(AT_MAX, "do=");
    let time = ActionTime { at: AT_MAX, now: AT_MAX };

    let changed = act(&ended, time, UserActionKind::Set("acks", "1".to_owned()));
    assert_eq!(changed.to_query(), ended.to_query());
    assert_caption(&ended, "time limit of 60 simulated seconds");
}
