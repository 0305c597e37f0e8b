//! The goals of the Raft lab's live run.

use faultline_model::tick::Tick;

use crate::lab_kit::live::{Counter, GoalContext, OpStatus};
use crate::labs::raft::settings::RULES;

pub const COUNTERS: &[Counter] = &[
    ("failovers", |attempt| u32::from(fails_over(attempt))),
    ("recoveries", |attempt| u32::from(recovers(attempt))),
    ("lost_writes", |attempt| u32::from(attempt.has_lost_write(attempt.since))),
];

/// Returns whether a read succeeded after the leader crashed, with no write lost.
fn fails_over(attempt: &GoalContext) -> bool {
    attempt.crashes().any(|(at, server)| {
        let was_leader = attempt.model.panels[0].leader.at(Tick(at.0.saturating_sub(1))) == Some(&server);
        let is_served =
            attempt.results().any(|result| result.is_read && result.status == OpStatus::Ok && result.invoked > at);
        was_leader && is_served && !attempt.has_lost_write(at)
    })
}

/// Returns whether writes resumed without loss, with all rules enabled, after two servers had been down.
fn recovers(attempt: &GoalContext) -> bool {
    let has_all_rules = |at| RULES.iter().all(|key| attempt.value_at(at, key) != Some("off"));
    let stalled = attempt.results().find(|result| {
        result.status == OpStatus::Failed && has_all_rules(result.invoked) && attempt.n_down(result.returned) > 1
    });
    stalled.is_some_and(|stalled| {
        let mut writes = attempt
            .results()
            .filter(|result| !result.is_read && result.invoked > stalled.returned && has_all_rules(result.returned));
        writes.any(|result| result.status == OpStatus::Ok) && !attempt.has_lost_write(stalled.invoked)
    })
}
