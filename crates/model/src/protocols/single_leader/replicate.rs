//! Log shipping: sends entries to every follower in order and retransmits unacknowledged ones.
//!
//! A follower stores entries in log order and buffers those that arrive early, so reordering is harmless. Lost messages
//! are retransmitted after `retry`. Acknowledgements are cumulative: `Appended 3` covers the first three entries.
//!
//! A follower that is far behind gets one batch at a time, each after it has acknowledged the previous one.
//!
//! With fencing, entries are accepted only from the leader of the highest known term, and only after its announcement
//! has reconciled the logs ([`failover`](super::failover)). Without fencing, any leader's entries are accepted, unless
//! [leaders are isolated](SingleLeader::isolates_leaders). If two leaders fill the same index, the first entry to
//! arrive stays and the logs diverge permanently.

use std::rc::Rc;

use super::{Entry, Message, Note, Replica, SingleLeader, Term, Timer};
use crate::sim::protocol::Outbox;
use crate::units::tick::Tick;

/// Maximum number of entries per message.
const BATCH_MAX: usize = 32;

impl SingleLeader {
    /// Sends the newest entry to every follower that has been sent all earlier ones.
    pub(super) fn ship(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let term = replica.term;
        let index = replica.log.len();
        let entries: Rc<[Entry]> = replica.log.slice(index, 1).into();
        let Some(leader_state) = &mut replica.leader_state else { return };
        for peer in out.peers() {
            let progress = &mut leader_state.followers[usize::from(peer)];
            if progress.match_index.is_some() && progress.sent + 1 == index {
                progress.sent = index;
                let append = Message::Append { term, first: index, entries: entries.clone() };
                self.send_or_delay(&mut replica.delayed, peer, append, out);
            }
        }
        self.set_resend_timer(replica, out);
    }

    /// Sends a follower its next batch of entries.
    fn send_batch(&self, replica: &mut Replica, peer: u8, out: &mut Outbox<Self>) {
        let Some(leader_state) = &mut replica.leader_state else { return };
        let progress = &mut leader_state.followers[usize::from(peer)];
        let first = progress.sent + 1;
        let entries: Rc<[Entry]> = replica.log.slice(first, BATCH_MAX).into();
        progress.sent += entries.len() as u32;
        self.send_or_delay(&mut replica.delayed, peer, Message::Append { term: replica.term, first, entries }, out);
    }

    /// Sends entries at once, or adds them to those that wait for the end of the [batch delay](Self::batch_delay).
    fn send_or_delay(&self, delayed: &mut Vec<(u8, Message)>, peer: u8, append: Message, out: &mut Outbox<Self>) {
        if self.batch_delay == Tick::ZERO {
            return out.send(peer, append);
        }
        if delayed.is_empty() {
            out.timer(self.batch_delay, Timer::SendDelayed);
        }
        delayed.push((peer, append));
    }

    /// Sets the retransmission timer if any entry is unacknowledged.
    pub(super) fn set_resend_timer(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        let len = replica.log.len();
        let Some(leader_state) = &mut replica.leader_state else { return };
        let is_behind =
            |peer: u8| leader_state.followers[usize::from(peer)].match_index.is_none_or(|stored| stored < len);
        if !leader_state.has_resend_timer && out.peers().any(is_behind) {
            leader_state.has_resend_timer = true;
            out.background(self.retry, Timer::Resend(replica.term, len));
        }
    }

    /// Retransmits entries up to `upto`, and repeats the leader announcement to followers that have not acknowledged
    /// it.
    pub(super) fn resend(&self, replica: &mut Replica, term: Term, upto: u32, out: &mut Outbox<Self>) {
        for peer in out.peers() {
            let Some(leader_state) = replica.leader_state_in(term) else { return };
            leader_state.has_resend_timer = false;
            let progress = &mut leader_state.followers[usize::from(peer)];
            match progress.match_index {
                None => self.announce_to(replica, peer, out),
                Some(stored) if stored < upto => {
                    progress.sent = stored;
                    self.send_batch(replica, peer, out);
                }
                Some(_) => {}
            }
        }
        self.set_resend_timer(replica, out);
    }

    /// Handles entries from a leader, starting at index `first`.
    pub(super) fn on_append(
        &self,
        replica: &mut Replica,
        from: u8,
        term: Term,
        first: u32,
        entries: &[Entry],
        out: &mut Outbox<Self>,
    ) {
        // With fencing, a stale leader is told so. Any other entries that are refused get no reply.
        if self.reject_if_stale(replica, from, term, out) {
            return;
        }
        let is_fenced_off = self.has_fencing() && term != replica.term;
        if is_fenced_off || self.isolates(replica, term) {
            return;
        }

        let has_gap = first > replica.log.len() + 1;
        for (index, entry) in (first..).zip(entries) {
            match replica.log.get(index) {
                // Two leaders have used the same index, and the first entry stays.
                Some(stored) if stored.op != entry.op => {
                    out.note(Note::Keeps { index, held: stored.clone(), refused: entry.clone(), from });
                }
                Some(_) => {}
                None if index == replica.log.len() + 1 => self.store(replica, entry.clone(), out),
                // An entry beyond a gap is buffered, once.
                None if replica.out_of_order.iter().any(|(known, _)| *known == index) => {}
                None => replica.out_of_order.push((index, entry.clone())),
            }
        }
        self.store_buffered(replica, out);

        // Entries beyond a gap have not lengthened the log, so there is nothing new to acknowledge.
        if !has_gap {
            out.send(from, Message::Appended { term, upto: replica.log.len() });
        }
    }

    /// Stores the entries that arrived early and now continue the log, and forgets those that the log has passed.
    fn store_buffered(&self, replica: &mut Replica, out: &mut Outbox<Self>) {
        while let Some(at) = replica.out_of_order.iter().position(|(index, _)| *index == replica.log.len() + 1) {
            let (_, entry) = replica.out_of_order.swap_remove(at);
            self.store(replica, entry, out);
        }
        let len = replica.log.len();
        replica.out_of_order.retain(|(index, _)| *index > len);
    }

    /// Handles a follower's acknowledgement up to `upto`.
    pub(super) fn on_appended(&self, replica: &mut Replica, from: u8, term: Term, upto: u32, out: &mut Outbox<Self>) {
        let len = replica.log.len();
        let Some(leader_state) = replica.leader_state_in(term) else { return };

        let progress = &mut leader_state.followers[usize::from(from)];
        progress.match_index = progress.match_index.max(Some(upto.min(len)));
        let stored = progress.match_index.unwrap_or_default();
        progress.sent = progress.sent.max(stored);
        if progress.sent < len && progress.sent == stored {
            self.send_batch(replica, from, out);
        }

        self.set_resend_timer(replica, out);
        replica.admit_if_caught_up(from, out);
        self.respond_to_acked(replica, out);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::scenario::parse_steps;
    use crate::sim::world::{Setup, run};

    /// Returns what c1 reads at r1 after the leader crashed, 5 ms after acknowledging a write.
    fn read_after_crash(batch_delay: Tick) -> String {
        let (steps, _) = parse_steps("0 write c0 r0 x=1;7 crash r0;60 read c1 r1 x");
        let setup = Setup { n_clients: 2, steps, ..Setup::default() };
        let result = run(&SingleLeader { batch_delay, ..SingleLeader::new(3) }, &setup);
        assert!(result.trace.operations[0].outcome.is_done());
        result.trace.operations[1].outcome.to_string()
    }

    #[test]
    fn a_crash_loses_the_unsent_batch() {
        assert_eq!(read_after_crash(Tick::ZERO), "1");
        assert_eq!(read_after_crash(Tick(20_000)), "nothing");
    }
}
