//! The words that several files of the alerting lab share.

use faultline_lab_kit::sections::prometheus_rules::{explain_burn_rate, long_window, threshold_ppm};
use faultline_lab_kit::settings::service_inputs::DerivedMetrics;
use faultline_model::statistics::confidence::Mean;
use faultline_model::statistics::probability::Probability;
use faultline_model::topics::alerting::{AlertOutcome, AlertRule, ClosedForm, RULES as ALL, Settings, first_after};
use faultline_model::topics::estimates::failures_allowed;
use faultline_model::units::tick::Tick;
use faultline_platform::format::{
    fixed, format_thousands, from_millionths, percent_from_permille, pluralise, short_duration, with_percent_sign,
};
use faultline_viz::verdicts::{VerdictLine, VerdictStatus};

use super::run::AlertMetrics;

pub const SERVICE: &str = "Service and SLO";
pub const ALARMS: &str = "Alert rules";
pub const BY_RULE: &str = "Detection time of each rule";

pub fn objective(allowed_ppm: u32) -> &'static str {
    match allowed_ppm {
        10_000 => "99 %",
        5_000 => "99.5 %",
        1_000 => "99.9 %",
        500 => "99.95 %",
        _ => "99.99 %",
    }
}

/// Names a window, to follow "the last".
pub fn window_name(window: Tick) -> &'static str {
    match window.0 / Tick::MINUTE.0 {
        5 => "5 minutes",
        30 => "30 minutes",
        60 => "hour",
        360 => "6 hours",
        _ => "3 days",
    }
}

/// Describes the paging threshold for the user's own request rate.
pub fn derived_metrics(settings: &Settings) -> DerivedMetrics {
    let rules = ALL.iter().zip(settings.has_rule);
    let Some((rule, _)) = rules.into_iter().find(|(rule, is_enabled)| rule.is_page && *is_enabled) else {
        return DerivedMetrics {
            headline: "Nobody is paged.".to_owned(),
            is_bad: true,
            detail: "Enable a paging rule under Settings.".to_owned(),
        };
    };
    let hours = rule.long.0 / Tick::HOUR.0;
    let tolerated = u64::from(settings.per_hour) * hours * u64::from(threshold_ppm(settings, rule)) / 1_000_000;
    let headline = match (tolerated + 1).max(u64::from(settings.n_failed_min)) {
        1 => format!("1 failure in {} triggers a page.", long_window(rule.long)),
        n => format!("{} failures in {} trigger a page.", format_thousands(n), long_window(rule.long)),
    };
    DerivedMetrics { headline, is_bad: false, detail: explain_burn_rate(settings, rule) }
}

/// Formats the remaining error budget.
pub fn budget_left(permille: u32) -> String {
    // Only an empty budget reads 0 %.
    with_percent_sign(((permille + 4) / 10).max(permille.min(1)))
}

/// Formats the monthly error budget as a number of requests.
pub fn budget(settings: &Settings) -> String {
    // In a small budget, the fraction shows in the percentage that is left.
    match settings.budget_millionths() {
        1_000_000 => "1 failure".to_owned(),
        small @ ..100_000_000 => format!("{} failures", from_millionths(small as i64 / 1_000 * 1_000)),
        large => format!("{} failures", format_thousands(large / 1_000_000)),
    }
}

/// Returns the chart label for the first page.
pub fn page_label(metrics: &AlertMetrics) -> String {
    let false_alerts = metrics.false_alerts();
    let is_false = false_alerts.first() == metrics.pages.first().map(|[from, _]| from);
    match false_alerts.len() {
        _ if !is_false => format!("detected in {}", short_duration(metrics.detection_time.unwrap_or_default())),
        1 => "a false alarm".to_owned(),
        n => format!("{n} false alarms"),
    }
}

/// Names a rule by its long window and burn rate.
fn rule_name(rule: &AlertRule) -> String {
    let decimals = if rule.rate_tenths.is_multiple_of(10) { 0 } else { 1 };
    let rate = fixed(f64::from(rule.rate_tenths) / 10.0, decimals);
    format!("Last {}, burn rate {rate}", window_name(rule.long))
}

// --- Verdicts and results

/// Share of the 30-day error budget, in thousandths, that may be spent without a page.
const USED_MAX: u64 = 100;
/// Longest acceptable reset time.
const RESET_TIME_MAX: Tick = Tick::from_mins(30);

/// Returns a verdict for each alerting guarantee, violations first.
pub fn verdicts(metrics: &AlertMetrics) -> Vec<VerdictLine> {
    let mut lines = vec![detection_verdict(metrics), reset_verdict(metrics), false_alarm_verdict(metrics)];
    lines.sort_by_key(|line| line.status != VerdictStatus::Violated);
    lines
}

/// Builds a verdict. Only a violation keeps its `show_at`.
fn verdict(name: &str, status: VerdictStatus, sentence: String, show_at: Option<Tick>) -> VerdictLine {
    let show_at = if status == VerdictStatus::Violated { show_at } else { None };
    VerdictLine { name: name.to_owned(), status, sentence, show_at }
}

fn detection_verdict(metrics: &AlertMetrics) -> VerdictLine {
    let used = percent_from_permille(metrics.used_permille, 1);
    let (status, sentence) = match (metrics.incident, metrics.detection_time) {
        (None, _) => (
            VerdictStatus::NotTested,
            format!("There was no incident. Everyday errors spent {used} of the error budget."),
        ),
        (_, Some(after)) => (VerdictStatus::Holds, format!("Ana was paged after {}.", short_duration(after))),
        (_, None) if metrics.used_permille <= USED_MAX => {
            let limit = percent_from_permille(USED_MAX, 0);
            let sentence =
                format!("The errors spent {used} of the error budget. An incident is serious above {limit}.");
            (VerdictStatus::NotTested, sentence)
        }
        (_, None) => {
            (VerdictStatus::Violated, format!("Nobody was paged, and the errors spent {used} of the error budget."))
        }
    };
    verdict("A serious incident triggers a page", status, sentence, metrics.incident.map(|[_, until]| until))
}

fn reset_verdict(metrics: &AlertMetrics) -> VerdictLine {
    let sentence = match (metrics.detection_time, metrics.reset_time) {
        (None, _) => "No incident paged Ana.".to_owned(),
        (_, Some(after)) if metrics.is_reset_pending => format!("It is still firing after {}.", short_duration(after)),
        (_, Some(after)) => format!("The alert kept firing for {}.", short_duration(after)),
        (_, None) if metrics.has_ended => "The alert reset before the errors stopped.".to_owned(),
        (_, None) => "The errors have not stopped.".to_owned(),
    };

    let name = "The alert resets within 30 minutes of the last error";
    verdict(name, reset_status(metrics), sentence, metrics.incident.map(|[_, until]| until))
}

fn reset_status(metrics: &AlertMetrics) -> VerdictStatus {
    if metrics.detection_time.is_none() || !metrics.has_ended {
        return VerdictStatus::NotTested;
    }

    match metrics.reset_time {
        Some(after) if metrics.is_reset_pending && after < RESET_TIME_MAX => VerdictStatus::NotTested,
        Some(after) if metrics.is_reset_pending || after > RESET_TIME_MAX => VerdictStatus::Violated,
        _ => VerdictStatus::Holds,
    }
}

fn false_alarm_verdict(metrics: &AlertMetrics) -> VerdictLine {
    let false_alerts = metrics.false_alerts();
    let n = false_alerts.len();
    let status = if n == 0 { VerdictStatus::Holds } else { VerdictStatus::Violated };
    let sentence = format!("Pages outside an incident: {n}. A ticket wakes nobody, so it does not count.");
    verdict("There are no false alarms", status, sentence, false_alerts.first().copied())
}

pub fn reset_time(metrics: &AlertMetrics) -> String {
    match metrics.reset_time {
        Some(after) if metrics.is_reset_pending => format!("over {}", short_duration(after)),
        Some(after) => short_duration(after),
        None if metrics.incident.is_some() && !metrics.has_ended => {
            "unknown, because the errors have not stopped".to_owned()
        }
        None => "not at all".to_owned(),
    }
}

/// Returns the rows of the results table as (name, value).
pub fn results(settings: &Settings, metrics: &AlertMetrics) -> Vec<[String; 2]> {
    let detection = match (metrics.incident, metrics.detection_time) {
        (None, _) => "no incident".to_owned(),
        (_, None) => "nobody".to_owned(),
        (_, Some(after)) => format!("after {}", short_duration(after)),
    };
    let all = [
        ("Paged (detection time)", detection),
        ("Keeps firing after the errors (reset time)", reset_time(metrics)),
        ("False alarms", metrics.false_alerts().len().to_string()),
        ("Error budget spent", percent_from_permille(metrics.used_permille, 1)),
        ("Error budget: failures allowed in 30 days", (settings.budget_millionths() / 1_000_000).to_string()),
    ];
    all.map(|(name, result)| [name.to_owned(), result]).into()
}

/// Shown when the rule can never fire.
const NEVER: &str = "never";
/// Shown when the run ended before the rule fired.
const NOT_YET: &str = "not within the run";

/// Returns a row for each enabled rule: its name, its simulated detection time and its closed-form detection time.
pub fn by_rule(settings: &Settings, outcome: &AlertOutcome, metrics: &AlertMetrics) -> Vec<[String; 3]> {
    let enabled = ALL.iter().zip(&outcome.firing).zip(settings.has_rule).filter(|(_, is_enabled)| *is_enabled);
    enabled.map(|((rule, firings), _)| rule_row(settings, metrics, rule, firings)).collect()
}

fn rule_row(settings: &Settings, metrics: &AlertMetrics, rule: &AlertRule, firings: &[[Tick; 2]]) -> [String; 3] {
    let (closed_form, if_silent) = match settings.closed_form(rule) {
        None => ("no formula".to_owned(), NOT_YET),
        Some(ClosedForm::Never) => (NEVER.to_owned(), NEVER),
        Some(ClosedForm::After(after)) => (short_duration(after), NOT_YET),
    };

    let simulated = match metrics.incident {
        None if rule.is_page => format!("no incident; {}", pluralise(firings.len(), "false alarm")),
        None => format!("no incident; {}", pluralise(firings.len(), "ticket")),
        Some([from, _]) => first_after(firings, from).map_or_else(|| if_silent.to_owned(), short_duration),
    };
    [rule_name(rule), simulated, closed_form]
}

// --- False alerts

pub const FALSE_ALERTS: &str = "False alarms";

/// Formats the mean number of pages per month. With no pages at all, gives the upper bound 3/n (the rule of three).
pub fn pages_per_month(months: &[u32]) -> String {
    match Mean::from_samples(months.iter().map(|n| f64::from(*n))) {
        Some(mean) if mean.value > 0.0 => format!("{} ± {}", fixed(mean.value, 1), fixed(mean.half_width, 1)),
        _ => format!("0 (at most {})", fixed(3.0 / months.len().max(1) as f64, 2)),
    }
}

/// Formats the closed-form number of pages per month. There is one only if a single failed request is enough to page.
pub fn pages_closed_form(settings: &Settings) -> Option<String> {
    let pages_on_one_failure = |(nth, rule): (usize, &AlertRule)| {
        let n_requests = u64::from(settings.per_hour) * (rule.long.0 / Tick::HOUR.0);
        let limit = u64::from(rule.rate_tenths * settings.allowed_ppm) * n_requests;
        settings.has_rule[nth] && rule.is_page && limit < 10_000_000
    };
    if settings.n_failed_min > 1 || !ALL.iter().enumerate().any(pages_on_one_failure) {
        return None;
    }
    let succeeding = Probability::from_down(f64::from(settings.allowed_ppm / 2) / 1e6);
    Some(fixed(failures_allowed(succeeding, f64::from(settings.per_hour) * 720.0), 1))
}

pub const EXPORT: &str = "Prometheus";

#[cfg(test)]
mod tests {
    use faultline_lab_kit::settings::setting::Config;

    use super::*;
    use crate::run::{metrics, outcome};
    use crate::settings::AlarmConfig;

    #[test]
    fn a_page_needs_more_failures_than_the_threshold_and_at_least_the_minimum() {
        for (query, expected) in
            [("load=10", "1 failure in"), ("load=10&least=3", "3 failures"), ("load=10000", "145 failures")]
        {
            let headline = derived_metrics(&AlarmConfig::from_query(query).0.run).headline;
            assert!(headline.starts_with(expected), "{query}: {headline}");
        }
    }

    #[test]
    fn the_end_of_the_run_is_not_a_reset() {
        let settings = AlarmConfig::from_query("errors=10m 100%25; 20m 0%25&run=30m").0.run;
        assert!(reset_time(&metrics(&settings, &outcome(&settings))).starts_with("over 10"));
    }

    #[test]
    fn a_small_budget_keeps_its_fraction() {
        let budgets = ["load=10", ""].map(|query| budget(&AlarmConfig::from_query(query).0.run));
        assert_eq!(budgets, ["7.2 failures", "72,000 failures"]);
    }

    #[test]
    fn a_true_page_is_not_shown_as_the_false_alarm() {
        let settings = AlarmConfig::default().run;
        let metrics = AlertMetrics {
            incident: Some([10, 20].map(Tick::from_mins)),
            pages: vec![[12, 25].map(Tick::from_mins), [40, 45].map(Tick::from_mins)],
            ..metrics(&settings, &outcome(&settings))
        };

        assert_eq!(false_alarm_verdict(&metrics).show_at, Some(Tick::from_mins(40)));
        assert!(page_label(&metrics).starts_with("detected in"));
    }
}
