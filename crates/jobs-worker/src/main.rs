//! Does long jobs in a thread beside the page, one at a time. `xtask/tools/jobs.js` calls it.
//!
//! It is a package of its own because it is compiled for speed, and all that pages load is compiled for size.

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

/// How much is done between two looks at the clock, in units of a job: some milliseconds of the dearest ones.
const UNITS: u32 = 2_000;

thread_local! {
    static SLOT: RefCell<JobSlot> = RefCell::default();
}

/// There is nothing to do before somebody asks.
fn main() {}

/// Takes an order, or says how far the job is that is to go on.
#[wasm_bindgen]
pub fn ask(question: &str) -> String {
    SLOT.with_borrow_mut(|slot| slot.ask(question))
}

/// Does a little of the job.
#[wasm_bindgen]
pub fn go_on() -> String {
    SLOT.with_borrow_mut(JobSlot::go_on)
}

/// The job that a worker has.
#[derive(Default)]
struct JobSlot(Option<Begun>);

type Begun = Box<dyn Job<Output = String>>;

impl JobSlot {
    fn ask(&mut self, question: &str) -> String {
        if question != GO_ON {
            // The last job gives back its memory before the next one takes any.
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

/// A job whose result is written as text.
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
