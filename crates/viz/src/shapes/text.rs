//! SVG text. It is centred horizontally, unless its class has `start` or `end`.

use yew::prelude::*;

use super::geometry::Point;
use super::length::Length;

/// The smallest font size in a picture that is laid out in integers.
pub const SMALL: i32 = 12;

/// The smallest font size for text that must be read on a phone, where a unit is about a pixel.
pub const LEGIBLE_FONT_SIZE: f64 = 12.5;

/// Renders text with its baseline at a point.
pub fn text<L: Length>(class: &'static str, at: impl Into<Point<L>>, size: L, content: impl Into<AttrValue>) -> Html {
    let (x, y) = at.into();
    text_element(class, x.to_svg(), y.to_svg(), Some(size.to_svg()), content.into())
}

/// Like [`text`], but the style sheet sets the font size.
pub fn label(class: &'static str, [x, y]: [i32; 2], content: impl Into<AttrValue>) -> Html {
    text_element(class, x.to_svg(), y.to_svg(), None, content.into())
}

// Not generic, so that the markup is compiled once.
fn text_element(class: &'static str, x: String, y: String, size: Option<String>, content: AttrValue) -> Html {
    html! { <text {class} {x} {y} font-size={size}>{ content }</text> }
}

/// Like [`text`], after a space that separates neighbouring texts when they are read as one string.
pub fn spaced_text(class: &'static str, at: Point<i32>, size: i32, content: String) -> Html {
    html! { <>{ " " }{ text(class, at, size, content) }</> }
}

/// Like [`text`], but also centred vertically.
pub fn centred_text(class: &'static str, (x, y): Point, size: f64, content: impl Into<AttrValue>) -> Html {
    text(class, (x, y + size * 0.35), size, content)
}

/// Like [`centred_text`], but never too small to read.
pub fn legible_text(class: &'static str, at: Point, size: f64, content: impl Into<AttrValue>) -> Html {
    centred_text(class, at, size.max(LEGIBLE_FONT_SIZE), content)
}

/// Renders lines of text, separated by `\n`, around their common centre.
pub fn lines(class: &'static str, [x, y]: [i32; 2], font_size: i32, label: &str) -> Html {
    let first = y + font_size * 7 / 20 - label.matches('\n').count() as i32 * (font_size + 2) / 2;
    let line = |(i, line): (i32, &str)| text(class, [x, first + i * (font_size + 2)], font_size, line.to_owned());
    (0..).zip(label.split('\n')).map(line).collect()
}
