//! A row of replicas between Ana and Ben. A unit is a pixel.
//!
//! Ana's links arch above the row and Ben's below it, so that no two cross. Each bubble takes the corner that its
//! client's links leave free.

use super::cast::Cast;
use super::labels::Anchor;
use super::layout::{Bubble, ClientSlot, ClusterLayout, LinkCurve, PictureStyle, RING_RADIUS};
use super::seats::{Edge, cell};
use super::view_model::Participant::{Client, Server};
use crate::shapes::{Point, Rect};

/// The least distance between replicas, below which they could not be pressed.
const PITCH_MIN: f64 = 24.0;
/// Each end of the row has room for two clients, one above the other.
const CLIENTS_MAX: usize = 4;
/// With more replicas, the people on a phone are smaller.
const ROOMY_N_MAX: u8 = 5;
/// How far above the row the lowest arch passes.
const RISE_MIN: f64 = 27.0;
/// The room above the highest arch, for the messages on it.
pub(super) const HEADROOM: f64 = 23.0;
/// The share of its control points' height that an arch reaches.
const ARCH_SHARE: f64 = 0.75;
/// The distance of a label's middle from the row, or from a bubble.
pub(super) const SERVER_LABEL_DISTANCE: f64 = 32.0;
const BUBBLE_LABEL_DISTANCE: f64 = 13.0;

/// The sizes of the picture.
#[derive(Clone, Copy)]
struct Geometry {
    size: Point,
    /// The radius of a client's ring, and the distance of its centre from the side of the picture.
    radius: f64,
    edge: f64,
    /// The room between a ring and the row.
    aisle: f64,
    /// The size of a replica that has enough room.
    replica: Point,
    bubble: Point,
    font_size: f64,
    /// The distance of a bubble from the middle of the row.
    bubble_distance: f64,
}

const WIDE: Geometry = Geometry {
    size: (688.0, 316.0),
    radius: 46.0,
    edge: 72.0,
    aisle: 34.0,
    replica: (78.0, 88.0),
    bubble: (132.0, 60.0),
    font_size: 17.0,
    bubble_distance: 64.0,
};
const NARROW: Geometry = Geometry {
    size: (390.0, 270.0),
    radius: 30.0,
    edge: 36.0,
    aisle: 14.0,
    replica: (52.0, 72.0),
    bubble: (104.0, 50.0),
    font_size: 15.0,
    bubble_distance: 58.0,
};
const CROWDED: Geometry = Geometry { radius: 23.0, edge: 29.0, aisle: 10.0, ..NARROW };

impl ClusterLayout {
    /// Lays out `n` replicas in a row, for clients that ask all of them. Returns `None` if there is no room.
    pub fn row(n: u8, is_narrow: bool) -> Option<ClusterLayout> {
        let mut layout = without_links(&Cast::live(n, &[]), is_narrow)?;
        add_links(&mut layout);
        // A client's cut link does not split the replicas, so it is no partition.
        layout.omit_link_labels();
        Some(layout)
    }
}

/// Places a cast's servers group by group between its clients, or returns `None` if there is no room for them.
pub(super) fn without_links(cast: &Cast, is_narrow: bool) -> Option<ClusterLayout> {
    let geometry = match is_narrow {
        false => WIDE,
        true if cast.n_servers <= ROOMY_N_MAX => NARROW,
        true => CROWDED,
    };
    if cast.clients.len() > CLIENTS_MAX {
        return None;
    }

    let places = geometry.replicas(cast.n_servers)?;
    let mut servers = places.clone();
    for (server, place) in cast.groups.iter().flatten().zip(places) {
        servers[usize::from(*server)] = place;
    }

    let mut layout = ClusterLayout {
        style: PictureStyle::Row,
        size: geometry.size,
        is_narrow,
        has_rings: true,
        servers,
        ..ClusterLayout::default()
    };
    add_clients(&mut layout, geometry, cast);
    add_server_labels(&mut layout);
    Some(layout)
}

impl Geometry {
    fn middle(self) -> f64 {
        self.size.1 / 2.0
    }

    /// Returns the room beside each end of the row.
    fn margin(self) -> f64 {
        self.edge + self.radius + self.aisle
    }

    /// Spaces the replicas evenly. Returns `None` if they would be too close.
    fn replicas(self, n: u8) -> Option<Vec<Rect>> {
        let margin = self.margin();
        let room = self.size.0 - 2.0 * margin;
        let share = (room / f64::from(n)).floor();
        if share < PITCH_MIN {
            return None;
        }

        let gap = (share / 5.0).min(12.0).floor();
        let width = self.replica.0.min(share - gap);
        let place = |replica: u8| {
            let x = margin + width / 2.0 + (room - width) * remoteness(replica, n);
            Rect::new((x.round(), self.middle()), (width, self.replica.1))
        };
        Some((0..n).map(place).collect())
    }
}

/// Returns how far along the row a replica stands, from 0 beside Ana to 1 beside Ben.
fn remoteness(replica: u8, n: u8) -> f64 {
    if n == 1 { 0.5 } else { f64::from(replica) / f64::from(n - 1) }
}

/// Turns a point by half a circle around the picture's centre, which takes it from Ana's side to Ben's.
fn opposite((x, y): Point, (width, height): Point) -> Point {
    (width - x, height - y)
}

/// Seats the clients in ascending order, which is also that of their ports.
fn add_clients(layout: &mut ClusterLayout, geometry: Geometry, cast: &Cast) {
    let [left, right] = cast.left_and_right();
    for &client in &cast.clients {
        let (edge, neighbours) = if left.contains(&client) { (Edge::Left, &left) } else { (Edge::Right, &right) };
        if neighbours.len() == 1 {
            add_lone_client(layout, geometry, client, edge);
            continue;
        }

        let (width, height) = geometry.size;
        let seat_width = geometry.bubble.0.min(geometry.margin() - 4.0);
        let area = Rect::new((edge.away(width / 2.0, (width - seat_width) / 2.0), height / 2.0), (seat_width, height));
        let is_lower = client != neighbours[0];
        layout.seat(client, cell(area, usize::from(is_lower), 2), edge);

        // Above the lower bubble, a label that is wider than the seat would cover a replica's value.
        if let Some((_, spot)) = layout.label_spots.last_mut().filter(|_| is_lower && layout.is_narrow) {
            *spot = Some((edge.away(area.centre.0, -1.25 * seat_width), height - BUBBLE_LABEL_DISTANCE));
        }
    }
}

/// Seats a client that has one end of the row to itself.
fn add_lone_client(layout: &mut ClusterLayout, geometry: Geometry, client: u8, side: Edge) {
    let Geometry { size, radius, edge, bubble: (width, height), .. } = geometry;
    let at = (edge, geometry.middle());
    let port = (at.0 + 0.8 * radius, at.1 - 0.66 * radius);

    let bubble_top = at.1 + geometry.bubble_distance;
    let bubble_centre = (edge.max(width / 2.0 + 3.0), bubble_top + height / 2.0);
    let tail = (edge, bubble_top - 10.0);
    let label = (bubble_centre.0, bubble_top + height + BUBBLE_LABEL_DISTANCE);

    let on_its_side = |point| if side == Edge::Left { point } else { opposite(point, size) };
    let [at, port, (x, y), tail, label] = [at, port, bubble_centre, tail, label].map(on_its_side);
    let bubble = Bubble::new((x - width / 2.0, y - height / 2.0), geometry.bubble, geometry.font_size, tail);

    layout.clients.resize(client.into(), None);
    layout.clients.push(Some(ClientSlot { at, scale: radius / RING_RADIUS, bubble }));
    layout.ports.push(port);
    layout.label_spots.push((Anchor::Client(client), Some(label)));
}

fn add_links(layout: &mut ClusterLayout) {
    let n = layout.servers.len() as u8;
    // Near the replicas, the links of a long row are furthest apart.
    let mark_at = if n > 4 { 0.68 } else { 0.58 };

    for server in 0..n {
        let anas = arch(layout, server);
        let bens = arch(layout, n - 1 - server).map(|point| opposite(point, layout.size));
        for (client, curve) in (0..).zip([anas, bens]) {
            layout.links.push(LinkCurve { mark_at, ..LinkCurve::new(Client(client), Server(server), curve) });
        }
    }
}

/// Returns the curve from Ana to the top of a replica. A farther replica has a higher one.
fn arch(layout: &ClusterLayout, server: u8) -> [Point; 4] {
    let port = layout.ports[0];
    let rect = layout.servers[usize::from(server)];
    let end = (rect.centre.0, rect.top());
    let far = remoteness(server, layout.servers.len() as u8);

    let rise = RISE_MIN + (end.1 - HEADROOM - RISE_MIN) * far;
    let control_y = end.1 - rise / ARCH_SHARE;
    let lean = if layout.is_narrow { 15.0 } else { 30.0 } - 8.0 * far;
    let take_off = (port.0 + lean, control_y + 14.0 * (1.0 - far));
    let landing = (end.0 - (end.0 - port.0) * (0.1 + 0.16 * far), control_y);
    [port, take_off, landing, end]
}

/// Puts each replica's label on the side of the row that the nearer client's bubble leaves free.
fn add_server_labels(layout: &mut ClusterLayout) {
    for (server, rect) in (0..).zip(&layout.servers) {
        let is_near_ana = rect.centre.0 < layout.size.0 / 2.0;
        let y = if is_near_ana { rect.top() - SERVER_LABEL_DISTANCE } else { rect.bottom() + SERVER_LABEL_DISTANCE };
        layout.label_spots.push((Anchor::Server(server), Some((rect.centre.0, y))));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn up_to_nine_replicas_stand_between_the_people_and_clear_of_their_bubbles() {
        for (n, is_narrow) in (1..=9).flat_map(|n| [(n, false), (n, true)]) {
            let layout = ClusterLayout::row(n, is_narrow).expect("there is room");
            assert!(layout.servers.windows(2).all(|pair| pair[0].right() < pair[1].left()), "{n}");

            for ClientSlot { at, scale, bubble } in layout.clients.iter().flatten() {
                let ring = Rect::new(*at, (2.0 * RING_RADIUS * scale, 2.0 * RING_RADIUS * scale));
                let centre = (bubble.corner.0 + bubble.size.0 / 2.0, bubble.corner.1 + bubble.size.1 / 2.0);
                let parts = [ring, Rect::new(centre, bubble.size)];
                let is_clear = |server: &Rect| parts.iter().all(|part| !part.overlaps(*server, (8.0, 8.0)));
                assert!(layout.servers.iter().all(is_clear), "{n}");
            }
        }
    }

    #[test]
    fn a_phone_has_no_room_for_twelve() {
        assert_eq!([false, true].map(|is_narrow| ClusterLayout::row(12, is_narrow).is_some()), [true, false]);
    }
}
