//! Server boxes with their names, notes and stored values.

use yew::prelude::*;

use super::{card, crack, pixel_servers};
use crate::viz::cluster::layout::ClusterLayout;
use crate::viz::cluster::view_model::{Participant, ServerView, ValueCard};
use crate::viz::shapes::{
    LEGIBLE_FONT_SIZE, Point, Rect, centred_rect, centred_text, circle, coord, server_box_with_overshoot, text,
};

/// Returns the part of a server's box that neither its name nor its menu button covers.
pub fn value_area(rect: Rect, is_narrow: bool) -> Rect {
    let (left, top) = match (rect.is_flat(), rect.size.0 < 100.0) {
        (true, _) => (rect.size.0 * 0.36, 4.0),
        (false, true) => (4.0, 28.0),
        (false, false) if is_narrow => (33.0, 17.0),
        (false, false) => (48.0, 21.0),
    };
    let size = (rect.size.0 - left - 5.0, rect.size.1 - top - 5.0);
    Rect::new((rect.left() + left + size.0 / 2.0, rect.top() + top + size.1 / 2.0), size)
}

/// Renders the W and R tags of a server that confirmed the write or answered the read, on the writer's and the reader's
/// side.
pub fn quorum_tags([has_confirmed, has_answered]: [bool; 2], rect: Rect, layout: &ClusterLayout) -> Html {
    let (x, y) = rect.centre;
    let radius = (layout.symbol_scale() * 14.0).min(rect.size.1 / 2.0 + 1.0);
    let [write_at, read_at] = if layout.is_narrow && !layout.is_in_pixels() {
        [(x, rect.top() - 3.0), (x, rect.bottom() + 3.0)]
    } else {
        [(rect.left(), y), (rect.right(), y)]
    };
    let write = has_confirmed.then(|| quorum_tag("tag", "W", write_at, radius));
    let read = has_answered.then(|| quorum_tag("tag read", "R", read_at, radius));
    html! { <g>{ for write }{ for read }</g> }
}

/// Renders a round badge with a letter.
pub fn quorum_tag(class: &'static str, letter: &'static str, at: Point, radius: f64) -> Html {
    html! {
        <g {class}>
            { circle("", at, radius) }
            { centred_text("", at, (radius + 2.0).max(LEGIBLE_FONT_SIZE), letter) }
        </g>
    }
}

/// Returns the lines shown next to a server's name. A wide box in the narrow layout fits only one, and a flat box none.
fn notes(server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Vec<String> {
    if rect.is_flat() && !server.cards.is_empty() {
        return Vec::new();
    }
    if layout.is_narrow && rect.size.0 > 200.0 && server.notes.len() > 1 {
        return vec![server.notes.join(" · ")];
    }
    server.notes.clone()
}

pub fn server_box(index: usize, server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let name = layout.name(Participant::Server(index as u8));
    let contents = if layout.is_in_pixels() { pixel_servers::contents } else { free_contents };
    let overshoot = if rect.size.1 < 30.0 { 0 } else { 3 };
    let whole = |(x, y): Point| [x.round() as i32, y.round() as i32];
    let halo = Rect::new(rect.centre, (rect.size.0 + 12.0, rect.size.1 + 12.0));
    html! {
        <g key={index} class={classes!("server", server.is_down.then_some("down"))}>
            <g>{ for (server.is_leader && !server.is_down).then(|| centred_rect("halo", halo, 6.0)) }</g>
            { server_box_with_overshoot(whole(rect.centre), whole(rect.size), overshoot) }
            if server.is_down { <path class="hatch" d={hatching(rect)} /> } else { <g></g> }
            { contents(name, server, rect, layout) }
        </g>
    }
}

/// Renders the name, notes and values of a server in a picture that is scaled to fit.
fn free_contents(name: &'static str, server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let notes = if server.is_down { Vec::new() } else { notes(server, rect, layout) };
    let Rect { centre: (x, y), size: (width, height) } = rect;
    let is_small = width < 100.0;
    let font_size = if is_small {
        (height * 0.48).min(20.0)
    } else {
        (height * 0.37).min(if layout.is_narrow { 26.0 } else { 36.0 })
    };
    let name_at = if rect.is_flat() {
        (rect.left() + width * 0.22, y + font_size * 0.35)
    } else if is_small {
        (rect.left() + 17.0, rect.top() + 22.0)
    } else {
        let inset = if layout.is_narrow { 17.0 } else { 32.0 };
        (rect.left() + inset, y + font_size * if notes.is_empty() { 0.35 } else { 0.55 })
    };
    let note = |(nth, line): (usize, &String)| {
        let (inset, size) = if layout.is_narrow || width < 130.0 { (9.0, 14.0) } else { (16.0, 17.0) };
        let class = if server.is_leader && nth == 0 { "note leads" } else { "note" };
        text(class, (rect.left() + inset, rect.top() + size + 4.0 + nth as f64 * (size + 2.0)), size, line.clone())
    };
    let clear_of_name = name_at.0 + font_size * 0.4 + height / 4.0;
    let (crack_x, crack_height) = if height > 2.0 * width {
        (x, width)
    } else {
        (clear_of_name.max(x - if is_small { 0.0 } else { width * 0.12 }), height)
    };
    html! {
        <>
            { text("name", name_at, font_size, name) }
            <g>{ for notes.iter().enumerate().map(note) }</g>
            <g class="held">{ stored_values(server, rect) }</g>
            <g>{ for server.is_down.then(|| crack((crack_x, y), crack_height / 50.0, 0.0)) }</g>
        </>
    }
}

/// Returns the path of diagonal lines that fill a rectangle. A pattern would need an id that is unique on the page.
pub fn hatching(rect: Rect) -> String {
    const SPACING: f64 = 7.0;
    let (width, height) = rect.size;
    let line = |nth: u32| {
        let along = f64::from(nth) * SPACING;
        let from = (along - height).max(0.0);
        let to = along.min(width);
        let point = |x: f64| format!("{} {}", coord(rect.left() + x), coord(rect.top() + along - x));
        format!("M{}L{}", point(from), point(to))
    };
    (1..((width + height) / SPACING).ceil() as u32).map(line).collect()
}

/// Renders a server's data: one large value card, or two siblings.
fn stored_values(server: &ServerView, rect: Rect) -> Html {
    let Rect { centre: (x, y), size: (width, height) } = rect;
    let cards: Vec<ValueCard> = server.cards.iter().copied().flatten().collect();
    // Clear of the name and of the menu button.
    let (at, space) = match (rect.is_flat(), width < 100.0) {
        (true, _) => {
            let space = (height - 12.0).min(width * 0.48);
            ((rect.right() - 5.0 - space / 2.0, y), space)
        }
        (false, true) => ((x, y + 14.0), 40.0),
        (false, false) => {
            let space = (height - 18.0).min(54.0).min(width * 0.4);
            (((x + width * 0.11).min(rect.right() - 26.0 - space / 2.0), y), space)
        }
    };
    match cards[..] {
        [] => html! { <g></g> },
        [only] => card(at, only, space),
        [first, second, ..] => html! {
            <>
                { card((at.0 - space * 0.42, at.1), first, space * 0.78) }
                { card((at.0 + space * 0.42, at.1), second, space * 0.78) }
            </>
        },
    }
}
