//! What the goals of the quorum lab's live run count.

use faultline_model::tick::Tick;

use crate::lab_kit::live::{Counter, GoalContext, OpStatus, Participant, streak};
use crate::labs::quorum::settings::N_MAX;

pub const COUNTERS: &[Counter] = &[
    ("stale_reads", |context| u32::from(context.results().any(|result| result.status == OpStatus::Anomaly))),
    ("fresh_reads_despite_a_cut", |context| {
        streak(context.results().filter(|result| result.is_read).map(|read| {
            read.status == OpStatus::Ok && has_cut_link(context, read.returned) && has_overlap(context, read.returned)
        }))
    }),
    ("timeouts_after_one_crash", |context| {
        let mut timeouts = context.results().filter(|result| !result.is_read && result.status == OpStatus::Failed);
        u32::from(timeouts.any(|write| context.n_down(write.returned) == 1 && !has_cut_link(context, write.returned)))
    }),
    ("successes_after_two_crashes", |context| {
        streak(context.results().map(|result| {
            let at = result.returned;
            result.status == OpStatus::Ok && n_replicas_down(context, at) >= 2 && has_overlap(context, at)
        }))
    }),
];

/// Returns N, W and R at `at`. The defaults are those of the initial live run.
fn sizes(context: &GoalContext, at: Tick) -> [u8; 3] {
    let size = |(key, initial)| context.value_at(at, key).and_then(|value| value.parse().ok()).unwrap_or(initial);
    let [n, w, r]: [u8; 3] = [("n", 3), ("w", 2), ("r", 1)].map(size);
    [n, w.min(n), r.min(n)]
}

fn has_overlap(context: &GoalContext, at: Tick) -> bool {
    let [n, w, r] = sizes(context, at);
    r + w > n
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
