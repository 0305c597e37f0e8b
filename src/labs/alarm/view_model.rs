//! Pure view model of the alerting lab: the error budget and alert states at an instant, and the error-rate chart.

use faultline_model::alerting::{AlarmOutcome, Part, RULES, Rule, Settings};
use faultline_model::tick::Tick;

use super::run::Facts;
use super::settings::tidy;
use super::strings;
use crate::viz::avatar::Mood;
use crate::viz::chart::axis::log2;
use crate::viz::playback::reveal::x_of;

/// Positions of the visualisation's elements, in SVG units. There is one layout for wide viewports and one for phones.
#[derive(Debug, PartialEq, Eq)]
pub struct Layout {
    pub width: i32,
    pub height: i32,
    /// The error-budget jar: left, top, width and height.
    pub jar: [i32; 4],
    /// Position of the first rule's label. `pitch` is the vertical distance between rules.
    pub rules: [i32; 2],
    pub pitch: i32,
    /// Position of the client, Ben. `answer_at` is the position of his speech bubble.
    pub ben: [i32; 2],
    pub answer_at: [i32; 2],
    /// The chart: left, right, top, bottom.
    pub chart: [i32; 4],
    pub is_tall: bool,
}

pub const WIDE: Layout = Layout {
    width: 900,
    height: 510,
    jar: [262, 58, 150, 182],
    rules: [436, 92],
    pitch: 58,
    ben: [800, 182],
    answer_at: [800, 78],
    chart: [104, 868, 300, 456],
    is_tall: false,
};

pub const TALL: Layout = Layout {
    width: 390,
    height: 400,
    jar: [16, 130, 106, 92],
    rules: [134, 126],
    pitch: 40,
    ben: [262, 50],
    answer_at: [340, 37],
    chart: [62, 374, 254, 342],
    is_tall: true,
};

/// Vertical offsets below the chart of the bars for pages and for tickets.
pub const BELOW: [i32; 2] = [9, 25];

/// State of one alert rule.
#[derive(Debug, PartialEq, Eq)]
pub struct Watch {
    pub is_ringing: bool,
    /// The rule's condition and its action.
    pub says: [String; 2],
}

/// State of a run at one instant.
#[derive(Debug, PartialEq, Eq)]
pub struct Moment {
    /// Remaining monthly error budget, in thousandths.
    pub left_permille: u32,
    /// Status of each enabled rule.
    pub watches: Vec<Watch>,
    /// Ben's expression and the result of his request. `mood` is Ana's expression.
    pub answer: (Mood, &'static str),
    pub mood: Mood,
    /// The two lines of Ana's speech bubble.
    pub says: [&'static str; 2],
    /// Text alternative for screen readers.
    pub description: String,
}

/// Computes the state of the run at time `at`.
pub fn moment(settings: &Settings, outcome: &AlarmOutcome, at: Tick) -> Moment {
    let is_on = |spans: &[[Tick; 2]]| spans.iter().any(|[from, until]| (*from..*until).contains(&at));
    let watch = |(nth, rule): (usize, &Rule)| {
        let is_ringing = is_on(&outcome.rings[nth]);
        Watch { is_ringing, says: strings::watch(rule, settings.has_short, is_ringing) }
    };
    let gone = outcome.counts.n_failed(at) * 1_000_000_000 / settings.budget_millionths().max(1);
    let left_permille = 1_000 - gone.min(1_000) as u32;
    let watches: Vec<Watch> = RULES.iter().enumerate().filter(|(nth, _)| settings.has_rule[*nth]).map(watch).collect();
    let pages = RULES.iter().zip(&outcome.rings).filter(|(rule, _)| rule.is_page);
    let is_called = pages.into_iter().any(|(_, rings)| is_on(rings));
    let failing_ppm = settings.failing_ppm(at);
    let is_bad = failing_ppm > settings.allowed_ppm;
    let (mood, says) = match (is_called, is_bad) {
        (true, true) => (Mood::Bad, ["It rings!", ""]),
        (true, false) => (Mood::Bad, ["It rings!", "all is well"]),
        (false, _) if is_on(&outcome.rings[2]) => (Mood::Calm, ["Zzz …", "a ticket waits"]),
        (false, _) => (Mood::Calm, ["Zzz …", ""]),
    };
    let answer = match failing_ppm {
        MOST.. => (Mood::Bad, strings::FAILS),
        _ if is_bad => (Mood::Calm, strings::SOME_FAIL),
        _ => (Mood::Good, strings::WORKS),
    };
    let description = strings::moment(at, failing_ppm, left_permille, is_called, &watches);
    Moment { description, left_permille, watches, answer, mood, says }
}

/// Error rate, in parts per million, from which Ben's request is shown as failing.
const MOST: u32 = 500_000;

/// Precomputed paths and labels of the error-rate chart.
#[derive(Debug, PartialEq, Eq)]
pub struct Curves {
    /// SVG path of the error rate. The next three are its filled area and the bars for pages and for tickets.
    pub errors: String,
    pub area: String,
    pub calls: String,
    pub tickets: String,
    /// Y-axis ticks as (label, y). `times` has the x-axis ticks as (label, x).
    pub levels: Vec<(String, i32)>,
    pub times: Vec<(String, i32)>,
    /// Y coordinate of the error rate that the SLO allows.
    pub allowed_y: i32,
    /// SVG path with a vertical marker at the start of each page.
    pub begins: String,
    /// Time, x coordinate and label of the first page.
    pub call: Option<(Tick, i32, String)>,
}

/// Lowest error rate on the chart, in parts per million. The axis spans four decades.
const LEAST_PPM: u32 = 100;

/// Maps an error rate to its y coordinate on the logarithmic axis.
pub fn y_of(ppm: u32, layout: &Layout) -> i32 {
    let [.., top, bottom] = layout.chart;
    let powers = log2(f64::from(ppm.max(LEAST_PPM)) / f64::from(LEAST_PPM)) / log2(10.0);
    bottom - (f64::from(bottom - top) * powers / 4.0) as i32
}

/// Computes the chart of a run.
pub fn curves(settings: &Settings, outcome: &AlarmOutcome, facts: &Facts, layout: &Layout) -> Curves {
    let [left, right, top, bottom] = layout.chart;
    let x = |at: Tick| x_of(at.min(settings.end), settings.end, [left, right]);
    let y = |ppm| y_of(ppm, layout);
    let mut errors = format!("M{left} {}", y(settings.failing_ppm(Tick::ZERO)));
    for part in settings.curve.iter().filter(|part| part.from < settings.end) {
        errors += &format!("H{}V{}", x(part.from), y(part.failing_ppm));
    }
    errors += &format!("H{right}");
    let spans = |spans: &[[Tick; 2]], nth: usize| -> String {
        let y = bottom + BELOW[nth];
        spans.iter().map(|[from, until]| format!("M{} {y}H{}", x(*from), x(*until).max(x(*from) + 3))).collect()
    };
    let call = facts.calls.first().map(|[from, _]| (*from, x(*from), strings::call(facts)));
    let begins = facts.calls.iter().map(|[from, _]| format!("M{} {top}V{bottom}", x(*from))).collect();
    Curves {
        area: format!("{errors}V{bottom}H{left}z"),
        errors,
        calls: spans(&facts.calls, 0),
        tickets: spans(&outcome.rings[2], 1),
        levels: [1_000_000, 100_000, 10_000, 1_000].map(|ppm| (strings::share(ppm), y(ppm))).into(),
        times: times(settings, facts, layout),
        allowed_y: y(settings.allowed_ppm),
        begins,
        call,
    }
}

/// Number of time columns that drawing snaps to.
const N_COLUMNS: u64 = 24;
/// Error rates that drawing snaps to, in parts per million.
const SHARES: [u32; 12] = [0, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 1_000_000];

/// Returns the error curve after the user draws at a point, given as fractions of the chart's width and height.
pub fn drawn(settings: &Settings, layout: &Layout, [across, down]: [f64; 2]) -> Vec<Part> {
    let [.., top, bottom] = layout.chart;
    let y = top + (f64::from(bottom - top) * down) as i32;
    let failing_ppm = SHARES.into_iter().min_by_key(|ppm| (y_of(*ppm, layout) - y).abs()).unwrap_or_default();
    let column = ((across * N_COLUMNS as f64) as u64).min(N_COLUMNS - 1);
    let width = settings.end.0 / N_COLUMNS;
    let (from, until) = (Tick(column * width), Tick((column + 1) * width));
    let mut curve: Vec<Part> =
        settings.curve.iter().copied().filter(|part| part.from < from || part.from > until).collect();
    curve.push(Part { from, failing_ppm });
    curve.push(Part { from: until, failing_ppm: settings.failing_ppm(until) });
    curve.sort_by_key(|part| part.from);
    tidy(curve)
}

/// Returns time-axis ticks for both ends of the run and of the incident, skipping any that would overlap.
fn times(settings: &Settings, facts: &Facts, layout: &Layout) -> Vec<(String, i32)> {
    let [left, right, ..] = layout.chart;
    let mut times: Vec<(String, i32)> = Vec::new();
    let room = if layout.is_tall { 56 } else { 72 };
    let trouble = facts.trouble.into_iter().flatten();
    for at in [settings.end, Tick::ZERO].into_iter().chain(trouble) {
        let x = x_of(at, settings.end, [left, right]);
        if times.iter().all(|(_, other)| (x - other).abs() >= room) {
            times.push((strings::span(at), x));
        }
    }
    times
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab_kit::setting::Config;
    use crate::labs::alarm::run::{facts, outcome};
    use crate::labs::alarm::settings::AlarmConfig;

    fn at(query: &str, at: Tick) -> Moment {
        let settings = AlarmConfig::from_query(query).0.run;
        moment(&settings, &outcome(&settings), at)
    }

    #[test]
    fn ana_sleeps_until_so_much_of_a_month_is_gone_that_a_rule_rings() {
        let begin = 10 * Tick::MINUTE.0;
        let early = at("", Tick(begin + 40 * Tick::SECOND.0));
        assert_eq!((early.mood, early.watches[0].is_ringing, early.left_permille), (Mood::Calm, false, 985));
        let late = at("", Tick(begin + 60 * Tick::SECOND.0));
        assert_eq!((late.mood, late.watches[0].is_ringing), (Mood::Bad, true));
        assert!(late.left_permille <= 980, "{late:?}");
        assert_eq!(late.answer, (Mood::Bad, strings::FAILS));
        let end = at("", Tick(begin + 20 * Tick::MINUTE.0));
        assert_eq!(end.left_permille, 538, "a month’s errors last for 43 minutes");
    }

    #[test]
    fn without_the_short_window_it_rings_when_all_is_well() {
        let errors = "errors=10m 100%25; 20m 0%25&short=off&ticket=off";
        assert_eq!(at(errors, Tick::HOUR).says, ["It rings!", "all is well"]);
        assert_eq!(at(&errors.replace("short=off", "short=on"), Tick::HOUR).says[0], "Zzz …");
    }

    #[test]
    fn a_pointer_draws_a_part_of_the_curve() {
        let mut settings = AlarmConfig::default().run;
        let mut draw = |across, down| settings.curve = drawn(&settings, &WIDE, [across, down]);
        // The top edge is 100 %, the bottom edge is 0 %, and the middle is 1 %.
        draw(0.01, 0.5);
        draw(0.99, 1.0);
        let minutes = |part: &Part| (part.from.0 / Tick::SECOND.0, part.failing_ppm);
        let curve: Vec<(u64, u32)> = settings.curve.iter().map(minutes).collect();
        assert_eq!(curve, [(0, 10_000), (75, 0), (600, 1_000_000), (1_725, 0), (1_800, 1_000_000)]);
    }

    #[test]
    fn the_chart_stays_within_its_frame() {
        for query in ["", "errors=0s 0.05%25&load=10", "errors=1h 100%25&run=30m", "errors=0s 0%25&objective=99"] {
            let settings = AlarmConfig::from_query(query).0.run;
            let outcome = outcome(&settings);
            for layout in [&WIDE, &TALL] {
                let curves = curves(&settings, &outcome, &facts(&settings, &outcome), layout);
                let [left, right, top, bottom] = layout.chart;
                for step in curves.errors[1..].split_inclusive(char::is_alphabetic).filter(|step| step.len() > 1) {
                    for number in step.trim_end_matches(char::is_alphabetic).split(' ') {
                        let number: i32 = number.parse().expect("a number");
                        assert!((left..=right).contains(&number) || (top..=bottom).contains(&number), "{query}");
                    }
                }
                assert!((top..=bottom).contains(&curves.allowed_y));
            }
        }
    }
}
