//! Rectangles, circles, paths and server boxes. A `class` is a string of CSS classes, or a [`super::Tone`].

use yew::prelude::*;

use super::geometry::{Point, Rect};
use super::length::Length;
use super::path_data::translate;

/// Renders a rectangle with slightly rounded corners, from its top left corner.
pub fn rect<L: Length>(class: impl Into<Classes>, corner: impl Into<Point<L>>, size: impl Into<Point<L>>) -> Html {
    rounded_rect(class, corner, size, 3)
}

/// Like [`rect`], with this corner radius.
pub fn rounded_rect<L: Length>(
    class: impl Into<Classes>,
    corner: impl Into<Point<L>>,
    size: impl Into<Point<L>>,
    radius: impl Length,
) -> Html {
    let (x, y) = corner.into();
    let (width, height) = size.into();
    let lengths = [x, y, at_least_zero(width), at_least_zero(height)];
    rect_element(class.into(), lengths.map(L::to_svg), radius.to_svg())
}

// A negative width or height is an error in SVG.
fn at_least_zero<L: Length>(length: L) -> L {
    if length < L::default() { L::default() } else { length }
}

// Not generic, so that the markup is compiled once.
fn rect_element(class: Classes, [x, y, width, height]: [String; 4], rx: String) -> Html {
    html! { <rect {class} {x} {y} {width} {height} {rx} /> }
}

/// Like [`rounded_rect`], for a rectangle that is given by its centre.
pub fn centred_rect(class: &'static str, place: Rect, radius: f64) -> Html {
    rounded_rect(class, (place.left(), place.top()), place.size, radius)
}

pub fn circle<L: Length>(class: &'static str, centre: impl Into<Point<L>>, radius: impl Length) -> Html {
    let (x, y) = centre.into();
    html! { <circle {class} cx={x.to_svg()} cy={y.to_svg()} r={radius.to_svg()} /> }
}

pub fn path(class: impl Into<Classes>, d: String) -> Html {
    html! { <path class={class.into()} {d} /> }
}

/// Renders one of the paths of [`faultline_ui::icon`] around a point.
pub fn glyph<L: Length>(class: impl Into<Classes>, d: &'static str, at: impl Into<Point<L>>, scale: f64) -> Html {
    html! { <path class={class.into()} {d} transform={format!("{} scale({})", translate(at), scale.to_svg())} /> }
}

/// Renders a server's box around its centre. It must be inside a group with the class `server`.
pub fn server_box(middle: [i32; 2], size: [i32; 2]) -> Html {
    server_box_with_overshoot(middle, size, 3)
}

/// Like [`server_box`], with edges that extend `overshoot` units past the corners.
pub fn server_box_with_overshoot([x, y]: [i32; 2], [width, height]: [i32; 2], overshoot: i32) -> Html {
    let left = x - width / 2;
    let right = x + width / 2;
    let top = y - height / 2;
    let bottom = y + height / 2;
    let thin =
        format!("M{} {top}H{}M{left} {}V{}", left - overshoot, right + overshoot, top - overshoot, bottom + overshoot);
    let thick = format!(
        "M{} {bottom}H{}M{right} {}V{}",
        left - overshoot,
        right + overshoot,
        top - overshoot,
        bottom + overshoot
    );
    html! {
        <>
            <rect class="fill" x={left.to_string()} y={top.to_string()} width={width.to_string()}
                height={height.to_string()} />
            <path class="thin" d={thin} />
            <path class="thick" d={thick} />
        </>
    }
}
