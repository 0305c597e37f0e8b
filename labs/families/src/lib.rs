//! Replication models compared: single-leader, multi-leader and leaderless replication under the same workload and
//! faults.
//!
//! ```text
//! config ──▶ Comparison of three Lanes ──at(t)──▶ ComparisonFrame ──▶ picture, caption, scores
//! ```
//!
//! - `settings` maps the configuration and its `cases` to the query string
//! - In `run`, `lane` reduces one design's trace to `arrows`, `faults` and stored values, and `comparison` puts three
//!   lanes on one timeline. `live` does the same for a live run
//! - In `picture`, `view_model` is one instant, which `svg` draws and `caption` puts into words
//! - `view` is the page, with `playback` and `actions`, and `tabs` shows the checked runs

mod picture;
mod run;
mod settings;
mod strings;
mod tabs;
#[cfg(test)]
mod tests;
mod view;

use faultline_lab_kit::cluster::tabs::strings as labels;
use faultline_lab_kit::descriptor::{LabSpec, LazyClip, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::hideable;
use faultline_lab_kit::lab_entry;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_platform::content::{self, Lab};
use run::FamiliesRun;
use settings::FamiliesConfig;
use yew::prelude::*;

const LAB: Lab = content::rows::FAMILIES;

lab_entry!(LAB, FamiliesConfig, families, families_static);

impl LabSpec for FamiliesConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        hideable::TIMELINE,
        ("act", labels::ACTIONS),
        ("compared", strings::COMPARED),
        ("healing", labels::CONFLICTS),
        ("seen", labels::RESULTS),
        ("promises", labels::VERDICTS),
        ("throughput", strings::THROUGHPUT),
        ("peers", strings::PEERS),
        ("closer", strings::LAB_LINKS),
        ("settings", strings::SETTINGS),
        ("log-panel", labels::LOG),
        ("held", labels::STORED),
        ("steps-panel", labels::STEPS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];
    const CLIP: Option<&'static LazyClip> = Some(&picture::static_view::CLIP);

    fn goal_vocabulary() -> Vocabulary {
        run::challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::FamiliesLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        picture::static_view::picture(self, props.viewport.is_narrow)
    }

    fn summary(&self) -> RunSummary {
        RunSummary { text: report(self), fingerprint: fingerprint(self) }
    }
}

fn report(config: &FamiliesConfig) -> String {
    match config.scenario.live.until {
        Some(until) => run::live::live_report(config, until),
        None => strings::report(config, &FamiliesRun::compute(config)),
    }
}

fn fingerprint(config: &FamiliesConfig) -> String {
    match config.scenario.live.until {
        Some(until) => run::live::live_fingerprint(config, until),
        None => FamiliesRun::compute(config).fingerprint(),
    }
}
