//! Pure view model of a retry storm: the client, queue and server at an instant, and the chart of request rates.
//!
//! A card represents a round number of requests and is hatched once their clients have timed out. The chart covers the
//! whole run, and the page reveals it up to the playhead.

use std::ops::Range;

use faultline_model::retry_storm::{
    EventKind, Incident, Recovery, SLOT, SLOTS_IN_SECOND, ServiceOutcome, Settings, Slot,
};
use faultline_model::tick::Tick;

use super::run::{recovers_by_chance, sheds_when_healthy};
use super::strings;
use crate::ui::format::short_seconds;
use crate::viz::avatar::Expression;
use crate::viz::playback::reveal::x_of;

/// Positions of the visualisation's elements, in SVG units. There is one layout for wide viewports and one for phones.
#[derive(Debug, PartialEq, Eq)]
pub struct Layout {
    pub width: i32,
    pub height: i32,
    /// Distance between cards. `card` is their size, and `columns` and `rows` are the size of the queue's grid.
    pub pitch: i32,
    pub card: i32,
    pub columns: i32,
    pub rows: i32,
    /// X coordinate of the centre of the card at the head of the queue. `top` is the queue's top edge.
    pub head: i32,
    pub top: i32,
    /// X coordinate at which the network link leaves Ana.
    pub port: i32,
    /// The server: centre x, centre y, width and height.
    pub server: [i32; 4],
    /// The chart: left, right, top, bottom.
    pub chart: [i32; 4],
    pub is_tall: bool,
}

impl Layout {
    /// Returns the baseline of the label of a capacity line at `y`: above it, unless the chart's title is there.
    pub fn capacity_label_y(&self, y: i32) -> i32 {
        if self.is_tall && y < self.chart[2] + 10 { y + 15 } else { y - 6 }
    }
}

pub const WIDE: Layout = Layout {
    width: 900,
    height: 418,
    pitch: 27,
    card: 21,
    columns: 17,
    rows: 5,
    head: 672,
    top: 52,
    port: 160,
    server: [790, 112, 150, 116],
    chart: [104, 868, 246, 384],
    is_tall: false,
};

pub const TALL: Layout = Layout {
    width: 390,
    height: 362,
    pitch: 19,
    card: 14,
    columns: 19,
    rows: 5,
    head: 365,
    top: 118,
    port: 42,
    server: [324, 52, 96, 62],
    chart: [76, 372, 260, 330],
    is_tall: true,
};

/// Height that a label in the chart needs between two lines.
const LABEL_HEIGHT: i32 = 40;

/// State of the service.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ServerState {
    Healthy,
    /// Affected by the incident.
    Impaired(Incident),
    /// Mostly working on requests whose clients have timed out.
    Wasting,
}

/// State of a run at one instant.
#[derive(Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Centre of each card in the queue, and whether its requests have expired.
    pub cards: Vec<(i32, i32, bool)>,
    /// Number of requests per card.
    pub unit: u32,
    /// Number of queued requests that do not fit.
    pub n_more: u32,
    /// In-flight requests: the x coordinate at which their link ends, and the gap between them.
    pub in_flight: [i32; 2],
    pub server: ServerState,
    pub mood: Expression,
    /// The two lines of Ana's speech bubble: the result of her request and her reaction.
    pub speech: [&'static str; 2],
    /// Text alternative for screen readers.
    pub description: String,
}

/// Sums a counter over the second before `at`.
fn sum_last_second(outcome: &ServiceOutcome, at: Tick, count: fn(&Slot) -> u32) -> u32 {
    let slot = (at.0 / SLOT.0) as usize;
    let from = slot.saturating_sub(SLOTS_IN_SECOND);
    outcome.slots.iter().take(slot.max(1)).skip(from).map(count).sum()
}

/// Returns the incident in progress at time `at`, if any.
fn incident_at(settings: &Settings, at: Tick) -> Option<Incident> {
    (at >= settings.trouble_at && at < settings.incident_end()).then_some(settings.trouble)
}

/// Returns the state of the service at `at`.
pub fn server_state(settings: &Settings, outcome: &ServiceOutcome, at: Tick) -> ServerState {
    let sum = |count: fn(&Slot) -> u32| sum_last_second(outcome, at, count);
    match incident_at(settings, at) {
        Some(incident) => ServerState::Impaired(incident),
        None if sum(|slot| slot.wasted.0 as u32) * 2 > sum(|slot| slot.worked.0 as u32) => ServerState::Wasting,
        None => ServerState::Healthy,
    }
}

/// Returns whether clients retry at all.
pub fn sends_retries(settings: &Settings) -> bool {
    settings.n_tries > 1 && settings.budget_percent != Some(0)
}

/// Returns whether the circuit breaker has rejected most requests in the second before `at`.
pub fn is_cut_off(outcome: &ServiceOutcome, at: Tick) -> bool {
    sum_last_second(outcome, at, |slot| slot.n_cut_off) > sum_last_second(outcome, at, |slot| slot.n_sent)
}

/// Returns the largest power of ten that is at most `n`, and at least 1.
fn floor_power_of_ten(n: u32) -> u32 {
    10_u32.pow(n.max(1).ilog10())
}

/// Computes the state of the run at time `at`.
pub fn snapshot(settings: &Settings, outcome: &ServiceOutcome, at: Tick, layout: &Layout) -> Snapshot {
    let slot = outcome.slots.get((at.0 / SLOT.0) as usize).or(outcome.slots.last()).copied().unwrap_or_default();
    let sum = |count: fn(&Slot) -> u32| sum_last_second(outcome, at, count);
    let (sent, answered) = (sum(|slot| slot.n_sent), sum(|slot| slot.n_answered));
    let refused = sum(|slot| slot.n_refused + slot.n_cut_off);
    let unit = floor_power_of_ten(settings.asked_per_s);
    let n_cards = slot.n_waiting.div_ceil(unit) as i32;
    let n_drawn = n_cards.min(layout.columns * layout.rows);
    let n_fresh = (slot.n_alive.div_ceil(unit) as i32).min(n_drawn);
    let server = server_state(settings, outcome, at);
    // An overload can cause timeouts before the incident does.
    let is_early_in_incident = (settings.trouble_at..settings.trouble_at + settings.timeout).contains(&at);
    let is_before_timeout = at < settings.timeout || is_early_in_incident && slot.n_alive == slot.n_waiting;
    // Under a light load, a second may pass without a request.
    let mut earlier = outcome.slots.iter().take((at.0 / SLOT.0) as usize + 1).rev();
    let latest = earlier.find(|slot| slot.n_sent + slot.n_answered + slot.n_cut_off > 0);
    let is_served = slot.n_waiting == 0 && latest.is_some_and(|slot| slot.n_answered > 0);
    let (mood, speech) = match () {
        () if sent == 0 && refused == 0 && is_served => (Expression::Good, ["Answered", ""]),
        () if sent == 0 && refused == 0 => (Expression::Calm, ["Waiting …", ""]),
        () if answered * 2 > sum(|slot| slot.n_asked) => (Expression::Good, ["Answered", ""]),
        () if refused * 2 > sent => (Expression::Bad, ["Rejected", "at once"]),
        () if is_before_timeout => (Expression::Calm, ["Waiting …", ""]),
        () if sends_retries(settings) => (Expression::Bad, ["Timeout", "I’ll retry"]),
        () => (Expression::Bad, ["Timeout", "I give up"]),
    };
    Snapshot {
        cards: (0..n_drawn).map(|nth| card(nth, n_drawn, n_fresh, layout)).collect(),
        unit,
        n_more: slot.n_waiting.saturating_sub(n_drawn as u32 * unit),
        in_flight: in_flight_geometry(settings, n_drawn, sent, layout),
        server,
        mood,
        speech,
        description: strings::describe(settings, server, &slot, [sent, answered]),
    }
}

/// Returns a card's position and whether it has expired. The head of the queue is next to the server, and the newest,
/// unexpired cards come last.
fn card(nth: i32, n: i32, n_fresh: i32, layout: &Layout) -> (i32, i32, bool) {
    let Layout { pitch, rows, head, top, .. } = *layout;
    let y = match n {
        ..=3 => top + rows * pitch / 2 + [0, -1, 1][nth as usize] * pitch,
        _ => top + nth % rows * pitch + pitch / 2,
    };
    (head - nth / rows * pitch, y, nth < n - n_fresh)
}

/// Returns the end of the link and the gap between in-flight requests. The gap shrinks as retries amplify the load.
fn in_flight_geometry(settings: &Settings, n_cards: i32, sent: u32, layout: &Layout) -> [i32; 2] {
    let Layout { pitch, rows, head, port, server, is_tall, .. } = *layout;
    let end = match (n_cards, is_tall) {
        (0, false) => server[0] - server[2] / 2,
        (0, true) => server[0],
        (n, _) => head - (n - 1) / rows * pitch - pitch / 2 - 2,
    };
    let gap = 76 * i64::from(settings.asked_per_s) / i64::from(sent.max(1));
    [end.max(port), (gap as i32).clamp(pitch, 152)]
}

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
    /// X range of the incident.
    pub incident: Option<[i32; 2]>,
    /// X ranges during which the circuit breaker is open.
    pub breaker_open: Vec<[i32; 2]>,
    /// Labels inside the chart: text, x, y and whether it marks a failure.
    pub notes: Vec<(&'static str, i32, i32, bool)>,
    /// Y coordinate of the request rate without retries.
    pub demand_y: i32,
    /// Y coordinate of the server's capacity, unless it is far above every line.
    pub capacity_y: Option<i32>,
}

/// Horizontal distance between the points of a line.
const STEP: i32 = 3;

/// Computes the chart of a run.
pub fn curves(settings: &Settings, outcome: &ServiceOutcome, layout: &Layout) -> Curves {
    let [left, right, top, bottom] = layout.chart;
    let x = |at| x_of(at, settings.end, [left, right]);
    let n_points = (right - left) / STEP;
    let n_slots = outcome.slots.len();
    // Average each point over about two seconds or more, to smooth the lines.
    let half = (n_slots / n_points as usize / 2).max(SLOTS_IN_SECOND);
    let around = |nth: i32| {
        &outcome.slots[smoothing_window(settings, nth as usize * n_slots / n_points as usize, half, n_slots)]
    };
    // Goodput is also below the mean demand while few requests arrive. The newest ones may still be answered.
    let is_short = |nth: i32| {
        let n_asked: u32 = around(nth).iter().rev().skip(1).map(|slot| slot.n_asked).sum();
        n_asked > around(nth).iter().map(|slot| slot.n_answered).sum()
    };
    let mean = |nth: i32, count: fn(&Slot) -> u32| {
        let slots = around(nth);
        slots.iter().map(count).sum::<u32>() * SLOTS_IN_SECOND as u32 / slots.len().max(1) as u32
    };
    let points = |count: fn(&Slot) -> u32| (0..=n_points).map(|nth| mean(nth, count)).collect::<Vec<u32>>();
    let (sent, answered) = (points(|slot| slot.n_sent), points(|slot| slot.n_answered));
    let peak = sent.iter().copied().max().unwrap_or_default().max(settings.asked_per_s);
    let capacity = Some(settings.capacity_per_s).filter(|capacity| *capacity <= 3 * peak);
    // With room for one retry each, a remedy lowers the line instead of changing the scale.
    let y_max = peak.max(capacity.unwrap_or_default()).max(settings.asked_per_s * u32::from(settings.n_tries.min(2)));
    let y = |value: u32| bottom - (i64::from(bottom - top) * i64::from(value) / i64::from(y_max)) as i32;
    let line = |values: &[u32]| {
        let points = values.iter().zip(0..).map(|(value, nth)| format!("{} {}", left + nth * STEP, y(*value)));
        points.collect::<Vec<_>>().join(" ")
    };
    let demand_y = y(settings.asked_per_s);
    let missing =
        answered.iter().zip(0..).filter(|(value, nth)| nth % 2 == 1 && y(**value) > demand_y + 6 && is_short(*nth));
    let missing = missing.map(|(value, nth)| format!("M{} {demand_y}V{}", left + nth * STEP, y(*value)));
    let end_x = left + n_points * STEP;
    let clears_demand = |load: u32| y(load) < demand_y - 14;
    let has_storm = clears_demand(peak);
    let is_label_below_line = y(peak) < top.midpoint(demand_y);
    let mut levels = vec![("0".to_owned(), bottom), (settings.asked_per_s.to_string(), demand_y)];
    // Add a tick at the fully amplified load, if the axis reaches it.
    let storm = settings.asked_per_s * u32::from(settings.n_tries);
    levels.extend((storm <= y_max && clears_demand(storm)).then(|| (storm.to_string(), y(storm))));
    // At a low load, chance alone takes the lines far above the other ticks.
    if levels.iter().all(|(_, y)| *y > top.midpoint(bottom) + 4) {
        levels.push((y_max.to_string(), top));
    }
    Curves {
        answered_area: format!("M{left} {bottom}L{}L{end_x} {bottom}z", line(&answered)),
        missing: missing.collect(),
        sent: format!("M{}", line(&sent)),
        answered: format!("M{}", line(&answered)),
        levels,
        times: time_ticks(settings, layout),
        incident: (settings.trouble_for > Tick::ZERO && settings.reaches_incident()).then(|| {
            [x(settings.trouble_at), x(settings.incident_end().min(settings.end)).max(x(settings.trouble_at) + 2)]
        }),
        breaker_open: breaker_open_intervals(settings, outcome).into_iter().map(|span| span.map(x)).collect(),
        notes: notes(settings, outcome, layout, (demand_y, has_storm && is_label_below_line)),
        demand_y,
        capacity_y: capacity.map(y),
    }
}

/// Returns the slots that a point averages: `half` on each side of `middle`, but none across an end of the incident, or
/// the line would change before its cause.
fn smoothing_window(settings: &Settings, middle: usize, half: usize, n_slots: usize) -> Range<usize> {
    let edges = [settings.trouble_at, settings.incident_end()].map(|at| (at.0 / SLOT.0) as usize);
    let middle = middle.min(n_slots.saturating_sub(1));
    let from = edges.into_iter().filter(|edge| *edge <= middle).fold(middle.saturating_sub(half), usize::max);
    from..edges.into_iter().filter(|edge| *edge > middle).fold((middle + half).min(n_slots), usize::min)
}

/// Returns time-axis ticks for both ends of the run and of the incident, skipping any that would overlap.
fn time_ticks(settings: &Settings, layout: &Layout) -> Vec<(String, i32)> {
    let [left, right, ..] = layout.chart;
    let mut times: Vec<(String, i32)> = Vec::new();
    let min_gap = if layout.is_tall { 36 } else { 44 };
    let all = [settings.end, settings.trouble_at, settings.incident_end(), Tick::ZERO];
    for at in all.into_iter().filter(|at| *at <= settings.end) {
        let x = x_of(at, settings.end, [left, right]);
        if times.iter().all(|(_, other)| (x - other).abs() >= min_gap) {
            times.push((short_seconds(at), x));
        }
    }
    times
}

/// Returns the intervals during which the circuit breaker was open or half-open.
fn breaker_open_intervals(settings: &Settings, outcome: &ServiceOutcome) -> Vec<[Tick; 2]> {
    let mut spans: Vec<[Tick; 2]> = Vec::new();
    let mut since = None;
    for event in &outcome.events {
        match event.what {
            EventKind::Opened => since = since.or(Some(event.at)),
            EventKind::Closed => spans.extend(since.take().map(|since| [since, event.at])),
            _ => {}
        }
    }
    spans.extend(since.map(|since| [since, settings.end]));
    spans
}

/// Returns the mean number of replies in time per second, between two times.
fn goodput(outcome: &ServiceOutcome, span: [Tick; 2]) -> usize {
    let [from, to] = span.map(|at| ((at.0 / SLOT.0) as usize).min(outcome.slots.len()));
    let slots = outcome.slots.get(from..to).unwrap_or_default();
    slots.iter().map(|slot| slot.n_answered as usize).sum::<usize>() * SLOTS_IN_SECOND / slots.len().max(1)
}

/// Names what the service achieves from the end of the incident until `until`, while many requests fail.
fn shortfall(settings: &Settings, outcome: &ServiceOutcome, until: Tick) -> &'static str {
    let goodput = goodput(outcome, [settings.incident_end(), until]);
    match goodput * 100 / settings.capacity_per_s as usize {
        90.. if settings.asked_per_s > settings.capacity_per_s => strings::OVERLOADED,
        90.. => strings::AT_CAPACITY,
        _ if goodput * 100 <= settings.asked_per_s as usize * 2 => strings::NO_ANSWERS,
        _ => strings::FEWER_ANSWERS,
    }
}

/// Returns the labels inside the chart, omitting those that do not fit.
fn notes(
    settings: &Settings,
    outcome: &ServiceOutcome,
    layout: &Layout,
    (demand_y, has_storm): (i32, bool),
) -> Vec<(&'static str, i32, i32, bool)> {
    let [left, right, top, bottom] = layout.chart;
    let x = |at| x_of(at, settings.end, [left, right]);
    let (begin, end) = (x(settings.trouble_at.min(settings.end)), x(settings.incident_end().min(settings.end)));
    let middle = (demand_y + bottom) / 2 + 5;
    let char_width = if layout.is_tall { 7 } else { 8 };
    let mut notes = Vec::new();
    let mut put = |text: &'static str, from: i32, to: i32, y: i32, is_bad: bool| {
        if to - from > text.len() as i32 * char_width + 8 {
            notes.push((text, (from + to) / 2, y, is_bad));
        }
    };
    let copes = goodput(outcome, [Tick::ZERO, settings.trouble_at]) * 10 >= settings.asked_per_s as usize * 8;
    let copes = copes && settings.asked_per_s <= settings.capacity_per_s;
    let sheds = sheds_when_healthy(settings, outcome);
    let before = match copes {
        _ if sheds && outcome.recovery == Recovery::StillDown => strings::FEWER_ANSWERS,
        true => strings::IN_TIME,
        false => strings::OVERLOADED,
    };
    put(before, left, begin, middle, before != strings::IN_TIME);
    let outage = if settings.trouble == Incident::Stopped { strings::OUTAGE } else { strings::DEGRADED };
    put(outage, begin, end, middle, true);
    // The label goes between the two lines, so it needs room there.
    if has_storm && demand_y - top > LABEL_HEIGHT {
        put(strings::SENT, begin, end, (top + demand_y) / 2 + 10, false);
    }
    let longest = breaker_open_intervals(settings, outcome).into_iter().max_by_key(|[from, to]| to.0 - from.0);
    if let Some([from, to]) = longest {
        put(strings::OPEN, x(from), x(to), bottom - 9, false);
    }
    match outcome.goodput_recovery(settings) {
        _ if recovers_by_chance(settings, outcome) => {}
        Recovery::StillDown => put(shortfall(settings, outcome, settings.end), end, right, middle, true),
        Recovery::After(after) => {
            let recovery_x = x((settings.incident_end() + after).min(settings.end));
            put(strings::RECOVERED, recovery_x, right, middle, false);
            put(shortfall(settings, outcome, settings.incident_end() + after), end, recovery_x, middle, true);
        }
        Recovery::NeverDown => put(strings::IN_TIME, end, right, middle, false),
    }
    notes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::storm::run;

    const AFTER: Tick = Tick(50_000_000);

    fn at(settings: &Settings, at: Tick) -> Snapshot {
        snapshot(settings, &run::outcome(settings), at, &WIDE)
    }

    #[test]
    fn work_is_wasted_after_the_outage_unless_the_queue_is_bounded() {
        let storm = at(&Settings::DEFAULT, AFTER);
        assert_eq!((storm.server, storm.mood, storm.unit), (ServerState::Wasting, Expression::Bad, 100));
        let n_stale = storm.cards.iter().filter(|(_, _, is_stale)| *is_stale).count();
        assert!(
            n_stale * 10 > storm.cards.len() * 9 && n_stale < storm.cards.len(),
            "{n_stale} of {}",
            storm.cards.len()
        );
        let short = at(&Settings { queue_max: Some(100), ..Settings::DEFAULT }, AFTER);
        assert_eq!((short.server, short.mood, short.speech[0]), (ServerState::Healthy, Expression::Good, "Answered"));
        assert!(short.cards.len() <= 1);
    }

    #[test]
    fn a_second_without_requests_is_not_drawn_as_a_failure() {
        let light = Settings { asked_per_s: 1, ..Settings::DEFAULT };
        let outcome = run::outcome(&light);
        let (missing, chart) = (curves(&light, &outcome, &WIDE).missing, WIDE.chart);
        let x = |seconds: u64| x_of(Tick(seconds * 1_000_000), light.end, [chart[0], chart[1]]);
        let hatched = missing.split('M').filter_map(|line| line.split(' ').next()?.parse::<i32>().ok());
        assert_eq!(hatched.filter(|at| !(x(17)..x(35)).contains(at)).count(), 0, "{missing}");
        for seconds in 45..=60 {
            assert_ne!(snapshot(&light, &outcome, Tick(seconds * 1_000_000), &WIDE).mood, Expression::Calm);
        }
    }

    #[test]
    fn the_chart_says_no_goodput_only_if_there_is_none() {
        let last_note =
            |settings: Settings| curves(&settings, &run::outcome(&settings), &WIDE).notes.pop().map(|note| note.0);
        assert_eq!(last_note(Settings::DEFAULT), Some(strings::NO_ANSWERS));
        let overloaded = Settings { asked_per_s: 400, queue_max: Some(10), ..Settings::DEFAULT };
        assert_eq!(last_note(overloaded), Some(strings::OVERLOADED));
        assert_eq!(
            last_note(Settings { asked_per_s: 2_000, queue_max: Some(1), ..overloaded }),
            Some(strings::OVERLOADED)
        );
    }

    #[test]
    fn in_flight_requests_are_denser_during_retries() {
        let calm = at(&Settings::DEFAULT, Tick(10_000_000)).in_flight[1];
        let storm = at(&Settings::DEFAULT, Tick(28_000_000)).in_flight[1];
        assert!((60..95).contains(&calm) && (30..48).contains(&storm), "{calm} and {storm}");
    }

    #[test]
    fn chart_stays_within_its_bounds_for_all_settings() {
        for settings in [
            Settings::DEFAULT,
            Settings { asked_per_s: 1, end: Tick(10_000_000), ..Settings::DEFAULT },
            Settings { trouble_for: Tick::ZERO, ..Settings::DEFAULT },
            Settings { trouble_at: Tick(60_000_000), end: Tick(30_000_000), ..Settings::DEFAULT },
        ] {
            for layout in [&WIDE, &TALL] {
                let curves = curves(&settings, &run::outcome(&settings), layout);
                let [left, right, top, bottom] = layout.chart;
                let numbers: Vec<i32> =
                    curves.sent[1..].split(' ').map(|number| number.parse().expect("a number")).collect();
                assert!(numbers.chunks(2).all(|at| (left..=right).contains(&at[0]) && (top..=bottom).contains(&at[1])));
            }
        }
    }

    #[test]
    fn smoothing_never_crosses_an_end_of_the_incident() {
        let settings = crate::labs::storm::StormConfig::default().run;
        let [from, to] = [settings.trouble_at, settings.incident_end()].map(|at| (at.0 / SLOT.0) as usize);
        let window = |middle| smoothing_window(&settings, middle, 10, 1_000);
        assert_eq!([window(from - 1), window(from)], [from - 11..from, from..from + 10]);
        assert_eq!([window(to - 1), window(to)], [to - 11..to, to..to + 10]);
    }

    #[test]
    fn an_overload_times_out_from_the_first_timeout_on() {
        let overload = Settings { asked_per_s: 2_000, ..Settings::DEFAULT };
        let says = |time| at(&overload, time).speech[0];
        assert_eq!([Tick::ZERO, Tick(5_000_000), overload.trouble_at].map(says), ["Waiting …", "Timeout", "Timeout"]);
    }

    #[test]
    fn a_queue_that_is_always_too_short_gets_one_label_on_both_sides_of_the_outage() {
        use crate::lab_kit::settings::setting::Config;
        for query in ["run=60s&queue=1", "run=60s&queue=1&pause=jitter"] {
            let settings = crate::labs::storm::settings::StormConfig::from_query(query).0.run;
            let notes = curves(&settings, &run::outcome(&settings), &WIDE).notes;
            assert_eq!([notes[0].0, notes[notes.len() - 1].0], [strings::FEWER_ANSWERS; 2], "{query}");
        }
    }

    #[test]
    fn the_capacity_label_stays_below_the_title_on_a_phone() {
        for asked_per_s in [140, 150, 280] {
            let settings = Settings { asked_per_s, ..Settings::DEFAULT };
            let y = curves(&settings, &run::outcome(&settings), &TALL).capacity_y.unwrap();
            assert!(TALL.capacity_label_y(y) >= TALL.chart[2] + 4, "{asked_per_s}");
        }
    }
}
