//! The rings that fill while clients wait. A full ring is a timeout.

use faultline_model::units::tick::Tick;
use faultline_platform::format::fixed;
use yew::prelude::*;

use crate::cluster::layout::{ClusterLayout, PictureStyle, RING_RADIUS};
use crate::cluster::view_model::{Panel, Speech};
use crate::shapes::{Point, coord, translate};

/// Renders a ring around each client, filled as far as its latest request has waited.
pub fn rings(panel: &Panel, layout: &ClusterLayout, speeches: &[Speech], at: Tick) -> Html {
    let slots = (0_u8..).zip(&layout.clients).filter_map(|(client, slot)| Some((client, (*slot)?)));
    let ringed = slots.filter(|(_, slot)| layout.has_ring(slot));

    let views = ringed.map(|(client, slot)| {
        // Under a row, a ring sits on its bubble and goes with it.
        let is_silent = speeches.get(usize::from(client)).is_none_or(|speech| speech.text.is_empty());
        let is_cleared = is_silent && layout.style == PictureStyle::Sides;
        let request = panel.requests.latest_of(client, at).filter(|_| !is_cleared);
        let waited = request.map(|request| request.returned.unwrap_or(at).min(at) - request.invoked);
        let share = waited.unwrap_or_default().0 as f64 / panel.timeout.0.max(1) as f64;
        let is_read = request.is_some_and(|request| request.is_read());
        ring(if is_read { "read" } else { "write" }, slot.at, RING_RADIUS * slot.scale, share)
    });
    html! { <g>{ for views }</g> }
}

/// Renders a ring that is filled clockwise from the top, for a `share` from 0 to 1.
pub fn ring(class: &'static str, centre: Point, radius: f64, share: f64) -> Html {
    let dashes = format!("{} 1", fixed(share.min(1.0), 3));
    html! {
        <g class={classes!("wait-ring", class, (share >= 1.0).then_some("full"))} transform={translate(centre)}>
            <circle r={coord(radius)} />
            <circle r={coord(radius)} pathLength="1" stroke-dasharray={dashes} transform="rotate(-90)" />
        </g>
    }
}
