//! A lightweight cluster model for the deep search, which steps from one quiescent state (no message in flight) to the
//! next.
//!
//! It calls the protocol's own handlers without the event queue, randomness and trace of a
//! [`World`](crate::world::World). A step therefore takes microseconds, and a stored state can be expanded any number
//! of times.
//!
//! Allocation would cost more than the handlers, so states are pooled: a step overwrites an old state, copying only the
//! servers and operations that differ. That needs a replica type with an efficient `clone_from`; a derived `Clone` is
//! markedly slower. Each step has a unique number, which becomes the *revision* of everything it changes, so equal
//! revisions imply equal contents.
//!
//! `cargo xtask bench search` compares this search with stateright on one small model: three servers that replicate
//! each write, for up to eight steps. Both explore the same 59,757 transitions on one thread, although this one runs
//! handlers and messages where stateright has plain transitions of a few bytes.

use std::cell::{Cell, RefCell};
use std::fmt::Debug;

use super::Question;
use super::check;
use super::schedule::{Move, word};
use super::state_hash::digest;
use super::symmetry::{n_down_max, named, parts};
use super::visited::Known;
use crate::checks::Property;
use crate::history::{Command, Operation, Outcome, Value};
use crate::ids::{CLIENTS_MAX, OpId, Word};
use crate::prng::{Fnv1a, Stream, stream};
use crate::protocol::{Answer, Effect, Effects, Outbox, Protocol, Request};
use crate::tick::Tick;
use crate::version::VersionVector;

/// Virtual time between steps, long enough for every lease or record of recent contact to expire.
const PAUSE: Tick = Tick(10 * Tick::SECOND.0);
/// Message limit per delivery round, which stops servers that would message each other for ever.
const MESSAGES_MAX: usize = 1_000;
/// Maximum number of elections tried at the end to obtain a leader.
const ELECTIONS_MAX: u8 = 2;

/// The transition function over quiescent states, for one search.
pub struct Cluster<'a, P: Protocol> {
    pub question: &'a Question<P>,
    /// Timers of at most this duration, such as heartbeats, fire after each step. Longer ones never fire.
    pub beat: Tick,
    pub scratch: Scratch<P>,
}

/// Pools and caches that are reused across steps.
pub struct Scratch<P: Protocol> {
    /// Cloned for every handler call, so that all draws are the same.
    luck: Stream,
    /// Number of steps taken so far.
    n_editions: Cell<u64>,
    /// Pool of states that can be overwritten.
    #[expect(clippy::vec_box, reason = "a state goes in and out at each step, and a box is quicker to move")]
    spare: RefCell<Vec<Box<Rest<P>>>>,
    /// Bitmask of the writes that a server stores, cached by its fingerprint. Used only in searches without reads,
    /// where every request is a write.
    holds: RefCell<Known<u32>>,
}

impl<P: Protocol> Default for Scratch<P> {
    fn default() -> Scratch<P> {
        let (n_editions, spare, holds) = Default::default();
        Scratch { luck: stream(0, "rest", ""), n_editions, spare, holds }
    }
}

/// The cluster's state between two steps.
pub struct Rest<P: Protocol> {
    pub servers: Vec<Server<P>>,
    around: Around<P>,
    /// Buffers for the messages and timers being handled. Empty between steps.
    arriving: Vec<Letter<P>>,
    expiring: Vec<(u8, P::Timer)>,
}

/// A replica's state, with derived values that are cached until it changes.
pub struct Server<P: Protocol> {
    pub state: P::Replica,
    edition: u64,
    print: Cell<Option<u64>>,
    holds: Cell<Option<u32>>,
}

/// Everything except the servers: the state that their handlers' effects change.
struct Around<P: Protocol> {
    /// Messages in flight during a step.
    mail: Vec<Letter<P>>,
    /// Timers that fire after the next step, each with its replica.
    timers: Vec<(u8, P::Timer)>,
    operations: Vec<Operation>,
    /// The revision of each operation. `revision` is that of the current step.
    editions: Vec<u64>,
    edition: u64,
    /// Bitmask of the acknowledged writes.
    done: u32,
    /// Bitmasks of the servers that are touched by a move, down, on the minority side of a partition, and leader.
    touched: u32,
    down: u32,
    cut: u32,
    leads: u32,
    now: Tick,
    /// See [`QuiescentCluster::heartbeat`].
    beat: Tick,
}

/// A message with its sender and receiver.
type Letter<P> = (u8, u8, <P as Protocol>::Message);

impl<'a, P: Protocol<Timer: Clone>> Cluster<'a, P> {
    pub fn new(question: &'a Question<P>, beat: Tick) -> Cluster<'a, P> {
        Cluster { question, beat, scratch: Scratch::default() }
    }

    /// Returns the initial state.
    pub fn start(&self) -> Rest<P> {
        let n = self.question.setup.n_replicas;
        let edition = self.next_edition();
        let server = |id| Server::new(self.question.protocol.replica(id), edition);
        let around = Around { edition, touched: self.question.scope.special, ..Around::new(self.beat) };
        let mut rest = Rest::new((0..n).map(server).collect(), around);
        (0..n).for_each(|id| self.handle(&mut rest.servers, &mut rest.around, id, P::on_start));
        self.calm(&mut rest);
        rest
    }

    /// Returns the moves that are enabled in a state.
    pub fn moves(&self, Rest { around: rest, .. }: &Rest<P>) -> Vec<Move> {
        let Question { setup, n_homes, property, .. } = self.question;
        let client = rest.operations.len() as u8;
        // Reads cannot affect durability, and are pointless before the first write.
        let has_reads = *property != Property::NoAckedWriteLost && client > 0;
        let mut moves = Vec::with_capacity(5 * usize::from(setup.n_replicas));
        let named = named(rest.touched, *n_homes, setup.n_replicas);
        for replica in (0..setup.n_replicas).filter(|it| named >> it & 1 == 1) {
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

    /// Returns the state after a move and one round of heartbeats.
    pub fn after(&self, rest: &Rest<P>, happens: Move) -> Box<Rest<P>> {
        let spare = self.scratch.spare.borrow_mut().pop();
        let mut next = spare.unwrap_or_else(|| {
            let server = |it: &Server<P>| Server::new(it.state.clone(), it.edition);
            Box::new(Rest::new(rest.servers.iter().map(server).collect(), Around::new(self.beat)))
        });
        next.copy(rest);
        self.step(&mut next, happens);
        next
    }

    /// Returns a state from [`successor`](QuiescentCluster::successor) to the pool.
    pub fn recycle(&self, rest: Box<Rest<P>>) {
        self.scratch.spare.borrow_mut().push(rest);
    }

    fn step(&self, rest: &mut Rest<P>, happens: Move) {
        let Rest { servers, around, .. } = rest;
        (around.now, around.edition) = (around.now + PAUSE, self.next_edition());
        around.touched |= happens.touches();
        match happens {
            Move::Write { client, replica, key } | Move::Read { client, replica, key } => {
                let request = around.ask(client, replica, word(key), matches!(happens, Move::Write { .. }));
                if around.down >> replica & 1 == 0 {
                    self.handle(servers, around, replica, |it, server, out| it.on_request(server, &request, out));
                }
            }
            Move::Crash(id) => {
                (around.down, around.leads) = (around.down | 1 << id, around.leads & !(1 << id));
                around.timers.retain(|(of, _)| *of != id);
                self.handle(servers, around, id, |it, server, _| it.on_crash(server));
            }
            Move::Restart(id) => {
                around.down &= !(1 << id);
                self.handle(servers, around, id, P::on_start);
            }
            Move::Stand(id) => self.handle(servers, around, id, P::on_stand),
            Move::Cut(apart) => around.cut = apart,
            Move::Heal => around.cut = 0,
            Move::Late(_) | Move::Release => {}
        }
        self.calm(rest);
    }

    /// Delivers all messages, fires the short timers, and delivers the messages that they send.
    fn calm(&self, rest: &mut Rest<P>) {
        self.deliver(rest);
        let Rest { servers, around, expiring, .. } = rest;
        while let Some(timer) = around.timers.pop() {
            expiring.push(timer);
        }
        while let Some((id, timer)) = expiring.pop() {
            self.handle(servers, around, id, |it, server, out| it.on_timer(server, timer, out));
        }
        self.deliver(rest);
    }

    /// Delivers messages in sending order until none is in flight.
    fn deliver(&self, Rest { servers, around, arriving, .. }: &mut Rest<P>) {
        let mut n_left = MESSAGES_MAX;
        while !around.mail.is_empty() {
            std::mem::swap(arriving, &mut around.mail);
            let n_arriving = arriving.len().min(n_left);
            for (from, to, message) in &arriving[..n_arriving] {
                if around.down >> to & 1 == 0 && around.cut >> from & 1 == around.cut >> to & 1 {
                    self.handle(servers, around, *to, |it, server, out| it.on_message(server, *from, message, out));
                }
            }
            n_left -= n_arriving;
            arriving.clear();
        }
    }

    fn handle(
        &self,
        servers: &mut [Server<P>],
        around: &mut Around<P>,
        id: u8,
        call: impl FnOnce(&P, &mut P::Replica, &mut Outbox<P>),
    ) {
        let (n_replicas, server) = (servers.len() as u8, &mut servers[usize::from(id)]);
        (server.edition, server.print, server.holds) = (around.edition, Cell::new(None), Cell::new(None));
        let luck = &mut self.scratch.luck.clone();
        let mut out = Outbox { me: id, n_replicas, clock: around.now, luck, effects: around };
        call(&self.question.protocol, &mut server.state, &mut out);
    }

    fn next_edition(&self) -> u64 {
        self.scratch.n_editions.replace(self.scratch.n_editions.get() + 1)
    }
}

impl<P: Protocol> Effects<P> for Around<P> {
    fn carry_out(&mut self, id: u8, effect: Effect<P>) {
        match effect {
            Effect::Send(to, message) => self.mail.push((id, to, message)),
            Effect::Timer(delay, timer) | Effect::Background(delay, timer) => {
                if delay <= self.beat {
                    self.timers.push((id, timer));
                }
            }
            Effect::Answer(_, answer) => self.answer(answer),
            Effect::Lead(_) => self.leads |= 1 << id,
            Effect::Follow => self.leads &= !(1 << id),
            Effect::Note(_) => {}
        }
    }
}

// Property checks.
impl<P: Protocol<Replica: Debug, Timer: Clone>> Cluster<'_, P> {
    /// Returns whether the property is violated if, with no further steps, the network heals and timeouts fire.
    pub fn is_broken(&self, rest: &Rest<P>) -> bool {
        match self.question.property {
            Property::NoAckedWriteLost => self.loses(rest, ELECTIONS_MAX),
            early => {
                let Around { operations, now, .. } = &rest.around;
                let is_news = |it: &Operation| it.returned == Some(*now) && !it.action.is_write();
                operations.iter().any(is_news) && check::is_seen_broken(early, operations)
            }
        }
    }

    /// Returns whether an acknowledged write can end up on no live server.
    fn loses(&self, rest: &Rest<P>, n_elections: u8) -> bool {
        let Around { done, down, cut, leads, .. } = rest.around;
        let up = || (0..self.question.setup.n_replicas).filter(|id| down >> id & 1 == 0);
        let held = up().map(|id| self.holds(&rest.servers[usize::from(id)]));
        let (by_any, by_all) = held.fold((0, u32::MAX), |(any, all), it| (any | it, all & it));
        if done & !by_any != 0 {
            return true;
        }
        // A write that every server stores survives any election.
        if done & !by_all == 0 {
            return false;
        }
        let loses_after = |happens: Move, n_elections: u8| {
            let next = self.after(rest, happens);
            let loses = self.loses(&next, n_elections);
            self.recycle(next);
            loses
        };
        if cut != 0 {
            return loses_after(Move::Heal, n_elections);
        }
        leads == 0 && n_elections > 0 && up().any(|id| loses_after(Move::Stand(id), n_elections - 1))
    }

    /// Returns a bitmask of the writes that a server stores, or that precede one of those in its log.
    fn holds(&self, server: &Server<P>) -> u32 {
        let find_out = || {
            let protocol = &self.question.protocol;
            let held = protocol.holdings(&server.state).iter().fold(0, |all, it| all | 1 << it.write.0);
            let with = |all: u32, it: &OpId| all | 1 << it.0;
            protocol.origins(&server.state).iter().rev().fold(held, |all, origin| {
                if all >> origin.write.0 & 1 == 1 { origin.found.iter().fold(all, with) } else { all }
            })
        };
        let holds = server.holds.get();
        let holds = holds.unwrap_or_else(|| self.scratch.holds.borrow_mut().get_or(server.print(), find_out));
        server.holds.set(Some(holds));
        holds
    }
}

impl<P: Protocol> Server<P> {
    fn new(state: P::Replica, edition: u64) -> Server<P> {
        Server { state, edition, print: Cell::new(None), holds: Cell::new(None) }
    }
}

impl<P: Protocol<Replica: Debug>> Server<P> {
    fn print(&self) -> u64 {
        let print = self.print.get().unwrap_or_else(|| digest::<P>(&self.state));
        self.print.set(Some(print));
        print
    }
}

impl<P: Protocol<Timer: Clone>> Rest<P> {
    fn new(servers: Vec<Server<P>>, around: Around<P>) -> Rest<P> {
        Rest { servers, around, arriving: Vec::new(), expiring: Vec::new() }
    }

    /// Overwrites this state with another state of the same cluster.
    fn copy(&mut self, other: &Rest<P>) {
        for (own, theirs) in self.servers.iter_mut().zip(&other.servers) {
            if own.edition != theirs.edition {
                own.state.clone_from(&theirs.state);
            }
            (own.edition, own.print, own.holds) = (theirs.edition, theirs.print.clone(), theirs.holds.clone());
        }
        self.around.copy(&other.around);
    }
}

impl<P: Protocol> Around<P> {
    fn new(beat: Tick) -> Around<P> {
        let (mail, timers, operations, editions, edition, done, touched, down, cut, leads, now) = Default::default();
        Around { mail, timers, operations, editions, edition, done, touched, down, cut, leads, now, beat }
    }

    fn copy(&mut self, other: &Around<P>)
    where
        P::Timer: Clone,
    {
        self.timers.clear();
        other.timers.iter().for_each(|timer| self.timers.push(timer.clone()));
        let n_same = self.editions.iter().zip(&other.editions).take_while(|(own, theirs)| own == theirs).count();
        self.operations.truncate(n_same);
        self.editions.truncate(n_same);
        for at in n_same..other.operations.len() {
            self.operations.push(other.operations[at].clone());
            self.editions.push(other.editions[at]);
        }
        (self.done, self.touched, self.down) = (other.done, other.touched, other.down);
        (self.cut, self.leads, self.now) = (other.cut, other.leads, other.now);
    }

    /// Invokes an operation from a fresh client.
    fn ask(&mut self, client: u8, replica: u8, key: Word, is_write: bool) -> Request {
        let op = OpId(self.operations.len() as u32);
        let action = if is_write { Command::Write(Value::Number(i64::from(op.0))) } else { Command::Read };
        self.editions.push(self.edition);
        self.operations.push(Operation {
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
        let operation = &mut self.operations[op.0 as usize];
        if operation.returned.is_none() {
            self.editions[op.0 as usize] = self.edition;
            self.done |= u32::from(operation.action.is_write() && outcome.is_done()) << op.0;
            (operation.returned, operation.outcome) = (Some(self.now), outcome);
        }
    }
}

impl<P: Protocol<Replica: Debug>> Rest<P> {
    /// Returns a hash that is equal for states with the same future behaviour.
    pub fn fingerprint(&self) -> u64 {
        let mut hash = Fnv1a::default();
        self.servers.iter().for_each(|server| hash.word(server.print()));
        let Around { operations, down, cut, .. } = &self.around;
        hash.word(u64::from(*down) << 32 | u64::from(*cut));
        for (at, operation) in operations.iter().enumerate() {
            // Hash each response by its position among the invocations; it precedes those of later steps.
            let n_before = |end: Tick| (at + operations[at..].iter().take_while(|it| it.invoked <= end).count()) as u64;
            hash.word(operation.returned.map_or(0, n_before) << 1 | u64::from(operation.action.is_write()));
            let seen = if operation.action.is_write() { &[] } else { operation.outcome.seen() };
            seen.iter().for_each(|seen| hash.word(u64::from(seen.write.0) + 1));
        }
        hash.mixed()
    }
}
