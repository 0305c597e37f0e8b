//! SVG of the long run: its window of a hundred service times, with each wait upright above the servers' lanes.
//!
//! A single server is compared with itself at a lower utilisation. The means are those of the whole run.

use std::rc::Rc;

use faultline_model::topics::queueing::{Request, ServiceTimeDist, Setup};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{self, with_percent_sign};
use faultline_viz::shapes::{self, SMALL, Tone, path, picture_size, rounded_rect, stroke, text};
use yew::prelude::*;

use super::example::wait_limit;
use super::example_svg::CHAR_WIDTH;
use super::run::{LOADS, LoadSweep, QueuesRun};
use super::{load_columns, strings};

/// The most servers that get a lane.
const LANES_MAX: u16 = 10;
/// The width of a wait's bar. Of the requests that arrive within it, the longest wait is drawn.
const BAR_WIDTH: i32 = 3;
/// The least range of the axis of waits, in mean service times, so that short waits look short.
const AXIS_SERVICES_MIN: u64 = 8;

/// The index in [`LOADS`] of 80 %, the usual rule of thumb.
const BUSY_COMPARISON: usize = 3;

/// What an open question hides.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Concealed {
    Nothing,
    /// The run, but not the comparison, on which a story's question builds.
    Run,
    Everything,
}

/// Inputs of the picture, apart from the time.
pub struct LongRunScene {
    pub run: Rc<QueuesRun>,
    /// `None` while it is being computed.
    pub sweep: Option<Rc<LoadSweep>>,
    pub concealed: Concealed,
    pub is_narrow: bool,
    /// Sets the utilisation in per cent, if the student may.
    pub on_load: Option<Callback<u16>>,
}

impl LongRunScene {
    /// Creates a scene without controls.
    pub fn still(run: Rc<QueuesRun>, sweep: Rc<LoadSweep>, is_narrow: bool) -> LongRunScene {
        LongRunScene { run, sweep: Some(sweep), concealed: Concealed::Nothing, is_narrow, on_load: None }
    }

    /// Returns whether the run is compared with one of the sweep's. Several servers need that room for their lanes.
    fn has_comparison(&self) -> bool {
        n_servers(&self.run) == 1 && self.run.workload().busy_permille() != u64::from(LOADS[0]) * 10
    }
}

/// Positions in the picture, in SVG units.
struct Geometry {
    /// The ends of the time axis.
    left: i32,
    right: i32,
    /// The lower edges of the comparison and of the run.
    comparison_bottom: i32,
    bottom: i32,
    /// The most room for one server's lane, and for all of them.
    lane_height: i32,
    lanes_height: i32,
    title_size: i32,
}

const WIDE: Geometry = Geometry {
    left: 58,
    right: 504,
    comparison_bottom: 96,
    bottom: 296,
    lane_height: 15,
    lanes_height: 120,
    title_size: 16,
};
const NARROW: Geometry = Geometry {
    left: 54,
    right: 352,
    comparison_bottom: 66,
    bottom: 214,
    lane_height: 14,
    lanes_height: 80,
    title_size: 13,
};

/// Renders the window as far as `now`.
pub fn render(scene: &LongRunScene, now: Tick) -> Html {
    let geometry = if scene.is_narrow { &NARROW } else { &WIDE };
    let length = scene.run.setup.window_length();
    let now = if scene.concealed == Concealed::Nothing { now.min(length) } else { Tick::ZERO };
    let top = if scene.has_comparison() { geometry.comparison_bottom } else { 0 };
    let own = Strip { run: &scene.run, geometry, top, bottom: geometry.bottom, now, has_details: true };
    let comparison = comparison(scene, geometry);

    let least_scale = scene.run.setup.service.0 * AXIS_SERVICES_MIN / own.waits_height();
    let us_per_unit = comparison.iter().chain([&own]).map(Strip::us_per_unit).fold(least_scale, u64::max);
    let n_known =
        if own.is_finished() { LOADS.len() } else { comparison.iter().filter(|strip| strip.is_finished()).count() };

    let content = html! {
        <g class="wait-strips">
            <g>{ for comparison.as_ref().map(|strip| strip.view(us_per_unit)) }</g>
            { own.view(us_per_unit) }
            { own.time_axis() }
            { load_columns::render(scene, n_known) }
        </g>
    };
    let sentences: Vec<String> = comparison.iter().chain([&own]).map(Strip::description).collect();
    shapes::picture(picture_size(scene.is_narrow), sentences.join(" "), scene.on_load.is_some(), content)
}

/// Returns the strip of a run at a lower utilisation, if it belongs in the picture and has been computed.
fn comparison<'a>(scene: &'a LongRunScene, geometry: &'a Geometry) -> Option<Strip<'a>> {
    if !scene.has_comparison() {
        return None;
    }

    // Beside a nearly full server, the waits at the lowest utilisation would be too small to see.
    let is_nearly_full = scene.run.workload().busy_permille() > u64::from(LOADS[LOADS.len() - 1]) * 10;
    let nth = if is_nearly_full { BUSY_COMPARISON } else { 0 };
    let run = scene.sweep.as_ref()?.runs.get(nth)?;
    let now = if scene.concealed == Concealed::Everything { Tick::ZERO } else { run.setup.window_length() };
    Some(Strip { run, geometry, top: 0, bottom: geometry.comparison_bottom, now, has_details: is_nearly_full })
}

fn n_servers(run: &QueuesRun) -> u16 {
    run.setup.n_queues * run.setup.n_servers
}

/// One run's title, waits and lanes.
struct Strip<'a> {
    run: &'a QueuesRun,
    geometry: &'a Geometry,
    top: i32,
    bottom: i32,
    /// Time since the start of the window.
    now: Tick,
    /// Whether a second line names the queue and gives its response times.
    has_details: bool,
}

impl Strip<'_> {
    fn is_finished(&self) -> bool {
        self.now >= self.run.setup.window_length()
    }

    fn n_lanes(&self) -> u16 {
        n_servers(self.run).min(LANES_MAX)
    }

    fn lane_height(&self) -> i32 {
        self.geometry.lane_height.min(self.geometry.lanes_height / i32::from(self.n_lanes()))
    }

    /// Returns the line on which the waits stand.
    fn base(&self) -> i32 {
        self.bottom - self.lane_height() * i32::from(self.n_lanes()) - 3
    }

    fn title_baseline(&self) -> i32 {
        self.top + self.geometry.title_size + 4
    }

    fn waits_height(&self) -> u64 {
        let details_height = if self.has_details { 16 } else { 0 };
        (self.base() - self.title_baseline() - details_height - 7) as u64
    }

    /// Returns the requests that arrive within the window.
    fn arrivals(&self) -> impl Iterator<Item = &Request> {
        let outcome = &self.run.outcome;
        outcome.window.iter().filter(|request| request.arrived >= outcome.counted_from)
    }

    fn longest_wait(&self) -> Tick {
        self.arrivals().map(Request::wait).max().unwrap_or_default()
    }

    /// Returns the finest scale at which the waits and their mean fit.
    fn us_per_unit(&self) -> u64 {
        let mean = if self.run.is_stable() { self.run.mean_wait } else { Tick::ZERO };
        self.longest_wait().max(mean).0.div_ceil(self.waits_height())
    }

    /// Returns the position of a time in the run, limited to the part of the window that has passed.
    fn x(&self, time: Tick) -> i32 {
        let Geometry { left, right, .. } = *self.geometry;
        let elapsed = (time - self.run.outcome.counted_from).min(self.now);
        left + (elapsed.0 * (right - left) as u64 / self.run.setup.window_length().0) as i32
    }

    fn description(&self) -> String {
        let run = self.run;
        let setting = format!("{} at {} utilisation", queue_kind(&run.setup), self.utilisation());
        if !self.is_finished() {
            format!("{setting}, before its result is shown.")
        } else if run.is_stable() {
            format!("{setting}. The mean wait is {}. {}", strings::mean_wait(run), strings::outcome(run))
        } else {
            format!("{setting}. {}", strings::outcome(run))
        }
    }

    fn utilisation(&self) -> String {
        with_percent_sign(strings::utilisation(self.run))
    }

    fn view(&self, us_per_unit: u64) -> Html {
        html! {
            <g>
                { self.title() }
                { self.waits(us_per_unit) }
                <g>{ for self.is_finished().then(|| self.marks(us_per_unit)) }</g>
                { self.lanes() }
                { self.lane_labels() }
            </g>
        }
    }

    fn title(&self) -> Html {
        let Geometry { right, title_size, .. } = *self.geometry;
        let run = self.run;
        let y = self.title_baseline();

        let is_finished = self.is_finished();
        let is_bad = !run.is_stable() || run.mean_wait > wait_limit(run.setup.service);
        let class = if is_finished && is_bad { "end red" } else { "end" };
        let wait = if is_finished { strings::mean_wait(run) } else { "?".to_owned() };
        let response = if is_finished { response_times(run) } else { String::new() };
        html! {
            <g>
                { text("start", [6, y], title_size, format!("{} utilisation", self.utilisation())) }
                { text(class, [right, y], title_size, format!("mean wait: {wait}")) }
                if self.has_details {
                    { text("start soft", [6, y + 16], SMALL, queue_kind(&run.setup)) }
                    { text("end soft", [right, y + 16], SMALL, response) }
                }
            </g>
        }
    }

    /// Renders the waits of the requests that have arrived. One that did not wait is a dot.
    fn waits(&self, us_per_unit: u64) -> Html {
        let Geometry { left, right, .. } = *self.geometry;
        let mut longest: Vec<Option<Tick>> = vec![None; ((right - left) / BAR_WIDTH + 1) as usize];
        for request in self.arrivals().filter(|request| request.arrived < self.run.outcome.counted_from + self.now) {
            let slot = &mut longest[((self.x(request.arrived) - left) / BAR_WIDTH) as usize];
            *slot = (*slot).max(Some(request.wait()));
        }

        let mut short = String::new();
        let mut long = String::new();
        for (slot, wait) in (0..).zip(longest).filter_map(|(slot, wait)| Some((slot, wait?))) {
            let height = (wait.0 / us_per_unit).max(1);
            let bars = if wait > wait_limit(self.run.setup.service) { &mut long } else { &mut short };
            *bars += &format!("M{} {}v-{height}h2v{height}z", left + slot * BAR_WIDTH, self.base());
        }
        html! {
            <g>
                { text("end soft", [left - 5, self.base() - 3], SMALL, "Waits") }
                { path("shape wait-bars t-wait", short) }
                { path("shape wait-bars t-red", long) }
            </g>
        }
    }

    /// Renders the mean wait as a dashed line, and labels the height of the longest wait if there is room.
    fn marks(&self, us_per_unit: u64) -> Html {
        let Geometry { left, right, .. } = *self.geometry;
        let y = |wait: Tick| self.base() - (wait.0 / us_per_unit) as i32;
        let mean_line = self.run.is_stable().then(|| {
            let mean_y = y(self.run.mean_wait);
            stroke("thin dashed", format!("M{left} {mean_y}H{right}"), Tone::Ink)
        });

        let longest = self.longest_wait();
        let has_room = self.base() - y(longest) > 26;
        let label = has_room.then(|| text("end soft", [left - 5, y(longest) + 7], SMALL, short_time(longest)));
        html! { <>{ for mean_line }{ for label }</> }
    }

    /// Renders when each server is busy, and when its own queue is not empty.
    fn lanes(&self) -> Html {
        let Geometry { left, right, .. } = *self.geometry;
        let height = self.lane_height() - 2;
        let mut wells = String::new();
        let mut busy = String::new();
        let mut queued = String::new();
        for lane in 0..self.n_lanes() {
            let top = self.base() + 3 + i32::from(lane) * self.lane_height();
            // There is either one queue, or one server for each queue.
            let requests = || self.run.outcome.window.iter().filter(|it| it.queue + it.server == lane);
            wells += &band([left, right], top, height);
            busy += &self.periods(requests().map(|it| [it.began, it.done]), top, height);
            if self.run.setup.n_queues > 1 {
                queued += &self.periods(requests().map(|it| [it.arrived, it.began]), top, height / 2);
            }
        }
        html! {
            <g>
                { path("shape t-well", wells) }
                { path("shape periods t-pen", busy) }
                { path("shape periods t-wait", queued) }
            </g>
        }
    }

    /// Returns a path for periods in ascending order. Those that touch become one band.
    fn periods(&self, periods: impl Iterator<Item = [Tick; 2]>, top: i32, height: i32) -> String {
        let mut spans: Vec<[i32; 2]> = Vec::new();
        for [from, to] in periods.map(|period| period.map(|time| self.x(time))) {
            match spans.last_mut() {
                Some([_, end]) if from <= *end => *end = to.max(*end),
                _ if from < to => spans.push([from, to]),
                _ => {}
            }
        }
        spans.into_iter().map(|span| band(span, top, height)).collect()
    }

    /// Names the lanes. A slow server has the first.
    fn lane_labels(&self) -> Html {
        let slowness = self.run.setup.slowness;
        let n = n_servers(self.run);
        let mut labels = Vec::new();
        if slowness > 1 {
            labels.push(("end red", format!("{slowness}× slow")));
        }
        match n {
            1 if slowness > 1 => {}
            1 => labels.push(("end soft", "Server".to_owned())),
            2..=LANES_MAX => labels.push(("end soft", "Servers".to_owned())),
            _ => labels.extend([("end soft", format!("{LANES_MAX} of {n}")), ("end soft", "servers".to_owned())]),
        }
        let label = |(line, (class, label)): (i32, (&'static str, String))| {
            text(class, [self.geometry.left - 5, self.base() + 13 + line * 15], SMALL, label)
        };
        html! { <g>{ for (0..).zip(labels).map(label) }</g> }
    }

    /// Renders the ends of the window, with the legend between them.
    fn time_axis(&self) -> Html {
        let Geometry { left, right, .. } = *self.geometry;
        let setup = &self.run.setup;
        let y = self.bottom + 13;
        let mut entries = vec![(Tone::Red, format!("wait over {}", short_time(wait_limit(setup.service))))];
        entries.push((Tone::Pen, "busy".to_owned()));
        entries.extend((setup.n_queues > 1).then(|| (Tone::Wait, "has a queue".to_owned())));
        let mut x = left + 16;
        let mut legend = Vec::new();
        for (tone, label) in entries {
            let width = label.len() as i32 * CHAR_WIDTH + 14;
            legend.push(rounded_rect(tone, [x, y - 8], [8, 8], 1));
            legend.push(text("start soft", [x + 12, y], SMALL, label));
            x += width + 4;
        }
        html! {
            <g>
                { text("soft", [left, y], SMALL, "0") }
                { text("end soft", [right, y], SMALL, short_time(setup.window_length())) }
                <g>{ for legend }</g>
            </g>
        }
    }
}

/// Names the kind of queue, in Kendall's notation where that applies.
fn queue_kind(setup: &Setup) -> String {
    let service = match setup.service_time_distribution {
        ServiceTimeDist::Deterministic => 'D',
        ServiceTimeDist::Exponential => 'M',
        ServiceTimeDist::Hyperexponential => 'G',
    };
    match setup.n_queues {
        1 if setup.slowness == 1 => format!("M/{service}/{}", setup.n_servers),
        n => format::pluralise(n.into(), "queue"),
    }
}

/// Formats the mean and the p99 of the response time. An unstable queue has neither.
fn response_times(run: &QueuesRun) -> String {
    let [mean, p99] = [run.mean.value, run.p99().0 as f64].map(format::response_time);
    if run.is_stable() { format!("mean response time: {mean}, p99: {p99}") } else { String::new() }
}

/// Returns the path of a horizontal band.
fn band([left, right]: [i32; 2], top: i32, height: i32) -> String {
    format!("M{left} {top}H{right}v{height}H{left}z")
}

/// Formats a time briefly enough for an axis.
fn short_time(time: Tick) -> String {
    if time < Tick::MINUTE { format::response_time(time.0 as f64) } else { format!("{} s", time.0 / Tick::SECOND.0) }
}
