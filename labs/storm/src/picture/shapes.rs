//! Many small shapes as one path, so that a frame of playback creates no elements.

use faultline_viz::shapes::{Tone, cross_path, path, stroke};
use yew::prelude::*;

use super::view_model::Square;

/// A rectangle's centre and size.
pub type Cell = ([i32; 2], [i32; 2]);

/// Renders rectangles in one tone.
pub fn cells(cells: &[Cell], tone: Tone) -> Html {
    let outline =
        |([x, y], [width, height]): &Cell| format!("M{} {}h{width}v{height}h-{width}z", x - width / 2, y - height / 2);
    path(tone, cells.iter().map(outline).collect())
}

/// Renders a cross in each rectangle.
pub fn crosses(cells: &[Cell], class: &'static str) -> Html {
    let crosses = cells.iter().map(|&(centre, [width, height])| cross_path(centre, (width.min(height) + 2) / 4));
    stroke(class, crosses.collect(), Tone::Red)
}

/// Renders requests around their centres: a first attempt is solid, a retry is light, and an expired one is crossed.
pub fn requests(squares: &[(Square, [i32; 2])], side: i32) -> Html {
    let of_kind = |kind: Square| -> Vec<Cell> {
        squares.iter().filter(|(square, _)| *square == kind).map(|(_, centre)| (*centre, [side; 2])).collect()
    };
    let expired = of_kind(Square::Expired);
    html! {
        <g>
            { cells(&of_kind(Square::Fresh), Tone::Pen) }
            { cells(&of_kind(Square::Retry), Tone::Wash) }
            { cells(&expired, Tone::Bad) }
            { crosses(&expired, if side > 20 { "thick" } else { "thin" }) }
        </g>
    }
}
