//! Positions of the demo's clients, servers and links, in a wide layout and a tall one for phones.

use super::scenario::SERVERS;
use crate::viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
use crate::viz::cluster::view_model::Participant;
use crate::viz::shapes::Rect;

/// Returns the demo's layout. In the narrow one, Ana is above and Ben below.
pub fn demo_layout(is_narrow: bool) -> ClusterLayout {
    let mut layout = if is_narrow { narrow_clients() } else { wide_clients() };
    let can_partition = false;
    for server in 0..SERVERS {
        let rect = server_rect(server, is_narrow);
        layout.servers.push(rect);

        for (client, port) in (0..).zip(layout.ports.clone()) {
            let curve = if is_narrow { vertical_link(client, port, rect) } else { horizontal_link(client, port, rect) };
            layout.add_link(Participant::Client(client), Participant::Server(server), curve, can_partition);
        }
    }
    layout
}

/// Returns the narrow layout, without its servers and links.
fn narrow_clients() -> ClusterLayout {
    let client = |y: f64| {
        let bubble = Bubble::new((252.0, y - 30.0), (130.0, 60.0), 19.0, (239.0, y));
        Some(ClientSlot { at: (195.0, y), scale: 0.8, bubble })
    };
    ClusterLayout {
        size: (390.0, 428.0),
        is_narrow: true,
        clients: vec![client(38.0), client(372.0)],
        ports: vec![(195.0, 101.0), (195.0, 328.0)],
        ..ClusterLayout::default()
    }
}

/// Returns the wide layout, without its servers and links.
fn wide_clients() -> ClusterLayout {
    let client = |x: f64| {
        let bubble = Bubble::new((x - 84.0, 142.0), (168.0, 78.0), 25.0, (x, 235.0));
        Some(ClientSlot { at: (x, 286.0), scale: 1.12, bubble })
    };
    ClusterLayout {
        size: (900.0, 548.0),
        is_narrow: false,
        clients: vec![client(96.0), client(804.0)],
        ports: vec![(160.0, 286.0), (740.0, 286.0)],
        ..ClusterLayout::default()
    }
}

fn server_rect(server: u8, is_narrow: bool) -> Rect {
    let from_middle = f64::from(server) - f64::from(SERVERS - 1) / 2.0;
    if is_narrow {
        Rect::new((195.0 + 124.0 * from_middle, 219.0), (112.0, 80.0))
    } else {
        Rect::new((450.0, 272.0 + 146.0 * from_middle), (180.0, 106.0))
    }
}

/// Returns the Bézier curve from a client's port to the top or the bottom of a server.
fn vertical_link(client: u8, port: (f64, f64), server: Rect) -> [(f64, f64); 4] {
    let end = (server.centre.0, if client == 0 { server.top() } else { server.bottom() });
    let bend = (end.1 - port.1) * 0.55;
    [port, (port.0, port.1 + bend), (end.0, end.1 - bend), end]
}

/// Returns the Bézier curve from a client's port to the left or the right of a server.
fn horizontal_link(client: u8, port: (f64, f64), server: Rect) -> [(f64, f64); 4] {
    let end = (if client == 0 { server.left() } else { server.right() }, server.centre.1);
    let bend = (end.0 - port.0) * 0.5;
    [port, (port.0 + bend, port.1), (end.0 - bend, end.1), end]
}
