//! The lab `saved`: a change of some pages, and a power cut at any moment. What does the disk still hold?
//!
//! No luck is involved: the lab takes every step as the last one, and every disk that can be left then. `settings`
//! are what a link carries, `order` is the order of the steps, and the model's cuts are the run. `picture` says what
//! is seen of each row, `words` what it comes to, and `challenge` marks goals: all pure. `drawing`, `disks`, `view`
//! and `below` are Yew.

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

/// The lab's code.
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

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    let config = SavedConfig::from_query(&shown.query).0;
    let plan = config.plan();
    svg::drawing(&plan, &cuts(&plan, config.has_cut), shown.room.is_narrow, None)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    ("beside", strings::CONTROLS),
    ("program", strings::STEPS),
    ("listed", strings::DISKS),
    ("figures", strings::FIGURES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

/// A power cut after each step; none while the power stays on.
fn cuts(plan: &Plan, has_cut: bool) -> Vec<Cut> {
    if has_cut { power_cut::cuts(plan) } else { Vec::new() }
}

fn report(query: &str) -> Report {
    let (config, notes) = SavedConfig::from_query(query);
    let plan = config.plan();
    let cuts = cuts(&plan, config.has_cut);
    Report { text: strings::report(&config, &cuts), fingerprint: fingerprint(&plan, &cuts), notes }
}

/// A short name of all disks that can be left, each with what became of the change.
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
