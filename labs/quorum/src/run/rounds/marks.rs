//! The W and R badges, and the label of an overlap.

use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{Anchor, Label, Term, Tone};
use faultline_viz::cluster::view_model::{Quorums, TimeSeries};

use super::Round;
use super::replies::Reply;

const OVERLAP: Term = Term { text: "quorum overlap", id: "quorum-overlap", tone: Tone::Highlight };

#[derive(Clone, Copy)]
enum RoundEvent<'a> {
    Start,
    Reply(&'a Reply),
    End,
}

/// The marks of the latest write and the latest read.
#[derive(Default)]
struct Marks<'a> {
    quorums: Quorums,
    write: Option<&'a Round>,
    read: Option<&'a Round>,
    overlap: Option<u8>,
}

/// Returns the servers in the latest write and read quorum, and the label of their overlap.
///
/// A reply gets its badge on arrival, and loses it if the request fails. An overlap is labelled where it saved a read
/// from an older reply. All marks go when the next write starts.
pub fn marks(rounds: &[Round]) -> (TimeSeries<Quorums>, TimeSeries<Option<Label>>) {
    let mut quorums = TimeSeries::default();
    let mut labels = TimeSeries::default();
    let mut marks = Marks::default();
    for (at, round, event) in events_by_time(rounds) {
        if round.is_read() {
            marks.follow_read(round, event);
        } else {
            marks.follow_write(round, event);
        }
        quorums.push(at, marks.quorums.clone());
        labels.push(at, marks.overlap.map(|server| Label { term: &OVERLAP, anchor: Anchor::Server(server) }));
    }
    (quorums, labels)
}

fn events_by_time(rounds: &[Round]) -> Vec<(Tick, &Round, RoundEvent<'_>)> {
    let mut events = Vec::new();
    for round in rounds {
        events.push((round.operation.invoked, round, RoundEvent::Start));
        if !round.is_refused {
            events.extend(round.replies.iter().map(|reply| (reply.arrived, round, RoundEvent::Reply(reply))));
        }
        events.extend(round.operation.returned.map(|returned| (returned, round, RoundEvent::End)));
    }
    events.sort_by_cached_key(|(at, ..)| *at);
    events
}

impl<'a> Marks<'a> {
    fn follow_write(&mut self, round: &'a Round, event: RoundEvent) {
        match event {
            RoundEvent::Start => *self = Marks { write: Some(round), ..Marks::default() },
            _ if self.write.is_none_or(|latest| latest.operation.id != round.operation.id) => {}
            RoundEvent::Reply(reply) if reply.owner == reply.server => self.quorums.write.push(reply.server),
            RoundEvent::Reply(reply) => self.quorums.hinted.push(reply.owner),
            RoundEvent::End if round.operation.outcome.is_done() => {
                // A coordinator that stands in for silent replicas sends itself no reply.
                let silent = (0..round.n).filter(|owner| round.replies.iter().all(|reply| reply.owner != *owner));
                self.quorums.hinted.extend(silent.take(round.n_needed.saturating_sub(round.replies.len())));
            }
            RoundEvent::End => self.forget_write(),
        }
    }

    fn follow_read(&mut self, round: &'a Round, event: RoundEvent) {
        match event {
            RoundEvent::Start => {
                // Quorums of different keys need not overlap.
                if self.write.is_some_and(|write| write.operation.key != round.operation.key) {
                    self.forget_write();
                }
                self.read = Some(round);
                self.overlap = None;
                self.quorums.read.clear();
            }
            _ if self.read.is_none_or(|latest| latest.operation.id != round.operation.id) => {}
            RoundEvent::Reply(reply) => self.quorums.read.push(reply.server),
            RoundEvent::End if round.operation.outcome.is_done() => {
                let is_saved = self
                    .write
                    .and_then(|write| write.operation.returned)
                    .is_some_and(|at| Some(at) <= round.operation.returned);
                let shared = round.replies.iter().find(|reply| is_saved && self.quorums.write.contains(&reply.server));
                self.overlap = round.outvoted().and(shared).map(|reply| reply.server);
            }
            RoundEvent::End => self.quorums.read.clear(),
        }
    }

    fn forget_write(&mut self) {
        self.write = None;
        self.quorums.write.clear();
        self.quorums.hinted.clear();
    }
}
