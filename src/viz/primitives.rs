//! SVG primitives: text, plain shapes and server boxes.
//!
//! All positions and sizes are integers in SVG units.

use yew::prelude::*;

/// Renders SVG text with the given font size.
pub fn text(class: &'static str, [x, y]: [i32; 2], size: i32, content: impl Into<AttrValue>) -> Html {
    let [x, y, size] = [x, y, size].map(|n| n.to_string());
    html! { <text {class} {x} {y} font-size={size}>{ content.into() }</text> }
}

/// Renders SVG text whose font size comes from the stylesheet.
pub fn label(class: &'static str, [x, y]: [i32; 2], content: impl Into<AttrValue>) -> Html {
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ content.into() }</text> }
}

/// Returns one path for squares of the given size, from their top left corners.
pub fn squares(corners: &mut dyn Iterator<Item = [i32; 2]>, size: i32) -> String {
    corners.map(|[x, y]| format!("M{x} {y}h{size}v{size}h-{size}z")).collect()
}

/// Renders a server's box around its centre. It must be inside a group with the class `server`.
pub fn server_box(middle: [i32; 2], size: [i32; 2]) -> Html {
    server_box_with_overshoot(middle, size, 3)
}

/// Like [`server_box`], with edges that extend `overshoot` units past the corners.
pub fn server_box_with_overshoot([x, y]: [i32; 2], [width, height]: [i32; 2], overshoot: i32) -> Html {
    let (left, right, top, bottom) = (x - width / 2, x + width / 2, y - height / 2, y + height / 2);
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

/// Renders a rectangle with slightly rounded corners, from its top left corner.
pub fn rect(class: &'static str, [x, y]: [i32; 2], [width, height]: [i32; 2]) -> Html {
    let [x, y, width, height] = [x, y, width, height].map(|n| n.to_string());
    html! { <rect {class} {x} {y} {width} {height} rx="3" /> }
}

pub fn circle(class: &'static str, [x, y]: [i32; 2], radius: i32) -> Html {
    html! { <circle {class} cx={x.to_string()} cy={y.to_string()} r={radius.to_string()} /> }
}

pub fn path(class: &'static str, d: String) -> Html {
    html! { <path {class} {d} /> }
}
