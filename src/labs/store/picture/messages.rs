//! The selected key's messages in flight.
//!
//! A message between regions spends its first and its last millisecond inside a region. The copies of a write travel as
//! one until their routes part.

use faultline_model::quorum_system::members;
use faultline_model::store::{Client, Hop, REMOTE_ROUND_TRIP_MAX};
use faultline_model::tick::Tick;
use yew::prelude::*;

use super::layout::Layout;
use crate::labs::store::run::frame::Frame;
use crate::labs::store::run::playable::Playable;
use crate::viz::cluster::draw::message_glyph;
use crate::viz::cluster::view_model::{MessageGlyph, ValueCard, ValueStyle};
use crate::viz::shapes::{Point, coord, distance, legible_text, rounded_path, towards};

fn length(route: &[Point]) -> f64 {
    route.windows(2).map(|pair| distance(pair[0], pair[1])).sum()
}

fn point_along(route: &[Point], by: f64) -> Point {
    match route {
        [from, to, _, ..] if by > distance(*from, *to) => point_along(&route[1..], by - distance(*from, *to)),
        _ => towards(route[0], route[1], by),
    }
}

pub fn view(playable: &Playable, frame: &Frame, layout: &Layout, at: Tick) -> Html {
    let hops = playable.run.hops();
    let scale = 0.66;
    let recent =
        hops.partition_point(|hop| hop.sent + REMOTE_ROUND_TRIP_MAX < at)..hops.partition_point(|hop| hop.sent <= at);
    let message = |(key, hop): (usize, &Hop)| {
        let request = &playable.run.requests()[hop.request];
        let node = layout.node(hop.node)?;
        let route = layout.route(request.client, node);
        let home = request.client.home(layout.regions.len() as u8);
        let siblings =
            members(request.plan.contacts).filter_map(|id| layout.node(id)).filter(|it| it.region == node.region);
        let farthest = siblings.map(|it| length(&layout.route(request.client, it))).fold(0.0, f64::max);
        let [near, far] = [home, node.region].map(|region| length(&[route[0], route[1], layout.coordinator(region)]));
        let [took, age] = [hop.due - hop.sent, if hop.is_reply { hop.due - at } else { at - hop.sent }]
            .map(|it| it.0 as f64 / 1_000.0);
        let travelled = match age {
            _ if took <= 1.0 => farthest * age,
            ..1.0 => near * age,
            _ if age < took - 1.0 => near + (far - near) * (age - 1.0) / (took - 2.0),
            _ => far + (farthest - far) * (age - took + 1.0),
        };
        let travelled = travelled.min(length(&route));
        let whole = length(&route);
        let glyph = match hop.value {
            Some(value) => MessageGlyph::Value(ValueCard {
                value,
                style: if value < frame.saved { ValueStyle::Stale } else { ValueStyle::Latest },
            }),
            None if hop.is_reply => MessageGlyph::Ack,
            None => MessageGlyph::Request,
        };
        let dashes = format!("{}{} 9999", if hop.is_reply { "0 " } else { "" }, coord(travelled));
        let class = if request.client == Client::Writer { "trail write" } else { "trail" };
        let trail = html! { <path {key} {class} pathLength={coord(whole)} stroke-dasharray={dashes} d={rounded_path(&route)} /> };
        Some((trail, html! { <g {key}>{ message_glyph(glyph, point_along(&route, travelled), scale) }</g> }))
    };
    let drawn = recent.clone().zip(&hops[recent]).filter(|(_, hop)| playable.is_drawn(hop, at));
    let (trails, glyphs): (Vec<Html>, Vec<Html>) = drawn.filter_map(message).unzip();
    html! { <g class="flying"><g>{ for trails }</g><g>{ for glyphs }</g><g>{ for delayed(playable, layout, at, scale) }</g></g> }
}

/// Renders a write that still waits at Ana's coordinator for some of its replicas.
fn delayed(playable: &Playable, layout: &Layout, at: Tick, scale: f64) -> Option<Html> {
    let write = playable.requests_until(at).iter().rfind(|request| request.client == Client::Writer)?;
    let is_waiting = write.plan.shortfall().is_none() && write.plan.contacts & playable.delayed != 0;
    let (x, y) = layout.coordinator(0);
    let card = ValueCard { value: write.value, style: ValueStyle::Uncommitted };
    let sent = write.invoked + playable.epoch(at).cluster.write_delay();
    (is_waiting && at < sent && playable.is_followed(write, at)).then(|| {
        html! { <g>{ message_glyph(MessageGlyph::Value(card), (x, y), scale) }{ legible_text("start held-up", (x + 16.0, y), layout.metrics.font, "delayed") }</g> }
    })
}
