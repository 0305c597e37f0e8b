//! The selected key's messages in flight.
//!
//! A message between regions spends its first and its last millisecond inside a region. The copies of a write travel as
//! one until their routes part.

use faultline_model::partitioning::store::{Client, Hop, REMOTE_ROUND_TRIP_MAX, RequestRecord};
use faultline_model::protocols::quorum_system::members;
use faultline_model::units::tick::Tick;
use faultline_viz::cluster::draw::message_glyph;
use faultline_viz::cluster::view_model::{MessageGlyph, ValueCard, ValueStyle};
use faultline_viz::shapes::{Point, coord, distance, legible_text, rounded_path, towards};
use yew::prelude::*;

use super::layout::{NodeBox, StoreLayout};
use crate::run::frame::StoreFrame;
use crate::run::playable::Playable;

const GLYPH_SCALE: f64 = 0.66;

fn length(route: &[Point]) -> f64 {
    route.windows(2).map(|pair| distance(pair[0], pair[1])).sum()
}

fn point_along(route: &[Point], by: f64) -> Point {
    match route {
        [from, to, _, ..] if by > distance(*from, *to) => point_along(&route[1..], by - distance(*from, *to)),
        _ => towards(route[0], route[1], by),
    }
}

pub fn view(playable: &Playable, frame: &StoreFrame, layout: &StoreLayout, at: Tick) -> Html {
    let hops = playable.run.hops();
    let first = hops.partition_point(|hop| hop.sent + REMOTE_ROUND_TRIP_MAX < at);
    let end = hops.partition_point(|hop| hop.sent <= at);

    let mut trails = Vec::new();
    let mut glyphs = Vec::new();
    for (key, hop) in (first..).zip(&hops[first..end]).filter(|(_, hop)| playable.is_drawn(hop, at)) {
        let Some(node) = layout.node(hop.node) else { continue };
        let request = &playable.run.requests()[hop.request];
        let route = layout.route(request.client, node);
        let travelled = distance_from_client(layout, request, hop, node, at);

        let glyph = message_glyph(&glyph_of(hop, frame), point_along(&route, travelled), GLYPH_SCALE);
        trails.push(trail(key, request.client, hop, &route, travelled));
        glyphs.push(html! { <g {key}>{ glyph }</g> });
    }

    html! {
        <g class="flying">
            <g>{ for trails }</g>
            <g>{ for glyphs }</g>
            <g>{ for delayed(playable, layout, at) }</g>
        </g>
    }
}

/// Returns how far along the route from its client to `node` a message is. A reply travels that route backwards.
fn distance_from_client(layout: &StoreLayout, request: &RequestRecord, hop: &Hop, node: &NodeBox, at: Tick) -> f64 {
    let route = layout.route(request.client, node);
    let home = request.client.home(layout.regions.len() as u8);
    let [to_home_coordinator, to_far_coordinator] =
        [home, node.region].map(|region| length(&[route[0], route[1], layout.coordinator(region)]));

    // The copies for one region all move at the speed of the one that has farthest to go.
    let contacts = members(request.plan.contacts).filter_map(|id| layout.node(id));
    let siblings = contacts.filter(|it| it.region == node.region);
    let farthest = siblings.map(|it| length(&layout.route(request.client, it))).fold(0.0, f64::max);

    let took_ms = in_ms(hop.due - hop.sent);
    let age_ms = in_ms(if hop.is_reply { hop.due - at } else { at - hop.sent });
    let travelled = if took_ms <= 1.0 {
        farthest * age_ms
    } else if age_ms < 1.0 {
        to_home_coordinator * age_ms
    } else if age_ms < took_ms - 1.0 {
        to_home_coordinator + (to_far_coordinator - to_home_coordinator) * (age_ms - 1.0) / (took_ms - 2.0)
    } else {
        to_far_coordinator + (farthest - to_far_coordinator) * (age_ms - took_ms + 1.0)
    };
    travelled.min(length(&route))
}

fn in_ms(span: Tick) -> f64 {
    span.0 as f64 / 1_000.0
}

fn glyph_of(hop: &Hop, frame: &StoreFrame) -> MessageGlyph {
    match hop.value {
        Some(value) => {
            let style = if value < frame.saved { ValueStyle::Stale } else { ValueStyle::Latest };
            MessageGlyph::Value(ValueCard::new(value, style))
        }
        None if hop.is_reply => MessageGlyph::Ack,
        None => MessageGlyph::Request,
    }
}

/// Draws the part of its route that a message has left behind.
fn trail(key: usize, client: Client, hop: &Hop, route: &[Point], travelled: f64) -> Html {
    let dashes = format!("{}{} 9999", if hop.is_reply { "0 " } else { "" }, coord(travelled));
    let class = if client == Client::Writer { "trail write" } else { "trail" };
    html! { <path {key} {class} pathLength={coord(length(route))} stroke-dasharray={dashes} d={rounded_path(route)} /> }
}

/// Renders a write that still waits at Ana's coordinator for some of its replicas.
fn delayed(playable: &Playable, layout: &StoreLayout, at: Tick) -> Option<Html> {
    let write = playable.requests_until(at).iter().rfind(|request| request.client == Client::Writer)?;
    let is_held_up = write.plan.shortfall().is_none() && write.plan.contacts & playable.delayed != 0;
    let sent = write.invoked + playable.epoch(at).cluster.write_delay();
    if !is_held_up || at >= sent || !playable.is_followed(write, at) {
        return None;
    }

    let (x, y) = layout.coordinator(0);
    let card = ValueCard::new(write.value, ValueStyle::Uncommitted);
    Some(html! {
        <g>
            { message_glyph(&MessageGlyph::Value(card), (x, y), GLYPH_SCALE) }
            { legible_text("start held-up", (x + 16.0, y), layout.metrics.font, "delayed") }
        </g>
    })
}
