//! Symbols for a recording that has only the text of its labels: that of a user's protocol, or a `.run` file.

use crate::cluster::view_model::MessageGlyph;
use crate::message_style::MessageStyle;
use crate::narrated::Symbol;

/// What a recording appends to the label of a duplicate.
pub const COPY: &str = " (copy)";

fn is_reply(label: &str, styles: &[MessageStyle]) -> bool {
    styles.iter().any(|style| style.is_reply && label.split(' ').next() == Some(style.label))
}

/// Chooses the symbol for a message's label, such as `Store x=7`.
pub fn symbol(label: &str, is_for_client: bool, styles: &[MessageStyle]) -> Symbol {
    let (kind, rest) = label.split_once(' ').unwrap_or((label, ""));
    match kind {
        "refused:" | "failed:" | "declined:" | "Nack" | "Refused" | "Stale" => {
            return Symbol::Glyph(MessageGlyph::Nack);
        }
        "done" => return Symbol::Glyph(MessageGlyph::Ack),
        _ => {}
    }
    if is_for_client {
        return Symbol::Reply(label.to_owned());
    }

    let is_denied_vote = kind.contains("Vote") && rest.starts_with("no") && !rest.contains('=');
    if is_denied_vote {
        return Symbol::Glyph(MessageGlyph::Nack);
    }

    match kind {
        "read" | "Fetch" => Symbol::Glyph(MessageGlyph::Request),
        "withdraw" | "increment" => Symbol::Name(kind.to_owned()),
        "Heartbeat" => Symbol::Glyph(MessageGlyph::Heartbeat),
        "Fetched" => Symbol::Reply(assignment(rest).unwrap_or("nothing").to_owned()),
        _ if is_reply(label, styles) => Symbol::Glyph(MessageGlyph::Ack),
        _ => assignment(rest).map_or_else(|| Symbol::Name(kind.to_owned()), |value| Symbol::Value(value.to_owned())),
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
    fn symbols_show_values_and_otherwise_the_message_type() {
        let check = |label, expected| assert_eq!(symbol(label, false, &[]), expected);
        check("Keep x=2 for r1", Symbol::Value("x=2".into()));
        check("Store cart={eggs, milk} v2", Symbol::Value("cart={eggs, milk}".into()));
        check("Prepare x 1.r0", Symbol::Name("Prepare".into()));
        check("Vote no", Symbol::Glyph(MessageGlyph::Nack));
        assert_eq!(symbol("refused: 1 of 2 answers", true, &[]), Symbol::Glyph(MessageGlyph::Nack));
    }
}
