//! The single-leader lab's picture: the first leader between the clients, above a row of followers. A unit is a pixel.

use faultline_lab_kit::cluster::{ClusterLayout, Participant, Rect};
use faultline_viz::cluster::cast::Cast;
use faultline_viz::cluster::labels::Anchor;
use faultline_viz::cluster::layout::{LinkCurve, PictureStyle, elbow, straight};
use faultline_viz::cluster::seats::{BELOW_HEIGHT, Edge, cell};
use faultline_viz::shapes::Point;

/// The most log entries that a live run shows.
pub const N_CARDS: usize = 4;

/// The sizes of the picture.
struct Geometry {
    size: Point,
    server: Point,
    /// The greatest distance between the centres of neighbouring followers.
    pitch: f64,
    /// The width of a side with one client, and with two.
    seat_widths: [f64; 2],
}

impl Geometry {
    fn middle(&self) -> f64 {
        self.size.0 / 2.0
    }

    /// Returns the upper edge of the row of followers.
    fn row_top(&self) -> f64 {
        self.size.1 - 26.0 - self.server.1
    }
}

const WIDE: Geometry =
    Geometry { size: (688.0, 316.0), server: (200.0, 72.0), pitch: 262.0, seat_widths: [134.0, 190.0] };
const NARROW: Geometry = Geometry { size: (390.0, 276.0), server: (144.0, 64.0), pitch: 190.0, seat_widths: [96.0; 2] };

/// Lays out a run whose later leaders are not known.
pub fn plain_layout(cast: &Cast, is_narrow: bool) -> ClusterLayout {
    cluster_layout(cast, &[], is_narrow)
}

/// Lays out a run. Like the first server, each of the `leaders` has a link to all others.
pub fn cluster_layout(cast: &Cast, leaders: &[u8], is_narrow: bool) -> ClusterLayout {
    let mut geometry = if is_narrow { NARROW } else { WIDE };
    if is_narrow && cast.clients.len() > 4 {
        geometry.size.1 += BELOW_HEIGHT;
    }

    let size = geometry.size;
    let mut layout = ClusterLayout { style: PictureStyle::Logs, is_narrow, size, ..ClusterLayout::default() };
    place_servers(&mut layout, &geometry, cast.n_servers);
    link_followers(&mut layout, leaders);

    // The label of a partition goes where it covers no link.
    let label_spot = Some((geometry.middle(), 12.0));
    layout.label_spots.extend((0..layout.links.len()).map(|link| (Anchor::Link(link), label_spot)));

    for (edge, clients) in Edge::BOTH.into_iter().zip(cast.left_and_right()) {
        seat_clients(&mut layout, &geometry, cast, edge, &clients);
    }
    layout
}

/// Places the first server above the row of the others, and links it to each of them.
fn place_servers(layout: &mut ClusterLayout, geometry: &Geometry, n_servers: u8) {
    let (width, height) = geometry.server;
    let middle = geometry.middle();
    let first = Rect::new((middle, 24.0 + height / 2.0), geometry.server);
    layout.servers.push(first);

    let n_followers = f64::from(n_servers - 1);
    let pitch = geometry.pitch.min((geometry.size.0 - 4.0) / n_followers);
    let row_top = geometry.row_top();
    for follower in 1..n_servers {
        let offset = f64::from(follower) - (n_followers + 1.0) / 2.0;
        let rect = Rect::new((middle + offset * pitch, row_top + height / 2.0), (width.min(pitch * 0.9), height));
        layout.servers.push(rect);

        let from = (middle + offset * width * 0.8 / n_followers, first.bottom());
        let to = (rect.centre.0 - offset * rect.size.0 * 0.5 / n_followers, row_top);
        let curve = [from, (from.0, row_top - 30.0), (to.0, row_top - 40.0), to];
        let can_partition = true;
        layout.add_link(Participant::Server(0), Participant::Server(follower), curve, can_partition);
    }
}

/// Seats the clients of one edge above the followers, and links each client to every server.
fn seat_clients(layout: &mut ClusterLayout, geometry: &Geometry, cast: &Cast, edge: Edge, clients: &[u8]) {
    let middle = geometry.middle();
    let row_top = geometry.row_top();
    let width = geometry.seat_widths[usize::from(clients.len() > 1)];
    let height = row_top - 22.0;
    let area = Rect::new((edge.away(middle, middle - width / 2.0 - 1.0), height / 2.0 + 2.0), (width, height));
    // Halfway between the seats and the first server.
    let lane = edge.away(middle, (middle - width).midpoint(geometry.server.0 / 2.0));

    for (nth, &client) in clients.iter().enumerate() {
        let port = layout.seat(client, cell(area, nth, clients.len()), edge);
        for server in 0..cast.n_servers {
            let rect = layout.servers[usize::from(server)];
            let curve = if server == 0 {
                elbow(port, lane, (edge.away(middle, rect.size.0 / 2.0), rect.centre.1 + 14.0 * nth as f64))
            } else {
                let x = edge.away(rect.centre.0, rect.size.0 * (0.26 + 0.09 * nth as f64));
                // From an upper seat, the link swings outwards to pass the first server.
                let turn = if clients.len() > 1 { lane + (lane - x) * 0.4 } else { x.midpoint(lane) };
                [port, (edge.away(lane, -24.0), port.1), (turn, row_top - 30.0), (x, row_top)]
            };

            let link = LinkCurve::new(Participant::Client(client), Participant::Server(server), curve);
            let is_quiet = cast.server_of(client) != Some(server);
            layout.links.push(LinkCurve { can_partition: false, is_quiet, ..link });
        }
    }
}

/// Links neighbours directly, and all other followers by arcs under the row.
fn link_followers(layout: &mut ClusterLayout, leaders: &[u8]) {
    let n = layout.servers.len() as u8;
    for (one, other) in (1..n).flat_map(|one| (one + 1..n).map(move |other| (one, other))) {
        let [left, right] = [one, other].map(|server| layout.servers[usize::from(server)]);
        let are_neighbours = other == one + 1;
        let low = left.bottom() + 7.0 * f64::from(other - one);
        let curve = if are_neighbours {
            straight((left.right(), left.centre.1), (right.left(), right.centre.1))
        } else {
            [
                (left.centre.0, left.bottom()),
                (left.centre.0, low),
                (right.centre.0, low),
                (right.centre.0, right.bottom()),
            ]
        };
        let is_quiet = !are_neighbours && !leaders.contains(&one) && !leaders.contains(&other);
        layout.links.push(LinkCurve {
            is_quiet,
            ..LinkCurve::new(Participant::Server(one), Participant::Server(other), curve)
        });
    }
}

#[cfg(test)]
mod tests {
    use faultline_lab_kit::cluster::ClusterLab;
    use faultline_lab_kit::scenario::actions::user_actions;
    use faultline_lab_kit::scenario::live_params::phases;
    use faultline_lab_kit::settings::setting::Config;
    use faultline_model::units::tick::Tick;
    use faultline_viz::cluster::labels::{PARTITION, visible_labels};
    use faultline_viz::cluster::snapshot::ClusterSnapshot;
    use faultline_viz::shapes::bezier_point;

    use super::*;
    use crate::settings::LeaderConfig;

    #[test]
    fn no_link_to_a_follower_passes_behind_the_first_server() {
        for (n, is_narrow) in (2..=6).flat_map(|n| [(n, false), (n, true)]) {
            let layout = plain_layout(&Cast { clients: vec![0, 1, 2], ..Cast::live(n, &[0; 3]) }, is_narrow);
            for link in layout.links.iter().filter(|link| ![link.ends.0, link.ends.1].contains(&Participant::Server(0)))
            {
                let mut points = (0..20).map(|step| bezier_point(link.curve, f64::from(step) / 20.0));
                assert!(
                    points.all(|at| !layout.servers[0].overlaps(Rect::new(at, (0.0, 0.0)), (0.0, 0.0))),
                    "{link:?}"
                );
            }
        }
    }

    #[test]
    fn the_leader_has_a_link_to_every_follower() {
        for leader in 0..6 {
            let layout = cluster_layout(&Cast::live(6, &[leader; 2]), &[leader], false);
            for follower in (0..6).filter(|node| *node != leader) {
                assert!(
                    layout
                        .find_link(Participant::Server(leader), Participant::Server(follower))
                        .is_some_and(|(link, _)| !link.is_quiet)
                );
            }
        }
    }

    #[test]
    fn a_cut_link_is_no_partition_while_undrawn_links_lead_round_it() {
        for (others, is_partition) in [("r2", false), ("r2 r3 r4 r5", true)] {
            let config =
                LeaderConfig::from_query(&format!("live=3ms&followers=5&do=1 crash r0;2 partition r1 | {others}")).0;
            let (at, layout) = (Tick(3_000), plain_layout(&Cast::live(6, &[0; 2]), false));
            let model = LeaderConfig::simulate(&phases(&config), at);
            let snapshot = ClusterSnapshot::at(&model.panels[0], &layout, &user_actions(&config), at, at);
            let labels = visible_labels(&[], &layout, &snapshot, &[]);
            assert_eq!(labels.iter().any(|label| *label.term == PARTITION), is_partition, "{others}");
        }
    }
}
