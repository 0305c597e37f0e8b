//! SVG primitives (text, squares, server boxes), and the list of guarantees of a lab that tries every crash point.
//!
//! All positions and sizes are integers in SVG units.

use yew::prelude::*;

use crate::ui::widgets::dynamic_text;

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
            <path d={thin} />
            <path class="thick" d={thick} />
        </>
    }
}

/// Renders a list of guarantees, each with a description of the row that violates it, if any.
pub fn guarantee_list<const N: usize>(all: [(&'static str, Option<String>); N]) -> Html {
    const HOLDS: &str = "Holds at every crash point.";
    const FAILS: &str = "Violated.";
    let style = |is_violated: bool| if is_violated { ("broken", "✗") } else { ("holds", "✓") };
    let guarantee = |(name, violation): (&'static str, Option<String>)| {
        let (class, sign) = style(violation.is_some());
        html! {
            <li key={name} {class}>
                <span class="sign" aria-hidden="true">{ sign }</span>
                <div><strong>{ name }</strong><p>{ dynamic_text(violation.map_or_else(|| HOLDS.to_owned(), |case| format!("{FAILS} {case}"))) }</p></div>
            </li>
        }
    };
    html! { <ul class="verdicts">{ for all.into_iter().map(guarantee) }</ul> }
}
