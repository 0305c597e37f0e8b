//! The counterexample search: prepared runs, then random testing with shrinking.
//!
//! The prepared runs are short, and each targets a common mistake. Random runs follow until a budget of messages and
//! handler calls is spent, so a chatty program gets fewer of them rather than a longer search. The budget involves no
//! clock, so the verdict is the same on every machine.

use faultline_model::job::Job;
use faultline_model::sim::scenario::{Action, Step, parse_steps};
use faultline_model::sim::world::run_until;
use faultline_model::units::ids::{Endpoint, MessageId};

use crate::challenges::{Challenge, Checkable, CheckedRun, Failure, Scenario};
use crate::random_runs;

/// The bounds on the number of random runs.
const RANDOM_RUNS_MIN: u32 = 20;
const RANDOM_RUNS_MAX: u32 = 3_000;
/// The budget of the random runs, in messages and handler calls: for three servers, and for more.
const WORK_MAX: u32 = 75_000;
const LARGE_WORK_MAX: u32 = 250_000;
/// The cost of one run in [`Job`] units.
pub(crate) const UNITS_PER_RUN: u32 = 60;

/// The result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchResult {
    pub found: Option<Counterexample>,
    /// The number of runs tried.
    pub n_runs: u32,
}

/// A run that fails.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    pub scenario: Scenario,
    /// The failure that the run shows.
    pub failure: Failure,
    /// The method that found the run.
    pub method: SearchMethod,
}

/// The method that found a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchMethod {
    /// The fault-free run, so no counterexample has fewer faults.
    Shortest,
    /// Random testing, followed by shrinking.
    Random,
    /// A prepared run, from a teacher or from the challenge.
    Prepared,
}

/// A counterexample search as an interruptible [`Job`].
pub struct CounterexampleSearch<P: Checkable> {
    challenge: Challenge,
    servers: P,
    /// The runs to try after the fault-free one: a teacher's, and then the challenge's own.
    initial_steps: Vec<Step>,
    prepared: std::vec::IntoIter<&'static str>,
    n_runs: u32,
    n_random: u32,
    /// The messages and handler calls of the random runs so far.
    work: u32,
}

impl<P: Checkable> CounterexampleSearch<P> {
    /// Creates a search.
    pub fn new(challenge: &Challenge, servers: P) -> CounterexampleSearch<P> {
        let prepared = [&[challenge.breaking_steps()], challenge.must_answer, challenge.prepared].concat().into_iter();
        let challenge = *challenge;
        let initial_steps = Vec::new();
        CounterexampleSearch { challenge, servers, initial_steps, prepared, n_runs: 0, n_random: 0, work: 0 }
    }

    /// Tries these steps before the other faults, unless they are empty.
    pub fn with_initial_steps(self, initial_steps: Vec<Step>) -> CounterexampleSearch<P> {
        CounterexampleSearch { initial_steps, ..self }
    }

    fn try_next(&mut self) -> Option<Counterexample> {
        let challenge = &self.challenge;
        let servers = &self.servers;
        self.n_runs += 1;
        let (scenario, method) = if self.n_runs == 1 {
            (challenge.happy_path(), SearchMethod::Shortest)
        } else if !self.initial_steps.is_empty() {
            (Scenario { steps: std::mem::take(&mut self.initial_steps), seed: 0 }, SearchMethod::Prepared)
        } else if let Some(steps) = self.prepared.next() {
            (build_scenario(challenge, servers, &[parse_steps(steps).0], 0), SearchMethod::Prepared)
        } else {
            self.n_random += 1;
            return random_counterexample(challenge, servers, self.n_random, &mut self.work);
        };
        let failure = challenge.run_scenario(servers, &scenario).failure?;
        Some(Counterexample { scenario, failure, method })
    }
}

impl<P: Checkable> Job for CounterexampleSearch<P> {
    type Output = SearchResult;

    fn advance(&mut self, units: u32) -> Option<SearchResult> {
        for _ in 0..(units / UNITS_PER_RUN).max(1) {
            let found = self.try_next();
            if found.is_some() || self.done_permille() == 1_000 {
                return Some(SearchResult { found, n_runs: self.n_runs });
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        let permille = |done: u32, total: u32| (u64::from(done.min(total)) * 1_000 / u64::from(total)) as u16;
        let work_max = if self.challenge.n_servers > 3 { LARGE_WORK_MAX } else { WORK_MAX };
        let by_work = permille(self.work, work_max).min(permille(self.n_random, RANDOM_RUNS_MIN));
        by_work.max(permille(self.n_random, RANDOM_RUNS_MAX))
    }
}

/// Runs the random run with this number, and adds its cost to `work`. If it fails, returns it shrunk as far as possible.
fn random_counterexample<P: Checkable>(
    challenge: &Challenge,
    servers: &P,
    number: u32,
    work: &mut u32,
) -> Option<Counterexample> {
    let groups = random_runs::step_groups(challenge, number);
    // Every fourth run has a fixed-latency network, which is the easiest to follow.
    let seed = if number.is_multiple_of(4) { 0 } else { number.into() };
    let found = try_groups(challenge, servers, &groups, seed, work)?;

    // An error may leave the engine unusable, so that every shorter run would seem to fail too.
    if !is_violation(&found) {
        return Some(found);
    }
    Some(shrink(challenge, servers, groups, found, work))
}

/// Runs the steps of `groups`, and adds the run's cost to `work`. Returns the run if it fails.
fn try_groups<P: Checkable>(
    challenge: &Challenge,
    servers: &P,
    groups: &[Vec<Step>],
    seed: u64,
    work: &mut u32,
) -> Option<Counterexample> {
    let scenario = build_scenario(challenge, servers, groups, seed);
    let CheckedRun { run, failure, .. } = challenge.run_scenario(servers, &scenario);
    let n_calls: u32 = run.replicas.iter().map(|(server, _)| P::n_calls(server)).sum();
    *work += run.trace.messages.len() as u32 + n_calls;
    Some(Counterexample { scenario, failure: failure?, method: SearchMethod::Random })
}

fn is_violation(found: &Counterexample) -> bool {
    matches!(found.failure, Failure::Violated(_))
}

/// Simplifies `found`, the run of `groups`, as long as it violates a guarantee: first its network, then its steps.
fn shrink<P: Checkable>(
    challenge: &Challenge,
    servers: &P,
    mut groups: Vec<Vec<Step>>,
    found: Counterexample,
    work: &mut u32,
) -> Counterexample {
    let mut still_fails =
        |groups: &[Vec<Step>], seed: u64| try_groups(challenge, servers, groups, seed, work).filter(is_violation);
    let mut shortest = still_fails(&groups, 0).unwrap_or(found);

    let mut index = 0;
    while index < groups.len() {
        let removed = groups.remove(index);
        if let Some(shorter) = still_fails(&groups, shortest.scenario.seed) {
            shortest = shorter;
            index = 0;
        } else {
            groups.insert(index, removed);
            index += 1;
        }
    }
    shortest
}

/// Merges groups of steps, and points each `duplicate` step at the latest client request. Message ids depend on what
/// the program sends, so a fixed id could miss the request.
fn build_scenario<P: Checkable>(challenge: &Challenge, servers: &P, groups: &[Vec<Step>], seed: u64) -> Scenario {
    let mut scenario = Scenario { steps: groups.concat(), seed };
    scenario.steps.sort_by_key(|step| step.at);
    for index in 0..scenario.steps.len() {
        if matches!(scenario.steps[index].action, Action::Duplicate(_)) {
            let before = Scenario { steps: scenario.steps[..index].to_vec(), seed };
            let messages = run_until(servers, &challenge.setup(&before), scenario.steps[index].at).trace.messages;
            let request = messages.iter().rposition(|message| matches!(message.from, Endpoint::Client(_)));
            scenario.steps[index].action = Action::Duplicate(MessageId(request.unwrap_or(messages.len()) as u32));
        }
    }
    scenario
}
