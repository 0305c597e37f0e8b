//! What a run comes to: when somebody was called, for how long, and whether it was worth it.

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

/// The run of these settings.
pub fn outcome(settings: &Settings) -> Rc<AlarmOutcome> {
    NEWEST.with(|newest| newest.of(settings, |settings| job::run(AlarmJob::new(settings))))
}

/// The calls of each of a hundred months without trouble.
pub fn quiet_months(settings: &Settings) -> Vec<u32> {
    job::run(QuietMonths::new(settings))
}

/// What matters of a run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Facts {
    /// From when until when more requests fail than may.
    pub trouble: Option<[Tick; 2]>,
    /// How long after its beginning somebody was called.
    pub called_after: Option<Tick>,
    /// How long the alarm rang on after its end; none if it was silent by then, or the trouble lasts.
    pub rang_on: Option<Tick>,
    /// From when until when the alarm rang.
    pub calls: Vec<[Tick; 2]>,
    /// How many of the calls came without any trouble.
    pub n_for_nothing: usize,
    /// How much of the errors that may happen in 30 days there were, in thousandths.
    pub used_permille: u64,
}

/// What matters of a run.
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

/// How many moments of a run are drawn while it plays.
const N_STOPS: u64 = 600;

/// The run for the timeline: what happened, and moments in between, since something always goes on.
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
