//! Positions of the clients, servers and links in the cluster view. Each lab has a wide and a narrow layout.

use super::view_model::End;

/// A point in SVG units.
pub type Point = (f64, f64);

/// The geometry of one cluster view.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Board {
    pub size: Point,
    pub is_tall: bool,
    /// Indexed by client number; `None` for a client that is not drawn.
    pub people: Vec<Option<Seat>>,
    pub servers: Vec<Frame>,
    pub cables: Vec<Cable>,
    /// The points at which the clients' links begin.
    pub ports: Vec<Point>,
    /// SVG path data for the lines from speech bubbles to ports.
    pub stems: &'static str,
    /// Boxes around groups of servers: the box, its name, and whether the name is right-aligned.
    pub towns: Vec<(Frame, &'static str, bool)>,
    /// The y coordinate of the line that partitions the whole network.
    pub divide: Option<f64>,
    /// Number of log entries shown per server; 1 for a single large value.
    pub n_cards: usize,
}

/// Position of a client's avatar and speech bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Seat {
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
    pub letters: f64,
    /// The tip of the tail.
    pub tail: Point,
}

/// A rectangle, given by its centre and size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Frame {
    pub at: Point,
    pub size: Point,
}

/// A network link, drawn as a cubic Bézier curve.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Cable {
    pub ends: (End, End),
    pub curve: [Point; 4],
    /// Whether the user can partition this link.
    pub is_cuttable: bool,
}

impl Frame {
    pub const fn new(at: Point, size: Point) -> Frame {
        Frame { at, size }
    }

    pub fn left(self) -> f64 {
        self.at.0 - self.size.0 / 2.0
    }

    pub fn right(self) -> f64 {
        self.at.0 + self.size.0 / 2.0
    }

    pub fn top(self) -> f64 {
        self.at.1 - self.size.1 / 2.0
    }

    pub fn bottom(self) -> f64 {
        self.at.1 + self.size.1 / 2.0
    }
}

impl Bubble {
    pub const fn new(corner: Point, size: Point, letters: f64, tail: Point) -> Bubble {
        Bubble { corner, size, letters, tail }
    }
}

impl Board {
    pub fn link(&mut self, from: End, to: End, curve: [Point; 4], is_cuttable: bool) {
        self.cables.push(Cable { ends: (from, to), curve, is_cuttable });
    }

    /// Returns a three-server layout small enough to show several side by side. Ana uses the top server and Ben one of
    /// the lower two.
    pub fn three(is_tall: bool, is_cuttable: bool) -> Board {
        let mut board = Board { is_tall, n_cards: 1, ..Board::default() };
        let (ana, ben) = (End::Person(0), End::Person(1));
        let [a, b, c] = [0, 1, 2].map(End::Server);
        if is_tall {
            board.size = (194.0, 290.0);
            board.people = vec![
                Some(Seat {
                    at: (30.0, 38.0),
                    scale: 0.6,
                    bubble: Bubble::new((5.0, 74.0), (92.0, 40.0), 14.5, (30.0, 66.0)),
                }),
                Some(Seat {
                    at: (30.0, 240.0),
                    scale: 0.6,
                    bubble: Bubble::new((5.0, 160.0), (92.0, 40.0), 14.5, (30.0, 213.0)),
                }),
            ];
            board.servers = vec![
                Frame::new((142.0, 44.0), (84.0, 74.0)),
                Frame::new((96.0, 244.0), (50.0, 74.0)),
                Frame::new((158.0, 244.0), (50.0, 74.0)),
            ];
            board.link(ana, a, [(54.0, 40.0), (66.0, 40.0), (86.0, 40.0), (100.0, 40.0)], false);
            board.link(ben, b, [(54.0, 248.0), (58.0, 248.0), (66.0, 248.0), (71.0, 248.0)], false);
            board.link(a, b, [(126.0, 81.0), (122.0, 120.0), (112.0, 160.0), (110.0, 207.0)], is_cuttable);
            board.link(a, c, [(154.0, 81.0), (156.0, 120.0), (158.0, 160.0), (160.0, 207.0)], is_cuttable);
            board.link(b, c, [(121.0, 248.0), (124.0, 248.0), (130.0, 248.0), (133.0, 248.0)], is_cuttable);
            return board;
        }
        board.size = (444.0, 318.0);
        board.people = vec![
            Some(Seat {
                at: (62.0, 42.0),
                scale: 0.92,
                bubble: Bubble::new((8.0, 94.0), (136.0, 54.0), 20.0, (62.0, 84.0)),
            }),
            Some(Seat {
                at: (62.0, 268.0),
                scale: 0.92,
                bubble: Bubble::new((8.0, 170.0), (136.0, 54.0), 20.0, (62.0, 234.0)),
            }),
        ];
        board.servers = vec![
            Frame::new((302.0, 48.0), (140.0, 66.0)),
            Frame::new((226.0, 264.0), (128.0, 66.0)),
            Frame::new((376.0, 264.0), (114.0, 66.0)),
        ];
        board.link(ana, a, [(100.0, 48.0), (140.0, 48.0), (180.0, 48.0), (232.0, 48.0)], false);
        board.link(ben, b, [(100.0, 268.0), (120.0, 268.0), (140.0, 268.0), (162.0, 268.0)], false);
        board.link(a, b, [(282.0, 81.0), (276.0, 130.0), (232.0, 180.0), (226.0, 231.0)], is_cuttable);
        board.link(a, c, [(322.0, 81.0), (330.0, 130.0), (370.0, 180.0), (376.0, 231.0)], is_cuttable);
        board.link(b, c, [(290.0, 270.0), (300.0, 270.0), (310.0, 270.0), (319.0, 270.0)], is_cuttable);
        board
    }

    /// Returns a three-server layout flat enough to stack several on a phone.
    pub fn three_in_a_row() -> Board {
        let mut board = Board { is_tall: true, n_cards: 1, size: (390.0, 100.0), ..Board::default() };
        let (ana, ben) = (End::Person(0), End::Person(1));
        let [a, b, c] = [0, 1, 2].map(End::Server);
        let seat = |y: f64| {
            let bubble = Bubble::new((48.0, y - 18.0), (94.0, 36.0), 14.0, (41.0, y));
            Some(Seat { at: (22.0, y), scale: 0.42, bubble })
        };
        board.people = vec![seat(25.0), seat(73.0)];
        board.servers = [196.0, 272.0, 348.0].map(|x| Frame::new((x, 50.0), (56.0, 72.0))).to_vec();
        board.link(ana, a, [(142.0, 25.0), (150.0, 25.0), (158.0, 36.0), (168.0, 36.0)], false);
        board.link(ben, b, [(142.0, 80.0), (164.0, 100.0), (262.0, 104.0), (266.0, 86.0)], false);
        board.link(a, b, [(224.0, 50.0), (230.0, 50.0), (238.0, 50.0), (244.0, 50.0)], true);
        board.link(a, c, [(206.0, 14.0), (226.0, 2.0), (318.0, 2.0), (338.0, 14.0)], true);
        board.link(b, c, [(300.0, 50.0), (306.0, 50.0), (314.0, 50.0), (320.0, 50.0)], true);
        board
    }

    /// Returns the link between two participants, and whether it is drawn from `to` to `from`.
    pub fn cable(&self, from: End, to: End) -> Option<(&Cable, bool)> {
        let is_it = |cable: &&Cable| cable.ends == (from, to) || cable.ends == (to, from);
        self.cables.iter().find(is_it).map(|cable| (cable, cable.ends.0 != from))
    }
}

/// Evaluates a cubic Bézier curve at `t`, from 0 to 1.
pub fn along([a, b, c, d]: [Point; 4], k: f64) -> Point {
    let q = 1.0 - k;
    let mix = |a, b, c, d| q * q * q * a + 3.0 * q * q * k * b + 3.0 * q * k * k * c + k * k * k * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}
