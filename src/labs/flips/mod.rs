//! The lab `flips`: some bits of a message change on the way. Which checks notice, and which can repair it?
//!
//! There is neither time nor luck in a verdict: `settings` are what a link carries, and `run` asks each code of the
//! model. `words` says what came of it, and `challenge` marks goals: all pure. `drawing`, `long`, `bits`, `view`
//! and `below` are Yew.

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

/// The lab's code.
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

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    let config = FlipsConfig::from_query(&shown.query).0;
    match config.is_long() {
        true => crc_view::drawing(config.length, shown.room.is_narrow),
        false => svg::drawing(&config, &run::judged(&config), shown.room.is_narrow),
    }
}

/// What can be hidden: the parts of the page by their class, each with its heading.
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
