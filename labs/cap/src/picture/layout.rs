//! The CAP lab's picture: servers on the two sides of a partition, with each client beside its server. Compared systems
//! are stacked as lanes. A unit is a pixel.

use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::{BAND_HEIGHT, ClusterLayout, LinkCurve, PictureStyle, elbow, straight};
use faultline_viz::cluster::rift::Rift;
use faultline_viz::cluster::seats::{BELOW_HEIGHT, BESIDE_HEIGHT, Edge, cell};
use faultline_viz::cluster::view_model::Participant::{Client, Server};
use faultline_viz::shapes::{Point, Rect, curve_path};

use crate::settings::first_side_size;

/// The servers are numbered, so that A and C mean only availability and consistency.
pub const SERVER_NAMES: &[&str] = &["S1", "S2", "S3", "S4", "S5", "S6", "S7"];
/// The width of the C/A/P triangle beside a system, and its height below one.
pub const TRIANGLE: Point = (200.0, 80.0);
/// The height of a bar, or of the majority counts, under the servers.
pub const FOOTER_HEIGHT: f64 = 20.0;
/// With more servers, each side shares one link to the other.
pub const MESH_MAX: usize = 3;
/// The room above the rift for its label.
const RIFT_LABEL_HEIGHT: f64 = 24.0;
/// The least height of a row of servers.
const ROW_HEIGHT_MIN: f64 = 30.0;
/// The least room between two servers that fits a label.
const LABEL_HEIGHT: f64 = 17.0;

/// What a system's picture must make room for.
#[derive(Clone, Copy)]
pub struct PictureNeeds {
    pub n_systems: usize,
    pub is_narrow: bool,
    pub has_triangle: bool,
    /// Whether there is a bar of payouts or waits.
    pub has_meter: bool,
}

impl PictureNeeds {
    fn is_compared(self) -> bool {
        self.n_systems > 1
    }

    /// Returns the width of the picture, and the height that its systems share.
    fn size(self) -> Point {
        match (self.is_narrow, self.is_compared()) {
            (false, false) => (688.0, 296.0),
            (false, true) => (688.0, 316.0),
            (true, false) => (390.0, 260.0),
            (true, true) => (390.0, 296.0),
        }
    }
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
    cluster_layout(cast, PictureNeeds { n_systems: 1, is_narrow, has_triangle: false, has_meter: false })
}

/// Lays out one of the systems.
pub fn cluster_layout(cast: &Cast, needs: PictureNeeds) -> ClusterLayout {
    let sides = sides(cast);
    let visitors = sides.each_ref().map(|side| visitors(cast, side));
    let n_rows = sides[0].len().max(sides[1].len());
    let n_seats = visitors[0].len().max(visitors[1].len());
    let area = ClusterArea::new(needs, cast.n_servers, n_rows, n_seats);

    let mut layout = ClusterLayout {
        style: PictureStyle::Sides,
        size: (area.width, area.top + area.height + area.footer),
        is_narrow: needs.is_narrow,
        is_lane: area.is_lane,
        server_names: SERVER_NAMES,
        ..ClusterLayout::default()
    };
    layout.rifts.push(area.rift(sides, needs.is_compared()));
    place_servers(&mut layout, area.geometry, cast.n_servers, needs.is_compared());
    seat_clients(&mut layout, &area, cast, &visitors);
    link_servers(&mut layout);

    // One cut link is not yet a partition.
    layout.omit_link_labels();
    layout
}

/// The part of a system's picture that is left for its servers and clients.
struct ClusterArea {
    geometry: &'static Geometry,
    /// Whether the system is drawn without a full triangle.
    is_lane: bool,
    /// The width of the whole picture.
    width: f64,
    /// The position of the rift.
    middle: f64,
    /// The height of the title band above, or 0 without one.
    top: f64,
    height: f64,
    /// The height of what follows: the bar, the majority counts and a narrow picture's triangle.
    footer: f64,
    /// The room above the rift for its label, or 0 without one.
    rift_label: f64,
}

impl ClusterArea {
    /// `n_rows` and `n_seats` are the most servers and the most clients on one side.
    fn new(needs: PictureNeeds, n_servers: u8, n_rows: usize, n_seats: usize) -> ClusterArea {
        let is_compared = needs.is_compared();
        let is_crowded = needs.is_narrow && (n_rows > 2 || n_seats > 1 || needs.has_meter);
        // A lane has no full triangle. If it has one at all, that is folded into its title band.
        let is_lane = is_compared || is_crowded || !needs.has_triangle;
        let geometry = match (needs.is_narrow, is_lane) {
            (true, _) => &NARROW,
            (false, true) => &WIDE_LANE,
            (false, false) => &WIDE,
        };

        let triangle_beside = if !is_lane && !needs.is_narrow { TRIANGLE.0 } else { 0.0 };
        let triangle_below = if !is_lane && needs.is_narrow { TRIANGLE.1 } else { 0.0 };
        let folds_triangle = is_crowded && needs.has_triangle;
        let has_band = is_compared || folds_triangle;
        let top = if has_band { BAND_HEIGHT } else { 0.0 };
        let has_counts = usize::from(n_servers) > MESH_MAX && !is_compared;
        let footer = FOOTER_HEIGHT * f64::from(u8::from(needs.has_meter) + u8::from(has_counts)) + triangle_below;

        let (width, shared_height) = needs.size();
        let rift_label = if is_compared { 0.0 } else { RIFT_LABEL_HEIGHT };
        let min_height = (geometry.seat_height_min * n_seats as f64).max(rift_label + ROW_HEIGHT_MIN * n_rows as f64);
        let height = (shared_height / needs.n_systems as f64 - top - footer).max(min_height).floor();
        let middle = (width - triangle_beside) / 2.0;
        ClusterArea { geometry, is_lane, width, middle, top, height, footer, rift_label }
    }

    fn rift(&self, sides: [Vec<u8>; 2], is_compared: bool) -> Rift {
        let ClusterArea { middle, top, height, rift_label, .. } = *self;
        let ends = [(middle, top + rift_label + 6.0), (middle, top + height - 6.0)];
        Rift { ends, sides, label: (!is_compared).then_some((middle, top + 14.0)) }
    }

    /// Returns the area that the clients of one side share.
    fn seats(&self, edge: Edge) -> Rect {
        let ClusterArea { geometry, middle, top, height, .. } = *self;
        let x = edge.away(middle, middle - geometry.seat_width / 2.0 - 1.0);
        Rect::new((x, top + height / 2.0), (geometry.seat_width, height))
    }
}

/// Seats each client on the side of its current server, and links the two.
fn seat_clients(layout: &mut ClusterLayout, area: &ClusterArea, cast: &Cast, visitors: &[Vec<u8>; 2]) {
    for (side, edge) in Edge::BOTH.into_iter().enumerate() {
        let seats = area.seats(edge);
        let outer = edge.away(area.middle, area.geometry.inner + area.geometry.server_width);

        for (nth, &client) in visitors[side].iter().enumerate() {
            let Some(server) = cast.server_of(client) else { continue };
            if !layout.rifts[0].sides[side].contains(&server) {
                continue;
            }
            let port = layout.seat(client, cell(seats, nth, visitors[side].len()), edge);
            let end = (outer, layout.servers[usize::from(server)].centre.1);
            layout.add_link(Client(client), Server(server), elbow(port, edge.away(outer, 8.0), end), false);
        }
    }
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
    let has_label = !is_compared && pitch - height >= LABEL_HEIGHT;

    let size = (geometry.server_width, height);
    layout.servers = vec![Rect::new((0.0, 0.0), size); usize::from(n_servers)];
    for (edge, side) in Edge::BOTH.into_iter().zip(sides) {
        let x = edge.away(*middle, geometry.inner + size.0 / 2.0);
        for (nth, &server) in side.iter().enumerate() {
            let y = top.midpoint(*bottom) + pitch * (nth as f64 - (side.len() - 1) as f64 / 2.0);
            layout.servers[usize::from(server)].centre = (x, y);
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
