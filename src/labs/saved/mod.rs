//! Crash recovery lab: write-ahead logging, fsync and checkpoints. A transaction updates several pages, and the power
//! may fail after any step. The lab shows which step orders preserve atomicity and durability.
//!
//! The runs use no randomness: the lab tries every crash point and every disk state that it can leave. `settings` maps
//! the configuration to the query string, and `step_order` holds the order of the steps. `view_model` computes each
//! row, `strings`, `caption` and `report` hold the text, and `challenge` checks goals. These modules are pure. `svg`,
//! `disks`, `view` and the lazy-loaded `tabs` are Yew.

mod caption;
mod challenge;
mod disks;
mod report;
mod settings;
mod step_order;
mod strings;
mod svg;
mod tabs;
mod view;
mod view_model;

use faultline_model::prng::{Fnv1a, base32_id};
use faultline_model::storage::power_cut::{self, CrashPoint, Plan};
use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::SavedConfig;

const LAB: Lab = content::rows::SAVED;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(SavedConfig::SETTINGS) }>(SavedConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::SavedLab /> },
    report,
    canonical: |query| SavedConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "eykx19h"),
        ("order=pages-forcepages-saved", "byn5c7t"),
        ("order=log-saved-forcelog-pages-forcepages-clear&checksum=off&row=1", "mypjzc5"),
        ("order=log-pages-forcelog-saved-end-clear-forcepages&pages=4&force=lies", "w0zkdga"),
        ("force=fails&pages=1&together=50&takes=2ms", "6p7q5wg"),
        ("cut=off&rate=10&every=200ms&checkpoint=1m&failure=100h", "ymn1btd"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = saved_static::saved_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = SavedConfig::from_query(&props.query).0;
    let plan = config.plan();
    svg::render(&plan, &cuts(&plan, config.has_cut), props.viewport.is_narrow, None, false)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("program", strings::STEPS),
    ("listed", strings::DISKS),
    ("figures", strings::METRICS),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

/// Returns a power cut after each step, or none if power cuts are disabled.
fn cuts(plan: &Plan, has_cut: bool) -> Vec<CrashPoint> {
    if has_cut { power_cut::cuts(plan) } else { Vec::new() }
}

fn report(query: &str) -> Report {
    let (config, warnings) = SavedConfig::from_query(query);
    let plan = config.plan();
    let cuts = cuts(&plan, config.has_cut);
    Report { text: report::report(&config, &cuts), fingerprint: fingerprint(&plan, &cuts), warnings }
}

/// Returns a short hash of all possible disk states and their recovery results.
fn fingerprint(plan: &Plan, cuts: &[CrashPoint]) -> String {
    let mut hash = Fnv1a::default();
    for cut in cuts {
        hash.word(cut.after as u64);
        for disk in &cut.disks {
            hash.word(disk.recovery_result(plan) as u64);
            for page in disk.recovered(plan) {
                hash.word(page as u64);
            }
        }
    }
    base32_id(hash.finalize())
}
