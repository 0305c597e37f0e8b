//! The exercises that the labs solve, in one list for each chunk of Solve's sheets.

use crate::labs;
use crate::study::solve::Exercise;

/// Those that need the availability lab's block diagrams.
pub static OF_DIAGRAMS: &[&Exercise] = &[
    #[cfg(any(lab = "all", lab = "availability"))]
    &labs::availability::solve::AVAILABILITY,
    #[cfg(any(lab = "all", lab = "availability"))]
    &labs::availability::solve::DOWNTIME,
    #[cfg(any(lab = "all", lab = "availability"))]
    &labs::availability::solve::RELIABILITY,
];

/// Those that need the timelines of the clocks and history labs.
pub static OF_TIMELINES: &[&Exercise] = &[
    #[cfg(any(lab = "all", lab = "history"))]
    &labs::history::solve::HISTORY,
    #[cfg(any(lab = "all", lab = "clocks"))]
    &labs::clocks::solve::CLOCKS,
];

/// Those that draw their own pictures.
pub static OTHERS: &[&Exercise] = &[
    #[cfg(any(lab = "all", lab = "quorum"))]
    &labs::quorum::solve::QUORUMS,
    #[cfg(any(lab = "all", lab = "quorum"))]
    &labs::quorum::solve::VOTES,
    #[cfg(any(lab = "all", lab = "store"))]
    &labs::store::solve::LEVELS,
    #[cfg(any(lab = "all", lab = "store"))]
    &labs::store::solve::RING,
    #[cfg(any(lab = "all", lab = "rebalancing"))]
    &labs::rebalancing::solve::MOD_N,
    #[cfg(any(lab = "all", lab = "queues"))]
    &labs::queues::solve::QUEUE,
    #[cfg(any(lab = "all", lab = "raft"))]
    &labs::raft::solve::RAFT,
];

/// Returns the exercise of the sheet with this id. Only unsplit builds may call it, because it links in every solver.
pub fn exercise(id: &str) -> Option<&'static Exercise> {
    [OF_DIAGRAMS, OF_TIMELINES, OTHERS].concat().into_iter().find(|exercise| exercise.id == id)
}
