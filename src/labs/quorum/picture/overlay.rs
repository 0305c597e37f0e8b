//! What the quorum lab adds to its column of replicas: the shelves of hints, and the arrow of a transfer.

use yew::prelude::*;

use super::layout::SHELF_HEIGHT;
use crate::lab_kit::live::{ClusterLayout, Participant, Rect, ValueStyle, server_list};
use crate::labs::quorum::run::catch_up::{CatchUp, Holder, Shelf, Transfer};
use crate::viz::cluster::canvas::OverlayContext;
use crate::viz::cluster::draw::{card_grid, quorum_tag};
use crate::viz::cluster::view_model::TextCard;
use crate::viz::shapes::{arrowhead, centred_rect, centred_text, curve_path};

pub fn overlay(context: &OverlayContext) -> Html {
    let Some(catch_up) = context.run.model.panels[0].lab_data.get::<CatchUp>() else { return Html::default() };
    let transfer = catch_up.transfers.at(context.at).copied().flatten();
    html! {
        <>
            <g aria-hidden="true">{ for catch_up.holders.iter().filter_map(|holder| shelves(holder, context)) }</g>
            <g>{ for transfer.and_then(|transfer| arrow(transfer, context.layout)) }</g>
        </>
    }
}

fn shelves(holder: &Holder, &OverlayContext { layout, snapshot, at, .. }: &OverlayContext) -> Option<Html> {
    let above = match holder.participant {
        Participant::Server(server) => *layout.servers.get(usize::from(server))?,
        Participant::Client(client) => {
            let slot = (*layout.clients.get(usize::from(client))?)?;
            Rect::new(slot.at, (slot.bubble.size.0, 94.0 * slot.scale + 42.0))
        }
    };
    let can_count = matches!(holder.participant, Participant::Server(_));
    let shelf = |(nth, Shelf { owners, value }): (usize, &Shelf)| {
        let y = above.bottom() + SHELF_HEIGHT * (nth as f64 + 0.5);
        let rect = Rect::new((above.centre.0, y), (above.size.0, SHELF_HEIGHT));
        let words = match owners.len() {
            1 => format!("hint for {}", server_list(owners)),
            n => format!("for {n} more"),
        };
        let has_counted = can_count && owners.iter().any(|owner| snapshot.quorums.hinted.contains(owner));
        let left = rect.left() + if can_count { 13.0 } else { 4.0 };
        let room = rect.right() - left - 60.0;
        let card_area = Rect::new((rect.right() - 2.0 - room / 2.0, y), (room, 16.0));
        html! {
            <g>
                { centred_rect("shelf", rect, 0.0) }
                { centred_text("start", (left, y), layout.small_font(), words) }
                { card_grid(&[TextCard::new(value, ValueStyle::Latest)], card_area, 16.0) }
                { for has_counted.then(|| quorum_tag("tag", "W", (rect.left(), y), 10.0)) }
            </g>
        }
    };
    Some(holder.shelves.at(at)?.iter().enumerate().map(shelf).collect())
}

/// Marks the link of a transfer between two servers. One from a client has only its label.
fn arrow(Transfer { from, to, .. }: Transfer, layout: &ClusterLayout) -> Option<Html> {
    let (link, is_reversed) = layout.find_link(Participant::Server(from), Participant::Server(to))?;
    let curve = link.part(link.parameter(0.95, is_reversed), is_reversed);
    Some(
        html! { <path class="transfer" d={curve_path(curve) + &arrowhead(curve[3].0 - curve[2].0, curve[3].1 - curve[2].1)} /> },
    )
}
