//! Positions of the clients and servers in the CAP lab's live runs: two servers on one side of the partition line, one
//! on the other, and room for the C/A/P diagram.

use faultline_model::scenario::Links;

use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::Point;

/// The servers of a live run are numbered, so that A and C mean only availability and consistency.
pub const SERVER_NAMES: &[&str] = &["S1", "S2", "S3", "S4", "S5", "S6", "S7"];

/// Where the C/A/P diagram is, relative to its cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Arrangement {
    /// To the right of a single system on a wide page.
    Beside,
    Below,
    /// Small and to the right, so that a lesson's figure of two systems fits on a phone.
    Compact,
    /// Close under a single system on a phone.
    Tucked,
}

impl Arrangement {
    pub fn new(n_systems: usize, is_narrow: bool) -> Arrangement {
        match (n_systems, is_narrow) {
            (1, false) => Arrangement::Beside,
            (1, true) => Arrangement::Tucked,
            (2, true) => Arrangement::Compact,
            _ => Arrangement::Below,
        }
    }

    /// Returns the width and height that the diagram adds to a cluster.
    pub fn extra_size(self) -> Point {
        match self {
            Arrangement::Beside => (288.0, 0.0),
            Arrangement::Below => (0.0, 146.0),
            Arrangement::Compact => (126.0, 0.0),
            Arrangement::Tucked => (0.0, 86.0),
        }
    }
}

/// The geometry of a cluster. Pairs list the client on the majority side first.
struct Geometry {
    size: Point,
    /// The two servers of the majority, then the minority's.
    servers: [Point; 3],
    server_size: Point,
    clients: [Point; 2],
    client_scale: f64,
    /// The top-left corner and the size of each speech bubble.
    bubbles: [(Point, Point); 2],
    font_size: f64,
    /// The clients' labels, if there is room. The triangle says the same.
    labels: Option<[Point; 2]>,
    /// The button that partitions the network, on the partition line.
    knob: Point,
}

impl Geometry {
    fn new(arrangement: Arrangement) -> Geometry {
        match arrangement {
            Arrangement::Beside => Geometry {
                size: (568.0, 366.0),
                servers: [(200.0, 94.0), (200.0, 276.0), (372.0, 185.0)],
                server_size: (99.0, 66.0),
                clients: [(62.0, 204.0), (496.0, 204.0)],
                client_scale: 1.0,
                bubbles: [((10.0, 80.0), (126.0, 64.0)), ((430.0, 80.0), (128.0, 64.0))],
                font_size: 20.0,
                labels: Some([(72.0, 58.0), (494.0, 58.0)]),
                knob: (286.0, 334.0),
            },
            Arrangement::Below => Geometry {
                size: (372.0, 174.0),
                servers: [(134.0, 38.0), (134.0, 126.0), (248.0, 92.0)],
                server_size: (70.0, 44.0),
                clients: [(36.0, 100.0), (336.0, 100.0)],
                client_scale: 0.66,
                bubbles: [3.0, 277.0].map(|x| ((x, 8.0), (92.0, 50.0))),
                font_size: 15.5,
                labels: Some([(56.0, 164.0), (316.0, 164.0)]),
                knob: (193.0, 24.0),
            },
            Arrangement::Tucked => Geometry {
                size: (390.0, 164.0),
                servers: [(138.0, 38.0), (138.0, 126.0), (262.0, 90.0)],
                server_size: (72.0, 44.0),
                clients: [(38.0, 102.0), (352.0, 102.0)],
                client_scale: 0.66,
                bubbles: [4.0, 294.0].map(|x| ((x, 10.0), (92.0, 50.0))),
                font_size: 15.5,
                labels: None,
                knob: (202.0, 22.0),
            },
            Arrangement::Compact => Geometry {
                size: (264.0, 148.0),
                servers: [(104.0, 30.0), (104.0, 106.0), (184.0, 76.0)],
                server_size: (48.0, 32.0),
                clients: [(26.0, 80.0), (238.0, 80.0)],
                client_scale: 0.5,
                bubbles: [((2.0, 4.0), (72.0, 42.0)), ((182.0, 4.0), (80.0, 42.0))],
                font_size: 12.5,
                labels: Some([(50.0, 136.0), (208.0, 136.0)]),
                knob: (144.0, 18.0),
            },
        }
    }
}

/// Returns the layout of one system. `partition` holds the links that the partition line crosses.
///
/// Ana uses the first server and Ben the third, which is on its own. With `is_ana_alone` the picture is mirrored: the
/// first server is on its own, and Ben uses the second.
pub fn cluster_layout(n_systems: usize, is_narrow: bool, is_ana_alone: bool, partition: Links) -> ClusterLayout {
    let arrangement = Arrangement::new(n_systems, is_narrow);
    let (geometry, extra) = (Geometry::new(arrangement), arrangement.extra_size());
    let place = |(x, y): Point| (if is_ana_alone { geometry.size.0 - x } else { x }, y);
    let (client_ids, server_ids): ([u8; 2], [u8; 3]) =
        if is_ana_alone { ([1, 0], [1, 2, 0]) } else { ([0, 1], [0, 1, 2]) };
    let mut layout = ClusterLayout {
        size: (geometry.size.0 + extra.0, geometry.size.1 + extra.1),
        is_narrow: arrangement != Arrangement::Beside,
        clients: vec![None; 2],
        servers: vec![Rect::new((0.0, 0.0), geometry.server_size); 3],
        partition_links: Some(partition),
        partition_knob: Some(place(geometry.knob)),
        server_names: SERVER_NAMES,
        // The overlay names the partition, because one cut link is not yet a partition.
        label_spots: (2..5).map(|link| (Anchor::Link(link), None)).collect(),
        n_cards: 1,
        ..ClusterLayout::default()
    };
    for (id, centre) in server_ids.into_iter().zip(geometry.servers) {
        layout.servers[usize::from(id)].centre = place(centre);
        // A small picture has no room for the label of a crash. The triangle names it.
        let below = place((centre.0, centre.1 + geometry.server_size.1 / 2.0 + 15.0));
        layout.label_spots.push((Anchor::Server(id), (arrangement == Arrangement::Beside).then_some(below)));
    }
    let scale = geometry.client_scale;
    for (nth, id) in client_ids.into_iter().enumerate() {
        let (at, ((x, y), size)) = (place(geometry.clients[nth]), geometry.bubbles[nth]);
        let corner = (place((x + size.0 / 2.0, y)).0 - size.0 / 2.0, y);
        let bubble = Bubble::new(corner, size, geometry.font_size, (at.0, at.1 - 47.0 * scale));
        layout.clients[usize::from(id)] = Some(ClientSlot { at, scale, bubble });
        layout.label_spots.push((Anchor::Client(id), geometry.labels.map(|labels| place(labels[nth]))));
    }
    let ([writer, reader], [top, bottom, alone]) =
        (client_ids.map(Participant::Client), server_ids.map(Participant::Server));
    let ([(left, y), (right, _)], (half_width, half_height)) =
        (geometry.clients, (geometry.server_size.0 / 2.0, geometry.server_size.1 / 2.0));
    let [one, two, three] = geometry.servers;
    let (port, entry) = ((left + 36.0 * scale, y + 4.0), (one.0 - half_width + 10.0, one.1 + half_height));
    let curve = [port, (port.0 + 24.0 * scale, port.1), (entry.0 - 4.0, entry.1 + 40.0 * scale), entry];
    layout.add_link(writer, top, curve.map(place), false);
    let across = |from: Point, dy: f64| [(from.0 + half_width, from.1), (three.0 - half_width, three.1 + dy)];
    let straight = [
        (reader, alone, [(right - 36.0 * scale, y + 4.0), (three.0 + half_width, three.1 + 6.0)]),
        (top, bottom, [(one.0 + 6.0, one.1 + half_height), (two.0 + 6.0, two.1 - half_height)]),
        (top, alone, across(one, -0.6 * half_height)),
        (bottom, alone, across(two, 0.6 * half_height)),
    ];
    for (from, to, [start, end]) in straight {
        let along = |third: f64| (start.0 + (end.0 - start.0) * third / 3.0, start.1 + (end.1 - start.1) * third / 3.0);
        layout.add_link(from, to, [0.0, 1.0, 2.0, 3.0].map(along).map(place), from != reader);
    }
    layout
}
