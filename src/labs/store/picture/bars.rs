//! The ring, unrolled: the positions that Ana can write and that Ben can read under the faults in force.

use faultline_model::store::{Client, Epoch};
use yew::prelude::*;

use super::layout::Layout;
use crate::labs::store::strings;
use crate::viz::cluster::draw::hatching;
use crate::viz::shapes::{Rect, centred_rect, coord, legible_text, path};

const MARGIN: f64 = 10.0;

/// Returns the stretches of positions in ring order, each with its width and whether it is served.
fn stretches(Epoch { cluster, faults, .. }: &Epoch, client: Client) -> Vec<(u32, bool)> {
    let mut all: Vec<(u32, bool)> = Vec::new();
    for range in cluster.ranges() {
        let is_served = cluster.serves(client, range.last, faults);
        match all.last_mut().filter(|(_, other)| *other == is_served) {
            Some((width, _)) => *width += range.width,
            None => all.push((range.width, is_served)),
        }
    }
    all
}

pub fn view(epoch: &Epoch, layout: &Layout, is_asking: bool) -> Html {
    let font = layout.metrics.font;
    let (width, bottom) = layout.size;
    let ring = epoch.cluster.topology().positions();
    let middle = f64::midpoint(layout.bars_top, bottom);
    let left = MARGIN + font * 7.0;
    let right = width - MARGIN - font * 6.6;
    let x = |n_positions: f64| left + (right - left) * n_positions / f64::from(ring.count());
    let bar = |client: Client| {
        let y = middle + (client as u8 as f64 - 0.5) * font * 1.3;
        let stretches = stretches(epoch, client);
        let n_served: u32 = stretches.iter().filter(|(_, is_served)| *is_served).map(|(width, _)| width).sum();
        let mut start = 0.0;
        let stretch = |(n_positions, is_served): (u32, bool)| {
            let from = x(start);
            let to = x(start + f64::from(n_positions));
            start += f64::from(n_positions);
            let place = Rect::new(
                (f64::midpoint(from, to), y),
                ((to - from - 1.5).max(1.5), if is_served { 6.0 } else { 11.0 }),
            );
            if is_served {
                html! { <g>{ centred_rect("served", place, 2.0) }</g> }
            } else {
                html! { <g class="refused">{ centred_rect("", place, 2.0) }{ path("", hatching(place)) }</g> }
            }
        };
        let (marks, share) = if is_asking {
            (
                centred_rect("unknown", Rect::new((f64::midpoint(left, right), y), (right - left, 10.0)), 2.0),
                "?\u{a0}%".to_owned(),
            )
        } else {
            (stretches.into_iter().map(stretch).collect(), strings::share(n_served, ring.count()))
        };
        html! {
            <g class={strings::operation(client)}>
                { legible_text("start soft", (MARGIN, y), font, format!("{} can {}", strings::client(client), strings::operation(client))) }
                <g>{ marks }</g>
                { legible_text(if n_served < ring.count() && !is_asking { "end over" } else { "end" }, (width - MARGIN, y), font, format!("{share} of keys")) }
            </g>
        }
    };
    let pin =
        Rect::new((x(f64::from(ring.distance(ring.first(), epoch.key.position)) + 0.5), middle), (6.0, font * 2.4));
    html! {
        <g class="key-space">
            { centred_rect("margin", Rect::new((width / 2.0, middle), (width, bottom - layout.bars_top)), 0.0) }
            { path("divide", format!("M0 {}H{}", coord(layout.bars_top), coord(width))) }
            { for Client::BOTH.map(bar) }
            <g class="taken">{ centred_rect("", pin, 3.0) }</g>
        </g>
    }
}
