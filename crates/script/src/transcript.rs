//! A serialisable transcript of a scripted run, which the worker sends to the page.
//!
//! The page's chunk does not contain the simulator or a JavaScript engine. The transcript has the run
//! ([`RecordedRun`]), each change of a server's state, and any failure. It implements `Recording`, so every lab's
//! visualisation can show it. Times are in microseconds.

use std::fmt::Write;
use std::str::FromStr;

use faultline_model::sim::history::Operation;
use faultline_model::sim::run_file::RecordedRun;
use faultline_model::sim::scenario::Step;
use faultline_model::sim::trace::{Event, MessageRecord, Recording};
use faultline_model::sim::world::{Setup, Simulator};
use faultline_model::units::ids::{MessageId, OpId};
use faultline_model::units::tick::Tick;

use crate::challenges::{Challenge, Checkable, Failure, N_CLIENTS, Scenario};

/// The number of moments at which the servers' states are recorded. Later moments show the last recorded state.
const MOMENTS_MAX: usize = 2_000;

/// A scripted run, ready for display.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transcript {
    run: RecordedRun,
    /// Each change of a server's state, in time order.
    states: Vec<(Tick, u8, ServerState)>,
    /// The failure message, with the script line or 0.
    pub failure: Option<(u16, String)>,
    /// The violating operations, each with the time at which the violation became visible.
    pub violations: Vec<(OpId, Tick)>,
    /// Stale reads and lost acknowledged writes, each with the time at which it became visible.
    pub anomalies: Vec<(OpId, Tick)>,
    /// The script's failure in the fault-free run, if any.
    pub happy_path_failure: Option<String>,
    /// Its failure in the runs in which it must answer despite faults, if any.
    pub availability_failure: Option<String>,
    /// Whether an error or a message storm ended the run. Nothing else is checked then.
    pub is_aborted: bool,
}

/// A snapshot of a server's disk and memory, formatted for display.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ServerState {
    /// The lines of the server's card in the visualisation, such as `x=1`.
    pub card: Vec<String>,
    pub disk: String,
    pub memory: String,
}

impl Transcript {
    /// Runs a scenario and records it.
    pub fn record<P: Checkable>(challenge: &Challenge, servers: &P, scenario: &Scenario) -> Transcript {
        let checked = challenge.run_scenario(servers, scenario);
        let trace = &checked.run.trace;
        let is_aborted = matches!(checked.failure, Some(Failure::Program(_) | Failure::Storm));
        let setup = challenge.setup(&Scenario { steps: trace.steps.clone(), seed: scenario.seed });
        let failure_of = |check: fn(&Challenge, &P) -> Result<(), Failure>| {
            (!is_aborted).then(|| check(challenge, servers).err())?.map(|failure| failure.to_string())
        };
        Transcript {
            run: RecordedRun::from_trace(trace),
            states: record_states(servers, &setup, &trace.events),
            failure: checked.failure.as_ref().map(|failure| match failure {
                Failure::Program(error) => (error.line, error.text.clone()),
                other => (0, other.to_string()),
            }),
            anomalies: challenge.anomalies(&checked),
            happy_path_failure: failure_of(Challenge::check_happy_path),
            availability_failure: failure_of(Challenge::check_availability),
            is_aborted,
            violations: checked.violations,
        }
    }

    /// Returns a run in which nothing happens.
    pub fn empty(n_servers: u8) -> Transcript {
        Transcript { run: RecordedRun::empty(n_servers, N_CLIENTS), ..Transcript::default() }
    }

    /// Returns the time at which the last client got a response or timed out.
    pub fn last_answer(&self) -> Tick {
        let answers = self.run.operations().iter().filter_map(|operation| operation.returned);
        answers.max().unwrap_or(self.run.end())
    }

    /// Returns a server's state at a time.
    pub fn state_at(&self, server: u8, at: Tick) -> Option<&ServerState> {
        let until = self.states.partition_point(|(from, ..)| *from <= at);
        self.states[..until].iter().rev().find(|(_, id, _)| *id == server).map(|(.., state)| state)
    }

    /// Returns each change of a server's card in time order: the time, the server and the card's lines.
    pub fn cards(&self) -> impl Iterator<Item = (Tick, u8, &[String])> {
        self.states.iter().map(|(at, server, state)| (*at, *server, &state.card[..]))
    }

    /// Serialises the transcript: its own fields, a blank line, and then the run.
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        for (at, server, ServerState { card, disk, memory }) in &self.states {
            let card = single_line(&card.join("\r"));
            let _ = writeln!(text, "k {} {server} {card}\t{}\t{}", at.0, single_line(disk), single_line(memory));
        }

        if let Some((line_number, failure)) = &self.failure {
            let _ = writeln!(text, "! {line_number} {}", single_line(failure));
        }
        if let Some(happy_path_failure) = &self.happy_path_failure {
            let _ = writeln!(text, "? {}", single_line(happy_path_failure));
        }
        if let Some(availability_failure) = &self.availability_failure {
            let _ = writeln!(text, "a {}", single_line(availability_failure));
        }
        if self.is_aborted {
            text += "x \n";
        }

        for (op, at) in &self.violations {
            let _ = writeln!(text, "w {} {}", op.0, at.0);
        }
        for (op, at) in &self.anomalies {
            let _ = writeln!(text, "g {} {}", op.0, at.0);
        }
        text + "\n" + &self.run.to_text()
    }

    /// Parses a transcript. Returns `None` if it is malformed.
    pub fn from_text(text: &str) -> Option<Transcript> {
        let (header, run) = match text.strip_prefix('\n') {
            Some(run) => ("", run),
            None => text.split_once("\n\n")?,
        };
        let mut transcript = Transcript { run: RecordedRun::from_text(run).ok()?, ..Transcript::default() };
        for line in header.lines() {
            transcript.parse_line(line)?;
        }
        Some(transcript)
    }

    fn parse_line(&mut self, line: &str) -> Option<()> {
        let (kind, rest) = line.split_once(' ')?;
        match kind {
            "?" => self.happy_path_failure = Some(rest.into()),
            "a" => self.availability_failure = Some(rest.into()),
            "x" => self.is_aborted = true,
            "k" => {
                let mut fields = rest.splitn(3, ' ');
                let at = Tick(parse_field(fields.next())?);
                let server = parse_field(fields.next())?;
                let mut parts = fields.next()?.split('\t');
                let card = parts.next()?.split('\r').filter(|line| !line.is_empty()).map(String::from).collect();
                let disk = parts.next()?.into();
                let memory = parts.next()?.into();
                self.states.push((at, server, ServerState { card, disk, memory }));
            }
            "!" => {
                let (line, failure) = rest.split_once(' ')?;
                self.failure = Some((line.parse().ok()?, failure.into()));
            }
            "w" => self.violations.push(parse_op_and_time(rest)?),
            "g" => self.anomalies.push(parse_op_and_time(rest)?),
            _ => return None,
        }
        Some(())
    }
}

/// Runs `setup` again, and returns each change of a server's state at the times of its `events`.
fn record_states<P: Checkable>(servers: &P, setup: &Setup, events: &[Event]) -> Vec<(Tick, u8, ServerState)> {
    let mut times: Vec<Tick> = [Tick::ZERO].into_iter().chain(events.iter().map(|event| event.at)).collect();
    times.dedup();
    let mut world = Simulator::new(servers, setup);
    let mut states = Vec::new();
    let mut last = vec![None; usize::from(setup.n_replicas)];
    for at in times.into_iter().take(MOMENTS_MAX) {
        world.advance(at);
        for ((server, is_up), (id, last)) in world.replicas().zip((0..).zip(&mut last)) {
            let mut state = servers.inspect(server);
            if !is_up {
                state.memory.clear();
            }
            if last.as_ref() != Some(&state) {
                states.push((at, id, state.clone()));
                *last = Some(state);
            }
        }
    }
    states
}

/// Replaces newlines and tabs with spaces.
fn single_line(text: &str) -> String {
    text.replace(['\n', '\t'], " ")
}

/// Parses an operation id and a time.
fn parse_op_and_time(text: &str) -> Option<(OpId, Tick)> {
    let (op, at) = text.split_once(' ')?;
    Some((OpId(op.parse().ok()?), Tick(at.parse().ok()?)))
}

fn parse_field<T: FromStr>(word: Option<&str>) -> Option<T> {
    word?.parse().ok()
}

impl Recording for Transcript {
    fn events(&self) -> &[Event] {
        self.run.events()
    }

    fn messages(&self) -> &[MessageRecord] {
        self.run.messages()
    }

    fn operations(&self) -> &[Operation] {
        self.run.operations()
    }

    fn steps(&self) -> &[Step] {
        self.run.steps()
    }

    fn n_replicas(&self) -> u8 {
        self.run.n_replicas()
    }

    fn n_clients(&self) -> u8 {
        self.run.n_clients()
    }

    fn end(&self) -> Tick {
        self.run.end()
    }

    fn is_cut_short(&self) -> bool {
        self.run.is_cut_short()
    }

    fn label(&self, message: MessageId) -> String {
        self.run.label(message)
    }

    fn sentence(&self, event: &Event) -> String {
        self.run.sentence(event)
    }

    fn fingerprint(&self) -> String {
        self.run.fingerprint()
    }
}
