//! The quorum lab's picture: a column of replicas between the clients. A unit is a pixel.
//!
//! A request fans out from its coordinator's arm, or from the client if that coordinates for itself.

use crate::labs::quorum::run::catch_up::CatchUp;
use crate::viz::cluster::cast::{Cast, Route};
use crate::viz::cluster::labels::Anchor;
use crate::viz::cluster::layout::{ClusterLayout, LinkCurve, PictureStyle, elbow};
use crate::viz::cluster::rift::Rift;
use crate::viz::cluster::seats::{Edge, cell};
use crate::viz::cluster::view_model::Participant::{Client, Server};
use crate::viz::shapes::{Point, Rect};

pub const SHELF_HEIGHT: f64 = 21.0;
const RIFT_HEIGHT: f64 = 24.0;
const SPARE_HEIGHT: f64 = 24.0;
/// The room above a replica for its label.
const LABEL_HEIGHT: f64 = 17.0;
/// The least height of a replica that has room for a label.
const LABELLED_MIN: f64 = 30.0;
/// The least distance between rows, below which they could not be pressed.
const PITCH_MIN: f64 = 24.0;

/// The sizes of the picture. Horizontal ones are distances from its centre line.
struct Geometry {
    size: Point,
    row_max: f64,
    /// The side of a replica.
    edge: f64,
    /// The line along which a fan leaves its arm.
    trunk: f64,
    /// The end of an arm.
    arm: f64,
    /// The line along which a client's link turns.
    lane: f64,
    seat_width: f64,
}

const WIDE: Geometry = Geometry {
    size: (688.0, 316.0),
    row_max: 70.0,
    edge: 80.0,
    trunk: 156.0,
    arm: 176.0,
    lane: 198.0,
    seat_width: 130.0,
};
const NARROW: Geometry =
    Geometry { size: (390.0, 270.0), row_max: 58.0, edge: 52.0, trunk: 80.0, arm: 87.0, lane: 96.0, seat_width: 94.0 };

/// Lays out a run without spares or hints.
pub fn plain_layout(cast: &Cast, is_narrow: bool) -> ClusterLayout {
    cluster_layout(cast, cast.n_servers, &CatchUp::default(), is_narrow)
}

/// Lays out a run with `n` replicas. Any further server is a spare.
pub fn cluster_layout(cast: &Cast, n: u8, catch_up: &CatchUp, is_narrow: bool) -> ClusterLayout {
    let geometry = if is_narrow { &NARROW } else { &WIDE };
    let layout =
        ClusterLayout { style: PictureStyle::Column, is_narrow, size: geometry.size, ..ClusterLayout::default() };
    let mut column = Column { layout, geometry, cast, n };
    column.stack_servers(catch_up);
    let mut fans = column.seat_clients();
    // A message takes the first link between its ends, which must be that of the newest request.
    if fans.last().map(|(route, _)| route) == cast.latest.first() {
        fans.reverse();
    }
    for (route, edge) in fans {
        column.add_fan(route.server, edge);
    }
    if !cast.routes.is_empty() || catch_up.transfers.times().next().is_some() {
        column.link_remaining_servers();
    }
    // Only a rift is a partition: a client's cut link does not split the replicas.
    column.layout.omit_link_labels();
    column.layout
}

/// Returns the curve on the right of the column from one server to another.
fn side_arc(layout: &ClusterLayout, from: Rect, to: Rect) -> [Point; 4] {
    let reach = if layout.is_narrow { 40.0 } else { 84.0 };
    let end = |rect: Rect| (rect.right(), rect.centre.1 + rect.size.1 * 0.32);
    elbow(end(from), from.right() + reach, end(to))
}

struct Column<'a> {
    layout: ClusterLayout,
    geometry: &'a Geometry,
    cast: &'a Cast,
    n: u8,
}

impl Column<'_> {
    fn x(&self, edge: Edge, distance: f64) -> f64 {
        edge.away(self.geometry.size.0 / 2.0, distance)
    }

    fn server(&self, server: u8) -> Rect {
        self.layout.servers[usize::from(server)]
    }

    fn side_of(&self, server: u8, edge: Edge) -> Point {
        (self.x(edge, self.geometry.edge), self.server(server).centre.1)
    }

    /// Places the servers group by group. Rifts, spares and shelves take their height first, and the replicas share the rest.
    fn stack_servers(&mut self, catch_up: &CatchUp) {
        let Cast { n_servers, groups, .. } = self.cast;
        let shelves = |server: u8| SHELF_HEIGHT * catch_up.n_shelves(Server(server)) as f64;
        let reserved = (0..*n_servers).map(shelves).sum::<f64>()
            + RIFT_HEIGHT * (groups.len() - 1) as f64
            + (SPARE_HEIGHT + 6.0) * f64::from(n_servers - self.n)
            + 6.0;
        let n = f64::from(self.n);
        // `clamp` would link float formatting, for its panic message.
        let pitch = ((self.layout.size.1 - reserved) / n).max(PITCH_MIN).min(self.geometry.row_max + 26.0).floor();
        let has_labels = pitch >= LABELLED_MIN + LABEL_HEIGHT;
        let row = if has_labels {
            (pitch - LABEL_HEIGHT).min(self.geometry.row_max)
        } else {
            (pitch - 4.0).min(LABELLED_MIN - 2.0)
        };
        let height = reserved + pitch * n;
        self.layout.size.1 = self.layout.size.1.max(height);
        let middle = self.geometry.size.0 / 2.0;
        let mut y = (self.layout.size.1 - height) / 2.0 - (pitch - row - LABEL_HEIGHT).max(0.0);
        self.layout.servers = vec![Rect::new((0.0, 0.0), (0.0, 0.0)); usize::from(*n_servers)];
        for (nth, group) in groups.iter().enumerate() {
            if nth > 0 {
                let line = y + RIFT_HEIGHT / 2.0 + 2.0;
                let ends = Edge::BOTH.map(|edge| (self.x(edge, self.geometry.lane), line));
                self.layout.rifts.push(Rift {
                    ends,
                    sides: [groups[..nth].concat(), groups[nth..].concat()],
                    label: Some((middle, line)),
                });
                y += RIFT_HEIGHT;
            }
            for &server in group {
                let is_spare = server >= self.n;
                let (gap, height) = if is_spare { (6.0, SPARE_HEIGHT) } else { (pitch - row, row) };
                let rect = Rect::new((middle, y + gap + height / 2.0), (2.0 * self.geometry.edge, height));
                self.layout.servers[usize::from(server)] = rect;
                self.layout
                    .label_spots
                    .push((Anchor::Server(server), (has_labels && !is_spare).then_some((middle, rect.top() - 6.0))));
                y = rect.bottom() + shelves(server);
            }
        }
    }

    /// Seats and links the clients. Returns the latest request of each side, which alone gets an arm and a fan.
    fn seat_clients(&mut self) -> Vec<(Route, Edge)> {
        let (width, height) = self.layout.size;
        let seat_width = self.geometry.seat_width;
        let mut fans = Vec::new();
        for (edge, clients) in Edge::BOTH.into_iter().zip(self.cast.left_and_right()) {
            let area = Rect::new((self.x(edge, (width - seat_width) / 2.0 - 1.0), height / 2.0), (seat_width, height));
            let latest = self.cast.latest.iter().find(|route| clients.contains(&route.client));
            fans.extend(latest.map(|route| (*route, edge)));
            for (nth, &client) in clients.iter().enumerate() {
                let port = self.layout.seat(client, cell(area, nth, clients.len()), edge);
                let Some(server) = self.cast.server_of(client) else {
                    self.link_to_all(client, port, edge);
                    continue;
                };
                let rect = self.server(server);
                let end = if latest.is_some_and(|route| route.client == client) {
                    (self.x(edge, self.geometry.arm), rect.centre.1)
                } else {
                    (
                        self.x(edge, self.geometry.edge),
                        rect.centre.1 + rect.size.1 * if nth == 0 { -0.36 } else { 0.36 },
                    )
                };
                let curve = elbow(port, self.x(edge, self.geometry.lane), end);
                self.layout.add_link(Client(client), Server(server), curve, true);
                // An earlier request may still be answered.
                for route in self.cast.routes.iter().filter(|route| route.client == client) {
                    let curve = elbow(port, self.x(edge, self.geometry.lane), self.side_of(route.server, edge));
                    self.layout.add_quiet_link(Client(client), Server(route.server), curve);
                }
            }
        }
        fans
    }

    /// Links a client that coordinates for itself. The handles are near the servers, where the links are furthest apart.
    fn link_to_all(&mut self, client: u8, port: Point, edge: Edge) {
        for server in 0..self.cast.n_servers {
            let end = self.side_of(server, edge);
            let curve = [
                port,
                (self.x(edge, self.geometry.trunk), port.1),
                (self.x(edge, self.geometry.lane + 8.0), end.1),
                end,
            ];
            self.layout.links.push(LinkCurve { mark_at: 0.8, ..LinkCurve::new(Client(client), Server(server), curve) });
        }
    }

    fn add_fan(&mut self, coordinator: u8, edge: Edge) {
        let Geometry { edge: side, arm, trunk, .. } = *self.geometry;
        let rect = self.server(coordinator);
        let inner = side - 6.0;
        self.layout.arms.push(Rect::new(
            (self.x(edge, inner.midpoint(arm)), rect.centre.1),
            (arm - inner, (rect.size.1 - 2.0).min(24.0)),
        ));
        let trunk = self.x(edge, trunk);
        for server in (0..self.cast.n_servers).filter(|server| *server != coordinator) {
            let end = self.side_of(server, edge);
            let start = rect.centre.1 + 10.0_f64.copysign(end.1 - rect.centre.1);
            let curve = [(trunk, start), (trunk, end.1), (trunk, end.1), end];
            let can_partition = self.layout.find_link(Server(coordinator), Server(server)).is_none();
            self.layout.links.push(LinkCurve {
                can_partition,
                mark_at: 0.62,
                ..LinkCurve::new(Server(coordinator), Server(server), curve)
            });
        }
    }

    fn link_remaining_servers(&mut self) {
        for one in 0..self.cast.n_servers {
            for other in one + 1..self.cast.n_servers {
                let curve = side_arc(&self.layout, self.server(one), self.server(other));
                self.layout.add_quiet_link(Server(one), Server(other), curve);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_number_of_servers_form_one_column_inside_the_picture() {
        for (n, n_spares, is_narrow) in
            (1..=12).flat_map(|n| [(n, 0, false), (n, 0, true), (n, 3, false), (n, 3, true)])
        {
            let layout = cluster_layout(&Cast::live(n + n_spares, &[]), n, &CatchUp::default(), is_narrow);
            assert!(layout.servers.windows(2).all(|pair| pair[0].bottom() < pair[1].top()), "{n}");
            assert!(layout.servers.iter().all(|rect| rect.top() > 0.0 && rect.bottom() < layout.size.1), "{n}");
        }
    }
}
