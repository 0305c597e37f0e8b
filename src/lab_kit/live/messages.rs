//! Converts the messages of a trace into the [`MessageHop`]s that the cluster view animates.

use faultline_model::history::{Command, Operation, Outcome, Value};
use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::network::each;
use faultline_model::protocol::Protocol;
use faultline_model::scenario::{Action, Step};
use faultline_model::tick::Tick;
use faultline_model::trace::{Fate, Journey, Payload, Recording, Trace};

use super::view_model::{Card, End, Hop, Look, Sign};

/// Converts a trace's messages. For a message between servers, `glyph_of` returns its glyph and whether it belongs to a
/// write, or `None` to hide it.
pub fn hops<P: Protocol>(trace: &Trace<P>, shown: impl Fn(&P::Message) -> Option<(Sign, bool)>) -> Vec<Hop> {
    hops_by(trace, |_, message| shown(message))
}

/// Like [`message_hops`], but derives glyphs from message labels, which the protocols name consistently.
pub fn labelled_hops<P: Protocol>(trace: &Trace<P>) -> Vec<Hop> {
    hops_by(trace, |message, _| Some((labelled(&trace.label(message))?, true)))
}

fn hops_by<P: Protocol>(trace: &Trace<P>, shown: impl Fn(MessageId, &P::Message) -> Option<(Sign, bool)>) -> Vec<Hop> {
    let hop = |(number, (journey, payload)): (u32, (&Journey, &Payload<P::Message>))| {
        let (sign, is_write) = match payload {
            Payload::Peer(message) => shown(MessageId(number), message)?,
            other => sign_of(other, &trace.operations)?,
        };
        let (from, to, lost) = (end(journey.from), end(journey.to), lost_at(journey, &trace.steps));
        Some(Hop { from, to, sent: journey.sent, due: journey.due, lost, sign, is_write, counts: false })
    };
    (0..).zip(trace.journeys.iter().zip(&trace.parcels)).filter_map(hop).collect()
}

/// Returns the glyph of a client request or response, and whether it belongs to a write. Returns `None` for other
/// messages.
fn sign_of<M>(payload: &Payload<M>, operations: &[Operation]) -> Option<(Sign, bool)> {
    let card = |value| Sign::Card(Card { value, look: Look::New });
    match payload {
        Payload::Request(request) => Some(match &request.action {
            Command::Write(value) => (card(Value::number(Some(value))), true),
            Command::Withdraw(_) => (Sign::Ask, true),
            _ => (Sign::Ask, false),
        }),
        Payload::Answer(answer) => {
            let is_write = operations.get(answer.op.0 as usize).is_some_and(|operation| operation.action.is_write());
            Some(match (&answer.outcome, is_write) {
                (Outcome::Done(_), true) => (Sign::Yes, true),
                (Outcome::Done(seen), false) => (card(Value::number(seen.last().map(|seen| &seen.value))), false),
                _ => (Sign::No, is_write),
            })
        }
        _ => None,
    }
}

/// Converts a simulator endpoint, for views that draw no coordinators.
pub fn end(endpoint: Endpoint) -> End {
    match endpoint {
        Endpoint::Client(client) => End::Person(client),
        Endpoint::Replica(replica) => End::Server(replica),
    }
}

/// Returns the glyph for a server-to-server message with this label.
fn labelled(label: &str) -> Option<Sign> {
    let value = label.rsplit('=').next().and_then(|value| value.parse().ok());
    match label.split(' ').next()? {
        "Store" | "Accept" | "Keep" | "HandOff" | "Append" | "AppendEntries" | "Update" => {
            value.map(|value| Sign::Card(Card { value, look: Look::New }))
        }
        "Fetch" | "Prepare" => Some(Sign::Ask),
        "Nack" => Some(Sign::No),
        "Stored" | "Accepted" | "Promise" | "Fetched" | "Appended" | "Updated" => Some(Sign::Yes),
        _ => None,
    }
}

/// Returns when a message was lost, which determines where on its link it falls.
///
/// A partition drops it at the midpoint, or later if the message had passed the midpoint when the partition began. A
/// crashed server drops it on arrival.
pub fn lost_at(journey: &Journey, steps: &[Step]) -> Option<Tick> {
    let middle = Tick(journey.sent.0.midpoint(journey.due.0));
    match journey.fate {
        Fate::Underway | Fate::Delivered => None,
        Fate::Down | Fate::Dropped => journey.ended,
        Fate::Lost => Some(middle),
        Fate::Cut => {
            let is_it = |step: &&Step| step.at <= journey.due && cuts(&step.deed, (journey.from, journey.to));
            let cut = steps.iter().filter(is_it).map(|step| step.at).max();
            Some(cut.unwrap_or_default().max(middle).min(journey.due))
        }
    }
}

/// Returns whether the action partitions this directed link.
fn cuts(action: &Action, way: (Endpoint, Endpoint)) -> bool {
    let Action::Partition(links) = action else { return false };
    let mut is_cut = false;
    each(links, &mut |from, to| is_cut |= (from, to) == way);
    is_cut
}
