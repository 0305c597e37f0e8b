//! Draws the servers as buttons, with what a crash does to each: its label and its failed requests.

use faultline_lab_kit::editing::presses::{PressTarget, Presses};
use faultline_model::units::tick::Tick;
use faultline_viz::shapes::{SMALL, Tone, chip, text};
use yew::prelude::*;

use super::presses::{Press, Verb};
use super::queue_layout::QueueViewModel;
use super::run::PolicyResult;

/// The smallest height of a button.
const TARGET_MIN: i32 = 24;

/// Draws the servers' state at `at`, which counts from the end of the warm-up.
pub fn outages(result: &PolicyResult, at: Tick, queues: &QueueViewModel, presses: &Presses<Press>) -> Html {
    let servers = (0..).zip(&queues.lanes).map(|(server, y)| {
        let place = ServerPlace::new(queues, *y as i32);
        let is_down = result.health.is_down(server, at);
        let marks = fault_marks(result, server, at, &place);

        // Where the lanes are too close for a finger, the first server stands for all.
        if place.lane_height < TARGET_MIN && server > 0 && !is_down {
            return marks;
        }
        presses.button(press_target(server, is_down, &place), marks)
    });
    html! { <g class="outages">{ for servers }</g> }
}

/// The part of a lane from its server to the picture's right edge.
struct ServerPlace {
    left: i32,
    y: i32,
    width: i32,
    lane_height: i32,
}

impl ServerPlace {
    fn new(queues: &QueueViewModel, y: i32) -> ServerPlace {
        let left = queues.layout.link_span().1 as i32;
        let width = queues.layout.size.0 as i32 - left - 2;
        ServerPlace { left, y, width, lane_height: queues.lane_height as i32 }
    }
}

fn press_target(server: u16, is_down: bool, place: &ServerPlace) -> PressTarget<Press> {
    let (verb, name) = if is_down { (Verb::Restart, "Restart") } else { (Verb::Crash, "Crash") };
    let height = place.lane_height.max(TARGET_MIN);
    PressTarget {
        press: Press { verb, server },
        label: format!("{name} server {}", server + 1),
        corner: [place.left - 2, place.y + place.lane_height / 2 - height],
        size: [place.width + 2, height],
    }
}

fn fault_marks(result: &PolicyResult, server: u16, at: Tick, place: &ServerPlace) -> Html {
    let start = [place.left, place.y];
    let width = place.width - 22;
    if result.health.is_down(server, at) {
        crash_marks(result, server, at, start, width)
    } else if server == 0 && result.setup.is_failing {
        fault_chip(start, width, "errors")
    } else {
        html! { <g /> }
    }
}

fn fault_chip([left, y]: [i32; 2], width: i32, label: &str) -> Html {
    chip([left + width / 2, y], [width, 16], Tone::Red, SMALL, label)
}

fn crash_marks(result: &PolicyResult, server: u16, at: Tick, [left, y]: [i32; 2], width: i32) -> Html {
    let failed = format!("{} failed", result.n_failed_at(server, at));
    html! {
        <>
            { fault_chip([left, y], width, "crashed") }
            { text("end red haloed", [left - 6, y + 4], SMALL, failed) }
        </>
    }
}
