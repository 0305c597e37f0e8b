//! The picture of the monitor: a row for each server with its silence and its verdict, and below them the gaps between
//! a healthy server's heartbeats. One timeout line crosses both.

use faultline_model::tick::Tick;
use yew::prelude::*;

use super::monitor::{MONITOR, Monitor, Verdict, overdue_after};
use super::ring::omit_fault_labels;
use crate::lab_kit::live::{ClusterLayout, Participant, Rect};
use crate::ui::format::{compact_percent, milliseconds};
use crate::ui::memo::memo;
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::coord;
use crate::viz::cluster::draw::label as text;
use crate::viz::cluster::labels::{Term, Tone, term_label};

const HEARTBEAT: Term = Term { text: "heartbeat", id: "heartbeat", tone: Tone::Plain };
const SUSPECTED: Term = Term { text: "suspected", id: "failure-detector", tone: Tone::Highlight };
const DECLARED_DEAD: Term = Term { text: "declared dead", id: "time-out", tone: Tone::Failure };
const FALSE_POSITIVE: Term = Term { text: "false positive", id: "false-positive", tone: Tone::Anomaly };
/// The longest gap in the histogram, in heartbeat intervals.
const GAP_MAX: u32 = 6;

/// Dimensions of the picture, in SVG units.
#[derive(Clone, Copy, PartialEq)]
struct Geometry {
    is_narrow: bool,
    size: (f64, f64),
    /// The first watched server, and the distance between two of them.
    server: Rect,
    row_height: f64,
    /// The left edge of the monitor's panel, and the ends of its bars.
    left: f64,
    bars: (f64, f64),
    font_size: f64,
}

impl Geometry {
    fn new(is_narrow: bool) -> Geometry {
        let (size, server, row_height, left, bars, font_size) = match is_narrow {
            true => ((390.0, 330.0), Rect::new((32.0, 78.0), (48.0, 36.0)), 54.0, 146.0, (154.0, 380.0), 12.0),
            false => ((856.0, 400.0), Rect::new((62.0, 102.0), (88.0, 46.0)), 66.0, 320.0, (338.0, 696.0), 14.5),
        };
        Geometry { is_narrow, size, server, row_height, left, bars, font_size }
    }

    fn y(self, row: u8) -> f64 {
        self.server.centre.1 + f64::from(row) * self.row_height
    }

    /// Returns the bottom of the monitor's panel.
    fn bottom(self) -> f64 {
        self.y(MONITOR - 1) + self.row_height / 2.0
    }

    /// Returns the x coordinate of a silence.
    fn x(self, silence: Tick, interval: Tick) -> f64 {
        let share = silence.0 as f64 / interval.0 as f64 / (f64::from(GAP_MAX) + 0.4);
        self.bars.0 + share.min(1.0) * (self.bars.1 - self.bars.0)
    }
}

/// Lays out the three servers, the monitor and their links.
pub fn monitor_layout(is_narrow: bool) -> ClusterLayout {
    let geometry = Geometry::new(is_narrow);
    let mut layout = ClusterLayout { is_narrow, size: geometry.size, ..ClusterLayout::default() };
    let width = if is_narrow { 40.0 } else { 58.0 };
    let monitor = Rect::new((geometry.left - width / 2.0, geometry.y(1)), (width, geometry.row_height * 3.0));
    for server in 0..MONITOR {
        let (y, from) = (geometry.y(server), geometry.server.right());
        layout.servers.push(Rect::new((geometry.server.centre.0, y), geometry.server.size));
        let curve = [0.0, 1.0, 2.0, 3.0].map(|third| (from + (monitor.left() - from) * third / 3.0, y));
        layout.add_link(Participant::Server(server), Participant::Server(MONITOR), curve, true);
    }
    layout.servers.push(monitor);
    omit_fault_labels(&mut layout);
    layout
}

/// Draws the monitor's panel and the histogram.
pub fn overlay(monitor: &Monitor, &OverlayContext { layout, snapshot, at, .. }: &OverlayContext) -> Html {
    let (geometry, interval) = (Geometry::new(layout.is_narrow), monitor.interval);
    let timeout = monitor.timeout.at(at).copied().unwrap_or_default();
    let is_up = !snapshot.is_down(MONITOR);
    let verdicts: Vec<Verdict> =
        monitor.servers.iter().filter(|_| is_up).filter_map(|watched| watched.verdict.at(at).copied()).collect();
    let bar = |(row, verdict): (u8, &Verdict)| {
        let since = monitor.servers[usize::from(row)].silent_since.at(at).copied().unwrap_or_default();
        let class = ["silence", "silence suspected", "silence dead", "silence dead"][*verdict as usize];
        bar(geometry, row, class, (geometry.bars.0, geometry.x(Tick(at.0.saturating_sub(since.0)), interval)))
    };
    let earlier = |(row, verdict): (u8, &Verdict)| {
        let own = *monitor.servers[usize::from(row)].timeout.at(at)?;
        let silence = at.0.saturating_sub(monitor.servers[usize::from(row)].silent_since.at(at)?.0);
        // Once the silence is longer than both timeouts, the difference explains nothing.
        let matters = own != timeout && *verdict != Verdict::Alive && silence < own.max(timeout).0;
        matters.then(|| earlier_timeout(geometry, row, own, interval))
    };
    html! {
        <g class="monitor">
            { memo((geometry, interval, timeout, monitor.loss), |&(geometry, interval, timeout, loss)| {
                html! { <g>{ background(geometry, interval, timeout) }{ histogram(geometry, interval, timeout, loss) }</g> }
            }) }
            <g>{ for (0..).zip(&verdicts).map(bar) }</g>
            <g>{ for (0..).zip(&verdicts).filter_map(earlier) }</g>
            { memo((geometry, interval, timeout, verdicts.clone()), |(geometry, interval, timeout, verdicts)| {
                foreground(*geometry, geometry.x(*timeout, *interval), *timeout, verdicts)
            }) }
        </g>
    }
}

fn rect(class: &'static str, (left, right): (f64, f64), (top, bottom): (f64, f64)) -> Html {
    html! { <rect {class} x={coord(left)} y={coord(top)} width={coord((right - left).max(0.0))} height={coord(bottom - top)} rx="2" /> }
}

fn bar(geometry: Geometry, row: u8, class: &'static str, ends: (f64, f64)) -> Html {
    let (y, (top, bottom)) = (geometry.y(row), if geometry.is_narrow { (6.0, 20.0) } else { (-11.0, 11.0) });
    rect(class, ends, (y + top, y + bottom))
}

/// Marks the timeout that applies to a server which has been silent since before the timeout changed.
fn earlier_timeout(geometry: Geometry, row: u8, timeout: Tick, interval: Tick) -> Html {
    let (x, y) = (geometry.x(timeout, interval), geometry.y(row) + if geometry.is_narrow { 20.0 } else { 11.0 });
    let (class, label_x) = if x > geometry.bars.1 - 110.0 { ("end soft", x - 4.0) } else { ("start soft", x + 4.0) };
    html! {
        <g>
            <path class="timeout-line" d={format!("M{} {}v26", coord(x), coord(y - 14.0))} />
            { text(class, (label_x, y + geometry.font_size), geometry.font_size, "earlier timeout") }
        </g>
    }
}

fn background(geometry: Geometry, interval: Tick, timeout: Tick) -> Html {
    let Geometry { is_narrow, size: (width, height), left, bars, font_size, .. } = geometry;
    let (right, bottom, y) = (width - if is_narrow { 4.0 } else { 10.0 }, geometry.bottom(), font_size * 2.2);
    let suspicion = (geometry.x(overdue_after(interval), interval), geometry.x(timeout, interval));
    let track =
        |row| html! { <g>{ bar(geometry, row, "track", bars) }{ bar(geometry, row, "suspicion", suspicion) }</g> };
    html! {
        <g>
            { rect("board", (left, right), (8.0, bottom)) }
            { rect("plate", (left, right), (bottom + 6.0, height - 4.0)) }
            { text("end soft stand-in", (right - 12.0, (bottom + height) / 2.0), font_size, "Shown after your answer") }
            { text("start", (bars.0, y), font_size * 1.25, "Monitor D") }
            { text("start soft", (bars.0 + font_size * 6.0, y), font_size, "time since the last heartbeat") }
            { for (0..MONITOR).map(track) }
        </g>
    }
}

/// Renders how long the gaps between a healthy server's heartbeats are: a gap of k intervals needs k − 1 losses in a row.
fn histogram(geometry: Geometry, interval: Tick, timeout: Tick, loss: f64) -> Html {
    let Geometry { is_narrow, size: (_, height), left, bars, font_size, .. } = geometry;
    let base = height - font_size * 2.4;
    let tallest = base - geometry.bottom() - font_size * 2.6;
    let column = |k: u32| {
        let (gap, share) = (Tick(interval.0 * u64::from(k)), (1.0 - loss) * loss.powi(k as i32 - 1));
        // The fifth root keeps rare gaps visible.
        let (x, top, half) = (geometry.x(gap, interval), base - tallest * share.powf(0.2), font_size * 0.75);
        let is_false_positive = gap > timeout && share > 0.0;
        let label = if share >= 0.000_5 || share == 0.0 { compact_percent(share) } else { "rare".to_owned() };
        html! {
            <g class={classes!("gap", is_false_positive.then_some("wrong"))}>
                { rect("", (x - half, x + half), (top, base)) }
                { text("share", (x, top - 5.0), (font_size - 1.5).max(12.0), label) }
                { text("soft", (x, base + font_size * 1.3), (font_size - 1.0).max(12.0), if k > 1 { (gap.0 / 1_000).to_string() } else { milliseconds(gap) }) }
            </g>
        }
    };
    let note = |class: &'static str, (x, y): (f64, f64), lines: &[String]| {
        let line = |(nth, line): (usize, &String)| {
            text(class, (x, y + nth as f64 * (font_size + 4.0)), font_size, line.clone())
        };
        html! { <g>{ for lines.iter().enumerate().map(line) }</g> }
    };
    let top = geometry.bottom() + font_size * if is_narrow { 2.0 } else { 3.2 };
    let about = [
        "Gaps between a healthy".to_owned(),
        "server’s heartbeats, with".to_owned(),
        format!("{} lost (not to scale)", compact_percent(loss)),
    ];
    let (place, class) =
        if is_narrow { ((left - 8.0, top + 56.0), "end wrong") } else { ((bars.1 + 16.0, top), "start wrong") };
    html! {
        <g class="gaps">
            { for (1..=GAP_MAX).map(column) }
            <path class="cable" d={format!("M{} {}H{}", coord(bars.0), coord(base), coord(bars.1))} />
            { note("end soft", (left - 8.0, top), &about) }
            { note(class, place, &["Gaps longer than", "the timeout are", "false positives."].map(str::to_owned)) }
        </g>
    }
}

/// Renders the timeout line at `x` and the verdicts. Each label has a cell of its own.
fn foreground(geometry: Geometry, x: f64, timeout: Tick, verdicts: &[Verdict]) -> Html {
    let Geometry { is_narrow, size: (width, height), font_size, .. } = geometry;
    let label = |term: &Term, at| term_label(term, at, if is_narrow { 12.0 } else { 15.0 }, width);
    let verdict = |(row, verdict): (u8, &Verdict)| {
        let y = geometry.y(row);
        let (alone, pair) = match is_narrow {
            true => ((328.0, y - 9.0), [(328.0, y - 9.0), (210.0, y - 9.0)]),
            false => ((772.0, y), [(772.0, y - 15.0), (772.0, y + 15.0)]),
        };
        let labels = match verdict {
            Verdict::Alive => vec![text("soft", (alone.0, alone.1 + 5.0), font_size + 2.0, "alive")],
            Verdict::Suspected => vec![label(&SUSPECTED, alone)],
            Verdict::Dead => vec![label(&DECLARED_DEAD, alone)],
            Verdict::FalsePositive => vec![label(&DECLARED_DEAD, pair[0]), label(&FALSE_POSITIVE, pair[1])],
        };
        html! { <g>{ for labels }</g> }
    };
    let (top, base) = (font_size * 4.6, height - font_size * 2.4);
    let caption_x = x.max(geometry.left + font_size * 4.5).min(width - font_size * 5.0);
    html! {
        <g>
            <path class="timeout-line" d={format!("M{} {}V{}", coord(x), coord(top), coord(base))} />
            { text("", (caption_x, top - 7.0), font_size + 1.0, format!("timeout {}", milliseconds(timeout))) }
            { label(&HEARTBEAT, if is_narrow { (70.0, 24.0) } else { (190.0, 56.0) }) }
            { for (0..).zip(verdicts).map(verdict) }
        </g>
    }
}
