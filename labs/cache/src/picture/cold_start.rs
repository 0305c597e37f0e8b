//! Visualisation of a cold start: the clients, the cache, the database with its queue, and a chart of the share of
//! requests answered in time in each second.
//!
//! A square represents a number of requests. It is solid while the clients are waiting and crossed out once they have
//! timed out.

use faultline_model::topics::caching::cold_start::{ColdStartOutcome, END_S, FLUSH_TIME_S, SecondStats};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, format_thousands, percent_rounded_down};
use faultline_viz::avatar::{Expression, face};
use faultline_viz::shapes::{label, rect, squares};
use yew::prelude::*;

use crate::run::{is_healthy, outage, second_at};
use crate::settings::CacheConfig;
use crate::strings;

/// The same in every run, so that a stampede looks larger than a healthy queue.
const QUERIES_PER_SQUARE: u32 = 20;

/// A rectangle: left, top, width and height.
type Rect = [i32; 4];

/// Positions of the visualisation's elements, in SVG units.
struct ColdStartLayout {
    size: [i32; 2],
    /// Position of the client avatar. `scale` is its size in per cent.
    client: [i32; 2],
    scale: i32,
    cache: Rect,
    /// Top right corner of the database queue. `cells` is its size in columns and rows.
    queue: [i32; 2],
    cells: [i32; 2],
    database: Rect,
    /// Y coordinate along which requests travel.
    lane: i32,
    /// Size of a square including its gap. The cache has as many columns as fit.
    pitch: i32,
    chart: Rect,
    /// Seconds per point of the chart.
    step: u32,
}

const WIDE: ColdStartLayout = ColdStartLayout {
    size: [900, 418],
    client: [66, 104],
    scale: 110,
    cache: [210, 30, 236, 166],
    queue: [744, 56],
    cells: [14, 6],
    database: [762, 46, 120, 124],
    lane: 112,
    pitch: 19,
    chart: [66, 232, 816, 154],
    step: 2,
};

const NARROW: ColdStartLayout = ColdStartLayout {
    size: [360, 300],
    client: [44, 48],
    scale: 72,
    cache: [92, 6, 140, 90],
    queue: [346, 122],
    cells: [16, 3],
    database: [262, 6, 84, 68],
    lane: 50,
    pitch: 14,
    chart: [40, 208, 312, 66],
    step: 5,
};

/// State of the cold start at one instant.
struct Snapshot<'a> {
    config: &'a CacheConfig,
    run: &'a ColdStartOutcome,
    at: Tick,
    second: &'a SecondStats,
    layout: &'static ColdStartLayout,
}

/// Renders the cold start at time `at`. Requests are animated while `is_playing`.
pub fn render(config: &CacheConfig, run: &ColdStartOutcome, at: Tick, is_narrow: bool, is_playing: bool) -> Html {
    let layout = if is_narrow { &NARROW } else { &WIDE };
    let snapshot = Snapshot { config, run, at, second: second_at(run, at), layout };
    let [width, height] = layout.size;
    let class = classes!("morning", is_narrow.then_some("narrow"), is_playing.then_some("playing"));
    html! {
        <svg {class} viewBox={format!("0 0 {width} {height}")} role="img" aria-label={describe(run, at)}>
            { snapshot.lanes() }
            { snapshot.clients() }
            { snapshot.cache() }
            { snapshot.queue() }
            { snapshot.database() }
            { snapshot.chart() }
        </svg>
    }
}

/// Describes the visualisation at time `at`.
fn describe(run: &ColdStartOutcome, at: Tick) -> String {
    let second = second_at(run, at);
    format!(
        "After {}, {} of requests succeed, and the hit ratio is {}. Database: {}.",
        format::whole_seconds(at),
        percent_rounded_down(second.in_time, second.requests),
        percent_rounded_down(second.hits, second.requests),
        waiting_text(second),
    )
}

/// Returns a path that crosses out the squares at `corners`, to mark timed-out requests.
fn strokes(corners: &mut dyn Iterator<Item = [i32; 2]>, size: i32) -> String {
    corners.map(|[x, y]| format!("M{x} {}l{size}-{size}", y + size)).collect()
}

impl Snapshot<'_> {
    fn square_size(&self) -> i32 {
        self.layout.pitch - 4
    }

    /// Renders the request lanes. Only misses continue from the cache to the database, so they are spaced further
    /// apart.
    fn lanes(&self) -> Html {
        let ColdStartLayout { client, cache, database, queue, pitch, size, .. } = *self.layout;
        let spacing = 2 * pitch as u32;
        let request_width = self.square_size() * 2 / 3;
        let to_cache = self.lane(0, [client[0] + pitch * 2, cache[0]], spacing, request_width);

        let queue_width = self.columns_in_queue() * pitch;
        // In the narrow layout, the queue is below the lane.
        let ends_at_queue = queue_width > 0 && size[0] > 500;
        let end = if ends_at_queue { queue[0] - queue_width - 6 } else { database[0] };
        let n_missed = self.second.requests - self.second.hits;
        let miss_spacing = spacing * self.second.requests / n_missed.max(1);
        let miss_width = if n_missed == 0 { 0 } else { request_width };
        let to_database = self.lane(1, [cache[0] + cache[2], end], miss_spacing, miss_width);

        html! { <g>{ for [to_cache, to_database] }</g> }
    }

    fn lane(&self, key: usize, [from, to]: [i32; 2], spacing: u32, request_width: i32) -> Html {
        let length = (to - from).max(0);
        let d = format!("M{from} {}h{length}", self.layout.lane);
        // Normalise the spacing of requests to 200 path units, so that one CSS animation fits every lane.
        let units = (length as u32 * 200 / spacing.max(1)).max(1);
        html! {
            <g {key}>
                <path class="way" d={d.clone()} />
                <path class="requests" {d} pathLength={units.to_string()} stroke-width={request_width.to_string()} />
            </g>
        }
    }

    fn clients(&self) -> Html {
        let [x, y] = self.layout.client;
        let mood = if is_healthy(self.second) { Expression::Good } else { Expression::Bad };
        let scale = format!("{}.{:02}", self.layout.scale / 100, self.layout.scale % 100);
        let below = y + 46 * self.layout.scale / 100;
        html! {
            <g>
                <g class={classes!("person", mood.class())} transform={format!("translate({x} {y}) scale({scale})")}>
                    { face(0, mood) }
                </g>
                { label("name", [x, below + 20], "Users") }
                { label("", [x, below + 38], strings::rate(self.run.rate)) }
            </g>
        }
    }

    /// Renders the cache as a grid in which each slot is an equal share of its capacity.
    fn cache(&self) -> Html {
        let ColdStartLayout { cache, pitch, .. } = *self.layout;
        let [x, y, width, height] = cache;
        let columns = (width - 16) / pitch;
        let rows = (height - 56) / pitch;
        let capacity = self.config.cache_size.max(1);
        let n = (columns * rows).min(capacity as i32);
        let n_full = (u64::from(self.second.cached) * n as u64).div_ceil(capacity.into()).min(n as u64) as i32;
        let left = x + (width - columns * pitch + 4) / 2;
        let position = |at: i32| [left + at % columns * pitch, y + 32 + at / columns * pitch];
        html! {
            <g>
                { rect("box", [x, y], [width, height]) }
                { label("name", [x + width / 2, y + 22], strings::CACHE) }
                <path class="free" d={squares(&mut (n_full..n).map(position), self.square_size())} />
                <path class="full" d={squares(&mut (0..n_full).map(position), self.square_size())} />
                { label("", [x + width / 2, y + height - 9], filled_text(self.second.cached, capacity)) }
            </g>
        }
    }

    fn n_squares(&self) -> i32 {
        let [columns, rows] = self.layout.cells;
        (self.second.waiting.div_ceil(QUERIES_PER_SQUARE) as i32).min(columns * rows)
    }

    fn columns_in_queue(&self) -> i32 {
        let rows = self.layout.cells[1];
        (self.n_squares() + rows - 1) / rows
    }

    /// Renders the database queue, with its head next to the database.
    fn queue(&self) -> Html {
        let ColdStartLayout { queue: [right, top], cells: [_, rows], pitch, .. } = *self.layout;
        let n = self.n_squares();
        let unit = QUERIES_PER_SQUARE;
        let n_stale = ((self.second.stale / unit) as i32).min(n);
        let fits = self.second.waiting <= n as u32 * unit;
        let position = |at: i32| [right - (at / rows + 1) * pitch + 4, top + at % rows * pitch];
        let below = top + rows * pitch + 16;
        let class = if self.second.stale > 0 { "end bad" } else { "end" };
        html! {
            <g>
                <path class="stale" d={squares(&mut (0..n_stale).map(position), self.square_size())} />
                <path class="stroke" d={strokes(&mut (0..n_stale).map(position), self.square_size())} />
                <path class="full" d={squares(&mut (n_stale..n).map(position), self.square_size())} />
                { label(class, [right - 4, below], waiting_text(self.second)) }
                if n > 0 {
                    { label("end", [right - 4, top - 10], square_legend(unit, fits)) }
                }
            </g>
        }
    }

    fn database(&self) -> Html {
        let [x, y, width, height] = self.layout.database;
        let is_wasted = self.second.stale > 0;
        let size = 2 * self.square_size();
        let inner = || std::iter::once([x + (width - size) / 2, y + 34]);
        let middle = x + width / 2;
        let (class, caption) =
            if is_wasted { ("bad", "wasted work".to_owned()) } else { ("", capacity_text(self.config.capacity)) };
        html! {
            <g>
                { rect("box", [x, y], [width, height]) }
                { label("name", [middle, y + 22], strings::DATABASE) }
                <path class={if is_wasted { "stale" } else { "full" }} d={squares(&mut inner(), size)} />
                <path class="stroke" d={if is_wasted { strokes(&mut inner(), size) } else { String::new() }} />
                { label(class, [middle, y + height + 16], caption) }
            </g>
        }
    }

    /// Maps a second to its x coordinate in the chart.
    fn x(&self, second: u32) -> i32 {
        let [left, _, width, _] = self.layout.chart;
        left + width * second as i32 / END_S as i32
    }

    /// Maps a share of requests, in thousandths, to its y coordinate in the chart.
    fn y(&self, permille: u32) -> i32 {
        let [_, top, _, height] = self.layout.chart;
        top + height - height * permille as i32 / 1_000
    }

    /// Returns the path of `field` as a share of all requests, up to the playhead.
    fn line(&self, field: fn(&SecondStats) -> u32) -> String {
        let n_passed = (self.at.0 / Tick::SECOND.0) as usize;
        let passed = &self.run.seconds[..n_passed.clamp(1, self.run.seconds.len())];
        let mut line = String::new();
        for (at, seconds) in (0..).zip(passed.chunks(self.layout.step as usize)) {
            let [some, all] =
                [field, |second: &SecondStats| second.requests].map(|field| seconds.iter().map(field).sum::<u32>());
            let y = self.y((u64::from(some) * 1_000 / u64::from(all.max(1))) as u32);
            if at == 0 {
                line = format!("M{} {y}", self.x(0));
            }
            line.push_str(&format!("L{} {y}", self.x(at * self.layout.step + seconds.len() as u32)));
        }
        line
    }

    /// Renders the share of requests answered in time, and the hit rate, with a line at the playhead.
    fn chart(&self) -> Html {
        let now_s = (self.at.0 / Tick::SECOND.0).max(1) as u32;
        let left = self.x(0);
        let right = self.x(END_S);
        let now_x = self.x(now_s);
        let emptied_x = self.x(FLUSH_TIME_S);
        let top = self.y(1_000);
        let bottom = self.y(0);

        let in_time = self.line(|second| second.in_time);
        let hits = self.line(|second| second.hits);
        let area = |to: i32| format!("{in_time}V{to}H{left}z");

        let is_lasting_outage =
            outage(self.run).is_some_and(|(start_s, recovery_s)| now_s > start_s + END_S / 4 && recovery_s.is_none());
        let tick = |second| label("", [self.x(second), bottom + 20], format!("{second} s"));
        html! {
            <g class="over-time">
                <path class="failed" d={area(top)} />
                <path class="answered" d={area(bottom)} />
                <path class="axis" d={format!("M{left} {top}H{right}M{left} {bottom}H{right}")} />
                <path class="hits" d={hits} />
                <path class="in-time" d={in_time} />
                <path class="here" d={format!("M{now_x} {}V{bottom}", top - 6)} />
                { label("end", [left - 6, top + 5], "100 %") }
                { label("end", [left - 6, self.y(500) + 5], "50 %") }
                { label("end", [left - 6, bottom + 5], "0") }
                { self.legend() }
                if now_s >= FLUSH_TIME_S {
                    <path class="emptied" d={format!("M{emptied_x} {top}V{}", bottom + 6)} />
                    { label("", [emptied_x, bottom + 20], format!("{FLUSH_TIME_S} s: restart")) }
                }
                if is_lasting_outage {
                    { label("bad", [(emptied_x + now_x) / 2, top + 24], "failed requests") }
                }
                { for [1, 2, 3].map(|minutes| tick(FLUSH_TIME_S + 60 * minutes)) }
                { label("end", [right, bottom + 20], format!("{END_S} s")) }
            </g>
        }
    }

    /// Names the lines above the chart. They often cross or overlap, so a name beside one could be taken for the other's.
    fn legend(&self) -> Html {
        let [left, top, ..] = self.layout.chart;
        let entry = |x: i32, class: &'static str, name: &'static str| {
            html! { <><path {class} d={format!("M{x} {}h23", top - 14)} />{ label("start", [x + 28, top - 10], name) }</> }
        };
        let second = left + 28 + 5 * self.layout.pitch;
        html! { <g>{ entry(left, "in-time", "successful") }{ entry(second, "hits", "hit ratio") }</g> }
    }
}

/// Formats the cache's occupancy: `434 of 2,000 slots`.
fn filled_text(cached: u32, size: u32) -> String {
    format!("{} of {}", format_thousands(cached.into()), format::pluralise_large(size.into(), "slot"))
}

/// Describes the length of the database queue.
fn waiting_text(second: &SecondStats) -> String {
    match (second.waiting, second.stale) {
        (0, _) => "empty queue".to_owned(),
        (n, 0) => format!("{} queued", format_thousands(n.into())),
        (n, stale) => format!("{} queued ({} timed out)", format_thousands(n.into()), format_thousands(stale.into())),
    }
}

/// Returns the legend that says how many requests a square in the queue represents.
fn square_legend(unit: u32, fits: bool) -> String {
    if fits { format!("1 square = up to {unit} queries") } else { "only the oldest are drawn".to_owned() }
}

/// Formats the database's capacity: `capacity 300/s`.
fn capacity_text(capacity: u32) -> String {
    format!("capacity {}/s", format_thousands(capacity.into()))
}
