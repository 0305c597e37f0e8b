//! The shapes of the pictures that draw a mechanism: chips, discs, lines and arrows, coloured by a [`Tone`].
//!
//! Positions are integers in SVG units, which are pixels in a course page's column.

use yew::prelude::*;

use super::geometry::Curve;
use super::path_data::{cross_path, curve_path, translate};
use super::plain::{glyph, path, rect, rounded_rect};
use super::text::lines;

/// Returns the size of a picture: that of a course page's column, or of a phone.
pub const fn picture_size(is_narrow: bool) -> [i32; 2] {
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

/// The classes of a filled shape in this tone.
impl From<Tone> for Classes {
    fn from(tone: Tone) -> Classes {
        classes!("shape", tone.class())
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

/// Renders a [`picture`] in which nothing can be pressed.
pub fn inert_picture(size: [i32; 2], description: String, content: Html) -> Html {
    let has_controls = false;
    picture(size, description, has_controls, content)
}

/// Renders a circle around its centre.
pub fn disc([x, y]: [i32; 2], radius: i32, tone: Tone) -> Html {
    rounded_rect(tone, [x - radius, y - radius], [2 * radius; 2], radius)
}

/// Renders a labelled box around its centre.
pub fn chip([x, y]: [i32; 2], [width, height]: [i32; 2], tone: Tone, font_size: i32, label: &str) -> Html {
    html! {
        <g class={tone.class()}>
            { rect(tone, [x - width / 2, y - height / 2], [width, height]) }
            { lines("toned", [x, y], font_size, label) }
        </g>
    }
}

/// Moves `content`, which is drawn around the origin, to a position. In a keyed list, it glides to its next position.
pub fn gliding(key: impl Into<yew::virtual_dom::Key>, at: [i32; 2], content: Html) -> Html {
    html! { <g key={key.into()} class="gliding" transform={translate(at)}>{ content }</g> }
}

/// Renders an SVG path as a line. `class` may have `dashed`, `thin`, `thick` and `faded`.
pub fn stroke(class: &'static str, d: String, tone: Tone) -> Html {
    path(classes!("stroke", tone.class(), class), d)
}

/// Renders a cross around its centre. `class` is as for [`stroke`].
pub fn cross(class: &'static str, centre: [i32; 2], radius: i32, tone: Tone) -> Html {
    stroke(class, cross_path(centre, radius), tone)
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

/// Renders a small [`glyph`] in a tone.
pub fn toned_glyph(d: &'static str, at: [i32; 2], tone: Tone) -> Html {
    glyph(classes!("stroke", "glyph", tone.class()), d, at, 0.8)
}
