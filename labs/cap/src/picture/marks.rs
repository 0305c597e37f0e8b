//! The lab's own marks in its picture: the lost writes that tumble out of their servers, and a long latency.

use faultline_lab_kit::cluster::{ClusterLayout, Participant, Rect};
use faultline_model::sim::scenario::ms;
use faultline_model::units::tick::Tick;
use faultline_ui::icon::CROSS;
use faultline_viz::cluster::canvas::OverlayContext;
use faultline_viz::cluster::draw::card;
use faultline_viz::shapes::{between, bezier_point, centred_text, circle, coord, glyph, translate};
use yew::prelude::*;

use crate::run::SystemData;
use crate::run::discards::Discard;

/// How long a write takes to fall out of its server, and how far it turns.
const FALL_TIME: Tick = Tick::from_millis(18);
const FALL_DEGREES: f64 = 16.0;

pub fn overlay(&OverlayContext { run, index, layout, at, .. }: &OverlayContext) -> Html {
    let Some(data) = run.model.panels[index].lab_data.get::<SystemData>() else { return Html::default() };
    let discards = shown_discards(&data.discards, at);
    let tumbling = discards.map(|discard| tumbling(discard, layout.servers[usize::from(discard.server)], at));

    html! { <><g>{ for data.latency.and_then(|latency| latency_label(layout, latency)) }</g><g>{ for tumbling }</g></> }
}

/// Returns each server's latest discard up to a time.
pub fn shown_discards(discards: &[Discard], at: Tick) -> impl Iterator<Item = &Discard> {
    let so_far = &discards[..discards.partition_point(|discard| discard.at <= at)];
    let is_latest = |(nth, discard): &(usize, &Discard)| so_far[nth + 1..].iter().all(|it| it.server != discard.server);
    so_far.iter().enumerate().filter(is_latest).map(|(_, discard)| discard)
}

/// Draws a write that falls to the corner of its server, and stays there crossed out.
fn tumbling(discard: &Discard, server: Rect, at: Tick) -> Html {
    let elapsed = ((at - discard.at).0 as f64 / FALL_TIME.0 as f64).min(1.0);
    let fallen = 1.0 - (1.0 - elapsed).powi(3);
    let centre = between(server.centre, (server.right(), server.bottom() + 2.0), fallen);

    let side = (server.size.1 * 0.4).max(20.0);
    let badge = (side * 0.62, -side / 2.0);
    html! {
        <g class="discard" transform={format!("{} rotate({})", translate(centre), coord(fallen * FALL_DEGREES))}>
            { card((0.0, 0.0), &discard.card, side) }
            { circle("badge", badge, 7.0) }
            { glyph("badge", CROSS, badge, 0.5) }
        </g>
    }
}

/// Labels the link between the first two servers. All links have the same latency.
fn latency_label(layout: &ClusterLayout, latency: Tick) -> Option<Html> {
    let link = layout.links.iter().find(|link| matches!(link.ends.0, Participant::Server(_)))?;
    let (x, y) = bezier_point(link.curve, 0.5);
    Some(centred_text("link-note distance", (x, y + 14.0), layout.small_font(), format!("{} ms", ms(latency))))
}
