//! The CAP lab's picture: servers on the two sides of a partition, with each client beside its server. Compared systems
//! are stacked as lanes. A unit is a pixel.

use crate::labs::cap::settings::first_side_size;
use crate::viz::cluster::cast::Cast;
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::{BAND_HEIGHT, ClusterLayout, LinkCurve, PictureStyle, elbow, straight};
use crate::viz::cluster::rift::Rift;
use crate::viz::cluster::seats::{BELOW_HEIGHT, BESIDE_HEIGHT, Edge, cell};
use crate::viz::cluster::view_model::Participant::{Client, Server};
use crate::viz::shapes::{Point, Rect, curve_path};

/// The servers are numbered, so that A and C mean only availability and consistency.
pub const SERVER_NAMES: &[&str] = &["S1", "S2", "S3", "S4", "S5", "S6", "S7"];
/// The width of the C/A/P triangle beside a system, and its height below one.
pub const TRIANGLE: Point = (200.0, 80.0);
/// The height of a bar, or of the majority counts, under the servers.
pub const FOOTER_HEIGHT: f64 = 20.0;
/// With more servers, each side shares one link to the other.
pub const MESH_MAX: usize = 3;

/// What a system's picture must make room for.
#[derive(Clone, Copy)]
pub struct Room {
    pub n_systems: usize,
    pub is_narrow: bool,
    pub has_triangle: bool,
    /// Whether there is a bar of payouts or waits.
    pub has_meter: bool,
}

/// The sizes of a cluster. Horizontal ones are distances from the rift.
struct Geometry {
    /// The inner side of a server.
    inner: f64,
    server_width: f64,
    seat_width: f64,
    seat_height_min: f64,
}

const WIDE: Geometry = Geometry { inner: 30.0, server_width: 96.0, seat_width: 110.0, seat_height_min: BELOW_HEIGHT };
const WIDE_LANE: Geometry =
    Geometry { inner: 38.0, server_width: 112.0, seat_width: 178.0, seat_height_min: BESIDE_HEIGHT };
const NARROW: Geometry = Geometry { inner: 21.0, server_width: 72.0, seat_width: 94.0, seat_height_min: BELOW_HEIGHT };

/// Lays out one system without its triangle.
pub fn plain_layout(cast: &Cast, is_narrow: bool) -> ClusterLayout {
    cluster_layout(cast, Room { n_systems: 1, is_narrow, has_triangle: false, has_meter: false })
}

/// Lays out one of the systems.
pub fn cluster_layout(cast: &Cast, room: Room) -> ClusterLayout {
    let sides = sides(cast);
    let visitors = sides.each_ref().map(|side| visitors(cast, side));
    let n_rows = sides[0].len().max(sides[1].len());
    let n_seats = visitors[0].len().max(visitors[1].len());
    let is_compared = room.n_systems > 1;
    let is_crowded = room.is_narrow && (n_rows > 2 || n_seats > 1 || room.has_meter);
    let is_lane = is_compared || is_crowded || !room.has_triangle;
    let (geometry, triangle) = match (room.is_narrow, is_lane) {
        (false, false) => (&WIDE, (TRIANGLE.0, 0.0)),
        (false, true) => (&WIDE_LANE, (0.0, 0.0)),
        (true, false) => (&NARROW, (0.0, TRIANGLE.1)),
        (true, true) => (&NARROW, (0.0, 0.0)),
    };
    let (width, full_height) = match (room.is_narrow, is_compared) {
        (false, false) => (688.0, 296.0),
        (false, true) => (688.0, 316.0),
        (true, false) => (390.0, 260.0),
        (true, true) => (390.0, 296.0),
    };
    let top = if is_compared || is_crowded && room.has_triangle { BAND_HEIGHT } else { 0.0 };
    let has_counts = usize::from(cast.n_servers) > MESH_MAX && !is_compared;
    let below = FOOTER_HEIGHT * f64::from(u8::from(room.has_meter) + u8::from(has_counts)) + triangle.1;
    let rift_label = if is_compared { 0.0 } else { 24.0 };
    let needed = (geometry.seat_height_min * n_seats as f64).max(rift_label + 30.0 * n_rows as f64);
    let height = (full_height / room.n_systems as f64 - top - below).max(needed).floor();
    let middle = (width - triangle.0) / 2.0;
    let mut layout = ClusterLayout {
        style: PictureStyle::Sides,
        size: (width, top + height + below),
        is_narrow: room.is_narrow,
        is_lane,
        server_names: SERVER_NAMES,
        ..ClusterLayout::default()
    };
    let ends = [(middle, top + rift_label + 6.0), (middle, top + height - 6.0)];
    layout.rifts.push(Rift { ends, sides, label: (!is_compared).then_some((middle, top + 14.0)) });
    place_servers(&mut layout, geometry, cast.n_servers, is_compared);
    for (side, edge) in Edge::BOTH.into_iter().enumerate() {
        let area = Rect::new(
            (edge.away(middle, middle - geometry.seat_width / 2.0 - 1.0), top + height / 2.0),
            (geometry.seat_width, height),
        );
        for (nth, &client) in visitors[side].iter().enumerate() {
            let Some(server) = cast.server_of(client).filter(|server| layout.rifts[0].sides[side].contains(server))
            else {
                continue;
            };
            let port = layout.seat(client, cell(area, nth, visitors[side].len()), edge);
            let outer = edge.away(middle, geometry.inner + geometry.server_width);
            let curve = elbow(port, edge.away(outer, 8.0), (outer, layout.servers[usize::from(server)].centre.1));
            layout.add_link(Client(client), Server(server), curve, false);
        }
    }
    link_servers(&mut layout);
    // One cut link is not yet a partition.
    layout.omit_link_labels();
    layout
}

/// Returns the servers on the left and on the right. Without a partition, the second client's server starts the right side.
fn sides(cast: &Cast) -> [Vec<u8>; 2] {
    if let [first, _, ..] = &cast.groups[..] {
        return [first.clone(), cast.groups[1..].concat()];
    }
    let second = cast.routes.iter().find(|route| cast.clients.get(1) == Some(&route.client) && route.server > 0);
    let split = match second {
        Some(route) if usize::from(cast.n_servers) <= MESH_MAX => route.server,
        _ => first_side_size(cast.n_servers),
    };
    [(0..split).collect(), (split..cast.n_servers).collect()]
}

/// Returns the clients that ever ask one of these servers, in the order of the servers.
fn visitors(cast: &Cast, side: &[u8]) -> Vec<u8> {
    let mut clients = Vec::new();
    for route in side.iter().flat_map(|server| cast.routes.iter().filter(|route| route.server == *server)) {
        if !clients.contains(&route.client) {
            clients.push(route.client);
        }
    }
    clients
}

fn place_servers(layout: &mut ClusterLayout, geometry: &Geometry, n_servers: u8, is_compared: bool) {
    let Rift { ends: [(middle, top), (_, bottom)], sides, .. } = &layout.rifts[0];
    let n_rows = sides[0].len().max(sides[1].len()) as f64;
    // A label needs the room above the first server.
    let top = top + if is_compared { 2.0 } else { 12.0 };
    let gap = ((bottom - top) / n_rows - 34.0).clamp(4.0, 22.0);
    let height = ((bottom - top + gap) / n_rows - gap).min(if layout.is_narrow { 50.0 } else { 60.0 });
    let pitch = ((bottom - top - height) / (n_rows - 1.0).max(1.0)).min(height + 80.0);
    let size = (geometry.server_width, height);
    layout.servers = vec![Rect::new((0.0, 0.0), size); usize::from(n_servers)];
    for (edge, side) in Edge::BOTH.into_iter().zip(sides) {
        let x = edge.away(*middle, geometry.inner + size.0 / 2.0);
        for (nth, &server) in side.iter().enumerate() {
            let y = top.midpoint(*bottom) + pitch * (nth as f64 - (side.len() - 1) as f64 / 2.0);
            layout.servers[usize::from(server)].centre = (x, y);
            let has_label = !is_compared && pitch - height >= 17.0;
            layout.label_spots.push((Anchor::Server(server), has_label.then_some((x, y - height / 2.0 - 8.0))));
        }
    }
}

fn link_servers(layout: &mut ClusterLayout) {
    let middle = layout.rifts[0].ends[0].0;
    let servers = layout.servers.clone();
    let inner = |rect: Rect| (if rect.centre.0 < middle { rect.right() } else { rect.left() }, rect.centre.1);
    let is_quiet = servers.len() > MESH_MAX;
    if is_quiet {
        let hub = (middle, servers.iter().map(|rect| rect.centre.1).sum::<f64>() / servers.len() as f64);
        layout.stems =
            servers.iter().map(|rect| curve_path(elbow(inner(*rect), inner(*rect).0.midpoint(middle), hub))).collect();
    }
    for (one, &from) in (0..).zip(&servers) {
        for (other, &to) in (0..).zip(&servers).skip(usize::from(one) + 1) {
            let is_across = (from.centre.0 < middle) != (to.centre.0 < middle);
            let curve = if is_across {
                straight(inner(from), inner(to))
            } else if is_quiet {
                elbow(inner(from), middle, inner(to))
            } else {
                straight(from.edge_towards(to.centre), to.edge_towards(from.centre))
            };
            layout.links.push(LinkCurve { is_quiet, ..LinkCurve::new(Server(one), Server(other), curve) });
        }
    }
}
