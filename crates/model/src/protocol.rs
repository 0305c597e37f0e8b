//! What a replication protocol is: a state machine a replica, with handlers that say what should happen.
//!
//! A handler gets its replica and an [`Outbox`]; it sends, sets timers, answers clients and notes what it decided, and
//! the [`World`](crate::world::World) makes it happen. Handlers see no clock but the replica's own, which may be off,
//! and no luck but the replica's own stream.

use std::fmt::Display;

use rand_xoshiro::rand_core::Rng;

use crate::history::{Command, Outcome};
use crate::ids::{OpId, Word};
use crate::maths::latency::{Latency, Leg};
use crate::prng::Stream;
use crate::tick::Tick;
use crate::version::VersionVector;

/// A replication protocol with its configuration.
pub trait Protocol: Sized {
    /// What replicas send each other. Its text is short: it labels arrows.
    type Message: Display;
    /// What a replica decided, for the log: a sentence without its subject, such as `write x reached W=2`.
    /// [`Nothing`](crate::prelude::Nothing) for a protocol that says none.
    type Note: Display;
    /// What a timer means; `()` for a protocol that sets none.
    type Timer;
    /// The state of a replica, volatile and durable. A search through [long stories](crate::counterexample::Long) puts
    /// it back by `clone_from` after each step, and is quicker if that keeps the room of its lists.
    type Replica: Clone;

    /// A replica at the start of the run.
    fn replica(&self, id: u8) -> Self::Replica;

    /// Starts what runs in the background, at the start of the run and after a restart. Nothing, unless it is said.
    fn on_start(&self, _: &mut Self::Replica, _: &mut Outbox<Self>) {}

    /// A client asks this replica, which coordinates.
    fn on_request(&self, replica: &mut Self::Replica, request: &Request, out: &mut Outbox<Self>);

    /// A message from another replica arrives.
    fn on_message(&self, replica: &mut Self::Replica, from: u8, message: &Self::Message, out: &mut Outbox<Self>);

    /// A timer of this replica runs out; a crash drops all of them. Nothing happens, unless it is said.
    fn on_timer(&self, _: &mut Self::Replica, _: Self::Timer, _: &mut Outbox<Self>) {}

    /// A step has the replica's election timer run out now. Nothing happens in protocols without elections, and in
    /// those that hold them by other means.
    fn on_stand(&self, _: &mut Self::Replica, _: &mut Outbox<Self>) {}

    /// The replica forgets what is volatile. There is no default: whoever forgot it would have servers that remember
    /// all.
    fn on_crash(&self, replica: &mut Self::Replica);

    /// Which of the four delays of a read and a write the message takes. They differ in networks that were measured
    /// only; without another word it is that of a write.
    fn leg(_: &Self::Message) -> Leg {
        Leg::Write
    }

    /// Whether the message is sent all the time and says nothing new, such as a ping. A view of the run may leave such
    /// messages out.
    fn is_routine(_: &Self::Message) -> bool {
        false
    }

    /// What the replica holds, for the checks and the state table: a line a key and value, by key.
    fn holdings(&self, replica: &Self::Replica) -> Vec<Holding>;

    /// What each write was put on top of that this replica has coordinated, for the
    /// [check of lost writes](crate::checks::acked_write_lost). It outlives crashes. A protocol that says nothing is
    /// judged by what clients saw alone.
    fn origins(&self, _: &Self::Replica) -> Vec<Origin> {
        Vec::new()
    }

    /// A hash of the replica, by which a search through [long stories](crate::counterexample::Long) knows a state
    /// again. It covers all that decides what the replica holds and does, but no times and nothing drawn by chance. A
    /// request counts by its number. Without it the search prints the replica, which takes half of its time.
    fn digest(_: &Self::Replica) -> Option<u64> {
        None
    }

    /// What comes back with the replicas that are down, if those that are up can do nothing without them. Such a write
    /// is out of reach, and not lost: nobody has gone on without it. Nothing if those that are up go on.
    ///
    /// `replicas` are all of them, and whether each is up. A protocol that says nothing goes on with a single one.
    fn awaited(&self, replicas: &[(Self::Replica, bool)]) -> Vec<Holding> {
        match replicas.iter().any(|(_, is_up)| *is_up) {
            true => Vec::new(),
            false => replicas.iter().flat_map(|(replica, _)| self.holdings(replica)).collect(),
        }
    }
}

/// What a write was made from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Origin {
    pub write: OpId,
    /// The writes that it replaced or built on, as far as its coordinator held them.
    pub found: Vec<OpId>,
    /// A bit for each replica that had confirmed it when its client was told that it is done. For protocols that do not
    /// put writes in order; others say 0.
    pub confirmed_by: u32,
}

impl Origin {
    /// A write on top of these.
    pub fn on(write: OpId, found: impl IntoIterator<Item = OpId>) -> Origin {
        Origin { write, found: found.into_iter().collect(), confirmed_by: 0 }
    }
}

/// What a replica holds under a key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Holding {
    pub key: Word,
    /// The value as a client would read it.
    pub value: crate::history::Value,
    /// The operation that made the value.
    pub write: OpId,
    /// What the protocol knows of the value besides: its version, or for whom it is kept.
    pub about: String,
    /// Whether it is kept for another replica and not served: a hint.
    pub is_hint: bool,
}

/// What a client asks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub op: OpId,
    pub client: u8,
    pub key: Word,
    pub action: Command,
    /// What the client has read of this key: a write replaces exactly this.
    pub context: VersionVector,
    /// Whether the client itself has written this key before.
    pub has_written: bool,
}

/// The answer to a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Answer {
    pub op: OpId,
    pub outcome: Outcome,
    /// What the client has read of the key after this.
    pub context: VersionVector,
}

/// What a handler asks the [`World`](crate::world::World) to do.
pub enum Effect<P: Protocol> {
    Send(u8, P::Message),
    Answer(u8, Answer),
    Timer(Tick, P::Timer),
    /// A timer that does not keep the run alive.
    Background(Tick, P::Timer),
    Note(P::Note),
    /// From now on this replica leads, in this term.
    Lead(u16),
    /// From now on this replica does not lead.
    Follow,
}

#[deprecated(note = "now `Effect`")]
pub type Wish<P> = Effect<P>;

/// Takes each effect as soon as a replica asks for it. Keeping effects for later would copy each of them twice.
pub(crate) trait Effects<P: Protocol> {
    fn carry_out(&mut self, replica: u8, effect: Effect<P>);
}

/// Keeps them, for code that looks at them after the handler.
impl<P: Protocol> Effects<P> for Vec<Effect<P>> {
    fn carry_out(&mut self, _: u8, effect: Effect<P>) {
        self.push(effect);
    }
}

/// Where a handler puts the effects that it asks for.
pub struct Outbox<'a, P: Protocol> {
    /// This replica.
    pub me: u8,
    /// The number of replicas.
    pub n_replicas: u8,
    /// What this replica's clock shows.
    pub clock: Tick,
    pub(crate) luck: &'a mut Stream,
    pub(crate) effects: &'a mut dyn Effects<P>,
}

impl<P: Protocol> Outbox<'_, P> {
    /// Sends to another replica.
    pub fn send(&mut self, to: u8, message: P::Message) {
        self.effects.carry_out(self.me, Effect::Send(to, message));
    }

    /// Answers a client.
    pub fn answer(&mut self, client: u8, answer: Answer) {
        self.effects.carry_out(self.me, Effect::Answer(client, answer));
    }

    /// Sets a timer that runs out after `delay`.
    pub fn timer(&mut self, delay: Tick, timer: P::Timer) {
        self.effects.carry_out(self.me, Effect::Timer(delay, timer));
    }

    /// Sets a timer of something that goes on for ever; the run does not wait for it.
    pub fn background(&mut self, delay: Tick, timer: P::Timer) {
        self.effects.carry_out(self.me, Effect::Background(delay, timer));
    }

    /// Says what was decided.
    pub fn note(&mut self, note: P::Note) {
        self.effects.carry_out(self.me, Effect::Note(note));
    }

    /// Says that this replica leads from now on, in a term.
    pub fn lead(&mut self, term: u16) {
        self.effects.carry_out(self.me, Effect::Lead(term));
    }

    /// Says that this replica does not lead any more.
    pub fn follow(&mut self) {
        self.effects.carry_out(self.me, Effect::Follow);
    }

    /// A time of this distribution, from this replica's own luck.
    pub fn delay(&mut self, latency: Latency) -> Tick {
        latency.draw(Leg::Write, true, self.luck)
    }

    /// All other replicas.
    pub fn peers(&self) -> impl Iterator<Item = u8> + use<P> {
        let me = self.me;
        (0..self.n_replicas).filter(move |peer| *peer != me)
    }

    /// A number below `bound` from this replica's own luck, 0 for no bound; even enough for choosing a peer or a pause.
    pub fn draw(&mut self, bound: u64) -> u64 {
        self.luck.next_u64().checked_rem(bound).unwrap_or(0)
    }
}
