//! Where the data centres, their links and the comparison go, for two and three data centres at both sizes.

use faultline_viz::avatar::SpeakerSide;
use faultline_viz::shapes::picture_size;

/// A rectangle.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Area {
    pub x: i32,
    pub y: i32,
    pub width: i32,
    pub height: i32,
}

pub const fn area(x: i32, y: i32, width: i32, height: i32) -> Area {
    Area { x, y, width, height }
}

impl Area {
    pub fn around([x, y]: [i32; 2], [width, height]: [i32; 2]) -> Area {
        area(x - width / 2, y - height / 2, width, height)
    }

    pub fn corner(self) -> [i32; 2] {
        [self.x, self.y]
    }

    pub fn size(self) -> [i32; 2] {
        [self.width, self.height]
    }

    pub fn centre(self) -> [i32; 2] {
        [self.x + self.width / 2, self.y + self.height / 2]
    }

    pub fn right(self) -> i32 {
        self.x + self.width
    }

    pub fn bottom(self) -> i32 {
        self.y + self.height
    }

    pub fn inset(self, margin: i32) -> Area {
        area(self.x + margin, self.y + margin, self.width - 2 * margin, self.height - 2 * margin)
    }

    /// Splits off the top `height` units, and returns both parts.
    pub fn split_top(self, height: i32) -> [Area; 2] {
        [Area { height, ..self }, Area { y: self.y + height, height: self.height - height, ..self }]
    }

    /// Splits off the left `width` units, and returns both parts.
    pub fn split_left(self, width: i32) -> [Area; 2] {
        [Area { width, ..self }, Area { x: self.x + width, width: self.width - width, ..self }]
    }

    /// Returns one of `n` equal rows.
    pub fn row(self, index: i32, n: i32) -> Area {
        Area { y: self.y + index * (self.height / n), height: self.height / n, ..self }
    }

    /// Returns one of `n` equal columns.
    pub fn column(self, index: i32, n: i32) -> Area {
        Area { x: self.x + index * (self.width / n), width: self.width / n, ..self }
    }
}

/// The place of a client.
#[derive(Clone, Copy)]
pub struct Seat {
    pub face: [i32; 2],
    /// The scale of the face, as an SVG number.
    pub scale: &'static str,
    /// The distance from the face down to the baseline of the name.
    pub name_offset: i32,
    pub bubble: Area,
    pub side: SpeakerSide,
}

/// The parts of one data centre.
#[derive(Clone)]
pub struct Site {
    /// The ground on which it stands.
    pub ground: Option<Area>,
    pub leader: Area,
    /// The seat of its only client.
    pub single_seat: Seat,
    /// The seats of several clients. The second may take the place of the tray.
    pub seats: Vec<Seat>,
    /// The buttons of the cart's items, if there is room for them.
    pub tray: Option<Area>,
}

/// The whole picture.
pub struct CityLayout {
    pub sites: Vec<Site>,
    /// The ends of the links Oslo–Rome, Oslo–Lima and Rome–Lima, as far as they exist.
    pub links: Vec<[[i32; 2]; 2]>,
    /// The row in which two versions are compared.
    pub comparison: Area,
    /// The width of each of those versions.
    pub version_width: i32,
}

impl CityLayout {
    pub fn new(n_sites: u8, has_cart: bool, is_narrow: bool) -> CityLayout {
        match (n_sites, is_narrow) {
            (2, false) => two_wide(),
            (2, true) => two_narrow(has_cart),
            (_, false) => three_wide(),
            (_, true) => three_narrow(),
        }
    }

    /// Returns the link from one data centre to another, in that direction.
    pub fn link(&self, from: u8, to: u8) -> [[i32; 2]; 2] {
        let [first, second] = self.links[usize::from(from + to - 1)];
        if from < to { [first, second] } else { [second, first] }
    }
}

/// Seats a client to the left of a bubble.
fn seat_beside(bubble: Area) -> Seat {
    Seat { face: [bubble.x - 27, bubble.y + 12], scale: "0.3", name_offset: 26, bubble, side: SpeakerSide::Left }
}

fn two_wide() -> CityLayout {
    let bubble = area(18, 16, 120, 40);
    let oslo = Site {
        ground: Some(area(5, 6, 307, 200)),
        leader: area(154, 16, 150, 178),
        single_seat: Seat { face: [78, 98], scale: "0.62", name_offset: 42, bubble, side: SpeakerSide::Below },
        seats: vec![seat_beside(area(54, 24, 94, 38)), seat_beside(area(54, 86, 94, 38))],
        tray: Some(area(9, 150, 141, 46)),
    };
    let is_narrow = false;
    let rome = oslo.mirrored(is_narrow);
    CityLayout {
        sites: vec![oslo, rome],
        links: vec![[[304, 105], [384, 105]]],
        comparison: area(98, 224, 492, 88),
        version_width: 140,
    }
}

fn two_narrow(has_cart: bool) -> CityLayout {
    let first = seat_beside(area(48, 5, 104, 34));
    let second = seat_beside(area(48, 50, 104, 34));
    let oslo = Site {
        ground: None,
        leader: area(6, 98, 140, 116),
        single_seat: if has_cart { first } else { second },
        seats: vec![first, second],
        tray: Some(area(4, 48, 147, 44)),
    };
    let is_narrow = true;
    let rome = oslo.mirrored(is_narrow);
    CityLayout {
        sites: vec![oslo, rome],
        links: vec![[[146, 156], [212, 156]]],
        comparison: area(4, 229, 350, 68),
        version_width: 96,
    }
}

fn three_wide() -> CityLayout {
    let first = seat_beside(area(52, 12, 90, 36));
    let oslo = Site {
        ground: Some(area(5, 4, 282, 106)),
        leader: area(148, 10, 132, 92),
        single_seat: first,
        seats: vec![first, seat_beside(area(52, 62, 90, 36))],
        tray: Some(area(8, 58, 135, 44)),
    };
    let is_narrow = false;
    let rome = oslo.mirrored(is_narrow);
    let lima = oslo.shifted([130, 138]);
    CityLayout {
        sites: vec![oslo, rome, lima],
        links: vec![[[280, 50], [408, 50]], [[236, 102], [308, 148]], [[452, 102], [380, 148]]],
        comparison: area(118, 255, 452, 62),
        version_width: 120,
    }
}

fn three_narrow() -> CityLayout {
    let seat = seat_beside(area(48, 3, 104, 32));
    let oslo = Site { ground: None, leader: area(6, 47, 132, 66), single_seat: seat, seats: vec![seat], tray: None };
    let is_narrow = true;
    let rome = oslo.mirrored(is_narrow);
    let seat = Seat { face: [20, 184], ..seat_beside(area(46, 172, 94, 34)) };
    let lima = Site { ground: None, leader: area(148, 158, 132, 64), single_seat: seat, seats: vec![seat], tray: None };
    CityLayout {
        sites: vec![oslo, rome, lima],
        links: vec![[[138, 72], [220, 72]], [[124, 113], [180, 158]], [[304, 113], [248, 158]]],
        comparison: area(4, 236, 350, 62),
        version_width: 96,
    }
}

impl Site {
    fn mirrored(&self, is_narrow: bool) -> Site {
        let [width, _] = picture_size(is_narrow);
        let is_mirror = true;
        self.mapped(&|[x, y]| [width - x, y], is_mirror)
    }

    fn shifted(&self, [right, down]: [i32; 2]) -> Site {
        let is_mirror = false;
        self.mapped(&|[x, y]| [x + right, y + down], is_mirror)
    }

    /// Moves every part by `map`, which swaps left and right if it `is_mirror`.
    fn mapped(&self, map: &dyn Fn([i32; 2]) -> [i32; 2], is_mirror: bool) -> Site {
        let moved = |part: Area| {
            let [x, y] = map([if is_mirror { part.right() } else { part.x }, part.y]);
            Area { x, y, ..part }
        };
        let moved_seat = |seat: &Seat| {
            let side = if is_mirror && seat.side == SpeakerSide::Left { SpeakerSide::Right } else { seat.side };
            Seat { face: map(seat.face), bubble: moved(seat.bubble), side, ..*seat }
        };
        Site {
            ground: self.ground.map(moved),
            leader: moved(self.leader),
            single_seat: moved_seat(&self.single_seat),
            seats: self.seats.iter().map(moved_seat).collect(),
            tray: self.tray.map(moved),
        }
    }
}
