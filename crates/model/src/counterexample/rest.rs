//! A cluster at rest: no message is on its way, and a step goes on until that is so again.
//!
//! The protocol's own handlers run here, without the clock, the luck and the trace of a [`World`](crate::world::World).
//! So a step takes some microseconds, and whoever keeps a state can go on from it as often as it takes.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::fmt::Debug;
use std::rc::Rc;

use super::Question;
use super::judge;
use super::known::Known;
use super::print::Shared;
use super::servers::{n_down_max, named, parts};
use super::story::{Move, word};
use crate::checks::Property;
use crate::history::{Command, Operation, Outcome, Value};
use crate::ids::{CLIENTS_MAX, OpId, Word};
use crate::prng::{Fnv1a, Stream, stream};
use crate::protocol::{Answer, Effect, Outbox, Protocol, Request};
use crate::tick::Tick;
use crate::version::VersionVector;

/// Between two steps: longer than anybody remembers having heard somebody.
const PAUSE: Tick = Tick(10 * Tick::SECOND.0);
/// Two servers that send each other messages for ever are stopped after so many.
const MESSAGES_MAX: usize = 1_000;
/// How many elections are held at the end until somebody leads.
const ELECTIONS_MAX: u8 = 2;

/// A cluster, and what is asked about it.
pub struct Cluster<'a, P: Protocol> {
    pub question: &'a Question<P>,
    /// Timers that are set for longer do not run out. The others do after each step, such as those of heartbeats.
    pub beat: Tick,
    pub scratch: Scratch<P>,
}

/// What each step would otherwise make or find out anew.
pub struct Scratch<P: Protocol> {
    /// The same for all, at any time.
    luck: Stream,
    /// Room for what is on its way, and for what a handler says: a step needs it for some microseconds.
    mail: Cell<Mail<P>>,
    effects: RefCell<Vec<Effect<P>>>,
    /// A bit for each write in a server, by its fingerprint. Only where nobody reads, so each request is a write.
    holds: RefCell<Known<u32>>,
}

impl<P: Protocol> Default for Scratch<P> {
    fn default() -> Scratch<P> {
        let (mail, effects, holds) = Default::default();
        Scratch { luck: stream(0, "rest", ""), mail, effects, holds }
    }
}

/// Its state between two steps.
pub struct Rest<P: Protocol> {
    pub servers: Vec<Shared<P::Replica>>,
    /// What runs out after the next step, and whose it is.
    timers: Vec<(u8, P::Timer)>,
    /// Most steps ask nothing, and share them with the state before.
    operations: Rc<Vec<Operation>>,
    /// A bit for each server that something has happened to, that is down, cut off, or leads.
    touched: u32,
    down: u32,
    cut: u32,
    leads: u32,
    now: Tick,
}

/// What is on its way, and to whom.
type Letter<P> = (u8, Content<P>);

enum Content<P: Protocol> {
    Request(Request),
    /// And who has sent it.
    Peer(u8, P::Message),
}

/// What is on its way within a step.
type Mail<P> = VecDeque<Letter<P>>;

impl<'a, P: Protocol<Timer: Clone>> Cluster<'a, P> {
    pub fn new(question: &'a Question<P>, beat: Tick) -> Cluster<'a, P> {
        Cluster { question, beat, scratch: Scratch::default() }
    }

    /// Before the first step.
    pub fn start(&self) -> Rest<P> {
        let n = self.question.setup.n_replicas;
        let mut rest = Rest {
            servers: (0..n).map(|id| Shared::new(self.question.protocol.replica(id))).collect(),
            timers: Vec::new(),
            operations: Rc::default(),
            touched: self.question.scope.special,
            down: 0,
            cut: 0,
            leads: 0,
            now: Tick::ZERO,
        };
        let mut mail = self.scratch.mail.take();
        (0..n).for_each(|id| self.handle(&mut rest, &mut mail, id, |it, server, out| it.on_start(server, out)));
        self.calm(&mut rest, mail);
        rest
    }

    /// All that can happen next.
    pub fn moves(&self, rest: &Rest<P>) -> Vec<Move> {
        let Question { setup, n_homes, property, .. } = self.question;
        let client = rest.operations.len() as u8;
        // Whoever holds a write may lose it, and a read tells only whoever looks at reads.
        let has_reads = *property != Property::NoAckedWriteLost && client > 0;
        let mut moves = Vec::new();
        for replica in (0..setup.n_replicas).filter(|it| named(rest.touched, *n_homes, setup.n_replicas) >> it & 1 == 1)
        {
            if rest.down >> replica & 1 == 1 {
                moves.push(Move::Restart(replica));
                continue;
            }
            if client < CLIENTS_MAX {
                moves.push(Move::Write { client, replica, key: 0 });
                moves.extend(has_reads.then_some(Move::Read { client, replica, key: 0 }));
            }
            if rest.down.count_ones() < u32::from(n_down_max(setup.n_replicas)) {
                moves.push(Move::Crash(replica));
            }
            if rest.leads >> replica & 1 == 0 {
                moves.push(Move::Stand(replica));
            }
        }
        match rest.cut {
            0 => moves.extend(parts(setup, rest.touched).into_iter().map(Move::Cut)),
            _ => moves.push(Move::Heal),
        }
        moves
    }

    /// The state after a step, once everybody has said what they say regularly.
    pub fn after(&self, rest: &Rest<P>, happens: Move) -> Rest<P> {
        let mut rest = rest.clone();
        self.step(&mut rest, happens);
        rest
    }

    /// The same in its place.
    pub fn step(&self, rest: &mut Rest<P>, happens: Move) {
        rest.now = rest.now + PAUSE;
        rest.touched |= happens.touches();
        let mut mail = self.scratch.mail.take();
        match happens {
            Move::Write { client, replica, key } | Move::Read { client, replica, key } => {
                let request = rest.ask(client, replica, word(key), matches!(happens, Move::Write { .. }));
                mail.push_back((replica, Content::Request(request)));
            }
            Move::Crash(id) => {
                (rest.down, rest.leads) = (rest.down | 1 << id, rest.leads & !(1 << id));
                rest.timers.retain(|(of, _)| *of != id);
                self.question.protocol.on_crash(rest.servers[usize::from(id)].get_mut());
            }
            Move::Restart(id) => {
                rest.down &= !(1 << id);
                self.handle(rest, &mut mail, id, |it, server, out| it.on_start(server, out));
            }
            Move::Stand(id) => self.handle(rest, &mut mail, id, |it, server, out| it.on_stand(server, out)),
            Move::Cut(apart) => rest.cut = apart,
            Move::Heal => rest.cut = 0,
            Move::Late(_) | Move::Release => {}
        }
        self.calm(rest, mail);
    }

    /// Lets everything arrive, and then what the timers set off.
    fn calm(&self, rest: &mut Rest<P>, mut mail: Mail<P>) {
        self.deliver(rest, &mut mail);
        for (id, timer) in std::mem::take(&mut rest.timers) {
            self.handle(rest, &mut mail, id, |it, server, out| it.on_timer(server, timer, out));
        }
        self.deliver(rest, &mut mail);
        self.scratch.mail.set(mail);
    }

    fn deliver(&self, rest: &mut Rest<P>, mail: &mut Mail<P>) {
        for _ in 0..MESSAGES_MAX {
            let Some((to, content)) = mail.pop_front() else { return };
            if rest.down >> to & 1 == 1 {
                continue;
            }
            match content {
                Content::Request(request) => {
                    self.handle(rest, mail, to, |it, server, out| it.on_request(server, &request, out));
                }
                Content::Peer(from, message) if rest.cut >> from & 1 == rest.cut >> to & 1 => {
                    self.handle(rest, mail, to, |it, server, out| it.on_message(server, from, &message, out));
                }
                Content::Peer(..) => {}
            }
        }
        mail.clear();
    }

    fn handle(
        &self,
        rest: &mut Rest<P>,
        mail: &mut Mail<P>,
        id: u8,
        call: impl FnOnce(&P, &mut P::Replica, &mut Outbox<P>),
    ) {
        let (mut luck, mut effects) = (self.scratch.luck.clone(), self.scratch.effects.borrow_mut());
        let n_replicas = self.question.setup.n_replicas;
        let mut out = Outbox { me: id, n_replicas, clock: rest.now, luck: &mut luck, effects: &mut effects };
        call(&self.question.protocol, rest.servers[usize::from(id)].get_mut(), &mut out);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send(to, message) => mail.push_back((to, Content::Peer(id, message))),
                Effect::Timer(delay, timer) | Effect::Background(delay, timer) if delay <= self.beat => {
                    rest.timers.push((id, timer));
                }
                Effect::Answer(_, answer) => rest.answer(answer),
                Effect::Lead(_) => rest.leads |= 1 << id,
                Effect::Follow => rest.leads &= !(1 << id),
                Effect::Timer(..) | Effect::Background(..) | Effect::Note(_) => {}
            }
        }
    }
}

// Whether the promise is broken.
impl<P: Protocol<Replica: Debug, Timer: Clone>> Cluster<'_, P> {
    /// Whether it is if nothing happens any more, but the network works again and time-outs run out.
    pub fn is_broken(&self, rest: &Rest<P>) -> bool {
        match self.question.property {
            Property::NoAckedWriteLost => self.loses(rest, ELECTIONS_MAX),
            early => {
                let is_news = |it: &Operation| it.returned == Some(rest.now) && !it.action.is_write();
                rest.operations.iter().any(is_news) && judge::is_seen_broken(early, &rest.operations)
            }
        }
    }

    /// Whether a confirmed write can end up on no server that is up.
    fn loses(&self, rest: &Rest<P>, n_elections: u8) -> bool {
        let is_done = |it: &&Operation| it.action.is_write() && it.outcome.is_done();
        let done = rest.operations.iter().filter(is_done).fold(0, |all, write| all | 1 << write.id.0);
        let up = || (0..self.question.setup.n_replicas).filter(|id| rest.down >> id & 1 == 0);
        let held = up().map(|id| self.holds(&rest.servers[usize::from(id)]));
        let (by_any, by_all) = held.fold((0, u32::MAX), |(any, all), it| (any | it, all & it));
        if done & !by_any != 0 {
            return true;
        }
        // What everybody has stays, whoever wins.
        if done & !by_all == 0 {
            return false;
        }
        if rest.cut != 0 {
            return self.loses(&self.after(rest, Move::Heal), n_elections);
        }
        let is_open = rest.leads == 0 && n_elections > 0;
        is_open && up().any(|id| self.loses(&self.after(rest, Move::Stand(id)), n_elections - 1))
    }

    /// A bit for each write that a server holds, or that stands before one in its log.
    fn holds(&self, server: &Shared<P::Replica>) -> u32 {
        self.scratch.holds.borrow_mut().get_or(server.print(P::digest), || {
            let protocol = &self.question.protocol;
            let held = protocol.holdings(server.get()).iter().fold(0, |all, it| all | 1 << it.write.0);
            let with = |all: u32, it: &OpId| all | 1 << it.0;
            protocol.origins(server.get()).iter().rev().fold(held, |all, origin| {
                if all >> origin.write.0 & 1 == 1 { origin.found.iter().fold(all, with) } else { all }
            })
        })
    }
}

impl<P: Protocol<Timer: Clone>> Clone for Rest<P> {
    fn clone(&self) -> Rest<P> {
        let (servers, timers, operations) = (self.servers.clone(), self.timers.clone(), self.operations.clone());
        Rest { servers, timers, operations, ..*self }
    }

    /// Keeps the room that it has.
    fn clone_from(&mut self, other: &Rest<P>) {
        let (mut servers, mut timers) = (std::mem::take(&mut self.servers), std::mem::take(&mut self.timers));
        servers.clone_from(&other.servers);
        timers.clone_from(&other.timers);
        *self = Rest { servers, timers, operations: other.operations.clone(), ..*other };
    }
}

impl<P: Protocol> Rest<P> {
    /// Somebody asks who has never asked before.
    fn ask(&mut self, client: u8, replica: u8, key: Word, is_write: bool) -> Request {
        let op = OpId(self.operations.len() as u32);
        let action = if is_write { Command::Write(Value::Number(i64::from(op.0))) } else { Command::Read };
        Rc::make_mut(&mut self.operations).push(Operation {
            id: op,
            client,
            replica,
            key,
            action: action.clone(),
            invoked: self.now,
            received: Some(self.now),
            returned: None,
            outcome: Outcome::Pending,
            after: Vec::new(),
        });
        Request { op, client, key, action, context: VersionVector::default(), has_written: false }
    }

    fn answer(&mut self, Answer { op, outcome, .. }: Answer) {
        if self.operations[op.0 as usize].returned.is_none() {
            let operation = &mut Rc::make_mut(&mut self.operations)[op.0 as usize];
            (operation.returned, operation.outcome) = (Some(self.now), outcome);
        }
    }
}

impl<P: Protocol<Replica: Debug>> Rest<P> {
    /// Equal for states that go on alike.
    pub fn fingerprint(&self) -> u64 {
        let mut hash = Fnv1a::default();
        self.servers.iter().for_each(|server| hash.word(server.print(P::digest)));
        hash.word(u64::from(self.down) << 32 | u64::from(self.cut));
        for operation in &*self.operations {
            // Answers come before the requests of later steps.
            let n_before = |end: Tick| self.operations.iter().filter(|it| it.invoked <= end).count() as u64;
            hash.word(operation.returned.map_or(0, n_before) << 1 | u64::from(operation.action.is_write()));
            let seen = if operation.action.is_write() { &[] } else { operation.outcome.seen() };
            seen.iter().for_each(|seen| hash.word(u64::from(seen.write.0) + 1));
        }
        hash.mixed()
    }
}
