//! All-to-all heartbeat failure detection, with a fixed timeout or the φ accrual detector. Each node decides
//! independently.

use super::{Detector, Membership, Message, Note, Replica, State, Timer};
use crate::maths::membership::silence;
use crate::protocol::Outbox;
use crate::tick::Tick;

/// Statistics of one peer's heartbeat arrivals.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Watch {
    heard: Option<Tick>,
    /// Number of intervals observed. `sum` and `squares` are their sum and sum of squares, in milliseconds.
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
    /// Sends a heartbeat to every peer.
    pub(super) fn beat(&self, out: &mut Outbox<Self>) {
        out.background(self.interval, Timer::Beat);
        out.peers().for_each(|peer| out.send(peer, Message::Beat));
    }

    /// Starts monitoring every peer, allowing one extra interval for its first heartbeat.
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
        // An outage must not skew the interval statistics.
        if let Some(heard) = heard.filter(|_| was == State::Alive) {
            watch.learn(Tick(clock.0.saturating_sub(heard.0)));
        }
        self.listen(replica, from, Tick::ZERO, out);
    }

    /// Sets the timer that declares a node dead unless another heartbeat arrives first.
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
