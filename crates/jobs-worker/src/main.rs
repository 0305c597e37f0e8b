//! The wasm module that runs long jobs in a Web Worker, one at a time. `xtask/tools/jobs.js` calls its exports.
//!
//! It is a separate package because it is optimised for speed, whereas everything that pages load is optimised for
//! size. The script calls `go_on` in a loop and checks for a stop message every 30 ms. A stopped job keeps its state,
//! so that it can resume.

use std::cell::RefCell;

use faultline_jobs::message::{self, RESUME, Report};
use faultline_jobs::placement_job::PlacementTask;
use faultline_jobs::tasks::{LinearizabilityTask, RaftRuns, SearchTask};
use faultline_jobs::{Task, TaskKind};
use faultline_model::job::Job;
use faultline_model::partitioning::placement::rebalance;
use faultline_model::protocols::caspaxos::CasPaxos;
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
pub fn ask(request: &str) -> String {
    SLOT.with_borrow_mut(|slot| slot.handle(request))
}

/// Advances the job by one slice, and returns a report.
#[wasm_bindgen]
pub fn go_on() -> String {
    SLOT.with_borrow_mut(JobSlot::advance)
}

/// The worker's current job.
#[derive(Default)]
struct JobSlot(Option<BoxedJob>);

type BoxedJob = Box<dyn Job<Output = String>>;

impl JobSlot {
    fn handle(&mut self, request: &str) -> String {
        if request != RESUME {
            // Free the previous job's memory before the next one allocates.
            self.0 = None;
            self.0 = start(request);
        }
        self.report()
    }

    fn advance(&mut self) -> String {
        let Some(result) = self.0.as_mut().and_then(|job| job.advance(UNITS)) else { return self.report() };
        self.0 = None;
        Report::Done(&result).to_text()
    }

    fn report(&self) -> String {
        self.0.as_ref().map_or(Report::Refused, |job| Report::Running(job.done_permille())).to_text()
    }
}

fn start(request: &str) -> Option<BoxedJob> {
    match message::decode_kind(request)? {
        TaskKind::ConsensusSearch => start_as::<SearchTask<CasPaxos>>(request),
        TaskKind::LeaderlessSearch => start_as::<SearchTask<Leaderless>>(request),
        TaskKind::MultiLeaderSearch => start_as::<SearchTask<MultiLeader>>(request),
        TaskKind::RaftSearch => start_as::<SearchTask<Raft>>(request),
        TaskKind::SingleLeaderSearch => start_as::<SearchTask<SingleLeader>>(request),
        TaskKind::RaftRuns => start_as::<RaftRuns>(request),
        TaskKind::Rebalancing => start_as::<rebalance::Setup>(request),
        TaskKind::Placement => start_as::<PlacementTask>(request),
        TaskKind::Linearizability => start_as::<LinearizabilityTask>(request),
    }
}

fn start_as<T: Task + 'static>(request: &str) -> Option<BoxedJob> {
    let job = message::decode_task::<T>(request)?.into_job()?;
    Some(Box::new(EncodedJob { job, encode: |output| message::encode(output) }))
}

/// A job whose result is serialised as text.
struct EncodedJob<J: Job> {
    job: J,
    encode: fn(&J::Output) -> String,
}

impl<J: Job> Job for EncodedJob<J> {
    type Output = String;

    fn advance(&mut self, units: u32) -> Option<String> {
        self.job.advance(units).as_ref().map(self.encode)
    }

    fn done_permille(&self) -> u16 {
        self.job.done_permille()
    }
}

#[cfg(test)]
mod tests;
