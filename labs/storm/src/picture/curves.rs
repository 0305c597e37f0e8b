//! The lines and labels of a large run's chart. They cover the whole run, and the page reveals them up to the playhead.

use std::ops::Range;

use faultline_model::topics::retry_storm::{Recovery, SLOT, SLOTS_IN_SECOND, Settings, Slot};
use faultline_model::units::tick::Tick;
use faultline_platform::format::short_seconds;
use faultline_viz::playback::reveal::x_of;

use crate::run::Run;
use crate::strings;

/// Horizontal distance between the points of a line.
const STEP: i32 = 3;
/// The least distances between the labels of the two axes.
const LEVEL_GAP: i32 = 14;
const TIME_GAP: i32 = 38;
/// A generous width of one character of a note.
const CHAR_WIDTH: i32 = 6;

/// Precomputed paths and labels of the chart.
#[derive(Debug, PartialEq, Eq)]
pub struct Curves {
    /// SVG path of the area of answered requests. `missing` hatches the unanswered ones, and `sent` and `answered` are
    /// the two lines.
    pub answered_area: String,
    pub missing: String,
    pub sent: String,
    pub answered: String,
    /// Y-axis ticks as (label, y). `times` has the x-axis ticks as (label, x).
    pub levels: Vec<(String, i32)>,
    pub times: Vec<(String, i32)>,
    pub notes: Vec<Note>,
    /// Y coordinate of the request rate without retries.
    pub demand_y: i32,
    /// Y coordinate of the server's capacity, unless it is far above every line.
    pub capacity_y: Option<i32>,
}

/// A label inside the chart.
#[derive(Debug, PartialEq, Eq)]
pub struct Note {
    pub text: &'static str,
    pub at: [i32; 2],
    /// Whether it marks a failure.
    pub is_bad: bool,
}

/// The smoothed rates at one point of the chart, per second.
struct Point {
    x: i32,
    sent: u32,
    answered: u32,
    /// Whether requests went unanswered. Goodput is also below the mean demand while few requests arrive.
    is_short: bool,
}

impl Curves {
    /// Computes the chart of a run. The bounds are its left, right, top and bottom.
    pub fn new(run: &Run, bounds: [i32; 4]) -> Curves {
        let [left, right, top, bottom] = bounds;
        let settings = run.settings();
        let load = settings.arrival_rate;
        let points = points(run, [left, right]);

        let peak = points.iter().map(|point| point.sent).fold(load, u32::max);
        let capacity = Some(settings.capacity_per_s).filter(|capacity| *capacity <= 3 * peak);
        // With room for one retry each, a remedy lowers the line instead of changing the scale.
        let max = peak.max(capacity.unwrap_or_default()).max(load * u32::from(settings.n_tries.min(2)));
        let axis = RateAxis { top, bottom, max };

        let answered = axis.line(&points, |point| point.answered);
        let end_x = points.last().map_or(left, |point| point.x);
        let demand_y = axis.y(load);
        let notes_y = (demand_y.midpoint(bottom) + 4).min(bottom - 4);
        Curves {
            answered_area: format!("M{left} {bottom}L{answered}L{end_x} {bottom}z"),
            missing: axis.hatching(&points, demand_y),
            sent: format!("M{}", axis.line(&points, |point| point.sent)),
            answered: format!("M{answered}"),
            levels: axis.ticks(settings),
            times: time_ticks(settings, [left, right]),
            notes: notes(run, [left, right], notes_y),
            demand_y,
            capacity_y: capacity.map(|capacity| axis.y(capacity)),
        }
    }
}

/// The vertical axis, from 0 to `max` requests per second.
struct RateAxis {
    top: i32,
    bottom: i32,
    max: u32,
}

impl RateAxis {
    fn y(&self, rate: u32) -> i32 {
        self.bottom - (i64::from(self.bottom - self.top) * i64::from(rate) / i64::from(self.max)) as i32
    }

    /// Lists the coordinates of one rate's line.
    fn line(&self, points: &[Point], rate: fn(&Point) -> u32) -> String {
        points.iter().map(|point| format!("{} {}", point.x, self.y(rate(point)))).collect::<Vec<_>>().join(" ")
    }

    /// Hatches the gap between the demand and the goodput, at every other point where requests went unanswered.
    fn hatching(&self, points: &[Point], demand_y: i32) -> String {
        let has_gap = |point: &&Point| point.is_short && self.y(point.answered) > demand_y + 3;
        let hatched = points.iter().skip(1).step_by(2).filter(has_gap);
        hatched.map(|point| format!("M{} {demand_y}V{}", point.x, self.y(point.answered))).collect()
    }

    fn ticks(&self, settings: &Settings) -> Vec<(String, i32)> {
        let load = settings.arrival_rate;
        let levels = [load, 0, load * u32::from(settings.n_tries), self.max];
        let levels = levels.into_iter().filter(|level| *level <= self.max);
        spaced(levels.map(|level| (level.to_string(), self.y(level))), LEVEL_GAP)
    }
}

fn time_ticks(settings: &Settings, sides: [i32; 2]) -> Vec<(String, i32)> {
    let times = [settings.end, settings.incident_start, settings.incident_end(), Tick::ZERO];
    let times = times.into_iter().filter(|at| *at <= settings.end);
    spaced(times.map(|at| (short_seconds(at), x_of(at, settings.end, sides))), TIME_GAP)
}

impl Point {
    fn mean_of(slots: &[Slot], x: i32) -> Point {
        let per_second = |total: u32| total * SLOTS_IN_SECOND as u32 / slots.len().max(1) as u32;
        let n_sent = slots.iter().map(|slot| slot.n_sent).sum();
        let n_answered = slots.iter().map(|slot| slot.n_answered).sum();
        // The newest requests may still be answered.
        let n_arrivals: u32 = slots.iter().rev().skip(1).map(|slot| slot.n_arrivals).sum();
        Point { x, sent: per_second(n_sent), answered: per_second(n_answered), is_short: n_arrivals > n_answered }
    }
}

/// Averages each point over about two seconds or more, to smooth the lines.
fn points(run: &Run, [left, right]: [i32; 2]) -> Vec<Point> {
    let n_steps = (right - left) / STEP;
    let n_slots = run.outcome.slots.len();
    let half = (n_slots / n_steps as usize / 2).max(SLOTS_IN_SECOND);

    let points = (0..=n_steps).map(|nth| {
        let middle = nth as usize * n_slots / n_steps as usize;
        Point::mean_of(&run.outcome.slots[smoothing_window(run, middle, half)], left + nth * STEP)
    });
    points.collect()
}

/// Returns the slots that a point averages: `half` on each side of `middle`, but none across an end of an outage, or
/// the line would change before its cause.
fn smoothing_window(run: &Run, middle: usize, half: usize) -> Range<usize> {
    let n_slots = run.outcome.slots.len();
    let edges = run.outages.iter().flat_map(|outage| [outage.span.start, outage.span.end]);
    let edges = edges.map(|at| (at.0 / SLOT.0) as usize);
    let middle = middle.min(n_slots.saturating_sub(1));
    let from = edges.clone().filter(|edge| *edge <= middle).fold(middle.saturating_sub(half), usize::max);
    from..edges.filter(|edge| *edge > middle).fold((middle + half).min(n_slots), usize::min)
}

/// Keeps each tick that is at least `gap` away from those before it.
fn spaced(ticks: impl Iterator<Item = (String, i32)>, gap: i32) -> Vec<(String, i32)> {
    let mut kept: Vec<(String, i32)> = Vec::new();
    for (label, place) in ticks {
        if kept.iter().all(|(_, other)| (place - other).abs() >= gap) {
            kept.push((label, place));
        }
    }
    kept
}

/// Returns the mean number of replies in time per second, between two times.
fn goodput(run: &Run, span: [Tick; 2]) -> usize {
    let [from, to] = span.map(|at| ((at.0 / SLOT.0) as usize).min(run.outcome.slots.len()));
    let slots = run.outcome.slots.get(from..to).unwrap_or_default();
    slots.iter().map(|slot| slot.n_answered as usize).sum::<usize>() * SLOTS_IN_SECOND / slots.len().max(1)
}

const OVERLOADED: &str = "overloaded";
const NO_ANSWERS: &str = "no goodput";
const FEWER_ANSWERS: &str = "reduced goodput";

/// Names what the service achieves from the end of the incident until `until`, while many requests fail.
fn shortfall(run: &Run, until: Tick) -> &'static str {
    let settings = run.settings();
    let goodput = goodput(run, [settings.incident_end(), until]);
    match goodput * 100 / settings.capacity_per_s as usize {
        90.. if !run.has_capacity() => OVERLOADED,
        90.. => "at capacity",
        _ if goodput * 100 <= settings.arrival_rate as usize * 2 => NO_ANSWERS,
        _ => FEWER_ANSWERS,
    }
}

/// Whether a label marks a failure.
#[derive(PartialEq)]
enum News {
    Good,
    Bad,
}

/// Returns the labels before the first outage and after the last, omitting those that do not fit.
fn notes(run: &Run, axis: [i32; 2], y: i32) -> Vec<Note> {
    let settings = run.settings();
    let mut notes = Vec::new();
    let mut put = |text: &'static str, span: [Tick; 2], news: News| {
        let [from, to] = span.map(|at| x_of(at.min(settings.end), settings.end, axis));
        if to - from > text.len() as i32 * CHAR_WIDTH + 8 {
            notes.push(Note { text, at: [from.midpoint(to), y], is_bad: news == News::Bad });
        }
    };

    let before = [Tick::ZERO, run.healthy_until()];
    // At least 80 % of the requests.
    let answers_most = goodput(run, before) * 10 >= settings.arrival_rate as usize * 8;
    if run.sheds_when_healthy() && run.outcome.recovery == Recovery::StillDown {
        put(FEWER_ANSWERS, before, News::Bad);
    } else if run.has_capacity() && answers_most {
        put(strings::IN_TIME, before, News::Good);
    } else {
        put(OVERLOADED, before, News::Bad);
    }
    if run.recovers_by_chance() {
        return notes;
    }

    let incident_end = settings.incident_end();
    match run.goodput_recovery() {
        Recovery::StillDown => put(shortfall(run, settings.end), [incident_end, settings.end], News::Bad),
        Recovery::After(after) => {
            put("recovered", [incident_end + after, settings.end], News::Good);
            put(shortfall(run, incident_end + after), [incident_end, incident_end + after], News::Bad);
        }
        Recovery::NeverDown => put(strings::IN_TIME, [incident_end, settings.end], News::Good),
    }
    notes
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::page_state::scene::parse;

    use super::*;
    use crate::picture::geometry::Geometry;
    use crate::run::simulate;

    fn notes_of(query: &str) -> Vec<&'static str> {
        let curves = Curves::new(&simulate(&parse(query)), Geometry::new(false).chart(1));
        curves.notes.iter().map(|note| note.text).collect()
    }

    #[test]
    fn a_lull_in_requests_is_not_hatched_as_a_failure() {
        let bounds = Geometry::new(false).chart(1);
        let missing = Curves::new(&simulate(&parse("load=10")), bounds).missing;
        let x = |seconds: u64| x_of(Tick(seconds), Tick(120), [bounds[0], bounds[1]]);
        let hatched = missing.split('M').filter_map(|line| line.split(' ').next()?.parse::<i32>().ok());
        let (in_outage, elsewhere): (Vec<i32>, Vec<i32>) = hatched.partition(|at| (x(17)..x(35)).contains(at));
        assert!(!in_outage.is_empty() && elsewhere.is_empty(), "{missing}");
    }

    #[test]
    fn the_chart_says_no_goodput_only_if_there_is_none() {
        let last_notes = ["", "load=400&queue=10", "load=2000&queue=1"].map(|query| notes_of(query).pop());
        assert_eq!(last_notes, [NO_ANSWERS, OVERLOADED, OVERLOADED].map(Some));
    }

    #[test]
    fn chart_stays_within_its_bounds_for_all_settings() {
        for query in ["", "load=10&run=10s", "for=0s", "from=60s&run=30s", "do=2s stall;4s resume;50s stall"] {
            for is_narrow in [false, true] {
                let bounds @ [left, right, top, bottom] = Geometry::new(is_narrow).chart(2);
                let curves = Curves::new(&simulate(&parse(query)), bounds);
                let numbers: Vec<i32> =
                    curves.sent[1..].split(' ').map(|number| number.parse().expect("a number")).collect();
                assert!(numbers.chunks(2).all(|at| (left..=right).contains(&at[0]) && (top..=bottom).contains(&at[1])));
            }
        }
    }

    #[test]
    fn smoothing_never_crosses_an_end_of_the_incident() {
        let run = simulate(&parse("from=20s&for=10s"));
        let windows = [199, 200, 299, 300].map(|middle| smoothing_window(&run, middle, 10));
        assert_eq!(windows, [189..200, 200..210, 289..300, 300..310]);
    }

    #[test]
    fn a_queue_that_is_always_too_short_gets_one_label_on_both_sides_of_the_outage() {
        for query in ["run=60s&queue=1", "run=60s&queue=1&pause=jitter"] {
            assert_eq!(notes_of(query), [FEWER_ANSWERS; 2], "{query}");
        }
    }
}
