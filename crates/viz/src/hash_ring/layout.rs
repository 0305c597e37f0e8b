//! Geometry of a hash ring. Positions go clockwise from the top, and may have any range.

use faultline_platform::format::fixed;

/// Number of circles, counting inwards from the ring itself, on which a token can be drawn.
const N_TRACKS: i32 = 3;

/// A ring's place in its picture, and its range of positions.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct RingGeometry {
    pub centre: [i32; 2],
    pub radius: i32,
    /// From 1 to 2⁶⁴.
    pub n_positions: u128,
}

impl RingGeometry {
    /// Returns the point in the direction of a position, `radius` units from the centre.
    pub fn point(&self, position: u64, radius: i32) -> [i32; 2] {
        self.point_ahead(position, 0, radius)
    }

    /// Like [`Self::point`], but `degrees` further clockwise.
    pub(super) fn point_ahead(&self, position: u64, degrees: u64, radius: i32) -> [i32; 2] {
        let turn = self.turn(position).wrapping_add(u64::MAX / 360 * degrees);
        self.exact_point(turn, radius).map(|coordinate| coordinate.round() as i32)
    }

    /// Returns the position nearest to a point.
    pub fn position_at(&self, [x, y]: [i32; 2]) -> u64 {
        let turns = f64::from(x - self.centre[0]).atan2(f64::from(self.centre[1] - y)) / std::f64::consts::TAU;
        (((turns + 1.0) * self.n_positions as f64).round() as u128 % self.n_positions) as u64
    }

    /// Returns a position's angle, in degrees.
    pub(super) fn degrees(&self, position: u64) -> i32 {
        (u128::from(position) * 360 / self.n_positions) as i32
    }

    /// Returns the SVG path that follows the ring clockwise. From a position to itself, it is a whole turn.
    pub(super) fn arc(&self, [from, to]: [u64; 2]) -> String {
        let from = self.turn(from);
        let to = self.turn(to);
        let r = self.radius;
        // A single SVG arc of a whole turn would not be drawn.
        let middle = from.wrapping_add(to.wrapping_sub(from).wrapping_sub(1) / 2);
        let [from, middle, to] = [from, middle, to].map(|turn| self.coordinates(turn, r));
        format!("M{from}A{r} {r} 0 0 1 {middle}A{r} {r} 0 0 1 {to}")
    }

    /// Returns the SVG path in the direction of a position, from one radius to another.
    pub(super) fn spoke(&self, position: u64, radii: [i32; 2]) -> String {
        let [from, to] = radii.map(|radius| self.coordinates(self.turn(position), radius));
        format!("M{from}L{to}")
    }

    /// Returns the radius at which to draw each token, so that discs of this diameter do not overlap. A crowded token
    /// steps inwards, since moving it along the ring could put it on the wrong side of a key. Later tokens have
    /// priority, and one that finds no room gets `None`.
    pub(super) fn token_radii(&self, positions: &[u64], diameter: i32) -> Vec<Option<i32>> {
        let mut taken: Vec<[i32; 2]> = Vec::new();
        let place = |position: &u64| {
            let is_free = |radius: &i32| taken.iter().all(|at| !is_near(*at, self.point(*position, *radius), diameter));
            let radius = (0..N_TRACKS).map(|track| self.radius - track * (diameter + 1)).find(is_free)?;
            taken.push(self.point(*position, radius));
            Some(radius)
        };
        let mut radii: Vec<_> = positions.iter().rev().map(place).collect();
        radii.reverse();
        radii
    }

    /// Converts a position to a fraction of a turn, in units of 2⁻⁶⁴.
    fn turn(&self, position: u64) -> u64 {
        ((u128::from(position) << 64) / self.n_positions) as u64
    }

    fn coordinates(&self, turn: u64, radius: i32) -> String {
        self.exact_point(turn, radius).map(|coordinate| fixed(coordinate, 1)).join(" ")
    }

    fn exact_point(&self, turn: u64, radius: i32) -> [f64; 2] {
        let (sine, cosine) = sine_and_cosine(turn);
        let [x, y] = self.centre.map(f64::from);
        [x + sine * f64::from(radius), y - cosine * f64::from(radius)]
    }
}

/// Returns whether two points are less than `distance` apart.
pub fn is_near(one: [i32; 2], other: [i32; 2], distance: i32) -> bool {
    (one[0] - other[0]).pow(2) + (one[1] - other[1]).pow(2) < distance.pow(2)
}

/// Returns the sine and cosine of a fraction of a turn. Unlike the platform's functions, the result is bit-identical
/// natively and in wasm.
fn sine_and_cosine(turn: u64) -> (f64, f64) {
    const QUARTER: f64 = std::f64::consts::FRAC_PI_2;
    let within = ((turn << 2) >> 11) as f64 / (1_u64 << 53) as f64 * QUARTER;
    let s = sine(within);
    let c = sine(QUARTER - within);
    match turn >> 62 {
        0 => (s, c),
        1 => (c, -s),
        2 => (-s, -c),
        _ => (-c, s),
    }
}

/// Approximates the sine by its Taylor series. The error is below 10⁻⁷ up to a quarter turn.
fn sine(x: f64) -> f64 {
    let square = x * x;
    let terms = [110.0, 72.0, 42.0, 20.0, 6.0];
    x * terms.iter().fold(1.0, |sum, divisor| 1.0 - square / divisor * sum)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ring(n_positions: u128) -> RingGeometry {
        RingGeometry { centre: [200, 200], radius: 100, n_positions }
    }

    #[test]
    fn positions_of_any_range_go_clockwise_from_the_top() {
        for n in [8, 360, 1 << 64] {
            let points = [0, 1, 2, 4, 6].map(|eighths| ring(n).point((n / 8 * eighths) as u64, 100));
            assert_eq!(points, [[200, 100], [271, 129], [300, 200], [200, 300], [100, 200]]);
        }
    }

    #[test]
    fn a_point_gives_back_its_position() {
        let ring = ring(60);
        assert!((0..60).all(|position| ring.position_at(ring.point(position, 150)) == position));
        assert_eq!(ring.position_at([199, 0]), 0);
    }

    #[test]
    fn an_arc_wraps_round_and_can_be_a_whole_turn() {
        let half = "A100 100 0 0 1";
        assert_eq!(ring(60).arc([45, 15]), format!("M100.0 200.0{half} 200.0 100.0{half} 300.0 200.0"));
        assert_eq!(ring(60).arc([0, 0]), format!("M200.0 100.0{half} 200.0 300.0{half} 200.0 100.0"));
    }

    #[test]
    fn crowded_tokens_step_inwards() {
        assert_eq!(ring(360).token_radii(&[90, 359, 0, 1, 2], 20), [Some(100), None, Some(58), Some(79), Some(100)]);
    }
}
