//! Glyphs and sentences of single-leader replication.

use faultline_model::protocols::single_leader::{Entry, Message, Note};

use super::{NarratedMessage, NarratedNote, forward_sentence, named, request_glyph};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, notation: Notation) -> MessageGlyph {
        match self {
            Message::Forward { request, .. } => request_glyph(request, notation),
            Message::Append { entries, .. } => match entries.last() {
                Some(Entry { key, value: Some(value), .. }) => MessageGlyph::Value(notation.card(*key, [value])),
                _ => named("Append"),
            },
            Message::Appended { .. } | Message::Pong { .. } | Message::Position { .. } => MessageGlyph::Ack,
            Message::Ping { .. } | Message::RequestPosition { .. } => MessageGlyph::Request,
            Message::Promote { .. } => named("Promote"),
            Message::NewLeader { is_new: true, .. } => named("New leader"),
            Message::NewLeader { is_new: false, .. } => named("Still leader"),
            Message::Stale { .. } => MessageGlyph::Nack,
        }
    }

    fn sentence(&self, from: &str, to: &str, _: Names) -> String {
        match self {
            Message::Forward { request, .. } => forward_sentence(request, from, to),
            Message::Append { first, entries, .. } => match &**entries {
                [entry] => format!("{from} replicates {entry} to {to}"),
                _ => format!("{from} sends {to} {} log entries, starting with entry {first}", entries.len()),
            },
            Message::Appended { .. } => format!("{from} acknowledges the log entries to {to}"),
            Message::Ping { .. } => format!("{from} pings {to}"),
            Message::Pong { .. } => format!("{from} answers the ping from {to}"),
            Message::RequestPosition { .. } => format!("{from} asks {to} how long its log is"),
            Message::Position { len, .. } => format!("{from} reports its log position to {to}: {len}"),
            Message::Promote { .. } => format!("{from} tells {to} to become the leader"),
            Message::NewLeader { is_new: true, .. } => format!("{from} announces to {to} that it is the new leader"),
            Message::NewLeader { is_new: false, .. } => format!("{from} tells {to} that it is still the leader"),
            Message::Stale { .. } => format!("{from} tells {to} that there is a newer leader"),
        }
    }
}

impl NarratedNote for Note {}
