//! The servers with a bar for their generated keys: in rows, or as columns on a phone or for many servers.

use faultline_model::partitioning::placement::ring::node_label;
use faultline_platform::format::fixed;
use faultline_viz::shapes::{SMALL, Tone, lines, rounded_rect, server_box_with_overshoot, stroke, text};
use yew::prelude::*;

use super::view_model::{Load, Server, ViewModel};
use super::{PictureFrame, strings};

/// Width of a character of a server's count.
const CHARACTER: i32 = 6;
/// Minimum width of the column of a server that joins or leaves.
const CHANGED_WIDTH: f64 = 3.0;

pub fn view(vm: &ViewModel, frame: &PictureFrame) -> Html {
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
pub fn server_row(vm: &ViewModel, nth: usize, frame: &PictureFrame) -> Html {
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

/// The keys of a server that stay, that arrive or that leave, as a stretch of its bar.
#[derive(Clone, Copy)]
struct BarPart {
    start: u32,
    n_keys: u32,
    tone: Tone,
}

impl BarPart {
    fn stayed(load: Load) -> BarPart {
        BarPart { start: 0, n_keys: load.n_stayed, tone: Tone::Grey }
    }

    fn arrived(load: Load) -> BarPart {
        BarPart { start: load.n_stayed, n_keys: load.n_arrived, tone: Tone::Pen }
    }

    fn left(load: Load) -> BarPart {
        BarPart { start: load.n_held(), n_keys: load.n_left, tone: Tone::Ghost }
    }

    fn ends(self) -> [f64; 2] {
        [self.start.into(), (self.start + self.n_keys).into()]
    }
}

/// Renders a row for each server. A full bar is `most` keys.
fn rows(vm: &ViewModel, most: f64, frame: &PictureFrame) -> Html {
    let [[left, _], [width, _]] = frame.servers;
    let longest_count = vm.servers.iter().map(|server| strings::count(vm, server).len()).max().unwrap_or_default();
    let full_length = width - 44 - longest_count as i32 * CHARACTER;
    let x = |n_keys: f64| left + 28 + (n_keys / most * f64::from(full_length)) as i32;
    (0..vm.servers.len()).map(|nth| row_with_bar(vm, nth, frame, &x)).collect()
}

/// Renders a server with its bar and a mark at its fair share. `x` gives the place of a number of keys.
fn row_with_bar(vm: &ViewModel, nth: usize, frame: &PictureFrame, x: &dyn Fn(f64) -> i32) -> Html {
    let server = &vm.servers[nth];
    let rows = frame.rows(vm.servers.len());
    let height = rows.box_height() / 2;
    let top = rows.y(nth) - height / 2;

    let parts = server.load.into_iter().flat_map(|it| [BarPart::stayed(it), BarPart::arrived(it), BarPart::left(it)]);
    let bar = parts.filter(|part| part.n_keys > 0).map(|part| {
        let [from, to] = part.ends().map(x);
        rounded_rect(part.tone, [from, top], [(to - from).max(1), height], 0)
    });

    let has_fair_share = server.load.is_some() && !server.has_left();
    let fair = has_fair_share.then(|| {
        let x = x(vm.fair_share() * f64::from(server.node.weight));
        stroke("", format!("M{x} {}v{}", top - height / 3, height + height / 3 * 2), Tone::Ink)
    });
    html! { <g>{ server_row(vm, nth, frame) }<g>{ for bar }</g><g>{ for fair }</g></g> }
}

/// Renders a column for each server, as one path for each tone. A full column is `most` keys.
fn columns(vm: &ViewModel, most: f64, frame: &PictureFrame) -> Html {
    let [[left, top], [width, height]] = frame.servers;
    let bottom = top + height - 18;
    let pitch = f64::from(width) / vm.servers.len() as f64;
    let chart = ColumnChart { servers: &vm.servers, left, bottom, pitch, full_height: height - 40, most };
    let layers = [BarPart::left, BarPart::stayed, BarPart::arrived].map(|part| chart.layer(part));
    let fair_and_base = chart.fair_marks(vm.fair_share()) + &format!("M{left} {bottom}h{width}");

    html! {
        <>
            { text("start", [left, top + 14], 13, strings::fullest(vm)) }
            <g>{ for layers }</g>
            { stroke("thin", fair_and_base, Tone::Ink) }
            <g>{ column_names(vm, [left, bottom + 14], width) }</g>
        </>
    }
}

struct ColumnChart<'a> {
    servers: &'a [Server],
    left: i32,
    bottom: i32,
    /// The distance from one column to the next.
    pitch: f64,
    /// The height of a column with `most` keys.
    full_height: i32,
    most: f64,
}

impl ColumnChart<'_> {
    fn x(&self, nth: usize) -> String {
        fixed(f64::from(self.left) + nth as f64 * self.pitch, 2)
    }

    fn y(&self, n_keys: f64) -> String {
        fixed(f64::from(self.bottom) - n_keys / self.most * f64::from(self.full_height), 1)
    }

    fn width(&self, server: &Server) -> f64 {
        let width = if self.pitch > 4.0 { self.pitch - 1.5 } else { self.pitch };
        if server.has_joined() || server.has_left() { width.max(CHANGED_WIDTH) } else { width }
    }

    /// Renders the same part of every column as one path.
    fn layer(&self, part_of: fn(Load) -> BarPart) -> Html {
        let mut d = String::new();
        for (nth, server) in self.servers.iter().enumerate() {
            let Some(part) = server.load.map(part_of).filter(|part| part.n_keys > 0) else { continue };
            let [from, to] = part.ends().map(|n_keys| self.y(n_keys));
            d += &format!("M{} {from}V{to}h{}V{from}z", self.x(nth), fixed(self.width(server), 2));
        }

        let class = classes!("shape", "columns", part_of(Load::default()).tone.class());
        html! { <path {class} {d} /> }
    }

    /// Returns the path of a line across each column, at its server's fair share.
    fn fair_marks(&self, fair_share: f64) -> String {
        let loaded = self.servers.iter().enumerate().filter(|(_, server)| server.load.is_some());
        let marks = loaded.map(|(nth, server)| {
            let y = self.y(fair_share * f64::from(server.node.weight));
            format!("M{} {y}h{}", self.x(nth), fixed(self.pitch, 2))
        });
        marks.collect()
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
            { text("soft", [left + width / 2, y], SMALL, "one column for each server") }
            { text("end", [left + width, y], SMALL, name(n - 1)) }
        </>
    }
}
