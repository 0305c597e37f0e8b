//! The messages of a finished run: in flight, held, duplicated or lost.

use faultline_model::ids::{Endpoint, MessageId};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::RecordedCluster;
use super::label_symbols::{self, COPY};
use crate::viz::cluster::draw::{coord, message_glyph, text_card, trail};
use crate::viz::cluster::hops::to_participant;
use crate::viz::cluster::layout::{ClusterLayout, bezier_point};
use crate::viz::cluster::view_model::MessageGlyph;
use crate::viz::fault_state::ClusterState;
use crate::viz::names::Names;
use crate::viz::narrated::{Narrated, Symbol};
use crate::viz::playback::trace_index::lost_from;

/// How far along its link a held message waits.
const HELD_AT: f64 = 0.75;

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
    let (symbol, is_duplicate) = match Narrated::of(recording) {
        Some(Narrated { trace, .. }) => (trace.symbol(id), trace.is_duplicate(id)),
        None => {
            let (original, is_for_client) = (label.trim_end_matches(COPY), matches!(record.to, Endpoint::Client(_)));
            (label_symbols::symbol(original, is_for_client, cluster.styles), label.ends_with(COPY))
        }
    };
    let is_write = matches!(symbol, Symbol::Value(_) | Symbol::Glyph(MessageGlyph::Ack));
    let drawn = match symbol {
        Symbol::Glyph(glyph) => message_glyph(glyph, (x, y), scale),
        Symbol::Value(value) | Symbol::Reply(value) => {
            text_card((x, y), cluster.without_only_key(&value), "value", (110.0 * scale, 29.0 * scale))
        }
        Symbol::Name(name) => text_card((x, y), &name, "value named", (110.0, 21.0 * scale)),
    };
    let note = match lost {
        Some(_) => "lost",
        None if is_held => "held",
        None if is_duplicate => "duplicate",
        None => "",
    };
    Some(html! {
        <g key={id.0} class={classes!(lost.map(|_| "lost"))}>
            <title>{ Names::of(recording).replace_ids(&label) }</title>
            <g>{ for lost.is_none().then(|| trail(link, is_reversed, progress, is_write)) }</g>
            { drawn }
            <text class="link-note" x={coord(x)} y={coord(y + 15.0 * scale + 13.0)} font-size="13">{ note }</text>
        </g>
    })
}
