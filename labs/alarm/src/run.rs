//! Runs the alerting model and derives its metrics: detection time, reset time, false alerts and budget spent.

use std::rc::Rc;

use faultline_lab_kit::sections::last_result::LastResult;
use faultline_model::job;
use faultline_model::topics::alerting::{
    AlertJob, AlertOutcome, AlertRule, FalsePositiveJob, RULES, Settings, first_after,
};
use faultline_model::units::tick::Tick;
use faultline_platform::format::exact_percent;
use faultline_viz::playback::event_list;
use faultline_viz::playback::trace_index::TraceIndex;

use super::strings;

thread_local! {
    static LAST_RESULT: LastResult<Settings, AlertOutcome> = const { LastResult::new() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<AlertOutcome> {
    LAST_RESULT.with(|cache| cache.get_or_compute(settings, |settings| job::run(AlertJob::new(settings))))
}

/// Returns the number of pages in each of 100 incident-free months.
pub fn false_alerts_per_month(settings: &Settings) -> Vec<u32> {
    job::run(FalsePositiveJob::new(settings))
}

/// Summary metrics of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct AlertMetrics {
    /// Interval during which the error rate exceeds what the SLO allows.
    pub incident: Option<[Tick; 2]>,
    /// Time from the start of the incident to the first page.
    pub detection_time: Option<Tick>,
    /// Time for which the alert kept firing after the incident. `None` if it had already stopped or the incident never
    /// ends.
    pub reset_time: Option<Tick>,
    /// Whether the run ends before the alert resets, so that `reset_time` is only a lower bound.
    pub is_reset_pending: bool,
    /// Whether the incident ends before the run does.
    pub has_ended: bool,
    /// Intervals during which a paging alert fired.
    pub pages: Vec<[Tick; 2]>,
    /// Share of the 30-day error budget that was spent, in thousandths.
    pub used_permille: u64,
}

impl AlertMetrics {
    /// Returns the times of the pages that started outside the incident.
    pub fn false_alerts(&self) -> Vec<Tick> {
        let is_outside = |at: &Tick| self.incident.is_none_or(|[from, until]| *at < from || *at > until);
        self.pages.iter().map(|[at, _]| *at).filter(is_outside).collect()
    }
}

/// Computes the summary metrics of a run.
pub fn metrics(settings: &Settings, outcome: &AlertOutcome) -> AlertMetrics {
    let incident = settings.incident_span();
    let end = settings.end;
    let pages: Vec<[Tick; 2]> = outcome.pages().into_iter().map(|page| page.map(|at| at.min(end))).collect();
    let detection_time = incident.and_then(|[from, _]| first_after(&pages, from));

    let incident_end = incident.map(|[_, until]| until).filter(|until| *until < end);
    let has_ended = incident_end.is_some();
    let reset_time = incident_end.and_then(|until| {
        let [_, reset_at] = pages.iter().find(|[from, to]| *from <= until && *to > until)?;
        Some(*reset_at - until)
    });
    let is_reset_pending = incident_end.zip(reset_time).is_some_and(|(until, after)| until + after == end)
        && outcome.pages().last().is_some_and(|[_, to]| *to > end);

    let [_, used_permille] = budget_used_permille(settings, outcome.counts.n_failed(end));
    AlertMetrics { incident, detection_time, reset_time, is_reset_pending, has_ended, pages, used_permille }
}

/// Returns the thousandths of the error budget that `n_failed` requests use: rounded down, and rounded to the nearest.
pub fn budget_used_permille(settings: &Settings, n_failed: u64) -> [u64; 2] {
    let used = n_failed * 1_000_000_000;
    let budget = settings.budget_millionths().max(1);
    [used / budget, (used + budget / 2) / budget]
}

/// Number of evenly spaced playback stops.
const N_STOPS: u64 = 600;

/// Builds the playback index. It has a stop for each event, and evenly spaced stops because the state changes
/// continuously.
pub fn trace_index(settings: &Settings, outcome: &AlertOutcome) -> Rc<TraceIndex> {
    let end = settings.end;
    let mut stops: Vec<(Tick, String)> =
        (1..=N_STOPS).map(|nth| (Tick(end.0 / N_STOPS * nth), String::new())).collect();
    for segment in settings.curve.iter().filter(|segment| segment.from <= end) {
        stops.push((segment.from, error_rate_changed(segment.failing_ppm)));
    }
    for (rule, firings) in RULES.iter().zip(&outcome.firing) {
        for [from, until] in firings {
            stops.push((*from, alert_fired(rule)));
            stops.extend((*until < end).then(|| (*until, alert_resolved(rule))));
        }
    }
    stops.sort_by_key(|(at, _)| *at);
    event_list::index_from_events(stops, outcome.fingerprint(), end)
}

fn error_rate_changed(ppm: u32) -> String {
    format!("the error rate changes to {}", exact_percent(ppm))
}

fn alert_fired(rule: &AlertRule) -> String {
    let action = if rule.is_page { "pages Ana" } else { "opens a ticket" };
    format!("the rule for the last {} {action}", strings::window_name(rule.long))
}

fn alert_resolved(rule: &AlertRule) -> String {
    format!("the rule for the last {} stops firing", strings::window_name(rule.long))
}
