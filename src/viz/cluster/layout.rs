//! Positions of the clients, servers and links in the cluster view. Each lab has a wide and a narrow layout.

use faultline_model::scenario::Links;

use super::labels::Anchor;
use super::view_model::Participant;

/// A point in SVG units.
pub type Point = (f64, f64);

/// The geometry of one cluster view.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct ClusterLayout {
    pub size: Point,
    pub is_narrow: bool,
    /// Indexed by client number; `None` for a client that is not drawn.
    pub clients: Vec<Option<ClientSlot>>,
    pub servers: Vec<Rect>,
    pub links: Vec<LinkCurve>,
    /// The points at which the clients' links begin.
    pub ports: Vec<Point>,
    /// SVG path data for the lines from speech bubbles to ports.
    pub stems: &'static str,
    /// Boxes around groups of servers: the box, its name, and whether the name is right-aligned.
    pub sites: Vec<(Rect, &'static str, bool)>,
    /// The y coordinate of the line that partitions the whole network.
    pub partition_y: Option<f64>,
    /// The links that cross that line.
    pub partition_links: Option<Links>,
    /// Positions of labels where the default would cover something; `None` omits the label.
    pub label_spots: Vec<(Anchor, Option<Point>)>,
    /// Number of log entries shown per server; 1 for a single large value.
    pub n_cards: usize,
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
    pub fn add_link(&mut self, from: Participant, to: Participant, curve: [Point; 4], can_partition: bool) {
        self.links.push(LinkCurve { ends: (from, to), curve, can_partition });
    }

    /// Returns a three-server layout small enough to show several side by side. Ana uses the top server and Ben one of
    /// the lower two.
    pub fn three_servers(is_narrow: bool, can_partition: bool) -> ClusterLayout {
        let mut layout = ClusterLayout { is_narrow, n_cards: 1, ..ClusterLayout::default() };
        let (ana, ben) = (Participant::Client(0), Participant::Client(1));
        let [a, b, c] = [0, 1, 2].map(Participant::Server);
        if is_narrow {
            layout.size = (194.0, 290.0);
            layout.clients = vec![
                Some(ClientSlot {
                    at: (30.0, 38.0),
                    scale: 0.6,
                    bubble: Bubble::new((5.0, 74.0), (92.0, 40.0), 14.5, (30.0, 66.0)),
                }),
                Some(ClientSlot {
                    at: (30.0, 240.0),
                    scale: 0.6,
                    bubble: Bubble::new((5.0, 160.0), (92.0, 40.0), 14.5, (30.0, 213.0)),
                }),
            ];
            layout.servers = vec![
                Rect::new((142.0, 44.0), (84.0, 74.0)),
                Rect::new((96.0, 244.0), (50.0, 74.0)),
                Rect::new((158.0, 244.0), (50.0, 74.0)),
            ];
            layout.add_link(ana, a, [(54.0, 40.0), (66.0, 40.0), (86.0, 40.0), (100.0, 40.0)], false);
            layout.add_link(ben, b, [(54.0, 248.0), (58.0, 248.0), (66.0, 248.0), (71.0, 248.0)], false);
            layout.add_link(a, b, [(126.0, 81.0), (122.0, 120.0), (112.0, 160.0), (110.0, 207.0)], can_partition);
            layout.add_link(a, c, [(154.0, 81.0), (156.0, 120.0), (158.0, 160.0), (160.0, 207.0)], can_partition);
            layout.add_link(b, c, [(121.0, 248.0), (124.0, 248.0), (130.0, 248.0), (133.0, 248.0)], can_partition);
            return layout;
        }
        layout.size = (444.0, 318.0);
        layout.clients = vec![
            Some(ClientSlot {
                at: (62.0, 42.0),
                scale: 0.92,
                bubble: Bubble::new((8.0, 94.0), (136.0, 54.0), 20.0, (62.0, 84.0)),
            }),
            Some(ClientSlot {
                at: (62.0, 268.0),
                scale: 0.92,
                bubble: Bubble::new((8.0, 170.0), (136.0, 54.0), 20.0, (62.0, 234.0)),
            }),
        ];
        layout.servers = vec![
            Rect::new((302.0, 48.0), (140.0, 66.0)),
            Rect::new((226.0, 264.0), (128.0, 66.0)),
            Rect::new((376.0, 264.0), (114.0, 66.0)),
        ];
        layout.add_link(ana, a, [(100.0, 48.0), (140.0, 48.0), (180.0, 48.0), (232.0, 48.0)], false);
        layout.add_link(ben, b, [(100.0, 268.0), (120.0, 268.0), (140.0, 268.0), (162.0, 268.0)], false);
        layout.add_link(a, b, [(282.0, 81.0), (276.0, 130.0), (232.0, 180.0), (226.0, 231.0)], can_partition);
        layout.add_link(a, c, [(322.0, 81.0), (330.0, 130.0), (370.0, 180.0), (376.0, 231.0)], can_partition);
        layout.add_link(b, c, [(290.0, 270.0), (300.0, 270.0), (310.0, 270.0), (319.0, 270.0)], can_partition);
        layout
    }

    /// Returns a three-server layout flat enough to stack several on a phone.
    pub fn three_servers_in_a_row() -> ClusterLayout {
        let mut layout =
            ClusterLayout { is_narrow: true, n_cards: 1, size: (390.0, 100.0), ..ClusterLayout::default() };
        let (ana, ben) = (Participant::Client(0), Participant::Client(1));
        let [a, b, c] = [0, 1, 2].map(Participant::Server);
        let slot = |y: f64| {
            let bubble = Bubble::new((48.0, y - 18.0), (94.0, 36.0), 14.0, (41.0, y));
            Some(ClientSlot { at: (22.0, y), scale: 0.42, bubble })
        };
        layout.clients = vec![slot(25.0), slot(73.0)];
        layout.servers = [196.0, 272.0, 348.0].map(|x| Rect::new((x, 50.0), (56.0, 72.0))).to_vec();
        layout.add_link(ana, a, [(142.0, 25.0), (150.0, 25.0), (158.0, 36.0), (168.0, 36.0)], false);
        layout.add_link(ben, b, [(142.0, 80.0), (164.0, 100.0), (262.0, 104.0), (266.0, 86.0)], false);
        layout.add_link(a, b, [(224.0, 50.0), (230.0, 50.0), (238.0, 50.0), (244.0, 50.0)], true);
        layout.add_link(a, c, [(206.0, 14.0), (226.0, 2.0), (318.0, 2.0), (338.0, 14.0)], true);
        layout.add_link(b, c, [(300.0, 50.0), (306.0, 50.0), (314.0, 50.0), (320.0, 50.0)], true);
        layout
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
