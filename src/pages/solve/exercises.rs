//! The exercises that the labs solve, in one list for each chunk of Solve's sheets.

use faultline_study::solve::Exercise;

/// The exercises of some labs.
pub type Exercises = &'static [&'static [&'static Exercise]];

/// Those that need the availability lab's block diagrams.
pub static OF_DIAGRAMS: Exercises = &[lab_availability::ENTRY.sheets];

/// Those that need the timelines of the clocks and history labs.
pub static OF_TIMELINES: Exercises = &[lab_history::ENTRY.sheets, lab_clocks::ENTRY.sheets];

/// Those that draw their own pictures.
pub static OTHERS: Exercises = &[
    lab_quorum::ENTRY.sheets,
    lab_store::ENTRY.sheets,
    lab_rebalancing::ENTRY.sheets,
    lab_queues::ENTRY.sheets,
    lab_raft::ENTRY.sheets,
];

/// Returns the exercise of the sheet with this id, if it is among `exercises`.
pub fn find(exercises: Exercises, id: &str) -> Option<&'static Exercise> {
    exercises.iter().copied().flatten().copied().find(|exercise| exercise.id == id)
}

/// Returns the exercise of the sheet with this id. Only unsplit builds may call it, because it links in every solver.
pub fn exercise(id: &str) -> Option<&'static Exercise> {
    [OF_DIAGRAMS, OF_TIMELINES, OTHERS].into_iter().find_map(|exercises| find(exercises, id))
}
