//! The messages that a live picture of several systems has room for: those that carry or confirm a value.

use faultline_model::protocols::{caspaxos, leaderless};
use faultline_model::sim::history::Value;
use faultline_model::sim::protocol::Protocol;
use faultline_model::sim::trace::Trace;
use faultline_viz::cluster::hops::message_hops;
use faultline_viz::cluster::view_model::{MessageGlyph, MessageHop, ValueCard, ValueStyle};

/// A message between servers, in a picture that shows only the essential ones.
pub trait Essential {
    /// Returns the message's glyph, or `None` to hide it.
    fn glyph(&self) -> Option<MessageGlyph>;
}

/// Converts the clients' messages and the essential ones between servers.
pub fn essential_hops<P: Protocol<Message: Essential>>(trace: &Trace<P>) -> Vec<MessageHop> {
    message_hops(trace, |message| Some((message.glyph()?, true)))
}

fn card(value: &Value) -> Option<MessageGlyph> {
    let Value::Number(value) = *value else { return None };
    Some(MessageGlyph::Value(ValueCard { value, style: ValueStyle::Latest }))
}

impl Essential for caspaxos::Message {
    fn glyph(&self) -> Option<MessageGlyph> {
        match self {
            Self::Prepare { .. } => Some(MessageGlyph::Request),
            Self::Accept { register, .. } => card(&register.seen.as_ref()?.value),
            Self::Promise { .. } | Self::Accepted { .. } => Some(MessageGlyph::Ack),
            Self::Nack { .. } => Some(MessageGlyph::Nack),
        }
    }
}

impl Essential for leaderless::Message {
    fn glyph(&self) -> Option<MessageGlyph> {
        match self {
            Self::Store { versions, .. } | Self::HandOff { versions, .. } => match &versions[..] {
                [version] => card(&version.value),
                _ => None,
            },
            Self::Fetch { .. } => Some(MessageGlyph::Request),
            Self::Stored { .. } | Self::Fetched { .. } => Some(MessageGlyph::Ack),
            _ => None,
        }
    }
}
