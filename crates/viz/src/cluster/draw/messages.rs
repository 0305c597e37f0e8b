//! Messages in flight.

use faultline_model::units::tick::Tick;
use faultline_ui::icon::HEART;
use yew::prelude::*;

use super::card;
use crate::cluster::layout::{ClusterLayout, LinkCurve};
use crate::cluster::view_model::{MessageGlyph, MessageHop, Panel, Participant, ValueCard, ValueStyle};
use crate::shapes::{Point, bezier_point, coord, curve_path};

/// The longest time for which a message stays visible after it is sent.
const VISIBLE_MAX: Tick = Tick::from_millis(60);
/// Duration of a lost message's falling animation.
const FALL: Tick = Tick::from_millis(5);
/// How long a lost message or a reply's trail stays visible.
const LINGER: Tick = Tick::from_millis(12);

/// How far a lost message falls, before scaling.
const FALL_DEPTH: f64 = 26.0;

/// Renders the messages in flight.
pub fn messages(panel: &Panel, layout: &ClusterLayout, at: Tick) -> Html {
    messages_where(panel, layout, at, &|_| true)
}

/// Renders those messages in flight for which `is_shown` holds.
pub fn messages_where(panel: &Panel, layout: &ClusterLayout, at: Tick, is_shown: &dyn Fn(&MessageHop) -> bool) -> Html {
    let scale = layout.symbol_scale();
    let time_scale = panel.time_scale.max(1);

    let shown = panel.hops_near(at, Tick(VISIBLE_MAX.0 * time_scale)).filter(|(_, hop)| is_shown(hop));
    let visible = shown.filter_map(|(key, hop)| {
        let view = message(hop, layout.find_link(hop.from, hop.to)?, at, scale, time_scale, key)?;
        if is_moot(panel, hop, at) {
            return Some(html! { <g {key} class="too-late">{ view }</g> });
        }
        Some(view)
    });
    html! { <g class="flying">{ for visible }</g> }
}

/// Returns whether a message is still on its way although its request has ended. It would seem to contradict the result.
fn is_moot(panel: &Panel, hop: &MessageHop, at: Tick) -> bool {
    if let Some(moot_from) = hop.moot_from {
        return moot_from <= at;
    }

    let Participant::Client(client) = hop.to else { return false };
    let returned = panel.requests.latest_of(client, hop.sent).and_then(|request| request.returned);
    !hop.is_write && hop.lost.is_none() && returned.is_some_and(|returned| returned <= at && returned < hop.due)
}

/// Renders a message at `at`: on its way, falling after its loss, or as the trail of a reply that has arrived.
fn message(
    hop: &MessageHop,
    (link, is_reversed): (&LinkCurve, bool),
    at: Tick,
    scale: f64,
    time_scale: u64,
    key: usize,
) -> Option<Html> {
    let linger = Tick(LINGER.0 * time_scale);
    let flight_end = hop.lost.unwrap_or(hop.due);
    let has_arrived = at >= flight_end && hop.lost.is_none();
    if has_arrived {
        // Replies that contributed to the client's result leave a trail for a while.
        let leaves_trail = hop.is_used && at < flight_end + linger;
        return leaves_trail.then(|| html! { <path {key} class="trail done" d={curve_path(link.curve)} /> });
    }
    if at > flight_end + linger {
        return None;
    }

    let progress = progress(hop, at.min(flight_end));
    let position = bezier_point(link.curve, link.parameter(progress, is_reversed));
    let is_falling = at > flight_end;
    if is_falling {
        return Some(falling_message(hop.glyph, position, at - flight_end, scale, time_scale, key));
    }

    Some(html! {
        <g {key}>{ trail(link, is_reversed, progress, hop.is_write) }{ message_glyph(hop.glyph, position, scale) }</g>
    })
}

/// Returns how much of its way a message has come, from 0 to 1.
fn progress(hop: &MessageHop, at: Tick) -> f64 {
    let flight_time = hop.due.0.saturating_sub(hop.sent.0).max(1) as f64;
    (at.0.saturating_sub(hop.sent.0) as f64 / flight_time).min(1.0)
}

/// Returns where a message is drawn, or `None` unless it is on its way.
pub fn message_position(hop: &MessageHop, layout: &ClusterLayout, at: Tick) -> Option<Point> {
    let (link, is_reversed) = layout.find_link(hop.from, hop.to)?;
    let is_on_its_way = (hop.sent..hop.lost.unwrap_or(hop.due)).contains(&at);
    is_on_its_way.then(|| bezier_point(link.curve, link.parameter(progress(hop, at), is_reversed)))
}

/// Renders a message that was lost at a point some time `ago`. It is struck out, falls and fades.
fn falling_message(glyph: MessageGlyph, (x, y): Point, ago: Tick, scale: f64, time_scale: u64, key: usize) -> Html {
    let fallen = (ago.0 as f64 / (FALL.0 * time_scale) as f64).min(1.0).powi(2);
    let position = (x, y + FALL_DEPTH * fallen * scale);
    let slash = format!("M{} {}m-14 14l28-28", coord(position.0), coord(position.1));

    // It stays opaque for the first third of its time.
    let faded = ago.0 as f64 / (LINGER.0 * time_scale) as f64;
    let opacity = coord((1.5 - 1.5 * faded).min(1.0));

    html! {
        <g {key} class="lost" {opacity}>{ message_glyph(glyph, position, scale) }<path class="slash" d={slash} /></g>
    }
}

/// Inks a link as far as a message has come. `progress` runs from 0 to 1.
pub fn trail(link: &LinkCurve, is_reversed: bool, progress: f64, is_write: bool) -> Html {
    let part = link.part(link.parameter(progress, is_reversed), is_reversed);
    let class = if is_write { "trail write" } else { "trail" };
    html! { <path {class} d={curve_path(part)} /> }
}

/// Renders a message's symbol.
pub fn message_glyph(message_glyph: MessageGlyph, at: Point, scale: f64) -> Html {
    let (class, inside) = match message_glyph {
        MessageGlyph::Value(value) => return card(at, value, 31.0 * scale),
        MessageGlyph::Siblings([left, right]) => {
            let sibling = |value, dx: f64| {
                card((at.0 + dx * scale, at.1), ValueCard { value, style: ValueStyle::Latest }, 31.0 * scale)
            };
            return html! { <g>{ sibling(left, -17.0) }{ sibling(right, 17.0) }</g> };
        }
        MessageGlyph::Request => ("word", html! { <text y="6.5" font-size="19">{ "?" }</text> }),
        MessageGlyph::Ack => ("word saved", html! { <path d="M-5.5 .5-1.5 4.5 6-4.5" /> }),
        MessageGlyph::Heartbeat => ("word heartbeat", html! { <path d={HEART} /> }),
        MessageGlyph::Nack => ("word", html! { <path d="M-5-5 5 5M5-5-5 5" /> }),
    };
    html! {
        <g {class} transform={format!("translate({} {}) scale({})", coord(at.0), coord(at.1), coord(scale))}>
            <circle r="13" />{ inside }
        </g>
    }
}
