//! Listening: everybody sends heartbeats to everybody, and each node judges by itself who is silent for too long.

use super::{Detector, Membership, Message, Note, Replica, State, Timer};
use crate::maths::membership::silence;
use crate::protocol::Outbox;
use crate::tick::Tick;

/// What a node has learned of another one's heartbeats.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Watch {
    heard: Option<Tick>,
    /// How many intervals there were, their sum and the sum of their squares, in milliseconds.
    n: u64,
    sum: u64,
    squares: u64,
}

impl Watch {
    fn learn(&mut self, interval: Tick) {
        let ms = interval.0 / 1_000;
        self.n += 1;
        self.sum += ms;
        self.squares += ms * ms;
    }
}

impl Membership {
    /// Sends this node's heartbeats.
    pub(super) fn beat(&self, out: &mut Outbox<Self>) {
        out.background(self.interval, Timer::Beat);
        out.peers().for_each(|peer| out.send(peer, Message::Beat));
    }

    /// The first heartbeat of each node may take an interval longer.
    pub(super) fn begin_to_watch(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        for peer in out.peers() {
            replica.members[usize::from(peer)].watch.learn(self.interval);
            self.listen(replica, peer, self.interval, out);
        }
    }

    pub(super) fn on_beat(&self, replica: &mut Replica, from: u8, out: &mut Outbox<Self>) {
        let was = replica.members[usize::from(from)].state;
        if was == State::Dead {
            out.note(Note::Believes { about: from, state: State::Alive, source: None });
        }
        let clock = out.clock;
        let watch = &mut replica.believe(from, State::Alive, clock).watch;
        let heard = watch.heard.replace(clock);
        // An outage is no interval to learn from.
        if let Some(heard) = heard.filter(|_| was == State::Alive) {
            watch.learn(Tick(clock.0.saturating_sub(heard.0)));
        }
        self.listen(replica, from, Tick::ZERO, out);
    }

    /// Takes a node for dead unless it is heard in time.
    fn listen(&self, replica: &Replica, about: u8, more: Tick, out: &mut Outbox<Self>) {
        let member = &replica.members[usize::from(about)];
        let Watch { n, sum, squares, .. } = member.watch;
        let limit = match self.detector {
            Detector::TimeOut(limit) => limit,
            Detector::Accrual { intervals, .. } => silence(replica.surprise, intervals, (n, sum, squares)),
            Detector::Swim(_) => return,
        };
        out.background(limit + more, Timer::Verdict { about, alarm: member.alarm });
    }
}
