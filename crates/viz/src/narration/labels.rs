//! Glyphs for a recording that has only the text of its labels: that of a user's protocol, or a `.run` file.

use faultline_model::units::ids::Endpoint;

use crate::cluster::notation::Notation;
use crate::cluster::view_model::{MessageGlyph, ValueCard, ValueStyle};

/// What a recording appends to the label of a duplicate.
pub const COPY: &str = " (copy)";

/// Chooses the glyph for a message's label, such as `Store x=7`.
pub fn glyph_of_label(label: &str, receiver: Endpoint, notation: Notation) -> MessageGlyph {
    let card = |line| ValueCard::new(notation.line(line), ValueStyle::Latest);
    let (kind, rest) = label.split_once(' ').unwrap_or((label, ""));

    match (kind, assignment(rest)) {
        ("refused:" | "failed:" | "declined:" | "Nack" | "Refused" | "Stale", _) => MessageGlyph::Nack,
        ("done", _) => MessageGlyph::Ack,
        _ if matches!(receiver, Endpoint::Client(_)) => MessageGlyph::Reply(card(label)),
        (_, None) if kind.contains("Vote") && rest.starts_with("no") => MessageGlyph::Nack,
        ("read" | "Fetch", _) => MessageGlyph::Request,
        ("Heartbeat", _) => MessageGlyph::Heartbeat,
        ("Fetched", value) => MessageGlyph::Reply(card(value.unwrap_or("nothing"))),
        ("Reply", _) => MessageGlyph::Ack,
        ("withdraw" | "increment", _) | (_, None) => MessageGlyph::Name(kind.to_owned()),
        (_, Some(value)) => MessageGlyph::Value(card(value)),
    }
}

/// Returns the first `key=value` in a text. The value may be a set, which contains spaces.
fn assignment(text: &str) -> Option<&str> {
    let (before, value) = text.split_once('=')?;
    let start = before.rfind(' ').map_or(0, |space| space + 1);
    let length = if value.starts_with('{') { value.find('}').map(|brace| brace + 1) } else { value.find([' ', ',']) };
    Some(&text[start..before.len() + 1 + length.unwrap_or(value.len())])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn glyphs_show_values_and_otherwise_the_message_type() {
        let glyph = |label, receiver| glyph_of_label(label, receiver, Notation { shows_keys: true, initial: None });
        let check = |label, expected| assert_eq!(glyph(label, Endpoint::Replica(0)), expected);
        let value = |text| MessageGlyph::Value(ValueCard::new(text, ValueStyle::Latest));
        check("Keep x=2 for r1", value("x=2"));
        check("Store cart={eggs, milk} v2", value("cart={eggs, milk}"));
        check("Prepare x 1.r0", MessageGlyph::Name("Prepare".into()));
        check("Vote no", MessageGlyph::Nack);
        assert_eq!(glyph("refused: 1 of 2 answers", Endpoint::Client(0)), MessageGlyph::Nack);
    }
}
