//! The ring's part of the picture: the keys, one track for each region, and the selected key's preference list.

use faultline_model::store::{Epoch, Key};
use yew::prelude::*;

use super::layout::{Layout, RING_BESIDE, column};
use super::ring::{RingView, Track, token};
use crate::labs::store::strings;
use crate::viz::cluster::draw::shorten;
use crate::viz::shapes::{Rect, centred_rect, coord, legible_text, path};

const CHIPS_PER_ROW: usize = 4;
/// The height of one line of the preference list.
const LINE_HEIGHT: f64 = 21.0;

/// Returns the place of the chip of the key with this index. A phone has no chips.
pub fn chip(nth: usize, layout: &Layout) -> Option<Rect> {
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
fn n_list_lines(layout: &Layout, n_keys: usize) -> u8 {
    match layout.regions.len() {
        1 => 1,
        2 if !layout.is_narrow => 2,
        3 if !layout.is_narrow && n_keys <= CHIPS_PER_ROW => 3,
        _ => 0,
    }
}

/// Returns each region's track, or none if there is no room for them.
pub fn tracks(layout: &Layout, n_keys: usize) -> Vec<Track> {
    let metrics = layout.metrics;
    let n = layout.regions.len();
    if let Some(last_chip) = chip(n_keys - 1, layout) {
        let top = last_chip.bottom() + 4.0;
        let bottom = metrics.bottom - f64::from(n_list_lines(layout, n_keys)) * LINE_HEIGHT;
        let token_radius = [12.0, 10.5, 9.5][n - 1];
        let outer = (bottom - top).min(metrics.panel - 16.0) / 2.0 - token_radius - 3.0;
        let track = |region: u8| Track {
            centre: (metrics.panel / 2.0, f64::midpoint(top, bottom)),
            radius: outer - f64::from(column(region, n as u8)) * (2.0 * token_radius + if n == 2 { 5.0 } else { 1.5 }),
            token_radius,
            numbers_at: (n == 1).then_some(-token_radius - 15.0),
        };
        return (0..n as u8).map(track).collect();
    }
    let centre = (RING_BESIDE / 2.0, metrics.top + 64.0);
    if n == 1 { vec![Track { centre, radius: 54.0, token_radius: 9.5, numbers_at: None }] } else { Vec::new() }
}

pub fn view(epoch: &Epoch, keys: &[Key], layout: &Layout) -> Html {
    let metrics = layout.metrics;
    let tracks = tracks(layout, keys.len());
    let ring = RingView {
        cluster: &epoch.cluster,
        faults: &epoch.faults,
        key: epoch.key,
        shows_walk: true,
        shows_zones: false,
    };
    let innermost =
        tracks.iter().map(|it| it.radius - it.token_radius + it.numbers_at.map_or(0.0, |_| -26.0)).fold(45.0, f64::min);
    let key_chip = |(nth, key): (usize, &Key)| {
        let place = chip(nth, layout)?;
        Some(html! {
            <g class={classes!("key", (*key == epoch.key).then_some("taken"))}>
                { centred_rect("", place, place.size.1 / 2.0) }{ legible_text("", place.centre, metrics.font, shorten(key.name.as_str(), 6)) }
            </g>
        })
    };
    let panel = Rect::new((metrics.panel / 2.0, layout.bars_top / 2.0), (metrics.panel, layout.bars_top));
    html! {
        <g>
            { centred_rect("margin", panel, 4.0) }
            { path("divide", if metrics.panel > 0.0 { format!("M{} 0V{}", coord(metrics.panel), coord(layout.bars_top)) } else { String::new() }) }
            <g>{ for (0..).zip(&tracks).map(|(region, track)| ring.circle(*track, region)) }</g>
            <g>{ for tracks.first().map(|track| ring.hub(*track, (innermost - 5.0).max(21.0))) }</g>
            <g>{ for (0..).zip(&tracks).map(|(region, track)| ring.tokens(*track, region)) }</g>
            { preference_list(epoch, layout, keys.len()) }
            <g>{ for keys.iter().enumerate().filter_map(key_chip) }</g>
        </g>
    }
}

/// Renders the replicas in the order of the walk, where there is room.
fn preference_list(Epoch { cluster, faults, key, .. }: &Epoch, layout: &Layout, n_keys: usize) -> Html {
    let metrics = layout.metrics;
    let n_regions = layout.regions.len() as u8;
    let line = LINE_HEIGHT;
    let radius = line / 2.0 - 1.5;
    let n = f64::from(cluster.replication().n);
    // A name of three characters has a wider disc.
    let step = if cluster.topology().nodes().iter().any(|node| node.name().len() > 2) { 26.0 } else { line };
    let list = |region: u8, (left, y): (f64, f64)| {
        let nodes = cluster.replicas_in(region, key.position).iter().filter_map(|id| cluster.topology().node(*id));
        (0..)
            .zip(nodes)
            .map(move |(nth, node)| token(node, "taken", faults, (left + (f64::from(nth) + 0.5) * step, y), radius))
    };
    let middle = metrics.panel.max(RING_BESIDE) / 2.0;
    let last = metrics.bottom - line / 2.0;
    let row = |region: u8| {
        let column = column(region, n_regions);
        let left = middle + 44.0 - n * step / 2.0;
        let y = last - f64::from(n_regions - 1 - column) * line;
        let place = if column == 0 {
            "outer"
        } else if column + 1 == n_regions {
            "inner"
        } else {
            "middle"
        };
        html! { <g>{ legible_text("end", (left - 5.0, y), metrics.font, format!("{} ({place})", strings::region(region))) }{ for list(region, (left, y)) }</g> }
    };
    match n_regions {
        1 if !layout.is_narrow => {
            let left = middle + 30.0 - n * step / 2.0;
            html! { <g>{ legible_text("soft end", (left - 5.0, last), metrics.font, "Stored on") }{ for list(0, (left, last)) }</g> }
        }
        1 => {
            let title =
                legible_text("soft", (middle, last - line), metrics.font * 1.1, format!("“{}” is stored on", key.name));
            html! { <g>{ title }{ for list(0, (middle - n * step / 2.0, last)) }</g> }
        }
        _ => html! { <g>{ for (0..n_list_lines(layout, n_keys)).map(row) }</g> },
    }
}
