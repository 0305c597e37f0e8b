//! How replicas catch up, in a live or a finite run: who holds which hints, and when a missed write is sent again.

use faultline_lab_kit::cluster::{Participant, TimeSeries};
use faultline_model::protocols::leaderless::{Leaderless, Message, Replica};
use faultline_model::sim::trace::{DeliveryStatus, EventKind, Payload, Trace};
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::labels::{Anchor, Label, Term, Tone};

const READ_REPAIR: Term = Term { text: "read repair", id: "read-repair", tone: Tone::Highlight };
const HANDOFF: Term = Term { text: "hinted handoff", id: "hinted-handoff", tone: Tone::Highlight };
const ANTI_ENTROPY: Term = Term { text: "anti-entropy", id: "anti-entropy", tone: Tone::Highlight };

/// The most shelves under one holder. Further hints share the last one.
const SHELVES_MAX: usize = 2;
/// The least time for which a transfer stays in the picture after it has arrived.
const LINGER: Tick = Tick::from_millis(5);

/// The newest write that is held for some replicas.
#[derive(Debug, Clone, PartialEq)]
pub struct Shelf {
    pub owners: Vec<u8>,
    pub value: String,
}

/// A server that holds hints at some time, or a client that coordinates for itself.
pub struct Holder {
    pub participant: Participant,
    pub shelves: TimeSeries<Vec<Shelf>>,
    /// The most shelves that it ever has.
    pub n_shelves: usize,
}

/// A missed write that is sent to a replica.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Transfer {
    /// The simulator's replica, which may be a client's own coordinator.
    pub from: u8,
    pub to: u8,
    term: &'static Term,
}

/// The hints and transfers of a run. It is the lab data of the panel.
#[derive(Default)]
pub struct CatchUp {
    pub holders: Vec<Holder>,
    pub transfers: TimeSeries<Option<Transfer>>,
}

impl CatchUp {
    /// Records the hints that a participant holds at `at`.
    pub fn observe(&mut self, at: Tick, participant: Participant, replica: &Replica) {
        let shelves = shelves(replica);
        if !shelves.is_empty() && self.n_shelves(participant) == 0 {
            self.holders.push(Holder { participant, shelves: TimeSeries::default(), n_shelves: 0 });
        }
        if let Some(holder) = self.holders.iter_mut().find(|holder| holder.participant == participant) {
            holder.n_shelves = holder.n_shelves.max(shelves.len());
            holder.shelves.push(at, shelves);
        }
    }

    /// Returns the number of shelves to make room for.
    pub fn n_shelves(&self, participant: Participant) -> usize {
        self.holders.iter().find(|holder| holder.participant == participant).map_or(0, |holder| holder.n_shelves)
    }

    /// Records the transfers that arrive. Each stays until the next one, or until a later request starts.
    pub fn add_transfers(&mut self, trace: &Trace<Leaderless>) {
        let messages = trace.messages_with_payloads().zip(anti_entropy_answers(trace));

        let mut ends: Option<Tick> = None;
        for ((record, payload), is_anti_entropy) in
            messages.filter(|((record, _), _)| record.status == DeliveryStatus::Delivered)
        {
            let (Endpoint::Replica(from), Endpoint::Replica(to), Payload::Peer(message)) =
                (record.from, record.to, payload)
            else {
                continue;
            };
            let term = match message {
                Message::Repair { .. } if is_anti_entropy => &ANTI_ENTROPY,
                Message::Repair { .. } => &READ_REPAIR,
                Message::HandOff { .. } => &HANDOFF,
                Message::Sync { versions, .. } if !versions.is_empty() => &ANTI_ENTROPY,
                _ => continue,
            };

            if let Some(end) = ends.filter(|end| *end < record.sent) {
                self.transfers.push(end, None);
            }
            self.transfers.push(record.sent, Some(Transfer { from, to, term }));

            let next = trace.operations.partition_point(|operation| operation.invoked <= record.sent);
            ends = trace.operations.get(next).map(|next| next.invoked.max(record.due + LINGER));
        }
        if let Some(end) = ends {
            self.transfers.push(end, None);
        }
    }

    /// Returns the labels of the transfers' receivers, together with the `overlaps` of other servers.
    pub fn labels(&self, overlaps: &TimeSeries<Option<Label>>) -> TimeSeries<Vec<Label>> {
        let mut times: Vec<Tick> = self.transfers.times().chain(overlaps.times()).collect();
        times.sort_unstable();
        let mut series = TimeSeries::default();
        for at in times {
            let transfer = self.transfers.at(at).copied().flatten();
            let transfer = transfer.map(|Transfer { to, term, .. }| Label { term, anchor: Anchor::Server(to) });
            let mut labels: Vec<Label> = transfer.into_iter().chain(overlaps.at(at).copied().flatten()).collect();
            labels.dedup_by_key(|label| label.anchor);
            series.push(at, labels);
        }
        series
    }
}

/// Returns, for each message, whether it answers a comparison of digests. Read repair sends the same message.
fn anti_entropy_answers(trace: &Trace<Leaderless>) -> Vec<bool> {
    let payloads: Vec<&Payload<Message>> = trace.messages_with_payloads().map(|(_, payload)| payload).collect();
    let mut answers = vec![false; payloads.len()];

    // What a replica sends follows the delivery that it handles.
    let mut is_comparing = false;
    for event in &trace.events {
        match event.kind {
            EventKind::Delivered(MessageId(id)) => {
                is_comparing =
                    matches!(payloads[id as usize], Payload::Peer(Message::Digest { .. } | Message::Sync { .. }));
            }
            EventKind::Sent(MessageId(id)) => {
                answers[id as usize] = match trace.payloads[id as usize] {
                    Payload::Copy(MessageId(original)) => answers[original as usize],
                    _ => is_comparing,
                };
            }
            _ => {}
        }
    }
    answers
}

fn shelves(replica: &Replica) -> Vec<Shelf> {
    let owners = replica.hints().fold(0, |set, (owner, _)| set | 1 << owner);
    let mut shelves: Vec<Shelf> = Vec::new();
    for owner in faultline_model::protocols::quorum_system::members(owners) {
        if let Some(last) = shelves.get_mut(SHELVES_MAX - 1) {
            last.owners.push(owner);
            continue;
        }
        let versions = replica.hints().rfind(|(other, _)| *other == owner).map_or(&[][..], |(_, versions)| versions);
        let newest = versions.iter().max_by_key(|version| version.stamp);
        shelves.push(Shelf {
            owners: vec![owner],
            value: newest.map(|version| version.value.to_string()).unwrap_or_default(),
        });
    }
    shelves
}
