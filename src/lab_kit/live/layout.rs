//! Where people, servers and cables stand in a picture. Each lab has its own arrangement, one for a wide page and one
//! for a phone.

use super::view_model::End;

/// A point of the picture.
pub type Point = (f64, f64);

/// An arrangement.
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Board {
    pub size: Point,
    pub is_tall: bool,
    /// By the number of the person; nobody where the number is not in the picture.
    pub people: Vec<Option<Seat>>,
    pub servers: Vec<Frame>,
    pub cables: Vec<Cable>,
    /// Where cables of people begin.
    pub ports: Vec<Point>,
    /// Further lines, as data of paths: from a speech bubble to its port.
    pub stems: &'static str,
    /// Places around servers, each with its name at the left or the right.
    pub towns: Vec<(Frame, &'static str, bool)>,
    /// Where the line lies that cuts the whole network.
    pub divide: Option<f64>,
    /// Room for how many cards in a row; 1 for a single large one.
    pub n_cards: usize,
}

/// A person with what she says.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Seat {
    pub at: Point,
    pub scale: f64,
    pub bubble: Bubble,
}

/// A speech bubble.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Bubble {
    /// Its upper left corner.
    pub corner: Point,
    pub size: Point,
    /// The size of its letters.
    pub letters: f64,
    /// Where its tail points to.
    pub tail: Point,
}

/// A box by its middle and its size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Frame {
    pub at: Point,
    pub size: Point,
}

/// A cable: a curve by its ends and what bends it.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Cable {
    pub ends: (End, End),
    pub curve: [Point; 4],
    /// Whether it can be cut.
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
    /// Adds a cable.
    pub fn link(&mut self, from: End, to: End, curve: [Point; 4], is_cuttable: bool) {
        self.cables.push(Cable { ends: (from, to), curve, is_cuttable });
    }

    /// Three servers, small enough for several such pictures side by side: Ana asks the one above, Ben one of those
    /// below.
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

    /// The same in a row, flat enough for several such pictures one below the other on a phone.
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

    /// The cable between two, and whether it runs from the second to the first.
    pub fn cable(&self, from: End, to: End) -> Option<(&Cable, bool)> {
        let is_it = |cable: &&Cable| cable.ends == (from, to) || cable.ends == (to, from);
        self.cables.iter().find(is_it).map(|cable| (cable, cable.ends.0 != from))
    }
}

/// A point of a cable, from 0 at its first end to 1 at the other.
pub fn along([a, b, c, d]: [Point; 4], k: f64) -> Point {
    let q = 1.0 - k;
    let mix = |a, b, c, d| q * q * q * a + 3.0 * q * q * k * b + 3.0 * q * k * k * c + k * k * k * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}
