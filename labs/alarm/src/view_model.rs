//! Pure view model of the alerting lab: the error budget and alert states at an instant, and the error-rate chart.

use faultline_model::topics::alerting::{AlertOutcome, ErrorSegment, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{exact_percent, format_thousands, pluralise, short_duration};
use faultline_viz::avatar::Expression;
use faultline_viz::chart::axis::log2;
use faultline_viz::playback::reveal::x_of;

use super::run::AlertMetrics;
use super::settings::dedup_segments;
use super::strings;
use super::windows::{RuleStatus, rule_statuses};

/// Positions of the visualisation's elements, in SVG units. There is one layout for wide viewports and one for phones.
#[derive(Debug, PartialEq, Eq)]
pub struct AlarmLayout {
    pub width: i32,
    pub height: i32,
    /// The error-budget jar: left, top, width and height.
    pub jar: [i32; 4],
    /// Position of the first rule's label. `pitch` is the vertical distance between rules.
    pub rules: [i32; 2],
    pub pitch: i32,
    /// The chart: left, right, top, bottom.
    pub chart: [i32; 4],
    pub is_narrow: bool,
}

pub const WIDE: AlarmLayout = AlarmLayout {
    width: 688,
    height: 320,
    jar: [236, 46, 92, 92],
    rules: [352, 26],
    pitch: 44,
    chart: [54, 674, 200, 276],
    is_narrow: false,
};

pub const NARROW: AlarmLayout = AlarmLayout {
    width: 358,
    height: 300,
    jar: [10, 40, 88, 88],
    rules: [112, 20],
    pitch: 44,
    chart: [48, 348, 184, 256],
    is_narrow: true,
};

/// Vertical offsets below the chart of the bars for pages and for tickets.
pub const BAR_OFFSETS: [i32; 2] = [9, 22];
/// The width of the shortest bar for a page or a ticket.
const BAR_WIDTH_MIN: i32 = 3;

/// State of a run at one instant.
#[derive(Debug, PartialEq, Eq)]
pub struct Snapshot {
    /// Remaining monthly error budget, in thousandths.
    pub left_permille: u32,
    /// Status of each enabled rule.
    pub rules: Vec<RuleStatus>,
    /// Ben's expression and the result of his request. `mood` is Ana's expression.
    pub answer: (Expression, String),
    pub mood: Expression,
    /// The two lines of Ana's speech bubble.
    pub speech: [&'static str; 2],
    /// Text alternative for screen readers.
    pub description: String,
}

/// Computes the state of the run at time `at`.
pub fn snapshot(settings: &Settings, outcome: &AlertOutcome, at: Tick) -> Snapshot {
    let is_on = |spans: &[[Tick; 2]]| spans.iter().any(|[from, until]| (*from..*until).contains(&at));
    let spent = outcome.counts.n_failed(at) * 1_000_000_000 / settings.budget_millionths().max(1);
    let left_permille = 1_000 - spent.min(1_000) as u32;
    let rules = rule_statuses(settings, outcome, at);
    let paging_rules = RULES.iter().zip(&outcome.firing).filter(|(rule, _)| rule.is_page);
    let is_paged = paging_rules.into_iter().any(|(_, firings)| is_on(firings));

    let failing_ppm = settings.failing_ppm(at);
    let is_bad = failing_ppm > settings.allowed_ppm;
    let (mood, speech) = match (is_paged, is_bad) {
        (true, true) => (Expression::Bad, ["Paged!", ""]),
        (true, false) => (Expression::Bad, ["Paged!", "But it’s over"]),
        (false, _) if is_on(&outcome.firing[2]) => (Expression::Calm, ["Zzz …", "Ticket opened"]),
        (false, _) => (Expression::Calm, ["Zzz …", ""]),
    };
    let answer = match failing_ppm {
        _ if !is_bad => (Expression::Good, "It works".to_owned()),
        NOTICED_PPM.. => (Expression::Bad, share_failing(failing_ppm)),
        _ => (Expression::Calm, share_failing(failing_ppm)),
    };

    let description = describe(at, failing_ppm, left_permille, is_paged, &rules);
    Snapshot { description, left_permille, rules, answer, mood, speech }
}

/// Returns what Ben says about an error rate above zero.
fn share_failing(ppm: u32) -> String {
    match ppm {
        1_000_000.. => "It fails".to_owned(),
        500_001.. => "Most fail".to_owned(),
        _ => format!("1 in {} fails", format_thousands(((1_000_000 + ppm / 2) / ppm).into())),
    }
}

/// Describes the visualisation at time `at` for screen readers.
fn describe(at: Tick, failing_ppm: u32, left_permille: u32, is_paged: bool, rules: &[RuleStatus]) -> String {
    let phone = if is_paged { "Ana is being paged" } else { "Ana is asleep" };
    let left = strings::budget_left(left_permille);
    let mut description = format!(
        "After {}, {} of requests are failing, and {left} of the error budget is left. {phone}.",
        short_duration(at),
        exact_percent(failing_ppm)
    );
    for RuleStatus { label, .. } in rules.iter().filter(|rule| rule.is_firing) {
        description += &format!(" {}.", label.join(". "));
    }
    description
}

/// Error rate, in parts per million, from which Ben is unhappy.
const NOTICED_PPM: u32 = 100_000;

/// Precomputed paths and labels of the error-rate chart.
#[derive(Debug, PartialEq, Eq)]
pub struct Curves {
    /// SVG path of the error rate. The next three are its filled area and the bars for pages and for tickets.
    pub errors: String,
    pub area: String,
    pub pages: String,
    pub tickets: String,
    /// Y-axis ticks as (label, y). `times` has the x-axis ticks as (label, x).
    pub levels: Vec<(String, i32)>,
    pub times: Vec<(String, i32)>,
    /// Y coordinate of the error rate that the SLO allows.
    pub allowed_y: i32,
    /// SVG path with a vertical marker at the start of each page.
    pub page_markers: String,
    /// Time, x coordinate and label of the first page.
    pub first_page: Option<(Tick, i32, String)>,
}

/// Lowest error rate on the chart, in parts per million. The axis spans four decades.
const AXIS_MIN_PPM: u32 = 100;

/// Maps an error rate to its y coordinate on the logarithmic axis.
pub fn y_of(ppm: u32, layout: &AlarmLayout) -> i32 {
    let [.., top, bottom] = layout.chart;
    let powers = log2(f64::from(ppm.max(AXIS_MIN_PPM)) / f64::from(AXIS_MIN_PPM)) / log2(10.0);
    bottom - (f64::from(bottom - top) * powers / 4.0) as i32
}

/// Computes the chart of a run.
pub fn curves(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics, layout: &AlarmLayout) -> Curves {
    let [left, right, top, bottom] = layout.chart;
    let x = |at: Tick| x_of(at.min(settings.end), settings.end, [left, right]);
    let y = |ppm| y_of(ppm, layout);

    let mut errors = format!("M{left} {}", y(settings.failing_ppm(Tick::ZERO)));
    for segment in settings.curve.iter().filter(|segment| segment.from < settings.end) {
        errors += &format!("H{}V{}", x(segment.from), y(segment.failing_ppm));
    }
    errors += &format!("H{right}");

    let [pages_y, tickets_y] = BAR_OFFSETS.map(|offset| bottom + offset);
    let bar =
        |&[from, until]: &[Tick; 2], y: i32| format!("M{} {y}H{}", x(from), x(until).max(x(from) + BAR_WIDTH_MIN));
    let first_page = metrics.pages.first().map(|[from, _]| (*from, x(*from), strings::page_label(metrics)));
    let page_markers = metrics.pages.iter().map(|[from, _]| format!("M{} {top}V{bottom}", x(*from))).collect();
    Curves {
        area: format!("{errors}V{bottom}H{left}z"),
        errors,
        pages: metrics.pages.iter().map(|span| bar(span, pages_y)).collect(),
        tickets: outcome.firing[2].iter().map(|span| bar(span, tickets_y)).collect(),
        levels: [1_000_000, 100_000, 10_000, 1_000].map(|ppm| (exact_percent(ppm), y(ppm))).into(),
        times: time_ticks(settings, layout),
        allowed_y: y(settings.allowed_ppm),
        page_markers,
        first_page,
    }
}

/// Number of time columns that drawing snaps to.
const N_COLUMNS: u64 = 24;
/// Error rates that drawing snaps to, in parts per million.
const SNAP_RATES: [u32; 12] = [0, 200, 500, 1_000, 2_000, 5_000, 10_000, 20_000, 50_000, 100_000, 200_000, 1_000_000];

/// Returns the error curve after the user draws between two x positions at one height. All are fractions of the chart's
/// size.
pub fn edit_curve(
    settings: &Settings,
    layout: &AlarmLayout,
    x_fractions: [f64; 2],
    y_fraction: f64,
) -> Vec<ErrorSegment> {
    let [.., top, bottom] = layout.chart;
    let y = top + (f64::from(bottom - top) * y_fraction) as i32;
    let failing_ppm = SNAP_RATES.into_iter().min_by_key(|ppm| (y_of(*ppm, layout) - y).abs()).unwrap_or_default();
    let [one, other] = x_fractions.map(|x| ((x * N_COLUMNS as f64) as u64).min(N_COLUMNS - 1));
    let width = settings.end.0 / N_COLUMNS;
    let from = Tick(one.min(other) * width);
    let until = Tick((one.max(other) + 1) * width);
    let mut curve: Vec<ErrorSegment> =
        settings.curve.iter().copied().filter(|segment| segment.from < from || segment.from > until).collect();
    curve.push(ErrorSegment { from, failing_ppm });
    curve.push(ErrorSegment { from: until, failing_ppm: settings.failing_ppm(until) });
    curve.sort_by_key(|segment| segment.from);
    dedup_segments(curve)
}

/// Returns ticks for the ends of the run and for round times, skipping any that would overlap.
fn time_ticks(settings: &Settings, layout: &AlarmLayout) -> Vec<(String, i32)> {
    let [left, right, ..] = layout.chart;
    let mut times: Vec<(String, i32)> = Vec::new();
    let min_gap = if layout.is_narrow { 56 } else { 72 };
    let steps = [5, 10, 20, 60, 120, 360, 1_440, 7_200].map(|minutes| minutes * Tick::MINUTE.0);
    let step = steps.into_iter().find(|step| settings.end.0 / step <= 6).unwrap_or(settings.end.0);
    let round = (1..=settings.end.0 / step).map(|nth| Tick(nth * step));
    for at in [settings.end, Tick::ZERO].into_iter().chain(round) {
        let x = x_of(at, settings.end, [left, right]);
        if times.iter().all(|(_, other)| (x - other).abs() >= min_gap) {
            times.push((tick_label(at, Tick(step)), x));
        }
    }
    times
}

/// Labels a tick in the unit of the axis's `step`, if it is a whole number of them.
fn tick_label(at: Tick, step: Tick) -> String {
    let [minutes, step] = [at, step].map(|time| time.0 / Tick::MINUTE.0);
    match step {
        _ if minutes == 0 || !at.0.is_multiple_of(Tick::MINUTE.0) => short_duration(at),
        ..60 => format!("{minutes} min"),
        60..1_440 if minutes.is_multiple_of(60) => format!("{} h", minutes / 60),
        1_440.. if minutes.is_multiple_of(1_440) => pluralise((minutes / 1_440) as usize, "day"),
        _ => short_duration(at),
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::{metrics, outcome};
    use crate::settings::AlarmConfig;

    fn at(query: &str, at: Tick) -> Snapshot {
        let settings = AlarmConfig::from_query(query).0.run;
        snapshot(&settings, &outcome(&settings), at)
    }

    #[test]
    fn pages_once_enough_of_the_budget_is_spent() {
        let begin = 10 * Tick::MINUTE.0;
        let early = at("", Tick(begin + 40 * Tick::SECOND.0));
        assert_eq!((early.mood, early.rules[0].is_firing, early.left_permille), (Expression::Calm, false, 985));
        let late = at("", Tick(begin + 60 * Tick::SECOND.0));
        assert_eq!((late.mood, late.rules[0].is_firing), (Expression::Bad, true));
        assert!(late.left_permille <= 980, "{late:?}");
        assert_eq!(late.answer, (Expression::Bad, "It fails".to_owned()));
        assert_eq!(at("errors=10m 20%25", Tick(begin + 1)).answer, (Expression::Bad, "1 in 5 fails".to_owned()));
        let end = at("", Tick(begin + 20 * Tick::MINUTE.0));
        assert_eq!(end.left_permille, 538, "a full outage spends the monthly budget in 43 minutes");
    }

    #[test]
    fn without_a_short_window_the_alert_outlasts_the_incident() {
        let errors = "errors=10m 100%25; 20m 0%25&short=off&ticket=off";
        assert_eq!(at(errors, Tick::HOUR).speech, ["Paged!", "But it’s over"]);
        assert_eq!(at(&errors.replace("short=off", "short=on"), Tick::HOUR).speech[0], "Zzz …");
    }

    #[test]
    fn drawing_edits_one_column_of_the_curve() {
        let mut settings = AlarmConfig::default().run;
        let mut draw =
            |x_fraction, y_fraction| settings.curve = edit_curve(&settings, &WIDE, [x_fraction; 2], y_fraction);
        // The top edge is 100 %, the bottom edge is 0 %, and the middle is 1 %.
        draw(0.01, 0.5);
        draw(0.99, 1.0);
        let minutes = |segment: &ErrorSegment| (segment.from.0 / Tick::SECOND.0, segment.failing_ppm);
        let curve: Vec<(u64, u32)> = settings.curve.iter().map(minutes).collect();
        assert_eq!(curve, [(0, 10_000), (75, 0), (600, 1_000_000), (1_725, 0), (1_800, 1_000_000)]);
    }

    #[test]
    fn a_fast_stroke_skips_no_column() {
        let curve = edit_curve(&AlarmConfig::default().run, &WIDE, [0.99, 0.4], 0.5);
        let rates: Vec<u32> = curve.iter().map(|segment| segment.failing_ppm).collect();
        assert_eq!(rates, [1_000_000, 10_000, 1_000_000]);
    }

    #[test]
    fn chart_stays_within_its_bounds() {
        for query in ["", "errors=0s 0.05%25&load=10", "errors=1h 100%25&run=30m", "errors=0s 0%25&objective=99"] {
            let settings = AlarmConfig::from_query(query).0.run;
            let outcome = outcome(&settings);
            for layout in [&WIDE, &NARROW] {
                let curves = curves(&settings, &outcome, &metrics(&settings, &outcome), layout);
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

    #[test]
    fn the_time_axis_is_even_whenever_the_incident_ends() {
        let settings = AlarmConfig::from_query("errors=10m 100%25; 1820s 0%25&run=2h").0.run;
        let mut positions: Vec<i32> = time_ticks(&settings, &WIDE).into_iter().map(|(_, x)| x).collect();
        positions.sort_unstable();
        assert!(positions.windows(2).all(|pair| (103..=104).contains(&(pair[1] - pair[0]))), "{positions:?}");
    }

    #[test]
    fn an_axis_has_one_unit() {
        let label = |minutes: u64, step: u64| tick_label(Tick(minutes * Tick::MINUTE.0), Tick(step * Tick::MINUTE.0));
        assert_eq!([100, 120].map(|at| label(at, 20)), ["100 min", "120 min"]);
        assert_eq!([60, 180].map(|at| label(at, 60)), ["1 h", "3 h"]);
        assert_eq!([1_440, 4_320].map(|at| label(at, 1_440)), ["1 day", "3 days"]);
    }
}
