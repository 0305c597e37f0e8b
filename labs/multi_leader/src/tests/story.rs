//! The multi-leader lab's cart: its story by presses, and what its picture shows.

use faultline_lab_kit::page_state::{Action, Mode, Move, PageState, Phase, PressableConfig, scene};
use faultline_lab_tests::page::{RenderedPage, open, press, set};
use faultline_model::sim::scenario::STEPS_MAX;
use faultline_model::units::tick::Tick;
use faultline_platform::query::encode_query;

use crate::MultiConfig;
use crate::settings::presses::CartPress::{self, Cut, Merge, Repair, Toggle};

const OSLO: u8 = 0;

const ROME: u8 = 1;

const LINK: [u8; 2] = [OSLO, ROME];

const CONFLICT: [CartPress; 3] = [Cut(LINK), Toggle(OSLO, "milk"), Toggle(ROME, "eggs")];

fn playhead(state: &PageState<MultiConfig>) -> Tick {
    scene::playhead(state.scene()).unwrap_or_default()
}

/// Makes each press once the one before has played.
fn pressed(state: &PageState<MultiConfig>, presses: &[CartPress]) -> PageState<MultiConfig> {
    presses.iter().fold(state.clone(), |state, &target| {
        let change = Box::new(move |config: &mut MultiConfig, at| config.press(&target, at));
        state.reduce(Action::Press { at: playhead(&state), change })
    })
}

#[track_caller]
fn check_picture(state: &PageState<MultiConfig>, expected: &[&str]) {
    let picture = RenderedPage::new(state).visible_text("canvas");
    for part in expected {
        assert!(picture.contains(part), "{} does not show “{part}”: {picture}", state.to_query());
    }
}

fn page(query: &str) -> RenderedPage {
    RenderedPage::at::<MultiConfig>(&encode_query(query))
}

#[test]
fn the_awaited_presses_solve_each_task_of_the_story() {
    let tasks: [(usize, &[CartPress], &[&str]); 4] = [
        (1, &[Toggle(OSLO, "bread")], &["Added bread", "the leaders agree"]),
        (2, &CONFLICT, &["Oslo’s version not delivered", "Rome’s version not delivered", "partitioned"]),
        (4, &[Repair(LINK)], &["[2, 0] [1, 1]", "concurrent: a conflict"]),
        (5, &[Merge(OSLO)], &["Merged them", "[3, 1]", "Oslo’s is newer"]),
    ];
    for (step, presses, expected) in tasks {
        let mut state = open::<MultiConfig>(&format!("step={step}"));
        for target in presses {
            assert!(state.awaits_press(target, playhead(&state)), "step {step}: {target:?}");
            assert!(!state.awaits_press(&Toggle(ROME, "bread"), playhead(&state)));
            state = pressed(&state, &[*target]);
        }
        assert!(matches!(state.mode(), Mode::Story { phase: Phase::Answered(Some(0)), .. }), "{}", state.to_query());
        check_picture(&state, expected);
    }
}

#[test]
fn the_picture_answers_both_questions_but_not_before_the_student() {
    for (step, answer) in [(3, "Where is my milk?"), (6, "I removed the bread!")] {
        let asked = open::<MultiConfig>(&format!("step={step}"));
        assert!(!RenderedPage::new(&asked).visible_text("canvas").contains(answer));
        assert!(pressed(&asked, &[Repair(LINK)]).screen() == asked.screen());
        check_picture(&press(&asked, Move::Answer(Some(0))), &[answer]);
    }
}

#[test]
fn presses_reach_the_goals_about_the_cart() {
    let is_reached = |state: &PageState<MultiConfig>| RenderedPage::new(state).has_class("takeaway");
    let partitioned = pressed(&open("challenge=cart-lost-write"), &CONFLICT);
    assert!(!is_reached(&partitioned) && is_reached(&pressed(&partitioned, &[Repair(LINK)])));
    let start = open::<MultiConfig>("challenge=cart-nothing-lost");
    let repaired = |rule| pressed(&set(&start, "conflicts", rule), &[Repair(LINK)]);
    assert_eq!(["lww", "siblings", "merge"].map(|rule| is_reached(&repaired(rule))), [false, false, true]);
    assert!(is_reached(&pressed(&repaired("siblings"), &[Merge(ROME)])));
}

#[test]
fn a_change_to_siblings_resolves_them_for_good() {
    let conflicted = set(&open("mode=play"), "conflicts", "siblings");
    let healed = pressed(&conflicted, &[Repair(LINK)]);
    assert!(RenderedPage::new(&healed).has_class("siblings"));
    let changed = pressed(&healed, &[Toggle(ROME, "bread")]);
    assert!(!RenderedPage::new(&changed).has_class("siblings"));
    assert!(
        RenderedPage::new(&changed).description().contains("Oslo holds eggs, milk for key cart (version vector 2, 2)")
    );
}

#[test]
fn a_full_scenario_takes_no_press_and_says_so() {
    let steps = vec!["0 heal"; STEPS_MAX].join(";");
    let full = open::<MultiConfig>(&encode_query(&format!("story=cart&at=5ms&do={steps}")));
    assert!(pressed(&full, &[Toggle(OSLO, "milk")]).screen() == full.screen());
    assert!(RenderedPage::new(&full).text_of(&["stage-caption"]).contains("Press “Start again”"));
}

#[test]
fn each_topology_is_drawn_with_exactly_its_links() {
    let links = |topology: &str| {
        let page = page(&format!("sites=3&topology={topology}"));
        page.sentences().filter_map(|name| name.strip_prefix("Cut the link between ")).collect::<Vec<_>>().join(", ")
    };
    assert_eq!(links("all"), "Oslo and Rome, Oslo and Lima, Rome and Lima");
    assert_eq!(links("ring"), "Oslo and Rome, Rome and Lima, Lima and Oslo");
    assert_eq!(links("star"), "Oslo and Rome, Oslo and Lima");
}

#[test]
fn the_digit_of_a_timestamp_that_decides_is_shown() {
    let picture = |query: &str| page(query).visible_text("canvas");
    assert!(picture("do=0 write c0 x=1;0.001 write c1 x=2").contains("1 ms < 1.001 ms"));
    assert!(picture("do=0 write c0 x=1;0 write c1 x=2").contains("1 ms = 1 ms tie"));
    let live = picture("live=213ms&followers=0&between=0ms&lat=10ms&set=180ms gap=2ms&do=");
    assert!(live.contains("200 ms < 202.1 ms"), "{live}");
}

#[test]
fn a_final_caption_is_about_the_result_and_not_a_routine_message() {
    let caption = page("do=0 write c0 x=1;1 write c1 x=2").text_of(&["stage-caption"]);
    assert!(caption.contains("Rome’s timestamp is later, so Ana’s version is discarded"), "{caption}");
}
