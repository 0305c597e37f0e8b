//! The quorum lab's layouts: the shared row, and a column for whatever the row has no room for. A unit is a pixel.
//!
//! In the column, a request fans out from its coordinator's arm, or from the client if that coordinates for itself.

use faultline_viz::cluster::cast::{Cast, Route};
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::{ClusterLayout, LinkCurve, PictureStyle, elbow};
use faultline_viz::cluster::rift::Rift;
use faultline_viz::cluster::seats::{Edge, cell};
use faultline_viz::cluster::view_model::Participant::{Client, Server};
use faultline_viz::shapes::{Point, Rect};

use crate::run::catch_up::CatchUp;
use crate::settings::QuorumConfig;

pub const SHELF_HEIGHT: f64 = 21.0;
const RIFT_HEIGHT: f64 = 24.0;
const SPARE_HEIGHT: f64 = 24.0;
/// The room above a spare.
const SPARE_GAP: f64 = 6.0;
/// The height that the column leaves unused.
const PADDING: f64 = 6.0;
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

/// The most by which the distance between rows exceeds the tallest replica.
const ROW_GAP_MAX: f64 = 26.0;
/// The least room between replicas without labels.
const ROW_GAP_MIN: f64 = 4.0;
/// How far from a server's middle the link of a client without an arm ends, as a share of the server's height.
const OFF_CENTRE: f64 = 0.36;

/// The least width of a replica in the row that has a note, such as its votes.
const NOTED_WIDTH_MIN: f64 = 44.0;

/// The width of a character of a replica's values, at their smallest.
const CHAR_WIDTH: f64 = 7.0;

/// What a run's servers must have room for, besides their notes.
#[derive(Clone, Copy)]
pub struct Contents<'a> {
    pub catch_up: &'a CatchUp,
    /// The most characters that a replica's values take side by side.
    pub card_width: usize,
}

/// Lays out a scene as a row, or as a column if the row has no room for its servers, their contents or their hints.
pub fn scene_layout(cast: &Cast, config: &QuorumConfig, contents: Contents, is_narrow: bool) -> ClusterLayout {
    let Contents { catch_up, card_width } = contents;
    let mut row = if cast.routes.is_empty() {
        ClusterLayout::row(cast.n_servers, is_narrow)
    } else {
        ClusterLayout::coordinated_row(cast, is_narrow)
    };

    let has_two_notes = !config.votes().is_empty() && config.has_round_trips();
    let note_width = if config.has_notes() { NOTED_WIDTH_MIN } else { 0.0 };
    let fits = |row: &mut ClusterLayout| {
        row.servers[0].size.0 >= note_width.max(CHAR_WIDTH * card_width.saturating_sub(1) as f64)
    };
    let Some(mut row) = row.take_if(fits).filter(|_| !config.has_hints && !has_two_notes) else {
        return column_layout(cast, config.n, catch_up, is_narrow);
    };

    if catch_up.transfers.times().next().is_some() {
        row.link_neighbours();
    }
    row
}

/// Adds a quiet link on the right of the column between any two servers that have none.
fn link_servers(layout: &mut ClusterLayout) {
    let reach = if layout.is_narrow { 40.0 } else { 84.0 };
    let ends: Vec<Point> =
        layout.servers.iter().map(|rect| (rect.right(), rect.centre.1 + rect.size.1 * 0.32)).collect();
    for (one, from) in (0..).zip(&ends) {
        for (other, to) in (0..).zip(&ends).skip(usize::from(one) + 1) {
            layout.add_quiet_link(Server(one), Server(other), elbow(*from, from.0 + reach, *to));
        }
    }
}

/// Lays out a real system's recording, which has no timeout to fill the clients' rings.
pub fn plain_layout(cast: &Cast, is_narrow: bool) -> ClusterLayout {
    let row = ClusterLayout::coordinated_row(cast, is_narrow).map(|row| ClusterLayout { has_rings: false, ..row });
    row.unwrap_or_else(|| column_layout(cast, cast.n_servers, &CatchUp::default(), is_narrow))
}

/// Lays out a column of `n` replicas. Any further server is a spare.
fn column_layout(cast: &Cast, n: u8, catch_up: &CatchUp, is_narrow: bool) -> ClusterLayout {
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
        link_servers(&mut column.layout);
    }

    // Only a rift is a partition: a client's cut link does not split the replicas.
    column.layout.omit_link_labels();
    column.layout
}

/// Returns the height of the shelves of hints under a server.
fn shelves_height(catch_up: &CatchUp, server: u8) -> f64 {
    SHELF_HEIGHT * catch_up.n_shelves(Server(server)) as f64
}

/// The vertical sizes of the replicas' rows.
#[derive(Clone, Copy)]
struct Rows {
    /// The distance from one row to the next.
    pitch: f64,
    replica_height: f64,
    has_labels: bool,
}

impl Rows {
    /// Divides `room` among `n` replicas.
    fn new(room: f64, n: u8, row_max: f64) -> Rows {
        let pitch = (room / f64::from(n)).max(PITCH_MIN).min(row_max + ROW_GAP_MAX).floor();
        let has_labels = pitch >= LABELLED_MIN + LABEL_HEIGHT;
        let replica_height = if has_labels {
            (pitch - LABEL_HEIGHT).min(row_max)
        } else {
            (pitch - ROW_GAP_MIN).min(LABELLED_MIN - 2.0)
        };
        Rows { pitch, replica_height, has_labels }
    }

    /// Returns the room above a replica.
    fn gap(self) -> f64 {
        self.pitch - self.replica_height
    }
}

struct Column<'a> {
    layout: ClusterLayout,
    geometry: &'a Geometry,
    cast: &'a Cast,
    n: u8,
}

impl Column<'_> {
    fn centre_line(&self) -> f64 {
        self.geometry.size.0 / 2.0
    }

    fn x(&self, edge: Edge, distance: f64) -> f64 {
        edge.away(self.centre_line(), distance)
    }

    fn server(&self, server: u8) -> Rect {
        self.layout.servers[usize::from(server)]
    }

    fn side_of(&self, server: u8, edge: Edge) -> Point {
        (self.x(edge, self.geometry.edge), self.server(server).centre.1)
    }

    /// Places the servers group by group. Rifts, spares and shelves take their height first, and the replicas share the rest.
    fn stack_servers(&mut self, catch_up: &CatchUp) {
        let reserved = self.reserved_height(catch_up);
        let rows = Rows::new(self.layout.size.1 - reserved, self.n, self.geometry.row_max);
        let height = reserved + rows.pitch * f64::from(self.n);
        self.layout.size.1 = self.layout.size.1.max(height);

        self.layout.servers = vec![Rect::new((0.0, 0.0), (0.0, 0.0)); usize::from(self.cast.n_servers)];
        let mut y = (self.layout.size.1 - height) / 2.0 - (rows.gap() - LABEL_HEIGHT).max(0.0);
        for (nth, group) in self.cast.groups.iter().enumerate() {
            if nth > 0 {
                self.add_rift(nth, y);
                y += RIFT_HEIGHT;
            }
            for &server in group {
                self.place_server(server, y, rows);
                y = self.server(server).bottom() + shelves_height(catch_up, server);
            }
        }
    }

    /// Returns the height of everything but the replicas' rows.
    fn reserved_height(&self, catch_up: &CatchUp) -> f64 {
        let Cast { n_servers, groups, .. } = self.cast;
        let shelves: f64 = (0..*n_servers).map(|server| shelves_height(catch_up, server)).sum();
        let rifts = RIFT_HEIGHT * (groups.len() - 1) as f64;
        let spares = (SPARE_HEIGHT + SPARE_GAP) * f64::from(n_servers - self.n);
        shelves + rifts + spares + PADDING
    }

    /// Adds the rift above the `nth` group of servers.
    fn add_rift(&mut self, nth: usize, top: f64) {
        let y = top + RIFT_HEIGHT / 2.0 + 2.0;
        let ends = Edge::BOTH.map(|edge| (self.x(edge, self.geometry.lane), y));
        let (above, below) = self.cast.groups.split_at(nth);
        let label = Some((self.centre_line(), y));
        self.layout.rifts.push(Rift { ends, sides: [above.concat(), below.concat()], label, foot: None });
    }

    /// Places a server and its label in the row that starts at `top`.
    fn place_server(&mut self, server: u8, top: f64, rows: Rows) {
        let is_spare = server >= self.n;
        let gap = if is_spare { SPARE_GAP } else { rows.gap() };
        let height = if is_spare { SPARE_HEIGHT } else { rows.replica_height };
        let rect = Rect::new((self.centre_line(), top + gap + height / 2.0), (2.0 * self.geometry.edge, height));
        self.layout.servers[usize::from(server)] = rect;

        let has_label = rows.has_labels && !is_spare;
        let label_spot = has_label.then_some((self.centre_line(), rect.top() - 6.0));
        self.layout.label_spots.push((Anchor::Server(server), label_spot));
    }

    /// Seats and links the clients. Returns the latest request of each side, which alone gets an arm and a fan.
    fn seat_clients(&mut self) -> Vec<(Route, Edge)> {
        let mut fans = Vec::new();
        for (edge, clients) in Edge::BOTH.into_iter().zip(self.cast.left_and_right()) {
            let latest = self.cast.latest.iter().find(|route| clients.contains(&route.client));
            fans.extend(latest.map(|route| (*route, edge)));

            let area = self.seat_area(edge);
            for (nth, &client) in clients.iter().enumerate() {
                let port = self.layout.seat(client, cell(area, nth, clients.len()), edge);
                let Some(server) = self.cast.server_of(client) else {
                    self.link_to_all(client, port, edge);
                    continue;
                };

                let has_arm = latest.is_some_and(|route| route.client == client);
                let end = self.link_end(server, edge, nth, has_arm);
                let curve = elbow(port, self.x(edge, self.geometry.lane), end);
                let can_partition = true;
                self.layout.add_link(Client(client), Server(server), curve, can_partition);
                self.link_other_routes(client, port, edge);
            }
        }
        fans
    }

    /// Returns the area that the clients of one side share.
    fn seat_area(&self, edge: Edge) -> Rect {
        let (width, height) = self.layout.size;
        let seat_width = self.geometry.seat_width;
        let x = self.x(edge, (width - seat_width) / 2.0 - 1.0);
        Rect::new((x, height / 2.0), (seat_width, height))
    }

    /// Returns where the link of a side's `nth` client meets its coordinator.
    fn link_end(&self, coordinator: u8, edge: Edge, nth: usize, has_arm: bool) -> Point {
        let rect = self.server(coordinator);
        if has_arm {
            return (self.x(edge, self.geometry.arm), rect.centre.1);
        }
        let offset = if nth == 0 { -OFF_CENTRE } else { OFF_CENTRE };
        (self.x(edge, self.geometry.edge), rect.centre.1 + rect.size.1 * offset)
    }

    /// Links a client to every server that it asks, because an earlier request may still be answered.
    fn link_other_routes(&mut self, client: u8, port: Point, edge: Edge) {
        for route in self.cast.routes.iter().filter(|route| route.client == client) {
            let curve = elbow(port, self.x(edge, self.geometry.lane), self.side_of(route.server, edge));
            self.layout.add_quiet_link(Client(client), Server(route.server), curve);
        }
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
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn any_number_of_servers_form_one_column_inside_the_picture() {
        for (n, n_spares, is_narrow) in
            (1..=12).flat_map(|n| [(n, 0, false), (n, 0, true), (n, 3, false), (n, 3, true)])
        {
            let layout = column_layout(&Cast::live(n + n_spares, &[]), n, &CatchUp::default(), is_narrow);
            assert!(layout.servers.windows(2).all(|pair| pair[0].bottom() < pair[1].top()), "{n}");
            assert!(layout.servers.iter().all(|rect| rect.top() > 0.0 && rect.bottom() < layout.size.1), "{n}");
        }
    }
}
