//! Counterexample search for challenges: exhaustive search, then random testing with shrinking.
//!
//! First all short runs are tried, as in the labs (`faultline_model::counterexample`). That search covers writes,
//! reads, crashes, partitions and delayed messages. Then come 3,000 random runs with more kinds of action, such as
//! duplicated requests and likes. A failing one is shrunk as far as possible. If none fails, or none is as short, the
//! known counterexample for the challenge's starter is used, provided that it breaks this script too. The result says
//! which of the three methods succeeded, and how much was covered if none did.

use faultline_model::counterexample::{Search, SearchSpec};
use faultline_model::history::{Command, Value};
use faultline_model::ids::{Endpoint, MessageId, ShortStr};
use faultline_model::job::Job;
use faultline_model::prng::{SimRng, stream, uniform_53};
use faultline_model::scenario::{Action, ClientRequest, Links, Step, parse_steps};
use faultline_model::tick::Tick;

use crate::challenges::{Challenge, Checkable, Failure, N_CLIENTS, N_SERVERS, Scenario};
use crate::runtime::{ScriptedCluster, Writers};

/// An action or fault in a random run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RandomAction {
    Write,
    WriteAtA,
    /// A different client writes to each server.
    WriteEverywhere,
    Read,
    Like,
    ReadLikes,
    /// A server stands for election.
    #[doc(alias = "election")]
    Stand,
    /// A crash followed by a restart.
    Restart,
    RestartA,
    /// A permanent crash. Happens at most once.
    #[doc(alias = "permanent_crash")]
    Burn,
    /// A temporary partition that isolates one server.
    #[doc(alias = "partition")]
    Cut,
    Slow,
    /// A duplicated message.
    #[doc(alias = "duplicate")]
    Copy,
}

/// The number of random runs.
const N_RANDOM: u32 = 3_000;
/// The maximum number of actions in a random run, and the time span in which they start, in milliseconds.
const ACTIONS_MAX: u64 = 8;
const SPAN_MS: u64 = 50;
/// The cost of one run in [`Job`] units.
const UNITS_PER_RUN: u32 = 60;

/// The result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct SearchResult {
    pub found: Option<Counterexample>,
    /// The number of runs tried.
    pub n_runs: u32,
    /// The number of steps up to which the search was exhaustive.
    pub n_steps: u8,
}

/// A run that violates the guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Counterexample {
    pub scenario: Scenario,
    /// The failure that the run shows.
    #[doc(alias = "failure")]
    pub trouble: Failure,
    /// The method that found the run.
    #[doc(alias = "method")]
    pub how: SearchMethod,
}

/// The method that found a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchMethod {
    /// Exhaustive search, so there is no shorter one.
    Shortest,
    /// Random testing, followed by shrinking.
    #[doc(alias = "random")]
    ByLuck,
    /// A prepared run, from a teacher or from the challenge.
    Prepared,
}

/// A counterexample search as an interruptible [`Job`].
pub struct CounterexampleSearch<P: Checkable = ScriptedCluster> {
    challenge: Challenge,
    servers: P,
    /// A teacher's prepared run, until it has been tried.
    initial_steps: Vec<Step>,
    exhaustive: Option<Box<Search<P>>>,
    n_runs: u32,
    n_steps: u8,
    n_random: u32,
}

impl<P: Checkable> CounterexampleSearch<P> {
    /// Creates a search.
    pub fn new(challenge: &Challenge, servers: P) -> CounterexampleSearch<P> {
        let (n_steps, n_late) = challenge.scope;
        let search = || {
            let setup = challenge.setup(&Scenario { steps: Vec::new(), seed: 0 });
            let mut spec = SearchSpec::new(servers.clone(), setup, N_SERVERS, challenge.promise);
            let scope = &mut spec.scope;
            (scope.n_steps, scope.n_late, scope.special) = (n_steps, n_late, servers.special());
            scope.can_stand = challenge.random_actions.contains(&RandomAction::Stand);
            Box::new(Search::new(spec))
        };
        let can_search = n_steps > 0 && (challenge.writers == Writers::All || servers.keeps_writers());
        let search = can_search.then(search);
        CounterexampleSearch {
            challenge: *challenge,
            servers,
            initial_steps: Vec::new(),
            exhaustive: search,
            n_runs: 0,
            n_steps: 0,
            n_random: 0,
        }
    }

    /// Tries these steps first, unless they are empty.
    pub fn with_initial_steps(self, initial_steps: Vec<Step>) -> CounterexampleSearch<P> {
        CounterexampleSearch { initial_steps, ..self }
    }

    fn try_scenario(&self, scenario: Scenario, method: SearchMethod) -> Option<Counterexample> {
        let failure = self.challenge.run_scenario(&self.servers, &scenario).trouble?;
        Some(Counterexample { scenario, trouble: failure, how: method })
    }

    fn finish(&self, found: Option<Counterexample>) -> Option<SearchResult> {
        Some(SearchResult { found, n_runs: self.n_runs, n_steps: self.n_steps })
    }

    /// Returns the starter's known counterexample, if it also breaks this script.
    fn prepared(&self) -> Option<Counterexample> {
        let steps = parse_steps(self.challenge.breaking_steps()).0;
        self.try_scenario(Scenario { steps, seed: 0 }, SearchMethod::Prepared)
    }
}

impl<P: Checkable> Job for CounterexampleSearch<P> {
    type Output = SearchResult;

    fn advance(&mut self, units: u32) -> Option<SearchResult> {
        if !self.initial_steps.is_empty() {
            let steps = std::mem::take(&mut self.initial_steps);
            self.n_runs += 1;
            let found = self.try_scenario(Scenario { steps, seed: 0 }, SearchMethod::Prepared);
            return if found.is_some() { self.finish(found) } else { None };
        }
        if let Some(search) = &mut self.exhaustive {
            let result = search.advance(units)?;
            (self.exhaustive, self.n_steps) = (None, result.scope.n_steps);
            self.n_runs += result.n_runs;
            let scenario = result.found.map(|found| Scenario { steps: found.steps, seed: 0 });
            let found = scenario.and_then(|scenario| self.try_scenario(scenario, SearchMethod::Shortest));
            return if found.is_some() { self.finish(found) } else { None };
        }
        for _ in 0..(units / UNITS_PER_RUN).max(1) {
            if self.n_random == N_RANDOM {
                return self.finish(self.prepared());
            }
            (self.n_random, self.n_runs) = (self.n_random + 1, self.n_runs + 1);
            if let Some(scenario) = try_random_run(&self.challenge, &self.servers, self.n_random) {
                let n_steps = scenario.steps.len();
                let shorter = self.prepared().filter(|prepared| prepared.scenario.steps.len() <= n_steps);
                return self.finish(shorter.or_else(|| self.try_scenario(scenario, SearchMethod::ByLuck)));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        match &self.exhaustive {
            Some(search) => search.done_permille() / 2,
            None => (500 + 500 * self.n_random / N_RANDOM) as u16,
        }
    }
}

/// Runs the random run with this number. If it violates the guarantee, returns it shrunk as far as possible.
pub fn try_random_run<P: Checkable>(challenge: &Challenge, servers: &P, number: u32) -> Option<Scenario> {
    let breaks = |groups: &[Vec<Step>], seed: u64| {
        let scenario = scenario(groups, seed);
        challenge.run_scenario(servers, &scenario).trouble.map(|_| scenario)
    };
    // Every fourth run has a fixed-latency network, which is the easiest to follow.
    let seed = if number.is_multiple_of(4) { 0 } else { number.into() };
    let mut groups = random_step_groups(challenge, &mut stream(number.into(), "trial", challenge.name));
    let mut shortest = breaks(&groups, seed)?;
    let mut seed = seed;
    if let Some(fixed_network) = breaks(&groups, 0) {
        (shortest, seed) = (fixed_network, 0);
    }
    let mut index = 0;
    while index < groups.len() {
        let removed = groups.remove(index);
        match breaks(&groups, seed) {
            Some(shorter) => (shortest, index) = (shorter, 0),
            None => {
                groups.insert(index, removed);
                index += 1;
            }
        }
    }
    Some(shortest)
}

fn scenario(groups: &[Vec<Step>], seed: u64) -> Scenario {
    let mut steps: Vec<Step> = groups.iter().flatten().cloned().collect();
    steps.sort_by_key(|step| step.at);
    Scenario { steps, seed }
}

/// Generates a random run as groups of steps. Steps that belong together, such as a crash and its restart, form one
/// group and are shrunk together.
fn random_step_groups(challenge: &Challenge, rng: &mut SimRng) -> Vec<Vec<Step>> {
    let mut draw = |n: u64| uniform_53(rng) % n.max(1);
    let mut builder = RunBuilder { n_values: 0, free_from: 0, has_permanent_crash: false, request_times: Vec::new() };
    let n_actions = 2 + draw(ACTIONS_MAX - 1);
    let mut kinds: Vec<RandomAction> = (0..n_actions)
        .map(|_| challenge.random_actions[draw(challenge.random_actions.len() as u64) as usize])
        .collect();
    let mut times: Vec<u64> = (0..n_actions).map(|_| draw(SPAN_MS)).collect();
    times.sort_unstable();
    kinds.extend(challenge.final_actions);
    let last = SPAN_MS + 20;
    // If messages must be on time, leave room for their delivery between any two actions.
    let (pause, n) = (if challenge.is_on_time { 100 } else { 0 }, kinds.len() as u64);
    let times: Vec<u64> = match challenge.is_on_time {
        true => (1..=n).map(|index| index * pause).collect(),
        false => times.into_iter().chain(std::iter::repeat(last)).take(n as usize).collect(),
    };
    let groups = kinds.into_iter().zip(times).map(|(kind, at)| {
        let until = if challenge.is_on_time { at + 50 + pause * draw(3) } else { at + 1 + draw(30) };
        builder.steps(kind, at, until, challenge.writers, &mut draw)
    });
    groups.filter(|steps| !steps.is_empty()).collect()
}

/// The state of a random run under construction.
struct RunBuilder {
    n_values: i64,
    /// The earliest time for the next crash. Only one server is down at a time.
    free_from: u64,
    has_permanent_crash: bool,
    /// The times of the like requests. A duplicate is injected just after one.
    request_times: Vec<u64>,
}

impl RunBuilder {
    fn steps(
        &mut self,
        kind: RandomAction,
        at: u64,
        until: u64,
        writers: Writers,
        draw: &mut dyn FnMut(u64) -> u64,
    ) -> Vec<Step> {
        let (server, client) = (draw(N_SERVERS.into()) as u8, draw(N_CLIENTS.into()) as u8);
        let step = |at: u64, action: Action| Step::once(Tick(at * 1_000), action);
        let has_written = self.n_values > 0;
        let mut write = |client: u8, server: u8| {
            self.n_values += 1;
            client_request(client, server, "x", Command::Write(Value::Number(self.n_values)))
        };
        match kind {
            RandomAction::WriteAtA if writers == Writers::OnceAtA && has_written => Vec::new(),
            RandomAction::WriteAtA => vec![step(at, write(0, 0))],
            RandomAction::Write => vec![step(at, write(client, server))],
            RandomAction::WriteEverywhere => (0..N_SERVERS).map(|server| step(at, write(server, server))).collect(),
            RandomAction::Read => vec![step(at, client_request(client, server, "x", Command::Read))],
            RandomAction::Like => {
                self.request_times.push(at);
                vec![step(at, client_request(client, 0, "likes", Command::Increment(1)))]
            }
            RandomAction::ReadLikes => vec![step(at, client_request(client, 0, "likes", Command::Read))],
            RandomAction::Stand => vec![step(at, Action::Stand(server))],
            RandomAction::Restart | RandomAction::RestartA if at < self.free_from || self.has_permanent_crash => {
                Vec::new()
            }
            RandomAction::Restart | RandomAction::RestartA => {
                self.free_from = until + 1;
                let server = if kind == RandomAction::RestartA { 0 } else { server };
                vec![step(at, Action::Crash(server)), step(until, Action::Restart(server))]
            }
            RandomAction::Burn if at < self.free_from || self.has_permanent_crash => Vec::new(),
            RandomAction::Burn => {
                self.has_permanent_crash = true;
                vec![step(at, Action::Crash(server))]
            }
            RandomAction::Cut => {
                let side = |is_isolated: bool| {
                    let members = (0..N_SERVERS).filter(|other| (*other == server) == is_isolated);
                    members.map(Endpoint::Replica).collect()
                };
                let partition = Links::Between(vec![side(true), side(false)]);
                vec![step(at, Action::Partition(partition)), step(until, Action::Heal(None))]
            }
            RandomAction::Slow => {
                let by = Tick(1_000 * (1 + draw(20)));
                vec![step(at, Action::Slow(server, by)), step(until, Action::Slow(server, Tick::ZERO))]
            }
            RandomAction::Copy => {
                let Some(sent_at) = self.request_times.last() else { return Vec::new() };
                let message = MessageId(draw(8) as u32);
                vec![Step::once(Tick(sent_at * 1_000 + 500), Action::Duplicate(message))]
            }
        }
    }
}

fn client_request(client: u8, server: u8, key: &str, command: Command) -> Action {
    let key: ShortStr = key.parse().unwrap_or_else(|_| unreachable!("the keys above are valid"));
    Action::Ask(ClientRequest { client, replica: Some(server), key, action: Some(command) })
}
