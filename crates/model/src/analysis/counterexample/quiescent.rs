//! A lightweight cluster model for the deep search, which steps from one quiescent state (no message in flight) to the
//! next.
//!
//! It calls the protocol's own handlers without the event queue, randomness and trace of a
//! [`Simulator`](crate::sim::world::Simulator). A step therefore takes microseconds, and a stored state can be expanded any
//! number of times.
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

use super::schedule::{Move, key_name};
use super::state_hash::digest;
use super::symmetry::{n_down_max, partition_sides, representatives};
use super::{SearchSpec, check};
use crate::analysis::checks::Property;
use crate::lookup::LookupMap;
use crate::protocols::version::VersionVector;
use crate::sim::history::{Command, Operation, Outcome, Value};
use crate::sim::protocol::{Answer, Effect, EffectSink, Outbox, Protocol, Request};
use crate::units::ids::{CLIENTS_MAX, OpId, ShortStr};
use crate::units::prng::{Fnv1a, SimRng, stream};
use crate::units::tick::Tick;

/// Virtual time between steps, long enough for every lease or record of recent contact to expire.
const PAUSE: Tick = Tick::from_secs(10);
/// Message limit per delivery round, which stops servers that would message each other for ever.
const MESSAGES_MAX: usize = 1_000;
/// Maximum number of elections tried at the end to obtain a leader.
const ELECTIONS_MAX: u8 = 2;

/// The transition function over quiescent states, for one search.
pub struct QuiescentCluster<'a, P: Protocol> {
    /// The search's protocol, property and scope.
    pub spec: &'a SearchSpec<P>,
    /// Timers of at most this duration, such as heartbeats, fire after each step. Longer ones never fire.
    /// This is the protocol's heartbeat interval.
    pub heartbeat: Tick,
    pub scratch: Scratch<P>,
}

/// Pools and caches that are reused across steps.
pub struct Scratch<P: Protocol> {
    /// Cloned for every handler call, so that all draws are the same.
    rng: SimRng,
    /// Number of steps taken so far.
    n_revisions: Cell<u64>,
    /// Pool of states that can be overwritten.
    #[expect(clippy::vec_box, reason = "states enter and leave the pool at every step, and a box is cheaper to move")]
    spare: RefCell<Vec<Box<QuiescentState<P>>>>,
    /// Bitmask of the writes that a server stores, cached by its fingerprint. Used only in searches without reads,
    /// where every request is a write.
    stored_writes: RefCell<LookupMap<u64, u32>>,
}

impl<P: Protocol> Default for Scratch<P> {
    fn default() -> Scratch<P> {
        let (n_revisions, spare, stored_writes) = Default::default();
        Scratch { rng: stream(0, "rest", ""), n_revisions, spare, stored_writes }
    }
}

/// The cluster's state between two steps.
pub struct QuiescentState<P: Protocol> {
    pub servers: Vec<Server<P>>,
    env: Environment<P>,
    /// Buffers for the messages and timers being handled. Empty between steps.
    arriving: Vec<Envelope<P>>,
    expiring: Vec<(u8, P::Timer)>,
}

/// A replica's state, with derived values that are cached until it changes.
pub struct Server<P: Protocol> {
    pub state: P::Replica,
    revision: u64,
    hash: Cell<Option<u64>>,
    stored_writes: Cell<Option<u32>>,
}

/// Everything except the servers: the state that their handlers' effects change.
struct Environment<P: Protocol> {
    /// Messages in flight during a step.
    in_flight: Vec<Envelope<P>>,
    /// Timers that fire after the next step, each with its replica.
    timers: Vec<(u8, P::Timer)>,
    operations: Vec<Operation>,
    /// The revision of each operation. `revision` is that of the current step.
    revisions: Vec<u64>,
    revision: u64,
    /// Bitmask of the acknowledged writes.
    acked: u32,
    /// Bitmasks of the servers that are touched by a move, down, on the minority side of a partition, and leader.
    touched: u32,
    down: u32,
    partition: u32,
    leaders: u32,
    now: Tick,
    /// See [`QuiescentCluster::heartbeat`].
    heartbeat: Tick,
}

/// A message with its sender and receiver.
type Envelope<P> = (u8, u8, <P as Protocol>::Message);

impl<'a, P: Protocol<Timer: Clone>> QuiescentCluster<'a, P> {
    pub fn new(spec: &'a SearchSpec<P>, heartbeat: Tick) -> QuiescentCluster<'a, P> {
        QuiescentCluster { spec, heartbeat, scratch: Scratch::default() }
    }

    /// Returns the initial state.
    pub fn start(&self) -> QuiescentState<P> {
        let n = self.spec.setup.n_replicas;
        let revision = self.next_revision();
        let server = |id| Server::new(self.spec.protocol.replica(id), revision);
        let env = Environment { revision, touched: self.spec.scope.special, ..Environment::new(self.heartbeat) };
        let mut state = QuiescentState::new((0..n).map(server).collect(), env);
        (0..n).for_each(|id| self.handle(&mut state.servers, &mut state.env, id, P::on_start));
        self.quiesce(&mut state);
        state
    }

    /// Returns the moves that are enabled in a state.
    pub fn moves(&self, QuiescentState { env, .. }: &QuiescentState<P>) -> Vec<Move> {
        let SearchSpec { setup, n_homes, property, .. } = self.spec;
        // Each request comes from a new client.
        let client = env.operations.len() as u8;
        let is_first_request = client == 0;
        // Reads cannot affect durability, and are pointless before the first write.
        let has_reads = *property != Property::NoAckedWriteLost && !is_first_request;
        let can_crash = env.down.count_ones() < u32::from(n_down_max(setup.n_replicas));

        let mut moves = Vec::with_capacity(5 * usize::from(setup.n_replicas));
        let candidates = representatives(env.touched, *n_homes, setup.n_replicas);
        for replica in (0..setup.n_replicas).filter(|it| candidates >> it & 1 == 1) {
            let is_down = env.down >> replica & 1 == 1;
            if is_down {
                moves.push(Move::Restart(replica));
                continue;
            }
            if client < CLIENTS_MAX {
                moves.push(Move::Write { client, replica, key: 0 });
                if has_reads {
                    moves.push(Move::Read { client, replica, key: 0 });
                }
            }
            if can_crash {
                moves.push(Move::Crash(replica));
            }
            let is_leader = env.leaders >> replica & 1 == 1;
            if !is_leader {
                moves.push(Move::ElectionTimeout(replica));
            }
        }

        let is_partitioned = env.partition != 0;
        if is_partitioned {
            moves.push(Move::Heal);
        } else {
            moves.extend(partition_sides(setup, env.touched).into_iter().map(Move::Partition));
        }
        moves
    }

    /// Returns the state after a move and one round of heartbeats.
    pub fn successor(&self, state: &QuiescentState<P>, next_move: Move) -> Box<QuiescentState<P>> {
        let spare = self.scratch.spare.borrow_mut().pop();
        let mut next = spare.unwrap_or_else(|| {
            let server = |it: &Server<P>| Server::new(it.state.clone(), it.revision);
            Box::new(QuiescentState::new(state.servers.iter().map(server).collect(), Environment::new(self.heartbeat)))
        });
        next.copy_from(state);
        self.step(&mut next, next_move);
        next
    }

    /// Returns a state from [`successor`](QuiescentCluster::successor) to the pool.
    pub(crate) fn recycle(&self, state: Box<QuiescentState<P>>) {
        self.scratch.spare.borrow_mut().push(state);
    }

    /// Makes a move, and runs the cluster until it is quiescent again.
    fn step(&self, state: &mut QuiescentState<P>, next_move: Move) {
        let QuiescentState { servers, env, .. } = state;
        env.now = env.now + PAUSE;
        env.revision = self.next_revision();
        env.touched |= next_move.touches();

        match next_move {
            Move::Write { client, replica, key } | Move::Read { client, replica, key } => {
                let is_write = matches!(next_move, Move::Write { .. });
                let request = env.invoke(client, replica, key_name(key), is_write);
                let is_up = env.down >> replica & 1 == 0;
                if is_up {
                    self.handle(servers, env, replica, |protocol, server, out| {
                        protocol.on_request(server, &request, out)
                    });
                }
            }
            Move::Crash(id) => {
                env.down |= 1 << id;
                env.leaders &= !(1 << id);
                env.timers.retain(|(owner, _)| *owner != id);
                self.handle(servers, env, id, |protocol, server, _| protocol.on_crash(server));
            }
            Move::Restart(id) => {
                env.down &= !(1 << id);
                self.handle(servers, env, id, P::on_start);
            }
            Move::ElectionTimeout(id) => self.handle(servers, env, id, P::on_stand),
            Move::Partition(side) => env.partition = side,
            Move::Heal => env.partition = 0,
            Move::Delay(_) | Move::Release => {}
        }
        self.quiesce(state);
    }

    /// Delivers all messages, fires the short timers, and delivers the messages that they send.
    fn quiesce(&self, state: &mut QuiescentState<P>) {
        self.deliver(state);
        let QuiescentState { servers, env, expiring, .. } = state;
        while let Some(timer) = env.timers.pop() {
            expiring.push(timer);
        }
        while let Some((id, timer)) = expiring.pop() {
            self.handle(servers, env, id, |it, server, out| it.on_timer(server, timer, out));
        }
        self.deliver(state);
    }

    /// Delivers messages in sending order until none is in flight.
    fn deliver(&self, QuiescentState { servers, env, arriving, .. }: &mut QuiescentState<P>) {
        let mut n_left = MESSAGES_MAX;
        while !env.in_flight.is_empty() {
            std::mem::swap(arriving, &mut env.in_flight);
            let n_arriving = arriving.len().min(n_left);
            for (from, to, message) in &arriving[..n_arriving] {
                if env.down >> to & 1 == 0 && env.partition >> from & 1 == env.partition >> to & 1 {
                    self.handle(servers, env, *to, |it, server, out| it.on_message(server, *from, message, out));
                }
            }
            n_left -= n_arriving;
            arriving.clear();
        }
    }

    fn handle(
        &self,
        servers: &mut [Server<P>],
        env: &mut Environment<P>,
        id: u8,
        call: impl FnOnce(&P, &mut P::Replica, &mut Outbox<P>),
    ) {
        let n_replicas = servers.len() as u8;
        let server = &mut servers[usize::from(id)];
        server.revision = env.revision;
        server.hash = Cell::new(None);
        server.stored_writes = Cell::new(None);
        let rng = &mut self.scratch.rng.clone();
        let mut out = Outbox { me: id, n_replicas, clock: env.now, now: env.now, rng, effects: env };
        call(&self.spec.protocol, &mut server.state, &mut out);
    }

    fn next_revision(&self) -> u64 {
        self.scratch.n_revisions.replace(self.scratch.n_revisions.get() + 1)
    }
}

impl<P: Protocol> EffectSink<P> for Environment<P> {
    fn apply_effect(&mut self, id: u8, effect: Effect<P>) {
        match effect {
            Effect::Send(to, message) => self.in_flight.push((id, to, message)),
            Effect::Timer(delay, timer) | Effect::Background(delay, timer) => {
                if delay <= self.heartbeat {
                    self.timers.push((id, timer));
                }
            }
            Effect::Answer(_, answer) => self.answer(answer),
            Effect::Lead(_) => self.leaders |= 1 << id,
            Effect::Follow => self.leaders &= !(1 << id),
            Effect::Note(_) => {}
        }
    }
}

// Property checks.
impl<P: Protocol<Replica: Debug, Timer: Clone>> QuiescentCluster<'_, P> {
    /// Returns whether the property is violated if, with no further steps, the network heals and timeouts fire.
    pub fn is_violated(&self, state: &QuiescentState<P>) -> bool {
        match self.spec.property {
            Property::NoAckedWriteLost => self.can_lose_write(state, ELECTIONS_MAX),
            property => {
                let Environment { operations, now, .. } = &state.env;
                let is_new_read = |it: &Operation| it.returned == Some(*now) && !it.command.is_write();
                operations.iter().any(is_new_read) && check::is_violated_by_history(property, operations)
            }
        }
    }

    /// Returns whether an acknowledged write can end up on no live server.
    fn can_lose_write(&self, state: &QuiescentState<P>, n_elections: u8) -> bool {
        let Environment { acked, down, partition, leaders, .. } = state.env;
        let up = || (0..self.spec.setup.n_replicas).filter(|id| down >> id & 1 == 0);
        let stored = up().map(|id| self.stored_writes(&state.servers[usize::from(id)]));
        let (by_any, by_all) = stored.fold((0, u32::MAX), |(any, all), it| (any | it, all & it));
        if acked & !by_any != 0 {
            return true;
        }
        // A write that every server stores survives any election.
        if acked & !by_all == 0 {
            return false;
        }
        let loses_after = |next_move: Move, n_elections: u8| {
            let next = self.successor(state, next_move);
            let loses = self.can_lose_write(&next, n_elections);
            self.recycle(next);
            loses
        };
        if partition != 0 {
            return loses_after(Move::Heal, n_elections);
        }
        leaders == 0 && n_elections > 0 && up().any(|id| loses_after(Move::ElectionTimeout(id), n_elections - 1))
    }

    /// Returns a bitmask of the writes that a server stores, or that precede one of those in its log.
    fn stored_writes(&self, server: &Server<P>) -> u32 {
        let compute = || {
            let protocol = &self.spec.protocol;
            let stored = protocol.holdings(&server.state).iter().fold(0, |all, it| all | 1 << it.write.0);
            let with = |all: u32, it: &OpId| all | 1 << it.0;
            protocol.origins(&server.state).iter().rev().fold(stored, |all, origin| {
                if all >> origin.write.0 & 1 == 1 { origin.found.iter().fold(all, with) } else { all }
            })
        };
        let stored_writes = server.stored_writes.get();
        let stored_writes = stored_writes.unwrap_or_else(|| {
            *self.scratch.stored_writes.borrow_mut().get_or_insert_with(server.state_hash(), compute)
        });
        server.stored_writes.set(Some(stored_writes));
        stored_writes
    }
}

impl<P: Protocol> Server<P> {
    fn new(state: P::Replica, revision: u64) -> Server<P> {
        Server { state, revision, hash: Cell::new(None), stored_writes: Cell::new(None) }
    }
}

impl<P: Protocol<Replica: Debug>> Server<P> {
    fn state_hash(&self) -> u64 {
        let hash = self.hash.get().unwrap_or_else(|| digest::<P>(&self.state));
        self.hash.set(Some(hash));
        hash
    }
}

impl<P: Protocol<Timer: Clone>> QuiescentState<P> {
    fn new(servers: Vec<Server<P>>, env: Environment<P>) -> QuiescentState<P> {
        QuiescentState { servers, env, arriving: Vec::new(), expiring: Vec::new() }
    }

    /// Overwrites this state with another state of the same cluster.
    fn copy_from(&mut self, other: &QuiescentState<P>) {
        for (own, theirs) in self.servers.iter_mut().zip(&other.servers) {
            if own.revision != theirs.revision {
                own.state.clone_from(&theirs.state);
            }
            own.revision = theirs.revision;
            own.hash = theirs.hash.clone();
            own.stored_writes = theirs.stored_writes.clone();
        }
        self.env.copy_from(&other.env);
    }
}

impl<P: Protocol> Environment<P> {
    fn new(heartbeat: Tick) -> Environment<P> {
        let (in_flight, timers, operations, revisions, revision, acked, touched, down, partition, leaders, now) =
            Default::default();
        Environment {
            in_flight,
            timers,
            operations,
            revisions,
            revision,
            acked,
            touched,
            down,
            partition,
            leaders,
            now,
            heartbeat,
        }
    }

    fn copy_from(&mut self, other: &Environment<P>)
    where
        P::Timer: Clone,
    {
        self.timers.clear();
        other.timers.iter().for_each(|timer| self.timers.push(timer.clone()));
        let n_same = self.revisions.iter().zip(&other.revisions).take_while(|(own, theirs)| own == theirs).count();
        self.operations.truncate(n_same);
        self.revisions.truncate(n_same);
        for at in n_same..other.operations.len() {
            self.operations.push(other.operations[at].clone());
            self.revisions.push(other.revisions[at]);
        }
        self.acked = other.acked;
        self.touched = other.touched;
        self.down = other.down;
        self.partition = other.partition;
        self.leaders = other.leaders;
        self.now = other.now;
    }

    /// Invokes an operation from a fresh client.
    fn invoke(&mut self, client: u8, replica: u8, key: ShortStr, is_write: bool) -> Request {
        let op = OpId(self.operations.len() as u32);
        let action = if is_write { Command::Write(Value::Number(i64::from(op.0))) } else { Command::Read };
        self.revisions.push(self.revision);
        self.operations.push(Operation {
            id: op,
            client,
            replica,
            key,
            command: action.clone(),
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
            self.revisions[op.0 as usize] = self.revision;
            self.acked |= u32::from(operation.command.is_write() && outcome.is_done()) << op.0;
            operation.returned = Some(self.now);
            operation.outcome = outcome;
        }
    }
}

impl<P: Protocol<Replica: Debug>> QuiescentState<P> {
    /// Returns a hash that is equal for states with the same future behaviour.
    pub fn fingerprint(&self) -> u64 {
        let mut hash = Fnv1a::default();
        self.servers.iter().for_each(|server| hash.word(server.state_hash()));
        let Environment { operations, down, partition, .. } = &self.env;
        hash.word(u64::from(*down) << 32 | u64::from(*partition));
        for (at, operation) in operations.iter().enumerate() {
            // Hash each response by its position among the invocations; it precedes those of later steps.
            let n_before = |end: Tick| (at + operations[at..].iter().take_while(|it| it.invoked <= end).count()) as u64;
            hash.word(operation.returned.map_or(0, n_before) << 1 | u64::from(operation.command.is_write()));
            let seen = if operation.command.is_write() { &[] } else { operation.outcome.seen() };
            seen.iter().for_each(|seen| hash.word(u64::from(seen.write.0) + 1));
        }
        hash.finalize()
    }
}
