//! The queue and the server.

use faultline_lab_kit::editing::presses::PressTarget;
use faultline_model::topics::retry_storm::Incident;
use faultline_platform::format::format_thousands;
use faultline_viz::shapes::{SMALL, Tone, rect, server_box_with_overshoot, text, translate};
use yew::prelude::*;

use super::Picture;
use super::geometry::{Geometry, QUEUE_ROWS};
use super::shapes::requests;
use super::view_model::{Queue, ServerState, Snapshot, Square};
use crate::settings::presses::Press;
use crate::strings;

/// The order in which a column fills, in rows from the wire.
const ROW_ORDER: [i32; QUEUE_ROWS as usize] = [0, -1, 1, -2, 2];
const CRACK: &str = "M3-20-6-5 6 4-3 20";

/// The columns that show the newest requests of a queue that is too long for its box.
const N_NEWEST_COLUMNS: i32 = 2;

/// Returns the number of columns that the queue fills.
pub fn n_columns(geometry: &Geometry, queue: &Queue) -> i32 {
    (queue.squares.len().div_ceil(ROW_ORDER.len()) as i32).min(geometry.queue_columns)
}

/// Renders the queue. If it is too long for its box, dots stand for all but its oldest and newest requests.
pub fn queue(geometry: &Geometry, queue: &Queue) -> Html {
    let Geometry { wire_y, queue_head, queue_columns, pitch, font_size, is_narrow, .. } = *geometry;
    let squares = &queue.squares;
    let gap_column = queue_columns - N_NEWEST_COLUMNS - 1;
    let overflows = squares.len() as i32 > queue_columns * QUEUE_ROWS;

    let place = |(nth, square): (i32, &Square)| (*square, queue_place(geometry, nth));
    let placed: Vec<_> = if overflows {
        let n_newest = (N_NEWEST_COLUMNS * QUEUE_ROWS) as usize;
        let oldest = (0..gap_column * QUEUE_ROWS).zip(squares);
        let newest = ((gap_column + 1) * QUEUE_ROWS..).zip(&squares[squares.len() - n_newest..]);
        oldest.chain(newest).map(place).collect()
    } else {
        (0..).zip(squares).map(place).collect()
    };

    let tail = geometry.queue_tail();
    let height = geometry.box_height();
    let middle = tail.midpoint(queue_head);
    html! {
        <g class="storm-queue">
            { rect(Tone::Paper, [tail - 2, wire_y - height / 2], [queue_head - tail + 4, height]) }
            { requests(&placed, pitch - 4) }
            { text("", [middle, geometry.title_y()], font_size, queue_length(queue.n_requests)) }
            { text("soft", [column_x(geometry, gap_column), wire_y + 1], SMALL, if overflows { "…" } else { "" }) }
            { text("red", [middle, geometry.note_y()], font_size, expired_text(queue.n_expired, is_narrow)) }
            { text("soft", [middle, geometry.note_y() + 18], SMALL, unit_text(queue.unit)) }
        </g>
    }
}

fn queue_length(n: u32) -> String {
    if n == 0 { "Queue: empty".to_owned() } else { format!("Queue: {}", format_thousands(n.into())) }
}

fn expired_text(n: u32, is_narrow: bool) -> String {
    let already = if is_narrow { "" } else { "already " };
    if n == 0 { String::new() } else { format!("{} {already}timed out", format_thousands(n.into())) }
}

/// Says how many requests a square represents, unless it is one.
fn unit_text(unit: u32) -> String {
    if unit == 1 { String::new() } else { format!("1 square: up to {}", format_thousands(unit.into())) }
}

/// Returns the middle of a column, counted from the head of the queue.
fn column_x(geometry: &Geometry, column: i32) -> i32 {
    geometry.queue_head - column * geometry.pitch - geometry.pitch / 2
}

/// Returns the centre of the `nth` place, counted from the head of the queue.
fn queue_place(geometry: &Geometry, nth: i32) -> [i32; 2] {
    let row = ROW_ORDER[(nth % QUEUE_ROWS) as usize];
    [column_x(geometry, nth / QUEUE_ROWS), geometry.wire_y + row * geometry.pitch]
}

/// Renders the server, which a press stalls or resumes.
pub fn server(picture: &Picture, snapshot: &Snapshot) -> Html {
    let geometry = picture.geometry;
    let Geometry { wire_y, server: [left, right], font_size, .. } = *geometry;
    let x = left.midpoint(right);
    let height = geometry.box_height();

    let (press, label) = match snapshot.server {
        ServerState::Impaired(Incident::Stopped) => (Press::Resume, "Resume the server"),
        ServerState::Impaired(_) => (Press::Resume, "Repair the server"),
        ServerState::Healthy | ServerState::Wasting => (Press::Stall, "Stall the server"),
    };
    let corner = [left - 4, wire_y - height / 2 - 3];
    let target = PressTarget { press, label: label.to_owned(), corner, size: [right - left + 8, height + 7] };

    let note = match (snapshot.server, snapshot.in_service) {
        (ServerState::Impaired(incident), _) => strings::fault(incident),
        (_, Some(Square::Expired)) => "wasted work",
        _ => "",
    };
    html! {
        <g class="storm-server">
            { text("", [x, geometry.title_y()], font_size, strings::SERVER) }
            { picture.presses.button(target, machine(picture, snapshot)) }
            { text("red", [x, geometry.note_y() + 1], font_size, note) }
        </g>
    }
}

/// Renders the server's box, with its work and capacity inside, or a crack if it is down.
fn machine(picture: &Picture, snapshot: &Snapshot) -> Html {
    let geometry = picture.geometry;
    let Geometry { wire_y, server: [left, right], .. } = *geometry;
    let x = left.midpoint(right);
    let height = geometry.box_height();

    let is_down = matches!(snapshot.server, ServerState::Impaired(Incident::Stopped | Incident::Down));
    let inside = if is_down {
        html! { <g class="crack" transform={translate([x, wire_y])}><path d={CRACK} /></g> }
    } else {
        let work = snapshot.in_service.map(|square| (square, [x, wire_y - 8]));
        let capacity = capacity_text(picture.run.settings().capacity_per_s, geometry.is_narrow);
        html! {
            <>
                { requests(work.as_slice(), geometry.pick(36, 26)) }
                { text("soft", [x, wire_y + height / 2 - 9], SMALL, capacity) }
            </>
        }
    };

    html! {
        <>
            <g class={classes!("server", is_down.then_some("down"))}>
                { server_box_with_overshoot([x, wire_y], [right - left, height], 2) }
            </g>
            { inside }
        </>
    }
}

/// Returns the label inside the server. A long number leaves no room for a word.
fn capacity_text(per_s: u32, is_narrow: bool) -> String {
    let word = match (is_narrow, per_s) {
        (false, ..10_000) => "capacity ",
        (true, ..1_000) => "max ",
        _ => "",
    };
    format!("{word}{}/s", format_thousands(per_s.into()))
}
