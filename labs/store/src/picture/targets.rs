//! What can be pressed in the picture: transparent buttons over the drawing, of which one is in the tab order.

use faultline_model::partitioning::store::{Change, Epoch, Key, Part};
use faultline_ui::icon;
use faultline_viz::cluster::hit_targets::roving_keys;
use faultline_viz::shapes::{Point, Rect, centred_rect, circle, glyph};
use yew::prelude::*;

use super::Input;
use super::layout::StoreLayout;
use super::ring_panel::{chip, tracks};
use super::sites::{corner, is_cut};
use crate::strings;

struct Target {
    /// It stays the same while the target is pressed, so that the focus does too.
    id: String,
    change: Change,
    /// The button's name, if it is not that of the change.
    name: Option<String>,
    place: Rect,
    /// Where the arrow keys find it.
    anchor: Point,
}

impl Target {
    fn new(id: String, change: Change, place: Rect) -> Target {
        Target { id, change, name: None, place, anchor: place.centre }
    }
}

/// Returns the press on a part, which restarts the largest part that keeps it down, or else crashes it.
fn crash_target(epoch: &Epoch, chain: &[Part], place: Rect, anchor: Point) -> Target {
    let cause = chain.iter().rfind(|part| epoch.faults.down().contains(part));
    let change = cause.map_or(Change::Crash(chain[0]), |part| Change::Restart(*part));
    let topology = epoch.cluster.topology();
    let is_indirect = cause.is_some_and(|part| *part != chain[0]);
    let name = is_indirect
        .then(|| format!("{}, with {}", strings::press(&change, topology), strings::part(chain[0], topology)));
    Target { id: chain[0].to_string(), change, name, place, anchor }
}

fn targets(epoch: &Epoch, keys: &[Key], layout: &StoreLayout) -> Vec<Target> {
    let mut all = crash_targets(epoch, layout);
    for (node, place) in &layout.slots {
        all.push(Target::new(format!("join {}", node.region), Change::Join(node.clone()), *place));
    }
    for &(region, x) in &layout.cuts {
        let change = if is_cut(epoch, region) { Change::Heal(region) } else { Change::Cut(region) };
        let place = Rect::new((x, layout.metrics.link - 5.0), (40.0, 36.0));
        all.push(Target::new(format!("link {region}"), change, place));
    }
    all.extend(key_targets(epoch, keys, layout));
    all
}

/// Returns the presses on each region and its zones, and then on the nodes.
fn crash_targets(epoch: &Epoch, layout: &StoreLayout) -> Vec<Target> {
    let (region_title, zone_title) = layout.metrics.titles;
    let mut all = Vec::new();

    for (region, &place) in (0..).zip(&layout.regions) {
        all.push(crash_target(epoch, &[Part::Region(region)], place, corner(place, region_title)));
        let zones = layout.zones.iter().filter(|(zone, _)| matches!(zone, Part::Zone(of, _) if *of == region));
        for &(zone, place) in zones {
            all.push(crash_target(epoch, &[zone, Part::Region(region)], place, corner(place, zone_title)));
        }
    }

    for node_box in &layout.nodes {
        let Some(node) = epoch.cluster.topology().node(node_box.id) else { continue };
        let Rect { centre, size: (width, height) } = node_box.rect;
        all.push(crash_target(epoch, &node.parts(), Rect::new(centre, (width + 5.0, height + 5.0)), centre));
    }
    all
}

fn key_targets(epoch: &Epoch, keys: &[Key], layout: &StoreLayout) -> Vec<Target> {
    let mut all = Vec::new();
    for (nth, key) in keys.iter().enumerate() {
        if let Some(place) = chip(nth, layout) {
            all.push(Target::new(format!("key {nth}"), Change::Follow(key.name), place));
            continue;
        }

        // On a phone, the ring's middle selects the next key.
        let is_next = keys[(nth + keys.len() - 1) % keys.len()] == epoch.key;
        if is_next {
            for (region, track) in (0u8..).zip(tracks(layout, keys.len())) {
                let place = Rect::new(track.centre, (56.0, 56.0));
                all.push(Target::new(format!("next key {region}"), Change::Follow(key.name), place));
            }
        }
    }
    all
}

pub fn view(epoch: &Epoch, keys: &[Key], layout: &StoreLayout, input: &Input) -> Html {
    let offered_keys = if input.can_follow { keys } else { &[] };
    let all = targets(epoch, offered_keys, layout);

    let changes: Vec<Change> = all.iter().map(|target| target.change.clone()).collect();
    let onkeydown = roving_keys(
        all.iter().map(|it| it.anchor).collect(),
        input.on_press.reform(move |nth: usize| changes[nth].clone()),
    );

    let buttons = all.into_iter().enumerate().map(|(nth, target)| button(nth, target, epoch, layout, input));
    html! { <g class="hands" {onkeydown}>{ for buttons }</g> }
}

fn button(nth: usize, target: Target, epoch: &Epoch, layout: &StoreLayout, input: &Input) -> Html {
    let Target { id, change, name, place, .. } = target;
    let name = name.unwrap_or_else(|| strings::press(&change, epoch.cluster.topology()));
    let is_first_node = nth == layout.regions.len() + layout.zones.len();
    let is_suggested = input.suggested.as_ref() == Some(&change);

    let knob_icon = match change {
        Change::Cut(_) => Some(icon::SCISSORS),
        Change::Heal(_) => Some(icon::LINK),
        _ => None,
    };
    let at = (place.centre.0, layout.metrics.link);
    let radius = layout.metrics.font;
    let knob = knob_icon.map(|d| html! { <>{ circle("", at, radius) }{ glyph("icon", d, at, radius / 17.0) }</> });
    let class = classes!("hand", if knob.is_some() { "knob" } else { "box" }, is_suggested.then_some("asked"));

    html! {
        <g key={id} {class} role="button" data-hand={nth.to_string()} tabindex={if is_first_node { "0" } else { "-1" }}
            aria-label={name.clone()} onclick={input.on_press.reform(move |_| change.clone())}>
            { centred_rect("", place, 6.0) }
            { for knob }
            <title>{ name }</title>
        </g>
    }
}
