//! Error detection and correction lab: flips bits of a message in transit and shows which codes detect or correct the
//! damage. It compares a parity bit, an additive checksum, CRC-32, a Hamming code (ECC memory) and Reed–Solomon.
//!
//! The verdicts involve neither time nor randomness. `settings` maps the configuration to the query string, `run`
//! decodes the message with each code, `strings` holds the UI strings and `challenge` checks goals. These modules are
//! pure. `svg`, `crc_view`, `bits`, `view` and the lazy-loaded `tabs` are Yew.

mod bits;
mod challenge;
mod crc_view;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;

use yew::{Html, html};

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::FlipsConfig;

const LAB: Lab = content::rows::FLIPS;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(FlipsConfig::SETTINGS) }>(FlipsConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::FlipsLab /> },
    report,
    canonical: |query| FlipsConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "8fyvmh1"),
        ("flips=44", "gf5z45n"),
        ("flips=47-55", "kbj0b6r"),
        ("flips=44-52-55", "3ndnqef"),
        ("message=Hello&flips=1&lost=1", "5qj5wpk"),
        ("lost=4", "twergp9"),
        ("length=2975", "a7xrcyk"),
    ],
};

later! { pub static PICTURE: PictureQuery = flips_picture::flips_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    let config = FlipsConfig::from_query(&shown.query).0;
    match config.is_long() {
        true => crc_view::drawing(config.length, shown.room.is_narrow),
        false => svg::drawing(&config, &run::judged(&config), shown.room.is_narrow),
    }
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    ("beside", strings::CONTROLS),
    ("ways", strings::WAYS),
    ("long", strings::LONG),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

fn report(query: &str) -> Report {
    let (config, notes) = FlipsConfig::from_query(query);
    Report { text: strings::report(&config), fingerprint: run::fingerprint(&config), notes }
}
