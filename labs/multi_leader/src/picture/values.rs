//! Draws a value into the room that it has: a shopping cart as its goods, and anything else as text.

use faultline_model::sim::history::Value;
use faultline_model::units::ids::ShortStr;
use faultline_viz::goods::{GOODS, good, placed};
use faultline_viz::shapes::{SMALL, Tone, cross, disc, lines, path, rect, stroke};
use yew::prelude::*;

use super::layout::Area;
use crate::run::record::items;
use crate::settings::presses::CART;
use crate::strings;

/// The distance between the places of two goods.
const PITCH: i32 = 36;
/// The size of the goods alone, and of the cart around them.
const GOODS_SIZE: [i32; 2] = [108, 34];
const CART_SIZE: [i32; 2] = [146, 58];
const FONT_MAX: i32 = 24;

fn fitted(room: Area, [width, height]: [i32; 2], content: Html) -> Html {
    placed(room.centre(), (room.width * 100 / width).min(room.height * 100 / height).min(100), content)
}

fn has(items: &[ShortStr], name: &str) -> bool {
    items.iter().any(|item| item.as_str() == name)
}

/// Draws the goods among `present`. Those that are `wrong` are marked: they have been lost, or have come back.
fn goods(present: &[ShortStr], wrong: &[ShortStr]) -> Html {
    let mark = |tone| rect(tone, [-17, -19], [34, 37]);
    let place = |(index, name): (i32, &str)| {
        let content = match (has(present, name), has(wrong, name)) {
            (true, false) => good(name),
            (true, true) => html! { <>{ mark(Tone::Bad) }{ good(name) }</> },
            (false, true) => html! {
                <>{ mark(Tone::Lost) }<g class="faded">{ good(name) }</g>{ cross("thick", [0, 0], 10, Tone::Bad) }</>
            },
            (false, false) => Html::default(),
        };
        placed([index * PITCH, 0], 100, content)
    };
    (-1..).zip(GOODS).map(place).collect()
}

/// Draws a cart with its goods. `wrong` is as for [`goods`].
pub fn cart(room: Area, present: &[ShortStr], wrong: &[ShortStr]) -> Html {
    let content = html! {
        <>
            { path("shape t-paper", "M-62-12H62L55 21H-55Z".to_owned()) }
            { stroke("thick", "M-72-20H-64L-55 21H55L62-12".to_owned(), Tone::Ink) }
            { disc([-40, 28], 4, Tone::Solid) }
            { disc([40, 28], 4, Tone::Solid) }
            { goods(present, wrong) }
        </>
    };
    fitted(room, CART_SIZE, placed([4, -5], 100, content))
}

/// Returns whether a value is a cart whose items can all be drawn.
pub fn is_cart(key: ShortStr, value: &Value) -> bool {
    key.as_str() == CART && matches!(value, Value::Set(_)) && items(value).iter().all(|it| GOODS.contains(&it.as_str()))
}

/// Draws a value with its key. A cart is reduced to its goods.
pub fn keyed_value(room: Area, key: ShortStr, value: &Value) -> Html {
    if is_cart(key, value) {
        bare_value(room, key, value)
    } else {
        fitted_text("", room, FONT_MAX, &format!("{key} = {}", strings::value(value)))
    }
}

/// Like [`keyed_value`], without the key.
pub fn bare_value(room: Area, key: ShortStr, value: &Value) -> Html {
    if is_cart(key, value) && !items(value).is_empty() {
        fitted(room, GOODS_SIZE, goods(items(value), &[]))
    } else {
        fitted_text("", room, 16, &strings::value(value))
    }
}

/// Returns about how many letters of a font size fit into a width.
pub fn n_letters(width: i32, font_size: i32) -> usize {
    (width * 2 / font_size).max(2) as usize
}

/// Draws text as large as its room allows, up to `font_max`. If it is too long for one line, it is wrapped or cut short.
pub fn fitted_text(class: &'static str, room: Area, font_max: i32, text: &str) -> Html {
    let n_wanted = text.chars().count().max(1) as i32;
    let font_size = (room.width * 2 / n_wanted).min(room.height - 2).min(font_max).max(SMALL);
    let n_fitting = n_letters(room.width, font_size);
    let label =
        if room.height >= 2 * SMALL + 2 { wrapped(text, n_fitting).join("\n") } else { shortened(text, n_fitting) };
    lines(class, room.centre(), font_size, label.trim_end())
}

/// Breaks text at a space into two lines of at most `n` letters. The second is empty if one line will do.
pub fn wrapped(text: &str, n: usize) -> [String; 2] {
    let Some((limit, _)) = text.char_indices().nth(n) else { return [text.to_owned(), String::new()] };
    let space = if text[limit..].starts_with(' ') { Some(limit) } else { text[..limit].rfind(' ') };
    match space {
        Some(space) => [text[..space].to_owned(), shortened(&text[space + 1..], n)],
        None => [shortened(text, n), String::new()],
    }
}

fn shortened(text: &str, n: usize) -> String {
    if text.chars().count() > n { text.chars().take(n - 1).chain(['…']).collect() } else { text.to_owned() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_is_broken_at_a_space_and_then_cut_short() {
        assert_eq!(wrapped("Got 4", 8), ["Got 4", ""]);
        assert_eq!(wrapped("Where is my milk?", 8), ["Where is", "my milk?"]);
        assert_eq!(wrapped("Got bread, eggs, milk", 10), ["Got bread,", "eggs, milk"]);
        assert_eq!(wrapped("Got 1 and 2 and 3 and 4", 9), ["Got 1 and", "2 and 3 …"]);
        assert_eq!(wrapped("123456789012", 8), ["1234567…", ""]);
    }
}
