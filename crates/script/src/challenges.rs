//! The eight protocol challenges, from "tell the others" to "vote only once", and how solutions are checked.
//!
//! Each has a starter script that works until a fault occurs, and a guarantee that the fault then violates. The scripts
//! are in `ladder/`. The clients Ana, Ben and Cleo (`c0` to `c2`) use the servers A, B and C (`r0` to `r2`).
//!
//! The same checker accepts any protocol written in Rust (see [`Checkable`] and `docs/challenges-in-rust.md`).

use std::fmt::{self, Debug};

use faultline_model::checks::{Property, Verdict, one_leader};
use faultline_model::cluster::{Cluster, SetupError};
use faultline_model::ids::OpId;
use faultline_model::job;
use faultline_model::maths::latency::Latency;
use faultline_model::scenario::{Step, parse_steps, write_steps};
use faultline_model::tick::Tick;
use faultline_model::world::{Run, Setup, run};

use crate::error::ScriptError;
use crate::runtime::{ScriptedCluster, Writers};
use crate::search::RandomAction::{self, *};
use crate::search::{Counterexample, CounterexampleSearch, SearchResult};

/// The number of servers that run the script.
pub const N_SERVERS: u8 = 3;
/// The number of clients.
pub const N_CLIENTS: u8 = 3;
/// The maximum number of events in a run. More counts as a message storm.
const EVENTS_MAX: usize = 5_000;
/// The client timeout, and the time that the servers get to converge afterwards.
const CLIENT_TIMEOUT: Tick = Tick(50_000);
const SETTLE: Tick = Tick(100_000);
/// The message loss rate in runs with a random network, in parts per million.
const LOSS_PPM: u32 = 200_000;

/// The guarantees that can be checked, each with its URL name and a plain description.
pub const GUARANTEES: [(&str, Property, &str); 5] = [
    ("converged", Property::Converged, "In the end, all servers hold the same value."),
    ("nothing-lost", Property::NoAckedWriteLost, "A value is not lost once its writer has heard \"saved\"."),
    ("no-old-reads", Property::NoStaleRead, "Nobody reads an old value after the new one was saved."),
    ("one-copy", Property::Linearizable, "Once somebody has seen a value, nobody sees an older one."),
    ("one-leader", Property::OneLeader, "Two servers never take writes at the same time."),
];

/// A starter script to fix, and the rules for checking it.
#[derive(Clone, Copy)]
pub struct Challenge {
    /// The id used in URLs and file names.
    pub name: &'static str,
    pub title: &'static str,
    /// The scenario and the question that it raises.
    pub question: &'static str,
    /// The guarantee, in plain words.
    pub goal: &'static str,
    /// Language features that the solution needs and the starter lacks, as the page lists them.
    #[doc(alias = "features")]
    pub words: &'static [&'static str],
    /// A hint, shown once the student has seen a counterexample.
    pub hint: &'static str,
    /// The takeaway, shown once the challenge is solved.
    pub lesson: &'static str,
    pub starter: &'static str,
    pub solution: &'static str,
    /// The guarantee that a solution must provide.
    #[doc(alias = "guarantee")]
    pub promise: Property,
    pub writers: Writers,
    /// A fault-free run, in step notation.
    happy_path: &'static str,
    /// A counterexample for the starter, in step notation.
    breaking_steps: &'static str,
    /// The actions from which random runs are drawn.
    pub(crate) random_actions: &'static [RandomAction],
    /// The actions appended to every random run.
    pub(crate) final_actions: &'static [RandomAction],
    /// Whether runs with a random network lose messages.
    pub(crate) has_losses: bool,
    /// Whether every message is delivered before the next action.
    pub(crate) is_on_time: bool,
    /// The bounds of the exhaustive search, as steps and delayed messages. Zero steps if the search lacks the actions
    /// that the challenge needs.
    pub(crate) scope: (u8, u8),
}

/// The reason that a run failed.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// A script error stopped a server.
    Program(ScriptError),
    /// A message storm: the run exceeded the event limit.
    Storm,
    /// The guarantee is violated, as the sentence explains.
    #[doc(alias = "violated")]
    Broken(String),
}

/// A cluster that a challenge can check: a script, or a Rust protocol, for which the default methods suffice.
pub trait Checkable: Cluster<Replica: Debug> + Clone {
    /// Returns the script error that stopped a server, if any.
    #[doc(alias = "error")]
    fn fault(_: &Self::Replica) -> Option<&ScriptError> {
        None
    }

    /// Returns whether the cluster enforces the challenge's [`Writers`] by ignoring other writes. If not, challenges
    /// that restrict writers skip the exhaustive search, which lets any client write to any server.
    #[doc(alias = "enforces_writers")]
    fn keeps_writers(&self) -> bool {
        false
    }

    /// Returns a bit mask of the servers that are not interchangeable from the start, for the search's symmetry
    /// reduction.
    #[doc(alias = "asymmetric")]
    fn special(&self) -> u32 {
        0
    }
}

/// A run and the result of checking it.
pub struct CheckedRun<P: Checkable = ScriptedCluster> {
    pub run: Run<P>,
    /// The failure, if any.
    #[doc(alias = "failure")]
    pub trouble: Option<Failure>,
    /// The violating operations, each with the time at which the violation became visible.
    #[doc(alias = "violations")]
    pub wrong: Vec<(OpId, Tick)>,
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
                f.write_str("The servers have sent thousands of messages. Do they answer each other for ever?")
            }
            Failure::Broken(sentence) => f.write_str(sentence),
        }
    }
}

impl Challenge {
    /// Compiles a script into a cluster with this challenge's rules.
    ///
    /// # Errors
    /// Returns the first error in the script.
    pub fn servers(&self, source: &str) -> Result<ScriptedCluster, ScriptError> {
        let mut servers = ScriptedCluster::new(source, N_SERVERS)?;
        servers.writers = self.writers;
        Ok(servers)
    }

    /// Returns the fault-free run that is shown first.
    pub fn happy_path(&self) -> Scenario {
        Scenario { steps: parse_steps(self.happy_path).0, seed: 0 }
    }

    /// Returns the counterexample for the starter, in step notation.
    pub fn breaking_steps(&self) -> &'static str {
        self.breaking_steps
    }

    /// Returns the simulator setup for a scenario.
    pub fn setup(&self, scenario: &Scenario) -> Setup {
        let mut setup = Setup {
            seed: scenario.seed,
            n_replicas: N_SERVERS,
            n_clients: N_CLIENTS,
            patience: CLIENT_TIMEOUT,
            settle: SETTLE,
            n_events_max: EVENTS_MAX,
            steps: scenario.steps.clone(),
            ..Setup::default()
        };
        if scenario.seed > 0 {
            setup.network.latency = Latency::Uniform { min: Tick(1_000), max: Tick(10_000) };
            setup.network.loss_ppm = if self.has_losses { LOSS_PPM } else { 0 };
        }
        setup
    }

    /// Returns whether this challenge's runs can test `guarantee`. Likes need a different guarantee from plain values,
    /// and `OneLeader` needs elections.
    pub fn supports_guarantee(&self, guarantee: Property) -> bool {
        match self.promise {
            Property::OneLeader => guarantee == Property::OneLeader,
            default if self.has_likes() => guarantee == default,
            _ => guarantee != Property::OneLeader,
        }
    }

    /// Returns the same challenge with another guarantee.
    pub fn with_guarantee(self, guarantee: Property) -> Challenge {
        match GUARANTEES.iter().find(|(_, known, _)| *known == guarantee && guarantee != self.promise) {
            Some((.., goal)) => Challenge { promise: guarantee, goal, ..self },
            None => self,
        }
    }

    /// Returns the anomalies that clients saw (stale reads and lost acknowledged writes), each with the time at which
    /// it became visible.
    pub fn anomalies<P: Checkable>(&self, servers: &P, checked: &CheckedRun<P>) -> Vec<(OpId, Tick)> {
        // A stopped server answers no one, so the rest of the run says nothing about the protocol.
        if matches!(checked.trouble, Some(Failure::Program(_) | Failure::Storm)) {
            return Vec::new();
        }
        let operation = |op: OpId| checked.run.trace.operations.get(op.0 as usize);
        let is_read = |op: OpId| operation(op).is_some_and(|operation| !operation.action.is_write());
        let verdicts = checked.run.check(servers);
        let found = verdicts.iter().filter(|verdict| {
            matches!(verdict.property, Property::NoStaleRead | Property::NoAckedWriteLost) && !self.has_likes()
        });
        let found = found.flat_map(|verdict| &verdict.violations);
        let found = found.filter_map(|violation| Some((*violation.operations.first()?, violation.at)));
        let mut all: Vec<(OpId, Tick)> = found.collect();
        for (op, at) in checked.wrong.iter().filter(|(op, _)| is_read(*op)) {
            if all.iter().all(|(known, _)| known != op) {
                all.push((*op, *at));
            }
        }
        all
    }

    /// Returns whether clients increment a counter of likes instead of writing values.
    pub fn has_likes(&self) -> bool {
        self.random_actions.contains(&Like)
    }

    /// Runs and checks steps given in step notation.
    ///
    /// # Errors
    /// Returns the first line that is not a valid step for this cluster.
    pub fn play<P: Checkable>(&self, servers: &P, steps: &str) -> Result<CheckedRun<P>, SetupError> {
        let steps = Setup::from_steps(servers, steps)?.steps;
        Ok(self.run_scenario(servers, &Scenario { steps, seed: 0 }))
    }

    /// Runs and checks a scenario.
    pub fn run_scenario<P: Checkable>(&self, servers: &P, scenario: &Scenario) -> CheckedRun<P> {
        let run = run(servers, &self.setup(scenario));
        let error = run.replicas.iter().find_map(|(server, _)| P::fault(server));
        let failure = match error {
            Some(error) => Some(Failure::Program(error.clone())),
            None => run.trace.is_cut_short.then_some(Failure::Storm),
        };
        if failure.is_some() {
            return CheckedRun { run, trouble: failure, wrong: Vec::new() };
        }
        let violated = self.violation(servers, &run);
        let mut violations = violated.iter().flat_map(|verdict| &verdict.violations).peekable();
        let sentence = violations.peek().map(|first| first.sentence(&run.trace.operations));
        let failure = sentence.map(Failure::Broken);
        let violating = violations.filter_map(|found| Some((*found.operations.first()?, found.at))).collect();
        CheckedRun { run, trouble: failure, wrong: violating }
    }

    /// Returns the verdict if the guarantee is violated.
    fn violation<P: Checkable>(&self, servers: &P, run: &Run<P>) -> Option<Verdict> {
        let verdict: Option<Verdict> = match self.promise {
            Property::OneLeader => Some(one_leader::check(&run.trace)),
            guarantee => run.check(servers).into_iter().find(|verdict| verdict.property == guarantee),
        };
        verdict.filter(Verdict::is_violated)
    }

    /// Checks that every client gets a response in the fault-free run, which is a script's first requirement.
    ///
    /// # Errors
    /// Names the unanswered request, or any other failure.
    pub fn check_happy_path<P: Checkable>(&self, servers: &P) -> Result<(), Failure> {
        let checked = self.run_scenario(servers, &self.happy_path());
        if let Some(failure) = checked.trouble {
            return Err(failure);
        }
        match checked.run.trace.operations.iter().find(|operation| !operation.outcome.is_answer()) {
            Some(operation) => Err(Failure::Broken(format!("{operation} got no answer from r{}", operation.replica))),
            None => Ok(()),
        }
    }
}

impl Challenge {
    /// Checks a cluster as the web page does: the fault-free run must succeed, and the search must find no
    /// counterexample. Returns the number of runs tried.
    ///
    /// # Errors
    /// Returns the counterexample, which [`Challenge::play`] can replay.
    pub fn check<P: Checkable>(&self, servers: &P) -> Result<u32, CheckError> {
        self.check_happy_path(servers).map_err(|failure| CheckError(format!("{}\n{failure}", self.happy_path)))?;
        let SearchResult { found, n_runs, .. } = job::run(CounterexampleSearch::new(self, servers.clone()));
        let Some(Counterexample { scenario: Scenario { steps, seed }, trouble: failure, .. }) = found else {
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
        (self.name, self.promise) == (other.name, other.promise)
    }
}

impl fmt::Debug for Challenge {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name)
    }
}

/// Includes a challenge's starter or solution script.
macro_rules! program {
    ($number:literal, $kind:literal) => {
        include_str!(concat!("../ladder/", $number, "-", $kind, ".js"))
    };
}

/// All challenges, in teaching order.
pub static CHALLENGES: [Challenge; 8] = [
    Challenge {
        name: "tell-the-others",
        title: "Tell the others",
        question: "Ana saves a value on server A. Ben asks server B. How does B know the value?",
        goal: "In the end, all servers hold the same value.",
        words: &["start()", "after(50, () => …)"],
        hint: "A sends one message to each server, and a message can get lost. Who would notice?",
        lesson: "Servers that keep telling each other what they have need no message to arrive. This is anti-entropy.",
        starter: program!("1", "starter"),
        solution: program!("1", "solution"),
        promise: Property::Converged,
        writers: Writers::OnceAtA,
        happy_path: "0 write c0 r0 x=1;20 read c1 r1 x;30 read c2 r2 x",
        breaking_steps: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 heal",
        random_actions: &[WriteAtA, Restart, Cut, Slow],
        final_actions: &[],
        has_losses: false,
        is_on_time: false,
        scope: (2, 2),
    },
    Challenge {
        name: "the-newest-wins",
        title: "The newest wins",
        question: "Ana writes 1 on server A. Ben writes 2 on server B. Which value is left?",
        goal: "In the end, all servers hold the same value.",
        words: &["me, others, all"],
        hint: "The servers swap their values for ever. How could B see that its own value is the newer one?",
        lesson: "With a version and a rule for equal ones, all servers choose the same value. The other value is lost, \
                 although its writer heard \"saved\".",
        starter: program!("2", "starter"),
        solution: program!("2", "solution"),
        promise: Property::Converged,
        writers: Writers::All,
        happy_path: "0 write c0 r0 x=1;40 read c1 r1 x;50 read c2 r2 x",
        breaking_steps: "2 write c0 r0 x=1;5 write c1 r1 x=2",
        random_actions: &[Write, Write, Restart, Cut, Slow],
        final_actions: &[],
        has_losses: false,
        is_on_time: false,
        scope: (2, 1),
    },
    Challenge {
        name: "wait-for-two",
        title: "Wait for two",
        question: "Ana hears \"saved\". Then server A burns down. Is her value safe?",
        goal: "A value is not lost once its writer has heard \"saved\", even if one server never returns.",
        words: &["ask(all, what, 2, replies => …)"],
        hint: "When may A say \"saved\"? ask waits for replies: ask(others, copy, 1, () => …).",
        lesson: "Say \"saved\" once as many servers have the value as may burn down, and one more. Writes wait longer.",
        starter: program!("3", "starter"),
        solution: program!("3", "solution"),
        promise: Property::NoAckedWriteLost,
        writers: Writers::OnlyAtA,
        happy_path: "0 write c0 r0 x=1;10 write c0 r0 x=2;20 read c1 r0 x",
        breaking_steps: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 crash r0;6 heal",
        random_actions: &[WriteAtA, WriteAtA, Restart, Burn, Cut, Slow],
        final_actions: &[],
        has_losses: true,
        is_on_time: false,
        scope: (3, 1),
    },
    Challenge {
        name: "read-from-two",
        title: "Read from two",
        question: "Two of three servers have Ana's new value. Ben asks the third. What does he see?",
        goal: "Nobody reads an old value after the new one was saved.",
        words: &["ask(all, what, 2, replies => …)", "nothing"],
        hint: "Any two of three servers include one that has the new value. How many should a read ask?",
        lesson: "If reads and writes each wait for two of three servers, they always share one. This is a quorum: R + W > N.",
        starter: program!("4", "starter"),
        solution: program!("4", "solution"),
        promise: Property::NoStaleRead,
        writers: Writers::OnlyAtA,
        happy_path: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c0 r0 x=2;30 read c2 r2 x",
        breaking_steps: "1 write c0 r0 x=1;1 hold m1;6 read c1 r1 x;9 release",
        random_actions: &[WriteAtA, WriteAtA, Read, Read, Read, Restart, Cut, Slow],
        final_actions: &[],
        has_losses: true,
        is_on_time: false,
        scope: (3, 1),
    },
    Challenge {
        name: "back-in-time",
        title: "The read that went back in time",
        question: "Ben sees Ana's new value and calls Cleo. Cleo looks, and sees the old one. How can that be?",
        goal: "Once somebody has seen a value, nobody sees an older one.",
        words: &["ask(all, what, 2, replies => …)"],
        hint: "Ana's write was only half done when Ben saw it. Who could finish it before Ben gets his answer?",
        lesson: "A read that first gives two servers what it has found makes three servers look like one \
                 (Attiya, Bar-Noy and Dolev 1995).",
        starter: program!("5", "starter"),
        solution: program!("5", "solution"),
        promise: Property::Linearizable,
        writers: Writers::All,
        happy_path: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c2 r2 x=2;30 read c1 r1 x",
        breaking_steps: "0 write c0 r0 x=1;3.5 partition r0 | r1 r2;4.5 heal;5 read c1 r1 x;10 partition r0 | r1 r2;11 read c2 r2 x",
        random_actions: &[Write, Write, Read, Read, Read, Read, Restart, Cut, Slow],
        final_actions: &[],
        has_losses: true,
        is_on_time: false,
        scope: (0, 0),
    },
    Challenge {
        name: "every-like-once",
        title: "Count every like once",
        question: "Ana presses Like once. Her request arrives twice. How many likes are there?",
        goal: "Each press counts once.",
        words: &["request", "disk.x"],
        hint: "request is the name of a request, the same both times. Where must A keep it, if A can crash?",
        lesson: "A server that may be asked twice notes its answer, and gives the same one again: an idempotency key.",
        starter: program!("6", "starter"),
        solution: program!("6", "solution"),
        promise: Property::Linearizable,
        writers: Writers::All,
        happy_path: "0 increment c0 r0 likes=1;10 increment c1 r0 likes=1;20 read c2 r0 likes",
        breaking_steps: "0 increment c0 r0 likes=1;0.5 duplicate m0;5 read c1 r0 likes",
        random_actions: &[Like, Like, ReadLikes, Copy, Copy, RestartA],
        final_actions: &[ReadLikes],
        has_losses: false,
        is_on_time: false,
        scope: (0, 0),
    },
    Challenge {
        name: "one-leader",
        title: "One leader at a time",
        question: "Server A leads. B hears nothing from A and takes over. Who tells A?",
        goal: "Two servers never take writes at the same time.",
        words: &["disk.x", "lead(term), follow()"],
        hint: "Number the elections. What does a server say to a leader whose election is older? Nothing.",
        lesson: "An old leader that needs the others for each write notices that it is replaced. The number is a term.",
        starter: program!("7", "starter"),
        solution: program!("7", "solution"),
        promise: Property::OneLeader,
        writers: Writers::All,
        happy_path: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaking_steps: "1 stand r0;4 stand r1;7 write c0 r0 x=1;7 write c1 r1 x=2",
        random_actions: &[Stand, Stand, Write, Cut],
        final_actions: &[WriteEverywhere],
        has_losses: false,
        is_on_time: true,
        scope: (4, 0),
    },
    Challenge {
        name: "vote-only-once",
        title: "Vote only once",
        question: "B votes for A, crashes, and starts again. Then C asks B for its vote. What does B say?",
        goal: "Two servers never take writes at the same time.",
        words: &["memory.x", "disk.x"],
        hint: "A crash takes one of your words. Which one?",
        lesson: "A vote is a promise, and a promise has to outlast a crash. Raft keeps its term and its vote on the disk, too.",
        starter: program!("8", "starter"),
        solution: program!("8", "solution"),
        promise: Property::OneLeader,
        writers: Writers::All,
        happy_path: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaking_steps: "1 stand r0;1 hold m1;4 crash r1;5 restart r1;6 stand r2;10 write c0 r0 x=1;20 write c1 r2 x=2",
        random_actions: &[Stand, Stand, Restart, Restart, Cut],
        final_actions: &[WriteEverywhere],
        has_losses: false,
        is_on_time: true,
        scope: (0, 0),
    },
];

/// Looks up a challenge by its id.
pub fn by_name(name: &str) -> Option<&'static Challenge> {
    CHALLENGES.iter().find(|challenge| challenge.name == name)
}
