//! SWIM dissemination and suspicion. Membership updates are gossiped to a few random nodes per interval and piggybacked
//! on every ping and ack. Each node retransmits an update a limited number of times.
//!
//! Of two updates about a node, the one with the higher incarnation wins, and only that node can increment it. At equal
//! incarnations, dead overrides suspect and suspect overrides alive.

use std::rc::Rc;

use super::probe::sample;
use super::{Member, Membership, MembershipUpdate, Message, Note, Replica, State, Swim, Timer};
use crate::protocols::membership::formulas::suspicion;
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// An update in the retransmit queue.
#[derive(Clone, Copy, Debug)]
pub(super) struct Broadcast {
    update: MembershipUpdate,
    n_transmits: u32,
}

/// Retransmit multiplier: an update is sent this many times per decimal digit of the cluster size.
const RETRANSMIT_MULT: u32 = 4;
/// How long nodes that were declared dead still receive gossip, so that they can refute it.
const GOSSIP_TO_THE_DEAD: Tick = Tick::from_secs(30);

impl Membership {
    /// Applies a membership update, whether received or generated locally.
    pub(super) fn apply_update(
        &self,
        replica: &mut Replica,
        swim: &Swim,
        update: MembershipUpdate,
        out: &mut Outbox<Self>,
    ) {
        let MembershipUpdate { about, state, incarnation, from } = update;
        if about == replica.id {
            return self.refute(replica, update, out);
        }

        let known = replica.members[usize::from(about)];
        if incarnation < known.incarnation {
            return;
        }
        if state == State::Suspected && known.state == State::Suspected {
            return self.confirm(replica, swim, update, out);
        }
        // Only a newer incarnation makes a member alive again. Otherwise `Alive` < `Suspected` < `Dead`.
        let is_new = if state == State::Alive { incarnation > known.incarnation } else { state > known.state };
        if !is_new {
            return;
        }

        if state != known.state {
            out.note(Note::StateChanged { about, state, source: (from != replica.id).then_some(from) });
        }
        let member = replica.set_state(about, state, out.clock);
        member.incarnation = incarnation;
        member.accusers = 1 << from;
        replica.queue_broadcast(update);
        if state == State::Suspected {
            self.start_suspicion_timer(replica, swim, about, out);
        }
    }

    /// Records an independent confirmation of a suspicion, which shortens its timeout.
    fn confirm(&self, replica: &mut Replica, swim: &Swim, update: MembershipUpdate, out: &mut Outbox<Self>) {
        let member = &mut replica.members[usize::from(update.about)];
        let is_known = member.accusers >> update.from & 1 == 1;
        if is_known || member.accusers.count_ones() > u32::from(self.n_expected_confirmations(swim)) {
            return;
        }
        member.accusers |= 1 << update.from;
        replica.queue_broadcast(update);
        self.start_suspicion_timer(replica, swim, update.about, out);
    }

    /// Sets the timer that declares a suspect dead unless it refutes the suspicion first.
    fn start_suspicion_timer(&self, replica: &Replica, swim: &Swim, about: u8, out: &mut Outbox<Self>) {
        let member = &replica.members[usize::from(about)];
        let left = Tick(self.suspicion_end(member, swim).0.saturating_sub(out.clock.0));
        out.background(left, Timer::SuspicionTimeout { about, alarm: member.timer_epoch });
    }

    /// Returns the local time at which a suspect is declared dead.
    pub(super) fn suspicion_end(&self, member: &Member, swim: &Swim) -> Tick {
        let n_confirmed = member.accusers.count_ones() as u8 - 1;
        member.since + suspicion(self.min_suspicion_timeout(swim), n_confirmed, self.n_expected_confirmations(swim))
    }

    /// Returns the number of confirmations that reduce the suspicion timeout to its minimum, or 0 if the cluster is too
    /// small.
    fn n_expected_confirmations(&self, swim: &Swim) -> u8 {
        let n_expected = swim.suspicion_multiplier.saturating_sub(2);
        if self.n.saturating_sub(2) < n_expected { 0 } else { n_expected }
    }

    /// Declares a node dead after a suspicion or heartbeat timeout.
    pub(super) fn declare_dead(&self, replica: &mut Replica, about: u8, out: &mut Outbox<Self>) {
        out.note(Note::StateChanged { about, state: State::Dead, source: None });
        let from = replica.id;
        let incarnation = replica.set_state(about, State::Dead, out.clock).incarnation;
        replica.queue_broadcast(MembershipUpdate { about, state: State::Dead, incarnation, from });
    }

    /// Refutes an update that calls this node suspect or dead. If the update is out of date, its sender missed the
    /// earlier refutation, so that is broadcast again.
    fn refute(&self, replica: &mut Replica, update: MembershipUpdate, out: &mut Outbox<Self>) {
        if update.state == State::Alive {
            return;
        }
        if update.incarnation >= replica.incarnation {
            replica.incarnation = update.incarnation.saturating_add(1);
            out.note(Note::Refutes { accuser: update.from, incarnation: replica.incarnation });
        }
        self.broadcast_alive(replica);
    }

    pub(super) fn broadcast_alive(&self, replica: &mut Replica) {
        let Replica { id, incarnation, .. } = *replica;
        replica.queue_broadcast(MembershipUpdate { about: id, state: State::Alive, incarnation, from: id });
    }

    /// Gossips the queued updates to a few random nodes.
    pub(super) fn gossip(&self, replica: &mut Replica, swim: &Swim, out: &mut Outbox<Self>) {
        out.background(swim.gossip, Timer::Gossip);
        if replica.broadcasts.is_empty() {
            return;
        }
        let is_target = |peer: &u8| {
            let member = &replica.members[usize::from(*peer)];
            member.state != State::Dead || out.clock < member.since + GOSSIP_TO_THE_DEAD
        };
        let receivers = sample(out.peers().filter(is_target).collect(), swim.fanout.into(), out);
        for peer in receivers {
            let updates = self.piggyback(replica);
            if !updates.is_empty() {
                out.send(peer, Message::Gossip(updates));
            }
        }
    }

    /// Returns the updates to piggyback on a ping or ack to `to`. A suspect or dead receiver is also told its status,
    /// so that it can refute it. In memberlist it would learn that from full state synchronisation.
    pub(super) fn piggyback_for(&self, replica: &mut Replica, to: u8) -> Rc<[MembershipUpdate]> {
        let Member { state, incarnation, .. } = replica.members[usize::from(to)];
        let updates = self.piggyback(replica);
        if state == State::Alive {
            return updates;
        }
        let status = MembershipUpdate { about: to, state, incarnation, from: replica.id };
        updates.iter().copied().chain([status]).collect()
    }

    /// Returns the updates to piggyback on the next message, and drops those that reach the retransmit limit.
    pub(super) fn piggyback(&self, replica: &mut Replica) -> Rc<[MembershipUpdate]> {
        let updates = replica.broadcasts.iter().map(|broadcast| broadcast.update).collect();
        let n_transmits_max = RETRANSMIT_MULT * if self.n < 10 { 1 } else { 2 };
        replica.broadcasts.retain_mut(|broadcast| {
            broadcast.n_transmits += 1;
            broadcast.n_transmits < n_transmits_max
        });
        updates
    }
}

impl Replica {
    /// Queues an update for broadcast, replacing any earlier update about the same node.
    fn queue_broadcast(&mut self, update: MembershipUpdate) {
        self.broadcasts.retain(|broadcast| broadcast.update.about != update.about);
        self.broadcasts.push(Broadcast { update, n_transmits: 0 });
    }
}
