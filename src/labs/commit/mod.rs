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

use super::{LabSpec, RunSummary, StaticViewProps};
use crate::content::{self, Lab};
use crate::labs::{self, EmbedOption};
use settings::CommitConfig;

const LAB: Lab = content::rows::COMMIT;

pub(crate) type Spec = CommitConfig;

impl LabSpec for CommitConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("rules", strings::RULES),
        ("chances", strings::BLOCKING),
        labs::PREDICTIONS,
        labs::CHALLENGES,
        labs::SHARE,
    ];

    fn page() -> Html {
        html! { <view::CommitLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        svg::render(&self.plan, &runs(self), props.viewport.is_narrow, false)
    }

    fn summary(&self) -> RunSummary {
        let runs = runs(self);
        RunSummary { text: report::report(self, &runs), fingerprint: fingerprint(&runs) }
    }
}

/// Returns one run per crash point, or only the crash-free run if crashes are disabled.
fn runs(config: &CommitConfig) -> Vec<CommitRun> {
    let mut runs = table(&config.plan);
    if !config.has_crash {
        runs.truncate(1);
    }
    runs
}

/// Returns a short hash of both participants' final states in all runs.
fn fingerprint(runs: &[CommitRun]) -> String {
    let mut hash = Fnv1a::default();
    for state in runs.iter().flat_map(|run| run.fates) {
        hash.word(state as u64);
    }
    base32_id(hash.finalize())
}
