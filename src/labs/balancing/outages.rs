//! Draws the servers as buttons, with what a crash does to each: its label and its failed requests.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::presses::{Press, Verb};
use super::queue_layout::QueueViewModel;
use super::run::PolicyResult;
use crate::lab_kit::editing::presses::{PressTarget, Presses};
use crate::viz::shapes::{SMALL, Tone, chip, text};

/// The smallest height of a button.
const TARGET_MIN: i32 = 24;

/// Draws the servers' state at `at`, which counts from the end of the warm-up.
pub fn outages(result: &PolicyResult, at: Tick, queues: &QueueViewModel, presses: &Presses<Press>) -> Html {
    let left = queues.layout.link_span().1 as i32;
    let width = queues.layout.size.0 as i32 - left - 2;
    let lane_height = queues.lane_height as i32;
    let server = |(server, y): (u16, &f64)| {
        let y = *y as i32;
        let is_down = result.health.is_down(server, at);
        let marks = match (is_down, server) {
            (true, _) => crash_marks(result, server, at, [left, y], width - 22),
            (false, 0) if result.setup.is_failing => fault_chip([left, y], width - 22, "errors"),
            (false, _) => html! { <g /> },
        };
        // Where the lanes are too close for a finger, the first server stands for all.
        if lane_height < TARGET_MIN && server > 0 && !is_down {
            return marks;
        }
        let (verb, name) = if is_down { (Verb::Restart, "Restart") } else { (Verb::Crash, "Crash") };
        let height = lane_height.max(TARGET_MIN);
        let target = PressTarget {
            press: Press { verb, server },
            label: format!("{name} server {}", server + 1),
            corner: [left - 2, y + lane_height / 2 - height],
            size: [width + 2, height],
        };
        presses.button(target, marks)
    };
    html! { <g class="outages">{ for (0..).zip(&queues.lanes).map(server) }</g> }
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
