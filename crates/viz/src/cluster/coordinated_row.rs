//! The [row](super::row) of a scenario, in which a client asks one replica and that one asks the others.
//!
//! The coordinator has an arm on its client's side of the row: above it for a client on the left, and below it for one
//! on the right. The request fans out from there. Only the latest request of each side has an arm.

use super::cast::{Cast, Route};
use super::labels::Anchor;
use super::layout::{ClusterLayout, LinkCurve};
use super::rift::Rift;
use super::row::{HEADROOM, SERVER_LABEL_DISTANCE, without_links};
use super::view_model::Participant::{Client, Server};
use crate::shapes::{Point, Rect, coord};

/// The distance from a replica to the middle of its arm.
const ARM_DISTANCE: f64 = 38.0;
const ARM_HEIGHT: f64 = 20.0;
/// How far a rift reaches beyond the row.
const RIFT_REACH: f64 = 74.0;

/// A side of the row, as the direction in which y leaves it.
const ABOVE: f64 = -1.0;
const BELOW: f64 = 1.0;

impl ClusterLayout {
    /// Lays out a cast in a row, or returns `None` if there is no room for it.
    pub fn coordinated_row(cast: &Cast, is_narrow: bool) -> Option<ClusterLayout> {
        let mut layout = without_links(cast, is_narrow)?;
        add_rifts(&mut layout, cast);

        // A message takes the first link between its ends, which must be that of the newest request.
        for (nth, route) in cast.latest.iter().enumerate() {
            let side = side_of(cast, route.client);
            if cast.latest[..nth].iter().all(|newer| side_of(cast, newer.client) != side) {
                add_arm(&mut layout, cast, *route);
            }
        }
        for &Route { client, server } in &cast.routes {
            let curve = client_link(&layout, cast, client, edge(&layout, server, side_of(cast, client)));
            if cast.server_of(client) == Some(server) && layout.find_link(Client(client), Server(server)).is_none() {
                layout.links.push(LinkCurve::new(Client(client), Server(server), curve));
            }
            // An earlier request to another replica may still be answered.
            layout.add_quiet_link(Client(client), Server(server), curve);
        }

        layout.link_neighbours();
        move_labels_from_arms(&mut layout);
        // Only a rift is a partition: a client's cut link does not split the replicas.
        layout.omit_link_labels();
        Some(layout)
    }

    /// Adds a quiet link above the row between any two replicas that have none.
    pub fn link_neighbours(&mut self) {
        let servers = self.servers.clone();
        for (one, from) in (0..).zip(&servers) {
            for (other, to) in (0..).zip(&servers).filter(|(_, to)| to.left() > from.left()) {
                let start = (from.right() - 6.0, from.top());
                let end = (to.left() + 6.0, to.top());
                let top = start.1 - 24.0 - (end.0 - start.0) / 8.0;
                self.add_quiet_link(Server(one), Server(other), [start, (start.0, top), (end.0, top), end]);
            }
        }
    }
}

fn side_of(cast: &Cast, client: u8) -> f64 {
    if cast.left_and_right()[0].contains(&client) { ABOVE } else { BELOW }
}

/// Returns the middle of a replica's edge on one side of the row.
fn edge(layout: &ClusterLayout, server: u8, side: f64) -> Point {
    let rect = layout.servers[usize::from(server)];
    (rect.centre.0, rect.centre.1 + side * rect.size.1 / 2.0)
}

/// Returns the curve from a client to a point on its side of the row, which passes outside the fan.
fn client_link(layout: &ClusterLayout, cast: &Cast, client: u8, end: Point) -> [Point; 4] {
    let side = side_of(cast, client);
    let port = layout.ports[cast.clients.partition_point(|other| *other < client)];
    let middle = layout.size.1 / 2.0;

    let near = (end.1 - middle).abs() + 24.0;
    let remoteness = ((end.0 - port.0).abs() / (layout.size.0 / 2.0)).min(1.0);
    let control_y = middle + side * (near + (middle + HEADROOM - near) * remoteness);

    // A client on the other side of the row first passes down the aisle, between its neighbour and the replicas.
    let is_across = side * (port.1 - middle) < 0.0;
    let lean = if is_across && !layout.is_narrow { 44.0 } else { 12.0 };
    let take_off_y = if is_across { middle + side * (middle + HEADROOM) } else { control_y };
    [port, (port.0 - side * lean, take_off_y), (end.0 + (port.0 - end.0) * 0.1, control_y), end]
}

/// Gives a coordinator its arm, with the link from its client and those to the other replicas.
fn add_arm(layout: &mut ClusterLayout, cast: &Cast, Route { client, server: coordinator }: Route) {
    let side = side_of(cast, client);
    let (x, edge_y) = edge(layout, coordinator, side);
    let arm = Rect::new((x, edge_y + side * ARM_DISTANCE), (if layout.is_narrow { 34.0 } else { 84.0 }, ARM_HEIGHT));
    let y = arm.centre.1;
    layout.arms.push(arm);
    layout.stems += &format!("M{} {}V{}", coord(x), coord(edge_y), coord(y));

    let curve = client_link(layout, cast, client, (x, y + side * ARM_HEIGHT / 2.0));
    layout.links.push(LinkCurve::new(Client(client), Server(coordinator), curve));

    for server in (0..layout.servers.len() as u8).filter(|server| *server != coordinator) {
        let end = edge(layout, server, side);
        let start = (x + (arm.size.0 / 2.0).min((end.0 - x).abs() / 2.0).copysign(end.0 - x), y);

        // A farther replica has a higher arc.
        let control_y = y + side * (end.0 - start.0).abs() / 9.0;
        let curve = [start, (start.0.midpoint(end.0), control_y), (end.0, control_y), end];
        layout.links.push(LinkCurve { mark_at: 0.62, ..LinkCurve::new(Server(coordinator), Server(server), curve) });
    }
}

fn add_rifts(layout: &mut ClusterLayout, cast: &Cast) {
    for nth in 1..cast.groups.len() {
        let (left, right) = cast.groups.split_at(nth);
        let sides = [left.concat(), right.concat()];
        let [before, after] = [sides[0][sides[0].len() - 1], sides[1][0]].map(|it| layout.servers[usize::from(it)]);

        let x = before.right().midpoint(after.left());
        let ends = [(x, before.top() - RIFT_REACH), (x, before.bottom() + RIFT_REACH)];
        layout.rifts.push(Rift { ends, sides, label: Some((x, ends[0].1 - 12.0)), foot: None });
    }
}

/// Moves each replica's label that would cover an arm to the other side of the row, or else beyond the arm.
fn move_labels_from_arms(layout: &mut ClusterLayout) {
    let ClusterLayout { label_spots, arms, servers, .. } = layout;
    for (anchor, spot) in label_spots {
        let (Anchor::Server(server), Some((x, y))) = (*anchor, *spot) else { continue };
        let rect = servers[usize::from(server)];

        let beyond_arm = rect.top() - SERVER_LABEL_DISTANCE - ARM_HEIGHT - 10.0;
        let is_free = |y: &f64| arms.iter().all(|arm| !arm.overlaps(Rect::new((x, *y), (110.0, 20.0)), (0.0, 0.0)));
        *spot = Some((x, [y, 2.0 * rect.centre.1 - y].into_iter().find(is_free).unwrap_or(beyond_arm)));
    }
}
