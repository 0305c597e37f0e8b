//! Crash recovery lab: write-ahead logging, fsync and checkpoints. A transaction updates several pages, and the power
//! may fail after any step. The lab shows which step orders preserve atomicity and durability.
//!
//! The runs use no randomness: the lab tries every crash point and every disk state that it can leave. `settings` maps
//! the configuration to the query string, and `step_order` holds the order of the steps. `view_model` picks the disk
//! state to draw, `payment` gives its pages their balances, and `geometry` has the positions. `strings`, `caption` and
//! `report` hold the text, and `challenge` checks goals. These modules are pure. `svg`, `storage_svg`, `stage`, `view`
//! and the lazy-loaded `tabs` and `theory` are Yew.

mod caption;
mod challenge;
mod geometry;
mod payment;
mod report;
mod settings;
mod stage;
mod step_order;
mod storage_svg;
mod strings;
mod svg;
mod tabs;
#[cfg(test)]
mod tests;
mod theory;
mod view;
mod view_model;

use faultline_lab_kit::descriptor::{LabSpec, RunSummary, StaticViewProps};
use faultline_lab_kit::goals::Vocabulary;
use faultline_lab_kit::settings::setting::EmbedOption;
use faultline_lab_kit::{hideable, lab_entry};
use faultline_model::topics::storage::power_cut::{self, CrashPoint, Plan};
use faultline_model::units::prng::{Fnv1a, base32_id};
use faultline_platform::content::{self, Lab};
use geometry::Geometry;
use settings::SavedConfig;
use svg::Picture;
use view_model::Snapshot;
use yew::{Html, html};

const LAB: Lab = content::rows::SAVED;

lab_entry!(LAB, SavedConfig, saved, saved_static);

impl LabSpec for SavedConfig {
    const HIDEABLE: &'static [EmbedOption] = &[
        ("beside", strings::CONTROLS),
        ("program", strings::STEPS),
        ("listed", strings::DISKS),
        ("figures", strings::METRICS),
        hideable::PREDICTIONS,
        hideable::CHALLENGES,
        hideable::SHARE,
    ];

    fn goal_vocabulary() -> Vocabulary {
        challenge::measures().vocabulary
    }

    fn page() -> Html {
        html! { <view::SavedLab /> }
    }

    fn picture(&self, props: &StaticViewProps) -> Html {
        let geometry = Geometry::new(props.viewport.is_narrow);
        Picture { snapshot: &Snapshot::new(self), geometry, is_asking: false, on_toggle: None }.render()
    }

    fn summary(&self) -> RunSummary {
        let plan = self.plan();
        let crash_points = crash_points(&plan, self.has_cut);
        RunSummary { text: report::report(self, &crash_points), fingerprint: fingerprint(&plan, &crash_points) }
    }
}

/// Returns a power cut after each step, or none if power cuts are disabled.
fn crash_points(plan: &Plan, has_cut: bool) -> Vec<CrashPoint> {
    if has_cut { power_cut::crash_points(plan) } else { Vec::new() }
}

/// Returns a short hash of all possible disk states and their recovery results.
fn fingerprint(plan: &Plan, crash_points: &[CrashPoint]) -> String {
    let mut hash = Fnv1a::default();
    for cut in crash_points {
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
