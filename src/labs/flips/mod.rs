//! Error detection and correction lab: flips bits of a message in transit and shows which codes detect or correct the
//! damage. It compares a parity bit, an additive checksum, CRC-32, a Hamming code (ECC memory) and Reed–Solomon.
//!
//! The verdicts involve neither time nor randomness. `settings` maps the configuration to the query string, `run`
//! decodes the message with each code, `strings`, `caption` and `report` hold the text, and `challenge` checks
//! goals. These modules are pure. `svg`, `crc_view`, `bits`, `view` and the lazy-loaded `tabs` are Yew.

mod bits;
mod caption;
mod challenge;
mod crc_view;
mod report;
mod run;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;

use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::FlipsConfig;

const LAB: Lab = content::rows::FLIPS;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(FlipsConfig::SETTINGS) }>(FlipsConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::FlipsLab /> },
    report,
    canonical: |query| FlipsConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "8fyvmh1"),
        ("flips=44", "gf5z45n"),
        ("flips=47-55", "kbj0b6r"),
        ("flips=44-52-55", "3ndnqef"),
        ("message=Hello&flips=1&lost=1", "5qj5wpk"),
        ("lost=4", "twergp9"),
        ("length=2975", "a7xrcyk"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = flips_static::flips_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = FlipsConfig::from_query(&props.query).0;
    match config.is_long() {
        true => crc_view::render(config.length, props.viewport.is_narrow, false),
        false => svg::render(&config, &run::decode_all(&config), props.viewport.is_narrow),
    }
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("ways", strings::PATTERNS),
    ("long", strings::LONG),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

fn report(query: &str) -> Report {
    let (config, warnings) = FlipsConfig::from_query(query);
    Report { text: report::report(&config), fingerprint: run::fingerprint(&config), warnings }
}
