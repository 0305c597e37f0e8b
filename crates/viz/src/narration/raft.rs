//! Glyphs and sentences of Raft.

use faultline_model::protocols::raft::{AppendResult, Message, Note};

use super::{NarratedMessage, NarratedNote, forward_sentence, request_glyph};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::{MessageGlyph, ValueCard, ValueStyle};
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, notation: Notation) -> MessageGlyph {
        match self {
            Message::Forward(request) => request_glyph(request, notation),
            Message::PreVote { .. } | Message::RequestVote { .. } => MessageGlyph::Request,
            Message::PreVoteReply { is_yes: false, .. }
            | Message::RequestVoteReply { is_yes: false, .. }
            | Message::AppendEntriesReply { reply: AppendResult::Refused, .. } => MessageGlyph::Nack,
            Message::PreVoteReply { .. } | Message::RequestVoteReply { .. } | Message::AppendEntriesReply { .. } => {
                MessageGlyph::Ack
            }
            // An entry shows its term, as it does in the logs.
            Message::AppendEntries { entries, .. } => match entries.last() {
                Some(entry) => MessageGlyph::Value(ValueCard::new(entry.term, ValueStyle::Uncommitted)),
                None => MessageGlyph::Heartbeat,
            },
        }
    }

    fn sentence(&self, from: &str, to: &str, _: Names) -> String {
        match self {
            Message::Forward(request) => forward_sentence(request, from, to),
            Message::PreVote { .. } => format!("{from} asks {to} for a pre-vote"),
            Message::PreVoteReply { is_yes: true, .. } => format!("{from} grants {to} its pre-vote"),
            Message::PreVoteReply { is_yes: false, .. } => format!("{from} refuses {to} its pre-vote"),
            Message::RequestVote { .. } => format!("{from} asks {to} for its vote"),
            Message::RequestVoteReply { is_yes: true, .. } => format!("{from} grants {to} its vote"),
            Message::RequestVoteReply { is_yes: false, .. } => format!("{from} refuses {to} its vote"),
            Message::AppendEntries { entries, .. } => match &**entries {
                [] => format!("{from} sends {to} a heartbeat"),
                [entry] => format!("{from} sends {to} a log entry: {}", entry.text()),
                [entry, more @ ..] => {
                    format!("{from} sends {to} log entries: {} and {} more", entry.text(), more.len())
                }
            },
            Message::AppendEntriesReply { reply, .. } => match reply {
                AppendResult::Stored => format!("{from} acknowledges the log entries to {to}"),
                AppendResult::Heartbeat => format!("{from} acknowledges the heartbeat from {to}"),
                AppendResult::Refused => format!("{from} rejects the log entries from {to}"),
            },
        }
    }
}

impl NarratedNote for Note {}
