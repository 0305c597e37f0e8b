//! Routes the links of a general layout around the boxes, and finds free spots for their labels.

use crate::viz::shapes::{Point, Rect, bezier_point};

/// Sideways offsets to try for a link's control points, the straightest first.
const BENDS: [f64; 9] = [0.0, 35.0, -35.0, 70.0, -70.0, 110.0, -110.0, 160.0, -160.0];
/// The size of the longest link label.
const LABEL: Point = (156.0, 27.0);

/// Returns the curve between two boxes that crosses the fewest obstacles and stays inside a picture of `size`.
pub fn route(from: Rect, to: Rect, obstacles: &[Rect], size: Point) -> [Point; 4] {
    // A client's port touches its own bubble, which is no reason to bend.
    let is_end = |rect: &Rect| *rect == to || rect.overlaps(from, (1.0, 1.0));
    let cost = |curve: &[Point; 4]| {
        let is_blocked = |point: &Point| {
            let dot = Rect::new(*point, (0.0, 0.0));
            !(4.0..size.0 - 4.0).contains(&point.0)
                || !(4.0..size.1 - 4.0).contains(&point.1)
                || obstacles.iter().any(|rect| !is_end(rect) && rect.overlaps(dot, (10.0, 10.0)))
        };
        (1..16).map(|step| bezier_point(*curve, f64::from(step) / 16.0)).filter(is_blocked).count()
    };
    let mut best = (usize::MAX, [from.centre; 4]);
    for bend in BENDS {
        let candidate = curve(from, to, bend);
        let cost = cost(&candidate);
        if cost < best.0 {
            best = (cost, candidate);
        }
        if cost == 0 {
            break;
        }
    }
    best.1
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
