//! The queueing lab: its story played by presses, and what its two pictures show.

use faultline_lab_kit::page_state::{Action, Mode, Move, PageState, Phase, PressableConfig};
use faultline_lab_tests::page::{RenderedPage, open, press, set};
use faultline_model::units::tick::Tick;
use faultline_platform::query::encode_query;

use crate::QueuesConfig;

type State = PageState<QueuesConfig>;

type Press = <QueuesConfig as PressableConfig>::Press;

const SLOW_2: Press = Press::Slow { index: 1 };

fn press_in_picture(state: &State, pressed: Press) -> State {
    state.reduce(Action::Press { at: Tick::ZERO, change: Box::new(move |config, at| config.press(&pressed, at)) })
}

fn next(state: &State) -> State {
    press(state, Move::OpenStep(state.next_step().expect("a way on").0))
}

#[track_caller]
fn assert_drawn(state: &State, has: &[&str], lacks: &[&str]) {
    let text = RenderedPage::new(state).visible_text("canvas");
    assert!(has.iter().all(|part| text.contains(part)), "{} lacks one of {has:?}: {text}", state.to_query());
    assert!(!lacks.iter().any(|part| text.contains(part)), "{} has one of {lacks:?}: {text}", state.to_query());
}

#[test]
fn the_story_is_played_by_its_presses() {
    let even: State = open("");
    assert_drawn(&even, &["80 % utilisation", "No wait!"], &["Add a server"]);

    let asked = next(&even);
    assert_drawn(&asked, &["Will I wait?"], &[" ms"]);
    assert!(press_in_picture(&asked, SLOW_2).screen() == asked.screen(), "a question takes no presses");
    let burst = press(&asked, Move::Answer(Some(2)));
    assert_drawn(&burst, &["134 ms mean wait", "I waited 250 ms"], &[]);

    let goal = next(&burst);
    assert!(RenderedPage::new(&goal).has_class("awaited"));
    let dragged = set(&goal, "do", "move 6 20ms");
    assert!(dragged.mode().goal().is_some());
    assert_drawn(&dragged, &["No wait!"], &[]);

    let asked = next(&dragged);
    assert_drawn(&asked, &["50 % utilisation mean wait: 50", "90 % utilisation mean wait: ?"], &["response time"]);
    let long_run = press(&asked, Move::Answer(Some(1)));
    assert_drawn(&long_run, &["90 % utilisation mean wait: 4", "M/D/1"], &["?"]);

    let task = next(&long_run);
    assert!(task.awaits_press(&SLOW_2, Tick::ZERO) && !task.awaits_press(&Press::Server, Tick::ZERO));
    let blocked = press_in_picture(&task, SLOW_2);
    assert_drawn(&blocked, &["slow: 400 ms", "I waited 233 ms"], &["Add a server"]);

    let task = next(&blocked);
    assert_drawn(&task, &["Add a server"], &[]);
    assert!(task.awaits_press(&Press::Server, Tick::ZERO) && !task.awaits_press(&SLOW_2, Tick::ZERO));
    let shared = press_in_picture(&task, Press::Server);
    assert!(matches!(shared.mode(), Mode::Story { index: 5, phase: Phase::Answered(Some(0)), .. }));
    assert_drawn(&shared, &["Server B", "45 % utilisation", "No wait!"], &[]);
}

#[test]
fn a_second_press_undoes_the_first_and_fewer_requests_drop_their_presses() {
    let play: State = open("mode=play");
    let slow = press_in_picture(&play, Press::Slow { index: 7 });
    assert_eq!(slow.to_query(), "example=burst&do=slow+8");
    assert_eq!(press_in_picture(&slow, Press::Slow { index: 7 }).to_query(), "example=burst");
    assert_eq!(set(&slow, "count", "7").to_query(), "example=burst&count=7");
}

#[test]
fn the_long_run_draws_what_is_wrong_with_it() {
    let check = |query, has: &[&str], lacks: &[&str]| assert_drawn(&open(&encode_query(query)), has, lacks);
    check("n=10&slow=3&line=turns&busy=50", &["3× slow", "has a queue", "grows without bound", "∞"], &["p99"]);
    check("n=100", &["M/M/100", "10 of 100 servers"], &["has a queue", "50 % utilisation"]);
    check("challenge=queues-uneven-work", &["M/G/1"], &["response time", "mean wait: 2"]);
}

#[test]
fn an_example_has_neither_the_verdicts_nor_the_goals_of_the_long_run() {
    let page = RenderedPage::new(&open::<QueuesConfig>("mode=play&example=even"));
    assert!(page.shows(&["stage-caption"], "No request had to wait") && !page.has_class("verdicts"));
    let goal: State = open("challenge=queues-slow-machine");
    assert!(set(&goal, "example", "even").screen() == goal.screen());
}
