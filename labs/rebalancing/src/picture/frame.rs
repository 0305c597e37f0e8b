//! The picture's two layouts: the servers stand beside the rule, or below it on a phone.

use faultline_viz::hash_ring::RingGeometry;
use faultline_viz::shapes::picture_size;

/// The smallest row that fits a line of text.
const PITCH_MIN: i32 = 15;
/// The room for the headings above upright lanes.
const LANES_TOP: i32 = 46;

/// The dimensions of one layout, in SVG units.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PictureFrame {
    pub(super) is_upright: bool,
    /// Size of the rule's panel, which starts at the origin.
    pub(super) panel: [i32; 2],
    /// The radii of the ring, and of the keys around it.
    ring_radius: i32,
    pub(super) key_radius: i32,
    /// Top left corner and size of the servers' area.
    pub(super) servers: [[i32; 2]; 2],
}

const WIDE: PictureFrame = PictureFrame {
    is_upright: false,
    panel: [340, 320],
    ring_radius: 118,
    key_radius: 146,
    servers: [[356, 64], [322, 235]],
};
const UPRIGHT_PHOTOS: PictureFrame = PictureFrame {
    is_upright: true,
    panel: [358, 268],
    ring_radius: 99,
    key_radius: 123,
    servers: [[2, 272], [355, 26]],
};
const UPRIGHT_GENERATED: PictureFrame = PictureFrame {
    is_upright: true,
    panel: [358, 230],
    ring_radius: 90,
    key_radius: 107,
    servers: [[8, 230], [342, 70]],
};

/// Equal rows, one for each server.
#[derive(Debug, Clone, Copy)]
pub(super) struct Rows {
    top: i32,
    pub pitch: i32,
}

impl PictureFrame {
    /// Returns the layout. Photos need a larger rule than generated keys, whose servers need room for their bars.
    pub fn new(is_upright: bool, has_photos: bool) -> PictureFrame {
        if !is_upright {
            WIDE
        } else if has_photos {
            UPRIGHT_PHOTOS
        } else {
            UPRIGHT_GENERATED
        }
    }

    pub fn size(&self) -> [i32; 2] {
        picture_size(self.is_upright)
    }

    pub(super) fn ring(&self, n_positions: u128) -> RingGeometry {
        RingGeometry { centre: self.panel.map(|length| length / 2), radius: self.ring_radius, n_positions }
    }

    /// Returns the rows of `n` servers. Up to five have the same height.
    pub(super) fn rows(&self, n: usize) -> Rows {
        let [[_, top], [_, height]] = self.servers;
        Rows { top, pitch: height / n.max(5) as i32 }
    }

    /// Returns the rule's lanes for `n` servers. Beside the servers, they are level with their rows.
    pub(super) fn lanes(&self, n: usize) -> Rows {
        if self.is_upright {
            Rows { top: LANES_TOP, pitch: (self.panel[1] - LANES_TOP - 2) / n.max(5) as i32 }
        } else {
            self.rows(n)
        }
    }

    /// Returns the x coordinate and width of a lane's contents. An upright lane begins with its server's name.
    pub(super) fn lane_span(&self) -> [i32; 2] {
        let left = if self.is_upright { 26 } else { 8 };
        [left, self.panel[0] - left - 8]
    }
}

impl Rows {
    /// Returns the y coordinate of a row's centre.
    pub fn y(&self, nth: usize) -> i32 {
        self.top + self.pitch * nth as i32 + self.pitch / 2
    }

    /// Returns the height of a server's box.
    pub fn box_height(&self) -> i32 {
        (self.pitch * 5 / 6).min(34)
    }

    pub fn are_legible(&self) -> bool {
        self.pitch >= PITCH_MIN
    }
}
