//! The strip of a small run: a column for each second, and in it a cell for what each user got.

use faultline_model::units::tick::Tick;
use faultline_viz::playback::reveal::x_of;
use faultline_viz::shapes::{SMALL, Tone, lines, text};
use yew::prelude::*;

use super::geometry::{Geometry, LANE_PITCH};
use super::lanes::{lanes, n_lanes};
use super::shapes::{Cell, cells, crosses};
use super::view_model::{UserResult, result_of};
use crate::run::Run;

/// The number of seconds in view. The strip scrolls once they are full.
const N_SECONDS: u64 = 14;
/// The rows for which a column has room, unless it needs more.
const ROWS_MIN: usize = 4;
const RESULTS: [UserResult; 5] =
    [UserResult::Answered, UserResult::TimedOut, UserResult::FailedFast, UserResult::Fallback, UserResult::Waiting];

/// Renders the seconds up to `at`, with the lanes and a legend below them.
pub fn strip(run: &Run, geometry: &Geometry, at: Tick) -> Html {
    let first_s = (at.0 / Tick::SECOND.0 + 1).saturating_sub(N_SECONDS);
    let window = Tick::from_secs(first_s)..Tick::from_secs(first_s + N_SECONDS);
    let top = geometry.band_top + 8;
    let height = geometry.pick(60, 48);
    let placed = place(&columns(run, window.start, at), geometry, top + height, height);
    let cells_of = |result: UserResult| -> Vec<Cell> {
        placed.iter().filter(|(other, _)| *other == result).map(|(_, cell)| *cell).collect()
    };
    let lanes_top = top + height + 3;
    let legend_y = lanes_top + n_lanes(run) * LANE_PITCH + 15;
    let present = RESULTS.into_iter().filter(|result| placed.iter().any(|(other, _)| other == result));
    let title = geometry.pick("What each\nuser got", "Users");
    html! {
        <g class="storm-strip">
            { lines("soft", [geometry.axis[0] / 2, top + height / 2], SMALL, title) }
            { for RESULTS.map(|result| marked_cells(result, &cells_of(result))) }
            { lanes(run, geometry, lanes_top, window, at) }
            <g>{ for (0..).zip(present).map(|(nth, result)| legend_entry(geometry, legend_y, nth, result)) }</g>
        </g>
    }
}

/// Returns the results of the users who arrived in each second from `from` to `at`.
fn columns(run: &Run, from: Tick, at: Tick) -> Vec<Vec<UserResult>> {
    let mut columns = vec![Vec::new(); N_SECONDS as usize];
    for client in run.record.clients.iter().filter(|client| (from..=at).contains(&client.arrived)) {
        columns[((client.arrived - from).0 / Tick::SECOND.0) as usize].push(result_of(client, at));
    }
    columns
}

/// Stacks each column's results from the bottom up.
fn place(columns: &[Vec<UserResult>], geometry: &Geometry, bottom: i32, height: i32) -> Vec<(UserResult, Cell)> {
    let n_rows = columns.iter().map(Vec::len).fold(ROWS_MIN, usize::max) as i32;
    let pitch = (height / n_rows).max(1);
    let cell_height = (pitch * 3 / 4).max(1);
    let mut placed = Vec::new();
    for (second, column) in (0..).zip(columns) {
        let [left, right] = [second, second + 1].map(|edge| x_of(Tick(edge), Tick(N_SECONDS), geometry.axis));
        for (row, result) in (0..).zip(column) {
            let centre = [left.midpoint(right), bottom - row * pitch - pitch / 2];
            placed.push((*result, (centre, [right - left - 4, cell_height])));
        }
    }
    placed
}

/// Renders the cells of one result. Failures are crossed, so that they differ in more than their colour.
fn marked_cells(result: UserResult, all: &[Cell]) -> Html {
    let (tone, cross_class) = match result {
        UserResult::Answered => (Tone::Pen, None),
        UserResult::TimedOut => (Tone::Red, Some("thin inverted")),
        UserResult::FailedFast => (Tone::Bad, Some("thin")),
        UserResult::Fallback => (Tone::Wait, None),
        UserResult::Waiting => (Tone::Ghost, None),
    };
    html! { <g>{ cells(all, tone) }{ for cross_class.map(|class| crosses(all, class)) }</g> }
}

fn legend_entry(geometry: &Geometry, top_y: i32, nth: i32, result: UserResult) -> Html {
    let per_row = geometry.pick(5, 4);
    let x = geometry.axis[0] + 2 + nth % per_row * geometry.pick(100, 76);
    let y = top_y + nth / per_row * 16;
    html! {
        <g>
            { marked_cells(result, &[([x + 5, y - 4], [10, 10])]) }
            { text("start soft", [x + 15, y], SMALL, user_result(result)) }
        </g>
    }
}

fn user_result(result: UserResult) -> &'static str {
    match result {
        UserResult::Answered => "answered",
        UserResult::TimedOut => "timed out",
        UserResult::FailedFast => "failed fast",
        UserResult::Fallback => "fallback",
        UserResult::Waiting => "waiting",
    }
}
