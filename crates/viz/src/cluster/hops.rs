//! Converts the messages of a trace into the [`MessageHop`]s that the cluster view animates.

use faultline_model::sim::network::for_each_link;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord, Recording};
use faultline_model::sim::world::TIME_MAX;
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;

use super::notation::Notation;
use super::view_model::{MessageGlyph, MessageHop, Participant};
use crate::narrated::{Narrated, Narrator};
use crate::narration::labels::{COPY, glyph_of_label};

/// Converts every message of a run, in the order of their ids.
pub fn message_hops(recording: &dyn Recording, notation: Notation) -> impl Iterator<Item = MessageHop> {
    let narrator = Narrated::of(recording).map(|narrated| &narrated.trace);

    (0..recording.messages().len() as u32).map(MessageId).map(move |id| {
        if let Some(narrator) = narrator {
            return hop(recording, id, narrator.glyph(id, notation), narrator.is_duplicate(id));
        }
        let label = recording.label(id);
        let glyph = glyph_of_label(label.trim_end_matches(COPY), recording.message_record(id).to, notation);
        hop(recording, id, glyph, label.ends_with(COPY))
    })
}

/// Like [`message_hops`], for a trace whose type is known. A [`Narrated`] one would bring all its protocol's sentences
/// into a lab's first chunk.
pub fn trace_hops(trace: &impl Narrator, notation: Notation) -> impl Iterator<Item = MessageHop> {
    let ids = (0..trace.messages().len() as u32).map(MessageId);
    ids.map(move |id| hop(trace, id, trace.glyph(id, notation), trace.is_duplicate(id)))
}

fn hop(recording: &dyn Recording, id: MessageId, glyph: MessageGlyph, is_duplicate: bool) -> MessageHop {
    let record = recording.message_record(id);
    let released = record.ended.unwrap_or(TIME_MAX);
    MessageHop {
        held_until: (record.was_held && released > record.due).then_some(released),
        lost: lost_at(record, recording.steps()),
        is_routine: recording.is_routine(id),
        is_duplicate,
        ..MessageHop::new(to_participant(record.from), to_participant(record.to), [record.sent, record.due], glyph)
    }
}

/// Converts a simulator endpoint, for views that draw no coordinators.
pub fn to_participant(endpoint: Endpoint) -> Participant {
    match endpoint {
        Endpoint::Client(client) => Participant::Client(client),
        Endpoint::Replica(replica) => Participant::Server(replica),
    }
}

/// Returns when a message was lost, which determines where on its link it falls.
///
/// A partition drops it at the midpoint, or later if the message had passed the midpoint when the partition began. A
/// crashed server drops it on arrival.
pub fn lost_at(record: &MessageRecord, steps: &[Step]) -> Option<Tick> {
    let middle = Tick(record.sent.0.midpoint(record.due.0));
    match record.status {
        DeliveryStatus::InFlight | DeliveryStatus::Delivered => None,
        DeliveryStatus::Down | DeliveryStatus::Dropped => record.ended,
        DeliveryStatus::Lost => Some(middle),
        DeliveryStatus::Partitioned => {
            let is_cause =
                |step: &&Step| step.at <= record.due && partitions_link(&step.action, (record.from, record.to));
            let partitioned_at = steps.iter().filter(is_cause).map(|step| step.at).max();
            Some(partitioned_at.unwrap_or_default().max(middle).min(record.due))
        }
    }
}

/// Returns whether the action partitions this directed link.
fn partitions_link(action: &Action, link: (Endpoint, Endpoint)) -> bool {
    let Action::Partition(links) = action else { return false };
    let mut is_affected = false;
    for_each_link(links, &mut |from, to| is_affected |= (from, to) == link);
    is_affected
}
