//! Symbols and sentences of Raft.

use faultline_model::protocols::raft::{AppendResult, Entry, Message, Note};

use super::{ACK, HEARTBEAT, NACK, NarratedMessage, NarratedNote, forward_sentence, named, request_symbol};
use crate::names::Names;
use crate::narrated::Symbol;

impl NarratedMessage for Message {
    fn symbol(&self) -> Symbol {
        match self {
            Message::Forward(request) => request_symbol(request),
            Message::PreVote { .. } => named("PreVote"),
            Message::RequestVote { .. } => named("RequestVote"),
            Message::PreVoteReply { is_yes: false, .. }
            | Message::RequestVoteReply { is_yes: false, .. }
            | Message::AppendEntriesReply { reply: AppendResult::Refused, .. } => NACK,
            Message::PreVoteReply { .. } | Message::RequestVoteReply { .. } | Message::AppendEntriesReply { .. } => ACK,
            Message::AppendEntries { entries, .. } => match entries.first() {
                None => HEARTBEAT,
                Some(Entry { key, value: Some(value), .. }) => Symbol::Value(format!("{key}={value}")),
                Some(_) => named("AppendEntries"),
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
