//! A serialisable transcript of a scripted run, which the worker sends to the page.
//!
//! The page's chunk does not contain the interpreter. The transcript has the run ([`Recorded`]), each change of a
//! server's state, and any failure. It implements `Recording`, so every lab's visualisation can show it. Times are in
//! microseconds.

use std::fmt::Write;
use std::str::FromStr;

use faultline_model::history::Operation;
use faultline_model::ids::{MessageId, OpId};
use faultline_model::run_file::Recorded;
use faultline_model::scenario::Step;
use faultline_model::tick::Tick;
use faultline_model::trace::{Event, Journey, Recording};
use faultline_model::world::World;

use crate::challenges::{Challenge, N_PEOPLE, N_SERVERS, Scenario, Trouble};
use crate::runtime::{Scripted, Server};
use crate::value::Value;

/// The maximum number of lines on a server's card.
const CARD_MAX: usize = 3;

/// A scripted run, ready for display.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Transcript {
    run: Recorded,
    /// Each change of a server's state, in time order.
    kept: Vec<(Tick, u8, Kept)>,
    /// The failure message, with the script line or 0.
    pub trouble: Option<(u16, String)>,
    /// The violating operations, each with the time at which the violation became visible.
    pub wrong: Vec<(OpId, Tick)>,
    /// Stale reads and lost acknowledged writes, each with the time at which it became visible.
    pub wronged: Vec<(OpId, Tick)>,
    /// The script's failure in the fault-free run, if any.
    pub silence: Option<String>,
}

/// A snapshot of a server's disk and memory, formatted for display.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Kept {
    /// The lines of the server's card in the visualisation, such as `x=1`.
    pub card: Vec<String>,
    pub disk: String,
    pub memory: String,
}

impl Transcript {
    /// Runs a scenario and records it.
    pub fn of(challenge: &Challenge, servers: &Scripted, scenario: &Scenario) -> Transcript {
        let played = challenge.try_out(servers, scenario);
        let wronged = challenge.wronged(servers, &played);
        let trace = &played.run.trace;
        let mut kept = Vec::new();
        let setup = challenge.setup(scenario);
        let mut world = World::new(servers, &setup);
        let mut times: Vec<Tick> = trace.events.iter().map(|event| event.at).collect();
        times.insert(0, Tick::ZERO);
        times.dedup();
        let mut last = vec![None; usize::from(setup.n_replicas)];
        for at in times {
            world.advance(at);
            for ((server, _), (number, last)) in world.replicas().zip((0..).zip(&mut last)) {
                let now = Kept::of(server);
                if last.as_ref() != Some(&now) {
                    kept.push((at, number, now.clone()));
                    *last = Some(now);
                }
            }
        }
        let trouble = played.trouble.map(|trouble| match trouble {
            Trouble::Program(fault) => (fault.line, fault.text),
            other => (0, other.to_string()),
        });
        let silence = challenge.answers(servers).err().map(|trouble| trouble.to_string());
        Transcript { run: Recorded::of_trace(trace), kept, trouble, wrong: played.wrong, wronged, silence }
    }

    /// Returns an empty run with three servers and three clients.
    pub fn empty() -> Transcript {
        Transcript { run: Recorded::empty(N_SERVERS, N_PEOPLE), ..Transcript::default() }
    }

    /// Returns the time at which the last client got a response or timed out.
    pub fn last_answer(&self) -> Tick {
        let answers = self.run.operations().iter().filter_map(|operation| operation.returned);
        answers.max().unwrap_or(self.run.end())
    }

    /// Returns a server's state at a time.
    pub fn kept(&self, server: u8, at: Tick) -> Option<&Kept> {
        let until = self.kept.partition_point(|(from, ..)| *from <= at);
        self.kept[..until].iter().rev().find(|(_, of, _)| *of == server).map(|(.., kept)| kept)
    }

    /// Serialises the transcript: its own fields, a blank line, and then the run.
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        for (at, server, Kept { card, disk, memory }) in &self.kept {
            let _ = writeln!(text, "k {} {server} {}\t{}\t{}", at.0, line(&card.join("\r")), line(disk), line(memory));
        }
        if let Some((line_number, trouble)) = &self.trouble {
            let _ = writeln!(text, "! {line_number} {}", line(trouble));
        }
        if let Some(silence) = &self.silence {
            let _ = writeln!(text, "? {}", line(silence));
        }
        for (op, at) in &self.wrong {
            let _ = writeln!(text, "w {} {}", op.0, at.0);
        }
        for (op, at) in &self.wronged {
            let _ = writeln!(text, "g {} {}", op.0, at.0);
        }
        text + "\n" + &self.run.to_text()
    }

    /// Parses a transcript. Returns `None` if it is malformed.
    pub fn from_text(text: &str) -> Option<Transcript> {
        let (own, run) = match text.strip_prefix('\n') {
            Some(run) => ("", run),
            None => text.split_once("\n\n")?,
        };
        let mut transcript = Transcript { run: Recorded::from_text(run).ok()?, ..Transcript::default() };
        for line in own.lines() {
            transcript.take(line)?;
        }
        Some(transcript)
    }

    fn take(&mut self, line: &str) -> Option<()> {
        let (kind, rest) = line.split_once(' ')?;
        match kind {
            "?" => self.silence = Some(rest.into()),
            "k" => {
                let mut words = rest.splitn(3, ' ');
                let (at, server) = (Tick(read(words.next())?), read(words.next())?);
                let mut parts = words.next()?.split('\t');
                let card = parts.next()?.split('\r').filter(|line| !line.is_empty()).map(String::from).collect();
                let (disk, memory) = (parts.next()?.into(), parts.next()?.into());
                self.kept.push((at, server, Kept { card, disk, memory }));
            }
            "!" => {
                let (line, trouble) = rest.split_once(' ')?;
                self.trouble = Some((line.parse().ok()?, trouble.into()));
            }
            "w" => self.wrong.push(request(rest)?),
            "g" => self.wronged.push(request(rest)?),
            _ => return None,
        }
        Some(())
    }
}

impl Kept {
    fn of(server: &Server) -> Kept {
        let [disk, memory] = server.keeps();
        let mut card = Vec::new();
        if let Value::Record(disk) = disk {
            for (name, held) in &disk.parts {
                match held {
                    Value::Record(copy) => card.extend(copy.parts.get("value").map(|value| format!("{name}={value}"))),
                    Value::List(_) => {}
                    held => card.push(format!("{name}={held}")),
                }
            }
        }
        card.truncate(CARD_MAX);
        Kept { card, disk: disk.to_string(), memory: memory.to_string() }
    }
}

/// Replaces newlines and tabs with spaces.
fn line(text: &str) -> String {
    text.replace(['\n', '\t'], " ")
}

/// Parses an operation id and a time.
fn request(text: &str) -> Option<(OpId, Tick)> {
    let (op, at) = text.split_once(' ')?;
    Some((OpId(op.parse().ok()?), Tick(at.parse().ok()?)))
}

fn read<T: FromStr>(word: Option<&str>) -> Option<T> {
    word?.parse().ok()
}

impl Recording for Transcript {
    fn events(&self) -> &[Event] {
        self.run.events()
    }

    fn journeys(&self) -> &[Journey] {
        self.run.journeys()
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::challenges::LADDER;
    use faultline_model::scenario::parse_steps;

    #[test]
    fn a_run_is_the_same_after_it_was_text() {
        for challenge in &LADDER {
            let servers = challenge.servers(challenge.starter).expect("a program");
            let scenario = Scenario { steps: parse_steps(challenge.breaks()).0, seed: 0 };
            let transcript = Transcript::of(challenge, &servers, &scenario);
            let read = Transcript::from_text(&transcript.to_text()).expect("it is a run");
            assert_eq!(read, transcript, "{}", challenge.name);
            let trace = challenge.try_out(&servers, &scenario).run.trace;
            assert_eq!((read.fingerprint(), read.story()), (trace.fingerprint(), trace.story()));
        }
    }
}
