//! The parts of the pictures on the sheets of Solve. A unit is about a pixel.

use faultline_study::problem::Figure;
use faultline_viz::shapes::{path, rect, server_box, text};
use yew::prelude::*;

/// The least scale at which text stays legible, in percent. A wider picture scrolls.
const SCALE_MIN: i32 = 80;

/// Returns the width that a picture has room for.
pub fn room(figure: &Figure) -> i32 {
    if figure.is_narrow { 340 } else { 740 }
}

/// Renders a picture with its text alternative.
pub fn drawing(figure: &Figure, [width, height]: [i32; 2], description: String, content: Html) -> Html {
    framed(figure, "people-picture drawing", [0, 0, width, height], description, content)
}

/// Like [`drawing`], with a lab's own CSS class and any view box.
pub fn framed(figure: &Figure, class: &'static str, view_box: [i32; 4], description: String, content: Html) -> Html {
    let [left, top, natural_width, height] = view_box;
    let least_width = natural_width * SCALE_MIN / 100;
    let scrolls = least_width > room(figure);
    let width = if scrolls { least_width } else { natural_width };

    html! {
        <div class={classes!("drawn", scrolls.then_some("scroll"))} role={scrolls.then_some("group")}
            aria-label={scrolls.then_some("Picture")} tabindex={scrolls.then_some("0")}>
            <svg {class} role="img" aria-label={description} width={width.to_string()}
                viewBox={format!("{left} {top} {natural_width} {height}")}>{ content }</svg>
        </div>
    }
}

/// Renders a box around its centre, with a label in it. `class` is `pen`, `pencil`, `hole`, `lit` or empty.
pub fn chip(class: &'static str, [x, y]: [i32; 2], [width, height]: [i32; 2], label: impl ToString) -> Html {
    let font_size = (height * 62 / 100).min(16);
    html! {
        <g class={classes!("chip", class)}>
            { rect("", [x - width / 2, y - height / 2], [width, height]) }
            { text("", [x, y + font_size * 7 / 20], font_size, label.to_string()) }
        </g>
    }
}

/// Renders a server's box around its centre. One that is down is dashed and says so.
pub fn server([x, y]: [i32; 2], size: [i32; 2], name: &str, is_down: bool) -> Html {
    let note = is_down.then(|| text("red", [x, y + size[1] / 2 + 17], 14, "down"));
    html! {
        <g class={classes!("server", is_down.then_some("gone"))}>
            { server_box([x, y], size) }
            { text("", [x, y + 6], 16, name.to_owned()) }
            { for note }
        </g>
    }
}

/// Returns the width of a box that fits a name.
pub fn name_width(name: &str) -> i32 {
    name.chars().count() as i32 * 9 + 18
}

/// Renders the jagged line of a partition, downwards from a point.
pub fn rift([x, top]: [i32; 2], height: i32) -> Html {
    let corners =
        (0..=height / 10).map(|nth| format!("{} {}", if nth % 2 == 0 { x + 3 } else { x - 3 }, top + nth * 10));
    let line = format!("M{}", corners.collect::<Vec<_>>().join(" "));
    html! { <>{ path("rift-glow", line.clone()) }{ path("rift-line", line) }</> }
}
