//! SWIM failure detection: direct and indirect probes.
//!
//! A node probes one peer per interval, in round-robin order reshuffled for each round. Every node therefore probes
//! every other at least once in two rounds, which bounds the detection time.

use super::{Membership, MembershipUpdate, Message, Note, Replica, State, Swim, Timer};
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// An outstanding probe.
#[derive(Clone, Copy, Debug)]
pub(super) struct Probe {
    target: u8,
    seq: u32,
    is_answered: bool,
}

/// An indirect probe made on behalf of another node.
#[derive(Clone, Copy, Debug)]
pub(super) struct Relay {
    /// This node's sequence number for the ping. `requester_seq` is the requester's.
    seq: u32,
    requester_seq: u32,
    requester: u8,
    /// Local time until which an ack is forwarded.
    until: Tick,
}

impl Membership {
    /// Suspects the previous target if it has not acknowledged, and probes the next one.
    pub(super) fn probe_next(&self, replica: &mut Replica, swim: &Swim, out: &mut Outbox<Self>) {
        out.background(self.interval, Timer::Probe);
        replica.relays.retain(|relay| relay.until > out.clock);
        if let Some(Probe { target, is_answered: false, .. }) = replica.probe.take() {
            let incarnation = replica.members[usize::from(target)].incarnation;
            let from = replica.id;
            self.apply_update(
                replica,
                swim,
                MembershipUpdate { about: target, state: State::Suspected, incarnation, from },
                out,
            );
        }
        let Some(target) = self.next_target(replica, out) else { return };
        let number = replica.next_seq();
        replica.probe = Some(Probe { target, seq: number, is_answered: false });
        let news = self.piggyback_for(replica, target);
        out.send(target, Message::Ping { number, news });
        if swim.timeout < self.interval {
            out.background(swim.timeout, Timer::ProbeTimeout(number));
        }
    }

    /// Returns the next node that is not considered dead, if any.
    fn next_target(&self, replica: &mut Replica, out: &mut Outbox<Self>) -> Option<u8> {
        for _ in 0..2 {
            while let Some(next) = replica.probe_order.pop() {
                if replica.members[usize::from(next)].state != State::Dead {
                    return Some(next);
                }
            }
            replica.probe_order = sample(out.peers().collect(), usize::MAX, out);
        }
        None
    }

    pub(super) fn on_ack(&self, replica: &mut Replica, number: u32, out: &mut Outbox<Self>) {
        if let Some(probe) = replica.probe.as_mut().filter(|probe| probe.seq == number) {
            probe.is_answered = true;
        }
        let Some(at) = replica.relays.iter().position(|relay| relay.seq == number) else { return };
        let Relay { requester_seq, requester, until, .. } = replica.relays.swap_remove(at);
        if out.clock < until {
            let news = self.piggyback(replica);
            out.send(requester, Message::Ack { number: requester_seq, news });
        }
    }

    /// Requests indirect probes from a few helpers, in case a message was lost.
    pub(super) fn probe_indirectly(&self, replica: &mut Replica, swim: &Swim, number: u32, out: &mut Outbox<Self>) {
        let timed_out = replica.probe.filter(|probe| probe.seq == number && !probe.is_answered);
        let Some(Probe { target: about, .. }) = timed_out else { return };
        let is_eligible = |peer: &u8| *peer != about && replica.members[usize::from(*peer)].state == State::Alive;
        let helpers = sample(out.peers().filter(is_eligible).collect(), swim.n_helpers.into(), out);
        if helpers.is_empty() {
            return;
        }
        for helper in &helpers {
            let news = self.piggyback(replica);
            out.send(*helper, Message::PingReq { number, about, news });
        }
        out.note(Note::IndirectProbe { about, helpers });
    }

    /// Probes `about` on behalf of another node.
    pub(super) fn relay(
        &self,
        replica: &mut Replica,
        requester: u8,
        (requester_seq, about): (u32, u8),
        out: &mut Outbox<Self>,
    ) {
        let number = replica.next_seq();
        replica.relays.push(Relay { seq: number, requester_seq, requester, until: out.clock + self.interval });
        let news = self.piggyback(replica);
        out.send(about, Message::Ping { number, news });
    }
}

impl Replica {
    fn next_seq(&mut self) -> u32 {
        self.n_probes += 1;
        self.n_probes
    }
}

/// Returns up to `n` of the nodes in random order (a partial Fisher–Yates shuffle).
pub(super) fn sample(mut nodes: Vec<u8>, n: usize, out: &mut Outbox<Membership>) -> Vec<u8> {
    let n = n.min(nodes.len());
    for at in 0..n {
        let other = at + out.draw((nodes.len() - at) as u64) as usize;
        nodes.swap(at, other);
    }
    nodes.truncate(n);
    nodes
}
