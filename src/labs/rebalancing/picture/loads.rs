//! The servers with a bar for their generated keys: in rows, or as columns on a phone or for many servers.

use faultline_model::placement::ring::node_label;
use yew::prelude::*;

use super::view_model::{Load, Server, ViewModel};
use super::{Frame, strings};
use crate::ui::format::fixed;
use crate::viz::shapes::{SMALL, Tone, lines, rounded_rect, server_box_with_overshoot, stroke, text};

/// Width of a character of a server's count.
const CHARACTER: i32 = 6;
/// Minimum width of the column of a server that joins or leaves.
const CHANGED_WIDTH: f64 = 3.0;

pub fn view(vm: &ViewModel, frame: &Frame) -> Html {
    let fair_share = vm.fair_share();
    let fair = |server: &Server| fair_share * f64::from(server.node.weight);
    let extent = |server: &Server| fair(server).max(server.load.map_or(0, Load::n_drawn).into());
    let most = vm.servers.iter().map(extent).fold(1.0, f64::max);
    if !frame.is_upright && frame.rows(vm.servers.len()).are_legible() {
        rows(vm, most, frame)
    } else {
        columns(vm, most, frame)
    }
}

/// Renders a server's box with its name and its number of keys.
pub fn server_row(vm: &ViewModel, nth: usize, frame: &Frame) -> Html {
    let server = &vm.servers[nth];
    let rows = frame.rows(vm.servers.len());
    let [[left, _], [width, _]] = frame.servers;
    let y = rows.y(nth);
    let height = rows.box_height();
    let class = classes!("server", server.has_left().then_some("gone"), (height < 24).then_some("slim"));
    let name = if server.has_joined() { "pen" } else { "" };
    html! {
        <g {class}>
            { server_box_with_overshoot([left + width / 2, y], [width, height], if height < 30 { 0 } else { 2 }) }
            { lines(name, [left + 14, y], (height * 2 / 3).clamp(SMALL, 17), &node_label(server.node.id)) }
            { lines("end soft", [left + width - 7, y], SMALL, &strings::count(vm, server)) }
        </g>
    }
}

/// Returns the parts of a server's bar, each as its start, its length and its tone.
fn parts(load: Load) -> [(u32, u32, Tone); 3] {
    [
        (0, load.n_stayed, Tone::Grey),
        (load.n_stayed, load.n_arrived, Tone::Pen),
        (load.n_held(), load.n_left, Tone::Ghost),
    ]
}

/// Renders a row for each server. A full bar is `most` keys.
fn rows(vm: &ViewModel, most: f64, frame: &Frame) -> Html {
    let rows = frame.rows(vm.servers.len());
    let [[left, _], [width, _]] = frame.servers;
    let longest = vm.servers.iter().map(|server| strings::count(vm, server).len()).max().unwrap_or_default();
    let x = |n_keys: f64| left + 28 + (n_keys / most * f64::from(width - 44 - longest as i32 * CHARACTER)) as i32;
    let height = rows.box_height() / 2;
    let row = |(nth, server): (usize, &Server)| {
        let top = rows.y(nth) - height / 2;
        let part = |(start, n, tone): (u32, u32, Tone)| {
            rounded_rect(tone, [x(start.into()), top], [(x((start + n).into()) - x(start.into())).max(1), height], 0)
        };
        let fair = server.load.filter(|_| !server.has_left()).map(|_| {
            let x = x(vm.fair_share() * f64::from(server.node.weight));
            stroke("", format!("M{x} {}v{}", top - height / 3, height + height / 3 * 2), Tone::Ink)
        });
        let bar = server.load.into_iter().flat_map(parts).filter(|(_, n, _)| *n > 0).map(part);
        html! { <g>{ server_row(vm, nth, frame) }<g>{ for bar }</g><g>{ for fair }</g></g> }
    };
    vm.servers.iter().enumerate().map(row).collect()
}

/// Renders a column for each server, as one path for each tone. A full column is `most` keys.
fn columns(vm: &ViewModel, most: f64, frame: &Frame) -> Html {
    let [[left, top], [width, height]] = frame.servers;
    let bottom = top + height - 18;
    let pitch = f64::from(width) / vm.servers.len() as f64;
    let x = |nth: usize| f64::from(left) + nth as f64 * pitch;
    let fair_share = vm.fair_share();
    let y = |n_keys: f64| fixed(f64::from(bottom) - n_keys / most * f64::from(height - 40), 1);
    let loaded = || vm.servers.iter().enumerate().filter_map(|(nth, server)| Some((nth, server, server.load?)));
    let layer = |part: usize| {
        let column = |(nth, server, load): (usize, &Server, Load)| {
            let (start, n, _) = parts(load)[part];
            let width = if pitch > 4.0 { pitch - 1.5 } else { pitch };
            let width = if server.has_joined() || server.has_left() { width.max(CHANGED_WIDTH) } else { width };
            let [from, to] = [start, start + n].map(|n| y(n.into()));
            (n > 0).then(|| format!("M{} {from}V{to}h{}V{from}z", fixed(x(nth), 2), fixed(width, 2)))
        };
        let class = classes!("shape", "columns", parts(Load::default())[part].2.class());
        html! { <path {class} d={loaded().filter_map(column).collect::<String>()} /> }
    };
    let fair = loaded().map(|(nth, server, _)| {
        format!("M{} {}h{}", fixed(x(nth), 2), y(fair_share * f64::from(server.node.weight)), fixed(pitch, 2))
    });
    html! {
        <>
            { text("start", [left, top + 14], 13, strings::fullest(vm)) }
            <g>{ for [2, 0, 1].map(layer) }</g>
            { stroke("thin", fair.collect::<String>() + &format!("M{left} {bottom}h{width}"), Tone::Ink) }
            <g>{ column_names(vm, [left, bottom + 14], width) }</g>
        </>
    }
}

/// Names every column if there is room, or else the first and the last.
fn column_names(vm: &ViewModel, [left, y]: [i32; 2], width: i32) -> Html {
    let n = vm.servers.len() as i32;
    let name = |nth: i32| node_label(vm.servers[nth as usize].node.id);
    if width / n >= 16 {
        return (0..n).map(|nth| text("", [left + width * (2 * nth + 1) / (2 * n), y], SMALL, name(nth))).collect();
    }
    html! {
        <>
            { text("start", [left, y], SMALL, name(0)) }
            { text("soft", [left + width / 2, y], SMALL, strings::COLUMNS) }
            { text("end", [left + width, y], SMALL, name(n - 1)) }
        </>
    }
}
