//! Chooses the settings to offer against a failure, from all that were tried.

use faultline_model::analysis::explain::{Outcome, Verdict};

use super::reruns::{Change, SETTINGS_MAX};

/// A setting that has saved the request in question, at least in the run's own timing.
#[derive(Clone, Copy)]
struct Helpful<'a> {
    index: usize,
    change: &'a Change,
    outcome: &'a Outcome,
}

/// What speaks against a change. Less is better.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Flaws {
    leaves_failures: bool,
    /// How weak the verdict is, from zero.
    weakness: u8,
}

impl Helpful<'_> {
    fn flaws(&self) -> Flaws {
        let weakness = match self.outcome.verdict {
            verdict if verdict.prevents() => 0,
            Verdict::Worse => 1,
            _ => 2,
        };
        Flaws { leaves_failures: !self.outcome.remaining.is_empty(), weakness }
    }

    /// Returns whether `other` leaves no reason to offer this change.
    fn is_outdone_by(&self, other: &Helpful) -> bool {
        let (own, others) = (self.flaws(), other.flaws());
        let leaves_more_failures = others.leaves_failures && !own.leaves_failures;
        if leaves_more_failures || others.weakness > own.weakness {
            return false;
        }

        let is_fallback = self.change.remedy.is_last_resort || self.outcome.verdict.timing() > 0;
        if other.index < self.index {
            is_fallback || self.change.remedy.keys().eq(other.change.remedy.keys())
        } else {
            is_fallback && others != own
        }
    }
}

/// Returns the indices of the settings to offer, in order. One that copes with all standing faults is always among them,
/// if there is one. `changes` has only the settings.
pub fn against_failure(changes: &[Change], outcomes: &[Outcome]) -> Vec<usize> {
    let tried = changes.iter().zip(outcomes).enumerate();
    let helpful: Vec<Helpful> = tried
        .map(|(index, (change, outcome))| Helpful { index, change, outcome })
        .filter(|tried| tried.outcome.verdict != Verdict::NotEnough)
        .collect();

    let mut offers = helpful.clone();
    offers.retain(|offer| !helpful.iter().any(|other| offer.is_outdone_by(other)));

    let best = offers.iter().min_by_key(|offer| offer.flaws()).map(|offer| offer.index);
    while offers.len() > SETTINGS_MAX {
        let others = offers.iter().filter(|offer| Some(offer.index) != best);
        let weakest = others.max_by_key(|offer| offer.flaws().weakness).map(|offer| offer.index);
        offers.retain(|offer| Some(offer.index) != weakest);
    }
    offers.iter().map(|offer| offer.index).collect()
}
