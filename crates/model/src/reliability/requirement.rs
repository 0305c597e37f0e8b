//! Solves for one component: how good it must be for the system to reach a target.
//!
//! A block diagram's probability never falls when a component improves, so bisection finds the least value that is
//! enough. It bisects the log-odds, which keeps the precision near 0 and near 1.

use crate::statistics::probability::Probability;

/// The log-odds beyond which a component counts as perfect, or as broken.
const LOG_ODDS_MAX: f64 = 80.0;

/// What a target demands of one component, and of each of its replicas.
#[derive(Clone, Copy, Debug, PartialEq)]
#[non_exhaustive]
pub struct Requirement {
    /// The system's probability if the component never fails.
    pub best: Probability,
    /// The system's probability if the component never works.
    pub worst: Probability,
    /// The least probability that is enough, or `None` if even `best` misses the target.
    pub needed: Option<Probability>,
}

/// Solves `system(component) = target`.
pub(super) fn solve(system: impl Fn(Probability) -> Probability, target: Probability) -> Requirement {
    let best = system(Probability::UP);
    let worst = system(Probability::DOWN);
    let from_log_odds = |z: f64| Probability { up: 1.0 / (1.0 + libm::exp(-z)), down: 1.0 / (1.0 + libm::exp(z)) };
    let needed = match () {
        () if worst.reaches(target) => Some(Probability::DOWN),
        () if !best.reaches(target) => None,
        () if target.reaches(best) => Some(Probability::UP),
        () => {
            let is_enough = |z: f64| system(from_log_odds(z)).down <= target.down;
            Some(from_log_odds(bisect(-LOG_ODDS_MAX, LOG_ODDS_MAX, is_enough)))
        }
    };
    Requirement { best, worst, needed }
}

/// Returns the point between `no` and `yes` from which `holds` is true.
pub(super) fn bisect(mut no: f64, mut yes: f64, holds: impl Fn(f64) -> bool) -> f64 {
    for _ in 0..56 {
        let middle = (no + yes) / 2.0;
        *(if holds(middle) { &mut yes } else { &mut no }) = middle;
    }
    yes
}
