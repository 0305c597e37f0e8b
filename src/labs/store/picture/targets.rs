//! What can be pressed in the picture: transparent buttons over the drawing, of which one is in the tab order.

use faultline_model::store::{Change, Epoch, Key, Part};
use yew::prelude::*;

use super::Input;
use super::layout::Layout;
use super::ring_panel::{chip, tracks};
use super::sites::{corner, is_cut};
use crate::labs::store::strings;
use crate::ui::icon;
use crate::viz::cluster::hit_targets::roving_keys;
use crate::viz::shapes::{Point, Rect, centred_rect, circle, glyph};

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

fn targets(epoch: &Epoch, keys: &[Key], layout: &Layout) -> Vec<Target> {
    let titles = layout.metrics.titles;
    let mut all = Vec::new();
    for (region, &place) in (0..).zip(&layout.regions) {
        all.push(crash_target(epoch, &[Part::Region(region)], place, corner(place, titles.0)));
        for &(zone, place) in layout.zones.iter().filter(|(zone, _)| matches!(zone, Part::Zone(of, _) if *of == region))
        {
            all.push(crash_target(epoch, &[zone, Part::Region(region)], place, corner(place, titles.1)));
        }
    }
    for (node, place) in layout.nodes.iter().filter_map(|it| Some((epoch.cluster.topology().node(it.id)?, it.rect))) {
        all.push(crash_target(
            epoch,
            &node.parts(),
            Rect::new(place.centre, (place.size.0 + 5.0, place.size.1 + 5.0)),
            place.centre,
        ));
    }
    let mut push =
        |id: String, change, place: Rect| all.push(Target { id, change, name: None, place, anchor: place.centre });
    for (node, place) in &layout.slots {
        push(format!("join {}", node.region), Change::Join(node.clone()), *place);
    }
    for &(region, x) in &layout.cuts {
        let change = if is_cut(epoch, region) { Change::Heal(region) } else { Change::Cut(region) };
        push(format!("link {region}"), change, Rect::new((x, layout.metrics.link - 5.0), (40.0, 36.0)));
    }
    for (nth, key) in keys.iter().enumerate() {
        // On a phone, the ring's middle selects the next key.
        let is_next = keys[(nth + keys.len() - 1) % keys.len()] == epoch.key;
        match chip(nth, layout) {
            Some(place) => push(format!("key {nth}"), Change::Follow(key.name), place),
            None => (0..).zip(tracks(layout, keys.len())).filter(|_| is_next).for_each(|(region, track): (u8, _)| {
                push(format!("next key {region}"), Change::Follow(key.name), Rect::new(track.centre, (56.0, 56.0)));
            }),
        }
    }
    all
}

pub fn view(epoch: &Epoch, keys: &[Key], layout: &Layout, input: &Input) -> Html {
    let offered_keys = if input.can_follow { keys } else { &[] };
    let all = targets(epoch, offered_keys, layout);
    let changes: Vec<Change> = all.iter().map(|target| target.change.clone()).collect();
    let onkeydown = roving_keys(
        all.iter().map(|it| it.anchor).collect(),
        input.on_press.reform(move |nth: usize| changes[nth].clone()),
    );
    let first = layout.regions.len() + layout.zones.len();
    let button = |(nth, Target { id, change, name, place, .. }): (usize, Target)| {
        let name = name.unwrap_or_else(|| strings::press(&change, epoch.cluster.topology()));
        let knob = match change {
            Change::Cut(_) => Some(icon::SCISSORS),
            Change::Heal(_) => Some(icon::LINK),
            _ => None,
        };
        let class = classes!(
            "hand",
            if knob.is_some() { "knob" } else { "box" },
            (input.suggested.as_ref() == Some(&change)).then_some("asked")
        );
        let at = (place.centre.0, layout.metrics.link);
        let radius = layout.metrics.font;
        html! {
            <g key={id} {class} role="button" data-hand={nth.to_string()} tabindex={if nth == first { "0" } else { "-1" }}
                aria-label={name.clone()} onclick={input.on_press.reform(move |_| change.clone())}>
                { centred_rect("", place, 6.0) }
                { for knob.map(|d| html! { <>{ circle("", at, radius) }{ glyph("icon", d, at, radius / 17.0) }</> }) }
                <title>{ name }</title>
            </g>
        }
    };
    html! { <g class="hands" {onkeydown}>{ for all.into_iter().enumerate().map(button) }</g> }
}
