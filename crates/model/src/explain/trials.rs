//! Judges changes to a run by running them.
//!
//! A changed run has no "same read", because a change can move every later request. The question is therefore whether the
//! same *kind* of anomaly occurs at all. One rerun proves little, so each change is also tried in [`N_TIMINGS`] other
//! timings. Sampling never earns [`Verdict::Guaranteed`]: only a theorem does.

use super::{Anomaly, AnomalyKind};
use crate::job::Job;
use crate::tick::Tick;

/// The number of other timings in which a change is tried.
pub const N_TIMINGS: u8 = 20;

/// A change that might prevent an anomaly.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Candidate {
    /// A setting. `has_theorem` says whether the changed settings rule the anomaly out.
    Setting { has_theorem: bool },
    /// The removal of one fault.
    Removal,
}

/// How a rerun differs from the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Variation {
    Unchanged,
    /// The candidate with this index is applied.
    Candidate(usize),
    WithoutFaults,
}

/// One rerun. Timing 0 is the run's own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Trial {
    pub variation: Variation,
    pub timing: u8,
}

impl Trial {
    pub fn new(variation: Variation, timing: u8) -> Trial {
        Trial { variation, timing }
    }
}

/// What a change achieves.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The anomaly never occurs, and a theorem applies.
    Guaranteed,
    /// It never occurs.
    Held,
    /// It occurs in this many other timings, of which `first` is the first.
    TimingDependent { recurs: u8, first: u8 },
    /// It occurs in the rerun.
    NotEnough,
}

impl Verdict {
    /// Returns the verdict once the anomaly has occurred with `timing`. Timing 0 is that of the original run.
    fn after_occurrence(self, timing: u8) -> Verdict {
        if timing == 0 {
            return Verdict::NotEnough;
        }
        match self {
            Verdict::TimingDependent { recurs, first } => Verdict::TimingDependent { recurs: recurs + 1, first },
            _ => Verdict::TimingDependent { recurs: 1, first: timing },
        }
    }

    /// Returns the verdict's name in reports.
    pub fn name(self) -> &'static str {
        match self {
            Verdict::Guaranteed => "guaranteed",
            Verdict::Held => "held",
            Verdict::TimingDependent { .. } => "luck",
            Verdict::NotEnough => "not_enough",
        }
    }

    /// Returns whether the anomaly never occurred.
    pub fn prevents(self) -> bool {
        matches!(self, Verdict::Guaranteed | Verdict::Held)
    }

    /// Returns the timing that shows the verdict.
    pub fn timing(self) -> u8 {
        if let Verdict::TimingDependent { first, .. } = self { first } else { 0 }
    }
}

/// A change's verdict and its price.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outcome {
    pub verdict: Verdict,
    /// The anomalies of each kind that has become more frequent. Failures count only if their total rose.
    pub price: Vec<Anomaly>,
}

/// Which faults are to blame.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// The anomaly also occurs without faults.
    NoFault,
    /// These candidates remove a fault without which it never occurs.
    Faults(Vec<usize>),
    /// No single fault is necessary.
    Redundant,
}

impl Cause {
    /// Returns the cause's name in reports.
    pub fn name(&self) -> &'static str {
        match self {
            Cause::NoFault => "no_fault",
            Cause::Faults(_) => "faults",
            Cause::Redundant => "redundant",
        }
    }
}

/// The result of all trials.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Findings {
    /// One for each candidate.
    pub outcomes: Vec<Outcome>,
    pub cause: Cause,
}

/// The job that tries every candidate. Each call to [`Job::advance`] makes one rerun.
pub struct Trials<F> {
    kind: AnomalyKind,
    since: Tick,
    candidates: Vec<Candidate>,
    rerun: F,
    next: Trial,
    unchanged: Vec<Anomaly>,
    outcomes: Vec<Outcome>,
}

impl<F: FnMut(Trial) -> Vec<Anomaly>> Trials<F> {
    /// Creates the job. `rerun` returns the anomalies of a trial, of which only those from `since` on count.
    pub fn new(kind: AnomalyKind, since: Tick, candidates: Vec<Candidate>, rerun: F) -> Trials<F> {
        let next = Trial::new(Variation::Unchanged, 0);
        Trials { kind, since, candidates, rerun, next, unchanged: Vec::new(), outcomes: Vec::new() }
    }

    /// Returns the first trial of the candidate after those that have an outcome.
    fn next_variation(&self) -> Trial {
        let index = self.outcomes.len();
        Trial::new(
            if index < self.candidates.len() { Variation::Candidate(index) } else { Variation::WithoutFaults },
            0,
        )
    }

    /// Records a candidate's trial, and returns the trial that follows.
    fn record(&mut self, index: usize, timing: u8, occurs: bool, anomalies: Vec<Anomaly>) -> Trial {
        if timing == 0 {
            let has_theorem = self.candidates[index] == Candidate::Setting { has_theorem: true };
            let verdict = if has_theorem { Verdict::Guaranteed } else { Verdict::Held };
            self.outcomes.push(Outcome { verdict, price: price(&self.unchanged, anomalies) });
        }

        let verdict = &mut self.outcomes[index].verdict;
        if occurs {
            *verdict = verdict.after_occurrence(timing);
        }

        if *verdict == Verdict::NotEnough || timing == N_TIMINGS {
            self.next_variation()
        } else {
            Trial::new(Variation::Candidate(index), timing + 1)
        }
    }

    fn findings(&mut self, occurs_without_faults: bool) -> Findings {
        let outcomes = std::mem::take(&mut self.outcomes);
        let is_necessary =
            |index: &usize| self.candidates[*index] == Candidate::Removal && outcomes[*index].verdict.prevents();
        let necessary: Vec<usize> = (0..outcomes.len()).filter(is_necessary).collect();
        let cause = match (occurs_without_faults, necessary.is_empty()) {
            (true, _) => Cause::NoFault,
            (false, false) => Cause::Faults(necessary),
            (false, true) => Cause::Redundant,
        };
        Findings { outcomes, cause }
    }
}

impl<F: FnMut(Trial) -> Vec<Anomaly>> Job for Trials<F> {
    type Output = Findings;

    fn advance(&mut self, _: u32) -> Option<Findings> {
        let Trial { variation, timing } = self.next;
        let mut anomalies = (self.rerun)(self.next);
        anomalies.retain(|anomaly| anomaly.at >= self.since);
        let occurs = anomalies.iter().any(|anomaly| anomaly.counts_as(self.kind));
        self.next = match variation {
            Variation::Unchanged => {
                self.unchanged = anomalies;
                self.next_variation()
            }
            Variation::Candidate(index) => self.record(index, timing, occurs, anomalies),
            Variation::WithoutFaults if occurs || timing == N_TIMINGS => return Some(self.findings(occurs)),
            Variation::WithoutFaults => Trial::new(variation, timing + 1),
        };
        None
    }

    fn done_permille(&self) -> u16 {
        (1_000 * self.outcomes.len() / (self.candidates.len() + 1)) as u16
    }
}

/// Keeps those `changed` anomalies whose kind is more frequent than among the `unchanged`.
fn price(unchanged: &[Anomaly], changed: Vec<Anomaly>) -> Vec<Anomaly> {
    let has_more_failures = count_failures(&changed) > count_failures(unchanged);
    let risen = AnomalyKind::ALL.into_iter().filter(|kind| count_kind(&changed, *kind) > count_kind(unchanged, *kind));
    let kinds: Vec<AnomalyKind> = risen.filter(|kind| has_more_failures || !kind.is_failure()).collect();
    changed.iter().filter(|anomaly| kinds.contains(&anomaly.kind)).copied().collect()
}

fn count_kind(anomalies: &[Anomaly], kind: AnomalyKind) -> usize {
    anomalies.iter().filter(|anomaly| anomaly.kind == kind).count()
}

fn count_failures(anomalies: &[Anomaly]) -> usize {
    anomalies.iter().filter(|anomaly| anomaly.kind.is_failure()).count()
}
