//! Presses in a picture, as every lab takes them. The retry storm lab stands for the others.

use faultline_lab_kit::page_state::{Action, HostOptions, Mode, Move, PageState, Phase, PressableConfig};
use faultline_lab_tests::page::{RenderedPage, open, press, press_part};
use faultline_model::units::tick::Tick;

use crate::StormConfig;
use crate::settings::presses::Press;

fn phase(state: &PageState<StormConfig>) -> Option<Phase> {
    if let Mode::Story { phase, .. } = state.mode() { Some(*phase) } else { None }
}

#[test]
fn a_ring_marks_only_the_awaited_press() {
    let task = open::<StormConfig>("step=4");
    assert_eq!([Press::FallbackOn, Press::Resume].map(|part| task.awaits_press(&part, Tick::ZERO)), [true, false]);
    let page = RenderedPage::new(&task);
    assert_eq!(["pressable", "awaited"].map(|class| page.texts_of_each(class).len()), [2, 1]);
    for query in ["step=4&guess=1", "step=6", "mode=play"] {
        let page = RenderedPage::at::<StormConfig>(query);
        assert!(page.has_class("pressable") && !page.has_class("awaited"), "{query}");
    }
}

#[test]
fn the_awaited_press_completes_the_task_as_show_me_does() {
    let task = open::<StormConfig>("step=1");
    let pressed = press_part(&task, Press::Stall);
    assert_eq!(phase(&pressed), Some(Phase::Answered(Some(0))));
    assert!(pressed.scene() == press(&task, Move::Answer(None)).scene());
    assert!(pressed.next_step().is_some() && open::<StormConfig>(&pressed.to_query()).screen() == pressed.screen());
}

#[test]
fn another_press_takes_the_story_over_and_undo_returns_to_the_task() {
    let task = open::<StormConfig>("step=4");
    let pressed = press_part(&task, Press::Resume);
    assert_eq!(phase(&pressed), Some(Phase::TakenOver));
    assert_eq!(pressed.press_effect(), Some(Tick(4_900_000)..Tick(11_900_000)));
    let undone = press(&pressed, Move::Undo);
    assert!(undone.screen() == task.screen() && undone.press_effect().is_none());
}

#[test]
fn a_press_in_play_is_in_the_link_and_undo_returns_to_its_moment() {
    let play = open::<StormConfig>("load=4&for=0s&at=1s");
    let pressed =
        play.reduce(Action::Press { at: Tick(3_000_000), change: Box::new(|it, at| it.press(&Press::Stall, at)) });
    assert_eq!(pressed.to_query(), "load=4&for=0s&do=3.1s+stall&at=7s");
    assert_eq!(press(&pressed, Move::Undo).to_query(), "load=4&for=0s&at=3s");
}

#[test]
fn no_press_is_taken_during_a_question_or_under_a_lock() {
    let host = HostOptions { locked_keys: Some("do".to_owned()), ..HostOptions::default() };
    let questions = ["step=2", "challenge=storm-breaker"].map(open::<StormConfig>);
    assert!(questions.iter().all(|question| !RenderedPage::new(question).has_class("pressable")));
    for state in questions.into_iter().chain([PageState::new("load=4&at=25s", host)]) {
        assert!(!state.accepts_presses(), "{}", state.to_query());
        assert!(press_part(&state, Press::Resume).screen() == state.screen(), "{}", state.to_query());
    }
}
