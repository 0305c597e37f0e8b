//! Where the parts of the picture go: three lanes over the data centres A, C and B, and a panel beside them.

use faultline_viz::shapes::{Curve, picture_size};

use super::words::Wording;

/// The height of the data centres' headings.
pub const HEAD: i32 = 20;
pub const LANE_HEIGHT: i32 = 93;
/// The height of the wide lanes with their headings and their legend.
pub const HEIGHT: i32 = 320;
/// The width of the scorecard, which stands before the lanes.
pub const SCORECARD_WIDTH: i32 = 204;
pub const SERVER_HEIGHT: i32 = 40;
/// The servers from left to right. C is in the middle, so that Ana and Ben are at the two ends.
pub const COLUMNS: [u8; 3] = [0, 2, 1];

/// The positions for one screen width and one kind of panel.
#[derive(Clone, Copy)]
pub struct Geometry {
    pub is_narrow: bool,
    pub size: [i32; 2],
    /// The width of the lanes.
    pub width: i32,
    pub server_width: i32,
    /// The distance between two servers' centres.
    pitch: i32,
}

impl Geometry {
    /// Returns the geometry with room for the scorecard.
    pub fn with_scorecard(is_narrow: bool) -> Geometry {
        let (width, server_width, pitch) = if is_narrow { (358, 72, 83) } else { (484, 82, 112) };
        Geometry { is_narrow, size: picture_size(is_narrow), width, server_width, pitch }
    }

    /// Returns the geometry with room for a third client.
    pub fn with_third_client(is_narrow: bool) -> Geometry {
        let narrow = Geometry::with_scorecard(is_narrow);
        if is_narrow { narrow } else { Geometry { width: 590, server_width: 118, pitch: 147, ..narrow } }
    }

    /// Returns the geometry of the lanes alone.
    pub fn without_panel(is_narrow: bool) -> Geometry {
        let lanes = Geometry::with_third_client(is_narrow);
        Geometry { size: [lanes.width, lanes.size[1]], ..lanes }
    }

    pub fn server_x(&self, server: u8) -> i32 {
        self.width / 2 + [-self.pitch, self.pitch, 0][usize::from(server)]
    }

    /// Returns the middle of the gap between C and another server.
    pub fn gap_x(&self, server: u8) -> i32 {
        self.server_x(server).midpoint(self.width / 2)
    }

    /// Returns the centre of the client of a data centre in a lane.
    pub fn client(&self, site: u8, lane: i32) -> [i32; 2] {
        let margin = if self.is_narrow { 29 } else { 38 };
        match site {
            0 => [margin, middle(lane)],
            1 => [self.width - margin, middle(lane)],
            _ => [self.width.midpoint(self.size[0]), middle(lane)],
        }
    }

    /// Returns the arch from one server to another, above them (`side` −1) or below (1). One that is lost ends in the
    /// gap at `lost_x`.
    pub fn arch(&self, [from, to]: [u8; 2], y: i32, side: i32, lost_x: Option<i32>) -> Curve {
        let from_x = self.server_x(from);
        let to_x = self.server_x(to);
        let direction = (to_x - from_x).signum();
        let is_long = (lost_x.unwrap_or(to_x) - from_x).abs() > self.pitch;
        let edge = y + side * 22;
        let [start, end, lift] = if is_long { [0, 0, 25] } else { [20, 14, 13] };
        let start = from_x + direction * start;
        let top = edge + side * lift;
        let end = lost_x.map_or([to_x - direction * end, edge], |x| [x, edge + side * 13]);
        let reach = direction * 14.min((end[0] - start).abs() / 2);
        [[start, edge], [start + reach, top], [end[0] - reach, top], end]
    }

    pub fn wording(self) -> Wording {
        if self.is_narrow { Wording::Short } else { Wording::Full }
    }
}

pub const fn top(lane: i32) -> i32 {
    HEAD + lane * LANE_HEIGHT
}

/// Returns the height of the servers' centres in a lane.
pub const fn middle(lane: i32) -> i32 {
    top(lane) + 49
}

/// Returns the point of a curve at a parameter in thousandths.
pub fn along(curve: Curve, thousandths: u64) -> [i32; 2] {
    let t = thousandths as i64;
    let u = 1_000 - thousandths as i64;
    let weights = [u * u * u, 3 * u * u * t, 3 * u * t * t, t * t * t];
    [0, 1].map(|axis| {
        let sum: i64 = curve.iter().zip(weights).map(|(point, weight)| i64::from(point[axis]) * weight).sum();
        ((sum + 500_000_000) / 1_000_000_000) as i32
    })
}

/// Returns the width of a chip with this label.
pub fn chip_width(label: &str) -> i32 {
    6 * label.chars().count() as i32 + 7
}

/// Shortens a label to fit a width.
pub fn fitted(label: &str, width: i32) -> String {
    let n_max = (width / 6).max(2) as usize;
    if label.chars().count() <= n_max {
        label.to_owned()
    } else {
        label.chars().take(n_max - 1).chain(['…']).collect()
    }
}
