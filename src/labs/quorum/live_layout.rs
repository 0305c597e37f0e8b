//! The layout of the quorum lab's live run: Ana on one side, Ben on the other, and the replicas between them.

use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::Point;

/// Returns the layout for `n` replicas. Each has two links, Ana's first.
pub fn cluster_layout(n: u8, is_narrow: bool) -> ClusterLayout {
    let mut layout = if is_narrow { narrow(n) } else { wide(n) };
    layout.n_cards = 1;
    // A client's cut link does not split the replicas, so it is not labelled as a partition.
    layout.label_spots.extend((0..layout.links.len()).map(|link| (Anchor::Link(link), None)));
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
        if n > 4 {
            // There is no room between the replicas.
            layout.label_spots.push((Anchor::Server(server), None));
        }
    }
    layout
}

fn narrow(n: u8) -> ClusterLayout {
    let (step, height) = if n <= 3 { (74.0, 48.0) } else { (44.0, 34.0) };
    let size = (390.0, (f64::from(n) * step + 12.0).max(232.0));
    let middle = size.1 / 2.0;
    let client = |x: f64| {
        let bubble =
            Bubble::new(((x - 50.0).clamp(4.0, 286.0), middle - 82.0), (100.0, 54.0), 16.5, (x, middle - 17.0));
        Some(ClientSlot { at: (x, middle + 14.0), scale: 0.7, bubble })
    };
    let port = (72.0, middle + 14.0);
    let mut layout = ClusterLayout {
        is_narrow: true,
        is_across: true,
        size,
        clients: vec![client(40.0), client(350.0)],
        ports: vec![port, (390.0 - port.0, port.1)],
        ..ClusterLayout::default()
    };
    for server in 0..n {
        let y = middle - 6.0 + offset(server, n) * step + if n <= 3 { 0.0 } else { 8.0 };
        let ana = [port, (122.0, port.1), (104.0, y), (151.0, y)];
        add_server(&mut layout, Rect::new((195.0, y), (88.0, height)), [ana, ana.map(|(x, y)| (390.0 - x, y))]);
        // Between the replicas, if there is room.
        layout.label_spots.push((Anchor::Server(server), (n <= 3).then_some((195.0, y + height / 2.0 + 10.0))));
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
