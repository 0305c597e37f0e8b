//! Ana's page, and the way back to it for a request that does not get an answer from the server.

use faultline_lab_kit::editing::presses::PressTarget;
use faultline_viz::avatar::{Expression, avatar};
use faultline_viz::shapes::{SMALL, Tone, arrow, chip, cross, rounded_rect, straight, stroke, text, translate};
use yew::prelude::*;

use super::Picture;
use super::geometry::Geometry;
use super::view_model::{Snapshot, UserResult};
use crate::settings::presses::Press;

/// The height of the page, and how much of it is above the wire.
const PAGE_HEIGHT: i32 = 78;
const ABOVE_WIRE: i32 = 36;
const HEART: &str = "M0 5C-10-2-3-8 0-2 3-8 10-2 0 5Z";

/// Renders Ana and her page of recommendations.
pub fn page(geometry: &Geometry, result: UserResult) -> Html {
    let Geometry { wire_y, page: [left, right], font_size, .. } = *geometry;
    let x = left.midpoint(right);
    let top = wire_y - ABOVE_WIRE;
    let width = right - left;

    let (mood, tone, class) = match result {
        UserResult::TimedOut | UserResult::FailedFast => (Expression::Bad, Tone::Bad, "red"),
        UserResult::Answered | UserResult::Fallback => (Expression::Good, Tone::Ink, ""),
        UserResult::Waiting => (Expression::Calm, Tone::Ink, "soft"),
    };
    let content_y = wire_y + 18;
    let content = if mood == Expression::Bad {
        cross("thick", [x, content_y], 9, Tone::Red)
    } else {
        (1..=3).map(|rank| product([x + (rank - 2) * width * 29 / 100, content_y], width, result, rank)).collect()
    };

    html! {
        <g class="storm-page">
            { ana(geometry, mood) }
            { rounded_rect(tone, [left, top], [width, PAGE_HEIGHT], 6) }
            { stroke("thin", format!("M{left} {}h{width}M{} {}h1m4 0h1m4 0h1", top + 12, left + 8, top + 6), tone) }
            { text(class, [x, wire_y - 6], font_size, page_title(result)) }
            <g>{ content }</g>
        </g>
    }
}

fn page_title(result: UserResult) -> &'static str {
    match result {
        UserResult::Answered => "For you",
        UserResult::TimedOut => "Timeout",
        UserResult::FailedFast => "Error",
        UserResult::Fallback => "Best sellers",
        UserResult::Waiting => "Loading …",
    }
}

/// Renders Ana beside her page, or on a phone above it.
fn ana(geometry: &Geometry, mood: Expression) -> Html {
    let Geometry { wire_y, page: [left, right], is_narrow, .. } = *geometry;
    if is_narrow {
        return avatar(0, [left.midpoint(right), 21], "0.42", mood);
    }
    html! { <>{ avatar(0, [38, wire_y - 2], "0.76", mood) }{ text("", [38, wire_y + 47], SMALL, "Ana") }</> }
}

/// Renders one of the page's products: a favourite, a best seller with its rank, or an empty place.
fn product([x, y]: [i32; 2], page_width: i32, result: UserResult, rank: i32) -> Html {
    let size = [page_width * 23 / 100, 30];
    match result {
        UserResult::Answered => html! {
            <>{ chip([x, y], size, Tone::Pen, SMALL, "") }<path class="heart" d={HEART} transform={translate([x, y])} /></>
        },
        UserResult::Fallback => chip([x, y], size, Tone::Wait, SMALL, &rank.to_string()),
        _ => chip([x, y], size, Tone::Ghost, SMALL, ""),
    }
}

/// Renders the fallback, which a press switches on or off, and the path on which a failure or the fallback returns.
pub fn detour(picture: &Picture, snapshot: &Snapshot) -> Html {
    let Geometry { switch: [hinge, _], fallback_y, .. } = *picture.geometry;
    let is_used = snapshot.is_blocked() || snapshot.page == UserResult::Fallback;
    let centre = [hinge + 12, fallback_y];
    let button = |press, label: &str, tone, title| {
        let corner = [centre[0] - 49, fallback_y - 20];
        let target = PressTarget { press, label: label.to_owned(), corner, size: [98, 40] };
        picture.presses.button(target, chip(centre, [92, 34], tone, 13, title))
    };
    let station = if snapshot.has_fallback {
        let tone = if is_used { Tone::Lit } else { Tone::Ghost };
        Some(button(Press::FallbackOff, "Remove the fallback", tone, "Fallback:\nbest sellers"))
    } else if picture.offers_fallback {
        Some(button(Press::FallbackOn, "Add a fallback", Tone::New, "Add a\nfallback"))
    } else {
        snapshot.is_blocked().then(|| chip([hinge, fallback_y], [72, 24], Tone::Bad, 13, "fail fast"))
    };
    html! {
        <g class="storm-detour">
            <g>{ for is_used.then(|| return_path(picture.geometry, snapshot)) }</g>
            <g>{ for station }</g>
        </g>
    }
}

/// Renders the path to Ana's page. It begins at the switch if that blocks requests, and otherwise at the fallback.
fn return_path(geometry: &Geometry, snapshot: &Snapshot) -> Html {
    let Geometry { wire_y, page: [left, right], switch: [hinge, _], fallback_y, .. } = *geometry;
    let x = left.midpoint(right);
    let start_y = if snapshot.is_blocked() { wire_y + 7 } else { fallback_y };
    let tone = if snapshot.has_fallback { Tone::Wait } else { Tone::Red };
    let page_bottom = wire_y - ABOVE_WIRE + PAGE_HEIGHT;
    html! {
        <>
            { stroke("", format!("M{hinge} {start_y}V{fallback_y}H{x}"), tone) }
            { arrow("", straight([x, fallback_y], [x, page_bottom + 2]), tone) }
        </>
    }
}
