//! Two lines of servers that face each other, so that the cracks of a partition line up between them.
//!
//! The lines are rows in an upright layout, and columns in a wide one. Links within a line arch over its outer edge.

use super::layout::Format;
use crate::viz::cluster::layout::{Point, Rect};
use crate::viz::cluster::view_model::Participant;

/// The room outside each line, for the arches.
const MARGIN: f64 = 30.0;

/// The geometry of the two lines.
#[derive(Debug, Clone, Copy)]
pub struct TwoSides {
    n_servers: u8,
    /// The first server of the second line.
    split: u8,
    is_wide: bool,
    /// The distance between the centres of neighbours.
    pitch: f64,
    box_size: Point,
}

impl TwoSides {
    pub fn new(n_servers: u8, split: u8, format: Format) -> TwoSides {
        let longest = f64::from(split.max(n_servers - split));
        let (pitch, box_size) = match format {
            Format::Wide => ((384.0 / longest).min(96.0), (96.0, 48.0)),
            Format::Upright(width) => {
                let pitch = ((width - 8.0) / longest).min(104.0).floor();
                // A narrow box has no room for the name beside the value, so it is taller and has the name above.
                (pitch, if pitch < 92.0 { ((pitch - 8.0).min(66.0), 64.0) } else { (86.0, 44.0) })
            }
        };
        TwoSides { n_servers, split, is_wide: format == Format::Wide, pitch, box_size }
    }

    /// Returns the distance from one outer edge to the other, including the arches.
    pub fn depth(self) -> f64 {
        2.0 * (MARGIN + self.thickness()) + self.gap()
    }

    /// Returns the servers' boxes around `centre`.
    pub fn servers(self, centre: Point) -> Vec<Rect> {
        let server = |server: u8| {
            let (nth, n) = if server < self.split {
                (server, self.split)
            } else {
                (server - self.split, self.n_servers - self.split)
            };
            let along = self.pitch * (f64::from(nth) - f64::from(n - 1) / 2.0);
            let centre = if self.is_wide { (centre.0, centre.1 + along) } else { (centre.0 + along, centre.1) };
            Rect::new(self.outwards(centre, server, f64::midpoint(self.gap(), self.thickness())), self.box_size)
        };
        (0..self.n_servers).map(server).collect()
    }

    /// Returns the curve of a link to a server, or `None` if it comes from a client on the other side.
    pub fn link(
        self,
        (from, from_rect): (Participant, Rect),
        (to, to_rect): (Participant, Rect),
    ) -> Option<[Point; 4]> {
        let Participant::Server(to) = to else { return None };
        let (half, is_first) = (self.thickness() / 2.0, to < self.split);
        let start = |server: u8, distance: f64| self.outwards(from_rect.centre, server, distance);
        let end = |distance: f64| self.outwards(to_rect.centre, to, distance);
        match from {
            Participant::Client(client) if client.is_multiple_of(2) != is_first => None,
            Participant::Client(_) => {
                let lead = if self.is_wide { 70.0 } else { 16.0 };
                Some([from_rect.centre, start(to, -lead), end(half + MARGIN), end(half)])
            }
            Participant::Server(from) if (from < self.split) == is_first => {
                let height = half + 12.0 + 5.0 * f64::from(from.abs_diff(to));
                Some([start(from, half), start(from, height), end(height), end(half)])
            }
            Participant::Server(from) => {
                let (start, end) = (start(from, -half), end(-half));
                let along = |t: f64| (start.0 + (end.0 - start.0) * t, start.1 + (end.1 - start.1) * t);
                Some([start, along(1.0 / 3.0), along(2.0 / 3.0), end])
            }
        }
    }

    /// Returns the size of a box across its line.
    fn thickness(self) -> f64 {
        if self.is_wide { self.box_size.0 } else { self.box_size.1 }
    }

    /// Returns the distance between the lines.
    fn gap(self) -> f64 {
        if self.is_wide { 90.0 } else { 60.0 }
    }

    /// Moves a point away from the gap, towards the outside of the line that `server` is in.
    fn outwards(self, (x, y): Point, server: u8, distance: f64) -> Point {
        let distance = if server < self.split { -distance } else { distance };
        if self.is_wide { (x + distance, y) } else { (x, y + distance) }
    }
}
