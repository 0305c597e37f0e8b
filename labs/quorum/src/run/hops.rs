//! The messages of a leaderless run, with what the lab knows about their requests.

use faultline_lab_kit::cluster::{MessageHop, Notation, trace_hops};
use faultline_model::protocols::leaderless::{Leaderless, Message};
use faultline_model::sim::trace::{Payload, Trace};

/// Returns the messages of a run, in the order of their ids.
pub fn hops(trace: &Trace<Leaderless>, notation: Notation) -> impl Iterator<Item = MessageHop> {
    trace_hops(trace, notation).zip(&trace.payloads).map(|(hop, payload)| {
        // A value still matters to its replica when its request has ended.
        let Payload::Peer(
            message @ (Message::Stored { task, .. } | Message::Fetch { task, .. } | Message::Fetched { task, .. }),
        ) = payload
        else {
            return hop;
        };
        let Some(request) = trace.operations.get(task.0 as usize).filter(|_| hop.lost.is_none()) else { return hop };

        let moot_from = request.returned.filter(|returned| *returned < hop.end());
        MessageHop { moot_from, is_used: moot_from.is_none() && matches!(message, Message::Fetched { .. }), ..hop }
    })
}
