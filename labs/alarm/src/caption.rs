//! Caption of the alerting lab: whether the on-call engineer is paged, and why.

use faultline_lab_kit::sections::prometheus_rules::long_window;
use faultline_model::topics::alerting::{AlertOutcome, RULES, Settings};
use faultline_model::units::tick::Tick;
use faultline_platform::format::{exact_percent, fixed_against, format_thousands, pluralise, rounded, short_duration};

use super::run::{AlertMetrics, budget_used_permille};
use super::strings::window_name;
use super::windows::{charted_rule, mean_ppm};

/// With fewer failures, the time of a page depends more on chance than on the burn rate.
const N_FAILURES_FEW: u64 = 10;

/// Explains the run at time `at`, without giving away later events. The text may link to the glossary.
pub fn caption(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics, at: Tick) -> String {
    let Some([from, until]) = metrics.incident.filter(|[from, _]| *from <= at) else {
        return within_slo(settings, outcome, metrics, at);
    };
    let Some(after) = metrics.detection_time.filter(|after| from + *after <= at) else {
        return not_paged(settings, outcome, at);
    };
    let reset = if until <= at { metrics.reset_time } else { None };
    let Some(reset) = reset else {
        return paged(settings, outcome, metrics, from, after);
    };

    let after = short_duration(after);
    if at < until + reset || metrics.is_reset_pending {
        return format!("Ana was paged after {after}. The errors have stopped, and the alert is still firing.");
    }

    let (also_fired, window) = last_window(settings, outcome, until + reset);
    let reset = short_duration(reset);
    format!(
        "Ana was paged {after} into the incident.{also_fired} The alert reset {reset} after the errors stopped, once \
         enough of them had left {window}."
    )
}

/// Explains the time before an incident.
fn within_slo(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics, at: Tick) -> String {
    let n_pages = metrics.pages.iter().filter(|[start, _]| *start <= at).count();
    if n_pages > 0 {
        let how_often = if n_pages == 1 { "once".to_owned() } else { format!("{n_pages} times") };
        return format!(
            "The error rate is within the [SLO](term:slo), yet Ana is paged {how_often}: with little traffic, it takes \
             very few failures to look like an outage."
        );
    }

    let [_, used_permille] = budget_used_permille(settings, outcome.counts.n_failed(at));
    if used_permille >= 1_000 {
        return "Even an error rate near the [SLO](term:slo) limit has spent the whole error budget. That burn is \
                too slow to page Ana."
            .to_owned();
    }
    "The error rate is within the [SLO](term:slo). So far, Ana has not been paged.".to_owned()
}

/// Explains why an incident has not paged Ana by time `at`.
fn not_paged(settings: &Settings, outcome: &AlertOutcome, at: Tick) -> String {
    let burn = explain_burn(settings, outcome, at);
    if at < settings.end {
        let n_failed_min = u64::from(settings.n_failed_min);
        let is_below_minimum = n_failed_min > 1 && outcome.counts.within(at, RULES[1].long)[0] < n_failed_min;
        return if is_below_minimum {
            format!("{burn}. No paging rule has fired yet: an alert waits for {n_failed_min} failed requests.")
        } else {
            format!("{burn}. No paging rule has fired yet.")
        };
    }

    if outcome.counts.n_failed(at) == 0 {
        "With so little traffic, no request has met an error so far, so Ana sleeps on.".to_owned()
    } else if settings.has_rule[..2] == [false; 2] {
        format!("{burn}, but no paging rule is enabled, so Ana sleeps on.")
    } else {
        format!("{burn}. No paging rule fires in this run, so Ana sleeps on.")
    }
}

/// Explains why the page came so long `after` the incident began at `from`.
fn paged(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics, from: Tick, after: Tick) -> String {
    let burn = explain_burn(settings, outcome, from + after);
    let n_failed = n_failed_in_window(outcome, from + after);
    let after = short_duration(after);

    if n_failed < N_FAILURES_FEW {
        let failures = match n_failed {
            1 => "a single failed request pages".to_owned(),
            n => format!("just {n} failed requests page"),
        };
        let sparse = format!("With so little traffic, {failures} Ana: here after {after}.");
        return match metrics.pages.iter().filter(|[start, _]| *start < from).count() {
            0 if is_constant(settings) => format!("{burn}. {sparse}"),
            0 => sparse,
            n => format!("{sparse} Before this incident, she had {}.", pluralise(n, "false alarm")),
        };
    }

    if n_failed == u64::from(settings.n_failed_min) {
        format!("{burn}, but an alert waits for {n_failed} failed requests, so Ana is paged after {after}.")
    } else if is_constant(settings) {
        format!("{burn}, so Ana is paged after {after}.")
    } else {
        format!("{burn}. Ana is paged when it gets that high, after {after}.")
    }
}

/// Counts the failures in the long window of the fastest paging rule that is firing at `at`.
fn n_failed_in_window(outcome: &AlertOutcome, at: Tick) -> u64 {
    let is_firing = |intervals: &[[Tick; 2]]| intervals.iter().any(|[from, until]| (*from..=*until).contains(&at));
    let firing = RULES.iter().zip(&outcome.firing).find(|(rule, intervals)| rule.is_page && is_firing(intervals));
    firing.map_or_else(|| outcome.counts.n_failed(at), |(rule, _)| outcome.counts.within(at, rule.long)[0])
}

/// Names the window that kept the alert firing until `at`, after a sentence that introduces its rule if several fired.
fn last_window(settings: &Settings, outcome: &AlertOutcome, at: Tick) -> (String, String) {
    let fired = || RULES.iter().zip(&outcome.firing).filter(|(rule, intervals)| rule.is_page && !intervals.is_empty());
    let last = fired().rfind(|(_, intervals)| intervals.iter().any(|[from, until]| *from < at && at <= *until));
    let Some((rule, _)) = last else { return (String::new(), "its window".to_owned()) };

    let (kind, length) = if settings.has_short { ("short window", rule.short) } else { ("window", rule.long) };
    let length = if length == Tick::HOUR { "one hour" } else { window_name(length) };
    let window = format!("rule’s {kind} ({length})");

    let is_later_rule = fired().next().is_some_and(|(first, _)| first != rule);
    if is_later_rule {
        (format!(" The rule for the last {} fired too.", window_name(rule.long)), format!("that {window}"))
    } else {
        (String::new(), format!("the {window}"))
    }
}

/// Returns whether the errors have one rate, from their start to their end.
fn is_constant(settings: &Settings) -> bool {
    settings.closed_form(&RULES[0]).is_some()
}

/// States the burn rate that the rules see at `at`. If the error rate varies, that is a window's mean.
fn explain_burn(settings: &Settings, outcome: &AlertOutcome, at: Tick) -> String {
    let is_paging = |nth: &usize| RULES[*nth].is_page && outcome.firing[*nth].iter().any(|[from, _]| *from == at);
    let rule = (0..RULES.len()).find(is_paging).map(|nth| &RULES[nth]).or(charted_rule(settings, outcome));

    let (subject, ppm) = match rule {
        Some(rule) if !is_constant(settings) => {
            let mean = mean_ppm(outcome, at, rule.long);
            (format!("A mean error rate of {} over {}", exact_percent(mean), long_window(rule.long)), mean)
        }
        _ => {
            let peak = peak_ppm(settings, at);
            (format!("An error rate of {}", exact_percent(peak)), peak)
        }
    };
    format!("{subject} is a [burn rate](term:burn-rate) of {}", burn_rate(settings, ppm))
}

/// Works out the highest burn rate of the run. Returns `None` if no request fails.
pub fn working(settings: &Settings) -> Option<String> {
    let peak = Some(peak_ppm(settings, settings.end)).filter(|ppm| *ppm > 0)?;
    Some(format!(
        "{} = {} ÷ {} = {}",
        if is_constant(settings) { "Incident’s burn rate" } else { "Peak burn rate" },
        exact_percent(peak),
        exact_percent(settings.allowed_ppm),
        burn_rate(settings, peak)
    ))
}

/// Returns the highest error rate up to time `at`, in parts per million.
fn peak_ppm(settings: &Settings, at: Tick) -> u32 {
    let so_far = settings.curve.iter().filter(|segment| segment.from <= at);
    so_far.map(|segment| segment.failing_ppm).max().unwrap_or_default()
}

fn burn_rate(settings: &Settings, failing_ppm: u32) -> String {
    if failing_ppm.is_multiple_of(settings.allowed_ppm) {
        format_thousands((failing_ppm / settings.allowed_ppm).into())
    } else {
        // The rules' thresholds are whole tenths, so 14.396 must not read as 14.40.
        let rate = f64::from(failing_ppm) / f64::from(settings.allowed_ppm);
        fixed_against(rate, rounded(rate, 1), 2)
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::{metrics, outcome};
    use crate::settings::AlarmConfig;

    #[test]
    fn false_alarms_before_the_incident_are_not_counted_as_its_failures() {
        let goal =
            faultline_platform::content::exercises(AlarmConfig::LAB).goals().find(|goal| goal.title == "Let Ana sleep");
        let mut config: AlarmConfig = faultline_lab_kit::page_state::scene::parse(&goal.expect("a goal").scene.query);
        for (n_failed_min, expected) in [(1, "a single failed request"), (3, "just 3 failed requests")] {
            config.run.n_failed_min = n_failed_min;
            let outcome = outcome(&config.run);
            let text = caption(&config.run, &outcome, &metrics(&config.run, &outcome), config.run.end);
            assert!(text.contains(expected) && !text.contains("burn rate") && !text.contains("chance"), "{text}");
        }
    }

    #[test]
    fn caption_names_the_cause() {
        for (query, expected) in [
            ("at=5m", "Ana has not been paged"),
            ("errors=10m 1%25&load=10&run=1d", "a single failed request pages Ana: here after"),
            ("errors=0s 0.05%25; 20d 100%25&load=10&least=10&run=30d", "waits for 10 failed requests, so Ana is paged"),
            ("load=10&least=10&at=20m", "yet: an alert waits for 10 failed requests"),
            ("errors=10m 0.1%25", "has spent the whole error budget"),
            ("at=620s", "has fired yet"),
            ("", "of 1,000, so Ana is paged after 52 s"),
            ("errors=10m 0.5%25", "of 5. No paging rule fires"),
            ("load=10&least=10", "of 1,000. No paging rule fires"),
            ("errors=10m 100%25; 20m 0%25&short=off", "still firing"),
            (
                "errors=10m 0.2%25; 20m 0.5%25; 30m 1%25; 40m 2%25; 50m 5%25; 1h 10%25; 1h10m 20%25",
                "A mean error rate of 1.442 % over an hour is a [burn rate](term:burn-rate) of 14.42",
            ),
            ("load=10", "a single failed request pages Ana"),
            ("errors=10m 100%25; 20m 0%25&six=off&at=21m", "still firing"),
            (
                "errors=10m 100%25; 20m 0%25&six=off",
                "reset 4.9 min after the errors stopped, once enough of them had left the rule’s short window (5",
            ),
            (
                "errors=10m 100%25; 20m 0%25",
                "last 6 hours fired too. The alert reset 29.8 min after the errors stopped, once enough of them had left that rule’s short window (30 minutes)",
            ),
        ] {
            let config = AlarmConfig::from_query(query).0;
            let outcome = outcome(&config.run);
            let metrics = metrics(&config.run, &outcome);
            let caption = caption(&config.run, &outcome, &metrics, config.initial_time()).replace('\u{a0}', " ");
            assert!(caption.contains(expected), "{query}: {caption}");
        }
    }
}
