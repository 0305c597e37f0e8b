//! The goals of the quorum lab's live run, easiest first.

use faultline_model::tick::Tick;

use super::settings::N_MAX;
use crate::lab_kit::live::{Goal, GoalContext, OpStatus, Participant, streak};

pub const GOALS: &[Goal] = &[
    Goal {
        title: "A stale read",
        text: "Cause a [stale read](term:stale-read): make Ben read an old value.",
        hint: "Cut a link between Ana and one replica, then wait for Ben.",
        why: "Ben’s read missed every replica that had the write. With a fixed N, that can happen only when R\u{a0}+\u{a0}W\u{a0}≤\u{a0}N.",
        start: "",
        n_needed: 1,
        n_reached: |context| u32::from(context.results().any(|result| result.status == OpStatus::Anomaly)),
        solution: "do=157 partition c0 | r2",
    },
    Goal {
        title: "Fresh despite a partition",
        text: "Leave one of Ana’s links cut. Make the quorums overlap, so that Ben gets four fresh reads in a row.",
        hint: "Watch the diagram beside the sliders, and raise R.",
        why: "Each read quorum included at least one replica that had confirmed the write.",
        start: "do=100 partition c0 | r2",
        n_needed: 4,
        n_reached: |context| {
            streak(context.results().filter(|result| result.is_read).map(|read| {
                read.status == OpStatus::Ok
                    && has_cut_link(context, read.returned)
                    && has_overlap(context, read.returned)
            }))
        },
        solution: "do=100 partition c0 | r2&set=157ms r=2",
    },
    Goal {
        title: "One crash too many",
        text: "Crash just one replica, cut nothing, and make a write time out.",
        hint: "What if a write needs every replica?",
        why: "With W\u{a0}=\u{a0}N, reads can be as cheap as R\u{a0}=\u{a0}1, but a single crash stops all writes.",
        start: "",
        n_needed: 1,
        n_reached: |context| {
            let mut timeouts = context.results().filter(|result| !result.is_read && result.status == OpStatus::Failed);
            u32::from(
                timeouts.any(|write| context.n_down(write.returned) == 1 && !has_cut_link(context, write.returned)),
            )
        },
        solution: "do=158 crash r1&set=157ms w=3",
    },
    Goal {
        title: "Survive two crashes",
        text: "Complete four requests in a row while two replicas are down and R\u{a0}+\u{a0}W\u{a0}>\u{a0}N.",
        hint: "Three replicas are not enough. Try five.",
        why: "N\u{a0}=\u{a0}5 with W\u{a0}=\u{a0}R\u{a0}=\u{a0}3 is the smallest setup that does it. To survive f crashes, you need 2f\u{a0}+\u{a0}1 replicas.",
        start: "",
        n_needed: 4,
        n_reached: |context| {
            streak(context.results().map(|result| {
                let at = result.returned;
                result.status == OpStatus::Ok && n_replicas_down(context, at) >= 2 && has_overlap(context, at)
            }))
        },
        solution: "do=160 crash r0;160 crash r1&set=157ms n=5;158ms w=3;159ms r=3",
    },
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
