//! The sentences about changes: their verdicts, their prices, and the faults to blame.

use faultline_model::explain::{Anomaly, AnomalyKind, Candidate, Cause, N_TIMINGS, Outcome, Verdict};

use super::inquiry::{Change, Reruns};
use crate::ui::format::{capitalised, join_words};

const NO_GUARANTEE: &str = "Only the faults of this run were tested, so this is no guarantee.";

pub fn verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Guaranteed => "Guaranteed",
        Verdict::Held => "Works here",
        Verdict::Luck { .. } => "Only by luck",
        _ => "Not enough",
    }
}

pub fn title(change: &Change) -> String {
    if change.candidate == Candidate::Removal { format!("Without {}", change.name) } else { change.name.clone() }
}

/// Says what a change achieves, and at what price.
pub fn outcome(anomaly: &Anomaly, change: &Change, outcome: &Outcome) -> String {
    match outcome.verdict {
        Verdict::NotEnough => "It still happens.".to_owned(),
        Verdict::Luck { recurs, .. } => format!("It comes back in {recurs} of {N_TIMINGS} other timings."),
        _ => match Some(price(outcome)).filter(|price| !price.is_empty()).unwrap_or_else(|| change.cost.clone()) {
            price if price.is_empty() => format!("{}.", absence(anomaly)),
            price => format!("{}, but {price}.", absence(anomaly)),
        },
    }
}

/// Says how far a verdict can be trusted.
pub fn assurance(change: &Change, verdict: Verdict) -> &str {
    match verdict {
        Verdict::Guaranteed => change.theorem.as_deref().unwrap_or_default(),
        Verdict::Held if change.candidate != Candidate::Removal => NO_GUARANTEE,
        Verdict::Luck { .. } => "You are watching one of them.",
        _ => "",
    }
}

fn absence(anomaly: &Anomaly) -> &'static str {
    match anomaly.kind {
        AnomalyKind::LostWrite => "No lost write",
        AnomalyKind::TwoLeaders => "No split brain",
        AnomalyKind::StaleRead => "No stale read",
        AnomalyKind::NonMonotonicRead => "No read goes back",
        AnomalyKind::Conflict => "No siblings",
        AnomalyKind::FailedWrite if anomaly.is_refused => "No write is refused",
        AnomalyKind::FailedWrite => "No write times out",
        _ if anomaly.is_refused => "No read is refused",
        _ => "No read times out",
    }
}

fn price(outcome: &Outcome) -> String {
    let part = |(kind, is_refused): (AnomalyKind, bool)| {
        let [one, many] = match (kind, is_refused) {
            (AnomalyKind::LostWrite, _) => ["write is lost", "writes are lost"],
            (AnomalyKind::TwoLeaders, _) => ["split brain occurs", "split brains occur"],
            (AnomalyKind::StaleRead, _) => ["read is stale", "reads are stale"],
            (AnomalyKind::NonMonotonicRead, _) => ["read goes back", "reads go back"],
            (AnomalyKind::Conflict, _) => ["read returns siblings", "reads return siblings"],
            (AnomalyKind::FailedWrite, true) => ["write is refused", "writes are refused"],
            (AnomalyKind::FailedWrite, false) => ["write times out", "writes time out"],
            (_, true) => ["read is refused", "reads are refused"],
            (_, false) => ["read times out", "reads time out"],
        };
        let n = outcome.price.iter().filter(|anomaly| anomaly.kind == kind && anomaly.is_refused == is_refused).count();
        (n > 0).then(|| format!("{n} {}", if n == 1 { one } else { many }))
    };
    let groups = AnomalyKind::ALL.into_iter().flat_map(|kind| [(kind, false), (kind, true)]);
    join_words(&groups.filter_map(part).collect::<Vec<_>>(), "and")
}

/// Says which faults are to blame. Returns `None` if that is not known, because older faults were not tested.
pub fn cause(reruns: &Reruns, cause: &Cause) -> Option<String> {
    match cause {
        Cause::NoFault => Some("This can happen without any fault.".to_owned()),
        Cause::Faults(necessary) => {
            let names: Vec<String> = necessary.iter().map(|index| reruns.changes[*index].name.clone()).collect();
            Some(match &names[..] {
                [only] => format!("{} caused it.", capitalised(only.clone())),
                several => format!("Together, {} caused it.", join_words(several, "and")),
            })
        }
        _ if reruns.has_untested_faults => None,
        _ => Some("No single fault is to blame: without any one, the rest are enough.".to_owned()),
    }
}

/// Says that no setting helps, if that is so.
pub fn no_remedy(reruns: &Reruns, outcomes: &[Outcome]) -> Option<&'static str> {
    let mut settings =
        reruns.changes.iter().zip(outcomes).filter(|(change, _)| change.candidate != Candidate::Removal).peekable();
    if settings.peek().is_none() {
        return Some("No single setting that you can change here is known to prevent it.");
    }
    settings.all(|(_, outcome)| !outcome.verdict.prevents()).then_some("None of these settings prevents it.")
}
