//! Layout of the cluster view: pure geometry in integer SVG units. `message_path` places the messages.
//!
//! Replicas lie on an ellipse, clockwise from the top. A few clients are drawn as avatars to their left and right. With
//! more clients, or on a low page, each client is outside the ellipse next to its default replica, or in a row above or
//! below if there is no space. Both rings fill the view for any number of replicas.
//!
//! With several sites, each site is a column with its clients above its replicas. The middle one of three is lower, so
//! that the links between the outer two are clear.

use faultline_model::ids::Endpoint;
use faultline_model::network::Sites;

use crate::ui::viewport::Viewport;

/// The size of a visualisation in SVG units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Size {
    pub width: i32,
    pub height: i32,
}

impl Size {
    /// For a wide page.
    pub const WIDE: Size = Size { width: 680, height: 400 };
    /// For a phone, and for two views side by side.
    pub const SMALL: Size = Size { width: 360, height: 370 };
    /// For a wide but low page, such as an iframe.
    pub const LOW: Size = Size { width: 640, height: 268 };
    /// One of several views side by side.
    pub const BESIDE: Size = Size { width: 360, height: 330 };
    /// One of several views stacked on a phone, with up to three replicas.
    pub const STACKED: Size = Size { width: 390, height: 196 };
    /// One of several side by side on a low page.
    pub const LOW_BESIDE: Size = Size { width: 300, height: 240 };

    fn is_narrow(self) -> bool {
        self.width < 480
    }

    fn is_low(self) -> bool {
        self.height < 320
    }
}

impl Viewport {
    /// Returns the size of a full-width visualisation.
    pub fn full_size(self) -> Size {
        match self {
            Viewport { is_low: true, .. } => Size::LOW,
            Viewport { is_narrow: true, .. } => Size::SMALL,
            _ => Size::WIDE,
        }
    }

    /// Returns the size of one of several visualisations: side by side, or stacked on a phone so that all are visible.
    pub fn shared_size(self, n_replicas: u8) -> Size {
        match self {
            Viewport { is_low: true, .. } => Size::LOW_BESIDE,
            Viewport { is_narrow: true, .. } if n_replicas <= 3 => Size::STACKED,
            _ => Size::BESIDE,
        }
    }
}

/// The position and size of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct NodeBox {
    pub endpoint: Endpoint,
    /// Centre.
    pub x: i32,
    pub y: i32,
    pub half_width: i32,
    pub half_height: i32,
    /// Horizontal offset from the centre at which links attach; 0 if they attach to the whole box.
    pub port: i32,
}

impl NodeBox {
    /// Returns the box or point at which links attach.
    pub fn joint(self) -> NodeBox {
        match self.port {
            0 => self,
            port => NodeBox { x: self.x + port, half_width: 0, half_height: 0, ..self },
        }
    }

    /// Returns whether the node is drawn as an avatar with a speech bubble.
    pub fn is_avatar(&self) -> bool {
        self.port != 0
    }
}

/// The positions of all nodes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Layout {
    pub size: Size,
    pub nodes: Vec<NodeBox>,
    pub n_replicas: u8,
    /// The sites, from left to right.
    pub sites: Vec<SiteBox>,
}

/// The box of a site.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SiteBox {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}
/// Margin around the view.
const MARGIN: i32 = 6;
/// Gap between a client and its replica.
const GAP: i32 = 22;
/// The same in a low view, where clients are on the left and right.
const LOW_GAP: i32 = 48;
/// Half the size of a client's card.
const CLIENT: (i32, i32) = (60, 20);
/// The same in a low view, or next to many replicas.
const SMALL_CLIENT: (i32, i32) = (50, 18);
/// With more replicas, clients do not fit next to them.
const RING_MAX: u8 = 9;
/// Half the size of an avatar with its speech bubble.
const AVATAR: (i32, i32) = (62, 74);
/// Distance of avatars from the top or bottom edge.
const AVATAR_Y: i32 = 86;
/// Space for avatars on either side, and for the label above a replica.
const AVATAR_SPACE: (i32, i32) = (162, 20);
/// The most clients that fit as avatars, and the most replicas that fit between them.
const AVATARS_MAX: u8 = 4;
const BETWEEN_MAX: u8 = 5;
/// Height of a site's name.
const SITE_HEAD: i32 = 22;
/// A full turn, in tenths of a degree.
pub const TURN: i32 = 3_600;

impl Layout {
    /// Lays out a cluster at one site.
    pub fn new(n_replicas: u8, n_clients: u8, size: Size) -> Layout {
        let ring: Vec<i32> = (0..n_replicas).map(|replica| angle(replica, n_replicas)).collect();
        let is_wide = !size.is_narrow() && !size.is_low();
        if is_wide && n_replicas <= BETWEEN_MAX && n_clients <= AVATARS_MAX {
            return Layout::with_avatars(&ring, n_clients, size);
        }
        let half = replica_half(n_replicas, size);
        let clients: Vec<i32> = (0..n_clients).map(|client| client_angle(client, n_replicas, n_clients)).collect();
        let has_rows = size.is_narrow() || n_replicas > RING_MAX;
        let client = if size.is_low() || n_replicas > 5 { SMALL_CLIENT } else { CLIENT };
        let (client_x, client_y) = client;
        let gap = if n_replicas > RING_MAX || size.is_low() { GAP / 3 } else { GAP };
        let inset_y = MARGIN + 2 * client_y + gap + half.1;
        let gap_x = if size.is_low() { LOW_GAP } else { gap };
        let inset_x = if has_rows { MARGIN + half.0 } else { MARGIN + 2 * client_x + gap_x + half.0 };
        let outside: &[i32] = if has_rows { &[] } else { &clients };
        let all: Vec<i32> = ring.iter().chain(outside).copied().collect();
        let mut nodes: Vec<NodeBox> = spread(&ring, (&all, n_replicas), size, (inset_x, inset_y))
            .into_iter()
            .zip(0..)
            .map(|((x, y), replica)| node_box(Endpoint::Replica(replica), (x, y), half))
            .collect();
        if let [alone] = nodes.as_mut_slice() {
            (alone.x, alone.y) = (size.width / 2, size.height / 2);
        }
        if has_rows {
            nodes.extend(rows(&clients, size));
        } else {
            let outer = spread(&clients, (&all, n_replicas), size, (MARGIN + client_x, MARGIN + client_y));
            let place = |((x, y), nth)| node_box(Endpoint::Client(nth), (x, y), client);
            nodes.extend(outer.into_iter().zip(0..).map(place));
        }
        Layout { size, nodes, n_replicas, sites: Vec::new() }
    }

    /// Lays out clients as avatars on both sides. Adding a client does not move the others.
    fn with_avatars(ring: &[i32], n_clients: u8, size: Size) -> Layout {
        let n_replicas = ring.len() as u8;
        let half = if n_replicas <= 3 { (66, 40) } else { (56, 34) };
        let inset = (AVATAR_SPACE.0 + half.0, AVATAR_SPACE.1 + half.1);
        let replicas = spread(ring, (ring, n_replicas), size, inset);
        let replicas = replicas.into_iter().zip(0..).map(|((x, y), replica)| match n_replicas {
            1 => node_box(Endpoint::Replica(replica), (size.width / 2, size.height / 2), half),
            _ => node_box(Endpoint::Replica(replica), (x, y), half),
        });
        let clients = (0..n_clients).map(|client| {
            // Each near the replica that it uses by default: Ana above on the left, Ben below on the right.
            let (is_right, is_below) = (client % 2 == 1, client == 1 || client == 2);
            let x = MARGIN + AVATAR.0;
            let port = AVATAR.0 - 6;
            let (x, port) = if is_right { (size.width - x, -port) } else { (x, port) };
            let y = if is_below { size.height - AVATAR_Y } else { AVATAR_Y };
            NodeBox { port, ..node_box(Endpoint::Client(client), (x, y), AVATAR) }
        });
        Layout { size, nodes: replicas.chain(clients).collect(), n_replicas, sites: Vec::new() }
    }

    /// Lays out a cluster at several sites.
    pub fn at_sites(sites: Sites, n_clients: u8, size: Size) -> Layout {
        let n = i32::from(sites.n);
        let gap = size.width / 24;
        let width = (size.width - 2 * MARGIN - (n - 1) * gap) / n;
        let frame = |at| SiteBox { x: MARGIN + at * (width + gap), y: MARGIN, width, height: size.height - 2 * MARGIN };
        let frames: Vec<SiteBox> = (0..n).map(frame).collect();
        let n_replicas = sites.n * sites.size;
        let replicas = (0..n_replicas).map(|replica| {
            let site = sites.of_replica(replica);
            replica_at(replica, sites, frames[usize::from(site)], size)
        });
        let clients = (0..n_clients).map(|client| {
            let SiteBox { x, y, width, .. } = frames[usize::from(sites.of_client(client))];
            let n_sharing = i32::from((n_clients - client % sites.n).div_ceil(sites.n));
            let half = CLIENT.0.min((width - 8) / (2 * n_sharing) - 2);
            let at = x + width * (2 * i32::from(client / sites.n) + 1) / (2 * n_sharing);
            node_box(Endpoint::Client(client), (at, y + SITE_HEAD + CLIENT.1), (half, CLIENT.1))
        });
        let nodes = replicas.chain(clients).collect();
        Layout { size, nodes, n_replicas, sites: frames }
    }

    /// Returns whether a client is placed next to this replica.
    pub fn is_beside(&self, client: u8, replica: u8) -> bool {
        let (n_sites, n_replicas) = (self.sites.len() as u8, self.n_replicas.max(1));
        match n_sites {
            0 => client % n_replicas == replica,
            _ => client % n_sites * (n_replicas / n_sites) == replica,
        }
    }

    /// Returns an endpoint's box, or the first node's if the endpoint does not exist.
    pub fn node(&self, endpoint: Endpoint) -> NodeBox {
        let at = match endpoint {
            Endpoint::Replica(replica) => usize::from(replica),
            Endpoint::Client(client) => usize::from(self.n_replicas) + usize::from(client),
        };
        let nowhere = node_box(endpoint, (0, 0), (0, 0));
        self.nodes.get(at).or(self.nodes.first()).copied().unwrap_or(nowhere)
    }
}

/// Places a replica within its site, the first above the others.
fn replica_at(replica: u8, sites: Sites, frame: SiteBox, size: Size) -> NodeBox {
    let (nth, n_below) = (i32::from(replica % sites.size), i32::from(sites.size) - 1);
    let is_lower = sites.n == 3 && sites.of_replica(replica) == 1;
    let is_first = nth == 0;
    // Vertical position, in percent of the space below the clients.
    let share = match (is_first, n_below, is_lower) {
        (true, 0, true) => 85,
        (true, 0, false) => 35,
        (true, _, true) => 56,
        (true, _, false) => 14,
        (false, _, true) => 100,
        (false, ..) => 92,
    };
    let n_in_row = if is_first { 1 } else { n_below };
    let half_height = match (is_first, size.is_low()) {
        (true, false) => 38,
        (true, true) => 28,
        (false, false) => 31,
        (false, true) => 21,
    };
    // Leave space for the links between sites.
    let half_width = ((frame.width - 12) / (2 * n_in_row) - 2).min((frame.width / 4).max(38));
    let half = (half_width, half_height);
    let top = frame.y + SITE_HEAD + 2 * CLIENT.1 + 10 + half.1;
    let bottom = frame.y + frame.height - 10 - half.1;
    let x = match is_first {
        true => frame.x + frame.width / 2,
        false => frame.x + frame.width * (2 * nth - 1) / (2 * n_below),
    };
    node_box(Endpoint::Replica(replica), (x, top + (bottom - top) * share / 100), half)
}

fn node_box(endpoint: Endpoint, (x, y): (i32, i32), (half_width, half_height): (i32, i32)) -> NodeBox {
    NodeBox { endpoint, x, y, half_width, half_height, port: 0 }
}

/// Returns half the size of a replica's card, which shrinks as the cluster grows.
fn replica_half(n_replicas: u8, size: Size) -> (i32, i32) {
    if size.is_low() {
        return match n_replicas {
            0..=6 => (44, 21),
            7..=9 => (33, 19),
            _ => (14, 9),
        };
    }
    match (n_replicas, size.is_narrow()) {
        (0..=5, false) => (54, 31),
        (0..=3, true) => (56, 33),
        (4..=5, true) => (44, 31),
        (6..=9, false) => (40, 29),
        (6..=9, true) => (35, 24),
        (_, false) => (19, 13),
        (_, true) => (13, 12),
    }
}

/// Returns a replica's angle on the ring, clockwise from the top. Two replicas are side by side.
fn angle(replica: u8, n_replicas: u8) -> i32 {
    let start = if n_replicas == 2 { TURN / 2 } else { -TURN / 4 };
    start + i32::from(replica) * TURN / i32::from(n_replicas.max(1))
}

/// Returns a client's angle. Clients of the same replica share its sector.
fn client_angle(client: u8, n_replicas: u8, n_clients: u8) -> i32 {
    let n_replicas = n_replicas.max(1);
    let replica = client % n_replicas;
    let n_sharing = i32::from((n_clients - replica).div_ceil(n_replicas));
    let nth = i32::from(client / n_replicas);
    let sector = TURN / i32::from(n_replicas);
    angle(replica, n_replicas) + (2 * nth + 1 - n_sharing) * sector / (2 * n_sharing)
}

/// Places `angles` on an ellipse, scaled so that `all` angles fill the view up to the inset.
fn spread(angles: &[i32], (all, n_replicas): (&[i32], u8), size: Size, inset: (i32, i32)) -> Vec<(i32, i32)> {
    let fit = |unit: fn(i32) -> i32, inset: i32, length: i32| {
        // One or two replicas do not span a ring, so use the full circle to centre them.
        let whole = if n_replicas < 3 { &[-1_000, 1_000] } else { &[] as &[i32] };
        let ends = || all.iter().map(|angle| unit(*angle)).chain(whole.iter().copied());
        let (low, high) = (ends().min().unwrap_or_default(), ends().max().unwrap_or_default());
        let (range, extent) = ((high - low).max(1), (length - 2 * inset).max(0));
        angles.iter().map(|angle| inset + (unit(*angle) - low) * extent / range).collect::<Vec<i32>>()
    };
    let cosine = |angle| sine(angle + TURN / 4);
    fit(cosine, inset.0, size.width).into_iter().zip(fit(sine, inset.1, size.height)).collect()
}

/// Places clients in a row above and a row below the replicas, each from left to right.
fn rows(angles: &[i32], size: Size) -> Vec<NodeBox> {
    let is_upper = |angle: i32| sine(angle) <= 0;
    let place_of = |(client, angle): (usize, &i32)| {
        let row: Vec<(i32, usize)> = (0..angles.len())
            .filter(|other| is_upper(angles[*other]) == is_upper(*angle))
            .map(|other| (sine(angles[other] + TURN / 4), other))
            .collect();
        let own = (sine(angle + TURN / 4), client);
        let nth = row.iter().filter(|other| **other < own).count() as i32;
        let n = row.len() as i32;
        let half = CLIENT.0.min((size.width - 2 * MARGIN) / (2 * n) - 2);
        let x = MARGIN + (size.width - 2 * MARGIN) * (2 * nth + 1) / (2 * n);
        let y = if is_upper(*angle) { MARGIN + CLIENT.1 } else { size.height - MARGIN - CLIENT.1 };
        node_box(Endpoint::Client(client as u8), (x, y), (half, CLIENT.1))
    };
    angles.iter().enumerate().map(place_of).collect()
}

/// Returns the sine of an angle in tenths of a degree, in thousandths, to within about 2. It uses Bhaskara's
/// approximation (7th century), which is precise enough for drawing and identical on all platforms.
pub fn sine(angle: i32) -> i32 {
    let angle = angle.rem_euclid(TURN);
    let (half, sign) = if angle < TURN / 2 { (angle, 1) } else { (angle - TURN / 2, -1) };
    let product = i64::from(half) * i64::from(TURN / 2 - half);
    // 4 a (180° − a) / (40500 − a (180° − a)) in degrees; here in tenths, so the constant is a hundredfold.
    sign * i32::try_from(4_000 * product / (4_050_000 - product)).unwrap_or_default()
}

/// Fixtures for the geometry tests.
#[cfg(test)]
pub mod testing {
    use faultline_model::ids::{CLIENTS_MAX, REPLICAS_MAX};
    use faultline_model::tick::Tick;

    use super::*;

    /// Maximum number of replicas in one of several systems.
    const BESIDE_MAX: u8 = 5;

    /// Returns the layouts for every size and every supported number of replicas, clients and sites.
    pub fn every_layout() -> impl Iterator<Item = Layout> {
        let counts = (1..=REPLICAS_MAX).flat_map(|replicas| (0..=CLIENTS_MAX).map(move |clients| (replicas, clients)));
        let beside = counts.clone().filter(|(replicas, _)| *replicas <= BESIDE_MAX);
        let stacked = counts.clone().filter(|(replicas, _)| *replicas <= 3);
        let rings = |sizes: &'static [Size]| {
            move |(replicas, clients)| sizes.iter().map(move |size| Layout::new(replicas, clients, *size))
        };
        let rings = counts
            .flat_map(rings(&[Size::WIDE, Size::SMALL, Size::LOW]))
            .chain(beside.flat_map(rings(&[Size::BESIDE, Size::LOW_BESIDE])))
            .chain(stacked.flat_map(rings(&[Size::STACKED])));
        let sites = (2..=3).flat_map(|n| (1..=3).map(move |size| Sites { n, size, between: Tick::ZERO }));
        let sites = sites.flat_map(|sites| (0..=CLIENTS_MAX).map(move |clients| (sites, clients)));
        rings.chain(sites.flat_map(|(sites, clients)| {
            [Size::WIDE, Size::SMALL, Size::LOW].map(|size| Layout::at_sites(sites, clients, size))
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::testing::every_layout;
    use super::*;

    #[test]
    fn cards_stay_in_bounds_and_do_not_overlap() {
        for layout in every_layout() {
            let Size { width, height } = layout.size;
            for (i, node) in layout.nodes.iter().enumerate() {
                let NodeBox { x, y, half_width, half_height, .. } = *node;
                let is_within =
                    x >= half_width && x + half_width <= width && y >= half_height && y + half_height <= height;
                assert!(is_within, "{node:?} in {layout:?}");
                for other in &layout.nodes[..i] {
                    let is_apart = (x - other.x).abs() >= half_width + other.half_width
                        || (y - other.y).abs() >= half_height + other.half_height;
                    assert!(is_apart, "{node:?} on {other:?} of {:?}", layout.size);
                }
            }
        }
    }

    #[test]
    fn one_or_two_replicas_are_centred() {
        for size in [Size::WIDE, Size::SMALL, Size::LOW, Size::BESIDE, Size::LOW_BESIDE] {
            let middle = |replicas| Layout::new(replicas, 2, size).node(Endpoint::Replica(0)).y - size.height / 2;
            assert_eq!((middle(1), middle(2)), (0, 0), "{size:?}");
        }
    }

    #[test]
    fn a_missing_endpoint_falls_back_to_the_first_node() {
        let layout = Layout::new(1, 0, Size::SMALL);
        assert_eq!(layout.node(Endpoint::Client(5)).endpoint, Endpoint::Replica(0));
    }

    #[test]
    fn sine_is_accurate_enough_for_drawing() {
        for angle in -7_200..7_200 {
            let exact = (f64::from(angle) / 10.0).to_radians().sin() * 1_000.0;
            assert!((f64::from(sine(angle)) - exact).abs() < 2.7, "{angle}");
        }
    }
}
