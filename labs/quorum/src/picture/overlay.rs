//! What the quorum lab adds to its picture: the shelves of hints, the arrow of a transfer, and the halo of a late write.

use faultline_lab_kit::cluster::{
    ClusterLayout, MessageGlyph, MessageHop, OpStatus, Participant, Rect, ValueCard, ValueStyle, server_list,
};
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::draw::{card_grid, message_position, quorum_tag};
use faultline_viz::cluster::instant::Instant;
use faultline_viz::shapes::{arrowhead, centred_rect, centred_text, circle, curve_path};
use yew::prelude::*;

use super::layout::SHELF_HEIGHT;
use crate::run::catch_up::{CatchUp, Holder, Shelf, Transfer};

const HALO_RADIUS: f64 = 28.0;
const CARD_HEIGHT: f64 = 16.0;
/// The width that a shelf keeps for its words, to the left of its card.
const WORDS_WIDTH: f64 = 60.0;

pub fn overlay(context: &OverlayContext) -> Html {
    let Some(catch_up) = context.run.model.panels[0].lab_data.get::<CatchUp>() else { return Html::default() };
    let transfer = catch_up.transfers.at(context.at).copied().flatten();
    html! {
        <>
            <g aria-hidden="true">{ for catch_up.holders.iter().filter_map(|holder| shelves(holder, context)) }</g>
            <g>{ for transfer.and_then(|transfer| arrow(transfer, context.layout)) }</g>
            <g>{ for overtaken_writes(context) }</g>
        </>
    }
}

/// Highlights the writes that the stale read in Ben's bubble has overtaken, because they are its cause.
fn overtaken_writes(context: &OverlayContext) -> Vec<Html> {
    let &OverlayContext { run, layout, snapshot, at, is_asking, .. } = context;
    let instant = Instant::at(run, at, is_asking);
    let latest = instant.results().last();
    let Some(read) = latest.filter(|read| read.status == OpStatus::Anomaly && instant.is_current(read)) else {
        return Vec::new();
    };

    let panel = &run.model.panels[0];
    let is_overtaken = |hop: &MessageHop| {
        let is_to_quorum = matches!(hop.to, Participant::Server(server) if snapshot.quorums.read.contains(&server));
        is_to_quorum && hop.sent < read.invoked && matches!(hop.glyph, MessageGlyph::Value(_))
    };
    let hops = panel.hops.between(at, at).map(|(_, hop)| hop).filter(|hop| is_overtaken(hop));
    let positions = hops.filter_map(|hop| message_position(hop, layout, at));
    positions.map(|position| circle("overtaken", position, HALO_RADIUS * layout.symbol_scale())).collect()
}

/// Draws the shelves under a server or a client.
fn shelves(holder: &Holder, context: &OverlayContext) -> Option<Html> {
    let above = holder_area(holder.participant, context.layout)?;
    let is_under_server = matches!(holder.participant, Participant::Server(_));

    let shelves = holder.shelves.at(context.at)?.iter().enumerate().map(|(nth, hints)| {
        let y = above.bottom() + SHELF_HEIGHT * (nth as f64 + 0.5);
        let place = Rect::new((above.centre.0, y), (above.size.0, SHELF_HEIGHT));
        shelf(hints, place, is_under_server, context)
    });
    Some(shelves.collect())
}

/// Returns the area under which a participant's shelves hang.
fn holder_area(participant: Participant, layout: &ClusterLayout) -> Option<Rect> {
    match participant {
        Participant::Server(server) => layout.servers.get(usize::from(server)).copied(),
        Participant::Client(client) => {
            let slot = (*layout.clients.get(usize::from(client))?)?;
            Some(Rect::new(slot.at, (slot.bubble.size.0, 94.0 * slot.scale + 42.0)))
        }
    }
}

/// Draws one shelf. A server's has a W badge if its hint counted towards the write.
fn shelf(Shelf { owners, value }: &Shelf, place: Rect, is_under_server: bool, context: &OverlayContext) -> Html {
    let words = match owners.len() {
        1 => format!("hint for {}", server_list(owners)),
        n => format!("for {n} more"),
    };
    let has_counted = is_under_server && owners.iter().any(|owner| context.snapshot.quorums.hinted.contains(owner));

    let y = place.centre.1;
    let words_left = place.left() + if is_under_server { 13.0 } else { 4.0 };
    let card_width = place.right() - words_left - WORDS_WIDTH;
    let card_area = Rect::new((place.right() - 2.0 - card_width / 2.0, y), (card_width, CARD_HEIGHT));

    html! {
        <g>
            { centred_rect("shelf", place, 0.0) }
            { centred_text("start", (words_left, y), context.layout.small_font(), words) }
            { card_grid(&[ValueCard::new(value, ValueStyle::Latest)], card_area, CARD_HEIGHT) }
            { for has_counted.then(|| quorum_tag("tag", "W", (place.left(), y), 10.0)) }
        </g>
    }
}

/// Marks the link of a transfer between two servers. One from a client has only its label.
fn arrow(Transfer { from, to, .. }: Transfer, layout: &ClusterLayout) -> Option<Html> {
    let (link, is_reversed) = layout.find_link(Participant::Server(from), Participant::Server(to))?;
    let curve = link.part(link.parameter(0.95, is_reversed), is_reversed);
    let [.., control, tip] = curve;
    let head = arrowhead(tip.0 - control.0, tip.1 - control.1);
    Some(html! { <path class="transfer" d={curve_path(curve) + &head} /> })
}
