//! The cache lab's picture of the slots, played by its presses.

use faultline_lab_kit::page_state::{Action, Move, PageState, PressableConfig};
use faultline_lab_tests::page::{RenderedPage, open, press};
use faultline_model::topics::caching::cache_aside::Operation;
use faultline_model::units::tick::Tick;

use crate::CacheConfig;

const CAT: u32 = 0;

const BOAT: u32 = 1;

const MOON: u32 = 3;

fn get(key: u32) -> Operation {
    Operation::read(key, 1)
}

fn press_picture(state: &PageState<CacheConfig>, operation: Operation) -> PageState<CacheConfig> {
    let change = Box::new(move |config: &mut CacheConfig, at| config.press(&operation, at));
    state.reduce(Action::Press { at: Tick::ZERO, change })
}

/// Checks the picture without its caption.
#[track_caller]
fn assert_draws(state: &PageState<CacheConfig>, expected: &[&str]) {
    let drawn = RenderedPage::new(state).visible_text("canvas");
    for part in expected {
        assert!(drawn.contains(part), "{} does not draw “{part}”: {drawn}", state.to_query());
    }
}

/// Opens a step and makes the presses that it asks for.
#[track_caller]
fn solve(number: usize, operations: &[Operation]) -> PageState<CacheConfig> {
    let mut state = open::<CacheConfig>(&format!("step={number}"));
    for operation in operations {
        assert!(state.awaits_press(operation, Tick::ZERO) && !state.awaits_press(&get(BOAT), Tick::ZERO));
        assert!(RenderedPage::new(&state).has_class("awaited"), "{}", state.to_query());
        state = press_picture(&state, *operation);
    }
    assert!(state.mode().outcome().is_some_and(|outcome| outcome.is_right), "{}", state.to_query());
    state
}

#[test]
fn the_tasks_of_the_story_are_solved_in_the_picture() {
    assert_draws(&solve(1, &[get(CAT)]), &["1 query", "copied", "miss: 100 ms"]);
    assert_draws(&solve(2, &[get(CAT)]), &["hit: 1 ms", "Hits: 1 of 2"]);
    assert_draws(&solve(5, &[Operation::write(CAT), get(CAT)]), &["edited and invalidated", "cat v2", "copied"]);
    assert_draws(&solve(6, &[Operation::read(CAT, 12)]), &["12 misses", "12 queries", "2 of 12 time out"]);
    assert_draws(&open("step=7"), &["12 misses", "1 query"]);
}

#[test]
fn a_question_takes_no_press_and_only_its_answer_shows_the_outcome() {
    for (number, outcome) in [(3, "evicted"), (4, "stale")] {
        let asked = open::<CacheConfig>(&format!("step={number}"));
        let page = RenderedPage::new(&asked);
        assert!(!page.text_of(&["stage"]).contains(outcome) && !page.has_class("t-bad"), "step {number}");
        assert!(press_picture(&asked, get(CAT)).screen() == asked.screen());
        assert_draws(&press(&asked, Move::Answer(Some(0))), &[outcome]);
    }
}

#[test]
fn beating_lru_draws_fifo_beside_it() {
    let start = open::<CacheConfig>("challenge=cache-beat-lru");
    let parted = [CAT, MOON].map(get).into_iter().fold(start, |state, operation| press_picture(&state, operation));
    assert!(RenderedPage::new(&parted).picture_text().contains("LRU evicts the boat. FIFO evicts the cat."));
    let won = press_picture(&parted, get(BOAT));
    assert_draws(&won, &["LRU miss miss miss hit miss miss 1 of 6", "FIFO miss miss miss hit miss hit 2 of 6"]);
    assert!(RenderedPage::new(&won).has_class("takeaway") && !RenderedPage::new(&parted).has_class("takeaway"));
}

#[test]
fn a_released_link_to_typed_requests_opens_in_the_picture_and_takes_presses() {
    let opened = open::<CacheConfig>("challenge=cache-beat-lru&show=steps&typed=1+2+3+1+4&places=3");
    assert_draws(&opened, &["get 4", "evicted", "FIFO"]);
    let won = press_picture(&opened, get(1));
    assert!(won.to_query().contains("typed=1+2+3+1+4+2&") && RenderedPage::new(&won).has_class("takeaway"));
}

#[test]
fn a_full_run_says_how_to_go_on() {
    let full = open::<CacheConfig>(&format!("show=photos&do={}", "get+cat;".repeat(100)));
    assert!(press_picture(&full, get(MOON)).screen() == full.screen());
    assert!(
        RenderedPage::new(&full).text_of(&["stage-caption"]).contains("limit of 100 steps. Press Undo or Start again.")
    );
}
