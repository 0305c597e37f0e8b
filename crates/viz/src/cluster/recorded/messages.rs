//! The messages of a finished run: in flight, held, duplicated or lost.

use faultline_model::sim::trace::MessageRecord;
use faultline_model::units::ids::{Endpoint, MessageId};
use faultline_model::units::tick::Tick;
use yew::prelude::*;

use super::RecordedCluster;
use super::label_symbols::{self, COPY};
use crate::cluster::draw::{message_glyph, text_card, trail};
use crate::cluster::hops::to_participant;
use crate::cluster::layout::{ClusterLayout, LinkCurve};
use crate::cluster::view_model::{MessageGlyph, Panel};
use crate::fault_state::ClusterState;
use crate::names::Names;
use crate::narrated::{Narrated, Symbol};
use crate::playback::trace_index::lost_from;
use crate::shapes::{Point, bezier_point, coord, text};

/// How far along its link a held message waits.
const HELD_AT: f64 = 0.75;
const HELD_AT_IN_PIXELS: f64 = 0.55;
/// How far below its link a lost message lies.
const LOST_DROP: f64 = 14.0;
/// Where a request starts on a steep link, whose end may be under the client's speech bubble.
const CLEAR_OF_BUBBLE: f64 = 0.35;
/// In a run that has more messages in flight at once, their cards would hide each other and the servers.
const CROWDED_FROM: usize = 40;
/// How many messages of such a run keep their cards. The others are dots, unless they are lost or held.
const N_CARDS_IN_CROWD: usize = 10;

/// Renders the messages that are visible at `at`.
pub fn render(
    cluster: &RecordedCluster,
    panel: &Panel,
    layout: &ClusterLayout,
    state: &ClusterState,
    at: Tick,
) -> Html {
    let n_slots = cluster.index.n_slots();
    let mut cards = Vec::new();
    let mut dots = String::new();
    for slot in 0..n_slots {
        let Some(id) = cluster.index.message_in_slot(slot, at) else { continue };
        // A message stays on its way, even if a later request has rearranged the links.
        let when_sent =
            panel.layouts.at(cluster.index.recording().message_record(id).sent).map_or(layout, |layout| layout);
        let Some(flight) = flight(cluster, when_sent, state, id, at) else { continue };
        // A message keeps its slot, so it never changes from one form to the other on its way.
        if n_slots > CROWDED_FROM && slot >= N_CARDS_IN_CROWD && !flight.is_lost && !flight.is_held {
            dots.extend(["M", &coord(flight.position.0), " ", &coord(flight.position.1), "h0"]);
        } else {
            cards.push(message(cluster, layout, &flight));
        }
    }
    let crowd = (n_slots > CROWDED_FROM).then(|| html! { <path key="crowd" class="crowd" d={dots} /> });
    html! { <g class="flying">{ for crowd.into_iter().chain(cards) }</g> }
}

/// Where a message is.
struct Flight<'a> {
    id: MessageId,
    link: &'a LinkCurve,
    is_reversed: bool,
    /// From 0 to 1.
    progress: f64,
    position: Point,
    is_lost: bool,
    is_held: bool,
    /// Whether its whole link is held, which the link's own note says.
    is_link_held: bool,
}

/// Returns where a message is at `at`, or `None` if the layout has no link for it.
fn flight<'a>(
    cluster: &RecordedCluster,
    layout: &'a ClusterLayout,
    state: &ClusterState,
    id: MessageId,
    at: Tick,
) -> Option<Flight<'a>> {
    let record = cluster.index.recording().message_record(id);
    let (link, is_reversed) = layout.find_link(to_participant(record.from), to_participant(record.to))?;
    let lost_at = lost_from(record).filter(|lost| *lost <= at);
    let is_link_held = state.is_held(record.from, record.to);
    let is_overdue = at >= record.due;

    let progress = progress(record, lost_at.unwrap_or(at), link, layout);
    let (x, y) = bezier_point(link.curve, link.parameter(progress, is_reversed));
    Some(Flight {
        id,
        link,
        is_reversed,
        progress,
        position: (x, y + if lost_at.is_some() { LOST_DROP } else { 0.0 }),
        is_lost: lost_at.is_some(),
        is_held: record.was_held && (is_overdue || is_link_held || state.is_message_held(id)),
        // A picture in pixels has no note on a held link.
        is_link_held: is_link_held && !layout.is_in_pixels(),
    })
}

/// Returns how far along its link a message is drawn at `at`, from 0 to 1.
fn progress(record: &MessageRecord, at: Tick, link: &LinkCurve, layout: &ClusterLayout) -> f64 {
    let span = record.due.0.saturating_sub(record.sent.0).max(1) as f64;
    let held_at = if layout.is_in_pixels() { HELD_AT_IN_PIXELS } else { HELD_AT };
    let limit = if record.was_held { held_at } else { 1.0 };
    let progress = (at.0.saturating_sub(record.sent.0) as f64 / span).min(limit);

    let [from, .., to] = link.curve;
    let is_steep = (from.1 - to.1).abs() > (from.0 - to.0).abs() / 4.0;
    let leaves_bubble = matches!(record.from, Endpoint::Client(_)) && is_steep && !layout.is_in_pixels();
    if leaves_bubble { CLEAR_OF_BUBBLE + progress * (1.0 - CLEAR_OF_BUBBLE) } else { progress }
}

fn message(cluster: &RecordedCluster, layout: &ClusterLayout, flight: &Flight) -> Html {
    let &Flight { id, link, is_reversed, progress, position: (x, y), is_lost, .. } = flight;
    let recording = cluster.index.recording();
    let scale = match layout.servers.len() {
        10.. => 0.7,
        4.. => layout.symbol_scale().min(0.82),
        _ => layout.symbol_scale(),
    };

    let label = recording.label(id);
    let (symbol, is_duplicate) = classify(cluster, id, &label);
    let is_write = matches!(symbol, Symbol::Value(_) | Symbol::Glyph(MessageGlyph::Ack));
    let note_at = (x, y + 15.0 * scale + 13.0);
    let note = note(flight, is_duplicate).map(|note| text("link-note", note_at, layout.small_font(), note));

    html! {
        <g key={id.0} class={classes!(is_lost.then_some("lost"))}>
            <title>{ Names::of(recording).replace_ids(&label) }</title>
            <g>{ for (!is_lost).then(|| trail(link, is_reversed, progress, is_write)) }</g>
            { draw_symbol(cluster, symbol, (x, y), scale) }
            { for note }
        </g>
    }
}

/// Returns a message's symbol, and whether it is a duplicate. Without a narrated trace, only its label tells.
fn classify(cluster: &RecordedCluster, id: MessageId, label: &str) -> (Symbol, bool) {
    let recording = cluster.index.recording();
    if let Some(Narrated { trace, .. }) = Narrated::of(recording) {
        return (trace.symbol(id), trace.is_duplicate(id));
    }

    let original = label.trim_end_matches(COPY);
    let is_for_client = matches!(recording.message_record(id).to, Endpoint::Client(_));
    (label_symbols::symbol(original, is_for_client, cluster.styles), label.ends_with(COPY))
}

fn draw_symbol(cluster: &RecordedCluster, symbol: Symbol, at: Point, scale: f64) -> Html {
    match symbol {
        Symbol::Glyph(glyph) => message_glyph(glyph, at, scale),
        Symbol::Value(value) | Symbol::Reply(value) => {
            text_card(at, cluster.without_only_key(&value), "value", (110.0 * scale, 29.0 * scale))
        }
        Symbol::Name(name) => text_card(at, &name, "value named", (110.0, (23.0 * scale).max(17.0))),
    }
}

/// Returns the word below a message.
fn note(flight: &Flight, is_duplicate: bool) -> Option<&'static str> {
    if flight.is_lost {
        Some("lost")
    } else if flight.is_held && !flight.is_link_held {
        Some("held")
    } else {
        is_duplicate.then_some("duplicate")
    }
}
