//! The ring's part of the picture: the keys, one track for each region, and the selected key's preference list.

use faultline_model::partitioning::store::{Epoch, Key};
use faultline_viz::cluster::draw::shorten;
use faultline_viz::shapes::{Point, Rect, centred_rect, coord, legible_text, path};
use yew::prelude::*;

use super::layout::{RING_BESIDE, StoreLayout, column};
use super::ring::{RingView, Track, token};
use crate::strings;

const CHIPS_PER_ROW: usize = 4;
/// The most characters of a key's name that fit on its chip.
const CHIP_CHARS_MAX: usize = 6;
/// The height of one line of the preference list.
const LINE_HEIGHT: f64 = 21.0;

/// Returns the place of the chip of the key with this index. A phone has no chips.
pub fn chip(nth: usize, layout: &StoreLayout) -> Option<Rect> {
    let panel = layout.metrics.panel;
    let font = layout.metrics.font;
    let step = (panel - font) / CHIPS_PER_ROW as f64;
    let height = font * 2.0;
    let centre = (
        font / 2.0 + ((nth % CHIPS_PER_ROW) as f64 + 0.5) * step,
        (font - 9.0) * 2.0 + ((nth / CHIPS_PER_ROW) as f64 + 0.5) * (height + 3.0),
    );
    (panel > 0.0).then(|| Rect::new(centre, (step - 3.0, height)))
}

/// Returns the number of lines of the preference list. Three tracks and a second row of keys leave no room for it.
fn n_list_lines(layout: &StoreLayout, n_keys: usize) -> u8 {
    match layout.regions.len() {
        1 => 1,
        2 if !layout.is_narrow => 2,
        3 if !layout.is_narrow && n_keys <= CHIPS_PER_ROW => 3,
        _ => 0,
    }
}

/// Returns each region's track, or none if there is no room for them.
pub fn tracks(layout: &StoreLayout, n_keys: usize) -> Vec<Track> {
    let metrics = layout.metrics;
    let n = layout.regions.len();
    let Some(last_chip) = chip(n_keys - 1, layout) else {
        let centre = (RING_BESIDE / 2.0, metrics.top + 64.0);
        let beside_region = Track { centre, radius: 54.0, token_radius: 9.5, numbers_at: None };
        return if n == 1 { vec![beside_region] } else { Vec::new() };
    };

    let top = last_chip.bottom() + 4.0;
    let bottom = metrics.bottom - f64::from(n_list_lines(layout, n_keys)) * LINE_HEIGHT;
    let token_radius = [12.0, 10.5, 9.5][n - 1];
    let outer = (bottom - top).min(metrics.panel - 16.0) / 2.0 - token_radius - 3.0;
    let track_step = 2.0 * token_radius + if n == 2 { 5.0 } else { 1.5 };

    let tracks = (0..n as u8).map(|region| Track {
        centre: (metrics.panel / 2.0, f64::midpoint(top, bottom)),
        radius: outer - f64::from(column(region, n as u8)) * track_step,
        token_radius,
        numbers_at: (n == 1).then_some(-token_radius - 15.0),
    });
    tracks.collect()
}

pub fn view(epoch: &Epoch, keys: &[Key], layout: &StoreLayout) -> Html {
    let width = layout.metrics.panel;
    let height = layout.bars_top;
    let panel = Rect::new((width / 2.0, height / 2.0), (width, height));
    let divide = if width > 0.0 { format!("M{} 0V{}", coord(width), coord(height)) } else { String::new() };

    let tracks = tracks(layout, keys.len());
    let ring = RingView {
        cluster: &epoch.cluster,
        faults: &epoch.faults,
        key: epoch.key,
        shows_walk: true,
        shows_zones: false,
    };
    let chips = keys.iter().enumerate().filter_map(|(nth, key)| key_chip(nth, key, *key == epoch.key, layout));

    html! {
        <g>
            { centred_rect("margin", panel, 4.0) }
            { path("divide", divide) }
            <g>{ for (0..).zip(&tracks).map(|(region, track)| ring.circle(*track, region)) }</g>
            <g>{ for tracks.first().map(|track| ring.hub(*track, hub_radius(&tracks))) }</g>
            <g>{ for (0..).zip(&tracks).map(|(region, track)| ring.tokens(*track, region)) }</g>
            { preference_list(epoch, layout, keys.len()) }
            <g>{ for chips }</g>
        </g>
    }
}

/// Returns the radius of a hub that fits inside the tracks, their tokens and their numbers.
fn hub_radius(tracks: &[Track]) -> f64 {
    let free_radii = tracks.iter().map(|track| {
        let room_for_numbers = if track.numbers_at.is_some() { 26.0 } else { 0.0 };
        track.radius - track.token_radius - room_for_numbers
    });
    (free_radii.fold(45.0, f64::min) - 5.0).max(21.0)
}

fn key_chip(nth: usize, key: &Key, is_selected: bool, layout: &StoreLayout) -> Option<Html> {
    let place = chip(nth, layout)?;
    Some(html! {
        <g class={classes!("key", is_selected.then_some("taken"))}>
            { centred_rect("", place, place.size.1 / 2.0) }
            { legible_text("", place.centre, layout.metrics.font, shorten(key.name.as_str(), CHIP_CHARS_MAX)) }
        </g>
    })
}

/// Renders the replicas in the order of the walk, where there is room.
fn preference_list(epoch: &Epoch, layout: &StoreLayout, n_keys: usize) -> Html {
    let metrics = layout.metrics;
    let n_regions = layout.regions.len() as u8;
    let middle = metrics.panel.max(RING_BESIDE) / 2.0;
    let last_y = metrics.bottom - LINE_HEIGHT / 2.0;

    // A name of three characters has a wider disc.
    let has_long_name = epoch.cluster.topology().nodes().iter().any(|node| node.name().len() > 2);
    let step = if has_long_name { 26.0 } else { LINE_HEIGHT };
    let half_width = f64::from(epoch.cluster.replication().n) * step / 2.0;

    if n_regions == 1 && layout.is_narrow {
        let title = format!("“{}” is stored on", epoch.key.name);
        let title = legible_text("soft", (middle, last_y - LINE_HEIGHT), metrics.font * 1.1, title);
        return replica_row(epoch, 0, title, (middle - half_width, last_y), step);
    }
    if n_regions == 1 {
        let left = middle + 30.0 - half_width;
        let title = legible_text("soft end", (left - 5.0, last_y), metrics.font, "Stored on");
        return replica_row(epoch, 0, title, (left, last_y), step);
    }

    let left = middle + 44.0 - half_width;
    let rows = (0..n_list_lines(layout, n_keys)).map(|region| {
        let column = column(region, n_regions);
        let y = last_y - f64::from(n_regions - 1 - column) * LINE_HEIGHT;
        let title = format!("{} ({})", strings::region(region), track_name(column, n_regions));
        replica_row(epoch, region, legible_text("end", (left - 5.0, y), metrics.font, title), (left, y), step)
    });
    html! { <g>{ for rows }</g> }
}

/// Renders a title and the selected key's replicas in one region, `step` apart.
fn replica_row(
    Epoch { cluster, faults, key, .. }: &Epoch,
    region: u8,
    title: Html,
    (left, y): Point,
    step: f64,
) -> Html {
    let radius = LINE_HEIGHT / 2.0 - 1.5;
    let nodes = cluster.replicas_in(region, key.position).iter().filter_map(|id| cluster.topology().node(*id));
    let discs = (0..).zip(nodes).map(|(nth, node)| {
        let x = left + (f64::from(nth) + 0.5) * step;
        token(node, "taken", faults, (x, y), radius)
    });
    html! { <g>{ title }{ for discs }</g> }
}

fn track_name(column: u8, n_regions: u8) -> &'static str {
    if column == 0 {
        "outer"
    } else if column + 1 == n_regions {
        "inner"
    } else {
        "middle"
    }
}
