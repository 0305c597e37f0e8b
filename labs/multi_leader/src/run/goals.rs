//! What the goals of the multi-leader lab's live run count.

use faultline_lab_kit::cluster::{Counter, GoalContext, GoalStep, UserActionKind, streak};
use faultline_model::sim::scenario::Action;

pub const COUNTERS: &[Counter] = &[
    Counter {
        name: "lost_writes_without_faults",
        count: |context| u32::from(is_fault_free(context) && context.has_lost_write(context.since)),
        steps: &[GoalStep {
            is_done: is_fault_free,
            wanted: "Nothing is broken",
            missed: "this run has had a fault, so start again",
        }],
        wanted: "A write is lost",
        missed: "no write has been lost",
    },
    Counter {
        name: "conflicts_without_loss",
        count: conflicts_without_loss,
        steps: &[],
        wanted: "Ben reads both conflicting values",
        missed: "Ben’s latest read did not get two conflicting values",
    },
    Counter {
        name: "lost_writes_with_skew",
        count: |context| u32::from(has_skew(context) && context.has_lost_write(context.since)),
        steps: &[GoalStep {
            is_done: has_skew, wanted: "A leader’s clock is wrong", missed: "both clocks are right"
        }],
        wanted: "A write is lost",
        missed: "no write has been lost",
    },
];

fn is_fault_free(context: &GoalContext) -> bool {
    context.actions.iter().all(|action| matches!(action.kind, UserActionKind::Set(..)))
}

fn conflicts_without_loss(context: &GoalContext) -> u32 {
    let results = context.results().filter(|result| result.is_read || result.lost_at.is_some());
    streak(results.map(|result| result.lost_at.is_none() && result.values[1].is_some()))
}

fn has_skew(context: &GoalContext) -> bool {
    context.moves().any(|action| matches!(action.kind, UserActionKind::Step(Action::Skew(_, by)) if by != 0))
}
