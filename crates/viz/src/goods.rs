//! The goods in a shopping cart, as the multi-leader lab and the comparison of designs draw them.

use yew::prelude::*;

use super::shapes::path;

/// The goods that can be drawn. Each has its own place in a cart, so that two carts can be compared at a glance.
pub const GOODS: [&str; 3] = ["bread", "milk", "eggs"];

/// Moves `content`, which is drawn around the origin, to a position and scales it.
pub fn placed([x, y]: [i32; 2], percent: i32, content: Html) -> Html {
    let scale = format!("scale({}.{:02})", percent / 100, percent % 100);
    html! { <g transform={format!("translate({x} {y})")}><g transform={scale}>{ content }</g></g> }
}

/// Draws one of the [`GOODS`] around the origin.
pub fn good(name: &str) -> Html {
    let shape = |class, outline: &str| path(class, outline.to_owned());
    let [body, detail] = match name {
        "bread" => [
            shape("shape t-lit", "M-11 13V-2C-18-6-13-14 0-14S18-6 11-2V13Z"),
            shape("stroke thin t-grey", "M-5 0l4-4M-3 6l8-8"),
        ],
        "milk" => [
            shape("shape t-ink", "M-9 14V-5L-5-11V-15H5V-11L9-5V14ZM-9-5H9M-5-11H5"),
            shape("shape t-pen", "M-8 0H8V9H-8Z"),
        ],
        _ => [
            shape("shape t-ink", "M-13 4C-15-14 1-14-1 4ZM1 4C-1-14 15-14 13 4Z"),
            shape("shape t-grey", "M-15 3H15L12 13H3L0 9-3 13H-12Z"),
        ],
    };
    html! { <>{ body }{ detail }</> }
}
