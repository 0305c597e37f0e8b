//! Decorative drawings for pages that are not labs. Their styles are in `static/css/tiles.css`.

use faultline_viz::avatar::{Expression, face};
use yew::prelude::*;

/// A drawing, as SVG paths and labels.
pub struct Sketch {
    pub view_box: &'static str,
    /// Each path's CSS class and data, from back to front.
    pub paths: &'static [(&'static str, &'static str)],
    /// Each label's CSS class, centre and text.
    pub labels: &'static [(&'static str, [&'static str; 2], &'static str)],
}

impl Sketch {
    pub fn view(&self) -> Html {
        html! {
            <svg class="illustration" viewBox={self.view_box} aria-hidden="true">
                { for self.paths.iter().map(|&(class, d)| html! { <path {class} {d} /> }) }
                { for self.labels.iter().map(|&(class, [x, y], text)| html! { <text {class} {x} {y}>{ text }</text> }) }
            </svg>
        }
    }
}

/// Draws a stack of quiz cards.
pub fn flashcards() -> Html {
    const SKETCH: Sketch = Sketch {
        view_box: "0 0 300 160",
        paths: &[
            ("paper", "M47 29 242 12 253 133 58 150Z"),
            ("paper", "M55 15 251 25 245 147 49 137Z"),
            ("paper", "M50 18H250V142H50Z"),
            ("dashed", "M85 91h34v34H85ZM181 91h34v34H181Z"),
            ("solid", "M133 91h34v34H133Z"),
        ],
        labels: &[
            ("", ["150", "48"], "N = 5 and W = 3."),
            ("", ["150", "70"], "Smallest safe R?"),
            ("", ["102", "114"], "2"),
            ("reversed", ["150", "114"], "3"),
            ("", ["198", "114"], "4"),
        ],
    };
    SKETCH.view()
}

pub fn calendar() -> Html {
    let paths = &[("paper", "M7 10H53V52H7ZM7 22H53M19 5V14M41 5V14")];
    Sketch { view_box: "0 0 60 60", paths, labels: &[("pen", ["30", "43"], "7")] }.view()
}

pub fn servers() -> Html {
    let paths = &[("paper", "M7 8H53V26H7ZM7 34H53V52H7Z"), ("solid", "M13 14h6v6h-6Z"), ("failed", "M13 40h6v6h-6Z")];
    Sketch { view_box: "0 0 60 60", paths, labels: &[] }.view()
}

/// Draws Ana (0), Ben (1) or Cleo (2).
pub fn person(client: u8) -> Html {
    html! {
        <svg class="illustration" viewBox="-48 -48 96 96" aria-hidden="true">
            <g class="person">{ face(client, Expression::Good) }</g>
        </svg>
    }
}
