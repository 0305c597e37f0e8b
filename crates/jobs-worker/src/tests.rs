//! Tests the pool and its workers on a single thread, exchanging the same messages as in a browser.

use std::fmt::Debug;
use std::rc::{Rc, Weak};

use faultline_jobs::message::STOP;
use faultline_jobs::pool::{Batch, JobStatus, Pool, WorkerPort};
use faultline_jobs::tasks::Searchable;
use faultline_model::analysis::checks::Property;
use faultline_model::analysis::counterexample::{DeepSearch, Scope, Search, SearchSpec};
use faultline_model::job;
use faultline_model::partitioning::placement::access::Access;
use faultline_model::partitioning::placement::dataset::{DataKind, Dataset};
use faultline_model::partitioning::placement::rebalance::{Change, Scheme};
use faultline_model::partitioning::placement::salt::{SaltPosition, Salting};
use faultline_model::protocols::leaderless::Leaderless;
use faultline_model::protocols::raft::trials::Trials;
use faultline_model::protocols::raft::{SafetyRule, SafetyRules};
use faultline_model::sim::world::Setup;
use faultline_model::units::tick::Tick;

use super::*;

/// A fake worker that mimics the worker script.
#[derive(Default)]
struct FakeWorker {
    is_ready: bool,
    slot: JobSlot,
    /// The id of the running task.
    running: Option<String>,
    /// Messages in flight to the main thread.
    outbox: Vec<String>,
}

struct FakePort(Rc<RefCell<FakeWorker>>);

impl WorkerPort for FakePort {
    fn post(&self, text: &str) {
        let mut worker = self.0.borrow_mut();
        assert!(worker.is_ready, "no message is posted before the worker is ready");
        worker.running = None;
        if text != STOP {
            let (id, request) = text.split_once('\n').expect("a task id");
            let report = worker.slot.handle(request);
            worker.reply(id, &report);
        }
    }
}

impl FakeWorker {
    fn reply(&mut self, id: &str, report: &str) {
        self.running = matches!(Report::from_text(report), Report::Running(_)).then(|| id.to_owned());
        self.outbox.push(format!("{id}\n{report}"));
    }
}

/// The spawned workers, by id.
type Workers = Vec<(u32, Weak<RefCell<FakeWorker>>)>;

struct Browser {
    pool: Pool<FakePort>,
    workers: Rc<RefCell<Workers>>,
}

impl Browser {
    fn new(n_cores: u32) -> Browser {
        let workers = Rc::new(RefCell::new(Workers::new()));
        let known = workers.clone();
        let start = move |id| {
            let worker = Rc::default();
            known.borrow_mut().push((id, Rc::downgrade(&worker)));
            Some(FakePort(worker))
        };
        Browser { pool: Pool::new(n_cores, Box::new(start)), workers }
    }

    fn alive(&self) -> Vec<(u32, Rc<RefCell<FakeWorker>>)> {
        self.workers.borrow().iter().filter_map(|(id, worker)| Some((*id, worker.upgrade()?))).collect()
    }

    fn n_running(&self) -> usize {
        self.alive().iter().filter(|(_, worker)| worker.borrow().running.is_some()).count()
    }

    /// Delivers each worker's messages, last worker first, then advances that worker. Its report arrives in the next
    /// tick.
    fn tick(&mut self) {
        for (id, worker) in self.alive().into_iter().rev() {
            if !std::mem::replace(&mut worker.borrow_mut().is_ready, true) {
                self.pool.on_ready(id);
            }
            let posted = std::mem::take(&mut worker.borrow_mut().outbox);
            posted.iter().for_each(|posted| self.pool.on_message(posted));
            let mut worker = worker.borrow_mut();
            if let Some(task) = worker.running.take() {
                let report = worker.slot.advance();
                worker.reply(&task, &report);
            }
        }
    }

    fn ticks(&mut self, n: u32) {
        (0..n).for_each(|_| self.tick());
    }

    fn send<T: Task>(&mut self, tasks: &[T]) -> Batch {
        self.pool.send(tasks.iter().map(message::encode_request).collect())
    }

    fn outputs<T: Task>(&mut self, batch: &Batch) -> Vec<T::Output> {
        for _ in 0..100_000 {
            match self.pool.status(batch) {
                JobStatus::Done(all) => {
                    return all.iter().map(|it| message::decode_output::<T>(it).expect("a result")).collect();
                }
                JobStatus::Failed => panic!("the batch failed"),
                _ => self.tick(),
            }
        }
        panic!("the batch did not finish");
    }

    fn run<T: Task>(&mut self, tasks: &[T]) -> Vec<T::Output> {
        let batch = self.send(tasks);
        self.outputs::<T>(&batch)
    }
}

fn search_spec<P: Searchable>(protocol: P, property: Property) -> SearchSpec<P> {
    SearchSpec::new(protocol, Setup::default(), 3, property)
}

/// A rebalancing task that takes about twenty ticks.
fn plan(seed: u64) -> rebalance::Setup {
    rebalance::Setup { n_keys: 10_000, seed, ..rebalance::Setup::default() }
}

fn run_locally<T: Task>(task: T) -> T::Output {
    job::run(task.into_job().expect("a job"))
}

#[test]
fn a_search_in_a_worker_matches_the_main_thread() {
    fn is_found<P: Searchable + Clone + Debug>(spec: SearchSpec<P>) -> bool {
        let result = Browser::new(2).run(&[SearchTask::from(spec.clone())]).remove(0);
        assert_eq!(result, job::run(Search::new(spec.clone())), "{spec:?}");
        result.found.is_some()
    }
    assert!(is_found(search_spec(Leaderless::new(3, 1, 1), Property::NoStaleRead)));
    assert!(is_found(search_spec(MultiLeader::new(3), Property::NoAckedWriteLost)));
    assert!(is_found(search_spec(SingleLeader::new(3), Property::NoStaleRead)));
    let consensus = CasPaxos { timeout: Tick(100_000), retry_pause_max: Tick(10_000), n_tries_max: 3 };
    let short = Scope { n_steps: 2, n_late: 0, n_long: 0, special: 1, can_stand: true };
    assert!(!is_found(SearchSpec { scope: short, ..search_spec(consensus, Property::Linearizable) }));
    let raft = search_spec(Raft::new(3), Property::NoAckedWriteLost);
    let deep_search = Some(DeepSearch::new(raft.protocol.heartbeat));
    assert!(!is_found(SearchSpec { scope: Scope { n_long: 3, ..short }, deep_search, ..raft }));
}

#[test]
fn raft_trials_give_the_same_result_on_any_number_of_cores() {
    let raft = Raft { rules: SafetyRules::without(SafetyRule::ElectionRestriction), ..Raft::new(3) };
    let setup = Setup { n_clients: 3, ..Setup::default() };
    let lost = job::run(Trials::new(raft.clone(), setup.clone()));
    assert!((1..1_000).contains(&lost.len()), "{} runs lose something", lost.len());
    for (n_cores, n_workers) in [(1, 1), (8, 7)] {
        let mut browser = Browser::new(n_cores);
        let tasks = RaftRuns::split(&raft, &setup, browser.pool.size());
        assert_eq!((browser.run(&tasks).concat(), browser.alive().len()), (lost.clone(), n_workers));
    }
}

#[test]
fn placement_and_rebalancing_match_the_main_thread() {
    let rejected = rebalance::Setup { scheme: Scheme::Jump, changes: vec![Change::Remove(1)], ..plan(1) };
    let plans = [plan(1), rejected, rebalance::Setup { scheme: Scheme::Fixed { shards: 64 }, ..plan(2) }];
    let outcomes = plans.clone().map(|setup| rebalance::plan(&setup).map(job::run));
    assert!(outcomes[1].is_err());
    for n_cores in [2, 3, 16] {
        assert_eq!(Browser::new(n_cores).run(&plans), outcomes);
    }
    let task = PlacementTask {
        dataset: Dataset { kind: DataKind::Posts, n: 5_000, seed: 1 },
        access: Access::Celebrity { percent: 30 },
        n_shards: 60,
        salting: Some(Salting { n_hot: 1, m: 10, position: SaltPosition::InFront }),
        n_displayed: 200,
    };
    assert_eq!(Browser::new(2).run(&[task]), [run_locally(task)]);
}

#[test]
fn a_long_history_gets_the_same_verdict_in_a_worker() {
    let task =
        || LinearizabilityTask(faultline_model::analysis::consistency::generate::long_history(1, 500, true).into());
    let assessment = run_locally(task());
    assert!(assessment.conflict().is_some());
    assert_eq!(Browser::new(2).run(&[task()]), [assessment]);
}

#[test]
fn the_first_worker_starts_alone_and_one_core_stays_free() {
    let mut browser = Browser::new(4);
    let batch = browser.send(&[1, 2, 3, 4, 5].map(plan));
    assert_eq!((browser.alive().len(), browser.pool.status(&batch)), (1, JobStatus::Waiting));
    browser.ticks(3);
    assert_eq!((browser.alive().len(), browser.n_running()), (3, 3));
    browser.outputs::<rebalance::Setup>(&batch);
    browser.pool.release_idle();
    assert!(browser.alive().is_empty());
}

#[test]
fn a_stopped_job_frees_its_core_and_resumes_where_it_was() {
    let mut browser = Browser::new(2);
    let stopped = browser.send(&[plan(1)]);
    browser.ticks(5);
    browser.pool.set_stopped(&stopped, true);
    assert_eq!(browser.n_running(), 0);
    assert_eq!(browser.run(&[plan(2)]), [run_locally(plan(2))]);
    browser.pool.release_idle();
    let JobStatus::Running(before @ 1..) = browser.pool.status(&stopped) else { panic!("the job has started") };
    browser.pool.set_stopped(&stopped, false);
    browser.tick();
    assert_eq!(browser.pool.status(&stopped), JobStatus::Running(before));
    assert_eq!(browser.outputs::<rebalance::Setup>(&stopped), [run_locally(plan(1))]);
}

#[test]
fn stopping_or_cancelling_is_safe_with_reports_in_flight() {
    let small = |seed| rebalance::Setup { n_keys: 1_000, ..plan(seed) };
    for n_ticks in 0..30 {
        let mut browser = Browser::new(2);
        let (cancelled, resumed) = (browser.send(&[small(1)]), browser.send(&[small(2)]));
        browser.ticks(n_ticks);
        browser.pool.cancel(&cancelled);
        browser.ticks(n_ticks);
        browser.pool.set_stopped(&resumed, true);
        browser.pool.set_stopped(&resumed, false);
        assert_eq!(browser.outputs::<rebalance::Setup>(&resumed), [run_locally(small(2))], "after {n_ticks} ticks");
    }
}

#[test]
fn a_worker_failure_fails_every_batch_until_the_pool_resets() {
    let mut browser = Browser::new(4);
    let batch = browser.send(&[plan(1), plan(2)]);
    browser.ticks(3);
    browser.pool.on_message("broken");
    let next = browser.send(&[plan(1)]);
    assert_eq!([&batch, &next].map(|batch| browser.pool.status(batch)), [JobStatus::Failed, JobStatus::Failed]);
    assert!(browser.alive().is_empty());
    browser.pool.release_idle();
    assert_eq!(browser.run(&[plan(1)]), [run_locally(plan(1))]);

    let mut pool = Pool::<FakePort>::new(4, Box::new(|_| None));
    let batch = pool.send(vec![message::encode_request(&plan(1))]);
    assert_eq!(pool.status(&batch), JobStatus::Failed);
}

#[test]
fn a_worker_refuses_unsupported_or_malformed_requests() {
    let spec = SearchSpec {
        deep_search: Some(DeepSearch::new(Tick(1))),
        ..search_spec(Leaderless::new(3, 1, 1), Property::NoStaleRead)
    };
    let unsupported = message::encode_request(&SearchTask::from(spec));
    for request in [unsupported.as_str(), "begin \u{1}", "begin ", "", RESUME] {
        assert_eq!(Report::from_text(&JobSlot::default().handle(request)), Report::Refused, "{request:?}");
    }
}
