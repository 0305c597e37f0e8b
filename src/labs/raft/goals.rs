//! The goals of the Raft lab's live run.

use faultline_model::tick::Tick;

use super::settings::RULES;
use crate::lab_kit::live::{Goal, GoalContext, OpStatus};

pub const GOALS: &[Goal] = &[
    Goal {
        title: "A new leader",
        text: "Crash the [leader](term:leader), and wait until the next leader has answered a read.",
        hint: "Press the server labelled “leader”. Then watch the election timers run down.",
        why: "Once the heartbeats stopped, the shortest timer started an [election](term:leader-election) in a new term. The winner had every committed entry.",
        start: "",
        n_needed: 1,
        n_reached: |attempt| u32::from(fails_over(attempt)),
        solution: "do=205 crash r0",
    },
    Goal {
        title: "No majority",
        text: "With every rule on, crash two servers until a request times out. Then restart them, and let a write succeed.",
        hint: "One server of three is not a [majority](term:majority), so it can commit nothing.",
        why: "Without a majority, Raft stops rather than risk two leaders. The logs survived on disk, so no committed write was lost.",
        start: "",
        n_needed: 1,
        n_reached: |attempt| u32::from(recovers(attempt)),
        solution: "do=200 crash r1;200 crash r2;300 restart r1;300 restart r2",
    },
    Goal {
        title: "Lose a committed entry",
        text: "Switch off one rule, and cause a [lost write](term:lost-write).",
        hint: "Switch off “The log survives a crash”. Then crash all three servers, and restart two of them.",
        why: "Raft is safe only with all of its rules. They make sure that every new leader holds every committed entry.",
        start: "",
        n_needed: 1,
        n_reached: |attempt| u32::from(attempt.has_lost_write(attempt.since)),
        solution: "set=160ms log=off&do=250 crash r1;250 crash r2;254 crash r0;260 restart r1;260 restart r2",
    },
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
