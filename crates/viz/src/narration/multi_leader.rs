//! Glyphs and sentences of multi-leader replication.

use faultline_model::protocols::multi_leader::{HopKind, Message, Note};

use super::{NarratedMessage, NarratedNote, forward_sentence, request_glyph};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, notation: Notation) -> MessageGlyph {
        match self {
            Message::Forward(request) => request_glyph(request, notation),
            Message::Update { entry, .. } => MessageGlyph::Value(notation.card(entry.key, [&entry.version.value])),
            Message::Updated { .. } => MessageGlyph::Ack,
        }
    }

    fn sentence(&self, from: &str, to: &str, names: Names) -> String {
        match self {
            Message::Forward(request) => forward_sentence(request, from, to),
            Message::Update { way: HopKind::Forwarded, entry, .. } => {
                let origin = names.server(entry.version.dot.replica);
                format!("{from} passes {}={} from {origin} on to {to}", entry.key, entry.version.value)
            }
            Message::Update { entry, .. } => format!("{from} replicates {}={} to {to}", entry.key, entry.version.value),
            Message::Updated { way: HopKind::Follower, .. } => format!("{from} acknowledges the log entries to {to}"),
            Message::Updated { .. } => format!("{from} acknowledges the update to {to}"),
        }
    }
}

impl NarratedNote for Note {
    fn sentence(&self, server: &str) -> Option<String> {
        match self {
            Note::Drops { key, kept, dropped } if kept.stamp.clock == dropped.stamp.clock => Some(format!(
                "{server} drops {key}={}: the timestamps tie, and {key}={} has the higher server ID",
                dropped.value, kept.value
            )),
            _ => None,
        }
    }
}
