//! Glyphs and sentences of CASPaxos.

use faultline_model::protocols::caspaxos::{Message, Note};

use super::{NarratedMessage, NarratedNote};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, notation: Notation) -> MessageGlyph {
        match self {
            Message::Prepare { .. } => MessageGlyph::Request,
            Message::Promise { .. } | Message::Accepted { .. } => MessageGlyph::Ack,
            Message::Accept { key, register, .. } => {
                MessageGlyph::Value(notation.card(*key, register.seen.iter().map(|seen| &seen.value)))
            }
            Message::Nack { .. } => MessageGlyph::Nack,
        }
    }

    fn sentence(&self, from: &str, to: &str, _: Names) -> String {
        match self {
            Message::Prepare { key, .. } => format!("{from} sends {to} a prepare request for {key}"),
            Message::Promise { .. } => format!("{from} promises {to} to ignore older proposals"),
            Message::Accept { key, register, .. } => match &register.seen {
                Some(seen) => format!("{from} asks {to} to accept {key}={}", seen.value),
                None => format!("{from} asks {to} to accept that {key} has no value"),
            },
            Message::Accepted { .. } => format!("{from} accepts the proposal from {to}"),
            Message::Nack { .. } => format!("{from} rejects the proposal from {to}, having seen a newer one"),
        }
    }
}

impl NarratedNote for Note {
    fn sentence(&self, server: &str) -> Option<String> {
        let Note::Chosen { key, value, n_accepted, n_replicas } = self else { return None };
        let what = value.as_ref().map_or_else(|| format!("that {key} has no value"), |value| format!("{key}={value}"));
        Some(format!("{server} learns that {n_accepted} of {n_replicas} servers have accepted {what}"))
    }
}
