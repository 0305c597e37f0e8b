//! Incremental jobs: long computations that run in slices, so that a page stays responsive, can show progress and can
//! cancel.
//!
//! A job has no clock. The caller decides how many units of work to do before checking the time. One unit costs about
//! as much as placing one key. The result never depends on how the work was sliced.

/// A computation that can be paused after any unit of work.
pub trait Job {
    /// The job's result.
    type Output;

    /// Does about `units` units of work, and at least one. Returns the result when the job is finished, after which it
    /// must not be called again.
    fn advance(&mut self, units: u32) -> Option<Self::Output>;

    /// Returns the progress in thousandths.
    fn done_permille(&self) -> u16;
}

/// Runs a job to completion.
pub fn run<J: Job>(mut job: J) -> J::Output {
    loop {
        if let Some(output) = job.advance(u32::MAX) {
            return output;
        }
    }
}
