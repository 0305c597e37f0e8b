//! The lab `commit`: two banks must change together, and the coordinator between them crashes. Who waits?
//!
//! No luck is involved: the lab tries a crash before each step and shows a row for each. `settings` are what a link
//! carries, and the model's table is the run. `words` says what it comes to, and `challenge` marks goals; `drawing`,
//! `view` and `below` are Yew.

mod challenge;
mod settings;
mod strings;
mod svg;
mod tabs;
mod view;

use faultline_model::prng::{Fnv1a, short_name};
use faultline_model::two_phase_commit::{CommitRun, table};
use yew::{Html, html};

use super::{Exhibit, PictureQuery, Report};
use crate::content::{self, Lab};
use crate::lab_kit::setting::{Config, lockable, n_lockable};
use crate::labs::{self, Knob};
use crate::ui::lazy::later;
use settings::CommitConfig;

const LAB: Lab = content::rows::COMMIT;

/// The lab's code.
pub const EXHIBIT: Exhibit = Exhibit {
    lab: LAB,
    keys: &lockable::<_, { n_lockable(CommitConfig::SETTINGS) }>(CommitConfig::SETTINGS),
    parts: PARTS,
    view: || html! { <view::CommitLab /> },
    report,
    canonical: |query| CommitConfig::from_query(query).0.to_query(),
    picture: still,
    promised: &[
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

later! { pub static PICTURE: PictureQuery = commit_picture::commit_still(still); }

/// The picture of a scenario, to look at.
fn still(shown: &PictureQuery) -> Html {
    let config = CommitConfig::from_query(&shown.query).0;
    svg::drawing(&config.plan, &runs(&config), shown.room.is_narrow)
}

/// What can be hidden: the parts of the page by their class, each with its heading.
const PARTS: &[Knob] = &[
    ("beside", strings::CONTROLS),
    ("rules", strings::RULES),
    ("chances", strings::CHANCES),
    labs::PREDICTIONS,
    labs::CHALLENGES,
    labs::TAKE,
];

/// The rows: only the first one, where no coordinator crashes.
fn runs(config: &CommitConfig) -> Vec<CommitRun> {
    let mut runs = table(&config.plan);
    if !config.has_crash {
        runs.truncate(1);
    }
    runs
}

fn report(query: &str) -> Report {
    let (config, notes) = CommitConfig::from_query(query);
    let runs = runs(&config);
    Report { text: strings::report(&config, &runs), fingerprint: fingerprint(&runs), notes }
}

/// A short name of what became of both banks in all rows.
fn fingerprint(runs: &[CommitRun]) -> String {
    let mut hash = Fnv1a::default();
    for fate in runs.iter().flat_map(|run| run.fates) {
        hash.word(fate as u64);
    }
    short_name(hash.mixed())
}
