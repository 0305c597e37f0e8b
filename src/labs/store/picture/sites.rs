//! The regions with their zones, cables and nodes.

use faultline_model::quorum_system::members;
use faultline_model::store::{Client, Epoch, N_BATCHES, NODE_CAPACITY_GB, Part};
use yew::prelude::*;

use super::layout::{Layout, NodeBox};
use crate::labs::store::run::frame::Frame;
use crate::labs::store::strings;
use crate::ui::icon;
use crate::viz::cluster::draw::{card, crack, hatching};
use crate::viz::cluster::view_model::{ValueCard, ValueStyle};
use crate::viz::shapes::{
    Point, Rect, centred_rect, circle, coord, glyph, legible_text, path, point, rounded_path, server_box_with_overshoot,
};

/// Returns the place of a site's crash symbol, at the end of its title.
pub fn corner(site: Rect, title_height: f64) -> Point {
    (site.right() - title_height / 2.0 - 2.0, site.top() + title_height / 2.0 + 0.5)
}

pub fn view(frame: &Frame, layout: &Layout, data_gb: Option<u32>) -> Html {
    let metrics = layout.metrics;
    let down = frame.epoch.faults.down();
    let site = |part: Part, place: Rect| {
        let (class, name, height, size, is_out) = match part {
            Part::Zone(region, zone) => (
                "zone",
                format!("zone {}", zone + 1),
                metrics.titles.1,
                metrics.font - 1.0,
                down.contains(&Part::Region(region)),
            ),
            _ => (
                "region",
                strings::part(part, frame.epoch.cluster.topology()),
                metrics.titles.0,
                metrics.titles.0 * 0.6,
                false,
            ),
        };
        let is_down = down.contains(&part);
        let (x, y) = corner(place, height);
        html! {
            <g class={classes!(class, (is_down || is_out).then_some("down"))}>
                { centred_rect("", place, height / 3.5) }
                { path("hatch", if class == "zone" && (is_down || is_out) { hatching(place) } else { String::new() }) }
                { legible_text("start", (place.left() + metrics.padding + 2.0, y), size, name) }
                if is_down {
                    { legible_text("end state", (x + 4.0, y), size, "down") }
                } else {
                    { glyph("icon", icon::CRASH, (x, y), height / 30.0) }
                }
            </g>
        }
    };
    let slot = |(_, place): &(_, Rect)| {
        html! { <g class="slot">{ centred_rect("", *place, 3.0) }{ legible_text("", place.centre, metrics.font, if place.size.0 > 76.0 { "+ Add node" } else { "+ Add" }) }</g> }
    };
    html! {
        <g>
            <g>{ for (0..).zip(&layout.regions).map(|(region, place)| site(Part::Region(region), *place)) }</g>
            <g>{ for layout.zones.iter().map(|(zone, place)| site(*zone, *place)) }</g>
            { cables(&frame.epoch, layout) }
            <g>{ for layout.slots.iter().map(slot) }</g>
            <g>{ for layout.nodes.iter().map(|node| node_box(frame, node, data_gb)) }</g>
        </g>
    }
}

/// Returns whether the link of a region's is cut. Two regions share one.
pub fn is_cut(epoch: &Epoch, region: u8) -> bool {
    epoch.faults.cut().iter().any(|cut| *cut == region || epoch.cluster.topology().n_regions() == 2)
}

fn cables(epoch: &Epoch, layout: &Layout) -> Html {
    let metrics = layout.metrics;
    let [ana, ben] = Client::BOTH.map(|it| layout.client(it));
    let n_regions = layout.regions.len() as u8;
    let drops: String = layout.nodes.iter().map(|node| rounded_path(&layout.drop(node))).collect();
    let ocean = (n_regions > 1).then(|| format!("M{}L{}", point(layout.coordinator(0)), point(layout.coordinator(1))));
    let rift = |&(region, x): &(u8, f64)| {
        let swing = (metrics.gaps[usize::from(n_regions) - 1] / 4.0).min(6.0);
        let corner = |nth: u8| {
            (
                x + if nth.is_multiple_of(2) { -swing } else { swing },
                metrics.top + (metrics.bottom - metrics.top) * f64::from(nth) / 13.0,
            )
        };
        let d = (0..14).fold(format!("M{}", point((x, metrics.link))), |d, nth| d + "L" + &point(corner(nth)));
        is_cut(epoch, region).then(|| {
            html! {
                <g>
                    { path("gap", format!("M{}h48", point((x - 24.0, metrics.link)))) }
                    <path class="rift-glow" d={d.clone()} stroke-width={coord(swing * 2.4)} />{ path("rift", d) }
                </g>
            }
        })
    };
    let joiner = epoch
        .cluster
        .topology()
        .joiner()
        .filter(|_| epoch.stream_blocker().is_none())
        .and_then(|it| layout.node(it.id));
    let stream = |source: u8| {
        let [_, from_corner, from] = layout.drop(layout.node(source)?);
        let [_, to_corner, to] = layout.drop(joiner?);
        Some(rounded_path(&[from, from_corner, to_corner, to]))
    };
    let middle = f64::midpoint(layout.coordinator(0).0, layout.coordinator(n_regions.min(2) - 1).0);
    let round_trip = epoch.cluster.replication().round_trip.0 / 1_000;
    let distance = match n_regions {
        _ if n_regions == 1 || !epoch.faults.cut().is_empty() => String::new(),
        _ if layout.is_narrow => format!("{round_trip} ms"),
        2 => format!("{round_trip} ms round trip"),
        _ => format!("{round_trip} ms, any pair"),
    };
    html! {
        <g>
            { path("cable", rounded_path(&[ana, (ana.0, metrics.link), (ben.0, metrics.link), ben]) + &drops) }
            { path("ocean", ocean.unwrap_or_default()) }
            <g>{ for layout.cuts.iter().filter_map(rift) }</g>
            { path("stream", members(epoch.cluster.sources()).filter_map(stream).collect()) }
            <g>{ for (0..n_regions).map(|region| circle("port", layout.coordinator(region), 4.5)) }</g>
            { legible_text("soft", (middle, metrics.link - if n_regions == 2 { metrics.font * 1.75 } else { 14.0 }), metrics.font, distance) }
        </g>
    }
}

fn node_box(frame: &Frame, &NodeBox { id, rect: place, port, .. }: &NodeBox, data_gb: Option<u32>) -> Html {
    let Epoch { cluster, faults, n_batches, .. } = &frame.epoch;
    let Rect { centre: (x, y), size: (width, height) } = place;
    let is_down = cluster.topology().node(id).is_some_and(|node| faults.is_down(node));
    let is_joining = cluster.topology().joiner().is_some_and(|joiner| joiner.id == id);
    let value = frame.values.iter().find(|(node, _)| *node == id).map(|(_, value)| *value);
    let right = (x + width * 0.18, y);
    let font = (height * 0.55).min(width * 0.33).min(22.0);
    let state = match (value, data_gb) {
        _ if is_down => Some(crack(right, (height / 56.0).min(width / 70.0), 0.0)),
        _ if is_joining => Some(legible_text("new", right, font * 0.75, "new")),
        (_, Some(gb)) => {
            let stored = strings::stored_gb(cluster, id, gb);
            let amount = strings::terabytes(stored)
                .trim_end_matches(if width > 80.0 { &[] as &[char] } else { &['\u{a0}', 'T', 'B'] })
                .to_owned();
            Some(legible_text(
                if stored > NODE_CAPACITY_GB.into() { "over" } else { "" },
                (x + width * 0.14, y),
                font * 0.75,
                amount,
            ))
        }
        (value, None) => value.map(|value| {
            let style = [ValueStyle::Stale, ValueStyle::Latest, ValueStyle::Uncommitted]
                [(value.cmp(&frame.saved) as i8 + 1) as usize];
            card(right, ValueCard { value, style }, (height - 8.0).max(17.0).min((width * 0.4).max(21.0)))
        }),
    };
    let name = strings::short_name(cluster.topology().name(id));
    let name_font = font * (1.2 - 0.2 * name.len() as f64);
    let filled = if is_joining { (width - 2.0) * f64::from(n_batches + 1) / f64::from(N_BATCHES + 1) } else { 0.0 };
    let tag = |(client, (class, letter)): (Client, (&'static str, &'static str))| {
        let at = (port.0 + (port.0 - x).signum() * 4.0, y + (client as u8 as f64 - 0.5) * (height / 2.0).max(17.0));
        let has_counted = frame.bubbles[client as usize].as_ref().is_some_and(|it| it.counted >> id & 1 == 1);
        (has_counted && width > 58.0 && height > 22.0 && frame.values.len() > 1).then(
            || html! { <g {class}>{ circle("", at, (height / 4.0).clamp(9.0, 10.5)) }{ legible_text("", at, 12.2, letter) }</g> },
        )
    };
    html! {
        <g key={id}>
            <g class={classes!("server", if value.is_some() { "replica" } else { "idle" }, is_down.then_some("down"))}>
                { server_box_with_overshoot([x, y].map(|it| it.round() as i32), [width, height].map(|it| it as i32), 2) }
                { centred_rect("received", Rect::new((place.left() + 1.0 + filled / 2.0, y), (filled, height - 3.0)), 0.0) }
                { legible_text("letter", (if state.is_some() { x - width * 0.28 } else { x }, y), name_font, name) }
                <g>{ for state }</g>
            </g>
            <g>{ for Client::BOTH.into_iter().zip([("tag", "W"), ("tag read", "R")]).filter_map(tag) }</g>
        </g>
    }
}
