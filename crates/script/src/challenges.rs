//! Eight challenges, from "tell the others" to "vote only once".
//!
//! Each begins with a program that works until something breaks, and has a promise that is broken then. Programs stand
//! in `ladder/`. Ana, Ben and Cleo (`c0` to `c2`) ask the servers A, B and C (`r0` to `r2`).

use std::fmt::{self, Debug};

use faultline_model::checks::{Property, Verdict, one_leader};
use faultline_model::cluster::{Cluster, SetupError};
use faultline_model::ids::OpId;
use faultline_model::job;
use faultline_model::maths::latency::Latency;
use faultline_model::scenario::{Step, parse_steps, write_steps};
use faultline_model::tick::Tick;
use faultline_model::world::{Run, Setup, run};

use crate::error::Fault;
use crate::runtime::{Scripted, Writers};
use crate::search::Chance::{self, *};
use crate::search::{Find, Hunt, Hunted};

/// How many servers run the program.
pub const N_SERVERS: u8 = 3;
/// How many people ask them.
pub const N_PEOPLE: u8 = 3;
/// How much may happen in a run. More is a storm of messages.
const EVENTS_MAX: usize = 5_000;
/// How long a person waits, and how long the servers may go on among themselves afterwards.
const PATIENCE: Tick = Tick(50_000);
const SETTLE: Tick = Tick(100_000);
/// How many messages of a million get lost where luck has a say.
const LOSS_PPM: u32 = 200_000;

/// What can be promised, by its word in links, with what it means for people.
pub const PROMISES: [(&str, Property, &str); 5] = [
    ("converged", Property::Converged, "In the end, all servers hold the same value."),
    ("nothing-lost", Property::NoAckedWriteLost, "A value is not lost once its writer has heard \"saved\"."),
    ("no-old-reads", Property::NoStaleRead, "Nobody reads an old value after the new one was saved."),
    ("one-copy", Property::Linearizable, "Once somebody has seen a value, nobody sees an older one."),
    ("one-leader", Property::OneLeader, "Two servers never take writes at the same time."),
];

/// A program to be made better, and how it is judged.
#[derive(Clone, Copy)]
pub struct Challenge {
    /// In links and file names.
    pub name: &'static str,
    pub title: &'static str,
    /// What happens, and the question that it raises.
    pub question: &'static str,
    /// What the program has to keep, in plain words.
    pub goal: &'static str,
    /// Words of the language that its solution needs and its first program lacks, as the page lists them.
    pub words: &'static [&'static str],
    /// For whoever has seen it break.
    pub hint: &'static str,
    /// What whoever has solved it knows now.
    pub lesson: &'static str,
    pub starter: &'static str,
    pub solution: &'static str,
    pub promise: Property,
    pub writers: Writers,
    /// A run in which nothing breaks, in the notation of steps.
    opens: &'static str,
    /// A run that breaks the starter, in the notation of steps.
    breaks: &'static str,
    /// What may happen in a random run.
    pub(crate) chances: &'static [Chance],
    /// What always happens at its end.
    pub(crate) ends: &'static [Chance],
    /// Whether messages get lost in runs that depend on luck.
    pub(crate) has_losses: bool,
    /// Whether each message arrives before the next thing happens.
    pub(crate) is_on_time: bool,
    /// How many steps and late messages the search for the shortest run tries; no steps if it does not know the moves.
    pub(crate) scope: (u8, u8),
}

/// What is wrong with a run.
#[derive(Clone, Debug, PartialEq)]
pub enum Trouble {
    /// A server has stopped.
    Program(Fault),
    /// The servers talk without an end.
    Storm,
    /// The promise is broken, with the sentence that says how.
    Broken(String),
}

/// Servers that a challenge can judge: a program of the page, or a protocol in Rust, for which the methods that are
/// here are enough.
pub trait Judged: Cluster<Replica: Debug> + Clone {
    /// Why a server has stopped, if it has.
    fn fault(_: &Self::Replica) -> Option<&Fault> {
        None
    }

    /// Whether writes go unanswered which the challenge does not want ([`Writers`]). If not, the search for the
    /// shortest run, which lets anybody write anywhere, is left out where it matters.
    fn keeps_writers(&self) -> bool {
        false
    }

    /// Servers that are not like the others from the beginning, a bit each, for that search.
    fn special(&self) -> u32 {
        0
    }
}

/// A run and what became of the promise.
pub struct Played<P: Judged = Scripted> {
    pub run: Run<P>,
    pub trouble: Option<Trouble>,
    /// The requests that show it, each with when it could first be seen.
    pub wrong: Vec<(OpId, Tick)>,
}

/// A run that breaks what a protocol in Rust has to keep.
#[derive(Clone, PartialEq, Eq)]
pub struct Broken(String);

/// A run that can be repeated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub steps: Vec<Step>,
    /// The luck of messages between servers, which take 1 to 10 ms and may get lost; 0 if each takes exactly 1 ms.
    pub seed: u64,
}

impl fmt::Display for Trouble {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Trouble::Program(fault) => write!(f, "A server stops. {fault}"),
            Trouble::Storm => {
                f.write_str("The servers have sent thousands of messages. Do they answer each other for ever?")
            }
            Trouble::Broken(sentence) => f.write_str(sentence),
        }
    }
}

impl Challenge {
    /// Servers that run a program under the rules of this challenge.
    ///
    /// # Errors
    /// Names what is wrong with the program.
    pub fn servers(&self, source: &str) -> Result<Scripted, Fault> {
        let mut servers = Scripted::new(source, N_SERVERS)?;
        servers.writers = self.writers;
        Ok(servers)
    }

    /// The run that a program begins with: nothing breaks in it.
    pub fn opens(&self) -> Scenario {
        Scenario { steps: parse_steps(self.opens).0, seed: 0 }
    }

    /// The run that breaks the starter.
    pub fn breaks(&self) -> &'static str {
        self.breaks
    }

    /// Everything that a run depends on, besides its program.
    pub fn setup(&self, scenario: &Scenario) -> Setup {
        let mut setup = Setup {
            seed: scenario.seed,
            n_replicas: N_SERVERS,
            n_clients: N_PEOPLE,
            patience: PATIENCE,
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

    /// Whether its runs can show that this promise is broken: likes are judged by another one than values, and a leader
    /// needs elections.
    pub fn can_promise(&self, promise: Property) -> bool {
        match self.promise {
            Property::OneLeader => promise == Property::OneLeader,
            own if self.has_likes() => promise == own,
            _ => promise != Property::OneLeader,
        }
    }

    /// The same challenge, judged by another promise.
    pub fn promising(self, promise: Property) -> Challenge {
        match PROMISES.iter().find(|(_, known, _)| *known == promise && promise != self.promise) {
            Some((.., goal)) => Challenge { promise, goal, ..self },
            None => self,
        }
    }

    /// Who was wronged in a run, and since when it can be seen: reads that got an old value, and writes that were
    /// saved and are gone.
    pub fn wronged<P: Judged>(&self, servers: &P, played: &Played<P>) -> Vec<(OpId, Tick)> {
        // A server that has stopped answers nobody; what is left then is judged by nothing.
        if matches!(played.trouble, Some(Trouble::Program(_) | Trouble::Storm)) {
            return Vec::new();
        }
        let operation = |op: OpId| played.run.trace.operations.get(op.0 as usize);
        let is_read = |op: OpId| operation(op).is_some_and(|operation| !operation.action.is_write());
        let judged = played.run.judge(servers);
        let found = judged.iter().filter(|verdict| {
            matches!(verdict.property, Property::NoStaleRead | Property::NoAckedWriteLost) && !self.has_likes()
        });
        let found = found.flat_map(|verdict| &verdict.violations);
        let found = found.filter_map(|violation| Some((*violation.operations.first()?, violation.at)));
        let mut all: Vec<(OpId, Tick)> = found.collect();
        for (op, at) in played.wrong.iter().filter(|(op, _)| is_read(*op)) {
            if all.iter().all(|(known, _)| known != op) {
                all.push((*op, *at));
            }
        }
        all
    }

    /// Whether people press Like, instead of writing values.
    pub fn has_likes(&self) -> bool {
        self.chances.contains(&Like)
    }

    /// Plays steps in their notation.
    ///
    /// # Errors
    /// Names the first line that is no step for these servers.
    pub fn play<P: Judged>(&self, servers: &P, steps: &str) -> Result<Played<P>, SetupError> {
        let steps = Setup::of(servers, steps)?.steps;
        Ok(self.try_out(servers, &Scenario { steps, seed: 0 }))
    }

    /// Plays a scenario, and judges it.
    pub fn try_out<P: Judged>(&self, servers: &P, scenario: &Scenario) -> Played<P> {
        let run = run(servers, &self.setup(scenario));
        let fault = run.replicas.iter().find_map(|(server, _)| P::fault(server));
        let trouble = match fault {
            Some(fault) => Some(Trouble::Program(fault.clone())),
            None => run.trace.is_cut_short.then_some(Trouble::Storm),
        };
        if trouble.is_some() {
            return Played { run, trouble, wrong: Vec::new() };
        }
        let broken = self.broken(servers, &run);
        let mut violations = broken.iter().flat_map(|verdict| &verdict.violations).peekable();
        let sentence = violations.peek().map(|first| first.sentence(&run.trace.operations));
        let trouble = sentence.map(Trouble::Broken);
        let wrong = violations.filter_map(|found| Some((*found.operations.first()?, found.at))).collect();
        Played { run, trouble, wrong }
    }

    /// The verdict, if the promise is broken.
    fn broken<P: Judged>(&self, servers: &P, run: &Run<P>) -> Option<Verdict> {
        let verdict: Option<Verdict> = match self.promise {
            Property::OneLeader => Some(one_leader::judge(&run.trace)),
            promise => run.judge(servers).into_iter().find(|verdict| verdict.property == promise),
        };
        verdict.filter(Verdict::is_violated)
    }

    /// Whether everybody gets an answer when nothing breaks: the first thing that a program has to do.
    ///
    /// # Errors
    /// Says who got none, or what else is wrong.
    pub fn answers<P: Judged>(&self, servers: &P) -> Result<(), Trouble> {
        let played = self.try_out(servers, &self.opens());
        if let Some(trouble) = played.trouble {
            return Err(trouble);
        }
        match played.run.trace.operations.iter().find(|operation| !operation.outcome.is_answer()) {
            Some(operation) => Err(Trouble::Broken(format!("{operation} got no answer from r{}", operation.replica))),
            None => Ok(()),
        }
    }
}

impl Challenge {
    /// Judges servers as the page does: everybody gets an answer when nothing breaks, and no run is found that breaks
    /// the promise. Says how many were tried.
    ///
    /// # Errors
    /// The run that breaks it, which [`Challenge::play`] plays again.
    pub fn judge<P: Judged>(&self, servers: &P) -> Result<u32, Broken> {
        self.answers(servers).map_err(|trouble| Broken(format!("{}\n{trouble}", self.opens)))?;
        let Hunted { found, n_runs, .. } = job::run(Hunt::new(self, servers.clone()));
        let Some(Find { scenario: Scenario { steps, seed }, trouble, .. }) = found else { return Ok(n_runs) };
        let luck = if seed > 0 { format!(" (with the luck of seed {seed})") } else { String::new() };
        Err(Broken(format!("{}{luck}\n{trouble}", write_steps(&steps))))
    }
}

/// A test that fails shows it as it is.
impl Debug for Broken {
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

/// The programs of a challenge.
macro_rules! program {
    ($number:literal, $kind:literal) => {
        include_str!(concat!("../ladder/", $number, "-", $kind, ".js"))
    };
}

/// All challenges, in the order in which they build on each other.
pub static LADDER: [Challenge; 8] = [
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
        opens: "0 write c0 r0 x=1;20 read c1 r1 x;30 read c2 r2 x",
        breaks: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 heal",
        chances: &[WriteAtA, Restart, Cut, Slow],
        ends: &[],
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
        opens: "0 write c0 r0 x=1;40 read c1 r1 x;50 read c2 r2 x",
        breaks: "2 write c0 r0 x=1;5 write c1 r1 x=2",
        chances: &[Write, Write, Restart, Cut, Slow],
        ends: &[],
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
        opens: "0 write c0 r0 x=1;10 write c0 r0 x=2;20 read c1 r0 x",
        breaks: "1 partition r0 | r1 r2;2 write c0 r0 x=1;5 crash r0;6 heal",
        chances: &[WriteAtA, WriteAtA, Restart, Burn, Cut, Slow],
        ends: &[],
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
        opens: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c0 r0 x=2;30 read c2 r2 x",
        breaks: "1 write c0 r0 x=1;1 hold m1;6 read c1 r1 x;9 release",
        chances: &[WriteAtA, WriteAtA, Read, Read, Read, Restart, Cut, Slow],
        ends: &[],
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
        opens: "0 write c0 r0 x=1;10 read c1 r1 x;20 write c2 r2 x=2;30 read c1 r1 x",
        breaks: "0 write c0 r0 x=1;3.5 partition r0 | r1 r2;4.5 heal;5 read c1 r1 x;10 partition r0 | r1 r2;11 read c2 r2 x",
        chances: &[Write, Write, Read, Read, Read, Read, Restart, Cut, Slow],
        ends: &[],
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
        opens: "0 increment c0 r0 likes=1;10 increment c1 r0 likes=1;20 read c2 r0 likes",
        breaks: "0 increment c0 r0 likes=1;0.5 duplicate m0;5 read c1 r0 likes",
        chances: &[Like, Like, ReadLikes, Copy, Copy, RestartA],
        ends: &[ReadLikes],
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
        opens: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaks: "1 stand r0;4 stand r1;7 write c0 r0 x=1;7 write c1 r1 x=2",
        chances: &[Stand, Stand, Write, Cut],
        ends: &[WriteEverywhere],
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
        opens: "0 stand r0;10 write c0 r0 x=1;20 write c0 r0 x=2",
        breaks: "1 stand r0;1 hold m1;4 crash r1;5 restart r1;6 stand r2;10 write c0 r0 x=1;20 write c1 r2 x=2",
        chances: &[Stand, Stand, Restart, Restart, Cut],
        ends: &[WriteEverywhere],
        has_losses: false,
        is_on_time: true,
        scope: (0, 0),
    },
];

/// A challenge by its name in links.
pub fn named(name: &str) -> Option<&'static Challenge> {
    LADDER.iter().find(|challenge| challenge.name == name)
}
