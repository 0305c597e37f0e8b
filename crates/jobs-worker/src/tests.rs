//! Tests the pool and its workers on a single thread, exchanging the same messages as in a browser.

use std::fmt::Debug;
use std::rc::{Rc, Weak};

use faultline_jobs::message::STOP;
use faultline_jobs::pool::{Errand, Line, Pool, Stand};
use faultline_jobs::tasks::Searched;
use faultline_model::checks::Property;
use faultline_model::counterexample::{Long, Question, Scope, Search};
use faultline_model::job;
use faultline_model::placement::access::Access;
use faultline_model::placement::dataset::{DataKind, Dataset};
use faultline_model::placement::rebalance::{Change, Scheme};
use faultline_model::placement::salt::{Salting, Side};
use faultline_model::protocols::raft::trials::Trials;
use faultline_model::protocols::raft::{Rule, Rules};
use faultline_model::tick::Tick;
use faultline_model::world::Setup;

use super::*;

/// A fake worker that mimics the worker script.
#[derive(Default)]
struct Thread {
    is_ready: bool,
    slot: JobSlot,
    /// The id of the running task.
    going: Option<String>,
    /// Messages in flight to the main thread.
    outbox: Vec<String>,
}

struct Wire(Rc<RefCell<Thread>>);

impl Line for Wire {
    fn post(&self, text: &str) {
        let mut thread = self.0.borrow_mut();
        assert!(thread.is_ready, "a worker hears nothing before it has started");
        thread.going = None;
        if text != STOP {
            let (number, question) = text.split_once('\n').expect("a number");
            let report = thread.slot.ask(question);
            thread.say(number, &report);
        }
    }
}

impl Thread {
    fn say(&mut self, number: &str, report: &str) {
        self.going = matches!(Report::from_text(report), Report::Underway(_)).then(|| number.to_owned());
        self.outbox.push(format!("{number}\n{report}"));
    }
}

/// The spawned workers, by id.
type Threads = Vec<(u32, Weak<RefCell<Thread>>)>;

struct Browser {
    pool: Pool<Wire>,
    threads: Rc<RefCell<Threads>>,
}

impl Browser {
    fn new(n_cores: u32) -> Browser {
        let threads = Rc::new(RefCell::new(Threads::new()));
        let known = threads.clone();
        let start = move |number| {
            let thread = Rc::default();
            known.borrow_mut().push((number, Rc::downgrade(&thread)));
            Some(Wire(thread))
        };
        Browser { pool: Pool::new(n_cores, Box::new(start)), threads }
    }

    fn alive(&self) -> Vec<(u32, Rc<RefCell<Thread>>)> {
        self.threads.borrow().iter().filter_map(|(number, thread)| Some((*number, thread.upgrade()?))).collect()
    }

    fn n_going(&self) -> usize {
        self.alive().iter().filter(|(_, thread)| thread.borrow().going.is_some()).count()
    }

    /// Delivers each worker's messages, last worker first, then advances that worker. Its report arrives in the next
    /// tick.
    fn turn(&mut self) {
        for (number, thread) in self.alive().into_iter().rev() {
            if !std::mem::replace(&mut thread.borrow_mut().is_ready, true) {
                self.pool.hear_ready(number);
            }
            let posted = std::mem::take(&mut thread.borrow_mut().outbox);
            posted.iter().for_each(|posted| self.pool.hear(posted));
            let mut thread = thread.borrow_mut();
            if let Some(task) = thread.going.take() {
                let report = thread.slot.go_on();
                thread.say(&task, &report);
            }
        }
    }

    fn turns(&mut self, n: u32) {
        (0..n).for_each(|_| self.turn());
    }

    fn send<T: Task>(&mut self, tasks: &[T]) -> Errand {
        self.pool.send(tasks.iter().map(message::order).collect())
    }

    fn outputs<T: Task>(&mut self, errand: &Errand) -> Vec<T::Output> {
        for _ in 0..100_000 {
            match self.pool.stand(errand) {
                Stand::Done(all) => return all.iter().map(|it| message::output::<T>(it).expect("a result")).collect(),
                Stand::Failed => panic!("the errand failed"),
                _ => self.turn(),
            }
        }
        panic!("the errand does not end");
    }

    fn run<T: Task>(&mut self, tasks: &[T]) -> Vec<T::Output> {
        let errand = self.send(tasks);
        self.outputs::<T>(&errand)
    }
}

fn question<P: Searched>(protocol: P, property: Property) -> Question<P> {
    Question::new(protocol, Setup::default(), 3, property)
}

/// A rebalancing task that takes about twenty ticks.
fn plan(seed: u64) -> rebalance::Setup {
    rebalance::Setup { n_keys: 10_000, seed, ..rebalance::Setup::default() }
}

fn on_the_page<T: Task>(task: T) -> T::Output {
    job::run(task.job().expect("a job"))
}

#[test]
fn a_search_in_a_worker_answers_as_on_the_page() {
    fn is_found<P: Searched + Clone + Debug>(question: Question<P>) -> bool {
        let answer = Browser::new(2).run(&[SearchTask::from(question.clone())]).remove(0);
        assert_eq!(answer, job::run(Search::new(question.clone())), "{question:?}");
        answer.found.is_some()
    }
    assert!(is_found(question(Leaderless::new(3, 1, 1), Property::NoStaleRead)));
    assert!(is_found(question(MultiLeader::new(3), Property::NoAckedWriteLost)));
    assert!(is_found(question(SingleLeader::new(3), Property::NoStaleRead)));
    let consensus = Consensus { timeout: Tick(100_000), retry_pause_max: Tick(10_000), n_tries_max: 3 };
    let short = Scope { n_steps: 2, n_late: 0, n_long: 0, special: 1, can_stand: true };
    assert!(!is_found(Question { scope: short, ..question(consensus, Property::Linearizable) }));
    let raft = question(Raft::new(3), Property::NoAckedWriteLost);
    let long = Some(Long::new(raft.protocol.heartbeat));
    assert!(!is_found(Question { scope: Scope { n_long: 3, ..short }, long, ..raft }));
}

#[test]
fn the_thousand_runs_lose_the_same_on_any_number_of_cores() {
    let raft = Raft { rules: Rules::without(Rule::NewestLog), ..Raft::new(3) };
    let setup = Setup { n_clients: 3, ..Setup::default() };
    let lost = job::run(Trials::new(raft, setup.clone()));
    assert!((1..1_000).contains(&lost.len()), "{} runs lose something", lost.len());
    for (n_cores, n_workers) in [(1, 1), (8, 7)] {
        let mut browser = Browser::new(n_cores);
        let tasks = RaftRuns::shared(raft, &setup, browser.pool.size());
        assert_eq!((browser.run(&tasks).concat(), browser.alive().len()), (lost.clone(), n_workers));
    }
}

#[test]
fn keys_are_placed_and_moved_as_on_the_page() {
    let refused = rebalance::Setup { scheme: Scheme::Jump, changes: vec![Change::Remove(1)], ..plan(1) };
    let plans = [plan(1), refused, rebalance::Setup { scheme: Scheme::Fixed { shards: 64 }, ..plan(2) }];
    let outcomes = plans.clone().map(|setup| rebalance::plan(&setup).map(job::run));
    assert!(outcomes[1].is_err());
    for n_cores in [2, 3, 16] {
        assert_eq!(Browser::new(n_cores).run(&plans), outcomes);
    }
    let placing = PlacingTask {
        dataset: Dataset { kind: DataKind::Posts, n: 5_000, seed: 1 },
        access: Access::Celebrity { percent: 30 },
        n_shards: 60,
        salting: Some(Salting { n_hot: 1, m: 10, side: Side::InFront }),
        n_drawn: 200,
    };
    assert_eq!(Browser::new(2).run(&[placing]), [on_the_page(placing)]);
}

#[test]
fn the_first_worker_starts_alone_and_one_core_is_left_to_the_page() {
    let mut browser = Browser::new(4);
    let errand = browser.send(&[1, 2, 3, 4, 5].map(plan));
    assert_eq!((browser.alive().len(), browser.pool.stand(&errand)), (1, Stand::Waiting));
    browser.turns(3);
    assert_eq!((browser.alive().len(), browser.n_going()), (3, 3));
    browser.outputs::<rebalance::Setup>(&errand);
    browser.pool.rest();
    assert!(browser.alive().is_empty());
}

#[test]
fn a_stopped_job_leaves_its_core_to_another_and_goes_on_where_it_was() {
    let mut browser = Browser::new(2);
    let stopped = browser.send(&[plan(1)]);
    browser.turns(5);
    browser.pool.set_stopped(&stopped, true);
    assert_eq!(browser.n_going(), 0);
    assert_eq!(browser.run(&[plan(2)]), [on_the_page(plan(2))]);
    browser.pool.rest();
    let Stand::Underway(before @ 1..) = browser.pool.stand(&stopped) else { panic!("it has begun") };
    browser.pool.set_stopped(&stopped, false);
    browser.turn();
    assert_eq!(browser.pool.stand(&stopped), Stand::Underway(before));
    assert_eq!(browser.outputs::<rebalance::Setup>(&stopped), [on_the_page(plan(1))]);
}

#[test]
fn a_job_may_be_stopped_or_dropped_while_any_report_is_on_its_way() {
    let small = |seed| rebalance::Setup { n_keys: 1_000, ..plan(seed) };
    for n_turns in 0..30 {
        let mut browser = Browser::new(2);
        let (dropped, kept) = (browser.send(&[small(1)]), browser.send(&[small(2)]));
        browser.turns(n_turns);
        browser.pool.cancel(&dropped);
        browser.turns(n_turns);
        browser.pool.set_stopped(&kept, true);
        browser.pool.set_stopped(&kept, false);
        assert_eq!(browser.outputs::<rebalance::Setup>(&kept), [on_the_page(small(2))], "after {n_turns} turns");
    }
}

#[test]
fn where_a_worker_fails_every_errand_has_failed_until_the_pool_has_rested() {
    let mut browser = Browser::new(4);
    let errand = browser.send(&[plan(1), plan(2)]);
    browser.turns(3);
    browser.pool.hear("broken");
    let next = browser.send(&[plan(1)]);
    assert_eq!([&errand, &next].map(|errand| browser.pool.stand(errand)), [Stand::Failed, Stand::Failed]);
    assert!(browser.alive().is_empty());
    browser.pool.rest();
    assert_eq!(browser.run(&[plan(1)]), [on_the_page(plan(1))]);

    let mut pool = Pool::<Wire>::new(4, Box::new(|_| None));
    let errand = pool.send(vec![message::order(&plan(1))]);
    assert_eq!(pool.stand(&errand), Stand::Failed);
}

#[test]
fn a_worker_refuses_what_it_cannot_do_as_the_page_would() {
    let long = Question { long: Some(Long::new(Tick(1))), ..question(Leaderless::new(3, 1, 1), Property::NoStaleRead) };
    let order = message::order(&SearchTask::from(long));
    for question in [order.as_str(), "begin \u{1}", "begin ", "", GO_ON] {
        assert_eq!(Report::from_text(&JobSlot::default().ask(question)), Report::Refused, "{question:?}");
    }
}
