//! SVG shapes at fractional coordinates.

use yew::prelude::*;

use crate::viz::cluster::draw::{LEGIBLE_FONT_SIZE, coord};
use crate::viz::cluster::layout::{Point, Rect};

/// Renders text that is centred vertically on a point, and never too small to read.
pub fn text(class: &'static str, (x, y): Point, size: f64, content: impl Into<AttrValue>) -> Html {
    let size = size.max(LEGIBLE_FONT_SIZE);
    html! { <text {class} x={coord(x)} y={coord(y + size * 0.35)} font-size={coord(size)}>{ content.into() }</text> }
}

pub fn rect(class: &'static str, rect: Rect, radius: f64) -> Html {
    let [x, y, width, height, rx] = [rect.left(), rect.top(), rect.size.0, rect.size.1, radius].map(coord);
    html! { <rect {class} {x} {y} {width} {height} {rx} /> }
}

pub fn disc(class: &'static str, (x, y): Point, radius: f64) -> Html {
    html! { <circle {class} cx={coord(x)} cy={coord(y)} r={coord(radius)} /> }
}

pub fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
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
