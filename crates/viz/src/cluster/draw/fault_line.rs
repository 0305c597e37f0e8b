//! The fault line that divides a row of servers, and its sides: a band where requests succeed, and hatching where they fail.

use yew::prelude::*;

use super::hatching;
use crate::cluster::layout::{BAND_HEIGHT, ClusterLayout};
use crate::cluster::rift::{Rift, RiftState};
use crate::cluster::sides::PartitionSide;
use crate::shapes::{LEGIBLE_FONT_SIZE, Point, Rect, centred_rect, path, point, text};

/// How far the line and the hatching reach beyond the picture, so that they also fill a stage of another shape.
const OVERHANG: f64 = 140.0;
/// The height between two corners of the line.
const JAG_PITCH: f64 = 17.0;
/// How far each corner sticks out.
const JAGS: [f64; 13] = [0.5, -3.0, 5.0, -4.0, 3.0, -5.5, 4.0, -1.5, 5.5, -4.5, 2.0, -5.0, 4.5];

/// Renders a chasm while the line stops messages, and a seam where the scissors would cut.
pub fn fault_line(layout: &ClusterLayout, rift: &Rift, state: RiftState) -> Html {
    let Some(foot) = rift.foot else { return html! { <g></g> } };
    let d = course(layout, rift.ends[0].0, foot);

    if state == RiftState::Closed {
        let has_knob = layout.partition_knob.is_some_and(|(x, _)| x == rift.ends[0].0);
        return html! { <g>{ for has_knob.then(|| path("seam", d)) }</g> };
    }
    let arrows = if let RiftState::OneWay(side) = state { Some(rift.arrows(side)) } else { None };
    html! { <g class="rift">{ path("chasm-edge", d.clone()) }{ path("chasm", d) }{ for arrows }</g> }
}

/// Returns the path of a line that comes down at `x`, and goes on from its `foot`.
fn course(layout: &ClusterLayout, x: f64, foot: Point) -> String {
    let area = whole_area(layout);
    let upper = heights(area.top(), foot.1 - 4.0).map(|y| (x, y));
    let lower = heights(foot.1 + 4.0, area.bottom()).map(|y| (foot.0, y));

    let corners = upper.chain(lower).zip(JAGS.iter().cycle()).map(|((x, y), jag)| point((x + jag, y)));
    format!("M{}", corners.collect::<Vec<_>>().join("L"))
}

/// Returns evenly spaced heights, including both ends.
fn heights(top: f64, bottom: f64) -> impl Iterator<Item = f64> {
    let n_steps = (((bottom - top) / JAG_PITCH) as u32).max(1);
    (0..=n_steps).map(move |step| top + (bottom - top) * f64::from(step) / f64::from(n_steps))
}

/// Returns what the sides share. A lane has neighbours, so it has no overhang.
fn whole_area(layout: &ClusterLayout) -> Rect {
    let (width, height) = layout.size;
    if layout.is_lane {
        return Rect::new((width / 2.0, height.midpoint(BAND_HEIGHT)), (width, height - BAND_HEIGHT));
    }
    Rect::new((width / 2.0, height / 2.0), (width + 2.0 * OVERHANG, height + 2.0 * OVERHANG))
}

/// Renders what lies under each side's servers.
pub fn grounds(layout: &ClusterLayout, sides: &[PartitionSide]) -> Html {
    let ground = |side: &PartitionSide| if side.is_working { band(layout, side) } else { stopped(layout, side) };
    html! { <g>{ for sides.iter().map(ground) }</g> }
}

fn band(layout: &ClusterLayout, side: &PartitionSide) -> Html {
    let ends = [side.servers[0], side.servers[side.servers.len() - 1]];
    let [first, last] = ends.map(|server| layout.servers[usize::from(server)]);
    let padding = if layout.is_narrow || layout.is_lane { 12.0 } else { 20.0 };

    let centre = (first.left().midpoint(last.right()), first.centre.1);
    centred_rect("side-band", Rect::new(centre, (last.right() - first.left() + padding, first.size.1 + padding)), 9.0)
}

/// Hatches a side in two parts, because its lines may bend.
fn stopped(layout: &ClusterLayout, side: &PartitionSide) -> Html {
    let area = whole_area(layout);
    let [left, right] = side.rifts.map(|rift| rift.map(|rift| &layout.rifts[rift]));
    let bend = left.or(right).and_then(|rift| rift.foot).map_or(area.bottom(), |(_, y)| y);

    let part = |top: f64, bottom: f64, x_of: fn(&Rift) -> f64| {
        let from = left.map_or(area.left(), x_of);
        let to = right.map_or(area.right(), x_of);
        hatching(Rect::new((from.midpoint(to), top.midpoint(bottom)), (to - from, bottom - top)))
    };
    let upper = part(area.top(), bend, |rift| rift.ends[0].0);
    let lower = part(bend, area.bottom(), |rift| rift.foot.unwrap_or(rift.ends[0]).0);
    path("stopped-side", upper + &lower)
}

/// Renders the headings of the two outer sides in the upper corners. A lane has no room for them.
pub fn headings(layout: &ClusterLayout, sides: &[PartitionSide]) -> Html {
    let ([left, .., right], false) = (sides, layout.is_lane) else { return html! { <g></g> } };
    let (inset, font_size) = if layout.is_narrow { (6.0, 13.5) } else { (12.0, 16.0) };

    let heading = |side: &PartitionSide, align: &'static str, x: f64| {
        let count = format!("{} of {} servers", side.n_connected, layout.servers.len());
        html! {
            <g class={classes!("side-heading", (!side.is_working).then_some("bad"))}>
                { text(align, (x, font_size + 3.0), font_size, side.heading) }
                { text(align, (x, font_size + 18.0), LEGIBLE_FONT_SIZE, count) }
            </g>
        }
    };
    html! { <g>{ heading(left, "start", inset) }{ heading(right, "end", layout.size.0 - inset) }</g> }
}
