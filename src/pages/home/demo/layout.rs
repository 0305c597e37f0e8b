//! Positions of the demo's clients, servers and links, in a wide layout and a tall one for phones.

use super::scenario::SERVERS;
use crate::viz::cluster::layout::{Bubble, ClientSlot, ClusterLayout};
use crate::viz::cluster::view_model::Participant;
use crate::viz::shapes::Rect;

/// Returns the demo's layout. In the narrow one, Ana is above and Ben below.
pub fn demo_layout(is_narrow: bool) -> ClusterLayout {
    let wide = |x: f64| {
        let bubble = Bubble::new((x - 84.0, 142.0), (168.0, 78.0), 25.0, (x, 235.0));
        Some(ClientSlot { at: (x, 286.0), scale: 1.12, bubble })
    };
    let tall = |y: f64| {
        let bubble = Bubble::new((252.0, y - 30.0), (130.0, 60.0), 19.0, (239.0, y));
        Some(ClientSlot { at: (195.0, y), scale: 0.8, bubble })
    };
    let (size, clients, ports) = if is_narrow {
        ((390.0, 428.0), vec![tall(38.0), tall(372.0)], vec![(195.0, 101.0), (195.0, 328.0)])
    } else {
        ((900.0, 548.0), vec![wide(96.0), wide(804.0)], vec![(160.0, 286.0), (740.0, 286.0)])
    };
    let mut layout = ClusterLayout { size, is_narrow, clients, ports, ..ClusterLayout::default() };
    for server in 0..SERVERS {
        let offset = f64::from(server) - f64::from(SERVERS - 1) / 2.0;
        let rect = if is_narrow {
            Rect::new((195.0 + 124.0 * offset, 219.0), (112.0, 80.0))
        } else {
            Rect::new((450.0, 272.0 + 146.0 * offset), (180.0, 106.0))
        };
        layout.servers.push(rect);
        for (client, port) in (0..).zip(layout.ports.clone()) {
            let curve = if is_narrow {
                let end = (rect.centre.0, if client == 0 { rect.top() } else { rect.bottom() });
                let bend = (end.1 - port.1) * 0.55;
                [port, (port.0, port.1 + bend), (end.0, end.1 - bend), end]
            } else {
                let end = (if client == 0 { rect.left() } else { rect.right() }, rect.centre.1);
                let bend = (end.0 - port.0) * 0.5;
                [port, (port.0 + bend, port.1), (end.0 - bend, end.1), end]
            };
            layout.add_link(Participant::Client(client), Participant::Server(server), curve, false);
        }
    }
    layout
}
