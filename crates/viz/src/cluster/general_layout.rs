//! A layout for any number of servers and clients: servers on an ellipse between the clients.

use std::f64::consts::{PI, TAU};

use super::actions::to_endpoint;
use super::finite::n_drawn_clients;
use super::routing::{label_spot, route};
use crate::cluster::labels::Anchor;
use crate::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
use crate::cluster::view_model::Participant;
use crate::names::Names;
use crate::playback::trace_index::TraceIndex;
use crate::shapes::{Point, Rect, bezier_point, coord};

/// Height of a row of compact clients, including their labels.
const CLIENT_ROW: f64 = 74.0;
/// With up to this many servers, every pair has a link that can be pressed.
const FULL_MESH_MAX: u8 = 5;
/// With more servers than this, links are straight.
const ROUTED_MAX: u8 = 12;

/// What a layout must hold.
#[derive(Debug, Clone, Copy)]
pub struct Census {
    pub n_servers: u8,
    pub n_clients: u8,
}

/// The space available to one system.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Format {
    /// The whole stage, with clients to the left and right.
    Wide,
    /// A column of this width, with clients above and below.
    Upright(f64),
}

impl Format {
    /// Returns the format of each of `n_systems` systems on one stage.
    pub fn for_stage(n_systems: usize, is_narrow: bool) -> Format {
        match n_systems {
            _ if is_narrow => Format::Upright(390.0),
            0 | 1 => Format::Wide,
            2 => Format::Upright(428.0),
            _ => Format::Upright(320.0),
        }
    }
}

/// A client's slot, the point at which its links begin, and the centre of its label.
#[derive(Clone, Copy)]
struct Seat {
    slot: ClientSlot,
    port: Point,
    label: Point,
}

/// Lays out the servers and the clients of a run.
pub fn layout_of(index: &TraceIndex, format: Format) -> ClusterLayout {
    let recording = index.recording();
    let census = Census { n_servers: recording.n_replicas(), n_clients: n_drawn_clients(recording) };
    let is_used = |a, b| index.has_message_between(to_endpoint(a), to_endpoint(b));
    ClusterLayout { server_names: Names::of(recording).0, ..general_layout(census, format, &is_used) }
}

/// Lays out a cluster. `is_used` tells whether two participants exchange any message.
pub fn general_layout(
    census: Census,
    format: Format,
    is_used: &dyn Fn(Participant, Participant) -> bool,
) -> ClusterLayout {
    let mut layout = ClusterLayout { is_narrow: format != Format::Wide, ..ClusterLayout::default() };
    let seats = match format {
        Format::Wide => place_wide(&mut layout, census),
        Format::Upright(width) => place_upright(&mut layout, census, width),
    };
    layout.clients = seats.iter().map(|seat| Some(seat.slot)).collect();

    layout.stems = seats.iter().map(stem).collect();

    let mut obstacles = layout.servers.clone();
    obstacles.extend(seats.iter().map(|seat| bubble_rect(seat.slot.bubble)));
    obstacles.extend(seats.iter().map(|seat| avatar_rect(seat.slot)));

    add_links(&mut layout, census, &seats, &obstacles, is_used);
    place_labels(&mut layout, &seats, obstacles);
    layout
}

/// Links the participants that exchange messages, and in a small cluster every pair of servers.
fn add_links(
    layout: &mut ClusterLayout,
    census: Census,
    seats: &[Seat],
    obstacles: &[Rect],
    is_used: &dyn Fn(Participant, Participant) -> bool,
) {
    let avoided = if census.n_servers <= ROUTED_MAX { obstacles } else { &[] };
    let is_small = census.n_servers <= FULL_MESH_MAX;
    let servers: Vec<(Participant, Rect)> = (0..).map(Participant::Server).zip(layout.servers.clone()).collect();
    let ports = (0..).map(Participant::Client).zip(seats.iter().map(|seat| Rect::new(seat.port, (0.0, 0.0))));

    for (from, from_rect) in ports.chain(servers.iter().copied()) {
        let is_client = matches!(from, Participant::Client(_));
        let is_in_full_mesh = !is_client && is_small;
        // `from < to` links each pair only once.
        let is_linked = |to: Participant| from < to && (is_used(from, to) || is_in_full_mesh);
        for (to, to_rect) in servers.iter().copied().filter(|(to, _)| is_linked(*to)) {
            let can_partition = is_small || is_client;
            let curve = route(from_rect, to_rect, avoided, layout.size);
            layout.add_link(from, to, curve, can_partition);
        }

        let has_links = layout.links.last().is_some_and(|link| link.ends.0 == from);
        if is_client && has_links {
            layout.ports.push(from_rect.centre);
        }
    }
}

/// Finds the spot for the label of each client and each link.
fn place_labels(layout: &mut ClusterLayout, seats: &[Seat], mut obstacles: Vec<Rect>) {
    layout.label_spots = (0..).zip(seats).map(|(client, seat)| (Anchor::Client(client), Some(seat.label))).collect();

    // Labels also keep clear of the notes above the servers and of the other labels.
    obstacles.extend(layout.servers.iter().map(|rect| Rect::new(rect.centre, (rect.size.0, rect.size.1 + 36.0))));
    obstacles.extend(seats.iter().map(|seat| Rect::new(seat.label, (110.0, 24.0))));
    for (index, link) in layout.links.iter().enumerate() {
        let spot = label_spot(bezier_point(link.curve, 0.5), &obstacles, layout.size);
        layout.label_spots.push((Anchor::Link(index), spot));
    }
}

/// Returns the path from a client to its port, if that lies beyond its bubble, which is not always there.
fn stem(Seat { slot, port, .. }: &Seat) -> String {
    let (x, y) = slot.bubble.tail;
    if x >= slot.bubble.corner.0 || port.0 < x {
        return String::new();
    }
    format!("M{} {}H{}V{}", coord(x), coord(y), coord(port.0), coord(port.1))
}

fn avatar_rect(slot: ClientSlot) -> Rect {
    Rect::new(slot.at, (70.0 * slot.scale, 90.0 * slot.scale))
}

fn bubble_rect(Bubble { corner, size, .. }: Bubble) -> Rect {
    Rect::new((corner.0 + size.0 / 2.0, corner.1 + size.1 / 2.0), size)
}

/// Seats a small client with its bubble beside it, in a cell of `width` whose bubble is centred at height `y`.
fn compact_seat(left: f64, y: f64, width: f64, faces_down: bool) -> Seat {
    let size = ((width - 56.0).min(170.0), 42.0);
    let bubble = Bubble::new((left + 52.0, y - size.1 / 2.0), size, 15.5, (left + 45.0, y));
    let x = bubble_rect(bubble).centre.0;
    let inwards = if faces_down { 1.0 } else { -1.0 };
    Seat {
        slot: ClientSlot { at: (left + 24.0, y - 6.0), scale: 0.45, bubble },
        port: (x, y + inwards * size.1 / 2.0),
        label: (x, y - inwards * 34.0),
    }
}

/// Returns the height that [`seat_in_rows`] needs.
fn rows_height(n_clients: usize) -> f64 {
    match n_clients {
        0 => 0.0,
        1 => 62.0,
        n => n.div_ceil(2) as f64 * CLIENT_ROW + 6.0,
    }
}

/// Seats the `nth` of `n` clients, two to a row, in the band whose top-left corner is given.
fn seat_in_rows(nth: usize, n: usize, (left, top): Point, width: f64, faces_down: bool) -> Seat {
    if n == 1 {
        // A single client has room for its label beside the bubble.
        let seat = compact_seat(left + 4.0, top + 29.0, width - 118.0, faces_down);
        return Seat { label: (bubble_rect(seat.slot.bubble).right() + 58.0, top + 29.0), ..seat };
    }
    let y = top + (nth / 2) as f64 * CLIENT_ROW + if faces_down { 50.0 } else { 29.0 };
    compact_seat(left + (nth % 2) as f64 * width / 2.0, y, width / 2.0, faces_down)
}

/// Returns how many clients are on the same side as `client`: even clients share one side and odd ones the other.
fn n_on_side(census: Census, client: u8) -> usize {
    usize::from((census.n_clients + 1 - client % 2) / 2)
}

fn place_wide(layout: &mut ClusterLayout, census: Census) -> Vec<Seat> {
    let width = 856.0;
    let height = if census.n_servers <= 3 && census.n_clients <= 4 { 380.0 } else { 400.0 };
    layout.size = (width, height);
    let margin = match census.n_clients {
        0 => 40.0,
        1..=4 => 200.0,
        _ => 220.0,
    };
    layout.servers = ring(
        census.n_servers,
        Rect::new((width / 2.0, height / 2.0 + 4.0), (width - 2.0 * margin, height - 60.0)),
        PI,
        if census.n_servers <= 3 { (156.0, 80.0) } else { (116.0, 66.0) },
    );
    seat_left_and_right(census, layout.size)
}

/// Seats the even clients along the left edge, and the odd ones along the right.
fn seat_left_and_right(census: Census, (width, height): Point) -> Vec<Seat> {
    let seat = |client: u8| {
        let n_on_this_side = n_on_side(census, client) as f64;
        let is_left = client.is_multiple_of(2);
        let y = height * (f64::from(client / 2) + 0.5) / n_on_this_side;
        if census.n_clients > 4 {
            let left = if is_left { 0.0 } else { width - 190.0 };
            let cell_width = 186.0;
            let faces_down = true;
            let seat = compact_seat(left, y + 10.0, cell_width, faces_down);
            let port = if is_left { bubble_rect(seat.slot.bubble).right() } else { width - 194.0 };
            return Seat { port: (port, y + 10.0), ..seat };
        }

        let shares_side = n_on_this_side > 1.0;
        let x = if is_left { 92.0 } else { width - 92.0 };
        let scale = if shares_side { 0.72 } else { 1.0 };
        let y = y + if shares_side { 36.0 } else { 10.0 };
        let bubble_top = y - 42.0 * scale - 64.0;
        let bubble = Bubble::new((x - 86.0, bubble_top), (172.0, 54.0), 20.0, (x, bubble_top + 64.0));
        let port = (x + if is_left { 46.0 } else { -46.0 } * scale, y);
        Seat { slot: ClientSlot { at: (x, y), scale, bubble }, port, label: (x, bubble_top - 16.0) }
    };
    (0..census.n_clients).map(seat).collect()
}

fn place_upright(layout: &mut ClusterLayout, census: Census, width: f64) -> Vec<Seat> {
    let middle = match census.n_servers {
        0..=2 => 210.0,
        3 => 230.0,
        4..=5 => 330.0,
        6..=12 => 370.0,
        _ => 440.0,
    };
    let above = rows_height(n_on_side(census, 0));
    let below = rows_height(n_on_side(census, 1));
    layout.size = (width, above + middle + below);
    let area = Rect::new((width / 2.0, above + middle / 2.0 + 2.0), (width - 24.0, middle - 60.0));
    layout.servers = ring(census.n_servers, area, -PI / 2.0, (if census.n_servers <= 3 { 122.0 } else { 100.0 }, 62.0));
    seat_above_and_below(census, width, above + middle)
}

/// Seats the even clients at the top, and the odd ones from the height `bottom` down.
fn seat_above_and_below(census: Census, width: f64, bottom: f64) -> Vec<Seat> {
    let seat = |client: u8| {
        let is_above = client.is_multiple_of(2);
        let corner = (0.0, if is_above { 0.0 } else { bottom });
        seat_in_rows(usize::from(client / 2), n_on_side(census, client), corner, width, is_above)
    };
    (0..census.n_clients).map(seat).collect()
}

/// Spaces `n` boxes evenly on an ellipse that fills `area`, the first at angle `start`. They shrink until none touch.
fn ring(n: u8, area: Rect, start: f64, box_max: Point) -> Vec<Rect> {
    let mut size = box_max;
    loop {
        let span = (area.size.0 - size.0, area.size.1 - size.1);
        let boxes: Vec<Rect> = ellipse_points(n, span, start)
            .into_iter()
            .map(|(x, y)| Rect::new(((area.centre.0 + x).round(), (area.centre.1 + y).round()), size))
            .collect();
        let gap = if n <= ROUTED_MAX { (14.0, 24.0) } else { (6.0, 10.0) };
        let touches = |(nth, rect): (usize, &Rect)| boxes[..nth].iter().any(|other| other.overlaps(*rect, gap));
        if size.0 < 36.0 || !boxes.iter().enumerate().any(touches) {
            return boxes;
        }
        size = ((size.0 * 0.93).round(), (size.1 * 0.94).round());
    }
}

/// Returns `n` points around the origin, evenly spaced along an ellipse and stretched to fill `span`.
fn ellipse_points(n: u8, span: Point, start: f64) -> Vec<Point> {
    const STEPS: u32 = 240;

    // A few boxes look best as a regular polygon, which equal angles give.
    let weights = if n <= FULL_MESH_MAX { (1.0, 1.0) } else { (span.0 / 1.4, span.1) };
    let angle = |step: u32| start + TAU * f64::from(step) / f64::from(STEPS);
    let pace = |step: u32| ((weights.0 * angle(step).sin()).powi(2) + (weights.1 * angle(step).cos()).powi(2)).sqrt();
    let total: f64 = (0..STEPS).map(pace).sum();

    let mut xs = Vec::new();
    let mut ys = Vec::new();
    let mut walked = 0.0;
    for step in 0..STEPS {
        let n_placed = xs.len();
        if n_placed < usize::from(n) && walked + 1e-6 >= total * n_placed as f64 / f64::from(n) {
            xs.push(angle(step).cos());
            ys.push(angle(step).sin());
        }
        walked += pace(step);
    }

    stretch(&mut xs, span.0);
    stretch(&mut ys, span.1);
    xs.into_iter().zip(ys).collect()
}

/// Stretches coordinates between -1 and 1 to fill `span` around zero. If they hardly differ, they all become zero.
fn stretch(coordinates: &mut [f64], span: f64) {
    let low = coordinates.iter().fold(1.0, |low, at| at.min(low));
    let high = coordinates.iter().fold(-1.0, |high, at| at.max(high));
    for at in coordinates {
        *at = if high - low < 0.1 { 0.0 } else { ((*at - low) / (high - low) - 0.5) * span };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn check(census: Census, format: Format) {
        let layout = general_layout(census, format, &|_, _| true);
        assert_eq!((layout.servers.len(), layout.clients.len()), (census.n_servers.into(), census.n_clients.into()));
        let mut boxes = layout.servers.clone();
        boxes.extend(layout.clients.iter().flatten().map(|slot| bubble_rect(slot.bubble)));
        for (nth, rect) in boxes.iter().enumerate() {
            let is_inside = rect.left() >= 0.0
                && rect.top() >= 0.0
                && rect.right() <= layout.size.0
                && rect.bottom() <= layout.size.1;
            assert!(is_inside, "{census:?} {format:?}: {rect:?}");
            assert!(
                boxes[..nth].iter().all(|other| !other.overlaps(*rect, (0.0, 0.0))),
                "{census:?} {format:?}: {rect:?}"
            );
        }
    }

    #[test]
    fn boxes_and_bubbles_fit_and_never_overlap() {
        for format in
            [(1, false), (2, false), (3, false), (1, true)].map(|(n, is_narrow)| Format::for_stage(n, is_narrow))
        {
            for (n_servers, n_clients) in
                (1..=12).flat_map(|n| [1, 2, 4, 9].map(|n_clients| (n, n_clients))).chain([(25, 0)])
            {
                check(Census { n_servers, n_clients }, format);
            }
        }
    }
}
