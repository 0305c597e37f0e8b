//! Converts the messages of a trace into the [`MessageHop`]s that the cluster view animates.

use faultline_model::sim::history::{Command, Operation, Outcome, Value};
use faultline_model::sim::network::for_each_link;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::scenario::{Action, Step};
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord, Payload, Trace};
use faultline_model::units::ids::Endpoint;
use faultline_model::units::tick::Tick;

use super::view_model::{MessageGlyph, MessageHop, Participant, ValueCard, ValueStyle};

/// Converts a trace's messages. For a message between servers, `glyph_of` returns its glyph and whether it belongs to a
/// write, or `None` to hide it.
pub fn message_hops<P: Protocol>(
    trace: &Trace<P>,
    glyph_of: impl Fn(&P::Message) -> Option<(MessageGlyph, bool)>,
) -> Vec<MessageHop> {
    let hops = trace.messages_with_payloads().filter_map(|(record, payload)| {
        let (glyph, is_write) = match payload {
            Payload::Peer(message) => glyph_of(message)?,
            other => client_glyph(other, &trace.operations)?,
        };
        Some(hop(record, glyph, is_write, &trace.steps))
    });
    hops.collect()
}

fn hop(record: &MessageRecord, glyph: MessageGlyph, is_write: bool, steps: &[Step]) -> MessageHop {
    // A message that was held arrives late.
    let arrived = if record.status == DeliveryStatus::Delivered { record.ended } else { None };
    MessageHop {
        from: to_participant(record.from),
        to: to_participant(record.to),
        sent: record.sent,
        due: arrived.unwrap_or(record.due),
        lost: lost_at(record, steps),
        glyph,
        is_write,
        is_used: false,
        moot_from: None,
    }
}

/// Returns the glyph of a client request or response, and whether it belongs to a write. Returns `None` for other
/// messages.
fn client_glyph<M>(payload: &Payload<M>, operations: &[Operation]) -> Option<(MessageGlyph, bool)> {
    let card = |value| MessageGlyph::Value(ValueCard { value, style: ValueStyle::Latest });
    match payload {
        Payload::Request(request) => Some(match &request.action {
            Command::Write(value) => (card(Value::number(Some(value))), true),
            Command::Withdraw(_) => (MessageGlyph::Request, true),
            _ => (MessageGlyph::Request, false),
        }),
        Payload::Answer(answer) => {
            let is_write = operations.get(answer.op.0 as usize).is_some_and(|operation| operation.command.is_write());
            Some(match (&answer.outcome, is_write) {
                (Outcome::Done(_), true) => (MessageGlyph::Ack, true),
                (Outcome::Done(seen), false) => match &seen[..] {
                    [.., one, other] => {
                        (MessageGlyph::Siblings([one, other].map(|seen| Value::number(Some(&seen.value)))), false)
                    }
                    _ => (card(Value::number(seen.last().map(|seen| &seen.value))), false),
                },
                _ => (MessageGlyph::Nack, is_write),
            })
        }
        _ => None,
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
