//! SVG rendering of a retry storm. Between renders, only the playhead, the revealed part of the chart and the in-flight
//! requests are animated.

use std::rc::Rc;

use faultline_model::retry_storm::{Incident, ServiceOutcome, Settings};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::strings;
use super::view_model::{Curves, Layout, ServerState, Snapshot, TALL, WIDE, curves, snapshot};
use crate::ui::format::format_thousands;
use crate::viz::avatar::ana;
use crate::viz::playback::Playhead;
use crate::viz::playback::reveal::{reveal, set_attribute, translate};
use crate::viz::primitives::{server_box_with_overshoot, squares, text};

/// Renderer for one run. Holds everything that does not depend on the playhead.
pub struct StormRenderer {
    settings: Settings,
    outcome: Rc<ServiceOutcome>,
    layout: &'static Layout,
    curves: Curves,
}

impl StormRenderer {
    pub fn new(settings: &Settings, outcome: &Rc<ServiceOutcome>, is_narrow: bool) -> StormRenderer {
        let layout = if is_narrow { &TALL } else { &WIDE };
        let curves = curves(settings, outcome, layout);
        StormRenderer { settings: *settings, outcome: outcome.clone(), layout, curves }
    }

    /// Renders the run at time `at`. `playhead` animates it from there.
    pub fn render(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let StormRenderer { settings, outcome, layout, .. } = self;
        let snapshot = snapshot(settings, outcome, at, layout);
        let flow = NodeRef::default();
        if let Some(playhead) = playhead {
            animate_flow(playhead, &flow, snapshot.in_flight[1]);
        }
        html! {
            <svg class="people-picture storm-picture" role="img" aria-label={snapshot.description.clone()}
                viewBox={format!("0 0 {} {}", layout.width, layout.height)}>
                { self.in_flight(&snapshot, flow_offset(at, snapshot.in_flight[1]), flow) }
                { self.queue(&snapshot) }
                { self.server(&snapshot) }
                <g transform={translate(0, if layout.is_tall { 0 } else { -46 })}>
                    { ana(layout.is_tall, snapshot.mood, snapshot.speech.map(AttrValue::from)) }
                </g>
                { self.chart(at, playhead) }
            </svg>
        }
    }

    /// Renders the network link and its traffic. That is drawn as dots, because the legend counts squares.
    fn in_flight(&self, snapshot: &Snapshot, offset: i32, flow: NodeRef) -> Html {
        let Layout { port, top, rows, pitch, card, is_tall, server, .. } = *self.layout;
        let [end, gap] = snapshot.in_flight;
        let middle = top + rows * pitch / 2;
        let reaches_server = snapshot.cards.is_empty() && is_tall;
        let link = match (is_tall, reaches_server) {
            (false, _) => format!("M{port} {middle}H{}", server[0] - server[2] / 2),
            (true, true) => format!("M{port} 104V{middle}H{end}V{}", server[1] + server[3] / 2),
            // The second part leads from the head of the queue round the server's label.
            (true, false) => format!(
                "M{port} 104V{middle}H{end}M{} {middle}h10V{}H{}",
                self.layout.head + pitch / 2,
                server[1],
                server[0] + server[2] / 2
            ),
        };
        let length = (end - port).max(1);
        let dots: String =
            (-1..length / gap + 1).map(|nth| format!("M{} {}h0", nth * gap + card / 2, card / 2 + 1)).collect();
        let (height, view) = (card + 2, format!("0 0 {length} {}", card + 2));
        html! {
            <g>
                <path class="cable" d={link} />
                <svg x={port.to_string()} y={(middle - height / 2).to_string()} width={length.to_string()}
                    height={height.to_string()} viewBox={view}>
                    <path ref={flow} class="traffic" d={dots} transform={translate(offset, 0)} />
                </svg>
            </g>
        }
    }

    /// Renders the queue. A card is solid while its clients are waiting, and hatched once they have timed out.
    fn queue(&self, snapshot: &Snapshot) -> Html {
        let Layout { card, is_tall, .. } = *self.layout;
        let corners = |is_stale: bool| {
            let cards = snapshot.cards.iter().filter(move |(_, _, stale)| *stale == is_stale);
            cards.map(|(x, y, _)| corner([*x, *y], card)).collect::<Vec<_>>()
        };
        let (fresh, stale) = (corners(false), corners(true));
        let (legend, unit_x, small) = if is_tall { ([102, 93], 115, 14) } else { ([236, 26], 254, 16) };
        let (note_at, note) = if is_tall { ([16, 231], 15) } else { ([320, 206], 17) };
        let hatch_note = if stale.len() > 14 { strings::HATCHED } else { "" };
        let more = if snapshot.n_more > 0 { strings::more(snapshot.n_more) } else { String::new() };
        let more_at = if is_tall { [16, 248] } else { [682, 32] };
        html! {
            <g>
                <path class="stale" d={squares(&mut stale.iter().copied(), card)} />
                <path class="hatch" d={hatches(&stale, card)} />
                <path class="fresh" d={squares(&mut fresh.into_iter(), card)} />
                <path class="fresh" d={squares(&mut std::iter::once(corner(legend, card)), card)} />
                { text("start soft", [unit_x, legend[1] + 6], small, strings::unit(snapshot.unit)) }
                { text(if is_tall { "start soft" } else { "end soft" }, more_at, small, more) }
                { text("start bad", note_at, note, hatch_note) }
            </g>
        }
    }

    fn server(&self, snapshot: &Snapshot) -> Html {
        let Layout { server: [x, y, width, height], is_tall, .. } = *self.layout;
        let is_down = matches!(snapshot.server, ServerState::Impaired(Incident::Stopped | Incident::Down));
        let (busy, name, size) =
            if is_tall { ([x + 20, y], [x - 24, y + 8], 34) } else { ([x, y + 18], [x, y - 22], 50) };
        let busy_corner = corner(busy, size);
        let (work, class) =
            if snapshot.server == ServerState::Wasting { (vec![busy_corner], "stale") } else { (Vec::new(), "fresh") };
        let work_card = (!is_down).then_some(busy_corner);
        let crack = format!("{} scale({})", translate(busy[0], busy[1]), if is_tall { "0.9" } else { "1.5" });
        let is_healthy = snapshot.server == ServerState::Healthy;
        let (over, below, name_size, size_below) = if is_tall { (3, 19, 24, 14) } else { (4, 27, 27, 18) };
        let caption = strings::server(snapshot.server, self.settings.capacity_per_s);
        html! {
            <>
                <g class={if is_down { "server down" } else { "server" }}>
                    { server_box_with_overshoot([x, y], [width, height], over) }
                    { text("name", name, name_size, "A") }
                    { text(if is_healthy { "soft" } else { "bad" }, [x, y + height / 2 + below], size_below, caption) }
                </g>
                <path {class} d={squares(&mut work_card.into_iter(), size)} />
                <path class="hatch" d={hatches(&work, size)} />
                if is_down {
                    <g class="crack" transform={crack}>
                        <path class="gap" d="M3-20-6-5 6 4-3 20" /><path d="M3-20-6-5 6 4-3 20" />
                    </g>
                } else {
                    <g></g>
                }
            </>
        }
    }

    fn chart(&self, at: Tick, playhead: Option<&Playhead>) -> Html {
        let Layout { chart: [left, right, top, bottom], is_tall, .. } = *self.layout;
        let Curves { levels, times, demand_y, .. } = &self.curves;
        let size = if is_tall { 13 } else { 16 };
        let [lines, now] = reveal(playhead, [at, self.settings.end], self.layout.chart, self.lines(size));
        let level = |(value, y): &(String, i32)| {
            html! { <key={*y}>{ text("end soft", [left - 8, y + 5], size, value.clone()) }</> }
        };
        let time = |(time, x): &(String, i32)| {
            html! { <key={*x}>{ text("soft", [*x, bottom + 26], size, time.clone()) }</> }
        };
        let (title_class, title_x) = if is_tall { ("end soft", right - 4) } else { ("start soft", left + 60) };
        html! {
            <g class="over-time">
                { text(title_class, [title_x, top - 12], size, strings::PER_SECOND) }
                <path class="asked" d={format!("M{left} {demand_y}H{right}")} />
                <path class="axis" d={format!("M{left} {bottom}H{right}")} />
                { lines }
                { self.capacity(size) }
                { for levels.iter().map(level) }
                { for times.iter().map(time) }
                { now }
            </g>
        }
    }

    /// Renders the line of the server's capacity.
    fn capacity(&self, size: i32) -> Html {
        let ([left, right, ..], Some(y)) = (self.layout.chart, self.curves.capacity_y) else {
            return html! { <g></g> };
        };
        let label = format!("mean capacity {}", format_thousands(self.settings.capacity_per_s.into()));
        html! { <g><path class="capacity" d={format!("M{left} {y}H{right}")} />{ text("end halo", [right - 4, self.layout.capacity_label_y(y)], size, label) }</g> }
    }

    fn lines(&self, size: i32) -> Html {
        let Layout { chart: [.., bottom], .. } = *self.layout;
        let Curves { answered_area, missing, sent, answered, incident, breaker_open, notes, .. } = &self.curves;
        let spans = |spans: &[[i32; 2]], y: i32| -> String {
            spans.iter().map(|[from, to]| format!("M{from} {y}H{to}")).collect()
        };
        let note = |(at, (label, x, y, is_bad)): (usize, &(&'static str, i32, i32, bool))| {
            html! { <key={at}>{ text(if *is_bad { "bad halo" } else { "halo" }, [*x, *y], size, *label) }</> }
        };
        html! {
            <>
                <path class="good-area" d={answered_area.clone()} />
                <path class="missing" d={missing.clone()} />
                <path class="sent" d={sent.clone()} />
                <path class="answered" d={answered.clone()} />
                <path class="trouble" d={spans(incident.as_slice(), bottom + 5)} />
                <path class="breaker-open" d={spans(breaker_open, bottom + 12)} />
                { for notes.iter().enumerate().map(note) }
            </>
        }
    }
}

/// Moves the in-flight requests on every animation frame.
fn animate_flow(playhead: &Playhead, flow: &NodeRef, gap: i32) {
    let flow = flow.clone();
    playhead.on_frame(move |at, is_still| {
        if !is_still {
            set_attribute(&flow, "transform", &translate(flow_offset(at, gap), 0));
        }
    });
}

/// Returns the offset of the in-flight requests at time `at`, modulo the gap between them.
fn flow_offset(at: Tick, gap: i32) -> i32 {
    (at.0 / 1_000 * 40 / 1_000 % gap.max(1) as u64) as i32
}

/// Returns the top left corner of a square with the given centre.
fn corner(middle: [i32; 2], size: i32) -> [i32; 2] {
    middle.map(|coordinate| coordinate - size / 2)
}

/// Returns a path that hatches the squares at `corners`.
fn hatches(corners: &[[i32; 2]], size: i32) -> String {
    let third = size / 3;
    let strokes = corners.iter().map(|[left, top]| {
        let bottom = top + size;
        format!(
            "M{left} {}l{third}-{third}M{left} {bottom}l{size}-{size}M{} {bottom}l{third}-{third}",
            bottom - size + third,
            left + size - third
        )
    });
    strokes.collect()
}
