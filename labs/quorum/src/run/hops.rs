//! The messages of a live run, as the picture draws them.

use faultline_lab_kit::live::{MessageGlyph, MessageHop, Participant, ValueCard, ValueStyle, lost_at};
use faultline_model::protocols::leaderless::{Leaderless, Message, Version};
use faultline_model::sim::history::Value;
use faultline_model::sim::trace::{DeliveryStatus, MessageRecord, Payload, Trace};
use faultline_model::units::ids::{Endpoint, OpId};
use faultline_model::units::tick::Tick;

use super::coordinators::Coordinators;

/// Returns the messages among the clients' coordinators and the servers.
pub fn hops(trace: &Trace<Leaderless>, coordinators: Coordinators, initial: i64) -> Vec<MessageHop> {
    trace
        .messages_with_payloads()
        .filter_map(|(record, payload)| hop(trace, record, payload, coordinators, initial))
        .collect()
}

fn hop(
    trace: &Trace<Leaderless>,
    record: &MessageRecord,
    payload: &Payload<Message>,
    coordinators: Coordinators,
    initial: i64,
) -> Option<MessageHop> {
    let Payload::Peer(message) = payload else { return None };
    let (from, to) = participants(record, coordinators)?;
    let (glyph, is_write) = message_glyph(message, initial)?;

    let is_used = matches!(message, Message::Fetched { task, .. } if reaches_read(trace, record, *task));
    let lost = lost_at(record, &trace.steps);
    let moot_from = if lost.is_none() { moot_from(trace, record, message) } else { None };
    Some(MessageHop { from, to, sent: record.sent, due: record.due, lost, glyph, is_write, is_used, moot_from })
}

/// Returns when a message's request ended, if that was before it arrived. A value still matters to its replica.
fn moot_from(trace: &Trace<Leaderless>, record: &MessageRecord, message: &Message) -> Option<Tick> {
    let (Message::Stored { task, .. } | Message::Fetch { task, .. } | Message::Fetched { task, .. }) = message else {
        return None;
    };
    trace.operations.get(task.0 as usize)?.returned.filter(|returned| *returned < record.due)
}

/// Returns whether a reply is delivered in time. One that arrives after the read has returned is not used.
fn reaches_read(trace: &Trace<Leaderless>, reply: &MessageRecord, read: OpId) -> bool {
    let Some(read) = trace.operations.get(read.0 as usize) else { return false };
    reply.status == DeliveryStatus::Delivered && read.returned.is_none_or(|returned| reply.due <= returned)
}

/// Returns a message's glyph, and whether it belongs to a write.
fn message_glyph(message: &Message, initial: i64) -> Option<(MessageGlyph, bool)> {
    let card =
        |versions| MessageGlyph::Value(ValueCard { value: number(versions, initial), style: ValueStyle::Latest });
    Some(match message {
        Message::Store { versions, .. }
        | Message::StoreHint { versions, .. }
        | Message::Repair { versions, .. }
        | Message::HandOff { versions, .. } => (card(versions), true),
        Message::Stored { .. } | Message::Kept { .. } => (MessageGlyph::Ack, true),
        Message::Sync { versions, .. } if !versions.is_empty() => (card(versions), true),
        Message::Fetch { .. } => (MessageGlyph::Request, false),
        Message::Fetched { versions, .. } => (card(versions), false),
        _ => return None,
    })
}

/// Returns the highest value of these versions, or the `initial` one if there are none.
pub fn number(versions: &[Version], initial: i64) -> i64 {
    versions.iter().map(|version| Value::number(Some(&version.value))).max().unwrap_or(initial)
}

/// Returns a message's sender and receiver as drawn, or `None` if it is between a client and its own coordinator.
fn participants(record: &MessageRecord, coordinators: Coordinators) -> Option<(Participant, Participant)> {
    let (Endpoint::Replica(from), Endpoint::Replica(to)) = (record.from, record.to) else { return None };
    Some((coordinators.participant(from), coordinators.participant(to)))
}
