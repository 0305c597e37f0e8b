//! The messages of a finished run: in flight, held, duplicated or lost.

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::RecordedCluster;
use crate::viz::captions::with_display_names;
use crate::viz::cluster::draw::{coord, message_glyph, text_card, trail};
use crate::viz::cluster::hops::to_participant;
use crate::viz::cluster::layout::{ClusterLayout, bezier_point};
use crate::viz::cluster::view_model::MessageGlyph;
use crate::viz::fault_state::ClusterState;
use crate::viz::message_style::MessageStyle;
use crate::viz::playback::trace_index::lost_from;

/// How far along its link a held message waits.
const HELD_AT: f64 = 0.75;

/// How a message is drawn.
#[derive(Debug, PartialEq)]
enum Symbol<'a> {
    Glyph(MessageGlyph),
    /// A card with a value, possibly with its key.
    Value(&'a str),
    /// The name of the message type.
    Name(&'a str),
}

/// Renders the messages that are visible at `at`.
pub fn render(cluster: &RecordedCluster, layout: &ClusterLayout, state: &ClusterState, at: Tick) -> Html {
    let visible = (0..cluster.index.n_slots()).filter_map(|slot| cluster.index.message_in_slot(slot, at));
    html! { <g class="flying">{ for visible.filter_map(|id| message(cluster, layout, state, id, at)) }</g> }
}

fn message(
    cluster: &RecordedCluster,
    layout: &ClusterLayout,
    state: &ClusterState,
    id: MessageId,
    at: Tick,
) -> Option<Html> {
    let recording = cluster.index.recording();
    let record = recording.journey(id);
    let (link, is_reversed) = layout.find_link(to_participant(record.from), to_participant(record.to))?;
    let lost = lost_from(record).filter(|lost| *lost <= at);
    let span = record.due.0.saturating_sub(record.sent.0).max(1) as f64;
    let progress = lost.unwrap_or(at).0.saturating_sub(record.sent.0) as f64 / span;
    let is_held =
        record.was_held && (at >= record.due || state.is_held(record.from, record.to) || state.is_message_held(id));
    let progress = progress.min(if record.was_held { HELD_AT } else { 1.0 });
    let (x, y) = bezier_point(link.curve, if is_reversed { 1.0 - progress } else { progress });
    let y = y + if lost.is_some() { 14.0 } else { 0.0 };
    let scale = match layout.servers.len() {
        10.. => 0.7,
        4.. => 0.78,
        _ if layout.is_narrow => 0.82,
        _ => 1.05,
    };
    let label = recording.label(id);
    let original = label.trim_end_matches(" (copy)");
    let symbol = symbol(original, matches!(record.to, Endpoint::Client(_)), cluster.styles);
    let is_write = match symbol {
        Symbol::Value(_) => matches!(record.to, Endpoint::Replica(_)) && !is_reply(original, cluster.styles),
        _ => symbol == Symbol::Glyph(MessageGlyph::Ack),
    };
    let drawn = match symbol {
        Symbol::Glyph(glyph) => message_glyph(glyph, (x, y), scale),
        Symbol::Value(value) => {
            text_card((x, y), cluster.without_only_key(value), "value", (110.0 * scale, 29.0 * scale))
        }
        Symbol::Name(name) => text_card((x, y), name, "value named", (110.0, 21.0 * scale)),
    };
    let note = match lost {
        Some(_) => "lost",
        None if is_held => "held",
        None if original.len() < label.len() => "duplicate",
        None => "",
    };
    Some(html! {
        <g key={id.0} class={classes!(lost.map(|_| "lost"))}>
            <title>{ with_display_names(&label) }</title>
            <g>{ for lost.is_none().then(|| trail(link, is_reversed, progress, is_write)) }</g>
            { drawn }
            <text class="link-note" x={coord(x)} y={coord(y + 15.0 * scale + 13.0)} font-size="13">{ note }</text>
        </g>
    })
}

fn is_reply(label: &str, styles: &[MessageStyle]) -> bool {
    styles.iter().any(|style| style.is_reply && label.split(' ').next() == Some(style.label))
}

/// Chooses the symbol for a message's label, such as `Store x=7`.
fn symbol<'a>(label: &'a str, is_for_client: bool, styles: &[MessageStyle]) -> Symbol<'a> {
    let (kind, rest) = label.split_once(' ').unwrap_or((label, ""));
    match kind {
        "refused:" | "failed:" | "declined:" | "Nack" | "Refused" | "Stale" => Symbol::Glyph(MessageGlyph::Nack),
        "done" => Symbol::Glyph(MessageGlyph::Ack),
        _ if is_for_client => Symbol::Value(label),
        "read" | "Fetch" => Symbol::Glyph(MessageGlyph::Request),
        "withdraw" | "increment" => Symbol::Name(kind),
        "Heartbeat" => Symbol::Glyph(MessageGlyph::Heartbeat),
        _ if rest.starts_with("no") && !rest.contains('=') && kind.contains("Vote") => {
            Symbol::Glyph(MessageGlyph::Nack)
        }
        "Fetched" => Symbol::Value(assignment(rest).unwrap_or("nothing")),
        _ if is_reply(label, styles) => Symbol::Glyph(MessageGlyph::Ack),
        _ => assignment(rest).map_or(Symbol::Name(kind), Symbol::Value),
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
        check("Keep x=2 for r1", Symbol::Value("x=2"));
        check("Store cart={eggs, milk} v2", Symbol::Value("cart={eggs, milk}"));
        check("Prepare x 1.r0", Symbol::Name("Prepare"));
        check("Vote no", Symbol::Glyph(MessageGlyph::Nack));
        assert_eq!(symbol("refused: 1 of 2 answers", true, &[]), Symbol::Glyph(MessageGlyph::Nack));
    }
}
