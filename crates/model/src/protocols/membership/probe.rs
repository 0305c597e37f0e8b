//! SWIM failure detection: direct and indirect probes.
//!
//! A node probes one peer per interval, in round-robin order reshuffled for each round. Every node therefore probes
//! every other at least once in two rounds, which bounds the detection time.

use super::{Membership, Message, News, Note, Replica, State, Swim, Timer};
use crate::protocol::Outbox;
use crate::tick::Tick;

/// An outstanding probe.
#[derive(Clone, Copy, Debug)]
pub(super) struct Probe {
    target: u8,
    number: u32,
    is_answered: bool,
}

/// An indirect probe made on behalf of another node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Relay {
    /// This node's sequence number for the ping. `requester_seq` is the requester's.
    number: u32,
    asked_as: u32,
    asker: u8,
    /// Local time until which an ack is forwarded.
    until: Tick,
}

impl Membership {
    /// Suspects the previous target if it has not acknowledged, and probes the next one.
    pub(super) fn ask_next(&self, replica: &mut Replica, swim: &Swim, out: &mut Outbox<Self>) {
        out.background(self.interval, Timer::Probe);
        replica.relays.retain(|relay| relay.until > out.clock);
        if let Some(Probe { target, is_answered: false, .. }) = replica.probe.take() {
            let incarnation = replica.members[usize::from(target)].incarnation;
            let from = replica.id;
            self.hear(replica, swim, News { about: target, state: State::Suspected, incarnation, from }, out);
        }
        let Some(target) = self.next_target(replica, out) else { return };
        let number = replica.next_number();
        replica.probe = Some(Probe { target, number, is_answered: false });
        let news = self.news_for(replica, target);
        out.send(target, Message::Ping { number, news });
        if swim.timeout < self.interval {
            out.background(swim.timeout, Timer::Late(number));
        }
    }

    /// Returns the next node that is not considered dead, if any.
    fn next_target(&self, replica: &mut Replica, out: &mut Outbox<Self>) -> Option<u8> {
        for _ in 0..2 {
            while let Some(next) = replica.order.pop() {
                if replica.members[usize::from(next)].state != State::Dead {
                    return Some(next);
                }
            }
            replica.order = drawn(out.peers().collect(), usize::MAX, out);
        }
        None
    }

    pub(super) fn on_ack(&self, replica: &mut Replica, number: u32, out: &mut Outbox<Self>) {
        if let Some(probe) = replica.probe.as_mut().filter(|probe| probe.number == number) {
            probe.is_answered = true;
        }
        let Some(at) = replica.relays.iter().position(|relay| relay.number == number) else { return };
        let Relay { asked_as, asker, until, .. } = replica.relays.swap_remove(at);
        if out.clock < until {
            let news = self.news(replica);
            out.send(asker, Message::Ack { number: asked_as, news });
        }
    }

    /// Requests indirect probes from a few helpers, in case a message was lost.
    pub(super) fn ask_helpers(&self, replica: &mut Replica, swim: &Swim, number: u32, out: &mut Outbox<Self>) {
        let late = replica.probe.filter(|probe| probe.number == number && !probe.is_answered);
        let Some(Probe { target: about, .. }) = late else { return };
        let is_fit = |peer: &u8| *peer != about && replica.members[usize::from(*peer)].state == State::Alive;
        let helpers = drawn(out.peers().filter(is_fit).collect(), swim.n_helpers.into(), out);
        if helpers.is_empty() {
            return;
        }
        for helper in &helpers {
            let news = self.news(replica);
            out.send(*helper, Message::Try { number, about, news });
        }
        out.note(Note::AsksHelpers { about, helpers });
    }

    /// Probes `about` on behalf of another node.
    pub(super) fn relay(&self, replica: &mut Replica, asker: u8, (asked_as, about): (u32, u8), out: &mut Outbox<Self>) {
        let number = replica.next_number();
        replica.relays.push(Relay { number, asked_as, asker, until: out.clock + self.interval });
        let news = self.news(replica);
        out.send(about, Message::Ping { number, news });
    }
}

impl Replica {
    fn next_number(&mut self) -> u32 {
        self.n_probes += 1;
        self.n_probes
    }
}

/// Returns up to `n` of the nodes in random order (a partial Fisher–Yates shuffle).
pub(super) fn drawn(mut from: Vec<u8>, n: usize, out: &mut Outbox<Membership>) -> Vec<u8> {
    let n = n.min(from.len());
    for at in 0..n {
        let other = at + out.draw((from.len() - at) as u64) as usize;
        from.swap(at, other);
    }
    from.truncate(n);
    from
}
