//! The goals of the Raft lab's live run.

use faultline_lab_kit::cluster::{ClientResult, Counter, GoalContext, GoalStep, OpStatus};
use faultline_model::units::tick::Tick;

use crate::settings::RULES;

pub const COUNTERS: &[Counter] = &[
    Counter {
        name: "failovers",
        count: |context| u32::from(fails_over(context)),
        steps: &[GoalStep {
            is_done: |context| context.leader_crashes().next().is_some(),
            wanted: "The leader crashes",
            missed: "the leader has not crashed",
        }],
        wanted: "A new leader answers a read, and nothing is lost",
        missed: "no new leader has answered a read without a loss",
    },
    Counter {
        name: "recoveries",
        count: |context| u32::from(recovers(context)),
        steps: &[
            GoalStep {
                is_done: |context| has_all_rules(context, context.now),
                wanted: "Every rule is on",
                missed: "a rule is switched off",
            },
            GoalStep {
                is_done: |context| stalled_request(context).is_some(),
                wanted: "A request times out with two servers down",
                missed: "no request has timed out with two servers down",
            },
        ],
        wanted: "A write succeeds again",
        missed: "no write has succeeded since the outage",
    },
    Counter {
        name: "lost_writes",
        count: |context| u32::from(context.has_lost_write(context.since)),
        steps: &[GoalStep {
            is_done: |context| !has_all_rules(context, context.now),
            wanted: "A rule is switched off",
            missed: "every rule is on",
        }],
        wanted: "An acknowledged write is lost",
        missed: "no acknowledged write has been lost",
    },
];

fn has_all_rules(context: &GoalContext, at: Tick) -> bool {
    RULES.iter().all(|key| context.value_at(at, key) != Some("off"))
}

/// Returns whether a read succeeded after the leader crashed, with no write lost.
fn fails_over(context: &GoalContext) -> bool {
    context.leader_crashes().any(|at| {
        let is_served =
            context.results().any(|result| result.is_read && result.status == OpStatus::Ok && result.invoked > at);
        is_served && !context.has_lost_write(at)
    })
}

/// Returns the first request that failed with all rules enabled and two servers down.
fn stalled_request<'a>(context: &'a GoalContext) -> Option<&'a ClientResult> {
    context.results().find(|result| {
        result.status == OpStatus::Failed
            && has_all_rules(context, result.invoked)
            && context.n_down(result.returned) > 1
    })
}

/// Returns whether writes resumed after that request, without loss and with all rules enabled.
fn recovers(context: &GoalContext) -> bool {
    let Some(stalled) = stalled_request(context) else { return false };
    let mut later_writes = context.results().filter(|result| !result.is_read && result.invoked > stalled.returned);
    let has_resumed = later_writes.any(|write| write.status == OpStatus::Ok && has_all_rules(context, write.returned));
    has_resumed && !context.has_lost_write(stalled.invoked)
}
