//! Runs the same cluster changes under several schemes, for comparison.

use crate::job::Job;
use crate::partitioning::placement::rebalance::{Plan, PlanError, RebalanceOutcome, Scheme, Setup, plan};

/// Resumable job that plans one scheme at a time, so that only one plan is in memory.
#[derive(Clone, Debug)]
pub struct Comparison {
    setup: Setup,
    schemes: Vec<Scheme>,
    /// The plan in progress.
    plan: Option<Plan>,
    results: Vec<(Scheme, Result<RebalanceOutcome, PlanError>)>,
}

/// Starts a job that applies a setup's changes under each of `schemes`, ignoring the setup's own scheme. A scheme that
/// cannot apply them yields an error.
pub fn compare(setup: &Setup, schemes: &[Scheme]) -> Comparison {
    Comparison { setup: setup.clone(), schemes: schemes.to_vec(), plan: None, results: Vec::new() }
}

impl Job for Comparison {
    type Output = Vec<(Scheme, Result<RebalanceOutcome, PlanError>)>;

    fn advance(&mut self, units: u32) -> Option<Self::Output> {
        let Some(&scheme) = self.schemes.get(self.results.len()) else {
            return Some(std::mem::take(&mut self.results));
        };
        let Some(current) = &mut self.plan else {
            match plan(&Setup { scheme, ..self.setup.clone() }) {
                Ok(plan) => self.plan = Some(plan),
                Err(error) => self.results.push((scheme, Err(error))),
            }
            return None;
        };
        if let Some(outcome) = current.advance(units) {
            self.results.push((scheme, Ok(outcome)));
            self.plan = None;
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let current_permille = self.plan.as_ref().map_or(0, |plan| usize::from(plan.done_permille()));
        ((self.results.len() * 1_000 + current_permille) / self.schemes.len().max(1)).min(1_000) as u16
    }
}
