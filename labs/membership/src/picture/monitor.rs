//! Draws the monitor: a row for each server with its heartbeats, its silence and its verdict. One timeout line crosses
//! the rows and the histogram below them.

use faultline_lab_kit::cluster::{MessageHop, Panel, Participant};
use faultline_model::units::tick::Tick;
use faultline_platform::format::milliseconds;
use faultline_ui::icon::HEART;
use faultline_ui::memo::memo;
use faultline_viz::cluster::labels::{self, Term, pill};
use faultline_viz::shapes::{
    self, SMALL, Tone, along, cross, curve_path, picture_size, rect, rounded_rect, straight, stroke, text, toned_glyph,
};
use yew::prelude::*;

use super::Style;
use super::gaps::{GAP_MAX, gaps};
use super::inputs::{Inputs, ServerPlace};
use crate::run::faults::Faults;
use crate::run::monitor::{MONITOR, Monitor, overdue_after};
use crate::run::observations::{WatchVerdict, name};

const SUSPECTED: Term = Term { text: "suspected", id: "failure-detector", tone: labels::Tone::Highlight };
const DECLARED_DEAD: Term = Term { text: "declared dead", id: "time-out", tone: labels::Tone::Failure };
const FALSE_POSITIVE: Term = Term { text: "false positive", id: "false-positive", tone: labels::Tone::Anomaly };
/// Where the rows begin, below the headings.
const TOP: i32 = 48;

/// Dimensions of the picture, in SVG units.
#[derive(Clone, Copy, PartialEq)]
pub struct Geometry {
    pub is_narrow: bool,
    pub size: [i32; 2],
    server_size: [i32; 2],
    row_height: i32,
    /// The left edge of the monitor's box, and its width.
    monitor: [i32; 2],
    /// The two ends of the bars.
    pub bars: [i32; 2],
    interval: Tick,
}

impl Geometry {
    fn new(Style { is_narrow, shows_gaps, .. }: Style, interval: Tick) -> Geometry {
        let size = picture_size(is_narrow);
        let row_height = (size[1] - TOP - if shows_gaps { 94 } else { 8 }) / i32::from(MONITOR);
        let (server_size, monitor, bars) =
            if is_narrow { ([54, 40], [104, 28], [142, 350]) } else { ([76, 44], [226, 44], [286, 556]) };
        Geometry { is_narrow, size, server_size, row_height, monitor, bars, interval }
    }

    fn y(self, row: u8) -> i32 {
        TOP + self.row_height * i32::from(row) + self.row_height / 2
    }

    /// Returns the bottom of the rows.
    pub fn bottom(self) -> i32 {
        TOP + self.row_height * i32::from(MONITOR)
    }

    /// Returns the x coordinate of a silence.
    pub fn x(self, silence: Tick) -> i32 {
        let longest = self.interval.0 * (u64::from(GAP_MAX) * 10 + 4) / 10;
        self.bars[0] + (silence.0.min(longest) * (self.bars[1] - self.bars[0]) as u64 / longest) as i32
    }

    /// Returns the top of a row's bar, and its height. A narrow picture has the verdict above it.
    fn bar(self, row: u8) -> [i32; 2] {
        if self.is_narrow { [self.y(row) + 4, 14] } else { [self.y(row) - 11, 22] }
    }

    fn wire(self, row: u8) -> [[i32; 2]; 2] {
        [[self.server_size[0] + 8, self.y(row)], [self.monitor[0], self.y(row)]]
    }
}

/// Renders the monitor and a row for each server, with its heartbeats, its silence so far and the monitor's verdict.
pub fn monitor_picture(
    monitor: &Monitor,
    panel: &Panel,
    faults: Faults,
    style: Style,
    inputs: &Inputs,
    label: String,
) -> Html {
    let geometry = Geometry::new(style, monitor.interval);
    let at = faults.at;
    let timeout = monitor.timeout.at(at).copied().unwrap_or_default();
    let verdicts = verdicts(monitor, faults);
    let loss = style.shows_gaps.then_some(monitor.loss);
    let has_terms = inputs.canvas.is_some();

    let board = memo((geometry, timeout, loss), |&(geometry, timeout, loss)| background(geometry, timeout, loss));
    let silences = (0..).zip(&verdicts).map(|(row, verdict)| silence(geometry, monitor, row, *verdict, at));
    let timeout_mark = memo((geometry, timeout, style.shows_gaps), |&(geometry, timeout, is_long)| {
        timeout_line(geometry, timeout, is_long)
    });
    let button_size = 32;
    let halfway = |row| along(geometry.wire(row), 50);
    let links = (0..MONITOR).map(|row| inputs.link(faults, [row, MONITOR], halfway(row), button_size));
    let recent = panel.hops.between(Tick(at.0.saturating_sub(geometry.interval.0)), at);
    let heartbeats = recent.filter_map(|(_, hop)| heartbeat(geometry, hop, at));
    let labels = memo((geometry, verdicts.clone(), has_terms), |(geometry, verdicts, has_terms)| {
        let rows = (0..).zip(verdicts).map(|(row, verdict)| verdict_labels(*geometry, row, *verdict, *has_terms));
        html! { <g>{ for rows }</g> }
    });

    let content = html! {
        <g class="monitor">
            <g aria-hidden="true">{ board }<g>{ for silences }</g>{ timeout_mark }</g>
            <g>{ for (0..=MONITOR).map(|server| server_box(geometry, faults, server, inputs)) }</g>
            <g>{ for links }</g>
            <g class="message-labels" aria-hidden="true">{ for heartbeats }</g>
            { labels }
        </g>
    };
    shapes::picture(geometry.size, label, has_terms, content)
}

/// Returns the monitor's verdict on each server, or none while it is down.
fn verdicts(monitor: &Monitor, faults: Faults) -> Vec<WatchVerdict> {
    if faults.is_down(MONITOR) {
        return Vec::new();
    }
    monitor.servers.iter().filter_map(|watched| watched.verdict.at(faults.at).copied()).collect()
}

/// Describes what each server is doing, and what the monitor thinks of it.
pub fn monitor_description(monitor: &Monitor, faults: Faults) -> String {
    let verdicts = verdicts(monitor, faults);
    let timeout = monitor.timeout.at(faults.at).copied().unwrap_or_default();
    let servers: String =
        (0..MONITOR).map(|server| describe_server(faults, server, verdicts.get(usize::from(server)))).collect();
    format!("Three servers send heartbeats to a monitor with a timeout of {}.{servers}", milliseconds(timeout))
}

fn describe_server(faults: Faults, server: u8, verdict: Option<&WatchVerdict>) -> String {
    let state = if faults.is_down(server) {
        "has crashed"
    } else if faults.is_cut([server, MONITOR]) {
        "is cut off"
    } else if faults.is_slow(server) {
        "is slow"
    } else {
        "is running"
    };
    let verdict = match verdict {
        None => "is not watched, because the monitor is down",
        Some(WatchVerdict::Alive) => "is thought alive",
        Some(WatchVerdict::Suspected) => "is suspected",
        Some(WatchVerdict::Dead) => "is declared dead",
        Some(WatchVerdict::FalsePositive) => "is wrongly declared dead",
    };
    format!(" {} {state}, and {verdict}.", name(server))
}

/// Draws the wires, the empty bars, and the histogram for a probability of loss.
fn background(geometry: Geometry, timeout: Tick, loss: Option<f64>) -> Html {
    let Geometry { is_narrow, size: [width, _], monitor: [left, monitor_width], bars, interval, .. } = geometry;
    let board_left = left + monitor_width;
    let font_size = if is_narrow { SMALL } else { 14 };
    let heading =
        if is_narrow { "Monitor D: time since last heartbeat" } else { "Monitor D: time since the last heartbeat" };

    html! {
        <g>
            { rounded_rect(Tone::Paper, [board_left, 4], [width - board_left - 2, geometry.bottom() - 4], 6) }
            { text("start", [bars[0], 21], font_size, heading) }
            { text("pen", [along(geometry.wire(0), 50)[0], TOP - 4], font_size, "heartbeats") }
            { for (0..MONITOR).map(|row| empty_row(geometry, row, timeout)) }
            <g>{ for loss.map(|loss| gaps(geometry, interval, timeout, loss)) }</g>
        </g>
    }
}

/// Draws a server's wire and its empty bar, with the stretch in which the server is suspected.
fn empty_row(geometry: Geometry, row: u8, timeout: Tick) -> Html {
    let [from, to] = geometry.wire(row);
    let [left, right] = geometry.bars;
    let [top, height] = geometry.bar(row);
    let overdue = geometry.x(overdue_after(geometry.interval));
    let end = geometry.x(timeout);
    // Inside a bar, the word would read as the verdict on that server.
    let has_label = row == MONITOR - 1 && end - overdue >= 46;

    html! {
        <g>
            { stroke("thin", curve_path(straight(from, to)), Tone::Plain) }
            { rect(Tone::Well, [left, top], [right - left, height]) }
            { rect(Tone::Glow, [overdue, top], [end - overdue, height]) }
            { text("end soft", [end - 4, top + height + 12], SMALL, if has_label { "suspect zone" } else { "" }) }
        </g>
    }
}

fn server_box(geometry: Geometry, faults: Faults, server: u8, inputs: &Inputs) -> Html {
    let [left, width] = geometry.monitor;
    let (centre, size) = match server {
        MONITOR => ([left + width / 2, geometry.y(1)], [width, geometry.bottom() - TOP - 8]),
        _ => ([geometry.server_size[0] / 2 + 6, geometry.y(server)], geometry.server_size),
    };
    let [x, y] = centre;
    let is_crashed = faults.is_down(server) && server != MONITOR;
    let content = html! {
        <>
            { text("", [x, y + if is_crashed { 1 } else { 7 }], 18, name(server)) }
            { text("red", [x, y + 15], SMALL, if is_crashed { "crashed" } else { "" }) }
        </>
    };
    inputs.server(faults, server, ServerPlace { centre, size, has_menu: true }, content)
}

/// Draws a heartbeat on its way, or where it was lost a moment ago.
fn heartbeat(geometry: Geometry, hop: &MessageHop, at: Tick) -> Option<Html> {
    let Participant::Server(row) = hop.from else { return None };
    let lost = hop.lost.filter(|lost| *lost <= at);
    let is_visible = hop.sent <= at && lost.map_or(at < hop.end(), |lost| at < lost + geometry.interval);
    if !is_visible {
        return None;
    }
    let elapsed = (lost.unwrap_or(at) - hop.sent).0 * 100 / (hop.held_until.unwrap_or(hop.due) - hop.sent).0.max(1);
    let [x, y] = along(geometry.wire(row), elapsed.min(100) as i32);
    Some(match lost {
        Some(_) => html! { <g>{ cross("", [x, y], 5, Tone::Bad) }{ text("red", [x, y + 23], SMALL, "lost") }</g> },
        None => html! { <g>{ toned_glyph(HEART, [x, y], Tone::Pen) }</g> },
    })
}

/// Draws a server's silence. If it began before the timeout changed, marks the timeout that applies to it.
fn silence(geometry: Geometry, monitor: &Monitor, row: u8, verdict: WatchVerdict, at: Tick) -> Html {
    let watched = &monitor.servers[usize::from(row)];
    let silence = Tick(at.0.saturating_sub(watched.silent_since.at(at).copied().unwrap_or_default().0));
    let [top, height] = geometry.bar(row);
    let tone = match verdict {
        WatchVerdict::Alive => Tone::Pen,
        WatchVerdict::Suspected => Tone::Wait,
        WatchVerdict::Dead | WatchVerdict::FalsePositive => Tone::Solid,
    };

    let [own, current] = [&watched.timeout, &monitor.timeout].map(|it| it.at(at).copied().unwrap_or_default());
    // Once the silence is longer than both timeouts, the difference explains nothing.
    let has_earlier_timeout = own != current && verdict != WatchVerdict::Alive && silence < own.max(current);

    html! {
        <g>
            { rect(tone, [geometry.bars[0], top], [geometry.x(silence) - geometry.bars[0], height]) }
            <g>{ for has_earlier_timeout.then(|| earlier_timeout(geometry, row, own)) }</g>
        </g>
    }
}

fn earlier_timeout(geometry: Geometry, row: u8, timeout: Tick) -> Html {
    let [top, height] = geometry.bar(row);
    let x = geometry.x(timeout);
    let (class, label_x) = if x > geometry.bars[1] - 90 { ("end", x - 4) } else { ("start", x + 4) };
    html! {
        <>
            { stroke("", format!("M{x} {}v{}", top - 2, height + 14), Tone::Ink) }
            { text(class, [label_x, top + height + 11], SMALL, "earlier timeout") }
        </>
    }
}

/// Draws the timeout. The line `is_long` if it also crosses the histogram.
fn timeout_line(geometry: Geometry, timeout: Tick, is_long: bool) -> Html {
    let x = geometry.x(timeout);
    let bottom = if is_long { geometry.size[1] - 22 } else { geometry.bottom() - 4 };
    let label_x = x.max(geometry.bars[0] + 46).min(geometry.size[0] - 54);
    html! {
        <g>
            { stroke("", format!("M{x} {}V{bottom}", TOP - 2), Tone::Ink) }
            { text("", [label_x, TOP - 7], 13, format!("timeout {}", milliseconds(timeout))) }
        </g>
    }
}

/// Draws a verdict. With `has_terms`, its labels open their definitions.
fn verdict_labels(geometry: Geometry, row: u8, verdict: WatchVerdict, has_terms: bool) -> Html {
    let y = geometry.y(row);
    let (alone, pair) = if geometry.is_narrow {
        ([302, y - 11], [[302, y - 11], [194, y - 11]])
    } else {
        ([622, y], [[622, y - 13], [622, y + 13]])
    };
    let font_size = if geometry.is_narrow { 12.0 } else { 13.0 };
    let label =
        |term: &Term, [x, y]: [i32; 2]| pill(term, (x.into(), y.into()), font_size, geometry.size[0].into(), has_terms);
    let labels = match verdict {
        WatchVerdict::Alive => vec![text("pen", [alone[0], alone[1] + 5], 14, "alive")],
        WatchVerdict::Suspected => vec![label(&SUSPECTED, alone)],
        WatchVerdict::Dead => vec![label(&DECLARED_DEAD, alone)],
        WatchVerdict::FalsePositive => vec![label(&DECLARED_DEAD, pair[0]), label(&FALSE_POSITIVE, pair[1])],
    };
    html! { <g>{ for labels }</g> }
}
