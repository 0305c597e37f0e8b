//! Glyphs and sentences of membership and failure detection.

use faultline_model::protocols::membership::{MembershipUpdate, Message, Note};

use super::{NarratedMessage, NarratedNote, named};
use crate::cluster::notation::Notation;
use crate::cluster::view_model::MessageGlyph;
use crate::names::Names;

impl NarratedMessage for Message {
    fn glyph(&self, _: Notation) -> MessageGlyph {
        match self {
            Message::Ping { .. } => MessageGlyph::Request,
            Message::Ack { .. } => MessageGlyph::Ack,
            Message::PingReq { .. } => named("Try"),
            Message::Gossip(_) => named("News"),
            Message::Heartbeat => MessageGlyph::Heartbeat,
        }
    }

    fn sentence(&self, from: &str, to: &str, names: Names) -> String {
        match self {
            Message::Ping { .. } => format!("{from} pings {to}"),
            Message::Ack { .. } => format!("{from} acknowledges the ping from {to}"),
            Message::PingReq { about, .. } => {
                format!("{from} asks {to} to ping {} (an indirect probe)", names.server(*about))
            }
            Message::Gossip(news) => {
                let update = |MembershipUpdate { about, state, incarnation, .. }: &MembershipUpdate| {
                    format!("{} {state} ({incarnation})", names.server(*about))
                };
                format!("{from} gossips to {to}: {}", news.iter().map(update).collect::<Vec<_>>().join(", "))
            }
            Message::Heartbeat => format!("{from} sends {to} a heartbeat"),
        }
    }
}

impl NarratedNote for Note {}
