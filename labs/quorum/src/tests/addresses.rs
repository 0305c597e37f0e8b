//! What URLs and presses mean, shown on single examples.

use faultline_lab_kit::page_state::{Action, HostOptions, Move, PageState, scene};
use faultline_lab_kit::settings::setting::Config;
use faultline_lab_tests::page::{open, press, set};
use faultline_platform::content;
use faultline_ui::undo_step::UndoStep;

use crate::QuorumConfig;

fn quorum_with_lock(key: &str, query: &str) -> PageState<QuorumConfig> {
    let host = HostOptions {
        is_embedded: true,
        replaces_story: true,
        locked_keys: Some(key.to_owned()),
        ..HostOptions::default()
    };
    PageState::new(query, host)
}

#[test]
fn a_drag_is_one_undo_step_and_navigation_can_be_undone() {
    let drag = |state: &PageState<QuorumConfig>, n: u8| {
        state.reduce(Action::Edit { undo_step: UndoStep::Same, change: Box::new(move |config| config.n = n) })
    };
    let dragged = drag(&drag(&set(&open("r=1"), "n", "4"), 5), 6);
    assert_eq!(press(&dragged, Move::Undo).to_query(), "r=1");
    assert_eq!(press(&dragged.reduce(Action::Open("w=3".to_owned())), Move::Undo).to_query(), "n=6&r=1");
    assert!(!set(&press(&dragged, Move::Undo), "w", "1").can_redo());
}

#[test]
fn the_undo_stack_is_bounded() {
    let edited = (2..300).fold(open::<QuorumConfig>("r=1"), |state, seed| set(&state, "seed", &seed.to_string()));
    let undone = std::iter::successors(Some(edited), |state| state.can_undo().then(|| press(state, Move::Undo)));
    assert_eq!(undone.last().expect("not empty").to_query(), "r=1&seed=99");
}

#[test]
fn a_link_that_was_copied_during_a_live_step_opens_that_step() {
    let step = &content::exercises("quorum").story[2];
    let copied = scene::parse::<QuorumConfig>(&step.scene.query.replace("live=55ms", "live=53ms")).to_query();
    assert!(open::<QuorumConfig>(&format!("step=3&{copied}&trace=2.aaaaaaa")).screen() == open("step=3").screen());
}

#[test]
fn a_lock_on_a_quorum_size_covers_its_sets() {
    for (lock, covered, free) in [("r", "reads", "writes"), ("w", "writes", "reads")] {
        let state = quorum_with_lock(lock, "r=AB+|+BC&w=AB+|+BC&do=");
        assert!(set(&state, covered, "A | C").screen() == state.screen(), "{lock}");
        assert!(set(&state, free, "A | C").to_query().contains(&format!("{free}=A+|+C")), "{lock}");
    }
}

#[test]
fn a_locked_setting_that_the_url_omits_keeps_its_value() {
    let majority = quorum_with_lock("w", "votes=2+1+1&w=3&do=");
    assert_eq!(set(&majority, "votes", "3 3 3").to_query(), "votes=3+3+3&w=3&do=&at=0s");
    for (lock, query, key, value) in [
        ("w", "votes=2+1+1&w=3&do=", "votes", "1 1"),
        ("n", "votes=2+1+1&do=", "votes", "2 1 1 1"),
        ("n", "w=AB&do=", "writes", "ABC"),
        ("w", "do=", "n", "1"),
        ("r", "do=", "writes", "AB"),
        ("w", "live=100ms&do=", "set", "50ms n=1"),
    ] {
        let state = quorum_with_lock(lock, query);
        assert!(set(&state, key, value).screen() == state.screen(), "lock={lock}&{query}: {key}={value}");
    }
    let live = quorum_with_lock("w", "live=100ms&do=");
    assert!(set(&live, "set", "50ms n=5").screen() != live.screen());
}
