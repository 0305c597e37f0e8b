//! The servers A to E, each with a row of Ana's photos. A photo that has moved leaves an outline in its old row.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_viz::shapes::{
    SMALL, Tone, arrow, arrow_step, chip, curve_path, falling, lines, pressable, server_box_with_overshoot, straight,
    stroke,
};
use yew::prelude::*;

use super::loads::server_row;
use super::view_model::{Photo, Server, ViewModel};
use super::{CHIP, Handlers, PictureFrame, Spot, photo_chips, strings};
use crate::settings::SchemeKind;
use crate::settings::photos::{N_SERVERS, NEWCOMER};

const N_ROWS: usize = NEWCOMER as usize + 1;
/// The least room for a photo with two digits. A fuller row wraps onto a second line.
const PITCH_MIN: i32 = 20;

const JOIN: &str = "Add server E";

pub fn view(vm: &ViewModel, frame: &PictureFrame, handlers: Option<&Handlers>) -> Html {
    let [before, after] = [0, 1].map(|when| spots(vm, frame, when));
    let moved = || (0..vm.photos.len()).filter(|nth| vm.photos[*nth].is_moved());
    let outline = |nth: usize| {
        let Spot { at, size } = before[nth];
        chip(at, size, Tone::Ghost, SMALL, &vm.photos[nth].hash.to_string())
    };
    let flows = if vm.index_of(NEWCOMER).is_some() && vm.kind != SchemeKind::ModN {
        flows_to_newcomer(vm, frame)
    } else {
        let threads = moved().map(|nth| curve_path(falling(before[nth].at, after[nth].at)));
        stroke("thin faded", threads.collect(), Tone::Pen)
    };
    let [[left, _], [width, _]] = frame.servers;
    let rows = frame.rows(N_ROWS);
    let free_row = Spot { at: [left + width / 2, rows.y(NEWCOMER.into())], size: [width, rows.box_height()] };
    let chips = photo_chips(vm, &after);
    html! {
        <>
            <g>{ for (0..vm.servers.len()).map(|nth| server_row(vm, nth, frame)) }</g>
            <g>{ for join_button(vm, free_row, JOIN, handlers) }</g>
            <g>{ flows }</g>
            <g>{ for moved().map(outline) }</g>
            { match handlers { Some(handlers) => selector(vm, &handlers.on_select, chips), None => chips } }
        </>
    }
}

/// Renders the servers side by side with only their numbers of photos, for a phone.
pub fn counts(vm: &ViewModel, frame: &PictureFrame, handlers: Option<&Handlers>) -> Html {
    let [[left, top], [width, height]] = frame.servers;
    let pitch = width / N_ROWS as i32;
    let place =
        |nth: usize| Spot { at: [left + pitch * nth as i32 + pitch / 2, top + height / 2], size: [pitch - 3, height] };
    let servers = vm.servers.iter().enumerate().map(|(nth, server)| server_with_count(vm, server, place(nth)));

    html! {
        <>
            <g>{ for servers }</g>
            <g>{ for join_button(vm, place(NEWCOMER.into()), "Add", handlers) }</g>
        </>
    }
}

fn server_with_count(vm: &ViewModel, server: &Server, Spot { at: [x, y], size }: Spot) -> Html {
    let has_gained = server.load.is_some_and(|load| load.n_arrived > 0);
    let name_class = if server.has_joined() { "pen" } else { "" };
    let count_class = if has_gained { "end pen" } else { "end soft" };
    html! {
        <g class={classes!("server", "slim", server.has_left().then_some("gone"))}>
            { server_box_with_overshoot([x, y], size, 0) }
            { lines(name_class, [x - size[0] / 2 + 11, y], 15, &node_label(server.node.id)) }
            { lines(count_class, [x + size[0] / 2 - 5, y], SMALL, &strings::count(vm, server)) }
        </g>
    }
}

/// Returns each photo's place before (`when` is 0) or after the change. Photos that arrive follow a server's own.
pub fn spots(vm: &ViewModel, frame: &PictureFrame, when: usize) -> Vec<Spot> {
    let [[left, _], [width, _]] = frame.servers;
    let spot = |photo: &Photo| {
        let id = photo.owners[when];
        let own = vm.photos.iter().filter(|other| other.owners[0] == id);
        let row: Vec<&Photo> = own.chain(vm.moved_photos().filter(|other| other.owners[1] == id)).collect();
        let rows = frame.rows(N_ROWS);
        let room = width - 80;
        let n = row.len() as i32;
        let n_lines = if room / n < PITCH_MIN { 2 } else { 1 };
        let per_line = (n + n_lines - 1) / n_lines;
        let pitch = (room / per_line).min(25);
        let height = CHIP[1].min((rows.pitch - 2).min(32) / n_lines);
        let nth = row.iter().position(|other| *other == photo).unwrap_or_default() as i32;
        let y = rows.y(id.into()) + nth / per_line * height - (n_lines - 1) * height / 2;
        Spot { at: [left + 28 + pitch * (nth % per_line) + pitch / 2, y], size: [CHIP[0].min(pitch - 1), height] }
    };
    vm.photos.iter().map(spot).collect()
}

/// Renders one counted arrow for each server that gives keys to E.
fn flows_to_newcomer(vm: &ViewModel, frame: &PictureFrame) -> Html {
    let [[left, _], [width, _]] = frame.servers;
    let rows = frame.rows(N_ROWS);
    let senders = vm.servers.iter().enumerate().filter_map(|(nth, server)| Some((nth, server.load?.n_left)));
    let flow = |(column, (nth, n_left)): (i32, (usize, u32))| {
        let from = [left + width - 62 - column * 19, rows.y(nth)];
        let to = [from[0], rows.y(NEWCOMER.into()) - rows.box_height() / 2 + 3];
        let count = chip(from, [24, 18], Tone::Wash, SMALL, &format!("−{n_left}"));
        html! { <g>{ arrow("", straight(from, to), Tone::Pen) }{ count }</g> }
    };
    (0..).zip(senders.filter(|(_, n_left)| *n_left > 0)).map(flow).collect()
}

/// Renders the button that adds E, if E can join.
fn join_button(vm: &ViewModel, place: Spot, label: &str, handlers: Option<&Handlers>) -> Option<Html> {
    let handlers = handlers?;
    let is_unchanged = vm.n_servers() == [usize::from(N_SERVERS); 2];
    if !is_unchanged || vm.is_hidden() {
        return None;
    }

    let face = html! {
        <g data-join="0">
            { chip(place.at, place.size, Tone::Ghost, SMALL, "") }
            { lines("pen", place.at, 14, &format!("+ {label}")) }
        </g>
    };
    Some(pressable(JOIN.to_owned(), None, handlers.on_join.clone(), face))
}

/// Makes all photos one Tab stop, in which the arrow keys select the next photo.
pub fn selector(vm: &ViewModel, on_select: &Callback<usize>, chips: Html) -> Html {
    let n = vm.photos.len();
    let selected = vm.photos.iter().position(|photo| u64::from(photo.hash) == vm.lookup.hash).unwrap_or_default();
    let on_select = on_select.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if let Some(step) = arrow_step(&event) {
            event.prevent_default();
            on_select.emit((selected as i32 + step).rem_euclid(n as i32) as usize);
        }
    });
    html! {
        <g class="photo-selector" role="slider" tabindex="0" aria-label="Key to look up" aria-valuemin="1"
            aria-valuemax={n.to_string()} aria-valuenow={(selected + 1).to_string()} aria-valuetext={strings::working(vm)}
            {onkeydown}>
            { chips }
        </g>
    }
}
