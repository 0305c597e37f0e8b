//! Counterexample search for challenges: exhaustive search, then random testing with shrinking.
//!
//! First all short runs are tried, as in the labs (`faultline_model::counterexample`). That search covers writes,
//! reads, crashes, partitions and delayed messages. Then come 3,000 random runs with more kinds of action, such as
//! duplicated requests and likes. A failing one is shrunk as far as possible. If none fails, or none is as short, the
//! known counterexample for the challenge's starter is used, provided that it breaks this script too. The result says
//! which of the three methods succeeded, and how much was covered if none did.

use faultline_model::counterexample::{Question, Search};
use faultline_model::history::{Command, Value};
use faultline_model::ids::{Endpoint, MessageId, Word};
use faultline_model::job::Job;
use faultline_model::prng::{Stream, stream, uniform_53};
use faultline_model::scenario::{Action, Ask, Links, Step, parse_steps};
use faultline_model::tick::Tick;

use crate::challenges::{Challenge, Judged, N_PEOPLE, N_SERVERS, Scenario, Trouble};
use crate::runtime::{Scripted, Writers};

/// An action or fault in a random run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chance {
    Write,
    WriteAtA,
    /// A different client writes to each server.
    WriteEverywhere,
    Read,
    Like,
    ReadLikes,
    /// A server stands for election.
    Stand,
    /// A crash followed by a restart.
    Restart,
    RestartA,
    /// A permanent crash. Happens at most once.
    Burn,
    /// A temporary partition that isolates one server.
    Cut,
    Slow,
    /// A duplicated message.
    Copy,
}

/// The number of random runs.
const N_RANDOM: u32 = 3_000;
/// The maximum number of actions in a random run, and the time span in which they start, in milliseconds.
const N_MOVES: u64 = 8;
const SPAN: u64 = 50;
/// The cost of one run in [`Job`] units.
const UNITS_A_RUN: u32 = 60;

/// The result of a search.
#[derive(Clone, Debug, PartialEq)]
pub struct Hunted {
    pub found: Option<Find>,
    /// The number of runs tried.
    pub n_runs: u32,
    /// The number of steps up to which the search was exhaustive.
    pub n_steps: u8,
}

/// A run that violates the guarantee.
#[derive(Clone, Debug, PartialEq)]
pub struct Find {
    pub scenario: Scenario,
    /// The failure that the run shows.
    pub trouble: Trouble,
    /// The method that found the run.
    pub how: How,
}

/// The method that found a counterexample.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum How {
    /// Exhaustive search, so there is no shorter one.
    Shortest,
    /// Random testing, followed by shrinking.
    ByLuck,
    /// A prepared run, from a teacher or from the challenge.
    Prepared,
}

/// A counterexample search as an interruptible [`Job`].
pub struct Hunt<P: Judged = Scripted> {
    challenge: Challenge,
    servers: P,
    /// A teacher's prepared run, until it has been tried.
    given: Vec<Step>,
    search: Option<Box<Search<P>>>,
    n_runs: u32,
    n_steps: u8,
    n_random: u32,
}

impl<P: Judged> Hunt<P> {
    /// Creates a search.
    pub fn new(challenge: &Challenge, servers: P) -> Hunt<P> {
        let (n_steps, n_late) = challenge.scope;
        let search = || {
            let setup = challenge.setup(&Scenario { steps: Vec::new(), seed: 0 });
            let mut question = Question::new(servers.clone(), setup, N_SERVERS, challenge.promise);
            let scope = &mut question.scope;
            (scope.n_steps, scope.n_late, scope.special) = (n_steps, n_late, servers.special());
            scope.can_stand = challenge.chances.contains(&Chance::Stand);
            Box::new(Search::new(question))
        };
        let can_search = n_steps > 0 && (challenge.writers == Writers::All || servers.keeps_writers());
        let search = can_search.then(search);
        Hunt { challenge: *challenge, servers, given: Vec::new(), search, n_runs: 0, n_steps: 0, n_random: 0 }
    }

    /// Tries these steps first, unless they are empty.
    pub fn beginning_with(self, given: Vec<Step>) -> Hunt<P> {
        Hunt { given, ..self }
    }

    fn found(&self, scenario: Scenario, how: How) -> Option<Find> {
        let trouble = self.challenge.try_out(&self.servers, &scenario).trouble?;
        Some(Find { scenario, trouble, how })
    }

    fn end(&self, found: Option<Find>) -> Option<Hunted> {
        Some(Hunted { found, n_runs: self.n_runs, n_steps: self.n_steps })
    }

    /// Returns the starter's known counterexample, if it also breaks this script.
    fn prepared(&self) -> Option<Find> {
        let steps = parse_steps(self.challenge.breaks()).0;
        self.found(Scenario { steps, seed: 0 }, How::Prepared)
    }
}

impl<P: Judged> Job for Hunt<P> {
    type Output = Hunted;

    fn advance(&mut self, units: u32) -> Option<Hunted> {
        if !self.given.is_empty() {
            let steps = std::mem::take(&mut self.given);
            self.n_runs += 1;
            let found = self.found(Scenario { steps, seed: 0 }, How::Prepared);
            return if found.is_some() { self.end(found) } else { None };
        }
        if let Some(search) = &mut self.search {
            let answer = search.advance(units)?;
            (self.search, self.n_steps) = (None, answer.scope.n_steps);
            self.n_runs += answer.n_runs;
            let scenario = answer.found.map(|found| Scenario { steps: found.steps, seed: 0 });
            let found = scenario.and_then(|scenario| self.found(scenario, How::Shortest));
            return if found.is_some() { self.end(found) } else { None };
        }
        for _ in 0..(units / UNITS_A_RUN).max(1) {
            if self.n_random == N_RANDOM {
                return self.end(self.prepared());
            }
            (self.n_random, self.n_runs) = (self.n_random + 1, self.n_runs + 1);
            if let Some(scenario) = try_number(&self.challenge, &self.servers, self.n_random) {
                let n_steps = scenario.steps.len();
                let shorter = self.prepared().filter(|prepared| prepared.scenario.steps.len() <= n_steps);
                return self.end(shorter.or_else(|| self.found(scenario, How::ByLuck)));
            }
        }
        None
    }

    fn done_permille(&self) -> u16 {
        match &self.search {
            Some(search) => search.done_permille() / 2,
            None => (500 + 500 * self.n_random / N_RANDOM) as u16,
        }
    }
}

/// Runs the random run with this number. If it violates the guarantee, returns it shrunk as far as possible.
pub fn try_number<P: Judged>(challenge: &Challenge, servers: &P, number: u32) -> Option<Scenario> {
    let breaks = |moves: &[Vec<Step>], seed: u64| {
        let scenario = scenario(moves, seed);
        challenge.try_out(servers, &scenario).trouble.map(|_| scenario)
    };
    // Every fourth run has a fixed-latency network, which is the easiest to follow.
    let seed = if number.is_multiple_of(4) { 0 } else { number.into() };
    let mut moves = moves(challenge, &mut stream(number.into(), "trial", challenge.name));
    let mut shortest = breaks(&moves, seed)?;
    let mut seed = seed;
    if let Some(steady) = breaks(&moves, 0) {
        (shortest, seed) = (steady, 0);
    }
    let mut place = 0;
    while place < moves.len() {
        let left_out = moves.remove(place);
        match breaks(&moves, seed) {
            Some(shorter) => (shortest, place) = (shorter, 0),
            None => {
                moves.insert(place, left_out);
                place += 1;
            }
        }
    }
    Some(shortest)
}

fn scenario(moves: &[Vec<Step>], seed: u64) -> Scenario {
    let mut steps: Vec<Step> = moves.iter().flatten().cloned().collect();
    steps.sort_by_key(|step| step.at);
    Scenario { steps, seed }
}

/// Generates a random run as groups of steps. Steps that belong together, such as a crash and its restart, form one
/// group and are shrunk together.
fn moves(challenge: &Challenge, luck: &mut Stream) -> Vec<Vec<Step>> {
    let mut draw = |n: u64| uniform_53(luck) % n.max(1);
    let mut making = Making { n_values: 0, free_from: 0, has_burnt: false, asked: Vec::new() };
    let n_moves = 2 + draw(N_MOVES - 1);
    let mut chances: Vec<Chance> =
        (0..n_moves).map(|_| challenge.chances[draw(challenge.chances.len() as u64) as usize]).collect();
    let mut times: Vec<u64> = (0..n_moves).map(|_| draw(SPAN)).collect();
    times.sort_unstable();
    chances.extend(challenge.ends);
    let last = SPAN + 20;
    // If messages must be on time, leave room for their delivery between any two actions.
    let (pause, n) = (if challenge.is_on_time { 100 } else { 0 }, chances.len() as u64);
    let times: Vec<u64> = match challenge.is_on_time {
        true => (1..=n).map(|place| place * pause).collect(),
        false => times.into_iter().chain(std::iter::repeat(last)).take(n as usize).collect(),
    };
    let moves = chances.into_iter().zip(times).map(|(chance, at)| {
        let until = if challenge.is_on_time { at + 50 + pause * draw(3) } else { at + 1 + draw(30) };
        making.steps(chance, at, until, challenge.writers, &mut draw)
    });
    moves.filter(|steps| !steps.is_empty()).collect()
}

/// The state of a random run under construction.
struct Making {
    n_values: i64,
    /// The earliest time for the next crash. Only one server is down at a time.
    free_from: u64,
    has_burnt: bool,
    /// The times of the like requests. A duplicate is injected just after one.
    asked: Vec<u64>,
}

impl Making {
    fn steps(
        &mut self,
        chance: Chance,
        at: u64,
        until: u64,
        writers: Writers,
        draw: &mut dyn FnMut(u64) -> u64,
    ) -> Vec<Step> {
        let (server, person) = (draw(N_SERVERS.into()) as u8, draw(N_PEOPLE.into()) as u8);
        let step = |at: u64, action: Action| Step::once(Tick(at * 1_000), action);
        let has_written = self.n_values > 0;
        let mut write = |person: u8, server: u8| {
            self.n_values += 1;
            ask(person, server, "x", Command::Write(Value::Number(self.n_values)))
        };
        match chance {
            Chance::WriteAtA if writers == Writers::OnceAtA && has_written => Vec::new(),
            Chance::WriteAtA => vec![step(at, write(0, 0))],
            Chance::Write => vec![step(at, write(person, server))],
            Chance::WriteEverywhere => (0..N_SERVERS).map(|server| step(at, write(server, server))).collect(),
            Chance::Read => vec![step(at, ask(person, server, "x", Command::Read))],
            Chance::Like => {
                self.asked.push(at);
                vec![step(at, ask(person, 0, "likes", Command::Increment(1)))]
            }
            Chance::ReadLikes => vec![step(at, ask(person, 0, "likes", Command::Read))],
            Chance::Stand => vec![step(at, Action::Stand(server))],
            Chance::Restart | Chance::RestartA if at < self.free_from || self.has_burnt => Vec::new(),
            Chance::Restart | Chance::RestartA => {
                self.free_from = until + 1;
                let server = if chance == Chance::RestartA { 0 } else { server };
                vec![step(at, Action::Crash(server)), step(until, Action::Restart(server))]
            }
            Chance::Burn if at < self.free_from || self.has_burnt => Vec::new(),
            Chance::Burn => {
                self.has_burnt = true;
                vec![step(at, Action::Crash(server))]
            }
            Chance::Cut => {
                let is_apart = |apart: bool| {
                    let those = (0..N_SERVERS).filter(|other| (*other == server) == apart);
                    those.map(Endpoint::Replica).collect()
                };
                let cut = Links::Between(vec![is_apart(true), is_apart(false)]);
                vec![step(at, Action::Partition(cut)), step(until, Action::Heal(None))]
            }
            Chance::Slow => {
                let by = Tick(1_000 * (1 + draw(20)));
                vec![step(at, Action::Slow(server, by)), step(until, Action::Slow(server, Tick::ZERO))]
            }
            Chance::Copy => {
                let Some(asked) = self.asked.last() else { return Vec::new() };
                let message = MessageId(draw(8) as u32);
                vec![Step::once(Tick(asked * 1_000 + 500), Action::Duplicate(message))]
            }
        }
    }
}

fn ask(client: u8, server: u8, key: &str, command: Command) -> Action {
    let key: Word = key.parse().unwrap_or_else(|_| unreachable!("the keys above are words"));
    Action::Ask(Ask { client, replica: Some(server), key, action: Some(command) })
}
