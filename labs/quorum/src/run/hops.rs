//! The messages of a leaderless run, with what the lab knows about their requests.

use faultline_lab_kit::cluster::{MessageHop, Notation, message_hops};
use faultline_model::protocols::leaderless::{Leaderless, Message};
use faultline_model::sim::trace::{Payload, Recording, Trace};

/// Returns the messages of a run, in the order of their ids. `recording` is the narrated `trace`.
pub fn hops<'a>(
    recording: &'a dyn Recording,
    trace: &'a Trace<Leaderless>,
    notation: Notation,
) -> impl Iterator<Item = MessageHop> + 'a {
    message_hops(recording, notation).zip(&trace.payloads).map(|(hop, payload)| {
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
