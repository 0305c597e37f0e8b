//! Routes the links of a general layout around the boxes, and finds free spots for their labels.

use crate::shapes::{Point, Rect, bezier_point};

/// Sideways offsets to try for a link's control points, the straightest first.
const BENDS: [f64; 9] = [0.0, 35.0, -35.0, 70.0, -70.0, 110.0, -110.0, 160.0, -160.0];
/// The size of the longest link label.
const LABEL: Point = (156.0, 27.0);

/// How far a link keeps from the picture's edges, and from other boxes.
const EDGE_GAP: f64 = 4.0;
const OBSTACLE_GAP: f64 = 10.0;

/// Returns the curve between two boxes that crosses the fewest obstacles and stays inside a picture of `size`.
pub fn route(from: Rect, to: Rect, obstacles: &[Rect], size: Point) -> [Point; 4] {
    let mut best = [from.centre; 4];
    let mut best_cost = usize::MAX;
    for bend in BENDS {
        let candidate = curve(from, to, bend);
        let samples = (1..16).map(|step| bezier_point(candidate, f64::from(step) / 16.0));
        let cost = samples.filter(|point| !is_inside(*point, size) || is_blocked(*point, obstacles, from, to)).count();
        if cost == 0 {
            return candidate;
        }

        if cost < best_cost {
            best = candidate;
            best_cost = cost;
        }
    }
    best
}

fn is_inside((x, y): Point, (width, height): Point) -> bool {
    (EDGE_GAP..width - EDGE_GAP).contains(&x) && (EDGE_GAP..height - EDGE_GAP).contains(&y)
}

/// Returns whether a point of the link between `from` and `to` is too close to another box.
fn is_blocked(point: Point, obstacles: &[Rect], from: Rect, to: Rect) -> bool {
    // A client's port touches its own bubble, which is no reason to bend.
    let is_end = |rect: &Rect| *rect == to || rect.overlaps(from, (1.0, 1.0));
    let dot = Rect::new(point, (0.0, 0.0));
    obstacles.iter().any(|rect| !is_end(rect) && rect.overlaps(dot, (OBSTACLE_GAP, OBSTACLE_GAP)))
}

fn curve(from: Rect, to: Rect, bend: f64) -> [Point; 4] {
    let dx = to.centre.0 - from.centre.0;
    let dy = to.centre.1 - from.centre.1;
    let length = (dx * dx + dy * dy).sqrt().max(1.0);
    let between = |a: Point, b: Point, t: f64| {
        (a.0 + (b.0 - a.0) * t - dy / length * bend, a.1 + (b.1 - a.1) * t + dx / length * bend)
    };
    let start = from.edge_towards(between(from.centre, to.centre, 0.3));
    let end = to.edge_towards(between(from.centre, to.centre, 0.7));
    [start, between(start, end, 1.0 / 3.0), between(start, end, 2.0 / 3.0), end]
}

/// Returns the spot nearest to a link's midpoint at which its label covers no obstacle, if there is one.
pub fn label_spot((x, y): Point, obstacles: &[Rect], size: Point) -> Option<Point> {
    let offsets = [(0.0, 34.0), (0.0, -34.0), (96.0, 0.0), (-96.0, 0.0), (70.0, 44.0), (-70.0, 44.0), (70.0, -44.0)];
    let farther =
        [(-70.0, -44.0), (0.0, 70.0), (0.0, -70.0), (140.0, -70.0), (-140.0, -70.0), (140.0, 70.0), (-140.0, 70.0)];
    let inside = |(dx, dy): Point| {
        ((x + dx).min(size.0 - LABEL.0 / 2.0).max(LABEL.0 / 2.0), (y + dy).min(size.1 - 15.0).max(15.0))
    };
    let is_free = |spot: &Point| obstacles.iter().all(|rect| !rect.overlaps(Rect::new(*spot, LABEL), (2.0, 2.0)));
    offsets.into_iter().chain(farther).map(inside).find(is_free)
}
