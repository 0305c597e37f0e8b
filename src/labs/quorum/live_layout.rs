//! The layout of the quorum lab's live run: Ana on one side, Ben on the other, and the replicas between them.

use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::{Point, bezier_point};

/// Returns the layout for `n` replicas. Each has two links, Ana's first.
pub fn cluster_layout(n: u8, is_narrow: bool) -> ClusterLayout {
    let mut layout = if is_narrow { upright(n) } else { wide(n) };
    layout.n_cards = 1;
    let n_links = layout.links.len();
    for link in 0..n_links {
        let spot = match is_narrow {
            true => (318.0, if link % 2 == 0 { 50.0 } else { 250.0 }),
            // Outside the client's fan of links, so that the label hides none of them.
            false => {
                let is_upper = link / 2 * 2 + 2 < n_links - link / 2 * 2;
                let outermost = if is_upper { link % 2 } else { n_links - 2 + link % 2 };
                let (x, y) = bezier_point(layout.links[outermost].curve, 0.5);
                (x + if link % 2 == 0 { -14.0 } else { 14.0 }, if is_upper { y - 64.0 } else { y + 64.0 })
            }
        };
        layout.label_spots.push((Anchor::Link(link), Some(spot)));
    }
    layout
}

fn wide(n: u8) -> ClusterLayout {
    let step = (380.0 / f64::from(n)).min(122.0);
    let height = (step * 0.78).min(86.0);
    let client = |x: f64| {
        let bubble = Bubble::new((x - 75.0, 70.0), (150.0, 72.0), 23.0, (x, 156.0));
        Some(ClientSlot { at: (x, 210.0), scale: 1.15, bubble })
    };
    let mut layout = ClusterLayout {
        size: (856.0, 400.0),
        clients: vec![client(90.0), client(766.0)],
        ports: vec![(154.0, 210.0), (702.0, 210.0)],
        ..ClusterLayout::default()
    };
    for server in 0..n {
        let y = 196.0 + offset(server, n) * step;
        let ana = [(154.0, 210.0), (225.0, 210.0 + (y - 210.0) / 4.0), (239.0, y), (340.0, y)];
        add_server(&mut layout, Rect::new((428.0, y), (176.0, height)), [ana, ana.map(|(x, y)| (856.0 - x, y))]);
    }
    layout
}

fn upright(n: u8) -> ClusterLayout {
    let step = (378.0 / f64::from(n)).min(126.0);
    let width = step * if n <= 3 { 0.86 } else { 0.88 };
    let client = |y: f64| {
        let bubble = Bubble::new((84.0, y - 26.0), (122.0, 50.0), 17.0, (72.0, y));
        Some(ClientSlot { at: (42.0, y), scale: 0.7, bubble })
    };
    let mut layout = ClusterLayout {
        is_narrow: true,
        size: (390.0, 300.0),
        clients: vec![client(36.0), client(264.0)],
        ports: vec![(236.0, 34.0), (236.0, 266.0)],
        stems: "M206 34H236M206 266H236",
        label_spots: vec![(Anchor::Client(0), Some((320.0, 20.0))), (Anchor::Client(1), Some((320.0, 280.0)))],
        ..ClusterLayout::default()
    };
    for server in 0..n {
        let x = 195.0 + offset(server, n) * step;
        let ana = [(236.0, 34.0), (250.0, 96.0), (x, 74.0), (x, 119.0)];
        add_server(&mut layout, Rect::new((x, 150.0), (width, 62.0)), [ana, ana.map(|(x, y)| (x, 300.0 - y))]);
        // Below the R tag.
        layout.label_spots.push((Anchor::Server(server), Some((x, 207.0))));
    }
    layout
}

/// Returns a replica's distance from the middle of the row, in steps.
fn offset(server: u8, n: u8) -> f64 {
    f64::from(server) - f64::from(n - 1) / 2.0
}

/// Adds a replica with its links to Ana and Ben.
fn add_server(layout: &mut ClusterLayout, rect: Rect, curves: [[Point; 4]; 2]) {
    let server = Participant::Server(layout.servers.len() as u8);
    layout.servers.push(rect);
    for (client, curve) in (0..).zip(curves) {
        layout.add_link(Participant::Client(client), server, curve, true);
    }
}
