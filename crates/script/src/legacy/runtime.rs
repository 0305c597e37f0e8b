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
//! `reply` responds to the caller, even later from a callback of `ask` or `after`, because each call carries the
//! request that caused it. `ask` counts only the servers that reply, so a vote needs no explicit "no".

use std::collections::{BTreeMap, VecDeque};
use std::fmt;
use std::rc::Rc;

use faultline_model::cluster::Cluster;
use faultline_model::history::{self, Command, Outcome, ReadValue};
use faultline_model::ids::{OpId, ShortStr};
use faultline_model::maths::latency::Leg;
use faultline_model::protocol::{Answer, Origin, Outbox, Protocol, Request, StoredValue};
use faultline_model::tick::Tick;
use faultline_model::version::VersionVector;

use super::ast::Program;
use super::interpreter::{CallContext, EFFECTS_MAX, Effect, Interpreter, server_name};
use super::parse::parse;
use super::value::{Closure, Compound, SIZE_MAX, Value};
use crate::challenges::Checkable;
pub use crate::challenges::Writers;
use crate::error::{ScriptError, ScriptResult, fail};
use crate::transcript::ServerState;

/// The maximum number of interpreter steps per server in a run.
const STEPS_MAX: u32 = 400_000;
/// The maximum number of pending timers, and of pending `ask` calls, per server.
const PENDING_MAX: usize = 50;
/// The maximum number of lines on a server's card.
const CARD_LINES_MAX: usize = 3;

/// The handlers that the simulator calls.
const HANDLERS: [&str; 8] = ["write", "read", "increment", "add", "withdraw", "message", "start", "stand"];

/// A cluster whose servers all run the same script.
#[derive(Clone, Debug)]
pub struct ScriptedCluster {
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
    pending_asks: Vec<PendingAsk>,
    n_asks: u32,
    n_timers: usize,
    n_steps: u32,
    /// For each write that this server accepted, the writes that it was based on.
    origins: Vec<(OpId, Vec<OpId>)>,
    /// The error that stopped the script, if any.
    error: Option<ScriptError>,
}

/// An `ask` call that is waiting for replies.
#[derive(Clone, Debug)]
struct PendingAsk {
    id: u32,
    n_needed: usize,
    replies: Vec<Value>,
    /// A bit mask of the servers that have replied.
    replied: u32,
    callback: Rc<Compound<Closure>>,
    cause: Cause,
}

/// The request on whose behalf a handler runs, and where its reply goes.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Cause {
    reply_to: ReplyTo,
    request: Option<OpId>,
}

/// The recipient of `reply`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
enum ReplyTo {
    #[default]
    Nobody,
    /// A client, and how to interpret the reply.
    Client(u8, ReplyKind),
    Server(u8, u32),
}

#[derive(Clone, Copy, Debug, PartialEq)]
enum ReplyKind {
    /// An acknowledgement.
    Done,
    Value,
    /// The counter after an increment, with the amount added and the write that it was added to.
    Sum(u32, Option<OpId>),
}

#[derive(Clone, Debug)]
pub struct Message {
    kind: MessageKind,
    payload: Value,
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
    callback: Rc<Compound<Closure>>,
    cause: Cause,
}

/// Messages that a server has sent to itself and not yet handled.
type Loopback = VecDeque<Message>;

impl ScriptedCluster {
    /// Compiles a script into a cluster of `n_servers`.
    ///
    /// # Errors
    /// Returns the first error in the script, with its line and fix.
    pub fn new(source: &str, n_servers: u8) -> Result<ScriptedCluster, ScriptError> {
        let program = parse(source).map_err(|error| *error)?;
        let program = require_handler(program).map_err(|error| *error)?;
        Ok(ScriptedCluster { program: program.into(), n_servers, writers: Writers::All })
    }

    /// Returns the index of a named function.
    fn function(&self, name: &str) -> Option<u16> {
        self.program.functions.iter().position(|function| &*function.name == name).map(|index| index as u16)
    }

    /// Calls a function, applies its effects, and then handles the messages that the server sent to itself.
    fn call(
        &self,
        server: &mut Server,
        callee: (u16, &[Value]),
        args: Vec<Value>,
        cause: Cause,
        out: &mut Outbox<Self>,
    ) {
        let mut loopback = Loopback::new();
        self.call_once(server, callee, args, cause, out, &mut loopback);
        self.drain_loopback(server, loopback, out);
    }

    fn handle(&self, server: &mut Server, name: &str, args: Vec<Value>, cause: Cause, out: &mut Outbox<Self>) {
        if let Some(function) = self.function(name) {
            self.call(server, (function, &[]), args, cause, out);
        }
    }

    fn drain_loopback(&self, server: &mut Server, mut loopback: Loopback, out: &mut Outbox<Self>) {
        for _ in 0..EFFECTS_MAX {
            let Some(message) = loopback.pop_front() else { return };
            self.receive(server, server.id, message, out, &mut loopback);
        }
        server.stop(ScriptError::new(0, "A server sends messages to itself without an end."), out);
    }

    fn call_once(
        &self,
        server: &mut Server,
        (function, captures): (u16, &[Value]),
        args: Vec<Value>,
        cause: Cause,
        out: &mut Outbox<Self>,
        loopback: &mut Loopback,
    ) {
        if server.error.is_some() {
            return;
        }
        let context = CallContext {
            me: server.id,
            n_servers: self.n_servers,
            now: (out.clock.0 / 1_000) as i64,
            request: cause.request.map_or(Value::Nothing, |request| Value::text(request.to_string())),
        };
        let mut interpreter = Interpreter {
            program: &self.program,
            context: &context,
            disk: std::mem::take(&mut server.disk),
            memory: std::mem::take(&mut server.memory),
            effects: Vec::new(),
            n_steps: 0,
            depth: 0,
            n_open_blocks: 0,
        };
        let result = interpreter.call(function, args, captures);
        let Interpreter { disk, memory, effects, n_steps, .. } = interpreter;
        (server.disk, server.memory) = (disk, memory);
        server.n_steps += n_steps;
        let line = self.program.functions.get(usize::from(function)).map_or(0, |function| function.line);
        let checked = result.and_then(|_| server.check_limits(&effects, line));
        if let Err(error) = checked {
            return server.stop(*error, out);
        }
        for effect in effects {
            self.apply_effect(server, effect, cause, out, loopback);
        }
        // Drop the oldest `ask` calls, which are unlikely to get further replies.
        let n_old = server.pending_asks.len().saturating_sub(PENDING_MAX);
        server.pending_asks.drain(..n_old);
    }

    fn apply_effect(
        &self,
        server: &mut Server,
        effect: Effect,
        cause: Cause,
        out: &mut Outbox<Self>,
        loopback: &mut Loopback,
    ) {
        let request = cause.request;
        let mut post = |to: u8, message: Message| match to == server.id {
            true => loopback.push_back(message),
            false => out.send(to, message),
        };
        match effect {
            Effect::Reply(payload, line) => match cause.reply_to {
                ReplyTo::Nobody => {}
                ReplyTo::Server(to, ask_id) => {
                    post(to, Message { kind: MessageKind::Replied(ask_id), payload, request })
                }
                ReplyTo::Client(client, reply_kind) => {
                    match client_response(request.unwrap_or(OpId(0)), reply_kind, &payload) {
                        Ok(answer) => out.answer(client, answer),
                        Err(text) => server.stop(ScriptError::new(line, text), out),
                    }
                }
            },
            Effect::Send(targets, payload) => {
                targets
                    .into_iter()
                    .for_each(|to| post(to, Message { kind: MessageKind::Told, payload: payload.clone(), request }));
            }
            Effect::Ask { targets, payload, n_needed, callback } => {
                server.n_asks += 1;
                let id = server.n_asks;
                server.pending_asks.push(PendingAsk { id, n_needed, replies: Vec::new(), replied: 0, callback, cause });
                let kind = MessageKind::Asked(id);
                targets.into_iter().for_each(|to| post(to, Message { kind, payload: payload.clone(), request }));
            }
            // A background timer, so that periodic gossip does not keep the run alive for ever.
            Effect::After(delay_ms, callback) => {
                server.n_timers += 1;
                out.background(Tick(delay_ms * 1_000), Timer { callback, cause });
            }
            Effect::Lead(term) => out.lead(term),
            Effect::Follow => out.follow(),
            Effect::Say(text) => out.note(text),
        }
    }

    /// Handles a message, possibly from the server itself.
    fn receive(
        &self,
        server: &mut Server,
        from: u8,
        message: Message,
        out: &mut Outbox<Self>,
        loopback: &mut Loopback,
    ) {
        let Message { kind, payload, request } = message;
        let reply_to = match kind {
            MessageKind::Replied(ask_id) => return self.receive_reply(server, from, ask_id, payload, out, loopback),
            MessageKind::Asked(ask_id) => ReplyTo::Server(from, ask_id),
            MessageKind::Told => ReplyTo::Nobody,
        };
        if let Some(function) = self.function("message") {
            let args = vec![payload.unshared(), server_name(from)];
            self.call_once(server, (function, &[]), args, Cause { reply_to, request }, out, loopback);
        }
    }

    fn receive_reply(
        &self,
        server: &mut Server,
        from: u8,
        id: u32,
        reply: Value,
        out: &mut Outbox<Self>,
        loopback: &mut Loopback,
    ) {
        let Some(index) = server.pending_asks.iter().position(|pending| pending.id == id) else { return };
        let pending = &mut server.pending_asks[index];
        // Ignore duplicate replies.
        if pending.replied >> from & 1 == 1 {
            return;
        }
        pending.replied |= 1 << from;
        let write = pending.cause.request;
        if let (Some(found), Some(origin)) = (source(&reply), server.origins.iter_mut().find(|it| Some(it.0) == write))
            && origin.0 != found
        {
            origin.1.push(found);
        }
        pending.replies.push(reply);
        if pending.replies.len() >= pending.n_needed {
            let PendingAsk { replies, callback, cause, .. } = server.pending_asks.remove(index);
            match Value::list(replies) {
                Ok(replies) => {
                    let callee = (callback.inner.function, &callback.inner.captures[..]);
                    self.call_once(server, callee, vec![replies], cause, out, loopback);
                }
                Err(_) => server.stop(ScriptError::new(0, "The replies are too large together. Send less."), out),
            }
        }
    }
}

/// Rejects a script that defines no handler.
fn require_handler(program: Program) -> ScriptResult<Program> {
    let names = || program.functions.iter().map(|function| &*function.name);
    if !names().any(|name| HANDLERS.contains(&name)) {
        return fail(0, "The servers do nothing yet. Begin with: function read(key) { reply(disk[key]) }");
    }
    Ok(program)
}

impl Server {
    /// Returns the error that stopped the script, if any.
    pub fn error(&self) -> Option<&ScriptError> {
        self.error.as_ref()
    }

    /// Returns the server's disk and memory.
    pub fn disk_and_memory(&self) -> [&Value; 2] {
        [&self.disk, &self.memory]
    }

    /// Returns the number of interpreter steps that the server has spent in this run.
    pub fn n_steps(&self) -> u32 {
        self.n_steps
    }

    /// Checks the server's resource limits after a call to the function on `line`.
    fn check_limits(&self, effects: &[Effect], line: u16) -> ScriptResult<()> {
        let n_timers = self.n_timers + effects.iter().filter(|effect| matches!(effect, Effect::After(..))).count();
        if self.disk.size() + self.memory.size() > SIZE_MAX {
            return fail(line, format!("The server keeps more than {SIZE_MAX} things. What can it forget?"));
        }
        if n_timers > PENDING_MAX {
            let text = format!("More than {PENDING_MAX} timers run at once. Does each of them start several new ones?");
            return fail(line, text);
        }
        match self.n_steps > STEPS_MAX {
            true => fail(line, "The server has worked too much in this run. What does it do again and again?"),
            false => Ok(()),
        }
    }

    fn stop(&mut self, error: ScriptError, out: &mut Outbox<ScriptedCluster>) {
        out.note(format!("stops. {error}"));
        self.error = Some(error);
    }
}

/// Prints the state that determines future behaviour. The search hashes this output.
impl fmt::Debug for Server {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Server { disk, memory, pending_asks, origins, error, .. } = self;
        write!(f, "{disk:?}{memory:?}{pending_asks:?}{origins:?}{}", error.is_some())
    }
}

/// Returns the request that wrote a value: a number or string, or a record's `value` field.
fn source(value: &Value) -> Option<OpId> {
    value.source().or_else(|| value.get(&Value::text("value")).source())
}

/// Converts a script value to one that clients and checks understand. `nothing` becomes `None`.
fn to_history_value(value: &Value) -> Result<Option<history::Value>, String> {
    match value {
        Value::Nothing => Ok(None),
        Value::Number(number, _) => Ok(Some(history::Value::Number(*number))),
        Value::Text(text, _) => match text.parse::<ShortStr>() {
            Ok(word) => Ok(Some(history::Value::Word(word))),
            Err(_) => Err(format!("A reader wants the value that was written, and got \"{text}\".")),
        },
        Value::Record(record) if record.inner.contains_key("value") => {
            Err("A reader got a whole record. Reply with its value: reply(copy.value).".into())
        }
        other => Err(format!("A reader wants the value that was written, and got {}.", other.type_name())),
    }
}

fn client_response(op: OpId, reply_kind: ReplyKind, reply: &Value) -> Result<Answer, String> {
    let seen = |value: history::Value, write: Option<OpId>| vec![ReadValue { value, write: write.unwrap_or(op) }];
    let seen = match (reply_kind, reply) {
        (ReplyKind::Done, _) => Vec::new(),
        (ReplyKind::Value, reply) => {
            to_history_value(reply)?.map_or_else(Vec::new, |value| seen(value, reply.source()))
        }
        // The checks need the value before the increment.
        (ReplyKind::Sum(by, before), Value::Number(sum, _)) => match sum - i64::from(by) {
            0 => Vec::new(),
            old => seen(history::Value::Number(old), before),
        },
        (ReplyKind::Sum(..), _) => return Err("Reply with the new number: reply(disk[key]).".into()),
    };
    Ok(Answer { op, outcome: Outcome::Done(seen), context: VersionVector::default() })
}

/// Converts a written value to a script value, tagged with its request.
fn to_script_value(value: &history::Value, op: OpId) -> Value {
    match value {
        history::Value::Number(number) => Value::Number(*number, Some(op)),
        other => Value::Text(other.to_string().into(), Some(op)),
    }
}

impl Protocol for ScriptedCluster {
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
            pending_asks: Vec::new(),
            n_asks: 0,
            n_timers: 0,
            n_steps: 0,
            origins: Vec::new(),
            error: None,
        }
    }

    fn on_start(&self, server: &mut Server, out: &mut Outbox<Self>) {
        self.handle(server, "start", Vec::new(), Cause::default(), out);
    }

    fn on_request(&self, server: &mut Server, request: &Request, out: &mut Outbox<Self>) {
        let op = request.op;
        let key = Value::text(request.key.as_str());
        let before = server.disk.get(&key);
        if request.action.is_write() {
            if !self.writers.accept(server.id, !server.origins.is_empty()) {
                return;
            }
            server.origins.push((op, source(&before).filter(|found| *found != op).into_iter().collect()));
        }
        let amount = |amount: &u32| Value::number((*amount).into());
        let (name, argument, reply_kind) = match &request.action {
            Command::Read => ("read", None, ReplyKind::Value),
            Command::Write(value) => ("write", Some(to_script_value(value, op)), ReplyKind::Done),
            Command::Increment(by) => ("increment", Some(amount(by)), ReplyKind::Sum(*by, before.source())),
            Command::Add(word) => ("add", Some(Value::text(word.as_str())), ReplyKind::Done),
            Command::Withdraw(by) => ("withdraw", Some(amount(by)), ReplyKind::Done),
        };
        let cause = Cause { reply_to: ReplyTo::Client(request.client, reply_kind), request: Some(op) };
        let args = [key.clone()].into_iter().chain(argument).collect();
        match self.function(name) {
            Some(function) => self.call(server, (function, &[]), args, cause, out),
            None => out.note(format!("has no function {name}")),
        }
        // Attribute a number that the script computed to the request that it was computed for.
        if let Value::Number(number, None) = server.disk.get(&key) {
            let _ = server.disk.set(&[key], Value::Number(number, Some(op)), false);
        }
    }

    fn on_message(&self, server: &mut Server, from: u8, message: &Message, out: &mut Outbox<Self>) {
        let mut loopback = Loopback::new();
        self.receive(server, from, message.clone(), out, &mut loopback);
        self.drain_loopback(server, loopback, out);
    }

    fn on_timer(&self, server: &mut Server, Timer { callback, cause }: Timer, out: &mut Outbox<Self>) {
        server.n_timers = server.n_timers.saturating_sub(1);
        self.call(server, (callback.inner.function, &callback.inner.captures), Vec::new(), cause, out);
    }

    fn on_stand(&self, server: &mut Server, out: &mut Outbox<Self>) {
        self.handle(server, "stand", Vec::new(), Cause::default(), out);
    }

    fn on_crash(&self, server: &mut Server) {
        server.memory = Value::record(BTreeMap::new()).unwrap_or_default();
        server.pending_asks.clear();
        server.n_timers = 0;
    }

    fn leg(message: &Message) -> Leg {
        if matches!(message.kind, MessageKind::Replied(_)) { Leg::Ack } else { Leg::Write }
    }

    fn holdings(&self, server: &Server) -> Vec<StoredValue> {
        let Value::Record(disk) = &server.disk else { return Vec::new() };
        let stored = disk.inner.iter().filter_map(|(key, stored)| {
            let stored = match stored {
                Value::Record(record) => record.inner.get("value")?,
                stored => stored,
            };
            let (value, write) = (to_history_value(stored).ok().flatten()?, stored.source()?);
            Some(StoredValue { key: key.parse().ok()?, value, write, about: String::new(), is_hint: false })
        });
        stored.collect()
    }

    fn origins(&self, server: &Server) -> Vec<Origin> {
        server.origins.iter().map(|(write, found)| Origin::new(*write, found.iter().copied())).collect()
    }
}

impl Checkable for ScriptedCluster {
    fn fault(server: &Server) -> Option<&ScriptError> {
        server.error()
    }

    fn inspect(&self, Server { disk, memory, .. }: &Server) -> ServerState {
        let mut card = Vec::new();
        if let Value::Record(disk) = disk {
            for (name, stored) in &disk.inner {
                match stored {
                    Value::Record(copy) => card.extend(copy.inner.get("value").map(|value| format!("{name}={value}"))),
                    Value::List(_) => {}
                    stored => card.push(format!("{name}={stored}")),
                }
            }
        }
        card.truncate(CARD_LINES_MAX);
        ServerState { card, disk: disk.to_string(), memory: memory.to_string() }
    }
}

impl Cluster for ScriptedCluster {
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
        write!(f, "{word} {}", self.payload)
    }
}
