//! Server boxes with their names, notes and stored values.

use yew::prelude::*;

use super::{card, coord, crack};
use crate::viz::cluster::layout::{ClusterLayout, Point, Rect};
use crate::viz::cluster::view_model::{Participant, ServerView, ValueCard};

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
    let (radius, [write_at, read_at]) = match layout.is_narrow {
        true if layout.is_across => (11.0, [(rect.left() - 5.0, y), (rect.right() + 7.0, y)]),
        // The label of an overlap takes the lower edge.
        true if has_confirmed && has_answered => (11.0, [(x - 13.0, rect.top() - 3.0), (x + 13.0, rect.top() - 3.0)]),
        true => (11.0, [(x, rect.top() - 3.0), (x, rect.bottom() + 3.0)]),
        false => (14.0, [(rect.left(), y), (rect.right(), y)]),
    };
    let tag = |class: &'static str, letter: &'static str, (x, y): Point| {
        html! {
            <g {class} transform={format!("translate({} {})", coord(x), coord(y))}>
                <circle r={coord(radius)} />
                <text y={coord(radius * 0.4)} font-size={coord(radius + 2.0)}>{ letter }</text>
            </g>
        }
    };
    let (write, read) =
        (has_confirmed.then(|| tag("tag", "W", write_at)), has_answered.then(|| tag("tag read", "R", read_at)));
    html! { <g>{ for write }{ for read }</g> }
}

/// Returns whether a log needs the whole width of its box, so that the name goes above it.
fn is_crowded(rect: Rect, layout: &ClusterLayout) -> bool {
    layout.n_cards > 1 && rect.size.0 < if layout.is_narrow { 120.0 } else { 240.0 }
}

/// Returns the lines shown next to a server's name. A wide box in the narrow layout fits only one, and a flat box none.
fn notes(server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Vec<String> {
    if rect.is_flat() && !server.cards.is_empty() || is_crowded(rect, layout) && rect.size.0 < 110.0 {
        return Vec::new();
    }
    if layout.is_narrow && rect.size.0 > 200.0 && server.notes.len() > 1 {
        return vec![server.notes.join(" · ")];
    }
    server.notes.clone()
}

pub fn server_box(index: usize, server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let notes = if server.is_down { Vec::new() } else { notes(server, rect, layout) };
    let Rect { centre: (x, y), size: (width, height) } = rect;
    let (left, right, top, bottom) = (rect.left(), rect.right(), rect.top(), rect.bottom());
    let overshoot = if layout.is_narrow { 3.0 } else { 4.0 };
    let is_log = layout.n_cards > 1;
    // A long log leaves no space next to the name.
    let is_above = !is_log || width < 300.0;
    let is_small = width < 100.0;
    let is_crowded = is_crowded(rect, layout);
    let font_size = if is_crowded {
        18.0
    } else if is_small {
        (height * 0.48).min(20.0)
    } else {
        (height * 0.37).min(if layout.is_narrow { 26.0 } else { 36.0 })
    };
    let name_x = if is_crowded {
        left + 15.0
    } else if rect.is_flat() && !is_log {
        left + width * 0.22
    } else if is_small && !is_log {
        left + 17.0
    } else {
        left + if layout.is_narrow { 17.0 } else { 32.0 }
    };
    let name_y = match (is_small, notes.is_empty() || !is_above) {
        (true, _) if rect.is_flat() && !is_log => y + font_size * 0.35,
        _ if is_small || is_crowded => top + 22.0,
        (_, true) => y + font_size * 0.35,
        (_, false) => y + font_size * 0.55,
    };
    let note = |(nth, text): (usize, &String)| {
        let is_tight = layout.is_narrow || width < 130.0 || is_crowded;
        let size = if is_tight { 14.0 } else { 17.0 };
        let (note_x, note_y) = match is_above {
            _ if is_crowded => (left + 27.0, name_y),
            false => {
                (name_x + font_size * 0.7, y + 6.0 + (nth as f64 - (notes.len() as f64 - 1.0) / 2.0) * (size + 3.0))
            }
            true => (left + if is_tight { 9.0 } else { 16.0 }, top + size + 4.0 + nth as f64 * (size + 2.0)),
        };
        let class = if server.is_leader && nth == 0 { "note leads" } else { "note" };
        html! { <text key={nth} {class} x={coord(note_x)} y={coord(note_y)} font-size={coord(size)}>{ text.clone() }</text> }
    };
    let clear_of_name = name_x + font_size * 0.4 + height / 4.0;
    let (crack_x, crack_height) = match () {
        () if height > 2.0 * width => (x, width),
        // A log fills the box, and its entries are what the reader wants to see.
        () if layout.n_cards > 1 && width >= 100.0 => (rect.right() - 2.0, height * 0.7),
        () => (clear_of_name.max(x - if is_small { 0.0 } else { width * 0.12 }), height),
    };
    let class = classes!("server", server.is_down.then_some("down"));
    html! {
        <g key={index} {class}>
            if server.is_leader && !server.is_down {
                <rect class="halo" x={coord(left - 7.0)} y={coord(top - 7.0)} width={coord(width + 14.0)} height={coord(height + 14.0)}
                    rx="6" />
            } else {
                <g></g>
            }
            <rect class="fill" x={coord(left)} y={coord(top)} width={coord(width)} height={coord(height)} />
            <path class="thin" d={format!("M{} {}H{}M{} {}V{}", coord(left - overshoot), coord(top), coord(right + overshoot), coord(left),
                coord(top - overshoot), coord(bottom + overshoot))} />
            <path class="thick" d={format!("M{} {}H{}M{} {}V{}", coord(left - overshoot), coord(bottom), coord(right + overshoot), coord(right),
                coord(top - overshoot), coord(bottom + overshoot))} />
            if server.is_down {
                <path class="hatch" d={hatching(rect)} />
            } else {
                <g></g>
            }
            <text class="name" x={coord(name_x)} y={coord(name_y)} font-size={coord(font_size)}>{ layout.name(Participant::Server(index as u8)) }</text>
            <g>{ for notes.iter().enumerate().map(note) }</g>
            <g class="held">{ stored_values(server, rect, layout) }</g>
            if server.is_down {
                { crack((crack_x, y), crack_height / 50.0, 0.0) }
            } else {
                <g></g>
            }
        </g>
    }
}

/// Returns the path of diagonal lines that fill a rectangle. A pattern would need an id that is unique on the page.
pub fn hatching(rect: Rect) -> String {
    const SPACING: f64 = 7.0;
    let (width, height) = rect.size;
    let line = |nth: u32| {
        let along = f64::from(nth) * SPACING;
        let (from, to) = ((along - height).max(0.0), along.min(width));
        let point = |x: f64| format!("{} {}", coord(rect.left() + x), coord(rect.top() + along - x));
        format!("M{}L{}", point(from), point(to))
    };
    (1..((width + height) / SPACING).ceil() as u32).map(line).collect()
}

/// Renders a server's data: one large value card, or its log with gaps.
fn stored_values(server: &ServerView, rect: Rect, layout: &ClusterLayout) -> Html {
    let Rect { centre: (x, y), size: (width, height) } = rect;
    if layout.n_cards <= 1 {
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
        return match cards[..] {
            [] => html! { <g></g> },
            [only] => card(at, only, space),
            [first, second, ..] => html! {
                <>
                    { card((at.0 - space * 0.42, at.1), first, space * 0.78) }
                    { card((at.0 + space * 0.42, at.1), second, space * 0.78) }
                </>
            },
        };
    }
    log_entries(&server.cards, rect, layout)
}

/// Returns the last `n` slots of a log. If they are all gaps, the first shows the server's newest entry.
fn last_slots(slots: &[Option<ValueCard>], n: usize) -> Vec<Option<ValueCard>> {
    let mut last = slots[slots.len().saturating_sub(n)..].to_vec();
    if last.iter().all(Option::is_none)
        && let Some(first) = last.first_mut()
    {
        *first = slots.iter().copied().flatten().last();
    }
    last
}

fn log_entries(slots: &[Option<ValueCard>], rect: Rect, layout: &ClusterLayout) -> Html {
    let Rect { centre: (_, y), size: (width, height) } = rect;
    let is_crowded = is_crowded(rect, layout);
    let slots = last_slots(slots, if width < 100.0 { 2 } else { layout.n_cards });
    let n_cards = if width < 100.0 { 2.0 } else { layout.n_cards as f64 };
    let (gap, edge) = if layout.is_narrow { (4.0, if is_crowded { 5.0 } else { 8.0 }) } else { (6.0, 12.0) };
    let space = match () {
        () if is_crowded => width - 2.0 * edge + gap,
        () if width < 150.0 => width * 0.7,
        () if width < 300.0 => width * 0.76,
        () => width * 0.66,
    };
    let size = ((space - gap * n_cards) / n_cards).min(height * if layout.is_narrow { 0.5 } else { 0.48 });
    let step = size + gap;
    let render_slot = |(nth, entry): (usize, &Option<ValueCard>)| {
        let at = (
            rect.right() - edge - size / 2.0 - (n_cards - 1.0 - nth as f64) * step,
            y + height * if is_crowded { 0.17 } else { 0.1 },
        );
        match entry {
            Some(entry) => html! { <g key={nth}>{ card(at, *entry, size) }</g> },
            None => html! {
                <rect key={nth} class="hole" x={coord(at.0 - size / 2.0)} y={coord(at.1 - size / 2.0)} width={coord(size)}
                    height={coord(size)} rx="3" />
            },
        }
    };
    html! { <>{ for slots.iter().enumerate().map(render_slot) }</> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::viz::cluster::view_model::ValueStyle;

    #[test]
    fn a_shortened_log_keeps_its_newest_entry() {
        let shown = |values: [Option<i64>; 4]| {
            let slots = values.map(|value| Some(ValueCard { value: value?, style: ValueStyle::Committed }));
            last_slots(&slots, 2).into_iter().map(|slot| slot.map(|card| card.value)).collect::<Vec<_>>()
        };
        assert_eq!(shown([Some(1), Some(2), Some(3), Some(4)]), [Some(3), Some(4)]);
        assert_eq!(shown([Some(1), Some(2), None, None]), [Some(2), None]);
    }
}
