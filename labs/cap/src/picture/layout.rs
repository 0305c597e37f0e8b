//! The places of the servers, their links and the fault line. Compared systems are stacked as lanes. A unit is a pixel.

use faultline_model::sim::scenario::Links;
use faultline_model::units::ids::Endpoint;
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::{BAND_HEIGHT, ClusterLayout, LinkCurve, PictureStyle};
use faultline_viz::cluster::rift::Rift;
use faultline_viz::cluster::view_model::Participant::Server;
use faultline_viz::shapes::{Point, Rect, bezier_point};

use super::seating::{self, Seats};
use crate::settings::{Movable, SERVER_NAMES, Split, first_side_size};

/// The share of its control points' height that an arch reaches.
const ARCH_SHARE: f64 = 0.75;
/// The least room between two servers, unless they would get narrower than [`SERVER_WIDTH_MIN`].
const GAP_MIN: f64 = 24.0;
const SERVER_WIDTH_MIN: f64 = 24.0;
/// Any higher, a server's label would cover the heading of its side.
const LABEL_Y_MIN: f64 = 42.0;
/// A lane's servers, and the room above and below them.
const LANE_SERVER: Point = (62.0, 44.0);
const LANE_SKY: f64 = 19.0;
const LANE_GROUND: f64 = 13.0;

/// The sizes of a picture of one system.
#[derive(Clone, Copy)]
pub struct Geometry {
    pub size: Point,
    /// The room at both ends of the row together.
    margins: f64,
    server: Point,
    /// The top of the servers.
    top: f64,
    pub seats: Seats,
}

const WIDE: Geometry = Geometry {
    size: (688.0, 284.0),
    margins: 70.0,
    server: (76.0, 64.0),
    top: 66.0,
    seats: Seats { cable: 14.0, radius: 26.0, bubble: (136.0, 52.0), font_size: 16.0 },
};
const NARROW: Geometry = Geometry {
    size: (390.0, 240.0),
    margins: 14.0,
    server: (62.0, 52.0),
    top: 46.0,
    seats: Seats { cable: 10.0, radius: 21.0, bubble: (112.0, 50.0), font_size: 15.0 },
};
/// The three acts have no labels under their bubbles, and so have more room.
const WIDE_ACTS: Geometry = Geometry {
    server: (76.0, 68.0),
    top: 70.0,
    seats: Seats { cable: 22.0, bubble: (136.0, 58.0), ..WIDE.seats },
    ..WIDE
};
const NARROW_ACTS: Geometry = Geometry {
    server: (62.0, 54.0),
    top: 52.0,
    seats: Seats { cable: 20.0, bubble: (112.0, 56.0), ..NARROW.seats },
    ..NARROW
};

/// What a picture is drawn in.
#[derive(Clone, Copy)]
pub struct Frame {
    n_systems: usize,
    is_narrow: bool,
    geometry: Geometry,
    /// What is being dragged, and where the pointer has taken it.
    pub held: Option<(Movable, f64)>,
}

impl Frame {
    pub fn new(n_systems: usize, is_narrow: bool) -> Frame {
        Frame { n_systems, is_narrow, geometry: if is_narrow { NARROW } else { WIDE }, held: None }
    }
}

/// Lays out a single system.
pub fn plain_layout(cast: &Cast, is_narrow: bool) -> ClusterLayout {
    cluster_layout(cast, Frame::new(1, is_narrow))
}

/// Lays out the three acts, in which no single link can be cut.
pub fn acts_layout(split: Split, nodes: u8, is_narrow: bool, held: Option<(Movable, f64)>) -> ClusterLayout {
    let groups = vec![(0..split.cut).collect(), (split.cut..nodes).collect()];
    let cast = Cast { groups, ..Cast::live(nodes, &split.homes) };
    let geometry = if is_narrow { NARROW_ACTS } else { WIDE_ACTS };

    let mut layout = cluster_layout(&cast, Frame { geometry, held, ..Frame::new(1, is_narrow) });
    layout.links.iter_mut().for_each(|link| link.can_partition = false);
    for (anchor, spot) in &mut layout.label_spots {
        *spot = spot.filter(|_| !matches!(anchor, Anchor::Client(_)));
    }
    layout
}

/// Lays out one of the systems.
pub fn cluster_layout(cast: &Cast, frame: Frame) -> ClusterLayout {
    let (row, cuts) = row_and_cuts(cast);
    let mut layout = ClusterLayout {
        style: PictureStyle::Sides,
        is_narrow: frame.is_narrow,
        is_lane: frame.n_systems > 1,
        has_rings: frame.n_systems == 1,
        server_names: SERVER_NAMES,
        ..ClusterLayout::default()
    };

    if layout.is_lane {
        place_lane(&mut layout, cast, &row, cuts[0], frame);
        add_rifts(&mut layout, &row, cuts[0], None);
        seating::seat_at_ends(&mut layout, cast, &row[..cuts[0]]);
    } else {
        let Geometry { size, margins, server, top, seats } = frame.geometry;
        layout.size = (size.0.max(seating::least_width(cast)), size.1);
        let width = layout.size.0 - margins - 12.0 * (row.len() as f64 - 3.0).max(0.0);
        place_servers(&mut layout, &row, width, server, top);
        add_rifts(&mut layout, &row, cuts[0], frame.held);
        seating::seat_below(&mut layout, cast, &cuts, seats, frame.held);
    }

    link_servers(&mut layout, &row, cuts[0]);
    // One cut link is not yet a partition.
    layout.omit_link_labels();
    layout
}

/// Returns the servers from left to right, and how many are left of each line of the run's first partition. Without a
/// partition, the line is where the scissors would cut.
fn row_and_cuts(cast: &Cast) -> (Vec<u8>, Vec<usize>) {
    let mut groups = cast.groups.clone();
    groups.sort_unstable();
    let row = groups.concat();
    if groups.len() > 1 {
        return (row, (1..groups.len()).map(|nth| groups[..nth].concat().len()).collect());
    }

    let second = cast.routes.iter().find(|route| cast.clients.get(1) == Some(&route.client) && route.server > 0);
    let cut = second.filter(|_| cast.n_servers <= 3).map_or(first_side_size(cast.n_servers), |route| route.server);
    (row, vec![cut.into()])
}

/// Sizes a lane, and puts its servers between the clients at its ends.
fn place_lane(layout: &mut ClusterLayout, cast: &Cast, row: &[u8], cut: usize, frame: Frame) {
    let (width, shared_height) = if frame.is_narrow { (390.0, 296.0) } else { (688.0, 316.0) };
    let (seat_width, seats_height) = seating::end_size(cast, &row[..cut], frame.is_narrow);
    let least_height = seats_height.max(LANE_SKY + LANE_SERVER.1 + LANE_GROUND);
    let height = (shared_height / frame.n_systems as f64 - BAND_HEIGHT).max(least_height).floor();
    layout.size = (width, BAND_HEIGHT + height);

    let top = BAND_HEIGHT + LANE_SKY + (height - LANE_SKY - LANE_SERVER.1 - LANE_GROUND) * 0.55;
    place_servers(layout, row, width - 2.0 * seat_width, LANE_SERVER, top.floor());
}

/// Spaces the servers evenly over a `width` in the middle of the picture.
fn place_servers(layout: &mut ClusterLayout, row: &[u8], width: f64, size_max: Point, top: f64) {
    let pitch = width / row.len().max(3) as f64;
    let size = (size_max.0.min(pitch - GAP_MIN).max(SERVER_WIDTH_MIN).floor(), size_max.1);
    let label_y = if layout.is_lane { top - 13.0 } else { (top - 13.0).max(LABEL_Y_MIN) };

    layout.servers = vec![Rect::new((0.0, 0.0), size); row.len()];
    for (nth, &server) in row.iter().enumerate() {
        let x = (layout.size.0 / 2.0 + (nth as f64 - (row.len() - 1) as f64 / 2.0) * pitch).round();
        layout.servers[usize::from(server)].centre = (x, top + size.1 / 2.0);
        layout.label_spots.push((Anchor::Server(server), Some((x, label_y))));
    }
}

/// Adds a rift to each gap of the row, and the scissors to the one after `cut` servers.
fn add_rifts(layout: &mut ClusterLayout, row: &[u8], cut: usize, held: Option<(Movable, f64)>) {
    for gap in 1..row.len() {
        let [before, after] = [row[gap - 1], row[gap]].map(|server| layout.servers[usize::from(server)]);
        let mut x = before.right().midpoint(after.left());

        // A held line leans towards the pointer but stays in its gap, so that it never runs through a server.
        if let Some((Movable::FaultLine, pointer)) = held.filter(|_| gap == cut) {
            let play = (after.left() - x - 16.0).max(3.0);
            x += play * ((pointer - x) / play).tanh();
        }

        let sides = [row[..gap].to_vec(), row[gap..].to_vec()];
        let label = (!layout.is_lane).then_some((x, 13.0));
        let ends = [(x, before.top() - 20.0), (x, before.bottom() + 20.0)];
        let foot_y = if layout.is_lane { before.centre.1 } else { before.bottom() + 11.0 };
        layout.rifts.push(Rift { ends, sides, label, foot: Some((x, foot_y)) });
        if gap == cut {
            layout.partition_knob = Some((x, before.centre.1));
        }
    }

    let sides = [&row[..cut], &row[cut..]].map(|side| side.iter().copied().map(Endpoint::Replica).collect());
    layout.partition_links = Some(Links::Between(sides.into()));
}

/// Links every two servers with an arch. A longer one rises higher and starts further out, so that they nest.
fn link_servers(layout: &mut ClusterLayout, row: &[u8], cut: usize) {
    let longest = (row.len() - 1) as f64;
    let first = layout.servers[0];
    let headroom = if layout.is_lane { BAND_HEIGHT + 4.0 } else { 14.0 };

    for (left, &from) in row.iter().enumerate() {
        for (right, &to) in row.iter().enumerate().skip(left + 1) {
            let span = (right - left) as f64;
            let inset = first.size.0 * 0.3 * (longest - span) / (longest - 1.0).max(1.0);
            let start = layout.servers[usize::from(from)].centre.0 + inset;
            let end = layout.servers[usize::from(to)].centre.0 - inset;

            let y = first.top() - (first.top() - headroom) * (span / longest).powf(0.9) / ARCH_SHARE;
            let lean = (end - start) * 0.16;
            let curve = [(start, first.top()), (start + lean, y), (end - lean, y), (end, first.top())];

            // A lost message falls at its link's mark, which is to be in the fault line.
            let crosses = left < cut && cut <= right;
            let mark_at = if crosses { crossing(curve, layout.rifts[cut - 1].ends[0].0) } else { 0.5 };
            layout.links.push(LinkCurve { mark_at, ..LinkCurve::new(Server(from), Server(to), curve) });
        }
    }
}

/// Returns the parameter at which a curve that runs from left to right passes `x`.
fn crossing(curve: [Point; 4], x: f64) -> f64 {
    (1..50).map(|step| f64::from(step) / 50.0).find(|t| bezier_point(curve, *t).0 >= x).unwrap_or(0.5)
}
