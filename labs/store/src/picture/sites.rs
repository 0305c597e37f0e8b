//! The regions with their zones, cables and nodes.

use std::cmp::Ordering;

use faultline_model::partitioning::store::{Client, Epoch, N_BATCHES, NODE_CAPACITY_GB, Part};
use faultline_model::protocols::quorum_system::members;
use faultline_ui::icon;
use faultline_viz::cluster::draw::{card, crack, hatching};
use faultline_viz::cluster::view_model::{ValueCard, ValueStyle};
use faultline_viz::shapes::{
    Point, Rect, centred_rect, circle, coord, glyph, legible_text, path, point, rounded_path, server_box_with_overshoot,
};
use yew::prelude::*;

use super::layout::{NodeBox, StoreLayout};
use crate::run::frame::StoreFrame;
use crate::strings;

/// The number of strokes in the zigzag that marks a partition.
const RIFT_STROKES: u8 = 13;

/// Returns the place of a site's crash symbol, at the end of its title.
pub fn corner(site: Rect, title_height: f64) -> Point {
    (site.right() - title_height / 2.0 - 2.0, site.top() + title_height / 2.0 + 0.5)
}

pub fn view(frame: &StoreFrame, layout: &StoreLayout, data_gb: Option<u32>) -> Html {
    let epoch = &frame.epoch;
    let regions = (0..).zip(&layout.regions).map(|(region, place)| site(epoch, layout, Part::Region(region), *place));
    let zones = layout.zones.iter().map(|(zone, place)| site(epoch, layout, *zone, *place));
    let slots = layout.slots.iter().map(|(_, place)| free_slot(*place, layout.metrics.font));

    html! {
        <g>
            <g>{ for regions }</g>
            <g>{ for zones }</g>
            { cables(epoch, layout) }
            <g>{ for slots }</g>
            <g>{ for layout.nodes.iter().map(|node| node_box(frame, node, data_gb)) }</g>
        </g>
    }
}

/// The title of a region or a zone.
struct SiteTitle {
    name: String,
    height: f64,
    font: f64,
}

impl SiteTitle {
    fn new(epoch: &Epoch, layout: &StoreLayout, part: Part) -> SiteTitle {
        let (region_height, zone_height) = layout.metrics.titles;
        match part {
            Part::Zone(_, zone) => {
                SiteTitle { name: format!("zone {}", zone + 1), height: zone_height, font: layout.metrics.font - 1.0 }
            }
            _ => {
                let name = strings::part(part, epoch.cluster.topology());
                SiteTitle { name, height: region_height, font: region_height * 0.6 }
            }
        }
    }
}

/// Renders a region or a zone, without what is in it.
fn site(epoch: &Epoch, layout: &StoreLayout, part: Part, place: Rect) -> Html {
    let down = epoch.faults.down();
    let has_crashed = down.contains(&part);
    let is_in_crashed_region = matches!(part, Part::Zone(region, _) if down.contains(&Part::Region(region)));
    let is_down = has_crashed || is_in_crashed_region;

    let is_zone = matches!(part, Part::Zone(..));
    let class = if is_zone { "zone" } else { "region" };
    let hatch = if is_zone && is_down { hatching(place) } else { String::new() };
    let title = SiteTitle::new(epoch, layout, part);
    let (x, y) = corner(place, title.height);

    html! {
        <g class={classes!(class, is_down.then_some("down"))}>
            { centred_rect("", place, title.height / 3.5) }
            { path("hatch", hatch) }
            { legible_text("start", (place.left() + layout.metrics.padding + 2.0, y), title.font, title.name) }
            if has_crashed {
                { legible_text("end state", (x + 4.0, y), title.font, "down") }
            } else {
                { glyph("icon", icon::CRASH, (x, y), title.height / 30.0) }
            }
        </g>
    }
}

fn free_slot(place: Rect, font: f64) -> Html {
    let label = if place.size.0 > 76.0 { "+ Add node" } else { "+ Add" };
    html! { <g class="slot">{ centred_rect("", place, 3.0) }{ legible_text("", place.centre, font, label) }</g> }
}

/// Returns whether the link of a region's is cut. Two regions share one.
pub fn is_cut(epoch: &Epoch, region: u8) -> bool {
    epoch.faults.cut().iter().any(|cut| *cut == region || epoch.cluster.topology().n_regions() == 2)
}

fn cables(epoch: &Epoch, layout: &StoreLayout) -> Html {
    let link = layout.metrics.link;
    let n_regions = layout.regions.len() as u8;
    let [ana, ben] = Client::BOTH.map(|it| layout.client(it));
    let backbone = rounded_path(&[ana, (ana.0, link), (ben.0, link), ben]);
    let drops: String = layout.nodes.iter().map(|node| rounded_path(&layout.drop(node))).collect();
    let ocean = (n_regions > 1).then(|| format!("M{}L{}", point(layout.coordinator(0)), point(layout.coordinator(1))));
    let rifts = layout.cuts.iter().filter(|(region, _)| is_cut(epoch, *region)).map(|(_, x)| rift(layout, *x));

    html! {
        <g>
            { path("cable", backbone + &drops) }
            { path("ocean", ocean.unwrap_or_default()) }
            <g>{ for rifts }</g>
            { path("stream", streams(epoch, layout)) }
            <g>{ for (0..n_regions).map(|region| circle("port", layout.coordinator(region), 4.5)) }</g>
            { round_trip_label(epoch, layout) }
        </g>
    }
}

/// Renders a partition at `x`: a gap in the link, and a zigzag between the regions.
fn rift(layout: &StoreLayout, x: f64) -> Html {
    let metrics = layout.metrics;
    let swing = (metrics.gaps[layout.regions.len() - 1] / 4.0).min(6.0);

    let mut zigzag = format!("M{}", point((x, metrics.link)));
    for nth in 0..=RIFT_STROKES {
        let offset = if nth.is_multiple_of(2) { -swing } else { swing };
        let y = metrics.top + (metrics.bottom - metrics.top) * f64::from(nth) / f64::from(RIFT_STROKES);
        zigzag = zigzag + "L" + &point((x + offset, y));
    }

    html! {
        <g>
            { path("gap", format!("M{}h48", point((x - 24.0, metrics.link)))) }
            <path class="rift-glow" d={zigzag.clone()} stroke-width={coord(swing * 2.4)} />
            { path("rift", zigzag) }
        </g>
    }
}

/// Returns the paths along which data flows to a joining node.
fn streams(epoch: &Epoch, layout: &StoreLayout) -> String {
    let Some(joiner) = epoch.cluster.topology().joiner().and_then(|it| layout.node(it.id)) else {
        return String::new();
    };
    if epoch.stream_blocker().is_some() {
        return String::new();
    }

    let [_, to_corner, to] = layout.drop(joiner);
    let sources = members(epoch.cluster.sources()).filter_map(|id| layout.node(id));
    let paths = sources.map(|source| {
        let [_, from_corner, from] = layout.drop(source);
        rounded_path(&[from, from_corner, to_corner, to])
    });
    paths.collect()
}

fn round_trip_label(epoch: &Epoch, layout: &StoreLayout) -> Html {
    let metrics = layout.metrics;
    let n_regions = layout.regions.len() as u8;
    let round_trip_ms = epoch.cluster.replication().round_trip.0 / 1_000;
    let text = if n_regions == 1 || !epoch.faults.cut().is_empty() {
        String::new()
    } else if layout.is_narrow {
        format!("{round_trip_ms} ms")
    } else if n_regions == 2 {
        format!("{round_trip_ms} ms round trip")
    } else {
        format!("{round_trip_ms} ms, any pair")
    };

    let x = f64::midpoint(layout.coordinator(0).0, layout.coordinator(n_regions.min(2) - 1).0);
    let above_link = if n_regions == 2 { metrics.font * 1.75 } else { 14.0 };
    legible_text("soft", (x, metrics.link - above_link), metrics.font, text)
}

/// Renders a node with its name and its state: crashed, joining, its share of the data, or its value of the key.
fn node_box(frame: &StoreFrame, node: &NodeBox, data_gb: Option<u32>) -> Html {
    let Epoch { cluster, faults, n_batches, .. } = &frame.epoch;
    let Rect { centre: (x, y), size: (width, height) } = node.rect;
    let is_down = cluster.topology().node(node.id).is_some_and(|it| faults.is_down(it));
    let is_joining = cluster.topology().joiner().is_some_and(|joiner| joiner.id == node.id);
    let value = frame.values.iter().find(|(id, _)| *id == node.id).map(|(_, value)| *value);

    let is_replica = value.is_some();
    let font = (height * 0.55).min(width * 0.33).min(22.0);
    let state_at = (x + width * 0.18, y);
    let state = if is_down {
        Some(crack(state_at, (height / 56.0).min(width / 70.0), 0.0))
    } else if is_joining {
        Some(legible_text("new", state_at, font * 0.75, "new"))
    } else if let Some(gb) = data_gb {
        Some(stored_amount(strings::stored_gb(cluster, node.id, gb), node.rect, font * 0.75))
    } else {
        let size = (height - 8.0).max(17.0).min((width * 0.4).max(21.0));
        value.map(|value| card(state_at, &ValueCard::new(value, value_style(value, frame.saved)), size))
    };

    let name = strings::short_name(cluster.topology().name(node.id));
    let name_font = font * (1.2 - 0.2 * name.len() as f64);
    let name_x = if state.is_some() { x - width * 0.28 } else { x };

    let received_width =
        if is_joining { (width - 2.0) * f64::from(n_batches + 1) / f64::from(N_BATCHES + 1) } else { 0.0 };
    let received = Rect::new((node.rect.left() + 1.0 + received_width / 2.0, y), (received_width, height - 3.0));

    html! {
        <g key={node.id}>
            <g class={classes!("server", if is_replica { "replica" } else { "idle" }, is_down.then_some("down"))}>
                { server_box_with_overshoot([x, y].map(|it| it.round() as i32), [width, height].map(|it| it as i32), 2) }
                { centred_rect("received", received, 0.0) }
                { legible_text("letter", (name_x, y), name_font, name) }
                <g>{ for state }</g>
            </g>
            <g>{ for Client::BOTH.into_iter().filter_map(|client| quorum_tag(frame, node, client)) }</g>
        </g>
    }
}

fn value_style(value: i64, saved: i64) -> ValueStyle {
    match value.cmp(&saved) {
        Ordering::Less => ValueStyle::Stale,
        Ordering::Equal => ValueStyle::Latest,
        Ordering::Greater => ValueStyle::Uncommitted,
    }
}

/// Renders the terabytes that a node stores, with the unit if its box is wide enough.
fn stored_amount(stored_gb: u64, Rect { centre: (x, y), size: (width, _) }: Rect, font: f64) -> Html {
    let with_unit = strings::terabytes(stored_gb);
    let amount = if width > 80.0 { with_unit } else { with_unit.trim_end_matches(['\u{a0}', 'T', 'B']).to_owned() };
    let class = if stored_gb > NODE_CAPACITY_GB.into() { "over" } else { "" };
    legible_text(class, (x + width * 0.14, y), font, amount)
}

/// Renders a W or an R at the port of a node whose reply has counted for a client's request.
fn quorum_tag(frame: &StoreFrame, node: &NodeBox, client: Client) -> Option<Html> {
    let Rect { centre: (x, y), size: (width, height) } = node.rect;
    let has_counted = frame.bubbles[client as usize].as_ref().is_some_and(|it| it.counted >> node.id & 1 == 1);
    let has_room = width > 58.0 && height > 22.0;
    if !has_counted || !has_room || frame.values.len() <= 1 {
        return None;
    }

    let class = if client == Client::Writer { "tag" } else { "tag read" };
    let letter = if client == Client::Writer { "W" } else { "R" };
    let port_x = node.port.0;
    let at = (port_x + (port_x - x).signum() * 4.0, y + (client as u8 as f64 - 0.5) * (height / 2.0).max(17.0));
    let radius = (height / 4.0).clamp(9.0, 10.5);
    Some(html! { <g {class}>{ circle("", at, radius) }{ legible_text("", at, 12.2, letter) }</g> })
}
