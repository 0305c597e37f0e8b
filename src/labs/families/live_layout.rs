//! The layout of one design in the live run: Ana above A, Ben below B, and C to the right.

use super::workload::FALLBACK;
use crate::lab_kit::live::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::Point;

/// Returns the layout. `uses_fallback` says whether Ana and Ben are sending their requests to C.
pub fn cluster_layout(uses_fallback: [bool; 2], is_narrow: bool) -> ClusterLayout {
    // Each measure is given for the wide and the narrow layout.
    let pick = |wide: f64, narrow: f64| if is_narrow { narrow } else { wide };
    let (width, height) = (pick(285.0, 130.0), pick(336.0, 236.0));
    let size = (pick(118.0, 56.0), pick(52.0, 34.0));
    let (left, right, middle) = (pick(68.0, 33.0), pick(216.0, 96.0), height / 2.0);
    let offset = pick(56.0, 38.0);
    let servers =
        [(left, middle - offset), (left, middle + offset), (right, middle)].map(|centre| Rect::new(centre, size));
    let [a, b, c] = servers;
    let client = |y: f64| {
        let (corner, size) = ((pick(92.0, 42.0), y - pick(24.0, 18.0)), (pick(132.0, 85.0), pick(48.0, 38.0)));
        let bubble = Bubble::new(corner, size, pick(16.5, 14.0), (corner.0 - pick(10.0, 5.0), y));
        Some(ClientSlot { at: (pick(40.0, 19.0), y), scale: pick(0.6, 0.42), bubble })
    };
    let top = pick(30.0, 21.0);
    let mut layout = ClusterLayout {
        size: (width, height),
        is_narrow,
        n_cards: 1,
        clients: vec![client(top), client(height - top)],
        servers: servers.to_vec(),
        ..ClusterLayout::default()
    };
    let straight = |from: Point, to: Point| {
        [0.0, 0.33, 0.67, 1.0].map(|t| (from.0 + (to.0 - from.0) * t, from.1 + (to.1 - from.1) * t))
    };
    let [server_a, server_b, server_c] = [0, 1, FALLBACK].map(Participant::Server);
    layout.add_link(server_a, server_b, straight((left, a.bottom()), (left, b.top())), true);
    layout.add_link(server_a, server_c, straight((a.right(), a.centre.1), (right - size.0 / 4.0, c.top())), true);
    layout.add_link(server_b, server_c, straight((b.right(), b.centre.1), (right - size.0 / 4.0, c.bottom())), true);
    let edge = top + pick(24.0, 20.0);
    for (client, from_y, own_y, fallback_y) in [(0, edge, a.top(), c.top()), (1, height - edge, b.bottom(), c.bottom())]
    {
        let (server, x, y) = match uses_fallback[usize::from(client)] {
            true => (FALLBACK, right + pick(0.0, 12.0), fallback_y),
            false => (client, a.right() - pick(18.0, 8.0), own_y),
        };
        let from_x = if server == FALLBACK { x - pick(14.0, 0.0) } else { x };
        layout.add_link(
            Participant::Client(client),
            Participant::Server(server),
            straight((from_x, from_y), (x, y)),
            false,
        );
    }
    // The table names what happens where the pictures are too small for labels.
    let spot = |y: f64| (!is_narrow).then_some((width - 66.0, y));
    layout.label_spots = vec![(Anchor::Client(0), spot(edge + 22.0)), (Anchor::Client(1), spot(height - edge - 22.0))];
    layout.label_spots.extend((0..3).flat_map(|nth| [(Anchor::Link(nth.into()), None), (Anchor::Server(nth), None)]));
    layout
}
