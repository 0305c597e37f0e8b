//! The sentences about changes: what each one teaches, and the faults to blame.

use faultline_model::explain::{
    Anomaly, AnomalyKind, Candidate, Cause, Findings, N_TIMINGS, Outcome, Trial, Variation, Verdict,
};

use faultline_model::ids::Endpoint;

use super::conflicts;
use super::lab::Case;
use super::price;
use super::reruns::Reruns;
use crate::ui::format::{capitalised, join_words};
use crate::viz::names::Names;
use crate::viz::wording::Wording;

const NEVER_SAVED: &str = "A read may still get the old value. That is not stale, because the new one was never saved.";

/// What watching a change teaches.
#[derive(PartialEq)]
pub struct Lesson {
    pub title: String,
    pub has_brief_title: bool,
    pub verdict: Verdict,
    /// What happened in the reruns, without a full stop.
    pub result: String,
    /// The theorem, or else what the change does in general.
    pub rule: String,
    /// A clause, if the change prevents the anomaly.
    pub price: Option<String>,
    pub remark: Option<&'static str>,
}

impl Lesson {
    /// Words the outcome of the change with this index. It reruns that change once.
    pub fn new(reruns: &Reruns, index: usize, findings: &Findings) -> Lesson {
        let change = &reruns.changes[index];
        let outcome = &findings.outcomes[index];
        let verdict = outcome.verdict;
        let result = match verdict {
            Verdict::NotEnough => "It still happens".to_owned(),
            Verdict::TimingDependent { recurs, .. } => {
                format!("It comes back in {recurs} of {N_TIMINGS} other timings")
            }
            // In a script, a fault is judged by the one request. Others may still go wrong without it.
            _ if change.candidate == Candidate::Removal && !reruns.runs.is_live() => "It does not happen".to_owned(),
            Verdict::Guaranteed => change.remedy.guarantee.unwrap_or(&reruns.absence).to_owned(),
            _ => reruns.absence.clone(),
        };
        let theorem = change.theorem.clone().filter(|_| verdict == Verdict::Guaranteed);

        let cost = || (!change.remedy.cost.is_empty()).then(|| change.remedy.cost.clone());
        let price = if verdict.prevents() { harm(reruns, index, outcome).or_else(cost) } else { None };
        let has_failed_writes = outcome.price.iter().any(|anomaly| anomaly.kind == AnomalyKind::FailedWrite);
        let hides_staleness = verdict.prevents() && has_failed_writes && reruns.anomaly.kind == AnomalyKind::StaleRead;

        Lesson {
            title: change.title(),
            has_brief_title: change.remedy.is_brief,
            verdict,
            result,
            rule: theorem.unwrap_or_else(|| change.remedy.principle.to_owned()),
            price,
            remark: if hides_staleness { Some(NEVER_SAVED) } else { no_remedy(reruns, findings) },
        }
    }

    /// Says what the change achieves, and at what price.
    pub fn summary(&self) -> String {
        match &self.price {
            Some(price) => format!("{}, but {price}.", self.result),
            None => format!("{}.", self.result),
        }
    }

    /// Says what the reruns showed, unless a theorem says more.
    pub fn trust(&self) -> Option<String> {
        match self.verdict {
            Verdict::Guaranteed => None,
            Verdict::Held => {
                Some(format!("{}, in this run and in {N_TIMINGS} other timings. That is no proof.", self.result))
            }
            Verdict::TimingDependent { .. } => Some(format!("{}. You are watching one of them.", self.result)),
            _ => Some(format!("{}.", self.result)),
        }
    }
}

fn harm(reruns: &Reruns, index: usize, outcome: &Outcome) -> Option<String> {
    if outcome.price.is_empty() {
        return None;
    }
    let facts = reruns.runs.facts(Trial::new(Variation::Candidate(index), 0))?;
    price::harm(&Wording { facts: &facts, names: reruns.names, is_live: reruns.runs.is_live() }, &outcome.price)
}

pub fn verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Guaranteed => "Guaranteed",
        Verdict::Held => "Works here",
        Verdict::TimingDependent { .. } => "Only by luck",
        _ => "Not enough",
    }
}

/// Says that a case does not occur, in words that are no wider than the theorems about it.
pub fn absence(case: &Case, names: Names, is_live: bool) -> String {
    let Anomaly { kind, is_refused, .. } = *case.anomaly;
    if kind.is_failure() && !is_live {
        let client = names.name(Endpoint::Client(case.operation().client));
        return format!("{client}’s {} is answered", if kind == AnomalyKind::FailedRead { "read" } else { "write" });
    }

    let absence = match kind {
        AnomalyKind::LostWrite if conflicts::has_wrong_order(case) => "No write loses to one that it had seen",
        AnomalyKind::LostWrite if case.has_conflict() => "No conflict loses a write",
        AnomalyKind::LostWrite => "No lost write",
        AnomalyKind::TwoLeaders => "No split brain",
        AnomalyKind::StaleRead => "No stale read",
        AnomalyKind::NonMonotonicRead => "No read goes back",
        AnomalyKind::Conflict => "No siblings",
        AnomalyKind::FailedWrite if is_refused => "No write is refused",
        AnomalyKind::FailedWrite => "No write times out",
        _ if is_refused => "No read is refused",
        _ => "No read times out",
    };
    absence.to_owned()
}

/// Says which faults are to blame. Returns `None` if that is not known, because some were not tested.
pub fn cause(reruns: &Reruns, findings: &Findings) -> Option<String> {
    let blamed: Vec<String> =
        reruns.blamed(findings).iter().map(|index| reruns.changes[*index].remedy.name.clone()).collect();
    match (&findings.cause, &blamed[..]) {
        (Cause::NoFault, _) => {
            let reason = reruns.inherent_cause.as_ref().map(|reason| format!(" {reason}")).unwrap_or_default();
            let even = if reruns.settings().count() < reruns.changes.len() { "even " } else { "" };
            Some(format!("This can happen {even}without any fault.{reason}"))
        }
        (_, [only]) => Some(format!("{} caused it.", capitalised(only.clone()))),
        (_, []) if reruns.has_untested_faults => None,
        (_, []) => Some("No single fault is to blame: without any one, the rest are enough.".to_owned()),
        (_, several) => Some(format!("Together, {} caused it.", join_words(several, "and"))),
    }
}

/// Says that no setting helps, if that is so.
pub fn no_remedy(reruns: &Reruns, findings: &Findings) -> Option<&'static str> {
    if reruns.settings().next().is_none() {
        return Some("No single setting that you can change here is known to prevent it.");
    }
    let prevents = |index: usize| findings.outcomes[index].verdict.prevents();
    (!reruns.settings().any(prevents)).then_some("None of these settings is enough by itself.")
}
