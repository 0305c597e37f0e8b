//! Servers written in JavaScript, as a protocol of the simulator.
//!
//! The server API is itself JavaScript ([`RUNTIME`]), so it is the same on every [`Engine`]: `faultline-quickjs`
//! natively, and QuickJS compiled to WebAssembly in the browser. Each event goes in as a line of tab-separated fields,
//! and each effect comes out as one:
//!
//! ```text
//! load     servers  source                             send    recipients (a bit mask)  envelope
//! start    server  now  seed       (or restart)        answer  request  client  value
//! request  server  now  request  client  name  args    timer   id  milliseconds         (and cancel  id)
//! message  server  now  from  envelope                 lead    term                     (and follow)
//! timer    server  now  id                             log     text
//! stand    server  now                                 error   text  stack
//! inspect  server  now                                 state   disk  memory  card lines
//! ```
//!
//! An envelope is the message's kind, its client request, the id of its `ask` and its payload.
//!
//! A server's state lives in the engine, because closures cannot be copied out of it. So a cluster runs one scenario at
//! a time, and a cloned server is not a snapshot.

mod errors;

use std::cell::OnceCell;
use std::fmt;
use std::rc::Rc;

use faultline_model::protocols::version::VersionVector;
use faultline_model::sim::cluster::Cluster;
use faultline_model::sim::history::{Command, Outcome, ReadValue, Value};
use faultline_model::sim::protocol::{Answer, Outbox, Protocol, Request, StoredValue};
use faultline_model::units::ids::OpId;
use faultline_model::units::tick::Tick;

use crate::challenges::{Challenge, Checkable, Writers};
use crate::error::ScriptError;
use crate::transcript::ServerState;

/// The script that an [`Engine`] evaluates first, in strict mode. Its value has the functions `enter`, `resume` and
/// `trackRejection`.
pub const RUNTIME: &str = include_str!("runtime.js");
/// The maximum length of a program, in bytes.
const LENGTH_MAX: usize = 30_000;
/// The maximum number of interrupt polls in one [`Engine::call`]. QuickJS polls after every 10,000 jumps and calls.
pub const POLLS_MAX: u32 = 100;
/// The engine's heap limit, in bytes.
pub const MEMORY_MAX: usize = 16 << 20;

/// A server's budgets for a whole run, in interrupt polls and in events.
const RUN_POLLS_MAX: u32 = 400;
const RUN_CALLS_MAX: u32 = 30_000;
/// The number of `console.log` lines that are kept per server and run.
const LOGS_MAX: u32 = 300;

/// A JavaScript engine that has evaluated [`RUNTIME`] and reports unhandled rejections to it.
pub trait Engine {
    /// Calls `enter(input)`. Then runs the pending jobs and calls `resume()`, until that returns a string.
    ///
    /// # Errors
    /// Returns the text of an exception that escaped, a newline and its stack trace. Exceeding [`POLLS_MAX`] is an
    /// `InternalError: interrupted`. The engine is unusable afterwards.
    fn call(&self, input: &str) -> Result<String, String>;

    /// Returns the number of interrupt polls in the last call.
    fn n_polls(&self) -> u32;
}

/// A cluster whose servers all run the same JavaScript program.
#[derive(Clone)]
pub struct JsCluster {
    engine: Rc<dyn Engine>,
    source: Rc<str>,
    /// The error that left the engine unusable. Every later call fails with it.
    fatal_error: Rc<OnceCell<ScriptError>>,
    n_servers: u8,
    writers: Writers,
}

/// The part of a server's state that is outside the engine.
#[derive(Clone, Debug, Default)]
pub struct Server {
    id: u8,
    has_started: bool,
    has_accepted_write: bool,
    /// Timers that were cancelled but are still in the simulator's queue.
    cancelled_timers: Vec<u32>,
    n_calls: u32,
    n_polls: u32,
    n_logs: u32,
    error: Option<ScriptError>,
}

/// A message between servers, as its envelope.
#[derive(Clone, Debug)]
pub struct Message(Rc<str>);

impl JsCluster {
    /// Compiles a program on an unused engine, with a challenge's number of servers and its rule for writers.
    ///
    /// # Errors
    /// Returns the first syntax error.
    pub fn new(source: &str, challenge: &Challenge, engine: Rc<dyn Engine>) -> Result<JsCluster, ScriptError> {
        if source.len() > LENGTH_MAX {
            let text = format!("The program has {} bytes, and the limit is {LENGTH_MAX}. Shorten it.", source.len());
            return Err(ScriptError::new(0, text));
        }
        let Challenge { n_servers, writers, .. } = *challenge;
        let cluster = JsCluster { engine, source: source.into(), fatal_error: Rc::default(), n_servers, writers };
        let output = cluster.call(&format!("load\t{n_servers}\t{source}"))?;
        match output.strip_prefix("error\t") {
            Some(exception) => Err(cluster.error(exception, '\t')),
            None => Ok(cluster),
        }
    }

    fn error(&self, exception: &str, separator: char) -> ScriptError {
        let (text, stack) = exception.split_once(separator).unwrap_or((exception, ""));
        errors::from_exception(text, stack, &self.source)
    }

    fn call(&self, input: &str) -> Result<String, ScriptError> {
        if let Some(error) = self.fatal_error.get() {
            return Err(error.clone());
        }
        self.engine
            .call(input)
            .map_err(|exception| self.fatal_error.get_or_init(|| self.error(&exception, '\n')).clone())
    }

    /// Passes an event to a server and applies its effects. An error stops the server for the rest of the run.
    fn handle(&self, server: &mut Server, event: &str, fields: fmt::Arguments, out: &mut Outbox<Self>) {
        if server.error.is_some() {
            return;
        }
        let result = self.call(&format!("{event}\t{}\t{}\t{fields}", server.id, out.clock.0 / 1_000));
        let result = result.and_then(|output| output.lines().try_for_each(|effect| self.apply(server, effect, out)));
        server.n_calls += 1;
        server.n_polls += self.engine.n_polls();
        if let Err(error) = result.and_then(|()| server.check_budget()) {
            out.note(format!("stops. {error}"));
            server.error = Some(error);
        }
    }

    fn apply(&self, server: &mut Server, effect: &str, out: &mut Outbox<Self>) -> Result<(), ScriptError> {
        let (name, rest) = split_field(effect);
        let (first, second) = split_field(rest);
        let number = |text: &str| text.parse::<u32>().unwrap_or(0);
        match name {
            "send" => {
                let mask = number(first);
                let message = Message(second.into());
                (0..self.n_servers).filter(|to| mask >> to & 1 == 1).for_each(|to| out.send(to, message.clone()));
            }
            "answer" => {
                let (client, value) = split_field(second);
                out.answer(number(client) as u8, answer(OpId(number(first)), value));
            }
            // A background timer, so that periodic gossip does not keep the run alive for ever.
            "timer" => out.background(Tick::from_millis(u64::from(number(second))), number(first)),
            "cancel" => server.cancelled_timers.push(number(first)),
            "lead" => out.lead(number(first) as u16),
            "follow" => out.follow(),
            "log" => server.log(rest, out),
            _ => return Err(self.error(rest, '\t')),
        }
        Ok(())
    }
}

impl Server {
    fn log(&mut self, text: &str, out: &mut Outbox<JsCluster>) {
        self.n_logs += 1;
        match self.n_logs {
            ..LOGS_MAX => out.note(text.to_owned()),
            LOGS_MAX => out.note("(further output is not shown)".to_owned()),
            _ => {}
        }
    }

    fn check_budget(&self) -> Result<(), ScriptError> {
        if self.n_polls > RUN_POLLS_MAX || self.n_calls > RUN_CALLS_MAX {
            return Err(ScriptError::new(0, "The server has used up its CPU budget. What does it do again and again?"));
        }
        Ok(())
    }
}

fn split_field(text: &str) -> (&str, &str) {
    text.split_once('\t').unwrap_or((text, ""))
}

/// Builds a response. JavaScript values carry no provenance, so the judge attributes them to writes afterwards.
fn answer(op: OpId, value: &str) -> Answer {
    let value = value.parse().map(Value::Number).or_else(|_| value.parse().map(Value::Word));
    let seen = value.into_iter().map(|value| ReadValue { value, write: op }).collect();
    Answer { op, outcome: Outcome::Done(seen), context: VersionVector::default() }
}

impl Protocol for JsCluster {
    type Message = Message;
    type Note = String;
    type Timer = u32;
    type Replica = Server;

    fn replica(&self, id: u8) -> Server {
        Server { id, ..Server::default() }
    }

    fn on_start(&self, server: &mut Server, out: &mut Outbox<Self>) {
        let event = if std::mem::replace(&mut server.has_started, true) { "restart" } else { "start" };
        let seed = out.draw(1 << 31);
        self.handle(server, event, format_args!("{seed}"), out);
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let Request { op: OpId(op), client, key, action, .. } = request;
        if action.is_write() {
            if !self.writers.accept(server.id, server.has_accepted_write) {
                return;
            }
            server.has_accepted_write = true;
        }
        let (name, argument) = match action {
            Command::Read => ("read", String::new()),
            Command::Write(Value::Number(number)) => ("write", format!(",{number}")),
            Command::Write(text) => ("write", format!(",\"{text}\"")),
            Command::Increment(by) => ("increment", format!(",{by}")),
            Command::Add(word) => ("add", format!(",\"{word}\"")),
            Command::Withdraw(amount) => ("withdraw", format!(",{amount}")),
        };
        self.handle(server, "request", format_args!("{op}\t{client}\t{name}\t[\"{key}\"{argument}]"), out);
    }

    fn on_message(&self, server: &mut Server, from: u8, Message(envelope): &Message, out: &mut Outbox<Self>) {
        self.handle(server, "message", format_args!("{from}\t{envelope}"), out);
    }

    fn on_timer(&self, server: &mut Server, id: u32, out: &mut Outbox<Self>) {
        match server.cancelled_timers.iter().position(|cancelled| *cancelled == id) {
            Some(index) => drop(server.cancelled_timers.swap_remove(index)),
            None => self.handle(server, "timer", format_args!("{id}"), out),
        }
    }

    fn on_stand(&self, server: &mut Server, out: &mut Outbox<Self>) {
        self.handle(server, "stand", format_args!(""), out);
    }

    /// The engine discards the volatile state at the restart.
    fn on_crash(&self, server: &mut Server) {
        server.cancelled_timers.clear();
    }

    /// Returns nothing, because the judge relies on reads and not on how a program stores its data.
    fn holdings(&self, _: &Server) -> Vec<StoredValue> {
        Vec::new()
    }
}

impl Cluster for JsCluster {
    fn n_replicas(&self) -> u8 {
        self.n_servers
    }
}

impl Checkable for JsCluster {
    fn error(server: &Server) -> Option<&ScriptError> {
        server.error.as_ref()
    }

    fn n_calls(server: &Server) -> u32 {
        server.n_calls
    }

    fn inspect(&self, server: &Server) -> ServerState {
        let output = self.call(&format!("inspect\t{}\t0", server.id)).unwrap_or_default();
        let state = output.lines().find_map(|line| line.strip_prefix("state\t")).unwrap_or_default();
        let mut fields = state.split('\t').map(str::to_owned);
        let disk = fields.next().unwrap_or_default();
        let memory = fields.next().unwrap_or_default();
        ServerState { card: fields.collect(), disk, memory }
    }
}

/// The first word is the message kind, from which the visualisation picks its style.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let kind = split_field(&self.0).0;
        let payload = self.0.rsplit('\t').next().unwrap_or_default();
        write!(f, "{kind} {}", payload.replace("\":", ": ").replace(",\"", ", ").replace('"', ""))
    }
}
