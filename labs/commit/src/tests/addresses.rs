//! What URLs and presses mean, shown on single examples.

use faultline_lab_kit::page_state::{HostOptions, Mode, Move, PageState, Phase};
use faultline_lab_tests::page::{open, press, set};
use faultline_platform::content;

use crate::CommitConfig;

fn challenge(id: &str) -> Move {
    Move::OpenChallenge(content::exercises("commit").challenge(id).expect(id))
}

#[test]
fn urls_open_the_state_that_they_name() {
    for (query, expected) in [
        ("", "step=1&crash=off"),
        ("utm_source=moodle", "step=1&crash=off"),
        ("step=4", "step=4&silence=abort"),
        ("step=99", "step=7&point=tell-a&keeper=majority&silence=ask"),
        ("step=summary", "step=summary&point=tell-a&keeper=majority&silence=ask"),
        ("step=2&guess=2", "step=2&guess=2&point=tell-a"),
        // Links to the steps of an earlier story keep their runs.
        ("step=3&guess=2&scene=default", "step=3&scene=default"),
        ("step=5&keeper=majority", "step=5&keeper=majority"),
        // The scene of step 4, but no step is named.
        ("silence=abort", "silence=abort"),
        ("scene=default", "scene=default"),
        ("mode=play", "scene=default"),
        ("mode=challenges", "mode=challenges&scene=default"),
        ("challenge=half-a-payment", "challenge=half-a-payment&scene=default"),
        ("present=on", "crash=off&present=1"),
        ("present=4", "silence=abort&present=4"),
        ("present=half-a-payment", "scene=default&present=half-a-payment"),
        ("keeper=majority&present=on", "keeper=majority&present=on"),
        ("keeper=majority&present=Who+waits?", "mode=play&keeper=majority&present=Who+waits?"),
    ] {
        let state: PageState<CommitConfig> = open(query);
        assert_eq!((state.to_query().as_str(), state.warnings.as_slice()), (expected, &[][..]), "{query}");
    }
}

#[test]
fn a_wrong_name_is_reported_and_the_rest_is_used() {
    for (query, key) in
        [("challenge=nope", "challenge"), ("step=0", "step"), ("mode=x", "mode"), ("step=2&guess=9", "guess")]
    {
        let state: PageState<CommitConfig> = open(query);
        assert_eq!(state.warnings.iter().map(|warning| warning.key.as_str()).collect::<Vec<_>>(), [key], "{query}");
        assert!(state.mode().is_story(), "{query}");
    }
}

#[test]
fn a_lecturers_question_hides_its_outcome_until_it_is_shown() {
    let asked: PageState<CommitConfig> = open("keeper=majority&present=Who+waits?");
    assert!(asked.mode().is_asking() && set(&asked, "silence", "ask").mode().is_asking());
    assert!(!press(&asked, Move::Answer(None)).mode().is_asking());
    assert_eq!(press(&asked, Move::EndPresentation).to_query(), "keeper=majority");
}

#[test]
fn a_step_is_advanced_taken_over_and_resumed_by_hand() {
    let third: PageState<CommitConfig> = open("step=3&scene=default");
    assert_eq!(set(&third, "silence", "abort").to_query(), "step=4&silence=abort");
    let own = set(&third, "silence", "ask");
    assert!(matches!(own.mode(), Mode::Story { index: 2, phase: Phase::TakenOver, .. }));
    assert!(press(&own, Move::Undo).screen() == third.screen());
    assert_eq!(press(&own, Move::Play).to_query(), "silence=ask");
}

#[test]
fn play_keeps_its_scene_and_its_undo_history_while_something_else_is_open() {
    let built = set(&open::<CommitConfig>("mode=play"), "silence", "ask");
    for away in [Move::OpenStep(3), challenge("nobody-waits")] {
        let away = press(&built, away);
        assert!(!away.can_undo());
        let back = press(&away, Move::Play);
        assert_eq!(back.to_query(), "silence=ask");
        assert_eq!(press(&back, Move::Undo).to_query(), "scene=default");
    }
}

#[test]
fn only_a_goal_reached_by_hand_earns_a_tick() {
    let start = press(&open::<CommitConfig>(""), challenge("nobody-waits"));
    let n_ticks = |state: &PageState<CommitConfig>| press(state, Move::GoalReached).solved.len();
    assert_eq!(n_ticks(&set(&press(&start, Move::Hint), "keeper", "majority")), 1);
    assert_eq!(n_ticks(&press(&start, Move::ShowSolution)), 0);
    assert_eq!(n_ticks(&open("challenge=nobody-waits&keeper=majority")), 0);
}

#[test]
fn a_reached_goal_is_judged_again_after_an_edit() {
    let solved: PageState<CommitConfig> = open("challenge=nobody-waits&keeper=majority");
    let reached = press(&solved, Move::GoalReached);
    assert!(reached.mode().is_goal_reached() && !set(&reached, "silence", "abort").mode().is_goal_reached());
}

#[test]
fn locked_settings_survive_every_move() {
    let host = HostOptions {
        is_embedded: true,
        replaces_story: true,
        locked_keys: Some("keeper".to_owned()),
        ..HostOptions::default()
    };
    let state = PageState::<CommitConfig>::new("keeper=majority&silence=ask", host);
    assert!(!state.offers_story);
    let moves = [Move::ListChallenges, challenge("wait-less"), Move::StartAgain, Move::ResumeStory, Move::Play];
    let moved = moves.into_iter().fold(set(&state, "keeper", "coordinator"), |state, pressed| press(&state, pressed));
    assert!(moved.screen() == state.screen());
}

#[test]
fn an_embed_keeps_its_story_across_a_reload_and_one_of_settings_has_none() {
    let embedded = |query: &str| {
        PageState::<CommitConfig>::new(query, HostOptions { is_embedded: true, ..HostOptions::default() })
    };
    for pressed in [Move::Play, Move::ListChallenges] {
        assert!(embedded(&press(&embedded(""), pressed).to_query()).offers_story);
    }
    let own = set(&embedded("silence=ask"), "keeper", "majority");
    assert!(!embedded(&own.to_query()).offers_story);
}

#[test]
fn a_link_to_a_solution_needs_no_settings() {
    let shown = press(&open::<CommitConfig>("challenge=wait-less"), Move::ShowSolution);
    assert!(open("challenge=wait-less&help=solution").screen() == shown.screen());
}

#[test]
fn a_predictions_address_does_not_hint_at_its_answer() {
    let by_id: PageState<CommitConfig> = open("challenge=every-second-crash");
    // Links with this name have been shared, so it must not change.
    expect_test::expect!["challenge=q-dzbhb8d"].assert_eq(&by_id.mode_query());
    assert!(open(&by_id.to_query()).screen() == by_id.screen());
}
