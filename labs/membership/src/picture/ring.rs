//! Where the servers of a cluster stand. Up to six share a ring. In a larger cluster, the one that is followed moves
//! to the middle.

use std::f64::consts::TAU;

use faultline_viz::shapes::along;

/// How much room a server has.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Scale {
    /// Its name, and its belief as a sentence.
    Large,
    /// Its name, and its belief as a word.
    Medium,
    /// Its name and a sign.
    Small,
}

/// A straight line between the edges of two servers.
pub type Wire = [[i32; 2]; 2];

pub struct Ring {
    pub scale: Scale,
    pub subject: u8,
    centres: Vec<[i32; 2]>,
    observer_size: [i32; 2],
    subject_size: [i32; 2],
}

/// Wires at least this long have room for labels beside their handle.
const LONG_WIRE: i32 = 130;

impl Ring {
    pub fn new(n: u8, subject: u8, is_narrow: bool) -> Ring {
        let scale = match n {
            ..=6 => Scale::Large,
            7..=12 => Scale::Medium,
            _ => Scale::Small,
        };
        let subject_size = if is_narrow { [76, 48] } else { [92, 58] };
        let observer_size = match scale {
            Scale::Large => subject_size,
            Scale::Medium => [54, 38],
            Scale::Small => [if is_narrow { 24 } else { 28 }, 24],
        };

        let middle = if is_narrow { [179, 119] } else { [238, 160] };
        let reach = match (is_narrow, scale) {
            (true, Scale::Small) => [179, 119],
            (true, _) => [175, 115],
            (false, _) => [230, 152],
        };
        let radii = [0, 1].map(|axis| reach[axis] - observer_size[axis] / 2);
        let mut centres = around(n, middle, radii);
        if scale != Scale::Large
            && let Some(centre) = centres.get_mut(usize::from(subject))
        {
            *centre = middle;
        }
        Ring { scale, subject, centres, observer_size, subject_size }
    }

    pub fn centre(&self, server: u8) -> [i32; 2] {
        self.centres[usize::from(server)]
    }

    pub fn size(&self, server: u8) -> [i32; 2] {
        if server == self.subject { self.subject_size } else { self.observer_size }
    }

    /// Returns the line from one server to another, `offset` units to its left.
    pub fn wire(&self, from: u8, to: u8, offset: i32) -> Wire {
        let start = self.centre(from);
        let end = self.centre(to);
        let delta = [end[0] - start[0], end[1] - start[1]];
        let length = length([start, end]).max(1);
        let shift = [delta[1] * offset / length, -delta[0] * offset / length];
        // The share of the line that lies within a server's box and its margin, in thousandths.
        let inside = |server: u8| {
            let share = |axis: usize| (self.size(server)[axis] / 2 + 4) * 1_000 / delta[axis].abs().max(1);
            share(0).min(share(1)).min(450)
        };
        [inside(from), 1_000 - inside(to)]
            .map(|share| [0, 1].map(|axis| start[axis] + delta[axis] * share / 1_000 + shift[axis]))
    }

    /// Returns whether the link between an observer and the subject has room for labels.
    pub fn is_long(&self, observer: u8) -> bool {
        self.scale != Scale::Small && length(self.wire(observer, self.subject, 0)) >= LONG_WIRE
    }

    /// Returns how far along the way from an observer to the subject their link's handle is, in per cent.
    pub fn handle_share(&self, observer: u8) -> i32 {
        match self.scale {
            Scale::Large if self.is_long(observer) => 72,
            Scale::Medium if self.is_long(observer) => 68,
            Scale::Large | Scale::Medium => 50,
            Scale::Small => 25,
        }
    }

    pub fn handle(&self, observer: u8) -> [i32; 2] {
        along(self.wire(observer, self.subject, 0), self.handle_share(observer))
    }
}

/// Spaces `n` points round an ellipse, which is stretched until the outermost points reach the `radii`.
fn around(n: u8, middle: [i32; 2], radii: [i32; 2]) -> Vec<[i32; 2]> {
    let extent = [0, 1].map(|axis| (0..n).map(|server| direction(server, n)[axis].abs()).fold(0.0, f64::max));
    let points = (0..n).map(|server| {
        [0, 1].map(|axis| {
            let offset = direction(server, n)[axis] / extent[axis] * f64::from(radii[axis]);
            middle[axis] + offset.round() as i32
        })
    });
    points.collect()
}

/// Returns the unit vector towards a server. The first is on the left, and the others follow clockwise.
fn direction(server: u8, n: u8) -> [f64; 2] {
    let (sin, cos) = (TAU * f64::from(server) / f64::from(n)).sin_cos();
    [-cos, -sin]
}

pub fn length([from, to]: Wire) -> i32 {
    ((to[0] - from[0]).pow(2) + (to[1] - from[1]).pow(2)).isqrt()
}

#[cfg(test)]
mod tests {
    use faultline_model::units::ids::REPLICAS_MAX;

    use super::*;

    #[test]
    fn servers_never_overlap() {
        for (n, is_narrow) in (3..=REPLICAS_MAX).flat_map(|n| [(n, false), (n, true)]) {
            let ring = Ring::new(n, 2, is_narrow);
            for (one, other) in (0..n).flat_map(|one| (0..one).map(move |other| (one, other))) {
                let is_apart = |axis: usize| {
                    let distance = (ring.centre(one)[axis] - ring.centre(other)[axis]).abs();
                    2 * distance >= ring.size(one)[axis] + ring.size(other)[axis]
                };
                assert!(is_apart(0) || is_apart(1), "{one} and {other} of {n}, narrow: {is_narrow}");
            }
        }
    }
}
