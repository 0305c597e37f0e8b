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

/// Draws a block diagram whose availability is asked for.
pub fn problem() -> Html {
    const SKETCH: Sketch = Sketch {
        view_box: "0 0 300 160",
        paths: &[
            ("pen-line", "M18 80H126M126 54V106H214V54ZM214 80H232"),
            ("paper", "M39 63h64v34H39ZM138 37h64v34H138ZM138 89h64v34H138Z"),
        ],
        labels: &[
            ("", ["71", "86"], "99 %"),
            ("", ["170", "60"], "99 %"),
            ("", ["170", "112"], "99 %"),
            ("pen", ["258", "86"], "= ?"),
        ],
    };
    SKETCH.view()
}

/// Draws an exam paper with a written answer, and a stopwatch.
pub fn exam() -> Html {
    let paths = &[
        ("paper", "M72 12H182V148H72Z"),
        ("faint", "M106 34h56M106 56h40"),
        ("solid", "M85 34a6 6 0 1 0 12 0a6 6 0 1 0-12 0M85 56a6 6 0 1 0 12 0a6 6 0 1 0-12 0"),
        ("dashed", "M84 74h86v62H84Z"),
        (
            "handwriting",
            "M93 90q3-7 6 0t6 0 6 0 6 0 6 0 6 0 6 0 6 0 6 0 6 0M93 106q3-7 6 0t6 0 6 0 6 0 6 0 6 0 6 0 6 0 6 0M93 122q3-7 6 0t6 0 6 0 6 0 6 0",
        ),
        ("paper", "M164 101a34 34 0 1 0 68 0a34 34 0 1 0-68 0M189 58h18M198 58v9"),
        ("pen-line", "M198 80V101l15 10"),
    ];
    Sketch { view_box: "0 0 300 160", paths, labels: &[] }.view()
}

/// Draws two printed pages.
pub fn pages() -> Html {
    let paths = &[
        ("paper", "M116 10 220 19 208 152 104 143Z"),
        ("paper", "M90 12H196V148H90Z"),
        ("solid", "M104 28h20v20h-20ZM133 28h20v20h-20Z"),
        ("dashed", "M162 28h20v20h-20Z"),
        ("faint", "M104 96h34M148 96h34M104 108h34M148 108h26M104 120h34M148 120h34M104 132h34M148 132h26"),
    ];
    Sketch { view_box: "0 0 300 160", paths, labels: &[("", ["143", "78"], "R + W > N")] }.view()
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
