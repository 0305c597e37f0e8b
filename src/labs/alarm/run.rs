//! Runs the alerting model and derives its metrics: detection time, reset time, false alerts and budget spent.

use std::rc::Rc;

use faultline_model::alerting::{AlarmJob, AlarmOutcome, QuietMonths, RULES, Settings, first_after};
use faultline_model::job;
use faultline_model::tick::Tick;

use super::strings;
use crate::lab_kit::last_result::Newest;
use crate::viz::playback::event_list;
use crate::viz::playback::trace_index::Film;

thread_local! {
    static NEWEST: Newest<Settings, AlarmOutcome> = const { Newest::none() };
}

/// Runs the model, or returns the cached result if the settings are unchanged.
pub fn outcome(settings: &Settings) -> Rc<AlarmOutcome> {
    NEWEST.with(|newest| newest.of(settings, |settings| job::run(AlarmJob::new(settings))))
}

/// Returns the number of pages in each of 100 incident-free months.
pub fn quiet_months(settings: &Settings) -> Vec<u32> {
    job::run(QuietMonths::new(settings))
}

/// Summary metrics of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Facts {
    /// Interval during which the error rate exceeds what the SLO allows.
    pub trouble: Option<[Tick; 2]>,
    /// Time from the start of the incident to the first page.
    pub called_after: Option<Tick>,
    /// Time for which the alert kept firing after the incident. `None` if it had already stopped or the incident never
    /// ends.
    pub rang_on: Option<Tick>,
    /// Intervals during which a paging alert fired.
    pub calls: Vec<[Tick; 2]>,
    /// Number of pages that started outside the incident.
    pub n_for_nothing: usize,
    /// Share of the 30-day error budget that was spent, in thousandths.
    pub used_permille: u64,
}

/// Computes the summary metrics of a run.
pub fn facts(settings: &Settings, outcome: &AlarmOutcome) -> Facts {
    let (trouble, end) = (settings.trouble(), settings.end);
    let calls: Vec<[Tick; 2]> = outcome.calls().into_iter().map(|call| call.map(|at| at.min(end))).collect();
    let called_after = trouble.and_then(|[from, _]| first_after(&calls, from));
    let rang_on = trouble.filter(|[_, until]| *until < end).and_then(|[_, until]| {
        let last = calls.iter().find(|[from, to]| *from <= until && *to > until)?;
        Some(last[1] - until)
    });
    let is_for_nothing = |[at, _]: &&[Tick; 2]| trouble.is_none_or(|[from, until]| *at < from || *at > until);
    let n_for_nothing = calls.iter().filter(is_for_nothing).count();
    let (failed, budget) = (outcome.counts.n_failed(end), settings.budget_millionths().max(1));
    let used_permille = (failed * 1_000_000_000 + budget / 2) / budget;
    Facts { trouble, called_after, rang_on, calls, n_for_nothing, used_permille }
}

/// Number of evenly spaced playback stops.
const N_STOPS: u64 = 600;

/// Builds the playback index. It has a stop for each event, and evenly spaced stops because the state changes
/// continuously.
pub fn film(settings: &Settings, outcome: &AlarmOutcome) -> Rc<Film> {
    let end = settings.end;
    let mut stops: Vec<(Tick, String)> =
        (1..=N_STOPS).map(|nth| (Tick(end.0 / N_STOPS * nth), String::new())).collect();
    for part in settings.curve.iter().filter(|part| part.from <= end) {
        stops.push((part.from, strings::fails(part.failing_ppm)));
    }
    for (rule, rings) in RULES.iter().zip(&outcome.rings) {
        for [from, until] in rings {
            stops.push((*from, strings::begins(rule)));
            stops.extend((*until < end).then(|| (*until, strings::ends(rule))));
        }
    }
    stops.sort_by_key(|(at, _)| *at);
    event_list::film(stops, outcome.fingerprint(), end)
}
