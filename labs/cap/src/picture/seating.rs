//! The places of the clients: each under its server, or in a lane at the end of the row that is on its server's side.

use faultline_viz::cluster::cast::{Cast, Route};
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::{BAND_HEIGHT, Bubble, ClientSlot, ClusterLayout, RING_RADIUS};
use faultline_viz::cluster::seats::{BELOW_HEIGHT, BESIDE_HEIGHT, Edge, cell};
use faultline_viz::cluster::view_model::Participant::{Client, Server};
use faultline_viz::shapes::{Point, Rect};

use crate::settings::Movable;

/// The least width that a client and its bubble take.
const ROOM_MIN: f64 = 92.0;
/// The room between two bubbles, and on each side of a fault line.
const BUBBLE_GAP: f64 = 6.0;
const CLEARANCE: f64 = 9.0;
const TAIL_HEIGHT: f64 = 9.0;

/// The sizes of a client under the row.
#[derive(Clone, Copy)]
pub struct Seats {
    /// The height between a server and a client's ring.
    pub cable: f64,
    pub radius: f64,
    pub bubble: Point,
    pub font_size: f64,
}

/// Returns the width that the clients need under the row.
pub fn least_width(cast: &Cast) -> f64 {
    ROOM_MIN * cast.clients.len() as f64 + 2.0 * CLEARANCE * cast.groups.len().saturating_sub(1).max(1) as f64
}

/// Seats each client as near to its current server as the others allow. The lines after `cuts` servers bend to leave
/// each side room for its clients.
pub fn seat_below(layout: &mut ClusterLayout, cast: &Cast, cuts: &[usize], seats: Seats, held: Option<(Movable, f64)>) {
    let width = layout.size.0;
    let free_width = width - 2.0 * CLEARANCE * cuts.len() as f64;
    let room = (seats.bubble.0 + BUBBLE_GAP).min(free_width / cast.clients.len() as f64);
    let seats = Seats { bubble: (room - BUBBLE_GAP, seats.bubble.1), ..seats };

    let mut waiting = wanted_places(layout, cast, room);
    let mut left = 0.0;
    for nth in 0..=cuts.len() {
        let rift = cuts.get(nth).map(|cut| &mut layout.rifts[cut - 1]);
        let n_here = rift
            .as_ref()
            .map_or(waiting.len(), |rift| waiting.partition_point(|(route, _)| rift.sides[0].contains(&route.server)));
        let here: Vec<(Route, f64)> = waiting.drain(..n_here).collect();

        let mut right = width;
        if let Some((x, _)) = rift.and_then(|rift| rift.foot.as_mut()) {
            let later = room * waiting.len() as f64 + 2.0 * CLEARANCE * (cuts.len() - nth - 1) as f64;
            *x = x.min(width - later - CLEARANCE).max(left + room * n_here as f64 + CLEARANCE);
            right = *x - CLEARANCE;
        }

        for (route, x) in spread(here, left, right, room) {
            let pointer = held.filter(|(movable, _)| *movable == Movable::Client(route.client));
            let x = pointer.map_or(x, |(_, pointer)| pointer.clamp(room / 2.0, width - room / 2.0));
            seat(layout, cast, route, x, seats);
        }
        left = right + 2.0 * CLEARANCE;
    }
}

/// Returns each client's current route and the x that it would like, from left to right. A server's clients share it evenly.
fn wanted_places(layout: &ClusterLayout, cast: &Cast, room: f64) -> Vec<(Route, f64)> {
    let route = |client: &u8| Some(Route { client: *client, server: cast.server_of(*client)? });
    let mut routes: Vec<Route> = cast.clients.iter().filter_map(route).collect();
    routes.retain(|route| route.server < cast.n_servers);
    routes.sort_by_cached_key(|route| layout.servers[usize::from(route.server)].centre.0 as i32);

    let mut places = Vec::new();
    for sharing in routes.chunk_by(|one, other| one.server == other.server) {
        let first = layout.servers[usize::from(sharing[0].server)].centre.0 - room * (sharing.len() - 1) as f64 / 2.0;
        places.extend(sharing.iter().enumerate().map(|(nth, route)| (*route, first + room * nth as f64)));
    }
    places
}

/// Moves places that are in order until they are `room` apart, and lie between `left` and `right`.
fn spread(mut places: Vec<(Route, f64)>, left: f64, right: f64, room: f64) -> Vec<(Route, f64)> {
    let mut least = left + room / 2.0;
    for (_, x) in &mut places {
        *x = x.max(least);
        least = *x + room;
    }

    let mut most = right - room / 2.0;
    for (_, x) in places.iter_mut().rev() {
        *x = x.min(most);
        most = *x - room;
    }
    places
}

/// Seats a client at `x`, with its cable and its bubble.
fn seat(layout: &mut ClusterLayout, cast: &Cast, route: Route, x: f64, seats: Seats) {
    let Seats { cable, radius, bubble: size, font_size } = seats;
    let at = (x, layout.servers[0].bottom() + cable + radius);
    let bubble_top = at.1 + radius + TAIL_HEIGHT;
    let bubble = Bubble::new((x - size.0 / 2.0, bubble_top), size, font_size, (x, at.1 + radius + 2.0));

    let index = usize::from(route.client);
    layout.clients.resize(layout.clients.len().max(index + 1), None);
    layout.clients[index] = Some(ClientSlot { at, scale: radius / RING_RADIUS, bubble });
    layout.label_spots.push((Anchor::Client(route.client), Some((x, bubble_top + size.1 + 13.0))));

    link_client(layout, cast, route, |server| cord(at, radius, server));
    layout.ports.extend(layout.find_link(Client(route.client), Server(route.server)).map(|(link, _)| link.curve[3]));
}

/// Returns the cable from a ring to the bottom of a server. It leaves the ring on the side that faces the server.
fn cord((x, y): Point, radius: f64, server: Rect) -> [Point; 4] {
    let reach = server.size.0 / 5.0;
    let port = (x.clamp(server.centre.0 - reach, server.centre.0 + reach), server.bottom());
    let lean = ((port.0 - x) / (3.0 * radius)).clamp(-1.0, 1.0);
    let slack = (y - radius - port.1) / 2.0;

    let from_centre = |distance: f64| (x + distance * lean * 0.8, y - distance * (1.0 - 0.64 * lean * lean).sqrt());
    [from_centre(radius), from_centre(radius + slack), (port.0, port.1 + slack * (1.0 + lean.abs())), port]
}

/// Links a client to its current server, and quietly to its others, whose answers may still be on their way.
fn link_client(layout: &mut ClusterLayout, cast: &Cast, route: Route, curve_to: impl Fn(Rect) -> [Point; 4]) {
    let Route { client, server } = route;
    let can_partition = false;
    layout.add_link(Client(client), Server(server), curve_to(layout.servers[usize::from(server)]), can_partition);

    for other in cast.routes.iter().filter(|other| other.client == client && other.server < cast.n_servers) {
        layout.add_quiet_link(
            Client(client),
            Server(other.server),
            curve_to(layout.servers[usize::from(other.server)]),
        );
    }
}

/// Returns the clients that ever ask one of the servers on the `left`, and those that ask any other.
fn visitors(cast: &Cast, left: &[u8]) -> [Vec<u8>; 2] {
    [true, false].map(|is_left| {
        let visits =
            |client: &u8| cast.routes.iter().any(|it| it.client == *client && left.contains(&it.server) == is_left);
        cast.clients.iter().copied().filter(visits).collect()
    })
}

/// Returns the size that the clients need at each end of a lane.
pub fn end_size(cast: &Cast, left: &[u8], is_narrow: bool) -> Point {
    let n_seats = visitors(cast, left).iter().map(Vec::len).max().unwrap_or_default() as f64;
    if is_narrow { (94.0, BELOW_HEIGHT * n_seats) } else { (178.0, BESIDE_HEIGHT * n_seats) }
}

/// Seats each client at the end of a lane that is on its current server's side. Its cable runs under the row.
pub fn seat_at_ends(layout: &mut ClusterLayout, cast: &Cast, left: &[u8]) {
    let (width, height) = layout.size;
    let (seat_width, _) = end_size(cast, left, layout.is_narrow);

    for (edge, visitors) in Edge::BOTH.into_iter().zip(visitors(cast, left)) {
        let x = edge.away(width / 2.0, (width - seat_width) / 2.0 - 1.0);
        let seats = Rect::new((x, height.midpoint(BAND_HEIGHT)), (seat_width, height - BAND_HEIGHT));

        for (nth, &client) in visitors.iter().enumerate() {
            let is_here = |server: &u8| *server < cast.n_servers && left.contains(server) == (edge == Edge::Left);
            let Some(server) = cast.server_of(client).filter(is_here) else { continue };

            let port = layout.seat(client, cell(seats, nth, visitors.len()), edge);
            let aisle = edge.away(x, -seat_width / 2.0 - 10.0);
            link_client(layout, cast, Route { client, server }, |server| {
                let below = server.bottom() + 24.0;
                [
                    port,
                    (aisle, port.1.midpoint(below).max(port.1)),
                    (server.centre.0, below + 8.0),
                    (server.centre.0, server.bottom()),
                ]
            });
        }
    }
}
