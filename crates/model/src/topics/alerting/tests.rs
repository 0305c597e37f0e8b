//! Tests of the SRE Workbook's rules against published and closed-form figures.

use super::*;
use crate::job::{self, Job};
use crate::statistics::confidence::Mean;

const MINUTE: u64 = Tick::MINUTE.0;

/// Returns settings for 100,000 requests an hour, with the given error rate from the tenth minute on.
fn shop(failing_ppm: u32, end: Tick) -> Settings {
    Settings {
        per_hour: 100_000,
        allowed_ppm: 1_000,
        curve: vec![ErrorSegment { from: Tick(10 * MINUTE), failing_ppm }],
        has_rule: [true; 3],
        has_short: true,
        n_failed_min: 1,
        end,
        seed: 1,
    }
}

#[test]
fn each_rule_spends_the_budget_share_given_in_the_workbook() {
    // Table 5-8: 2, 5 and 10 % of the budget of 30 days.
    let spent = RULES.map(|rule| u64::from(rule.rate_tenths) * 10 * rule.long.0 / PERIOD.0);
    assert_eq!(spent, [2, 5, 10]);
}

#[test]
fn detection_time_matches_the_closed_form() {
    // Error rate in ppm, the first rule to fire, and its detection time: 52 s, 8.6 min, 3.6 h and 14.4 h.
    let table = [
        (1_000_000, 0, 51_840, 7_200),
        (100_000, 0, 518_400, 7_200),
        (10_000, 1, 12_960_000, 43_200),
        (5_000, 2, 51_840_000, 432_000),
    ];
    for (failing_ppm, rule, after_ms, end_s) in table {
        let settings = shop(failing_ppm, Tick(end_s * Tick::SECOND.0));
        let formula = Tick(after_ms * 1_000);
        assert_eq!(settings.closed_form(&RULES[rule]), Some(ClosedForm::After(formula)), "{failing_ppm} ppm");
        let outcome = job::run(AlertJob::new(&settings));
        let first = RULES.iter().zip(&outcome.firing).enumerate();
        let first =
            first.filter_map(|(at, (_, intervals))| Some((first_after(intervals, Tick(10 * MINUTE))?, at))).min();
        let (after, by) = first.expect("a rule fires");
        assert_eq!(by, rule, "{failing_ppm} ppm");
        // Allow for sampling noise (four standard deviations) plus one slot.
        let n_failed = settings.per_hour as u64 * after.0 / Tick::HOUR.0 * u64::from(failing_ppm) / 1_000_000;
        let noise = if failing_ppm == 1_000_000 { 0 } else { 4 * after.0 / n_failed.isqrt() };
        assert!(after.0.abs_diff(formula.0) <= noise + settings.slot().0, "{failing_ppm} ppm: {after} for {formula}");
    }
}

#[test]
fn short_window_resets_the_alert_soon_after_the_errors() {
    let mut settings = shop(1_000_000, Tick(7_200 * Tick::SECOND.0));
    settings.has_rule = [true, false, false];
    let repaired = Tick(20 * MINUTE);
    settings.curve.push(ErrorSegment { from: repaired, failing_ppm: 0 });
    let reset_time = |settings: &Settings| job::run(AlertJob::new(settings)).pages()[0][1] - repaired;
    let with = reset_time(&settings);
    assert!((4 * MINUTE..=5 * MINUTE).contains(&with.0), "{with}");
    settings.has_short = false;
    let without = reset_time(&settings);
    assert!((59 * MINUTE..=60 * MINUTE).contains(&without.0), "{without}");
}

#[test]
fn false_positive_rates_match_an_independent_simulation() {
    // 3.6 ± 0.4, 1.7 ± 0.3 and 0 pages a month, with only the one-hour rule.
    for (per_hour, pages, half) in [(10, 3.6, 0.4), (100, 1.7, 0.3), (1_000, 0.0, 0.0)] {
        let settings = Settings { per_hour, has_rule: [true, false, false], ..shop(0, Tick::HOUR) };
        let months = job::run(FalsePositiveJob::new(&settings));
        let mean = Mean::from_samples(months.iter().map(|n| (*n).into())).expect("a hundred months");
        assert!((mean.value - pages).abs() <= half + mean.half_width, "{per_hour} an hour: {mean:?}");
        assert!(mean.half_width <= 0.45, "{mean:?}");
    }
}

#[test]
fn requiring_two_failures_reduces_false_positives() {
    let small = Settings { per_hour: 10, ..shop(0, Tick::HOUR) };
    let pages = |settings: &Settings| job::run(FalsePositiveJob::new(settings)).iter().sum::<u32>();
    let (one, two) = (pages(&small), pages(&Settings { n_failed_min: 2, ..small.clone() }));
    assert!(two * 5 < one, "{two} and {one}");
}

#[test]
fn closed_form_needs_a_constant_error_rate() {
    let one_percent = shop(10_000, Tick(12 * Tick::HOUR.0));
    assert_eq!(
        one_percent.closed_form(&RULES[0]),
        Some(ClosedForm::Never),
        "14.4 times the allowed error rate is 1.44 %"
    );
    let mut short = shop(1_000_000, Tick::HOUR);
    short.curve.push(ErrorSegment { from: Tick(10 * MINUTE + 30_000_000), failing_ppm: 0 });
    assert_eq!(short.closed_form(&RULES[0]), Some(ClosedForm::Never), "it is over after 30 s");
    short.curve[1].failing_ppm = 500;
    assert_eq!(short.closed_form(&RULES[0]), None);
    assert_eq!(shop(500, Tick::HOUR).incident_span(), None);
    let small = Settings { per_hour: 10, n_failed_min: 2, ..shop(1_000_000, Tick::HOUR) };
    assert_eq!(small.closed_form(&RULES[0]), Some(ClosedForm::After(Tick(12 * MINUTE))), "two of ten requests an hour");
}

#[test]
fn result_is_independent_of_slicing() {
    let settings = shop(10_000, Tick::HOUR);
    let unsliced = job::run(AlertJob::new(&settings));
    let mut run = AlertJob::new(&settings);
    let sliced = loop {
        if let Some(outcome) = run.advance(7) {
            break outcome;
        }
    };
    assert_eq!(unsliced, sliced);
    assert_eq!(unsliced.counts.within(Tick::HOUR, Tick::HOUR)[1], 100_000);
}
