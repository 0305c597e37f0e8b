//! The picture of a problem about servers: named boxes that can be picked.

use faultline_viz::shapes::{server_box, text};
use yew::prelude::*;

use super::Figure;

/// Returns the size of the picture.
pub fn size(figure: &Figure) -> [i32; 2] {
    if figure.is_narrow { [390, 190] } else { [820, 260] }
}

/// Renders the picture with its text alternative. The keyboard picks servers with the buttons under the question.
pub fn picture([width, height]: [i32; 2], description: String, content: Html) -> Html {
    html! {
        <svg class="people-picture" role="img" aria-label={description} viewBox={format!("0 0 {width} {height}")}>{ content }</svg>
    }
}

/// A server's box.
pub struct Tile {
    /// Its place among the options of the part that asks for a set.
    pub nth: usize,
    pub middle: [i32; 2],
    pub size: [i32; 2],
    pub name: String,
    /// The line under the name. It may be empty.
    pub note: String,
    pub is_down: bool,
}

impl Tile {
    pub fn view(self, figure: &Figure) -> Html {
        let Tile { nth, middle: [x, y], size, name, is_down, .. } = &self;
        let height = self.size[1];
        let nth = *nth;
        let note = if *is_down { "down" } else { &self.note };
        let is_picked = figure.picked >> nth & 1 == 1;
        let class = classes!(
            "server",
            is_picked.then_some("picked"),
            is_down.then_some("gone"),
            figure.on_press.as_ref().map(|_| "invited")
        );
        let name_y = if note.is_empty() { y + height / 8 } else { y - 2 };
        html! {
            <g {class} onclick={figure.on_press.as_ref().map(|on_press| on_press.reform(move |_: MouseEvent| nth))}>
                { server_box([*x, *y], *size) }
                { text("title", [*x, name_y], (height / 3).max(17), name.clone()) }
                { text("detail", [*x, y + height / 3], (height / 4).clamp(13, 18), note.to_owned()) }
            </g>
        }
    }
}
