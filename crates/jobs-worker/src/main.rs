//! The wasm module that runs long jobs in a Web Worker, one at a time. `xtask/tools/jobs.js` calls its exports.
//!
//! It is a separate package because it is optimised for speed, whereas everything that pages load is optimised for
//! size. The script calls `go_on` in a loop and checks for a stop message every 30 ms. A stopped job keeps its state,
//! so that it can resume.

use std::cell::RefCell;

use faultline_jobs::message::{self, GO_ON, Report};
use faultline_jobs::placement_job::PlacingTask;
use faultline_jobs::tasks::{RaftRuns, SearchTask};
use faultline_jobs::{Kind, Task};
use faultline_model::job::Job;
use faultline_model::placement::rebalance;
use faultline_model::protocols::caspaxos::Consensus;
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::multi_leader::MultiLeader;
use faultline_model::protocols::raft::Raft;
use faultline_model::protocols::single_leader::SingleLeader;
use wasm_bindgen::prelude::wasm_bindgen;

/// The number of work units between clock checks: a few milliseconds for the most expensive jobs.
const UNITS: u32 = 2_000;

thread_local! {
    static SLOT: RefCell<JobSlot> = RefCell::default();
}

/// The module only responds to calls from its script.
fn main() {}

/// Handles a request to start a task or resume the current one, and returns a progress report.
#[wasm_bindgen]
pub fn ask(question: &str) -> String {
    SLOT.with_borrow_mut(|slot| slot.ask(question))
}

/// Advances the job by one slice, and returns a report.
#[wasm_bindgen]
pub fn go_on() -> String {
    SLOT.with_borrow_mut(JobSlot::go_on)
}

/// The worker's current job.
#[derive(Default)]
struct JobSlot(Option<Begun>);

type Begun = Box<dyn Job<Output = String>>;

impl JobSlot {
    fn ask(&mut self, question: &str) -> String {
        if question != GO_ON {
            // Free the previous job's memory before the next one allocates.
            self.0 = None;
            self.0 = begin(question);
        }
        self.report()
    }

    fn go_on(&mut self) -> String {
        let Some(result) = self.0.as_mut().and_then(|job| job.advance(UNITS)) else { return self.report() };
        self.0 = None;
        Report::Done(&result).to_text()
    }

    fn report(&self) -> String {
        self.0.as_ref().map_or(Report::Refused, |job| Report::Underway(job.done_permille())).to_text()
    }
}

fn begin(order: &str) -> Option<Begun> {
    match message::kind(order)? {
        Kind::ConsensusSearch => begin_as::<SearchTask<Consensus>>(order),
        Kind::LeaderlessSearch => begin_as::<SearchTask<Leaderless>>(order),
        Kind::MultiLeaderSearch => begin_as::<SearchTask<MultiLeader>>(order),
        Kind::RaftSearch => begin_as::<SearchTask<Raft>>(order),
        Kind::SingleLeaderSearch => begin_as::<SearchTask<SingleLeader>>(order),
        Kind::RaftRuns => begin_as::<RaftRuns>(order),
        Kind::Rebalancing => begin_as::<rebalance::Setup>(order),
        Kind::Placing => begin_as::<PlacingTask>(order),
    }
}

fn begin_as<T: Task + 'static>(order: &str) -> Option<Begun> {
    let job = message::task::<T>(order)?.job()?;
    Some(Box::new(Written { job, write: |output| message::written(output) }))
}

/// A job whose result is serialised as text.
struct Written<J: Job> {
    job: J,
    write: fn(&J::Output) -> String,
}

impl<J: Job> Job for Written<J> {
    type Output = String;

    fn advance(&mut self, units: u32) -> Option<String> {
        self.job.advance(units).as_ref().map(self.write)
    }

    fn done_permille(&self) -> u16 {
        self.job.done_permille()
    }
}

#[cfg(test)]
mod tests;
