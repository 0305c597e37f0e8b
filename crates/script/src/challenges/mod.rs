//! The protocol challenges, from anti-entropy to Raft, and the types with which solutions are checked.
//!
//! Each has a starter program that works until a fault occurs, and a guarantee that the fault then violates. The
//! clients Ana, Ben and Cleo (`c0` to `c2`) use the servers A, B, C and so on (from `r0`).
//!
//! The same judge accepts any protocol written in Rust (see [`Checkable`] and
//! `docs/challenges-in-rust.md`).

mod catalogue;

use std::fmt::{self, Debug};

use faultline_model::analysis::checks::Property;
use faultline_model::job;
use faultline_model::protocols::raft::Raft;
use faultline_model::sim::cluster::{Cluster, SetupError};
use faultline_model::sim::scenario::{Step, parse_steps, write_steps};
use faultline_model::sim::world::{Run, Setup};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

pub use self::catalogue::CHALLENGES;
use crate::error::ScriptError;
use crate::random_runs::RandomAction;
use crate::search::{Counterexample, CounterexampleSearch, SearchResult};
use crate::transcript::ServerState;

/// The number of servers in every challenge but Raft.
const N_SERVERS: u8 = 3;
/// The number of clients.
pub const N_CLIENTS: u8 = 3;

/// The guarantees that can be checked, each with its URL name and a description.
pub const GUARANTEES: [(&str, Property, &str); 5] = [
    ("converged", Property::Converged, "Convergence: in the end, every server returns the same written value."),
    ("nothing-lost", Property::NoAckedWriteLost, "Durability: an acknowledged write is never lost."),
    ("no-old-reads", Property::NoStaleRead, "No stale reads: a read never misses an acknowledged write."),
    ("one-copy", Property::Linearizable, "Linearizability: once a client has seen a value, nobody reads an older one."),
    ("one-leader", Property::OneLeader, "No split brain: only a leader acknowledges writes, and never two at once."),
];

/// The writes that a cluster accepts. Some guarantees assume a single writer, so other writes get no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Writers {
    All,
    /// Only writes sent to server A.
    OnlyAtA,
    /// Only the first write sent to server A.
    OnceAtA,
}

impl Writers {
    /// Returns whether a write is passed to a server, given whether it has had one before.
    pub(crate) fn accept(self, server: u8, has_had_write: bool) -> bool {
        match self {
            Writers::All => true,
            Writers::OnlyAtA => server == 0,
            Writers::OnceAtA => server == 0 && !has_had_write,
        }
    }
}

/// The servers from which the judge reads at the end of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FinalReads {
    Everywhere,
    /// Only A, the one server that clients use.
    AtA,
    /// Each server in turn, after it has stood for election. One answer is enough.
    AfterElections,
    /// The challenge has no reads.
    None,
}

/// A starter program to fix, and the rules for checking it.
#[derive(Clone, Copy)]
pub struct Challenge {
    /// The id used in URLs and file names.
    pub name: &'static str,
    pub title: &'static str,
    /// The scenario and the question that it raises.
    pub question: &'static str,
    /// The guarantee, in plain words.
    pub goal: &'static str,
    /// The failures despite which requests must be answered, as a sentence. Empty if there is no such requirement.
    pub availability: &'static str,
    /// The parts of the server API that the solution needs and the starter lacks.
    pub features: &'static [&'static str],
    /// A hint, shown when the student asks for it.
    pub hint: &'static str,
    /// The takeaway, shown once the challenge is solved.
    pub lesson: &'static str,
    /// The program that students start from.
    pub starter: &'static str,
    pub solution: &'static str,
    pub n_servers: u8,
    /// The guarantee that a solution must provide.
    pub guarantee: Property,
    pub(crate) writers: Writers,
    /// A fault-free run, in step notation.
    pub(crate) happy_path: &'static str,
    /// A counterexample for the starter, in step notation.
    breaking_steps: &'static str,
    /// The runs with faults in which every request must be answered.
    pub(crate) must_answer: &'static [&'static str],
    /// Runs that each target a common mistake.
    pub(crate) prepared: &'static [&'static str],
    pub(crate) final_reads: FinalReads,
    /// The actions from which random runs are drawn.
    pub(crate) random_actions: &'static [RandomAction],
    /// The actions appended to every random run.
    pub(crate) final_actions: &'static [RandomAction],
    /// Whether runs with a random network lose messages.
    pub(crate) has_losses: bool,
    /// Whether every message is delivered before the next action.
    pub(crate) is_on_time: bool,
}

/// The reason that a run failed.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// An error in the program stopped a server.
    Program(ScriptError),
    /// A message storm: the run exceeded the event limit.
    Storm,
    /// The guarantee is violated or a request went unanswered, as the sentence explains.
    Violated(String),
}

/// A cluster that a challenge can check: a script, or a Rust protocol, for which the default methods suffice.
pub trait Checkable: Cluster<Replica: Debug> + Clone {
    /// Returns the script error that stopped a server, if any.
    fn error(_: &Self::Replica) -> Option<&ScriptError> {
        None
    }

    /// Returns how often the server's program has been called, if calls are slow enough to count against the search's
    /// budget.
    fn n_calls(_: &Self::Replica) -> u32 {
        0
    }

    /// Returns a server's state for display.
    fn inspect(&self, _: &Self::Replica) -> ServerState {
        ServerState::default()
    }
}

/// The model's own Raft solves the `raft` challenge.
impl Checkable for Raft {}

/// A run and the result of checking it.
pub struct CheckedRun<P: Checkable> {
    pub run: Run<P>,
    /// The failure, if any.
    pub failure: Option<Failure>,
    /// The violating operations, each with the time at which the violation became visible.
    pub violations: Vec<(OpId, Tick)>,
}

/// The error of [`Challenge::check`]: a counterexample and its explanation.
#[derive(Clone, PartialEq, Eq)]
pub struct CheckError(String);

/// A reproducible run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub steps: Vec<Step>,
    /// The seed of the network between servers, where messages take 1 to 10 ms and may be lost. With 0, each takes
    /// exactly 1 ms.
    pub seed: u64,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Program(error) => write!(f, "A server stops. {error}"),
            Failure::Storm => {
                f.write_str("The servers flooded the network. Do they answer each other's messages for ever?")
            }
            Failure::Violated(sentence) => f.write_str(sentence),
        }
    }
}

impl Challenge {
    /// Returns the fault-free run that is shown first.
    pub fn happy_path(&self) -> Scenario {
        Scenario { steps: parse_steps(self.happy_path).0, seed: 0 }
    }

    /// Returns the counterexample for the starter, in step notation.
    pub fn breaking_steps(&self) -> &'static str {
        self.breaking_steps
    }

    /// Returns whether this challenge's runs can test `guarantee`. Those with counters or elections test only their
    /// own.
    pub fn supports_guarantee(&self, guarantee: Property) -> bool {
        match self.guarantee {
            Property::OneLeader => guarantee == Property::OneLeader,
            default if self.has_likes() || self.has_elections() => guarantee == default,
            _ => guarantee != Property::OneLeader,
        }
    }

    /// Returns the same challenge with another guarantee.
    pub fn with_guarantee(self, guarantee: Property) -> Challenge {
        match GUARANTEES.iter().find(|(_, known, _)| *known == guarantee && guarantee != self.guarantee) {
            Some((.., goal)) => Challenge { guarantee, goal, ..self },
            None => self,
        }
    }

    /// Returns the operations in which clients saw an anomaly, each with the time at which it became visible.
    pub(crate) fn anomalies<P: Checkable>(&self, checked: &CheckedRun<P>) -> Vec<(OpId, Tick)> {
        if self.guarantee == Property::OneLeader { Vec::new() } else { checked.violations.clone() }
    }

    /// Returns whether servers stand for election.
    pub fn has_elections(&self) -> bool {
        self.random_actions.contains(&RandomAction::Election)
    }

    /// Returns whether clients increment a counter of likes instead of writing values.
    pub fn has_likes(&self) -> bool {
        self.random_actions.contains(&RandomAction::Like)
    }

    /// Runs and checks steps given in step notation.
    ///
    /// # Errors
    /// Returns the first line that is not a valid step for this cluster.
    pub fn play<P: Checkable>(&self, servers: &P, steps: &str) -> Result<CheckedRun<P>, SetupError> {
        let steps = Setup::from_steps(servers, steps)?.steps;
        Ok(self.run_scenario(servers, &Scenario { steps, seed: 0 }))
    }

    /// Checks that every client gets a response in the fault-free run, which is a script's first requirement.
    ///
    /// # Errors
    /// Names the unanswered request, or any other failure.
    pub fn check_happy_path<P: Checkable>(&self, servers: &P) -> Result<(), Failure> {
        self.run_scenario(servers, &self.happy_path()).failure.map_or(Ok(()), Err)
    }

    /// Checks the runs in which requests must be answered despite faults (see [`Challenge::availability`]).
    ///
    /// # Errors
    /// Names the unanswered request, or any other failure.
    pub(crate) fn check_availability<P: Checkable>(&self, servers: &P) -> Result<(), Failure> {
        // Without a guarantee to check, only errors, invented values and timeouts remain.
        let rules = Challenge { guarantee: Property::Available, ..*self };
        let mut scenarios = self.must_answer.iter().map(|steps| Scenario { steps: parse_steps(steps).0, seed: 0 });
        scenarios.find_map(|scenario| rules.run_scenario(servers, &scenario).failure).map_or(Ok(()), Err)
    }

    /// Checks a cluster as the web page does: the search must find no counterexample.
    /// Returns the number of runs tried.
    ///
    /// # Errors
    /// Returns the counterexample, which [`Challenge::play`] can replay.
    pub fn check<P: Checkable>(&self, servers: &P) -> Result<u32, CheckError> {
        let SearchResult { found, n_runs } = job::run(CounterexampleSearch::new(self, servers.clone()));
        let Some(Counterexample { scenario: Scenario { steps, seed }, failure, .. }) = found else {
            return Ok(n_runs);
        };
        let seed_note = if seed > 0 { format!(" (with seed {seed})") } else { String::new() };
        Err(CheckError(format!("{}{seed_note}\n{failure}", write_steps(&steps))))
    }
}

/// Prints the counterexample unescaped, for failing tests.
impl Debug for CheckError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "this run breaks it:\n{}", self.0)
    }
}

impl PartialEq for Challenge {
    fn eq(&self, other: &Challenge) -> bool {
        (self.name, self.guarantee) == (other.name, other.guarantee)
    }
}

impl fmt::Debug for Challenge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// Looks up a challenge by its id.
pub fn by_name(name: &str) -> Option<&'static Challenge> {
    CHALLENGES.iter().find(|challenge| challenge.name == name)
}
