//! Judges changes to a run by running them.
//!
//! The caller makes each rerun, and says whether the anomaly has come back in it. One rerun proves little, so each change
//! is also tried in [`N_TIMINGS`] other timings. Sampling never earns [`Verdict::Guaranteed`]: only a theorem does.

use super::{Anomaly, AnomalyKind};
use crate::job::Job;
use crate::units::ids::OpId;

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

/// What a rerun shows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Observation {
    /// Whether the anomaly in question has come back.
    pub recurs: bool,
    /// The request that stands for the one in question.
    pub op: Option<OpId>,
    /// The anomalies of all requests.
    pub anomalies: Vec<Anomaly>,
}

impl Observation {
    fn count(&self, is_counted: impl Fn(&Anomaly) -> bool) -> usize {
        self.anomalies.iter().filter(|anomaly| is_counted(anomaly)).count()
    }

    fn hits_request(&self, kind: AnomalyKind) -> bool {
        self.anomalies.iter().any(|anomaly| anomaly.kind == kind && Some(anomaly.op) == self.op)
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
    /// It never occurs, but the change causes [a worse one](AnomalyKind::is_worse_than).
    Worse,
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
            Verdict::Worse => "worse",
            Verdict::TimingDependent { .. } => "luck",
            Verdict::NotEnough => "not_enough",
        }
    }

    /// Returns whether the change is a remedy for the anomaly.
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
    /// The anomalies of the same kind that other requests still have, if the one in question is spared.
    pub remaining: Vec<Anomaly>,
}

/// Which faults are to blame.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cause {
    /// The anomaly also occurs without faults.
    NoFault,
    /// These candidates remove a fault without which it never occurs or, if there is none, without which it does not
    /// occur in the run's own timing.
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
    candidates: Vec<Candidate>,
    rerun: F,
    next: Trial,
    unchanged: Observation,
    outcomes: Vec<Outcome>,
}

impl<F: FnMut(Trial) -> Observation> Trials<F> {
    /// Creates the job for an anomaly of this kind.
    pub fn new(kind: AnomalyKind, candidates: Vec<Candidate>, rerun: F) -> Trials<F> {
        let next = Trial::new(Variation::Unchanged, 0);
        Trials { kind, candidates, rerun, next, unchanged: Observation::default(), outcomes: Vec::new() }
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
    fn record(&mut self, index: usize, timing: u8, observed: &Observation) -> Trial {
        let kind = self.kind;
        let is_of_kind = |anomaly: &Anomaly| anomaly.counts_as(kind);
        let candidate = self.candidates[index];
        if timing == 0 {
            let has_theorem = candidate == Candidate::Setting { has_theorem: true };
            self.outcomes.push(Outcome {
                verdict: if has_theorem { Verdict::Guaranteed } else { Verdict::Held },
                price: price(kind, &self.unchanged, observed),
                remaining: observed.anomalies.iter().copied().filter(|it| !observed.recurs && is_of_kind(it)).collect(),
            });
        }

        let Outcome { verdict, price, .. } = &mut self.outcomes[index];
        if observed.recurs {
            *verdict = verdict.after_occurrence(timing);
        }
        // A theorem about wrong results covers every request. None can promise that every request is answered.
        if *verdict == Verdict::Guaranteed && !kind.is_failure() && observed.count(is_of_kind) > 0 {
            *verdict = Verdict::Held;
        }
        if *verdict != Verdict::NotEnough && timing < N_TIMINGS {
            return Trial::new(Variation::Candidate(index), timing + 1);
        }

        let does_harm = candidate != Candidate::Removal && price.iter().any(|anomaly| anomaly.kind.is_worse_than(kind));
        if *verdict == Verdict::Held && does_harm {
            *verdict = Verdict::Worse;
        }
        self.next_variation()
    }

    fn findings(&mut self, occurs_without_faults: bool) -> Findings {
        let outcomes = std::mem::take(&mut self.outcomes);
        let mut necessary: Vec<usize> = (0..outcomes.len()).collect();
        necessary
            .retain(|it| self.candidates[*it] == Candidate::Removal && outcomes[*it].verdict != Verdict::NotEnough);
        if necessary.iter().any(|index| outcomes[*index].verdict.prevents()) {
            necessary.retain(|index| outcomes[*index].verdict.prevents());
        }

        let cause = match (occurs_without_faults, necessary.is_empty()) {
            (true, _) => Cause::NoFault,
            (false, false) => Cause::Faults(necessary),
            (false, true) => Cause::Redundant,
        };
        Findings { outcomes, cause }
    }
}

impl<F: FnMut(Trial) -> Observation> Job for Trials<F> {
    type Output = Findings;

    fn advance(&mut self, _: u32) -> Option<Findings> {
        let Trial { variation, timing } = self.next;
        let observed = (self.rerun)(self.next);
        self.next = match variation {
            Variation::Unchanged => {
                self.unchanged = observed;
                self.next_variation()
            }
            Variation::Candidate(index) => self.record(index, timing, &observed),
            Variation::WithoutFaults if observed.recurs || timing == N_TIMINGS => {
                return Some(self.findings(observed.recurs));
            }
            Variation::WithoutFaults => Trial::new(variation, timing + 1),
        };
        None
    }

    fn done_permille(&self) -> u16 {
        (1_000 * self.outcomes.len() / (self.candidates.len() + 1)) as u16
    }
}

/// Returns the `changed` anomalies whose kind has become more frequent, or is worse than the one `in_question` and has
/// taken its place.
fn price(in_question: AnomalyKind, unchanged: &Observation, changed: &Observation) -> Vec<Anomaly> {
    let has_risen = |is_counted: &dyn Fn(&Anomaly) -> bool| changed.count(is_counted) > unchanged.count(is_counted);
    let has_more_failures = has_risen(&|anomaly| anomaly.kind.is_failure());

    let is_price = |kind: &AnomalyKind| {
        let has_taken_over =
            kind.is_worse_than(in_question) && changed.hits_request(*kind) && !unchanged.hits_request(*kind);
        has_taken_over || has_risen(&|anomaly| anomaly.kind == *kind) && (has_more_failures || !kind.is_failure())
    };
    let kinds: Vec<AnomalyKind> = AnomalyKind::ALL.into_iter().filter(is_price).collect();
    changed.anomalies.iter().filter(|anomaly| kinds.contains(&anomaly.kind)).copied().collect()
}
