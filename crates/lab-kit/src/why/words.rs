//! The sentences about changes: what each one teaches, and the faults to blame.

use faultline_model::analysis::explain::{Anomaly, AnomalyKind, Cause, Findings, N_TIMINGS, Trial, Variation, Verdict};
use faultline_model::units::ids::Endpoint;
use faultline_platform::format::{capitalised, join_words};
use faultline_viz::names::Names;
use faultline_viz::wording::Wording;

use super::lab::Case;
use super::reruns::Reruns;
use super::{conflicts, price};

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
    /// A clause, if the anomaly never comes back.
    pub price: Option<String>,
    /// A sentence about the other requests that still have such an anomaly.
    pub remainder: Option<String>,
    pub remark: Option<&'static str>,
}

impl Lesson {
    /// Words the outcome of the change with this index. It may rerun that change.
    pub fn new(reruns: &Reruns, index: usize, findings: &Findings) -> Lesson {
        let change = &reruns.changes[index];
        let outcome = &findings.outcomes[index];
        let verdict = outcome.verdict;
        let last_trial = Trial::new(Variation::Candidate(index), N_TIMINGS);
        let result = match verdict {
            Verdict::NotEnough => "It still happens".to_owned(),
            Verdict::TimingDependent { recurs, .. } => {
                format!("It comes back in {recurs} of {N_TIMINGS} other timings")
            }
            Verdict::Guaranteed => change.remedy.guarantee.unwrap_or(reruns.absence).to_owned(),
            _ if reruns.runs.is_about_request(last_trial) || !outcome.remaining.is_empty() => reruns.relief.clone(),
            _ => reruns.absence.to_owned(),
        };
        let theorem = change.theorem.clone().filter(|_| verdict == Verdict::Guaranteed);

        let cost = || (!change.remedy.cost.is_empty()).then(|| change.remedy.cost.clone());
        let is_spared = verdict.prevents() || verdict == Verdict::Worse;
        let price = if is_spared { harm(reruns, index, &outcome.price).or_else(cost) } else { None };
        let mut remaining = outcome.remaining.clone();
        remaining.retain(|anomaly| is_spared && !outcome.price.contains(anomaly));
        let has_failed_writes = outcome.price.iter().any(|anomaly| anomaly.kind == AnomalyKind::FailedWrite);
        let hides_staleness = verdict.prevents() && has_failed_writes && reruns.anomaly.kind == AnomalyKind::StaleRead;

        Lesson {
            title: change.title(),
            has_brief_title: change.remedy.is_brief,
            verdict,
            result,
            rule: theorem.unwrap_or_else(|| change.remedy.principle.to_owned()),
            price,
            remainder: harm(reruns, index, &remaining).map(|clause| format!("Even so, {clause}.")),
            remark: if hides_staleness { Some(NEVER_SAVED) } else { no_remedy(reruns, findings) },
        }
    }

    /// Says what the change achieves, and at what price.
    pub fn summary(&self) -> String {
        let price = self.price.as_ref().map(|price| format!(", but {price}")).unwrap_or_default();
        let remainder = self.remainder.as_ref().map(|remainder| format!(" {remainder}")).unwrap_or_default();
        format!("{}{price}.{remainder}", self.result)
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

/// Words some anomalies of a change's rerun, as a clause.
fn harm(reruns: &Reruns, index: usize, anomalies: &[Anomaly]) -> Option<String> {
    if anomalies.is_empty() {
        return None;
    }
    let facts = reruns.runs.run(Trial::new(Variation::Candidate(index), 0))?.facts;
    price::harm(&Wording { facts: &facts, names: reruns.names, is_live: reruns.runs.is_live() }, anomalies)
}

pub fn verdict(verdict: Verdict) -> &'static str {
    match verdict {
        Verdict::Guaranteed => "Guaranteed",
        Verdict::Held => "Works here",
        Verdict::Worse => "Makes it worse",
        Verdict::TimingDependent { .. } => "Only by luck",
        _ => "Not enough",
    }
}

/// Says that a case's request is spared.
pub fn relief(case: &Case, names: Names) -> String {
    let request = case.operation();
    let outcome = match case.anomaly.kind {
        AnomalyKind::LostWrite => "is not lost",
        AnomalyKind::TwoLeaders => "meets no split brain",
        AnomalyKind::StaleRead => "is not stale",
        AnomalyKind::NonMonotonicRead => "does not go back",
        AnomalyKind::Conflict => "returns no siblings",
        _ if case.anomaly.is_refused => "is not refused",
        _ => "is answered",
    };
    let is_write =
        matches!(case.anomaly.kind, AnomalyKind::LostWrite | AnomalyKind::TwoLeaders | AnomalyKind::FailedWrite);
    let client = names.name(Endpoint::Client(request.client));
    format!("{client}’s {} {outcome}", if is_write { "write" } else { "read" })
}

/// Says that a case does not occur, in words that are no wider than the theorems about it.
pub fn absence(case: &Case) -> &'static str {
    match case.anomaly.kind {
        AnomalyKind::LostWrite if conflicts::has_wrong_order(case) => "No write loses to one that it had seen",
        AnomalyKind::LostWrite if case.has_conflict() => "No conflict loses a write",
        AnomalyKind::LostWrite => "No lost write",
        AnomalyKind::TwoLeaders => "No split brain",
        AnomalyKind::StaleRead => "No stale read",
        AnomalyKind::NonMonotonicRead => "No read goes back",
        AnomalyKind::Conflict => "No siblings",
        _ => "No request fails",
    }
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
        (_, []) => Some(redundancy(reruns)),
        (_, several) => Some(format!("Together, {} caused it.", join_words(several, "and"))),
    }
}

/// Says why no single fault is to blame. One of them may still decide whether a request times out or is refused.
fn redundancy(reruns: &Reruns) -> String {
    match reruns.removal_that_leaves_a_refusal() {
        Some(change) => format!("Without {}, the request would still fail: it would be refused.", change.remedy.name),
        None => "No single fault is to blame: without any one, the rest are enough.".to_owned(),
    }
}

/// Says that no setting helps, if that is so.
pub fn no_remedy(reruns: &Reruns, findings: &Findings) -> Option<&'static str> {
    let offers = reruns.offers(Some(findings));
    let verdicts = || offers.iter().map(|index| findings.outcomes[*index].verdict);
    if offers.is_empty() {
        Some("No single setting that you can change here is known to prevent it.")
    } else if verdicts().any(Verdict::prevents) {
        None
    } else if verdicts().any(|verdict| verdict == Verdict::Worse) {
        Some("None of these settings prevents it without doing more harm.")
    } else {
        Some("None of these settings is enough by itself.")
    }
}
