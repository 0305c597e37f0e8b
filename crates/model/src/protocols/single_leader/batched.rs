//! Single-leader replication with batched log shipping.
//!
//! With asynchronous replication, a database often sends new entries in batches. A crash then loses the unsent entries,
//! although they were acknowledged to clients. [`Batched`] wraps [`SingleLeader`] and adds only that delay before each
//! batch.

use super::{Message, Note, SingleLeader};
use crate::controller::Controller;
use crate::maths::latency::Leg;
use crate::protocol::{Effect, EffectSink, Origin, Outbox, Protocol, Request, StoredValue};
use crate::tick::Tick;

/// Configuration of batched log shipping.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Batched {
    pub inner: SingleLeader,
    /// Batching delay; 0 sends entries immediately.
    pub pause: Tick,
}

/// A replica's state, with its unsent batch.
#[derive(Clone, Debug)]
pub struct Replica {
    pub inner: super::Replica,
    /// Unsent messages, each with its receiver.
    outgoing: Vec<(u8, Message)>,
}

/// A timer of the inner protocol, or the batch timer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Timer {
    Inner(super::Timer),
    /// Time to send the batch.
    Send,
}

/// Collects the inner protocol's effects, and lets it consult the simulator's controller meanwhile.
struct Buffer<'a> {
    effects: Vec<Effect<SingleLeader>>,
    simulator: &'a mut dyn EffectSink<Batched>,
}

impl EffectSink<SingleLeader> for Buffer<'_> {
    fn apply_effect(&mut self, _: u8, effect: Effect<SingleLeader>) {
        self.effects.push(effect);
    }

    fn controller(&mut self) -> Option<Controller<'_>> {
        self.simulator.controller()
    }
}

impl Batched {
    /// Calls a handler of the inner protocol and diverts its `Append` messages into the batch.
    fn call(
        &self,
        replica: &mut Replica,
        out: &mut Outbox<Self>,
        handler: impl FnOnce(&SingleLeader, &mut super::Replica, &mut Outbox<SingleLeader>),
    ) {
        let Outbox { me, n_replicas, clock, now, .. } = *out;
        let mut buffer = Buffer { effects: Vec::new(), simulator: &mut *out.effects };
        let mut inner_out = Outbox { me, n_replicas, clock, now, rng: &mut *out.rng, effects: &mut buffer };
        handler(&self.inner, &mut replica.inner, &mut inner_out);

        for effect in buffer.effects {
            match effect {
                Effect::Send(to, message @ Message::Append { .. }) if self.pause > Tick::ZERO => {
                    if replica.outgoing.is_empty() {
                        out.timer(self.pause, Timer::Send);
                    }
                    replica.outgoing.push((to, message));
                }
                Effect::Send(to, message) => out.send(to, message),
                Effect::Answer(client, answer) => out.answer(client, answer),
                Effect::Timer(delay, timer) => out.timer(delay, Timer::Inner(timer)),
                Effect::Background(delay, timer) => out.background(delay, Timer::Inner(timer)),
                Effect::Note(note) => out.note(note),
                Effect::Lead(term) => out.lead(term),
                Effect::Follow => out.follow(),
            }
        }
    }
}

impl Protocol for Batched {
    type Message = Message;
    type Note = Note;
    type Timer = Timer;
    type Replica = Replica;

    fn replica(&self, id: u8) -> Replica {
        Replica { inner: self.inner.replica(id), outgoing: Vec::new() }
    }

    fn on_start(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        self.call(replica, out, |inner, replica, out| inner.on_start(replica, out));
    }

    fn on_request(&self, replica: &mut Replica, request: &Request, out: &mut Outbox<Self>) {
        self.call(replica, out, |inner, replica, out| inner.on_request(replica, request, out));
    }

    fn on_message(&self, replica: &mut Replica, from: u8, message: &Message, out: &mut Outbox<Self>) {
        self.call(replica, out, |inner, replica, out| inner.on_message(replica, from, message, out));
    }

    fn on_timer(&self, replica: &mut Replica, timer: Timer, out: &mut Outbox<Self>) {
        match timer {
            Timer::Inner(timer) => self.call(replica, out, |inner, replica, out| inner.on_timer(replica, timer, out)),
            Timer::Send => {
                replica.outgoing.drain(..).for_each(|(to, message)| out.send(to, message));
            }
        }
    }

    fn on_crash(&self, replica: &mut Replica) {
        self.inner.on_crash(&mut replica.inner);
        replica.outgoing.clear();
    }

    fn is_routine(message: &Message) -> bool {
        SingleLeader::is_routine(message)
    }

    fn leg(message: &Message) -> Leg {
        SingleLeader::leg(message)
    }

    fn holdings(&self, replica: &Replica) -> Vec<StoredValue> {
        self.inner.holdings(&replica.inner)
    }

    fn origins(&self, replica: &Replica) -> Vec<Origin> {
        self.inner.origins(&replica.inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::parse_steps;
    use crate::world::{Setup, run};

    /// Returns what c1 reads at r1 after the leader crashed, 5 ms after acknowledging a write.
    fn read_after_crash(pause: Tick) -> String {
        let (steps, _) = parse_steps("0 write c0 r0 x=1;7 crash r0;60 read c1 r1 x");
        let setup = Setup { n_clients: 2, steps, ..Setup::default() };
        let result = run(&Batched { inner: SingleLeader::new(3), pause }, &setup);
        assert!(result.trace.operations[0].outcome.is_done());
        result.trace.operations[1].outcome.to_string()
    }

    #[test]
    fn a_crash_loses_the_unsent_batch() {
        assert_eq!(read_after_crash(Tick::ZERO), "1");
        assert_eq!(read_after_crash(Tick(20_000)), "nothing");
    }
}
