//! Positions of the clients, servers and links in the cluster view. Each lab has a wide and a narrow layout.

use faultline_model::scenario::Links;

use super::draw::name_among;
use super::labels::Anchor;
use super::view_model::Participant;

/// A point in SVG units.
pub type Point = (f64, f64);

/// The geometry of one cluster view.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterLayout {
    pub size: Point,
    pub is_narrow: bool,
    /// Whether a narrow layout keeps the writer on the left and the reader on the right, as a wide one does.
    pub is_across: bool,
    /// Indexed by client number; `None` for a client that is not drawn.
    pub clients: Vec<Option<ClientSlot>>,
    pub servers: Vec<Rect>,
    pub links: Vec<LinkCurve>,
    /// The links that exist, but would crowd the picture.
    pub undrawn_links: Vec<(Participant, Participant)>,
    /// The points at which the clients' links begin.
    pub ports: Vec<Point>,
    /// SVG path data that joins clients to links which start beyond their speech bubbles.
    pub stems: String,
    /// Boxes around groups of servers: the box, its name, and whether the name is right-aligned.
    pub sites: Vec<(Rect, &'static str, bool)>,
    /// The position of a round button that partitions the whole network.
    pub partition_knob: Option<Point>,
    /// The links that cross the partition.
    pub partition_links: Option<Links>,
    /// Positions of labels where the default would cover something; `None` omits the label.
    pub label_spots: Vec<(Anchor, Option<Point>)>,
    /// Number of log entries shown per server; 1 for a single large value.
    pub n_cards: usize,
    /// The servers' names; empty for letters.
    pub server_names: &'static [&'static str],
}

/// Position of a client's avatar and speech bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct ClientSlot {
    pub at: Point,
    pub scale: f64,
    pub bubble: Bubble,
}

/// A speech bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Bubble {
    /// Top-left corner.
    pub corner: Point,
    pub size: Point,
    pub font_size: f64,
    /// The tip of the tail.
    pub tail: Point,
}

/// A rectangle, given by its centre and size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Rect {
    pub centre: Point,
    pub size: Point,
}

/// A network link, drawn as a cubic Bézier curve.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct LinkCurve {
    pub ends: (Participant, Participant),
    pub curve: [Point; 4],
    /// Whether the user can partition this link.
    pub can_partition: bool,
}

impl Rect {
    pub const fn new(centre: Point, size: Point) -> Rect {
        Rect { centre, size }
    }

    /// Returns whether this is a small server box that is wider than it is tall.
    pub fn is_flat(self) -> bool {
        self.size.0 < 100.0 && self.size.0 > self.size.1 * 1.25
    }

    /// Returns whether the rectangles are less than `gap` apart.
    pub fn overlaps(self, other: Rect, gap: Point) -> bool {
        (self.centre.0 - other.centre.0).abs() < f64::midpoint(self.size.0, other.size.0) + gap.0
            && (self.centre.1 - other.centre.1).abs() < f64::midpoint(self.size.1, other.size.1) + gap.1
    }

    /// Returns where the line from the centre towards `target` leaves the rectangle.
    pub fn edge_towards(self, target: Point) -> Point {
        let (dx, dy) = (target.0 - self.centre.0, target.1 - self.centre.1);
        let t = (self.size.0 / 2.0 / dx.abs().max(1e-6)).min(self.size.1 / 2.0 / dy.abs().max(1e-6));
        (self.centre.0 + dx * t, self.centre.1 + dy * t)
    }

    pub fn left(self) -> f64 {
        self.centre.0 - self.size.0 / 2.0
    }

    pub fn right(self) -> f64 {
        self.centre.0 + self.size.0 / 2.0
    }

    pub fn top(self) -> f64 {
        self.centre.1 - self.size.1 / 2.0
    }

    pub fn bottom(self) -> f64 {
        self.centre.1 + self.size.1 / 2.0
    }
}

impl Bubble {
    pub const fn new(corner: Point, size: Point, font_size: f64, tail: Point) -> Bubble {
        Bubble { corner, size, font_size, tail }
    }
}

impl ClusterLayout {
    /// Returns the display name of a client or server.
    pub fn name(&self, participant: Participant) -> &'static str {
        name_among(self.server_names, participant)
    }

    pub fn add_link(&mut self, from: Participant, to: Participant, curve: [Point; 4], can_partition: bool) {
        self.links.push(LinkCurve { ends: (from, to), curve, can_partition });
    }

    /// Returns the ends of the drawn links, followed by those of the undrawn ones.
    pub fn link_ends(&self) -> impl Iterator<Item = (Participant, Participant)> {
        self.links.iter().map(|link| link.ends).chain(self.undrawn_links.iter().copied())
    }

    /// Returns the link between two participants, and whether it is drawn from `to` to `from`.
    pub fn find_link(&self, from: Participant, to: Participant) -> Option<(&LinkCurve, bool)> {
        let connects = |link: &&LinkCurve| link.ends == (from, to) || link.ends == (to, from);
        self.links.iter().find(connects).map(|link| (link, link.ends.0 != from))
    }
}

/// Evaluates a cubic Bézier curve at `t`, from 0 to 1.
pub fn bezier_point([a, b, c, d]: [Point; 4], t: f64) -> Point {
    let q = 1.0 - t;
    let mix = |a, b, c, d| q * q * q * a + 3.0 * q * q * t * b + 3.0 * q * t * t * c + t * t * t * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}
