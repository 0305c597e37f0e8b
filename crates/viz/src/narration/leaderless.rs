//! Glyphs and sentences of leaderless replication.

use faultline_model::protocols::leaderless::{Message, Note};
use faultline_model::protocols::versions::Values;

use super::{NarratedMessage, NarratedNote, named};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, notation: Notation) -> MessageGlyph {
        match self {
            Message::Store { key, versions, .. }
            | Message::Repair { key, versions }
            | Message::StoreHint { key, versions, .. }
            | Message::HandOff { key, versions, .. }
            | Message::Sync { key, versions } => {
                MessageGlyph::Value(notation.card(*key, versions.iter().map(|it| &it.value)))
            }
            Message::Stored { .. } | Message::Kept { .. } | Message::HandedOff { .. } => MessageGlyph::Ack,
            Message::Fetch { .. } => MessageGlyph::Request,
            Message::Fetched { key, versions, .. } => {
                MessageGlyph::Reply(notation.card(*key, versions.iter().map(|it| &it.value)))
            }
            Message::Digest { .. } => named("Digest"),
        }
    }

    fn sentence(&self, from: &str, to: &str, names: Names) -> String {
        match self {
            Message::Store { key, versions, .. } => format!("{from} asks {to} to store {key}={}", Values(versions)),
            Message::Stored { .. } => format!("{from} acknowledges the write to {to}"),
            Message::Fetch { key, .. } => format!("{from} asks {to} for its value of {key}"),
            Message::Fetched { key, versions, .. } => format!("{from} replies to {to} with {key}={}", Values(versions)),
            Message::Repair { key, versions } => format!("{from} sends {to} a repair: {key}={}", Values(versions)),
            Message::StoreHint { owner, key, versions, .. } => {
                format!("{from} asks {to} to hold a hint: {key}={} for {}", Values(versions), names.server(*owner))
            }
            Message::Kept { .. } => format!("{from} acknowledges the hint to {to}"),
            Message::HandOff { key, versions, .. } => {
                format!("{from} hands the hint {key}={} off to {to}", Values(versions))
            }
            Message::HandedOff { .. } => format!("{from} acknowledges the handoff to {to}"),
            Message::Digest { .. } => format!("{from} sends {to} a digest of its data (anti-entropy)"),
            Message::Sync { key, versions } => format!("{from} sends {to} its copy: {key}={}", Values(versions)),
        }
    }
}

impl NarratedNote for Note {
    fn sentence(&self, server: &str) -> Option<String> {
        Some(match self {
            Note::WriteReached { key, value, w } => format!("{server} has a write quorum (W={w}) for {key}={value}"),
            Note::ReadReached { key, values, r } => {
                format!("{server} has a read quorum (R={r}) for {key} and returns {}", Values(values))
            }
            Note::WriteFails { key, value, n_answers, w } => format!(
                "{server} gives up on the write of {key}={value}: {n_answers} of the {w} required replicas answered"
            ),
            Note::ReadFails { key, n_answers, r } => {
                format!("{server} gives up on the read of {key}: {n_answers} of the {r} required replicas answered")
            }
            // The note's own text claims a later timestamp even in a tie.
            Note::Drops { key, kept, dropped } => {
                format!("{server} drops {key}={dropped}: last write wins keeps {key}={kept}")
            }
            Note::StoresHint { key, .. } => {
                format!("{server} holds a hint of {key} for a replica that it cannot reach")
            }
            _ => return None,
        })
    }
}
