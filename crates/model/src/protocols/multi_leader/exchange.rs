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

use super::{Entry, Message, MultiLeader, Note, Replica, Timer, Topology, Way};
use crate::protocol::Outbox;

/// The sending end of a replication channel.
#[derive(Clone, Debug)]
pub(super) struct Line {
    to: u8,
    /// Number of updates that the receiver has acknowledged.
    n_taken: u32,
    /// The unacknowledged updates, in order.
    open: Vec<Rc<Entry>>,
    /// How many of them were already unacknowledged at the last retransmission timer.
    n_old: usize,
}

/// The receiving end of a replication channel.
#[derive(Clone, Debug)]
pub(super) struct Intake {
    from: u8,
    /// Number of updates applied.
    n_taken: u32,
    /// Updates that arrived out of order, with their sequence numbers.
    early: Vec<(u32, Rc<Entry>)>,
}

impl MultiLeader {
    /// Returns whether there is a channel from one replica to another.
    pub(super) fn sends(&self, from: u8, to: u8) -> bool {
        let (mine, theirs) = (self.site_of(from), self.site_of(to));
        let is_linked = match self.topology {
            Topology::AllToAll => true,
            Topology::Ring => theirs == (mine + 1) % self.sites,
            Topology::Star => mine == 0 || theirs == 0,
        };
        from != to && self.is_leader(from) && (mine == theirs || self.is_leader(to) && is_linked)
    }

    /// Returns whether `replica` forwards to `to` an update that it received from `from` or accepted itself.
    fn passes(&self, replica: u8, entry: &Entry, from: u8, to: u8) -> bool {
        let is_own = entry.origin() == replica;
        !self.is_leader(to) || to != entry.origin() && to != from && (is_own || self.topology != Topology::AllToAll)
    }

    fn way(&self, replica: u8, entry: &Entry, to: u8) -> Way {
        match entry.origin() == replica {
            _ if !self.is_leader(to) => Way::Follower,
            true => Way::Leader,
            false => Way::Onwards,
        }
    }

    /// Sends an update on every channel that should carry it.
    pub(super) fn pass_on(&self, replica: &mut Replica, from: u8, entry: &Rc<Entry>, out: &mut Outbox<Self>) {
        let me = replica.id;
        for line in replica.lines.iter_mut().filter(|line| self.passes(me, entry, from, line.to)) {
            line.open.push(entry.clone());
            let number = line.n_taken + line.open.len() as u32;
            out.send(line.to, Message::Update { number, way: self.way(me, entry, line.to), entry: entry.clone() });
        }
    }

    pub(super) fn on_update(
        &self,
        replica: &mut Replica,
        from: u8,
        (number, way): (u32, Way),
        entry: &Rc<Entry>,
        out: &mut Outbox<Self>,
    ) {
        let intake = replica.intake(from);
        if number > intake.n_taken + 1 {
            if intake.keep_early(number, entry) {
                out.note(Note::Waits { key: entry.key, value: entry.version.value.clone(), from });
            }
            return;
        }
        if number == intake.n_taken + 1 {
            let mut next = Some(entry.clone());
            while let Some(entry) = next {
                self.receive(replica, &entry, out);
                self.pass_on(replica, from, &entry, out);
                next = replica.intake(from).next();
            }
        }
        let upto = replica.intake(from).n_taken;
        out.send(from, Message::Updated { upto, way });
    }

    /// Retransmits the updates that have been unacknowledged for a full interval.
    pub(super) fn send_again(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let me = replica.id;
        for line in &mut replica.lines {
            for (entry, number) in line.open[..line.n_old].iter().zip(line.n_taken + 1..) {
                out.send(line.to, Message::Update { number, way: self.way(me, entry, line.to), entry: entry.clone() });
            }
            line.n_old = line.open.len();
        }
        out.background(self.retry, Timer::Resend);
    }
}

impl Replica {
    /// Returns each receiver with its number of unacknowledged updates.
    pub fn backlog(&self) -> impl Iterator<Item = (u8, usize)> {
        self.lines.iter().map(|line| (line.to, line.open.len()))
    }

    pub(super) fn on_updated(&mut self, from: u8, upto: u32) {
        let Some(line) = self.lines.iter_mut().find(|line| line.to == from) else { return };
        let n_new = (upto.saturating_sub(line.n_taken) as usize).min(line.open.len());
        line.open.drain(..n_new);
        line.n_taken += n_new as u32;
        line.n_old = line.n_old.saturating_sub(n_new);
    }

    fn intake(&mut self, from: u8) -> &mut Intake {
        let at = self.intakes.iter().position(|intake| intake.from == from).unwrap_or_else(|| {
            self.intakes.push(Intake { from, n_taken: 0, early: Vec::new() });
            self.intakes.len() - 1
        });
        &mut self.intakes[at]
    }
}

impl Line {
    pub(super) fn to(to: u8) -> Line {
        Line { to, n_taken: 0, open: Vec::new(), n_old: 0 }
    }
}

impl Intake {
    /// Buffers an out-of-order update and returns whether it was new.
    fn keep_early(&mut self, number: u32, entry: &Rc<Entry>) -> bool {
        let is_new = !self.early.iter().any(|(known, _)| *known == number);
        if is_new {
            self.early.push((number, entry.clone()));
        }
        is_new
    }

    /// Counts an update as applied and returns the next one, if it is buffered.
    fn next(&mut self) -> Option<Rc<Entry>> {
        self.n_taken += 1;
        let at = self.early.iter().position(|(number, _)| *number == self.n_taken + 1)?;
        Some(self.early.swap_remove(at).1)
    }

    pub(super) fn forget_early(&mut self) {
        self.early.clear();
    }
}
