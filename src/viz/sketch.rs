//! The shapes of the pictures that draw a mechanism: boxes, chips, arrows, and parts that can be pressed or dragged.
//!
//! Positions are integers in SVG units, which are pixels in a course page's column. A lab that uses these shapes imports
//! `static/css/sketch.css`. People, servers and plain text come from [`super::avatar`] and [`super::primitives`].

use yew::prelude::*;

use super::primitives::text;

/// The smallest font size in a picture.
pub const SMALL: i32 = 12;

/// Returns the size of a picture: that of a course page's column, or of a phone.
pub const fn size(is_narrow: bool) -> [i32; 2] {
    if is_narrow { [358, 300] } else { [688, 320] }
}

/// The meaning of a shape's colours. Blue is written or moved, yellow is selected, red is wrong and dashed is absent.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Tone {
    Plain,
    /// A strong outline.
    Ink,
    /// Filled with the text colour.
    Solid,
    /// A recessed area without an outline.
    Well,
    /// A faint area with a faint outline.
    Paper,
    Grey,
    /// Filled with blue.
    Pen,
    /// Light blue.
    Wash,
    /// Light blue and dashed: about to be added.
    New,
    /// Filled with yellow.
    Lit,
    /// Light yellow.
    Glow,
    /// Yellow with a soft outline: waiting or delayed.
    Wait,
    /// Dashed: absent.
    Ghost,
    Good,
    /// Light red.
    Bad,
    /// Light red and dashed: lost or discarded.
    Lost,
    /// Filled with red.
    Red,
}

impl Tone {
    /// Returns the CSS class. It colours the `shape`, `toned` and `stroke` elements that have it or are inside it.
    pub const fn class(self) -> &'static str {
        match self {
            Tone::Plain => "t-plain",
            Tone::Ink => "t-ink",
            Tone::Solid => "t-solid",
            Tone::Well => "t-well",
            Tone::Paper => "t-paper",
            Tone::Grey => "t-grey",
            Tone::Pen => "t-pen",
            Tone::Wash => "t-wash",
            Tone::New => "t-new",
            Tone::Lit => "t-lit",
            Tone::Glow => "t-glow",
            Tone::Wait => "t-wait",
            Tone::Ghost => "t-ghost",
            Tone::Good => "t-good",
            Tone::Bad => "t-bad",
            Tone::Lost => "t-lost",
            Tone::Red => "t-red",
        }
    }
}

/// Renders a picture with its text alternative. One that `has_controls` is a group, because an image hides its parts
/// from screen readers.
pub fn picture([width, height]: [i32; 2], description: String, has_controls: bool, content: Html) -> Html {
    html! {
        <svg class="people-picture sketch" role={if has_controls { "group" } else { "img" }} aria-label={description}
            viewBox={format!("0 0 {width} {height}")}>
            { content }
        </svg>
    }
}

/// Renders a rectangle from its top left corner.
pub fn rect(corner: [i32; 2], size: [i32; 2], tone: Tone) -> Html {
    rounded_rect(corner, size, 3, tone)
}

/// Renders a circle around its centre.
pub fn disc([x, y]: [i32; 2], radius: i32, tone: Tone) -> Html {
    rounded_rect([x - radius, y - radius], [2 * radius; 2], radius, tone)
}

/// Like [`rect`], with this corner radius.
pub fn rounded_rect([x, y]: [i32; 2], [width, height]: [i32; 2], radius: i32, tone: Tone) -> Html {
    let [x, y, width, height, rx] = [x, y, width.max(0), height.max(0), radius].map(|n| n.to_string());
    html! { <rect class={classes!("shape", tone.class())} {x} {y} {width} {height} {rx} /> }
}

/// Renders lines of text, separated by `\n`, around their common centre.
pub fn lines(class: &'static str, [x, y]: [i32; 2], font_size: i32, label: &str) -> Html {
    let first = y + font_size * 7 / 20 - label.matches('\n').count() as i32 * (font_size + 2) / 2;
    let line = |(i, line): (i32, &str)| text(class, [x, first + i * (font_size + 2)], font_size, line.to_owned());
    (0..).zip(label.split('\n')).map(line).collect()
}

/// Renders a labelled box around its centre.
pub fn chip([x, y]: [i32; 2], [width, height]: [i32; 2], tone: Tone, font_size: i32, label: &str) -> Html {
    html! {
        <g class={tone.class()}>
            { rect([x - width / 2, y - height / 2], [width, height], tone) }
            { lines("toned", [x, y], font_size, label) }
        </g>
    }
}

/// Moves `content`, which is drawn around the origin, to a position. In a keyed list, it glides to its next position.
pub fn gliding(key: impl Into<yew::virtual_dom::Key>, [x, y]: [i32; 2], content: Html) -> Html {
    html! { <g key={key.into()} class="gliding" transform={format!("translate({x} {y})")}>{ content }</g> }
}

/// Renders an SVG path as a line. `class` may have `dashed`, `thin`, `thick` and `faded`.
pub fn stroke(class: &'static str, path: String, tone: Tone) -> Html {
    html! { <path class={classes!("stroke", tone.class(), class)} d={path} /> }
}

/// Renders a cross around its centre. `class` is as for [`stroke`].
pub fn cross(class: &'static str, [x, y]: [i32; 2], radius: i32, tone: Tone) -> Html {
    let side = 2 * radius;
    stroke(class, format!("M{} {}l{side} {side}m0 -{side}l-{side} {side}", x - radius, y - radius), tone)
}

/// The control points of a cubic Bézier curve.
pub type Curve = [[i32; 2]; 4];

/// Returns a straight line.
pub const fn straight(from: [i32; 2], to: [i32; 2]) -> Curve {
    [from, from, to, to]
}

/// Returns a curve that leaves and arrives vertically.
pub const fn falling(from: [i32; 2], to: [i32; 2]) -> Curve {
    let middle = (from[1] + to[1]) / 2;
    [from, [from[0], middle], [to[0], middle], to]
}

/// Returns the SVG path of a curve.
pub fn curve_path([[ax, ay], [bx, by], [cx, cy], [dx, dy]]: Curve) -> String {
    format!("M{ax} {ay}C{bx} {by} {cx} {cy} {dx} {dy}")
}

/// Renders a curve with an arrowhead at its end. `class` is as for [`stroke`].
pub fn arrow(class: &'static str, curve: Curve, tone: Tone) -> Html {
    let [x, y] = curve[3];
    let [from_x, from_y] = curve.into_iter().rfind(|&point| point != [x, y]).unwrap_or([x - 1, y]);
    let angle = f64::from(y - from_y).atan2(f64::from(x - from_x)).to_degrees().round() as i32;
    html! {
        <g class={tone.class()}>
            { stroke(class, curve_path(curve), tone) }
            <path class={classes!("arrowhead", class)} d="M0 0-8-4V4Z" transform={format!("translate({x} {y}) rotate({angle})")} />
        </g>
    }
}

/// Renders one of the paths of [`crate::ui::icon`] around a position.
pub fn glyph(path: &'static str, [x, y]: [i32; 2], tone: Tone) -> Html {
    html! { <path class={classes!("stroke", "glyph", tone.class())} d={path} transform={format!("translate({x} {y}) scale(0.8)")} /> }
}

/// Makes `content` a button. `is_pressed` is given for one that toggles or selects.
pub fn pressable(label: String, is_pressed: Option<bool>, on_press: Callback<()>, content: Html) -> Html {
    let onclick = on_press.reform(|_: MouseEvent| ());
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            on_press.emit(());
        }
    });
    html! {
        <g class="pressable takes-click" role="button" tabindex="0" aria-label={label}
            aria-pressed={is_pressed.map(|is_pressed| is_pressed.to_string())} {onclick} {onkeydown}>
            { content }
        </g>
    }
}

/// Lays a button over a `drawing` whose text is a state rather than a label. Inside the button, that text would be hidden
/// from screen readers, and would contradict the button's name. `target` is the shape that shows the focus.
pub fn pressable_over(
    drawing: Html,
    target: Html,
    label: String,
    is_pressed: Option<bool>,
    on_press: Callback<()>,
) -> Html {
    html! {
        <g class="press-area">
            <g class="takes-click" onclick={on_press.reform(|_: MouseEvent| ())}>{ drawing }</g>
            { pressable(label, is_pressed, on_press, target) }
        </g>
    }
}

/// A part that is dragged along a scale, as a screen reader announces it.
pub struct Handle {
    /// Its `data-handle`, by which the drag surface's listeners recognise it.
    pub index: usize,
    pub label: String,
    pub range: std::ops::RangeInclusive<i32>,
    pub value: i32,
    pub value_text: String,
    /// The centre of its touch target.
    pub at: [i32; 2],
}

/// Makes `content` a slider. The drag surface around the picture handles its pointer and keys.
pub fn draggable(Handle { index, label, range, value, value_text, at: [x, y] }: Handle, content: Html) -> Html {
    html! {
        <g class="draggable" role="slider" tabindex="0" data-handle={index.to_string()} aria-label={label}
            aria-valuemin={range.start().to_string()} aria-valuemax={range.end().to_string()}
            aria-valuenow={value.to_string()} aria-valuetext={value_text}>
            <circle class="touch-target" cx={x.to_string()} cy={y.to_string()} r="22" />
            { content }
        </g>
    }
}

/// Returns the step by which an arrow key moves a handle: -1 for left or up, 1 for right or down.
pub fn arrow_step(event: &KeyboardEvent) -> Option<i32> {
    match event.key().as_str() {
        "ArrowLeft" | "ArrowUp" => Some(-1),
        "ArrowRight" | "ArrowDown" => Some(1),
        _ => None,
    }
}

/// Renders the two triangles that mark a draggable part, `gap` units either side of it and turned by `degrees`.
pub fn grips([x, y]: [i32; 2], gap: i32, degrees: i32) -> Html {
    let d = format!("M{gap} -4.5l6 4.5-6 4.5ZM-{gap} -4.5l-6 4.5 6 4.5Z");
    html! { <path class="arrowhead t-pen" {d} transform={format!("translate({x} {y}) rotate({degrees})")} /> }
}
