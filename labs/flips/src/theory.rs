//! The main idea of the error-codes lab, with a figure of one checksum on its way to the bank.

use faultline_lab_kit::sections::theory::{self, Chapter};
use faultline_model::topics::error_codes::Code;
use faultline_viz::shapes::{self, SMALL, Tone, arrow, chip, straight, text};
use yew::prelude::*;

use super::settings::{FlipsConfig, mask};
use super::strings;

const TITLE: &str = "Compute it twice, and compare";
const PARAGRAPHS: [&str; 3] = [
    "The sender computes *check bits* from the message, and sends both. The receiver computes them again from what \
     arrived. If the two differ, it has detected an error.",
    "There are fewer check bits than message bits, so many messages share the same check bits. An error that turns one \
     of these messages into another is missed.",
    "A code’s *Hamming distance* d is the fewest flips that it can miss. The code detects up to d − 1 flips. Or it \
     [corrects](term:error-correcting-code) fewer than d / 2, by choosing the nearest valid message.",
];
const NOTE: &str = "A parity bit and this checksum have d = 2. ECC memory has d = 4. Reed–Solomon has d = 5 here, counted in \
    characters.";
/// The bit whose flip turns $100 into $900.
const FLIPPED_BIT: u32 = 44;

pub fn main_idea(is_narrow: bool) -> Html {
    let paragraphs = PARAGRAPHS.map(str::to_owned).to_vec();
    theory::main_idea(Chapter { part: "", title: TITLE, paragraphs, figure: figure(is_narrow), note: html! { NOTE } })
}

/// Draws how the bank detects a flipped bit by recomputing Ana's checksum.
fn figure(is_narrow: bool) -> Html {
    let config = FlipsConfig { flips: mask(FLIPPED_BIT), ..FlipsConfig::default() };
    let [sent, arrived] = [config.message, config.arriving()].map(strings::message);
    let [sent_check, recomputed] = [config.message, config.arriving()].map(|it| Code::Sum.check(it).to_string());

    let width = if is_narrow { 320 } else { 520 };
    let font_size = if is_narrow { SMALL } else { 14 };
    let ana_x = 50;
    let bank_x = width - 66;
    let content = html! {
        <>
            { text("", [ana_x, 18], 15, "Ana") }
            { text("", [bank_x, 18], 15, "The bank") }
            { chip([ana_x, 46], [88, 34], Tone::Ink, 15, &sent) }
            { arrow("", straight([ana_x + 48, 46], [bank_x - 48, 46]), Tone::Bad) }
            { text("red", [(ana_x + bank_x) / 2, 38], font_size, "one bit flips") }
            { chip([bank_x, 46], [88, 34], Tone::Bad, 15, &arrived) }
            { computation(ana_x, font_size) }
            { computation(bank_x, font_size) }
            { chip([ana_x, 140], [48, 30], Tone::Wash, 15, &sent_check) }
            { arrow("", straight([ana_x + 28, 140], [bank_x - 98, 140]), Tone::Pen) }
            { text("pen", [(ana_x + bank_x - 70) / 2, 132], font_size, "sent too") }
            { chip([bank_x - 70, 140], [48, 30], Tone::Wash, 15, &sent_check) }
            { text("", [bank_x - 35, 146], 17, "≠") }
            { chip([bank_x, 140], [48, 30], Tone::Lit, 15, &recomputed) }
            { text("", [bank_x - 35, 176], font_size, "They differ: error detected") }
        </>
    };

    let description = format!(
        "Ana sends “{sent}” with its checksum, {sent_check}. One bit flips, and “{arrived}” arrives. The bank computes \
         {recomputed}, which differs, so it detects the error."
    );
    shapes::inert_picture([width, 186], description, content)
}

/// Renders the arrow from a message down to its checksum.
fn computation(x: i32, font_size: i32) -> Html {
    html! {
        <>
            { arrow("", straight([x, 66], [x, 122]), Tone::Ink) }
            { text("haloed soft", [x, 96], font_size, strings::recipe(Code::Sum)) }
        </>
    }
}
