//! Places a client, its speech bubble and its label in a cell beside the servers. A unit is a pixel.

use super::labels::Anchor;
use super::layout::{Bubble, ClientSlot, ClusterLayout};
use crate::shapes::{Point, Rect};

/// The least height of a cell in which a client has its bubble beside it, and below it.
pub const BESIDE_HEIGHT: f64 = 60.0;
pub const BELOW_HEIGHT: f64 = 72.0;
/// The scale of a client whose name is beside it, because its bubble is below.
pub const HEAD_SCALE: f64 = 0.28;
/// The least height of a cell in which a client stands under its bubble and label.
const STANDING_HEIGHT: f64 = 130.0;
/// The least width of a cell in which a client has its bubble beside it.
const BESIDE_WIDTH: f64 = 170.0;
const LABEL_HEIGHT: f64 = 24.0;

/// A side of the picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Edge {
    Left,
    Right,
}

impl Edge {
    pub const BOTH: [Edge; 2] = [Edge::Left, Edge::Right];

    /// Returns the x that lies `distance` from `middle` towards this side.
    pub fn away(self, middle: f64, distance: f64) -> f64 {
        match self {
            Edge::Left => middle - distance,
            Edge::Right => middle + distance,
        }
    }
}

/// Returns the `nth` of `n` cells that share `area` from top to bottom.
pub fn cell(area: Rect, nth: usize, n: usize) -> Rect {
    let height = area.size.1 / n as f64;
    Rect::new((area.centre.0, area.top() + height * (nth as f64 + 0.5)), (area.size.0, height))
}

impl ClusterLayout {
    /// Seats a client in a cell at one edge of the picture, and returns the point at which its links begin.
    pub fn seat(&mut self, client: u8, cell: Rect, edge: Edge) -> Point {
        let (slot, label) = if cell.size.0 >= BESIDE_WIDTH {
            beside(cell, edge)
        } else if cell.size.1 >= STANDING_HEIGHT {
            standing(cell)
        } else {
            below(cell)
        };
        let port = if slot.scale > HEAD_SCALE {
            (edge.away(slot.at.0, -37.0 * slot.scale - 5.0), slot.at.1)
        } else {
            (edge.away(cell.centre.0, -34.0), slot.at.1)
        };
        let index = usize::from(client);
        self.clients.resize(self.clients.len().max(index + 1), None);
        self.clients[index] = Some(slot);
        self.label_spots.push((Anchor::Client(client), label));
        self.ports.push(port);
        port
    }
}

fn font_size(bubble_width: f64) -> f64 {
    (bubble_width / 6.5).min(18.0)
}

fn standing(cell: Rect) -> (ClientSlot, Option<Point>) {
    let x = cell.centre.0;
    let width = cell.size.0 - 4.0;
    let height = (cell.size.1 * 0.35).min(56.0);
    let scale = ((cell.size.1 - height - 48.0) / 95.0).min(width / 145.0);
    let above = 48.0 * scale + 6.0 + height;
    let y = cell.centre.1.max(cell.top() + LABEL_HEIGHT + above);
    let top = y - above;
    let bubble = Bubble::new((x - width / 2.0, top), (width, height), font_size(width), (x, top + height + 7.0));
    (ClientSlot { at: (x, y), scale, bubble }, Some((x, top - LABEL_HEIGHT / 2.0)))
}

fn beside(cell: Rect, edge: Edge) -> (ClientSlot, Option<Point>) {
    let size = (cell.size.0 - 62.0, 50.0);
    let has_label = cell.size.1 >= size.1 + LABEL_HEIGHT + 4.0;
    let y = cell.centre.1 + if has_label { LABEL_HEIGHT / 2.0 } else { 0.0 };
    let x = edge.away(cell.centre.0, 27.0);
    let corner = (x - size.0 / 2.0, y - size.1 / 2.0);
    let bubble = Bubble::new(corner, size, 16.0, (edge.away(x, -size.0 / 2.0 - 7.0), y));
    let at = (edge.away(cell.centre.0, 28.0 - cell.size.0 / 2.0), cell.centre.1 - 6.0);
    let scale = ((cell.size.1 - 18.0) / 96.0).min(0.58);
    (ClientSlot { at, scale, bubble }, has_label.then_some((x, corner.1 - LABEL_HEIGHT / 2.0)))
}

fn below(cell: Rect) -> (ClientSlot, Option<Point>) {
    let size = (cell.size.0 - 4.0, (cell.size.1 - 34.0).min(50.0));
    let has_label = cell.size.1 >= 34.0 + size.1 + LABEL_HEIGHT;
    let at = (cell.centre.0 - 16.0, cell.top() + 15.0);
    let corner = (cell.left() + 2.0, cell.top() + 32.0);
    let bubble = Bubble::new(corner, size, 14.0, (at.0, corner.1 - 4.0));
    let label = (cell.centre.0, corner.1 + size.1 + LABEL_HEIGHT / 2.0);
    (ClientSlot { at, scale: HEAD_SCALE, bubble }, has_label.then_some(label))
}
