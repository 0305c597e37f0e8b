//! All-to-all heartbeat failure detection, with a fixed timeout or the φ accrual detector. Each node decides
//! independently.

use super::{Detector, Membership, Message, Note, Replica, State, Timer};
use crate::protocols::membership::formulas::phi_timeout;
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// Statistics of one peer's heartbeat arrivals.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct HeartbeatStats {
    last_heard: Option<Tick>,
    /// Number of intervals observed. `sum` and `squares` are their sum and sum of squares, in milliseconds.
    n: u64,
    sum: u64,
    squares: u64,
}

impl HeartbeatStats {
    fn record(&mut self, interval: Tick) {
        let ms = interval.0 / 1_000;
        self.n += 1;
        self.sum += ms;
        self.squares += ms * ms;
    }
}

impl Membership {
    /// Sends a heartbeat to every peer.
    pub(super) fn send_heartbeats(&self, out: &mut Outbox<Self>) {
        out.background(self.interval, Timer::Heartbeat);
        out.peers().for_each(|peer| out.send(peer, Message::Heartbeat));
    }

    /// Starts monitoring every peer, allowing one extra interval for its first heartbeat.
    pub(super) fn start_monitoring(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        for peer in out.peers() {
            replica.members[usize::from(peer)].heartbeats.record(self.interval);
            self.start_heartbeat_timer(replica, peer, self.interval, out);
        }
    }

    pub(super) fn on_heartbeat(&self, replica: &mut Replica, from: u8, out: &mut Outbox<Self>) {
        let previous = replica.members[usize::from(from)].state;
        if previous == State::Dead {
            out.note(Note::StateChanged { about: from, state: State::Alive, source: None });
        }

        let clock = out.clock;
        let stats = &mut replica.set_state(from, State::Alive, clock).heartbeats;
        let last_heard = stats.last_heard.replace(clock);
        // An outage must not skew the interval statistics.
        if previous == State::Alive
            && let Some(last_heard) = last_heard
        {
            stats.record(Tick(clock.0.saturating_sub(last_heard.0)));
        }
        self.start_heartbeat_timer(replica, from, Tick::ZERO, out);
    }

    /// Sets the timer that declares a node dead unless another heartbeat arrives first.
    fn start_heartbeat_timer(&self, replica: &Replica, about: u8, grace: Tick, out: &mut Outbox<Self>) {
        let member = &replica.members[usize::from(about)];
        let HeartbeatStats { n, sum, squares, .. } = member.heartbeats;
        let limit = match self.detector {
            Detector::Timeout(limit) => limit,
            Detector::Accrual { intervals, .. } => phi_timeout(replica.accrual_threshold, intervals, (n, sum, squares)),
            Detector::Swim(_) => return,
        };
        out.background(limit + grace, Timer::SuspicionTimeout { about, alarm: member.timer_epoch });
    }
}
