//! Reliable, ordered replication channels from each leader to its followers and to its neighbours in the topology.
//!
//! A channel works like a TCP connection. Updates have sequence numbers and are applied in that order, whatever the
//! network does. Out-of-order updates are buffered. The sender keeps unacknowledged updates on disk and retransmits
//! them periodically, so crashes and partitions only delay updates.
//!
//! FIFO channels do not give causal order: an update may arrive on one channel before its dependency arrives on
//! another.
//!
//! Each update names the leader that accepted it, so that forwarding around the ring stops before its origin.

use std::rc::Rc;

use super::{Entry, HopKind, Message, MultiLeader, Note, Replica, Timer, Topology};
use crate::sim::protocol::Outbox;

/// The sending end of a replication channel.
#[derive(Clone, Debug)]
pub(super) struct Outbound {
    to: u8,
    /// Number of updates that the receiver has acknowledged.
    n_acked: u32,
    /// The unacknowledged updates, in order.
    unacked: Vec<Rc<Entry>>,
    /// How many of them were already unacknowledged at the last retransmission timer.
    n_overdue: usize,
}

/// The receiving end of a replication channel.
#[derive(Clone, Debug)]
pub(super) struct Inbound {
    from: u8,
    /// Number of updates applied.
    n_applied: u32,
    /// Updates that arrived out of order, with their sequence numbers.
    buffered: Vec<(u32, Rc<Entry>)>,
}

impl MultiLeader {
    /// Returns whether there is a channel from one replica to another.
    pub(super) fn has_channel(&self, from: u8, to: u8) -> bool {
        let from_site = self.site_of(from);
        let to_site = self.site_of(to);
        let is_linked = match self.topology {
            Topology::AllToAll => true,
            Topology::Ring => to_site == (from_site + 1) % self.sites,
            Topology::Star => from_site == 0 || to_site == 0,
        };
        // Only leaders send: to their own followers, and to the leaders of linked sites.
        let is_same_site = from_site == to_site;
        from != to && self.is_leader(from) && (is_same_site || (self.is_leader(to) && is_linked))
    }

    /// Returns whether `replica` forwards to `to` an update that it received from `from` or accepted itself.
    fn should_forward(&self, replica: u8, entry: &Entry, from: u8, to: u8) -> bool {
        if !self.is_leader(to) {
            return true;
        }
        let has_it_already = to == entry.origin() || to == from;
        let gets_it_from_origin = self.topology == Topology::AllToAll && entry.origin() != replica;
        !has_it_already && !gets_it_from_origin
    }

    fn hop_kind(&self, replica: u8, entry: &Entry, to: u8) -> HopKind {
        if !self.is_leader(to) {
            HopKind::Follower
        } else if entry.origin() == replica {
            HopKind::Leader
        } else {
            HopKind::Forwarded
        }
    }

    /// Sends an update on every channel that should carry it.
    pub(super) fn replicate(&self, replica: &mut Replica, from: u8, entry: &Rc<Entry>, out: &mut Outbox<Self>) {
        let me = replica.id;
        for channel in replica.outbound.iter_mut().filter(|channel| self.should_forward(me, entry, from, channel.to)) {
            channel.unacked.push(entry.clone());
            let number = channel.n_acked + channel.unacked.len() as u32;
            out.send(
                channel.to,
                Message::Update { number, way: self.hop_kind(me, entry, channel.to), entry: entry.clone() },
            );
        }
    }

    pub(super) fn on_update(
        &self,
        replica: &mut Replica,
        from: u8,
        (number, way): (u32, HopKind),
        entry: &Rc<Entry>,
        out: &mut Outbox<Self>,
    ) {
        let inbound = replica.inbound_from(from);
        if number > inbound.n_applied + 1 {
            if inbound.buffer(number, entry) {
                out.note(Note::Waits { key: entry.key, value: entry.version.value.clone(), from });
            }
            return;
        }
        if number == inbound.n_applied + 1 {
            let mut next = Some(entry.clone());
            while let Some(entry) = next {
                self.receive(replica, &entry, out);
                self.replicate(replica, from, &entry, out);
                next = replica.inbound_from(from).advance();
            }
        }
        let upto = replica.inbound_from(from).n_applied;
        out.send(from, Message::Updated { upto, way });
    }

    /// Retransmits the updates that have been unacknowledged for a full interval.
    pub(super) fn retransmit(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let me = replica.id;
        for channel in &mut replica.outbound {
            for (entry, number) in channel.unacked[..channel.n_overdue].iter().zip(channel.n_acked + 1..) {
                out.send(
                    channel.to,
                    Message::Update { number, way: self.hop_kind(me, entry, channel.to), entry: entry.clone() },
                );
            }
            channel.n_overdue = channel.unacked.len();
        }
        out.background(self.retry, Timer::Resend);
    }
}

impl Replica {
    /// Returns each receiver with its number of unacknowledged updates.
    pub fn backlog(&self) -> impl Iterator<Item = (u8, usize)> {
        self.outbound.iter().map(|channel| (channel.to, channel.unacked.len()))
    }

    pub(super) fn on_updated(&mut self, from: u8, upto: u32) {
        let Some(channel) = self.outbound.iter_mut().find(|channel| channel.to == from) else { return };
        let n_new = (upto.saturating_sub(channel.n_acked) as usize).min(channel.unacked.len());
        channel.unacked.drain(..n_new);
        channel.n_acked += n_new as u32;
        channel.n_overdue = channel.n_overdue.saturating_sub(n_new);
    }

    fn inbound_from(&mut self, from: u8) -> &mut Inbound {
        let at = self.inbound.iter().position(|inbound| inbound.from == from).unwrap_or_else(|| {
            self.inbound.push(Inbound { from, n_applied: 0, buffered: Vec::new() });
            self.inbound.len() - 1
        });
        &mut self.inbound[at]
    }
}

impl Outbound {
    pub(super) fn new(to: u8) -> Outbound {
        Outbound { to, n_acked: 0, unacked: Vec::new(), n_overdue: 0 }
    }
}

impl Inbound {
    /// Buffers an out-of-order update and returns whether it was new.
    fn buffer(&mut self, number: u32, entry: &Rc<Entry>) -> bool {
        let is_new = !self.buffered.iter().any(|(known, _)| *known == number);
        if is_new {
            self.buffered.push((number, entry.clone()));
        }
        is_new
    }

    /// Counts an update as applied and returns the next one, if it is buffered.
    fn advance(&mut self) -> Option<Rc<Entry>> {
        self.n_applied += 1;
        let at = self.buffered.iter().position(|(number, _)| *number == self.n_applied + 1)?;
        Some(self.buffered.swap_remove(at).1)
    }

    pub(super) fn clear_buffer(&mut self) {
        self.buffered.clear();
    }
}
