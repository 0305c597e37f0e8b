//! Fits value cards into an area without shrinking their text below the legible size.

use yew::prelude::*;

use super::{card_class, shorten, text_width};
use crate::cluster::view_model::ValueCard;
use crate::shapes::{LEGIBLE_FONT_SIZE, Point, Rect, centred_rect, centred_text, glyph, text};

const GAP: f64 = 3.0;
const TILE_GAP: f64 = 2.0;
const PADDING: f64 = 7.0;
const LINE_HEIGHT: f64 = 12.0;
const CAPTION_HEIGHT: f64 = 13.0;
/// The side of the smallest card.
const SIDE_MIN: f64 = 15.0;

/// Returns a card's lines. A set has one item on each, as far as `height` allows.
fn lines(card: &ValueCard, height: f64) -> Vec<String> {
    let set = card.text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
    let Some(set) = set.filter(|set| !set.is_empty()) else { return vec![card.text.clone()] };
    let items: Vec<&str> = set.split(", ").collect();
    let n_lines = (((height - 3.0) / LINE_HEIGHT) as usize).max(1);
    items.chunks(items.len().div_ceil(n_lines)).map(|line| line.join(", ")).collect()
}

fn widest(lines: &[String], font_size: f64) -> f64 {
    lines.iter().map(|line| text_width(line, font_size)).fold(0.0, f64::max)
}

/// Returns the width that each of these cards needs, with its gap, in a row of this height.
pub fn pitch(cards: &[ValueCard], height: f64, side: f64) -> f64 {
    let width = |card: &ValueCard| match card.pictograms.len() {
        0 => widest(&lines(card, height), LEGIBLE_FONT_SIZE) + PADDING,
        n_items => (side + TILE_GAP) * n_items as f64,
    };
    cards.iter().map(width).fold(side, f64::max) + GAP
}

/// Renders cards around the centre of `area`: side by side if they fit, and otherwise in rows. A number is at most
/// `side_max` high. Cards for which there is no room are counted.
pub fn card_grid(cards: &[ValueCard], area: Rect, side_max: f64) -> Html {
    let (width, height) = area.size;
    let n_columns = (((width + GAP) / pitch(cards, height, SIDE_MIN)) as usize).min(cards.len()).max(1);
    let n_rows = cards.len().div_ceil(n_columns).min((height / SIDE_MIN) as usize).max(1);
    let n_cells = n_rows * n_columns;
    let row_height = (height + GAP) / n_rows as f64;
    let column_width = ((width + GAP) / n_columns as f64).min(pitch(cards, row_height - GAP, side_max) * 1.3);
    let cell = |nth: usize| {
        let column = (nth % n_columns) as f64 - (n_columns - 1) as f64 / 2.0;
        let row = (nth / n_columns) as f64 - (n_rows - 1) as f64 / 2.0;
        let centre = (area.centre.0 + column * column_width, area.centre.1 + row * row_height);
        Rect::new(centre, (column_width - GAP, row_height - GAP))
    };
    let n_shown = if cards.len() > n_cells { n_cells - 1 } else { cards.len() };
    let rest = match cards.len() - n_shown {
        0 => None,
        n if n_shown == 0 => Some(format!("{n} values")),
        n => Some(format!("+{n}")),
    };
    let shown = cards[..n_shown].iter().enumerate().map(|(nth, card)| fitted_card(card, cell(nth), side_max));
    shown.chain(rest.map(|rest| centred_text("", cell(n_shown).centre, LEGIBLE_FONT_SIZE, rest))).collect()
}

/// Renders a card in the middle of a cell, with its caption if that fits too.
pub fn fitted_card(card: &ValueCard, cell: Rect, side_max: f64) -> Html {
    if !card.pictograms.is_empty() {
        let fitting = (cell.size.0 + TILE_GAP) / card.pictograms.len() as f64 - TILE_GAP;
        return pictograms(card, cell.centre, side_max.min(cell.size.1).min(fitting));
    }

    let lines = lines(card, cell.size.1);
    let text_height = LINE_HEIGHT * lines.len() as f64 + 4.0;
    let has_caption = !card.caption.is_empty() && cell.size.1 >= text_height + CAPTION_HEIGHT;
    let below = if has_caption { CAPTION_HEIGHT } else { 0.0 };
    let side = side_max.min(cell.size.1 - below).min(cell.size.0);
    let fitting = (cell.size.0 - PADDING) / widest(&lines, 1.0).max(0.1);
    let font_size = (side * 0.58 / lines.len() as f64).min(fitting).max(LEGIBLE_FONT_SIZE);
    let size = ((widest(&lines, font_size) + PADDING).max(side).min(cell.size.0), side.max(text_height));
    let rect = Rect::new((cell.centre.0, cell.centre.1 - below / 2.0), size);
    if card.is_gap() {
        return html! { <g>{ centred_rect("hole", rect, 3.0) }</g> };
    }
    let n_chars = ((cell.size.0 / text_width("n", font_size)) as usize).max(2);
    let line = |(nth, line): (usize, &String)| {
        let offset = LINE_HEIGHT * (nth as f64 - (lines.len() - 1) as f64 / 2.0);
        centred_text("", (rect.centre.0, rect.centre.1 + offset), font_size, shorten(line, n_chars))
    };
    let caption_at = (rect.centre.0, rect.bottom() + CAPTION_HEIGHT - 1.0);
    html! {
        <g>
            <g class={card_class(card.style, card.author)}>{ centred_rect("", rect, 3.0) }{ for lines.iter().enumerate().map(line) }</g>
            { for has_caption.then(|| text("soft", caption_at, LEGIBLE_FONT_SIZE, card.caption.clone())) }
        </g>
    }
}

/// Renders a set as a row of square tiles, each with an item's icon.
pub fn pictograms(card: &ValueCard, (x, y): Point, side: f64) -> Html {
    let middle = (card.pictograms.len() - 1) as f64 / 2.0;
    let tiles = card.pictograms.iter().enumerate().map(|(nth, item)| {
        let centre = (x + (nth as f64 - middle) * (side + TILE_GAP), y);
        html! {
            <g class={card_class(card.style, item.author)}>
                { centred_rect("", Rect::new(centre, (side, side)), 3.0) }
                { glyph("pictogram", item.path, centre, side / 23.0) }
            </g>
        }
    });
    html! { <g>{ for tiles }</g> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::view_model::ValueStyle;

    #[test]
    fn a_cart_lists_an_item_on_each_line_that_fits() {
        let cart = ValueCard::new("{bread, eggs, milk}", ValueStyle::Latest);
        assert_eq!(lines(&cart, 40.0), ["bread", "eggs", "milk"]);
        assert_eq!(lines(&cart, 28.0), ["bread, eggs", "milk"]);
    }
}
