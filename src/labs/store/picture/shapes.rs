//! SVG shapes at fractional coordinates.

use yew::prelude::*;

pub use crate::viz::cluster::draw::rectangle as rect;
use crate::viz::cluster::draw::{LEGIBLE_FONT_SIZE, centred, coord};
use crate::viz::cluster::layout::Point;
pub use crate::viz::primitives::path;

/// Renders text that is centred vertically on a point, and never too small to read.
pub fn text(class: &'static str, at: Point, size: f64, content: impl Into<AttrValue>) -> Html {
    centred(class, at, size.max(LEGIBLE_FONT_SIZE), content)
}

pub fn disc(class: &'static str, (x, y): Point, radius: f64) -> Html {
    html! { <circle {class} cx={coord(x)} cy={coord(y)} r={coord(radius)} /> }
}

/// Renders one of the line icons.
pub fn glyph(class: &'static str, d: &'static str, at: Point, scale: f64) -> Html {
    html! { <path {class} {d} transform={format!("translate({}) scale({})", point(at), coord(scale))} /> }
}

pub fn point((x, y): Point) -> String {
    format!("{} {}", coord(x), coord(y))
}

pub fn distance(from: Point, to: Point) -> f64 {
    ((to.0 - from.0).powi(2) + (to.1 - from.1).powi(2)).sqrt()
}

/// Returns the point at a distance from `from` towards `to`, but not beyond it.
pub fn towards(from: Point, to: Point, by: f64) -> Point {
    let share = (by / distance(from, to).max(f64::MIN_POSITIVE)).min(1.0);
    (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
}

/// Returns the path through some points, with rounded corners.
pub fn rounded(points: &[Point]) -> String {
    let corner = |it: &[Point]| {
        format!("L{}Q{} {}", point(towards(it[1], it[0], 8.0)), point(it[1]), point(towards(it[1], it[2], 8.0)))
    };
    let corners: String = points.windows(3).map(corner).collect();
    format!("M{}{corners}L{}", point(points[0]), point(points[points.len() - 1]))
}
