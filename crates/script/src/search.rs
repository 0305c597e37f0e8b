//! The run that breaks a program, and what it is worth if none is found.
//!
//! First the shortest runs are tried, all of them, as the labs do it (`faultline_model::counterexample`). That search
//! knows writes, reads, crashes, cuts and late messages. Then come thousands of random runs, in which more can happen;
//! one that breaks the promise is made as short as it goes. If there is none, or none as short, the run that breaks the
//! challenge's starter is played, provided that it breaks this program, too. The answer says which of the three it was.

use faultline_model::counterexample::{Question, Search};
use faultline_model::history::{Command, Value};
use faultline_model::ids::{Endpoint, MessageId, Word};
use faultline_model::job::Job;
use faultline_model::prng::{Stream, stream, uniform_53};
use faultline_model::scenario::{Action, Ask, Links, Step, parse_steps};
use faultline_model::tick::Tick;

use crate::challenges::{Challenge, Judged, N_PEOPLE, N_SERVERS, Scenario, Trouble};
use crate::runtime::{Scripted, Writers};

/// Something that may happen in a random run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Chance {
    Write,
    WriteAtA,
    /// Every server is asked to write, by another person each.
    WriteEverywhere,
    Read,
    Like,
    ReadLikes,
    Stand,
    /// A crash and a new start.
    Restart,
    RestartA,
    /// A crash for good, once.
    Burn,
    /// A server is cut off for a while.
    Cut,
    Slow,
    /// A message arrives twice.
    Copy,
}

/// How many random runs are tried.
const N_RANDOM: u32 = 3_000;
/// Up to so many things happen in one, within so many milliseconds.
const N_MOVES: u64 = 8;
const SPAN: u64 = 50;
/// The units of [`Job`] that a run counts for.
const UNITS_A_RUN: u32 = 60;

/// What came of a hunt.
#[derive(Clone, Debug, PartialEq)]
pub struct Hunted {
    pub found: Option<Find>,
    /// How many runs were tried.
    pub n_runs: u32,
    /// All runs of up to so many steps were among them.
    pub n_steps: u8,
}

/// A run that breaks the promise.
#[derive(Clone, Debug, PartialEq)]
pub struct Find {
    pub scenario: Scenario,
    pub trouble: Trouble,
    pub how: How,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum How {
    /// There is no shorter one.
    Shortest,
    /// By luck, and then made shorter.
    ByLuck,
    /// It was prepared: by a teacher, or for the challenge's starter.
    Prepared,
}

/// A hunt that can be interrupted anywhere.
pub struct Hunt<P: Judged = Scripted> {
    challenge: Challenge,
    servers: P,
    /// A run that a teacher has prepared, until it was tried.
    given: Vec<Step>,
    search: Option<Box<Search<P>>>,
    n_runs: u32,
    n_steps: u8,
    n_random: u32,
}

impl<P: Judged> Hunt<P> {
    /// Begins with nothing.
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

    /// The same hunt, which tries this run first; no steps stand for none.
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

    /// The run that is known to break the starter, if it breaks this program.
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

/// Plays the random run of that number. Gives it, as short as it goes, if it breaks the promise.
pub fn try_number<P: Judged>(challenge: &Challenge, servers: &P, number: u32) -> Option<Scenario> {
    let breaks = |moves: &[Vec<Step>], seed: u64| {
        let scenario = scenario(moves, seed);
        challenge.try_out(servers, &scenario).trouble.map(|_| scenario)
    };
    // Each fourth has the steady network that is easiest to follow.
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

/// What happens in a random run. What belongs together, such as a crash and the new start, is one move.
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
    // Where messages are on time, there is room for them between any two moves.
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

/// What a random run has had so far.
struct Making {
    n_values: i64,
    /// One server is down at a time.
    free_from: u64,
    has_burnt: bool,
    /// When somebody has asked: there is something to copy right after.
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
