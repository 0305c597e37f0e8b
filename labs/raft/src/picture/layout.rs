//! The geometry of the Raft picture: clients on top, the servers in a ring, and the log table beside or below them.

use std::f64::consts::TAU;

use faultline_lab_kit::cluster::{Bubble, ClientSlot, ClusterLayout, Participant, Rect};
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::straight;
use faultline_viz::cluster::routing::route;
use faultline_viz::shapes::{Point, coord};

/// The height of a row of clients on a phone.
const CLIENT_ROW: f64 = 66.0;
/// The height of the table's header, and of its legend in the wide layout.
pub const HEADER: f64 = 20.0;
const LEGEND: f64 = 34.0;

/// The rows of the log table.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct TableArea {
    pub left: f64,
    pub right: f64,
    /// The top of the first row.
    pub top: f64,
    pub row_height: f64,
    /// The x at which the entries begin.
    pub entries_left: f64,
    pub is_narrow: bool,
}

impl TableArea {
    /// Returns the smallest font size, which is 12 px on screen when the picture is at its smallest.
    pub fn small_font(self) -> f64 {
        if self.is_narrow { 13.0 } else { 15.0 }
    }

    pub fn of(layout: &ClusterLayout) -> TableArea {
        let n = layout.servers.len() as f64;
        let is_narrow = layout.is_narrow;
        if is_narrow {
            let row_height = narrow_row_height(n);
            let top = layout.size.1 - 4.0 - n * row_height;
            return TableArea { left: 4.0, right: 386.0, top, row_height, entries_left: 112.0, is_narrow };
        }
        let top = if layout.clients.len() > 2 { 132.0 } else { 62.0 };
        let row_height = ((layout.size.1 - 8.0 - LEGEND - top) / n).min(72.0);
        TableArea { left: 472.0, right: 850.0, top, row_height, entries_left: 588.0, is_narrow }
    }
}

fn narrow_row_height(n_servers: f64) -> f64 {
    // Only three rows have room for a second line, which says what an entry does.
    if n_servers <= 3.0 { 35.0 } else { 17.4 }
}

/// Lays out a cluster. `routes` lists the (client, server) pairs that get a link; at most four clients are drawn.
pub fn cluster_layout(n_servers: u8, n_clients: u8, routes: &[(u8, u8)], is_narrow: bool) -> ClusterLayout {
    let n_clients = n_clients.min(4);
    let mut layout = ClusterLayout { is_narrow, ..ClusterLayout::default() };
    layout.clients = (0..n_clients).map(|client| Some(client_slot(client, is_narrow))).collect();
    if is_narrow {
        // A client's label would cover a server, and its bubble says the same.
        layout.label_spots.extend((0..n_clients).map(|client| (Anchor::Client(client), None)));
    }

    let ring = if is_narrow { ServerRing::narrow(n_servers, n_clients) } else { ServerRing::wide(n_servers) };
    layout.servers = ring.boxes(n_servers);
    let n = f64::from(n_servers);
    layout.size =
        if is_narrow { (390.0, ring.bottom + 49.0 + HEADER + n * narrow_row_height(n)) } else { (856.0, 400.0) };

    link_servers(&mut layout);
    link_clients(&mut layout, routes);
    layout
}

fn client_slot(client: u8, is_narrow: bool) -> ClientSlot {
    let (x, y) = if is_narrow {
        ([24.0, 258.0][usize::from(client % 2)], 24.0 + f64::from(client / 2) * CLIENT_ROW)
    } else {
        ([34.0, 312.0, 520.0, 700.0][usize::from(client)], 34.0)
    };
    let scale = if is_narrow { 0.44 } else { 0.6 };

    let font_size = if is_narrow { 15.5 } else { 18.0 };
    let width = if is_narrow { 102.0 } else { 116.0 };
    let height = font_size * 2.7;
    let left = x + 60.0 * scale;
    let bubble = Bubble::new((left, y - height / 2.0), (width, height), font_size, (left - 7.0, y));
    ClientSlot { at: (x, y), scale, bubble }
}

/// The ellipse on which the servers' centres lie.
struct ServerRing {
    centre_x: f64,
    radius_x: f64,
    /// The y of the highest and of the lowest centre.
    top: f64,
    bottom: f64,
    box_size: Point,
}

impl ServerRing {
    fn wide(n_servers: u8) -> ServerRing {
        let top = if n_servers > 5 { 104.0 } else { 122.0 };
        ServerRing { centre_x: 236.0, radius_x: 172.0, top, bottom: 334.0, box_size: (72.0, 58.0) }
    }

    fn narrow(n_servers: u8, n_clients: u8) -> ServerRing {
        let (top, bottom) = match n_servers {
            6.. => (52.0, 220.0),
            // The two upper servers stay below the clients' names.
            4.. => (46.0, 168.0),
            _ => (38.0, 140.0),
        };
        let second_client_row = if n_clients > 2 { CLIENT_ROW } else { 0.0 };
        ServerRing {
            centre_x: 195.0,
            radius_x: if n_servers > 5 { 156.0 } else { 150.0 },
            top: top + second_client_row,
            bottom: bottom + second_client_row,
            box_size: (56.0, 45.0),
        }
    }

    fn boxes(&self, n_servers: u8) -> Vec<Rect> {
        // The ring spans the same height whether or not a server lies at its very bottom.
        let lowest = -direction(n_servers / 2, n_servers).1;
        let radius_y = (self.bottom - self.top) / (1.0 - lowest);
        let boxes = (0..n_servers).map(|server| {
            let (dx, dy) = direction(server, n_servers);
            Rect::new((self.centre_x + self.radius_x * dx, self.top + radius_y * (1.0 + dy)), self.box_size)
        });
        boxes.collect()
    }
}

/// Links every pair of servers, and puts each server's label below it.
fn link_servers(layout: &mut ClusterLayout) {
    let n_servers = layout.servers.len() as u8;
    for one in 0..n_servers {
        let rect = layout.servers[usize::from(one)];
        let spot = (rect.centre.0, rect.bottom() + if layout.is_narrow { 15.0 } else { 22.0 });
        layout.label_spots.push((Anchor::Server(one), Some(spot)));

        for other in one + 1..n_servers {
            // The cracks show a partition; its label would cover other links.
            layout.label_spots.push((Anchor::Link(layout.links.len()), None));
            let other_rect = layout.servers[usize::from(other)];
            let curve = straight(rect.edge_towards(other_rect.centre), other_rect.edge_towards(rect.centre));
            let can_partition = true;
            layout.add_link(Participant::Server(one), Participant::Server(other), curve, can_partition);
        }
    }
}

/// Links each (client, server) pair of `routes`, around the bubbles and the other servers.
fn link_clients(layout: &mut ClusterLayout, routes: &[(u8, u8)]) {
    let bubbles = layout.clients.iter().flatten().map(|slot| {
        let Bubble { corner, size, .. } = slot.bubble;
        Rect::new((corner.0 + size.0 / 2.0, corner.1 + size.1 / 2.0), size)
    });
    let obstacles: Vec<Rect> = bubbles.chain(layout.servers.iter().copied()).collect();

    for &(client, server) in routes {
        let Some(Some(slot)) = layout.clients.get(usize::from(client)) else { continue };
        let Some(rect) = layout.servers.get(usize::from(server)) else { continue };
        let Bubble { corner, size, .. } = slot.bubble;
        let from = if client % 2 == 0 {
            (corner.0 + size.0, corner.1 + size.1)
        } else {
            (slot.at.0 - 38.0 * slot.scale, slot.at.1 + 14.0)
        };
        let curve = route(Rect::new(from, (0.0, 0.0)), *rect, &obstacles, layout.size);

        layout.label_spots.push((Anchor::Link(layout.links.len()), None));
        layout.ports.push(from);
        layout.stems += &format!("M{} {}H{}", coord(from.0), coord(from.1), coord(slot.at.0));
        let can_partition = false;
        layout.add_link(Participant::Client(client), Participant::Server(server), curve, can_partition);
    }
}

/// Returns the unit vector from the centre of the ring to a server, clockwise from the top.
fn direction(server: u8, n_servers: u8) -> Point {
    let (sin, cos) = (TAU * f64::from(server) / f64::from(n_servers)).sin_cos();
    (sin, -cos)
}

/// Lays out the ring alone, for a recording, which has no logs. It has the wide layout on every screen.
pub fn ring_layout(cast: &Cast, _is_narrow: bool) -> ClusterLayout {
    let routes: Vec<(u8, u8)> = cast.routes.iter().map(|route| (route.client, route.server)).collect();
    let n_clients = cast.clients.last().map_or(0, |last| last + 1);
    let is_narrow = false;
    let mut layout = cluster_layout(cast.n_servers, n_clients, &routes, is_narrow);
    let bubble_ends = layout.clients.iter().flatten().map(|slot| slot.bubble.corner.0 + slot.bubble.size.0 + 4.0);
    layout.size.0 = bubble_ends.fold(TableArea::of(&layout).left, f64::max);
    layout
}

#[cfg(test)]
mod tests {
    use faultline_viz::shapes::bezier_point;

    use super::*;

    #[test]
    fn a_clients_link_crosses_no_other_server() {
        for (n, is_narrow) in [(3, false), (3, true), (5, false), (5, true)] {
            for (client, server) in (0..2).flat_map(|client| (0..n).map(move |server| (client, server))) {
                let layout = cluster_layout(n, 2, &[(client, server)], is_narrow);
                let curve = layout.links.last().expect("the client's link").curve;
                let points = (1..40).map(|step| Rect::new(bezier_point(curve, f64::from(step) / 40.0), (0.0, 0.0)));
                let is_crossed = |other: &u8| {
                    points.clone().any(|point| layout.servers[usize::from(*other)].overlaps(point, (0.0, 0.0)))
                };
                let crossed = (0..n).filter(|other| *other != server).find(is_crossed);
                assert_eq!(crossed, None, "{n} servers, narrow {is_narrow}: client {client} to server {server}");
            }
        }
    }

    #[test]
    fn servers_overlap_neither_each_other_nor_the_table() {
        for (n, is_narrow) in (3..=7).flat_map(|n| [(n, false), (n, true)]) {
            let layout = cluster_layout(n, 2, &[], is_narrow);
            let table = TableArea::of(&layout);
            for (nth, one) in layout.servers.iter().enumerate() {
                let is_clear = if is_narrow { one.bottom() < table.top - HEADER } else { one.right() < table.left };
                assert!(is_clear && one.left() > 0.0 && one.right() < layout.size.0, "{n} {is_narrow}: {one:?}");
                for other in &layout.servers[..nth] {
                    let (dx, dy) = (one.centre.0 - other.centre.0, one.centre.1 - other.centre.1);
                    assert!(dx.abs() > one.size.0 || dy.abs() > one.size.1, "{n} {is_narrow}: {one:?}, {other:?}");
                }
            }
        }
    }
}
