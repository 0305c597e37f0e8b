//! Two-phase commit (2PC) lab: a transfer between two banks must commit atomically while the coordinator crashes. It
//! shows that in-doubt participants block, that heuristic decisions break atomicity, and that replicating the decision
//! avoids both.
//!
//! The lab uses no randomness. It draws the run for one crash point as a space-time diagram, beside the verdicts of all
//! of them. `settings` maps the configuration to the query string, `view_model` decides what is shown, `strings`,
//! `caption` and `report` hold the text, and `challenge` checks goals. `diagram`, `svg`, `view` and the lazy-loaded `tabs`
//! are Yew.

mod caption;
mod challenge;
mod diagram;
mod report;
mod settings;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_model::topics::two_phase_commit::Execution;
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::content::{self, Lab};
use settings::CommitConfig;
use view_model::{PictureVm, Reveal};
use yew::{Html, html};

const LAB: Lab = content::rows::COMMIT;

lab_entry!(LAB, CommitConfig, commit, commit_static);

impl LabSpec for CommitConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("happened", strings::EVENT_LOG),
        ("rules", strings::RULES),
        ("chances", "Blocked transactions"),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::CommitLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        svg::render(&PictureVm::new(self, Reveal::Everything), props.viewport.is_narrow, None)
    }

    fn summary(&self) -> RunSummary {
        let runs = runs(self);
        RunSummary { text: report::report(self, &runs), fingerprint: fingerprint(&runs) }
    }
}

/// Returns the run without a crash and, unless crashes are disabled, one for each crash point.
fn runs(config: &CommitConfig) -> Vec<Execution> {
    let mut runs = config.execute_all();
    runs.rotate_right(1);
    if !config.has_crash {
        runs.truncate(1);
    }
    runs
}

/// Returns a short hash of both participants' final states in all runs.
fn fingerprint(runs: &[Execution]) -> String {
    let mut hash = Fnv1a::default();
    for state in runs.iter().flat_map(|run| run.result().states) {
        hash.word(state as u64);
    }
    base32_id(hash.finalize())
}
