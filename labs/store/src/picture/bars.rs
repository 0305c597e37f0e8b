//! The ring, unrolled: the positions that Ana can write and that Ben can read under the faults in force.

use std::ops::Range;

use faultline_model::partitioning::store::{Client, Epoch};
use faultline_viz::cluster::draw::hatching;
use faultline_viz::shapes::{Rect, centred_rect, coord, legible_text, path};
use yew::prelude::*;

use super::layout::StoreLayout;
use crate::strings;

const MARGIN: f64 = 10.0;

/// The room for the text on either side of a bar, in font sizes.
const NAME_ROOM: f64 = 7.0;
const SHARE_ROOM: f64 = 6.6;
/// The distance between the two bars, in font sizes.
const ROW_STEP: f64 = 1.3;
const CORNER: f64 = 2.0;
/// The space between two stretches.
const GAP: f64 = 1.5;
const MIN_VISIBLE_WIDTH: f64 = 1.5;
const SERVED_HEIGHT: f64 = 6.0;
const REFUSED_HEIGHT: f64 = 11.0;
const UNKNOWN_HEIGHT: f64 = 10.0;
/// A wider pin would look like the thumb of a slider.
const PIN_WIDTH: f64 = 0.5;

/// The axis along which the ring's positions are unrolled.
struct KeyAxis {
    left: f64,
    right: f64,
    /// The y between the two bars.
    middle: f64,
    n_positions: u32,
}

impl KeyAxis {
    fn new(epoch: &Epoch, layout: &StoreLayout) -> KeyAxis {
        let font = layout.metrics.font;
        let (width, bottom) = layout.size;
        KeyAxis {
            left: MARGIN + font * NAME_ROOM,
            right: width - MARGIN - font * SHARE_ROOM,
            middle: f64::midpoint(layout.bars_top, bottom),
            n_positions: epoch.cluster.topology().positions().count(),
        }
    }

    /// Returns the x that lies `offset` positions after the start of the ring.
    fn x(&self, offset: f64) -> f64 {
        self.left + (self.right - self.left) * offset / f64::from(self.n_positions)
    }

    fn whole_bar(&self, y: f64) -> Rect {
        Rect::new((f64::midpoint(self.left, self.right), y), (self.right - self.left, UNKNOWN_HEIGHT))
    }
}

/// Neighbouring ring positions that are all served, or all refused.
struct Stretch {
    /// Counted from the start of the ring.
    offsets: Range<u32>,
    is_served: bool,
}

/// Returns the stretches of positions in ring order.
fn stretches(Epoch { cluster, faults, .. }: &Epoch, client: Client) -> Vec<Stretch> {
    let mut all: Vec<Stretch> = Vec::new();
    let mut start = 0;
    for range in cluster.ranges() {
        let end = start + range.width;
        let is_served = cluster.serves(client, range.last, faults);
        match all.last_mut() {
            Some(last) if last.is_served == is_served => last.offsets.end = end,
            _ => all.push(Stretch { offsets: start..end, is_served }),
        }
        start = end;
    }
    all
}

/// Draws a bar for each client, which shows the keys that it can use.
pub fn view(epoch: &Epoch, layout: &StoreLayout, is_asking: bool) -> Html {
    let axis = KeyAxis::new(epoch, layout);
    let (width, bottom) = layout.size;
    let background = Rect::new((width / 2.0, axis.middle), (width, bottom - layout.bars_top));
    let bars = Client::BOTH.map(|client| client_bar(epoch, layout, &axis, client, is_asking));

    let ring = epoch.cluster.topology().positions();
    let key_offset = ring.distance(ring.first(), epoch.key.position);
    // The pin stands in the middle of the key's position.
    let key_x = axis.x(f64::from(key_offset) + 0.5);
    let pin = Rect::new((key_x, axis.middle), (PIN_WIDTH, layout.metrics.font * 2.4));

    html! {
        <g class="key-space">
            { centred_rect("margin", background, 0.0) }
            { path("divide", format!("M0 {}H{}", coord(layout.bars_top), coord(width))) }
            { for bars }
            <g class="taken">{ centred_rect("", pin, 0.0) }</g>
        </g>
    }
}

fn client_bar(epoch: &Epoch, layout: &StoreLayout, axis: &KeyAxis, client: Client, is_asking: bool) -> Html {
    let font = layout.metrics.font;
    let y = axis.middle + (client as u8 as f64 - 0.5) * font * ROW_STEP;
    let name = format!("{} can {}", strings::client(client), strings::operation(client));

    let stretches = stretches(epoch, client);
    let served = stretches.iter().filter(|stretch| stretch.is_served);
    let n_served: u32 = served.map(|stretch| stretch.offsets.end - stretch.offsets.start).sum();

    // The share of keys served may be the answer to the open question.
    let marks = if is_asking {
        centred_rect("unknown", axis.whole_bar(y), CORNER)
    } else {
        stretches.iter().map(|stretch| stretch_mark(axis, y, stretch)).collect()
    };
    let share = if is_asking { "?\u{a0}%".to_owned() } else { strings::share(n_served, axis.n_positions) };
    let share_class = if n_served < axis.n_positions && !is_asking { "end over" } else { "end" };

    html! {
        <g class={strings::operation(client)}>
            { legible_text("start soft", (MARGIN, y), font, name) }
            <g>{ marks }</g>
            { legible_text(share_class, (layout.size.0 - MARGIN, y), font, format!("{share} of keys")) }
        </g>
    }
}

fn stretch_mark(axis: &KeyAxis, y: f64, stretch: &Stretch) -> Html {
    let left = axis.x(stretch.offsets.start.into());
    let right = axis.x(stretch.offsets.end.into());
    let centre = (f64::midpoint(left, right), y);
    let width = (right - left - GAP).max(MIN_VISIBLE_WIDTH);

    if stretch.is_served {
        let place = Rect::new(centre, (width, SERVED_HEIGHT));
        return html! { <g>{ centred_rect("served", place, CORNER) }</g> };
    }

    // Taller and hatched, so that colour is not the only sign.
    let place = Rect::new(centre, (width, REFUSED_HEIGHT));
    html! { <g class="refused">{ centred_rect("", place, CORNER) }{ path("", hatching(place)) }</g> }
}
