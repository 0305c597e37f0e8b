//! Crash recovery lab: write-ahead logging, fsync and checkpoints. A transaction updates several pages, and the power
//! may fail after any step. The lab shows which step orders preserve atomicity and durability.
//!
//! The runs use no randomness: the lab tries every crash point and every disk state that it can leave. `settings` maps
//! the configuration to the query string, and `step_order` holds the order of the steps. `view_model` computes each
//! row, `strings` holds the UI strings and `challenge` checks goals. These modules are pure. `svg`, `disks`, `view` and
//! the lazy-loaded `tabs` are Yew.

mod challenge;
mod disks;
mod settings;
mod step_order;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::storage::power_cut::{self, Cut, Plan};
use yew::{Html, html};

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::SavedConfig;

const LAB: Lab = content::rows::SAVED;

/// The lab's descriptor.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(SavedConfig::SETTINGS) }>(SavedConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::SavedLab /> },
    report,
    canonical: |query| SavedConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
        ("", "eykx19h"),
        ("order=pages-forcepages-saved", "byn5c7t"),
        ("order=log-saved-forcelog-pages-forcepages-clear&checksum=off&row=1", "mypjzc5"),
        ("order=log-pages-forcelog-saved-end-clear-forcepages&pages=4&force=lies", "w0zkdga"),
        ("force=fails&pages=1&together=50&takes=2ms", "6p7q5wg"),
        ("cut=off&rate=10&every=200ms&checkpoint=1m&failure=100h", "ymn1btd"),
    ],
};

later! { pub static PICTURE: PictureQuery = saved_picture::saved_still(still); }

/// Renders the static visualisation for a query.
fn still(shown: &PictureQuery) -> Html {
    let config = SavedConfig::from_query(&shown.query).0;
    let plan = config.plan();
    svg::drawing(&plan, &cuts(&plan, config.has_cut), shown.room.is_narrow, None)
}

/// Sections that an embed can hide, as (CSS class, heading).
const PARTS: &[Knob] = &[
    ("beside", strings::CONTROLS),
    ("program", strings::STEPS),
    ("listed", strings::DISKS),
    ("figures", strings::FIGURES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

/// Returns a power cut after each step, or none if power cuts are disabled.
fn cuts(plan: &Plan, has_cut: bool) -> Vec<Cut> {
    if has_cut { power_cut::cuts(plan) } else { Vec::new() }
}

fn report(query: &str) -> Report {
    let (config, notes) = SavedConfig::from_query(query);
    let plan = config.plan();
    let cuts = cuts(&plan, config.has_cut);
    Report { text: strings::report(&config, &cuts), fingerprint: fingerprint(&plan, &cuts), notes }
}

/// Returns a short hash of all possible disk states and their recovery results.
fn fingerprint(plan: &Plan, cuts: &[Cut]) -> String {
    let mut hash = Fnv1a::default();
    for cut in cuts {
        hash.word(cut.after as u64);
        for disk in &cut.disks {
            hash.word(disk.fate(plan) as u64);
            for page in disk.recovered(plan) {
                hash.word(page as u64);
            }
        }
    }
    short_name(hash.mixed())
}
