//! The script runtime: implements the simulator's `Protocol` by calling a script's handlers, so that the checks and
//! searches work on scripts too.
//!
//! A script defines a handler for each kind of event:
//!
//! | handler | called when |
//! |---|---|
//! | `write(key, value)`, `read(key)`, `increment(key, by)` | a client sends this server a request |
//! | `message(m, from)` | a message arrives from another server |
//! | `start()` | the server starts, or restarts after a crash |
//! | `stand()` | the server should stand for election |
//!
//! `reply` responds to the caller, even later from a callback of `ask` or `after`, because each call carries the request
//! that caused it. `ask` counts only the servers that reply, so a vote needs no explicit "no".

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::rc::Rc;

use faultline_model::cluster::Cluster;
use faultline_model::history::{self, Command, Outcome, Seen};
use faultline_model::ids::{OpId, Word};
use faultline_model::maths::latency::Leg;
use faultline_model::protocol::{Answer, Holding, Origin, Outbox, Protocol, Request};
use faultline_model::tick::Tick;
use faultline_model::version::VersionVector;

use crate::ast::Program;
use crate::challenges::Judged;
use crate::error::{Fault, Sound, fault};
use crate::interpreter::{EFFECTS_MAX, Effect, Scene, Turn, letter};
use crate::parse::parse;
use crate::value::{SIZE_MAX, Then, Value, Whole};

/// The maximum number of interpreter steps per server in a run.
const STEPS_MAX: u32 = 400_000;
/// The maximum number of pending timers, and of pending `ask` calls, per server.
const OPEN_MAX: usize = 50;

/// The handlers that the simulator calls.
const HANDLERS: [&str; 8] = ["write", "read", "increment", "add", "withdraw", "message", "start", "stand"];

/// The writes that a cluster accepts. Some guarantees assume a single writer, so other writes get no response.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Writers {
    #[default]
    All,
    /// Only writes sent to server A.
    OnlyAtA,
    /// Only the first write sent to server A.
    OnceAtA,
}

/// A cluster whose servers all run the same script.
#[derive(Clone, Debug)]
pub struct Scripted {
    program: Rc<Program>,
    n_servers: u8,
    pub writers: Writers,
}

/// The state of one scripted server.
#[derive(Clone)]
pub struct Server {
    id: u8,
    disk: Value,
    memory: Value,
    questions: Vec<Question>,
    n_asked: u32,
    n_timers: usize,
    n_steps: u32,
    /// For each write that this server accepted, the writes that it was based on.
    origins: Vec<(OpId, Vec<OpId>)>,
    /// The error that stopped the script, if any.
    fault: Option<Fault>,
}

/// An `ask` call that is waiting for replies.
#[derive(Clone, Debug)]
struct Question {
    id: u32,
    n_needed: usize,
    replies: Vec<Value>,
    /// A bit mask of the servers that have replied.
    heard: u32,
    then: Rc<Whole<Then>>,
    cause: Cause,
}

/// The request on whose behalf a handler runs, and where its reply goes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Cause {
    asker: Asker,
    request: Option<OpId>,
}

/// The recipient of `reply`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum Asker {
    #[default]
    Nobody,
    /// A client, and how to interpret the reply.
    Person(u8, Reading),
    Server(u8, u32),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum Reading {
    /// An acknowledgement.
    Done,
    Value,
    /// The counter after an increment, with the amount added and the write that it was added to.
    Sum(u32, Option<OpId>),
}

#[derive(Clone, Debug)]
pub struct Message {
    kind: MessageKind,
    what: Value,
    request: Option<OpId>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum MessageKind {
    Told,
    Asked(u32),
    Replied(u32),
}

#[derive(Clone, Debug)]
pub struct Timer {
    then: Rc<Whole<Then>>,
    cause: Cause,
}

/// Messages that a server has sent to itself and not yet handled.
type Own = VecDeque<Message>;

impl Scripted {
    /// Compiles a script into a cluster of `n_servers`.
    ///
    /// # Errors
    /// Returns the first error in the script, with its line and fix.
    pub fn new(source: &str, n_servers: u8) -> Result<Scripted, Fault> {
        let program = parse(source).map_err(|fault| *fault)?;
        let program = checked(program).map_err(|fault| *fault)?;
        Ok(Scripted { program: program.into(), n_servers, writers: Writers::All })
    }

    /// Returns the index of a named function.
    fn function(&self, name: &str) -> Option<u16> {
        self.program.functions.iter().position(|function| &*function.name == name).map(|place| place as u16)
    }

    /// Calls a function, applies its effects, and then handles the messages that the server sent to itself.
    fn call(
        &self,
        server: &mut Server,
        called: (u16, &[Value]),
        given: Vec<Value>,
        cause: Cause,
        out: &mut Outbox<Self>,
    ) {
        let mut own = Own::new();
        self.call_once(server, called, given, cause, out, &mut own);
        self.take_own(server, own, out);
    }

    fn handle(&self, server: &mut Server, name: &str, given: Vec<Value>, cause: Cause, out: &mut Outbox<Self>) {
        if let Some(function) = self.function(name) {
            self.call(server, (function, &[]), given, cause, out);
        }
    }

    fn take_own(&self, server: &mut Server, mut own: Own, out: &mut Outbox<Self>) {
        for _ in 0..EFFECTS_MAX {
            let Some(message) = own.pop_front() else { return };
            self.take(server, server.id, message, out, &mut own);
        }
        server.stop(Fault::new(0, "A server sends messages to itself without an end."), out);
    }

    fn call_once(
        &self,
        server: &mut Server,
        (function, remembers): (u16, &[Value]),
        given: Vec<Value>,
        cause: Cause,
        out: &mut Outbox<Self>,
        own: &mut Own,
    ) {
        if server.fault.is_some() {
            return;
        }
        let scene = Scene {
            me: server.id,
            n_servers: self.n_servers,
            now: (out.clock.0 / 1_000) as i64,
            request: cause.request.map_or(Value::Nothing, |request| Value::text(request.to_string())),
        };
        let mut turn = Turn {
            program: &self.program,
            scene: &scene,
            disk: std::mem::take(&mut server.disk),
            memory: std::mem::take(&mut server.memory),
            effects: Vec::new(),
            n_steps: 0,
            depth: 0,
        };
        let ended = turn.call(function, given, remembers);
        let Turn { disk, memory, effects, n_steps, .. } = turn;
        (server.disk, server.memory) = (disk, memory);
        server.n_steps += n_steps;
        let line = self.program.functions.get(usize::from(function)).map_or(0, |function| function.line);
        let done = ended.and_then(|_| server.check(&effects, line));
        if let Err(fault) = done {
            return server.stop(*fault, out);
        }
        for effect in effects {
            self.carry_out(server, effect, cause, out, own);
        }
        // Drop the oldest `ask` calls, which are unlikely to get further replies.
        let n_old = server.questions.len().saturating_sub(OPEN_MAX);
        server.questions.drain(..n_old);
    }

    fn carry_out(&self, server: &mut Server, effect: Effect, cause: Cause, out: &mut Outbox<Self>, own: &mut Own) {
        let request = cause.request;
        let mut post = |to: u8, message: Message| match to == server.id {
            true => own.push_back(message),
            false => out.send(to, message),
        };
        match effect {
            Effect::Reply(payload, line) => match cause.asker {
                Asker::Nobody => {}
                Asker::Server(to, question) => {
                    post(to, Message { kind: MessageKind::Replied(question), what: payload, request })
                }
                Asker::Person(person, reading) => match answer(request.unwrap_or(OpId(0)), reading, &payload) {
                    Ok(answer) => out.answer(person, answer),
                    Err(text) => server.stop(Fault::new(line, text), out),
                },
            },
            Effect::Send(whom, payload) => {
                whom.into_iter()
                    .for_each(|to| post(to, Message { kind: MessageKind::Told, what: payload.clone(), request }));
            }
            Effect::Ask { whom, what, n_needed, then } => {
                server.n_asked += 1;
                let id = server.n_asked;
                server.questions.push(Question { id, n_needed, replies: Vec::new(), heard: 0, then, cause });
                let kind = MessageKind::Asked(id);
                whom.into_iter().for_each(|to| post(to, Message { kind, what: what.clone(), request }));
            }
            // A background timer, so that periodic gossip does not keep the run alive for ever.
            Effect::After(pause, then) => {
                server.n_timers += 1;
                out.background(Tick(pause * 1_000), Timer { then, cause });
            }
            Effect::Lead(term) => out.lead(term),
            Effect::Follow => out.follow(),
            Effect::Say(text) => out.note(text),
        }
    }

    /// Handles a message, possibly from the server itself.
    fn take(&self, server: &mut Server, from: u8, message: Message, out: &mut Outbox<Self>, own: &mut Own) {
        let Message { kind, what, request } = message;
        let asker = match kind {
            MessageKind::Replied(question) => return self.take_reply(server, from, question, what, out, own),
            MessageKind::Asked(question) => Asker::Server(from, question),
            MessageKind::Told => Asker::Nobody,
        };
        if let Some(function) = self.function("message") {
            let given = vec![what.fresh(), letter(from)];
            self.call_once(server, (function, &[]), given, Cause { asker, request }, out, own);
        }
    }

    fn take_reply(&self, server: &mut Server, from: u8, id: u32, reply: Value, out: &mut Outbox<Self>, own: &mut Own) {
        let Some(place) = server.questions.iter().position(|question| question.id == id) else { return };
        let question = &mut server.questions[place];
        // Ignore duplicate replies.
        if question.heard >> from & 1 == 1 {
            return;
        }
        question.heard |= 1 << from;
        let write = question.cause.request;
        if let (Some(found), Some(origin)) = (source(&reply), server.origins.iter_mut().find(|it| Some(it.0) == write))
            && origin.0 != found
        {
            origin.1.push(found);
        }
        question.replies.push(reply);
        if question.replies.len() >= question.n_needed {
            let Question { replies, then, cause, .. } = server.questions.remove(place);
            match Value::list(replies) {
                Ok(replies) => {
                    let called = (then.parts.function, &then.parts.remembers[..]);
                    self.call_once(server, called, vec![replies], cause, out, own);
                }
                Err(_) => server.stop(Fault::new(0, "The replies are too large together. Send less."), out),
            }
        }
    }

    /// Returns whether [`Writers`] allows a write at this server.
    fn is_let_in(&self, server: &Server) -> bool {
        match self.writers {
            Writers::All => true,
            Writers::OnlyAtA => server.id == 0,
            Writers::OnceAtA => server.id == 0 && server.origins.is_empty(),
        }
    }
}

/// Rejects a script that defines no handler.
fn checked(program: Program) -> Sound<Program> {
    let names = || program.functions.iter().map(|function| &*function.name);
    if !names().any(|name| HANDLERS.contains(&name)) {
        return fault(0, "The servers do nothing yet. Begin with: function read(key) { reply(disk[key]) }");
    }
    Ok(program)
}

impl Server {
    /// Returns the error that stopped the script, if any.
    pub fn fault(&self) -> Option<&Fault> {
        self.fault.as_ref()
    }

    /// Returns the server's disk and memory.
    pub fn keeps(&self) -> [&Value; 2] {
        [&self.disk, &self.memory]
    }

    /// Checks the server's resource limits after a call to the function on `line`.
    fn check(&self, effects: &[Effect], line: u16) -> Sound<()> {
        let n_timers = self.n_timers + effects.iter().filter(|effect| matches!(effect, Effect::After(..))).count();
        if self.disk.size() + self.memory.size() > SIZE_MAX {
            return fault(line, format!("The server keeps more than {SIZE_MAX} things. What can it forget?"));
        }
        if n_timers > OPEN_MAX {
            let text = format!("More than {OPEN_MAX} timers run at once. Does each of them start several new ones?");
            return fault(line, text);
        }
        match self.n_steps > STEPS_MAX {
            true => fault(line, "The server has worked too much in this run. What does it do again and again?"),
            false => Ok(()),
        }
    }

    fn stop(&mut self, fault: Fault, out: &mut Outbox<Scripted>) {
        out.note(format!("stops. {fault}"));
        self.fault = Some(fault);
    }
}

/// Prints the state that determines future behaviour. The search hashes this output.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Server { disk, memory, questions, origins, fault, .. } = self;
        write!(f, "{disk:?}{memory:?}{questions:?}{origins:?}{}", fault.is_some())
    }
}

/// Returns the request that wrote a value: a number or string, or a record's `value` field.
fn source(value: &Value) -> Option<OpId> {
    value.source().or_else(|| value.part(&Value::text("value")).source())
}

/// Converts a script value to one that clients and checks understand. `nothing` becomes `None`.
fn known(value: &Value) -> Result<Option<history::Value>, String> {
    match value {
        Value::Nothing => Ok(None),
        Value::Number(number, _) => Ok(Some(history::Value::Number(*number))),
        Value::Text(text, _) => match text.parse::<Word>() {
            Ok(word) => Ok(Some(history::Value::Word(word))),
            Err(_) => Err(format!("A reader wants the value that was written, and got \"{text}\".")),
        },
        Value::Record(record) if record.parts.contains_key("value") => {
            Err("A reader got a whole record. Reply with its value: reply(copy.value).".into())
        }
        other => Err(format!("A reader wants the value that was written, and got {}.", other.kind())),
    }
}

fn answer(op: OpId, reading: Reading, reply: &Value) -> Result<Answer, String> {
    let seen = |value: history::Value, write: Option<OpId>| vec![Seen { value, write: write.unwrap_or(op) }];
    let seen = match (reading, reply) {
        (Reading::Done, _) => Vec::new(),
        (Reading::Value, reply) => known(reply)?.map_or_else(Vec::new, |value| seen(value, reply.source())),
        // The checks need the value before the increment.
        (Reading::Sum(by, before), Value::Number(sum, _)) => match sum - i64::from(by) {
            0 => Vec::new(),
            old => seen(history::Value::Number(old), before),
        },
        (Reading::Sum(..), _) => return Err("Reply with the new number: reply(disk[key]).".into()),
    };
    Ok(Answer { op, outcome: Outcome::Done(seen), context: VersionVector::default() })
}

/// Converts a written value to a script value, tagged with its request.
fn given(value: &history::Value, op: OpId) -> Value {
    match value {
        history::Value::Number(number) => Value::Number(*number, Some(op)),
        other => Value::Text(other.to_string().into(), Some(op)),
    }
}

impl Protocol for Scripted {
    type Message = Message;
    type Note = String;
    type Timer = Timer;
    type Replica = Server;

    fn replica(&self, id: u8) -> Server {
        let empty = || Value::record(BTreeMap::new()).unwrap_or_default();
        Server {
            id,
            disk: empty(),
            memory: empty(),
            questions: Vec::new(),
            n_asked: 0,
            n_timers: 0,
            n_steps: 0,
            origins: Vec::new(),
            fault: None,
        }
    }

    fn on_start(&self, server: &mut Server, out: &mut Outbox<Self>) {
        self.handle(server, "start", Vec::new(), Cause::default(), out);
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let op = request.op;
        let key = Value::text(request.key.as_str());
        let before = server.disk.part(&key);
        if request.action.is_write() {
            if !self.is_let_in(server) {
                return;
            }
            server.origins.push((op, source(&before).filter(|found| *found != op).into_iter().collect()));
        }
        let amount = |amount: &u32| Value::number((*amount).into());
        let (name, more, reading) = match &request.action {
            Command::Read => ("read", None, Reading::Value),
            Command::Write(value) => ("write", Some(given(value, op)), Reading::Done),
            Command::Increment(by) => ("increment", Some(amount(by)), Reading::Sum(*by, before.source())),
            Command::Add(word) => ("add", Some(Value::text(word.as_str())), Reading::Done),
            Command::Withdraw(by) => ("withdraw", Some(amount(by)), Reading::Done),
        };
        let cause = Cause { asker: Asker::Person(request.client, reading), request: Some(op) };
        let given = [key.clone()].into_iter().chain(more).collect();
        match self.function(name) {
            Some(function) => self.call(server, (function, &[]), given, cause, out),
            None => out.note(format!("has no function {name}")),
        }
        // Attribute a number that the script computed to the request that it was computed for.
        if let Value::Number(number, None) = server.disk.part(&key) {
            let _ = server.disk.put(&[key], Value::Number(number, Some(op)), false);
        }
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        let mut own = Own::new();
        self.take(server, from, message.clone(), out, &mut own);
        self.take_own(server, own, out);
    }

    fn on_timer(&self, server: &mut Server, Timer { then, cause }: Timer, out: &mut Outbox<Self>) {
        server.n_timers = server.n_timers.saturating_sub(1);
        self.call(server, (then.parts.function, &then.parts.remembers), Vec::new(), cause, out);
    }

    fn on_stand(&self, server: &mut Server, out: &mut Outbox<Self>) {
        self.handle(server, "stand", Vec::new(), Cause::default(), out);
    }

    fn on_crash(&self, server: &mut Server) {
        server.memory = Value::record(BTreeMap::new()).unwrap_or_default();
        server.questions.clear();
        server.n_timers = 0;
    }

    fn leg(message: &Message) -> Leg {
        if matches!(message.kind, MessageKind::Replied(_)) { Leg::Ack } else { Leg::Write }
    }

    fn holdings(&self, server: &Server) -> Vec<Holding> {
        let Value::Record(disk) = &server.disk else { return Vec::new() };
        let held = disk.parts.iter().filter_map(|(key, held)| {
            let held = match held {
                Value::Record(record) => record.parts.get("value")?,
                held => held,
            };
            let (value, write) = (known(held).ok().flatten()?, held.source()?);
            Some(Holding { key: key.parse().ok()?, value, write, about: String::new(), is_hint: false })
        });
        held.collect()
    }

    fn origins(&self, server: &Server) -> Vec<Origin> {
        server.origins.iter().map(|(write, found)| Origin::on(*write, found.iter().copied())).collect()
    }
}

impl Judged for Scripted {
    fn fault(server: &Server) -> Option<&Fault> {
        server.fault()
    }

    fn keeps_writers(&self) -> bool {
        true
    }

    fn special(&self) -> u32 {
        u32::from(self.writers != Writers::All)
    }
}

impl Cluster for Scripted {
    fn n_replicas(&self) -> u8 {
        self.n_servers
    }
}

/// The first word is the message kind, from which the visualisation picks its style.
impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let word = match self.kind {
            MessageKind::Told => "Tell",
            MessageKind::Asked(_) => "Ask",
            MessageKind::Replied(_) => "Reply",
        };
        write!(f, "{word} {}", self.what)
    }
}
