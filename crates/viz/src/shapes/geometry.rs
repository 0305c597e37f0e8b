//! Points, rectangles and curves.

/// A position or a size in SVG units. An `[x, y]` array converts into one.
pub type Point<L = f64> = (L, L);

/// A rectangle, given by its centre and size.
#[derive(Debug, Clone, Copy, PartialEq)]
pub struct Rect {
    pub centre: Point,
    pub size: Point,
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
        let dx = target.0 - self.centre.0;
        let dy = target.1 - self.centre.1;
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

pub fn distance(from: Point, to: Point) -> f64 {
    ((to.0 - from.0).powi(2) + (to.1 - from.1).powi(2)).sqrt()
}

/// Returns the point at a `share` of the way from one point to another.
pub fn between(from: Point, to: Point, share: f64) -> Point {
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

/// Like [`between`], in integers.
pub fn along([from, to]: [[i32; 2]; 2], percent: i32) -> [i32; 2] {
    [0, 1].map(|axis| from[axis] + (to[axis] - from[axis]) * percent / 100)
}

/// Returns the point at a distance from `from` towards `to`, but not beyond it.
pub fn towards(from: Point, to: Point, by: f64) -> Point {
    let share = by / distance(from, to).max(f64::MIN_POSITIVE);
    between(from, to, share.min(1.0))
}

/// The control points of a cubic Bézier curve.
pub type Curve = [[i32; 2]; 4];

/// Returns a straight line.
pub const fn straight(from: [i32; 2], to: [i32; 2]) -> Curve {
    [from, from, to, to]
}

/// Returns a curve that leaves and arrives vertically.
pub const fn falling(from: [i32; 2], to: [i32; 2]) -> Curve {
    let middle = (from[1] + to[1]) / 2;
    [from, [from[0], middle], [to[0], middle], to]
}

/// Evaluates a cubic Bézier curve at `t`, from 0 to 1.
pub fn bezier_point([a, b, c, d]: [Point; 4], t: f64) -> Point {
    let q = 1.0 - t;
    let mix = |a, b, c, d| q * q * q * a + 3.0 * q * q * t * b + 3.0 * q * t * t * c + t * t * t * d;
    (mix(a.0, b.0, c.0, d.0), mix(a.1, b.1, c.1, d.1))
}
