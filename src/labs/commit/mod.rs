//! Two-phase commit (2PC) lab: a transfer between two banks must commit atomically while the coordinator crashes. It
//! shows that in-doubt participants block, that heuristic decisions break atomicity, and that replicating the decision
//! avoids both.
//!
//! The lab uses no randomness. It tries a coordinator crash before each protocol step and shows one row per crash
//! point. `settings` maps the configuration to the query string, `strings`, `caption` and `report` hold the text, and
//! `challenge` checks goals. `svg`, `view` and the lazy-loaded `tabs` are Yew.

mod caption;
mod challenge;
mod report;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;

use faultline_model::prng::{Fnv1a, base32_id};
use faultline_model::two_phase_commit::{CommitRun, table};
use yew::{Html, html};

use super::{LabDescriptor, Report, StaticViewProps};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, EmbedOption};
use crate::ui::lazy::lazy_view;
use settings::CommitConfig;

const LAB: Lab = content::rows::COMMIT;

/// The lab's descriptor.
pub const DESCRIPTOR: LabDescriptor = LabDescriptor {
    lab: LAB,
    lockable: &lockable::<_, { n_lockable(CommitConfig::SETTINGS) }>(CommitConfig::SETTINGS),
    hideable: HIDEABLE,
    view: || html! { <view::CommitLab /> },
    report,
    canonical: |query| CommitConfig::from_query(query).0.to_query(),
    static_view: render_static,
    goal_queries: Vec::new,
    pinned_links: &[
        ("", "6h8e00v"),
        ("silence=commit&refuse=on", "24y6bc2"),
        ("silence=abort&refuse=on", "4cy2k8y"),
        ("silence=ask&refuse=on", "4cy2k8y"),
        ("keeper=majority&refuse=on", "4cy2k8y"),
        ("refuse=on", "kcsz6bq"),
        ("crash=off&refuse=on", "p0rh6nc"),
        ("crash=off&keeper=majority", "ff11013"),
        ("keeper=majority&silence=commit", "sjgmzyk"),
        ("keeper=majority&silence=abort", "sjgmzyk"),
        ("keeper=majority&silence=ask", "sjgmzyk"),
        ("rate=1000&journey=20ms&force=0ms", "6h8e00v"),
        ("rate=1", "6h8e00v"),
        ("silence=abort&rate=10000&force=10ms", "s3fw4jj"),
    ],
};

lazy_view! { pub static STATIC_VIEW: StaticViewProps = commit_static::commit_static(render_static); }

/// Renders the static visualisation for a query.
fn render_static(props: &StaticViewProps) -> Html {
    let config = CommitConfig::from_query(&props.query).0;
    svg::render(&config.plan, &runs(&config), props.viewport.is_narrow, false)
}

/// Sections that an embed can hide, as (CSS class, heading).
const HIDEABLE: &[EmbedOption] = &[
    ("beside", strings::CONTROLS),
    ("rules", strings::RULES),
    ("chances", strings::BLOCKING),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::SHARE,
];

/// Returns one run per crash point, or only the crash-free run if crashes are disabled.
fn runs(config: &CommitConfig) -> Vec<CommitRun> {
    let mut runs = table(&config.plan);
    if !config.has_crash {
        runs.truncate(1);
    }
    runs
}

fn report(query: &str) -> Report {
    let (config, warnings) = CommitConfig::from_query(query);
    let runs = runs(&config);
    Report { text: report::report(&config, &runs), fingerprint: fingerprint(&runs), warnings }
}

/// Returns a short hash of both participants' final states in all runs.
fn fingerprint(runs: &[CommitRun]) -> String {
    let mut hash = Fnv1a::default();
    for state in runs.iter().flat_map(|run| run.fates) {
        hash.word(state as u64);
    }
    base32_id(hash.finalize())
}
