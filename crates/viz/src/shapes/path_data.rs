//! The values of the `d`, `transform` and `viewBox` attributes.

use super::geometry::{Point, towards};
use super::length::{Length, coord};

/// Formats a point as `x y`.
pub fn point<L: Length>(at: impl Into<Point<L>>) -> String {
    let (x, y) = at.into();
    format!("{} {}", x.to_svg(), y.to_svg())
}

/// Returns the `transform` that moves the origin to a point.
pub fn translate<L: Length>(to: impl Into<Point<L>>) -> String {
    format!("translate({})", point(to))
}

/// Formats the `viewBox` of a picture with this width and height, in whole units.
pub fn view_box((width, height): Point) -> String {
    format!("0 0 {} {}", width.round() as u32, height.round() as u32)
}

/// Returns the path of a cubic Bézier curve.
pub fn curve_path<L: Length>([a, b, c, d]: [impl Into<Point<L>>; 4]) -> String {
    format!("M{}C{} {} {}", point(a), point(b), point(c), point(d))
}

/// Returns the path through some points, with rounded corners.
pub fn rounded_path(points: &[Point]) -> String {
    let corner = |it: &[Point]| {
        format!("L{}Q{} {}", point(towards(it[1], it[0], 8.0)), point(it[1]), point(towards(it[1], it[2], 8.0)))
    };
    let corners: String = points.windows(3).map(corner).collect();
    format!("M{}{corners}L{}", point(points[0]), point(points[points.len() - 1]))
}

/// Returns the path of an arrowhead at the current point, for a line in the direction (`dx`, `dy`).
pub fn arrowhead(dx: f64, dy: f64) -> String {
    let length = (dx * dx + dy * dy).sqrt().max(1.0);
    let dx = dx / length * 8.0;
    let dy = dy / length * 8.0;
    let barb = |side: f64| (-dx + side * dy * 0.45, -dy - side * dx * 0.45);
    let [(x1, y1), (x2, y2)] = [barb(1.0), barb(-1.0)];
    format!("m{} {}l{} {}l{} {}", coord(x1), coord(y1), coord(-x1), coord(-y1), coord(x2), coord(y2))
}

/// Returns the path of a cross around its centre.
pub fn cross_path([x, y]: [i32; 2], radius: i32) -> String {
    let side = 2 * radius;
    format!("M{} {}l{side} {side}m0 -{side}l-{side} {side}", x - radius, y - radius)
}

/// Returns one path for squares of the given size, from their top left corners.
pub fn squares(corners: &mut dyn Iterator<Item = [i32; 2]>, size: i32) -> String {
    corners.map(|[x, y]| format!("M{x} {y}h{size}v{size}h-{size}z")).collect()
}
