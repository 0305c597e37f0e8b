//! What the goals of the quorum lab's live run count.

use faultline_lab_kit::cluster::{Counter, GoalContext, GoalStep, OpStatus, Participant, streak};
use faultline_model::protocols::quorum_system::formulas::is_overlapping;
use faultline_model::units::tick::Tick;

use crate::settings::N_MAX;

pub const COUNTERS: &[Counter] = &[
    Counter {
        name: "stale_reads",
        count: |context| u32::from(context.has_anomaly()),
        steps: &[],
        wanted: "Ben gets a stale read",
        missed: "no read has returned an old value",
    },
    Counter {
        name: "fresh_reads_despite_a_cut",
        count: fresh_reads_despite_a_cut,
        steps: &[
            GoalStep {
                is_done: |context| has_cut_link(context, context.now),
                wanted: "One of Ana’s links is cut",
                missed: "all of Ana’s links work",
            },
            OVERLAP,
        ],
        wanted: "Ben’s reads succeed",
        missed: "Ben’s latest read did not succeed",
    },
    Counter {
        name: "timeouts_after_one_crash",
        count: |context| u32::from(times_out_after_one_crash(context)),
        steps: &[GoalStep {
            is_done: |context| context.n_down(context.now) == 1 && !has_cut_link(context, context.now),
            wanted: "One server is down, and no link is cut",
            missed: "it takes exactly one crash, and no cut link",
        }],
        wanted: "A write times out",
        missed: "no write has timed out",
    },
    Counter {
        name: "successes_after_two_crashes",
        count: successes_after_two_crashes,
        steps: &[
            GoalStep {
                is_done: |context| n_replicas_down(context, context.now) >= 2,
                wanted: "Two replicas are down",
                missed: "fewer than two replicas are down",
            },
            OVERLAP,
        ],
        wanted: "Requests succeed",
        missed: "the latest request did not succeed",
    },
];

const OVERLAP: GoalStep = GoalStep {
    is_done: |context| has_overlap(context, context.now),
    wanted: "R + W > N",
    missed: "R + W ≤ N, so a read can miss a write",
};

fn fresh_reads_despite_a_cut(context: &GoalContext) -> u32 {
    let reads = context.results().filter(|result| result.is_read);
    streak(reads.map(|read| {
        read.status == OpStatus::Ok && has_cut_link(context, read.returned) && has_overlap(context, read.returned)
    }))
}

fn times_out_after_one_crash(context: &GoalContext) -> bool {
    let mut timeouts = context.results().filter(|result| !result.is_read && result.status == OpStatus::Failed);
    timeouts.any(|write| context.n_down(write.returned) == 1 && !has_cut_link(context, write.returned))
}

fn successes_after_two_crashes(context: &GoalContext) -> u32 {
    streak(context.results().map(|result| {
        let at = result.returned;
        result.status == OpStatus::Ok && n_replicas_down(context, at) >= 2 && has_overlap(context, at)
    }))
}

/// Returns N, W and R at `at`. The defaults are those of the initial live run.
fn sizes(context: &GoalContext, at: Tick) -> [u8; 3] {
    let size = |(key, initial)| context.value_at(at, key).and_then(|value| value.parse().ok()).unwrap_or(initial);
    let [n, w, r]: [u8; 3] = [("n", 3), ("w", 2), ("r", 1)].map(size);
    [n, w.min(n), r.min(n)]
}

fn has_overlap(context: &GoalContext, at: Tick) -> bool {
    let [n, w, r] = sizes(context, at);
    is_overlapping(n, r, w)
}

/// Counts the crashed servers among the current N.
fn n_replicas_down(context: &GoalContext, at: Tick) -> usize {
    let replicas = context.model.panels[0].servers.iter().take(sizes(context, at)[0].into());
    replicas.filter(|server| server.at(at).is_some_and(|server| server.is_down)).count()
}

/// Returns whether any of Ana's links is cut.
fn has_cut_link(context: &GoalContext, at: Tick) -> bool {
    (0..N_MAX.min(sizes(context, at)[0]))
        .any(|server| context.is_link_down(at, Participant::Client(0), Participant::Server(server)))
}
