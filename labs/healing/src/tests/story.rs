//! The self-healing lab: its story played by presses, and the answers that its picture shows.

use faultline_lab_kit::page_state::{Action, Mode, Move, PageState, Phase, PressableConfig, scene};
use faultline_lab_tests::content::presets;
use faultline_lab_tests::page::{RenderedPage, open, press};
use faultline_model::topics::kubernetes::Action as ClusterAction;
use faultline_model::topics::kubernetes::Action::{DeletePod, PowerOff, PowerOn, SetReplicas};
use faultline_platform::content;
use faultline_platform::query::encode_query;

use crate::HealingConfig;
use crate::settings::presses::Press;

/// Presses a part of the picture where the playhead rests.
fn act(state: &PageState<HealingConfig>, action: ClusterAction) -> PageState<HealingConfig> {
    let at = scene::playhead(state.scene()).expect("a playhead");
    let pressed = Press { action, pauses: false };
    state.reduce(Action::Press {
        at,
        change: Box::new(move |config: &mut HealingConfig, at| config.press(&pressed, at)),
    })
}

fn next(state: &PageState<HealingConfig>) -> PageState<HealingConfig> {
    press(state, Move::OpenStep(state.next_step().expect("a next step").0))
}

fn answer(state: &PageState<HealingConfig>) -> PageState<HealingConfig> {
    press(state, Move::Answer(state.mode().exercise().expect("a question").0.correct()))
}

#[track_caller]
fn assert_draws(state: &PageState<HealingConfig>, expected: &[&str]) {
    let drawn = RenderedPage::new(state).visible_text("canvas");
    for part in expected {
        assert!(drawn.contains(part), "{} does not draw “{part}”: {drawn}", state.to_query());
    }
}

#[test]
fn the_picture_shows_what_each_step_of_the_story_says() {
    let start = open::<HealingConfig>("");
    assert_eq!(RenderedPage::new(&start).attribute("data-asking"), None);
    assert!(RenderedPage::new(&start).has_class("awaited"));
    let deleted = act(&start, DeletePod(4));
    assert!(matches!(deleted.mode(), Mode::Story { index: 0, phase: Phase::Answered(_), .. }));
    // Only a browser plays the outcome and stops where it ends, which is where its link opens.
    let played = open::<HealingConfig>(&deleted.mode_query());
    assert!(scene::is_same(played.scene(), deleted.scene()));
    assert_draws(&played, &["sees 5", "wants 6", "creates 1"]);
    let replaced = next(&deleted);
    assert_draws(&replaced, &["pod 7", "sees 6", "start 30 s", "All requests succeed"]);
    assert!(!RenderedPage::new(&next(&replaced)).picture_text().contains("no power"));
    let silent = answer(&next(&replaced));
    assert_draws(&silent, &["silent: 30 of 55 s", "sees 6", "Act nothing", "33 % of requests fail"]);
    let tolerated = next(&silent);
    assert_draws(&tolerated, &["Node C: not ready", "eviction in 35 s", "sees 6", "All requests succeed"]);
    let recovered = next(&tolerated);
    assert_draws(&recovered, &["detect 55 s tolerate 60 s start 30 s", "pod 7", "pod 8"]);
    let rejoined = answer(&next(&recovered));
    assert_draws(&rejoined, &["Node C heartbeat", "sees 6", "Act nothing"]);
    assert_draws(&answer(&next(&rejoined)), &["33 % fail for 55 s", "17 % fail for 90 s"]);
}

#[test]
fn another_press_takes_the_story_over_and_undo_returns() {
    let start = open::<HealingConfig>("");
    let other = act(&start, DeletePod(0));
    assert!(matches!(other.mode(), Mode::Story { phase: Phase::TakenOver, .. }));
    assert!(press(&other, Move::Undo).screen() == start.screen());
}

#[test]
fn presses_in_play_are_in_the_address() {
    let actions = [PowerOff(0), PowerOn(0), SetReplicas(7)];
    let played = actions.into_iter().fold(open::<HealingConfig>("mode=play"), |state, action| act(&state, action));
    assert!(
        played.to_query().contains(&encode_query("do=20s off A;171s on A;207s replicas 7")),
        "{}",
        played.to_query()
    );
    assert!(open::<HealingConfig>(&played.to_query()).screen() == played.screen());
    assert_draws(&played, &["sees 7", "pod 9"]);
}

#[test]
fn no_goal_or_open_question_takes_a_press() {
    let exercises = content::exercises("healing");
    for challenge in &exercises.challenges {
        let opened = press(&open::<HealingConfig>(""), Move::OpenChallenge(challenge));
        assert!(act(&opened, PowerOn(2)).scene() == opened.scene(), "{}", challenge.id);
        assert!(!RenderedPage::new(&opened).has_class("pressable"), "{}", challenge.id);
    }
}

#[test]
fn every_prediction_shows_its_answer_without_the_caption() {
    for (_, preset) in presets().filter(|(lab, _)| *lab == "healing") {
        let expected: Vec<&str> = preset.picture_shows.iter().map(String::as_str).collect();
        assert!(!expected.is_empty(), "{}", preset.id.get_ref());
        assert_draws(&answer(&open(&format!("challenge={}", preset.id.get_ref()))), &expected);
    }
}
